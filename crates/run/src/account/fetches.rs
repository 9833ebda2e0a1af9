//! The records that a real client has fetched. They stand for those that a simulated consumer has processed.

use super::traffic::RecordId;
use partitura_engine::base::{Micros, NodeId, Offset, PartitionId};
use partitura_engine::sim::World;
use partitura_engine::trace::{Event, Fact};
use std::ops::Range;

/// What one member of a group has got of one partition with one response.
pub(super) struct Fetch {
    /// The index of the group in the setup.
    pub(super) group: usize,
    /// The consumer that stands for the member.
    pub(super) consumer: NodeId,
    pub(super) partition: PartitionId,
    pub(super) offsets: Range<Offset>,
}

impl Fetch {
    /// A fetch names no group, so it counts for each group in which its client has the partition.
    pub(super) fn all_of(event: &Event, world: &World) -> Vec<Self> {
        let Fact::FetchedExternally {
            partition,
            from,
            offsets,
        } = event.fact
        else {
            return Vec::new();
        };
        let members = world.real_members().into_iter();
        let owners = members.filter(|member| member.client == event.node && member.partitions.contains(&partition));
        let fetches = owners.map(|member| Self {
            group: member.group,
            consumer: NodeId::Consumer(member.number),
            partition,
            offsets: from..from.saturating_add(offsets.into()),
        });
        fetches.collect()
    }

    /// Its records, each with its offset and the moment of its sending.
    pub(super) fn records<'w>(&self, world: &'w World) -> impl Iterator<Item = (Offset, RecordId, Micros)> + use<'w> {
        let (offsets, leader) = (self.offsets.clone(), world.authoritative_image().leader(self.partition));
        let replica = leader.and_then(|leader| world.replica_at(leader, self.partition));
        let Range { start, end } = offsets;
        let entries = replica
            .into_iter()
            .flat_map(move |replica| replica.log().entries_from(start));
        let records = entries
            .take_while(move |entry| entry.base_offset < end)
            .flat_map(|entry| {
                let records = entry.batch.records().iter().enumerate();
                records.map(|(place, own)| {
                    (
                        entry.offset_at(place),
                        (own.subject, own.sequence),
                        entry.batch.sent_us(place),
                    )
                })
            });
        records.filter(move |(offset, ..)| offsets.contains(offset))
    }
}
