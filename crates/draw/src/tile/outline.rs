//! The outline of a record. Tiles, stacks and empty places all have it.

use crate::{Ink, Paint, PathData, Rect, Shape};

/// The radius of its corners.
pub(super) fn corner(rect: Rect) -> f64 {
    let side = rect.w.min(rect.h);
    // The eye cannot see the corners of a small one, and there are hundreds of those.
    if side < 9.0 { 0.0 } else { side / 5.0 }
}

impl Paint {
    /// The outline of a record.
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

/// The places of records that are not there yet, or not any more.
pub fn empty_places(places: impl IntoIterator<Item = Rect>, ink: Ink) -> Shape {
    let mut path = PathData::default();
    places.into_iter().for_each(|place| path.add_record(place.inset(0.5)));
    ink.stroke(if ink == Ink::Edge { 1.1 } else { 1.8 }).dashed().path(path)
}
