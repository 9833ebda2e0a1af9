//! Producer ids: the broker assigns them from a block that the controller allocates (KIP-730, `RPCProducerIdManager`).

use super::Broker;
use crate::base::{ErrorCode, Micros, ProducerId};
use crate::node::{Ctx, ReplyTo};
use crate::wire::{
    AllocateProducerIdsRequest, AllocateProducerIdsResponse, InitProducerIdResponse, RequestBody, ResponseBody,
};
use std::ops::Range;

/// The backoff after the controller has refused to allocate a block (`RETRY_BACKOFF_MS`).
const RETRY_AFTER_US: Micros = 50_000;

/// The current block of ids and the next one.
#[derive(Debug, Clone, Default)]
pub(super) struct ProducerIds {
    current: Range<ProducerId>,
    /// Size of the current block.
    block: u64,
    next: Option<Range<ProducerId>>,
    asked: bool,
    not_before: Micros,
}

impl ProducerIds {
    /// Returns the next id, or `None` while no block is available.
    fn take(&mut self) -> Option<ProducerId> {
        if self.current.is_empty()
            && let Some(next) = self.next.take()
        {
            self.block = next.end - next.start;
            self.current = next;
        }
        self.current.next()
    }

    /// Whether the next block must be requested, because 90 % of the current one is used (`PID_PREFETCH_THRESHOLD`).
    fn is_short(&self) -> bool {
        let left = self.current.end.saturating_sub(self.current.start);
        self.next.is_none() && left <= self.block / 10
    }
}

impl Broker {
    /// Handles InitProducerId by assigning a producer id. If none is available, responds with
    /// `COORDINATOR_LOAD_IN_PROGRESS`, which clients retry.
    pub(super) fn init_producer_id(&mut self, to: ReplyTo, ctx: &mut Ctx) {
        let id = self.producer_ids.take();
        // The controller hands out ids in blocks. The next block is requested before this one runs out.
        if self.producer_ids.is_short() {
            self.ask_for_producer_ids(ctx);
        }
        let error = match id {
            Some(_) => ErrorCode::None,
            None => ErrorCode::CoordinatorLoadInProgress,
        };
        let answer = InitProducerIdResponse {
            error,
            producer_id: id.unwrap_or(0),
            epoch: 0,
        };
        self.answer(to, ResponseBody::InitProducerId(answer), ctx);
    }

    /// Keeps a producer id ready for the transaction coordinator.
    pub(super) fn reserve_producer_id(&mut self, ctx: &mut Ctx) {
        let spare_id = &mut self.coordinator.transactions.spare_id;
        if spare_id.is_none() {
            *spare_id = self.producer_ids.take();
        }
        if self.producer_ids.is_short() {
            self.ask_for_producer_ids(ctx);
        }
    }

    /// Asks the controller for a block of producer ids. Does nothing while the broker is not registered, a request is
    /// in flight, or the backoff after a refusal lasts.
    fn ask_for_producer_ids(&mut self, ctx: &mut Ctx) {
        let Some(broker_epoch) = self.controller.broker_epoch() else {
            return;
        };
        let ids = &mut self.producer_ids;
        if ids.asked || ctx.now() < ids.not_before {
            return;
        }
        ids.asked = true;
        let request = AllocateProducerIdsRequest {
            broker: self.id,
            broker_epoch,
        };
        self.ask_controller(RequestBody::AllocateProducerIds(request), ctx);
    }

    /// Stores the allocated block. After a refusal the next InitProducerId request triggers another try.
    pub(super) fn on_producer_ids(&mut self, response: &AllocateProducerIdsResponse, ctx: &mut Ctx) {
        let ids = &mut self.producer_ids;
        ids.asked = false;
        if response.error == ErrorCode::None && response.len > 0 {
            debug_assert!(response.start >= ids.current.end, "no producer id is allocated twice");
            ids.next = Some(response.start..response.start.saturating_add(u64::from(response.len)));
        } else {
            ids.not_before = ctx.now() + RETRY_AFTER_US;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_block_is_handed_out_before_the_next_one() {
        let mut ids = ProducerIds::default();
        assert_eq!((ids.take(), ids.is_short()), (None, true));
        ids.next = Some(1000..1010);
        let taken: Vec<Option<ProducerId>> = (0..9).map(|_| ids.take()).collect();
        assert_eq!((taken[0], taken[8]), (Some(1000), Some(1008)));
        assert!(ids.is_short(), "nine of ten are gone: ask now");
        ids.next = Some(5000..5010);
        assert_eq!((ids.take(), ids.take()), (Some(1009), Some(5000)));
    }
}
