//! Three brokers with a network between them. The test acts as the controller.

use super::{PARTITION, registered, state};
use crate::base::{BrokerId, EventId, LeaderEpoch, Micros, NodeId, Random};
use crate::node::{Bench, Ctx, Input};
use crate::server::broker::{Broker, BrokerConfig};
use crate::trace::{Event, Fact};
use crate::wire::{
    Channel, Message, MetadataEntry, MetadataImage, MetadataRecord, PartitionState, Request, RequestBody, ResponseBody,
};
use std::collections::BTreeMap;
use std::sync::Arc;

/// One-way latency.
const LATENCY: Micros = 1_000;

pub(super) struct Lab {
    pub(super) now: Micros,
    pub(super) brokers: BTreeMap<u8, Broker>,
    /// Messages to nodes outside the lab, with their arrival times.
    pub(super) received: Vec<(Micros, NodeId, Message)>,
    /// Unreachable brokers.
    pub(super) silent: Vec<u8>,
    /// By time, then in sending order.
    queue: BTreeMap<(Micros, u64), (NodeId, Input, EventId)>,
    sent: u64,
    bench: Bench,
}

impl Lab {
    /// Brokers 1, 2 and 3 with current metadata. Broker 1 leads the partition, and all are in sync.
    pub(super) fn new(config: BrokerConfig) -> Self {
        let config = Arc::new(config);
        let broker = |number| {
            let controllers: Arc<[NodeId]> = [NodeId::Controller(1)].into();
            let mut broker = Broker::new(BrokerId(number), None, controllers, config.clone());
            broker.has_caught_up = true;
            broker.image = Arc::new(MetadataImage {
                brokers: registered(),
                ..MetadataImage::default()
            });
            (number, broker)
        };
        let mut lab = Self {
            now: 0,
            brokers: (1..=3).map(broker).collect(),
            received: Vec::new(),
            silent: Vec::new(),
            queue: BTreeMap::new(),
            sent: 0,
            bench: Bench::new(Random::named(1, "lab")),
        };
        for number in 1..=3 {
            lab.with(number, Broker::start_tasks);
        }
        lab.publish(&state(Some(1), 0, 0, &[1, 2, 3]));
        lab
    }

    pub(super) fn with(&mut self, number: u8, act: impl FnOnce(&mut Broker, &mut Ctx)) {
        self.with_cause(number, 0, act);
    }

    fn with_cause(&mut self, number: u8, cause: EventId, act: impl FnOnce(&mut Broker, &mut Ctx)) {
        let me = NodeId::Broker(number);
        let mut ctx = self.bench.ctx(me, self.now);
        ctx.set_cause(cause);
        act(self.brokers.get_mut(&number).unwrap(), &mut ctx);
        let outbox = std::mem::take(&mut self.bench.outbox);
        for (to, message, _, cause) in outbox.messages {
            self.push(self.now + LATENCY, to, Input::Message { from: me, message }, cause);
        }
        for (at, timer, cause) in outbox.timers {
            self.push(at, me, Input::Timer(timer), cause);
        }
    }

    fn push(&mut self, at: Micros, to: NodeId, input: Input, cause: EventId) {
        self.sent += 1;
        self.queue.insert((at, self.sent), (to, input, cause));
    }

    /// Sends a partition state to all reachable brokers.
    pub(super) fn publish(&mut self, state: &PartitionState) {
        for number in 1..=3 {
            if self.silent.contains(&number) {
                continue;
            }
            let record = MetadataRecord::Partition {
                partition: PARTITION,
                state: state.clone(),
                because: 0,
            };
            self.with(number, |broker, ctx| {
                Arc::make_mut(&mut broker.image).apply(&record);
                let entry = MetadataEntry {
                    epoch: 1,
                    cause: 0,
                    record,
                };
                broker.apply_metadata(&[entry], ctx);
            });
        }
    }

    pub(super) fn elect(&mut self, leader: u8, epoch: LeaderEpoch, isr: &[u8]) {
        self.publish(&state(Some(leader), epoch, epoch, isr));
    }

    pub(super) fn run(&mut self, until: Micros) {
        while let Some(first) = self.queue.first_entry()
            && first.key().0 <= until
        {
            let ((at, _), (to, input, cause)) = first.remove_entry();
            self.now = at;
            match to {
                NodeId::Broker(number) if self.is_reached(number, &input) => {
                    self.with_cause(number, cause, |broker, ctx| broker.on(input, ctx));
                }
                NodeId::Broker(_) => {}
                _ => {
                    if let Input::Message { message, .. } = input {
                        self.received.push((at, to, message));
                    }
                }
            }
        }
        self.now = until;
    }

    fn is_reached(&self, number: u8, input: &Input) -> bool {
        let is_silent = |number: u8| self.silent.contains(&number);
        match input {
            Input::Message {
                from: NodeId::Broker(from),
                ..
            } => !is_silent(number) && !is_silent(*from),
            _ => true,
        }
    }

    /// Sends the next request of producer 1.
    pub(super) fn ask(&mut self, broker: u8, body: RequestBody) {
        let request = Request {
            correlation: 1,
            login: None,
            client_id: None,
            channel: Channel::Data,
            body,
        };
        let message = Message::from(request);
        let input = Input::Message {
            from: NodeId::Producer(1),
            message,
        };
        self.push(self.now, NodeId::Broker(broker), input, 0);
    }

    /// The responses to the producer, with their arrival times.
    pub(super) fn answers(&self) -> Vec<(Micros, &ResponseBody)> {
        let to_producer = self.received.iter().filter(|(_, to, _)| *to == NodeId::Producer(1));
        to_producer
            .filter_map(|(at, _, message)| match message {
                Message::Response(response) => Some((*at, &response.body)),
                _ => None,
            })
            .collect()
    }

    /// A broker's events that match.
    pub(super) fn facts(&self, number: u8, wanted: impl Fn(&Fact) -> bool) -> Vec<Event> {
        let events = self.bench.trace.since(0).copied();
        events
            .filter(|event| event.node == NodeId::Broker(number) && wanted(&event.fact))
            .collect()
    }
}
