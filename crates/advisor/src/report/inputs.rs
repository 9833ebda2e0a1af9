//! The parts of a report besides the cluster: the user's choices, and the parse result of each pasted text.

use crate::read::Refusal;

/// The user's choices for the advisor, which add to the pasted texts.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Choices {
    /// The topic to analyse. Defaults to the group's topic, or else the first.
    pub topic: Option<String>,
    /// The group whose load is simulated. Defaults to the running group with the largest lag.
    pub group: Option<String>,
    /// The seconds between two pasted readings of a group's offsets. Overrides a `sleep` in the paste.
    pub seconds: Option<u32>,
    /// Whether both Java and librdkafka producers write to one topic, and so hash keys differently.
    pub has_two_hashes: bool,
}

/// The result of parsing one pasted text, for the user. It quotes nothing from the text.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Receipt {
    /// The file name, if the text came from a file.
    pub file: Option<String>,
    /// Sentences on what was read, and then on what was assumed or left out.
    pub sentences: Vec<String>,
    /// Warnings about errors in the text.
    pub cautions: Vec<String>,
    /// The reason if the whole text was rejected.
    pub refusal: Option<Refusal>,
}

impl Receipt {
    /// Whether the text was accepted without warnings.
    pub fn is_clean(&self) -> bool {
        self.refusal.is_none() && self.cautions.is_empty()
    }
}
