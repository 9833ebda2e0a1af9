//! Runs and the playback: restarts, intents, links, and two runs side by side.

use crate::controls::intent::Intent;
use crate::plan::link::Link;
use crate::playback::{IntentOutcome, Playback};
use crate::{Plan, Run, Side, TargetSides};
use partitura_engine::base::{Micros, NodeId, SECOND};
use partitura_engine::command::ProcessFault;
use partitura_engine::setup::Setting;
use partitura_engine::sim::Command;
use partitura_lesson::{Scenario, Speed};
use std::rc::Rc;

fn scenario() -> Rc<Scenario> {
    let text = r#"
format = 1
id = "little"
title = "Little"
summary = "A little run."
until = 30
settings = { partitions = 2, rate = 50, "own.keys" = ["a", "b", "c"] }

[[step]]
at = 4
title = "One"
text = "First."
run = 1
speed = "1/2"

[[step]]
at = 8
title = "Two"
text = "Second."
"#;
    Rc::new(Scenario::parse(text).unwrap_or_else(|error| panic!("{error}")))
}

fn run() -> Run {
    Run::open(Plan::new(scenario())).unwrap()
}

/// Opens the run of a link that has no problems. The text starts with the id of its scenario.
pub(crate) fn open_link(text: &str) -> Run {
    let (link, problems) = Link::parse(&format!("v1;scenario={text}"));
    assert_eq!(problems, [], "{text}");
    Run::open(link.plan(link.lesson())).unwrap()
}

fn run_to(run: &mut Run, moment: Micros) {
    assert!(run.advance_to(moment, || true));
}

fn digest(run: &Run) -> (Micros, u64, u64) {
    (run.now(), run.world().trace().count(), run.world().trace().digest())
}

/// Lets the playback draw frames of 10 ms until it stops.
fn watch(playback: &mut Playback) {
    for frame in 0..100_000 {
        playback.frame(frame * 10_000, || true);
        if playback.seek().is_none() && !playback.is_playing() {
            return;
        }
    }
    panic!("the playback did not stop");
}

#[test]
fn a_replay_repeats_the_run_exactly() {
    let mut first = run();
    run_to(&mut first, 5 * SECOND);
    first.act(Command::Rate(200)).unwrap();
    first
        .act(Command::Send {
            key: Some("goal".into()),
            value: "Goal!".into(),
            partition: None,
        })
        .unwrap();
    for _ in 0..321 {
        first.step();
    }
    first.act(Command::Consumers(1)).unwrap();
    run_to(&mut first, 9 * SECOND);
    let expected = digest(&first);
    assert!(first.world().first().reads().processed > 0);

    let mut second = Run::open(first.plan().clone()).unwrap();
    run_to(&mut second, 9 * SECOND);
    assert_eq!(digest(&second), expected, "opened again");
    second.restart();
    while second.now() < 9 * SECOND {
        second.advance_to(9 * SECOND, || false);
    }
    assert_eq!(digest(&second), expected, "in slices");
    second.restart();
    while second.world().next_event_at().is_some_and(|at| at <= 9 * SECOND) {
        second.step();
    }
    run_to(&mut second, 9 * SECOND);
    assert_eq!(digest(&second), expected, "step by step");
}

#[test]
fn a_setting_restarts_the_run_and_keeps_the_actions() {
    let mut run = run();
    run_to(&mut run, 5 * SECOND);
    run.act(Command::Consumers(2)).unwrap();
    let partitions = Setting::find("partitions").unwrap();
    run.set(partitions, "6").unwrap();
    assert_eq!(run.now(), 0);
    run_to(&mut run, 6 * SECOND);
    assert_eq!(run.focus().view().partitions.len(), 6);
    assert_eq!(run.value(Setting::find("consumers").unwrap()), "2");
    assert_eq!(run.plan().changes(), 2);
    run.set(partitions, "2").unwrap();
    assert_eq!(run.plan().changes(), 1, "the scenario's own value is no change");
}

