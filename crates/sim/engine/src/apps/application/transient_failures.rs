//! Decides which attempts fail at random (`failure.percent`).

use crate::base::{Dictionary, Random, RecordId, TopicId};
use std::collections::BTreeMap;

/// Random failures that depend only on a record and its attempt, and not on the order in which records are processed.
#[derive(Debug, Clone)]
pub(super) struct TransientFailures {
    seed: u64,
    /// How often each record has failed since it last succeeded. A consumer's own count will not do: it starts again
    /// after a restart or a redrive, and the record would then fail in the same way for ever.
    failed: BTreeMap<(TopicId, RecordId), u32>,
}

impl TransientFailures {
    pub(super) fn new(seed: u64) -> Self {
        Self {
            seed,
            failed: BTreeMap::new(),
        }
    }

    /// Returns whether the next attempt at a record of `topic` fails, as `percent` of all attempts do.
    pub(super) fn fails(&mut self, topic: TopicId, id: RecordId, percent: u32, dictionary: &Dictionary) -> bool {
        let (subject, sequence) = id;
        let failed = self.failed.remove(&(topic, id)).unwrap_or(0);
        // The same subject can have another id in another run.
        let name = format!("{} {sequence} {failed}", dictionary.key_text(subject));
        let fails = Random::named(self.seed, &name).below(100) < percent;
        if fails {
            self.failed.insert((topic, id), failed + 1);
        }
        fails
    }
}
