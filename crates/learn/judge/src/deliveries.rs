//! Collects from the events of a run what the source has sent and what was written to the databases.

use super::Design;
use partitura_engine::base::{BrokerId, EventId, GroupIndex, KeyId, Micros, NodeId, Offset, PartitionId, grown};
use partitura_engine::log::{FailureWhy, LogEntry, Timestamp};
use partitura_engine::sim::World;
use partitura_engine::trace::{Event, Fact};

/// A record that the source has sent.
#[derive(Debug, Clone, Copy)]
pub(super) struct SentRecord {
    /// The time of the `send()` call, or for a service the time when its row was committed.
    pub(super) at_us: Micros,
    /// The record's event time, which is read from the log once a leader has appended it.
    pub(super) timestamp: Timestamp,
}

/// A write to a database.
#[derive(Debug, Clone, Copy)]
pub(super) struct DatabaseWrite {
    pub(super) at_us: Micros,
    pub(super) subject: KeyId,
    /// The record's sequence number within its subject, or the value of a count.
    pub(super) sequence: u32,
    /// The timestamp of a count, which determines its window. `None` for a plain record.
    pub(super) count_time: Option<Timestamp>,
}

/// The records sent and the database writes of one run. They grow with the workload, which the challenge bounds.
#[derive(Debug, Clone, Default)]
pub(super) struct Deliveries {
    /// The sent records, by subject and then by sequence number, which starts at 1. A service request that committed no
    /// row leaves a gap.
    pub(super) sent: Vec<Vec<Option<SentRecord>>>,
    /// The writes to each database, in chronological order.
    pub(super) writes: Vec<Vec<DatabaseWrite>>,
    /// The time and the group index for each poison pill that was skipped without a dead letter.
    pub(super) discarded: Vec<(Micros, GroupIndex)>,
    /// The number of records that each consumer has processed, by consumer number.
    pub(super) processed: Vec<u64>,
    /// The index of the database that each group writes to, by group index.
    databases: Vec<Option<usize>>,
    /// The names of the topics whose records are counts.
    count_topics: Vec<String>,
    /// The subject and sequence number of the last record that failed as a poison pill.
    broken: Option<(KeyId, u32)>,
    has_windows: bool,
    /// The last event of the trace that was processed.
    absorbed: EventId,
}

impl Deliveries {
    pub(super) fn new(design: &Design) -> Self {
        let setup = &design.setup;
        let databases = &design.challenge.databases;
        let database_named = |name: &str| databases.iter().position(|database| database.name == name);
        // A count is the result of a stream step that counts records, as opposed to a record that is passed on.
        let counted = setup.topic_indexes().filter(|topic| design.has_counts(*topic));
        let mut count_topics: Vec<String> = counted.map(|topic| setup.topics[topic].name.clone()).collect();
        // The retry topics and the DLQ of a group that reads counts hold counts, too.
        for (index, group) in setup.indexed_groups() {
            if design.has_counts(setup.topics_of(index)[0]) {
                count_topics.extend(group.side_roles().into_iter().map(|role| setup.topic_for(index, role)));
            }
        }
        Self {
            writes: vec![Vec::new(); databases.len()],
            databases: setup
                .groups
                .iter()
                .map(|group| database_named(&group.downstream.name))
                .collect(),
            count_topics,
            has_windows: design.challenge.window_us() > 0,
            ..Self::default()
        }
    }

