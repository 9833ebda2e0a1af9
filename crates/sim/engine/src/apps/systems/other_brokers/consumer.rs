//! The consumers of RabbitMQ, SQS or Pulsar. Each processes its messages one after the other, as the application of the
//! Kafka group does.

use super::rules::{Delivery, Subscriber};
use super::{OtherBroker, Product};
use crate::apps::application::{AttemptOutcome, MigrationSide};
use crate::apps::command::ConsumerFault;
use crate::apps::ctx::AppCtx;
use crate::base::{EventId, Micros, Offset, PartitionId, TopicId};
use crate::log::Record;
use crate::node::{AppTimer, Ctx};
use crate::trace::Fact;
use crate::wire::WorkItem;

/// A placeholder partition and offset for the messages. They are not in the topic, so poison pill rules by
/// offset must not match them.
const NOT_IN_THE_TOPIC: (PartitionId, Offset) = (TopicId(u16::MAX).partition_at(u16::MAX), Offset::MAX);
/// The minimum processing time. Without it, a message that is always redelivered would keep virtual time from
/// advancing.
const MIN_WORK_US: Micros = 10;
/// The minimum processing time after a failure, which models the round trip to the broker.
const ROUND_TRIP_US: Micros = 1_000;
/// The backoff before a rejected consumer subscribes again. This is a choice of the simulated application.
const RESUBSCRIBE_US: Micros = 1_000_000;

/// The state of a consumer's connection.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Connection {
    /// The consumer will subscribe at this time, unless it is frozen.
    Wanted(Micros),
    /// The connection has been open since this time.
    Open(Micros),
    /// The consumer's process has ended.
    Gone,
}

/// The message that a consumer works on.
#[derive(Debug, Clone, Copy)]
struct Task {
    delivery: Delivery<(WorkItem, EventId)>,
    since_us: Micros,
    until_us: Micros,
}

/// The message that a consumer of another broker is processing.
#[derive(Debug, Clone, Copy)]
pub struct MessageInWork {
    /// The message, with the broker's count of its earlier deliveries.
    pub delivery: Delivery<WorkItem>,
    /// The time at which processing began.
    pub since_us: Micros,
    /// The time at which processing ends, unless the consumer is frozen or hangs.
    pub until_us: Micros,
}

/// A consumer of RabbitMQ, SQS or Pulsar.
#[derive(Debug, Clone)]
pub struct OtherConsumer {
    /// The consumer's processing time per message.
    processing_us: Micros,
    connection: Connection,
    /// The time at which the consumer's process was frozen, while it is frozen.
    frozen_us: Option<Micros>,
    /// Whether the application hangs, while its client library still responds to the broker.
    is_stalled: bool,
    has_failed: bool,
    task: Option<Task>,
}

impl OtherConsumer {
    fn new(processing_us: Micros, connection: Connection) -> Self {
        Self {
            processing_us,
            connection,
            frozen_us: None,
            is_stalled: false,
            has_failed: false,
            task: None,
        }
    }

    /// Whether the consumer's process is alive.
    pub fn is_up(&self) -> bool {
        self.connection != Connection::Gone
    }

    /// Whether the consumer's process is frozen, or its application hangs.
    pub fn is_stuck(&self) -> bool {
        self.frozen_us.is_some() || self.is_stalled
    }

    /// The consumer's processing time for the next message.
    pub fn processing_us(&self) -> Micros {
        self.processing_us
    }

    /// Whether the consumer's last attempt at a message has failed.
    pub fn has_failed(&self) -> bool {
        self.has_failed
    }

    /// Returns the message that the consumer is processing, or `None` while it is idle.
    pub fn work(&self) -> Option<MessageInWork> {
        self.task.map(|task| MessageInWork {
            delivery: Delivery {
                body: task.delivery.body.0,
                tag: task.delivery.tag,
                is_redelivered: task.delivery.is_redelivered,
                count: task.delivery.count,
            },
            since_us: task.since_us,
            until_us: task.until_us,
        })
    }

    pub(super) fn has_task(&self) -> bool {
        self.task.is_some()
    }
}

impl OtherBroker {
    /// Applies to the consumer at `index` the same fault that the Kafka consumer with that index has got.
    pub(super) fn apply_fault(&mut self, index: usize, fault: ConsumerFault, ctx: &mut Ctx) {
        let now = ctx.now();
        let usual_us = self.processing_us;
        // A consumer that is not known yet is added as one that does not run.
        let count = self.consumers.len().max(index + 1);
        self.consumers
            .resize(count, OtherConsumer::new(usual_us, Connection::Gone));
        let consumer = &mut self.consumers[index];
        match fault {
            // Starting a process that is already up only ends its freeze or its hang.
            ConsumerFault::Start if consumer.is_up() => {
                consumer.frozen_us = None;
                consumer.is_stalled = false;
            }
            // The new process wants to connect at once.
            ConsumerFault::Start => *consumer = OtherConsumer::new(consumer.processing_us, Connection::Wanted(now)),
            ConsumerFault::Crash => self.kill(index, now),
            // The process ends for good, so a later consumer with this index must not inherit its slowness.
            ConsumerFault::Retire => {
                consumer.processing_us = usual_us;
                self.kill(index, now);
            }
            ConsumerFault::Freeze(is_frozen) => consumer.frozen_us = is_frozen.then_some(now),
            ConsumerFault::Stall(is_stalled) => consumer.is_stalled = is_stalled,
            ConsumerFault::Slow(time_us) => consumer.processing_us = time_us.unwrap_or(usual_us),
            ConsumerFault::Rewind => {
                let records = match &mut self.product {
                    // Only Pulsar can deliver acknowledged messages again.
                    Product::Pulsar(topic) => topic.rewind(now) as u32,
                    Product::RabbitMq(_) | Product::Sqs(_) => 0,
                };
                ctx.record_as_cause(Fact::Rewound { records });
            }
        }
    }

