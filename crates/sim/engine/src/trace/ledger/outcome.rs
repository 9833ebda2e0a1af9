//! The delivery outcomes of records. Lessons, challenges and real clients share this result type and its labels.

use serde::{Deserialize, Serialize};
use std::iter::Sum;
use std::ops::{AddAssign, Index};

/// A way in which a record is not delivered exactly once. A record can have several of these outcomes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DeliveryOutcome {
    /// The application got an error for the record. After a timeout the record may be stored nevertheless.
    Refused,
    /// The record is in a dead-letter topic, and was not sent back.
    InDeadLetters,
    /// The record was acknowledged, but is not in the leader's log. While there is no leader, the most advanced replica
    /// is used. Records that retention, compaction or an administrator has removed do not count as lost.
    Lost,
    /// The record is duplicated in the leader's log.
    StoredTwice,
    /// A group has processed the record more than once.
    ProcessedTwice,
}

impl DeliveryOutcome {
    /// The outcome's name on the screen and in the terminal. It can follow a number: `3 records stored twice`.
    #[must_use]
    pub const fn label(self) -> &'static str {
        self.row().0
    }

    /// A short explanation of the outcome, shown next to its label.
    #[must_use]
    pub const fn about(self) -> &'static str {
        self.row().1
    }

    const fn row(self) -> (&'static str, &'static str) {
        match self {
            Self::Refused => ("refused", "send() reported an error"),
            Self::InDeadLetters => ("in the DLQ", "given up, and not sent back"),
            Self::Lost => ("acknowledged and lost", "not in the leader’s log"),
            Self::StoredTwice => ("stored twice", "duplicates in the log"),
            Self::ProcessedTwice => ("processed twice", "duplicates for the consumer"),
        }
    }
}

/// A kind of duplicate: how a record of a real client repeats an earlier record of its topic. A record counts only as
/// the first kind that matches.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DuplicateKind {
    /// The client got an error or no response for the earlier record, and sent it again:
    /// [`DeliveryOutcome::StoredTwice`].
    Retry,
    /// The record has the same key, value, headers and timestamp as an earlier one. MirrorMaker causes this after a
    /// restart, and so does a test that writes one value twice in a millisecond.
    SameTimestamp,
    /// The record has the same key, value and headers as an earlier one, but a new timestamp. Connect causes this after
    /// a restart, and so do heartbeat records.
    NewTimestamp,
}

impl DuplicateKind {
    /// The name of this kind of duplicate on the screen and in the terminal.
    #[must_use]
    pub const fn label(self) -> &'static str {
        self.row().0
    }

    /// A short explanation of this kind of duplicate, shown next to its label.
    #[must_use]
    pub const fn about(self) -> &'static str {
        self.row().1
    }

    const fn row(self) -> (&'static str, &'static str) {
        match self {
            Self::Retry => (
                DeliveryOutcome::StoredTwice.label(),
                "a retry after an error or no answer",
            ),
            Self::SameTimestamp => ("equal, same timestamp", "maybe a duplicate, but no retry was seen"),
            Self::NewTimestamp => ("equal, new timestamp", "maybe a duplicate: same key, value and headers"),
        }
    }
}

/// Number of records with each [`DeliveryOutcome`]. An outcome that cannot be observed is 0: for example, a broker does
/// not know what is processed.
///
/// The JSON keys are those of `partitura run --json`.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[allow(missing_docs)] // See `DeliveryOutcome`.
pub struct OutcomeCounts {
    pub refused: u64,
    pub dead_letters: u64,
    pub lost: u64,
    pub stored_twice: u64,
    /// The number of times that a record was processed again. Each repetition counts.
    #[serde(rename = "processed_again")]
    pub processed_twice: u64,
}

impl Index<DeliveryOutcome> for OutcomeCounts {
    type Output = u64;

    fn index(&self, outcome: DeliveryOutcome) -> &u64 {
        match outcome {
            DeliveryOutcome::Refused => &self.refused,
            DeliveryOutcome::InDeadLetters => &self.dead_letters,
            DeliveryOutcome::Lost => &self.lost,
            DeliveryOutcome::StoredTwice => &self.stored_twice,
            DeliveryOutcome::ProcessedTwice => &self.processed_twice,
        }
    }
}

impl AddAssign for OutcomeCounts {
    fn add_assign(&mut self, more: Self) {
        self.refused += more.refused;
        self.dead_letters += more.dead_letters;
        self.lost += more.lost;
        self.stored_twice += more.stored_twice;
        self.processed_twice += more.processed_twice;
    }
}

impl Sum for OutcomeCounts {
    fn sum<I: Iterator<Item = Self>>(all: I) -> Self {
        let mut sum = Self::default();
        all.for_each(|more| sum += more);
        sum
    }
}
