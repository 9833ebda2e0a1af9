//! Which optional details the picture currently draws.

use partitura_lesson::{Detail, Details};
use partitura_run::playback::Playback;

/// The details that the views draw.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum ShownDetails {
    /// No lesson step restricts the details: the user explores the run, and each view chooses its own.
    #[default]
    Free,
    /// The details that the current lesson step has chosen.
    Chosen(Details),
}

impl ShownDetails {
    /// Returns the details of the current step in a lesson or in the editor, and otherwise [`Self::Free`].
    pub fn from_playback(playback: &Playback) -> Self {
        playback.details().map_or(Self::Free, Self::Chosen)
    }

    /// Whether `detail` may be drawn. Always true if no lesson step restricts the details.
    pub fn has(self, detail: Detail) -> bool {
        self.chosen().is_none_or(|details| details.has(detail))
    }

    /// Whether `detail` was asked for, and is not merely allowed.
    pub fn is_chosen(self, detail: Detail) -> bool {
        self.chosen().is_some_and(|details| details.has(detail))
    }

    /// Whether no lesson step restricts the details.
    pub fn is_unrestricted(self) -> bool {
        self == Self::Free
    }

    /// Whether the lesson step asks for a close-up, which shows only what the step is about.
    pub fn is_close_up(self) -> bool {
        self.is_chosen(Detail::CloseUp)
    }

    /// The details that the lesson step has chosen; `None` if no step restricts them.
    pub fn chosen(self) -> Option<Details> {
        match self {
            Self::Free => None,
            Self::Chosen(details) => Some(details),
        }
    }
}
