//! The places of rows and columns. They depend only on counts and the size, so that nothing moves while a run plays.

use crate::alerts::lamps_width;
use crate::drawing::Sheet;
use crate::real_clients::has_only_real_producers;
use partitura_draw::{Point, Rect};
use partitura_lesson::Detail;

/// The distance between two rows, at least and at most.
const PITCH: (f64, f64) = (22.0, 400.0);
/// The width of a column, at least and at most.
const COLUMN: (f64, f64) = (36.0, 420.0);
/// A narrower column has no room for a ring beside its name.
const COLUMN_WITH_RING: f64 = 64.0;
/// More rows take too long to read and to draw.
const MAX_ROWS: usize = 12;
/// The height of the row that sums up the other partitions, with the gap above it.
const SUMMARY: f64 = 30.0;

/// The height of the line about the last key.
pub(super) const HASH: f64 = 20.0;

/// The optional parts that need room of their own.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Parts {
    /// The controller above the brokers, the heartbeats to it, and a ring for each session.
    pub(super) heartbeats: bool,
    /// The records that wait in the producers.
    pub(super) buffer: bool,
    /// The length of each log, and the lost records right of the rows.
    pub(super) lost: bool,
    pub(super) consumers: bool,
    /// The line at the top that says how the last key found its partition.
    pub(super) hash: bool,
    /// The track of a rolling restart, above the columns.
    pub(super) rolling: bool,
    /// The lamps of the alerts, right of all else.
    pub(super) lamps: bool,
}

impl Parts {
    pub(super) fn new(sheet: &Sheet, rolling: bool, lamps: bool) -> Self {
        let details = sheet.shown.details;
        let is_close_up = details.chosen().is_some_and(|details| details.has(Detail::CloseUp));
        // Outside of a lesson, the rows come first.
        let rows = sheet.shown.view.partitions.len().min(MAX_ROWS) as f64;
        let has_room = !details.is_free() || sheet.size.1 >= 200.0 + 45.0 * rows;
        Self {
            heartbeats: details.has(Detail::Heartbeats) && has_room,
            buffer: details.has(Detail::Buffer) && !has_only_real_producers(sheet.world),
            lost: is_close_up && details.has(Detail::Lost),
            consumers: !is_close_up,
            hash: details.has(Detail::Hash)
                && !is_close_up
                && has_room
                && sheet.size.1 >= 300.0
                && (!details.is_free() || sheet.size.0 >= 620.0),
            rolling,
            lamps,
        }
    }
}

/// The frame of the picture.
#[derive(Debug, Clone, PartialEq)]
pub(super) struct Grid {
    /// The picture is larger than its room if that has no place for all brokers and one row.
    pub(super) size: (f64, f64),
    /// The parts that have got room.
    pub(super) parts: Parts,
    pub(super) producers: Rect,
    /// The left edge and the width of the names of the rows.
    pub(super) names: (f64, f64),
    /// One for each broker, with its head.
    pub(super) columns: Vec<Rect>,
    /// The column of the consumers, or of the lost records.
    pub(super) right: Rect,
    /// The height of the heads.
    pub(super) header: f64,
    /// The upper edge of the first row.
    pub(super) top: f64,
    /// The distance between two rows.
    pub(super) pitch: f64,
    pub(super) rows: usize,
    /// The room above the columns, for the controllers.
    pub(super) above: Rect,
    /// The row that sums up the partitions without a row.
    pub(super) summary: Option<Rect>,
    pub(super) track: Option<Rect>,
    pub(super) lamps: Option<Rect>,
}

