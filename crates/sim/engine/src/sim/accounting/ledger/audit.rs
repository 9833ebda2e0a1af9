//! The audit: which records are in the leaders' logs, and which are there twice. Reads each log once, and then only new
//! records.

use super::application_repeats::ApplicationDuplicates;
use crate::base::{BrokerId, Intervals, LeaderEpoch, NodeId, Offset, PartitionId, RecordSet, ShortMap};
use crate::log::Log;
use crate::server::broker::Replica;
use crate::sim::{Focus, World};
use crate::wire::PartitionState;
use smart_default::SmartDefault;
use std::ops::Range;

/// The records found in the authoritative logs of one topic, by partition.
#[derive(Debug, Clone, Default)]
pub(crate) struct Audit {
    partitions: Vec<PartitionAudit>,
    repeats: ApplicationDuplicates,
    /// What was lost when the topic's deletion was requested. No log can tell afterwards.
    pub(super) before_deletion: Losses,
}

/// The acknowledged records that a topic has lost.
#[derive(Debug, Clone, Default)]
pub(super) struct Losses {
    /// The ordinals of each producer in each partition.
    pub(super) of_producers: ShortMap<(NodeId, u16), Vec<Range<u32>>>,
    /// The number of records of applications and systems in each partition.
    pub(super) relayed: Vec<u64>,
}

/// Records found in the log of one partition.
#[derive(Debug, Clone, SmartDefault)]
struct PartitionAudit {
    authoritative_replica: Option<AuthoritativeReplica>,
    #[default(Offset::ZERO)]
    read_to: Offset,
    /// The value of [`Log::rewrites`] when the log was last read.
    rewrites: u32,
    /// The log start offset when the log was last read.
    #[default(Offset::ZERO)]
    start: Offset,
    /// The records found of each producer, indexed by its number minus 1.
    lanes: Vec<StoredOrdinals>,
    /// The records that applications and systems have written.
    relayed: RecordSet,
}

/// The ordinals of one producer's records that are in a partition's log, and of those that are there more than once.
#[derive(Debug, Clone, Default)]
pub(crate) struct StoredOrdinals {
    pub(crate) stored: Intervals,
    pub(crate) twice: Intervals,
}

/// The replica whose log counts as the truth of a partition: the leader's, or else the most advanced one.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct AuthoritativeReplica {
    pub(crate) broker: BrokerId,
    /// The epoch in which the replica leads, or else the epoch of its last record. Within an epoch, a log only grows.
    epoch: LeaderEpoch,
    pub(crate) leads: bool,
    /// Whether the replica itself believes that it leads in `epoch`, as a deposed leader can for a long time.
    pub(crate) only_appends: bool,
}

impl Audit {
    /// Reads the records that were appended since the last call.
    pub(crate) fn refresh(&mut self, focus: Focus) {
        for (id, state) in focus.topic_partitions() {
            let index = usize::from(id.index);
            if index >= self.partitions.len() {
                self.partitions.resize_with(index + 1, PartitionAudit::default);
            }
            let partition_audit = &mut self.partitions[index];
            let starts_over = match focus.authoritative_replica(id, state) {
                Some((authoritative_replica, log)) => partition_audit.read(authoritative_replica, log),
                // The last replica has gone with its disk.
                None => std::mem::take(partition_audit).authoritative_replica.is_some(),
            };
            if starts_over {
                // The log was read again from its start, so the search for duplicates starts over too.
                self.repeats = ApplicationDuplicates::default();
            }
        }
        if ApplicationDuplicates::are_possible(focus) {
            for (id, state) in focus.topic_partitions() {
                if let Some((_, log)) = focus.authoritative_replica(id, state) {
                    self.repeats.read(id.index, log);
                }
            }
        }
    }

    /// Counts, for each partition, the records that applications and systems have stored more than once.
    pub(crate) fn repeats(&self) -> impl Iterator<Item = u64> {
        self.repeats.by_partition()
    }

