//! The picture says what the run did, and is legible for runs of any shape.

use crate::drawing::Drawing;
use crate::drawing::tests::drawing;
use crate::palette::record_of;
use crate::playing::{SIZES, WIDE, go_to, open, open_step};
use partitura_draw::{Ink, RecordLook, Shape};
use partitura_engine::base::{SECOND, System};
use partitura_lesson::ViewId;
use partitura_run::playback::Playback;

fn picture(playback: &Playback) -> Drawing {
    drawing(playback, ViewId::OtherBrokers, WIDE)
}

fn value(drawing: &Drawing, id: &str) -> u64 {
    drawing.hotspot(id).value.unwrap()
}

/// The ids of the things that have a tile of the first job with that key on them.
fn places_of<'d>(drawing: &'d Drawing, playback: &Playback, key: &str) -> Vec<&'d str> {
    let id = playback.run().world().dictionary().find_key(key).map(|key| (key, 1));
    let tiles = || drawing.tiles.iter().filter(|tile| record_of(tile) == id);
    let hotspots = drawing
        .hotspots
        .iter()
        .filter(|hotspot| !hotspot.id.starts_with("part-"));
    let hotspots = hotspots.filter(|hotspot| tiles().any(|tile| hotspot.rect.contains(&tile.rect)));
    hotspots.map(|hotspot| &*hotspot.id).collect()
}

fn has_red(drawing: &Drawing) -> bool {
    let mut shapes = drawing.layers.iter().flat_map(|layer| layer.shapes.iter());
    shapes.any(|shape| matches!(shape, Shape::Painted(_, paint) if paint.fill == Some(Ink::Bad)))
}

#[test]
fn a_step_chooses_its_broker_and_the_free_mode_has_all() {
    let brokers = |playback: &Playback| {
        let drawing = picture(playback);
        ["part sqs", "part pulsar"].map(|part| drawing.bounds_of(part).is_some())
    };
    assert_eq!(brokers(&open_step("sqs-and-pulsar", 2, 12 * SECOND)), [true, false]);
    assert_eq!(brokers(&open_step("sqs-and-pulsar", 3, 27 * SECOND)), [false, true]);
    assert_eq!(brokers(&open("sqs-and-pulsar", 5 * SECOND)), [true, true]);
    let without = picture(&open("empty-cluster", SECOND));
    assert!(without.hotspots.is_empty() && without.sentences[0].contains("no other broker"));
}

#[test]
fn a_slow_consumer_holds_up_its_partition_but_only_its_prefetch() {
    let mut playback = open("kafka-or-rabbitmq", 8 * SECOND);
    assert!(!has_red(&picture(&playback)));
    go_to(&mut playback, 18_900_000);
    let drawing = picture(&playback);
    assert!(value(&drawing, "lane-0") >= 8 && value(&drawing, "lane-1") <= 3);
    assert_eq!(
        ["rabbitmq-consumer-1", "rabbitmq-queue"].map(|id| value(&drawing, id)),
        [3, 0]
    );
    let rabbitmq = playback.run().world().other_broker(System::RabbitMq).unwrap();
    let deleted = format!("{} deleted", rabbitmq.metrics().processed());
    assert!(drawing.texts().iter().any(|text| text.ends_with(&deleted)));
    let unlimited = picture(&open("kafka-or-rabbitmq;rabbitmq.prefetch=0", 18 * SECOND));
    assert!(value(&unlimited, "rabbitmq-consumer-1") >= 8);
}

#[test]
fn a_failing_job_stays_in_the_log_and_leaves_the_queue() {
    let playback = open("kafka-or-rabbitmq", 52 * SECOND);
    let drawing = picture(&playback);
    let log = drawing.log("lane-0");
    let failed = log.looks.iter().position(|look| *look == RecordLook::Failed).unwrap();
    let broken = playback.run().world().dictionary().find_key("broken");
    assert_eq!(log.cells[failed].0.key, broken);
    assert_eq!(places_of(&drawing, &playback, "broken"), ["dead-rabbitmq"]);
}

