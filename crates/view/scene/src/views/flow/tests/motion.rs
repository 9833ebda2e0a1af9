//! Things keep their identity: a record stays, its copy travels, and a line lets go.

use super::*;
use crate::drawing::film::Film;
use crate::palette::record_of;
use partitura_draw::around;
use partitura_lesson::{Scenario, Speed};
use partitura_run::controls::intent::Intent;

/// Plays on by `tick_us` from one picture to the next, and calls `look` with each.
fn watch(mut playback: Playback, until_us: Micros, tick_us: Micros, mut look: impl FnMut(&Drawing)) {
    playback.execute(Intent::Speed(Speed::Permille(tick_us as u32 / 100)));
    Film::new(playback, WIDE)
        .of_view(ViewId::Flow)
        .play_until(until_us, |film| look(&film.drawing));
}

#[test]
fn a_failed_record_is_written_to_each_next_strip_and_stays_in_all() {
    let playback = open(
        "retry-topics;retry.poison=on;retry.delays.ms=1000,1000,1000",
        6 * SECOND,
    );
    let broken_order = |playback: &Playback| (playback.run().world().dictionary().find_key("kite").unwrap(), 1);
    let id = broken_order(&playback);
    let strips_with = |id, picture: &Drawing| {
        let logs = picture
            .logs
            .iter()
            .filter(|log| log.cells.iter().any(|(record, _)| record.id == id));
        Vec::from_iter(logs.map(|log| log.id.clone()))
    };
    let mut seen = Vec::new();
    watch(playback, 12 * SECOND, 100_000, |picture| {
        seen.push(strips_with(id, picture).len());
    });
    seen.dedup();
    assert!(seen.is_sorted() && seen.ends_with(&[2, 3, 4, 5]), "{seen:?}");

    let playback = open_step("retry-topics", 4, 36 * SECOND);
    let redriven = picture(&playback);
    assert!(strips_with(broken_order(&playback), &redriven).contains(&"dead-letters".to_owned()));
    assert!(picture(&open_step("retry-topics", 3, 21 * SECOND)).says("1 succeeded"));
    assert!(
        redriven.says("1 sent back") && !redriven.says("last attempt failed"),
        "{:?}",
        redriven.texts()
    );
}

#[test]
fn a_redriven_record_comes_from_the_dlq() {
    let playback = open_step("retry-topics", 4, 34_900_000);
    let id = (playback.run().world().dictionary().find_key("kite").unwrap(), 1);
    let mut comes_from_the_dlq = Vec::new();
    watch(playback, 35_200_000, 10_000, |picture| {
        let own = picture.tiles.iter().filter(|tile| record_of(tile) == Some(id));
        let followed = own.filter(|tile| tile.schedule().is_some());
        let starts = followed.filter_map(|tile| tile.travel.as_ref()?.route.first());
        comes_from_the_dlq.extend(starts.map(|start| start.y >= picture.log("dead-letters").rect.y));
    });
    assert_eq!(comes_from_the_dlq.first(), Some(&true));
}

/// Plays the clip of a step, and calls `look` with each picture, ten times a second.
fn watch_clip(lesson: &str, step: usize, mut look: impl FnMut(&Drawing)) {
    Film::of_step(lesson, step, WIDE).play_clip(|film| look(&film.drawing));
}

#[test]
fn a_few_records_in_a_row_still_travel_as_tiles() {
    let mut has_tiles = false;
    for (lesson, step) in [("kafka-in-one-picture", 5), ("keys-and-partitions", 3)] {
        watch_clip(lesson, step, |picture| {
            assert_eq!(picture.dots(), []);
            has_tiles |= !picture.shapes_of("dots").is_empty();
        });
    }
    assert!(has_tiles);
}

#[test]
fn the_first_dots_reach_the_hot_partition_before_it_has_a_record() {
    let mut nearest = f64::INFINITY;
    watch_clip("hot-partition", 1, |picture| {
        let strip = &picture.log("lane-2").strip;
        if strip.end_offset() == 0 {
            let slot = strip.slot(strip.end());
            let distances = picture
                .dots()
                .into_iter()
                .map(|dot| dot.distance(slot.centre()) / slot.h);
            nearest = distances.fold(nearest, f64::min);
        }
    });
    assert!(nearest < 1.5, "{nearest}");
}

#[test]
fn the_explained_key_stays_long_enough_to_be_read() {
    let playback = open("empty-cluster;rate=50;key=salt:100", 8 * SECOND);
    let mut explained = Vec::new();
    watch(playback, 12 * SECOND, 100_000, |picture| {
        explained.push(picture.hotspot("flow-hash").description.clone());
    });
    explained.dedup();
    assert!((2..=3).contains(&explained.len()), "{explained:?}");
}

