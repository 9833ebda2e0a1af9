//! A pile: a drawn backlog of records in order, whose length shows their number. The first records are tiles, and the
//! rest are compressed into a bar.

use crate::{Colour, Ink, PathData, Point, Rect, Shape};
use std::collections::BTreeMap;

/// The scale of a pile, which maps the number of waiting records to a length. All lanes share one scale that stays
/// fixed while the run plays, so a growing backlog visibly grows.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Pile {
    /// The number of records at the front of the pile that are drawn as individual tiles.
    pub tiles: u64,
    pitch: f64,
    /// The length in pixels that the bar approaches, and the number of records that fills half of that length.
    bar: (f64, f64),
}

impl Pile {
    /// The maximum number of records in a pile that are drawn as individual tiles.
    pub const MAX_TILES: u64 = 9;

    /// Creates the scale for a pile that is at most `max_length` pixels long. `half_lag` records beyond the tiles fill
    /// half of the bar.
    pub fn new(max_length: f64, tile_width: f64, half_lag: f64) -> Self {
        Self::with_tiles(0.3, max_length, tile_width, half_lag)
    }

    /// Like `Pile::new`, but the tiles take up to the fraction `share` of the available length.
    pub fn with_tiles(share: f64, max_length: f64, tile_width: f64, half_lag: f64) -> Self {
        let pitch = tile_width + 3.0;
        let tiles = ((share * max_length / pitch) as u64).clamp(1, Self::MAX_TILES);
        let bar = ((max_length - tiles as f64 * pitch).max(1.0), half_lag);
        Self { tiles, pitch, bar }
    }

    /// Returns the length in pixels of a pile of `records`. It grows with each record, but never reaches the end of the
    /// lane.
    pub fn length(&self, records: u64) -> f64 {
        let pressed = records.saturating_sub(self.tiles) as f64;
        records.min(self.tiles) as f64 * self.pitch + self.bar.0 * pressed / (pressed + self.bar.1)
    }

    /// Returns the distance in pixels from the front of the pile to the centre of a record that has `in_front` records
    /// ahead of it.
    pub fn centre(&self, in_front: u64) -> f64 {
        self.length(in_front) + self.pitch / 2.0
    }

    /// Draws a backlog of `waiting` records as a plain grey bar, without tiles.
    pub fn plain(&self, waiting: u64, front: Point, heights: (f64, f64)) -> Vec<Shape> {
        self.drawn(
            [(0.0, self.length(waiting), Ink::Edge, false)].into_iter(),
            front,
            heights,
        )
    }

    /// Draws the bar behind the tiles, which widens from the first of `heights` to the second. The first `again`
    /// records of the pile were processed before. Each of the `stripes` gives the number of records ahead of it, its
    /// colour, and whether it is dimmed.
    pub fn pressed(
        &self,
        waiting: u64,
        again: u64,
        stripes: &[(u64, Colour, bool)],
        front: Point,
        heights: (f64, f64),
    ) -> Vec<Shape> {
        let ends = stripes.iter().skip(1).map(|(in_front, ..)| *in_front).chain([waiting]);
        let stretches = stripes
            .iter()
            .zip(ends)
            .flat_map(|((in_front, colour, is_quiet), end)| {
                let from = (*in_front).max(self.tiles);
                let to = end.min(waiting);
                let again = again.clamp(from, to.max(from));
                let own = (
                    again,
                    to,
                    Ink::without_letters(*colour),
                    *is_quiet && *colour != Colour::NONE,
                );
                [(from, again, Ink::Warn, true), own]
            });
        let stretches = stretches.map(|(from, to, ink, is_quiet)| (self.length(from), self.length(to), ink, is_quiet));
        self.drawn(stretches, front, heights)
    }

    /// Draws the bar from `stretches`. Each gives its start and end as distances from the front, its colour, and
    /// whether it is dimmed.
    fn drawn(
        &self,
        stretches: impl Iterator<Item = (f64, f64, Ink, bool)>,
        front: Point,
        (low, high): (f64, f64),
    ) -> Vec<Shape> {
        let start = self.length(self.tiles);
        let Point { x: front, y } = front;
        let mut paths: BTreeMap<(Ink, bool), PathData> = BTreeMap::new();
        for (from, to, ink, is_quiet) in stretches.filter(|(from, to, ..)| from < to) {
            // Wide stripes are cut, so that the bar looks like the many records that it is.
            let parts = ((to - from) / 5.0).round().max(1.0);
            let width = (to - from) / parts;
            for part in 0..parts as usize {
                let near = from + width * part as f64;
                let height = low + (high - low) * ((near - start) / 36.0).min(1.0);
                let gap = if width > 2.5 { 1.0 } else { 0.0 };
                let stripe = Rect::new(front - near - width, y - height / 2.0, width - gap, height);
                paths.entry((ink, is_quiet)).or_default().add_box(stripe, 0.0);
            }
        }
        let paint = |(ink, is_quiet): (Ink, bool)| ink.fill().faded(if is_quiet { 0.7 } else { 1.0 });
        paths.into_iter().map(|(look, path)| paint(look).path(path)).collect()
    }
}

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
