use crate::drawing::tests::drawing;
use crate::drawing::{Drawing, Hotspot};
use crate::playing::{SIZES, WIDE, open, open_step};
use partitura_draw::Tile;
use partitura_lesson::ViewId;
use partitura_run::playback::Playback;

const LESSON: &str = "clicks-per-minute";

fn wide(playback: &Playback) -> Drawing {
    drawing(playback, ViewId::Windows, WIDE)
}

/// The tiles with a name, from the top row down.
fn named(drawing: &Drawing) -> Vec<&Tile> {
    drawing.tiles.iter().filter(|tile| tile.is_named()).collect()
}

fn holds(bucket: &Hotspot, tile: &Tile) -> bool {
    bucket.rect.contains(&tile.rect.inset(tile.rect.w / 4.0))
}

#[test]
fn a_click_within_the_grace_period_travels_back_into_its_bucket() {
    let on_its_way = wide(&open_step(LESSON, 1, 64_000_000));
    let first = on_its_way.hotspot("window-0-0");
    assert!(named(&on_its_way)[0].rect.x > first.rect.right());
    assert!(first.description.contains("is open"), "{}", first.description);

    let end = wide(&open_step(LESSON, 1, 76_000_000));
    let first = end.hotspot("window-0-0");
    assert!(holds(first, named(&end)[0]));
    assert!(first.description.contains("is closed"), "{}", first.description);
}

#[test]
fn a_late_click_stays_beside_its_bucket_and_is_in_that_of_a_longer_grace_period() {
    let playback = open_step(LESSON, 3, 103_900_000);
    let drawing = wide(&playback);
    let [short, next, long] = ["window-0-0", "window-0-1", "window-1-0"].map(|id| drawing.hotspot(id));
    let tiles = named(&drawing);
    assert!(!holds(short, tiles[0]) && !holds(next, tiles[0]) && holds(long, tiles[1]));
    assert!(
        drawing
            .hotspot("window-0-0-dropped-0")
            .rect
            .centre()
            .distance(tiles[0].rect.centre())
            < 1e-6
    );
    assert_eq!(long.value, short.value.map(|count| count + 1));
    let both = long.value.zip(drawing.hotspot("window-1-1").value).map(|(a, b)| a + b);
    assert_eq!(both, Some(playback.run().focus().counts(None).sum()));
}

#[test]
fn a_low_room_still_has_both_applications() {
    let low = drawing(&open_step(LESSON, 3, 103_900_000), ViewId::Windows, (390.0, 215.0));
    assert_eq!(
        ["store-0", "store-1"].map(|id| low.hotspot(id).value),
        [Some(1), Some(0)]
    );
    assert_eq!(low.faults(), [""; 0]);
}

#[test]
fn the_question_shows_no_dropped_click() {
    let drawing = wide(&open_step(LESSON, 2, 82_500_001));
    assert!(drawing.hotspots.iter().all(|hotspot| !hotspot.id.contains("dropped")));
    assert!(!drawing.sentences.concat().contains("dropped"));
}

#[test]
fn runs_of_other_shapes_are_legible() {
    for (settings, seconds) in [
        ("clicks/partitions=6;clicks/key=none", 9),
        (
            "clicks/rate=300;window.size.ms=500;per-minute/window.grace.ms=0;clicks/late.percent=30;late.ms=700",
            6,
        ),
        (
            "clicks/partitions=5;own.keys=a,b,c,d,e,f;clicks/rate=20;window.size.ms=2000",
            9,
        ),
        ("producer.clock=seconds", 5),
        ("producer.clock=ahead:600000", 5),
        ("per-minute/consumers=0", 1),
    ] {
        let playback = open(&format!("{LESSON};{settings}"), seconds * 1_000_000);
        for size in SIZES {
            let drawing = drawing(&playback, ViewId::Windows, size);
            assert_eq!(drawing.faults(), [""; 0], "{settings}, {size:?}");
            assert!(drawing.hotspots.len() >= 4, "{settings}");
        }
    }
}

#[test]
fn a_run_without_windows_says_so() {
    let playback = open("empty-cluster", 0);
    assert!(!super::applies(playback.run().world()));
    assert_eq!(
        wide(&playback).sentences,
        ["No application of this run counts in windows."]
    );
}
