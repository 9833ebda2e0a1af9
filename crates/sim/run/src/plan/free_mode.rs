//! The free mode: a scenario without a lesson, which opens on a ready cluster and plays in real time.

use crate::Plan;
use crate::controls::preset::PROCESSING_MS;
use crate::controls::stage::StageTab;
use crate::plan::link::Link;
use partitura_engine::setup::{ScopedSetting, Setting};
use partitura_lesson::{EMPTY, STAGE, is_free_mode};

/// The link to the free mode that the start page and the menus use, without its `#`.
pub const FREE_MODE: &str = "v1;scenario=stage;room=flow";
/// A link that gives the empty cluster a load. That scenario is also the base of the console, the editor and other
/// links, and so has no traffic itself.
pub const LOADED_CLUSTER: &str = "v1;scenario=empty-cluster;rate=20;processing.ms=8;room=flow";
/// The `rate` in that link, in records per second.
pub const FREE_RATE: &str = "20";
/// The settings in that link.
const LOAD: [(&Setting, &str); 2] = [(Setting::RATE, FREE_RATE), (Setting::PROCESSING_MS, PROCESSING_MS)];

impl Link {
    /// Whether the link opens the free mode, rather than another scenario, a file or a task.
    pub fn is_free_mode(&self) -> bool {
        is_free_mode(&self.scenario) && self.origin.is_none()
    }

    /// Returns the tab of the stage that the link opens, if it says nothing about the run.
    pub fn bare_tab(&self) -> Option<StageTab> {
        let stage = self.stage.unwrap_or_default();
        let is_bare = || {
            let (view_id, stage) = (self.view_id, self.stage);
            *self
                == Self {
                    view_id,
                    stage,
                    ..Self::from_scenario(&self.lesson())
                }
        };
        (self.scenario == STAGE && stage.fixes_us.is_none() && is_bare()).then_some(stage.tab)
    }
}

impl Plan {
    /// Returns the plan without the user's changes. The initial load of the free mode is kept, because it is not such a
    /// change.
    #[must_use]
    pub fn unchanged(&self) -> Self {
        let is_traffic = |(scoped, value): &&(ScopedSetting, String)| {
            self.scenario.id == EMPTY && scoped.of.is_none() && LOAD.contains(&(scoped.setting, value.as_str()))
        };
        Self {
            settings: self.settings.iter().filter(is_traffic).cloned().collect(),
            ..Self::new(self.scenario.clone())
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Run;
    use crate::controls::intent::Intent;
    use crate::derived::symptom::Symptoms;
    use crate::plan::link::LinkedPage;
    use crate::playback::Playback;
    use partitura_engine::observe::{Metric, Readings};
    use partitura_engine::sim::Selection;
    use partitura_lesson::Speed;

    fn open(fragment: &str, may_play: bool) -> Playback {
        let (link, problems) = Link::parse(fragment);
        assert!(problems.is_empty() && link.is_free_mode(), "{fragment}: {problems:?}");
        let mut playback = Playback::at(Run::open(link.plan(link.lesson())).unwrap(), None, link.at_us);
        playback.open_free_mode(&link, may_play);
        arrive(&mut playback);
        playback
    }

    fn arrive(playback: &mut Playback) {
        let mut frames = 0..;
        while playback.seek().is_some() {
            playback.frame(frames.next().unwrap() * 1_000_000, || true);
        }
    }

    #[test]
    fn it_opens_on_a_healthy_system_that_plays_in_real_time() {
        let playback = open(FREE_MODE, true);
        assert!(playback.is_playing() && playback.speed() == Speed::Permille(1_000));
        assert!(Symptoms::from_run(playback.run()).is_empty());
        let mut readings = Readings::new(playback.run().focus());
        assert_eq!(readings.value(Metric::CONSUMERS_WITH_WORK, None), 3);
        assert!((0..3).all(|index| readings.value(Metric::PROCESSED, Some(index)) > 0));
        assert!(!open(FREE_MODE, false).is_playing());
        let at_a_moment = open(&format!("{FREE_MODE};at=1"), true);
        assert_eq!((at_a_moment.is_playing(), at_a_moment.moment()), (false, 1_000_000));
    }

    #[test]
    fn it_plays_the_current_revision() {
        let start = partitura_lesson::link_to_current(partitura_lesson::STAGE);
        assert!(
            Link::scenario_of(FREE_MODE).is_current(),
            "FREE_MODE, and its link in index.html, must begin with {start}"
        );
    }

    #[test]
    fn its_keys_spread_as_evenly_as_six_keys_can() {
        for partitions in [2, 3, 4, 6] {
            let playback = open(
                &format!("v1;scenario=empty-cluster;rate=50;partitions={partitions}"),
                false,
            );
            let rows = playback.run().focus().view().partitions;
            let keys: Vec<usize> = rows.iter().map(|row| row.top.len()).collect();
            let even = 6 / partitions..=6_usize.div_ceil(partitions);
            assert!(
                keys.len() == partitions && keys.iter().all(|count| even.contains(count)),
                "{keys:?}"
            );
        }
    }

    #[test]
    fn its_traffic_stays_when_all_changes_are_reset() {
        let mut playback = open(&format!("{LOADED_CLUSTER};acks=1"), false);
        playback.execute(Intent::Forget);
        assert_eq!(playback.run().plan(), open(LOADED_CLUSTER, false).run().plan());
    }

    #[test]
    fn its_own_link_is_sound_whatever_became_of_the_shown_topic() {
        let mut playback = open(
            &format!("{LOADED_CLUSTER};more.topics=payments;@2=create-topic:orders:partitions=1"),
            false,
        );
        let reread = |playback: &Playback| {
            let (link, problems) = Link::parse(&LinkedPage::default().link(playback).to_fragment().unwrap());
            assert_eq!(problems, []);
            link.selection
        };
        for topic in ["orders", "payments"] {
            let selection = Selection {
                topic: Some(topic.to_owned()),
                group: Some(format!("{topic}-readers")),
            };
            playback.execute(Intent::Show(selection.clone()));
            arrive(&mut playback);
            assert_eq!(reread(&playback), selection);
        }
        playback.execute(Intent::Forget);
        assert_eq!(reread(&playback), Selection::default());
    }
}
