//! The padlock and key symbols.

use crate::{Ink, Paint, PathData, Point, Shape, Sweep, around};

/// Draws a padlock that is `size` pixels high: its shackle, its body and its keyhole. `foot` is the middle of its
/// bottom edge.
pub fn padlock(foot: Point, size: f64, ink: Ink) -> [Shape; 3] {
    // The proportions are tuned by eye.
    let body = around(Point::new(foot.x, foot.y - 0.3 * size), 0.8 * size, 0.6 * size);
    let radius = 0.23 * size;
    let mut shackle = PathData::lines(&[(foot.x - radius, body.y), (foot.x - radius, body.y - 0.12 * size)]);
    shackle
        .arc_to(
            (radius, radius),
            Sweep::Clockwise,
            Point::new(foot.x + radius, body.y - 0.12 * size),
        )
        .line_to(foot.x + radius, body.y);
    [
        ink.stroke(0.12 * size).path(shackle),
        ink.fill().rect(body, 0.1 * size),
        Ink::Paper.fill().circle(body.centre(), 0.1 * size),
    ]
}

/// Draws a door key whose ring has the given centre and radius. Its blade extends four radii to the right.
pub fn door_key(centre: Point, radius: f64, pen: Paint) -> [Shape; 2] {
    let at = |x: f64, y: f64| (centre.x + x * radius, centre.y + y * radius);
    let mut blade = PathData::lines(&[at(1.0, 0.0), at(4.0, 0.0), at(4.0, 1.0)]);
    blade.add_lines(&[at(2.9, 0.0), at(2.9, 0.8)]);
    [pen.circle(centre, radius), pen.path(blade)]
}
