//! Plays runs, and asks the picture what it shows.

use crate::choices::Choices;
use crate::drawing::Drawing;
use crate::drawing::tests::{drawing, drawing_with};
use crate::playing::{SIZES, WIDE, go_to, open, open_scenario, open_step, scenario};
use partitura_draw::{Ink, Outline, Rect, Shape};
use partitura_engine::base::SECOND;
use partitura_lesson::ViewId;
use partitura_run::playback::Playback;
use std::collections::BTreeMap;

fn picture(playback: &Playback) -> Drawing {
    drawing(playback, ViewId::Brokers, WIDE)
}

fn layer<'d>(picture: &'d Drawing, id: &str) -> &'d [Shape] {
    picture
        .layers
        .iter()
        .find(|layer| layer.id == id)
        .map_or(&[], |layer| &layer.shapes)
}

fn has(shapes: &[Shape], ink: Ink) -> bool {
    let is_in = |shape: &Shape| matches!(shape, Shape::Painted(_, paint) if paint.fill.or(paint.stroke.map(|(ink, _)| ink)) == Some(ink));
    shapes.iter().any(is_in)
}

/// The x at which the last path of a layer begins.
fn x_of(shapes: &[Shape]) -> f64 {
    let Some(Shape::Painted(Outline::Path(path), _)) = shapes.last() else {
        panic!("no path in {shapes:?}")
    };
    path.start().unwrap().x
}

/// The broker above whose copy the crown of P0 is.
fn crowned(picture: &Drawing) -> u8 {
    let x = x_of(layer(picture, "crown-P0"));
    let is_below = |cell: Rect| cell.x <= x && x <= cell.right();
    (1..=3)
        .find(|broker| is_below(picture.hotspot(&format!("cell-P0-B{broker}")).rect))
        .unwrap()
}

#[test]
fn any_cluster_is_legible_on_a_good_day_and_on_a_bad_one() {
    let faults = "@2=crash:b1;@3=crash:c1;@4=pause:b2";
    let clusters = [
        "replication.factor=1;min.insync.replicas=1;brokers=3;partitions=1".to_owned(),
        "brokers=3;partitions=6;consumers=3;broker.records.per.second=20".to_owned(),
        format!("brokers=3;partitions=3;consumers=2;{faults}"),
        format!("brokers=5;partitions=12;consumers=8;racks=3;alerts=on;{faults}"),
        format!("brokers=12;partitions=128;consumers=64;{faults}"),
    ];
    let mut all = Vec::new();
    for cluster in clusters {
        let playback = open(&format!("empty-cluster;rate=50;{cluster}"), 15 * SECOND);
        for size in SIZES {
            let faults = drawing(&playback, ViewId::Brokers, size).faults();
            all.extend(
                faults
                    .into_iter()
                    .map(|fault| format!("{cluster} at {size:?}: {fault}")),
            );
        }
    }
    assert!(all.is_empty(), "{}", all.join("\n"));
}

#[test]
fn after_a_crash_the_ring_runs_down_the_buffer_fills_and_the_crown_moves() {
    let mut playback = open("empty-cluster;partitions=1;rate=20", 4 * SECOND);
    let hearts = |playback: &Playback| layer(&picture(playback), "messages").len();
    assert_eq!(hearts(&playback), 3);
    playback = open_step("broker-dies", 3, 0);
    let crash_us = playback.step().unwrap().at_us;
    playback.enter_workbench();
    go_to(&mut playback, crash_us + 5 * SECOND);
    let waiting = picture(&playback);
    assert_eq!((crowned(&waiting), hearts(&playback)), (3, 2));
    assert!(has(layer(&waiting, "crown-P0"), Ink::Bad) && has(layer(&waiting, "session-3"), Ink::Bad));
    assert!(waiting.hotspot("producers").value > Some(50) && !layer(&waiting, "barriers").is_empty());

    go_to(&mut playback, crash_us + 14 * SECOND);
    let after = picture(&playback);
    assert_eq!((crowned(&after), after.hotspot("producers").value), (1, Some(0)));
    assert!(
        after.hotspot("row-P0").description.contains("2 of 3 in sync")
            && after.hotspot("broker-B3").description.contains("fenced")
    );
}

