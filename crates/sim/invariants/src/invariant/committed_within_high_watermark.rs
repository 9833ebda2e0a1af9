//! Committed offsets are within the log.

use crate::{CheckContext, Invariant, InvariantError, PartitionHistory, Waiver};
use partitura_engine::base::{Offset, PartitionId};
use partitura_engine::trace::{Fact, PositionWhy};
use std::collections::BTreeMap;

/// **No group commits an offset beyond the high watermark**, because uncommitted records cannot have been read.
/// Compares with the highest high watermark of any leader, since a new leader's may be lower at first (KIP-207). Holds
/// while no committed record of the partition is lost, and only beyond the highest position set with `seek()`:
/// `enable.auto.commit` also commits positions without a record.
#[derive(Debug, Default)]
pub(super) struct Rule {
    /// The highest position that an application was set to, by partition.
    set_to: BTreeMap<PartitionId, Offset>,
}

impl Invariant for Rule {
    /// Checks that no group commits an offset beyond the highest high watermark that the partition has had.
    fn check(&mut self, context: &CheckContext) -> Result<(), InvariantError> {
        for event in context.events() {
            // An action can move a group beyond the end of the log. A commit up to that position is waived below.
            if let Fact::PositionSet {
                partition,
                offset,
                why: PositionWhy::Reset | PositionWhy::Seek,
            } = event.fact
                && let Some(group) = context.world.group_of(event.node)
                && context.history.script().has_moved(group)
            {
                let furthest = self.set_to.entry(partition).or_insert(Offset::ZERO);
                *furthest = offset.max(*furthest);
            }
            let Fact::OffsetCommitted { partition, offset, .. } = event.fact else {
                continue;
            };
            let end = context
                .history
                .partition(partition)
                .map_or(Offset::ZERO, PartitionHistory::committed_end);
            let was_moved_beyond_end =
                offset > end && self.set_to.get(&partition).is_some_and(|set_to| offset <= *set_to);
            let moved = was_moved_beyond_end.then_some(Waiver::Moved);
            // The check is also waived if the partition was allowed to lose committed records.
            let waiver = context.history.loss(partition).or(moved);
            if context.count_unless_waived(waiver) && offset > end {
                let name = context.name_of(partition);
                let message =
                    format!("offset {offset} of {name} is committed for a group, and its log only up to {end}");
                return Err(InvariantError::at(event.id, message));
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tests::TestCluster;

    #[test]
    fn a_commit_beyond_the_high_watermark_is_noticed() {
        let mut cluster = TestCluster::healthy();
        let partition = cluster.partition();
        let leader = cluster.leader();
        let end = cluster.replica(leader).high_watermark;
        let committed = |offset| Fact::OffsetCommitted {
            group: None,
            partition,
            offset,
        };
        cluster.claim(leader.into(), committed(end));
        assert_eq!(cluster.violation(), None);
        cluster.claim(leader.into(), committed(end + 1));
        assert_eq!(cluster.violation(), Some("committed-within-high-watermark"));
    }
}
