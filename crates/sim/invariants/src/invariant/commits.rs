//! Tracks changes of the committed offsets of all groups, for the invariants on commits.

use crate::CheckContext;
use partitura_engine::base::{BrokerId, EventId, GroupId, LeaderEpoch, NodeId, Offset, PartitionId};
use partitura_engine::command::CommandFact;
use partitura_engine::server::broker::Broker;
use partitura_engine::server::coordinator::Group;
use partitura_engine::server::coordinator::partition_for::partition_for;
use partitura_engine::sim::World;
use partitura_engine::trace::{Event, Fact, GroupStateName, Sent};
use partitura_engine::wire::Api;
use std::collections::BTreeMap;

/// A changed committed offset.
#[derive(Debug, Clone)]
pub(super) struct Commit {
    pub(super) group: GroupId,
    pub(super) partition: PartitionId,
    pub(super) offset: Offset,
    /// The previous committed offset, if there was one.
    pub(super) before: Option<Offset>,
    /// Whether an administrator has requested an offset reset that has not taken effect yet, so that this commit may be
    /// that reset.
    pub(super) was_reset: bool,
    pub(super) event: EventId,
    /// The event of the `OffsetCommit` request, if it is known.
    pub(super) request: Option<EventId>,
    /// Whether the offset goes back because this request was sent before that of the previous commit, to another broker
    /// ([`overtaken`]).
    pub(super) overtaken: bool,
}

/// The latest committed offsets of all groups.
#[derive(Debug, Default)]
pub(super) struct Commits {
    known: BTreeMap<(GroupId, PartitionId), (Offset, EventId)>,
    /// The highest leader epoch of a coordinator that has reported commits of the group.
    led_in: BTreeMap<GroupId, LeaderEpoch>,
    /// The number of offset resets that an administrator has requested for each group. `taken` counts those that have
    /// taken effect in each partition.
    resets: BTreeMap<GroupId, u32>,
    taken: BTreeMap<(GroupId, PartitionId), u32>,
}

impl Commits {
    /// Returns the changes of committed offsets in this step. Of several commits for the same partition, only the last
    /// one counts. Also counts the offset resets that administrators request, each of which excuses a later commit.
    pub(super) fn of_step(&mut self, context: &CheckContext) -> Vec<Commit> {
        let mut commits = Vec::new();
        for event in context.events() {
            match (event.fact, event.node) {
                (Fact::Commanded(CommandFact::ResetOffsets { group: Some(group), .. }), _) => {
                    let group = context.world.dictionary().key_text(group).clone();
                    *self.resets.entry(group).or_default() += 1;
                }
                // A later group with the same id starts without committed offsets.
                (
                    Fact::GroupState {
                        state: GroupStateName::Dead,
                        group: Some(group),
                        ..
                    },
                    _,
                ) => {
                    let group = context.world.dictionary().key_text(group);
                    self.known.retain(|(known, _), _| known != group);
                }
                (
                    Fact::OffsetCommitted {
                        group: Some(name),
                        partition,
                        offset,
                    },
                    NodeId::Broker(number),
                ) => {
                    let name = context.world.dictionary().key_text(name);
                    // Skip a commit that a later one of this step has overwritten. Also skip a stale coordinator, which
                    // reports commits that its successor has loaded long ago.
                    for (broker, group) in coordinated(context, number).filter(|(_, group)| group.id() == name) {
                        let is_last = group.committed(partition) == Some(offset);
                        if is_last && !self.is_stale_coordinator(context, broker, group.id()) {
                            commits.extend(self.store(context, group.id(), (partition, offset), event.id));
                        }
                    }
                }
                (Fact::CoordinatorLoaded { .. }, NodeId::Broker(number)) => {
                    for (broker, group) in coordinated(context, number) {
                        if !self.is_stale_coordinator(context, broker, group.id()) {
                            // A loaded offset below the known one comes from a commit that was never reported.
                            commits.extend(self.loaded_rewinds(context, group, event.id));
                        }
                    }
                }
                _ => {}
            }
        }
        commits
    }

