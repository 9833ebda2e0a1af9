//! The one tile of a followed record. It lands when its event happens, so the strips show the record only from then on.

use super::Sheet;
use crate::palette::record_of;
use partitura_draw::{Point, Rect, Schedule, Tile, TileId, Timing, Travel, Verdict, around};
use partitura_run::derived::milestone::MilestoneStep;
use partitura_run::derived::projections::traffic::{RecordId, RouteKey};
use partitura_run::time::legs::{Leg, Stop};

/// The instance of a followed record's tile.
const FOLLOWED: u16 = 1 << 11;
/// The width of the frame around a named tile.
const FRAME: f64 = 3.5;
/// The longest side of a tile that is on its way, in multiples of the font size.
const MAX_SIDE_EMS: f64 = 3.4;

impl<'r> Sheet<'r> {
    /// Whether a record travels on its legs. No other tile and no dot may then stand for it on the way.
    pub(crate) fn is_followed(&self, record: RecordId) -> bool {
        self.run.legs().iter().any(|leg| leg.record == record)
    }

    /// Whether the run has the names of a record and its `key`. It may lack those of one that is not sent yet.
    pub(crate) fn knows(&self, (subject, _): RecordId, key: RouteKey) -> bool {
        let keys = self.focus.dictionary();
        // Keys are numbered in the order in which they were added, so the dictionary has all up to its last.
        Some(subject).max(key.hashed(subject)) <= keys.key_at(keys.key_count().saturating_sub(1))
    }

    /// Returns the leg that each followed record is on, or has finished last.
    pub(crate) fn legs(&self) -> Vec<&'r Leg> {
        let mut legs: Vec<&Leg> = Vec::new();
        for leg in self.run.legs().iter().rev() {
            let has_begun = leg.time.start <= self.now && self.knows(leg.record, leg.key);
            if has_begun && legs.iter().all(|later| later.record != leg.record) {
                legs.push(leg);
            }
        }
        legs
    }

    /// Draws the tile of a followed record on its way along `route` to `goal`. `instance` identifies the tiles of the
    /// log in which the leg ends. Once the record is stored there, its tile copies the named tile in its cell, so the
    /// log must be drawn first.
    pub(crate) fn follow(&mut self, leg: &Leg, route: Vec<Point>, goal: Rect, instance: u16, shows_key: bool) {
        let [w, h] = [goal.w, goal.h].map(|side| side.min(MAX_SIDE_EMS * self.font));
        let mut tile = self.keyed_tile(leg.record, FOLLOWED, around(goal.centre(), w, h), shows_key);
        tile.verdict = match leg.held_at(self.now) {
            Some(MilestoneStep::Failed) => Some(Verdict::Failure),
            Some(MilestoneStep::Processed) => Some(Verdict::Success),
            _ => None,
        };
        if self.now >= leg.held_until_us() {
            // A record that has reached its consumer needs no tile any more.
            if leg.stop == Stop::Consumer {
                return;
            }
            // `REPEATED` is a flag in the instance of a record that is in its log more than once.
            let is_in_log = |cell: &Tile| (cell.id.instance & !TileId::REPEATED) == instance;
            let is_cell = |cell: &&Tile| record_of(cell) == Some(leg.record) && is_in_log(cell);
            let Some(cell) = self.drawing.tiles.iter().rfind(is_cell) else {
                return;
            };
            tile = Tile {
                id: tile.id,
                ..cell.clone()
            };
        }

        // A route can run close to an edge of the picture. Keep the tile and its frame inside.
        let (margin_x, margin_y) = (w / 2.0 + FRAME, h / 2.0 + FRAME);
        let (right, bottom) = (self.drawing.size.0 - margin_x, self.drawing.size.1 - margin_y);
        let inside = |point: Point| Point::new(point.x.min(right).max(margin_x), point.y.min(bottom));
        tile.travel = Some(Travel {
            route: route.into_iter().map(inside).collect(),
            timing: Timing::Schedule(Schedule {
                // The end time serves as the id of the leg.
                leg: leg.time.end,
                progress: leg.progress(self.now),
                has_ended: self.now >= leg.time.end,
            }),
        });
        self.record_once(tile);
    }
}
