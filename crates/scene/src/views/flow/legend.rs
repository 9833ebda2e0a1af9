//! The legend of the view *Flow*: each symbol with its meaning.

use crate::drawing::{LegendEntry, SAMPLE, entries, sample_tile};
use partitura_draw::symbols::{commit_mark, position_mark, striped};
use partitura_draw::{Colour, Ink, Point, RecordLook, Rect, Tile};

pub(in crate::views) fn legend() -> Vec<LegendEntry> {
    let key = Ink::Key(Colour::from_rank(1));
    let at = |x| Point::new(x, SAMPLE.centre().y);
    let tile = |look, timer| {
        Tile {
            timer,
            ..sample_tile("G", look)
        }
        .shapes()
    };

    let band = vec![
        key.fill().faded(0.5).rect(Rect::new(2.0, 9.0, 70.0, 18.0), 0.0),
        key.fill().circle(at(22.0), 3.2),
        key.fill().circle(at(50.0), 3.2),
    ];
    let pile = striped(Rect::new(2.0, 8.0, 70.0, 20.0), key);
    let mut marks = vec![Ink::Warn.fill().faded(0.3).rect(Rect::new(10.0, 8.0, 46.0, 20.0), 0.0)];
    marks.extend(
        position_mark(10.0, (7.0, 30.0), true)
            .into_iter()
            .chain(commit_mark(56.0, (6.0, 33.0))),
    );

    entries([
        (
            tile(RecordLook::Plain, None),
            "A record. Its colour and its letter are its key, and its number is its offset. Without a key, it has no \
             letter. The newest record of a partition is on the left.",
        ),
        (
            tile(RecordLook::Read, None),
            "A record that the group has read. It stays in its partition, behind the black mark.",
        ),
        (
            band,
            "The records of one key. The more come in a second, the wider it is. The dots are some of them.",
        ),
        (
            pile,
            "Records that wait for their consumer: the lag. The more wait, the longer the pile is.",
        ),
        (
            marks,
            "The consumer's position, and the committed offset in green. After a crash, the records between them are \
             processed again.",
        ),
        (
            tile(RecordLook::Again, None),
            "A record that is read for the second time.",
        ),
        (
            tile(RecordLook::Late, None),
            "A record that was read after a later one with its key.",
        ),
        (
            tile(RecordLook::Failed, Some(0.7)),
            "A record that has failed. The ring shows the time to its next attempt. A click gives its history.",
        ),
        (
            tile(RecordLook::Acquired(2), None),
            "A record that member 2 of a share group holds.",
        ),
    ])
}
