//! Views of the groups: their members, and their progress in each partition.

use crate::apps::application::ConsumerRole;
use crate::base::{Micros, Offset, TopicId};
use crate::log::Log;
use crate::observe::{GroupView, MemberView};
use crate::server::coordinator::Group;
use crate::sim::{Focus, RealMember};
use crate::trace::GroupStateName;

impl Focus<'_> {
    pub(super) fn group_views(&self) -> Vec<GroupView> {
        self.readers().map(|(focus, role)| focus.group_view(role)).collect()
    }

    /// Describes the group of the consumers with this role. Its state and members are filled in only while a coordinator has the group.
    pub(super) fn group_view(&self, role: ConsumerRole) -> GroupView {
        let name = &self.group().name_for(role);
        let found = self.group_named(name);
        let history = self.group_key(name).and_then(|key| self.trace.groups().of(key));
        let reads = self
            .setup
            .find_group(name)
            .and_then(|group| self.trace.statistics.reads(self.topic, group));
        let mut view = GroupView {
            id: name.to_owned(),
            partitions: self.progress_of(role),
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
            view.member_list = self.members(group, self.partitions_for(role).next().map(|id| id.topic));
            view.members = u32::try_from(view.member_list.len()).unwrap_or(u32::MAX);
        } else if history.is_some_and(|history| history.is_dead) {
            // DescribeGroups reports a group that does not exist as Dead.
            view.state = GroupStateName::Dead.name();
        }
        view
    }

    /// Describes the group's members, each with its partitions of the topic.
    fn members(&self, group: &Group, topic: Option<TopicId>) -> Vec<MemberView> {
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

    /// The age of the first record at or after an offset; 0 if there is none.
    pub(crate) fn age_of(&self, log: &Log, offset: Offset) -> Micros {
        let mut entries = log.entries_from(offset);
        let oldest = entries.find(|entry| entry.index_of(offset) < entry.batch.records().len());
        oldest.map_or(0, |entry| {
            self.now.saturating_sub(entry.batch.sent_us(entry.index_of(offset)))
        })
    }
}
