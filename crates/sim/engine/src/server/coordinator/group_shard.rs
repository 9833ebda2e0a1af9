//! Classic groups, consumer groups and their offsets (`GroupCoordinatorShard`).

use super::consumer_protocol::Topics;
use super::group::Group;
use super::load::replay;
use super::records::{AfterWrite, tombstone_bytes};
use super::responses::offsets_answer;
use super::runtime::{CoordinatorWriteEvent, OFFSETS_TOPIC, Shard, ShardContext};
use crate::base::{ErrorCode, GroupId, Offset, OffsetAndMetadata, PartitionId};
use crate::log::{CoordinatorRecord, LogEntry, Marker};
use crate::node::{Bug, CoordinatorTimer, ReplyTo};
use crate::trace::{Fact, GroupStateName};
use crate::wire::{JOIN_EPOCH, MetadataImage, RequestBody, ResponseBody};

/// The maximum number of groups at a coordinator. A join that would create another fails with
/// `COORDINATOR_NOT_AVAILABLE`. Kafka has no limit.
pub(super) const MAX_GROUPS: usize = 1_000;

/// The groups of a coordinator.
#[derive(Debug, Clone, Default)]
pub(crate) struct GroupShard {
    pub(super) all: Vec<Group>,
    /// The last `number` given to a group. Numbers are not reused, so the timers of a dropped group can be recognized.
    last_group: u32,
    /// The partition count of each topic, from the broker's metadata.
    topics: Topics,
    /// The offset commits that timed out. Their records are in the log, so they still take effect once the high
    /// watermark passes them. Bounded: at most one offset per group and partition.
    late: Vec<CoordinatorWriteEvent>,
}