#[test]
fn the_ring_of_a_hidden_job_runs_down_and_the_job_is_done_twice() {
    let mut playback = open("sqs-and-pulsar", 13 * SECOND);
    let mut left_at = |at_us| {
        go_to(&mut playback, at_us);
        let movie = playback
            .run()
            .world()
            .dictionary()
            .find_key("movie")
            .map(|key| (key, 1));
        let tiles = picture(&playback).tiles;
        tiles
            .iter()
            .filter(|tile| record_of(tile) == movie)
            .find_map(|tile| tile.timer)
    };
    // The visibility timeout is 4 s.
    assert!((left_at(13 * SECOND).unwrap() - left_at(15 * SECOND).unwrap() - 0.5).abs() < 1e-6);
    go_to(&mut playback, 19 * SECOND);
    let drawing = picture(&playback);
    assert_eq!(value(&drawing, "twice-sqs-1"), 1);
    assert!(places_of(&drawing, &playback, "movie").contains(&"twice-sqs-1"));
}

#[test]
fn another_broker_of_pulsar_takes_over_and_bookkeeper_keeps_all() {
    let mut playback = open("sqs-and-pulsar;@4.000=crash:pulsar", 10 * SECOND);
    let states =
        |drawing: &Drawing| ["pulsar-broker-1", "pulsar-broker-2"].map(|id| drawing.hotspot(id).description.clone());
    let before = picture(&playback);
    assert_eq!(
        states(&before),
        ["This broker has died.", "This broker can take the topic over."]
    );
    go_to(&mut playback, 40 * SECOND);
    let after = picture(&playback);
    assert_eq!(
        states(&after),
        ["This broker has died.", "This broker serves the topic."]
    );
    assert_eq!(value(&after, "bookkeeper"), value(&before, "bookkeeper"));
    assert!(value(&after, "dropped-pulsar") >= 20);
}

#[test]
fn a_migration_marks_each_job_that_is_lost_or_done_twice() {
    let mut playback = open("queue-to-kafka", 17 * SECOND);
    let count = |drawing: &Drawing, kind: &str| drawing.hotspots.iter().filter(|one| one.id.starts_with(kind)).count();
    assert!(!has_red(&picture(&playback)));
    go_to(&mut playback, 26 * SECOND);
    let lost = playback.run().world().migration().unwrap().0.lost();
    assert!(lost >= 3);
    assert_eq!(count(&picture(&playback), "lost-") as u64, lost);
    go_to(&mut playback, 36 * SECOND);
    let repeated = playback.run().world().migration().unwrap().0.effects().repeated;
    assert!(repeated >= 3);
    assert_eq!(count(&picture(&playback), "twice-") as u64, repeated);
    go_to(&mut playback, 55 * SECOND);
    let drawing = picture(&playback);
    assert!(!has_red(&drawing) && drawing.sentences.iter().any(|one| one.starts_with("A cut")));
}

#[test]
fn runs_of_other_shapes_are_legible_and_bounded() {
    let all = "rabbitmq.queue=on;sqs.queue=fifo;pulsar.subscription=key_shared";
    for link in [
        format!("empty-cluster;{all};partitions=12;consumers=9;processing.ms=200;rate=400"),
        format!("empty-cluster;{all};partitions=1;consumers=1;processing.ms=5;rate=20;@3.000=crash:c1"),
        format!("empty-cluster;{all};rate=20;downstream=down;sqs.visibility.timeout.ms=500;sqs.max.receive.count=2"),
        format!("empty-cluster;{all};migration.step=shadow;rate=200;processing.ms=100"),
        "kafka-or-rabbitmq;rabbitmq.binding.key=pdf.job".to_owned(),
    ] {
        let mut playback = open(&link, 0);
        for at_us in [0, 6 * SECOND] {
            go_to(&mut playback, at_us);
            for size in SIZES {
                let drawing = drawing(&playback, ViewId::OtherBrokers, size);
                assert_eq!(drawing.faults(), [""; 0], "{link} at {at_us}, {size:?}");
                let shapes: usize = drawing.layers.iter().map(|layer| layer.shapes.len()).sum();
                assert!(drawing.tiles.len() + shapes < 1_500, "{link}");
            }
        }
    }
}
