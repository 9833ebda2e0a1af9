//! Transactional offset commits (KIP-447, `OffsetMetadataManager`). The offsets are appended to the log at once, but
//! take effect only when their transaction commits. Until then a consumer that fetches the committed offset must wait.

use super::group::Group;
use super::records::{AfterWrite, batch_of};
use super::runtime::{CoordinatorWriteEvent, ShardContext};
use crate::base::{ErrorCode, Offset, OffsetAndMetadata, PartitionId, ProducerId};
use crate::log::{CoordinatorRecord, Marker};
use crate::node::{Bug, ReplyTo};
use crate::wire::{ResponseBody, TransactionalCommitRequest};

/// An offset whose transaction has not ended.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct PendingOffset {
    pub(super) producer_id: ProducerId,
    pub(super) partition: PartitionId,
    /// The offset to commit; `None` if a later commit has superseded it.
    pub(super) offset: Option<OffsetAndMetadata>,
    /// Whether the transaction commits; `None` until its marker is in the log.
    pub(super) decision: Option<bool>,
}

impl Group {
    /// Handles a TxnOffsetCommit (`commitTransactionalOffset`). The group checks the member and its generation, but not
    /// its assignment. A producer that names no member is not checked at all.
    pub(super) fn commit_in_transaction(
        &mut self,
        reply_to: ReplyTo,
        request: TransactionalCommitRequest,
        turn: &mut ShardContext,
    ) {
        let TransactionalCommitRequest { producer, commit } = request;
        let names_no_member = commit.generation.is_none() && commit.member.is_empty();
        let error = if names_no_member || turn.ctx.has_bug(Bug::TransactionalCommitNotFenced) {
            ErrorCode::None
        } else if let Some(group) = &self.consumer_protocol {
            group.check_commit(&commit)
        } else {
            self.check_commit(reply_to, &commit, turn)
        };
        // Unlike a plain commit, a transactional one is accepted while the group waits for its assignment.
        let is_accepted = matches!(error, ErrorCode::None | ErrorCode::RebalanceInProgress);
        if !is_accepted {
            return turn.reply(reply_to, ResponseBody::TxnOffsetCommit(error));
        }
        if commit.offsets.is_empty() {
            return turn.reply(reply_to, ResponseBody::TxnOffsetCommit(ErrorCode::None));
        }

        let producer_id = producer.producer_id;
        let mut records = Vec::new();
        for (partition, offset) in commit.offsets {
            self.pending_offsets.push(PendingOffset {
                producer_id,
                partition,
                offset: Some(offset.clone()),
                decision: None,
            });
            let record = CoordinatorRecord::Offset {
                group: self.id.clone(),
                partition,
                offset,
                at_us: turn.ctx.now(),
            };
            records.push((record, self.offset_record_bytes()));
        }

        let write = CoordinatorWriteEvent {
            partition: self.partition,
            // `Coordinator::appended` sets this once the batch is in the log.
            end: Offset::ZERO,
            response: Some((reply_to, ResponseBody::TxnOffsetCommit(ErrorCode::None))),
            writer: self.number,
            then: AfterWrite::PendingOffsets(records.len()),
        };
        let batch = batch_of(records, Some(producer.without_sequence()), turn);
        turn.write(write, Some(batch));
    }

    /// Stores the decision of a transaction marker in its producer's pending offsets. Offsets appended after the marker
    /// are not affected.
    pub(super) fn on_marker_appended(&mut self, marker: Marker) {
        for pending in &mut self.pending_offsets {
            if pending.producer_id == marker.producer_id && pending.decision.is_none() {
                pending.decision = Some(marker.commit);
            }
        }
    }

    /// Applies or drops the offsets of a transaction whose marker is committed (`replayEndTransactionMarker`).
    pub(super) fn on_marker_committed(&mut self, producer_id: ProducerId, turn: &mut ShardContext) {
        let has_ended = |pending: &mut PendingOffset| pending.producer_id == producer_id && pending.decision.is_some();
        let ended = self.pending_offsets.extract_if(.., has_ended);
        let applies_all = turn.ctx.has_bug(Bug::AbortedOffsetsApplied);
        let committed = ended.filter(|pending| pending.decision == Some(true) || applies_all);
        let offsets: Vec<_> = committed
            .filter_map(|pending| Some((pending.partition, pending.offset?)))
            .collect();
        self.apply_offsets(&offsets, turn);
    }

    /// The partitions whose committed offset an unfinished transaction may still change.
    pub(super) fn unstable_partitions(&self) -> Vec<PartitionId> {
        self.pending_offsets.iter().map(|pending| pending.partition).collect()
    }
}
