//! The geometry of a strip, the picture of a log: a row of cells whose offsets rise to the right.
//!
//! A short log starts at the left and grows. A long one shows its newest part. Records that must stay in view keep a
//! cell, and the stretches between them are compressed.

use crate::Rect;
use std::ops::Range;
use tiny_sort::stable::sort;

/// The share of a strip that a backlog fills before it is compressed.
const UNCOMPRESSED_SHARE: f64 = 0.5;
/// The share of [`StripContent::half_backlog`] from which a backlog is compressed whatever the stride.
const LONG_BACKLOG_SHARE: f64 = 0.5;
/// The width of the sign for older records, as a share of a cell's width, and its limits in pixels.
const MORE_SHARE: f64 = 0.4;
const MORE_WIDTH: Range<f64> = 8.0..20.0;

/// The distance between two stripes that stand for several records each, and the share of it that a stripe fills.
const STRIPE_PITCH: f64 = 5.0;
const STRIPE_FILL: f64 = 0.78;

/// What a strip must show of a log.
#[derive(Debug, Clone, Default)]
pub struct StripContent {
    /// From the log start offset to the log end offset.
    pub offsets: Range<u64>,
    /// The next offset of the reader that is furthest behind. The backlog reaches from there to the end.
    pub cursor: Option<u64>,
    /// The offsets of records that stay in view however old they are, the most important first.
    pub named: Vec<u64>,
    /// Further offsets that keep a cell, such as those of cursors. With a stride, that cell may show a neighbour.
    pub pinned: Vec<u64>,
    /// The number of records for each cell. Above 1, a cell shows one of them, so that a fast log scrolls slowly.
    pub stride: u64,
    /// The backlog, in records, that takes half of the space for compressed records.
    pub half_backlog: f64,
}

/// Consecutive offsets in a strip: a run of cells, or a compressed stretch.
#[derive(Debug, Clone, PartialEq)]
pub struct Section {
    /// The numbers of the cells. A cell's number is its offset divided by the stride.
    cells: Range<u64>,
    /// The x of the left edge.
    pub left: f64,
    /// The x of the right edge.
    pub right: f64,
    /// Whether the records are too many for a cell each.
    pub is_compressed: bool,
}

/// The positions of a log's offsets on the screen.
#[derive(Debug, Clone, PartialEq)]
pub struct Strip {
    /// The space for the whole strip, including the slot for the next record.
    pub rect: Rect,
    /// The distance from one cell to the next.
    pub pitch: f64,
    /// The sections from left to right, without gaps. Empty for an empty log.
    pub sections: Vec<Section>,
    /// Whether the log has older records than the strip shows.
    pub has_more: bool,
    offsets: Range<u64>,
    named: Vec<u64>,
    stride: u64,
}

impl Strip {
    /// Lays out a log in `rect`, with cells that are about `cell_width` pixels wide.
    pub fn new(rect: Rect, cell_width: f64, content: &StripContent) -> Self {
        const MIN_CELLS: f64 = 2.0;
        let more_width = (MORE_SHARE * cell_width).clamp(MORE_WIDTH.start, MORE_WIDTH.end);
        let slots = ((rect.w - more_width) / cell_width).floor().max(MIN_CELLS + 1.0);
        let mut strip = Self {
            rect,
            pitch: ((rect.w - more_width) / slots).max(0.1),
            sections: Vec::new(),
            has_more: false,
            offsets: content.offsets.clone(),
            named: content.named.clone(),
            stride: 1,
        };
        strip.named.retain(|offset| content.offsets.contains(offset));

        // The last slot stays free for the next record.
        let capacity = slots as u64 - 1;
        // A log that fills the strip must still fill it with a stride, and so must a long backlog. Each end of such a
        // stretch can lose a part of a stride.
        let records_from = |offset: u64| content.offsets.end.saturating_sub(offset);
        let is_long =
            |backlog: &u64| *backlog as f64 >= LONG_BACKLOG_SHARE * content.half_backlog && *backlog > capacity;
        let long_backlog = content.cursor.map(records_from).filter(is_long);
        let stretch = records_from(content.offsets.start).min(long_backlog.unwrap_or(u64::MAX));
        let max_stride = (stretch / (capacity + 2)).max(1);
        strip.stride = content.stride.clamp(1, 1 << max_stride.ilog2());
        let all = strip.all_cells();
        if all.end - all.start <= capacity {
            strip.push(all.clone(), (all.end - all.start) as f64);
            return strip;
        }

        strip.fit_long_log(capacity, content);
        let shift = rect.right() - strip.pitch - strip.end();
        for section in &mut strip.sections {
            (section.left, section.right) = (section.left + shift, section.right + shift);
        }
        strip.has_more = strip.sections[0].cells.start > all.start;
        strip
    }

