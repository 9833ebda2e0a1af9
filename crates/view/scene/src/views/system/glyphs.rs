//! The symbols of the parts that hold no records.

use partitura_draw::symbols::{machines, plug};
use partitura_draw::{Ink, PathData, Point, Rect, Shape, around};
use partitura_engine::base::System;

/// Draws the symbol of `system`, centred in `bounds`.
pub(super) fn system(system: System, bounds: Rect) -> Vec<Shape> {
    let centre = bounds.centre();
    let size = (0.42 * bounds.w.min(bounds.h)).min(34.0);
    // The coordinates below are relative to the centre, in units of `size`.
    let scaled = |x: f64, y: f64| (centre.x + x * size, centre.y + y * size);
    let point = |x: f64, y: f64| Point::new(scaled(x, y).0, scaled(x, y).1);
    let mut path = PathData::default();
    match system {
        System::Connect => path = plug(centre, size),
        // A sheet with fields.
        System::Registry => {
            path.add_box(around(centre, 1.4 * size, 1.8 * size), 0.15 * size);
            [-0.45, 0.0, 0.45]
                .into_iter()
                .for_each(|y| path.add_lines(&[scaled(-0.4, y), scaled(0.4, y)]));
        }
        // A source topic, and an arrow to its remote topic.
        System::Mirror => {
            path.add_box(around(point(-0.8, 0.0), 0.7 * size, 0.9 * size), 0.12 * size);
            path.add_box(around(point(0.8, 0.0), 0.7 * size, 0.9 * size), 0.12 * size);
            path.add_lines(&[scaled(-0.25, 0.0), scaled(0.25, 0.0)]);
            path.add_arrow(point(0.0, 0.0), point(0.25, 0.0), 0.2 * size);
        }
        // A stack of two servers.
        _ => return machines(centre, 1.8 * size, 2, Ink::Soft),
    }
    vec![Ink::Soft.stroke((0.09 * size).max(1.2)).path(path)]
}
