//! The background of a log, and its markers for a reader's position, the committed offset and the high watermark.

use crate::{Ink, PathData, Point, Rect, Shape, Strip};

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

/// Draws the background of a log that fills `rect` up to the free `slot` for its next record, and that slot. The right
/// side stays open, because a log is never full. `symptom` is the colour of a problem with the log, and tints it.
pub fn open_lane(rect: Rect, slot: Rect, symptom: Option<Ink>) -> Vec<Shape> {
    const MARGIN: f64 = 2.0;
    const ONWARD_OPACITY: f64 = 0.55;
    const MIN_HEIGHT_FOR_EDGE: f64 = 9.0;
    let corner = (0.2 * rect.h).min(9.0);
    let left = rect.x - MARGIN;
    let right = slot.right() + MARGIN;
    let corners = [
        (right, rect.y),
        (left, rect.y),
        (left, rect.bottom()),
        (right, rect.bottom()),
    ];
    let outline = PathData::rounded(&corners.map(|(x, y)| Point::new(x, y)), corner);
    let mut shapes = vec![match symptom {
        Some(ink) => ink.fill().faded(0.14).path(outline.clone()),
        None => Ink::Cell.fill().path(outline.clone()),
    }];
    // A thin lane gets only its background, without the edge and the slot.
    if rect.h < MIN_HEIGHT_FOR_EDGE {
        return shapes;
    }

    shapes.push(
        symptom
            .map_or(Ink::Line.stroke(1.0), |ink| ink.stroke(2.0))
            .path(outline),
    );
    shapes.push(super::empty_slots([slot], Ink::Edge));
    // The space into which the log will grow is fainter.
    let onward = Rect::new(right, rect.y, rect.right() + MARGIN - right, rect.h);
    shapes.push(Ink::Cell.fill().faded(ONWARD_OPACITY).rect(onward, 0.0));
    shapes
}

/// Draws an ellipsis in front of the first cell of `strip`, for the older records that are out of view.
pub fn more_records(strip: &Strip) -> Shape {
    ellipsis(Rect {
        w: strip.left() - strip.rect.x,
        ..strip.rect
    })
}

/// Covers a `cell` with an ellipsis, for records that are left out between its neighbours.
pub fn skipped_records(cell: Rect) -> [Shape; 2] {
    [Ink::Cell.fill().rect(cell, 0.0), ellipsis(cell)]
}

fn ellipsis(bounds: Rect) -> Shape {
    let pitch = (bounds.w / 3.5).min(6.0);
    let Point { x, y } = bounds.centre();
    let mut dots = PathData::default();
    for x in [x - pitch, x, x + pitch] {
        dots.add_lines(&[(x, y), (x + 0.1, y)]);
    }
    Ink::Soft.stroke((0.55 * pitch).min(0.5 * bounds.h)).path(dots)
}

/// Draws a cursor, the position of a reader: a bar across the log in `lane`, at `x`.
pub fn cursor(x: f64, lane: Rect, ink: Ink) -> Shape {
    let overhang = (0.08 * lane.h).min(4.0);
    let bar = PathData::lines(&[(x, lane.y - overhang), (x, lane.bottom() + overhang)]);
    ink.stroke((0.1 * lane.h).clamp(1.5, 4.0)).path(bar)
}

/// Draws a committed offset: a line across the log in `lane`, with a flag at its lower end.
pub fn commit_mark(x: f64, lane: Rect) -> [Shape; 2] {
    let size = (0.25 * lane.h).clamp(4.0, 10.0);
    let foot = Point::new(x, lane.bottom() + 1.0);
    let flag = PathData::scaled_lines(foot, size, &[(0.0, 0.0), (-1.0, 0.5), (0.0, 1.0)]);
    let line = PathData::lines(&[(x, lane.y), (x, foot.y + size)]);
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