    /// The numbers of all cells of the log. Only whole strides count, so each cell has a record that the followers and
    /// a reader without lag have, too.
    fn all_cells(&self) -> Range<u64> {
        let first = self.offsets.start / self.stride;
        first..(self.offsets.end / self.stride).max(first + u64::from(!self.offsets.is_empty()))
    }

    fn cell_of(&self, offset: u64) -> u64 {
        (offset / self.stride).min(self.all_cells().end.saturating_sub(1))
    }

    /// The offset of the record that a cell shows.
    fn record_in(&self, cell: u64) -> u64 {
        let named = self.named.iter().copied().find(|offset| self.cell_of(*offset) == cell);
        named.unwrap_or((cell * self.stride).max(self.offsets.start))
    }

    /// The number of the first cell that shows `offset` or a later record. So a cursor has only read records behind it,
    /// also with a stride.
    fn cell_after(&self, offset: u64) -> u64 {
        let (all, cell) = (self.all_cells(), self.cell_of(offset));
        (cell + u64::from(self.record_in(cell) < offset)).clamp(all.start, all.end)
    }

    /// Divides `capacity` cells between the backlog and the records before it.
    fn fit_long_log(&mut self, capacity: u64, content: &StripContent) {
        let all = self.all_cells();
        let cursor = content.cursor.map_or(all.end, |offset| self.cell_after(offset));

        // Each pinned cell can need a compressed stretch beside it.
        let ends = [cursor, all.end - 1].into_iter().filter(|cell| *cell < all.end);
        let mut pins: Vec<u64> = Vec::new();
        // With a stride, the cursor's own offset could pin a second cell, and take the space of the backlog.
        let others = content.pinned.iter().filter(|offset| Some(**offset) != content.cursor);
        let pinned = content
            .named
            .iter()
            .chain(others)
            .filter(|offset| self.offsets.contains(offset));
        for cell in ends.chain(pinned.map(|offset| self.cell_of(*offset))) {
            if !pins.contains(&cell) && pins.len() as u64 <= capacity / 2 {
                pins.push(cell);
            }
        }
        sort(&mut pins);
        let (read_pins, backlog_pins) = pins.split_at(pins.partition_point(|cell| *cell < cursor));

        // The backlog grows with each record, but leaves space for a record that was read.
        let backlog = (all.end - cursor) as f64;
        let read_min = (2 * read_pins.len() as u64).max(1).min(cursor - all.start);
        let longest = capacity.saturating_sub(read_min).max(1) as f64;
        let plain = (UNCOMPRESSED_SHARE * capacity as f64)
            .ceil()
            .max(2.0 * backlog_pins.len() as f64);
        let plain = plain
            .max(capacity.saturating_sub(cursor - all.start) as f64)
            .min(longest);
        let excess = (backlog - plain).max(0.0);
        let half = (content.half_backlog / self.stride as f64)
            .max(longest - plain)
            .max(1.0);
        let backlog_width = backlog.min(plain) + (longest - plain) * excess / (excess + half);

        let read_width = capacity as f64 - backlog_width;
        let first_plain = cursor.saturating_sub(read_width as u64).max(all.start);
        match read_pins.first() {
            Some(&oldest) if oldest < first_plain => self.compress(oldest..cursor, read_pins, read_width),
            _ => self.push(first_plain..cursor, (cursor - first_plain) as f64),
        }
        self.compress(cursor..all.end, backlog_pins, backlog_width);
    }

    /// Adds `cells` within the width of `width` cells. The `pins` keep their size, and the gaps share the rest.
    fn compress(&mut self, cells: Range<u64>, pins: &[u64], width: f64) {
        let starts = [cells.start].into_iter().chain(pins.iter().map(|pin| pin + 1));
        let ends = pins.iter().copied().chain([cells.end]);
        let gaps: Vec<Range<u64>> = starts.zip(ends).map(|(start, end)| start..end).collect();

        // Find the width to which the long gaps are cut. Short ones keep theirs.
        let mut lengths: Vec<u64> = gaps.iter().map(|gap| gap.end - gap.start).collect();
        sort(&mut lengths);
        let mut free = (width - pins.len() as f64).max(0.0);
        let mut limit = f64::INFINITY;
        for (index, length) in lengths.iter().enumerate() {
            let share = free / (lengths.len() - index) as f64;
            if *length as f64 > share + 1e-9 {
                limit = share;
                break;
            }
            free -= *length as f64;
        }

        for gap in gaps {
            self.push(gap.clone(), ((gap.end - gap.start) as f64).min(limit));
            self.push(gap.end..cells.end.min(gap.end + 1), 1.0);
        }
    }

