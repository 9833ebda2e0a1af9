//! The purgatory: acks=all produces wait for followers, fetches for records.

use crate::base::{ErrorCode, EventId, Micros, Offset, PartitionId};
use crate::log::Marker;
use crate::node::{Alarm, BrokerTimer, Ctx, ReplyTo};
use crate::wire::{FetchRequest, ProduceResponse, ProducedPartition};

/// The delayed produce and fetch requests (`DelayedOperationPurgatory`). Bounded: at most one per connection, and one
/// offset commit per member of a coordinated group.
#[derive(Debug, Clone, Default)]
pub(super) struct Purgatory {
    produces: Vec<ParkedProduce>,
    fetches: Vec<ParkedFetch>,
    produce_alarm: Alarm,
    fetch_alarm: Alarm,
}

/// An append that waits for the high watermark (`DelayedProduce`).
#[derive(Debug, Clone)]
pub(super) struct ParkedProduce {
    /// The partitions that are not committed yet, each with the high watermark it needs.
    pub(super) waits: Vec<(PartitionId, Offset)>,
    pub(super) deadline_us: Micros,
    pub(super) completion: Completion,
    /// The first error of a completed partition.
    pub(super) error: ErrorCode,
    /// The event that parked the request: the cause of a timeout.
    pub(super) cause: EventId,
}

impl ParkedProduce {
    /// Stops waiting for the partitions that have a result, and records any error in the response.
    ///
    /// `result_of` gets a partition and the offset that its high watermark has to reach. It returns `None` while the
    /// write still waits, and `ErrorCode::None` for success.
    pub(super) fn settle(&mut self, mut result_of: impl FnMut(PartitionId, Offset) -> Option<ErrorCode>) {
        let completion = &mut self.completion;
        let first_error = &mut self.error;
        self.waits.retain(|(partition, until)| {
            let Some(error) = result_of(*partition, *until) else {
                return true;
            };
            if error == ErrorCode::None {
                return false;
            }
            if *first_error == ErrorCode::None {
                *first_error = error;
            }
            let results = match completion {
                Completion::Produce(_, response, _) => &mut response.partitions[..],
                Completion::Markers(_, _, results) => results,
                // A coordinator's own write has no result per partition, only `first_error`.
                Completion::Stored(_) => &mut [],
            };
            for result in results.iter_mut().filter(|result| result.partition == *partition) {
                result.error = error;
            }
            false
        });
    }
}

/// The action to take once an append is committed or has failed.
#[derive(Debug, Clone)]
pub(super) enum Completion {
    /// Answer the producer. The last field is the request's size in bytes.
    Produce(ReplyTo, ProduceResponse, u32),
    /// Answer the transaction coordinator.
    Markers(ReplyTo, Marker, Vec<ProducedPartition>),
    /// Report the result to this broker's coordinator, under the token of its write.
    Stored(u64),
}

/// A fetch that waits for `min_bytes` (`DelayedFetch`).
#[derive(Debug, Clone)]
pub(super) struct ParkedFetch {
    pub(super) to: ReplyTo,
    pub(super) request: FetchRequest,
    pub(super) deadline_us: Micros,
    /// The event that parked the fetch: the cause of an empty response.
    pub(super) cause: EventId,
}

impl Purgatory {
    /// Number of parked produces and fetches.
    pub(super) fn len(&self) -> (usize, usize) {
        (self.produces.len(), self.fetches.len())
    }

    pub(super) fn park_produce(&mut self, parked: ParkedProduce, ctx: &mut Ctx) {
        debug_assert!(!parked.waits.is_empty(), "a complete write does not wait in purgatory");
        self.produce_alarm
            .arm(parked.deadline_us, BrokerTimer::ParkedProduce, ctx);
        self.produces.push(parked);
    }

    /// Checks `partition` in the delayed produce requests with the callback. Removes and returns the first request that
    /// has nothing left to wait for.
    pub(super) fn settled_produce(
        &mut self,
        partition: PartitionId,
        result_of: impl Fn(Offset) -> Option<ErrorCode>,
    ) -> Option<ParkedProduce> {
        for (index, parked) in self.produces.iter_mut().enumerate() {
            parked.settle(|waiting, until| if waiting == partition { result_of(until) } else { None });
            if parked.waits.is_empty() {
                return Some(self.produces.remove(index));
            }
        }
        None
    }

    /// Removes produces past their deadline.
    pub(super) fn expired_produces(&mut self, ctx: &mut Ctx) -> Vec<ParkedProduce> {
        let alarm = &mut self.produce_alarm;
        let parked = &mut self.produces;
        alarm.take_due(parked, |parked| parked.deadline_us, BrokerTimer::ParkedProduce, ctx)
    }

    pub(super) fn park_fetch(&mut self, parked: ParkedFetch, ctx: &mut Ctx) {
        self.fetch_alarm.arm(parked.deadline_us, BrokerTimer::ParkedFetch, ctx);
        self.fetches.push(parked);
    }

    /// Returns the parked fetches, the oldest first.
    pub(super) fn fetches(&self) -> &[ParkedFetch] {
        &self.fetches
    }

    pub(super) fn take_fetch(&mut self, index: usize) -> ParkedFetch {
        self.fetches.remove(index)
    }

    /// Removes fetches past their deadline.
    pub(super) fn expired_fetches(&mut self, ctx: &mut Ctx) -> Vec<ParkedFetch> {
        let alarm = &mut self.fetch_alarm;
        let parked = &mut self.fetches;
        alarm.take_due(parked, |parked| parked.deadline_us, BrokerTimer::ParkedFetch, ctx)
    }
}
