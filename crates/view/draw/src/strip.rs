//! The geometry of a strip, the picture of a log: a row of cells whose offsets rise to the right.
//!
//! A strip is linear, so twice the backlog is twice as long. A short log starts at the left and grows. A long one shows
//! its newest part. At a small pitch, the cells merge into a band.
//!
//! A strip of [`Squares`] has its cursor at a fixed place instead, so its backlog grows to the right.

use crate::{Point, Rect, Scale, Squares, around};
use std::ops::Range;

/// The width of the sign for older records, as a share of a cell's width, and its limits in pixels.
const MORE_SHARE: f64 = 0.4;
const MORE_WIDTH: Range<f64> = 8.0..20.0;
/// The pitch below which cells merge into a band.
const MIN_CELL_PITCH: f64 = 6.0;
/// The least width of a stripe of a band. Narrower ones would shimmer while they scroll.
const MIN_STRIPE_WIDTH: f64 = 2.5;
/// How far left of the visible part records are still drawn, because a frame trails its last drawing: in pixels or in
/// cells, whichever is more.
const MARGIN: f64 = 100.0;
const MARGIN_CELLS: f64 = 3.0;
/// How far the signs on a cell may stick out of the strip, above and below.
const OVERHANG: f64 = 10.0;
/// The space for the cursor between two columns of squares.
const CURSOR_GAP: f64 = 3.0;

/// The horizontal measures of strips that share one scale, in pixels.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Pitch {
    /// The distance from one offset to the next.
    pub record: f64,
    /// The width of a cell that is not zoomed out. The free slot and a named record always have it.
    pub cell: f64,
    /// The width of the visible records of a long log.
    pub room: f64,
}

impl Pitch {
    /// Returns the measures of a strip that is `width` wide and not zoomed out, with cells of about `cell_width`.
    pub fn of_cells(width: f64, cell_width: f64) -> Self {
        const MIN_SLOTS: f64 = 3.0;
        let more_sign_width = (MORE_SHARE * cell_width).clamp(MORE_WIDTH.start, MORE_WIDTH.end);
        let width = (width - more_sign_width).max(1.0);
        let cell = width / (width / cell_width).floor().max(MIN_SLOTS);
        // The last slot stays free for the next record.
        Self {
            record: cell,
            cell,
            room: width - cell,
        }
    }

    /// Whether this many records are all in view.
    pub fn fits(&self, records: u64) -> bool {
        records as f64 * self.record <= self.room + 1e-6
    }
}

/// The positions of a log's offsets on the screen.
#[derive(Debug, Clone, PartialEq)]
pub struct Strip {
    /// The space for the whole strip, including the slot for the next record.
    pub rect: Rect,
    #[allow(missing_docs)] // Plain data.
    pub pitch: Pitch,
    /// Whether the log has older records than the strip shows.
    pub has_more: bool,
    /// The scale of the squares; `None` if the records are cells or a band.
    pub squares: Option<Squares>,
    offsets: Range<u64>,
    /// The offset at the start of the squares' axis.
    cursor: u64,
    /// The x at which the visible records begin.
    left: f64,
    /// The x of the log's end.
    end: f64,
}

impl Strip {
    /// Lays out the `offsets` of a log in `rect`.
    pub fn new(rect: Rect, pitch: Pitch, offsets: Range<u64>) -> Self {
        let records = offsets.end.saturating_sub(offsets.start);
        let has_more = !pitch.fits(records);
        // `pitch.room` is the width available for records, and `pitch.record` that of one record. A long log fills that
        // width, and leaves one `cell` free on the right for the next record. A short one starts at the left.
        let (left, length) = if has_more {
            (rect.right() - pitch.cell - pitch.room, pitch.room)
        } else {
            (rect.x, records as f64 * pitch.record)
        };
        Self {
            rect,
            pitch,
            has_more,
            squares: None,
            cursor: offsets.start,
            offsets,
            left,
            end: left + length,
        }
    }

    /// Lays out the `offsets` of a log as squares in `rect`. The offset `cursor` is `room` pixels left of its right edge,
    /// and a named record is `cell` pixels wide.
    pub fn of_squares(rect: Rect, squares: Squares, offsets: Range<u64>, cursor: u64, room: f64, cell: f64) -> Self {
        let record = squares.record_width();
        Self {
            rect,
            pitch: Pitch { record, cell, room },
            has_more: false,
            squares: Some(squares),
            left: rect.x,
            end: rect.right() - room + offsets.end.saturating_sub(cursor) as f64 * record,
            offsets,
            cursor,
        }
    }

    /// Returns the ticks of the axis of the squares, each with the number of records from the cursor to its x.
    pub fn ticks(&self) -> Vec<(u64, f64)> {
        const MIN_TICK_WIDTH: f64 = 44.0;
        let Some(squares) = self.squares else {
            return Vec::new();
        };
        let step = squares.tick(MIN_TICK_WIDTH.max(0.2 * self.pitch.room));
        let ticks = (0..).map(|index| (index * step, self.x(self.cursor + index * step)));
        ticks.take_while(|(_, x)| *x < self.rect.right()).collect()
    }

