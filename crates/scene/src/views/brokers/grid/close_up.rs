//! The grid of a close-up, which gives all space to the brokers and to what explains a failover.

use super::{Counts, Detail, Grid};
use crate::views::brokers::parts::GridParts;
use partitura_draw::{Point, Rect};

/// The distance between two rows, at least and at most.
const PITCH: (f64, f64) = (34.0, 330.0);
const WIDEST_COLUMN: f64 = 310.0;
/// A narrower column has no space for a ring beside its name.
const COLUMN_WITH_RING: f64 = 64.0;

impl Grid {
    pub(super) fn close_up(counts: Counts, (width, height): (f64, f64), track: f64) -> Self {
        let (wide, brokers, rows) = (
            width >= 640.0,
            counts.brokers.max(1) as f64,
            counts.partitions.max(1) as f64,
        );
        let (margin, heads, gutter, gap) = if wide {
            (18.0, 30.0, 12.0, 14.0)
        } else {
            (4.0, 20.0, 2.0, 4.0)
        };
        let side = |is_drawn: bool, part: f64| {
            if is_drawn {
                (width * part).clamp(44.0, 170.0).floor()
            } else {
                0.0
            }
        };
        let part = if wide { 0.14 } else { 0.11 };
        let (buffer, lost) = (side(counts.parts.buffer, part), side(counts.parts.lost, 0.11));
        let after = |side: f64| if side > 0.0 { side + gap } else { 0.0 };
        let around = 2.0 * margin + after(buffer) + heads + gutter + after(lost) + gap * (brokers - 1.0);
        let column = ((width - around) / brokers).min(WIDEST_COLUMN).floor();
        let left = (margin + (width - around - column * brokers) / 2.0).floor();
        let first = left + after(buffer) + heads + gutter;
        let end = first + (column + gap) * brokers - gap;

        let parts = GridParts {
            heartbeats: counts.parts.heartbeats && column >= COLUMN_WITH_RING,
            ..counts.parts
        };
        let band = if parts.heartbeats {
            (height * 0.135).clamp(34.0, 96.0).floor()
        } else {
            20.0
        };
        let header = match (parts.heartbeats, counts.partitions) {
            (false, _) if parts.rolling => height * 0.125,
            (false, _) => height * 0.1,
            (true, 1) => height * 0.22,
            (true, _) => height * 0.16,
        };
        let header = header.min(column * 0.46).clamp(34.0, 124.0).floor();
        let above_rows = (height * 0.025).clamp(5.0, 16.0).floor();
        let summary = if counts.has_summary {
            Self::STRIP_LINE + 4.0
        } else {
            0.0
        };
        let strip = if parts.buffer { 0.0 } else { Self::STRIP_LINE + 6.0 };
        let fixed = track + band + header + above_rows + summary + strip + if wide { 10.0 } else { 4.0 };
        let pitch = ((height - fixed) / rows).floor().clamp(PITCH.0, PITCH.1);
        let down = ((height - fixed - pitch * rows).max(0.0) * 0.4).floor();
        let (columns_top, top) = (down + track + band, down + track + band + header + above_rows);
        let bottom = top + pitch * rows;

        let column_at = |x: f64, width: f64| Rect::new(x, columns_top, width, bottom - columns_top);
        let buffer = parts.buffer.then(|| column_at(left, buffer));
        let strip = buffer.unwrap_or(Rect::new(left, bottom + summary + 6.0, end - left, Self::STRIP_LINE));
        let mut grid = Self {
            size: (width, (fixed + pitch * rows).max(height)),
            detail: Detail::Full,
            spacious: true,
            low: height < super::LOW,
            captions: None,
            quorum: Some(Point::new(first, columns_top - 6.0)),
            heads: (first - gutter - heads, heads),
            columns: (0..counts.brokers)
                .map(|i| column_at(first + (column + gap) * i as f64, column))
                .collect(),
            group: Rect::new(end + after(lost) - lost, top, lost, pitch * rows),
            header,
            limited: false,
            top,
            pitch,
            rows: counts.partitions,
            strip,
            bench: Rect::default(),
            parts,
            controller: None,
            rolling: None,
            lamps: None,
            buffer,
            summary: counts
                .has_summary
                .then(|| Rect::new(first, bottom + 4.0, end - first, Self::STRIP_LINE)),
        };
        grid.place_controller(down + track + 2.0, (band * 0.48).max(17.0).floor());
        grid.place_track(down, track);
        grid
    }

    /// The space between the cells of two rows.
    pub(super) fn close_up_gap(&self) -> f64 {
        (self.pitch * 0.26).clamp(11.0, 48.0).floor()
    }

    /// How far the outline of an ISR is from its cells.
    pub(super) fn close_up_margin(&self) -> f64 {
        let column = self.columns.first().map_or(0.0, |column| column.w);
        (self.close_up_gap() * 0.22).min(column * 0.045).clamp(2.0, 8.0).floor()
    }
}
