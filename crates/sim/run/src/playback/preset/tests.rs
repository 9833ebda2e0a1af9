//! The buttons and settings of the free mode add up to one run.

use super::*;
use crate::controls::intent::{Intent, UndoDirection};
use crate::derived::symptom::{SymptomKind, Symptoms};
use crate::plan::free_mode::LOADED_CLUSTER;
use crate::plan::link::Link;
use partitura_engine::observe::Metric;
use proptest::prelude::*;
use proptest::sample::select;

/// A page of the free mode, with its wall clock.
struct Page {
    playback: Playback,
    wall_us: u64,
}

impl Page {
    fn open(fragment: &str) -> Self {
        let (link, problems) = Link::parse(fragment);
        assert_eq!(problems, []);
        let mut playback = Playback::new(Run::open(link.plan(link.lesson())).unwrap()).without_scouts();
        playback.open_free_mode(&link, true);
        let mut page = Self { playback, wall_us: 0 };
        page.watch(5);
        page
    }

    fn watch(&mut self, tenths: u64) {
        for _ in 0..tenths {
            self.wall_us += 100_000;
            self.playback.frame(self.wall_us, || true);
        }
    }

    /// Presses a button, watches for `seconds`, and returns the notice.
    fn press(&mut self, preset: Preset, seconds: u64) -> String {
        assert!(preset.is_offered(self.playback.run()), "{preset:?}");
        let IntentOutcome::Said(notice) = self.playback.execute(Intent::Try(preset)).outcome else {
            panic!("{preset:?} is refused");
        };
        self.watch(10 * seconds);
        notice
    }

    fn read(&self, metric: &Metric) -> u64 {
        metric.read(self.playback.run().focus(), None, None)
    }

    fn digest(&self) -> u64 {
        self.playback.run().world().trace().digest()
    }

    /// Opens the page's link, and returns the digest of its trace at `at_us`.
    fn replayed_digest(&self, at_us: Micros) -> u64 {
        let (link, problems) = Link::parse(&self.playback.link().to_fragment().unwrap());
        assert_eq!(problems, []);
        let mut run = Run::open(link.plan(link.lesson())).unwrap();
        run.advance_to(at_us, || true);
        run.world().trace().digest()
    }
}

#[test]
fn a_few_presses_show_all_subjects_in_one_run() {
    let mut page = Page::open(LOADED_CLUSTER);
    page.press(Preset::HotKey, 5);
    let backlog = page.read(Metric::UNPROCESSED);
    assert!(
        Symptoms::from_run(page.playback.run())
            .of_kind(SymptomKind::LagGrows)
            .is_some()
    );
    page.press(Preset::Salt, 5);
    assert!(page.read(Metric::UNPROCESSED) < backlog / 2);

    let leader = first_leader(page.playback.run().focus());
    page.press(Preset::CrashLeader, 30);
    assert_ne!(first_leader(page.playback.run().focus()), leader);
    page.press(Preset::AddConsumer, 5);
    assert!(!Preset::Redrive.is_offered(page.playback.run()));
    page.press(Preset::PoisonPill, 3);
    let symptoms = Symptoms::from_run(page.playback.run());
    assert!(symptoms.of_kind(SymptomKind::PartitionBlocked).is_some());
    page.press(Preset::RetryTopics, 15);
    page.press(Preset::FixBug, 1);
    assert_eq!(page.read(Metric::DEAD_LETTERS), 1);
    page.press(Preset::Redrive, 3);

    let metrics = [
        Metric::REDRIVEN,
        Metric::DEAD_LETTERS,
        Metric::LOST,
        Metric::GROUP_MEMBERS,
        Metric::LIVE_BROKERS,
    ];
    assert_eq!(metrics.map(|metric| page.read(metric)), [1, 0, 0, 4, 2]);
    let values = [Setting::KEYS, Setting::KEY].map(|setting| page.playback.run().value(setting));
    assert_eq!(values, ["hot:80", "salt:6:anna"]);
    assert_eq!(page.replayed_digest(page.playback.moment()), page.digest());
}

#[test]
fn a_key_gets_hot_in_an_older_link_whose_consumers_take_no_time() {
    let mut page = Page::open("v1;scenario=empty-cluster;rate=20");
    assert!(page.press(Preset::HotKey, 5).ends_with("now need 8 ms per record."));
    assert!(page.read(Metric::UNPROCESSED) > 150);
}