    /// Stores the offset that `event` has committed, and describes the change. Returns `None` if it is unchanged.
    fn store(
        &mut self,
        context: &CheckContext,
        group: &GroupId,
        (partition, offset): (PartitionId, Offset),
        event: EventId,
    ) -> Option<Commit> {
        let last = self.known.insert((group.clone(), partition), (offset, event));
        let before = last.map(|(offset, _)| offset);
        if before == Some(offset) {
            return None;
        }

        // Several requests may have caused the commit. Take the group's newest, which has the highest event id.
        let requests = requests_of(context.world, event).into_iter();
        let of_group = |asked: &CommitRequest| context.world.group_of(asked.by) == Some(group);
        Some(Commit {
            request: requests.filter(of_group).map(|asked| asked.event).max(),
            group: group.clone(),
            partition,
            offset,
            before,
            // The offset may go back if this commit was requested before the previous one, at another broker.
            overtaken: last
                .is_some_and(|(before, last_event)| offset < before && overtaken(context.world, event, last_event)),
            was_reset: self.may_be_reset(group, partition),
            event,
        })
    }

    /// Returns the offsets that a new coordinator has loaded and that are lower than the known ones. Its predecessor
    /// had written these commits, but not reported them. Higher offsets may still be lost, so they only count once they
    /// are reported.
    fn loaded_rewinds(&mut self, context: &CheckContext, group: &Group, event: EventId) -> Vec<Commit> {
        let is_back = |&(partition, offset): &(PartitionId, Offset)| {
            let known = self.known.get(&(group.id().clone(), partition));
            known.is_some_and(|(known, _)| offset < *known)
        };
        let back: Vec<(PartitionId, Offset)> = group.offsets().filter(is_back).collect();
        let commits = back
            .into_iter()
            .filter_map(|rewind| self.store(context, group.id(), rewind, event));
        commits.collect()
    }

    /// Whether the broker is a stale coordinator that was paused, and only now reports commits that were replicated
    /// before it was replaced. Its successor has loaded them and may have committed more since.
    fn is_stale_coordinator(&mut self, context: &CheckContext, broker: &Broker, group: &GroupId) -> bool {
        let Some(replica) = offsets_partition_of(context, group).and_then(|partition| broker.replica(partition)) else {
            return false;
        };
        let latest = self.led_in.entry(group.clone()).or_insert(replica.leader_epoch);
        *latest = replica.leader_epoch.max(*latest);
        replica.leader_epoch < *latest
    }

    /// Whether the commit may be an administrator's reset. A commit that is accepted for this reason uses
    /// up the reset ([`Commits::excuse`]).
    fn may_be_reset(&self, group: &GroupId, partition: PartitionId) -> bool {
        let wanted = self.resets.get(group).copied().unwrap_or(0);
        let taken = self.taken.get(&(group.clone(), partition)).copied().unwrap_or(0);
        taken < wanted
    }

    /// Counts the commit as an administrator's reset, which uses up one reset for its group and partition.
    pub(super) fn excuse(&mut self, commit: &Commit) {
        *self.taken.entry((commit.group.clone(), commit.partition)).or_default() += 1;
    }
}

/// Whether the commit `event` was requested before the commit `last`, and from another broker. There is no order across
/// connections: after a client has committed elsewhere, its earlier commit may still be stored once the first broker
/// coordinates the group again. A commit names its generation, but not its coordinator.
pub(crate) fn overtaken(world: &World, event: EventId, last: EventId) -> bool {
    let asked = requests_of(world, event);
    let last = requests_of(world, last);
    let is_before = |asked: &CommitRequest, last: &CommitRequest| asked.event < last.event && asked.to != last.to;
    asked.iter().any(|asked| last.iter().any(|last| is_before(asked, last)))
}

