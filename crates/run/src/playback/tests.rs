//! Jumps, searches, branches and undo. Each result is compared with the same plan, played straight from its start.

use super::{Answer, Desk, Way};
use crate::guess::Given;
use crate::intent::Intent;
use crate::keyframes::Keyframes;
use crate::landmark::Landmark;
use crate::link::Link;
use crate::{Plan, Session, Side};
use partitura_engine::base::{Micros, Random};
use partitura_engine::observe::Measure;
use partitura_engine::setup::parse_action;
use partitura_engine::sim::Selection;
use partitura_engine::trace::{Event, Fact};
use partitura_lesson::{Solution, Step};

const SECOND: Micros = 1_000_000;
/// Broker 3 crashes after 6 s, and starts again after 24 s.
const BUSY: &str = "v1;scenario=broker-dies;rate=400;linger.ms=0";

/// A desk at the start of a link's run.
fn open(link: &str) -> Desk {
    let (link, problems) = Link::parse(link);
    assert_eq!(problems, []);
    let session = Session::open(link.plan(link.lesson())).unwrap();
    let mut desk = Desk::at(session, None, Some(0));
    if let Some(right) = link.right_plan(link.lesson()) {
        desk = desk.with_right(right).unwrap();
    }
    arrive(&mut desk);
    desk
}

fn arrive(desk: &mut Desk) {
    for frame in 0.. {
        if desk.seek().is_none() {
            return;
        }
        desk.frame(frame * SECOND, || true);
    }
}

fn does(desk: &mut Desk, intent: Intent) -> Answer {
    let answer = desk.execute(intent);
    arrive(desk);
    answer
}

fn act(desk: &mut Desk, at_us: Micros, action: &str) {
    does(desk, Intent::GoTo(at_us));
    assert_eq!(does(desk, Intent::Act(parse_action(action).unwrap())), Answer::Done);
}

/// Leaves the desk alone until its scouts are done.
fn rest(desk: &mut Desk) {
    for frame in 0..200 {
        desk.frame(frame * SECOND, || true);
    }
}

fn straight(plan: &Plan, until: Micros) -> Session {
    let mut session = Session::open(plan.clone()).unwrap();
    session.run(until, || true);
    session
}

