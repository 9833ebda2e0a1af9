//! The layout of the rows and columns. It depends only on counts and the size, so that nothing moves while a run plays.

use super::extent::Extent;
use super::horizontal::HorizontalLayout;
use super::vertical::{MAX_ROWS, VerticalLayout};
use crate::alerts::lamps_width;
use crate::drawing::Sheet;
use crate::real_clients::has_only_real_producers;
use partitura_draw::{Point, Rect};
use partitura_lesson::Detail;

/// The minimum width, in pixels, at which a column has space for the session ring beside the broker's name.
const COLUMN_WITH_RING: f64 = 64.0;
/// The height of the line that explains the last key's partition, in pixels.
pub(super) const HASH: f64 = 20.0;

// The viewport sizes from which optional parts are drawn.
const HEIGHT_WITHOUT_ROWS: f64 = 200.0;
const COMFORTABLE_PITCH: f64 = 45.0;
const HEIGHT_FOR_HASH: f64 = 300.0;
const WIDTH_FOR_HASH: f64 = 620.0;

// Inside a row.
const ROW_GAP: Extent = Extent::new(0.26, 6.0, 48.0);
const ISR_MARGIN_GAP_SHARE: f64 = 0.22;
const ISR_MARGIN_COLUMN_SHARE: f64 = 0.045;
const MAX_ISR_MARGIN: f64 = 8.0;
const CELL_PADDING_SHARE: f64 = 0.025;
const CLIENT_ROUTE_SHARE: f64 = 0.42;
const REPLICA_ROUTE_SHARE: f64 = 0.68;

// The session ring in a column's header.
const RING_HEADER_SHARE: f64 = 0.42;
const RING_COLUMN_SHARE: f64 = 0.19;
const RING_INDENT_SHARE: f64 = 0.05;
const MAX_RING_INDENT: f64 = 14.0;
const RING_CENTRE_SHARE: f64 = 0.52;

/// Which optional parts of the view *Brokers* are drawn. Each takes space of its own.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Parts {
    /// Whether to draw the controller above the brokers, the heartbeats to it, and a ring for each session.
    pub(super) heartbeats: bool,
    /// Whether to draw the records that are buffered in the producers.
    pub(super) buffer: bool,
    pub(super) consumers: bool,
    /// Whether to draw the line at the top that explains the last key's partition.
    pub(super) hash: bool,
    /// Whether to draw the progress of a rolling restart above the columns.
    pub(super) rolling: bool,
    /// Whether to draw the lamps of the alerts at the far right.
    pub(super) lamps: bool,
}

