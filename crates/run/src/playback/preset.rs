//! Plays a [`Preset`] from the present moment on.

use super::{IntentOutcome, Playback};
use crate::preset::{Preset, PresetPlans};
use crate::{Sides, TargetSides};
use partitura_engine::base::BrokerId;
use partitura_engine::setup::Setting;
use partitura_engine::sim::Selection;

/// A preset that was played.
#[allow(missing_docs)] // Plain data.
pub struct PlayedPreset {
    pub preset: Preset,
    plans: PresetPlans,
}

impl PlayedPreset {
    /// Returns a sentence that lists the settings that the preset has changed.
    pub fn changes(&self) -> String {
        match &self.plans.changes[..] {
            [] => "No setting has changed.".to_owned(),
            changes => format!("Changed: {}.", changes.join("; ")),
        }
    }

    /// Whether the preset is the crash with `acks=1`, which [`Intent::CrashAgainWithAcksAll`] can repeat.
    ///
    /// [`Intent::CrashAgainWithAcksAll`]: crate::intent::Intent::CrashAgainWithAcksAll
    pub fn can_be_made_safe(&self, playback: &Playback) -> bool {
        self.preset == Preset::Crash && playback.run().value(Setting::ACKS) == "1"
    }
}

impl Playback {
    /// The last preset that was played; `None` once the run differs from the one that it set up.
    pub fn tried(&self) -> Option<&PlayedPreset> {
        self.tried
            .as_ref()
            .filter(|tried| tried.plans.left == *self.run().plan())
    }

    pub(super) fn try_out(&mut self, preset: Preset) -> IntentOutcome {
        self.show(&Selection::default());
        self.arrive_soon();
        let plans = preset.plans(self.run(), self.moment());
        self.play_preset(plans, Some(preset), preset.row()[1])
    }

    /// Plays the last crash again from the same moment, with `acks=all`.
    pub(super) fn crash_again_with_acks_all(&mut self) -> IntentOutcome {
        let Some(PlayedPreset { preset, plans }) = self.tried() else {
            return IntentOutcome::Refused("The run has changed since that crash.".to_owned());
        };
        let preset = *preset;
        let mut plans = plans.clone();
        plans.changes = vec![Setting::ACKS.label_with("all")];
        let plans = self.run().set_in(&mut plans.left, Setting::ACKS, "all").map(|()| plans);
        let said = "With acks=all, the leader acknowledges nothing while it is cut off. So the producers retry.";
        self.play_preset(plans, Some(preset), said)
    }

    pub(super) fn crash_at_worst_moment(&mut self, broker: BrokerId) -> IntentOutcome {
        let plans = PresetPlans::for_crash(self.run(), self.moment(), broker);
        let said = "The broker takes writes for a second while it is cut off from its followers. Then it dies.";
        self.play_preset(plans, None, said)
    }

