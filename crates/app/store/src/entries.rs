//! The small entries, which belong to no other crate.

use partitura_engine::base::ShortMap;
use partitura_lesson::practice::OpenedProof;
use serde::{Deserialize, Serialize};

/// The user's choices about the page.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Preferences {
    /// `dark` or `light`. Anything else means the theme of the system.
    pub theme: String,
    /// Whether runs are shown as slides.
    pub is_presenting: bool,
    /// Whether the user prefers the workbench to the stage.
    pub has_workbench: bool,
    /// Whether a lesson shows its views and its timeline.
    pub has_lesson_tools: bool,
    /// Whether the shortcuts that are a single character are turned off.
    pub ignores_character_keys: bool,
}

/// The ids of the lessons whose last step has been played through. `static/boot.js` reads this, too.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct FinishedLessons(ShortMap<String, bool>);

impl FinishedLessons {
    /// Whether the lesson with that id is finished.
    #[must_use]
    pub fn contains(&self, id: &str) -> bool {
        self.0.contains_key(id)
    }

    /// Marks the lesson with that id as finished.
    pub fn insert(&mut self, id: &str) {
        self.0.insert(id.to_owned(), true);
    }
}

/// The user's design for each built-in challenge, as the text of a design file. Homework and the mock interview have
/// their own.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChallengeDesigns(ShortMap<String, String>);

impl ChallengeDesigns {
    /// Returns the design for the challenge with that id.
    #[must_use]
    pub fn get(&self, challenge: &str) -> Option<&str> {
        self.0.get(challenge).map(String::as_str)
    }

    /// Keeps a design, and returns the one that it replaces.
    pub fn insert(&mut self, challenge: &str, file: String) -> Option<String> {
        self.0.insert(challenge.to_owned(), file)
    }

    /// Adds the designs of another browser, in place of those for the same challenges.
    pub fn add_all(&mut self, other: Self) {
        for (challenge, file) in other.0 {
            self.0.insert(challenge, file);
        }
    }
}

/// Where *Continue* on the start page leads. `static/boot.js` reads this.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ContinueLink {
    /// The URL fragment, with its `#`.
    pub link: String,
    /// The text of the link, such as the question of the lesson.
    pub text: String,
}

/// What a tab needs to go on after a reload.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct TabState {
    /// The open run that proves the answer to a practice question.
    pub proof: Option<OpenedProof>,
    /// Whether the lesson editor is open.
    pub is_editing: bool,
    /// The key of the draft that the editor has had open last. Empty for none.
    pub draft: String,
    /// The key of the assignment that the tab has opened last. Empty for none.
    pub assignment: String,
    /// The token that gives full access to the server of a live page.
    pub live_token: Option<String>,
}
