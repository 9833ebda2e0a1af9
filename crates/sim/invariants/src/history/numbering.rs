//! The sequence numbers of idempotent producers, and what brokers forget about them.

use super::PartitionHistory;
use partitura_engine::base::{
    BrokerId, ErrorCode, LeaderEpoch, NodeId, Offset, PartitionId, ProducerEpoch, ProducerId,
};
use partitura_engine::log::{BATCHES_KEPT, LogEntry};
use partitura_engine::server::broker::Broker;
use partitura_engine::sim::World;
use partitura_engine::trace::{Event, Fact};
use smart_default::SmartDefault;
use std::collections::{BTreeMap, BTreeSet};

/// Tracks the sequence numbers of idempotent producers, and the cases in which Kafka itself does not recognize a
/// duplicate or a gap:
///
/// - A partition accepts any first sequence number of an unknown producer id (KIP-360). So a batch may arrive before
///   earlier ones that are still in flight to the previous leader. Those are rejected, and sent again in a new epoch,
///   together with this batch.
/// - A follower that has restarted its log at the leader's log start offset knows no producer of the deleted records.
/// - A leader knows the last [`BATCHES_KEPT`] batches of each producer. If responses of a previous leader are lost, the
///   producer sends new batches to the next leader before it retries the old ones. Those are rejected as out of order,
///   and sent again in a new epoch with all later unacknowledged ones (`TransactionManager.canRetry`).
/// - A producer snapshot has only the last batch of each producer (`ProducerStateManager.writeSnapshot`). A replica
///   loads one at each start, clean or not (`LogLoader.load`, `recoverSegment`), and after each truncation
///   (`UnifiedLog.rebuildProducerState`). A retry of an earlier batch is then rejected in the same way.
/// - A replica does not know the batches that were compacted before it replicated the log.
/// - A leader checks the timestamps of a batch before it looks for a duplicate. So it rejects the retry of a stored
///   batch that has become too old, and the later ones are sent again in a new epoch
///   (`docs/findings/stored-batch-is-refused-as-too-old.sh`).
/// - A batch that fails for good begins a new epoch, and renumbers the retry of an earlier batch that is in flight. If
///   that retry is stored and its response is lost, it is stored again
///   (`docs/findings/failed-record-duplicates-another.sh`).
///
/// A rejection is excused only if one of these cases applies to the broker that rejected the batch.
#[derive(Debug, Clone, Default)]
pub(crate) struct SequenceTracker {
    producers: BTreeMap<(PartitionId, NodeId), ProducerHistory>,
    /// The log end offset of each replica when it last loaded a producer snapshot.
    loaded_at: BTreeMap<(BrokerId, PartitionId), Offset>,
    /// The offset at which each replica last discarded its log and started an empty one.
    restarted_at: BTreeMap<(BrokerId, PartitionId), Offset>,
    /// For each leader epoch, the offset at which its leader last started an empty log. That leader has no producer
    /// state from before this offset.
    producer_state_from: BTreeMap<(PartitionId, LeaderEpoch), Offset>,
    /// The producers with a batch that was [`Follows::Unchecked`].
    unordered: BTreeSet<(PartitionId, NodeId)>,
    /// The batches of the workload's producers that were committed in the last step.
    pub(crate) committed: Vec<(PartitionId, LogEntry, Follows)>,
}

#[derive(Debug, Clone, SmartDefault)]
struct ProducerHistory {
    /// The producer id and epoch of the producer's last committed batch.
    id_and_epoch: Option<(ProducerId, ProducerEpoch)>,
    /// The base offset of the producer's last committed batch.
    #[default(Offset::ZERO)]
    last_offset: Offset,
    /// Whether the batches of the current producer epoch are [`Follows::Unchecked`].
    unchecked: bool,
    /// The offsets of stored batches whose retry was rejected because the broker had forgotten them. Each excuses
    /// duplicates in the first producer epoch that begins after it. The rejection can come before the batch is
    /// committed.
    refused: BTreeSet<Offset>,
    /// Whether the retry of a stored batch was rejected as too old. Later batches can then be sent again in any later
    /// epoch, because each further rejection bumps the epoch.
    was_too_old: bool,
    /// The ordinals of the batches that are being retried.
    retried: BTreeSet<u32>,
    /// The ordinals of the batches that were being retried when a later batch failed. Each excuses duplicates in a
    /// producer epoch that begins with that batch.
    renumbered: BTreeSet<u32>,
}

