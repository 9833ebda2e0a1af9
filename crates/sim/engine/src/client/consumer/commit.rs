//! `commitSync()`: sends offsets to the coordinator, and waits for the response.

use super::{Call, Consumer, ConsumerEvent};
use crate::base::{ErrorCode, Micros, Offset, OffsetAndMetadata, PartitionId};
use crate::client::common::InFlightRequest;
use crate::node::Ctx;
use crate::trace::Fact;
use crate::wire::{Api, OffsetCommitRequest, RequestBody};

/// The current or the last `commitSync()`.
#[derive(Debug, Clone, Default)]
pub(super) struct SyncCommit {
    pub(super) offsets: Vec<(PartitionId, OffsetAndMetadata)>,
    pub(super) deadline: Option<Micros>,
    /// Whether the commit request was sent and its response is pending.
    is_sent: bool,
}

/// The outcome of `commitSync()`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum CommitResult {
    /// The offsets are stored, and `commitSync()` returns normally.
    Stored,
    /// `CommitFailedException`: the consumer is no longer a member. The new owners read the records again.
    Failed,
    /// `RebalanceInProgressException`: the consumer can commit after the rebalance
    /// (`ConsumerCoordinator.sendOffsetCommitRequest`).
    Rebalancing,
    /// `TimeoutException`, after `default.api.timeout.ms`.
    TimedOut,
    /// The consumer's user lacks a permission, or cannot authenticate. [`Consumer::throw`] has the exception.
    Refused,
}

impl Consumer {
    /// Returns the consumer's `groupMetadata()`, in the form of an OffsetCommit request without offsets.
    #[must_use]
    pub fn group_metadata(&self) -> OffsetCommitRequest {
        OffsetCommitRequest {
            group: self.config.group.clone(),
            member: self.membership.member.clone(),
            instance: self.membership.instance.clone(),
            generation: self.membership.generation,
            offsets: Vec::new(),
        }
    }

    /// Adds to each offset the leader epoch of the record before it, as `ConsumerRecords.nextOffsets` does.
    pub(crate) fn with_epochs(&self, offsets: Vec<(PartitionId, Offset)>) -> Vec<(PartitionId, OffsetAndMetadata)> {
        let with_epoch = |(partition, offset)| {
            let slot = self.fetcher.slot(partition);
            let leader_epoch = slot.and_then(|slot| self.fetcher.owned[slot].epoch_before(offset));
            let offset = OffsetAndMetadata::new(offset, leader_epoch);
            (partition, self.config.truncation_detection.committed(offset))
        };
        offsets.into_iter().map(with_epoch).collect()
    }

    /// Starts `commitSync(offsets)` with plain offsets, which carry no leader epoch.
    pub(crate) fn commit_without_epochs(&mut self, offsets: Vec<(PartitionId, Offset)>) {
        self.commit_as_given(offsets.into_iter().map(|(id, offset)| (id, offset.into())).collect());
    }

    /// Starts `commitSync(offsets)` for records that the application has polled, adding their leader epochs.
    pub(crate) fn commit_sync(&mut self, offsets: Vec<(PartitionId, Offset)>) {
        self.commit_as_given(self.with_epochs(offsets));
    }

    /// Starts `commitSync(offsets)` with exactly these leader epochs and metadata.
    pub(crate) fn commit_as_given(&mut self, offsets: Vec<(PartitionId, OffsetAndMetadata)>) {
        self.call = Some(Call::CommitSync);
        self.commit = SyncCommit {
            offsets,
            ..SyncCommit::default()
        };
    }

    /// The offsets of the current or the last `commitSync()`.
    pub(crate) fn last_commit(&self) -> &[(PartitionId, OffsetAndMetadata)] {
        &self.commit.offsets
    }

    /// Whether `commitSync()` would send a request now, rather than throw at once.
    pub(crate) fn may_commit(&self) -> bool {
        self.is_member_or_assigned() && !self.membership.is_rebalancing()
    }

    /// Whether the consumer is a member of its group, or has its partitions from `assign()`.
    pub(crate) fn is_member_or_assigned(&self) -> bool {
        self.membership.generation.is_some() || !self.is_subscribed
    }