    /// Appends `cells` with the width of `width` cells, which compresses them if they are more.
    fn push(&mut self, cells: Range<u64>, width: f64) {
        let is_compressed = width < (cells.end - cells.start) as f64;
        let left = self.end();
        let right = left + width * self.pitch;
        match self.sections.last_mut() {
            _ if cells.is_empty() => {}
            Some(last) if !last.is_compressed && !is_compressed => (last.cells.end, last.right) = (cells.end, right),
            _ => self.sections.push(Section {
                cells,
                left,
                right,
                is_compressed,
            }),
        }
    }

    /// The x of the log's end, where the slot for the next record begins.
    pub fn end(&self) -> f64 {
        self.sections.last().map_or(self.rect.x, |last| last.right)
    }

    /// The offset that the next record of the strip gets.
    pub fn end_offset(&self) -> u64 {
        self.offsets.end
    }

    /// Whether each cell shows the record after that of its left neighbour.
    pub fn shows_each_record(&self) -> bool {
        self.stride == 1
    }

    /// Whether the border in front of `offset` is in view.
    pub fn shows(&self, offset: u64) -> bool {
        self.sections
            .first()
            .is_none_or(|first| first.cells.start <= self.cell_after(offset))
    }

    fn left_of(&self, cell: u64) -> f64 {
        let Some(section) = self.sections.iter().find(|section| cell < section.cells.end) else {
            return self.end();
        };
        let share = cell.saturating_sub(section.cells.start) as f64 / (section.cells.end - section.cells.start) as f64;
        section.left + share * (section.right - section.left)
    }

    /// Returns the x of the border in front of `offset`. An offset that is out of view is at the first cell.
    pub fn border(&self, offset: u64) -> f64 {
        self.left_of(self.cell_after(offset))
    }

    /// Returns the bounds of a record whose cell begins at `left`.
    pub fn slot(&self, left: f64) -> Rect {
        self.between(left, left + self.pitch)
    }

    /// Returns the bounds of the records between two borders.
    pub fn between(&self, left: f64, right: f64) -> Rect {
        let margin = (0.05 * self.pitch).clamp(0.5, 2.5);
        let padding = (0.08 * self.rect.h).min(4.0).floor();
        let width = (right - left - 2.0 * margin).max(0.0);
        Rect::new(left + margin, self.rect.y + padding, width, self.rect.h - 2.0 * padding)
    }

    /// Returns the bounds of the record at `offset`, as if it had a cell.
    pub fn cell(&self, offset: u64) -> Rect {
        self.slot(self.left_of(self.cell_of(offset)))
    }

    /// Returns the offsets of a section.
    pub fn offsets(&self, section: &Section) -> Range<u64> {
        let offset = |cell: u64| (cell * self.stride).clamp(self.offsets.start, self.offsets.end);
        offset(section.cells.start)..offset(section.cells.end)
    }

    /// Returns the offset and the bounds of each record in a section that is not compressed.
    pub fn cells(&self, section: &Section) -> impl Iterator<Item = (u64, Rect)> {
        let cells = section.cells.clone();
        cells.map(|cell| (self.record_in(cell), self.slot(self.left_of(cell))))
    }

    /// Returns the offset and the bounds of each stripe in a compressed section: one for each record, or for a sample if
    /// they are too many.
    pub fn stripes(&self, section: &Section) -> impl Iterator<Item = (u64, Rect)> + use<> {
        let bounds = self.between(section.left, section.right);
        let offsets = self.offsets(section);
        let records = offsets.end - offsets.start;
        let count = records.min((bounds.w / STRIPE_PITCH).ceil() as u64).max(1);
        let pitch = bounds.w / count as f64;

        // At multiples of a power of two, the sampled records stay the same while the stretch changes.
        let step = (records / count).max(1).next_power_of_two();
        (0..count).map(move |stripe| {
            let offset = (offsets.start + stripe * records / count) / step * step;
            let left = bounds.x + pitch * (stripe as f64 + (1.0 - STRIPE_FILL) / 2.0);
            (
                offset.max(offsets.start),
                Rect::new(left, bounds.y, STRIPE_FILL * pitch, bounds.h),
            )
        })
    }

