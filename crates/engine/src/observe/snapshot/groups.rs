//! Views of the groups: their members, and their progress in each partition.

use crate::base::{Micros, Offset, PartitionId};
use crate::observe::{GroupPartitionView, GroupView, MemberView};
use crate::server::broker::Replica;
use crate::server::coordinator::Group;
use crate::sim::{Focus, RealMember};
use crate::trace::GroupStateName;

impl Focus<'_> {
    pub(super) fn group_views(&self) -> Vec<GroupView> {
        self.group_names().iter().map(|name| self.group_view(name)).collect()
    }

    /// Describes the group `name`. Its state and members are filled in only while a coordinator has the group.
    fn group_view(&self, name: &str) -> GroupView {
        let found = self.group_named(name);
        let group = found.map(|(_, group)| group);
        let history = self.group_key(name).and_then(|key| self.trace.groups().of(key));
        let reads = self
            .setup
            .find_group(name)
            .and_then(|group| self.trace.statistics.reads(self.topic, group));
        let mut view = GroupView {
            id: name.to_owned(),
            partitions: self.group_partitions(name, group),
            rebalances: history.map_or(0, |history| history.rebalanced),
            processed: reads.map_or(0, |reads| reads.processed),
            ..GroupView::default()
        };
        if let Some((broker, group)) = found {
            view.state = group.state().name();
            view.generation = group.generation();
            view.coordinator = Some(broker.id());
            view.protocol = if group.uses_consumer_protocol() {
                "consumer"
            } else {
                "classic"
            };
            view.member_list = self.members(group);
            view.members = u32::try_from(view.member_list.len()).unwrap_or(u32::MAX);
        } else if history.is_some_and(|history| history.is_dead) {
            // DescribeGroups reports a group that does not exist as Dead.
            view.state = GroupStateName::Dead.name();
        }
        view
    }

    /// Describes the group's members, each with its partitions of the topic.
    fn members(&self, group: &Group) -> Vec<MemberView> {
        let topic = self.topic_id();
        // A real member is an actual Kafka client that has connected from outside. It gets a consumer number after
        // those of the simulated consumers, or is left out if no picture could show it.
        let real = self.real_members();
        let numbered = group.members().filter_map(|(node, id, partitions)| {
            let is_same_member = |member: &&RealMember| member.id == id && member.at_coordinator.id() == group.id();
            if !node.is_external() {
                return Some((node.number(), None, id, partitions));
            }
            let number = real.iter().find(is_same_member)?.number;
            let client_id = self.dictionary.client_id(node.number()).clone();
            Some((number, Some(client_id), id, partitions))
        });
        let members = numbered.map(|(consumer, client_id, id, partitions)| MemberView {
            consumer,
            client_id,
            id: id.clone(),
            instance_id: group.instance_of(id),
            assigned: partitions
                .iter()
                .filter(|partition| Some(partition.topic) == topic)
                .map(|partition| partition.index)
                .collect(),
        });
        members.collect()
    }

    /// Describes the lag and owner of each of the topic's partitions in the group `name`. `group` is the coordinator's
    /// state of it, if there is one.
    fn group_partitions(&self, name: &str, group: Option<&Group>) -> Vec<GroupPartitionView> {
        let history = self.group_key(name).and_then(|key| self.trace.groups().of(key));
        // Real members are actual Kafka clients that have connected from outside the simulation.
        let mut real = self.real_members();
        real.retain(|member| **member.at_coordinator.id() == *name);
        let real_owner = |id| Some(real.iter().find(|member| member.partitions.contains(&id))?.number);
        let of_topic = self.topic_partitions().map(|(id, _)| {
            let leader = self.running_leader(id);
            let end = leader.map(|replica| replica.high_watermark);
            let committed = self.committed_by(name, group, id);
            let lag = self.lag_of(name, group, id);
            let lag_us = match leader {
                // The age of the oldest record that counts as lag.
                Some(replica) if lag > 0 => self.age_of(replica, self.lag_start(name, id, committed)),
                _ => 0,
            };
            // The time without an owner is tracked for simulated consumers only, so it would be wrong with real ones.
            let unowned_us = match history {
                Some(history) if real.is_empty() => history.unowned_us(id, self.now),
                _ => 0,
            };
            GroupPartitionView {
                partition: id.index,
                committed,
                end,
                lag,
                lag_us,
                owner: self.owner(name, id).or_else(|| real_owner(id)),
                unowned_us,
            }
        });
        of_topic.collect()
    }

    /// Returns the number of the member that believes it owns the partition. If two do, the higher generation wins:
    /// the other has not yet noticed that it lost the partition.
    fn owner(&self, group: &str, partition: PartitionId) -> Option<u8> {
        let owners = self.consumers_of(group).filter(|(_, consumer)| {
            let mut owned = consumer.owned();
            consumer.is_member_or_assigned() && owned.any(|owned| owned.partition == partition)
        });
        let latest = owners.max_by_key(|(_, consumer)| consumer.generation());
        latest.map(|(number, _)| number)
    }

    /// The age of the first record at or after an offset; 0 if there is none.
    pub(crate) fn age_of(&self, replica: &Replica, offset: Offset) -> Micros {
        let mut entries = replica.log.entries_from(offset);
        let oldest = entries.find(|entry| entry.index_of(offset) < entry.batch.records().len());
        oldest.map_or(0, |entry| {
            self.now.saturating_sub(entry.batch.sent_us(entry.index_of(offset)))
        })
    }
}
