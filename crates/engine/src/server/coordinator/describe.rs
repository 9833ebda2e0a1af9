//! ListGroups, DescribeGroups and ConsumerGroupDescribe (`GroupMetadataManager.describeGroups`).

use super::group::{Group, Member};
use crate::base::{Assignment, CONSUMER_PROTOCOL_TYPE, Subscription};
use crate::wire::{GroupDescription, MemberDescription};

impl Group {
    /// The group and its members, as an administrator sees them.
    pub fn describe(&self) -> GroupDescription {
        let classic = |member: &Member| MemberDescription {
            member: member.id.clone(),
            instance: member.instance.clone(),
            node: member.node,
            subscription: self.protocol.as_ref().and_then(|name| member.metadata(name)).cloned(),
            assignment: member.assignment.clone(),
            target: None,
        };
        let mut members: Vec<MemberDescription> = self.members.iter().map(classic).collect();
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
}