#[test]
fn a_poison_pill_keeps_the_policy_that_the_user_has_chosen() {
    let mut page = Page::open(&format!("{LOADED_CLUSTER};failure.policy=skip"));
    page.press(Preset::PoisonPill, 1);
    assert_eq!(page.read(Metric::SKIPPED), 1);
}

#[test]
fn one_undo_takes_back_a_whole_press() {
    for intent in [
        Intent::Try(Preset::HotKey),
        Intent::Try(Preset::PoisonPill),
        Intent::CompareAcks,
    ] {
        let mut page = Page::open(LOADED_CLUSTER);
        let before = (page.playback.plans(), page.playback.moment());
        page.playback.execute(intent);
        page.watch(10);
        page.playback.execute(Intent::Revert(UndoDirection::Undo));
        assert!((page.playback.plans(), page.playback.moment()) == before);
    }
}

#[test]
fn a_new_run_says_so() {
    let says_so = |outcome| matches!(outcome, IntentOutcome::Said(notice) if notice.starts_with("This is a new run"));
    let mut page = Page::open(LOADED_CLUSTER);
    assert!(!says_so(
        page.playback
            .execute(Intent::Set(Setting::PARTITIONS, "6".into()))
            .outcome
    ));
    page.watch(5);
    assert!(says_so(
        page.playback
            .execute(Intent::Set(Setting::PARTITIONS, "2".into()))
            .outcome
    ));
    page.watch(5);
    assert_eq!(page.read(Metric::PARTITIONS), 2);

    assert!(says_so(page.playback.execute(Intent::CompareAcks).outcome));
    page.watch(150);
    let lost = page
        .playback
        .runs()
        .map(|run| Metric::LOST.read(run.focus(), None, None));
    assert!(lost.left > 0 && lost.right == Some(0));
}

#[test]
fn a_crash_at_the_worst_moment_loses_records_only_with_acks_1() {
    for acks in ["all", "1"] {
        let mut page = Page::open(LOADED_CLUSTER);
        page.playback.execute(Intent::Set(Setting::ACKS, acks.into()));
        page.watch(5);
        let leader = first_leader(page.playback.run().focus()).unwrap();
        page.playback.execute(Intent::CrashAtWorstMoment(leader));
        page.watch(150);
        assert_eq!(page.read(Metric::LOST) > 0, acks == "1");
    }
}

/// Each button, and some entries of menus and settings.
fn intents() -> Vec<Intent> {
    let settings = [
        (Setting::ACKS, "1"),
        (Setting::ACKS, "all"),
        (Setting::FAILURE_POLICY, "skip"),
        (Setting::WORKERS, "4"),
        (Setting::PARTITIONS, "5"),
    ];
    let mut intents = Vec::from(Preset::ALL.map(Intent::Try));
    intents.extend(settings.map(|(setting, value)| Intent::Set(setting, value.to_owned())));
    intents.push(Intent::CrashAtWorstMoment(BrokerId(2)));
    intents
}

fn assert_presses_keep_the_past(cases: u32) {
    proptest!(ProptestConfig::with_cases(cases), |(presses in prop::collection::vec((select(intents()), 1..40_u64), 1..8))| {
        let mut page = Page::open(LOADED_CLUSTER);
        for (intent, tenths) in presses {
            // The press comes one microsecond later, because a replay to its own moment would include it.
            let (before_us, digest) = (page.playback.moment(), page.digest());
            page.playback.advance_to(before_us + 1, || true);
            page.playback.execute(intent);
            page.watch(tenths);
            prop_assert_eq!(page.replayed_digest(before_us), digest);
        }
        prop_assert_eq!(page.replayed_digest(page.playback.moment()), page.digest());
    });
}

#[test]
fn no_press_changes_the_past() {
    assert_presses_keep_the_past(3);
}

mod sweep {
    #[test]
    fn no_press_of_many_changes_the_past() {
        super::assert_presses_keep_the_past(21);
    }
}

#[test]
fn a_restart_is_offered_only_once_the_brokers_controller_has_stopped_too() {
    let mut run = crate::tests::open_link("empty-cluster;@10=stop:b2");
    run.advance_to(12_053_000, || true);
    assert!(!run.world().is_alive(partitura_engine::base::NodeId::Broker(2)));
    assert!(!Preset::RestartBroker.is_offered(&run));
    run.advance_to(13_000_000, || true);
    assert!(Preset::RestartBroker.is_offered(&run));
}
