//! A run to which the board has added a second topic.

use crate::{Connection, Edit, PartId, PartKind};
use partitura_engine::setup::{Scope, Setting, parse_action};
use partitura_engine::sim::{Command, Selection};
use partitura_lesson::Scenario;
use partitura_run::controls::intent::Intent;
use partitura_run::plan::link::Link;
use partitura_run::playback::{IntentOutcome, Playback};
use partitura_run::{Plan, Run};
use std::rc::Rc;

fn want(playback: &mut Playback, intent: Intent) {
    let answer = playback.execute(intent).outcome;
    assert!(!matches!(answer, IntentOutcome::Refused(_)), "{answer:?}");
    playback.frame(0, || true);
}

fn edit(playback: &mut Playback, edit: &Edit) {
    want(playback, edit.to_intent(playback.run().plan()).unwrap());
}

fn set(playback: &mut Playback, name: &'static str, value: &str) {
    want(playback, Intent::Set(Setting::named(name).unwrap(), value.to_owned()));
}

fn show_group(playback: &mut Playback, name: &str) {
    want(playback, Intent::Show(playback.run().with_group(name.to_owned())));
}

fn parts_of_payments() -> [PartId; 3] {
    [
        PartId::new(PartKind::Topic, "payments"),
        PartId::new(PartKind::Producers, "checkout"),
        PartId::new(PartKind::Consumers, "payments-readers"),
    ]
}

/// A run at 6 s, which shows its second topic.
fn with_payments() -> Playback {
    let mut playback = Playback::new(Run::open(Plan::new(Rc::new(Scenario::built_in("world-cup").unwrap()))).unwrap());
    want(&mut playback, Intent::GoTo(6_000_000));
    let [topic, producers, readers] = parts_of_payments();
    for part in [&topic, &producers, &readers] {
        edit(&mut playback, &Edit::Add(part.clone()));
    }
    for (from, to) in [(producers, topic.clone()), (topic, readers)] {
        edit(&mut playback, &Edit::Connect(Connection { from, to }, Vec::new()));
    }
    let payments = Selection {
        topic: Some("payments".to_owned()),
        group: None,
    };
    want(&mut playback, Intent::Show(payments));
    set(&mut playback, "rate", "30");
    playback
}

#[track_caller]
fn assert_link_opens_it(playback: &Playback) {
    let fragment = playback.link().to_fragment().unwrap();
    let (link, problems) = Link::parse(&fragment);
    assert_eq!(problems, [], "{fragment}");
    assert_eq!(&link.selection, playback.run().selection());
    let scenario = playback.run().scenario();
    let plans = [Some(link.plan(scenario.clone())), link.right_plan(scenario.clone())];
    for ((_, run), plan) in playback.runs().iter().zip(plans) {
        let mut again = Run::open(plan.unwrap()).unwrap();
        again.advance_to(run.now(), || true);
        assert_eq!(
            again.world().trace().digest(),
            run.world().trace().digest(),
            "{fragment}"
        );
    }
}

#[test]
fn a_change_is_only_for_the_topic_that_is_shown() {
    let mut playback = with_payments();
    want(
        &mut playback,
        Intent::Act(Command::Send {
            key: Some("a/b:c".to_owned()),
            value: "d/e".to_owned(),
            partition: None,
        }),
    );
    want(&mut playback, Intent::Show(Selection::default()));
    set(&mut playback, "partitions", "2");
    let counts: Vec<u16> = playback
        .run()
        .world()
        .topics()
        .map(|topic| topic.partition_count())
        .collect();
    assert_eq!(counts, [2, 4]);
    assert_link_opens_it(&playback);
}

#[test]
fn the_account_is_that_of_the_topic_and_the_group_that_are_shown() {
    let mut playback = with_payments();
    want(&mut playback, Intent::GoTo(7_000_000));
    want(&mut playback, Intent::Act(parse_action("group:audit:1").unwrap()));
    show_group(&mut playback, "audit");
    set(&mut playback, "processing.ms", "200");
    want(&mut playback, Intent::GoTo(15_000_000));
    let processed = ["payments-readers", "audit"].map(|group| {
        show_group(&mut playback, group);
        let projections = playback.run().projections();
        let focus = playback.run().focus();
        assert_eq!(projections.reading.processed(), focus.reads().processed);
        assert_eq!(
            projections
                .history
                .buckets()
                .iter()
                .map(|bucket| bucket.records)
                .sum::<u64>(),
            focus.writes().acknowledged
        );
        focus.reads().processed
    });
    assert!(processed[1] > 0 && processed[0] > 4 * processed[1], "{processed:?}");
    assert_link_opens_it(&playback);
}

#[test]
fn two_runs_can_differ_in_one_topic() {
    let mut playback = with_payments();
    set(&mut playback, "acks", "1");
    want(&mut playback, Intent::Compare(None));
    set(&mut playback, "acks", "all");
    set(&mut playback, "group.protocol", "consumer");
    assert_link_opens_it(&playback);
}

#[test]
fn removed_parts_take_their_settings_and_actions_with_them() {
    let mut playback = with_payments();
    set(&mut playback, "acks", "1");
    set(&mut playback, "consumers", "1");
    for part in parts_of_payments() {
        edit(&mut playback, &Edit::Remove(part));
    }
    assert_eq!(playback.run().plan().changes(), 0);
    assert_eq!(playback.run().world().setup().names(Scope::Topic), ["match-events"]);
}

#[test]
fn another_group_is_there_before_the_next_frame() {
    let mut playback = with_payments();
    want(&mut playback, Intent::Act(parse_action("group:audit:1").unwrap()));
    playback.execute(Intent::Show(playback.run().with_group("audit".to_owned())));
    assert_eq!(
        (playback.run().focus().group().name(), playback.run().now()),
        ("audit", 6_000_000)
    );
}
