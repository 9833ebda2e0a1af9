//! The list of all that is stored.

use crate::{ChallengeDesigns, ContinueLink, FinishedLessons, Preferences, RecentFiles, TabState};
use partitura_exam::{Homework, MockInterview, OnCallMemory};
use partitura_lesson::Drafts;
use partitura_lesson::practice::{OpenRound, PracticeMemory, SavedGuesses};
use partitura_run::plan::stored_tabs::StoredTabs;

/// What the user loses with an entry. The variants are in ascending order.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Importance {
    /// A choice that takes a moment to make again.
    Preference,
    /// A record of what the user has learned.
    Progress,
    /// Something that the user has made.
    Work,
}

/// How one entry is stored.
#[derive(Debug, Clone, Copy)]
pub struct Format {
    pub(crate) name: &'static str,
    /// Raise it with any change that an older release would misread or drop, such as a new field.
    pub(crate) version: u64,
    /// What the page calls the entry.
    pub title: &'static str,
    /// What the user loses with the entry.
    pub importance: Importance,
    /// Whether a JSON text is a value of the entry's type.
    pub(crate) fits: fn(&str) -> bool,
}

impl Format {
    const fn of<T: Entry>(name: &'static str, title: &'static str, importance: Importance) -> Self {
        Self {
            name,
            version: 1,
            title,
            importance,
            fits: |json| T::from_json(json).is_some(),
        }
    }

    /// The key in the storage. The tabs of release 0.1.0 overwrite whatever is under their keys, so those differ.
    pub(crate) fn key(&self) -> String {
        format!("partitura:{}", self.name)
    }
}

/// A value that is stored as JSON. The changes of two tabs are merged field by field and key by key, so a collection
/// should be a map, and not a list.
pub trait Entry: Default + PartialEq + 'static {
    /// How the value is stored.
    const FORMAT: Format;

    /// Reads the value. `None` if the JSON does not fit the type.
    fn from_json(json: &str) -> Option<Self>;

    /// Writes the value.
    fn to_json(&self) -> String;
}

/// Declares a list of formats, and implements [`Entry`] for the type of each.
macro_rules! formats {
    ($(#[$doc:meta])* $list:ident: $($entry:ty = $name:literal, $title:literal, $importance:ident;)+) => {
        $(impl Entry for $entry {
            const FORMAT: Format = Format::of::<Self>($name, $title, Importance::$importance);

            // Each caller would otherwise add its own copy to the page's download.
            #[inline(never)]
            fn from_json(json: &str) -> Option<Self> {
                serde_json::from_str(json).ok()
            }

            #[inline(never)]
            fn to_json(&self) -> String {
                serde_json::to_string(self).expect("invariant entry-is-json: the keys of its maps are texts")
            }
        })+
        $(#[$doc])*
        pub const $list: &[Format] = &[$(<$entry>::FORMAT),+];
    };
}

formats! {
    /// What a browser keeps between visits.
    LOCAL_FORMATS:
    Homework = "homework", "homework", Work;
    Drafts = "drafts", "drafts", Work;
    ChallengeDesigns = "designs", "designs", Work;
    Option<MockInterview> = "mock", "mock interview", Work;
    SavedGuesses = "guesses", "guesses", Progress;
    FinishedLessons = "done", "finished lessons", Progress;
    PracticeMemory = "practice", "flashcards", Progress;
    OnCallMemory = "on-call", "on-call practice", Progress;
    Option<ContinueLink> = "open", "last open lesson", Preference;
    StoredTabs = "stage", "runs on the stage", Preference;
    RecentFiles = "files", "recent files", Preference;
    Preferences = "preferences", "preferences", Preference;
}

formats! {
    /// What a tab keeps across a reload.
    SESSION_FORMATS:
    TabState = "tab", "open tab", Preference;
    Option<OpenRound> = "round", "round of flashcards", Preference;
}