/// An `OffsetCommit` request.
#[derive(Debug, Clone, Copy)]
struct CommitRequest {
    event: EventId,
    by: NodeId,
    to: NodeId,
}

/// The requests that may have caused a commit, newest first. If the commit waited for the high watermark, returns all
/// requests that this advance completed. Several groups may commit the same offset at once.
fn requests_of(world: &World, commit: EventId) -> Vec<CommitRequest> {
    /// The maximum number of causes to follow back from a commit: the request, the append, two events for each
    /// follower, the high watermark and the commit.
    const MAX_CAUSES: usize = 12;
    let trace = world.trace();
    let Some(committed) = trace.get(commit) else {
        return Vec::new();
    };
    let mut requests = Vec::new();
    if let Fact::OffsetCommitted { partition, offset, .. } = committed.fact
        && let Some(Fact::HighWatermarkMoved {
            partition: offsets_log,
            to: high_watermark,
        }) = trace.get(committed.cause).map(|cause| cause.fact)
    {
        // Looks back for the appends that lie between the previous high watermark and this one.
        let mut previous_high_watermark = Offset::ZERO;
        for event in trace
            .before(committed.cause)
            .rev()
            .filter(|event| event.node == committed.node)
        {
            match event.fact {
                Fact::HighWatermarkMoved { partition, to } if partition == offsets_log => {
                    previous_high_watermark = previous_high_watermark.max(to);
                }
                Fact::Appended {
                    partition: written,
                    base_offset,
                    ..
                } if written == offsets_log => {
                    if base_offset < previous_high_watermark {
                        break;
                    }
                    // The broker may have held the request behind another one of the same client.
                    let cause = trace.get(event.cause);
                    let held = cause.filter(|cause| matches!(cause.fact, Fact::RequestHeld { .. }));
                    let request = held.map_or(cause, |held| trace.get(held.cause));
                    // An event names only the first partition of its request, so one with `more` may commit any offset.
                    let may_name_offset =
                        |sent: &Sent| sent.more > 0 || (sent.partition, sent.offset) == (Some(partition), offset);
                    if base_offset < high_watermark
                        && let Some((request, sent)) = request.and_then(as_commit_request)
                        && may_name_offset(&sent)
                    {
                        requests.push(request);
                    }
                }
                _ => {}
            }
        }
    }

    // Otherwise the request is among the causes of the commit itself.
    if requests.is_empty() {
        let chain = std::iter::successors(Some(committed), |event| trace.get(event.cause));
        requests.extend(
            chain
                .take(MAX_CAUSES)
                .find_map(as_commit_request)
                .map(|(asked, _)| asked),
        );
    }
    requests
}

/// The event as a sent `OffsetCommit`, if it is one.
fn as_commit_request(event: &Event) -> Option<(CommitRequest, Sent)> {
    match event.fact {
        Fact::Sent(sent) if sent.api == Api::OffsetCommit && !sent.response => {
            let request = CommitRequest {
                event: event.id,
                by: event.node,
                to: sent.to,
            };
            Some((request, sent))
        }
        _ => None,
    }
}

/// The group's partition of `__consumer_offsets`.
fn offsets_partition_of(context: &CheckContext, group: &GroupId) -> Option<PartitionId> {
    let (topic, state) = context
        .world
        .authoritative_image()
        .topic(partitura_engine::server::coordinator::OFFSETS_TOPIC)?;
    let index = u16::try_from(partition_for(group, u32::from(state.partitions))).ok()?;
    Some(topic.partition_at(index))
}

/// The groups that a broker coordinates.
fn coordinated<'a>(context: &'a CheckContext, broker: u8) -> impl Iterator<Item = (&'a Broker, &'a Group)> {
    let broker = context.world.broker_of(BrokerId(broker));
    broker
        .into_iter()
        .flat_map(|broker| broker.coordinator().groups().map(move |group| (broker, group)))
}
