//! The tiles of the jobs in one broker.

use crate::drawing::Sheet;
use partitura_draw::{Ink, Point, Rect, Shape, Tile, Timing, Travel, draw_tiles};
use partitura_engine::base::{Micros, ShortMap};
use partitura_engine::wire::WorkItem;
use partitura_run::derived::projections::traffic::RecordId;

/// The highest rate at which the eye can follow single jobs, in jobs per second on the screen.
const MAX_FOLLOWED: f64 = 14.0;
/// The number of tile ids that each broker reserves per job. None has that many tiles of one job.
const TILES_PER_JOB: u16 = 1_024;

/// A record of the run, which each broker gets as a message.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Job {
    pub(super) id: RecordId,
    /// The time at which the job was sent, or `None` if the run no longer knows it.
    pub(super) sent_us: Option<Micros>,
}

impl From<&WorkItem> for Job {
    fn from(item: &WorkItem) -> Self {
        Self {
            id: (item.subject, item.sequence),
            sent_us: Some(item.sent_us),
        }
    }
}

impl From<RecordId> for Job {
    fn from(id: RecordId) -> Self {
        Self { id, sent_us: None }
    }
}

/// Whether a tile stands for the stored job or for a copy of it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum TileRole {
    /// The job itself. It stays in a log, and leaves a queue.
    Original,
    /// The copy that a consumer gets from a log, or the effect of the job.
    Copy,
}

/// The route of a tile: the points that it has passed.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct TileRoute<'p> {
    /// The points from the producer into the broker.
    pub(super) entry: &'p [Point],
    /// The points from the broker onwards.
    pub(super) onward: &'p [Point],
}

/// The tiles of one broker's jobs.
pub(super) struct JobTiles {
    /// Tells the tiles from those of other brokers.
    number: u16,
    taken: ShortMap<(RecordId, u16), ()>,
    /// The tiles that do not travel.
    still: Vec<Tile>,
}

impl JobTiles {
    pub(super) fn new(number: u16) -> Self {
        Self {
            number,
            taken: ShortMap::new(),
            still: Vec::new(),
        }
    }

    /// The instance of a job's first tile.
    pub(super) fn first_instance(&self) -> u16 {
        self.number * TILES_PER_JOB
    }

    /// Creates a tile for a job, which travels along `route`. A job can have several tiles: originals, and the copies
    /// that consumers get from a log. Only the first original shows the job's name.
    pub(super) fn tile(&mut self, sheet: &Sheet, job: Job, role: TileRole, rect: Rect, route: TileRoute) -> Tile {
        // The instance identifies a tile from one drawing to the next, so the order of the calls must be stable. Take
        // the first free one: originals have the even instances, and copies the odd ones.
        let mut instance = role as u16;
        while self.taken.insert((job.id, instance), ()).is_some() {
            instance += 2;
        }
        let shows_key = true;
        let tile = sheet.keyed_tile(job.id, self.first_instance() + instance, rect, shows_key);
        let mut tile = if instance == 0 { tile } else { tile.without_name() };
        // The tile does not travel if jobs come too fast for the eye to follow each.
        if !are_followed(sheet) {
            return tile;
        }

        // A route from the producer is timed from the send, so that an old job has already arrived. Others start now.
        let sent_us = if route.entry.is_empty() { None } else { job.sent_us };
        tile.travel = Some(Travel {
            route: [route.entry, route.onward].concat(),
            timing: Timing::Tween {
                age_ms: sent_us.map_or(0.0, |at_us| sheet.age_ms(at_us)),
            },
        });
        tile
    }

    /// Adds a tile. If jobs come too fast for the eye, only tiles with a name travel.
    pub(super) fn put(&mut self, sheet: &mut Sheet, tile: Tile) {
        if are_followed(sheet) || tile.is_named() {
            sheet.record(tile);
        } else {
            self.still.push(tile);
        }
    }

    /// Draws the tiles that do not travel.
    pub(super) fn finish(self, sheet: &mut Sheet) {
        sheet.layer(format!("jobs-{}", self.number), draw_tiles(self.still.iter()));
    }
}

/// Whether jobs come slowly enough for the eye to follow each.
fn are_followed(sheet: &Sheet) -> bool {
    f64::from(sheet.focus.rate()) * sheet.speed <= MAX_FOLLOWED
}

/// Draws a tinted frame behind some jobs.
pub(super) fn frame(rect: Rect, ink: Ink) -> [Shape; 2] {
    [ink.fill().faded(0.14).rect(rect, 6.0), ink.stroke(1.5).rect(rect, 6.0)]
}