impl Grid {
    /// Shares out a room of that size. It has rows for as many of the partitions as can be read.
    pub(super) fn new(parts: Parts, brokers: usize, partitions: usize, (room, height): (f64, f64)) -> Self {
        let lamps = if parts.lamps { lamps_width(room) } else { 0.0 };
        let (width, count) = (room - lamps, brokers as f64);
        let is_wide = width >= 640.0;
        let (margin, names, gutter, gap) = match is_wide {
            true => (18.0, 30.0, 12.0, if brokers > 5 { 6.0 } else { 14.0 }),
            false => (4.0, 22.0, 2.0, 4.0),
        };
        let share = |share: f64, least: f64| (width * share).clamp(least, 190.0).floor();
        let producers = match (parts.buffer, is_wide && !parts.consumers) {
            (true, true) => share(0.14, 44.0),
            (true, false) => share(0.1, 44.0),
            (false, _) => share(0.08, 30.0),
        };
        let (right, before_right) = match (parts.consumers, parts.lost) {
            (true, _) if is_wide => (share(0.15, 112.0), 26.0),
            (true, _) if width >= 480.0 => (84.0, 10.0),
            (true, _) => (share(0.13, 40.0), 10.0),
            (_, true) => (share(0.11, 44.0), gap),
            _ => (0.0, 0.0),
        };
        let around = 2.0 * margin + producers + gap + names + gutter + gap * (count - 1.0) + before_right + right;
        let column = ((width - around) / count).clamp(COLUMN.0, COLUMN.1).floor();
        let width = width.max(around + column * count);
        let left = (margin + (width - around - column * count) / 2.0).floor();
        let first = left + producers + gap + names + gutter;
        let end = first + (column + gap) * count - gap;

        let heartbeats = parts.heartbeats && column >= COLUMN_WITH_RING;
        let track = if parts.rolling {
            (height * 0.11).clamp(30.0, 56.0).floor()
        } else {
            0.0
        };
        let above = if heartbeats {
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
        let hash = if parts.hash { HASH } else { 0.0 };
        let fixed = hash + track + above + header + below_heads + if is_wide { 10.0 } else { 4.0 };
        let fitting = |room: f64| ((room / PITCH.0) as usize).clamp(1, MAX_ROWS);
        let has_summary = partitions > fitting(height - fixed);
        let fixed = fixed + if has_summary { SUMMARY } else { 0.0 };
        let rows = partitions.min(fitting(height - fixed));
        let pitch = ((height - fixed) / rows.max(1) as f64).floor().clamp(PITCH.0, PITCH.1);
        let all_rows = pitch * rows.max(1) as f64;
        let down = hash + ((height - fixed - all_rows).max(0.0) * 0.4).floor();
        let (heads, top) = (down + track + above, down + track + above + header + below_heads);
        let upright = |x: f64, width: f64| Rect::new(x, heads, width, top + all_rows - heads);
        Self {
            size: (width + lamps, height.max(fixed + all_rows)),
            parts: Parts { heartbeats, ..parts },
            producers: upright(left, producers),
            names: (first - gutter - names, names),
            columns: (0..brokers)
                .map(|place| upright(first + (column + gap) * place as f64, column))
                .collect(),
            right: upright(end + before_right, right),
            header,
            top,
            pitch,
            rows,
            above: Rect::new(left, down + track, end + before_right + right - left, above),
            summary: has_summary.then(|| Rect::new(first, top + all_rows + 5.0, end - first, SUMMARY - 6.0)),
            track: parts.rolling.then(|| Rect::new(first, down, end - first, track)),
            lamps: parts.lamps.then(|| Rect::new(width, heads, lamps, height - heads)),
        }
    }

    /// The room below the cells of a row, in which records travel.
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

    /// The cells of a row, in a column with these edges.
    pub(super) fn in_row(&self, row: usize, left: f64, width: f64) -> Rect {
        Rect::new(left, self.top + self.pitch * row as f64, width, self.pitch - self.gap())
    }

    /// The frame of a copy. Both count from 0.
    pub(super) fn cell(&self, row: usize, column: usize) -> Rect {
        let column = self.columns[column];
        let pad = self.margin() + (column.w * 0.025).floor();
        self.in_row(row, column.x + pad, column.w - 2.0 * pad)
    }

    /// The heights of the two ways below a row: between clients and the leader, and between the copies.
    pub(super) fn ways(&self, row: usize) -> (f64, f64) {
        let below = self.in_row(row, 0.0, 0.0).bottom();
        (below + self.gap() * 0.42, below + self.gap() * 0.68)
    }

    /// The centre and the radius of the session's ring in the head of a column; `None` without heartbeats.
    pub(super) fn ring(&self, column: Rect) -> Option<(Point, f64)> {
        let radius = (self.header * 0.42).min(column.w * 0.19);
        let centre = Point::new(
            column.x + (column.w * 0.05).clamp(2.0, 14.0) + radius,
            column.y + self.header * 0.52,
        );
        self.parts.heartbeats.then_some((centre, radius))
    }
}