    /// Reads the trace events since the last call, and notes what was sent, written to a database, or thrown away.
    pub(super) fn absorb(&mut self, world: &World) {
        let source = world.on_topic(partitura_lesson::challenge::Challenge::source_topic(world.setup()));
        // Only windows need the timestamps of the records.
        let windowed_topic = if self.has_windows { source.topic_id() } else { None };
        for event in world.trace().since(self.absorbed) {
            match (event.fact, event.node) {
                // If the source is a service, a record counts as sent once the service has committed its row.
                (Fact::RecordSent { subject, sequence, .. }, NodeId::Producer(_))
                | (Fact::RowCommitted { subject, sequence }, _) => {
                    *self.sent_slot(subject, sequence) = Some(SentRecord {
                        at_us: event.at,
                        timestamp: event.at.cast_signed(),
                    });
                }
                (
                    Fact::Appended {
                        partition,
                        base_offset,
                        as_leader: true,
                        ..
                    },
                    NodeId::Broker(number),
                ) if Some(partition.topic) == windowed_topic => {
                    // Only the log has the real timestamps, which now replace the times of sending.
                    self.stamp(world, BrokerId(number), partition, base_offset);
                }
                (Fact::RecordProcessed { .. }, NodeId::Consumer(number)) => {
                    *grown(&mut self.processed, number.into()) += 1;
                    self.note_write(event, world);
                }
                (
                    Fact::AttemptFailed {
                        subject,
                        sequence,
                        why: FailureWhy::Poison,
                        ..
                    },
                    _,
                ) => {
                    // A poison pill need not reach any database, so do not count it as sent.
                    *self.sent_slot(world.dictionary().original(subject), sequence) = None;
                    self.broken = Some((subject, sequence));
                }
                // The skipped record is the poison pill that failed last. Without a DLQ, it is gone for good.
                (Fact::RecordSkipped { subject, sequence, .. }, node) if Some((subject, sequence)) == self.broken => {
                    let has_no_dlq =
                        |group: &GroupIndex| world.setup().groups[*group].application.stream_dlq().is_none();
                    if let Some(group) = world.application_of(node).filter(has_no_dlq) {
                        self.discarded.push((event.at, group));
                    }
                }
                _ => {}
            }
        }
        self.absorbed = world.trace().count();
    }

    fn sent_slot(&mut self, subject: KeyId, sequence: u32) -> &mut Option<SentRecord> {
        grown(
            grown(&mut self.sent, subject.index()),
            sequence.saturating_sub(1) as usize,
        )
    }

    /// Copies the timestamps of the batch at `offset` from the leader's log into the sent records. Only the log has
    /// them.
    fn stamp(&mut self, world: &World, leader: BrokerId, partition: PartitionId, offset: Offset) {
        let replica = world.replica_at(leader, partition);
        let Some(entry) = replica.and_then(|replica| replica.log().entries_from(offset).next()) else {
            return;
        };
        for (index, record) in entry.batch.records().iter().enumerate() {
            if let Some(sent) = self.sent_slot(record.subject, record.sequence) {
                sent.timestamp = entry.batch.timestamp_at(index);
            }
        }
    }

    /// Records a processed record as a write, if its group has a database.
    fn note_write(&mut self, event: &Event, world: &World) {
        let Fact::RecordProcessed {
            partition,
            offset,
            subject,
            sequence,
            ..
        } = event.fact
        else {
            return;
        };
        let group = world.application_of(event.node);
        let Some(database) = group.and_then(|group| *self.databases.get(group.0)?) else {
            return;
        };
        let topic = world.names().topics.get(usize::from(partition.topic.0));
        let is_count = topic.is_some_and(|topic| self.count_topics.iter().any(|name| **name == **topic));
        self.writes[database].push(DatabaseWrite {
            at_us: event.at,
            // `ad-1 via billing` counts as `ad-1`, which is how the source has sent it.
            subject: world.dictionary().original(subject),
            sequence,
            // A count from a stream step needs its timestamp, which tells its window.
            count_time: is_count.then(|| timestamp_of(world, partition, offset).unwrap_or_default()),
        });
    }
}

/// Looks up a consumed record's timestamp. Any replica will do, because every replica with that offset has the same
/// record.
fn timestamp_of(world: &World, partition: PartitionId, offset: Offset) -> Option<Timestamp> {
    let at = |entry: &LogEntry| Some(entry.batch.timestamp_at(entry.record_at(offset)?.0));
    let mut replicas = world.brokers().filter_map(|broker| broker.replica(partition));
    replicas.find_map(|replica| replica.log().entries_from(offset).next().and_then(at))
}
