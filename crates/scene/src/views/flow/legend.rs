//! The marks of the picture, each with its meaning.

use partitura_draw::signs::striped;
use partitura_draw::{Colour, Ink, KeyMark, PathData, Point, RecordLook, Rect, Shape, Tile, TileId, around};

/// The width and the height of a sample.
pub const LEGEND_SAMPLE: (f64, f64) = (80.0, 36.0);

/// A sample of each mark, and what it means.
pub fn legend() -> Vec<(Vec<Shape>, &'static str)> {
    let (key, at) = (Ink::Key(Colour::for_key(0)), |x| Point::new(x, LEGEND_SAMPLE.1 / 2.0));
    let tile = |x, look, timer: Option<f64>| {
        let mark = KeyMark {
            letters: "7".to_owned(),
            colour: Colour::for_key(0),
        };
        let tile = Tile::new(TileId::default(), mark, around(at(x), 16.0, 20.0));
        Tile { look, timer, ..tile }.shapes()
    };
    let band = vec![
        key.fill().faded(0.5).rect(Rect::new(2.0, 9.0, 70.0, 18.0), 0.0),
        key.fill().circle(at(22.0), 3.2),
        key.fill().circle(at(50.0), 3.2),
    ];
    let pile = [
        striped(Rect::new(2.0, 8.0, 50.0, 20.0), key),
        tile(63.0, RecordLook::Plain, None),
    ]
    .concat();
    let dial = vec![
        Ink::Cell.stroke(4.0).circle(at(18.0), 13.0),
        Ink::Ok.stroke(4.0).path(PathData::arc(at(18.0), 13.0, 0.6)),
    ];
    let line = |ink: Ink, x| ink.stroke(2.0).path(PathData::lines(&[(x, 4.0), (x, 32.0)]));
    let marks = vec![
        Ink::Warn.fill().faded(0.3).rect(Rect::new(10.0, 8.0, 46.0, 20.0), 0.0),
        line(Ink::Text, 10.0),
        line(Ink::Ok, 56.0),
    ];
    vec![
        (
            tile(18.0, RecordLook::Plain, None),
            "A record. It shows a part of its key: 7 for cart-7.",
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
            dial,
            "How much of its time a consumer works. After a crash, the ring shows the session timeout.",
        ),
        (
            marks,
            "The consumer's position, and the committed offset in green. A crash repeats the records between them.",
        ),
        (
            tile(18.0, RecordLook::Again, None),
            "A record that is read for the second time.",
        ),
        (
            tile(18.0, RecordLook::Late, None),
            "A record that was read after a later one with its key.",
        ),
        (
            tile(18.0, RecordLook::Failed, Some(0.7)),
            "A record that has failed. The ring shows the time to its next attempt. A click gives its history.",
        ),
        (
            tile(18.0, RecordLook::Acquired(2), None),
            "A record that member 2 of a share group holds.",
        ),
    ]
}
