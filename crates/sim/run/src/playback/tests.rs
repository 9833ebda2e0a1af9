//! Jumps, searches, branches and undo. Each result is compared with the same plan, played straight from its start.

use super::{IntentOutcome, Playback};
use crate::controls::guess::GivenAnswer;
use crate::controls::intent::{Intent, UndoDirection};
use crate::plan::link::{Link, LinkedPage};
use crate::time::keyframes::Keyframes;
use crate::time::landmark::Landmark;
use crate::{Plan, Run, Side};
use partitura_engine::base::{Micros, Random, SECOND};
use partitura_engine::observe::Metric;
use partitura_engine::setup::{Setting, parse_action};
use partitura_engine::sim::Selection;
use partitura_engine::trace::{Event, Fact};
use partitura_lesson::{Scenario, Solution, Step, ViewId};
use rand::RngExt;
use std::rc::Rc;

/// Broker 3 crashes after 6 s, and starts again after 24 s.
const BUSY: &str = "v1;scenario=broker-dies;rate=400;linger.ms=0";

/// A playback at the start of a link's run.
fn open(link: &str) -> Playback {
    let (link, problems) = Link::parse(link);
    assert_eq!(problems, []);
    let run = Run::open(link.plan(link.lesson())).unwrap();
    let mut playback = Playback::at(run, None, Some(0));
    if let Some(right) = link.right_plan(link.lesson()) {
        playback = playback.with_right(right).unwrap();
    }
    arrive(&mut playback);
    playback
}

fn arrive(playback: &mut Playback) {
    for frame in 0.. {
        if playback.seek().is_none() {
            return;
        }
        playback.frame(frame * SECOND, || true);
    }
}

fn does(playback: &mut Playback, intent: Intent) -> IntentOutcome {
    let answer = playback.execute(intent).outcome;
    arrive(playback);
    answer
}

fn act(playback: &mut Playback, at_us: Micros, action: &str) {
    does(playback, Intent::GoTo(at_us));
    assert_eq!(
        does(playback, Intent::Act(parse_action(action).unwrap())),
        IntentOutcome::Done
    );
}

/// Leaves the playback alone until its scouts are done.
fn rest(playback: &mut Playback) {
    for frame in 0..200 {
        playback.frame(frame * SECOND, || true);
    }
}

fn straight(plan: &Plan, until: Micros) -> Run {
    let mut run = Run::open(plan.clone()).unwrap();
    run.advance_to(until, || true);
    run
}

