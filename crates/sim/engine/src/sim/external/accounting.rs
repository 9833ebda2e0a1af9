//! Updates the ledgers of real clients' records, and their groups in the setup, from the events of the brokers.

use crate::base::{Offset, PartitionId};
use crate::log::Log;
use crate::sim::World;
use crate::sim::accounting::ledger::{PartitionLedger, RecentRecords};
use crate::trace::Fact;
use std::collections::{BTreeMap, BTreeSet};

impl World {
    /// Calls `act` with the ledger of a partition and its authoritative log: the leader's, or else that of the most
    /// advanced replica. The log comes with a high watermark only if it is the leader's, and is `None` if the partition
    /// does not exist.
    pub(super) fn with_ledger<T>(
        &mut self,
        partition: PartitionId,
        act: impl FnOnce(&mut PartitionLedger, &mut RecentRecords, Option<(&Log, Option<Offset>)>) -> T,
    ) -> T {
        // These two are moved out while `act` runs, because the log borrows `self`.
        let mut ledger = std::mem::take(self.externals.ledgers.entry(partition).or_default());
        let mut recent = std::mem::take(&mut self.externals.recent);
        let empty;
        let state = self.image().partitions.get(&partition);
        let log = match state.map(|state| self.authoritative_replica(partition, state)) {
            Some(Some((authoritative_replica, log))) => {
                let leader = if authoritative_replica.leads {
                    self.leader_replica(partition)
                } else {
                    None
                };
                Some((log, leader.map(|replica| replica.high_watermark)))
            }
            // All replicas of the partition have lost their disks.
            Some(None) => {
                empty = Log::default();
                Some((&empty, None))
            }
            None => None,
        };
        let result = act(&mut ledger, &mut recent, log);
        self.externals.ledgers.insert(partition, ledger);
        self.externals.recent = recent;
        result
    }

    /// Handles the events since the last call for real clients: adds their new groups to the setup, and updates the
    /// ledgers, which count their lost and duplicated records.
    pub(in crate::sim) fn account_for_externals(&mut self) {
        // The partitions with new committed records, and those whose log may have lost some, each with the event.
        let mut to_read = BTreeSet::new();
        let mut may_have_lost = BTreeMap::new();
        // The groups whose assignment may have changed, and the pairs of group and topic with a new commit.
        let mut assigned = BTreeSet::new();
        let mut commits = BTreeSet::new();
        for event in self.trace.since(self.externals.absorbed) {
            match event.fact {
                Fact::GroupState { group, .. } | Fact::TargetAssignmentComputed { group, .. } => assigned.extend(group),
                Fact::OffsetCommitted { group, partition, .. } => commits.extend(group.zip(Some(partition.topic))),
                Fact::HighWatermarkMoved { partition, .. } => _ = to_read.insert(partition),
                Fact::BecameLeader { partition, .. }
                | Fact::LeaderLost { partition, .. }
                | Fact::UnflushedLost { partition, .. }
                | Fact::RemoteSegmentDeleted { partition, .. }
                | Fact::SegmentsDeleted {
                    partition,
                    as_leader: true,
                    ..
                }
                | Fact::LogCleaned {
                    partition,
                    as_leader: true,
                    ..
                } => _ = may_have_lost.insert(partition, event.id),
                Fact::DiskLost => may_have_lost.extend(self.externals.ledgers.keys().map(|id| (*id, event.id))),
                _ => {}
            }
        }
        self.externals.absorbed = self.trace.count();

        // A group of real clients joins the setup as a reader of the topics that it subscribes to or commits for.
        assigned.into_iter().for_each(|group| self.adopt_assigned_group(group));
        for (group, topic) in commits {
            self.adopt_real_group(group, topic);
        }

        // Topic ids are consecutive, so each id without a topic stands for a deleted one.
        let deleted = usize::from(self.image().next_topic_id) - self.image().topics.len();
        if std::mem::replace(&mut self.externals.deleted_topics, deleted) != deleted {
            self.forget_deleted_topics();
        }

        to_read.extend(may_have_lost.keys());
        to_read.retain(|partition| self.externals.ledgers.contains_key(partition));
        for &partition in &to_read {
            self.with_ledger(partition, |ledger, recent, log| {
                let Some((log, high_watermark)) = log else { return };
                // Check again which acknowledged batches are missing, and then read the new records.
                if let Some(event) = may_have_lost.get(&partition) {
                    ledger.compare(log, *event);
                }
                if let Some(high_watermark) = high_watermark {
                    ledger.read(partition, (log, high_watermark), recent);
                }
            });
        }
        if !to_read.is_empty() {
            // A lost record no longer counts as lost if its acknowledgement came late and its retry is now stored.
            self.withdraw_late_answers();
        }
    }

    /// Frees the tracked records of deleted topics. Records that were lost before the deletion stay in the report.
    fn forget_deleted_topics(&mut self) {
        let mut ledgers = std::mem::take(&mut self.externals.ledgers);
        let mut positions = std::mem::take(&mut self.externals.fetched_to);
        let image = self.image();
        for (_, ledger) in ledgers.iter_mut().filter(|(id, _)| image.is_deleted(id.topic)) {
            ledger.keep_only_lost();
        }
        positions.retain(|(.., partition), _| !image.is_deleted(partition.topic));
        self.externals.ledgers = ledgers;
        self.externals.fetched_to = positions;
    }
}