#[test]
fn an_invalid_change_is_refused_and_changes_nothing() {
    let mut run = run();
    run_to(&mut run, 5 * SECOND);
    let before = digest(&run);
    let refused = |result: Result<_, String>| result.map(|_: crate::RunChange| ()).unwrap_err();
    let set = |run: &mut Run, name, value| run.set(Setting::find(name).unwrap(), value);
    assert_eq!(
        refused(set(&mut run, "partitions", "0")),
        "partitions must be 1 to 128, not 0"
    );
    assert!(refused(set(&mut run, "replication.factor", "5")).contains("only 3 brokers"));
    assert!(refused(set(&mut run, "rate", "many")).contains("rate must be"));
    assert!(refused(run.set_seed("-1")).contains("seed must be"));
    assert!(run.act(Command::Rate(u32::MAX)).is_err());
    assert_eq!(digest(&run), before);
    assert_eq!(run.plan().changes(), 0);
}

#[test]
fn a_step_goes_to_its_moment_plays_its_clip_and_pauses() {
    let mut playback = Playback::new(run());
    watch(&mut playback);
    assert_eq!(playback.run().now(), 4 * SECOND, "it waits for the reader");
    playback.execute(Intent::PlayClip);
    watch(&mut playback);
    assert_eq!(playback.run().now(), 5 * SECOND, "from 4 s, for one second");
    playback.execute(Intent::NextStep);
    watch(&mut playback);
    assert_eq!((playback.step_number(), playback.run().now()), (1, 8 * SECOND));
    playback.execute(Intent::NextStep);
    assert_eq!(playback.step_number(), 1, "there is no third step");
    let runs = playback.run_number();
    playback.execute(Intent::PreviousStep);
    watch(&mut playback);
    assert_eq!((playback.step_number(), playback.run().now()), (0, 4 * SECOND));
    assert_eq!(playback.run_number(), runs + 1, "only a restart goes back in time");
}

#[test]
fn after_a_restart_the_playback_goes_back_to_the_same_moment() {
    let mut playback = Playback::new(run());
    playback.execute(Intent::PlayClip);
    watch(&mut playback);
    let answer = playback.execute(Intent::Set(Setting::PARTITIONS, "5".into())).outcome;
    assert_eq!(
        answer,
        IntentOutcome::Said("This is a new run, replayed from 00:00 with partitions 5.".into())
    );
    watch(&mut playback);
    assert_eq!(playback.run().now(), 5 * SECOND);
    assert_eq!(playback.run().focus().view().partitions.len(), 5);
    let answer = playback.execute(Intent::Set(Setting::BROKERS, "2".into())).outcome;
    assert!(matches!(answer, IntentOutcome::Refused(_)), "{answer:?}");
    assert!(playback.problems()["brokers"].contains("replication.factor"));
    assert_eq!(playback.run().now(), 5 * SECOND);
    playback.execute(Intent::Forget);
    watch(&mut playback);
    assert_eq!(playback.run().focus().view().partitions.len(), 2);
}

#[test]
fn each_single_step_adds_an_event() {
    let mut playback = Playback::new(run());
    watch(&mut playback);
    for _ in 0..50 {
        let before = playback.run().world().trace().count();
        playback.execute(Intent::StepEvent);
        assert!(playback.run().world().trace().count() > before);
    }
}

#[test]
fn the_account_of_a_run_agrees_with_its_counters() {
    let mut run = run();
    run_to(&mut run, 10 * SECOND);
    let writes = run.world().first().writes();
    let reads = run.world().first().reads();
    let projections = run.projections();
    assert_eq!(projections.reading.processed(), reads.processed);
    assert_eq!(projections.reading.late(), reads.out_of_order);
    assert_eq!(
        projections.history.buckets().iter().map(|b| b.records).sum::<u64>(),
        writes.acknowledged
    );
    let lag = partitura_engine::observe::Metric::LAG.read(run.focus(), None, None);
    assert_eq!(projections.history.buckets().last().map(|b| b.lag >= lag), Some(true));
    assert!(
        projections
            .history
            .marks()
            .iter()
            .any(|mark| mark.label.contains("stable")),
        "{:?}",
        projections.history.marks()
    );
}

