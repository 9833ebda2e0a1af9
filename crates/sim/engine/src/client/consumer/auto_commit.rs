//! `enable.auto.commit`: the consumer commits by itself, inside `poll()`, before a rebalance and in `close()`
//! (`ConsumerCoordinator.maybeAutoCommitOffsetsAsync`, `onJoinPrepare`, `close`).
//!
//! It commits its positions, which are just past the records that *earlier* polls have returned. No record is lost if
//! the application processes all of them before it polls again. Records that were processed since the last commit are
//! read again after a crash. Other libraries also commit [during processing](AutoCommitWhen).

use super::membership::MemberState;
use super::owned::{PositionState, TopicPartitionState};
use super::{AutoCommitWhen, Consumer};
use crate::base::{ErrorCode, Micros, Offset, OffsetAndMetadata, PartitionId};
use crate::node::{Alarm, ClientTimer, Ctx};
use crate::trace::Fact;
use crate::wire::{Api, OffsetCommitRequest, RequestBody};

/// Time of the next automatic commit, and the offsets in flight.
#[derive(Debug, Clone, Default)]
pub(super) struct AutoCommit {
    next_at: Option<Micros>,
    alarm: Alarm,
    in_flight: Option<Vec<(PartitionId, OffsetAndMetadata)>>,
    last: LastCommit,
}

/// The state of the final automatic commit before partitions are revoked.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
enum LastCommit {
    /// The final commit has not started.
    #[default]
    NotStarted,
    /// The final commit is in progress, and is retried until `until`. Unless `is_sent`, a pending response belongs to
    /// an earlier commit.
    Tried { until: Micros, is_sent: bool },
    /// The final commit has succeeded, failed permanently or timed out, or there was nothing to commit.
    Over,
}

impl AutoCommit {
    /// Whether the commit before a rebalance has begun.
    pub(super) fn has_begun_last(&self) -> bool {
        self.last != LastCommit::NotStarted
    }
}

impl Consumer {
    /// Called by `poll()`: commits the positions if `auto.commit.interval.ms` has passed. Does not wait for the
    /// response.
    pub(super) fn auto_commit(&mut self, ctx: &mut Ctx) {
        // No automatic commit is sent during a rebalance (`ConsumerCoordinator.poll`). The coordinator would refuse it,
        // and the member would have to join again.
        let rebalances = matches!(self.membership.state, MemberState::Joining | MemberState::Syncing);
        if !self.config.auto_commit || rebalances {
            return;
        }

        let now = ctx.now();
        let interval_us = self.config.auto_commit_interval_us;
        let next_at = *self.auto.next_at.get_or_insert(now + interval_us);
        if now >= next_at {
            // Java's client (`InPoll`) tries to commit whenever it owns partitions. The libraries with a timer do so
            // only if they have offsets.
            let has_nothing_to_commit = match self.config.auto_commit_when {
                AutoCommitWhen::InPoll => self.fetcher.owned.is_empty(),
                AutoCommitWhen::OnTimer | AutoCommitWhen::OnTimerAfterPoll => self.uncommitted_positions().is_empty(),
            };
            // A commit that cannot be sent now, as without a coordinator, is tried again after the backoff.
            let done = has_nothing_to_commit || self.send_auto_commit(ctx);
            let wait_us = if done {
                interval_us
            } else {
                self.config.retry_backoff_us
            };
            self.auto.next_at = Some(now + wait_us.max(1));
        }
        let at = self.auto.next_at.unwrap_or(next_at);
        self.auto.alarm.arm(at, ClientTimer::AutoCommit, ctx);
    }

    /// Commits the positions before partitions are revoked, for a rebalance or in `close()`. Returns whether to wait
    /// for the commit. The caller repeats the call after each input until the result is false.
    ///
    /// Retries temporary failures for at most `timeout_us`: before a rebalance as long as the group waits for its
    /// members (`ConsumerCoordinator.onJoinPrepare`), in `close()` as long as the call may take.
    pub(super) fn maybe_auto_commit_sync(&mut self, timeout_us: Micros, ctx: &mut Ctx) -> bool {
        if !self.config.auto_commit {
            return false;
        }
        let now = ctx.now();
        let until = match self.auto.last {
            LastCommit::NotStarted => now.saturating_add(timeout_us),
            LastCommit::Tried { until, .. } => until,
            LastCommit::Over => return false,
        };
        if now >= until || self.uncommitted_positions().is_empty() {
            self.auto.last = LastCommit::Over;
            return false;
        }
        // `is_sent` tells the response handler that the commit in flight is this final one, and not a periodic one.
        let is_sent = self.send_auto_commit(ctx);
        let was_sent = matches!(self.auto.last, LastCommit::Tried { is_sent: true, .. });
        self.auto.last = LastCommit::Tried {
            until,
            is_sent: is_sent || was_sent,
        };
        true
    }

