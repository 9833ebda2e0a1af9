//! Steps through a lesson with the two keys of a presenter's remote. Each step waits for a press, plays its clip, and
//! shows its takeaway.

use partitura_engine::base::Micros;
use partitura_run::controls::guess::GivenAnswer;
use partitura_run::controls::intent::Intent;
use partitura_run::playback::Playback;

/// The phase of the current lesson step on a slide.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum Beat {
    /// The slide shows the question while it is open, and then the clip.
    #[default]
    Watch,
    /// The slide shows the answer, or the step's takeaway.
    Point,
    /// The summary after the last step.
    Remember,
}

/// The effect of pressing the forward or back key during a presentation.
pub enum Move {
    /// Executes this intent on the playback.
    Do(Intent),
    /// Shows this phase of the step, without moving the run.
    Show(Beat),
    /// Skips to the end of the clip at this virtual time, and shows the step's takeaway.
    Finish(Micros),
    /// The lesson is over, and the next one opens.
    NextLesson,
}

impl Beat {
    /// Returns the effect of the forward key in this phase of a slide. A step goes from its clip (`Watch`) to its
    /// takeaway (`Point`), and the last one on to the summary (`Remember`). On the stage, the key plays to the next
    /// milestone. In the workbench, it plays and pauses.
    pub fn forward(self, playback: &Playback) -> Move {
        let step = if playback.is_lesson() { playback.step() } else { None };
        let Some(step) = step else {
            let is_stage = playback.mode().is_stage();
            return Move::Do(if is_stage { Intent::NextStep } else { Intent::TogglePlay });
        };
        // Skip an open question, or else press the button that the step waits for.
        if playback.is_asking() {
            return Move::Do(Intent::Answer(GivenAnswer::Pass));
        }
        if playback.awaited_button().is_some() {
            return Move::Do(Intent::PlayClip);
        }

        let scenario = playback.run().scenario();
        // The clip and its takeaway count as shown once the step's control has been used, or an action has its verdict.
        let has_acted = playback.action_question().is_some() && !playback.awaits_verdict();
        let beat = if (playback.control_use().is_some() || has_acted) && self == Self::Watch {
            Self::Point
        } else {
            self
        };
        if beat == Self::Watch {
            // The answer is counted from the start of the clip, so do nothing while the run is still seeking there.
            if playback.seek().is_some_and(|seek| seek.to == step.at_us) {
                return Move::Show(self);
            }
            if !playback.is_clip_over() {
                return Move::Finish(step.until_us());
            }
            return Move::Show(Self::Point);
        }

        // The takeaway is shown. If the answers have failed so far, passing plays the one that the reader must still
        // see before the next step.
        if playback.owes_attempt() {
            Move::Do(Intent::Answer(GivenAnswer::Pass))
        } else if playback.step_number() + 1 < scenario.steps.len() {
            Move::Do(Intent::NextStep)
        } else if beat == Self::Point && !scenario.remember.is_empty() {
            Move::Show(Self::Remember)
        } else {
            Move::NextLesson
        }
    }

    /// Returns the effect of the back key. From a step's takeaway, it replays the clip.
    pub fn back(self, playback: &Playback) -> Move {
        if playback.mode().is_stage() {
            return Move::Do(Intent::PreviousStep);
        }
        if !playback.is_lesson() {
            return Move::Do(Intent::Skip { forward: false });
        }
        match self {
            Self::Watch => Move::Do(Intent::PreviousStep),
            Self::Point => Move::Do(Intent::GoToStep(playback.step_number())),
            Self::Remember => Move::Show(Self::Point),
        }
    }
}
