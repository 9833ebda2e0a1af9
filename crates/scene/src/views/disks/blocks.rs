//! Records as square blocks. All blocks of a picture stand for the same number of records, so an area is an amount.

use partitura_draw::{Point, Rect};

/// What has become of the records of a block.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum BlockState {
    /// The records are only in the page cache.
    InMemory,
    /// The records are stored.
    Stored,
    /// The records are gone.
    Lost,
}

/// Some records that follow each other.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(super) struct RecordBlock {
    /// The block's first offset, divided by the records in a block. It stays the same while the block moves.
    pub(super) number: u64,
    /// Where it is now.
    pub(super) rect: Rect,
    /// How it is drawn.
    pub(super) state: BlockState,
    /// The centre of the place that its records came from.
    pub(super) from: Option<Point>,
}

/// The largest side of a block.
pub(super) const LARGEST: f64 = 30.0;

/// The smallest of 1, 2, 5, 10, 20 and so on with which `records` need at most `blocks` blocks.
pub(super) fn records_per_block(records: u64, blocks: u64) -> u64 {
    let mut round = (0..18).flat_map(|power| [1, 2, 5].map(|digit| digit * 10u64.pow(power)));
    // Records that begin inside a block need one more.
    let fits = |each: &u64| records.div_ceil(*each) + u64::from(*each > 1) <= blocks;
    round.find(fits).unwrap_or(u64::MAX)
}
