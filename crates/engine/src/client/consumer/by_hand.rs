//! A consumer whose application is driven from outside, call by call, like a program that tries out the client.

use super::Consumer;
use super::owned::Place;
use super::poll::Phase;
use crate::apps::application::{Exception, Handover, ProducerCall, Thrown};
use crate::base::{ErrorCode, Micros, Offset, PartitionId};
use crate::log::{Record, Timestamp};
use crate::node::{ConsumerCall, Ctx};
use crate::wire::{IsolationLevel, OffsetCommitRequest, OffsetFetchResponse, RequestBody};
use std::sync::Arc;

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
pub struct Results {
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
    results: Results,
    /// Whether it has subscribed, and so takes part in its group.
    is_subscribed: bool,
    /// Whether the current call returns records.
    takes_records: bool,
}

impl Consumer {
    /// A consumer that does nothing until it is [called](ConsumerCall).
    #[must_use]
    pub fn by_hand(mut self) -> Self {
        self.by_hand = Some(Box::default());
        self.application.hang(0);
        self
    }

    /// The results of a consumer that is driven from outside.
    pub fn results(&mut self) -> Option<&mut Results> {
        self.by_hand.as_mut().map(|hand| &mut hand.results)
    }

    /// Whether the last call is still at work. `poll()` and `position()` are until the caller ends them.
    #[must_use]
    pub fn is_in_call(&self) -> bool {
        self.application.phase != Phase::Processing
    }

    /// `groupMetadata()`, as a commit without offsets.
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

    /// `currentLag()`: up to the high watermark, or to the last stable offset with `read_committed`.
    #[must_use]
    pub fn current_lag(&self, partition: PartitionId) -> Option<u64> {
        let owned = &self.fetcher.owned[self.fetcher.slot(partition)?];
        let end = match self.config.isolation {
            IsolationLevel::ReadUncommitted => owned.high_watermark,
            IsolationLevel::ReadCommitted => owned.last_stable,
        };
        (owned.place == Place::Known).then(|| end.saturating_sub(owned.position))
    }

    /// Whether its partitions come from `assign()`, so that it is no member of its group.
    #[inline]
    pub(super) fn is_outside_group(&self) -> bool {
        self.by_hand.as_ref().is_some_and(|hand| !hand.is_subscribed)
            || self.config.printing.as_ref().is_some_and(|own| own.assigned.is_some())
    }

    /// The most records that the current call returns.
    #[inline]
    pub(super) fn max_poll_records(&self) -> u32 {
        let takes_none = self.by_hand.as_ref().is_some_and(|hand| !hand.takes_records);
        if takes_none {
            0
        } else {
            self.left_to_print().min(self.config.max_poll_records.into()) as u32
        }
    }

    pub(super) fn on_call(&mut self, call: ConsumerCall, ctx: &mut Ctx) {
        let Some(hand) = &mut self.by_hand else { return };
        hand.takes_records = matches!(call, ConsumerCall::Poll);
        match call {
            ConsumerCall::Subscribe(topics) => {
                hand.is_subscribed = true;
                Arc::make_mut(&mut self.config).topics = topics;
                self.metadata.request_update();
            }
            ConsumerCall::Assign(topics, partitions) => {
                Arc::make_mut(&mut self.config).topics = topics;
                self.fetcher.take_over(&partitions, self.membership.round);
                self.metadata.request_update();
            }
            ConsumerCall::Seek(to, topic) => {
                self.seek(to, Some(topic));
                self.carry_out_seeks(ctx);
            }
            ConsumerCall::Poll | ConsumerCall::Position => self.application.poll_again(),
            ConsumerCall::Commit(offsets) => {
                let placed = self.fetcher.owned.iter().filter(|owned| owned.place == Place::Known);
                let positions = || placed.map(|owned| (owned.id, owned.position)).collect();
                self.application.commit = offsets.unwrap_or_else(positions);
                self.application.begin_commit();
            }
            ConsumerCall::Committed if self.ready_coordinator(ctx.now()).is_some() => {
                self.ask_coordinator(RequestBody::OffsetFetch(self.config.group.clone()), ctx);
            }
            ConsumerCall::Committed => {}
            ConsumerCall::Return => self.return_to_caller(ctx),
        }
    }

    pub(super) fn return_to_caller(&mut self, ctx: &mut Ctx) {
        self.application.hang(ctx.now());
        self.expect_poll(ctx);
    }

    /// Returns the polled records to the caller. Returns whether there is one.
    pub(super) fn hand_out(&mut self, ctx: &mut Ctx) -> bool {
        let Some(hand) = &mut self.by_hand else { return false };
        for run in self.application.work.drain(..) {
            let owned = &mut self.fetcher.owned[run.slot];
            owned.processed = owned.position;
            hand.results
                .records
                .extend((run.from as usize..run.to as usize).map(|place| PolledRecord {
                    partition: owned.id,
                    offset: run.entry.offset_at(place),
                    record: run.entry.batch.records()[place],
                    timestamp: run.entry.batch.timestamp_at(place),
                    polled_us: ctx.now(),
                }));
        }
        self.return_to_caller(ctx);
        true
    }

    /// Throws because a partition needs a reset that `auto.offset.reset` forbids. A position that is out of range stays.
    pub(super) fn throw_for_reset(&mut self, slot: usize, ctx: &mut Ctx) {
        let owned = &mut self.fetcher.owned[slot];
        let mut exception = Exception::NoOffsetForPartition;
        if owned.was_placed {
            (owned.place, exception) = (Place::Known, Exception::Of(ErrorCode::OffsetOutOfRange));
        }
        self.results()
            .into_iter()
            .for_each(|results| results.thrown = Some(exception));
        self.return_to_caller(ctx);
    }

    /// Keeps what the producer in its process reports.
    pub(super) fn keep_result(&mut self, handover: Handover) {
        match (self.results(), handover) {
            (Some(results), Handover::Sent { ticket, stored }) => results.sent.push((ticket, stored)),
            (Some(results), Handover::Refused { ticket, thrown }) => results.refused.push((ticket, thrown)),
            (Some(results), Handover::Returned(call, result)) => results.returned.push((call, result)),
            _ => {}
        }
    }
}
