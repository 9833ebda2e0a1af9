//! Plays the stage as a lecturer with a remote control does: a gesture, and then only *Next*.

use super::*;
use crate::playing::go_to;
use crate::stage::{counters, suggestion};
use partitura_engine::base::{BrokerId, SECOND};
use partitura_engine::observe::Metric;
use partitura_engine::setup::{Setting, parse_action};
use partitura_run::Side;
use partitura_run::controls::intent::Intent::{self, Adjust, Try};
use partitura_run::controls::preset::Preset;
use partitura_run::controls::stage::{CommitTime, KeyChange, RecordKind, ServiceState, StageChange, StageTab};
use partitura_run::plan::stored_tabs::StoredTabs;
use partitura_run::playback::IntentOutcome;

const MAX_PRESSES: usize = 10;

struct Remote(Playback);

impl Remote {
    fn on(tab: StageTab) -> Self {
        let mut remote = Self(Playback::of_tab(tab, StoredTabs::default(), true).without_scouts());
        remote.wait(12);
        remote
    }

    fn wait(&mut self, seconds: u64) {
        let at_us = self.0.moment() + seconds * SECOND;
        go_to(&mut self.0, at_us);
    }

    fn headline(&self) -> String {
        let symptoms = Symptoms::from_run(self.0.run());
        StatusLine::from_playback(&self.0, Side::Left, &symptoms).unwrap().text
    }

    fn next(&mut self) {
        assert_eq!(self.0.execute(Intent::NextStep).outcome, IntentOutcome::Done);
        let mut frames = (1..).map(|frame| frame * SECOND / 10);
        while self.0.is_playing() {
            self.0.frame(frames.next().unwrap(), || true);
        }
    }

    /// Makes a gesture, and presses *Next* until its result. Returns all headlines.
    fn story(&mut self, intent: Intent) -> Vec<String> {
        let outcome = self.0.execute(intent).outcome;
        assert_eq!(outcome, IntentOutcome::Done);
        let mut story = vec![self.headline()];
        let is_result = |playback: &Playback| matches!(playback.newest_milestone().unwrap().about, About::Result(_));
        while !is_result(&self.0) {
            assert!(story.len() <= MAX_PRESSES, "{story:#?}");
            self.next();
            story.push(self.headline());
        }
        story
    }

    fn result(&mut self, intent: Intent) -> String {
        let result = self.story(intent).pop().unwrap();
        self.wait(1);
        result
    }

    fn count(&self, id: &str) -> u64 {
        let all = counters(self.0.run(), self.0.stage_tab());
        all.iter().find(|counter| counter.id == id).unwrap().value
    }

    fn do_suggested(&mut self) -> String {
        self.result(suggestion(&self.0).unwrap().1)
    }
}

fn set(setting: &'static Setting, value: &str) -> Intent {
    Adjust(StageChange::Set(setting, value.to_owned()))
}

fn act(text: &str) -> Intent {
    Intent::Act(parse_action(text).unwrap())
}

fn key(index: usize, change: KeyChange) -> Intent {
    Adjust(StageChange::Key(index, change))
}

fn send(kind: RecordKind) -> Intent {
    Adjust(StageChange::Send(kind))
}

#[test]
fn the_worst_moment_loses_acknowledged_records_only_with_acks_1() {
    let crash = || Intent::CrashAtWorstMoment(BrokerId(3));
    let mut remote = Remote::on(StageTab::Failover);
    assert_eq!(
        remote.result(crash()),
        "Broker 1 now leads P0, with 2 of 3 replicas in sync. Nothing is lost"
    );

    let mut remote = Remote::on(StageTab::Failover);
    remote.result(set(Setting::ACKS, "1"));
    assert_eq!(
        remote.story(crash()),
        [
            "Broker 3 is cut off from the others, and is about to crash",
            "“last write”: P0 stores the record",
            "You crashed broker 3",
            "The session of broker 3 runs out (3 s here, 9 s by default)",
            "Broker 3 leaves the ISR",
            "The controller elects broker 1",
            "2 records are in no leader's log: acknowledged, and lost",
            "The producer turns to broker 1",
            "The producer sends what it has buffered",
            "Broker 1 leads P0, but does not have 2 records: acknowledged, and lost",
        ]
    );
    assert_eq!(remote.count("lost"), 2);
    assert!(
        remote
            .do_suggested()
            .ends_with("3 of 3 replicas in sync. This time nothing is lost")
    );
}

