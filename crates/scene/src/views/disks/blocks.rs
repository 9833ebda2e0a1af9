//! Records as square blocks. All blocks of a picture stand for the same number of records, so an area is an amount.

use partitura_draw::{Point, Rect};

/// What has become of the records of a block.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum BlockState {
    /// They are only in the page cache.
    InMemory,
    /// They are stored.
    Stored,
    /// They are gone.
    Lost,
}

/// Some records that follow each other.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct RecordBlock {
    /// Its first offset, divided by the records in a block. It stays the same while the block moves.
    pub number: u64,
    /// Where it is now.
    pub rect: Rect,
    /// How it is drawn.
    pub state: BlockState,
    /// The upper left corner of the place that its records came from.
    pub from: Option<Point>,
}

/// How blocks fill an area: row by row, from the bottom.
#[derive(Debug, Clone, Copy)]
pub(super) struct BlockGrid {
    columns: u64,
    /// The distance from one block to the next.
    pitch: f64,
}

impl BlockGrid {
    const LARGEST: f64 = 30.0;

    /// The grid with the largest blocks of which `count` fit into that width and height.
    pub(super) fn new(count: u64, width: f64, height: f64) -> Self {
        let grid = |columns: u64| Self {
            columns,
            pitch: (width / columns as f64)
                .min(height / count.div_ceil(columns) as f64)
                .clamp(0.0, Self::LARGEST),
        };
        let best = (1..=count)
            .map(grid)
            .max_by(|one, other| one.pitch.total_cmp(&other.pitch));
        best.unwrap_or(grid(1))
    }

    /// The block at that place of an area, counted from 0.
    pub(super) fn block(&self, area: &Rect, place: u64) -> Rect {
        let left = area.centre().x - self.columns as f64 * self.pitch / 2.0;
        let (column, row) = ((place % self.columns) as f64, (place / self.columns) as f64);
        let top = area.bottom() - (row + 1.0) * self.pitch;
        Rect::new(left + column * self.pitch, top, self.pitch, self.pitch).inset(self.pitch * 0.1)
    }
}

/// The smallest of 1, 2, 5, 10, 20 and so on with which `records` need at most `blocks` blocks.
pub(super) fn records_per_block(records: u64, blocks: u64) -> u64 {
    let mut round = (0..18).flat_map(|power| [1, 2, 5].map(|digit| digit * 10u64.pow(power)));
    // Records that begin inside a block need one more.
    let fits = |each: &u64| records.div_ceil(*each) + u64::from(*each > 1) <= blocks;
    round.find(fits).unwrap_or(u64::MAX)
}
