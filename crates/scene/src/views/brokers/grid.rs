//! The places of rows and columns. They depend only on counts and the size, so that nothing moves while a run plays.

mod close_up;
mod counts;

pub use counts::Counts;

use super::parts::GridParts;
use crate::alerts::LampPanel;
use partitura_draw::{Point, Rect};

/// How much a row shows, by its height.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Detail {
    /// One line of tiles.
    Line,
    /// Roles and tiles.
    Medium,
    /// Roles, tiles, offsets, the high watermark by name.
    Full,
}

/// The frame of the picture: where its rows, columns and strips are, in units of the drawing.
#[derive(Debug, Clone, PartialEq)]
pub struct Grid {
    /// Size of the drawing. It can be higher than the space, but never wider.
    pub size: (f64, f64),
    /// Follows from [`Grid::pitch`].
    pub detail: Detail,
    /// Whether the heads have space for whole words.
    pub spacious: bool,
    /// Whether the space is low, as on a slide or a phone. Gaps then shrink, so that the rows keep their letters.
    pub low: bool,
    /// Baselines of the captions of columns and rows, if there is space.
    pub captions: Option<(f64, f64)>,
    /// Where the line of the controllers begins, on its baseline; `None` if it would always be empty.
    pub quorum: Option<Point>,
    /// Left edge and width of the row heads.
    pub heads: (f64, f64),
    /// The columns of the brokers, with their heads.
    pub columns: Vec<Rect>,
    /// The column of the group, as high as the rows.
    pub group: Rect,
    /// Height of the column heads.
    pub header: f64,
    /// Whether the last line of the heads shows the load.
    pub limited: bool,
    /// Upper edge of the first row.
    pub top: f64,
    /// Distance between two rows.
    pub pitch: f64,
    /// Number of rows: one for each partition.
    pub rows: usize,
    /// The strip of the producers.
    pub strip: Rect,
    /// Space for consumers without a partition.
    pub bench: Rect,
    /// The optional parts that have a place.
    pub parts: GridParts,
    /// The active controller, above the columns.
    pub controller: Option<Rect>,
    /// The column of the producers' buffer. In a close-up it is also their strip.
    pub buffer: Option<Rect>,
    /// The row that sums up what has no place.
    pub summary: Option<Rect>,
    /// The track of a rolling restart, as wide as the columns.
    pub rolling: Option<Rect>,
    /// The column of the lamps.
    pub lamps: Option<Rect>,
}

/// The smallest space that is drawn; less is clipped.
const LEAST: (f64, f64) = (240.0, 200.0);
/// A space of less height is [low](Grid::low).
const LOW: f64 = 400.0;
/// The least distance between two rows, in a low space and in any other.
const LOW_LINE: f64 = 15.0;
const LINE: f64 = 22.0;
/// Width of the producers' buffer, and of the gap beside it.
const BUFFER: (f64, f64) = (60.0, 16.0);
/// Gaps above and below the strip.
const BELOW_COLUMNS: f64 = 16.0;
const BELOW_STRIP: f64 = 14.0;

impl Grid {
    /// Width and height of a consumer without a partition, and the gap between two.
    pub const CHIP: (f64, f64, f64) = (42.0, 22.0, 4.0);
    const MOST_PITCH: f64 = 160.0;
    const WIDEST_COLUMN: f64 = 280.0;
    /// A narrower strip puts its texts below each other.
    pub const STRIP_IN_ONE: f64 = 440.0;
    /// Height of a strip with one line of text.
    pub const STRIP_LINE: f64 = 24.0;

    /// Shares out `space`, which is a width and a height.
    pub fn new(counts: Counts, space: (f64, f64)) -> Self {
        let (width, height, parts) = (space.0.max(LEAST.0), space.1.max(LEAST.1), counts.parts);
        let side = if parts.lamps { LampPanel::width(width) } else { 0.0 };
        let track = match (parts.rolling, parts.close_up) {
            (false, _) => 0.0,
            (true, true) => (height * 0.11).clamp(30.0, 56.0).floor(),
            (true, false) => (height * 0.07).clamp(24.0, 36.0).floor(),
        };
        let mut grid = if parts.close_up {
            Self::close_up(counts, (width - side, height), track)
        } else {
            Self::overview(counts, (width - side, height), track)
        };
        let top = grid.columns.first().map_or(grid.top, |column| column.y);
        grid.lamps = (parts.lamps).then(|| Rect::new(width - side, top, side, height - top));
        grid.size.0 = width;
        grid
    }

