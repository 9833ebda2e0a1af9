//! The sequence numbers of idempotent producers, and what brokers forget about them.

use crate::{Broken, Moment};
use partitura_engine::base::{BrokerId, ErrorCode, NodeId, Offset, PartitionId, ProducerEpoch, ProducerId};
use partitura_engine::log::{BATCHES_KEPT, LogEntry};
use partitura_engine::trace::Fact;
use std::collections::{BTreeMap, BTreeSet, VecDeque};

/// Cases in which Kafka itself does not recognize a duplicate or a gap:
///
/// - A partition accepts any first sequence number of an unknown producer id (KIP-360). So a batch may arrive before
///   earlier ones that are still on their way to the previous leader. Those are refused, and sent again in a new epoch,
///   together with this batch.
/// - After a clean shutdown a broker knows only the last batch of each producer (`ProducerStateManager.writeSnapshot`).
///   A retry of an earlier batch is refused as out of order, and sent again in a new epoch.
/// - The snapshot that it writes for each new segment has the same effect after a crash or a truncation.
/// - A follower that has restarted its log at the leader's log start offset knows no producer of the deleted records.
/// - A leader knows the last [`BATCHES_KEPT`] batches of each producer. If responses of a previous leader are lost, the
///   producer sends new batches to the next leader before it repeats the old ones. Those are refused as out of order,
///   and sent again in a new epoch with all later unacknowledged ones (`TransactionManager.canRetry`).
///
/// `T` is what an invariant remembers of a producer in a partition.
#[derive(Debug, Default)]
pub(super) struct Numbering<T> {
    remembered: BTreeMap<(PartitionId, NodeId), T>,
    producers: BTreeMap<(PartitionId, NodeId), Known>,
    /// Brokers whose last shutdown was clean.
    forgetful: BTreeSet<BrokerId>,
    /// Replicas that have restarted their logs.
    restarted: BTreeSet<(BrokerId, PartitionId)>,
    /// By partition: its leader has forgotten the sequence numbers of batches before this offset.
    forgotten_before: BTreeMap<PartitionId, Offset>,
}

#[derive(Debug, Clone, Default)]
struct Known {
    numbers: Option<(ProducerId, ProducerEpoch)>,
    unchecked: bool,
    /// Whether a forgotten batch was refused in this epoch.
    refused: bool,
    /// Ordinals of the last [`BATCHES_KEPT`] batches.
    last: VecDeque<u32>,
}

impl Known {
    fn add(&mut self, ordinal: u32) {
        self.last.push_back(ordinal);
        if self.last.len() > BATCHES_KEPT {
            self.last.pop_front();
        }
    }

    /// Whether the batch is older than all batches that its leader knows.
    fn is_forgotten(&self, ordinal: u32) -> bool {
        self.last.len() == BATCHES_KEPT && self.last.iter().all(|known| ordinal < *known)
    }
}

/// How a committed batch relates to the producer's earlier ones.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Follows {
    /// It continues them.
    Directly,
    /// It starts a new epoch, in which earlier records may be repeated.
    InNewEpoch,
    /// It starts in the middle of an epoch, so nothing can be checked before the next one. Or it was there before its
    /// leader forgot the producer.
    Unchecked,
}

impl<T: Default> Numbering<T> {
    /// Calls `check` for every newly committed batch of an idempotent producer, as long as no committed record may be
    /// lost. `check` gets what is remembered of the producer, which starts over with a new epoch.
    pub(super) fn check(
        &mut self,
        moment: &Moment,
        check: impl Fn(&mut T, PartitionId, &LogEntry) -> Result<(), String>,
    ) -> Result<(), Broken> {
        for forgotten in self.forgotten(moment) {
            self.remembered.retain(|(partition, _), _| *partition != forgotten);
        }
        for change in moment.changes().filter(|change| change.now.leads) {
            let id = change.partition;
            let history = moment.history.partition(id);
            for entry in history
                .filter(|history| !history.promise().is_void())
                .map_or(&[][..], |history| history.newly_committed())
            {
                let producer = entry.batch.producer;
                if !matches!(producer, NodeId::Producer(_)) || !moment.producer(producer).is_idempotent() {
                    continue;
                }
                let follows = self.note(id, entry);
                let remembered = self.remembered.entry((id, entry.batch.producer)).or_default();
                match follows {
                    Follows::Directly => {}
                    Follows::InNewEpoch => *remembered = T::default(),
                    Follows::Unchecked => continue,
                }
                check(remembered, id, entry).map_err(Broken::new)?;
            }
        }
        Ok(())
    }

    /// Notes which brokers forget sequence numbers, and which batches are refused for that reason. Returns the
    /// partitions whose new leader has forgotten them.
    fn forgotten(&mut self, moment: &Moment) -> Vec<PartitionId> {
        for event in moment.events() {
            if let Fact::BatchRetried {
                partition,
                error: ErrorCode::OutOfOrderSequenceNumber,
                ordinal,
                ..
            } = event.fact
                && let Some(known) = self.producers.get_mut(&(partition, event.node))
            {
                let mut replicas = moment.world.brokers().filter_map(|broker| broker.replica(partition));
                let has_rolled = replicas.any(|replica| replica.log.segments().iter().any(|segment| segment.base > 0));
                let is_before_the_last = known.last.iter().rev().skip(1).any(|earlier| *earlier == ordinal);
                known.refused |= known.is_forgotten(ordinal) || has_rolled && is_before_the_last;
            }
            let NodeId::Broker(number) = event.node else { continue };
            match event.fact {
                Fact::ProcessStopped => {
                    self.forgetful.insert(BrokerId(number));
                }
                Fact::LogRestarted { partition, .. } => {
                    self.restarted.insert((BrokerId(number), partition));
                }
                Fact::ProcessCrashed => {
                    self.forgetful.remove(&BrokerId(number));
                }
                _ => {}
            }
        }
        let new_leaders = moment.changes().filter(|change| change.became_leader());
        let forgetful = new_leaders.filter(|change| {
            self.forgetful.contains(&change.broker) || self.restarted.contains(&(change.broker, change.partition))
        });
        let forgotten: Vec<(PartitionId, Offset)> =
            forgetful.map(|change| (change.partition, change.now.end)).collect();
        self.forgotten_before.extend(forgotten.iter().copied());
        forgotten.into_iter().map(|(partition, _)| partition).collect()
    }

    /// Notes a committed batch of an idempotent producer.
    fn note(&mut self, partition: PartitionId, entry: &LogEntry) -> Follows {
        let Some(sequence) = entry.batch.sequence else {
            return Follows::Directly;
        };
        if self
            .forgotten_before
            .get(&partition)
            .is_some_and(|end| entry.base_offset < *end)
        {
            return Follows::Unchecked;
        }
        let known = self.producers.entry((partition, entry.batch.producer)).or_default();
        let is_forgotten = known.refused || known.is_forgotten(entry.batch.ordinal);
        known.add(entry.batch.ordinal);
        let numbers = Some((sequence.producer_id, sequence.epoch));
        if known.numbers == numbers {
            return if known.unchecked {
                Follows::Unchecked
            } else {
                Follows::Directly
            };
        }
        let was_unchecked = known.unchecked;
        known.numbers = numbers;
        known.refused = false;
        known.unchecked = sequence.base != 0;
        match (known.unchecked, was_unchecked || is_forgotten) {
            (true, _) => Follows::Unchecked,
            (false, true) => Follows::InNewEpoch,
            (false, false) => Follows::Directly,
        }
    }
}
