//! The history of a group for a Gantt chart: the owners of each partition over time, the activities of the members, and
//! the rebalances with their causes.

mod stops;

use super::{Event, Fact, GroupStateName};
use crate::base::{EventId, KeyId, Micros, NodeId, PartitionId};
use std::collections::VecDeque;

/// A time span in which a consumer owned a partition.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub struct OwnershipSpan {
    /// Number of the consumer.
    pub consumer: u8,
    pub partition: PartitionId,
    /// The generation in which the partition was assigned.
    pub generation: u32,
    /// Start of the ownership.
    pub from_us: Micros,
    /// End of the ownership; equal to `from_us` while it lasts.
    pub until_us: Micros,
    /// Why the ownership ended; `Open` while it lasts.
    pub end: SpanEnd,
}

/// Why the ownership of a partition ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum SpanEnd {
    /// The consumer still owns the partition.
    Open,
    /// The consumer gave the partition up in a rebalance (`onPartitionsRevoked`).
    Revoked,
    /// The member has left or was removed (`onPartitionsLost`). Its application may not have noticed yet.
    Lost,
    /// The process was killed.
    Crashed,
    /// The consumer was closed.
    Closed,
}

/// A time span in which a group member had one activity, such as working or waiting.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub struct ActivitySpan {
    /// Number of the consumer.
    pub consumer: u8,
    pub activity: MemberActivity,
    /// Start of the activity.
    pub from_us: Micros,
    /// End of the activity; equal to `from_us` while it lasts.
    pub until_us: Micros,
}

/// The activity of a member.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum MemberActivity {
    /// The member's process is not running.
    Gone,
    /// The member owns no partition, because the group is rebalancing or the member has not joined yet.
    Waiting,
    /// The member owns partitions.
    Working,
    /// The group is stable, and has no partition for the member.
    Idle,
    /// The process is paused.
    Paused,
    /// The application hangs.
    Stalled,
}

/// A rebalance of a group, as its coordinator saw it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Rebalance {
    /// The event that caused the rebalance.
    pub reason: EventId,
    /// The resulting generation.
    pub generation: u32,
    /// Start of the rebalance.
    pub from_us: Micros,
    /// When the group became stable or empty; `None` while the rebalance is in progress.
    pub until_us: Option<Micros>,
    /// Number of members at the end.
    pub members: u32,
    /// Number of partitions that changed their owner.
    pub moved: u32,
}

/// The state of a member, derived from events.
#[derive(Debug, Clone, Copy)]
struct Member {
    consumer: u8,
    is_there: bool,
    is_paused: bool,
    is_stalled: bool,
    /// Whether the member got an empty assignment.
    is_spare: bool,
    owned: u32,
    /// The current activity, and its start.
    current_activity: MemberActivity,
    since_us: Micros,
}

/// The last owner of a partition, and the total time without an owner.
#[derive(Debug, Clone, Copy)]
struct Ownership {
    partition: PartitionId,
    last: u8,
    owners: u32,
    free_since_us: Micros,
    free_us: Micros,
}

/// The history of a consumer group: partition ownership, member activity and rebalances. Each list is bounded, and
/// drops its oldest entries.
#[derive(Debug, Clone)]
pub struct GroupHistory {
    /// The group's `group.id`.
    pub id: KeyId,

    /// Number of rebalances that have begun.
    pub rebalanced: u64,
    /// The part of `rebalanced` that has not formed the group. A KIP-848 group is stable with its first member, so it
    /// forms until the consumers that had started by then have joined.
    pub rebalanced_after_forming: u64,
    /// The number of consumers that had started when the group was first stable.
    first_consumers: Option<usize>,
    most_members: u32,
    /// Whether the last rebalance has done nothing but form the group.
    is_forming: bool,
    /// The number of members of a KIP-848 group that is `Reconciling` without a new epoch. It only waits for a static
    /// member, which is no rebalance.
    waiting_members: Option<u32>,
    /// Total duration of the finished rebalances.
    pub rebalancing_us: Micros,
    /// Whether the group was deleted, and not created again.
    pub is_dead: bool,
    open: Vec<OwnershipSpan>,
    spans: VecDeque<OwnershipSpan>,
    activities: VecDeque<ActivitySpan>,
    rebalances: VecDeque<Rebalance>,
    members: Vec<Member>,
    partitions: Vec<Ownership>,
}