    /// Places the track of a rolling restart, if it has a height.
    fn place_track(&mut self, top: f64, height: f64) {
        let columns = self.columns.iter().copied().reduce(|all, column| all.union(&column));
        self.rolling = columns
            .filter(|_| height > 0.0)
            .map(|all| Rect::new(all.x, top, all.w, height));
    }

    /// The grid with keys, load and consumers. `track` is the height to keep free above it.
    fn overview(counts: Counts, (width, space_height): (f64, f64), track: f64) -> Self {
        let wide = width >= 640.0;
        let low = space_height < LOW;
        let has_buffer = counts.parts.buffer && width >= 780.0 && !low;
        let across = Across::new(width, wide, counts.brokers, has_buffer);
        let spacious = across.column >= 108.0 && space_height >= if counts.partitions == 1 { 240.0 } else { 460.0 };
        let captioned = wide && space_height >= 520.0;
        let parts = GridParts {
            buffer: has_buffer,
            heartbeats: counts.parts.heartbeats && captioned && across.column >= 140.0 && counts.partitions <= 6,
            ..counts.parts
        };
        let above = match (captioned, counts.controllers) {
            _ if parts.heartbeats => 52.0,
            (true, _) => 40.0,
            _ if low => 17.0,
            (false, 0) => 10.0,
            (false, _) => 30.0,
        };
        let columns_top = above + track;
        let header = match (spacious, counts.limited) {
            (true, false) => 68.0,
            (true, true) => 86.0,
            (false, false) if low => 32.0,
            (false, false) => 42.0,
            (false, true) => 58.0,
        };
        let top = columns_top + header + 8.0;

        let end = across.columns + across.step() * counts.brokers as f64 - across.gap;
        let strip_left = match across.buffer {
            Some(left) => left,
            None if wide && !low => across.columns,
            None => across.heads.0,
        };
        let strip_width = end - strip_left;
        let (below_columns, below_strip) = if low { (5.0, 3.0) } else { (BELOW_COLUMNS, BELOW_STRIP) };
        // In a low space, the rows come before the computation.
        let beside_rows = space_height - top - 18.0 - (LOW_LINE + 2.0) * counts.partitions as f64;
        let strip_height = match strip_width {
            _ if low && (!counts.computes || beside_rows < 74.0) => Self::STRIP_LINE,
            Self::STRIP_IN_ONE.. => 52.0,
            _ if counts.computes => 74.0,
            _ => 38.0,
        };
        let waiting = counts.consumers.saturating_sub(counts.partitions);
        let bench_height = bench_height(waiting, across.group.1);
        let summary_height = match (counts.has_summary, low) {
            (false, _) => 0.0,
            (true, true) => 20.0,
            (true, false) => 50.0,
        };
        let foot = summary_height + below_columns + bench_height.max(strip_height) + below_strip;

        let rows = counts.partitions;
        let pitch = ((space_height - top - 10.0 - foot) / rows.max(1) as f64).floor();
        let pitch = pitch.clamp(if low { LOW_LINE } else { LINE }, Self::MOST_PITCH);
        // With few rows, the spare height is shared between above and below.
        let spare = (space_height - top - pitch * rows.max(1) as f64 - 8.0 - foot).max(0.0);
        let down = (spare * 0.35).floor();
        let (columns_top, top) = (columns_top + down, top + down);
        let captions = captioned.then_some((columns_top - 14.0, top - if spacious { 46.0 } else { 36.0 }));
        let quorum_left = if captioned { across.columns } else { across.heads.0 };
        let quorum = Point::new(quorum_left, columns_top - if low { 5.0 } else { 14.0 });
        let quorum = (captioned || low || counts.controllers > 0).then_some(quorum);
        let rows_bottom = top + pitch * rows.max(1) as f64;
        let strip_top = rows_bottom + 8.0 + summary_height + below_columns;
        let columns = (0..counts.brokers)
            .map(|i| {
                Rect::new(
                    across.columns + across.step() * i as f64,
                    columns_top,
                    across.column,
                    rows_bottom + 8.0 - columns_top,
                )
            })
            .collect();
        let summary = counts.has_summary.then(|| {
            let (left, gap) = (across.heads.0 - 4.0, if low { 2.0 } else { 6.0 });
            let width = across.group.0 + across.group.1 - left;
            Rect::new(left, rows_bottom + 8.0 + gap, width, summary_height - gap)
        });
        let buffer = |left| Rect::new(left, columns_top, BUFFER.0, strip_top + strip_height - columns_top);
        let mut grid = Self {
            parts,
            controller: None,
            rolling: None,
            lamps: None,
            buffer: across.buffer.map(buffer),
            summary,
            size: (width, (rows_bottom + 8.0 + foot).max(space_height)),
            detail: detail(pitch),
            low,
            spacious,
            captions,
            quorum,
            heads: across.heads,
            columns,
            group: Rect::new(across.group.0, top, across.group.1, pitch * rows.max(1) as f64),
            header,
            limited: counts.limited,
            top,
            pitch,
            rows,
            strip: Rect::new(strip_left, strip_top, strip_width, strip_height),
            bench: Rect::new(
                across.group.0,
                strip_top,
                across.group.1,
                bench_height.max(strip_height),
            ),
        };
        grid.place_controller(columns_top - 50.0, 26.0);
        grid.place_track(down, track);
        grid
    }

