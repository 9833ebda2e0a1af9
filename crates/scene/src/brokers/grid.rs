//! The places of rows and columns. They depend only on counts and the size, so that nothing moves while a run plays.

use super::geometry::{Point, Rect};
use super::warmth::is_limited;
use partitura_engine::observe::ClusterView;

/// How much a row shows, by its height.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Detail {
    /// A heat strip: records as bars.
    Strip,
    /// One line of tiles.
    Line,
    /// Roles and tiles.
    Medium,
    /// Roles, tiles, offsets, the high watermark by name.
    Full,
}

/// What the grid depends on.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Counts {
    /// Of the shown topic. Each has a row.
    pub partitions: usize,
    /// Running or not. Each has a column.
    pub brokers: usize,
    /// Of the shown group. Those beyond the number of partitions need space on the bench.
    pub consumers: usize,
    /// Controllers that have a process of their own.
    pub controllers: usize,
    /// Whether brokers have a capacity: their heads then have a line for the load.
    pub limited: bool,
    /// Whether the strip of the producers has lines for the computation of a partition.
    pub computes: bool,
}

impl Counts {
    /// The counts of one picture, with space for the computation.
    pub fn from_view(view: &ClusterView) -> Self {
        Self {
            partitions: view.partitions.len(),
            brokers: view.brokers.len(),
            consumers: view.consumers.len(),
            controllers: view.controllers.iter().filter(|c| c.with_broker.is_none()).count(),
            limited: is_limited(view),
            computes: true,
        }
    }

    /// The larger of both: two pictures side by side are drawn to one scale.
    pub fn most(self, other: Self) -> Self {
        Self {
            partitions: self.partitions.max(other.partitions),
            brokers: self.brokers.max(other.brokers),
            consumers: self.consumers.max(other.consumers),
            controllers: self.controllers.max(other.controllers),
            limited: self.limited || other.limited,
            computes: self.computes || other.computes,
        }
    }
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
}

/// The smallest space that is drawn; less is clipped.
const LEAST: (f64, f64) = (240.0, 200.0);
/// A space of less height is [low](Grid::low).
const LOW: f64 = 400.0;
/// The least pitch at which the rows of a low space have letters.
const LOW_LINE: f64 = 15.0;
/// Gaps above and below the strip.
const BELOW_COLUMNS: f64 = 16.0;
const BELOW_STRIP: f64 = 14.0;

impl Grid {
    /// Width and height of a consumer without a partition, and the gap between two.
    pub const CHIP: (f64, f64, f64) = (42.0, 22.0, 4.0);
    /// The least distance between two rows. If they do not fit even then, the picture scrolls.
    pub const LEAST_PITCH: f64 = 7.0;
    const MOST_PITCH: f64 = 160.0;
    const WIDEST_COLUMN: f64 = 280.0;
    /// A narrower strip puts its texts below each other.
    pub const STRIP_IN_ONE: f64 = 440.0;
    /// Height of a strip with one line of text.
    pub const STRIP_LINE: f64 = 24.0;

    /// Shares out `space`, which is a width and a height.
    pub fn new(counts: Counts, space: (f64, f64)) -> Self {
        let (width, space_height) = (space.0.max(LEAST.0), space.1.max(LEAST.1));
        let wide = width >= 640.0;
        let across = Across::new(width, wide, counts.brokers);
        let low = space_height < LOW;
        let spacious = across.column >= 108.0 && space_height >= if counts.partitions == 1 { 240.0 } else { 460.0 };
        let captioned = wide && space_height >= 520.0;
        let columns_top = match (captioned, counts.controllers) {
            (true, _) => 40.0,
            _ if low => 17.0,
            (false, 0) => 10.0,
            (false, _) => 30.0,
        };
        let header = match (spacious, counts.limited) {
            (true, false) => 68.0,
            (true, true) => 86.0,
            (false, false) if low => 32.0,
            (false, false) => 42.0,
            (false, true) => 58.0,
        };
        let top = columns_top + header + 8.0;

        let end = across.columns + across.step() * counts.brokers as f64 - across.gap;
        let strip_left = if wide && !low { across.columns } else { across.heads.0 };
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
        let foot = below_columns + bench_height.max(strip_height) + below_strip;

        let rows = counts.partitions;
        let pitch = ((space_height - top - 10.0 - foot) / rows.max(1) as f64).floor();
        let pitch = pitch.clamp(Self::LEAST_PITCH, Self::MOST_PITCH);
        // With few rows, the spare height is shared between above and below.
        let spare = (space_height - top - pitch * rows.max(1) as f64 - 8.0 - foot).max(0.0);
        let down = (spare * 0.35).floor();
        let (columns_top, top) = (columns_top + down, top + down);
        let captions = captioned.then_some((columns_top - 14.0, top - if spacious { 46.0 } else { 36.0 }));
        let quorum_left = if captioned { across.columns } else { across.heads.0 };
        let quorum = Point::new(quorum_left, columns_top - if low { 5.0 } else { 14.0 });
        let quorum = (captioned || low || counts.controllers > 0).then_some(quorum);
        let rows_bottom = top + pitch * rows.max(1) as f64;
        let strip_top = rows_bottom + 8.0 + below_columns;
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
        Self {
            size: (width, (rows_bottom + 8.0 + foot).max(space_height)),
            detail: detail(pitch, low),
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
        }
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
                Detail::Full => 28.0,
                Detail::Medium if self.low => 14.0,
                Detail::Medium => 18.0,
                Detail::Line if self.low => (self.pitch / 3.0 - 3.0).floor().min(9.0),
                Detail::Line => 9.0,
                Detail::Strip if self.pitch >= 12.0 => 4.0,
                Detail::Strip => 2.0,
            }
    }

    /// The frame of a replica. Both count from 0. Panics if there is no such column.
    pub fn cell(&self, row: usize, column: usize) -> Rect {
        let column = self.columns[column];
        let pad = match column.w {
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
            Detail::Full => (below + 8.0, below + 19.0),
            Detail::Medium if self.low => (below + 4.0, below + 10.0),
            Detail::Medium => (below + 5.5, below + 12.5),
            Detail::Line | Detail::Strip => (below + space / 2.0, below + space / 2.0),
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
            Detail::Full => 7.5,
            Detail::Medium => 6.0,
            Detail::Line => 3.5,
            Detail::Strip => 2.2,
        }
    }

    fn margin(&self) -> f64 {
        if self.size.0 >= 640.0 { 20.0 } else { 8.0 }
    }
}

fn detail(pitch: f64, low: bool) -> Detail {
    match pitch {
        p if p >= 98.0 => Detail::Full,
        p if p >= 54.0 => Detail::Medium,
        p if p >= 22.0 || low && p >= LOW_LINE => Detail::Line,
        _ => Detail::Strip,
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
    heads: (f64, f64),
    columns: f64,
    column: f64,
    gap: f64,
    group: (f64, f64),
}

impl Across {
    fn new(width: f64, wide: bool, brokers: usize) -> Self {
        let brokers = brokers.max(1) as f64;
        let (margin, heads, gutter, exit, group) = if wide {
            (
                20.0,
                (width * 0.135).clamp(84.0, 168.0).floor(),
                38.0,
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
        let around = 2.0 * margin + heads + gutter + exit + group;
        let column = ((width - around - gap * (brokers - 1.0)) / brokers)
            .min(Grid::WIDEST_COLUMN)
            .floor();
        let spare = width - around - column * brokers - gap * (brokers - 1.0);
        let left = (margin + spare / 2.0).floor();
        let columns = left + heads + gutter;
        let group_left = columns + (column + gap) * brokers - gap + exit;
        Self {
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
