//! Harm to records.

use super::key_name;
use crate::derived::why::Labels;
use partitura_engine::base::{Offset, RecordId};
use partitura_format::{capitalised, counted, for_count, ordinal, shortened};
use std::rc::Rc;

partitura_format::table! {
    /// What can go wrong with a record, the worst first, with the id of its counter.
    pub enum HarmKind: &'static str {
        /// The producer counts it as stored, but no leader has it.
        Lost = "lost",
        /// The group has passed it without processing it.
        NeverProcessed = "never",
        /// The group has processed it again, other than in a replay.
        Repeated = "twice",
        /// The producer has given up on it.
        Refused = "refused",
        /// The record has failed, and its consumer has skipped it.
        Skipped = "skipped",
        /// The record has failed each attempt, and is in the DLQ.
        Dead = "dead",
        /// The record was processed after a later record about the same thing.
        Overtaken = "out-of-order",
    }
}

/// Harm of one kind.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub struct Harm {
    pub kind: HarmKind,
    pub records: u64,
    /// One of the records, if it is known.
    pub record: Option<RecordLabel>,
    /// Whether a broker has acknowledged all that the producers count as stored. With `acks=0`, none does.
    pub is_acknowledged: bool,
}

/// What tells a record from the others on the screen.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub struct RecordLabel {
    pub id: RecordId,
    /// Its offset, if its tile shows that one. Each retry topic has offsets of its own.
    pub offset: Option<Offset>,
    /// Its value, if someone has given it one.
    pub text: Option<Rc<str>>,
}

impl RecordLabel {
    /// Returns `“poison pill”`, `pen at offset 6` or `the 4th pen`.
    pub(super) fn name(&self, labels: &Labels) -> String {
        let (subject, sequence) = self.id;
        match (&self.text, self.offset) {
            (Some(text), _) => format!("“{}”", shortened(text, 24)),
            (None, Some(offset)) => format!("{} at offset {offset}", key_name(subject, labels)),
            (None, None) => format!("the {} {}", ordinal(sequence as usize), key_name(subject, labels)),
        }
    }

    /// The name at the start of a sentence. A key keeps its case.
    pub(super) fn subject(&self, labels: &Labels) -> String {
        match self.offset.filter(|_| self.text.is_none()) {
            Some(_) => format!("The record {}", self.name(labels)),
            None => capitalised(&self.name(labels)),
        }
    }
}

impl Harm {
    /// Names the one record, or counts them.
    pub(super) fn victims(&self, labels: &Labels) -> String {
        match &self.record {
            Some(record) if self.records == 1 => record.name(labels),
            _ => counted(self.records, "record"),
        }
    }

    pub(super) fn loss(&self) -> &'static str {
        if self.is_acknowledged {
            "acknowledged, and lost"
        } else {
            "sent, and lost"
        }
    }

    /// Says what has happened to the records, without a full stop.
    pub(super) fn sentence(&self, labels: &Labels) -> String {
        let subject = match &self.record {
            Some(record) if self.records == 1 => record.subject(labels),
            _ => counted(self.records, "record"),
        };
        let is = for_count(self.records as usize, "is", "are");
        match self.kind {
            HarmKind::Lost => format!("{subject} {is} in no leader's log: {}", self.loss()),
            HarmKind::NeverProcessed => format!("{subject} {is} never processed"),
            HarmKind::Repeated => format!("{subject} {is} processed twice"),
            HarmKind::Refused => format!("{subject} {is} refused: the producer gives up"),
            HarmKind::Skipped => format!("{subject} {is} skipped, and lost for the group"),
            HarmKind::Dead => format!("{subject} {is} in the DLQ, after the last attempt"),
            HarmKind::Overtaken => format!("{subject} {is} processed after a later one: out of order"),
        }
    }

    /// Like [`Self::sentence`], but without a number that a stream would soon make wrong.
    pub(super) fn lasting_sentence(&self, labels: &Labels) -> String {
        let is_users = self.records == 1 && self.record.as_ref().is_some_and(|record| record.text.is_some());
        match self.kind {
            HarmKind::Refused if !is_users => "Writes are refused".to_owned(),
            HarmKind::Skipped if !is_users => "Records are skipped".to_owned(),
            HarmKind::Dead if !is_users => "Records go to the DLQ".to_owned(),
            HarmKind::Overtaken if !is_users => "Records are out of order".to_owned(),
            _ => self.sentence(labels),
        }
    }
}