    /// Counts, for each partition, the records that were acknowledged to applications and systems, and that no
    /// partition has any more. A record that was written again is not lost.
    pub(crate) fn lost_relayed(&self, topic: Focus) -> Vec<u64> {
        let identities = &topic.writes().identities;
        let mut counted: Vec<RecordSet> = Vec::new();
        for (index, acknowledged) in identities.acknowledged.iter().enumerate() {
            // `relayed` has the records of applications and systems that a log holds. Subtracting the partition's own
            // first is a shortcut, which usually leaves nothing. Without one, `expired` does as well.
            let own = self
                .partitions
                .get(index)
                .map(|partition_audit| &partition_audit.relayed);
            let missing = acknowledged.without(own.unwrap_or(&identities.expired));
            let stored = self.partitions.iter().map(|partition_audit| &partition_audit.relayed);
            // A record is not lost if it has expired or is in any partition, and it counts for one partition only.
            let known = std::iter::once(&identities.expired).chain(stored).chain(&counted);
            let lost = known.fold(missing, |missing, known| missing.without(known));
            counted.push(lost);
        }
        counted.iter().map(RecordSet::count).collect()
    }

    /// Returns whether all logs are read to their ends.
    pub(crate) fn is_fresh(&self, focus: Focus) -> bool {
        focus.topic_partitions().all(|(id, state)| {
            let partition_audit = self.partitions.get(usize::from(id.index));
            match (partition_audit, focus.authoritative_replica(id, state)) {
                (partition_audit, None) => partition_audit.is_none_or(|read| read.authoritative_replica.is_none()),
                (None, Some(_)) => false,
                (Some(partition_audit), Some((authoritative_replica, log))) => {
                    partition_audit.has_read(authoritative_replica, log)
                }
            }
        })
    }

    /// The records of a producer found in a partition.
    pub(crate) fn found(&self, producer: NodeId, partition: u16) -> Option<&StoredOrdinals> {
        let NodeId::Producer(number) = producer else {
            return None;
        };
        let partition_audit = self.partitions.get(usize::from(partition))?;
        partition_audit.lanes.get(usize::from(number).checked_sub(1)?)
    }
}

impl PartitionAudit {
    fn has_read(&self, authoritative_replica: AuthoritativeReplica, log: &Log) -> bool {
        self.authoritative_replica == Some(authoritative_replica)
            && self.start == log.start()
            && self.read_to == log.end()
            && self.rewrites == log.rewrites()
    }

    /// Reads the new records of the log. Returns whether it had to start over from the beginning.
    fn read(&mut self, authoritative_replica: AuthoritativeReplica, log: &Log) -> bool {
        if self.has_read(authoritative_replica, log) {
            return false;
        }
        // A leader only appends. A different log, or one that may have been truncated, is read again from its start.
        let starts_over = self.authoritative_replica != Some(authoritative_replica)
            || !authoritative_replica.only_appends
            || log.end() < self.read_to
            || (self.start, self.rewrites) != (log.start(), log.rewrites());
        if starts_over {
            self.lanes.clear();
            self.relayed = RecordSet::default();
            self.start = log.start();
            self.read_to = log.start();
            self.rewrites = log.rewrites();
            self.authoritative_replica = Some(authoritative_replica);
        }

        // Skip the batches with a payload: they come from real clients, which have a ledger of their own. Also skip the
        // records before the log start offset, which no one can read although their segment may still be there.
        for entry in log
            .scan_from(self.read_to)
            .filter(|entry| entry.batch.payload().is_none())
        {
            // The records of applications and systems are identified by their subject and sequence number.
            let NodeId::Producer(number) = entry.batch.producer else {
                for (_, record) in entry.records().filter(|(offset, _)| *offset >= self.start) {
                    self.relayed.insert(record.subject, record.sequence);
                }
                continue;
            };
            // A producer's records are identified by their ordinal: how many it has sent to this partition before.
            let producer_index = usize::from(number.saturating_sub(1));
            if producer_index >= self.lanes.len() {
                self.lanes.resize_with(producer_index + 1, StoredOrdinals::default);
            }
            let found = &mut self.lanes[producer_index];
            let first = entry.batch.ordinal;
            let ordinal = |offset: Offset| first.saturating_add((offset - entry.base_offset).offsets() as u32);
            for offsets in entry.offset_ranges() {
                let first_readable = offsets.start.max(self.start).min(offsets.end);
                let ordinals = ordinal(first_readable)..ordinal(offsets.end);
                for again in found.stored.common(&ordinals) {
                    found.twice.add(again);
                }
                found.stored.add(ordinals);
            }
        }
        self.read_to = log.end();
        starts_over
    }
}

