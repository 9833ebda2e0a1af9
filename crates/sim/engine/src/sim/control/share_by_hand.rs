//! Manual control of share groups: applications that are driven call by call, the settings of a group, and the
//! operations of `kafka-share-groups.sh`.

use crate::base::{BrokerId, ErrorCode, GroupId, NodeId, Offset, PartitionId, TopicIndex};
use crate::client::share_consumer::ShareDriver;
use crate::node::NodeCommand;
use crate::server::share::{ShareCall, ShareOffsets};
use crate::sim::World;
use crate::wire::{AdminRequest, ShareConfig};
use std::sync::Arc;

/// A share group, as its coordinator has it.
#[derive(Debug, Clone)]
pub struct ShareGroupDescription {
    /// The coordinator.
    pub coordinator: BrokerId,
    /// The group's epoch.
    pub epoch: i32,
    /// The epoch of the last assignment.
    pub assignment_epoch: i32,
    /// The members, each with the indexes of its assigned partitions.
    pub members: Vec<(NodeId, Vec<u16>)>,
}

impl World {
    /// Calls a method of a share consumer whose application [is driven from
    /// outside](crate::client::share_consumer::ShareConsumerConfig::is_driven_manually).
    pub fn lead_share_consumer(&mut self, consumer: u8, call: ShareCall) {
        self.send_command(NodeId::ShareConsumer(consumer), NodeCommand::ShareConsumerCall(call), 0);
    }

    /// The call results that a manually driven share consumer has received. `None` if there is no such consumer, or if
    /// it is not driven manually.
    pub fn manual_share_consumer(&mut self, consumer: u8) -> Option<&mut ShareDriver> {
        let index = usize::from(consumer).checked_sub(1)?;
        self.nodes.share_consumers.get_mut(index)?.0.consumer.driver_mut()
    }

    /// The settings of a share group: its own, or else those of the brokers.
    #[must_use]
    pub fn share_group_config(&self, group: &str) -> ShareConfig {
        let own = self.image().share_groups.get(group);
        own.map_or_else(|| self.setup.broker.sharing.clone(), |own| (**own).clone())
    }

    /// Sets the settings of a share group.
    ///
    /// # Errors
    /// `REQUEST_TIMED_OUT` when no controller is active.
    pub fn configure_share_group(&mut self, group: &str, config: ShareConfig) -> Result<(), ErrorCode> {
        let controller = self.active_controller().ok_or(ErrorCode::RequestTimedOut)?;
        let request = AdminRequest::ShareGroupConfig {
            group: group.into(),
            config: Arc::new(config),
        };
        self.send_command(NodeId::Controller(controller), NodeCommand::Admin(request), 0);
        Ok(())
    }

    /// Returns the partitions in which a share group has state, each with the group's offsets. The offsets are `None`
    /// if the group has not finished or released any record there yet.
    #[must_use]
    pub fn share_offsets(&self, group: &str) -> Vec<(u16, Option<ShareOffsets>)> {
        let partitions = self.share_states.partitions_of(group);
        partitions
            .map(|id| (id.index, self.share_offsets_in(group, id)))
            .collect()
    }

    /// Returns a share group's offsets in one partition, as [`World::share_offsets`] does.
    #[must_use]
    pub fn share_offsets_in(&self, group: &str, partition: PartitionId) -> Option<ShareOffsets> {
        self.share_states
            .describe(partition, &group.into(), self.readable(partition)?.end)
    }

    /// Describes a share group, as DescribeShareGroups does. `None` if the group does not exist.
    #[must_use]
    pub fn describe_share_group(&self, group: &str) -> Option<ShareGroupDescription> {
        let mut brokers = self.nodes.brokers.iter().map(|(broker, _)| broker);
        let coordinator = brokers.find(|broker| self.is_alive(broker.id().into()) && broker.coordinates(group))?;
        let known = coordinator.coordinator().share_group(group)?;
        let partitions = |assigned: &[PartitionId]| assigned.iter().map(|id| id.index).collect();
        let members = known.members().iter();
        Some(ShareGroupDescription {
            coordinator: coordinator.id(),
            epoch: known.epoch(),
            assignment_epoch: known.assignment_epoch(),
            members: members
                .map(|member| (member.member.node, partitions(&member.assignment)))
                .collect(),
        })
    }