    /// Restarts the auto-commit interval after the assignment has changed (`ConsumerCoordinator.onJoinComplete`). In
    /// libraries that commit on a timer, the interval is not restarted.
    pub(super) fn restart_auto_commit(&mut self, now: Micros) {
        let auto = &mut self.auto;
        auto.last = LastCommit::NotStarted;
        auto.in_flight = None;
        if self.config.auto_commit_when == AutoCommitWhen::InPoll || auto.next_at.is_none() {
            auto.next_at = Some(now + self.config.auto_commit_interval_us);
        }
    }

    /// Saves the current positions as committable, for libraries that commit only the records of earlier polls. Called
    /// by `poll()`, when the library assumes that those records are processed, and by an application that stops.
    pub(crate) fn note_polled(&mut self) {
        if self.config.auto_commit_when == AutoCommitWhen::OnTimerAfterPoll {
            for owned in &mut self.fetcher.owned {
                owned.before_poll = (owned.position, owned.position_epoch);
            }
        }
    }

    /// Returns the offsets that an automatic commit would store for the owned partitions. Empty if the consumer has
    /// subscribed but is not a member of its group.
    fn uncommitted_positions(&self) -> Vec<(PartitionId, Offset)> {
        if !self.is_member_or_assigned() {
            return Vec::new();
        }
        let owned = self.fetcher.owned.iter();
        let owned = owned.filter(|owned| owned.position_state == PositionState::Known);
        let when = self.config.auto_commit_when;
        let offset = |owned: &TopicPartitionState| {
            // With `enable.auto.offset.store`, a record can be committed once a poll has returned it. Without it, only
            // once the application has processed it.
            let (offset, epoch) = if self.config.auto_offset_store {
                match when {
                    AutoCommitWhen::OnTimerAfterPoll => owned.before_poll,
                    AutoCommitWhen::InPoll | AutoCommitWhen::OnTimer => (owned.position, owned.position_epoch),
                }
            } else {
                (owned.processed, owned.processed_epoch)
            };
            // Java's client (`InPoll`) also commits a starting position. Libraries with a timer commit only an offset
            // that follows a consumed record. Such an offset has that record's leader epoch, unless a seek back has
            // cleared it.
            let follows_a_record = epoch.is_some() || owned.is_sought_back;
            (when == AutoCommitWhen::InPoll || follows_a_record).then_some((owned.id, offset))
        };
        owned.filter_map(offset).collect()
    }

    /// Sends an automatic commit if there are offsets and the coordinator can take it. Returns whether it did.
    fn send_auto_commit(&mut self, ctx: &mut Ctx) -> bool {
        let offsets = self.with_epochs(self.uncommitted_positions());
        let can_send = self.ready_coordinator(ctx.now()).is_some() && !self.requests.has_in_flight(Api::OffsetCommit);
        if offsets.is_empty() || !can_send {
            return false;
        }

        // In the trace, this event is the cause of the request only, so the earlier cause is restored afterwards.
        let cause = ctx.cause();
        ctx.record_as_cause(Fact::AutoCommitted {
            partitions: u32::try_from(offsets.len()).unwrap_or(u32::MAX),
        });
        self.auto.in_flight = Some(offsets.clone());
        let commit = OffsetCommitRequest {
            offsets,
            ..self.group_metadata()
        };
        self.ask_coordinator(RequestBody::OffsetCommit(commit), ctx);
        ctx.set_cause(cause);
        true
    }

    pub(super) fn on_auto_commit_timer(&mut self, ctx: &mut Ctx) {
        self.auto.alarm.rang(ctx.now());
    }

    /// Handles the response to an automatic commit. A failed commit is retried after `retry.backoff.ms`, and the
    /// application does not learn of it.
    pub(super) fn on_auto_commit_answer(&mut self, error: ErrorCode, ctx: &mut Ctx) {
        let Some(offsets) = self.auto.in_flight.take() else {
            return;
        };
        // Sending the commit again cannot help during a rebalance, but can once a stale member epoch is updated.
        let is_temporary =
            (error.is_retriable() && error != ErrorCode::RebalanceInProgress) || error == ErrorCode::StaleMemberEpoch;
        // If this answers the final commit before a revocation, a temporary error makes `maybe_auto_commit_sync` send
        // it again. Any other result ends the wait for it.
        if let LastCommit::Tried { until, is_sent: true } = self.auto.last {
            self.auto.last = if is_temporary {
                LastCommit::Tried { until, is_sent: false }
            } else {
                LastCommit::Over
            };
        }

        if error == ErrorCode::None {
            self.note_committed(&offsets);
            return self.coordinator.succeeded();
        }
        if error.is_retriable() {
            self.auto.next_at = Some(ctx.now() + self.config.retry_backoff_us);
        }
        self.on_group_error(Api::OffsetCommit, error, ctx);
    }
}
