use crate::drawing::Drawing;
use crate::drawing::film::Film;
use crate::drawing::tests::drawing;
use crate::palette::record_of;
use crate::playing::{SIZES, WIDE, go_to, open, open_step};
use partitura_lesson::ViewId;
use partitura_run::controls::intent::Intent;
use partitura_run::playback::Playback;

fn outbox(playback: &Playback) -> Drawing {
    drawing(playback, ViewId::Outbox, WIDE)
}

/// How many tiles that request has in each of the parts.
fn tiles<const N: usize>(playback: &Playback, (key, sequence): (&str, u32), parts: [&str; N]) -> [usize; N] {
    let picture = outbox(playback);
    let id = (playback.run().world().dictionary().find_key(key).unwrap(), sequence);
    parts.map(|part| {
        let bounds = picture.bounds_of(&format!("part {part}")).unwrap();
        let own = picture.tiles.iter().filter(|tile| record_of(tile) == Some(id));
        let cells = picture.logs.iter().flat_map(|log| &log.cells);
        let stored = cells.filter(|(record, _)| record.id == id).map(|(_, rect)| *rect);
        let all = own.map(|tile| tile.rect).chain(stored);
        all.filter(|rect| bounds.contains(rect)).count()
    })
}

fn says(picture: &Drawing, expected: &str) -> bool {
    picture.sentences.iter().any(|sentence| sentence.contains(expected))
}

#[test]
fn each_request_has_the_tiles_of_what_became_of_it() {
    let mut playback = open("dual-write", 14_000_000);
    let parts = ["db", "outbox", "orders", "shipping"];
    assert_eq!(tiles(&playback, ("anna", 1), parts), [1, 0, 1, 1]);
    assert_eq!(tiles(&playback, ("dora", 1), parts), [1, 0, 0, 0]);
    assert_eq!(tiles(&playback, ("gus", 1), parts), [2, 1, 1, 1]);
    assert!(says(&outbox(&playback), "Dora has no event"));

    go_to(&mut playback, 26_500_000);
    assert_eq!(tiles(&playback, ("gus", 2), parts), [2, 1, 2, 2]);
    assert!(says(&outbox(&playback), "“shipping” has acted on 2 events twice"));
    let billing = open_step("dual-write", 5, 26_000_000);
    assert!(says(&outbox(&billing), "“billing” has ignored 2 duplicates"));

    go_to(&mut playback, 44_000_000);
    assert_eq!(
        tiles(&playback, ("dora", 1), parts),
        [1, 0, 0, 0],
        "a hole stays in view"
    );
    assert_eq!(tiles(&playback, ("emil", 1), parts), [0; 4]);
}

#[test]
fn a_new_row_travels_but_the_rows_of_a_distant_moment_are_in_place() {
    let mut film = Film::new(open("dual-write", 4_500_000), WIDE).of_view(ViewId::Outbox);
    let mut has_travelled = false;
    film.play_until(5_700_000, |film| {
        has_travelled |= film.drawing.tiles.iter().any(|tile| film.animator.is_under_way(tile));
    });
    assert!(has_travelled);

    film.press(Intent::GoTo(21_600_000));
    film.wait(100_000);
    assert!(film.drawing.tiles.iter().all(|tile| !film.animator.is_under_way(tile)));
}

#[test]
fn with_kafka_first_the_hole_is_in_the_database() {
    let playback = open("dual-write;@1.000=service.writes:kafka-first", 11_000_000);
    let picture = outbox(&playback);
    assert!(says(&picture, "has no row") && !says(&picture, "has no event"));
}

#[test]
fn an_event_that_waits_for_connect_is_no_hole() {
    let playback = open("dual-write;connect.workers=several", 35_000_000);
    let picture = outbox(&playback);
    assert_eq!(
        picture.hotspot("part-db").description.matches("has no event").count(),
        1
    );
    assert!(says(&picture, "The task of Kafka Connect moves in"));
}

#[test]
fn an_event_that_a_snapshot_has_skipped_is_a_hole() {
    let link = "dual-write;offset.flush.interval.ms=60000;outbox.rows=deleted";
    let holes = |at_us| {
        outbox(&open(link, at_us))
            .hotspot("part-db")
            .description
            .matches("has no event")
            .count()
    };
    assert_eq!([holes(19_000_000), holes(21_000_000)], [1, 2]);
    assert!(says(&outbox(&open(link, 21_000_000)), "has no position"));
}

#[test]
fn at_a_high_rate_the_columns_reach_back_to_events_that_are_processed() {
    let picture = outbox(&open("dual-write;service.rate=200;service.writes=outbox", 6_500_000));
    let group = picture.bounds_of("part shipping").unwrap();
    let effects = picture.tiles.iter().filter(|tile| group.contains(&tile.rect));
    assert!(effects.count() >= 3);
}

#[test]
fn other_runs_are_legible() {
    for link in [
        "empty-cluster;rate=5",
        "dual-write;service.rate=200;partitions=4;service.writes=outbox",
        "dual-write;@5.500=crash:db",
    ] {
        let playback = open(link, 6_500_000);
        for size in SIZES {
            assert_eq!(
                drawing(&playback, ViewId::Outbox, size).faults(),
                [""; 0],
                "{link}, {size:?}"
            );
        }
    }
}
