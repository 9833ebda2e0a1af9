//! The headline of the stage: its newest milestone, and between two of those the last result or the worst symptom.

#[cfg(test)]
mod tests;

use super::StatusLine;
use partitura_engine::base::Micros;
use partitura_run::Run;
use partitura_run::derived::headline::HeadlineTone;
use partitura_run::derived::milestone::{About, Gesture, Milestone};
use partitura_run::derived::symptom::{Symptom, SymptomKind, Symptoms};
use partitura_run::derived::why::Labels;
use partitura_run::playback::Playback;

/// The time for which a milestone stays the headline, whatever the symptoms are.
const TOLD_US: Micros = 5_000_000;

impl StatusLine {
    /// Builds the headline of the stage. `None` before the run's first milestone.
    pub(super) fn on_stage(playback: &Playback, symptoms: &Symptoms) -> Option<Self> {
        let run = playback.run();
        let milestone = playback.newest_milestone()?;
        let is_on_stage = true;
        let line = Self::from_milestone(&milestone, run, is_on_stage);
        let takes_over = |symptom: &&Symptom| match milestone.about {
            // A result has told of the broker that is down, but perhaps not of what has happened to the records since.
            About::Result(_) | About::Load(_) => {
                line.tone != HeadlineTone::Bad && symptom.is_fault() && symptom.kind <= SymptomKind::LagGrows
            }
            About::Gesture {
                gesture: Gesture::CrashAhead { .. },
                ..
            } => false,
            _ => true,
        };
        let is_told = run.now() >= milestone.at_us + TOLD_US;
        Some(match symptoms.worst().filter(|_| is_told).filter(takes_over) {
            Some(symptom) => Self::without_count(symptom, symptoms),
            None => line,
        })
    }

    pub(super) fn from_milestone(milestone: &Milestone, run: &Run, is_on_stage: bool) -> Self {
        let labels = Labels {
            names: run.world().names(),
            topic: run.focus().topic_id(),
        };
        let (tone, text) = if is_on_stage {
            milestone.words_on_stage(&labels)
        } else {
            milestone.words(&labels)
        };
        Self {
            tone,
            ..Self::plain(&text)
        }
    }
}
