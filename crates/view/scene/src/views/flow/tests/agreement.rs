//! The picture, the headline and the timeline tell the same story, and only of what exists.

use super::*;
use crate::computation::stale_metadata;
use crate::timeline::scene::TimelineScene;
use partitura_console::PlaybackConsole;
use partitura_run::controls::intent::Intent;
use partitura_run::derived::symptom::{SymptomKind, Symptoms};

fn headline(playback: &Playback) -> String {
    let symptoms = Symptoms::from_run(playback.run());
    symptoms.worst().map_or_default(|worst| worst.sentence.clone())
}

/// Types a line into the console, and plays three seconds.
fn enter(console: &mut PlaybackConsole, playback: &mut Playback, line: &str) {
    let _ = console.window.enter(line);
    for _ in 0..30 {
        if let Some(wanted) = console.poll(playback, &|_| Ok(String::new())).wanted {
            playback.execute(Intent::Show(wanted));
        }
        go_to(playback, playback.run().now() + 100_000);
    }
}

#[test]
fn a_consumer_catches_up_in_the_headline_and_in_its_tooltip() {
    let playback = open(
        "empty-cluster;partitions=1;producers=1;rate=100;consumers=0;transactional.id=shop;\
         transaction.abort.percent=50;isolation.level=read_committed;processing.ms=12.5;max.poll.records=20;\
         @30=consumers:1",
        55 * SECOND,
    );
    let waiting = playback.run().focus().progress()[0].waiting;
    assert!((400..550).contains(&waiting), "{waiting}");
    let symptoms = Symptoms::from_run(playback.run());
    let sentence = &symptoms.of_kind(SymptomKind::LagDrains).unwrap().sentence;
    assert_eq!(
        *sentence,
        format!("P0 catches up: {waiting} records wait for consumer 1")
    );
    let brokers = drawing(&playback, ViewId::Brokers, WIDE);
    let tooltips = brokers
        .hotspots
        .iter()
        .flat_map(|hotspot| [&hotspot.description, &hotspot.metrics]);
    let tooltip: String = tooltips.map(ToString::to_string).collect();
    assert!(tooltip.contains(&format!("lag {waiting}, catches up in")), "{tooltip}");
}

#[test]
fn the_timeline_forgets_the_commits_of_a_deleted_group() {
    let link = "empty-cluster;partitions=1;rate=20;consumers=1;@10=rate:0;@12=consumers:0;@20=delete-group:app";
    let playback = open(link, 40 * SECOND);
    let stored = playback.run().focus().progress()[0].end.unwrap().0;
    assert!(stored > 100);
    assert_eq!(TimelineScene::from_playback(&playback).lag, Some(stored));
    assert!(headline(&playback).contains(&format!("{stored} records wait")));
}

#[test]
fn the_picture_says_for_how_long_the_metadata_is_stale() {
    let link = "empty-cluster;rate=20;metadata.max.age.ms=20000;@5=add-partitions:7";
    let stale = open(link, 10 * SECOND);
    let routing = stale.run().focus().key_routing();
    assert_eq!(routing.partitions, 3);
    assert!(picture(&stale).sentences.contains(&stale_metadata(routing).unwrap()));

    let due_us = 10 * SECOND + routing.stale_for_us.unwrap();
    let known = |at_us| open(link, at_us).run().focus().key_routing().partitions;
    assert_eq!([known(due_us - 100_000), known(due_us + 200_000)], [3, 7]);
}

#[test]
fn a_topic_from_the_console_has_only_its_own_keys_and_groups() {
    let mut playback = open("empty-cluster", 3 * SECOND);
    let mut console = PlaybackConsole::default();
    let server = "--bootstrap-server $BOOTSTRAP --topic orders";
    enter(&mut console, &mut playback, &format!("kafka-topics {server} --create"));
    let produce = format!(
        "printf 'kai:1\\nlea:2\\nkai:3\\n' | kafka-console-producer {server} --property parse.key=true --property key.separator=:"
    );
    enter(&mut console, &mut playback, &produce);

    assert_eq!(playback.run().focus().topic().name, "orders");
    let flow = picture(&playback);
    assert!(!flow.says("orders-readers") && !flow.says("anna"));
    assert!(flow.says("kai"));

    // Without a group, the tool makes up one that commits nothing.
    enter(
        &mut console,
        &mut playback,
        &format!("kafka-console-consumer {server} --from-beginning"),
    );
    enter(&mut console, &mut playback, "");
    console.interrupt();
    enter(&mut console, &mut playback, "");
    assert!(!headline(&playback).contains("wait"), "{}", headline(&playback));
    assert!(!drawing(&playback, ViewId::System, WIDE).says("records wait"));
}