    /// Continues `commitSync()`, and sends the request if possible. Returns `None` while the application has to wait;
    /// the coordinator's response arrives as an [event](ConsumerEvent::CommitAnswered).
    pub(crate) fn continue_commit(&mut self, ctx: &mut Ctx) -> Option<CommitResult> {
        // A consumer that has subscribed but has dropped out of its group cannot commit.
        if !self.is_member_or_assigned() {
            let partitions = self.commit.offsets.len() as u32;
            // Trace the failure, unless the request was sent. Then the coordinator's answer is counted instead.
            if partitions > 0 && !self.commit.is_sent {
                ctx.record(Fact::CommitFailed { partitions });
            }
            return Some(CommitResult::Failed);
        }
        if self.commit.offsets.is_empty() {
            return Some(CommitResult::Stored);
        }
        if self.membership.is_rebalancing() {
            return Some(CommitResult::Rebalancing);
        }
        if self.has_commit_timed_out(ctx) {
            return Some(CommitResult::TimedOut);
        }

        if self.ready_coordinator(ctx.now()).is_some() && !self.requests.has_in_flight(Api::OffsetCommit) {
            let commit = OffsetCommitRequest {
                offsets: self.commit.offsets.clone(),
                ..self.group_metadata()
            };
            self.commit.is_sent = true;
            self.ask_coordinator(RequestBody::OffsetCommit(commit), ctx);
        }
        None
    }

    /// Marks the partitions of the last commit, which failed because of a rebalance, to be committed later.
    pub(crate) fn defer_commit(&mut self) {
        for (partition, _) in &self.commit.offsets {
            if let Some(slot) = self.fetcher.slot(*partition) {
                self.fetcher.owned[slot].owes_commit = true;
            }
        }
    }

    /// Returns the processed offsets of the partitions whose commit was deferred. Empty during a rebalance.
    pub(crate) fn deferred_offsets(&self) -> Vec<(PartitionId, Offset)> {
        if self.membership.is_rebalancing() {
            return Vec::new();
        }
        let owed = self.fetcher.owned.iter().filter(|owned| owned.owes_commit);
        owed.map(|owned| (owned.id, owned.processed)).collect()
    }

    /// Records offsets that were committed without `commitSync()`: automatically, or in a transaction.
    pub(crate) fn note_committed(&mut self, offsets: &[(PartitionId, OffsetAndMetadata)]) {
        for &(partition, OffsetAndMetadata { offset, .. }) in offsets {
            if let Some(slot) = self.fetcher.slot(partition) {
                self.fetcher.owned[slot].committed = Some(offset);
            }
        }
    }

    /// Sends one OffsetFetch request for `committed()`, if the coordinator is ready. The response arrives as an
    /// [event](ConsumerEvent::CommittedOffsets).
    pub(crate) fn request_committed(&mut self, ctx: &mut Ctx) {
        if self.ready_coordinator(ctx.now()).is_some() {
            self.ask_coordinator(RequestBody::OffsetFetch(self.config.group.clone()), ctx);
        }
    }

    /// Handles the coordinator's response to an OffsetCommit, and ends `commitSync()` unless the error allows a retry.
    pub(super) fn on_commit_answer(&mut self, asked: InFlightRequest, error: ErrorCode, ctx: &mut Ctx) {
        // The assignment has changed since the request, so its partitions may have been revoked.
        if asked.round != self.membership.round {
            return;
        }

        let is_waiting = self.call == Some(Call::CommitSync);
        // Outside `commitSync()`, the response is to an automatic commit.
        if self.config.auto_commit && !is_waiting {
            return self.on_auto_commit_answer(error, ctx);
        }
        // A response to a commit that has timed out says nothing about the current one.
        if !is_waiting || !self.commit.is_sent {
            return;
        }

        let result = if error == ErrorCode::None {
            self.note_commit_stored();
            self.coordinator.succeeded();
            CommitResult::Stored
        } else {
            self.on_group_error(Api::OffsetCommit, error, ctx);
            match error {
                ErrorCode::RebalanceInProgress => CommitResult::Rebalancing,
                _ if error.is_auth_error() && self.is_member_or_assigned() => CommitResult::Refused,
                // The call keeps waiting, and `continue_commit` sends the request again.
                _ if error.is_retriable() || error == ErrorCode::StaleMemberEpoch => return,
                _ => CommitResult::Failed,
            }
        };
        self.events.push_back(ConsumerEvent::CommitAnswered(result));
    }

    fn note_commit_stored(&mut self) {
        for &(partition, OffsetAndMetadata { offset, .. }) in &self.commit.offsets {
            if let Some(slot) = self.fetcher.slot(partition) {
                let owned = &mut self.fetcher.owned[slot];
                owned.committed = Some(offset);
                // Workers may have finished more records meanwhile.
                owned.owes_commit &= owned.processed > offset;
            }
        }
    }
}
