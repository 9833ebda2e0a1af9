//! Small models of RabbitMQ, Amazon SQS and Apache Pulsar. They get the same records as a topic, and their consumers
//! have the same faults as those of its first group.
//!
//! A model is one queue with its consumers. It has the product's rules of delivery, and nothing else: no network, no
//! replication, no disk. So it says nothing about throughput or durability.

mod config;
mod consumer;
mod figures;
mod rules;

pub(crate) use config::other_brokers_settings;
pub use config::{OtherBrokersConfig, PulsarSubscription, SqsQueue};
pub use consumer::OtherConsumer;
pub use figures::OtherBrokerFigures;

use crate::base::{EventId, KeyId, Micros, System};
use crate::node::{Alarm, AppCtx, AppTimer, ConsumerFault, Ctx, Input, NodeCommand, Timer};
use crate::trace::Fact;
use crate::wire::{self, WorkItem, WorkMessage};
use rules::{Dispatch, Rules};
use std::collections::{BTreeMap, VecDeque};

/// The most messages that wait or are in flight, and the most that Pulsar retains.
const MOST: usize = 150_000;
/// How far a model looks for a message that it may deliver.
const LOOK_AHEAD: usize = 256;
/// A standard queue of SQS delivers one of this many oldest messages. AWS promises no order, and gives no figure.
const UNORDERED: u32 = 3;
/// After this time another broker of Pulsar takes the topic of a dead one (`metadataStoreSessionTimeoutMillis`).
const PULSAR_SESSION_US: Micros = 30_000_000;

#[derive(Debug, Clone, Copy)]
struct Message {
    item: WorkItem,
    /// Its place: first by priority, then by arrival.
    rank: (bool, u64),
    deliveries: u32,
    due_us: Micros,
    cause: EventId,
}

#[derive(Debug, Clone, Copy)]
struct Delivery {
    message: Message,
    consumer: usize,
    at_us: Micros,
}

/// One model.
#[derive(Debug, Clone)]
pub struct OtherBroker {
    rules: Rules,
    /// RabbitMQ's binding key and priority key.
    routing: (String, String),
    /// Whether this is the queue that `migration` moves away from.
    is_migrated: bool,
    processing_us: Micros,
    /// By rank.
    ready: VecDeque<Message>,
    /// Messages that are not due yet, by that time.
    delayed: VecDeque<Message>,
    /// By the number of the delivery.
    in_flight: BTreeMap<u64, Delivery>,
    retained: VecDeque<Message>,
    consumers: Vec<OtherConsumer>,
    deliveries: u64,
    /// The second that is counted, and its messages.
    second: (u64, u32),
    down_until_us: Micros,
    alarm: Alarm,
    figures: OtherBrokerFigures,
}

impl OtherBroker {
    pub(crate) fn new(product: System, config: &OtherBrokersConfig, processing_us: Micros) -> Self {
        let is_rabbitmq = product == System::RabbitMq;
        let routing = is_rabbitmq.then(|| (config.binding_key.clone(), config.priority_key.clone()));
        Self {
            rules: Rules::for_product(product, config),
            routing: routing.unwrap_or_default(),
            is_migrated: is_rabbitmq,
            processing_us,
            ready: VecDeque::new(),
            delayed: VecDeque::new(),
            in_flight: BTreeMap::new(),
            retained: VecDeque::new(),
            consumers: Vec::new(),
            deliveries: 0,
            second: (0, 0),
            down_until_us: 0,
            alarm: Alarm::default(),
            figures: OtherBrokerFigures::default(),
        }
    }

