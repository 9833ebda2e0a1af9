//! Round icons that show an outcome: failed, succeeded, repeated or blocked.

use crate::{Ink, PathData, Point, Shape, around};

/// Draws a disc with a cross, the icon for a failure or a refusal.
pub fn cross_symbol(centre: Point, radius: f64, ink: Ink) -> [Shape; 2] {
    let cross = PathData::cross(centre, 0.38 * radius);
    [disc(centre, radius, ink), Ink::Paper.stroke(0.22 * radius).path(cross)]
}

/// Draws a disc with a tick, the icon for success.
pub fn tick_symbol(centre: Point, radius: f64) -> [Shape; 2] {
    let at = |x: f64, y: f64| (centre.x + x * radius, centre.y + y * radius);
    let tick = PathData::lines(&[at(-0.45, 0.05), at(-0.12, 0.38), at(0.45, -0.32)]);
    [
        disc(centre, radius, Ink::Ok),
        Ink::Paper.stroke(0.22 * radius).path(tick),
    ]
}

/// Draws a disc with a circular arrow, the icon for something that is repeated.
pub fn again_symbol(centre: Point, radius: f64) -> [Shape; 2] {
    let mut turn = PathData::arc(centre, 0.52 * radius, 0.75);
    let x = centre.x - 0.52 * radius;
    let tip = Point::new(x, centre.y - 0.2 * radius);
    turn.add_arrow(Point::new(x, centre.y + radius), tip, 0.3 * radius);
    [
        Ink::Warn.fill().edged(Ink::Paper, 1.5).circle(centre, radius),
        Ink::Paper.stroke(0.17 * radius).path(turn),
    ]
}

/// Draws a no-entry sign, the icon for a blocked path.
pub fn no_entry_symbol(centre: Point, radius: f64) -> [Shape; 2] {
    let bar = around(centre, 1.24 * radius, 0.38 * radius);
    [disc(centre, radius, Ink::Bad), Ink::Paper.fill().rect(bar, 0.5)]
}

fn disc(centre: Point, radius: f64, ink: Ink) -> Shape {
    ink.fill().edged(Ink::Paper, 1.0).circle(centre, radius)
}
