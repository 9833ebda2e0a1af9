//! Committed offsets expire after `offsets.retention.minutes` (KIP-211, `OffsetMetadataManager.cleanupExpiredOffsets`).

use super::group::Group;
use super::records::{AfterWrite, tombstone_bytes};
use super::runtime::ShardContext;
use crate::base::PartitionId;
use crate::log::CoordinatorRecord;
use crate::trace::{Fact, GroupStateName};

impl Group {
    /// Writes tombstones for the expired offsets of a group without members. Retention counts from the commit, or from
    /// when the last member of a classic group left, whichever is later. So a consumer that uses `assign()` can lose
    /// its offset while it runs.
    pub(super) fn expire_offsets(&mut self, turn: &mut ShardContext) {
        let retention_us = u64::from(turn.config.offsets_retention_minutes) * 60_000_000;
        // Nothing can expire while the run is younger than the retention.
        let Some(cutoff_us) = turn.ctx.now().checked_sub(retention_us) else {
            return;
        };
        if self.state() != GroupStateName::Empty || self.state_since_us > cutoff_us {
            return;
        }

        let is_old = |(_, at_us): &(&PartitionId, &u64)| **at_us <= cutoff_us;
        let old = self.committed_at.iter().filter(is_old).map(|(partition, _)| *partition);
        // An offset that an open transaction may still change does not expire.
        let expired: Vec<PartitionId> = old
            .filter(|partition| !self.unstable_partitions().contains(partition))
            .collect();

        let mut records = Vec::new();
        let cause = turn.ctx.cause();
        for partition in expired {
            self.offsets.remove(&partition);
            self.committed_at.remove(&partition);
            let group = turn.ctx.dictionary().find_key(&self.id);
            turn.ctx.record_as_cause(Fact::OffsetExpired { group, partition });
            let group = self.id.clone();
            records.push((
                CoordinatorRecord::OffsetTombstone { group, partition },
                tombstone_bytes(&self.id),
            ));
        }
        if !records.is_empty() {
            self.store(records, AfterWrite::Nothing, None, turn);
        }
        turn.ctx.set_cause(cause);
    }
}
