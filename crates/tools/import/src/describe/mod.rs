//! Parses the output of `kafka-topics --describe`, from Kafka 2.2 to 4.4 and from Confluent Platform.
//!
//! **Invariant:** a [`Refusal`] names a line by its number and never quotes it, because it could be a password.

mod entry;
mod noise;
mod terminal;

use crate::{Cluster, Partition, Topic};
use entry::{Entry, Label};
use std::collections::BTreeMap;
use tiny_sort::stable::sort_by_key;

/// The command whose output is read.
pub const COMMAND: &str = "kafka-topics.sh --bootstrap-server localhost:9092 --describe";
/// The maximum size of the text, in bytes.
pub const MAX_BYTES: usize = 8_000_000;

/// Why a text was not read. Lines count from 1.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum Refusal {
    /// The text has more than [`MAX_BYTES`].
    #[error("This is more than 8 MB. Describe fewer topics, with --topic.")]
    TooLarge,
    /// The text has no line about a partition.
    #[error("This is not the output of kafka-topics --describe: it lists no partition.")]
    NoPartition,
    /// This line is neither from the tool, nor a prompt or a warning.
    #[error(
        "Line {0} is not from kafka-topics --describe. Remove it, or join it to the line before if it was wrapped."
    )]
    OtherText(usize),
    /// This line is from the tool, but it is incomplete or contradicts itself.
    #[error("Line {0} is cut off or damaged. Write the output to a file, and take it from there.")]
    Damaged(usize),
    /// This line describes a topic or a partition for the second time.
    #[error("Line {0} describes a topic again. Keep only one output, so that all of it is from the same moment.")]
    Repeated(usize),
    /// This line describes a topic, but none of its partitions follows.
    #[error("The topic in line {0} has no partitions, so the output is cut off or filtered.")]
    EmptyTopic(usize),
}

impl Cluster {
    /// Reads the output of [`COMMAND`], in UTF-8 or UTF-16. Prompts and warnings around it are skipped.
    ///
    /// # Errors
    /// If the text has anything else, or is damaged.
    pub fn read(bytes: &[u8]) -> Result<Self, Refusal> {
        if bytes.len() > MAX_BYTES {
            return Err(Refusal::TooLarge);
        }
        let text = terminal::plain(partitura_format::decode_lossy(bytes));
        let lines: Vec<&str> = text.lines().collect();
        let is_partition = |line: &&str| Entry::parse(line).is_some_and(|entry| entry.has(Label::Partition));
        if !lines.iter().any(is_partition) {
            return Err(Refusal::NoPartition);
        }

        let mut reader = Reader::default();
        for (index, line) in lines.iter().enumerate() {
            match Entry::parse(line) {
                Some(entry) => reader.add(&entry, index + 1)?,
                None if noise::is_noise(&lines, index) => {}
                None => return Err(Refusal::OtherText(index + 1)),
            }
        }
        reader.finish()
    }
}

#[derive(Default)]
struct Reader {
    topics: BTreeMap<String, TopicDraft>,
}

#[derive(Default)]
struct TopicDraft {
    topic: Topic,
    /// The number of the first line about the topic.
    line: usize,
    partitions: BTreeMap<u32, Partition>,
    /// Whether a partition of the topic has had a column behind its ISR.
    has_more_columns: bool,
}

impl Reader {
    /// Adds the topic or the partition that `entry` describes. `line` is its line number, for a refusal.
    fn add(&mut self, entry: &Entry, line: usize) -> Result<(), Refusal> {
        let name = entry.topic_name().ok_or(Refusal::Damaged(line))?;
        let is_new = !self.topics.contains_key(name);
        let draft = self.topics.entry(name.to_owned()).or_default();
        if is_new {
            draft.topic.name = name.to_owned();
            draft.line = line;
        }

        // This is the topic's own line, which must come once, before those of its partitions.
        if !entry.has(Label::Partition) {
            draft.topic = entry.topic().ok_or(Refusal::Damaged(line))?;
            return if is_new { Ok(()) } else { Err(Refusal::Repeated(line)) };
        }

        let partition = entry.partition().ok_or(Refusal::Damaged(line))?;
        // If the line before had columns after its ISR and this one has none, it may be cut off in the middle of
        // its ISR.
        let has_more_columns = entry.has(Label::Elr) || entry.has(Label::Offline);
        let is_cut = draft.has_more_columns && !has_more_columns;
        draft.has_more_columns = has_more_columns;
        let is_out_of_range = draft
            .topic
            .partition_count
            .is_some_and(|count| partition.index >= count);
        if is_cut || is_out_of_range {
            return Err(Refusal::Damaged(line));
        }
        match draft.partitions.insert(partition.index, partition) {
            Some(_) => Err(Refusal::Repeated(line)),
            None => Ok(()),
        }
    }

    /// Returns the cluster with all topics that were read. Fails for a topic without any partition line.
    fn finish(self) -> Result<Cluster, Refusal> {
        let mut topics = Vec::new();
        for draft in self.topics.into_values() {
            if draft.partitions.is_empty() {
                return Err(Refusal::EmptyTopic(draft.line));
            }
            topics.push(Topic {
                partitions: draft.partitions.into_values().collect(),
                ..draft.topic
            });
        }
        // Internal topics go last. The sort is stable, so the order by name stays.
        sort_by_key(&mut topics, |topic| topic.name.starts_with("__"));
        Ok(Cluster { topics })
    }
}
