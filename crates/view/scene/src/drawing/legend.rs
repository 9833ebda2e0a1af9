//! The symbols that all pictures share, each with its meaning. The samples are drawn by the code that draws the
//! pictures.

use partitura_draw::symbols::{self, Badge, ConsumerStatus, ConsumerSymbol};
use partitura_draw::{Colour, Ink, KeyMark, Point, RecordLook, Rect, Shape, Tile, TileId, around};

/// The bounds of a sample symbol in the legend.
pub const SAMPLE: Rect = Rect::new(0.0, 0.0, 80.0, 36.0);

/// A sample within [`SAMPLE`], and what it means.
pub type LegendEntry = (Vec<Shape>, String);

/// A sample of a record with these letters.
pub(crate) fn sample_tile(letters: &str, look: RecordLook) -> Tile {
    let mark = KeyMark {
        letters: letters.to_owned(),
        colour: Colour::from_rank(1),
    };
    Tile::new(TileId::default(), mark, around(SAMPLE.centre(), 20.0, 22.0)).with_look(look)
}

/// Builds legend entries from pairs of a sample and its meaning.
pub(crate) fn entries(all: impl IntoIterator<Item = (Vec<Shape>, &'static str)>) -> Vec<LegendEntry> {
    all.into_iter()
        .map(|(sample, meaning)| (sample, meaning.to_owned()))
        .collect()
}

/// Returns the legend entries for a log. Each is a sample drawing in the box `SAMPLE`, with its meaning.
pub(crate) fn log_symbols() -> Vec<LegendEntry> {
    let key = Ink::Key(Colour::from_rank(1));
    let at = SAMPLE.centre();
    let lane = around(at, 56.0, 24.0);
    let ribbon = vec![
        key.fill().faded(0.5).rect(SAMPLE.inset(9.0), 0.0),
        key.fill().circle(at, 3.2),
    ];
    entries([
        (
            sample_tile("G", RecordLook::Plain).shapes(),
            "A record. Its colour and its name are its key, and its number is its offset. Offsets rise to the right.",
        ),
        (
            ribbon,
            "Records on their way to the end of a log. The more come in a second, the wider the ribbon is.",
        ),
        (
            [
                sample_tile("G", RecordLook::Read).shapes(),
                vec![symbols::cursor(at.x + 14.0, lane, Ink::Text)],
            ]
            .concat(),
            "A cursor: a group has read the log up to here. It got copies, so the records stay, and are paler.",
        ),
        (
            symbols::striped(lane, key),
            "Many records. Behind a cursor, they are its lag.",
        ),
    ])
}

/// Returns the legend entries for processes, partitions and symptoms. Each is a sample drawing with its meaning.
pub(crate) fn shared_symbols() -> Vec<LegendEntry> {
    let at = SAMPLE.centre();
    let frame = SAMPLE.inset(6.0);
    let badge = |badge: Badge| badge.shapes(Point::new(at.x - badge.width() / 2.0, at.y)).to_vec();
    let is_down = true;
    let fault = Badge {
        is_filled: true,
        ..Badge::new("✕", Ink::Bad)
    };
    entries([
        (symbols::producer(at, 13.0, Ink::Soft).to_vec(), "A producer."),
        (symbols::lane(frame, None), "A partition, or one replica of it."),
        (
            ConsumerSymbol {
                busy: Some(0.6),
                ..ConsumerSymbol::new(ConsumerStatus::Works)
            }
            .shapes(at, 13.0),
            "A consumer. Its ring shows how much of its time it works. After a crash, it shows the session timeout.",
        ),
        (symbols::card(frame, is_down, None), "A process that is down."),
        (
            badge(fault),
            "A fault: records are stuck or lost, or a process has failed.",
        ),
        (
            badge(Badge::new("!", Ink::Warn)),
            "A warning: it works, but slowly or without a reserve.",
        ),
    ])
}