    pub(super) fn on(&mut self, input: &Input, ctx: &mut AppCtx) {
        match *input {
            Input::Message {
                message: wire::Message::Work(WorkMessage::Put(item)),
                ..
            } => self.publish(item, ctx),
            Input::Timer(Timer::App(AppTimer::Processed(place))) => self.finish(place as usize, ctx),
            Input::Command(NodeCommand::Alike(place, fault)) => self.befall(place.into(), fault, ctx),
            Input::Command(NodeCommand::Crash) => self.lose_broker(ctx),
            _ => {}
        }
        let now = ctx.now();
        self.alarm.rang(now);
        if let Some(timeout_us) = self.rules.visibility_us
            && self
                .in_flight
                .values()
                .next()
                .is_some_and(|oldest| oldest.at_us + timeout_us <= now)
        {
            self.take_back_all(
                &|delivery| delivery.at_us + timeout_us <= now,
                "its visibility timeout is over",
                ctx,
            );
        }
        while let Some(message) = self.delayed.pop_front_if(|message| message.due_us <= now) {
            self.enqueue(message, now);
        }
        if self.down_until_us > 0 && self.down_until_us <= now {
            self.down_until_us = 0;
            ctx.record_as_cause(Fact::TopicTakenOver);
        }
        while self.down_until_us == 0 && self.deliver(ctx).is_some() {}
        self.start_work(ctx);
        let oldest = self.in_flight.values().next().zip(self.rules.visibility_us);
        let due = [
            oldest.map(|(delivery, timeout_us)| delivery.at_us + timeout_us),
            self.delayed.front().map(|message| message.due_us),
            Some(self.down_until_us).filter(|until| *until > 0),
        ];
        if let Some(at) = due.into_iter().flatten().min() {
            self.alarm.arm(at, AppTimer::Visibility, ctx);
        }
    }

    fn publish(&mut self, item: WorkItem, ctx: &mut Ctx) {
        let (key, now) = (ctx.dictionary().key_text(item.subject), ctx.now());
        if self.second.0 != now / 1_000_000 {
            self.second = (now / 1_000_000, 0);
        }
        self.second.1 += 1;
        self.figures.published += 1;
        let why = if !key.starts_with(&self.routing.0) {
            "no queue is bound to its key"
        } else if self.second.1 > self.rules.most_per_second {
            "a FIFO queue takes 300 messages per second"
        } else if self.waiting() >= MOST as u64 {
            "the model is full"
        } else {
            let message = Message {
                item,
                rank: (**key != *self.routing.1, self.figures.published),
                deliveries: 0,
                due_us: now + self.rules.delay_us,
                cause: ctx.cause(),
            };
            return self.enqueue(message, now);
        };
        self.figures.dropped += 1;
        let (subject, sequence) = (item.subject, item.sequence);
        ctx.record(Fact::MessageDropped { subject, sequence, why });
    }

    /// A message that comes back takes its old place.
    fn enqueue(&mut self, message: Message, now: Micros) {
        if message.due_us > now {
            let place = self.delayed.partition_point(|other| other.due_us <= message.due_us);
            self.delayed.insert(place, message);
        } else {
            let place = self.ready.partition_point(|other| other.rank < message.rank);
            self.ready.insert(place, message);
        }
    }

    /// Delivers one message, if the rules allow one.
    fn deliver(&mut self, ctx: &mut Ctx) -> Option<()> {
        let has_room = self.consumers.iter().any(|consumer| self.has_room(consumer));
        if self.ready.is_empty() || !has_room || self.in_flight.len() >= self.rules.most_in_flight {
            return None;
        }
        let skipped = match self.rules.dispatch {
            Dispatch::Unordered => ctx.random().below(UNORDERED).min(self.ready.len() as u32 - 1) as usize,
            _ => 0,
        };
        let mut next = self.ready.iter().enumerate().skip(skipped).take(LOOK_AHEAD);
        let (place, consumer) =
            next.find_map(|(place, message)| Some((place, self.taker(message.item.subject, ctx)?)))?;
        let mut message = self.ready.remove(place)?;
        message.deliveries += 1;
        self.deliveries += 1;
        self.consumers[consumer].held.push_back((self.deliveries, message.item));
        let at_us = ctx.now();
        self.in_flight.insert(
            self.deliveries,
            Delivery {
                message,
                consumer,
                at_us,
            },
        );
        Some(())
    }

    fn has_room(&self, consumer: &OtherConsumer) -> bool {
        consumer.is_up && consumer.held.len() < self.rules.prefetch
    }

