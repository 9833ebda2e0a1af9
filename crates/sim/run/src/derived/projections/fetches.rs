//! The records that a real client has fetched. They count as the equivalent of those that a simulated consumer has
//! processed.

use super::traffic::RecordId;
use partitura_engine::base::{GroupId, GroupIndex, Micros, NodeId, Offset, PartitionId, ShortMap};
use partitura_engine::sim::{RealMember, World};
use partitura_engine::trace::{Event, Fact};
use std::ops::Range;

/// A range of records of one partition that a real member of a group has received.
pub(super) struct Fetch {
    /// The index of the group in the setup.
    pub(super) group: GroupIndex,
    /// The consumer node that represents the member.
    pub(super) consumer: NodeId,
    pub(super) partition: PartitionId,
    pub(super) offsets: Range<Offset>,
}

/// Attributes the fetches of real clients to groups.
///
/// A fetch request names no group. If one `client.id` owns a partition in several groups, their offset commits are
/// counted instead of their fetches.
#[derive(Debug, Clone, Default)]
pub(super) struct Fetches {
    /// The offset up to which records are counted, for each group and partition that a real member owns.
    counted_to: ShortMap<(GroupId, PartitionId), Offset>,
}

impl Fetches {
    /// Returns the records that a real group member has received, if the event shows any.
    pub(super) fn absorb(&mut self, event: &Event, world: &World) -> Option<Fetch> {
        let (Fact::FetchedExternally { partition, .. } | Fact::OffsetCommitted { partition, .. }) = event.fact else {
            return None;
        };
        let members = world.real_members();
        let mut owners = members.iter().filter(|member| member.partitions.contains(&partition));
        // A fetch names no group. If the client reads the partition in several groups, its commits count instead.
        let is_in_several_groups = |member: &RealMember| world.groups_fetching(member.client, partition).len() > 1;
        let (member, offsets) = match event.fact {
            Fact::FetchedExternally { from, offsets, .. } => {
                let member = owners.find(|member| member.client == event.node && !is_in_several_groups(member))?;
                let to = from.saturating_add(offsets.into());
                // `count_to` stores how far the group is counted, and returns the offset that it had before.
                self.count_to(to, member, partition, &members);
                (member, from..to)
            }
            Fact::OffsetCommitted { group, offset, .. } => {
                let is_in_group = |member: &RealMember| world.group_key(member.at_coordinator.id()) == group;
                let member = owners.find(|member| is_in_group(member) && is_in_several_groups(member))?;
                // The first commit does not show where the group has begun.
                let from = self.count_to(offset, member, partition, &members)?;
                if offset <= from {
                    return None;
                }
                (member, from..offset)
            }
            _ => return None,
        };
        Some(Fetch {
            group: member.group,
            consumer: NodeId::Consumer(member.number),
            partition,
            offsets,
        })
    }

    /// Records that the member's group is counted up to `end`, and returns the previous offset. On a new entry, also
    /// drops the partitions that no longer have an owner.
    fn count_to(&mut self, end: Offset, of: &RealMember, partition: PartitionId, all: &[RealMember]) -> Option<Offset> {
        let before = self.counted_to.insert((of.at_coordinator.id().clone(), partition), end);
        if before.is_none() {
            self.counted_to.retain(|(group, partition), _| {
                all.iter()
                    .any(|member| member.at_coordinator.id() == group && member.partitions.contains(partition))
            });
        }
        before
    }
}

impl Fetch {
    /// Returns the fetched records, each with its offset and the time at which it was sent.
    pub(super) fn records<'w>(&self, world: &'w World) -> impl Iterator<Item = (Offset, RecordId, Micros)> + use<'w> {
        let offsets = self.offsets.clone();
        let leader = world.authoritative_image().leader(self.partition);
        let replica = leader.and_then(|leader| world.replica_at(leader, self.partition));
        let Range { start, end } = offsets;
        let entries = replica
            .into_iter()
            .flat_map(move |replica| replica.log().entries_from(start));
        let records = entries
            .take_while(move |entry| entry.base_offset < end)
            .flat_map(|entry| {
                let records = entry.batch.records().iter().enumerate();
                records.map(|(index, own)| {
                    (
                        entry.offset_at(index),
                        (own.subject, own.sequence),
                        entry.batch.sent_us(index),
                    )
                })
            });
        // The first and the last batch may reach beyond the fetched range.
        records.filter(move |(offset, ..)| offsets.contains(offset))
    }
}
