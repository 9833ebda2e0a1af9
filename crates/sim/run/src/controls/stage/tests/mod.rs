//! Plays the stage through its controls.

mod fixes;

use super::*;
use crate::Run;
use crate::controls::intent::{Intent, UndoDirection};
use crate::controls::preset::Preset;
use crate::derived::milestone::{About, Milestone, MilestoneStep};
use crate::plan::free_mode::FREE_MODE;
use crate::plan::link::{Link, LinkedPage};
use crate::playback::{IntentOutcome, Playback};
use partitura_engine::base::SECOND;
use partitura_engine::observe::Metric;
use partitura_engine::setup::Setting;

struct Stage {
    playback: Playback,
    wall_us: u64,
}

impl Stage {
    fn open(fragment: &str) -> Self {
        let (link, problems) = Link::parse(fragment);
        assert_eq!(problems, []);
        let mut playback =
            Playback::at(Run::open(link.plan(link.lesson())).unwrap(), None, link.at_us).without_scouts();
        playback.open_free_mode(&link, true);
        playback.open_stage(link.stage.unwrap_or_default());
        let mut stage = Self { playback, wall_us: 0 };
        stage.frame();
        stage
    }

    fn frame(&mut self) {
        self.wall_us += 50_000;
        self.playback.frame(self.wall_us, || true);
    }

    fn play(&mut self, seconds: u64) {
        let end_us = self.playback.moment() + seconds * SECOND;
        while self.playback.run().now() < end_us {
            assert!(self.playback.is_playing());
            self.frame();
        }
    }

    fn adjust(&mut self, change: StageChange) {
        let name = format!("{change:?}");
        let outcome = self.playback.execute(Intent::Adjust(change)).outcome;
        assert!(!matches!(outcome, IntentOutcome::Refused(_)), "{name}: {outcome:?}");
        self.frame();
    }

    fn set(&mut self, setting: &'static Setting, value: &str) {
        self.adjust(StageChange::Set(setting, value.to_owned()));
    }

    fn load(&self) -> KeyLoad {
        KeyLoad::new(self.playback.run().focus()).unwrap()
    }

    fn rates(&self) -> Vec<(String, u32)> {
        self.load().named.into_iter().map(|key| (key.name, key.rate)).collect()
    }

    fn metric(&self, metric: &Metric, key: Option<&str>) -> u64 {
        metric.read(self.playback.run().focus(), None, key)
    }

    /// Presses *Next* or *Back*, and returns the milestone at which the stage stops.
    fn step(&mut self, intent: Intent) -> Option<Milestone> {
        if self.playback.execute(intent).outcome != IntentOutcome::Done {
            return None;
        }
        while self.playback.is_playing() || self.playback.seek().is_some() {
            self.frame();
        }
        self.playback
            .shown_milestone(self.playback.run())
            .or_else(|| self.playback.newest_milestone())
    }

    /// Presses until a gesture or its result, and returns the steps on the way.
    fn steps(&mut self, intent: &Intent) -> String {
        let milestones = std::iter::from_fn(|| self.step(intent.clone()));
        let between = milestones.take_while(|one| !matches!(one.about, About::Gesture { .. } | About::Result(_)));
        Vec::from_iter(between.filter_map(|one| Some(format!("{:?}", one.step()?)))).join(" ")
    }

    fn link(&self) -> String {
        LinkedPage::default().link(&self.playback).to_fragment().unwrap()
    }
}

fn named(rates: &[(&str, u32)]) -> Vec<(String, u32)> {
    rates.iter().map(|(name, rate)| ((*name).to_owned(), *rate)).collect()
}

