//! Reads the results of a run.

use partitura_engine::base::Offset;
use partitura_engine::log::Timestamp;
use partitura_engine::observe::Metric;
use partitura_engine::sim::{Focus, World};
use partitura_engine::trace::FatalError;

/// Returns a metric of the first topic and its first group.
pub fn metric(world: &World, name: &str) -> u64 {
    Metric::named(name).unwrap().read(world.first(), None, None)
}

/// Returns several metrics of the first topic and its first group.
pub fn metrics<const N: usize>(world: &World, names: [&str; N]) -> [u64; N] {
    names.map(|name| metric(world, name))
}

/// Returns a metric of one partition of the first topic.
pub fn partition_metric(world: &World, partition: u16, name: &str) -> u64 {
    Metric::named(name)
        .expect(name)
        .read(world.first(), Some(partition), None)
}

/// Returns a metric of one key of the first topic.
pub fn key_metric(world: &World, key: &str, name: &str) -> u64 {
    Metric::named(name).unwrap().read(world.first(), None, Some(key))
}

/// Returns the focus on a group, and on the first topic that it reads.
pub fn group<'w>(world: &'w World, name: &str) -> Focus<'w> {
    let group = world
        .setup()
        .find_group(name)
        .expect("the run has a group of this name");
    world.on(world.setup().topics_of(group)[0], group)
}

/// Returns a metric of a group, on the first topic that it reads.
pub fn group_metric(world: &World, group_name: &str, name: &str) -> u64 {
    Metric::named(name)
        .expect(name)
        .read(group(world, group_name), None, None)
}

/// Returns several metrics of a group, on the first topic that it reads.
pub fn group_metrics<const N: usize>(world: &World, group_name: &str, names: [&str; N]) -> [u64; N] {
    names.map(|name| group_metric(world, group_name, name))
}

/// Returns the errors that have ended a process.
pub fn fatal_errors(world: &World) -> Vec<FatalError> {
    world.fatal_errors().iter().map(|ended| ended.error).collect()
}

/// A record in a log.
#[derive(Debug)]
pub struct StoredRecord {
    /// The index of its partition.
    pub partition: usize,
    /// The record's key. Empty if it has none.
    pub key: String,
    /// The entity that it is about.
    pub subject: String,
    /// The record's number among those about its subject.
    pub sequence: u32,
    /// The record's timestamp in the log.
    pub timestamp: Timestamp,
}

/// Returns the records of a topic that a `read_committed` consumer gets, partition after partition.
pub fn committed(world: &World, topic: &str) -> Vec<StoredRecord> {
    let topic = world.on_topic(
        world
            .setup()
            .find_topic(topic)
            .expect("the run has a topic of this name"),
    );
    let texts = world.dictionary();
    let mut stored = Vec::new();
    for (partition, replica) in topic.indexed_leaders_or_longest() {
        let log = replica.log();
        let entries = log.entries_between(Offset::ZERO, log.last_stable(replica.high_watermark()));
        for entry in entries.filter(|entry| !log.is_aborted(entry)) {
            for (index, record) in entry.batch.records().iter().enumerate() {
                stored.push(StoredRecord {
                    partition: partition.into(),
                    key: record.key.map_or(String::new(), |key| texts.key_text(key).to_string()),
                    subject: texts.key_text(record.subject).to_string(),
                    sequence: record.sequence,
                    timestamp: entry.batch.timestamp_at(index),
                });
            }
        }
    }
    stored
}
