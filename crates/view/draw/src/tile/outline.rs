//! The outline of a record, shared by tiles, stacks and empty slots.

use crate::{Ink, Paint, PathData, Rect, Shape};

/// Returns the corner radius of a record that fills `rect`.
pub(super) fn corner(rect: Rect) -> f64 {
    let side = rect.w.min(rect.h);
    // Rounded corners are invisible on a small tile, and a picture has hundreds of small tiles.
    if side < 9.0 { 0.0 } else { side / 5.0 }
}

impl Paint {
    /// Returns the box of a record that fills `rect`, with this paint.
    pub fn record(self, rect: Rect) -> Shape {
        self.rect(rect, corner(rect))
    }
}

impl PathData {
    /// Adds the outline of a record.
    pub fn add_record(&mut self, rect: Rect) {
        self.add_box(rect, corner(rect));
    }
}

/// Draws dashed outlines for the slots of records that have not arrived yet, or are gone.
pub fn empty_slots(slots: impl IntoIterator<Item = Rect>, ink: Ink) -> Shape {
    let mut path = PathData::default();
    slots.into_iter().for_each(|slot| path.add_record(slot.inset(0.5)));
    ink.stroke(if ink == Ink::Edge { 1.1 } else { 1.8 }).dashed().path(path)
}