    /// Centres the controller above the rings, if there are any.
    fn place_controller(&mut self, top: f64, height: f64) {
        let ring_x = |column: Option<&Rect>| Some(self.ring(column?)?.0.x);
        let ends = ring_x(self.columns.first()).zip(ring_x(self.columns.last()));
        let width = if height >= 40.0 {
            210.0
        } else {
            180.0_f64.min(self.size.0 * 0.4)
        };
        self.controller = ends.map(|(first, last)| {
            let left = ((first + last - width) / 2.0).clamp(2.0, self.size.0 - width - 2.0);
            Rect::new(left.floor(), top, width, height)
        });
    }

    /// Centre and radius of the session ring in the head of a column; `None` if heartbeats are not drawn.
    pub fn ring(&self, column: &Rect) -> Option<(Point, f64)> {
        let (pad, radius, middle) = if self.parts.close_up {
            let radius = (self.header * 0.42).min(column.w * 0.19);
            ((column.w * 0.05).clamp(2.0, 14.0), radius, self.header * 0.52)
        } else {
            (7.0, 18.0, 25.0)
        };
        let centre = Point::new(column.x + pad + radius, column.y + middle);
        self.parts.heartbeats.then_some((centre, radius))
    }

    /// How far the outline of an ISR is from its cells; `None` if it is not drawn.
    pub fn isr_margin(&self) -> Option<f64> {
        match self.detail {
            _ if !self.parts.isr => None,
            _ if self.parts.close_up => Some(self.close_up_margin()),
            Detail::Full => Some(4.0),
            Detail::Medium => Some(3.0),
            Detail::Line => None,
        }
    }

    /// The vessel of a row in the producers' buffer. It reaches down to the lane, on which its records leave.
    pub fn vessel(&self, row: usize) -> Option<Rect> {
        let (buffer, top) = (self.buffer?, self.row_top(row));
        let pad = (buffer.w * 0.08).clamp(3.0, 12.0).floor();
        let bottom = (self.lanes(row).0 + self.record_radius()).min(top + self.pitch - 2.0);
        Some(Rect::new(buffer.x + pad, top, buffer.w - 2.0 * pad, bottom - top))
    }

    /// Where records from the producers enter a cell.
    pub fn inlet(&self, row: usize, column: usize) -> Point {
        let cell = self.cell(row, column);
        Point::new(cell.x + cell.w * 0.25, cell.bottom())
    }

    /// Keeps only the rows and columns that are there, in a grid that was made for more.
    pub(super) fn keep(&mut self, counts: Counts) {
        self.rows = counts.partitions;
        self.columns.truncate(counts.brokers);
        self.group.h = self.pitch * self.rows.max(1) as f64;
    }

    /// The upper edge of the cells in that row, from 0.
    pub fn row_top(&self, row: usize) -> f64 {
        self.top + self.pitch * row as f64
    }

    /// Height of the cells. Records travel in the rest of a row.
    pub fn cell_height(&self) -> f64 {
        self.pitch
            - match self.detail {
                _ if self.parts.close_up => self.close_up_gap(),
                Detail::Full => 28.0,
                Detail::Medium if self.low => 14.0,
                Detail::Medium => 18.0,
                Detail::Line if self.low => (self.pitch / 3.0 - 3.0).floor().min(9.0),
                Detail::Line => 9.0,
            }
    }

    /// The frame of a replica. Both count from 0. Panics if there is no such column.
    pub fn cell(&self, row: usize, column: usize) -> Rect {
        let column = self.columns[column];
        let pad = match column.w {
            w if self.parts.close_up => self.close_up_margin() + (w * 0.025).floor(),
            w if w >= 108.0 => 8.0,
            w if w >= 48.0 => 4.0,
            _ => 2.0,
        };
        Rect::new(
            column.x + pad,
            self.row_top(row),
            column.w - 2.0 * pad,
            self.cell_height(),
        )
    }