    /// Returns the time at which a consumer will subscribe, or at which the broker will drop the connection of a frozen
    /// one. `None` if neither is pending.
    pub(super) fn connection_deadline(&self, consumer: &OtherConsumer) -> Option<Micros> {
        match (consumer.connection, consumer.frozen_us) {
            (Connection::Wanted(at_us), None) => Some(at_us),
            (Connection::Open(since_us), Some(frozen_us)) => {
                let keep_alive = self.product.rules().keep_alive()?;
                let checks_passed = (frozen_us - since_us) / keep_alive.interval_us;
                Some(since_us + (checks_passed + keep_alive.checks) * keep_alive.interval_us)
            }
            _ => None,
        }
    }

    /// Acts on each consumer whose connection deadline has passed: the broker drops a frozen one, and any other
    /// subscribes.
    pub(super) fn keep_connections(&mut self, now: Micros) {
        for index in 0..self.consumers.len() {
            if self
                .connection_deadline(&self.consumers[index])
                .is_none_or(|at| at > now)
            {
                continue;
            }
            let consumer = &mut self.consumers[index];
            let rules = self.product.rules_mut();
            let subscriber = Subscriber {
                id: index,
                name: &format!("c{}", index + 1),
                prefetch: self.prefetch,
            };
            // A frozen consumer has missed its keep-alive checks. `Wanted` has the time from which a consumer tries to
            // subscribe: as soon as it resumes, or after a backoff if it was refused.
            consumer.connection = if consumer.frozen_us.is_some() {
                rules.disconnect(index, now);
                Connection::Wanted(now)
            } else if rules.subscribe(subscriber, now).is_ok() {
                Connection::Open(now)
            } else {
                Connection::Wanted(now + RESUBSCRIBE_US)
            };
        }
    }

    /// Gives each idle consumer its next message. The consumers take turns to ask first, so that they share the
    /// messages of SQS, where they all pull from one queue.
    pub(super) fn start_work(&mut self, ctx: &mut Ctx) {
        let count = self.consumers.len();
        let now = ctx.now();
        for index in (self.turn..count).chain(0..self.turn) {
            let consumer = &mut self.consumers[index];
            if matches!(consumer.connection, Connection::Open(_))
                && !consumer.has_task()
                && !consumer.is_stuck()
                && let Some(delivery) = self.product.rules_mut().receive(index, now)
            {
                // A message always takes some time, or endless redeliveries would stop virtual time. After a failure,
                // it takes at least the round trip to the broker.
                let min_us = if consumer.has_failed {
                    ROUND_TRIP_US
                } else {
                    MIN_WORK_US
                };
                let until_us = now + consumer.processing_us.max(min_us);
                consumer.task = Some(Task {
                    delivery,
                    since_us: now,
                    until_us,
                });
                ctx.timer(until_us, AppTimer::Processed(index as _));
                self.turn = index + 1;
            }
        }
    }

    /// Finishes a consumer's message if its processing time is over. A frozen or hanging consumer finishes it when it
    /// resumes.
    pub(super) fn finish(&mut self, index: usize, ctx: &mut AppCtx) {
        let consumer = &mut self.consumers[index];
        let now = ctx.now();
        if consumer.is_stuck() {
            return;
        }
        let Some(Task { delivery, .. }) = consumer.task.take_if(|task| task.until_us <= now) else {
            return;
        };

        let (item, publish_event) = delivery.body;
        let outcome = attempt(&item, ctx);
        consumer.has_failed = matches!(outcome, AttemptOutcome::Failed(_));
        match outcome {
            AttemptOutcome::Done => {
                let subject = item.subject;
                let sequence = item.sequence;
                // The trace numbers consumers from 1.
                let consumer = index as u8 + 1;
                // In the trace, the cause is the event that requeued the message, or else the one that published it.
                ctx.set_cause(self.returns.remove(&(subject, sequence)).unwrap_or(publish_event));
                ctx.record_as_cause(Fact::MessageProcessed {
                    subject,
                    sequence,
                    consumer,
                });
                self.metrics.add(&item, now);
                // The old queue of a migration is always RabbitMQ.
                if matches!(self.product, Product::RabbitMq(_))
                    && let Some(migration) = &mut ctx.downstream.migration
                {
                    migration.process(MigrationSide::Queue, (subject, sequence), item.sent_us);
                }
                self.product.rules_mut().ack(index, delivery.tag, now);
            }
            AttemptOutcome::Failed(_) => self.product.rules_mut().nack(index, delivery.tag, now),
            AttemptOutcome::Crash => self.kill(index, now),
        }
    }

    fn kill(&mut self, index: usize, now: Micros) {
        let consumer = &mut self.consumers[index];
        *consumer = OtherConsumer::new(consumer.processing_us, Connection::Gone);
        self.product.rules_mut().disconnect(index, now);
    }
}

/// Tries to process a message as the application of the topic's group would.
fn attempt(item: &WorkItem, ctx: &mut AppCtx) -> AttemptOutcome {
    let record = Record {
        key: None,
        subject: item.subject,
        sequence: item.sequence,
        value: None,
        value_bytes: item.value_bytes,
        timestamp_delta_us: 0,
    };
    ctx.attempt(&record, NOT_IN_THE_TOPIC)
}
