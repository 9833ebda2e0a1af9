//! The layout of the rows and columns. It depends only on counts and the size, so that nothing moves while a run plays.

use crate::alerts::lamps_width;
use crate::drawing::Sheet;
use crate::real_clients::has_only_real_producers;
use partitura_draw::{Point, Rect};
use partitura_lesson::Detail;

// The distance from one row to the next, and the width of a column, in pixels.
const MIN_PITCH: f64 = 22.0;
const MAX_PITCH: f64 = 400.0;
const MIN_COLUMN: f64 = 36.0;
const MAX_COLUMN: f64 = 420.0;

/// The minimum width, in pixels, at which a column has space for the session ring beside the broker's name.
const COLUMN_WITH_RING: f64 = 64.0;
/// The maximum number of rows. More would take too long to read and to draw.
const MAX_ROWS: usize = 12;
/// The height of the row that summarises the other partitions, including the gap above it, in pixels.
const SUMMARY: f64 = 30.0;

/// The height of the line that explains the last key's partition, in pixels.
pub(super) const HASH: f64 = 20.0;

/// Which optional parts of the view *Brokers* are drawn. Each takes space of its own.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Parts {
    /// Whether to draw the controller above the brokers, the heartbeats to it, and a ring for each session.
    pub(super) heartbeats: bool,
    /// Whether to draw the records that are buffered in the producers.
    pub(super) buffer: bool,
    /// Whether to draw the length of each log, and the lost records to the right of the rows.
    pub(super) lost: bool,
    pub(super) consumers: bool,
    /// Whether to draw the line at the top that explains the last key's partition.
    pub(super) hash: bool,
    /// Whether to draw the progress track of a rolling restart above the columns.
    pub(super) rolling: bool,
    /// Whether to draw the lamps of the alerts at the far right.
    pub(super) lamps: bool,
}

impl Parts {
    pub(super) fn new(sheet: &Sheet, rolling: bool, lamps: bool) -> Self {
        let details = sheet.shown.details;
        let is_close_up = details.chosen().is_some_and(|details| details.has(Detail::CloseUp));
        // Outside a lesson, the rows get space before the optional parts.
        let rows = sheet.shown.view.partitions.len().min(MAX_ROWS) as f64;
        let has_space = !details.is_free() || sheet.size.1 >= 200.0 + 45.0 * rows;
        Self {
            heartbeats: details.has(Detail::Heartbeats) && has_space,
            buffer: details.has(Detail::Buffer) && !has_only_real_producers(sheet.world),
            lost: is_close_up && details.has(Detail::Lost),
            consumers: !is_close_up,
            hash: details.has(Detail::Hash)
                && !is_close_up
                && has_space
                && sheet.size.1 >= 300.0
                && (!details.is_free() || sheet.size.0 >= 620.0),
            rolling,
            lamps,
        }
    }
}

/// The layout of the view *Brokers*: the positions of its rows, columns and optional parts.
#[derive(Debug, Clone, PartialEq)]
pub(super) struct Grid {
    /// The picture's size in pixels. It exceeds the viewport if all brokers and one row do not fit.
    pub(super) size: (f64, f64),
    /// The optional parts that have been given space.
    pub(super) parts: Parts,
    pub(super) producers: Rect,
    /// The left edge and the width of the names of the rows.
    pub(super) names: (f64, f64),
    /// The bounds of each broker's column, including its header.
    pub(super) columns: Vec<Rect>,
    /// The column of the consumers, or of the lost records.
    pub(super) right: Rect,
    /// The height of the column headers, in pixels.
    pub(super) header: f64,
    /// The upper edge of the first row.
    pub(super) top: f64,
    /// The distance between two rows.
    pub(super) pitch: f64,
    pub(super) rows: usize,
    /// The space above the columns, for the controllers.
    pub(super) above: Rect,
    /// The bounds of the row that summarises the partitions without a row of their own.
    pub(super) summary: Option<Rect>,
    pub(super) track: Option<Rect>,
    pub(super) lamps: Option<Rect>,
}

