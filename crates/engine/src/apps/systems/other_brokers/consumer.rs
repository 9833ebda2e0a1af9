//! The consumers of a model. Each processes its messages one after the other, as the application of the Kafka group
//! does.

use super::{Delivery, OtherBroker};
use crate::apps::application::{AttemptOutcome, MigrationSide};
use crate::apps::work_queue::attempt;
use crate::base::Micros;
use crate::node::{AppCtx, AppTimer, Ctx};
use crate::trace::Fact;
use crate::wire::WorkItem;
use std::collections::VecDeque;

/// The shortest work. Without any, a message that always comes back would stop the time.
const LEAST_WORK_US: Micros = 10;

/// One consumer.
#[derive(Debug, Clone)]
pub struct OtherConsumer {
    /// Whether its process runs.
    pub is_up: bool,
    /// Its time for one message.
    pub processing_us: Micros,
    /// Its messages, each with the number of the delivery. It works on the first.
    pub(super) held: VecDeque<(u64, WorkItem)>,
    pub(super) busy_until_us: Option<Micros>,
}

impl OtherConsumer {
    /// Its messages. It works on the first.
    pub fn held(&self) -> impl ExactSizeIterator<Item = &WorkItem> {
        self.held.iter().map(|(_, item)| item)
    }
}

impl OtherBroker {
    pub(super) fn start_work(&mut self, ctx: &mut Ctx) {
        for (place, consumer) in (0..).zip(&mut self.consumers) {
            if consumer.busy_until_us.is_none() && !consumer.held.is_empty() {
                let until = ctx.now() + consumer.processing_us.max(LEAST_WORK_US);
                consumer.busy_until_us = Some(until);
                ctx.timer(until, AppTimer::Processed(place));
            }
        }
    }

    pub(super) fn finish(&mut self, place: usize, ctx: &mut AppCtx) {
        let consumer = &mut self.consumers[place];
        let is_done = consumer.busy_until_us.take_if(|until| *until == ctx.now()).is_some();
        let Some((number, item)) = consumer.held.pop_front_if(|_| is_done) else {
            return;
        };
        match attempt(&item, ctx) {
            AttemptOutcome::Done => {
                let (subject, sequence, consumer) = (item.subject, item.sequence, place as u8 + 1);
                if let Some(delivery) = self.in_flight.get(&number) {
                    ctx.set_cause(delivery.message.cause);
                }
                ctx.record_as_cause(Fact::MessageProcessed {
                    subject,
                    sequence,
                    consumer,
                });
                self.figures.add(&item, ctx.now());
                if let Some(migration) = ctx.downstream.migration.as_mut().filter(|_| self.is_migrated) {
                    migration.process(MigrationSide::Queue, (subject, sequence), item.sent_us);
                }
                // An acknowledgement after the visibility timeout has no effect.
                if let Some(delivery) = self.in_flight.remove(&number).filter(|_| self.rules.retains) {
                    self.retain(delivery.message);
                }
            }
            AttemptOutcome::Failed(_) if self.rules.visibility_us.is_some() => {}
            AttemptOutcome::Failed(_) => {
                let due_us = ctx.now() + self.rules.redelivery_us;
                if let Some(Delivery { message, .. }) = self.in_flight.remove(&number) {
                    self.take_back(message, due_us, "its consumer rejects it", ctx);
                }
            }
            AttemptOutcome::Crash => self.kill(place, ctx),
        }
    }

    /// Kills a consumer. A broker with connections notices that at once. SQS has none.
    pub(super) fn kill(&mut self, place: usize, ctx: &mut Ctx) {
        self.consumers[place].is_up = false;
        self.disconnect(place, "its consumer is gone", ctx);
    }

    pub(super) fn disconnect(&mut self, place: usize, why: &'static str, ctx: &mut Ctx) {
        let consumer = &mut self.consumers[place];
        consumer.busy_until_us = None;
        consumer.held.clear();
        if self.rules.visibility_us.is_none() {
            self.take_back_all(&|delivery| delivery.consumer == place, why, ctx);
        }
    }
}
