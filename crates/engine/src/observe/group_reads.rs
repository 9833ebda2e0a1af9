//! Records that each group will never read, and records that it has processed again.

use crate::apps::application::{NeverRead, Role};
use crate::base::{NodeId, Offset, PartitionId};
use crate::client::consumer::OwnedPartition;
use crate::sim::Focus;

/// Totals of what a group has processed, repeated and missed, over the run so far.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct GroupReads {
    /// Its `group.id`.
    pub group: String,
    /// Whether it is a share group.
    pub is_share: bool,
    /// Records that its application has finished, each counted once.
    pub processed: u64,
    /// Times that its application finished a record that it had finished before.
    pub processed_again: u64,
    /// Records that the group will never read, including those of its retry topics.
    pub never_read: NeverRead,
    /// Records that the group will never read, by partition of the topic, ascending.
    pub partitions: Vec<NeverRead>,
}

impl Focus<'_> {
    /// All groups that read the topic: the consumer groups, then the share groups.
    #[must_use]
    pub fn group_reads(&self) -> Vec<GroupReads> {
        let groups = self.groups().map(|focus| {
            let (effects, group) = (focus.effects(), focus.group().name());
            GroupReads {
                group: group.to_owned(),
                is_share: false,
                processed: effects.applied,
                processed_again: effects.repeated + effects.ignored,
                never_read: focus.never_read_in_all(),
                partitions: focus
                    .topic_partitions()
                    .map(|(id, _)| focus.never_read(group, id))
                    .collect(),
            }
        });
        groups.chain(self.share_group_reads()).collect()
    }

    /// Whether the group has got the record at an offset, or has passed an offset without a record for it.
    #[must_use]
    pub fn has_handled(&self, partition: PartitionId, offset: Offset) -> bool {
        self.downstreams[self.group]
            .handled
            .never_read(partition, offset, offset + 1)
            .records
            == 0
    }

    /// Number of results in the outbox of the group's application that are not published yet.
    #[must_use]
    pub fn outbox_rows(&self) -> usize {
        self.downstreams[self.group].outbox.rows().len()
    }

    fn share_group_reads(&self) -> impl Iterator<Item = GroupReads> {
        let groups = self.topic().share_groups.iter().enumerate();
        groups.map(|(place, group)| {
            let name = group.name.as_str().into();
            let counted = self.writes().share.group(place);
            let skipped = self.topic_partitions().map(|(id, _)| {
                let records = self.share_states.began(id, &name).unwrap_or(0);
                NeverRead {
                    records,
                    skipped_by_reset: records,
                }
            });
            let partitions: Vec<NeverRead> = skipped.collect();
            GroupReads {
                group: group.name.clone(),
                is_share: true,
                processed: counted.map_or(0, |group| group.processed),
                processed_again: counted.map_or(0, |group| group.processed_again),
                never_read: partitions.iter().copied().sum(),
                partitions,
            }
        })
    }

    /// Records of the topic and of its retry topics that the group will never read.
    pub(crate) fn never_read_in_all(&self) -> NeverRead {
        let roles = self
            .group()
            .side_roles()
            .into_iter()
            .filter(|role| *role != Role::DeadLetter);
        let topics = [Role::Main].into_iter().chain(roles);
        let partitions = topics.flat_map(|role| {
            let group = self.group().name_for(role);
            self.partitions_for(role).map(move |id| self.never_read(&group, id))
        });
        partitions.sum()
    }

    /// Records of a partition that a group will never read: those before the next one to read that were neither
    /// processed, nor skipped on purpose, nor sent to another topic.
    pub(crate) fn never_read(&self, group: &str, id: PartitionId) -> NeverRead {
        let handled = &self.downstreams[self.group].handled;
        let coordinator = self.group_named(group).map(|(_, group)| group);
        let committed = self.committed_by(group, coordinator, id);
        let resumes = committed.unwrap_or_else(|| handled.reset_to(id));
        // Records that the owner has fetched are not lost yet.
        let owner = self.placed_owner(group, id);
        let next = owner.map_or(resumes, |owned| owned.processed.min(resumes));
        handled.never_read(id, 0, next)
    }

    /// The partition as its owner sees it, if the owner has a position. If two consumers claim the partition, the one
    /// with the later generation.
    fn placed_owner(&self, group: &str, id: PartitionId) -> Option<OwnedPartition> {
        let running = self
            .consumers_of(group)
            .filter(|(number, _)| self.is_there(NodeId::Consumer(*number)));
        let owners = running.filter_map(|(_, consumer)| {
            let mut owned = consumer.owned();
            Some((consumer.generation(), owned.find(|owned| owned.partition == id)?))
        });
        let latest = owners.max_by_key(|(generation, _)| *generation);
        latest.map(|(_, owned)| owned).filter(|owned| owned.is_placed)
    }
}