    /// The consumer that may get a message with this key now.
    fn taker(&self, key: KeyId, ctx: &Ctx) -> Option<usize> {
        let count = self.consumers.len();
        let running = || (0..count).filter(|place| self.consumers[*place].is_up);
        let holder = || {
            self.in_flight
                .values()
                .find(|delivery| delivery.message.item.subject == key)
        };
        let only = match self.rules.dispatch {
            Dispatch::First => Some(0),
            Dispatch::FirstRunning => Some(running().next()?),
            Dispatch::ByKey => {
                let hash = ctx.dictionary().key_hash(key).cast_unsigned() as usize;
                let owner = running().nth(hash % running().count())?;
                Some(
                    holder()
                        .is_none_or(|delivery| delivery.consumer == owner)
                        .then_some(owner)?,
                )
            }
            Dispatch::OnePerKey if holder().is_some() => return None,
            _ => None,
        };
        let in_turn = (0..count).map(|step| (self.deliveries as usize % count + step) % count);
        in_turn
            .filter(|place| only.is_none_or(|only| only == *place))
            .find(|place| self.has_room(&self.consumers[*place]))
    }

    fn take_back_all(&mut self, is_back: &dyn Fn(&Delivery) -> bool, why: &'static str, ctx: &mut Ctx) {
        let back: Vec<(u64, Delivery)> = self.in_flight.extract_if(.., |_, delivery| is_back(delivery)).collect();
        for (_, delivery) in back {
            self.take_back(delivery.message, ctx.now(), why, ctx);
        }
    }

    fn take_back(&mut self, message: Message, due_us: Micros, why: &'static str, ctx: &mut Ctx) {
        let (subject, sequence) = (message.item.subject, message.item.sequence);
        if message.deliveries >= self.rules.most_deliveries {
            self.figures.dead += 1;
            ctx.record(Fact::MessageDead {
                subject,
                sequence,
                deliveries: message.deliveries.into(),
            });
        } else {
            let cause = ctx.record(Fact::MessageReturned { subject, sequence, why });
            self.enqueue(
                Message {
                    due_us,
                    cause,
                    ..message
                },
                ctx.now(),
            );
        }
    }

    fn retain(&mut self, message: Message) {
        if self.retained.len() == MOST {
            self.retained.pop_front();
        }
        self.retained.push_back(message);
    }

    /// Does to a consumer what was done to the Kafka consumer in the same place.
    fn befall(&mut self, place: usize, fault: ConsumerFault, ctx: &mut Ctx) {
        let new = || OtherConsumer {
            is_up: false,
            processing_us: self.processing_us,
            held: VecDeque::new(),
            busy_until_us: None,
        };
        self.consumers.resize_with(self.consumers.len().max(place + 1), new);
        match fault {
            ConsumerFault::Start => self.consumers[place].is_up = true,
            ConsumerFault::Crash => self.kill(place, ctx),
            ConsumerFault::Slow(time_us) => self.consumers[place].processing_us = time_us.unwrap_or(self.processing_us),
            ConsumerFault::Rewind => {
                let (records, cause) = (self.retained.len() as u32, ctx.cause());
                ctx.record_as_cause(Fact::Rewound { records });
                for message in std::mem::take(&mut self.retained) {
                    self.enqueue(Message { cause, ..message }, ctx.now());
                }
            }
        }
    }

    /// Pulsar's broker dies. The messages and the acknowledgements are in BookKeeper, so the next broker copies
    /// nothing. Producers keep their messages until it is there.
    fn lose_broker(&mut self, ctx: &mut Ctx) {
        ctx.record_as_cause(Fact::ProcessCrashed);
        self.down_until_us = ctx.now() + PULSAR_SESSION_US;
        (0..self.consumers.len()).for_each(|place| self.disconnect(place, "its broker is gone", ctx));
    }

    /// Messages without an acknowledgement.
    pub fn waiting(&self) -> u64 {
        (self.ready.len() + self.delayed.len() + self.in_flight.len()) as u64
    }

    /// Messages that consumers have, or that are hidden.
    pub fn in_flight(&self) -> u64 {
        self.in_flight.len() as u64
    }

    /// The messages in the queue, the next one first.
    pub fn queued(&self) -> impl Iterator<Item = &WorkItem> {
        self.ready.iter().chain(&self.delayed).map(|message| &message.item)
    }

    /// Its consumers.
    pub fn consumers(&self) -> &[OtherConsumer] {
        &self.consumers
    }

    /// When the next broker takes over, while there is none.
    pub fn down_until_us(&self) -> Option<Micros> {
        Some(self.down_until_us).filter(|until| *until > 0)
    }

    /// What came of its messages.
    pub fn figures(&self) -> &OtherBrokerFigures {
        &self.figures
    }
}
