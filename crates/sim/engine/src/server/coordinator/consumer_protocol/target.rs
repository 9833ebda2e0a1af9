//! The target assignment (`TargetAssignmentBuilder`, `GroupMetadataManager.maybeUpdateTargetAssignment`).

use super::group::ConsumerGroup;
use super::records::Changes;
use crate::assignor::{MemberSubscription, range, server_uniform};
use crate::base::{MemberId, Micros, PartitionId, ServerAssignor, TopicId};
use crate::server::coordinator::runtime::ShardContext;
use crate::trace::Fact;
use tiny_sort::stable::sort;

/// The default of `group.streams.initial.rebalance.delay.ms`.
const STREAMS_INITIAL_DELAY_US: Micros = 3_000_000;

impl ConsumerGroup {
    /// Starts the initial rebalance delay of an empty streams group, unless it is already running
    /// (`GroupMetadataManager.streamsGroupHeartbeat`). So the first member gets tasks only with its second heartbeat.
    pub(super) fn delay_target(&mut self, now: Micros) {
        if self.delayed_until_us <= now {
            self.delayed_until_us = now + STREAMS_INITIAL_DELAY_US;
        }
    }

    /// Computes the target assignment for the current group epoch. If the last one is more recent than
    /// `group.consumer.assignment.interval.ms`, leaves that to a later heartbeat, so that more members can join first.
    pub(super) fn update_target(&mut self, changes: &mut Changes, turn: &mut ShardContext) {
        self.default_assignor = turn.config.consumer_assignor;
        let now = turn.ctx.now();
        let interval_us = turn.config.consumer_assignment_interval_us;
        let is_too_soon = self.assigned_at_us.is_some_and(|at| now < at + interval_us);
        // A streams group also waits for its initial rebalance delay, which ends at `delayed_until_us`.
        if self.epoch <= self.assignment_epoch || is_too_soon || now < self.delayed_until_us {
            return;
        }

        let topic_sizes = self.described();
        let specs: Vec<MemberSpec> = self
            .members
            .values()
            .map(|member| MemberSpec {
                id: &member.id,
                instance_id: member.instance_id.as_deref(),
                topics: &member.subscription,
                previous: &member.target,
            })
            .collect();
        let targets = assign(self.assignor(), &specs, &topic_sizes);
        debug_assert_eq!(
            targets.iter().map(Vec::len).sum::<usize>(),
            topic_sizes
                .iter()
                .map(|(_, partitions)| usize::from(*partitions))
                .sum::<usize>(),
            "the target assignment has each subscribed partition once"
        );

        // `changes` collects the records that the coordinator writes to its log.
        for (member, target) in self.members.values_mut().zip(targets) {
            if *member.target != *target {
                member.target = target.into();
                changes.target(member);
            }
        }
        self.assignment_epoch = self.epoch;
        self.assigned_at_us = Some(now);
        changes.target_epoch(self);
        turn.ctx.record_as_cause(Fact::TargetAssignmentComputed {
            group: turn.ctx.dictionary().find_key(&self.id),
            epoch: self.epoch(),
            members: u32::try_from(self.members.len()).unwrap_or(u32::MAX),
            partitions: topic_sizes.iter().map(|(_, partitions)| u32::from(*partitions)).sum(),
        });
    }

    /// The assignor that most members ask for, or the broker's default (`computePreferredServerAssignor`).
    pub(super) fn assignor(&self) -> ServerAssignor {
        let votes = |assignor| {
            self.members
                .values()
                .filter(|member| member.assignor == Some(assignor))
                .count()
        };
        match (votes(ServerAssignor::Uniform), votes(ServerAssignor::Range)) {
            (0, 0) => self.default_assignor,
            (uniform, range) if range > uniform => ServerAssignor::Range,
            _ => ServerAssignor::Uniform,
        }
    }
}

/// A member's input to the assignor.
#[derive(Debug, Clone, Copy)]
pub(super) struct MemberSpec<'a> {
    pub(super) id: &'a MemberId,
    pub(super) instance_id: Option<&'a str>,
    pub(super) topics: &'a [TopicId],
    /// The member's previous target.
    pub(super) previous: &'a [PartitionId],
}

/// Runs the assignor, and returns each member's target assignment with its partitions sorted. `topics` lists the
/// subscribed topics with their partition counts.
pub(super) fn assign(
    assignor: ServerAssignor,
    members: &[MemberSpec],
    topics: &[(TopicId, u16)],
) -> Vec<Vec<PartitionId>> {
    // The assignors take a partition as a pair of topic and index, and the previous target as what a member owns.
    let as_pair = |partition: &PartitionId| (partition.topic, u32::from(partition.index));
    let topics: Vec<(TopicId, u32)> = topics
        .iter()
        .map(|(topic, count)| (*topic, u32::from(*count)))
        .collect();
    let owned: Vec<Vec<(TopicId, u32)>> = members
        .iter()
        .map(|member| member.previous.iter().map(as_pair).collect())
        .collect();
    let members: Vec<MemberSubscription<TopicId>> = members
        .iter()
        .zip(&owned)
        .map(|(member, owned)| MemberSubscription {
            member_id: member.id,
            instance_id: member.instance_id,
            topics: member.topics,
            owned,
            generation: None,
        })
        .collect();

    let targets = match assignor {
        ServerAssignor::Uniform => server_uniform::assign(&topics, &members),
        ServerAssignor::Range => range::assign(&topics, &members),
    };
    let partition = |(topic, index): (TopicId, u32)| topic.partition_at(u16::try_from(index).unwrap_or(u16::MAX));
    let ascending = |target: Vec<(TopicId, u32)>| {
        let mut target: Vec<PartitionId> = target.into_iter().map(partition).collect();
        sort(&mut target);
        target
    };
    targets.into_iter().map(ascending).collect()
}
