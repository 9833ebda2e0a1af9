//! The symbol of a server.

use crate::{Ink, Point, Shape, around};

/// Draws a stack of `count` servers, each with a status light. The stack is `size` pixels wide, and at most as high.
pub fn machines(centre: Point, size: f64, count: u8, ink: Ink) -> Vec<Shape> {
    let pitch = size / f64::from(count.max(2));
    let pen = (0.05 * size).clamp(1.2, 2.5);
    let server = |index: u8| {
        let y = centre.y + (f64::from(index) - f64::from(count - 1) / 2.0) * pitch;
        let rect = around(Point::new(centre.x, y), size, 0.8 * pitch);
        [
            Ink::Paper.fill().edged(ink, pen).rect(rect, 0.16 * pitch),
            ink.fill().circle(Point::new(rect.x + 0.2 * size, y), 0.14 * pitch),
        ]
    };
    (0..count).flat_map(server).collect()
}
