//! A consumer that is driven manually from outside, call by call, as by a test program for the client.

use super::ConsumerApp;
use super::poll::Phase;
use crate::apps::command::ConsumerCall;
use crate::apps::ctx::AppCtx;
use crate::base::{ErrorCode, Micros, Offset, PartitionId};
use crate::local_call::{Exception, LocalCall, ProducerCall, ThrownException};
use crate::log::{Record, Timestamp};

use crate::wire::OffsetFetchResponse;

/// A record that `poll()` has returned.
#[derive(Debug, Clone, Copy)]
#[allow(missing_docs)] // As in Kafka's `ConsumerRecord`.
pub struct PolledRecord {
    pub partition: PartitionId,
    pub offset: Offset,
    pub record: Record,
    pub timestamp: Timestamp,
    /// The time at which `poll()` returned the record.
    pub polled_us: Micros,
}

/// The result of a `send()`: the record's partition and offset, or the exception.
type Outcome = Result<(PartitionId, Offset), Exception>;

/// The results of the calls to a manually driven consumer and its producer. The caller drains them.
#[derive(Debug, Clone, Default)]
pub struct CallResults {
    /// The records of all polls.
    pub records: Vec<PolledRecord>,
    /// The exception that the last consumer call threw, if any.
    pub thrown: Option<Exception>,
    /// The result of [`ConsumerCall::Committed`].
    pub committed: Option<OffsetFetchResponse>,
    /// The callback results of the producer's `send()` calls, each with the id of its call.
    pub sent: Vec<(u32, Outcome)>,
    /// The exceptions that `send()` itself has thrown, each with the id of its call.
    pub refused: Vec<(u32, ThrownException)>,
    /// The results of the producer's calls other than `send()`.
    pub returned: Vec<(ProducerCall, Result<(), ThrownException>)>,
}

/// The state of an application that is driven from outside.
#[derive(Debug, Clone, Default)]
pub(super) struct ManualMode {
    results: CallResults,
    /// Whether the current call returns records.
    takes_records: bool,
}

impl ConsumerApp {
    /// Switches to manual mode, in which the consumer does nothing until it is [called](ConsumerCall).
    #[must_use]
    pub fn by_hand(mut self) -> Self {
        self.by_hand = Some(Box::default());
        self.consumer = self.consumer.unsubscribed();
        self.set_phase(Phase::Processing);
        self
    }

    /// Returns the results of the calls so far, or `None` if the consumer is not driven manually.
    pub fn results(&mut self) -> Option<&mut CallResults> {
        self.by_hand.as_mut().map(|manual| &mut manual.results)
    }

    /// Whether the last call is still blocking. `poll()` and `position()` block until the caller ends them.
    #[must_use]
    pub fn is_in_call(&self) -> bool {
        self.phase() != Phase::Processing
    }

    /// The maximum number of records that the current call may return.
    #[inline]
    pub(super) fn max_poll_records(&self) -> u32 {
        let takes_none = self.by_hand.as_ref().is_some_and(|manual| !manual.takes_records);
        if takes_none {
            0
        } else {
            self.left_to_print().min(self.consumer.config().max_poll_records.into()) as u32
        }
    }

    /// Starts a consumer call, such as `poll()` or `commitSync()`, for a caller that drives the consumer call by call.
    /// Does nothing if the application runs its own poll loop.
    #[inline(never)]
    pub(super) fn on_call(&mut self, call: ConsumerCall, ctx: &mut AppCtx) {
        let Some(manual) = &mut self.by_hand else { return };
        manual.takes_records = matches!(call, ConsumerCall::Poll);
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
            // `position()` works as a `poll()` that takes no records.
            ConsumerCall::Poll | ConsumerCall::Position => self.consumer.enter_poll(),
            ConsumerCall::Commit(Some(offsets)) => self.consumer.commit_without_epochs(offsets),
            // `commitSync()` without offsets commits the position of each partition that has one.
            ConsumerCall::Commit(None) => {
                let positioned = self.consumer.owned().filter(|owned| owned.has_position);
                let offsets = positioned.map(|owned| (owned.partition, owned.position)).collect();
                self.consumer.commit_sync(offsets);
            }
            ConsumerCall::Committed => self.consumer.request_committed(ctx),
            ConsumerCall::Return => self.return_from_call(ctx),
        }
    }

    /// Hands the polled records to the caller of a manually driven consumer. Returns `false` if the consumer is not
    /// driven manually.
    pub(super) fn hand_out(&mut self, ctx: &mut AppCtx) -> bool {
        let Some(manual) = &mut self.by_hand else { return false };
        for range in self.state.work.drain(..) {
            // The caller does the processing, so the records count as processed once they are handed out.
            self.consumer.store_position(range.slot);
            manual
                .results
                .records
                .extend((range.from as usize..range.to as usize).map(|index| PolledRecord {
                    partition: range.partition,
                    offset: range.entry.offset_at(index),
                    record: range.entry.batch.records()[index],
                    timestamp: range.entry.batch.timestamp_at(index),
                    polled_us: ctx.now(),
                }));
        }
        self.return_from_call(ctx);
        true
    }

    /// Throws because a partition needs a reset that `auto.offset.reset` forbids. An out-of-range position is kept.
    pub(super) fn throw_for_reset(&mut self, partition: PartitionId, ctx: &mut AppCtx) {
        let exception = if self.consumer.keep_position(partition) {
            Exception::Of(ErrorCode::OffsetOutOfRange)
        } else {
            Exception::NoOffsetForPartition
        };
        if let Some(results) = self.results() {
            results.thrown = Some(exception);
        }
        self.return_from_call(ctx);
    }

    /// Saves a result of this process's producer for the caller of a manually driven consumer.
    pub(super) fn keep_result(&mut self, local_call: LocalCall) {
        let Some(results) = self.results() else { return };
        match local_call {
            LocalCall::Sent { ticket, stored } => results.sent.push((ticket, stored)),
            LocalCall::Refused { ticket, thrown } => results.refused.push((ticket, thrown)),
            LocalCall::Returned(call, result) => results.returned.push((call, result)),
            _ => {}
        }
    }
}