    /// Returns the bounds of the square that has `offset`, which can be outside the strip.
    pub fn square(&self, squares: Squares, offset: u64) -> Rect {
        let column = |offset: u64| (offset / squares.records / squares.per_column) as f64;
        let level = (offset / squares.records % squares.per_column) as f64;
        // The column that is being read stands right of the cursor, which needs a gap.
        let columns = column(offset) - column(self.cursor);
        let gap = if columns < 0.0 { 0.0 } else { CURSOR_GAP };
        let centre = Point::new(
            self.x(self.cursor) - CURSOR_GAP / 2.0 + gap + (columns + 0.5) * squares.pitch,
            self.rect.centre().y + squares.height() / 2.0 - (level + 0.5) * squares.pitch,
        );
        around(centre, squares.side(), squares.side())
    }

    /// The x at which the visible records begin.
    pub fn left(&self) -> f64 {
        self.left
    }

    /// The x of the log's end, where the slot for the next record begins.
    pub fn end(&self) -> f64 {
        self.end
    }

    /// The offset that the next record of the strip gets.
    pub fn end_offset(&self) -> u64 {
        self.offsets.end
    }

    /// Whether each record has a cell. Otherwise they are squares, or merge into a band.
    pub fn has_cells(&self) -> bool {
        self.squares.is_none() && self.pitch.record >= MIN_CELL_PITCH
    }

    /// Whether the records are narrower than a cell.
    pub fn is_zoomed_out(&self) -> bool {
        self.squares.is_some() || self.pitch.record < self.pitch.cell
    }

    /// Returns the x of the border in front of `offset`, which can be outside the strip.
    fn x(&self, offset: u64) -> f64 {
        self.end - (self.offsets.end as f64 - offset as f64) * self.pitch.record
    }

    /// Whether the border in front of `offset` is in view.
    pub fn shows(&self, offset: u64) -> bool {
        self.x(offset.max(self.offsets.start)) >= self.left - 1e-3
    }

    /// Returns the x of the border in front of `offset`. An offset that is out of view is at the nearer end.
    pub fn border(&self, offset: u64) -> f64 {
        self.x(offset).clamp(self.left, self.end)
    }

    /// Returns the bounds of a record of the full size, or of a column of squares, that begins at `left`.
    pub fn slot(&self, left: f64) -> Rect {
        let width = self.squares.map_or(self.pitch.cell, |squares| squares.pitch);
        self.inside(left, left + width, width)
    }

    /// The bounds that the next record has at the full size.
    pub fn next_cell(&self) -> Rect {
        if self.squares.is_some() {
            self.cell(self.offsets.end)
        } else {
            self.slot(self.end)
        }
    }

    /// Returns the bounds of the records between two borders.
    pub fn between(&self, left: f64, right: f64) -> Rect {
        self.inside(left, right, if self.has_cells() { self.pitch.record } else { 0.0 })
    }

    /// Leaves the gaps that cells of the width `pitch` have.
    fn inside(&self, left: f64, right: f64, pitch: f64) -> Rect {
        let margin = if pitch > 0.0 {
            (0.05 * pitch).clamp(0.5, 2.5)
        } else {
            0.0
        };
        let padding = (0.08 * self.rect.h).min(4.0).floor();
        let width = (right - left - 2.0 * margin).max(0.0);
        Rect::new(left + margin, self.rect.y + padding, width, self.rect.h - 2.0 * padding)
    }

    /// Returns the bounds of the record at `offset` at the full size. One that is out of view docks at the left edge.
    pub fn cell(&self, offset: u64) -> Rect {
        if let Some(squares) = self.squares {
            let side = self.pitch.cell;
            let centre = self.square(squares, offset).centre();
            let inner = self.rect.inset((side / 2.0).min(self.rect.h / 2.0));
            let x = centre.x.max(self.rect.x + side / 2.0).min(inner.right());
            return around(Point::new(x, centre.y.max(inner.y).min(inner.bottom())), side, side);
        }
        let left = self.x(offset) + (self.pitch.record - self.pitch.cell) / 2.0;
        self.slot(left.min(self.end - self.pitch.cell).max(self.left))
    }

    /// The offsets that are drawn, up to `end`. The first of them are left of the visible part.
    pub fn drawn(&self, end: u64) -> Range<u64> {
        let margin = match self.squares {
            Some(squares) => MARGIN_CELLS * squares.pitch,
            None => MARGIN.max(MARGIN_CELLS * self.pitch.record),
        };
        let width = self.end - self.left + margin;
        let first = self
            .offsets
            .end
            .saturating_sub((width / self.pitch.record).round() as u64);
        first.max(self.offsets.start)..end.min(self.offsets.end)
    }