#[test]
fn with_acks_0_nothing_is_acknowledged() {
    let mut remote = Remote::on(StageTab::Failover);
    remote.result(set(Setting::ACKS, "0"));
    let acknowledged = remote.count("acknowledged");
    let story = remote.story(Intent::CrashAtWorstMoment(BrokerId(3)));
    assert!(story.last().unwrap().ends_with("sent, and lost"), "{story:#?}");
    assert!(!story.concat().contains("acknowledged"), "{story:#?}");
    assert_eq!(remote.count("acknowledged"), acknowledged);
}

#[test]
fn below_the_minimum_consumers_get_nothing_new_and_only_acks_all_is_refused() {
    let stuck = "P0 has 1 in sync and needs 2, so consumers get nothing new";
    let mut remote = Remote::on(StageTab::Failover);
    remote.result(Try(Preset::CrashLeader));
    assert_eq!(
        remote.result(Try(Preset::CrashLeader)),
        format!("{stuck}. Writes are refused")
    );
    assert!(remote.count("refused") > 0);

    let mut remote = Remote::on(StageTab::Failover);
    remote.result(set(Setting::ACKS, "1"));
    remote.result(Try(Preset::CrashLeader));
    assert_eq!(remote.result(Try(Preset::CrashLeader)), stuck);
}

#[test]
fn an_unclean_election_says_what_it_has_lost() {
    let mut remote = Remote::on(StageTab::Failover);
    remote.result(set(Setting::MIN_INSYNC_REPLICAS, "1"));
    remote.result(set(Setting::UNCLEAN_LEADER_ELECTION_ENABLE, "true"));
    remote.result(act("crash:b1"));
    remote.result(act("crash:b2"));
    assert!(remote.result(act("crash:b3")).starts_with("P0 has no leader"));
    let story = remote.story(act("start:b1"));
    assert_eq!(
        story[1],
        "The controller elects broker 1 for P0, although it is not in sync: an unclean election"
    );
    let lost = remote.count("lost");
    let result = format!("Broker 1 leads P0, but does not have {lost} records: acknowledged, and lost");
    assert_eq!(story.last(), Some(&result));
}

#[test]
fn a_crash_loses_or_repeats_records_as_the_commit_decides() {
    for (time, harm, counts) in [
        (
            Some(CommitTime::Before),
            "The record book at offset 11 is never processed",
            [0, 1],
        ),
        (
            Some(CommitTime::After),
            "The record book at offset 11 is processed twice",
            [1, 0],
        ),
        (None, "4 records are processed twice", [4, 0]),
    ] {
        let mut remote = Remote::on(StageTab::Consumers);
        match time {
            Some(time) => _ = remote.result(Adjust(StageChange::Commit(time))),
            None => assert_eq!(CommitTime::of(remote.0.run().focus()), Some(CommitTime::Timer)),
        }
        let story = remote.story(Intent::CrashConsumer(2));
        assert!(
            story[0].starts_with("Consumer 2 will crash at the worst moment"),
            "{story:#?}"
        );
        assert_eq!(*story.last().unwrap(), format!("Consumer 1 has taken over P2. {harm}"));
        assert_eq!(["twice", "never"].map(|id| remote.count(id)), counts);
    }
}