#[test]
fn a_name_that_cannot_work_is_refused_where_it_is_typed() {
    let mut stage = Stage::open(FREE_MODE);
    stage.adjust(StageChange::AddKey("cup#2".to_owned()));
    let topic = |length| "t".repeat(length);
    let keys = ["book#1", "book|country-0", "cup", &"k".repeat(238)].map(|name| StageChange::AddKey(name.to_owned()));
    for change in keys.into_iter().chain([StageChange::Set(Setting::TOPIC, topic(242))]) {
        assert!(!change.is_possible(stage.playback.run()), "{change:?}");
    }
    let outcome = stage.playback.execute(Intent::Set(Setting::TOPIC, topic(242))).outcome;
    assert!(matches!(outcome, IntentOutcome::Refused(_)), "{outcome:?}");

    stage.adjust(StageChange::Set(Setting::TOPIC, topic(241)));
    stage.adjust(StageChange::Key(0, KeyChange::Rename("k".repeat(237))));
    for change in [
        KeyChange::Salts(8),
        KeyChange::Compound(true),
        KeyChange::Throttle(true),
    ] {
        stage.adjust(StageChange::Key(0, change));
    }
}

#[test]
fn each_key_is_sent_at_its_own_rate() {
    let mut stage = Stage::open(FREE_MODE);
    stage.adjust(StageChange::Key(1, KeyChange::Rename(" a, b=c:1 ".to_owned())));
    stage.adjust(StageChange::Key(1, KeyChange::Rate(30)));
    stage.adjust(StageChange::Key(0, KeyChange::Remove));
    stage.adjust(StageChange::TailRate(7));
    stage.adjust(StageChange::AddKey("puma".to_owned()));
    assert_eq!(
        stage.rates(),
        named(&[("a, b=c:1", 30), ("pen", 3), ("mug", 3), ("puma", 3)])
    );
    assert_eq!(stage.load().tail_rate, 7);

    let before = stage.metric(Metric::SENT, Some("a, b=c:1"));
    stage.play(20);
    let sent = stage.metric(Metric::SENT, Some("a, b=c:1")) - before;
    assert!(sent.abs_diff(600) < 60, "{sent}");
}

#[test]
fn a_name_that_cannot_be_a_key_is_refused_and_changes_nothing() {
    let mut stage = Stage::open(FREE_MODE);
    for name in ["", "  ", "lamp", "tail-1", "a\nb", &"x".repeat(300)] {
        let outcome = stage
            .playback
            .execute(Intent::Adjust(StageChange::AddKey(name.to_owned())))
            .outcome;
        assert!(matches!(outcome, IntentOutcome::Refused(_)), "{name}");
        assert_eq!(stage.playback.run().plan().changes(), 0);
    }
}

#[test]
fn a_stream_that_stops_starts_again_with_its_rates() {
    let mut stage = Stage::open(FREE_MODE);
    stage.adjust(StageChange::Key(2, KeyChange::Rate(9)));
    stage.adjust(StageChange::TailRate(5));
    let load = stage.load();
    stage.adjust(StageChange::Stream(false));
    assert!(stage.rates().iter().all(|(_, rate)| *rate == 0));
    stage.adjust(StageChange::Stream(true));
    assert_eq!(stage.load(), load);

    stage.adjust(StageChange::Stream(false));
    stage.adjust(StageChange::Key(2, KeyChange::Rename("puma".to_owned())));
    stage.adjust(StageChange::Key(0, KeyChange::Remove));
    assert_eq!(stage.playback.run().focus().rate(), 0);
    stage.adjust(StageChange::Stream(true));
    assert_eq!(stage.rates(), named(&[("lamp", 3), ("puma", 9), ("mug", 3)]));
}

#[test]
fn a_new_name_keeps_rates_that_are_too_small_to_show() {
    let mut stage = Stage::open("v1;scenario=stage-failover");
    stage.adjust(StageChange::Key(0, KeyChange::Rename("puma".to_owned())));
    assert_eq!((&*stage.rates()[0].0, stage.playback.run().focus().rate()), ("puma", 1));
}

