//! The crown of an active controller, and that of a leader.

use partitura_draw::{Colour, Ink, PathData, Point, Shape};

pub(super) fn outline(centre: Point, width: f64) -> PathData {
    const CORNERS: [(f64, f64); 7] = [
        (-0.4, 0.35),
        (-0.5, -0.22),
        (-0.22, -0.02),
        (0.0, -0.4),
        (0.22, -0.02),
        (0.5, -0.22),
        (0.4, 0.35),
    ];
    let mut path = PathData::lines(&CORNERS.map(|(x, y)| (centre.x + x * width, centre.y + y * width)));
    path.add('z', &[]);
    path
}

/// It is hollow while its wearer does not rule.
pub(super) fn crown(centre: Point, width: f64, rules: bool) -> Shape {
    let paint = if rules {
        Ink::Key(Colour::from_rank(4)).fill().edged(Ink::Warn, 1.0)
    } else {
        Ink::Soft.stroke(1.3)
    };
    paint.path(outline(centre, width))
}
