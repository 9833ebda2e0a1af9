//! The view as it is in runs of the built-in match.

use super::*;
use crate::views::retries::flow::{CELLS, ColumnKind};
use partitura_engine::setup::Setting;
use partitura_engine::sim::Command;
use partitura_lesson::Scenario;
use partitura_run::Plan;
use std::rc::Rc;

const SECOND: u64 = 1_000_000;

struct Played(Run);

impl Played {
    fn with(settings: &[(&str, &str)]) -> Self {
        let mut plan = Plan::new(Rc::new(Scenario::built_in("world-cup").unwrap()));
        let common = [("partitions", "2"), ("rate", "60"), ("processing.ms", "1")];
        for (name, value) in common.iter().chain(settings) {
            plan.set(Setting::named(name).unwrap(), value).unwrap();
        }
        Self(Run::open(plan).unwrap())
    }

    fn at(&mut self, second: u64) -> RetriesScene {
        self.0.advance_to(second * SECOND, || true);
        self.look(None)
    }

    fn look(&self, chosen: Option<&RecordName>) -> RetriesScene {
        let world = self.0.focus();
        let palette = Palette::new(world.dictionary(), world.known_keys());
        RetriesScene::from_run(&self.0, &world.view(), &palette, &Symptoms::from_run(&self.0), chosen)
    }

    fn set(&mut self, name: &str, value: &str) {
        self.0.set(Setting::named(name).unwrap(), value).unwrap();
    }
}

fn count(scene: &RetriesScene, column: usize, id: &str) -> u64 {
    let end = scene.columns[column].ends.iter().find(|end| end.id == id);
    end.map_or(0, |end| end.count)
}

fn cost(scene: &RetriesScene, id: &str) -> u64 {
    scene.costs.iter().find(|cost| cost.id == id).expect("a figure").count
}

#[test]
fn failed_records_wait_in_the_first_retry_topic_and_are_processed_there() {
    let mut played = Played::with(&[("failure.policy", "retry-topics"), ("retry.delays.ms", "2000,5000")]);
    let before = played.at(4);
    assert!(!before.has_failed && before.switches.is_calm());
    assert_eq!(
        before.columns.iter().map(|column| column.of).collect::<Vec<_>>(),
        [
            ColumnKind::Main,
            ColumnKind::Tier(1),
            ColumnKind::Tier(2),
            ColumnKind::DeadLetters
        ]
    );
    played.set("downstream", "down");
    played.at(5);
    played.set("downstream", "up");
    let scene = played.look(None);
    let tier = &scene.columns[1];
    assert!(tier.waiting > 30 && tier.cells.len() == CELLS, "{tier:?}");
    assert!(
        tier.facts[0].1.starts_with("due in 0") || tier.facts[0].1.starts_with("due in 1"),
        "{tier:?}"
    );
    assert!(
        tier.facts.iter().any(|(_, value)| value.starts_with("paused ")),
        "{tier:?}"
    );
    assert!(tier.cells[0].description.contains("due in") && !tier.cells[0].is_due);
    let later = played.at(12);
    // The arrow counts a record only when its write is acknowledged.
    assert!(later.columns[1].arrow.as_ref().unwrap().failed >= tier.waiting);
    assert_eq!(later.columns[1].waiting, 0);
    assert_eq!(
        count(&later, 1, "processed"),
        later.columns[1].arrow.as_ref().unwrap().failed
    );
    assert_eq!(cost(&later, "waited"), 0);
    assert!(cost(&later, "disorder") > 0 && cost(&later, "second-writes") > 30);
}

#[test]
fn a_poison_record_becomes_a_dead_letter_and_can_be_sent_back() {
    let mut played = Played::with(&[
        ("failure.policy", "retry-topics"),
        ("retry.delays.ms", "500,1000"),
        ("poison", "offset:1:20"),
    ]);
    let scene = played.at(10);
    let letter = scene.letters.first().expect("a dead letter").clone();
    assert_eq!((letter.error, letter.attempts, scene.dead), ("PoisonRecord", 3, 1));
    let scene = played.look(Some(&letter.tile.name));
    let (_, followed) = scene.chosen.unwrap();
    let followed = followed.expect("a journey");
    let topics: Vec<String> = followed
        .locations
        .iter()
        .map(|location| location.topic.clone())
        .collect();
    let main = &scene.columns[0].topic;
    assert_eq!(
        topics,
        [
            main.clone(),
            format!("{main}-retry-1"),
            format!("{main}-retry-2"),
            format!("{main}-dlq")
        ]
    );
    assert_eq!(followed.locations[0].spot, "P1 @ 20");
    assert_eq!(followed.dead_letter, Some(letter.at));
    assert!(followed.headers.contains(&("retry-original-offset", "20".to_owned())));
    let marks = crate::views::retries::followed::marks(&played.0, &letter.tile.name);
    assert_eq!(marks.len(), 3, "{marks:?}");
    played.set("poison", "none");
    played.0.act(Command::Redrive(Some(letter.at))).unwrap();
    let scene = played.at(13);
    assert_eq!((scene.dead, count(&scene, 3, "redriven")), (0, 1));
    let scene = played.look(Some(&letter.tile.name));
    assert!(scene.chosen.unwrap().1.unwrap().state.starts_with("processed"));
}

