//! Striped bars, for records that are too many for a tile each.

use crate::{Ink, PathData, Placement, Rect, Scale, Shape};

/// Draws a bar with one stripe for each record, so that they can be counted. If the stripes would be too narrow, falls
/// back to the fixed pattern of [`striped`].
pub fn striped_records(rect: Rect, records: u64, ink: Ink) -> Vec<Shape> {
    const MIN_PITCH: f64 = 2.0;
    let pitch = rect.w / records as f64;
    if pitch < MIN_PITCH {
        return striped(rect, ink);
    }
    let mut path = PathData::default();
    // The first fifth of each record's width is the gap between two stripes.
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
    const PITCH: f64 = 5.0;
    // The stripes go on for this far left of the bar, because a shrinking bar is animated from its old length.
    const MARGIN: f64 = 100.0;
    let mut path = PathData::default();
    for stripe in 1..=((rect.w + MARGIN) / PITCH) as u32 {
        let x = rect.right() - PITCH * f64::from(stripe);
        path.add_box(Rect::new(x + 1.0, rect.y, PITCH - 1.0, rect.h), 0.0);
    }
    // An animation treats the bar as a strip that is anchored at its right end, and clips the stripes to it.
    let scale = Scale {
        clip: Rect {
            h: rect.h.max(1.0),
            ..rect
        },
        origin: rect.right(),
        pitch: PITCH,
    };
    // `Placement::Band` makes the stripes move with that scale. They are the only group in it, so any id will do.
    let band = Shape::group(0, Placement::Band, vec![ink.fill().path(path)]);
    vec![Shape::group("stripes", Placement::Strip(scale), vec![band])]
}
