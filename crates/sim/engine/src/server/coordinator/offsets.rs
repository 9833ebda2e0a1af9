//! OffsetCommit and OffsetFetch.

use super::group::Group;
use super::records::{AfterWrite, tombstone_bytes};
use super::responses::{commit_answer, offsets_answer};
use super::runtime::ShardContext;
use crate::base::{ErrorCode, OffsetAndMetadata, PartitionId};
use crate::log::CoordinatorRecord;
use crate::node::{Bug, ReplyTo};
use crate::trace::{Fact, GroupStateName};
use crate::wire::{Api, OffsetCommitRequest, ResponseBody};

impl Group {
    /// Handles an OffsetCommit (`OffsetMetadataManager.commitOffset`). A commit also extends the session of a classic
    /// member.
    pub(super) fn commit(&mut self, reply_to: ReplyTo, request: OffsetCommitRequest, turn: &mut ShardContext) {
        let error = if turn.ctx.has_bug(Bug::StaleCommitAccepted) {
            ErrorCode::None
        } else if let Some(group) = &self.consumer_protocol {
            group.check_commit(&request)
        } else {
            self.check_commit(reply_to, &request, turn)
        };
        if error != ErrorCode::None {
            return turn.reply(reply_to, commit_answer(error));
        }
        let number = self.number;
        if let Some(member) = self.member(&request.member) {
            member.extend_session(number, turn.ctx);
        }
        if request.offsets.is_empty() {
            return turn.reply(reply_to, commit_answer(ErrorCode::None));
        }

        let bytes = self.offset_record_bytes();
        let record = |(partition, offset): (PartitionId, OffsetAndMetadata)| {
            let group = self.id.clone();
            let record = CoordinatorRecord::Offset {
                group,
                partition,
                offset,
                at_us: turn.ctx.now(),
            };
            (record, bytes)
        };
        let records = request.offsets.iter().cloned().map(record).collect();
        let response = Some((reply_to, commit_answer(ErrorCode::None)));
        self.store(records, AfterWrite::Offsets(request.offsets), response, turn);
    }

    /// `ClassicGroup.validateOffsetCommit`: only members of the current generation may commit. A removed member must
    /// not move offsets of partitions that others now read. Clients outside the group, such as an administrator who
    /// resets offsets, may commit while the group is empty.
    pub(super) fn check_commit(
        &self,
        reply_to: ReplyTo,
        request: &OffsetCommitRequest,
        turn: &mut ShardContext,
    ) -> ErrorCode {
        if request.generation.is_none() && self.state == GroupStateName::Empty {
            return ErrorCode::None;
        }
        let error = self.check_member(
            reply_to,
            Api::OffsetCommit,
            &request.member,
            request.instance.as_ref(),
            turn,
        );
        if error != ErrorCode::None {
            error
        } else if request.generation != Some(self.generation) {
            ErrorCode::IllegalGeneration
        } else if self.state == GroupStateName::CompletingRebalance {
            // The member has joined this generation, but does not know its new assignment yet.
            ErrorCode::RebalanceInProgress
        } else {
            ErrorCode::None
        }
    }

    /// Writes tombstones for offsets, unless a member reads their topic (`OffsetMetadataManager.deleteOffsets`).
    pub(super) fn delete_offsets(&mut self, reply_to: ReplyTo, partitions: &[PartitionId], turn: &mut ShardContext) {
        if partitions
            .iter()
            .any(|partition| self.is_subscribed_to(partition.topic))
        {
            return turn.reply(reply_to, ResponseBody::OffsetDelete(ErrorCode::GroupSubscribedToTopic));
        }
        let mut records = Vec::new();
        for &partition in partitions {
            self.committed_at.remove(&partition);
            if self.offsets.remove(&partition).is_some() {
                let group = self.id.clone();
                records.push((
                    CoordinatorRecord::OffsetTombstone { group, partition },
                    tombstone_bytes(&self.id),
                ));
            }
        }
        let done = ResponseBody::OffsetDelete(ErrorCode::None);
        if records.is_empty() {
            return turn.reply(reply_to, done);
        }
        self.store(records, AfterWrite::Nothing, Some((reply_to, done)), turn);
    }

    /// Supersedes the pending transactional offsets that come before these offsets in the log, as a replay does. This
    /// cannot wait until the offsets are committed, because later ones may be pending by then.
    pub(super) fn on_offsets_appended(&mut self, offsets: &[(PartitionId, OffsetAndMetadata)]) {
        for pending in &mut self.pending_offsets {
            if offsets.iter().any(|(partition, _)| *partition == pending.partition) {
                pending.offset = None;
            }
        }
    }

    /// Applies offsets whose records are committed.
    pub(super) fn apply_offsets(&mut self, offsets: &[(PartitionId, OffsetAndMetadata)], turn: &mut ShardContext) {
        let group = turn.ctx.dictionary().find_key(&self.id);
        for &(partition, ref offset) in offsets {
            self.offsets.insert(partition, offset.clone());
            self.committed_at.insert(partition, turn.ctx.now());
            turn.ctx.record(Fact::OffsetCommitted {
                group,
                partition,
                offset: offset.offset,
            });
        }
    }

    /// Handles an OffsetFetch. The response waits for the offset commits in flight, so that the new owner of a
    /// partition does not read records again (`requireStable`, KIP-447; `GroupCoordinatorService.fetchOffsets`).
    pub(super) fn fetch_offsets(&mut self, reply_to: ReplyTo, turn: &mut ShardContext) {
        self.reply_when_committed(reply_to, offsets_answer(Some(self)), turn);
    }
}
