//! The row of one broker: its panel, its dimensions, and the tiles in it.

use super::producer;
use crate::drawing::Sheet;
use partitura_draw::{Ink, Point, Rect, Shape, Tile, around, draw_tiles, text_at};
use partitura_engine::base::Micros;
use partitura_engine::base::ShortMap;
use partitura_engine::wire::WorkItem;
use partitura_run::projections::traffic::RecordId;

/// The number of waiting jobs from which they are drawn as a pile.
pub(super) const MIN_PILE: u64 = 3;
/// The maximum age of a job, in wall-clock time, at which its new tile still flies in from the producer.
const NEW_US: f64 = 500_000.0;
/// The minimum width of a tile with a letter. A line of narrower tiles is easier to read without letters.
const MIN_LETTERED: f64 = 11.5;
/// The number of tile ids that each row reserves per job. No row has that many tiles of one job.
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

/// Whether a tile stands for the stored job or for a consumer's copy of it.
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

/// The row of one broker in the picture. All dimensions are in CSS pixels.
pub(super) struct ProductRow {
    /// Distinguishes the row's layers, tiles and animations from those of other rows.
    pub(super) number: u16,
    pub(super) panel: Rect,
    /// The panel below its title.
    pub(super) body: Rect,
    /// The point at which jobs leave the producer.
    pub(super) source: Point,
    /// The height of a tile. All other sizes follow from it.
    pub(super) unit: f64,
    taken: ShortMap<(RecordId, u16), ()>,
    /// The tiles that are drawn without animation.
    still: Vec<Tile>,
}

impl ProductRow {
    pub(super) fn title_height(sheet: &Sheet) -> f64 {
        1.5 * sheet.font + 3.0
    }

    pub(super) fn new(sheet: &Sheet, number: u16, panel: Rect, source: Point, unit: f64) -> Self {
        let title = Self::title_height(sheet);
        let side = 0.3 * unit;
        let body = Rect::new(
            panel.x + side,
            panel.y + title,
            panel.w - 2.0 * side,
            panel.h - title - 0.2 * unit,
        );
        Self {
            number,
            panel,
            body,
            source,
            unit,
            taken: ShortMap::new(),
            still: Vec::new(),
        }
    }

    pub(super) fn layer(&self, sheet: &mut Sheet, name: &str, shapes: Vec<Shape>) {
        sheet.layer(format!("row-{}-{name}", self.number), shapes);
    }

    /// The row's frame, with the broker's name and a note.
    pub(super) fn draw_panel(&self, sheet: &mut Sheet, name: &str, note: &str) {
        let mut shapes = vec![Ink::Line.stroke(1.5).rect(self.panel, 12.0)];
        let start = Point::new(self.body.x + 3.0, self.panel.y + Self::title_height(sheet) / 2.0 + 2.0);
        shapes.extend(title(sheet, start, self.body.w - 6.0, name, note));
        self.layer(sheet, "panel", shapes);
    }

    /// The distance between the centres of two neighbouring tiles in a line.
    pub(super) fn pitch(&self) -> f64 {
        0.88 * self.unit
    }

    /// Returns the bounds of a tile centred on `centre`.
    pub(super) fn slot(&self, centre: Point) -> Rect {
        around(centre, 0.78 * self.unit, self.unit)
    }

    /// Divides the row's body into `count` lanes. Returns the height of a lane, and the centre y of the lane at
    /// `index`.
    pub(super) fn lane(&self, index: usize, count: usize) -> (f64, f64) {
        let height = self.body.h / count.max(1) as f64;
        (height, self.body.y + (index as f64 + 0.5) * height)
    }

    /// Creates a tile for a job. Several tiles of a job in one role keep their identity by the order of the calls. Only
    /// the first original shows the job's name.
    pub(super) fn tile(&mut self, sheet: &Sheet, job: Job, role: TileRole, rect: Rect, way: TileRoute) -> Tile {
        let mut instance = role as u16;
        while self.taken.insert((job.id, instance), ()).is_some() {
            instance += 2;
        }
        let tile = sheet.tile(job.id, self.number * TILES_PER_JOB + instance, rect);
        let tile = if instance == 0 { tile } else { tile.without_name() };
        let tile = if rect.w < MIN_LETTERED {
            tile.with_text("")
        } else {
            tile
        };
        if !producer::is_slow(sheet) {
            return tile;
        }
        // The route of an older job has as many points as that of a new one, so that a tile knows which ones it has
        // passed.
        let is_new = job
            .sent_us
            .is_some_and(|at_us| sheet.now.saturating_sub(at_us) as f64 <= NEW_US * sheet.speed);
        let inside = way.onward.first().copied().unwrap_or(rect.centre());
        let entry = way.entry.iter().map(|point| if is_new { *point } else { inside });
        tile.along(entry.chain(way.onward.iter().copied()))
    }

    /// Adds a tile. If jobs come too fast for the eye, only tiles with a name are animated.
    pub(super) fn put(&mut self, sheet: &mut Sheet, tile: Tile) {
        if producer::is_slow(sheet) || tile.is_named() {
            sheet.record(tile);
        } else {
            self.still.push(tile);
        }
    }

    /// Draws the tiles that are not animated, in front of everything else in the row.
    pub(super) fn finish(self, sheet: &mut Sheet) {
        self.layer(sheet, "tiles", draw_tiles(self.still.iter()));
    }
}

/// Draws a title: `name` in bold, followed by `note`.
pub(super) fn title(sheet: &Sheet, start: Point, width: f64, name: &str, note: &str) -> [Shape; 2] {
    let name = text_at(start.x, start.y, 1.12 * sheet.font, name).strong();
    let indent = name.width() + sheet.font;
    let note = text_at(start.x + indent, start.y, sheet.font, note).fit_parts(width - indent);
    [Ink::Text.text(name), Ink::Soft.text(note)]
}

/// Draws the background of a pile of jobs.
pub(super) fn pile_background(rect: Rect, ink: Ink) -> [Shape; 2] {
    [ink.fill().faded(0.14).rect(rect, 6.0), ink.stroke(1.5).rect(rect, 6.0)]
}
