//! ListGroups, DescribeGroups and ConsumerGroupDescribe (`GroupMetadataManager.describeGroups`), and the checks that
//! only read a group.

use super::group::{ClassicGroupMember, Group};
use crate::base::{Assignment, CONSUMER_PROTOCOL_TYPE, ErrorCode, Subscription};
use crate::wire::{GroupDescription, MemberDescription};

impl Group {
    /// Describes the group and its members for an administrator.
    pub fn describe(&self) -> GroupDescription {
        let classic = |member: &ClassicGroupMember| MemberDescription {
            member: member.id.clone(),
            instance: member.instance.clone(),
            node: member.node,
            subscription: self.protocol.as_ref().and_then(|name| member.metadata(name)).cloned(),
            assignment: member.assignment.clone(),
            target: None,
        };
        let mut members: Vec<MemberDescription> = self.members.iter().map(classic).collect();
        // The members that use the consumer protocol also have an epoch and a target assignment.
        for member in self.consumer_protocol.iter().flat_map(|group| group.members()) {
            members.push(MemberDescription {
                member: member.id.clone(),
                instance: member.instance(),
                node: member.node,
                subscription: Some(Subscription::to(member.subscription.clone())),
                assignment: Assignment::from(member.partitions()),
                target: Some((member.epoch, member.target().into())),
            });
        }
        GroupDescription {
            group: self.id.clone(),
            state: self.state().name(),
            protocol_type: match self.consumer_protocol {
                Some(_) => CONSUMER_PROTOCOL_TYPE.into(),
                None => self.protocol_type.clone(),
            },
            assignor: self.assignor().map(Into::into),
            generation: self.generation(),
            assignment_epoch: self.assignment_epoch(),
            members,
        }
    }

    /// Checks the member id and epoch of an OffsetFetch (`ConsumerGroup.validateOffsetFetch`). Only real clients send
    /// them.
    pub fn check_fetching_member(&self, member: &str, epoch: i32) -> ErrorCode {
        let Some(group) = &self.consumer_protocol else {
            return ErrorCode::None;
        };
        match group.members().find(|own| *own.id == *member) {
            None => ErrorCode::UnknownMemberId,
            Some(own) if own.epoch != epoch => ErrorCode::StaleMemberEpoch,
            Some(_) => ErrorCode::None,
        }
    }

    /// Whether a member of the current generation names a protocol type or name that differs from the group's
    /// (`validateSyncGroup`, KIP-559).
    pub fn has_other_protocol(&self, member: &str, generation: u32, protocol_type: &str, name: &str) -> bool {
        let is_current = generation == self.generation && self.members.iter().any(|own| *own.id == *member);
        is_current && (*self.protocol_type != *protocol_type || self.protocol.as_deref() != Some(name))
    }
}
