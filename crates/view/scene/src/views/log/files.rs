//! The files of a log: its segments with their two indexes.

use super::strip::{ColumnContent, LogStrip};
use partitura_engine::log::Log;
use partitura_format::{bytes_down, clock_ms, grouped};

/// The maximum number of entries listed for each index.
const ENTRIES: usize = 3;

/// The titles of the columns in the table of files.
pub const HEADS: [&str; 4] = [
    "Segment",
    "Size",
    "Offset index: offset → byte",
    "Time index: time → offset",
];

/// Returns the rows of the table of files, with the columns of [`HEADS`]: one for each segment that has its own frame
/// in the picture. A row has the file's name, its size, and the first entries of its offset index and its time index.
pub fn rows(log: &Log) -> Vec<[String; 4]> {
    // Only the frames are needed, so the content of the columns does not matter.
    let strip = LogStrip::from_log(log, &|_| ColumnContent::More);
    // The middle segments of a long log share a frame, and the deleted offsets have one without segments.
    let own_frames = strip.frames.iter().filter(|frame| frame.segments.len() == 1);
    let row = |index: usize| {
        let segment = &log.segments()[index];
        let indexes = log.indexes(index);
        let offsets = indexes
            .offsets
            .iter()
            .map(|(offset, position)| format!("{} → {}", grouped(offset.0), grouped((*position).into())));
        let times = indexes
            .times
            .iter()
            .map(|(time, offset)| format!("{} → {}", clock_ms((*time).max(0).cast_unsigned()), grouped(offset.0)));
        [
            format!("{:020}.log", segment.base),
            bytes_down(segment.bytes.into()),
            listed(offsets.take(ENTRIES).collect(), indexes.offsets.len()),
            listed(times.take(ENTRIES).collect(), indexes.times.len()),
        ]
    };
    own_frames.map(|frame| row(frame.segments.start)).collect()
}

fn listed(mut first: Vec<String>, all: usize) -> String {
    match all - first.len() {
        0 if all == 0 => return "empty".to_owned(),
        0 => {}
        more => first.push(format!("{} more", grouped(more as u64))),
    }
    first.join(", ")
}