impl Focus<'_> {
    /// Whether the topic was deleted, and not created again.
    #[must_use]
    pub fn is_deleted(&self) -> bool {
        self.topic_id().is_some_and(|id| self.image().topics.get(&id).is_none())
    }

    /// The topic's partitions in the authoritative metadata image.
    pub(crate) fn topic_partitions(&self) -> impl Iterator<Item = (PartitionId, &PartitionState)> {
        let image = self.image();
        self.topic_id()
            .into_iter()
            .flat_map(move |topic| image.partitions_of(topic))
    }
}

impl World {
    /// Returns the log of a partition: the leader's, or the most advanced replica's while there is no leader. `None` if
    /// no broker has a replica.
    #[must_use]
    pub fn log_of(&self, id: PartitionId) -> Option<&Log> {
        let (_, log) = self.authoritative_replica(id, self.image().partitions.get(&id)?)?;
        Some(log)
    }

    /// The replica whose log is authoritative: the leader's, once the leader has applied its own election. Before that,
    /// and while there is no leader, the most advanced replica's.
    pub(crate) fn authoritative_replica(
        &self,
        id: PartitionId,
        state: &PartitionState,
    ) -> Option<(AuthoritativeReplica, &Log)> {
        let leads = |replica: &&Replica| replica.is_leader() && replica.leader_epoch == state.leader_epoch;
        if let Some(broker) = state.leader
            && let Some(replica) = self.replica(broker, id).filter(leads)
        {
            let epoch = state.leader_epoch;
            let authoritative_replica = AuthoritativeReplica {
                broker,
                epoch,
                leads: true,
                only_appends: true,
            };
            return Some((authoritative_replica, &replica.log));
        }

        let candidates = state.replicas.iter().filter_map(|broker| {
            let replica = self.replica(*broker, id)?;
            let epoch = replica
                .log
                .entries_backwards()
                .next()
                .map_or(0, |entry| entry.leader_epoch);
            let candidate = AuthoritativeReplica {
                broker: *broker,
                epoch,
                leads: false,
                only_appends: replica.is_leader() && replica.leader_epoch == epoch,
            };
            Some((candidate, &replica.log))
        });
        // The epoch counts before the length, because a longer log from an earlier epoch has diverged. A deposed leader
        // wins a tie, or it would take turns with its followers, and each turn would have the log read again.
        candidates.max_by_key(|(one, log)| (one.epoch, log.end(), one.only_appends, std::cmp::Reverse(one.broker)))
    }

    fn replica(&self, broker: BrokerId, partition: PartitionId) -> Option<&Replica> {
        self.broker(broker)?.replica(partition)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::SECOND;
    use crate::setup::{Setting, Setup, parse_action};

    /// Each change would have the whole log read again.
    #[test]
    fn a_deposed_leader_stays_the_authoritative_replica_while_its_followers_catch_up() {
        let mut setup = Setup::new(1, "orders");
        for (name, value) in [
            ("own.keys", "a,b,c,d,e,f"),
            ("rate", "100"),
            ("replication.factor", "3"),
        ] {
            Setting::named(name).unwrap().apply(value, &mut setup).unwrap();
        }
        let mut world = World::new(&setup);
        world.run_until(5 * SECOND);
        world.command(&parse_action("cut:ctrl1:all").unwrap());
        let mut seen = Vec::new();
        for millis in 20_000..21_000 {
            world.run_until(millis * 1_000);
            let focus = world.first();
            let of_partition = |(id, state)| world.authoritative_replica(id, state).unwrap().0;
            seen.push(Vec::from_iter(focus.topic_partitions().map(of_partition)));
        }
        seen.dedup();
        assert_eq!(seen.len(), 1, "{seen:?}");
        assert!(seen[0].iter().all(|replica| replica.only_appends && !replica.leads));
    }
}
