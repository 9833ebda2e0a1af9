//! The symbols of a log, each with its meaning.

use super::segments::segment;
use super::watermarks::last_stable;
use crate::drawing::{LegendEntry, SAMPLE, entries, sample_tile};
use crate::views::log::cleanup::SegmentState;
use partitura_draw::{Ink, RecordLook, around, symbols};

/// Returns the entries of the legend of the view *Log*.
pub(in crate::views) fn legend() -> Vec<LegendEntry> {
    let centre = SAMPLE.centre();
    let is_of_leader = true;
    let tile = |look| sample_tile("A", look).shapes();
    entries([
        (
            tile(RecordLook::Plain),
            "A record. Below the log, it is a copy that a group has got.",
        ),
        (tile(RecordLook::Uncommitted), "A record that is not committed yet."),
        (tile(RecordLook::Void), "A record of a transaction that was aborted."),
        (
            tile(RecordLook::Tombstone),
            "A tombstone: it has no value, and deletes its key.",
        ),
        (
            vec![symbols::empty_slots([around(centre, 20.0, 22.0)], Ink::Edge)],
            "The cleaner or retention has removed the record. Its offset stays empty.",
        ),
        (
            symbols::tick_symbol(centre, 11.0).to_vec(),
            "A commit marker. It takes an offset, and no application sees it.",
        ),
        (
            symbols::cross_symbol(centre, 11.0, Ink::Soft).to_vec(),
            "An abort marker.",
        ),
        (
            segment(SAMPLE.inset(2.0), SegmentState::Closed(Some(0.6)), "7 s", 11.0),
            "A segment, with the time until retention deletes it.",
        ),
        (
            segment(SAMPLE.inset(2.0), SegmentState::Remote, "copy", 11.0),
            "A segment in the remote store. The disk can free it.",
        ),
        (
            last_stable(around(centre, 40.0, 30.0)).to_vec(),
            "The last stable offset. A consumer with read_committed stops here.",
        ),
        (
            vec![symbols::watermark(centre.x, (4.0, 32.0), is_of_leader)],
            "The high watermark. All consumers stop here.",
        ),
    ])
}