impl GroupHistory {
    /// Maximum number of finished ownership spans to keep, and also of finished activity spans.
    pub(crate) const MAX_SPANS: usize = 4_096;
    /// Highest number of rebalances that are kept.
    pub(crate) const MAX_REBALANCES: usize = 512;

    pub(super) fn new(id: KeyId) -> Self {
        Self {
            id,

            rebalanced: 0,
            rebalanced_after_forming: 0,
            first_consumers: None,
            most_members: 0,
            is_forming: false,
            waiting_members: None,
            rebalancing_us: 0,
            is_dead: false,
            open: Vec::new(),
            spans: VecDeque::new(),
            activities: VecDeque::new(),
            rebalances: VecDeque::new(),
            members: Vec::new(),
            partitions: Vec::new(),
        }
    }

    /// Returns the ownership spans: first the finished ones, ordered by end time, then the open ones.
    pub fn spans(&self) -> impl Iterator<Item = &OwnershipSpan> {
        self.spans.iter().chain(&self.open)
    }

    /// Finished activities of the members.
    pub fn past_activities(&self) -> impl Iterator<Item = &ActivitySpan> {
        self.activities.iter()
    }

    /// The current activity of each member, in the order in which the members joined.
    pub fn current_activities(&self) -> impl Iterator<Item = ActivitySpan> {
        self.members.iter().map(Member::activity_span)
    }

    /// The rebalances, the oldest first.
    pub fn rebalances(&self) -> impl DoubleEndedIterator<Item = &Rebalance> {
        self.rebalances.iter()
    }

    /// The generation or group epoch of the last rebalance; 0 before the first.
    #[must_use]
    pub(crate) fn last_generation(&self) -> u32 {
        self.rebalances.back().map_or(0, |last| last.generation)
    }

    /// Number of partitions that changed their owner, summed over the kept rebalances.
    #[must_use]
    pub fn moved(&self) -> u64 {
        self.rebalances.iter().map(|one| u64::from(one.moved)).sum()
    }

    /// Returns whether a rebalance is in progress.
    #[must_use]
    pub fn is_rebalancing(&self) -> bool {
        self.rebalances.back().is_some_and(|last| last.until_us.is_none())
    }

    /// Returns the total time for which the partition had no owner, from its first assignment until `now`.
    #[must_use]
    pub fn unowned_us(&self, partition: PartitionId, now: Micros) -> Micros {
        let known = self.partitions.iter().find(|known| known.partition == partition);
        known.map_or(0, |known| known.free_us(now))
    }

    /// Updates the group's rebalances, partition owners and member activities from one of its events.
    pub(super) fn add(&mut self, event: &Event) {
        let now = event.at;
        match event.fact {
            // Without a new epoch, the group only waits for a static member, which is no rebalance.
            Fact::GroupState {
                state: GroupStateName::Reconciling,
                generation,
                members,
                ..
            } if generation == self.last_generation() && !self.is_rebalancing() => self.waiting_members = Some(members),
            Fact::GroupState {
                state,
                generation,
                members,
                ..
            } => self.enter(state, generation, members, event.cause, now),
            // A rebalance begins while the group waits as above. It is `Reconciling` already, so no new state may come.
            Fact::GroupEpochBumped { epoch, .. } if let Some(members) = self.waiting_members => {
                self.enter(GroupStateName::Reconciling, epoch, members, event.id, now);
            }
            Fact::MemberRemoved { consumer, .. } => {
                // If a member leaves during it, the rebalance no longer counts as part of the group's start.
                self.end_forming();
                self.end_all(consumer.number(), SpanEnd::Lost, now);
            }
            Fact::PollTimedOut => self.end_all(event.node.number(), SpanEnd::Lost, now),
            Fact::PartitionAssigned { partition, generation } => self.assigned(event.node, partition, generation, now),
            Fact::PartitionRevoked { partition } => self.end(event.node, partition, SpanEnd::Revoked, now),
            Fact::PartitionLost { partition } => self.end(event.node, partition, SpanEnd::Lost, now),
            Fact::ConsumerStarted => self.change(event.node, now, |member| {
                member.is_there = true;
                member.is_paused = false;
                member.is_stalled = false;
                member.is_spare = false;
            }),
            Fact::NothingAssigned { .. } => self.change(event.node, now, |member| member.is_spare = true),
            Fact::ProcessCrashed => self.gone(event.node, SpanEnd::Crashed, now),
            Fact::ConsumerClosed | Fact::ProcessStopped => {
                self.end_forming();
                self.gone(event.node, SpanEnd::Closed, now);
            }
            Fact::ProcessPaused => self.change(event.node, now, |member| member.is_paused = true),
            Fact::ProcessResumed => self.change(event.node, now, |member| member.is_paused = false),
            Fact::ApplicationStalled => self.change(event.node, now, |member| member.is_stalled = true),
            Fact::ApplicationGoesOn => self.change(event.node, now, |member| member.is_stalled = false),
            _ => {}
        }
    }