/// How a committed batch relates to the producer's earlier ones.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Follows {
    /// The batch must continue the producer's earlier batches, without duplicates.
    Directly,
    /// The batch starts a new epoch, in which earlier records may be repeated.
    InNewEpoch,
    /// The batch's leader did not know the producer, so nothing can be checked before the next epoch.
    Unchecked,
}

impl SequenceTracker {
    /// Whether Kafka may have stored the producer's batches out of order in this partition.
    pub(crate) fn may_be_unordered(&self, partition: PartitionId, producer: NodeId) -> bool {
        self.unordered.contains(&(partition, producer))
    }

    /// Records which replicas lose producer state, and which batches are rejected for that reason. The producer sends
    /// such a batch again in a new epoch, so the rejection excuses duplicates.
    pub(super) fn note_event(
        &mut self,
        event: &Event,
        world: &World,
        partitions: &BTreeMap<PartitionId, PartitionHistory>,
    ) {
        self.note_retries(event);
        let broker = BrokerId(event.node.number());
        match event.fact {
            // A replica loads a producer snapshot at each start and after each truncation.
            Fact::BrokerStarted => {
                let replicas = world.broker_of(broker).into_iter().flat_map(Broker::replicas);
                let ends = replicas.map(|(partition, replica)| ((broker, partition), replica.log.end()));
                self.loaded_at.extend(ends);
            }
            Fact::Truncated { partition, to, .. } => _ = self.loaded_at.insert((broker, partition), to),
            Fact::LogRestarted { partition, to, .. } => _ = self.restarted_at.insert((broker, partition), to),
            Fact::BecameLeader { partition, epoch } => {
                // If this leader once started over with an empty log, it has no producer state from before that.
                let restarted_at = self.restarted_at.get(&(broker, partition));
                self.producer_state_from
                    .extend(restarted_at.map(|offset| ((partition, epoch), *offset)));
            }
            Fact::BatchRetried {
                partition,
                error: ErrorCode::OutOfOrderSequenceNumber,
                ordinal,
                ..
            } => {
                // The retry's cause is the response, which tells which broker has refused the batch.
                let response = world.trace().get(event.cause);
                let refuser = response.map(|response| BrokerId(response.node.number()));
                let batch = (event.node, ordinal);
                if let Some((refuser, history)) = refuser.zip(partitions.get(&partition))
                    && let Some(offset) = self.forgotten((refuser, partition), batch, history, world)
                {
                    let known = self.producers.entry((partition, event.node)).or_default();
                    known.refused.insert(offset);
                }
            }
            Fact::RecordsFailed {
                partition,
                error: ErrorCode::InvalidTimestamp,
                ordinal,
                ..
            } => {
                // If the failed batch is stored after all, it was its retry that was refused as too old.
                let is_failed_batch =
                    |entry: &LogEntry| (entry.batch.producer, entry.batch.ordinal) == (event.node, ordinal);
                let mut replicas = world.brokers().filter_map(|broker| broker.replica(partition));
                let history = partitions.get(&partition);
                if history.is_some_and(|history| history.committed().iter().any(is_failed_batch))
                    || replicas.any(|replica| replica.log.entries_from(Offset::ZERO).any(is_failed_batch))
                {
                    self.producers.entry((partition, event.node)).or_default().was_too_old = true;
                }
            }
            _ => {}
        }
    }

    /// Tracks the batches that are being retried, and which of them get new sequence numbers because a later batch has
    /// failed.
    fn note_retries(&mut self, event: &Event) {
        let (Fact::BatchRetried { partition, ordinal, .. }
        | Fact::BatchAcknowledged { partition, ordinal, .. }
        | Fact::RecordsAbandoned { partition, ordinal, .. }
        | Fact::RecordsFailed { partition, ordinal, .. }) = event.fact
        else {
            return;
        };
        let known = self.producers.entry((partition, event.node)).or_default();
        // An ordinal identifies a batch, and earlier batches have lower ones. Each of these events ends an attempt.
        known.retried.remove(&ordinal);
        match event.fact {
            Fact::BatchRetried { .. } => _ = known.retried.insert(ordinal),
            Fact::RecordsFailed { .. } => known.renumbered.extend(known.retried.range(..ordinal)),
            _ => {}
        }
    }