#[test]
fn each_key_has_its_own_rule_and_limit_and_a_link_keeps_them() {
    let mut stage = Stage::open(FREE_MODE);
    stage.adjust(StageChange::Key(0, KeyChange::Salts(8)));
    stage.adjust(StageChange::Key(1, KeyChange::Compound(true)));
    stage.adjust(StageChange::Key(2, KeyChange::Throttle(true)));
    stage.adjust(StageChange::Key(0, KeyChange::Rename("a,b".to_owned())));
    stage.playback.execute(Intent::OpenTab(StageTab::Retries));
    stage.playback.execute(Intent::CompareFixes(true));
    stage.play(15);
    stage.playback.execute(Intent::TogglePlay);
    let partitions = ["a,b", "lamp", "pen"].map(|key| stage.metric(Metric::PARTITIONS_OF_KEY, Some(key)) > 1);
    assert_eq!(
        (partitions, stage.load().named[2].limit),
        ([true, true, false], Some(10))
    );

    let reopened = Stage::open(&stage.link());
    assert_eq!((reopened.load(), reopened.link()), (stage.load(), stage.link()));
    assert!(stage.link().contains(";tab=retries;fixes=4."), "{}", stage.link());
    let digest = |stage: &Stage| stage.playback.run().world().trace().digest();
    assert_eq!(digest(&reopened), digest(&stage));
}

#[test]
fn a_drag_is_one_step_of_undo() {
    let mut stage = Stage::open(FREE_MODE);
    for rate in [8, 15, 24] {
        stage.adjust(StageChange::Key(0, KeyChange::Rate(rate)));
        stage.play(1);
    }
    stage.play(2);
    stage.adjust(StageChange::Key(0, KeyChange::Rate(30)));
    for rate in [24, 3] {
        stage.playback.execute(Intent::Revert(UndoDirection::Undo));
        stage.frame();
        assert_eq!(stage.rates()[0].1, rate);
    }
}

#[test]
fn five_minutes_with_a_change_every_four_seconds_fit_in_a_link() {
    let mut stage = Stage::open(FREE_MODE);
    for round in 0..25 {
        let key = round as usize % 4;
        for rate in [4, 7, 2] {
            stage.adjust(StageChange::Key(key, KeyChange::Rate(rate + round % 5)));
        }
        stage.play(4);
        stage.adjust(StageChange::Key(key, KeyChange::Salts(2 + round % 7)));
        stage.play(4);
        stage.adjust(StageChange::Send(RecordKind::Good));
        stage.play(4);
    }
    stage.playback.execute(Intent::TogglePlay);

    let reopened = Stage::open(&stage.link());
    let digest = |stage: &Stage| stage.playback.run().world().trace().digest();
    assert_eq!(digest(&reopened), digest(&stage));
}

#[test]
fn fewer_partitions_or_another_name_start_a_new_run_with_the_same_rates_and_undo_brings_the_old_one_back() {
    let mut stage = Stage::open(FREE_MODE);
    stage.adjust(StageChange::Key(0, KeyChange::Rate(20)));
    stage.set(Setting::PARTITIONS, "6");
    stage.play(3);
    assert_eq!(stage.playback.run().focus().view().routing.partitions, 6);
    let (load, old) = (stage.load(), stage.playback.run().plan().clone());

    stage.set(Setting::PARTITIONS, "5");
    stage.set(Setting::TOPIC, "clicks");
    let focus = stage.playback.run().focus();
    assert_eq!(
        (&*focus.topic().name, focus.partition_count(), stage.load()),
        ("clicks", 5, load)
    );
    assert!(stage.playback.run().plan().actions.is_empty());
    for _ in 0..2 {
        stage.playback.execute(Intent::Revert(UndoDirection::Undo));
    }
    assert_eq!(*stage.playback.run().plan(), old);
}

#[test]
fn a_new_run_fits_in_a_link_if_its_policy_has_no_use_for_the_backoff() {
    let mut stage = Stage::open(FREE_MODE);
    stage.set(Setting::RETRY_DELAYS_MS, "1000,2000");
    stage.set(Setting::FAILURE_POLICY, "skip");
    stage.set(Setting::TOPIC, "clicks");
    assert_eq!(Stage::open(&stage.link()).link(), stage.link());
}

#[test]
fn a_link_keeps_the_rates_beside_a_setting_that_is_left_out() {
    let rates = "keys=weights;own.keys=a,b;own.weights=3,1";
    let (link, problems) = Link::parse(&format!("{FREE_MODE};{rates};failure.policy=skip;retry.delays.ms=7"));
    assert_eq!((link.settings.len(), problems.len()), (4, 1));
}