    /// Handles a new state of the group, which may begin or end a rebalance. The rebalances that only form the group,
    /// while its first consumers join, are counted apart from later ones.
    fn enter(&mut self, state: GroupStateName, generation: u32, members: u32, reason: EventId, now: Micros) {
        let is_over = matches!(
            state,
            GroupStateName::Stable | GroupStateName::Empty | GroupStateName::Dead
        );
        self.waiting_members = None;
        self.is_dead = state == GroupStateName::Dead;

        if !is_over && !self.is_rebalancing() {
            keep(
                &mut self.rebalances,
                Rebalance {
                    reason,
                    generation,
                    from_us: now,
                    until_us: None,
                    members,
                    moved: 0,
                },
                Self::MAX_REBALANCES,
            );
            self.rebalanced += 1;
            self.is_forming = match self.first_consumers {
                // The group has never been stable.
                None => true,
                // A KIP-848 group is stable with its first member. It forms until all consumers that had started by
                // then have joined.
                Some(started) => members > self.most_members && (self.most_members as usize) < started,
            };
            if !self.is_forming {
                self.rebalanced_after_forming += 1;
            }
        }

        // A further consumer has joined, so this rebalance does more than form the group.
        if self.first_consumers.is_some_and(|started| members as usize > started) {
            self.end_forming();
        }
        self.most_members = self.most_members.max(members);
        if state == GroupStateName::Stable && self.first_consumers.is_none() {
            self.first_consumers = Some(self.members.iter().filter(|member| member.is_there).count());
        }

        if let Some(last) = self.rebalances.back_mut().filter(|last| last.until_us.is_none()) {
            last.generation = generation;
            last.members = members;
            if is_over {
                last.until_us = Some(now);
                self.rebalancing_us += now.saturating_sub(last.from_us);
            }
        }
        for index in 0..self.members.len() {
            // During a rebalance, a member with an empty assignment is no longer idle: it waits like the others.
            self.members[index].is_spare &= is_over;
            self.update_activity(index, now);
        }
    }

    /// Counts the rebalance that is forming the group after all, because a member has come or gone in the middle of it.
    fn end_forming(&mut self) {
        if self.is_rebalancing() && std::mem::take(&mut self.is_forming) {
            self.rebalanced_after_forming += 1;
        }
    }

    /// Opens a span in which `node` owns `partition`. If the last owner was another consumer, counts a move for the
    /// rebalance of that generation.
    fn assigned(&mut self, node: NodeId, partition: PartitionId, generation: u32, now: Micros) {
        let consumer = node.number();
        let mut open = self.open.iter();
        if open.any(|span| (span.consumer, span.partition) == (consumer, partition)) {
            return;
        }
        self.open.push(OwnershipSpan {
            consumer,
            partition,
            generation,
            from_us: now,
            until_us: now,
            end: SpanEnd::Open,
        });
        let mut known = self.partitions.iter_mut();
        match known.find(|known| known.partition == partition) {
            Some(known) => {
                // `free_us` is the total time for which the partition has had no owner.
                if known.owners == 0 {
                    known.free_us += now.saturating_sub(known.free_since_us);
                }
                known.owners += 1;
                if known.last != consumer {
                    known.last = consumer;
                    let is_same_generation = |rebalance: &&mut Rebalance| rebalance.generation == generation;
                    if let Some(rebalance) = self.rebalances.iter_mut().rev().find(is_same_generation) {
                        rebalance.moved += 1;
                    }
                }
            }
            None => self.partitions.push(Ownership {
                partition,
                last: consumer,
                owners: 1,
                free_since_us: 0,
                free_us: 0,
            }),
        }
        self.change(node, now, |member| member.owned += 1);
    }