    /// Returns the offset of the producer's stored batch with that ordinal, if the replica can no longer recognize a
    /// retry of it as a duplicate.
    fn forgotten(
        &self,
        (broker, partition): (BrokerId, PartitionId),
        (producer, ordinal): (NodeId, u32),
        history: &PartitionHistory,
        world: &World,
    ) -> Option<Offset> {
        // The replica's own batches after the committed ones count too.
        let replica = world.broker_of(broker).and_then(|broker| broker.replica(partition));
        let uncommitted = replica
            .into_iter()
            .flat_map(|replica| replica.log.entries_from(history.committed_end()));
        let all = history.committed().iter().chain(uncommitted);
        let batches: Vec<&LogEntry> = all.filter(|entry| entry.batch.producer == producer).collect();
        // A batch may be stored more than once. Take its latest copy.
        let index = batches.iter().rposition(|entry| entry.batch.ordinal == ordinal)?;
        let offset = batches[index].base_offset;
        let later = &batches[index + 1..];

        let offset_in =
            |offsets: &BTreeMap<_, Offset>| offsets.get(&(broker, partition)).copied().unwrap_or(Offset::ZERO);
        // A snapshot keeps only the last batch of a producer, so this batch is gone if the next one was in the log when
        // the replica last loaded a snapshot. Compaction can remove an earlier batch too.
        let is_replaced = |next: &&LogEntry| {
            next.base_offset < offset_in(&self.loaded_at)
                || history.script.log.cleanup.compact && history.may_have_removed(offset, world.now())
        };
        // A replica also knows only a producer's last few batches, and none from before it started over with an empty
        // log.
        let is_forgotten = later.len() >= BATCHES_KEPT
            || offset < offset_in(&self.restarted_at)
            || later.first().is_some_and(is_replaced);
        is_forgotten.then_some(offset)
    }

    /// Records a committed batch, and how it follows the earlier batches of its producer. Ignores batches that are not
    /// from the workload's producers.
    pub(super) fn note(&mut self, partition: PartitionId, entry: &LogEntry) {
        if matches!(entry.batch.producer, NodeId::Producer(_)) {
            let follows = self.follows(partition, entry);
            if follows == Follows::Unchecked {
                self.unordered.insert((partition, entry.batch.producer));
            }
            self.committed.push((partition, entry.clone(), follows));
        }
    }

    /// Returns how a committed batch follows the earlier ones of its producer, and remembers it as the last one.
    fn follows(&mut self, partition: PartitionId, entry: &LogEntry) -> Follows {
        let Some(sequence) = entry.batch.sequence() else {
            return Follows::Directly;
        };
        let known = self.producers.entry((partition, entry.batch.producer)).or_default();
        // A leader that has restarted with an empty log knows no producer from before that offset.
        let state_from = self.producer_state_from.get(&(partition, entry.leader_epoch));
        let leader_has_forgotten =
            known.id_and_epoch.is_some() && state_from.is_some_and(|from| known.last_offset < *from);
        known.last_offset = entry.base_offset;

        let id_and_epoch = Some((sequence.producer_id, sequence.epoch));
        let mut may_repeat = false;
        if known.id_and_epoch == id_and_epoch {
            known.unchecked |= leader_has_forgotten;
        } else {
            // The batch begins a new producer epoch, which uses up the rejections before it.
            let refused_later = known.refused.split_off(&entry.base_offset);
            // In each of these cases the producer can have sent stored records again, with new sequence numbers.
            may_repeat = known.unchecked
                || !known.refused.is_empty()
                || known.was_too_old
                || known.renumbered.contains(&entry.batch.ordinal);
            // A leader accepts any first sequence number from a producer id that it does not know.
            known.unchecked = sequence.base != 0
                && (leader_has_forgotten || known.id_and_epoch.is_none_or(|(id, _)| id != sequence.producer_id));
            known.id_and_epoch = id_and_epoch;
            known.refused = refused_later;
        }

        match (known.unchecked, may_repeat) {
            (true, _) => Follows::Unchecked,
            (false, true) => Follows::InNewEpoch,
            (false, false) => Follows::Directly,
        }
    }
}