#[test]
fn a_link_opens_the_same_moment_of_the_same_run() {
    let mut playback = Playback::new(run());
    watch(&mut playback);
    playback.execute(Intent::Set(Setting::PARTITIONS, "3".into()));
    watch(&mut playback);
    playback.execute(Intent::Act(Command::Send {
        key: Some("a".into()),
        value: "By hand".into(),
        partition: None,
    }));
    (0..7).for_each(|_| {
        playback.execute(Intent::StepEvent);
    });
    let link = playback.link();
    let again = Run::open(link.plan(scenario())).unwrap();
    let mut again = Playback::at(again, link.step, link.at_us);
    watch(&mut again);
    assert_eq!(digest(again.run()), digest(playback.run()));
    assert_eq!(again.link(), link);
}

/// Two runs: the right one has another value of that setting.
fn compared(name: &'static str, value: &str) -> Playback {
    let mut playback = Playback::new(run());
    watch(&mut playback);
    playback.execute(Intent::Compare(None));
    playback.execute(Intent::Set(Setting::named(name).unwrap(), value.to_owned()));
    watch(&mut playback);
    playback
}

fn on_right(playback: &Playback) -> &Run {
    playback.runs().right.as_ref().unwrap()
}

#[test]
fn a_new_comparison_gives_both_sides_the_same_records() {
    let (link, _) = Link::parse("v1;scenario=stage;revision=1;seed=42;rate=4;at=24.996;@9.984=crash:b3");
    let mut playback = Playback::at(Run::open(link.plan(link.lesson())).unwrap(), None, link.at_us);
    let outcome = playback.execute(Intent::Compare(None)).outcome;
    assert!(matches!(outcome, IntentOutcome::Said(text) if text.starts_with("This is a new run")));
    playback.execute(Intent::Set(Setting::ACKS, "1".to_owned()));
    watch(&mut playback);
    let sent = |run: &Run| Vec::from_iter(run.focus().ledger_by_partition().iter().map(|one| one.sent));
    assert!(sent(playback.run()).iter().sum::<u64>() > 80);
    assert_eq!(sent(playback.run()), sent(on_right(&playback)));

    playback.execute(Intent::Forget);
    assert!(on_right(&playback).setup().has_own_traffic_streams);
    playback.execute(Intent::Keep(Side::Left));
    assert_eq!(playback.execute(Intent::Compare(None)).outcome, IntentOutcome::Done);
}

#[test]
fn a_comparison_leaves_the_design_of_a_challenge_as_it_is() {
    let (link, _) = Link::parse("v1;scenario=ad-clicks;partitions=4");
    let design = link.plan(link.lesson());
    let mut playback = Playback::new(Run::open(design.clone()).unwrap());
    playback.execute(Intent::Compare(None));
    playback.execute(Intent::Set(Setting::PARTITIONS, "8".to_owned()));
    assert!(
        playback
            .runs()
            .iter()
            .all(|(_, run)| run.setup().has_own_traffic_streams)
    );
    assert_eq!(playback.run().plan().only_settings(), design);
}

#[test]
fn a_comparison_begins_with_equal_runs_and_settings_change_the_right_one() {
    let mut playback = Playback::new(run());
    watch(&mut playback);
    let now = playback.run().now();
    playback.execute(Intent::Compare(None));
    watch(&mut playback);
    assert_eq!(
        digest(on_right(&playback)),
        digest(playback.run()),
        "nothing differs yet"
    );
    let answer = playback
        .execute(Intent::Set(Setting::PARTITIONS, "6".to_owned()))
        .outcome;
    assert_eq!(
        answer,
        IntentOutcome::Said("Both replayed from 00:00, the right one with partitions 6.".to_owned())
    );
    watch(&mut playback);
    assert_eq!((playback.run().now(), on_right(&playback).now()), (now, now));
    assert_eq!(playback.run().focus().view().partitions.len(), 2);
    assert_eq!(on_right(&playback).focus().view().partitions.len(), 6);
}