#[test]
fn the_stop_policy_blocks_only_the_partition_of_the_failed_record() {
    let mut played = Played::with(&[("failure.policy", "stop"), ("poison", "offset:1:20")]);
    let scene = played.at(10);
    let [stands] = &scene.blocking[..] else {
        panic!("one blocked record: {:?}", scene.blocking)
    };
    assert_eq!(
        (stands.location.as_str(), stands.what.as_str()),
        ("P1 @ 20", "P1 is blocked at offset 20")
    );
    assert!(
        stands.behind > 50 && stands.attempts >= 2 && stands.next.starts_with("in "),
        "{stands:?}"
    );
    assert_eq!(cost(&scene, "waited"), stands.behind);
    played.set("poison", "none");
    let scene = played.at(50);
    assert!(scene.blocking.is_empty());
    assert!(cost(&scene, "waited") > 50);
}

#[test]
fn retries_in_place_block_all_partitions_of_the_consumer() {
    let mut played = Played::with(&[
        ("failure.policy", "in-place"),
        ("consumers", "1"),
        ("retry.delays.ms", "5000,5000"),
        ("poison", "offset:1:20"),
    ]);
    let scene = played.at(6);
    assert_eq!(scene.columns.len(), 2, "the topic and the dead letters");
    let [stands] = &scene.blocking[..] else {
        panic!("one blocked record: {:?}", scene.blocking)
    };
    assert!(stands.what.contains("2 partitions") && stands.behind > 50, "{stands:?}");
    let scene = played.at(40);
    assert!(scene.blocking.is_empty() && scene.dead == 1);
    assert!(cost(&scene, "waited") > 100, "{:?}", scene.costs);
}

#[test]
fn skipped_records_are_listed() {
    let mut played = Played::with(&[("failure.policy", "skip"), ("poison", "offset:1:20")]);
    let scene = played.at(10);
    assert_eq!(scene.skipped.len(), 1);
    assert!(scene.skipped[0].location.ends_with("-1 @ 20"), "{:?}", scene.skipped);
    assert_eq!(count(&scene, 0, "skipped"), 1);
    assert!(scene.blocking.is_empty() && scene.columns.len() == 1);
}

#[test]
fn each_other_policy_is_a_trial() {
    let played = Played::with(&[("failure.policy", "retry-topics")]);
    for trial in trials(&played.0) {
        assert!(trial.plan(played.0.plan()).unwrap().setup().is_ok(), "{}", trial.title);
    }
    assert_eq!(trials(&played.0).len(), 6);
}

/// One share consumer, which rejects three records.
fn with_share_group(more: &[(&str, &str)]) -> Played {
    let common = [
        ("share.groups", "workers:1"),
        ("share.acknowledgement.mode", "explicit"),
        ("share.auto.offset.reset", "earliest"),
        ("poison", "offset:0:1,offset:0:2,offset:0:3"),
    ];
    Played::with(&[&common, more].concat())
}

#[test]
fn with_only_a_share_group_the_view_shows_its_dead_letters() {
    let settings = [("consumers", "0"), ("errors.deadletterqueue.topic.name", "dlq.jobs")];
    let scene = with_share_group(&settings).at(15);
    assert!(scene.has_failed && scene.has_only_share_groups);

    let groups = scene.share_groups.unwrap();
    let dlq = &groups.columns[1];
    assert_eq!(groups.title, "Share group workers");
    assert_eq!((&*dlq.topic, dlq.waiting), ("dlq.jobs", 3));
    assert_eq!(dlq.arrow.as_ref().map(|arrow| arrow.failed), Some(3));
}

#[test]
fn a_share_group_loses_dead_letters_that_it_cannot_write() {
    let scene = with_share_group(&[("errors.deadletterqueue.topic.name", "jobs-dead")]).at(15);
    assert!(!scene.has_only_share_groups);

    let dlq = &scene.share_groups.unwrap().columns[1];
    assert_eq!((dlq.waiting, dlq.ends[0].id, dlq.ends[0].count), (0, "lost", 3));
}

#[test]
fn a_share_group_without_a_dlq_skips_what_it_gives_up() {
    let scene = with_share_group(&[("consumers", "0")]).at(15);
    let [topic] = &scene.share_groups.unwrap().columns[..] else {
        panic!("there is no DLQ")
    };
    assert_eq!((topic.ends[1].id, topic.ends[1].count), ("skipped", 3));
}

#[test]
fn the_dlq_of_kafka_streams_has_a_column() {
    let link = "empty-cluster;rate=20;more.topics=out,dead;out/producers=0;dead/producers=0;output.topic=out;\
                stream.operation=map;errors.dead.letter.queue.topic.name=dead;failure.policy=skip;poison=key:anna;\
                @10=rate:0";
    let playback = crate::playing::open(link, 15 * SECOND);
    let run = playback.run();
    let palette = Palette::new(run.focus().dictionary(), run.focus().known_keys());
    let scene = RetriesScene::from_run(run, &run.focus().view(), &palette, &Symptoms::from_run(run), None);

    let skipped = count(&scene, 0, "skipped");
    assert!(skipped > 0 && !scene.switches.about.contains("lost"));
    assert_eq!((&*scene.columns[1].topic, scene.columns[1].waiting), ("dead", skipped));
    assert_eq!(cost(&scene, "second-writes"), skipped);
}