impl Shard for GroupShard {
    fn topic(&self) -> &'static str {
        OFFSETS_TOPIC
    }

    fn key<'r>(&self, body: &'r RequestBody) -> Option<&'r str> {
        group_of(body).map(|(id, _)| &**id)
    }

    fn refusal(&self, body: &RequestBody, error: ErrorCode) -> ResponseBody {
        match body {
            RequestBody::JoinGroup(request) => ResponseBody::join_error(error, request.member.clone()),
            _ => ResponseBody::with_error(body.api(), error),
        }
    }

    /// Finds or creates the group that a request names, and passes the request to it.
    fn on_request(&mut self, partition: PartitionId, reply_to: ReplyTo, body: RequestBody, turn: &mut ShardContext) {
        let Some((id, may_create)) = group_of(&body) else {
            return;
        };
        // A group id may be empty only to commit or fetch offsets, or to describe or delete the group. Old clients rely
        // on this (`GroupCoordinatorService`).
        let may_be_empty = matches!(
            body,
            RequestBody::OffsetCommit(_)
                | RequestBody::OffsetFetch(_)
                | RequestBody::DescribeGroups(_)
                | RequestBody::DeleteGroups(_)
        );
        if id.is_empty() && !may_be_empty {
            return turn.reply(reply_to, self.refusal(&body, ErrorCode::InvalidGroupId));
        }

        let index = if let Some(index) = self.all.iter().position(|group| group.id == *id) {
            index
        } else if may_create && self.all.len() < MAX_GROUPS {
            self.create(id, partition)
        } else {
            let error = match body {
                // The request would create the group, but the coordinator is full.
                _ if may_create => ErrorCode::CoordinatorNotAvailable,
                // A group that does not exist has no offsets, which is not an error.
                RequestBody::OffsetFetch(_) => ErrorCode::None,
                // This commit names a generation, or it could have created the group.
                RequestBody::OffsetCommit(_) | RequestBody::TxnOffsetCommit(_) => ErrorCode::IllegalGeneration,
                RequestBody::ConsumerGroupHeartbeat(_)
                | RequestBody::DeleteGroups(_)
                | RequestBody::DescribeGroups(_)
                | RequestBody::OffsetDelete(_) => ErrorCode::GroupIdNotFound,
                _ => ErrorCode::UnknownMemberId,
            };
            return turn.reply(reply_to, self.refusal(&body, error));
        };

        let group = &mut self.all[index];
        match body {
            RequestBody::JoinGroup(request) => group.join_classic(reply_to, *request, turn),
            RequestBody::SyncGroup(request) => group.sync(reply_to, request, turn),
            RequestBody::Heartbeat(request) => group.heartbeat(reply_to, &request, turn),
            RequestBody::LeaveGroup(request) if group.uses_consumer_protocol() => {
                group.remove_consumer(reply_to, &request, turn);
            }
            RequestBody::LeaveGroup(request) => group.leave(reply_to, &request, turn),
            RequestBody::OffsetCommit(request) => group.commit(reply_to, request, turn),
            RequestBody::TxnOffsetCommit(request) => group.commit_in_transaction(reply_to, *request, turn),
            RequestBody::OffsetFetch(_) => group.fetch_offsets(reply_to, turn),
            RequestBody::OffsetDelete(request) => {
                let (_, partitions) = &*request;
                group.delete_offsets(reply_to, partitions, turn);
            }
            RequestBody::DescribeGroups(_) => {
                let description = Box::new(group.describe());
                group.reply_when_committed(reply_to, ResponseBody::DescribeGroups(Ok(description)), turn);
            }
            RequestBody::DeleteGroups(_) => self.delete(index, reply_to, turn),
            RequestBody::ConsumerGroupHeartbeat(request) => {
                self.learn_topics(turn.image);
                self.all[index].consumer_heartbeat(reply_to, &request, &self.topics, turn);
            }
            _ => {}
        }
    }

    /// Passes a timer to the group whose number it has, unless that group is gone. Ignores the timers of other shards.
    fn on_timer(&mut self, timer: CoordinatorTimer, turn: &mut ShardContext) {
        let group = match timer {
            CoordinatorTimer::JoinPhase { group, .. } | CoordinatorTimer::SyncPhase { group, .. } => group,
            // These can remove a member and so raise the group epoch, which needs current partition counts.
            CoordinatorTimer::Session { group, .. } | CoordinatorTimer::Revocation { group, .. } => {
                self.learn_topics(turn.image);
                group
            }
            CoordinatorTimer::OffsetsRetention => {
                return self.all.iter_mut().for_each(|group| group.expire_offsets(turn));
            }
            _ => return,
        };
        match (timer, numbered(&mut self.all, group)) {
            (CoordinatorTimer::JoinPhase { round, .. }, Some(group)) => group.join_phase_over(round, turn),
            (CoordinatorTimer::SyncPhase { generation, .. }, Some(group)) => group.sync_phase_over(generation, turn),
            (CoordinatorTimer::Session { member, .. }, Some(group)) => group.session_alarm(member, turn),
            (CoordinatorTimer::Revocation { member, .. }, Some(group)) => group.revocation_alarm(member, turn),
            _ => {}
        }
    }

    /// Restores the groups of a partition of `__consumer_offsets` by replaying its log.
    fn load(&mut self, partition: PartitionId, log: &mut dyn Iterator<Item = LogEntry>, turn: &mut ShardContext) {
        let found = if turn.ctx.has_bug(Bug::LastBatchNotLoaded) {
            let mut entries: Vec<LogEntry> = log.collect();
            entries.pop();
            replay(&mut entries.into_iter())
        } else {
            replay(log)
        };
        // Most partitions have no group, and their loading is left out of the trace.
        if found.is_empty() {
            return;
        }
        let groups = u32::try_from(found.len()).unwrap_or(u32::MAX);
        // The load is the cause only of what happens while its groups are restored.
        let cause = turn.ctx.cause();
        turn.ctx.record_as_cause(Fact::CoordinatorLoaded { partition, groups });
        for (id, found) in found {
            let index = self.create(&id, partition);
            self.all[index].restore(found, turn);
        }
        turn.ctx.set_cause(cause);
    }

    /// Drops the groups of a partition, and fails their pending requests (`GroupMetadataManager.onUnloaded`).
    fn unload(&mut self, partition: PartitionId, turn: &mut ShardContext) {
        let late = self.late.extract_if(.., |write| write.partition == partition).count();
        let is_own = |write: &CoordinatorWriteEvent| !matches!(write.then, AfterWrite::Transaction { .. });
        let has_writes = late > 0 || turn.writes(partition).any(is_own);
        if has_writes || self.all.iter().any(|group| group.partition == partition) {
            turn.ctx.record(Fact::CoordinatorUnloaded { partition });
        }
        turn.fail_writes(partition);
        for group in self.all.extract_if(.., |group| group.partition == partition) {
            group.dissolve(turn);
        }
    }

    /// Applies the `result` of a write to its group: finishes what waited for the write, or undoes its changes.
    fn stored(&mut self, write: &mut CoordinatorWriteEvent, result: Result<(), ErrorCode>, turn: &mut ShardContext) {
        // `self.late` has the offset commits that timed out, but are in the log. The log commits in order, so this
        // write commits the earlier ones among them too.
        let is_committed = |late: &mut CoordinatorWriteEvent| {
            result.is_ok() && late.partition == write.partition && late.end <= write.end
        };
        for late in self.late.extract_if(.., is_committed) {
            if let Some(group) = numbered(&mut self.all, late.writer) {
                group.apply_offsets(offsets_of(&late), turn);
            }
        }

        // A failed append is rolled back. A timed-out one is not, because its records are in the log.
        let is_undone = result.is_err_and(|error| error != ErrorCode::RequestTimedOut);
        // `writer` is the number of the group that wrote. The group is `None` if it has been deleted since.
        match (&write.then, numbered(&mut self.all, write.writer)) {
            (
                AfterWrite::Metadata {
                    generation,
                    assignments,
                },
                Some(group),
            ) => group.assignment_stored(*generation, assignments, result, turn),
            (AfterWrite::Replacement { reply_to, former }, Some(group)) => {
                group.replacement_stored(*reply_to, former.clone(), result, turn);
            }
            (AfterWrite::Offsets(offsets), Some(group)) if result.is_ok() => group.apply_offsets(offsets, turn),
            // The commit has timed out, and may still take effect.
            (AfterWrite::Offsets(_), Some(_)) if !is_undone => self.keep_late(write),
            (AfterWrite::Consumer { before, revision }, Some(group)) if is_undone => {
                group.undo(before, *revision, turn);
            }
            // Drop the offsets of a transactional commit that never got into the log, so that its `end` is still 0.
            // Such an append is refused at once, so they are still the last in the list.
            (AfterWrite::PendingOffsets(count), Some(group)) if is_undone && write.end == 0 => {
                group
                    .pending_offsets
                    .truncate(group.pending_offsets.len().saturating_sub(*count));
            }
            (AfterWrite::Deletion(group), _) if is_undone => self.restore_deleted(group, turn),
            // An OffsetFetch that has waited for earlier writes gets the offsets as they are now.
            (AfterWrite::Read, group) => {
                if let Some((_, body @ ResponseBody::OffsetFetch(_))) = &mut write.response {
                    *body = offsets_answer(group.as_deref());
                }
            }
            _ => {}
        }
    }
}

