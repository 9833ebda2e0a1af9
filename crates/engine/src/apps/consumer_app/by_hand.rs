//! A consumer whose application is driven from outside, call by call, like a program that tries out the client.

use super::ConsumerApp;
use super::poll::Phase;
use crate::base::{ErrorCode, Micros, Offset, PartitionId};
use crate::local_call::{Exception, LocalCall, ProducerCall, Thrown};
use crate::log::{Record, Timestamp};
use crate::node::{AppCtx, ConsumerCall};
use crate::wire::OffsetFetchResponse;

/// A record that `poll()` has returned.
#[derive(Debug, Clone, Copy)]
#[allow(missing_docs)] // As in Kafka's `ConsumerRecord`.
pub struct PolledRecord {
    pub partition: PartitionId,
    pub offset: Offset,
    pub record: Record,
    pub timestamp: Timestamp,
    /// When `poll()` returned it.
    pub polled_us: Micros,
}

/// Where a record is stored, or why it is not.
type Outcome = Result<(PartitionId, Offset), Exception>;

/// The results of the calls. The caller takes them out.
#[derive(Debug, Clone, Default)]
pub struct CallResults {
    /// The records of all polls.
    pub records: Vec<PolledRecord>,
    /// The exception of the last call of the consumer.
    pub thrown: Option<Exception>,
    /// The answer to [`ConsumerCall::Committed`].
    pub committed: Option<OffsetFetchResponse>,
    /// The outcomes of the producer's records, by ticket.
    pub sent: Vec<(u32, Outcome)>,
    /// The records whose `send()` has thrown, by ticket.
    pub refused: Vec<(u32, Thrown)>,
    /// The results of the producer's other calls.
    pub returned: Vec<(ProducerCall, Result<(), Thrown>)>,
}

/// The state of an application that is driven from outside.
#[derive(Debug, Clone, Default)]
pub(super) struct ByHand {
    results: CallResults,
    /// Whether the current call returns records.
    takes_records: bool,
}

impl ConsumerApp {
    /// A consumer that does nothing until it is [called](ConsumerCall).
    #[must_use]
    pub fn by_hand(mut self) -> Self {
        self.by_hand = Some(Box::default());
        self.consumer = self.consumer.unsubscribed();
        self.set_phase(Phase::Processing);
        self
    }

    /// The results of a consumer that is driven from outside.
    pub fn results(&mut self) -> Option<&mut CallResults> {
        self.by_hand.as_mut().map(|hand| &mut hand.results)
    }

    /// Whether the last call is still at work. `poll()` and `position()` are until the caller ends them.
    #[must_use]
    pub fn is_in_call(&self) -> bool {
        self.phase() != Phase::Processing
    }

    /// The most records that the current call returns.
    #[inline]
    pub(super) fn max_poll_records(&self) -> u32 {
        let takes_none = self.by_hand.as_ref().is_some_and(|hand| !hand.takes_records);
        if takes_none {
            0
        } else {
            self.left_to_print().min(self.consumer.config().max_poll_records.into()) as u32
        }
    }

    #[inline(never)]
    pub(super) fn on_call(&mut self, call: ConsumerCall, ctx: &mut AppCtx) {
        let Some(hand) = &mut self.by_hand else { return };
        hand.takes_records = matches!(call, ConsumerCall::Poll);
        match call {
            ConsumerCall::Subscribe(topics) => self.consumer.subscribe(topics),
            ConsumerCall::Assign(topics, partitions) => {
                self.consumer.set_topics(topics);
                self.consumer.assign(&partitions);
            }
            ConsumerCall::Seek(to, topic) => {
                self.consumer.seek(to, Some(topic));
                self.consumer.carry_out_seeks(ctx);
            }
            ConsumerCall::Poll | ConsumerCall::Position => self.consumer.enter_poll(),
            ConsumerCall::Commit(Some(offsets)) => self.consumer.commit_without_epochs(offsets),
            ConsumerCall::Commit(None) => {
                let placed = self.consumer.owned().filter(|owned| owned.is_placed);
                let offsets = placed.map(|owned| (owned.partition, owned.position)).collect();
                self.consumer.commit_sync(offsets);
            }
            ConsumerCall::Committed => self.consumer.request_committed(ctx),
            ConsumerCall::Return => self.return_from_call(ctx),
        }
    }

    /// Returns the polled records to the caller. Returns whether there is one.
    pub(super) fn hand_out(&mut self, ctx: &mut AppCtx) -> bool {
        let Some(hand) = &mut self.by_hand else { return false };
        for run in self.state.work.drain(..) {
            self.consumer.store_position(run.slot);
            hand.results
                .records
                .extend((run.from as usize..run.to as usize).map(|index| PolledRecord {
                    partition: run.partition,
                    offset: run.entry.offset_at(index),
                    record: run.entry.batch.records()[index],
                    timestamp: run.entry.batch.timestamp_at(index),
                    polled_us: ctx.now(),
                }));
        }
        self.return_from_call(ctx);
        true
    }

    /// Throws because a partition needs a reset that `auto.offset.reset` forbids. A position that is out of range
    /// stays.
    pub(super) fn throw_for_reset(&mut self, partition: PartitionId, ctx: &mut AppCtx) {
        let exception = if self.consumer.keep_position(partition) {
            Exception::Of(ErrorCode::OffsetOutOfRange)
        } else {
            Exception::NoOffsetForPartition
        };
        self.results()
            .into_iter()
            .for_each(|results| results.thrown = Some(exception));
        self.return_from_call(ctx);
    }

    /// Keeps what the producer in its process reports.
    pub(super) fn keep_result(&mut self, local_call: LocalCall) {
        match (self.results(), local_call) {
            (Some(results), LocalCall::Sent { ticket, stored }) => results.sent.push((ticket, stored)),
            (Some(results), LocalCall::Refused { ticket, thrown }) => results.refused.push((ticket, thrown)),
            (Some(results), LocalCall::Returned(call, result)) => results.returned.push((call, result)),
            _ => {}
        }
    }
}
