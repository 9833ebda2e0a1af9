//! Sessions and the desk: restarts, intents, links, and two runs side by side.

use crate::desk::{Answer, Desk};
use crate::intent::Intent;
use crate::{On, Plan, Session, Side};
use partitura_engine::base::{Micros, NodeId};
use partitura_engine::setup::Setting;
use partitura_engine::sim::Command;
use partitura_engine::trace::ProcessFault;
use partitura_lesson::{Scenario, Speed};
use std::rc::Rc;

const SECOND: Micros = 1_000_000;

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

fn session() -> Session {
    Session::open(Plan::of(scenario())).unwrap()
}

fn run_to(session: &mut Session, moment: Micros) {
    assert!(session.run(moment, || true));
}

fn digest(session: &Session) -> (Micros, u64, u64) {
    (
        session.now(),
        session.world().trace().count(),
        session.world().trace().digest(),
    )
}

/// Lets the desk draw frames of 10 ms until it stops.
fn watch(desk: &mut Desk) {
    for frame in 0..100_000 {
        desk.frame(frame * 10_000, || true);
        if desk.seek().is_none() && !desk.is_playing() {
            return;
        }
    }
    panic!("the desk did not stop");
}

#[test]
fn a_replay_repeats_the_run_exactly() {
    let mut first = session();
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

    let mut second = Session::open(first.plan().clone()).unwrap();
    run_to(&mut second, 9 * SECOND);
    assert_eq!(digest(&second), expected, "opened again");
    second.restart();
    while second.now() < 9 * SECOND {
        second.run(9 * SECOND, || false);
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
    let mut session = session();
    run_to(&mut session, 5 * SECOND);
    session.act(Command::Consumers(2)).unwrap();
    let partitions = Setting::find("partitions").unwrap();
    session.set(partitions, "6").unwrap();
    assert_eq!(session.now(), 0);
    run_to(&mut session, 6 * SECOND);
    assert_eq!(session.focus().view().partitions.len(), 6);
    assert_eq!(session.value(Setting::find("consumers").unwrap()), "2");
    assert_eq!(session.plan().changes(), 2);
    session.set(partitions, "2").unwrap();
    assert_eq!(session.plan().changes(), 1, "the scenario's own value is no change");
}

#[test]
fn an_invalid_change_is_refused_and_changes_nothing() {
    let mut session = session();
    run_to(&mut session, 5 * SECOND);
    let before = digest(&session);
    let refused = |result: Result<_, String>| result.map(|_: crate::Change| ()).unwrap_err();
    let set = |session: &mut Session, name, value| session.set(Setting::find(name).unwrap(), value);
    assert_eq!(
        refused(set(&mut session, "partitions", "0")),
        "partitions must be 1 to 128, not 0"
    );
    assert!(refused(set(&mut session, "replication.factor", "5")).contains("only 3 brokers"));
    assert!(refused(set(&mut session, "rate", "many")).contains("rate must be"));
    assert!(refused(session.set_seed("-1")).contains("seed must be"));
    assert!(session.act(Command::Rate(u32::MAX)).is_err());
    assert_eq!(digest(&session), before);
    assert_eq!(session.plan().changes(), 0);
}

#[test]
fn a_step_goes_to_its_moment_plays_its_clip_and_pauses() {
    let mut desk = Desk::new(session());
    watch(&mut desk);
    assert_eq!(desk.session().now(), 5 * SECOND, "from 4 s, for one second");
    desk.execute(Intent::NextStep);
    watch(&mut desk);
    assert_eq!((desk.step_number(), desk.session().now()), (1, 8 * SECOND));
    desk.execute(Intent::NextStep);
    assert_eq!(desk.step_number(), 1, "there is no third step");
    let runs = desk.runs();
    desk.execute(Intent::PreviousStep);
    watch(&mut desk);
    assert_eq!((desk.step_number(), desk.session().now()), (0, 5 * SECOND));
    assert_eq!(desk.runs(), runs + 1, "only a restart goes back in time");
}

#[test]
fn after_a_restart_the_desk_goes_back_to_the_same_moment() {
    let mut desk = Desk::new(session());
    watch(&mut desk);
    let answer = desk.execute(Intent::Set("partitions", "5".into()));
    assert_eq!(answer, Answer::Said("Replayed from 00:00 with partitions 5.".into()));
    watch(&mut desk);
    assert_eq!(desk.session().now(), 5 * SECOND);
    assert_eq!(desk.session().focus().view().partitions.len(), 5);
    let answer = desk.execute(Intent::Set("brokers", "2".into()));
    assert!(matches!(answer, Answer::Refused(_)), "{answer:?}");
    assert!(desk.problems()["brokers"].contains("replication.factor"));
    assert_eq!(desk.session().now(), 5 * SECOND);
    desk.execute(Intent::Forget);
    watch(&mut desk);
    assert_eq!(desk.session().focus().view().partitions.len(), 2);
}

#[test]
fn each_single_step_adds_an_event() {
    let mut desk = Desk::new(session());
    watch(&mut desk);
    for _ in 0..50 {
        let before = desk.session().world().trace().count();
        desk.execute(Intent::StepEvent);
        assert!(desk.session().world().trace().count() > before);
    }
}

#[test]
fn the_account_of_a_run_agrees_with_its_counters() {
    let mut session = session();
    run_to(&mut session, 10 * SECOND);
    let writes = session.world().first().writes();
    let reads = session.world().first().reads();
    let account = session.account();
    assert_eq!(account.reading.processed(), reads.processed);
    assert_eq!(account.reading.late(), reads.out_of_order);
    assert_eq!(
        account.history.buckets().iter().map(|b| b.records).sum::<u64>(),
        writes.acknowledged
    );
    let lag: u64 = session.focus().view().partitions.iter().map(|p| p.lag).sum();
    assert_eq!(account.history.buckets().last().map(|b| b.lag >= lag), Some(true));
    assert!(
        account.history.marks().iter().any(|mark| mark.label.contains("stable")),
        "{:?}",
        account.history.marks()
    );
}

#[test]
fn a_link_opens_the_same_moment_of_the_same_run() {
    let mut desk = Desk::new(session());
    watch(&mut desk);
    desk.execute(Intent::Set("partitions", "3".into()));
    watch(&mut desk);
    desk.execute(Intent::Act(Command::Send {
        key: Some("a".into()),
        value: "By hand".into(),
        partition: None,
    }));
    (0..7).for_each(|_| {
        desk.execute(Intent::StepEvent);
    });
    let link = desk.link();
    let again = Session::open(link.plan(scenario())).unwrap();
    let mut again = Desk::at(again, link.step, link.at_us);
    watch(&mut again);
    assert_eq!(digest(again.session()), digest(desk.session()));
    assert_eq!(again.link(), link);
}

/// Two runs: the right one has another value of that setting.
fn compared(name: &'static str, value: &str) -> Desk {
    let mut desk = Desk::new(session());
    watch(&mut desk);
    assert_eq!(desk.execute(Intent::Compare(None)), Answer::Done);
    desk.execute(Intent::Set(name, value.to_owned()));
    watch(&mut desk);
    desk
}

fn on_right(desk: &Desk) -> &Session {
    desk.sessions().right.as_ref().unwrap()
}

#[test]
fn a_comparison_begins_with_equal_runs_and_settings_change_the_right_one() {
    let mut desk = Desk::new(session());
    watch(&mut desk);
    let now = desk.session().now();
    desk.execute(Intent::Compare(None));
    watch(&mut desk);
    assert_eq!(digest(on_right(&desk)), digest(desk.session()), "nothing differs yet");
    let answer = desk.execute(Intent::Set("partitions", "6".to_owned()));
    assert_eq!(
        answer,
        Answer::Said("Both replayed from 00:00, the right one with partitions 6.".to_owned())
    );
    watch(&mut desk);
    assert_eq!((desk.session().now(), on_right(&desk).now()), (now, now));
    assert_eq!(desk.session().focus().view().partitions.len(), 2);
    assert_eq!(on_right(&desk).focus().view().partitions.len(), 6);
}

#[test]
fn both_runs_are_at_the_same_moment_in_every_frame() {
    let mut desk = compared("rate", "400");
    desk.execute(Intent::TogglePlay);
    for (frame, speed) in [50, 1_000, 100_000].into_iter().cycle().take(90).enumerate() {
        let speed = if frame % 4 == 3 {
            Speed::Max
        } else {
            Speed::Permille(speed)
        };
        desk.execute(Intent::Speed(speed));
        let mut looks = 0;
        desk.frame(frame as u64 * 10_000, || {
            looks += 1;
            looks < 3
        });
        assert_eq!(desk.session().now(), on_right(&desk).now());
    }
    assert!(desk.session().now() > 5 * SECOND);
}

#[test]
fn an_action_applies_to_both_runs_and_a_refusal_is_reported() {
    let mut desk = compared("brokers", "4");
    assert_eq!(desk.execute(Intent::Act(Command::Rate(300))), Answer::Done);
    let crash = |n| Command::Process {
        node: NodeId::Broker(n),
        fault: ProcessFault::Crash,
    };
    let Answer::Said(told) = desk.execute(Intent::Act(crash(4))) else {
        panic!("one side has no broker 4");
    };
    assert!(told.starts_with("Done on the right only. Left: "), "{told}");
    assert_eq!(
        (
            desk.session().plan().actions.len(),
            on_right(&desk).plan().actions.len()
        ),
        (1, 2)
    );
    assert!(matches!(desk.execute(Intent::Act(crash(9))), Answer::Refused(_)));
}

#[test]
fn a_link_opens_both_runs() {
    let mut desk = compared("partitions", "6");
    desk.execute(Intent::On(On::Left));
    desk.execute(Intent::Set("rate", "70".to_owned()));
    let link = desk.link();
    let session = Session::open(link.plan(scenario())).unwrap();
    let right = link.right_plan(scenario()).unwrap();
    let mut again = Desk::at(session, link.step, link.at_us).with_right(right).unwrap();
    watch(&mut again);
    assert_eq!(digest(again.session()), digest(desk.session()));
    assert_eq!(digest(on_right(&again)), digest(on_right(&desk)));
    assert_eq!(again.on(), On::Both, "later settings apply to both");
}

#[test]
fn the_run_that_is_kept_continues_alone() {
    let mut desk = compared("partitions", "6");
    let right = digest(on_right(&desk));
    let runs = desk.runs();
    desk.execute(Intent::Keep(Side::Right));
    assert!(!desk.is_comparing() && desk.runs() > runs);
    assert_eq!(digest(desk.session()), right);
    let mut desk = compared("partitions", "6");
    desk.execute(Intent::Keep(Side::Left));
    assert_eq!(desk.session().plan().changes(), 0);
}

#[test]
fn a_desk_that_replaces_another_one_has_another_run() {
    let before = Desk::new(session());
    assert!(Desk::new(session()).after(&before).runs() > before.runs());
}