impl GroupShard {
    /// Notifies a group that its write was appended, if the write is an OffsetCommit.
    pub(super) fn on_appended(&mut self, write: &CoordinatorWriteEvent) {
        if let AfterWrite::Offsets(offsets) = &write.then
            && let Some(group) = numbered(&mut self.all, write.writer)
        {
            group.on_offsets_appended(offsets);
        }
    }

    /// Notifies the groups of a partition that a transaction marker was appended to it.
    pub(crate) fn on_marker_appended(&mut self, partition: PartitionId, marker: Marker) {
        let groups = self.all.iter_mut().filter(|group| group.partition == partition);
        groups.for_each(|group| group.on_marker_appended(marker));
    }

    /// Adds an empty group, and returns its index.
    fn create(&mut self, id: &GroupId, partition: PartitionId) -> usize {
        self.last_group = self.last_group.wrapping_add(1);
        self.all.push(Group::new(id.clone(), self.last_group, partition));
        self.all.len() - 1
    }

    /// Updates the partition counts that consumer groups use (`GroupCoordinatorService.onNewMetadataImage`).
    fn learn_topics(&mut self, image: &MetadataImage) {
        let topics: Vec<_> = image.topics.iter().map(|(id, topic)| (*id, topic.partitions)).collect();
        if *self.topics != *topics {
            self.topics = topics.into();
            for group in self.all.iter_mut().filter_map(|group| group.consumer_protocol.as_mut()) {
                group.learn(&self.topics);
            }
        }
    }

    /// Remembers an offset commit that timed out, because it may still take effect. It replaces the group's earlier
    /// timed-out offsets for the same partitions.
    fn keep_late(&mut self, write: &CoordinatorWriteEvent) {
        self.late.retain_mut(|earlier| match &mut earlier.then {
            AfterWrite::Offsets(offsets) if earlier.writer == write.writer => {
                offsets.retain(|(partition, _)| offsets_of(write).iter().all(|(newer, _)| newer != partition));
                !offsets.is_empty()
            }
            _ => true,
        });
        self.late.push(write.clone());
    }

