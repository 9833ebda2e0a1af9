//! Striped bars, for records that are too many for a tile each.

use crate::{Ink, PathData, Rect, Shape};

/// Like [`striped`], but with exactly one stripe for each record if they fit, because a reader counts a few stripes.
pub fn striped_records(rect: Rect, records: u64, ink: Ink) -> Vec<Shape> {
    const MIN_PITCH: f64 = 2.0;
    let pitch = rect.w / records as f64;
    if pitch < MIN_PITCH {
        return striped(rect, ink);
    }
    let mut path = PathData::default();
    for record in 0..records {
        path.add_box(
            Rect::new(rect.x + pitch * (record as f64 + 0.2), rect.y, 0.8 * pitch, rect.h),
            0.0,
        );
    }
    vec![ink.fill().path(path)]
}

/// Draws a striped bar in one colour, for records whose key colours are not shown.
pub fn striped(rect: Rect, ink: Ink) -> Vec<Shape> {
    let mut path = PathData::default();
    for stripe in 0..(rect.w / 5.0).ceil() as usize {
        let near = 5.0 * stripe as f64;
        let width = (rect.w - near).min(4.0);
        path.add_box(Rect::new(rect.right() - near - width, rect.y, width, rect.h), 0.0);
    }
    vec![ink.fill().path(path)]
}
