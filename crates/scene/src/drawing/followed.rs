//! The one tile of a followed record. It lands when its event happens, so the strips show the record only from then on.

use super::Sheet;
use crate::palette::record_of;
use partitura_draw::{Point, Rect, Schedule, Tile, Travel};
use partitura_run::legs::{Leg, Stop};
use partitura_run::projections::traffic::RecordId;

/// The instance of a followed record's tile.
const FOLLOWED: u16 = 1 << 11;

impl<'r> Sheet<'r> {
    /// Whether a record travels on its legs. No other tile and no dot may then stand for it on the way.
    pub(crate) fn is_followed(&self, record: RecordId) -> bool {
        self.style.legs.iter().any(|leg| leg.record == record)
    }

    /// Returns the leg that each followed record is on, or has finished last.
    pub(crate) fn legs(&self) -> Vec<&'r Leg> {
        // A record that is not sent yet can have a key that the run does not know.
        let keys = self.world.dictionary();
        let newest_key = keys.key_at(keys.key_count().saturating_sub(1));
        let is_known = |leg: &&Leg| Some(leg.record.0).max(leg.key.hashed(leg.record.0)) <= newest_key;

        let mut legs: Vec<&Leg> = Vec::new();
        for leg in self
            .style
            .legs
            .iter()
            .rev()
            .filter(|leg| leg.time.start < self.now)
            .filter(is_known)
        {
            if legs.iter().all(|later| later.record != leg.record) {
                legs.push(leg);
            }
        }
        legs
    }

    /// Draws the record of `leg` on `route`, which leads to `goal`. Once it has landed in `strip`, its tile lies on that of
    /// its cell, if that has a name. So this must come after the strip is drawn.
    pub(crate) fn follow(&mut self, leg: &Leg, route: Vec<Point>, goal: Rect, strip: Rect, shows_key: bool) {
        let progress = leg.progress(self.now);
        let mut tile = self.keyed_tile(leg.record, FOLLOWED, goal, shows_key);
        if progress == 1.0 {
            let is_cell =
                |cell: &&Tile| record_of(cell) == Some(leg.record) && cell.is_named() && strip.contains(&cell.rect);
            let cell = self
                .drawing
                .tiles
                .iter()
                .rfind(is_cell)
                .filter(|_| leg.stop != Stop::Consumer);
            let Some(cell) = cell else { return };
            tile = Tile {
                id: tile.id,
                ..cell.clone()
            };
        }
        tile.travel = Some(Travel {
            route,
            schedule: Some(Schedule {
                leg: leg.time.end,
                progress,
            }),
            ..Travel::default()
        });
        self.record_once(tile);
    }
}