    /// Deletes an empty group by writing tombstones for its offsets and itself (`GroupCoordinatorShard.deleteGroups`).
    /// The group is gone as soon as they are appended; a later join creates a new group with the same id.
    fn delete(&mut self, index: usize, reply_to: ReplyTo, turn: &mut ShardContext) {
        if self.all[index].state() != GroupStateName::Empty {
            return turn.reply(reply_to, ResponseBody::DeleteGroups(ErrorCode::NonEmptyGroup));
        }
        let mut group = self.all.remove(index);

        // Offsets that are in the log but not committed yet need tombstones too, or the next load would restore them.
        let writes = self.late.iter().chain(turn.writes(group.partition));
        let pending = writes.filter(|write| write.writer == group.number).flat_map(offsets_of);
        let pending = pending.filter(|(partition, _)| group.committed(*partition).is_none());
        let id = || group.id.clone();
        let bytes = tombstone_bytes(&group.id);
        let mut records = Vec::new();
        let stored = group.offsets().map(|(partition, _)| partition);
        for partition in stored.chain(pending.map(|(partition, _)| *partition)) {
            records.push((CoordinatorRecord::OffsetTombstone { group: id(), partition }, bytes));
        }
        records.push((CoordinatorRecord::GroupTombstone { group: id() }, bytes));

        let response = Some((reply_to, ResponseBody::DeleteGroups(ErrorCode::None)));
        group.store(records, AfterWrite::Deletion(Box::new(group.clone())), response, turn);
        group.transition(GroupStateName::Dead, turn);
    }

    /// Restores a group whose tombstones could not be written, unless a new group has its id.
    fn restore_deleted(&mut self, group: &Group, turn: &mut ShardContext) {
        if self.all.iter().all(|other| other.id != group.id) {
            let mut group = group.clone();
            group.transition(GroupStateName::Empty, turn);
            self.all.push(group);
        }
    }

    /// Assigns these partitions to every member of every classic group, to test that the invariant checks notice.
    pub(crate) fn corrupt_assignments(&mut self, partitions: &[PartitionId]) {
        for member in self.all.iter_mut().flat_map(|group| &mut group.members) {
            member.assignment.partitions = partitions.into();
        }
    }

    /// Overwrites a committed offset, to test that the invariant checks notice. Returns whether the group exists.
    pub(crate) fn corrupt_offset(&mut self, id: &GroupId, partition: PartitionId, offset: Offset) -> bool {
        let Some(group) = self.all.iter_mut().find(|group| group.id() == id) else {
            return false;
        };
        group.offsets.insert(partition, offset.into());
        true
    }
}

/// The group of a request, and whether the request may create it. Only the first join of a member, or a commit from
/// outside any group, may do so: any later request of a member refers to a group that no longer exists.
fn group_of(body: &RequestBody) -> Option<(&GroupId, bool)> {
    Some(match body {
        RequestBody::JoinGroup(request) => (&request.group, request.member.is_empty()),
        RequestBody::OffsetCommit(request) => (&request.group, request.generation.is_none()),
        RequestBody::TxnOffsetCommit(request) => (&request.commit.group, request.commit.generation.is_none()),
        RequestBody::SyncGroup(request) => (&request.group, false),
        RequestBody::OffsetDelete(request) => {
            let (group, _partitions) = &**request;
            (group, false)
        }
        RequestBody::Heartbeat(request) => (&request.group, false),
        RequestBody::LeaveGroup(request) => (&request.group, false),
        RequestBody::OffsetFetch(group) | RequestBody::DeleteGroups(group) | RequestBody::DescribeGroups(group) => {
            (group, false)
        }
        RequestBody::ConsumerGroupHeartbeat(request) => (&request.group, request.member_epoch == JOIN_EPOCH),
        _ => return None,
    })
}

/// The group with that number; `None` if it was dropped.
fn numbered(groups: &mut [Group], number: u32) -> Option<&mut Group> {
    groups.iter_mut().find(|group| group.number == number)
}

fn offsets_of(write: &CoordinatorWriteEvent) -> &[(PartitionId, OffsetAndMetadata)] {
    match &write.then {
        AfterWrite::Offsets(offsets) => offsets,
        _ => &[],
    }
}
