//! The layout of the picture *Outbox*, in columns and rows. A column is as wide as its tiles: one, or two side by side.

use super::model::Model;
use crate::drawing::Sheet;
use partitura_draw::{Point, Rect};

const MARGIN: f64 = 7.0;
/// What a tile and a line need at least in addition to the height of the tile's text.
const TILE_EXTRA: f64 = 3.0;
const LINE_EXTRA: f64 = 9.0;
const MAX_LINES: usize = 10;
/// The height is divided among at least this many lines, so that a few lines do not grow too tall.
const FEWEST_LINES: usize = 6;
/// The gap between two tiles of a line.
const TILE_GAP: f64 = 6.0;

pub(super) struct Layout {
    pub(super) service: Rect,
    pub(super) database: Rect,
    /// The space between the database and the topic.
    pub(super) middle: Rect,
    pub(super) topic: Rect,
    pub(super) groups: Vec<Rect>,
    /// The y at which the first line begins.
    pub(super) top: f64,
    pub(super) pitch: f64,
    /// The space between the edge of a column and its tiles.
    pub(super) padding: f64,
    /// The width of each of the database's two side strips: one for the transactions' padlocks, one for the log. 0
    /// without an outbox.
    pub(super) strip: f64,
    tile_width: f64,
    min_tile_height: f64,
}

/// The vertical dimensions of the layout, which do not depend on the run.
struct Bands {
    service: f64,
    columns: f64,
    lines: f64,
    end: f64,
}

impl Bands {
    fn new(sheet: &Sheet) -> Self {
        let height = sheet.size.1;
        let service = (0.1 * height).clamp(28.0, 58.0);
        let columns = MARGIN + service + 0.02 * height;
        let bow = (0.03 * height).min(14.0);
        Self {
            service,
            columns,
            lines: columns + 2.0 * bow.max(12.0) + 1.7 * sheet.font,
            end: height - MARGIN - bow - 2.0,
        }
    }
}

impl Layout {
    /// Returns the number of lines that fit into the picture.
    pub(super) fn max_lines(sheet: &Sheet) -> usize {
        let bands = Bands::new(sheet);
        (((bands.end - bands.lines) / (sheet.min_font + LINE_EXTRA)) as usize).clamp(1, MAX_LINES)
    }

    pub(super) fn new(sheet: &mut Sheet, model: &Model) -> Self {
        let bands = Bands::new(sheet);
        let (width, height) = sheet.size;
        let padding = (0.012 * width).clamp(5.0, 14.0);
        let between = (0.035 * width - 8.0).max(6.0);
        let strip = if model.has_outbox() {
            (0.026 * width).clamp(12.0, 28.0)
        } else {
            0.0
        };
        let repeats = model.groups.iter().map(|group| model.has_repeats_in(*group));
        let are_double = [model.has_outbox(), model.has_repeated_events()]
            .into_iter()
            .chain(repeats);
        let tiles: Vec<f64> = are_double.map(|is_double| if is_double { 2.0 } else { 1.0 }).collect();
        let all = tiles.iter().sum::<f64>();
        let gaps = between * model.groups.len() as f64;
        let fixed = 2.0 * (MARGIN + strip) + gaps + (all - tiles.len() as f64) * TILE_GAP;
        let sides = 2.0 * tiles.len() as f64;
        let free = width - fixed - sides * padding - (0.19 * width).max(62.0);
        let tile_width = (free / all).clamp(4.0, (0.13 * width).max(72.0));
        // Half of the remaining width goes to the middle, and half to the columns.
        let padding = padding + (free - all * tile_width).max(0.0) / 2.0 / sides;
        let middle = width - fixed - sides * padding - all * tile_width;
        let frame = |tiles: f64| 2.0 * padding + (tiles - 1.0) * TILE_GAP;

        let mut x = MARGIN;
        let mut columns = Vec::new();
        for (index, tiles) in (0..).zip(tiles) {
            let own = frame(tiles) + tiles * tile_width + if index == 0 { 2.0 * strip } else { 0.0 };
            columns.push(Rect::new(x, bands.columns, own, height - MARGIN - bands.columns));
            x += own + if index == 0 { middle } else { between };
        }
        let groups = columns.split_off(2);
        let database = columns[0];
        let topic = columns[1];
        let middle = Rect::new(database.right(), topic.y, topic.x - database.right(), topic.h);
        let service_width = (0.15 * width).max(92.0);
        let lines = model.lines.len().max(FEWEST_LINES.min(Self::max_lines(sheet)));
        Self {
            service: Rect::new(
                middle.centre().x - service_width / 2.0,
                MARGIN,
                service_width,
                bands.service,
            ),
            database,
            middle,
            topic,
            groups,
            top: bands.lines,
            pitch: (bands.end.min(height) - bands.lines) / lines as f64,
            padding,
            strip,
            min_tile_height: sheet.min_font + TILE_EXTRA,
            tile_width,
        }
    }

    /// Returns the centre y of the line with the index `line`.
    pub(super) fn y(&self, line: usize) -> f64 {
        self.top + (line as f64 + 0.5) * self.pitch
    }

    /// Returns the bounds of a line's first or second tile in a column.
    pub(super) fn cell(&self, column: Rect, line: usize, is_second: bool) -> Rect {
        let before = if is_second { self.tile_width + TILE_GAP } else { 0.0 };
        let height = (0.66 * self.pitch).clamp(self.min_tile_height, 40.0);
        let x = (column.x + self.padding + before).min(column.right() - self.tile_width);
        Rect::new(x, self.y(line) - height / 2.0, self.tile_width, height)
    }

    /// Returns the bounds of a line's database row, or of its event in the outbox table if `is_outbox` is set.
    pub(super) fn table_cell(&self, line: usize, is_outbox: bool) -> Rect {
        let x = self.database.x + self.strip;
        let w = self.database.w - self.strip;
        self.cell(Rect { x, w, ..self.database }, line, is_outbox)
    }

    /// The x of the database's log.
    pub(super) fn log_x(&self) -> f64 {
        self.database.right() - 0.5 * (self.strip + self.padding) + 2.0
    }

    /// Returns the corners of the route from the service to the top of the database, or of the topic if `is_to_topic`
    /// is set.
    pub(super) fn route(&self, is_to_topic: bool) -> [Point; 3] {
        let service = self.service;
        let clear = 16.0;
        let (from, to) = if is_to_topic {
            (service.right(), self.topic.centre().x.max(service.right() + clear))
        } else {
            (service.x, self.database.centre().x.min(service.x - clear))
        };
        let y = service.centre().y;
        [Point::new(from, y), Point::new(to, y), Point::new(to, self.topic.y)]
    }
}