#[test]
fn a_repeated_record_is_not_told_as_overtaken() {
    let mut remote = Remote::on(StageTab::Consumers);
    for _ in 0..5 {
        let story = remote.story(act("crash:c2"));
        assert!(!story.concat().contains("out of order"), "{story:#?}");
        remote.result(act("start:c2"));
        remote.wait(6);
    }
    assert!(Metric::OUT_OF_ORDER.read(remote.0.run().focus(), None, None) > 0);
}

#[test]
fn a_spare_consumer_does_not_help_and_crashes_at_once() {
    let mut remote = Remote::on(StageTab::Consumers);
    assert_eq!(
        remote.result(set(Setting::CONSUMERS, "4")),
        "It does not help, because a partition has one reader: 1 of 4 consumers is idle"
    );
    assert_eq!(remote.story(Intent::CrashConsumer(4))[0], "Consumer 4 crashes");
}

#[test]
fn a_second_press_does_not_crash_a_consumer_twice() {
    let mut remote = Remote::on(StageTab::Consumers);
    remote.0.execute(Intent::CrashConsumer(2));
    remote.result(Intent::CrashConsumer(2));
    assert_eq!(remote.0.run().plan().actions.len(), 1);
}

#[test]
fn a_crash_is_announced_only_from_its_press_on() {
    let mut remote = Remote::on(StageTab::Consumers);
    let (before, at_us) = (remote.headline(), remote.0.moment() - SECOND);
    remote.result(Intent::CrashConsumer(2));
    go_to(&mut remote.0, at_us);
    assert_eq!(remote.headline(), before);
}

#[test]
fn a_redeployment_says_that_it_starts_a_crashed_consumer() {
    let mut remote = Remote::on(StageTab::Consumers);
    remote.do_suggested();
    assert_eq!(
        remote.story(Adjust(StageChange::Commit(CommitTime::After)))[0],
        "The consumers now commit after each record. The redeployment starts consumer 2, too"
    );
}

#[test]
fn a_cooperative_rebalance_stops_only_what_moves() {
    let rebalance = |remote: &mut Remote| remote.story(set(Setting::CONSUMERS, "3")).swap_remove(1);
    let mut remote = Remote::on(StageTab::Consumers);
    assert!(rebalance(&mut remote).starts_with("The rebalance has stopped 3 of 3 partitions"));
    let mut remote = Remote::on(StageTab::Consumers);
    remote.result(Adjust(StageChange::Cooperative(true)));
    assert!(rebalance(&mut remote).starts_with("The rebalance has stopped 1 of 3 partitions"));
}

#[test]
fn a_replay_and_a_second_group_do_no_harm() {
    let mut remote = Remote::on(StageTab::Consumers);
    remote.wait(30);
    let story = remote.story(Intent::Replay);
    let replayed = remote.count("replayed");
    let result = format!("The replay has repeated {replayed} records, because the log keeps what was read");
    assert_eq!((story.len(), story.last()), (3, Some(&result)), "{story:#?}");
    assert!((11..=30).contains(&replayed), "{replayed}");

    let result = remote.result(Adjust(StageChange::SecondGroup(true)));
    assert!(result.starts_with("The group audit has caught up"), "{result}");
    assert_eq!(["twice", "never"].map(|id| remote.count(id)), [0, 0]);
}

#[test]
fn a_crash_during_a_replay_counts_as_harm() {
    let counts = |crashes: bool| {
        let mut remote = Remote::on(StageTab::Consumers);
        remote.wait(30);
        remote.0.execute(Intent::Replay);
        remote.wait(3);
        if crashes {
            remote.0.execute(act("crash-after:c1:process"));
        }
        remote.wait(40);
        ["replayed", "twice"].map(|id| remote.count(id))
    };
    let [replayed, _] = counts(false);
    let [replayed_with_crash, twice] = counts(true);
    assert_eq!(replayed_with_crash, replayed);
    assert!(twice > 0);
}

#[test]
fn a_consumer_that_hangs_loses_its_partitions() {
    let story = Remote::on(StageTab::Consumers).story(act("stall:c2"));
    assert_eq!(
        story[1],
        "Consumer 2 has not polled in time, and leaves its group (6 s here, 5 min by default)"
    );
    assert!(
        story.last().unwrap().starts_with("Consumer 1 has taken over P2"),
        "{story:#?}"
    );
}

