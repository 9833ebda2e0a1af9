//! Maps offsets to x positions in a lane. The last records are tiles, and all earlier ones are compressed into a bar.

use super::model::LogPair;
use crate::drawing::Sheet;
use partitura_draw::{Point, Rect, around};
use partitura_engine::base::Offset;
use std::ops::Range;

/// The highest rate at which records are drawn as tiles, in records per second of wall-clock time. Faster records are
/// dots.
const MAX_PER_S: f64 = 8.0;
const MAX_TILES: f64 = 14.0;
/// The number of records at which the bar fills half of its space, so that a young log visibly grows.
const HALF_BAR: f64 = 25.0;

/// The mapping from offsets to x positions, shared by a source log and its remote log.
pub(super) struct Scale {
    offsets: Range<Offset>,
    left: f64,
    /// The number of records compressed into the bar, and the bar's length.
    bar: (f64, f64),
    /// The distance from one tile to the next.
    pitch: f64,
}

impl Scale {
    /// Fits the scale to `lane`. Tiles distort the lengths of ranges, so with `keeps_lengths` only the unreplicated
    /// tail of a lost region gets tiles.
    pub(super) fn new(sheet: &mut Sheet, pair: &LogPair, lane: Rect, keeps_lengths: bool) -> Self {
        let (tile_share, max_tiles) = match (keeps_lengths, pair.source.is_down) {
            (false, _) => (0.62, MAX_TILES),
            (true, true) => (0.45, (pair.tail().count() as f64).min(MAX_TILES)),
            (true, false) => (0.45, 0.0),
        };
        let width = (lane.w - 10.0).max(1.0);
        let offsets = pair.source.stored.clone();
        let pitch = (tile_share * width / MAX_TILES).min(0.7 * lane.h).max(13.0);
        let is_slow = f64::from(pair.source.topic.rate()) * sheet.speed <= MAX_PER_S;
        let wanted = (tile_share * width / pitch + 0.01).min(max_tiles).floor();
        // Counted in tenths, because easing ignores a change of less than a few units.
        let tenths = if is_slow { 10.0 * wanted } else { 0.0 };
        let tiles = (sheet.ease(1 + pair.source.region as u32, "tiles", tenths) / 10.0).min(width / pitch);
        let pressed = (offsets.end.saturating_sub(offsets.start) as f64 - tiles).max(0.0);
        Self {
            offsets,
            left: lane.x + 5.0,
            bar: (pressed, (width - tiles * pitch) * pressed / (pressed + HALF_BAR)),
            pitch,
        }
    }

    /// The left edge of the record at that offset.
    pub(super) fn x(&self, offset: Offset) -> f64 {
        let index = offset.min(self.offsets.end).saturating_sub(self.offsets.start) as f64;
        let (pressed, length) = self.bar;
        self.left + length * (index / pressed.max(1e-9)).min(1.0) + (index - pressed).max(0.0) * self.pitch
    }

    /// The offsets that have tiles.
    pub(super) fn tiles(&self) -> Range<Offset> {
        self.offsets.start + self.bar.0.ceil() as u64..self.offsets.end
    }

    /// Returns the part of `lane` that shows `offsets`.
    pub(super) fn stretch(&self, lane: Rect, offsets: &Range<Offset>) -> Rect {
        let x = self.x(offsets.start);
        Rect::new(x, lane.y, (self.x(offsets.end) - x).max(0.0), lane.h)
    }

    /// The part of the bar that has those offsets; `None` if all of them are tiles.
    pub(super) fn in_bar(&self, lane: Rect, offsets: &Range<Offset>) -> Option<Rect> {
        let pressed = offsets.start..offsets.end.min(self.tiles().start);
        let rect = self.stretch(lane, &pressed);
        (!pressed.is_empty()).then(|| around(rect.centre(), rect.w, 0.62 * lane.h))
    }

    /// Returns the bounds of the tile for `offset`.
    pub(super) fn tile(&self, lane: Rect, offset: Offset) -> Rect {
        let centre = Point::new(self.x(offset) + self.pitch / 2.0, lane.centre().y);
        around(centre, 0.84 * self.pitch, (0.68 * lane.h).min(1.7 * self.pitch))
    }
}
