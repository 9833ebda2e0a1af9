//! What an intent has led to, so that the page can follow without knowing the intent.

use super::Playback;
use crate::controls::stage::StageTab;

/// The result of [`Playback::execute`].
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub struct Execution {
    pub outcome: IntentOutcome,
    pub changed: Changed,
}

/// The outcome of an [`Intent`](crate::controls::intent::Intent).
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum IntentOutcome {
    /// Done, with no message: the effect is visible on the page.
    Done,
    /// Done, with a message.
    Said(String),
    /// Refused, with the reason.
    Refused(String),
}

/// What an intent has changed.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Changed {
    /// Whether another run, or another version of it, has replaced the run. A replay with a changed setting has not.
    pub run: bool,
    /// Whether another step of the lesson is open, or its question was opened or closed.
    pub step: bool,
    /// Whether another topic is shown.
    pub topic: bool,
    /// Whether another tab of the stage is open.
    pub tab: bool,
}

/// The parts of a playback that [`Changed`] is about.
pub(super) struct Snapshot {
    replacements: u64,
    step: usize,
    is_asking: bool,
    topic: String,
    tab: StageTab,
}

impl Snapshot {
    pub(super) fn of(playback: &Playback) -> Self {
        Self {
            replacements: playback.replacements,
            step: playback.step,
            is_asking: playback.is_asking(),
            topic: playback.run().focus().topic().name.clone(),
            tab: playback.stage_tab(),
        }
    }

    pub(super) fn changed_since(&self, before: &Self) -> Changed {
        Changed {
            run: self.replacements != before.replacements,
            step: self.step != before.step || self.is_asking != before.is_asking,
            topic: self.topic != before.topic,
            tab: self.tab != before.tab,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Run;
    use crate::controls::intent::{Intent, UndoDirection};
    use crate::controls::stage::Fix;
    use crate::plan::link::Link;
    use partitura_engine::base::{BrokerId, SECOND};
    use partitura_engine::setup::Setting;
    use partitura_engine::sim::{Command, Selection};

    fn open(fragment: &str) -> Playback {
        let (link, _) = Link::parse(fragment);
        Playback::new(Run::open(link.plan(link.lesson())).unwrap()).without_scouts()
    }

    fn changed(playback: &mut Playback, intent: Intent) -> Vec<&'static str> {
        let Changed { run, step, topic, tab } = playback.execute(intent).changed;
        let all = [(run, "run"), (step, "step"), (topic, "topic"), (tab, "tab")];
        Vec::from_iter(all.into_iter().filter(|(is, _)| *is).map(|(_, name)| name))
    }

    #[test]
    fn an_intent_says_what_it_has_changed() {
        let mut stage = open("v1;scenario=stage");
        stage.enter_stage();
        let undo = Intent::Revert(UndoDirection::Undo);
        for (intent, expected) in [
            (Intent::GoTo(6 * SECOND), &[][..]),
            (undo.clone(), &[]),
            (Intent::Act(Command::Rate(30)), &[]),
            (undo, &["run"]),
            (Intent::CompareFixes(true), &[]),
            (Intent::PlayFix(Fix::Nothing), &["run"]),
            (Intent::OpenTab(StageTab::Failover), &["tab"]),
            (Intent::CrashAtWorstMoment(BrokerId(1)), &["run"]),
        ] {
            assert_eq!(changed(&mut stage, intent.clone()), expected, "{intent:?}");
        }

        let mut lesson = open("v1;scenario=hot-partition");
        assert!(changed(&mut lesson, Intent::GoToStep(1)).contains(&"step"));
        assert!(!changed(&mut lesson, Intent::Set(Setting::BROKERS, "4".into())).contains(&"run"));

        let topic = Some("other".to_owned());
        let show = Intent::Show(Selection { topic, group: None });
        let mut two_topics = open("v1;scenario=empty-cluster;more.topics=other");
        assert_eq!(changed(&mut two_topics, show), ["topic"]);
    }
}