#[test]
fn start_again_keeps_only_the_names() {
    let mut stage = Stage::open(FREE_MODE);
    stage.set(Setting::TOPIC, "clicks");
    stage.adjust(StageChange::Key(0, KeyChange::Rename("puma".to_owned())));
    stage.adjust(StageChange::Key(0, KeyChange::Rate(30)));
    stage.adjust(StageChange::StartAgain);
    assert_eq!(
        stage.rates(),
        named(&[("puma", 3), ("lamp", 3), ("pen", 3), ("mug", 3)])
    );
    assert_eq!(stage.playback.run().focus().topic().name, "clicks");
}

#[test]
fn next_and_back_step_through_a_failover() {
    let mut stage = Stage::open("v1;scenario=stage-failover;tab=failover");
    stage.playback.execute(Intent::Try(Preset::CrashLeader));
    assert_eq!(
        stage.steps(&Intent::NextStep),
        "SessionExpired IsrShrunk LeaderElected ProducerRerouted BufferSent"
    );
    for step in [
        MilestoneStep::BufferSent,
        MilestoneStep::ProducerRerouted,
        MilestoneStep::LeaderElected,
    ] {
        assert_eq!(stage.step(Intent::PreviousStep).unwrap().step(), Some(step));
    }
    assert_eq!(stage.playback.run().hold().unwrap().step, MilestoneStep::LeaderElected);
    assert_eq!(stage.steps(&Intent::PreviousStep), "IsrShrunk SessionExpired");
    assert_eq!(stage.playback.run().now(), stage.playback.run().plan().actions[0].at_us);
}

#[test]
fn a_record_that_fails_twice_succeeds_in_its_third_attempt() {
    for (policy, steps) in [
        ("stop", "Stored Failed Failed Processed"),
        ("retry-topics", "Stored Failed Forwarded Failed Forwarded Processed"),
        ("skip", "Stored Failed"),
    ] {
        let mut stage = Stage::open(&format!("{FREE_MODE};tab=retries"));
        stage.set(Setting::FAILURE_POLICY, policy);
        stage.play(5);
        stage.adjust(StageChange::Send(RecordKind::FailsTwice));
        assert_eq!(stage.steps(&Intent::NextStep), steps, "{policy}");
    }
}

#[test]
fn a_poison_pill_reaches_the_dlq_after_the_chosen_retries() {
    let mut stage = Stage::open(&format!("{FREE_MODE};tab=retries"));
    stage.set(Setting::FAILURE_POLICY, "retry-topics");
    stage.set(Setting::RETRY_DELAYS_MS, "3000,3000,3000");
    stage.play(5);
    stage.adjust(StageChange::Send(RecordKind::PoisonPill));
    assert_eq!(
        stage.steps(&Intent::NextStep),
        format!("Stored{}", " Failed Forwarded".repeat(4))
    );
}

#[test]
fn the_timers_show_a_refusal_and_an_unclean_election_within_seconds() {
    let mut stage = Stage::open(FREE_MODE);
    for _ in 0..2 {
        stage.playback.execute(Intent::Try(Preset::CrashLeader));
        stage.play(5);
    }
    stage.play(7);
    assert!(stage.metric(Metric::REFUSED, None) > 0);

    let mut stage = Stage::open(FREE_MODE);
    stage.adjust(StageChange::Replicas(2));
    stage.set(Setting::MIN_INSYNC_REPLICAS, "1");
    stage.set(Setting::UNCLEAN_LEADER_ELECTION_ENABLE, "true");
    stage.play(2);
    let replicas = stage.playback.run().focus().view().partitions[0].replicas.clone();
    assert_eq!(replicas.len(), 2);
    use partitura_engine::command::ProcessFault::{Crash, Start};
    for (broker, fault) in [(replicas[1], Crash), (replicas[0], Crash), (replicas[1], Start)] {
        stage
            .playback
            .execute(Intent::Act(crate::controls::preset::fault(broker, fault)));
        stage.play(6);
    }
    assert_eq!(
        stage.playback.run().focus().view().partitions[0].leader,
        Some(replicas[1])
    );
    assert!(stage.metric(Metric::LOST, None) > 0);
}