impl Parts {
    /// Chooses the optional parts of the picture from the step's details and the picture's size. `rolling` and `lamps`
    /// say whether there is a rolling restart to show, and whether there are alerts.
    pub(super) fn new(sheet: &Sheet, rolling: bool, lamps: bool) -> Self {
        let details = sheet.style.details;
        let is_close_up = details.is_close_up();
        let is_outside_lesson = details.is_unrestricted();
        // Outside a lesson, the rows get space before the optional parts.
        let row_count = sheet.shown.view.partitions.len().min(MAX_ROWS) as f64;
        let (width, height) = sheet.size;
        let has_space = !is_outside_lesson || height >= HEIGHT_WITHOUT_ROWS + COMFORTABLE_PITCH * row_count;
        // `hash` is the line that explains the partition of the last key.
        let has_space_for_hash =
            has_space && height >= HEIGHT_FOR_HASH && (!is_outside_lesson || width >= WIDTH_FOR_HASH);
        Self {
            heartbeats: details.has(Detail::Heartbeats) && has_space,
            buffer: details.has(Detail::Buffer) && !has_only_real_producers(sheet.focus),
            consumers: !is_close_up,
            hash: details.has(Detail::Hash) && !is_close_up && has_space_for_hash,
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
    /// The column with the names of the rows.
    pub(super) names: Rect,
    /// The bounds of each broker's column, including its header.
    pub(super) columns: Vec<Rect>,
    /// The column of the consumers.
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
    pub(super) fn new(mut parts: Parts, brokers: usize, partitions: usize, (width, height): (f64, f64)) -> Self {
        let alerts_width = if parts.lamps { lamps_width(width) } else { 0.0 };
        let columns = HorizontalLayout::new(parts, brokers, width - alerts_width);
        // The heartbeats are left out if a broker's column is too narrow for the ring of its session.
        parts.heartbeats &= columns.broker_width >= COLUMN_WITH_RING;
        let rows = VerticalLayout::new(parts, partitions, height, &columns);

        let column = |x: f64, width: f64| Rect::new(x, rows.header_top, width, rows.bottom - rows.header_top);
        let across_brokers = |y: f64, height: f64| {
            Rect::new(
                columns.brokers_left,
                y,
                columns.brokers_right - columns.brokers_left,
                height,
            )
        };
        let right = column(columns.last_left, columns.last_width);
        let lamps = Rect::new(columns.width, rows.header_top, alerts_width, height - rows.header_top);
        Self {
            size: (columns.width + alerts_width, rows.height),
            parts,
            producers: column(columns.left, columns.producers_width),
            names: column(columns.names_left, columns.names_width),
            columns: (0..brokers)
                .map(|index| column(columns.broker_left(index), columns.broker_width))
                .collect(),
            right,
            header: rows.header_height,
            top: rows.top,
            pitch: rows.pitch,
            rows: rows.count,
            // The space for the controllers. It lies below `track`, the progress of a rolling restart.
            above: Rect::new(
                columns.left,
                rows.track_top + rows.track_height,
                right.right() - columns.left,
                rows.controller_height,
            ),
            summary: rows
                .summary_top
                .map(|top| across_brokers(top, VerticalLayout::SUMMARY_HEIGHT)),
            track: parts.rolling.then(|| across_brokers(rows.track_top, rows.track_height)),
            lamps: parts.lamps.then_some(lamps),
        }
    }

    /// The height of the gap below the cells of a row, in which records travel.
    pub(super) fn gap(&self) -> f64 {
        ROW_GAP.of(self.pitch)
    }

    /// How far the outline of an ISR is from its cells.
    pub(super) fn margin(&self) -> f64 {
        (self.gap() * ISR_MARGIN_GAP_SHARE)
            .min(self.columns[0].w * ISR_MARGIN_COLUMN_SHARE)
            .clamp(2.0, MAX_ISR_MARGIN)
            .floor()
    }

    /// Returns the rectangle at the height of the cells of `row` that starts at `left` and is `width` wide.
    pub(super) fn in_row(&self, row: usize, left: f64, width: f64) -> Rect {
        Rect::new(left, self.top + self.pitch * row as f64, width, self.pitch - self.gap())
    }

    /// Returns the bounds of a replica's cell. `row` and `column` count from 0.
    pub(super) fn cell(&self, row: usize, column: usize) -> Rect {
        let column = self.columns[column];
        let pad = self.margin() + (column.w * CELL_PADDING_SHARE).floor();
        self.in_row(row, column.x + pad, column.w - 2.0 * pad)
    }

    /// Returns the y coordinates of the two routes below a row: between the clients and the leader, and between the
    /// replicas.
    pub(super) fn route_ys(&self, row: usize) -> (f64, f64) {
        let below = self.in_row(row, 0.0, 0.0).bottom();
        (
            below + self.gap() * CLIENT_ROUTE_SHARE,
            below + self.gap() * REPLICA_ROUTE_SHARE,
        )
    }

    /// Returns the centre and radius of the session ring in a column's header; `None` if heartbeats are not drawn.
    pub(super) fn ring(&self, column: Rect) -> Option<(Point, f64)> {
        let radius = (self.header * RING_HEADER_SHARE).min(column.w * RING_COLUMN_SHARE);
        let centre = Point::new(
            column.x + (column.w * RING_INDENT_SHARE).clamp(2.0, MAX_RING_INDENT) + radius,
            column.y + self.header * RING_CENTRE_SHARE,
        );
        self.parts.heartbeats.then_some((centre, radius))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::playing::SIZES;

    #[test]
    fn no_two_areas_overlap_with_any_optional_parts() {
        for (size, bits) in SIZES
            .into_iter()
            .flat_map(|size| (0..1 << 6).map(move |bits| (size, bits)))
        {
            let has = |bit: u32| bits & (1 << bit) != 0;
            let parts = Parts {
                heartbeats: has(0),
                buffer: has(1),
                consumers: has(2),
                hash: has(3),
                rolling: has(4),
                lamps: has(5),
            };
            let grid = Grid::new(parts, 3, 4, size);
            let mut areas = vec![grid.producers, grid.names, grid.right, grid.above];
            areas.extend(grid.columns.iter().chain(&grid.track).chain(&grid.lamps));

            for (index, one) in areas.iter().enumerate() {
                for other in &areas[..index] {
                    assert!(
                        one.overlap_area(other) < 1.0,
                        "{one:?} and {other:?}: {parts:?} at {size:?}"
                    );
                }
            }
        }
    }
}
