//! `slow.records`: records that take longer to process than the others.

use crate::base::{Dictionary, Micros, Random, RecordId};

/// A rule that makes some records slow to process.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SlowRecords {
    /// The records that the rule selects.
    pub target: SlowTarget,
    /// The time that each of them takes.
    pub processing_us: Micros,
}

/// The records that [`SlowRecords`] selects.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum SlowTarget {
    /// All records about this subject, even if their key is salted or missing.
    Key(String),
    /// This percentage of all records.
    Percent(u8),
}

impl SlowRecords {
    /// Whether a record is slow. The answer is the same for each attempt and each consumer.
    #[must_use]
    pub fn selects(&self, (subject, sequence): RecordId, dictionary: &Dictionary) -> bool {
        let subject = dictionary.key_text(dictionary.original(subject));
        match &self.target {
            SlowTarget::Key(key) => **subject == **key,
            SlowTarget::Percent(percent) => Random::named(sequence.into(), subject).below(100) < u32::from(*percent),
        }
    }
}

impl super::ApplicationConfig {
    /// Returns how long a record takes in a consumer that needs `usual_us` for the others.
    #[inline]
    pub(crate) fn record_us(&self, record: RecordId, usual_us: Micros, dictionary: &Dictionary) -> Micros {
        match &self.slow_records {
            Some(slow) if slow.selects(record, dictionary) => slow.processing_us.max(usual_us),
            _ => usual_us,
        }
    }
}
