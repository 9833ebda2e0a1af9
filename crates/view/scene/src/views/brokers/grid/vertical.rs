//! The vertical layout of the grid. From top to bottom: the last key's hash, a rolling restart's progress, the controller,
//! the brokers' headers, and a row for each partition.

use super::extent::Extent;
use super::horizontal::HorizontalLayout;
use super::layout::{HASH, Parts};

/// The maximum number of rows. More would take too long to read and to draw.
pub(super) const MAX_ROWS: usize = 12;

// The distance from one row to the next.
const MIN_PITCH: f64 = 22.0;
const MAX_PITCH: f64 = 400.0;

// The parts above the rows.
const TRACK: Extent = Extent::new(0.06, 18.0, 32.0);
const CONTROLLER_CARD: Extent = Extent::new(0.135, 34.0, 96.0);
const CONTROLLER_BADGES_HEIGHT: f64 = 22.0;
const BELOW_HEADERS: Extent = Extent::new(0.025, 5.0, 16.0);

// The height of the headers, as a share of the picture's. Session rings need more, if few rows leave space for them.
const HEADER_SHARE: f64 = 0.1;
const ROLLING_HEADER_SHARE: f64 = 0.125;
const RING_SHARE_WITH_ONE_ROW: f64 = 0.22;
const RING_SHARE_WITH_FEW_ROWS: f64 = 0.16;
const RING_SHARE: f64 = 0.12;
const MAX_HEADER_ASPECT: f64 = 0.46;
const MIN_HEADER: f64 = 34.0;
const MAX_HEADER: f64 = 124.0;

// Below the rows.
const SUMMARY_GAP: f64 = 5.0;
const SUMMARY_PITCH: f64 = 30.0;
const NARROW_BOTTOM_MARGIN: f64 = 4.0;
const WIDE_BOTTOM_MARGIN: f64 = 10.0;

/// The share of any unused height that goes above the grid.
const TOP_MARGIN_SHARE: f64 = 0.4;

/// The upper edges and heights of the rows and the parts above them, in pixels.
pub(super) struct VerticalLayout {
    /// The total height. It exceeds the available height if not even one row fits.
    pub(super) height: f64,
    pub(super) track_top: f64,
    pub(super) track_height: f64,
    pub(super) controller_height: f64,
    pub(super) header_top: f64,
    pub(super) header_height: f64,
    /// The upper edge of the first row.
    pub(super) top: f64,
    /// The lower edge of the last row.
    pub(super) bottom: f64,
    pub(super) pitch: f64,
    pub(super) count: usize,
    /// The upper edge of the summary row; `None` if every partition has its own row.
    pub(super) summary_top: Option<f64>,
}

impl VerticalLayout {
    pub(super) const SUMMARY_HEIGHT: f64 = 24.0;

    /// Divides the `available` height between the parts above the rows and a row for each of the `partitions`.
    pub(super) fn new(parts: Parts, partitions: usize, available: f64, columns: &HorizontalLayout) -> Self {
        let hash_height = if parts.hash { HASH } else { 0.0 };
        let track_height = if parts.rolling { TRACK.of(available) } else { 0.0 };
        let controller_height = if parts.heartbeats {
            CONTROLLER_CARD.of(available)
        } else {
            CONTROLLER_BADGES_HEIGHT
        };
        let header_height = (available * header_share(parts, partitions))
            .min(columns.broker_width * MAX_HEADER_ASPECT)
            .clamp(MIN_HEADER, MAX_HEADER)
            .floor();
        let below_headers = BELOW_HEADERS.of(available);
        let bottom_margin = if columns.is_wide {
            WIDE_BOTTOM_MARGIN
        } else {
            NARROW_BOTTOM_MARGIN
        };
        let mut fixed_height =
            hash_height + track_height + controller_height + header_height + below_headers + bottom_margin;

        // The rows share the remaining height. Partitions that do not fit go into a summary row.
        let rows_in = |height: f64| ((height / MIN_PITCH) as usize).clamp(1, MAX_ROWS);
        let has_summary = partitions > rows_in(available - fixed_height);
        if has_summary {
            fixed_height += SUMMARY_PITCH;
        }
        let count = partitions.min(rows_in(available - fixed_height));
        let pitch = ((available - fixed_height) / count.max(1) as f64)
            .floor()
            .clamp(MIN_PITCH, MAX_PITCH);
        let rows_height = pitch * count.max(1) as f64;

        let unused = (available - fixed_height - rows_height).max(0.0);
        let track_top = hash_height + (unused * TOP_MARGIN_SHARE).floor();
        let header_top = track_top + track_height + controller_height;
        let top = header_top + header_height + below_headers;
        let bottom = top + rows_height;
        Self {
            height: available.max(fixed_height + rows_height),
            track_top,
            track_height,
            controller_height,
            header_top,
            header_height,
            top,
            bottom,
            pitch,
            count,
            summary_top: has_summary.then_some(bottom + SUMMARY_GAP),
        }
    }
}

/// Returns the height of the brokers' headers as a share of the picture's.
fn header_share(parts: Parts, partitions: usize) -> f64 {
    if !parts.heartbeats {
        return if parts.rolling {
            ROLLING_HEADER_SHARE
        } else {
            HEADER_SHARE
        };
    }
    match partitions {
        1 => RING_SHARE_WITH_ONE_ROW,
        2..=3 => RING_SHARE_WITH_FEW_ROWS,
        _ => RING_SHARE,
    }
}