    /// From the left edge of a row's name to the right edge of the group.
    pub fn band(&self, row: usize) -> Rect {
        let left = self.heads.0 - self.margin() / 2.0;
        let (above, below) = if self.detail >= Detail::Medium {
            (6.0, 8.0)
        } else {
            (1.0, 2.0)
        };
        let height = (self.pitch - below + above).min(self.pitch);
        Rect::new(
            left,
            self.row_top(row) - above,
            self.group.right() + self.margin() / 2.0 - left,
            height,
        )
    }

    /// The two lanes below the cells of a row: the upper one between clients and leaders, the lower one between
    /// replicas.
    pub fn lanes(&self, row: usize) -> (f64, f64) {
        let below = self.row_top(row) + self.cell_height();
        let space = self.pitch - self.cell_height();
        match self.detail {
            _ if self.parts.close_up => (below + space * 0.42, below + space * 0.64),
            Detail::Full => (below + 8.0, below + 19.0),
            Detail::Medium if self.low => (below + 4.0, below + 10.0),
            Detail::Medium => (below + 5.5, below + 12.5),
            Detail::Line => (below + space / 2.0, below + space / 2.0),
        }
    }

    /// Where records go up from the producers to their rows.
    pub fn producer_line_x(&self) -> f64 {
        let right = self.columns.first().map_or(self.group.x, |column| column.x);
        (self.heads.0 + self.heads.1 + right) / 2.0
    }

    /// Where records leave the rows for their consumer.
    pub fn consumer_line_x(&self) -> f64 {
        let left = self.columns.last().map_or(self.heads.0 + self.heads.1, Rect::right);
        (left + self.group.x) / 2.0
    }

    /// Radius of a record in flight.
    pub fn record_radius(&self) -> f64 {
        match self.detail {
            _ if self.parts.close_up => (self.close_up_gap() * 0.16).max(3.0),
            Detail::Full => 7.5,
            Detail::Medium => 6.0,
            Detail::Line => 3.5,
        }
    }

    fn margin(&self) -> f64 {
        let width = self.lamps.map_or(self.size.0, |lamps| lamps.x);
        if width >= 640.0 { 20.0 } else { 8.0 }
    }
}

fn detail(pitch: f64) -> Detail {
    match pitch {
        p if p >= 98.0 => Detail::Full,
        p if p >= 54.0 => Detail::Medium,
        _ => Detail::Line,
    }
}

fn bench_height(waiting: usize, width: f64) -> f64 {
    let (chip_width, chip_height, gap) = Grid::CHIP;
    let per_line = ((width + gap) / (chip_width + gap)).floor().max(1.0);
    let lines = (waiting as f64 / per_line).ceil();
    (lines * (chip_height + gap) - gap).max(0.0)
}

/// Shares out the width.
struct Across {
    /// The left edge of the producers' buffer.
    buffer: Option<f64>,
    heads: (f64, f64),
    columns: f64,
    column: f64,
    gap: f64,
    group: (f64, f64),
}

impl Across {
    fn new(width: f64, wide: bool, brokers: usize, has_buffer: bool) -> Self {
        let brokers = brokers.max(1) as f64;
        let (margin, heads, gutter, exit, group) = if wide {
            (
                20.0,
                (width * 0.135).clamp(84.0, 168.0).floor(),
                if has_buffer { 20.0 } else { 38.0 },
                18.0,
                (width * 0.165).clamp(106.0, 220.0).floor(),
            )
        } else {
            (8.0, 48.0, 14.0, 14.0, 62.0)
        };
        let gap = match (wide, brokers) {
            (true, 0.0..=4.0) => 12.0,
            (true, 0.0..=6.0) => 8.0,
            _ => 4.0,
        };
        let buffer = if has_buffer { BUFFER.0 + BUFFER.1 } else { 0.0 };
        let around = 2.0 * margin + buffer + heads + gutter + exit + group;
        let column = ((width - around - gap * (brokers - 1.0)) / brokers)
            .min(Grid::WIDEST_COLUMN)
            .floor();
        let spare = width - around - column * brokers - gap * (brokers - 1.0);
        let left = (margin + spare / 2.0).floor() + buffer;
        let columns = left + heads + gutter;
        let group_left = columns + (column + gap) * brokers - gap + exit;
        Self {
            buffer: has_buffer.then_some(left - buffer),
            heads: (left, heads),
            columns,
            column,
            gap,
            group: (group_left, group),
        }
    }

    fn step(&self) -> f64 {
        self.column + self.gap
    }
}
