//! What the members of share groups have done with their records, according to the trace.

use partitura_engine::base::{KeyId, NodeId, Offset, PartitionId};
use partitura_engine::trace::{Event, Fact, ShareStep};
use std::collections::{BTreeMap, BTreeSet};

/// The history of each share consumer.
#[derive(Debug, Clone, Default)]
pub(crate) struct ShareHistory(BTreeMap<NodeId, MemberHistory>);

/// The records that share consumers have handled.
#[derive(Debug, Clone, Default)]
pub(crate) struct MemberHistory {
    /// The subject and the sequence number of each processed record.
    pub(crate) processed: BTreeSet<(KeyId, u32)>,
    /// The offsets at which processing has failed.
    pub(crate) failed: BTreeSet<(PartitionId, Offset)>,
    /// The offsets that were rejected, or delivered too often.
    pub(crate) given_up: BTreeSet<(PartitionId, Offset)>,
}

impl ShareHistory {
    /// Records for each share consumer which records it has processed, failed on, or given up. A record is given up
    /// when it is rejected, or archived after too many deliveries.
    pub(super) fn note_event(&mut self, event: &Event) {
        match event.fact {
            Fact::ShareProcessed { subject, sequence, .. } => {
                self.member(event.node).processed.insert((subject, sequence));
            }
            Fact::ShareFailed { partition, offset, .. } => {
                self.member(event.node).failed.insert((partition, offset));
            }
            Fact::Share(fact) if matches!(fact.step, ShareStep::Rejected | ShareStep::Archived) => {
                let offsets = fact.first..fact.first + u64::from(fact.records);
                self.member(fact.member)
                    .given_up
                    .extend(offsets.start.until(offsets.end).map(|offset| (fact.partition, offset)));
            }
            _ => {}
        }
    }

    fn member(&mut self, node: NodeId) -> &mut MemberHistory {
        self.0.entry(node).or_default()
    }

    /// Merges the histories of a group's members.
    pub(crate) fn merged(&self, members: impl Iterator<Item = NodeId>) -> MemberHistory {
        let mut all = MemberHistory::default();
        for own in members.filter_map(|node| self.0.get(&node)) {
            all.processed.extend(&own.processed);
            all.failed.extend(&own.failed);
            all.given_up.extend(&own.given_up);
        }
        all
    }
}