#[test]
fn a_record_that_fails_twice_ends_as_its_policy_decides() {
    for (policy, end) in [
        ("stop", "succeeds in its 3rd attempt"),
        ("in-place", "succeeds in its 3rd attempt"),
        (
            "retry-topics",
            "succeeds in its 3rd attempt, but after later records: out of order",
        ),
        ("skip", "has failed and is skipped: no one will process it"),
    ] {
        let mut remote = Remote::on(StageTab::Retries);
        remote.0.execute(set(Setting::FAILURE_POLICY, policy));
        remote.wait(5);
        assert_eq!(
            remote.result(send(RecordKind::FailsTwice)),
            format!("“fails twice” {end}")
        );
        assert_eq!(remote.count("skipped"), u64::from(policy == "skip"));
    }
}

#[test]
fn the_suggestions_lead_a_poison_pill_to_the_dlq_and_back() {
    let mut remote = Remote::on(StageTab::Retries);
    for end in [
        "“poison pill” blocks P0, because it is retried without end",
        "P0 is read again. “poison pill” is in the DLQ, after the last attempt",
        "The bug is fixed, but 1 dead letter still waits for a redrive",
        "“poison pill” is processed",
    ] {
        let result = remote.do_suggested();
        assert!(result.ends_with(end), "{result}");
    }
}

#[test]
fn an_outage_of_the_service_fills_the_dlq() {
    let mut remote = Remote::on(StageTab::Retries);
    remote.result(set(Setting::FAILURE_POLICY, "retry-topics"));
    let result = remote.result(Adjust(StageChange::Service(ServiceState::Down)));
    assert!(
        result.ends_with("attempts failed since then. Records go to the DLQ"),
        "{result}"
    );
}

#[test]
fn a_refused_change_is_offered_in_a_new_run() {
    let mut remote = Remote::on(StageTab::Retries);
    remote.do_suggested();
    remote.do_suggested();
    let refusal = remote.result(set(Setting::FAILURE_POLICY, "skip"));
    assert!(
        refusal.starts_with("That needs a new run: records still wait"),
        "{refusal}"
    );
    let (label, intent) = suggestion(&remote.0).unwrap();
    remote.0.execute(intent);
    assert_eq!(
        (&*label, &*remote.0.run().value(Setting::FAILURE_POLICY)),
        ("Do it in a new run", "skip")
    );
}

#[test]
fn a_remedy_without_its_trouble_says_what_to_do_first() {
    let mut remote = Remote::on(StageTab::Keys);
    let advice = "No plain key is hot. Make a key hot first.".to_owned();
    assert_eq!(
        remote.0.execute(Try(Preset::Salt)).outcome,
        IntentOutcome::Refused(advice)
    );
    assert_eq!(suggestion(&remote.0).unwrap().1, Try(Preset::HotKey));
}

#[test]
fn a_salt_spreads_a_hot_key_and_its_partial_counts_add_up() {
    let mut remote = Remote::on(StageTab::Keys);
    assert_eq!(
        remote.do_suggested(),
        "P2 falls behind, because it gets the hot key book"
    );
    let story = remote.story(Try(Preset::Salt));
    let [.., counts, result] = &story[..] else {
        panic!("{story:#?}")
    };
    assert!(counts.contains("partial counts of book add up to"), "{counts}");
    assert!(
        result.starts_with("The records of book now go to 3 partitions"),
        "{result}"
    );
}

#[test]
fn a_key_is_hot_whatever_its_share_and_two_are_both_named() {
    let mut remote = Remote::on(StageTab::Keys);
    remote.0.execute(Adjust(StageChange::TailRate(14)));
    assert_eq!(
        remote.result(key(0, KeyChange::Rate(20))),
        "P2 falls behind, because it gets the hot key book"
    );
    assert!(Preset::Salt.is_offered(remote.0.run()));
    assert_eq!(
        remote.result(key(2, KeyChange::Rate(19))),
        "P2 and P1 fall behind, because they get the hot keys book and pen"
    );
}

