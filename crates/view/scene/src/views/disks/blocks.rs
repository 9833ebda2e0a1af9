//! Records drawn as square blocks. All blocks of a picture represent the same number of records, so area is
//! proportional to record count.

use partitura_draw::{Point, Rect};

/// Whether the records of a block are in memory only, on disk, or lost.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum BlockState {
    /// The records are only in the page cache.
    InMemory,
    /// The records are on disk.
    Stored,
    Lost,
}

/// A range of consecutive records, drawn as one square.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(super) struct RecordBlock {
    /// The block's first offset, divided by the records per block. It identifies the block while the block moves.
    pub(super) number: u64,
    /// The block's current position and size.
    pub(super) rect: Rect,
    pub(super) state: BlockState,
    /// The point from which a new block flies in: the centre of the source of its records.
    pub(super) from: Option<Point>,
}

/// The maximum side length of a block, in pixels.
pub(super) const LARGEST: f64 = 30.0;

/// Returns the smallest block size out of 1, 2, 5, 10, 20 and so on at which `records` fit in `blocks` blocks.
pub(super) fn records_per_block(records: u64, blocks: u64) -> u64 {
    let mut round_sizes = (0..18).flat_map(|power| [1, 2, 5].map(|digit| digit * 10u64.pow(power)));
    // A range that starts in the middle of a block needs one more block.
    let fits = |size: &u64| records.div_ceil(*size) + u64::from(*size > 1) <= blocks;
    round_sizes.find(fits).unwrap_or(u64::MAX)
}
