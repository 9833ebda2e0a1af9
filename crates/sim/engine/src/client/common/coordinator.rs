//! Finds the group's coordinator (`AbstractCoordinator.ensureCoordinatorReady`, `CoordinatorRequestManager`).

use super::{Metadata, NetworkClient};
use crate::base::{BrokerId, ErrorCode, GroupId, Micros};
use crate::node::Ctx;
use crate::trace::Fact;
use crate::wire::{Api, Channel, FindCoordinatorResponse, RequestBody};

/// The group's coordinator, and the backoff after failed requests.
#[derive(Debug, Clone, Default)]
pub(crate) struct CoordinatorLookup {
    broker: Option<BrokerId>,
    /// The number of consecutive error responses and lost connections.
    failures: u32,
    not_before: Micros,
}

impl CoordinatorLookup {
    pub(crate) fn broker(&self) -> Option<BrokerId> {
        self.broker
    }

    /// The end of the backoff.
    pub(crate) fn not_before(&self) -> Micros {
        self.not_before
    }

    /// The coordinator, if a request can be sent to it now.
    pub(crate) fn ready(&self, requests: &NetworkClient, now: Micros) -> Option<BrokerId> {
        let broker = self.broker?;
        let can_send = self.not_before <= now && requests.can_send(broker, Channel::Coordinator, now);
        can_send.then_some(broker)
    }

    /// Sends FindCoordinator to any broker while the coordinator is unknown. The request is tagged with the caller's
    /// `round`, by which the caller recognises a stale response.
    pub(crate) fn find(
        &self,
        group: &GroupId,
        round: u32,
        metadata: &Metadata,
        requests: &mut NetworkClient,
        ctx: &mut Ctx,
    ) {
        let is_due = self.broker.is_none() && self.not_before <= ctx.now();
        if is_due
            && !requests.has_in_flight(Api::FindCoordinator)
            && let Some(broker) = metadata.any_broker(requests, ctx)
        {
            requests.send(broker, round, RequestBody::FindCoordinator(group.clone()), ctx);
        }
    }

    /// Stores and returns the coordinator from a FindCoordinator response. On an error, records it in the trace and
    /// returns `None`.
    pub(crate) fn found(&mut self, found: &FindCoordinatorResponse, ctx: &mut Ctx) -> Option<BrokerId> {
        self.broker = if found.error == ErrorCode::None {
            found.coordinator
        } else {
            None
        };
        if self.broker.is_none() {
            ctx.record_as_cause(Fact::CoordinatorRefused {
                api: Api::FindCoordinator,
                error: found.error,
            });
        }
        self.broker
    }

    /// Marks the coordinator as unknown (`markCoordinatorUnknown`).
    pub(crate) fn forget(&mut self) {
        self.broker = None;
    }

    /// Starts the backoff, which is longer after each failure. Returns its end, for which the caller sets a timer.
    pub(crate) fn back_off(&mut self, requests: &NetworkClient, ctx: &mut Ctx) -> Micros {
        self.not_before = ctx.now() + requests.retry_backoff(self.failures, ctx);
        self.failures = self.failures.saturating_add(1);
        self.not_before
    }

    /// Resets the backoff after a successful response.
    pub(crate) fn succeeded(&mut self) {
        self.failures = 0;
    }
}
