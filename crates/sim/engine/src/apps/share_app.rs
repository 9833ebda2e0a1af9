//! The application around a [share consumer](ShareConsumer). It polls, processes record after record, and acknowledges
//! each with the result.

use crate::apps::application::{ApplicationConfig, AttemptOutcome};
use crate::apps::ctx::AppCtx;
use crate::base::BrokerId;
use crate::client::share_consumer::{AcquiredRecord, ShareConsumer};
use crate::log::{FailureWhy, Record};
use crate::node::{AppTimer, Ctx, Input, Timer};
use crate::server::share::AcknowledgementMode;
use crate::trace::{Fact, FatalError};
use crate::wire::AcknowledgeType;
use std::collections::VecDeque;
use std::sync::Arc;

/// An application with its share consumer.
#[derive(Debug, Clone)]
pub(crate) struct ShareApp {
    pub(crate) consumer: ShareConsumer,
    application: Arc<ApplicationConfig>,
    /// Index of its group among the share groups of its topic, from 0.
    group_number: u8,
    /// Records that `poll()` has returned and the application has not processed yet.
    unprocessed: VecDeque<AcquiredRecord>,
    /// The number of the processing timer for the current record. Timers with older numbers are ignored.
    round: u32,
}

impl ShareApp {
    /// Creates an application that is not started yet.
    pub(crate) fn new(consumer: ShareConsumer, application: Arc<ApplicationConfig>, group_number: u8) -> Self {
        Self {
            consumer,
            application,
            group_number,
            unprocessed: VecDeque::new(),
            round: 0,
        }
    }

    /// Replaces the dead process with a new one that is not started yet.
    pub(crate) fn killed(&mut self, number: u8, bootstrap: Arc<[BrokerId]>) {
        let consumer = self.consumer.restarted(number, bootstrap);
        *self = Self::new(consumer, self.application.clone(), self.group_number);
    }

    /// Number of acquired records without an acknowledgement.
    pub(crate) fn holds(&self) -> u64 {
        self.consumer.holds() + self.unprocessed.len() as u64
    }

    /// Whether the application is processing records.
    pub(crate) fn is_busy(&self) -> bool {
        !self.unprocessed.is_empty()
    }

    /// Handles one input, and polls again if the application has nothing left to do.
    pub(crate) fn on(&mut self, input: Input, ctx: &mut AppCtx) {
        if self.consumer.is_closed() {
            return;
        }
        // The timer with the current `round` ends the processing of a record. Any other input goes to the consumer,
        // which returns whether the input concerns it.
        if matches!(input, Input::Timer(Timer::App(AppTimer::Processed(round))) if round == self.round) {
            self.finish_record(ctx);
        } else if !self.consumer.on(input, ctx) {
            return;
        }
        if self.consumer.is_closing() {
            // The brokers release these records to the other members.
            self.unprocessed.clear();
        }

        // `advance` sends metadata requests and heartbeats as needed, and returns whether the application may poll.
        if !self.consumer.is_closed() && self.consumer.advance(ctx) {
            if self.unprocessed.is_empty() {
                self.unprocessed = self.consumer.poll(ctx);
                if self.is_busy() {
                    self.begin_record(ctx);
                }
            }
            // This requests metadata while an assigned partition has no known leader.
            self.consumer.look_for_leaders(ctx);
        }
    }

    fn begin_record(&mut self, ctx: &mut Ctx) {
        self.round = self.round.wrapping_add(1);
        let application = &self.application;
        let usual_us = application.processing_us;
        let work_us = self.unprocessed.front().map_or(usual_us, |record| {
            application.record_us((record.subject, record.sequence), usual_us, ctx.dictionary())
        });
        ctx.timer_in(work_us, AppTimer::Processed(self.round));
    }

    /// Ends the processing of the current record, which succeeds, fails or crashes the application. Then begins the
    /// next one.
    fn finish_record(&mut self, ctx: &mut AppCtx) {
        let Some(record) = self.unprocessed.pop_front() else {
            return;
        };
        // The downstream service takes a `Record`, of which only the subject and the sequence are filled in.
        let identity = Record {
            key: None,
            subject: record.subject,
            sequence: record.sequence,
            value: None,
            value_bytes: 0,
            timestamp_delta_us: 0,
        };
        let position = (record.partition, record.offset);
        match ctx.attempt(&identity, position) {
            AttemptOutcome::Done => {
                ctx.record_as_cause(Fact::ShareProcessed {
                    group: self.group_number,
                    partition: record.partition,
                    offset: record.offset,
                    subject: record.subject,
                    sequence: record.sequence,
                    delivery_count: record.delivery_count,
                });
                let now = ctx.now();
                if let Some(counters) = ctx.share_counters(record.partition) {
                    counters.add_wait(self.group_number, record.sent_us, now);
                }
                self.consumer.settle(record, AcknowledgeType::Accept);
            }
            AttemptOutcome::Failed(why) => {
                // With implicit acknowledgement no broker learns of the failure, so the loss is counted here.
                if self.consumer.acknowledgement_mode() == AcknowledgementMode::Implicit
                    && let Some(counters) = ctx.share_counters(record.partition)
                {
                    let is_for_dlq = false;
                    counters.add_given_up(self.consumer.group(), identity.id(), is_for_dlq);
                }
                self.fail(record, why, ctx);
            }
            AttemptOutcome::Crash => {
                ctx.record_as_cause(Fact::ApplicationCrashed {
                    partition: record.partition,
                    offset: record.offset,
                    subject: record.subject,
                    sequence: record.sequence,
                });
                ctx.fatal_error(FatalError::Record(record.partition, record.offset));
                self.consumer.kill();
                return ctx.crash();
            }
        }
        if !self.unprocessed.is_empty() {
            self.begin_record(ctx);
        }
    }

    /// Handles a failed attempt. In explicit mode the application releases a record that may succeed later, and rejects
    /// one that cannot. In implicit mode the next `poll()` accepts the record like all others, and it is lost.
    fn fail(&mut self, record: AcquiredRecord, why: FailureWhy, ctx: &mut Ctx) {
        ctx.record_as_cause(Fact::ShareFailed {
            partition: record.partition,
            offset: record.offset,
            subject: record.subject,
            sequence: record.sequence,
            delivery_count: record.delivery_count,
            why,
        });
        let now = ctx.now();
        if let Some(counters) = ctx.share_counters(record.partition) {
            counters.add_wait(self.group_number, record.sent_us, now);
        }
        let kind = match why {
            FailureWhy::Poison => AcknowledgeType::Reject,
            _ => AcknowledgeType::Release,
        };
        self.consumer.settle(record, kind);
    }
}
