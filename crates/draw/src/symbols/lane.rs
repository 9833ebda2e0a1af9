//! The lane of a partition, and its markers for position, committed offset and high watermark.

use crate::{Ink, PathData, Point, Rect, Shape};

/// Draws the background of a partition or of one replica. `symptom` tints it.
pub fn lane(rect: Rect, symptom: Option<Ink>) -> Vec<Shape> {
    let corner = (0.3 * rect.h).min(9.0);
    let ground = Ink::Cell.fill().edged(Ink::Line, 1.0).rect(rect, corner);
    let tint = |ink: Ink| {
        [
            ink.fill().faded(0.14).rect(rect, corner),
            ink.stroke(2.0).rect(rect, corner),
        ]
    };
    [ground].into_iter().chain(symptom.into_iter().flat_map(tint)).collect()
}

/// Draws a consumer's position: a vertical line from `head` to `foot`, with a pointer at `head`. The line is dashed
/// unless `is_read`.
pub fn position_mark(x: f64, (head, foot): (f64, f64), is_read: bool) -> [Shape; 2] {
    let ink = if is_read { Ink::Text } else { Ink::Faint };
    let size = (0.11 * (foot - head).abs()).clamp(5.0, 7.5).copysign(foot - head);
    let pointer = PathData::scaled_lines(Point::new(x, head), size, &[(-1.0, -1.0), (1.0, -1.0), (0.0, 0.4)]);
    let line = PathData::lines(&[(x, head), (x, foot)]);
    [ink.stroke(2.0).dashed_if(!is_read).path(line), ink.fill().path(pointer)]
}

/// A committed offset: a line from `top` to `bottom` with a flag at its lower end.
pub fn commit_mark(x: f64, (top, bottom): (f64, f64)) -> [Shape; 2] {
    let flag = PathData::lines(&[(x, bottom - 9.0), (x + 10.0, bottom - 4.0), (x, bottom + 1.0)]);
    let line = PathData::lines(&[(x, top), (x, bottom)]);
    [Ink::Ok.stroke(2.0).path(line), Ink::Ok.fill().path(flag)]
}

/// Draws a high watermark, the offset up to which consumers may read. `counts` is false for a follower's, which is
/// drawn thin.
pub fn watermark(x: f64, (top, bottom): (f64, f64), counts: bool) -> Shape {
    let paint = if counts {
        Ink::Ok.stroke(2.5)
    } else {
        Ink::Ok.stroke(1.0).faded(0.55)
    };
    paint.path(PathData::lines(&[(x, top), (x, bottom)]))
}