#[test]
fn both_runs_are_at_the_same_moment_in_every_frame() {
    let mut playback = compared("rate", "400");
    playback.execute(Intent::TogglePlay);
    for (frame, speed) in [50, 1_000, 100_000].into_iter().cycle().take(90).enumerate() {
        let speed = if frame % 4 == 3 {
            Speed::Max
        } else {
            Speed::Permille(speed)
        };
        playback.execute(Intent::Speed(speed));
        let mut looks = 0;
        playback.frame(frame as u64 * 10_000, || {
            looks += 1;
            looks < 3
        });
        assert_eq!(playback.run().now(), on_right(&playback).now());
    }
    assert!(playback.run().now() > 5 * SECOND);
}

#[test]
fn an_action_applies_to_both_runs_and_a_refusal_is_reported() {
    let mut playback = compared("brokers", "4");
    assert_eq!(
        playback.execute(Intent::Act(Command::Rate(300))).outcome,
        IntentOutcome::Done
    );
    let crash = |n| Command::Process {
        node: NodeId::Broker(n),
        fault: ProcessFault::Crash,
    };
    let IntentOutcome::Said(told) = playback.execute(Intent::Act(crash(4))).outcome else {
        panic!("one side has no broker 4");
    };
    assert!(told.starts_with("Done on the right only. Left: "), "{told}");
    assert_eq!(
        (
            playback.run().plan().actions.len(),
            on_right(&playback).plan().actions.len()
        ),
        (1, 2)
    );
    assert!(matches!(
        playback.execute(Intent::Act(crash(9))).outcome,
        IntentOutcome::Refused(_)
    ));
}

#[test]
fn a_link_opens_both_runs() {
    let mut playback = compared("partitions", "6");
    playback.execute(Intent::On(TargetSides::Left));
    playback.execute(Intent::Set(Setting::RATE, "70".to_owned()));
    let link = playback.link();
    let run = Run::open(link.plan(scenario())).unwrap();
    let right = link.right_plan(scenario()).unwrap();
    let mut again = Playback::at(run, link.step, link.at_us).with_right(right).unwrap();
    watch(&mut again);
    assert_eq!(digest(again.run()), digest(playback.run()));
    assert_eq!(digest(on_right(&again)), digest(on_right(&playback)));
    assert_eq!(again.on(), TargetSides::Both, "later settings apply to both");
}

#[test]
fn the_run_that_is_kept_continues_alone() {
    let mut playback = compared("partitions", "6");
    let right = digest(on_right(&playback));
    let runs = playback.run_number();
    playback.execute(Intent::Keep(Side::Right));
    assert!(!playback.is_comparing() && playback.run_number() > runs);
    assert_eq!(digest(playback.run()), right);
    let mut playback = compared("partitions", "6");
    let left = digest(playback.run());
    playback.execute(Intent::Keep(Side::Left));
    assert_eq!(digest(playback.run()), left);
    assert_eq!(playback.run().plan().changes(), 1, "only `traffic.random`");
}

#[test]
fn a_playback_that_replaces_another_one_has_another_run() {
    let before = Playback::new(run());
    assert!(Playback::new(run()).after(&before).run_number() > before.run_number());
}

#[test]
fn plans_are_compared_by_value() {
    let plan = Plan::new(scenario());
    let mut copy = Plan::new(Rc::new(Scenario::clone(&plan.scenario)));
    assert_eq!(copy.diverges_at(&plan), None);
    Rc::make_mut(&mut copy.scenario).until_us += 1;
    assert_eq!(copy.diverges_at(&plan), Some(0));
}