    /// Closes the span in which `node` has owned `partition`, if one is open.
    fn end(&mut self, node: NodeId, partition: PartitionId, end: SpanEnd, now: Micros) {
        let consumer = node.number();
        let mut open = self.open.iter();
        let index = open.position(|span| (span.consumer, span.partition) == (consumer, partition));
        if let Some(index) = index {
            let mut span = self.open.remove(index);
            span.until_us = now;
            span.end = end;
            keep(&mut self.spans, span, Self::MAX_SPANS);
            let mut known = self.partitions.iter_mut();
            if let Some(known) = known.find(|known| known.partition == partition) {
                known.owners = known.owners.saturating_sub(1);
                if known.owners == 0 {
                    known.free_since_us = now;
                }
            }
            self.change(node, now, |member| member.owned = member.owned.saturating_sub(1));
        }
    }

    fn end_all(&mut self, consumer: u8, end: SpanEnd, now: Micros) {
        while let Some(span) = self.open.iter().find(|span| span.consumer == consumer) {
            self.end(NodeId::Consumer(consumer), span.partition, end, now);
        }
    }

    fn gone(&mut self, node: NodeId, end: SpanEnd, now: Micros) {
        self.end_all(node.number(), end, now);
        self.change(node, now, |member| member.is_there = false);
    }

    fn change(&mut self, node: NodeId, now: Micros, change: impl FnOnce(&mut Member)) {
        let consumer = node.number();
        let known = self.members.iter().position(|member| member.consumer == consumer);
        let index = known.unwrap_or_else(|| {
            self.members.push(Member::new(consumer, now));
            self.members.len() - 1
        });
        change(&mut self.members[index]);
        self.update_activity(index, now);
    }

    /// Starts a new activity span if the member's activity has changed.
    fn update_activity(&mut self, index: usize, now: Micros) {
        let member = &mut self.members[index];
        let activity = member.activity();
        if activity != member.current_activity {
            let mut span = member.activity_span();
            member.current_activity = activity;
            member.since_us = now;
            span.until_us = now;
            if span.from_us < now && span.activity != MemberActivity::Gone {
                keep(&mut self.activities, span, Self::MAX_SPANS);
            }
        }
    }
}

impl Member {
    fn new(consumer: u8, now: Micros) -> Self {
        Self {
            consumer,
            is_there: true,
            is_paused: false,
            is_stalled: false,
            is_spare: false,
            owned: 0,
            current_activity: MemberActivity::Waiting,
            since_us: now,
        }
    }

    /// Returns what the member is doing. Without partitions, it is idle if it has got an empty assignment (`is_spare`),
    /// and otherwise waits for one.
    fn activity(&self) -> MemberActivity {
        if !self.is_there {
            MemberActivity::Gone
        } else if self.is_paused {
            MemberActivity::Paused
        } else if self.is_stalled {
            MemberActivity::Stalled
        } else if self.owned > 0 {
            MemberActivity::Working
        } else if self.is_spare {
            MemberActivity::Idle
        } else {
            MemberActivity::Waiting
        }
    }

    fn activity_span(&self) -> ActivitySpan {
        ActivitySpan {
            consumer: self.consumer,
            activity: self.current_activity,
            from_us: self.since_us,
            until_us: self.since_us,
        }
    }
}

impl Ownership {
    fn free_us(&self, now: Micros) -> Micros {
        let still = if self.owners == 0 {
            now.saturating_sub(self.free_since_us)
        } else {
            0
        };
        self.free_us + still
    }
}

/// Appends `new`, and drops the oldest entry if the list is full.
fn keep<T>(kept: &mut VecDeque<T>, new: T, capacity: usize) {
    if kept.len() == capacity {
        kept.pop_front();
    }
    kept.push_back(new);
}

#[cfg(test)]
mod tests;