fn state(session: &Session) -> (Micros, u64, Vec<(&'static str, u64)>) {
    let digest = session.world().trace().digest();
    (session.now(), digest, Measure::of_run(session.focus()))
}

#[track_caller]
fn assert_as_if_straight(desk: &Desk) {
    for (_, session) in desk.sessions().iter() {
        assert_eq!(state(session), state(&straight(session.plan(), desk.moment())));
    }
}

/// The moments of a plan's events, each once.
fn moments(plan: &Plan, until: Micros, wanted: impl Fn(&Event) -> bool) -> Vec<Micros> {
    let (mut session, mut found) = (straight(plan, 0), Vec::new());
    while session.now() < until {
        let seen = session.world().trace().count();
        session.run(until, || false);
        let new = session.world().trace().since(seen);
        found.extend(new.filter(|event| wanted(event)).map(|event| event.at));
    }
    found.dedup();
    found
}

#[test]
fn each_jump_gives_the_state_of_the_first_time() {
    let mut desk = open(&format!("{BUSY};@9=crash:c1;@20=start:c1;vs.rate=100"));
    let mut random = Random::named(1, "jumps");
    let mut jumps: Vec<Micros> = (0..100).map(|_| random.below_u64(40 * SECOND)).collect();
    let mut found = Vec::new();
    for (number, to) in jumps.iter().enumerate() {
        does(&mut desk, Intent::GoTo(*to));
        found.push(desk.sessions().map(state));
        if number == 3 {
            rest(&mut desk);
        }
    }
    jumps.sort_unstable();
    found.sort_by_key(|states| states.left.0);
    for (side, session) in desk.sessions().iter() {
        let mut first = straight(session.plan(), 0);
        for (to, states) in jumps.iter().zip(&found) {
            first.run(*to, || true);
            assert_eq!(states.get(side), Some(&state(&first)));
        }
    }
}

#[test]
fn after_a_rest_no_jump_is_longer_than_the_way_between_two_keyframes() {
    let mut desk = open(BUSY);
    rest(&mut desk);
    let events = straight(desk.session().plan(), 40 * SECOND).world().trace().count();
    assert!(desk.session().keyframe_bytes() <= Keyframes::MOST_BYTES);
    for second in [39, 3, 22, 21, 35] {
        desk.go_to(second * SECOND, false);
        let from = desk.session().world().trace().count();
        arrive(&mut desk);
        let played = desk.session().world().trace().count() - from;
        assert!(played < Keyframes::LEAST_SPACING + 1_000, "{played} of {events} events");
    }
}

#[test]
fn keyframes_stay_within_their_memory_when_the_run_grows_or_gets_a_neighbour() {
    let mut desk = open(BUSY);
    let bytes = |desk: &Desk| {
        desk.sessions()
            .iter()
            .map(|(_, run)| run.keyframe_bytes())
            .sum::<usize>()
    };
    for intent in [
        Intent::GoTo(39 * SECOND),
        Intent::GoTo(110 * SECOND),
        Intent::Compare(None),
    ] {
        does(&mut desk, intent);
        assert!((Keyframes::MOST_BYTES / 4..=Keyframes::MOST_BYTES).contains(&bytes(&desk)));
    }
}

#[test]
fn the_older_events_are_back_after_a_jump() {
    let mut desk = open(BUSY);
    rest(&mut desk);
    for second in [36, 20] {
        does(&mut desk, Intent::GoTo(second * SECOND));
        assert!(desk.session().lacks_events());
        assert!(desk.frame(0, || true), "the page is drawn again");
        let first = straight(desk.session().plan(), second * SECOND);
        assert!(
            desk.session()
                .world()
                .trace()
                .since(0)
                .eq(first.world().trace().since(0))
        );
    }
}

#[test]
fn a_run_that_plays_through_keyframes_stays_the_same() {
    let mut desk = open(&format!("{BUSY};@9=crash:c1"));
    rest(&mut desk);
    desk.run(30 * SECOND, || true);
    assert_as_if_straight(&desk);
    assert!(!desk.session().lacks_events());
}

#[test]
fn one_event_back_undoes_one_event_forward() {
    let mut desk = open(BUSY);
    assert!(matches!(does(&mut desk, Intent::StepBack), Answer::Said(_)));
    does(&mut desk, Intent::GoTo(5 * SECOND));
    let mut states = Vec::new();
    for _ in 0..10 {
        does(&mut desk, Intent::StepEvent);
        states.push(state(desk.session()));
    }
    states.pop();
    while let Some(expected) = states.pop() {
        does(&mut desk, Intent::StepBack);
        assert_eq!(state(desk.session()), expected);
    }
}

#[test]
fn next_and_previous_visit_each_election_and_each_commit() {
    let mut desk = open("v1;scenario=broker-dies;rate=400;@30=crash:b1");
    does(&mut desk, Intent::GoTo(2 * SECOND));
    let topic = desk.session().focus().topic_id().unwrap();
    let elections = moments(
        desk.session().plan(),
        160 * SECOND,
        |event| matches!(event.fact, Fact::LeaderElected { partition, epoch: 1.., .. } if partition.topic == topic),
    );
    assert!(elections.len() >= 2, "{elections:?}");
    for at in &elections {
        does(&mut desk, Intent::Next(Landmark::Election));
        assert_eq!(desk.moment(), *at);
    }
    let span = desk.span();
    does(&mut desk, Intent::Next(Landmark::Election));
    assert!(desk.take_news().unwrap().starts_with("There is no election from here"));
    assert_eq!((desk.moment(), desk.span()), (elections[elections.len() - 1], span));
    for at in elections.iter().rev().skip(1) {
        does(&mut desk, Intent::Previous(Landmark::Election));
        assert_eq!(desk.moment(), *at);
    }
    let answer = does(&mut desk, Intent::Previous(Landmark::Election));
    assert_eq!(answer, Answer::Said("There is no election before this moment.".into()));

    does(&mut desk, Intent::GoTo(0));
    let is_commit = |event: &Event| matches!(event.fact, Fact::OffsetCommitted { .. });
    for at in &moments(desk.session().plan(), 5 * SECOND, is_commit)[..5] {
        does(&mut desk, Intent::Next(Landmark::Commit));
        assert_eq!(desk.moment(), *at);
    }
    assert_as_if_straight(&desk);
}

#[test]
fn a_rebalance_and_a_loss_are_found() {
    let cut = "@5=cut:b1:b2,b3;@7=crash:b1";
    let mut desk = open(&format!("v1;scenario=empty-cluster;rate=50;acks=1;@4=stop:c1;{cut}"));
    does(&mut desk, Intent::GoTo(3 * SECOND));
    does(&mut desk, Intent::Next(Landmark::Rebalance));
    assert!((4 * SECOND..5 * SECOND).contains(&desk.moment()), "{}", desk.moment());
    does(&mut desk, Intent::Next(Landmark::Loss));
    assert!(desk.session().focus().ledger().lost > 0);
    does(&mut desk, Intent::StepBack);
    assert_eq!(desk.session().focus().ledger().lost, 0);
}

#[test]
fn the_run_stops_at_the_first_event_that_makes_a_condition_true() {
    let mut desk = open(BUSY);
    let until = |desk: &mut Desk, text: &str| does(desk, Intent::RunUntil(text.to_owned()));
    assert_eq!(until(&mut desk, "sent >= 777"), Answer::Done);
    assert_eq!(desk.session().focus().writes().sent, 777);
    assert_as_if_straight(&desk);
    let said = "“sent > 5” is true already. The value is 777.";
    assert_eq!(until(&mut desk, "sent > 5"), Answer::Said(said.into()));
    assert!(matches!(until(&mut desk, "sent"), Answer::Refused(_)));

    let from = desk.moment();
    desk.execute(Intent::RunUntil("lost > 0".into()));
    desk.frame(0, || false);
    assert_eq!(desk.sought(), Some("lost > 0"));
    does(&mut desk, Intent::StopSeeking);
    assert!(desk.sought().is_none() && (from..from + SECOND).contains(&desk.moment()));
}

#[test]
fn an_action_in_the_past_starts_a_branch_and_the_old_future_can_be_reached() {
    let mut desk = open("v1;scenario=empty-cluster;rate=400;@50=rate:10");
    act(&mut desk, 10 * SECOND, "crash:b1");
    does(&mut desk, Intent::GoTo(30 * SECOND));
    assert_eq!(desk.lanes(), []);
    let old = state(desk.session());
    let marks = desk.history(Side::Left).unwrap().marks().to_vec();
    rest(&mut desk);
    does(&mut desk, Intent::GoTo(8 * SECOND));
    assert_eq!(desk.history(Side::Left).unwrap().marks(), marks, "the future stays");

    act(&mut desk, 8 * SECOND, "crash:b2");
    let times: Vec<Micros> = desk.session().plan().actions.iter().map(|a| a.at_us / SECOND).collect();
    assert_eq!(times, [8, 50], "what the link has planned stays");
    let [lane] = &desk.lanes()[..] else { panic!() };
    assert_eq!((lane.from_us, lane.until_us), (8 * SECOND, 30 * SECOND));
    assert_eq!(lane.words, "with “crash broker 1”");
    assert!(lane.marks.iter().any(|mark| mark.label == "you crash broker 1"));
    does(&mut desk, Intent::GoTo(25 * SECOND));
    assert_as_if_straight(&desk);
    let new = state(desk.session());

    does(&mut desk, Intent::Return(0));
    assert_eq!(state(desk.session()), old);
    assert_eq!(desk.lanes()[0].words, "with “crash broker 2”");
    does(&mut desk, Intent::Return(0));
    assert_eq!((state(desk.session()), desk.lanes().len()), (new, 1));
}

#[test]
fn each_kind_of_change_can_be_undone_and_redone() {
    let mut desk = open("v1;scenario=empty-cluster;rate=100");
    does(&mut desk, Intent::GoTo(4 * SECOND));
    let all = |desk: &Desk| (desk.plans(), desk.sessions().map(state));
    let mut versions = vec![all(&desk)];
    for intent in [
        Intent::Act(parse_action("crash:b1").unwrap()),
        Intent::Set("rate", "10".into()),
        Intent::Set("partitions", "5".into()),
        Intent::Set("seed", "77".into()),
        Intent::Compare(None),
        Intent::Set("acks", "1".into()),
        Intent::Keep(Side::Right),
        Intent::AddTopic,
        Intent::RemoveTopic,
        Intent::Forget,
    ] {
        does(&mut desk, intent);
        assert!(versions.last() != Some(&all(&desk)));
        versions.push(all(&desk));
    }
    assert!(matches!(
        does(&mut desk, Intent::Set("rate", "x".into())),
        Answer::Refused(_)
    ));
    assert_eq!(desk.next_change(Way::Undo), Some("Reset all"));
    for expected in versions.iter().rev().skip(1) {
        does(&mut desk, Intent::Revert(Way::Undo));
        assert!(all(&desk) == *expected, "{:?}", desk.next_change(Way::Redo));
    }
    let answer = does(&mut desk, Intent::Revert(Way::Undo));
    assert_eq!(answer, Answer::Said("There is nothing to undo.".into()));
    for expected in &versions[1..] {
        does(&mut desk, Intent::Revert(Way::Redo));
        assert!(all(&desk) == *expected, "{:?}", desk.next_change(Way::Undo));
    }
    does(&mut desk, Intent::Revert(Way::Undo));
    act(&mut desk, 5 * SECOND, "crash:b2");
    assert_eq!(desk.next_change(Way::Redo), None);
}

#[test]
fn a_branch_starts_on_either_side_and_after_another_topic_was_shown() {
    let mut desk = open("v1;scenario=empty-cluster;rate=20;more.topics=payments");
    does(&mut desk, Intent::Compare(None));
    does(&mut desk, Intent::GoTo(9 * SECOND));
    does(&mut desk, Intent::GoTo(4 * SECOND));
    let topic = Some("payments".to_owned());
    does(&mut desk, Intent::Show(Selection { topic, group: None }));
    does(&mut desk, Intent::Set("rate", "5".into()));
    let [lane] = &desk.lanes()[..] else { panic!() };
    assert_eq!((lane.from_us, lane.until_us), (4 * SECOND, 9 * SECOND));
}

#[test]
fn in_a_lesson_the_text_follows_the_timeline_and_an_answer_can_be_taken_back() {
    let mut desk = open("v1;scenario=broker-dies");
    desk.set_lesson(true);
    does(&mut desk, Intent::Scrub(0.5));
    assert!(desk.is_asking(), "the question stops the way");
    assert_eq!((desk.step_number(), desk.moment()), (1, 6_250_000));

    does(&mut desk, Intent::Answer(Given::Choice(0)));
    does(&mut desk, Intent::Scrub(0.25));
    let figure = desk.figure().map(|(_, value)| value);
    assert!(figure.is_some() && desk.moment() == 10 * SECOND);
    does(&mut desk, Intent::Scrub(0.5));
    assert_eq!((desk.step_number(), desk.moment()), (2, 20 * SECOND));
    does(&mut desk, Intent::Scrub(0.25));
    assert_eq!(desk.figure().map(|(_, value)| value), figure);

    does(&mut desk, Intent::Revert(Way::Undo));
    assert!(desk.is_asking() && desk.moment() == 6_250_000);
    let marks = desk.history(Side::Left).unwrap().marks();
    assert!(marks.iter().all(|mark| mark.at_us <= desk.moment()));
}

#[test]
fn a_guess_gets_its_verdict_when_the_clip_is_skipped() {
    let mut desk = open("v1;scenario=poison-record");
    desk.set_lesson(true);
    let steps = &desk.session().scenario().clone().steps;
    let has_a_gap = |two: &[Step]| two[0].ask.is_some() && two[0].until_us() < two[1].at_us;
    let step = steps.windows(2).position(has_a_gap).unwrap();
    does(&mut desk, Intent::GoToStep(step));
    does(&mut desk, Intent::Answer(Given::Choice(0)));
    does(&mut desk, Intent::GoToMark(steps[step + 1].at_us - 1));
    assert!(matches!(
        desk.guess().unwrap().solution,
        Some(Solution::Choice(_) | Solution::Number(_))
    ));
}
