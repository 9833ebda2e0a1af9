//! Views of the partitions, their replicas and their records.

use crate::base::{KeyId, NodeId, Offset, PartitionId, TopicId};
use crate::log::{Log, LogEntry};
use crate::observe::{PartitionProgress, PartitionView, RecordView, ReplicaView, TruncationView};
use crate::server::broker::{Replica, Truncation};
use crate::sim::Focus;
use crate::wire::PartitionState;

/// Highest number of keys listed per partition.
const TOP_KEYS: usize = 8;

impl Focus<'_> {
    /// Describes each partition of the topic: its replication, its share of the writes, and the group's progress.
    pub(super) fn partition_views(&self, topic: TopicId, progress: &[PartitionProgress]) -> Vec<PartitionView> {
        let counters = self.writes();
        let recent = |index: usize| counters.partitions.get(index).map_or(0, |p| p.recent(self.now));
        let image = self.image();
        let all: Vec<(PartitionId, &PartitionState)> = image.partitions_of(topic).collect();
        let all_recent: u64 = (0..all.len()).map(recent).sum();
        let views = all.into_iter().zip(progress).map(|((id, state), progress)| {
            let index = usize::from(id.index);
            let counted = counters.partitions.get(index);
            let sent = counted.map_or(0, |p| p.sent);

            // Kafka computes these metrics at leaders only.
            let has_leader = state.leader.is_some();
            let min_isr = self.effective_min_isr(topic, state);
            PartitionView {
                index: id.index,
                leader: state.leader,
                leader_epoch: state.leader_epoch,
                replicas: state.replicas.to_vec(),
                isr: state.isr.to_vec(),
                elr: state.elr.to_vec(),
                last_known_leader: state.last_known_leader,
                under_replicated: state.is_under_replicated(),
                offline: !has_leader,
                under_min_isr: state.is_under_min_isr(min_isr),
                at_min_isr: has_leader && state.isr.len() == min_isr,
                adding: state.adding.to_vec(),
                removing: state.removing.to_vec(),
                reassigning: state.is_reassigning(),
                unavailable_since_us: self.unavailable_since(id.index),
                sent,
                share_permille: permille(sent, counters.sent),
                recent_permille: permille(recent(index), all_recent),
                top: self.top_keys(index),
                heat_permille: self.partition_heat(id, state.leader),
                sent_per_s: self.sent_per_s(id.index),
                progress: progress.clone(),
            }
        });
        views.collect()
    }

    /// The records per second that the topic's producers have sent to a partition in the last seconds.
    pub(crate) fn sent_per_s(&self, partition: u16) -> u32 {
        let counted = self.writes().partitions.get(usize::from(partition));
        counted.map_or(0, |counted| counted.in_per_s(self.now))
    }

    fn top_keys(&self, partition: usize) -> Vec<(KeyId, u64)> {
        let Some(counted) = self.writes().partitions.get(partition) else {
            return Vec::new();
        };
        let top = counted.top(TOP_KEYS).into_iter();
        top.filter_map(|(index, count)| Some((self.dictionary.key_at(index)?, count)))
            .collect()
    }

    /// Describes each replica of the topic's partitions, including where its log diverges from the leader's.
    pub(super) fn replica_views(&self, topic: TopicId) -> Vec<ReplicaView> {
        let image = self.image();
        let placed = image
            .partitions_of(topic)
            .flat_map(|(id, state)| state.replicas.iter().map(move |b| (id, state, *b)));
        let views = placed.filter_map(|(id, state, broker)| {
            let replica = self.broker(broker)?.replica(id)?;
            // A follower's log is compared with the leader's, to find where it diverges.
            let leader = state.leader.filter(|leader| *leader != broker);
            let in_sync = state.isr.contains(&broker);
            let leader_replica = leader.and_then(|leader| {
                // A leader that has crashed may have lost the end of its log. An in-sync follower will not truncate to
                // that, so it is compared only with a leader that is running.
                let its_replica = self.broker(leader)?.replica(id)?;
                let is_leading = its_replica.is_leader() && self.is_alive(leader.into());
                (is_leading || !in_sync).then_some(its_replica)
            });
            Some(ReplicaView {
                partition: id.index,
                broker,
                is_leader: replica.is_leader() && self.is_alive(broker.into()),
                in_sync,
                leader_epoch: replica.leader_epoch,
                log_start: replica.log.start(),
                log_end: replica.log.end(),
                high_watermark: replica.high_watermark,
                diverges_at: leader_replica.map_or(replica.log.end(), |leader| replica.log.diverges_at(&leader.log)),
                last: self.last_records(id, replica),
                truncated: replica
                    .truncation()
                    .map(|truncation| self.truncation_view(id, truncation)),
            })
        });
        views.collect()
    }
}

fn permille(part: u64, whole: u64) -> u32 {
    u32::try_from((part * 1000 + whole / 2).checked_div(whole).unwrap_or(0)).unwrap_or(1000)
}

/// Iterates over the records of a log entry, as pairs of the entry and the record's index in the batch.
fn record_indexes(entry: &LogEntry) -> impl DoubleEndedIterator<Item = (&LogEntry, usize)> {
    (0..entry.batch.records().len()).map(move |index| (entry, index))
}

impl Focus<'_> {
    fn last_records(&self, id: PartitionId, replica: &Replica) -> Vec<RecordView> {
        let newest_first = replica
            .log
            .entries_backwards()
            .flat_map(|entry| record_indexes(entry).rev());
        let newest_first = newest_first.take_while(|(entry, index)| entry.offset_at(*index) >= replica.log.start());
        let newest_first = newest_first.map(|(entry, index)| self.record_view(id, entry, index));
        let mut last: Vec<RecordView> = newest_first.take(ReplicaView::LAST).collect();
        last.reverse();
        last
    }

    fn truncation_view(&self, id: PartitionId, truncation: &Truncation) -> TruncationView {
        let records = truncation.first.iter().flat_map(record_indexes);
        // A batch may start before the offset to which the log was truncated.
        let gone = records.filter(|(entry, index)| entry.offset_at(*index) >= truncation.to);
        let gone = gone.map(|(entry, index)| self.record_view(id, entry, index));
        TruncationView {
            at_us: truncation.at_us,
            to: truncation.to,
            records: truncation.records,
            first: gone.take(ReplicaView::LAST).collect(),
        }
    }

    /// Returns the record at `offset` in a replica's `log` of the partition `id`, or `None` if there is none.
    #[must_use]
    pub fn record_in(&self, id: PartitionId, log: &Log, offset: Offset) -> Option<RecordView> {
        let entry = log.entries_from(offset).next()?;
        Some(self.record_view(id, entry, entry.record_at(offset)?.0))
    }

    /// Describes the record at `index` in the entry's batch, including whether its producer got an acknowledgement.
    pub(super) fn record_view(&self, id: PartitionId, entry: &LogEntry, index: usize) -> RecordView {
        let record = &entry.batch.records()[index];
        // The ledger identifies a record by its ordinal: how many records its producer had sent to the partition
        // before.
        let ordinal = entry.batch.ordinal.wrapping_add(entry.batch.offset_delta(index));
        RecordView {
            offset: entry.offset_at(index),
            key: record.key,
            subject: record.subject,
            sequence: record.sequence,
            value: record.value,
            acknowledged: match entry.batch.producer {
                // A real client, connected from outside the simulation.
                NodeId::External(_) => self.is_acknowledged_externally(id, entry),
                producer => self.is_acknowledged(id, producer, ordinal),
            },
            sent_us: entry.batch.sent_us(index),
        }
    }
}
