//! Where the code of other libraries differs from Java's consumer. [`crate::client::defaults`] says which library has
//! which quirk.

use super::{Call, Consumer};
use crate::node::Ctx;
use crate::wire::Api;

/// `auto.commit.when`: when `enable.auto.commit` commits.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum AutoCommitWhen {
    /// Only inside `poll()`, so never during the work on a record.
    InPoll,
    /// By a timer, also during the work on a record.
    OnTimer,
    /// By a timer, but only the records of the polls before the last one.
    OnTimerAfterPoll,
}

impl Consumer {
    /// Whether no heartbeat can be sent now, because the only thread works on a record.
    pub(super) fn is_silent(&self) -> bool {
        self.config.heartbeats_between_records && self.call.is_none()
    }

    /// Called between two records. Returns whether the application must wait for a heartbeat first.
    pub(crate) fn stops_for_heartbeat(&mut self) -> bool {
        let stops = self.config.heartbeats_between_records && self.modern.is_none() && self.owes_heartbeat();
        if stops {
            self.call = Some(Call::Heartbeat);
        }
        stops
    }

    /// Sends that heartbeat. Returns `None` until it has its response, and then whether the member may continue with
    /// its records. Otherwise it must join again.
    pub(crate) fn continue_heartbeat(&mut self, ctx: &mut Ctx) -> Option<bool> {
        self.send_heartbeat(ctx);
        (!self.owes_heartbeat()).then(|| !self.membership.must_join())
    }

    fn owes_heartbeat(&self) -> bool {
        let is_pending = self.membership.heartbeat_due || self.requests.is_waiting(Api::Heartbeat);
        is_pending && self.is_open() && self.sends_heartbeats()
    }

    /// Whether responses about the group wait for the next `poll()`.
    pub(super) fn holds_responses(&self) -> bool {
        self.is_busy() && (self.config.rebalance_waits_for_work || self.call.is_some())
    }

    /// Does what such a library does while the application works: it rebalances, and it commits.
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