#[test]
fn more_partitions_are_compared_with_those_before_the_gesture() {
    let mut remote = Remote::on(StageTab::Keys);
    assert!(
        remote
            .result(set(Setting::PARTITIONS, "4"))
            .starts_with("From 3 to 4 partitions, 3 of 4 keys move")
    );
    assert!(
        remote
            .result(set(Setting::PARTITIONS, "8"))
            .starts_with("From 4 to 8 partitions, 1 of 4 keys moves")
    );
}

#[test]
fn each_change_of_the_keys_is_told_as_what_it_is() {
    let mut remote = Remote::on(StageTab::Keys);
    for (change, gesture, result) in [
        (
            StageChange::AddKey("nike-lebron".to_owned()),
            "is new",
            "The new key nike-lebron goes to P",
        ),
        (
            StageChange::Key(4, KeyChange::Rate(30)),
            "gets 30 records a second",
            "the hot key nike-lebron",
        ),
        (
            StageChange::Key(4, KeyChange::Salts(2)),
            "into 2",
            "It does not help, because all parts of nike-lebron",
        ),
        (
            StageChange::Key(0, KeyChange::Compound(true)),
            "gets a second part",
            "The records of book now go to",
        ),
        (
            StageChange::Key(4, KeyChange::Throttle(true)),
            "10 records of nike-lebron a second at most",
            "at most",
        ),
        (
            StageChange::Keyless(true),
            "records go to any partition",
            "Without a key",
        ),
        (StageChange::Keyless(false), "have their keys again", "their keys again"),
    ] {
        let story = remote.story(Adjust(change));
        assert!(
            story[0].ends_with(gesture) && story.last().unwrap().contains(result),
            "{story:#?}"
        );
    }
}

#[test]
fn a_gesture_is_the_headline_before_what_follows_it_at_once() {
    let mut remote = Remote::on(StageTab::Failover);
    let story = remote.story(Adjust(StageChange::Replicas(2)));
    assert_eq!(
        story[..2],
        ["Each partition gets 2 replicas", "Broker 2 leaves the ISR of P0"]
    );
}

#[test]
fn the_long_tail_and_the_end_of_a_throttled_key_are_told() {
    let mut remote = Remote::on(StageTab::Keys);
    assert_eq!(
        remote.story(Adjust(StageChange::TailRate(6)))[0],
        "The long tail gets 6 records a second"
    );
    for (index, end, fate) in [
        (0, KeyChange::Rename("puma".to_owned()), "book is now puma"),
        (1, KeyChange::Remove, "lamp is gone"),
    ] {
        remote.0.execute(key(index, KeyChange::Rate(30)));
        remote.result(key(index, KeyChange::Throttle(true)));
        remote.0.execute(key(index, end));
        assert_eq!(
            remote.headline(),
            format!("The key {fate}, so the producer sends all that it had held back")
        );
    }
}

#[test]
fn a_minimum_above_the_replicas_is_capped() {
    let mut remote = Remote::on(StageTab::Failover);
    remote.result(Adjust(StageChange::Replicas(2)));
    assert_eq!(
        remote.result(set(Setting::MIN_INSYNC_REPLICAS, "3")),
        "Kafka caps the minimum at the 2 replicas that P0 has. No harm so far"
    );
}

#[test]
fn a_gesture_during_a_pause_gets_its_sentence_at_once() {
    let mut remote = Remote::on(StageTab::Failover);
    remote.0.execute(Try(Preset::CrashLeader));
    while remote.headline() != "The controller elects broker 1" {
        remote.next();
    }
    remote.0.execute(act("crash:b1"));
    assert_eq!(
        (&*remote.headline(), remote.0.is_playing()),
        ("You crashed broker 1", true)
    );
}
