//! The symbols for Kafka Connect and databases.

use super::cross_symbol;
use crate::{Ink, PathData, Point, Rect, Shape, Sweep, around};

/// A plug, the symbol of Kafka Connect. It reaches about `size` to each side.
pub fn plug(centre: Point, size: f64) -> PathData {
    let at = |x: f64, y: f64| (centre.x + x * size, centre.y + y * size);
    let mut path = PathData::default();
    path.add_box(around(centre, 0.9 * size, 1.2 * size), 0.25 * size);
    for line in [
        [at(-1.1, 0.0), at(-0.45, 0.0)],
        [at(0.45, -0.3), at(1.0, -0.3)],
        [at(0.45, 0.3), at(1.0, 0.3)],
    ] {
        path.add_lines(&line);
    }
    path
}

/// Returns two paths for a database cylinder: its side from the y coordinate `top` down, and the same with its lid.
/// Both ends curve by `bow` pixels.
pub fn cylinder_paths(body: Rect, bow: f64, top: f64) -> [PathData; 2] {
    let mut side = PathData::default();
    side.move_to(body.x, top).line_to(body.x, body.bottom());
    side.arc_to(
        (body.w / 2.0, bow),
        Sweep::Anticlockwise,
        Point::new(body.right(), body.bottom()),
    )
    .line_to(body.right(), top);
    side.arc_to((body.w / 2.0, bow), Sweep::Anticlockwise, Point::new(body.x, top));
    let mut whole = side.clone();
    whole.arc_to((body.w / 2.0, bow), Sweep::Anticlockwise, Point::new(body.right(), top));
    [side, whole]
}

/// Draws a database as a cylinder that fills `rect`. Returns the shapes, and the free space on the cylinder's side.
pub fn cylinder(rect: Rect, is_down: bool) -> (Vec<Shape>, Rect) {
    let bow = (0.08 * rect.w).min(0.1 * rect.h).min(14.0);
    let body = Rect::new(rect.x, rect.y + bow, rect.w, rect.h - 2.0 * bow);
    let [side, whole] = cylinder_paths(body, bow, body.y);
    let edge = if is_down { Ink::Bad } else { Ink::Soft };
    let mut shapes = vec![
        Ink::Panel.fill().path(side),
        edge.stroke(1.5).dashed_if(is_down).path(whole),
    ];
    if is_down {
        shapes.extend(cross_symbol(Point::new(rect.right() - 4.0, body.y), 9.0, Ink::Bad));
    }
    (shapes, Rect::new(body.x, body.y + bow, body.w, body.h - bow))
}