#[test]
fn a_replica_keeps_what_it_has_known_to_be_committed() {
    let uncommitted = |step: usize, at_us, broker: u8| {
        let picture = picture(&open_step("broker-dies", step, at_us));
        let log = picture.log(&format!("records-P0-B{broker}"));
        let looks = log.cells.iter().zip(&log.looks);
        let uncommitted = looks.filter(|(_, look)| **look == partitura_draw::RecordLook::Uncommitted);
        Vec::from_iter(uncommitted.map(|((record, _), _)| record.offset.0))
    };
    // The new leader commits offset 7, which the dead one cannot know.
    assert_eq!(
        [12 * SECOND, 14_640_000].map(|at_us| uncommitted(4, at_us, 3)),
        [[7], [7]]
    );
    assert_eq!(uncommitted(6, 44 * SECOND, 2), uncommitted(6, 34 * SECOND, 2));
}

#[test]
fn without_a_coordinator_no_generation_is_shown() {
    let crashes = "@8=crash:b1;@8=crash:b2;@8=crash:b3";
    let mut playback = open(&format!("empty-cluster;rate=20;consumers=2;{crashes}"), 7 * SECOND);
    assert!(picture(&playback).says("gen 1 · Stable"));
    go_to(&mut playback, 9 * SECOND);
    let after = picture(&playback);
    assert!(!after.says("gen 0 · ") && !after.says("gen 0"));
}

#[test]
fn nothing_moves_when_something_breaks() {
    let mut playback = open("empty-cluster;rate=20;consumers=2;@5=crash:b1;@5=crash:c1", 4 * SECOND);
    let positions = |picture: Drawing| {
        let own = picture
            .hotspots
            .into_iter()
            .filter(|hotspot| !hotspot.id.starts_with("trouble"));
        BTreeMap::from_iter(own.map(|hotspot| (hotspot.id, hotspot.rect)))
    };
    let before = positions(picture(&playback));
    go_to(&mut playback, 20 * SECOND);
    assert_eq!(positions(picture(&playback)), before);
}

#[test]
fn lost_records_lie_in_a_pile_once_the_question_is_answered() {
    let step = open_step("what-acks-buys", 2, 0).step().unwrap().until_us();
    let lost = picture(&open_step("what-acks-buys", 2, step - 1));
    assert_eq!(lost.hotspot("lost-P1").value, Some(3));
    assert!(lost.says("3 lost"));
}

#[test]
fn a_record_that_was_sent_again_does_not_look_lost_on_the_old_leader() {
    let looks_lost = |step: usize, broker: u8| {
        let until_us = scenario("late-handover").steps[step - 1].until_us();
        let picture = picture(&open_scenario("late-handover", Some(step), until_us - 1));
        assert!(
            picture
                .hotspot(&format!("cell-P0-B{broker}"))
                .description
                .contains("The leader does not have")
        );
        let is_cross = |shape: &Shape| matches!(shape, Shape::Painted(_, paint) if paint.stroke.is_some_and(|(ink, _)| ink == Ink::Paper));
        picture.shapes_of(&format!("records-P0-B{broker}")).iter().any(is_cross)
    };
    assert_eq!((looks_lost(2, 1), looks_lost(3, 3)), (true, false));
}

#[test]
fn at_the_limits_the_worst_comes_first_and_the_rest_is_summed_up() {
    let playback = open(
        "empty-cluster;brokers=12;partitions=128;rate=50;@2=crash:b5",
        14 * SECOND,
    );
    let rows = |page| {
        let choices = Choices {
            page,
            ..Choices::default()
        };
        let hotspots = drawing_with(&playback, ViewId::Brokers, WIDE, &choices).hotspots;
        Vec::from_iter(hotspots.into_iter().filter(|hotspot| hotspot.id.starts_with("row-")))
    };
    let first = rows(0);
    let second = rows(1);
    assert!(first.len() > 5 && first.iter().all(|row| row.description.contains("2 of 3 in sync")));
    assert!(second.iter().all(|row| first.iter().all(|other| other.id != row.id)));
    assert!(
        picture(&playback)
            .hotspot("summary-row")
            .description
            .contains(&format!("{} more partitions", 128 - first.len()))
    );
}

