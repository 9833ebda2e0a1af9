//! The legend of the view *Flow*: the symbols that it adds to those of a log.

use crate::drawing::{LegendEntry, SAMPLE, entries, log_symbols, sample_tile};
use partitura_draw::{Ink, RecordLook, around, symbols};

/// Returns the legend of the view *Flow*: the symbols of a log, and then its own. Each is a sample with its meaning.
pub(in crate::views) fn legend() -> Vec<LegendEntry> {
    let tile = |look| sample_tile("G", look);
    let own = entries([
        (
            vec![
                Ink::Key(tile(RecordLook::Plain).mark.colour)
                    .fill()
                    .rect(around(SAMPLE.centre(), 9.0, 9.0), 0.0),
            ],
            "A record as a square. The columns fill from the bottom up, and those right of the cursor are the lag.",
        ),
        (
            symbols::commit_mark(SAMPLE.centre().x, SAMPLE.inset(8.0)).to_vec(),
            "The committed offset. After a crash, the group reads on from here.",
        ),
        (
            tile(RecordLook::Uncommitted).shapes(),
            "A record that the ISR does not have yet. No consumer can read it, so it is no part of the lag.",
        ),
        (
            tile(RecordLook::Late).shapes(),
            "A record that was read after a later one with its key.",
        ),
        (
            tile(RecordLook::Failed).timed(0.7).shapes(),
            "A record at which the consumer has failed. The ring shows the time to its next attempt.",
        ),
        (
            tile(RecordLook::Acquired(2)).shapes(),
            "A record that member 2 of a share group holds.",
        ),
    ]);
    [log_symbols(), own].concat()
}