    /// Returns the id of a group that exists and has no members. Only such a group can be changed.
    fn empty_share_group(&self, group: &str) -> Result<GroupId, ErrorCode> {
        if self
            .describe_share_group(group)
            .is_some_and(|found| !found.members.is_empty())
        {
            return Err(ErrorCode::NonEmptyGroup);
        }
        if !self.is_share_group(group) {
            return Err(ErrorCode::GroupIdNotFound);
        }
        Ok(group.into())
    }

    /// Whether a share group has this name. After a coordinator change, an empty group is known only from its stored
    /// state.
    #[must_use]
    pub fn is_share_group(&self, group: &str) -> bool {
        self.describe_share_group(group).is_some() || self.share_states.has_group(group)
    }

    /// The stored state of all share groups.
    #[must_use]
    pub fn share_states(&self) -> &crate::server::share::ShareStates {
        &self.share_states
    }

    /// Sets a share group's start offsets, and deletes the state of partitions given without one. Creates the group if
    /// it does not exist. Fails with `NON_EMPTY_GROUP` while it has members.
    pub(crate) fn alter_share_offsets(
        &mut self,
        group: &str,
        offsets: &[(PartitionId, Option<Offset>)],
    ) -> Result<(), ErrorCode> {
        if self.empty_share_group(group) == Err(ErrorCode::NonEmptyGroup) {
            return Err(ErrorCode::NonEmptyGroup);
        }
        self.share_states.alter(&group.into(), offsets);
        self.forget_altered_share_states();
        Ok(())
    }

    /// AlterShareGroupOffsets: sets the start offset of a group in a partition.
    ///
    /// # Errors
    /// `GROUP_ID_NOT_FOUND`, or `NON_EMPTY_GROUP` while it has members.
    pub fn reset_share_offsets(&mut self, group: &str, partition: u16, to: Offset) -> Result<(), ErrorCode> {
        self.empty_share_group(group)?;
        let listed = self.setup.share_groups().find(|(_, listed)| listed.name == group);
        let topic = self
            .trace
            .statistics
            .id(listed.map_or(TopicIndex::FIRST, |(topic, _)| topic))
            .ok_or(ErrorCode::UnknownTopicOrPartition)?;
        let partition = PartitionId {
            topic,
            index: partition,
        };
        self.alter_share_offsets(group, &[(partition, Some(to))])
    }

    /// DeleteShareGroupOffsets: deletes a group's offsets, so that it starts over in all partitions.
    ///
    /// # Errors
    /// As [`World::reset_share_offsets`].
    pub fn delete_share_offsets(&mut self, group: &str) -> Result<(), ErrorCode> {
        self.empty_share_group(group)?;
        let all: Vec<_> = self.share_states.partitions_of(group).map(|id| (id, None)).collect();
        self.alter_share_offsets(group, &all)
    }

    /// Deletes a share group and its state, as DeleteGroups does.
    ///
    /// # Errors
    /// As [`World::reset_share_offsets`].
    pub fn delete_share_group(&mut self, group: &str) -> Result<(), ErrorCode> {
        let id = self.empty_share_group(group)?;
        self.share_states.delete_group(&id);
        self.forget_altered_share_states();
        for (broker, _) in &mut self.nodes.brokers {
            broker.delete_share_group(group);
        }
        Ok(())
    }

    /// Makes the partition leaders reload the share states that an administrator has changed. In Kafka, a state epoch
    /// does that.
    pub(in crate::sim) fn forget_altered_share_states(&mut self) {
        for key in std::mem::take(&mut self.share_states.altered) {
            for (broker, _) in &mut self.nodes.brokers {
                broker.forget_share_partition(&key);
            }
        }
    }
}
