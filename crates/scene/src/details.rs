//! Which details the picture has now.

use partitura_lesson::{Detail, Details};
use partitura_run::playback::Playback;

/// The details that the views draw.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum ShownDetails {
    /// No step decides: the person explores the run, and each view draws what it finds useful.
    #[default]
    Free,
    /// The open step has chosen them.
    Chosen(Details),
}

impl ShownDetails {
    /// The details of the open step in a lesson or in the editor, and else [`Self::Free`].
    pub fn from_playback(playback: &Playback) -> Self {
        playback.details().map_or(Self::Free, Self::Chosen)
    }

    /// Whether that detail may be drawn. All may if no step decides.
    pub fn has(self, detail: Detail) -> bool {
        self.chosen().is_none_or(|details| details.has(detail))
    }

    /// Whether no step decides.
    pub fn is_free(self) -> bool {
        self == Self::Free
    }

    /// The choice of the step; `None` if no step decides.
    pub fn chosen(self) -> Option<Details> {
        match self {
            Self::Free => None,
            Self::Chosen(details) => Some(details),
        }
    }
}
