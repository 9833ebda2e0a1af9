//! What a report has beside the cluster: the choices of the person, and a receipt for each text.

use crate::read::Refusal;

/// What no text says.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Choices {
    /// The topic that the questions are about. Without one it is that of the group, or the first.
    pub topic: Option<String>,
    /// The group whose load the runs have. Without one it is the group that runs and has the largest lag.
    pub group: Option<String>,
    /// The seconds between the two readings of a group.
    pub seconds: Option<u32>,
    /// Whether both Java and librdkafka write one topic.
    pub has_two_hashes: bool,
}

/// What became of one text. It quotes nothing of it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Receipt {
    /// The name of its file, if it had one.
    pub file: Option<String>,
    /// What was read, and then what was assumed or left out.
    pub sentences: Vec<String>,
    /// What is wrong in it.
    pub cautions: Vec<String>,
    /// Why nothing of it was read.
    pub refusal: Option<Refusal>,
}

impl Receipt {
    /// Whether the text was read without a caution.
    pub fn is_clean(&self) -> bool {
        self.refusal.is_none() && self.cautions.is_empty()
    }
}