#[test]
fn the_worst_moment_loses_records_only_with_acks_1_even_without_a_stream() {
    for has_stream in [true, false] {
        let lost = ["1", "all"].map(|acks| {
            let mut stage = Stage::open(FREE_MODE);
            stage.playback.execute(Intent::Adjust(StageChange::Stream(has_stream)));
            stage.set(Setting::ACKS, acks);
            stage.play(1);
            let leader = crate::controls::preset::first_leader(stage.playback.run().focus()).unwrap();
            stage.playback.execute(Intent::CrashAtWorstMoment(leader));
            stage.play(8);
            stage.metric(Metric::LOST, None) > 0
        });
        assert_eq!(lost, [true, false], "{has_stream}");
    }
}

#[test]
fn a_backoff_is_read_like_any_typed_number() {
    let mut stage = Stage::open(FREE_MODE);
    for (typed, count, is_exponential, ms) in [
        ("1,500 ms", 1, false, "1500"),
        ("2,5", 2, false, "2500,2500"),
        ("0.25 s", 3, true, "250,500,1000"),
        ("10", 4, true, "10000,20000,30000,30000"),
    ] {
        let backoff = typed.to_owned();
        stage.adjust(StageChange::Retries {
            count,
            backoff,
            is_exponential,
        });
        assert_eq!(stage.playback.run().value(Setting::RETRY_DELAYS_MS), ms);
    }
}

#[test]
fn what_waits_at_the_source_is_what_a_lifted_throttle_lets_through() {
    let mut stage = Stage::open(FREE_MODE);
    stage.adjust(StageChange::Key(0, KeyChange::Rate(30)));
    stage.adjust(StageChange::Key(0, KeyChange::Throttle(true)));
    stage.play(10);
    stage.adjust(StageChange::Stream(false));
    let (waiting, sent) = (stage.metric(Metric::BACKLOG, None), stage.metric(Metric::SENT, None));
    assert!(waiting.abs_diff(200) < 40, "{waiting}");

    stage.adjust(StageChange::Key(0, KeyChange::Throttle(false)));
    stage.play(2);
    assert_eq!(stage.metric(Metric::BACKLOG, None), 0);
    assert_eq!(stage.metric(Metric::SENT, None), sent + waiting);
}

#[test]
fn fetched_records_wait_and_are_processed_after_the_log_has_removed_them() {
    let slow = "partitions=1;consumers=1;rate=200;processing.ms=50;segment.ms=1000;log.initial.task.delay.ms=7000";
    for removal in [
        "cleanup.policy=compact;log.cleaner.backoff.ms=7000",
        "retention.ms=3000;log.retention.check.interval.ms=1000",
    ] {
        // The consumer starts late, so that its first fetch gets all records.
        let link = format!("v1;scenario=empty-cluster;{slow};{removal};start.consumers.ms=4500;@4=rate:1");
        let (link, problems) = Link::parse(&link);
        assert_eq!(problems, []);
        let mut run = Run::open(link.plan(link.lesson())).unwrap();
        let mut progress_at = |seconds| {
            run.advance_to(seconds * SECOND, || true);
            run.focus().progress().remove(0)
        };
        let (earlier, later) = (progress_at(15), progress_at(20));
        assert!(earlier.waiting > 100, "{removal}: {earlier:?}");
        assert!(
            (earlier.waiting - later.waiting).abs_diff(100) < 10,
            "{removal}: {later:?}"
        );
        assert!(
            !later.rates.is_stalled && later.rates.out_per_s > 15.0,
            "{removal}: {later:?}"
        );
    }
}

#[test]
fn a_link_opens_with_its_busiest_key_chosen() {
    let mut stage = Stage::open(FREE_MODE);
    assert_eq!(stage.playback.stage_key(), 0);
    stage.adjust(StageChange::Key(2, KeyChange::Rate(30)));
    stage.play(1);
    assert_eq!(Stage::open(&stage.link()).playback.stage_key(), 2);
}
