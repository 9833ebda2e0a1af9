//! A lesson with the two keys of a remote control. Each step asks, plays its clip, and makes its point.

use partitura_engine::base::Micros;
use partitura_run::guess::Given;
use partitura_run::intent::Intent;
use partitura_run::playback::Playback;

/// How far the open step has come.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum Beat {
    /// The question while it is open, and then the clip.
    #[default]
    Watch,
    /// The answer, or the sentence to keep.
    Point,
    /// The summary after the last step.
    Remember,
}

/// What a key leads to.
pub enum Move {
    /// The playback carries this out.
    Do(Intent),
    /// The slide shows that beat. The run stays where it is.
    Show(Beat),
    /// Skips the rest of the clip, which ends at that moment, and shows the point.
    Finish(Micros),
    /// The lesson is over, and the next one opens.
    NextLesson,
}

impl Beat {
    /// The forward key, if the first `steps` steps of the lesson are presented. Outside of a lesson it plays and pauses.
    pub fn forward(self, playback: &Playback, steps: usize) -> Move {
        let Some(step) = playback.step().filter(|_| playback.is_lesson()) else {
            return Move::Do(Intent::TogglePlay);
        };
        let scenario = playback.run().scenario();
        // After a use of the control, the clip and its point are over.
        let beat = if playback.control_use().is_some() && self == Self::Watch {
            Self::Point
        } else {
            self
        };
        match beat {
            _ if playback.is_asking() => Move::Do(Intent::Answer(Given::Pass)),
            // The answer is counted from the start of the clip, so the run has to get there first.
            Self::Watch if playback.seek().is_some_and(|seek| seek.to == step.at_us) => Move::Show(self),
            Self::Watch if !playback.is_clip_over() => Move::Finish(step.until_us()),
            Self::Watch => Move::Show(Self::Point),
            _ if playback.step_number() + 1 < steps => Move::Do(Intent::NextStep),
            Self::Point if !scenario.remember.is_empty() => Move::Show(Self::Remember),
            _ => Move::NextLesson,
        }
    }

    /// The back key. From the point of a step, it plays the clip again.
    pub fn back(self, playback: &Playback) -> Move {
        match self {
            _ if !playback.is_lesson() => Move::Do(Intent::Skip { forward: false }),
            Self::Watch => Move::Do(Intent::PreviousStep),
            Self::Point => Move::Do(Intent::GoToStep(playback.step_number())),
            Self::Remember => Move::Show(Self::Point),
        }
    }
}
