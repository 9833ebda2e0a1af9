//! Where the code of other libraries differs from Java's consumer. [`crate::client::defaults`] says which library has
//! which quirk.

use super::{Call, Consumer};
use crate::node::Ctx;
use crate::wire::Api;

/// `auto.commit.when`: when `enable.auto.commit` commits.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum AutoCommitWhen {
    /// The consumer commits only inside `poll()`, so never while a record is being processed.
    InPoll,
    /// The consumer commits on a timer, even while a record is being processed.
    OnTimer,
    /// The consumer commits on a timer, but only the records of the polls before the latest one.
    OnTimerAfterPoll,
}

impl Consumer {
    /// Whether no heartbeat can be sent now, because the library's only thread is processing a record.
    pub(super) fn is_silent(&self) -> bool {
        self.config.heartbeats_between_records && self.call.is_none()
    }

    /// Enters a heartbeat call if the library sends heartbeats between records and one is due or in flight. Returns
    /// whether the application must wait for it before the next record.
    pub(crate) fn maybe_stop_for_heartbeat(&mut self) -> bool {
        let stops = self.config.heartbeats_between_records && self.modern.is_none() && self.owes_heartbeat();
        if stops {
            self.call = Some(Call::Heartbeat);
        }
        stops
    }

    /// Sends the heartbeat that is due between two records. Returns `None` until the response arrives, and then whether
    /// the member may continue with its records instead of rejoining.
    pub(crate) fn continue_heartbeat(&mut self, ctx: &mut Ctx) -> Option<bool> {
        self.send_heartbeat(ctx);
        if self.owes_heartbeat() {
            return None;
        }
        Some(!self.membership.must_join())
    }

    fn owes_heartbeat(&self) -> bool {
        let is_pending = self.membership.heartbeat_due || self.requests.has_in_flight(Api::Heartbeat);
        is_pending && self.is_open() && self.sends_heartbeats()
    }

    /// Whether JoinGroup and SyncGroup responses are deferred until the next `poll()`.
    pub(super) fn holds_responses(&self) -> bool {
        self.is_busy() && (self.config.rebalance_waits_for_work || self.call.is_some())
    }

    /// Rebalances and commits while the application processes records, for the libraries that do so outside `poll()`.
    pub(crate) fn run_beside_work(&mut self, ctx: &mut Ctx) {
        let is_like_java =
            self.config.rebalance_waits_for_work && self.config.auto_commit_when == AutoCommitWhen::InPoll;
        if is_like_java || self.call.is_some() || !self.is_open() || !self.has_topics() {
            return;
        }
        if !self.config.rebalance_waits_for_work {
            self.poll_group(ctx);
        }
        if self.config.auto_commit_when != AutoCommitWhen::InPoll && self.is_open() {
            self.auto_commit(ctx);
        }
    }
}
