//! The real clients that are members of the setup's groups, as their coordinators know them.

use crate::base::{Dictionary, GroupIndex, KeyId, MemberId, NodeId, Offset, PartitionId};
use crate::server::coordinator::Group;
use crate::setup::Limits;
use crate::sim::{Focus, World};
use std::sync::Arc;
use tiny_sort::stable::sort_by_key;

/// A real client in a group.
#[derive(Debug, Clone)]
#[allow(missing_docs)] // Plain data.
pub struct RealMember<'w> {
    /// The consumer number under which pictures draw the member. No simulated consumer has this number. It can change
    /// when another member joins or leaves.
    pub number: u8,
    /// The index of the member's group in the setup.
    pub group: GroupIndex,
    /// The member's group at the coordinator.
    pub at_coordinator: &'w Group,
    pub id: &'w MemberId,
    /// The node of the member's client. Members with the same `client.id` share a node.
    pub client: NodeId,
    /// The member's `client.id`.
    pub client_id: &'w Arc<str>,
    /// The member's assignment, over all topics.
    pub partitions: Arc<[PartitionId]>,
}

impl World {
    /// Returns the real clients that are members of the setup's groups, up to the number of consumers that a picture
    /// can show.
    #[must_use]
    pub fn real_members(&self) -> Vec<RealMember<'_>> {
        if !self.has_external_clients() {
            return Vec::new();
        }
        let groups = self.setup.indexed_groups();
        let groups = groups.filter_map(|(index, group_setup)| {
            let (_coordinator, group) = self.group_named(group_setup.name())?;
            Some((index, group))
        });
        // A member is a tuple of its client's node, its member id and its assigned partitions.
        let members = groups.flat_map(|(index, group)| group.members().map(move |member| (index, group, member)));
        let mut real: Vec<_> = members.filter(|(.., (client, ..))| client.is_external()).collect();
        sort_by_key(&mut real, |(index, _, (client, ..))| {
            (*index, self.dictionary.client_id(client.number()))
        });
        // Real members are shown as consumers, with the numbers that follow those of the simulated ones.
        let numbered = real.into_iter().zip((1..=u8::MAX).skip(self.nodes.consumers.len()));
        let shown = numbered.map(
            |((group, at_coordinator, (client, id, partitions)), number)| RealMember {
                number,
                group,
                at_coordinator,
                id,
                client,
                client_id: self.dictionary.client_id(client.number()),
                partitions,
            },
        );
        shown.take(Limits::MAX_CONSUMERS.into()).collect()
    }

    /// Returns the indexes of the setup's groups in which a real client is assigned `partition`. A fetch names no
    /// group, so it is attributed to one only if there is exactly one. There can be several, because all consumers of
    /// kafkajs or librdkafka share a `client.id` by default.
    #[must_use]
    pub fn groups_fetching(&self, client: NodeId, partition: PartitionId) -> Vec<GroupIndex> {
        let Some(topic) = self.trace.statistics.topic_with(partition.topic) else {
            return Vec::new();
        };
        let is_assigned = |group: &GroupIndex| {
            self.group_named(self.setup.groups[*group].name())
                .is_some_and(|(_coordinator, state)| {
                    state
                        .members()
                        .any(|(node, _id, assigned)| node == client && assigned.contains(&partition))
                })
        };
        self.trace
            .statistics
            .groups_reading(topic)
            .filter(is_assigned)
            .collect()
    }

    /// The offset up to which a member has fetched a partition. If no fetch can be [attributed](World::groups_fetching)
    /// to it, its group's committed offset counts, or else the fetches of earlier members.
    #[must_use]
    pub fn position_of(&self, member: &RealMember, partition: PartitionId) -> Option<Offset> {
        let fetched = self.externals.fetched_to.get(&(member.group, member.client, partition));
        let own = fetched.copied().or_else(|| member.at_coordinator.committed(partition));
        own.or_else(|| {
            let all = self.externals.fetched_to.iter();
            let of_group = all.filter(|((group, _, other), _)| *group == member.group && *other == partition);
            of_group.map(|(_, offset)| *offset).max()
        })
    }
}

impl<'w> Focus<'w> {
    /// Whether real clients have connected and the group has no simulated consumer. No broker knows what the members of
    /// such a group have processed.
    #[must_use]
    pub fn is_group_of_real_clients(self) -> bool {
        self.has_external_clients() && self.consumers_of(self.group().name()).next().is_none()
    }

    /// The keys that real clients have written to the topic, in the order in which the run has first seen them.
    pub fn real_keys(self) -> impl Iterator<Item = KeyId> {
        let writes = self.writes();
        let dictionary = self.world().dictionary();
        // The counters per key include simulated records, so ignore them if no real client has written.
        let subjects = if writes.real_producers.is_empty() {
            &[]
        } else {
            writes.subjects.as_slice()
        };
        // The counters are indexed by the key's position in the dictionary.
        let keys = subjects
            .iter()
            .enumerate()
            .filter(|(_, counters)| counters.sent > 0)
            .filter_map(|(index, _)| dictionary.key_at(index));
        // These two entries of the dictionary are placeholders, and no keys that a client has sent.
        keys.filter(|key| ![Dictionary::NO_KEY, Dictionary::OTHER_KEYS].contains(&&**dictionary.key_text(*key)))
    }

    /// The real members of the group.
    #[must_use]
    pub fn own_real_members(self) -> Vec<RealMember<'w>> {
        let mut members = self.world().real_members();
        members.retain(|member| member.group == self.group);
        members
    }

    /// The `client.id` of each real client that has written to the topic.
    pub fn real_producers(self) -> impl Iterator<Item = &'w Arc<str>> {
        let numbers = self.writes().real_producers.iter();
        numbers.map(move |number| self.world().dictionary.client_id(*number))
    }

    /// The number of records per second that were sent to the topic in the last seconds. It is measured, because real
    /// clients have no rate in the setup.
    #[must_use]
    pub fn measured_rate(self) -> u32 {
        let rates = self.writes().partitions.iter().map(|own| own.in_per_s(self.now));
        rates.fold(0, u32::saturating_add)
    }
}