#[test]
fn the_producers_name_a_performance_test_while_it_runs() {
    let test = "empty-cluster;@5=perf-test:events:num.records=5000,record.size=100,throughput=500";
    let said = |seconds| {
        picture(&open(test, seconds * SECOND))
            .hotspot("producers")
            .description
            .clone()
    };
    assert!(said(10).contains("records/s in a perf test") && !said(20).contains("perf test"));
}

#[test]
fn the_producers_say_that_they_have_stopped_at_the_record_limit() {
    let stopped = picture(&open("world-cup;records.max=100;rate=5000", 10 * SECOND));
    let description = &stopped.hotspot("producers").description;
    assert!(description.contains("stopped at 100 records"), "{description}");
}

#[test]
fn a_broker_with_a_full_disk_is_not_described_as_slow() {
    let full = picture(&open("empty-cluster;@5=full-disk:b1", 6 * SECOND));
    let description = &full.hotspot("broker-B1").description;
    assert!(description.contains("disk full"), "{description}");
}

#[test]
fn in_a_rolling_restart_the_crown_leaves_first_and_the_next_broker_waits_for_the_copies() {
    assert!(layer(&picture(&open("empty-cluster", 3 * SECOND)), "rolling").is_empty());
    let leaving = picture(&open_step("upgrade", 1, 7 * SECOND));
    assert!(crowned(&leaving) != 1 && !layer(&leaving, "rolling").is_empty());
    let mut playback = open_step("upgrade", 3, 26 * SECOND);
    let lacks = |playback: &Playback| picture(playback).hotspot("cell-P0-B2").metrics.contains("behind");
    assert!(lacks(&playback));
    go_to(&mut playback, 32 * SECOND);
    assert!(!lacks(&playback));
}

#[test]
fn a_follower_is_not_behind_an_old_leader_that_still_takes_writes() {
    let picture = picture(&open_step("network-cut", 2, 20 * SECOND));
    let texts = Vec::from_iter(
        picture
            .layers
            .iter()
            .flat_map(|layer| &layer.shapes)
            .filter_map(|shape| match shape {
                Shape::Text(label) => Some(&*label.text),
                _ => None,
            }),
    );
    assert!(
        texts.contains(&"old leader") && texts.contains(&"new leader"),
        "{texts:?}"
    );
    assert!(!texts.iter().any(|text| text.ends_with("behind")), "{texts:?}");
}

#[test]
fn no_records_travel_to_a_broker_that_is_still_starting() {
    let reaches_broker_3 = |at_us| {
        let link = "empty-cluster;partitions=1;replica.assignment=1:2:3;consumers=0;rate=100;@5=crash:b3;@20=start:b3";
        let playback = open(link, at_us);
        let picture = picture(&playback);
        let top = picture.hotspot("broker-B3").rect.y;
        picture.dots().iter().any(|dot| dot.y > top)
    };
    assert!(!reaches_broker_3(22 * SECOND));
    assert!(reaches_broker_3(30 * SECOND));
}

#[test]
fn the_producers_line_leads_to_the_deposed_leader_that_it_still_writes_to() {
    let picture = picture(&open_step("network-cut", 2, 17_550_000));
    let producers = picture.hotspot("producers").rect;
    let ribbons = layer(&picture, "ways-P0")
        .chunks(1)
        .filter(|line| x_of(line) < producers.right());
    let ends = Vec::from_iter(ribbons.map(|line| match &line[0] {
        Shape::Painted(Outline::Path(path), _) => path.end().unwrap(),
        other => panic!("{other:?}"),
    }));
    let deposed = picture.hotspot("cell-P0-B1").rect;
    assert!(
        matches!(ends[..], [end] if (deposed.y..deposed.bottom()).contains(&end.y)),
        "{ends:?}"
    );
}

#[test]
fn a_duplicate_is_marked_outside_a_lesson() {
    let has_duplicate = |idempotence: bool| {
        // The frozen follower delays the acknowledgement, so the producer sends a stored batch again.
        let run = "empty-cluster;partitions=1;rate=1;request.timeout.ms=1000;@2=pause:b1;@4=resume:b1";
        let playback = open(&format!("{run};enable.idempotence={idempotence}"), 5 * SECOND);
        let shapes = picture(&playback).shapes_of("records-P0-B3");
        shapes.iter().any(|shape| shape.inks().contains(&Some(Ink::Warn)))
    };
    assert!(has_duplicate(false));
    assert!(!has_duplicate(true));
}