    /// Loads and plays the plans of a preset, with `said` as the message. On an error, nothing has changed.
    fn play_preset(&mut self, plans: Result<PresetPlans, String>, preset: Option<Preset>, said: &str) -> IntentOutcome {
        let checked = plans.and_then(|plans| {
            for plan in plans.right.iter().chain([&plans.left]) {
                plan.setup()?;
            }
            Ok(plans)
        });
        let plans = match checked {
            Ok(plans) => plans,
            Err(problem) => return IntentOutcome::Refused(problem),
        };
        self.load(&Sides {
            left: plans.left.clone(),
            right: plans.right.clone(),
        });
        (self.on, self.seen, self.pause_at) = (TargetSides::Right, None, plans.until_us);
        self.player.set_speed(plans.speed);
        self.go_to(plans.from_us, true);
        self.arrive_soon();
        self.tried = preset.map(|preset| PlayedPreset { preset, plans });
        IntentOutcome::Said(said.to_owned())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Run;
    use crate::free_mode::FREE_MODE;
    use crate::intent::{Intent, UndoDirection};
    use crate::link::Link;
    use crate::symptom::{SymptomKind, Symptoms};
    use partitura_engine::observe::Measure;

    /// A page of the free mode, with its wall clock.
    struct Page(Playback, u64);

    impl Page {
        fn open(settings: &str) -> Self {
            let link = Link::parse(&format!("{FREE_MODE}{settings}")).0;
            let mut playback = Playback::new(Run::open(link.plan(link.lesson())).unwrap()).without_scouts();
            playback.open_free_mode(&link, true);
            let mut page = Self(playback, 0);
            page.watch(5);
            page
        }

        fn watch(&mut self, tenths: u64) {
            for _ in 0..tenths {
                self.1 += 100_000;
                self.0.frame(self.1, || true);
            }
        }

        fn read(&self, measure: &Measure) -> u64 {
            measure.read(self.0.run().focus(), None, None)
        }

        fn longest_pile(&self) -> u64 {
            let partitions = self.0.run().focus().view().partitions;
            partitions.iter().map(|one| one.unprocessed).max().unwrap()
        }

        /// Presses the button, and says whether its effect is there after five seconds.
        fn shows(&mut self, preset: Preset) -> bool {
            assert_eq!(
                self.0.execute(Intent::Try(preset)),
                IntentOutcome::Said(preset.row()[1].to_owned())
            );
            self.watch(1);
            let pile = self.longest_pile();
            let lost = self.read(Measure::LOST);
            let dead = self.read(Measure::DEAD_LETTERS);
            self.watch(49);
            let lost_beside = self
                .0
                .runs()
                .right
                .as_ref()
                .map(|run| Measure::LOST.read(run.focus(), None, None));
            match preset {
                Preset::HotKey => {
                    self.longest_pile() > pile + 150
                        && Symptoms::from_run(self.0.run())
                            .of_kind(SymptomKind::LagGrows)
                            .is_some()
                }
                Preset::Salt => self.longest_pile() < pile,
                Preset::Crash => self.read(Measure::LOST) > lost && lost_beside.is_none(),
                Preset::BadRecord => self.read(Measure::DEAD_LETTERS) > dead,
                Preset::CompareAcks => self.read(Measure::LOST) > lost && lost_beside == Some(0),
            }
        }
    }

    #[test]
    fn each_shows_its_effect_within_five_seconds_after_any_other() {
        let mut failed = Vec::new();
        for (first, second) in Preset::ALL
            .into_iter()
            .flat_map(|first| Preset::ALL.map(|second| (first, second)))
        {
            // The second press comes in the middle of the first preset, or after it.
            for tenths in [2, 15, 50] {
                let mut page = Page::open("");
                page.0.execute(Intent::Try(first));
                page.watch(tenths);
                failed.extend((!page.shows(second)).then_some((first, tenths, second)));
            }
        }
        assert_eq!(failed, []);
    }

    #[test]
    fn the_crash_names_its_setting_and_loses_nothing_when_it_is_repeated_with_acks_all() {
        let mut page = Page::open("");
        assert!(page.shows(Preset::Crash));
        let tried = page.0.tried().unwrap();
        let end_us = page.0.moment();
        assert!(tried.changes().starts_with("Changed: acks=1") && tried.can_be_made_safe(&page.0));
        let symptoms = Symptoms::from_run(page.0.run());
        assert!(symptoms.worst().unwrap().sentence.starts_with("With acks=1, "));

        page.0.execute(Intent::CrashAgainWithAcksAll);
        page.watch(50);
        assert_eq!((page.0.moment(), page.read(Measure::LOST)), (end_us, 0));
        assert_eq!(page.0.tried().unwrap().changes(), "Changed: acks=all.");
        page.0.execute(Intent::Forget);
        assert!(page.0.tried().is_none());
    }

    #[test]
    fn a_crash_at_the_worst_moment_loses_records_only_if_the_person_has_set_acks_to_1() {
        for (settings, loses) in [("", false), (";acks=1", true)] {
            let mut page = Page::open(settings);
            let leader = page.0.run().focus().view().partitions[0].leader.unwrap();
            page.0.execute(Intent::CrashAtWorstMoment(leader));
            page.watch(50);
            assert_eq!(page.read(Measure::LOST) > 0, loses, "{settings}");
        }
    }

    #[test]
    fn each_sets_up_what_it_needs_and_one_undo_takes_all_of_it_back() {
        for settings in [
            "",
            ";partitions=1;consumers=1;replication.factor=1;min.insync.replicas=1;key=none",
        ] {
            for preset in Preset::ALL {
                let mut page = Page::open(settings);
                let before = (page.0.plans(), page.0.moment());
                assert!(page.shows(preset), "{preset:?} with {settings}");
                let (link, problems) = Link::parse(&page.0.link().to_fragment().unwrap());
                assert!(problems.is_empty() && link.plan(link.lesson()) == *page.0.run().plan());
                page.0.execute(Intent::Revert(UndoDirection::Undo));
                assert!((page.0.plans(), page.0.moment()) == before, "{preset:?}");
            }
        }
    }
}
