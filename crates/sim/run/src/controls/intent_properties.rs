//! How the playback and the page treat each [`Intent`], apart from carrying it out.
//!
//! **Invariant:** no other code sorts intents into lists, so the compiler asks about a new one here.

use super::intent::Intent;
use crate::Run;
use crate::plan::definition::SEED;

/// The properties of an intent.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct IntentProperties {
    /// The text for undo, as in `Undone: …`. `None` if the intent cannot be undone, as when it only looks at the run.
    pub(crate) undo_text: Option<String>,
    /// Whether it can come many times a second.
    pub is_drag: bool,
    /// Whether it turns a lesson into the workbench.
    pub leaves_lesson: bool,
    /// Whether a refusal is shown beside its field, and so needs no message.
    pub has_field: bool,
    /// Whether a search for an event continues.
    pub(crate) keeps_search: bool,
    /// Whether the step's control keeps the inputs that have not changed the run yet.
    pub(crate) keeps_control: bool,
    pub(crate) branches: BranchEffect,
    pub(crate) idle_pause: IdlePauseEffect,
    pub(crate) live: LiveUse,
}

/// What becomes of the branches if an intent changes the run.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(crate) enum BranchEffect {
    /// The run becomes a branch if the user has seen the future that it loses.
    #[default]
    AddsIfSeen,
    /// The run always becomes a branch.
    Adds,
    /// The user's changes are discarded, and so are all branches.
    Clears,
}

/// What an intent does to a challenge that has paused because it was left alone.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(crate) enum IdlePauseEffect {
    #[default]
    Keeps,
    /// The intent decides whether the run plays.
    Ends,
    Resumes,
}

/// What a run with real clients does with an intent.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(crate) enum LiveUse {
    Allowed,
    /// The user takes control of the time, so the picture stops keeping up with the server.
    LeavesPresent,
    /// Refused, because only the server knows the future.
    NeedsLookahead,
    /// Refused, because such a run happens only once.
    #[default]
    NeedsReplay,
}

impl IntentProperties {
    fn live(live: LiveUse) -> Self {
        Self {
            live,
            ..Self::default()
        }
    }

    fn undoable(text: impl Into<String>) -> Self {
        Self {
            undo_text: Some(text.into()),
            ..Self::default()
        }
    }

    /// The properties of a change that a lesson does not provide for.
    fn own_change(text: impl Into<String>) -> Self {
        Self {
            leaves_lesson: true,
            ..Self::undoable(text)
        }
    }

    fn reset(text: &str) -> Self {
        Self {
            branches: BranchEffect::Clears,
            ..Self::undoable(text)
        }
    }
}

impl Intent {
    /// Returns the properties of this intent for `run`.
    pub fn properties(&self, run: &Run) -> IntentProperties {
        use IntentProperties as Properties;
        match self {
            // The time.
            Self::Restart | Self::GoTo(_) | Self::GoToMark(_) | Self::Previous(_) | Self::StopSeeking => {
                Properties::live(LiveUse::LeavesPresent)
            }
            Self::StepEvent | Self::StepBack | Self::Scrub(_) | Self::Skip { .. } => Properties {
                is_drag: true,
                ..Properties::live(LiveUse::LeavesPresent)
            },
            Self::TogglePlay => Properties {
                idle_pause: IdlePauseEffect::Ends,
                ..Properties::live(LiveUse::LeavesPresent)
            },
            Self::Speed(_) => Properties {
                keeps_search: true,
                keeps_control: true,
                ..Properties::live(LiveUse::LeavesPresent)
            },
            Self::Next(_) | Self::RunUntil(_) => Properties::live(LiveUse::NeedsLookahead),
            Self::GoToPresent | Self::Settle => Properties::live(LiveUse::Allowed),

            // What is shown.
            Self::Show(_) | Self::FollowRecord => Properties::live(LiveUse::Allowed),
            Self::OpenTab(_) | Self::ChooseKey(_) | Self::CompareFixes(_) | Self::GoToOutlook => Properties::default(),

            // A lesson.
            Self::NextStep | Self::PreviousStep | Self::GoToStep(_) | Self::PlayClip | Self::FinishClip => {
                Properties::default()
            }
            Self::Answer(_) => Properties::reset("your answer"),
            // The control keeps its own versions for undo.
            Self::Control(_) => Properties {
                is_drag: true,
                keeps_control: true,
                ..Properties::default()
            },
            Self::BackToLesson => Properties::reset("the return to the lesson"),
            Self::ReleaseScript => Properties::undoable("Play them anyway"),

            // Changes.
            Self::Act(command) => Properties {
                idle_pause: IdlePauseEffect::Resumes,
                live: LiveUse::Allowed,
                ..Properties::own_change(run.text_for(command))
            },
            Self::Set(setting, _) => Properties {
                has_field: true,
                idle_pause: IdlePauseEffect::Resumes,
                ..Properties::own_change(format!("the change of {setting}"))
            },
            Self::SetSeed(_) => Properties {
                has_field: true,
                ..Properties::own_change(format!("the change of {SEED}"))
            },
            Self::Edit(_, what) => Properties {
                idle_pause: IdlePauseEffect::Resumes,
                ..Properties::own_change(what)
            },
            Self::Play(_, what) => Properties::own_change(format!("the run with {what}")),
            Self::Watch(.., what) => Properties::undoable(format!("the run “{what}”")),
            Self::CrashAtWorstMoment(_) => Properties::own_change("the crash at the worst moment"),
            Self::Forget => Properties::reset("Reset all"),
            Self::Return(_) => Properties {
                branches: BranchEffect::Adds,
                ..Properties::undoable("the change of branch")
            },
            Self::Revert(_) => Properties::default(),

            // The stage.
            Self::Try(preset) => Properties::undoable(format!("“{}”", preset.name())),
            Self::Adjust(change) => Properties {
                is_drag: change.is_of_slider(),
                ..Properties::undoable(change.description())
            },
            Self::CrashConsumer(number) => Properties::undoable(format!("the crash of consumer {number}")),
            Self::Replay => Properties::undoable("the replay"),
            Self::PlayFix(fix) => Properties::undoable(format!("the fix “{}”", fix.row())),

            // Two runs.
            Self::Compare(_) => Properties::own_change("the start of the comparison"),
            Self::CompareAcks => Properties::undoable("“Compare acks”"),
            Self::Keep(_) => Properties::undoable("the end of the comparison"),
            Self::Alike(name, _) => Properties::undoable(format!("the change of {name}")),
            Self::On(_) => Properties {
                keeps_search: true,
                ..Properties::default()
            },
        }
    }
}