#[test]
fn in_a_rebalance_the_lines_let_go_and_connect_again() {
    let mut connected = Vec::new();
    watch(open("stop-the-world", 14 * SECOND), 19 * SECOND, 50_000, |picture| {
        let cards = picture.hotspot("consumer-1").rect.x;
        connected.push(
            strokes(picture, "lines-")
                .iter()
                .filter(|line| line.end.x >= cards - 1.0)
                .count(),
        );
    });
    connected.dedup();
    assert_eq!((connected.first(), connected.last()), (Some(&4), Some(&4)));
    assert!(connected.iter().any(|lines| *lines <= 1), "{connected:?}");
}

#[test]
fn a_steady_run_has_a_steady_picture() {
    let mut strips = Vec::new();
    watch(
        open("hot-partition;rate=1000", 12 * SECOND),
        17 * SECOND,
        100_000,
        |picture| {
            strips.push(picture.log("lane-1").rect);
        },
    );
    strips.dedup();
    assert_eq!(strips.len(), 1);
}

#[test]
fn each_dot_is_on_a_way_that_records_take() {
    let playback = open_step("hot-partition;rate=1000;processing.ms=2;partitions=4", 2, 12 * SECOND);
    let picture = picture(&playback);
    let dots = picture.dots();
    assert!((15..220).contains(&dots.len()), "{}", dots.len());

    // No key goes to P2.
    let strip = picture.log("lane-2").rect.inset(-6.0);
    assert!(!dots.iter().any(|dot| strip.overlaps(&around(*dot, 1.0, 1.0))));
}

#[test]
fn a_ribbon_ends_at_a_partition_of_its_key_while_the_keys_change() {
    let link =
        "empty-cluster;partitions=4;rate=40;keys=hot:60;@4=key:none;@6=key:subject;@8=key:salt:8;@10=add-partitions:6";
    watch(open(link, 3 * SECOND), 12 * SECOND, 100_000, |picture| {
        let keys = picture.hotspots.iter().filter(|hotspot| hotspot.id.starts_with("key-"));
        for (index, key) in keys.enumerate() {
            for ribbon in ribbons(picture, index) {
                let is_goal = |index: &u16| ends_on(picture, &ribbon, &format!("lane-{index}"));
                let mut goals = (0..picture.logs.len() as u16).filter(is_goal);
                assert!(
                    goals.any(|goal| key.description.contains(&format!("P{goal}"))),
                    "{}",
                    key.description
                );
            }
        }
    });
}

#[test]
fn new_rows_do_not_cover_those_that_make_room_for_them() {
    for action in ["add-partitions:6", "redeploy-consumers:failure.policy=retry-topics"] {
        let playback = open(
            &format!("empty-cluster;rate=20;failure.percent=20;@6={action}"),
            5 * SECOND,
        );
        let mut counts = Vec::new();
        watch(playback, 12 * SECOND, SECOND / 10, |picture| {
            let strips = Vec::from_iter(picture.logs.iter().map(|log| log.rect));
            for (index, strip) in strips.iter().enumerate() {
                assert!(!strips[..index].iter().any(|other| other.overlaps(strip)), "{action}");
            }
            let last_card = picture.hotspot("consumer-3").rect;
            let mut side_rows = picture.logs.iter().filter(|log| !log.id.starts_with("lane-"));
            assert!(side_rows.all(|log| log.rect.y > last_card.bottom()), "{action}");
            counts.push(strips.len());
        });
        assert!(counts.first() < counts.last(), "{action}");
    }
}

mod sweep {
    use super::*;
    use crate::drawing::film::filmed_lessons;
    use crate::palette::record_of;

    /// Describes the first record whose route leads through a strip that does not have it.
    fn wrong_route(picture: &Drawing) -> Option<String> {
        let partitions = || picture.logs.iter().filter(|log| log.id.starts_with("lane-"));
        picture.tiles.iter().find_map(|tile| {
            let own = partitions().find(|log| log.rect.contains(&tile.rect))?;
            let last = around(*tile.travel.as_ref()?.route.last()?, 2.0, 2.0);
            let other = partitions().find(|log| log.rect.overlaps(&last) && !log.rect.overlaps(&own.rect))?;
            Some(format!("{:?} of {} heads for {}", record_of(tile), own.id, other.id))
        })
    }

    #[test]
    fn in_each_clip_records_head_only_for_their_own_partition() {
        let mut wrong = Vec::new();
        for id in filmed_lessons() {
            let lesson = Scenario::built_in(id).unwrap();
            for (number, step) in (1..).zip(&lesson.steps) {
                if step.view == Some("flow") {
                    let mut found = None;
                    watch_clip(id, number, |picture| {
                        found = found.take().or_else(|| wrong_route(picture));
                    });
                    wrong.extend(found.map(|found| format!("{id} {number}: {found}")));
                }
            }
        }
        assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    }
}