impl Grid {
    /// Lays out the grid in a viewport of the given width and height, with rows for as many partitions as stay
    /// readable.
    pub(super) fn new(parts: Parts, brokers: usize, partitions: usize, (space, height): (f64, f64)) -> Self {
        // Left to right: producers, partition names, brokers, consumers or lost records, and alerts.
        let alerts_width = if parts.lamps { lamps_width(space) } else { 0.0 };
        let width = space - alerts_width;
        let count = brokers as f64;
        let is_wide = width >= 640.0;
        let (margin, names, gutter, gap) = match is_wide {
            true => (18.0, 30.0, 12.0, if brokers > 5 { 6.0 } else { 14.0 }),
            false => (4.0, 22.0, 2.0, 4.0),
        };
        let share = |share: f64, min: f64| (width * share).clamp(min, 190.0).floor();
        let producers = match (parts.buffer, is_wide && !parts.consumers) {
            (true, true) => share(0.14, 44.0),
            (true, false) => share(0.1, 44.0),
            (false, _) => share(0.08, 30.0),
        };
        let (right_width, before_right) = match (parts.consumers, parts.lost) {
            (true, _) if is_wide => (share(0.15, 112.0), 26.0),
            (true, _) if width >= 480.0 => (84.0, 10.0),
            (true, _) => (share(0.13, 40.0), 10.0),
            (_, true) => (share(0.11, 44.0), gap),
            _ => (0.0, 0.0),
        };

        // The brokers share the remaining width. If it is too small, the picture grows.
        let other_width =
            2.0 * margin + producers + gap + names + gutter + gap * (count - 1.0) + before_right + right_width;
        let column = ((width - other_width) / count).clamp(MIN_COLUMN, MAX_COLUMN).floor();
        let width = width.max(other_width + column * count);
        let left = (margin + (width - other_width - column * count) / 2.0).floor();
        let brokers_left = left + producers + gap + names + gutter;
        let brokers_right = brokers_left + (column + gap) * count - gap;

        // Top to bottom: the last key's hash, a rolling restart's progress, the controller, and the brokers' headers.
        let heartbeats = parts.heartbeats && column >= COLUMN_WITH_RING;
        let track_height = if parts.rolling {
            (height * 0.11).clamp(30.0, 56.0).floor()
        } else {
            0.0
        };
        let controller_height = if heartbeats {
            (height * 0.135).clamp(34.0, 96.0).floor()
        } else {
            22.0
        };
        let header = match (heartbeats, partitions) {
            (false, _) if parts.rolling => height * 0.125,
            (false, _) => height * 0.1,
            (true, 1) => height * 0.22,
            (true, 2..=3) => height * 0.16,
            (true, _) => height * 0.12,
        };
        let header = header.min(column * 0.46).clamp(34.0, 124.0).floor();
        let below_heads = (height * 0.025).clamp(5.0, 16.0).floor();
        let hash_height = if parts.hash { HASH } else { 0.0 };
        let other_height =
            hash_height + track_height + controller_height + header + below_heads + if is_wide { 10.0 } else { 4.0 };

        // The rows share the remaining height. Partitions that do not fit go into a summary row.
        let fitting = |space: f64| ((space / MIN_PITCH) as usize).clamp(1, MAX_ROWS);
        let has_summary = partitions > fitting(height - other_height);
        let other_height = other_height + if has_summary { SUMMARY } else { 0.0 };
        let rows = partitions.min(fitting(height - other_height));
        let pitch = ((height - other_height) / rows.max(1) as f64)
            .floor()
            .clamp(MIN_PITCH, MAX_PITCH);
        let all_rows = pitch * rows.max(1) as f64;
        let track_top = hash_height + ((height - other_height - all_rows).max(0.0) * 0.4).floor();
        let header_top = track_top + track_height + controller_height;
        let top = track_top + track_height + controller_height + header + below_heads;

        let upright = |x: f64, width: f64| Rect::new(x, header_top, width, top + all_rows - header_top);
        Self {
            size: (width + alerts_width, height.max(other_height + all_rows)),
            parts: Parts { heartbeats, ..parts },
            producers: upright(left, producers),
            names: (brokers_left - gutter - names, names),
            columns: (0..brokers)
                .map(|index| upright(brokers_left + (column + gap) * index as f64, column))
                .collect(),
            right: upright(brokers_right + before_right, right_width),
            header,
            top,
            pitch,
            rows,
            above: Rect::new(
                left,
                track_top + track_height,
                brokers_right + before_right + right_width - left,
                controller_height,
            ),
            summary: has_summary.then(|| {
                Rect::new(
                    brokers_left,
                    top + all_rows + 5.0,
                    brokers_right - brokers_left,
                    SUMMARY - 6.0,
                )
            }),
            track: parts
                .rolling
                .then(|| Rect::new(brokers_left, track_top, brokers_right - brokers_left, track_height)),
            lamps: parts
                .lamps
                .then(|| Rect::new(width, header_top, alerts_width, height - header_top)),
        }
    }

    /// The height of the gap below the cells of a row, in which records travel.
    pub(super) fn gap(&self) -> f64 {
        (self.pitch * 0.26).clamp(6.0, 48.0).floor()
    }

    /// How far the outline of an ISR is from its cells.
    pub(super) fn margin(&self) -> f64 {
        (self.gap() * 0.22)
            .min(self.columns[0].w * 0.045)
            .clamp(2.0, 8.0)
            .floor()
    }

    /// Returns the rectangle at the height of the cells of `row` that starts at `left` and is `width` wide.
    pub(super) fn in_row(&self, row: usize, left: f64, width: f64) -> Rect {
        Rect::new(left, self.top + self.pitch * row as f64, width, self.pitch - self.gap())
    }

    /// Returns the bounds of a replica's cell. `row` and `column` count from 0.
    pub(super) fn cell(&self, row: usize, column: usize) -> Rect {
        let column = self.columns[column];
        let pad = self.margin() + (column.w * 0.025).floor();
        self.in_row(row, column.x + pad, column.w - 2.0 * pad)
    }

    /// Returns the y coordinates of the two routes below a row: between the clients and the leader, and between the
    /// replicas.
    pub(super) fn route_ys(&self, row: usize) -> (f64, f64) {
        let below = self.in_row(row, 0.0, 0.0).bottom();
        (below + self.gap() * 0.42, below + self.gap() * 0.68)
    }

    /// Returns the centre and radius of the session ring in a column's header; `None` if heartbeats are not drawn.
    pub(super) fn ring(&self, column: Rect) -> Option<(Point, f64)> {
        let radius = (self.header * 0.42).min(column.w * 0.19);
        let centre = Point::new(
            column.x + (column.w * 0.05).clamp(2.0, 14.0) + radius,
            column.y + self.header * 0.52,
        );
        self.parts.heartbeats.then_some((centre, radius))
    }
}