    /// The number of records for which a square or a stripe of the band stands. It is 1 if the strip has cells.
    pub fn records_per_stripe(&self) -> u64 {
        if let Some(squares) = self.squares {
            return squares.records;
        }
        ((MIN_STRIPE_WIDTH / self.pitch.record).ceil() as u64).next_power_of_two()
    }

    /// Returns the offset and the bounds of each cell, square or stripe up to `end`. Each shows the first of its records.
    /// A stripe's borders lie at the same offsets however the strip scrolls.
    pub fn records(&self, end: u64) -> impl Iterator<Item = (u64, Rect)> {
        let drawn = self.drawn(end);
        let per_stripe = self.records_per_stripe();
        let end_stripe = if drawn.is_empty() {
            0
        } else {
            drawn.end.div_ceil(per_stripe)
        };
        (drawn.start / per_stripe..end_stripe).map(move |stripe| {
            let from = (stripe * per_stripe).max(self.offsets.start);
            let to = ((stripe + 1) * per_stripe).min(drawn.end);
            match self.squares {
                Some(squares) => (from, self.square(squares, from)),
                None => (from, self.between(self.x(from), self.x(to))),
            }
        })
    }

    /// Like [`Strip::records`], but only those that are wholly in view.
    pub fn visible_records(&self) -> impl Iterator<Item = (u64, Rect)> {
        self.records(self.offsets.end).filter(|(offset, _)| self.shows(*offset))
    }

    /// Returns the scale of the records up to `end`. A new cell appears in the free slot, so that is visible, too.
    pub fn scale(&self, end: u64) -> Scale {
        if let Some(squares) = self.squares {
            // The squares scroll by whole columns.
            let columns = self.cursor / squares.records / squares.per_column;
            return Scale {
                clip: self.rect,
                origin: self.x(self.cursor) - columns as f64 * squares.pitch,
                pitch: squares.pitch,
            };
        }
        let right = self.border(end) + if self.has_cells() { self.pitch.record } else { 0.0 };
        Scale {
            clip: Rect::new(
                self.left,
                self.rect.y - OVERHANG,
                right - self.left,
                self.rect.h + 2.0 * OVERHANG,
            ),
            origin: self.x(0),
            pitch: self.pitch.record,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    /// Ten cells of 20 pixels, the free slot, and the sign for older records.
    const RECT: Rect = Rect::new(100.0, 0.0, 228.0, 30.0);

    fn strip(offsets: Range<u64>, record: f64) -> Strip {
        let pitch = Pitch {
            record,
            ..Pitch::of_cells(RECT.w, 20.0)
        };
        Strip::new(RECT, pitch, offsets)
    }

    fn offsets(strip: &Strip) -> Vec<u64> {
        strip.visible_records().map(|(offset, _)| offset).collect()
    }

    #[test]
    fn a_short_log_grows_from_the_left_and_a_long_one_shows_its_end() {
        let [short, long] = [3, 50].map(|end| strip(0..end, 20.0));
        assert_eq!(
            (offsets(&short), short.end(), short.has_more),
            (vec![0, 1, 2], 160.0, false)
        );
        assert_eq!(
            (offsets(&long), long.end(), long.has_more),
            (Vec::from_iter(40..50), 308.0, true)
        );
    }

    #[test]
    fn twice_the_backlog_is_twice_as_long() {
        let strip = strip(0..5_000, 0.5);
        let length = |backlog: u64| strip.end() - strip.border(5_000 - backlog);
        assert_eq!([100, 200, 400].map(length), [50.0, 100.0, 200.0]);
    }

    #[test]
    fn a_band_keeps_its_stripes_while_it_scrolls() {
        let [before, after] = [1_000, 1_013].map(|end| offsets(&strip(0..end, 0.5)));
        assert_eq!(before[2..], after[..before.len() - 2]);
    }

    #[test]
    fn a_named_record_keeps_its_size_and_docks_at_the_left() {
        let strip = strip(0..1_000, 1.0);
        assert_eq!([900, 3].map(|offset| strip.cell(offset).centre().x), [208.5, 118.0]);
        assert_eq!(strip.cell(900).w, 18.0);
    }

    proptest! {
        #[test]
        fn offsets_rise_to_the_right_and_all_fits(
            start in 0..50_u64,
            length in prop_oneof![0..30_u64, 0..100_000_u64],
            pitch in prop_oneof![Just(20.0), 0.001..20.0],
        ) {
            let strip = strip(start..start + length, pitch);
            let records = Vec::from_iter(strip.visible_records());
            prop_assert_eq!(records.is_empty(), length == 0);
            prop_assert!(records.is_sorted_by(|(a, left), (b, right)| a < b && left.right() <= right.x + 1e-6));
            let is_inside = |(offset, rect): &(u64, Rect)| (start..start + length).contains(offset) && RECT.contains(rect);
            prop_assert!(records.iter().all(is_inside));
            prop_assert!(RECT.contains(&strip.slot(strip.end())) && RECT.contains(&strip.cell(start)));
        }
    }
}