fn state(run: &Run) -> (Micros, u64, Vec<(&'static str, u64)>) {
    let digest = run.world().trace().digest();
    (run.now(), digest, Metric::of_run(run.focus()))
}

#[track_caller]
fn assert_as_if_straight(playback: &Playback) {
    for (_, run) in playback.runs().iter() {
        assert_eq!(state(run), state(&straight(run.plan(), playback.moment())));
    }
}

/// The moments of a plan's events, each once.
fn moments(plan: &Plan, until: Micros, wanted: impl Fn(&Event) -> bool) -> Vec<Micros> {
    let mut run = straight(plan, 0);
    let mut found = Vec::new();
    while run.now() < until {
        let seen = run.world().trace().count();
        run.advance_to(until, || false);
        let new = run.world().trace().since(seen);
        found.extend(new.filter(|event| wanted(event)).map(|event| event.at));
    }
    found.dedup();
    found
}

#[test]
fn each_jump_gives_the_state_of_the_first_time() {
    assert_jumps_give_the_same_states(10);
}

fn assert_jumps_give_the_same_states(count: usize) {
    let mut playback = open(&format!("{BUSY};@9=crash:c1;@20=start:c1;vs.rate=100"));
    let mut random = Random::named(1, "jumps");
    let mut jumps: Vec<Micros> = (0..count).map(|_| random.random_range(0..40 * SECOND)).collect();
    let mut found = Vec::new();
    for (number, to) in jumps.iter().enumerate() {
        does(&mut playback, Intent::GoTo(*to));
        found.push(playback.runs().map(state));
        if number == 3 {
            rest(&mut playback);
        }
    }
    jumps.sort_unstable();
    found.sort_by_key(|states| states.left.0);
    for (side, run) in playback.runs().iter() {
        let mut first = straight(run.plan(), 0);
        for (to, states) in jumps.iter().zip(&found) {
            first.advance_to(*to, || true);
            assert_eq!(states.get(side), Some(&state(&first)));
        }
    }
}

#[test]
fn after_a_rest_no_jump_is_longer_than_the_way_between_two_keyframes() {
    let mut playback = open(BUSY);
    rest(&mut playback);
    let events = straight(playback.run().plan(), 40 * SECOND).world().trace().count();
    assert!(playback.run().keyframe_bytes() <= Keyframes::MAX_BYTES);
    for second in [39, 3, 22, 21, 35] {
        playback.go_to(second * SECOND, false);
        let from = playback.run().world().trace().count();
        arrive(&mut playback);
        let played = playback.run().world().trace().count() - from;
        assert!(played < Keyframes::MIN_SPACING + 1_000, "{played} of {events} events");
    }
}

#[test]
fn keyframes_stay_within_their_memory_when_the_run_grows_or_gets_a_neighbour() {
    let mut playback = open(BUSY);
    let bytes = |playback: &Playback| {
        playback
            .runs()
            .iter()
            .map(|(_, run)| run.keyframe_bytes())
            .sum::<usize>()
    };
    for intent in [
        Intent::GoTo(39 * SECOND),
        Intent::GoTo(110 * SECOND),
        Intent::Compare(None),
    ] {
        does(&mut playback, intent);
        assert!((Keyframes::MAX_BYTES / 4..=Keyframes::MAX_BYTES).contains(&bytes(&playback)));
    }
}

#[test]
fn the_older_events_are_back_after_a_jump() {
    let mut playback = open(BUSY);
    rest(&mut playback);
    for second in [36, 20] {
        does(&mut playback, Intent::GoTo(second * SECOND));
        assert!(playback.run().lacks_events());
        assert!(playback.frame(0, || true), "the page is drawn again");
        let first = straight(playback.run().plan(), second * SECOND);
        assert!(
            playback
                .run()
                .world()
                .trace()
                .since(0)
                .eq(first.world().trace().since(0))
        );
    }
}

#[test]
fn a_run_that_plays_through_keyframes_stays_the_same() {
    let mut playback = open(&format!("{BUSY};@9=crash:c1"));
    rest(&mut playback);
    playback.advance_to(30 * SECOND, || true);
    assert_as_if_straight(&playback);
    assert!(!playback.run().lacks_events());
}

#[test]
fn one_event_back_undoes_one_event_forward() {
    let mut playback = open(BUSY);
    assert!(matches!(does(&mut playback, Intent::StepBack), IntentOutcome::Said(_)));
    does(&mut playback, Intent::GoTo(5 * SECOND));
    let mut states = Vec::new();
    for _ in 0..10 {
        does(&mut playback, Intent::StepEvent);
        states.push(state(playback.run()));
    }
    states.pop();
    while let Some(expected) = states.pop() {
        does(&mut playback, Intent::StepBack);
        assert_eq!(state(playback.run()), expected);
    }
}

#[test]
fn next_and_previous_visit_each_election_and_each_commit() {
    let mut playback = open("v1;scenario=broker-dies;rate=400;@30=crash:b1");
    does(&mut playback, Intent::GoTo(2 * SECOND));
    let topic = playback.run().focus().topic_id().unwrap();
    let elections = moments(
        playback.run().plan(),
        160 * SECOND,
        |event| matches!(event.fact, Fact::LeaderElected { partition, epoch: 1.., .. } if partition.topic == topic),
    );
    assert!(elections.len() >= 2, "{elections:?}");
    for at in &elections {
        does(&mut playback, Intent::Next(Landmark::Election));
        assert_eq!(playback.moment(), *at);
    }
    let span = playback.span();
    does(&mut playback, Intent::Next(Landmark::Election));
    assert!(
        playback
            .take_news()
            .unwrap()
            .starts_with("There is no election from here")
    );
    assert_eq!(
        (playback.moment(), playback.span()),
        (elections[elections.len() - 1], span)
    );
    for at in elections.iter().rev().skip(1) {
        does(&mut playback, Intent::Previous(Landmark::Election));
        assert_eq!(playback.moment(), *at);
    }
    let answer = does(&mut playback, Intent::Previous(Landmark::Election));
    assert_eq!(
        answer,
        IntentOutcome::Said("There is no election before this moment.".into())
    );

    does(&mut playback, Intent::GoTo(0));
    let is_commit = |event: &Event| matches!(event.fact, Fact::OffsetCommitted { .. });
    for at in &moments(playback.run().plan(), 5 * SECOND, is_commit)[..5] {
        does(&mut playback, Intent::Next(Landmark::Commit));
        assert_eq!(playback.moment(), *at);
    }
    assert_as_if_straight(&playback);
}

#[test]
fn a_rebalance_and_a_loss_are_found() {
    let cut = "@5=cut:b1:b2,b3;@7=crash:b1";
    let mut playback = open(&format!("v1;scenario=empty-cluster;rate=50;acks=1;@4=stop:c1;{cut}"));
    does(&mut playback, Intent::GoTo(3 * SECOND));
    does(&mut playback, Intent::Next(Landmark::Rebalance));
    assert!(
        (4 * SECOND..5 * SECOND).contains(&playback.moment()),
        "{}",
        playback.moment()
    );
    does(&mut playback, Intent::Next(Landmark::Loss));
    assert!(playback.run().focus().ledger().outcomes.lost > 0);
    does(&mut playback, Intent::StepBack);
    assert_eq!(playback.run().focus().ledger().outcomes.lost, 0);
}

#[test]
fn the_run_stops_at_the_first_event_that_makes_a_condition_true() {
    let mut playback = open(BUSY);
    let until = |playback: &mut Playback, text: &str| does(playback, Intent::RunUntil(text.to_owned()));
    assert_eq!(until(&mut playback, "sent >= 777"), IntentOutcome::Done);
    assert_eq!(playback.run().focus().writes().sent, 777);
    assert_as_if_straight(&playback);
    let said = "“sent > 5” is true already. The value is 777.";
    assert_eq!(until(&mut playback, "sent > 5"), IntentOutcome::Said(said.into()));
    assert!(matches!(until(&mut playback, "sent"), IntentOutcome::Refused(_)));

    let from = playback.moment();
    playback.execute(Intent::RunUntil("lost > 0".into()));
    playback.frame(0, || false);
    assert_eq!(playback.sought(), Some("lost > 0"));
    does(&mut playback, Intent::StopSeeking);
    assert!(playback.sought().is_none() && (from..from + SECOND).contains(&playback.moment()));
}

#[test]
fn an_action_in_the_past_starts_a_branch_and_the_old_future_can_be_reached() {
    let mut playback = open("v1;scenario=empty-cluster;rate=400;@50=rate:10");
    act(&mut playback, 10 * SECOND, "crash:b1");
    does(&mut playback, Intent::GoTo(30 * SECOND));
    assert_eq!(playback.lanes(), []);
    let old = state(playback.run());
    let marks = playback.history(Side::Left).unwrap().marks().to_vec();
    rest(&mut playback);
    does(&mut playback, Intent::GoTo(8 * SECOND));
    assert_eq!(playback.history(Side::Left).unwrap().marks(), marks, "the future stays");

    act(&mut playback, 8 * SECOND, "crash:b2");
    let times: Vec<Micros> = playback.run().plan().actions.iter().map(|a| a.at_us / SECOND).collect();
    assert_eq!(times, [8, 50], "what the link has planned stays");
    let [lane] = &playback.lanes()[..] else { panic!() };
    assert_eq!((lane.from_us, lane.until_us), (8 * SECOND, 30 * SECOND));
    assert_eq!(lane.label, "with “crash broker 1”");
    assert!(lane.marks.iter().any(|mark| mark.label == "you crash broker 1"));
    does(&mut playback, Intent::GoTo(25 * SECOND));
    assert_as_if_straight(&playback);
    let new = state(playback.run());

    does(&mut playback, Intent::Return(0));
    assert_eq!(state(playback.run()), old);
    assert_eq!(playback.lanes()[0].label, "with “crash broker 2”");
    does(&mut playback, Intent::Return(0));
    assert_eq!((state(playback.run()), playback.lanes().len()), (new, 1));
}

#[test]
fn each_kind_of_change_can_be_undone_and_redone() {
    let mut playback = open("v1;scenario=empty-cluster;rate=100");
    does(&mut playback, Intent::GoTo(4 * SECOND));
    let all = |playback: &Playback| (playback.plans(), playback.runs().map(state));
    let mut versions = vec![all(&playback)];
    let first = playback.run().plan().clone();
    let with_more_topics = |topics| {
        let mut plan = first.clone();
        plan.set(Setting::named("more.topics").unwrap(), topics).unwrap();
        Intent::Edit(Box::new(plan), "the new topic".into())
    };
    for intent in [
        Intent::Act(parse_action("crash:b1").unwrap()),
        Intent::Set(Setting::RATE, "10".into()),
        Intent::Set(Setting::PARTITIONS, "5".into()),
        Intent::SetSeed("77".into()),
        Intent::Compare(None),
        Intent::Set(Setting::ACKS, "1".into()),
        Intent::Keep(Side::Right),
        with_more_topics("payments"),
        with_more_topics("payments,refunds"),
        Intent::Forget,
    ] {
        does(&mut playback, intent);
        assert!(versions.last() != Some(&all(&playback)));
        versions.push(all(&playback));
    }
    assert!(matches!(
        does(&mut playback, Intent::Set(Setting::RATE, "x".into())),
        IntentOutcome::Refused(_)
    ));
    assert_eq!(playback.next_change(UndoDirection::Undo), Some("Reset all"));
    for expected in versions.iter().rev().skip(1) {
        does(&mut playback, Intent::Revert(UndoDirection::Undo));
        assert!(
            all(&playback) == *expected,
            "{:?}",
            playback.next_change(UndoDirection::Redo)
        );
    }
    let answer = does(&mut playback, Intent::Revert(UndoDirection::Undo));
    assert_eq!(answer, IntentOutcome::Said("There is nothing to undo.".into()));
    for expected in &versions[1..] {
        does(&mut playback, Intent::Revert(UndoDirection::Redo));
        assert!(
            all(&playback) == *expected,
            "{:?}",
            playback.next_change(UndoDirection::Undo)
        );
    }
    does(&mut playback, Intent::Revert(UndoDirection::Undo));
    act(&mut playback, 5 * SECOND, "crash:b2");
    assert_eq!(playback.next_change(UndoDirection::Redo), None);
}

#[test]
fn a_branch_starts_on_either_side_and_after_another_topic_was_shown() {
    let mut playback = open("v1;scenario=empty-cluster;rate=20;more.topics=payments");
    does(&mut playback, Intent::Compare(None));
    does(&mut playback, Intent::GoTo(9 * SECOND));
    does(&mut playback, Intent::GoTo(4 * SECOND));
    let topic = Some("payments".to_owned());
    does(&mut playback, Intent::Show(Selection { topic, group: None }));
    does(&mut playback, Intent::Set(Setting::RATE, "5".into()));
    let [lane] = &playback.lanes()[..] else { panic!() };
    assert_eq!((lane.from_us, lane.until_us), (4 * SECOND, 9 * SECOND));
}

#[test]
fn in_a_lesson_the_text_follows_the_timeline_and_an_answer_can_be_taken_back() {
    let mut playback = open("v1;scenario=broker-dies");
    playback.enter_lesson();
    does(&mut playback, Intent::Scrub(0.4));
    assert!(playback.is_asking(), "the question stops the way");
    assert_eq!((playback.step_number(), playback.moment()), (2, 6_500_000));

    does(&mut playback, Intent::Answer(GivenAnswer::Choice(0)));
    does(&mut playback, Intent::GoToMark(10 * SECOND));
    let metric = playback.metric().map(|(_, value)| value);
    assert!(metric.is_some() && playback.moment() == 10 * SECOND);
    does(&mut playback, Intent::GoToMark(20 * SECOND));
    assert_eq!((playback.step_number(), playback.moment()), (3, 11_500_000));
    does(&mut playback, Intent::GoToMark(10 * SECOND));
    assert_eq!(playback.metric().map(|(_, value)| value), metric);

    does(&mut playback, Intent::Revert(UndoDirection::Undo));
    assert!(playback.is_asking() && playback.moment() == 6_500_000);
    let marks = playback.history(Side::Left).unwrap().marks();
    assert!(marks.iter().all(|mark| mark.at_us <= playback.moment()));
}

#[test]
fn a_guess_gets_its_verdict_when_the_clip_is_skipped() {
    let mut playback = open("v1;scenario=poison-record");
    playback.enter_lesson();
    let steps = &playback.run().scenario().clone().steps;
    let has_a_gap = |two: &[Step]| two[0].ask.is_some() && two[0].until_us() < two[1].at_us;
    let step = steps.windows(2).position(has_a_gap).unwrap();
    does(&mut playback, Intent::GoToStep(step));
    does(&mut playback, Intent::Answer(GivenAnswer::Choice(0)));
    does(&mut playback, Intent::GoToMark(steps[step + 1].at_us - 1));
    assert!(matches!(
        playback.guess().unwrap().solution,
        Some(Solution::Choice(_) | Solution::Number(_))
    ));
}

#[test]
fn a_fast_wait_is_played_in_many_frames_and_the_clip_is_slow_again_after_it() {
    const FRAME_US: u64 = 20_000;
    let mut playback = open("v1;scenario=broker-dies");
    playback.enter_lesson();
    let steps = &playback.run().scenario().clone().steps;
    let step = steps.iter().position(|step| !step.fast.is_empty()).unwrap();
    does(&mut playback, Intent::GoToStep(step));
    playback.execute(Intent::Answer(GivenAnswer::Pass));
    let wait = &steps[step].fast[0];
    let mut fast_frames = 0;
    let mut frames_after = 0;
    for frame in 0..2_000 {
        playback.frame(frame * FRAME_US, || true);
        let is_fast = playback.is_fast_forward();
        assert_eq!(is_fast, wait.contains(&playback.now()), "at {}", playback.now());
        fast_frames += u32::from(is_fast);
        frames_after += u32::from(playback.is_playing() && playback.now() >= wait.end);
    }
    assert!(
        (120..=130).contains(&fast_frames),
        "2.5 seconds, not {fast_frames} frames"
    );
    assert!(frames_after > 50, "{frames_after}");
    assert_eq!(playback.now(), steps[step].until_us());
}

#[test]
fn a_link_names_the_view_unless_it_is_that_of_the_step() {
    let file = "format = 1\nid = 'x'\ntitle = 'X'\nsummary = 'X.'\nuntil = 9\nview = 'log'\n\
        [[step]]\nat = 1\ntitle = 'A'\ntext = 'A.'\n[[step]]\nat = 5\ntitle = 'B'\ntext = 'B.'\nview = 'system'";
    let plan = Plan::new(Rc::new(Scenario::parse(file).unwrap()));
    let playback = Playback::at(Run::open(plan).unwrap(), None, Some(6_000_000));
    assert_eq!(
        (playback.step_view(), playback.moment_view()),
        (ViewId::Log, ViewId::System)
    );
    let written = |view_id| {
        let linked = LinkedPage {
            view_id: Some(view_id),
            ..LinkedPage::default()
        };
        linked.link(&playback).to_fragment().unwrap()
    };
    assert!(!written(ViewId::Log).contains("room="));
    assert!(written(ViewId::Brokers).ends_with(";room=brokers"));
}

#[test]
fn a_seek_stops_at_the_memory_budget_and_a_restart_keeps_the_plan() {
    let mut playback = open("v1;scenario=empty-cluster;rate=100;@1=consumers:4");
    let plan = playback.run().plan().clone();
    playback.go_to(3_000 * SECOND, true);
    playback.frame(0, || false);

    let mut is_over = [true, false].into_iter();
    playback.enforce_memory_budget(|| is_over.next().unwrap());
    assert!(playback.seek().is_some(), "freeing the keyframes was enough");

    playback.enforce_memory_budget(|| true);
    assert!(playback.is_out_of_memory() && playback.seek().is_none() && !playback.is_playing());
    assert!(playback.take_news().unwrap().contains("memory"));

    playback.execute(Intent::Restart);
    assert!(!playback.is_out_of_memory());
    assert_eq!(playback.run().plan(), &plan);
}

#[test]
fn only_a_challenge_pauses_when_it_is_left_alone() {
    for (scenario, pauses) in [("ad-clicks", true), ("empty-cluster", false)] {
        let mut playback = open(&format!("v1;scenario={scenario}"));
        playback.execute(Intent::TogglePlay);
        for (seconds, is_playing) in [(1, true), (170, true), (190, !pauses)] {
            playback.frame(seconds * SECOND, || true);
            assert_eq!(playback.is_playing(), is_playing, "{scenario} after {seconds} s");
        }
        playback.execute(Intent::Act(parse_action("crash:b1").unwrap()));
        assert!(playback.is_playing());
    }
}

mod sweep {
    #[test]
    fn each_of_many_jumps_gives_the_state_of_the_first_time() {
        super::assert_jumps_give_the_same_states(100);
    }
}