    /// Returns the x that offset 0 would have if all cells before `section` were drawn. It changes by the distance that
    /// the section scrolls.
    pub fn origin(&self, section: &Section) -> f64 {
        section.left - section.cells.start as f64 * self.pitch
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    const RECT: Rect = Rect::new(10.0, 0.0, 456.0, 40.0);

    /// Lays out a strip with space for ten records.
    fn strip(offsets: Range<u64>, cursor: Option<u64>, pinned: &[u64], stride: u64) -> Strip {
        let content = StripContent {
            offsets,
            cursor,
            named: pinned.to_vec(),
            pinned: Vec::new(),
            stride,
            half_backlog: 30.0,
        };
        Strip::new(RECT, 40.0, &content)
    }

    fn cells(strip: &Strip) -> Vec<(u64, Rect)> {
        let plain = strip.sections.iter().filter(|section| !section.is_compressed);
        plain.flat_map(|section| strip.cells(section)).collect()
    }

    fn offsets(strip: &Strip) -> Vec<u64> {
        cells(strip).into_iter().map(|(offset, _)| offset).collect()
    }

    #[test]
    fn a_short_log_starts_at_the_left_and_its_records_stay_in_place() {
        let [short, longer] = [3, 10].map(|end| strip(0..end, Some(0), &[], 1));
        assert_eq!((short.border(0), short.has_more), (RECT.x, false));
        assert_eq!(cells(&short), cells(&longer)[..3]);
    }

    #[test]
    fn a_long_log_shows_its_newest_part() {
        let long = strip(0..100, Some(98), &[], 1);
        assert_eq!(offsets(&long), Vec::from_iter(90..100));
        assert!(long.has_more);
    }

    #[test]
    fn a_long_backlog_is_compressed_between_its_first_and_its_last_record() {
        assert_eq!(offsets(&strip(0..1_000, Some(200), &[], 1)), [199, 200, 999]);
    }

    #[test]
    fn a_longer_backlog_is_a_longer_stretch() {
        let cursors =
            Vec::from_iter((0..500).map(|lag| strip(0..1_000, Some(1_000 - lag), &[], 1).border(1_000 - lag)));
        assert!(cursors.is_sorted_by(|shorter, longer| shorter > longer));
    }

    #[test]
    fn a_fast_log_still_compresses_a_long_backlog() {
        let fast = strip(0..1_000, Some(960), &[], 64);
        assert!(fast.sections.iter().any(|section| section.is_compressed));
    }

    #[test]
    fn a_long_backlog_has_space_in_a_strip_of_four_cells() {
        for cursor in 1_500..1_564 {
            let content = StripContent {
                offsets: 0..2_040,
                cursor: Some(cursor),
                pinned: vec![cursor],
                stride: 64,
                half_backlog: 200.0,
                ..StripContent::default()
            };
            let strip = Strip::new(RECT, 80.0, &content);
            let is_seen = |one: &Section| one.is_compressed && one.right - one.left > 0.9 * strip.pitch;
            assert!(strip.sections.iter().any(is_seen), "{cursor}");
        }
    }

    #[test]
    fn a_long_backlog_stays_compressed_wherever_its_ends_lie_in_a_stride() {
        for (cursor, backlog) in (6_000..6_512)
            .step_by(7)
            .flat_map(|cursor| [(cursor, 2_570), (cursor, 2_900)])
        {
            let content = StripContent {
                offsets: 0..cursor + backlog,
                cursor: Some(cursor),
                stride: 512,
                half_backlog: 700.0,
                ..StripContent::default()
            };
            let strip = Strip::new(RECT, 70.0, &content);
            assert!(strip.sections.iter().any(|one| one.is_compressed), "{cursor}+{backlog}");
        }
    }

    #[test]
    fn a_fast_log_scrolls_by_one_cell_for_each_stride() {
        let [before, same, after] = [160, 167, 168].map(|end| offsets(&strip(0..end, Some(end - 3), &[], 8)));
        assert_eq!(before, same);
        assert_eq!(before[1..], after[..9]);
    }

    proptest! {
        #[test]
        fn offsets_rise_to_the_right_and_all_fits(
            start in 0..50_u64,
            length in prop_oneof![0..30_u64, 0..100_000_u64],
            cursor in prop::option::of(0.0..=1.0),
            pinned in prop::collection::vec(0.0..1.0, 0..6),
            stride in prop::sample::select(vec![1, 1, 4, 64]),
        ) {
            let at = |share: f64| start + (share * length as f64) as u64;
            let pinned = Vec::from_iter(pinned.into_iter().map(at));
            let strip = strip(start..start + length, cursor.map(at), &pinned, stride);
            let cells = cells(&strip);
            prop_assert_eq!(cells.is_empty(), length == 0);
            prop_assert!(cells.is_sorted_by(|(a, left), (b, right)| a < b && left.right() < right.x));
            let is_inside = |(offset, rect): &(u64, Rect)| (start..start + length).contains(offset) && RECT.contains(rect);
            prop_assert!(cells.iter().all(is_inside));
            prop_assert!(RECT.contains(&strip.slot(strip.end())));
            if let Some(cursor) = cursor.map(at) {
                let is_on_its_side = |(offset, rect): &(u64, Rect)| (*offset < cursor) == (rect.x < strip.border(cursor));
                prop_assert!(cells.iter().all(is_on_its_side));
            }
            if let Some(first) = pinned.first().filter(|_| length > 0) {
                prop_assert!(offsets(&strip).contains(first));
            }
        }
    }
}
