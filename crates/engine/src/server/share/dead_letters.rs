//! Dead-letter topics of share groups (KIP-1191).

use crate::base::{GroupId, KeyId, Offset, PartitionId, ValueId};
use crate::log::Record;
use crate::wire::ShareConfig;
use std::sync::Arc;

/// `errors.deadletterqueue.topic.name.prefix`: the prefix of all dead-letter topics.
pub const DEAD_LETTER_PREFIX: &str = "dlq.";

/// The dead-letter topics of share groups, with one partition each. Stands in for the brokers that write to them
/// (`ShareGroupDLQManager`): a dead letter is stored at once.
#[derive(Debug, Clone, Default)]
pub struct DeadLetterTopics(Vec<DeadLetterTopic>);

#[derive(Debug, Clone)]
struct DeadLetterTopic {
    name: Arc<str>,
    /// `errors.deadletterqueue.group.enable`.
    permits: bool,
    letters: Vec<ShareDeadLetter>,
}

/// A dead letter: a record that a share group has given up on.
#[derive(Debug, Clone)]
#[allow(missing_docs)] // Plain data.
pub struct ShareDeadLetter {
    /// The record's partition.
    pub partition: PartitionId,
    /// The record's offset.
    pub offset: Offset,
    pub group: GroupId,
    /// When the dead letter was written.
    pub at_us: crate::base::Micros,
    pub delivery_count: u16,
    /// Why the share group gave up on the record.
    pub why: DeadLetterReason,
    /// The key, if `errors.deadletterqueue.copy.record.enable` is set.
    pub key: Option<KeyId>,
    /// The record's value, if `errors.deadletterqueue.copy.record.enable` is set.
    pub value: Option<ValueId>,
}

/// Why a share group gives up on a record.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DeadLetterReason {
    /// A member rejected the record.
    Rejected,
    /// The record reached the delivery count limit.
    TooManyDeliveries,
}

impl DeadLetterReason {
    /// The text of the header `__dlq.errors.message`.
    pub fn message(self) -> &'static str {
        match self {
            DeadLetterReason::Rejected => "Offset rejected by client.",
            DeadLetterReason::TooManyDeliveries => "Offset delivery count exceeded the threshold.",
        }
    }
}

impl ShareDeadLetter {
    /// Returns the headers of the dead letter. `topic` is the topic of the original record.
    pub fn headers(&self, topic: &str) -> [(&'static str, String); 6] {
        [
            ("__dlq.errors.topic", topic.to_owned()),
            ("__dlq.errors.partition", self.partition.index.to_string()),
            ("__dlq.errors.offset", self.offset.to_string()),
            ("__dlq.errors.group", self.group.as_ref().to_owned()),
            ("__dlq.errors.delivery.count", self.delivery_count.to_string()),
            ("__dlq.errors.message", self.why.message().to_owned()),
        ]
    }
}

impl DeadLetterTopics {
    /// Creates a dead-letter topic. Groups may write to it only if it `permits` that
    /// (`errors.deadletterqueue.group.enable`).
    pub fn create(&mut self, name: &str, permits: bool) {
        if self.get(name).is_none() {
            self.0.push(DeadLetterTopic {
                name: name.into(),
                permits,
                letters: Vec::new(),
            });
        }
    }

    /// Sets `errors.deadletterqueue.group.enable` of a topic.
    pub fn permit(&mut self, name: &str, permits: bool) {
        self.create(name, permits);
        self.0
            .iter_mut()
            .filter(|topic| *topic.name == *name)
            .for_each(|topic| topic.permits = permits);
    }

    fn get(&self, name: &str) -> Option<&DeadLetterTopic> {
        self.0.iter().find(|topic| *topic.name == *name)
    }

    /// Returns the dead letters in the topic, from offset 0. Empty if the topic does not exist.
    pub fn letters(&self, name: &str) -> &[ShareDeadLetter] {
        self.get(name).map_or(&[], |topic| &topic.letters)
    }

    /// The dead letters of all topics.
    pub(crate) fn all(&self) -> impl Iterator<Item = &ShareDeadLetter> {
        self.0.iter().flat_map(|topic| &topic.letters)
    }

    /// Writes a dead letter to the group's dead-letter topic. Returns `false` if the topic does not exist or does not
    /// accept dead letters. The record is then lost, which only the broker's log reports.
    pub fn write(&mut self, config: &ShareConfig, mut letter: ShareDeadLetter, record: &Record) -> bool {
        let named = self.0.iter_mut().find(|topic| topic.name == config.dead_letter_topic);
        let Some(topic) = named.filter(|topic| topic.permits && topic.name.starts_with(DEAD_LETTER_PREFIX)) else {
            return false;
        };
        if config.copies_dead_letters {
            (letter.key, letter.value) = (record.key, record.value);
        }
        topic.letters.push(letter);
        true
    }
}
