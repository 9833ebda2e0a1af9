//! An active controller with scripted brokers.

pub(super) use crate::base::SECOND;
use crate::base::{
    BrokerEpoch, BrokerId, ErrorCode, EventId, MetadataOffset, Micros, NodeId, PartitionId, Random, TopicId,
};
use crate::node::{Bench, Ctx, Input, NewTopic, NodeCommand, Timer};
use crate::server::controller::{Controller, ControllerConfig};
use crate::trace::{Event, Fact, Sent};
use crate::wire::{
    AdminRequest, AlterPartition, AlterPartitionRequest, AlteredPartition, BrokerHeartbeatRequest,
    BrokerHeartbeatResponse, BrokerRegistrationRequest, BrokerRegistrationResponse, Channel, LeaderRecovery, Message,
    PartitionState, Request, RequestBody, ResponseBody,
};
use std::collections::BTreeMap;
use std::sync::Arc;

pub(super) const TOPIC: &str = "orders";
pub(super) const PARTITION: PartitionId = TopicId(0).partition_at(0);

pub(super) fn brokers(ids: &[u8]) -> Vec<BrokerId> {
    ids.iter().copied().map(BrokerId).collect()
}

pub(super) fn ids(brokers: &[BrokerId]) -> Vec<u8> {
    brokers.iter().map(|broker| broker.0).collect()
}

pub(super) struct Harness {
    pub(super) controller: Controller,
    pub(super) now: Micros,
    pub(super) bench: Bench,
    timers: BTreeMap<(Micros, usize), (Timer, EventId)>,
    armed: usize,
    answer: Option<ResponseBody>,
}

impl Harness {
    /// An active controller without brokers.
    pub(super) fn new(config: ControllerConfig) -> Self {
        let mut random = Random::named(1, "ctrl1");
        let mut harness = Self {
            controller: Controller::new(1, 1, Arc::new(config), &mut random),
            now: 0,
            bench: Bench::new(random),
            timers: BTreeMap::new(),
            armed: 0,
            answer: None,
        };
        harness.turn(0, |controller, ctx| controller.on(Input::Start, ctx));
        harness
    }

    /// A controller with that many unfenced brokers and one partition on all of them.
    pub(super) fn with_cluster(config: ControllerConfig, count: u8) -> Self {
        let mut harness = Self::new(config);
        for id in 1..=count {
            harness.register(id, 1, None);
            harness.beat(id);
        }
        let name = Arc::from(TOPIC);
        harness.turn(0, |controller, ctx| {
            let topic = NewTopic {
                name,
                partitions: 1,
                replication_factor: count,
                ..NewTopic::default()
            };
            assert_eq!(controller.create_topic(&topic, ctx), ErrorCode::None);
        });
        // Placement starts anywhere, but the tests expect replicas 1, 2, 3.
        let replicas: Vec<BrokerId> = (1..=count).map(BrokerId).collect();
        harness.controller.image.partitions.insert(
            PARTITION,
            PartitionState::new(replicas.clone().into(), replicas.into(), Some(BrokerId(1))),
        );
        harness
    }

    pub(super) fn act(&mut self, act: impl FnOnce(&mut Controller, &mut Ctx)) {
        self.turn(0, act);
    }

    fn turn<R>(&mut self, cause: EventId, act: impl FnOnce(&mut Controller, &mut Ctx) -> R) -> R {
        let mut ctx = self.bench.ctx(NodeId::Controller(1), self.now);
        ctx.set_cause(cause);
        let result = act(&mut self.controller, &mut ctx);
        for (at, timer, cause) in std::mem::take(&mut self.bench.outbox.timers) {
            self.armed += 1;
            self.timers.insert((at, self.armed), (timer, cause));
        }
        for (_, message, _, _) in std::mem::take(&mut self.bench.outbox.messages) {
            if let Message::Response(response) = message {
                self.answer = Some(response.body);
            }
        }
        result
    }

    /// Advances the time, and fires all timers up to and including `at`.
    pub(super) fn pass_to(&mut self, at: Micros) {
        while let Some(((due, _), (timer, cause))) = self.timers.first_key_value().map(|(k, v)| (*k, *v))
            && due <= at
        {
            self.timers.pop_first();
            self.now = due;
            self.turn(cause, |controller, ctx| controller.on(Input::Timer(timer), ctx));
        }
        self.now = at;
    }

    /// Sends a broker's request and returns the response.
    pub(super) fn ask(&mut self, broker: u8, body: RequestBody) -> ResponseBody {
        let from = NodeId::Broker(broker);
        let message = Message::from(Request {
            correlation: 1,
            login: None,
            client_id: None,
            channel: Channel::Data,
            body,
        });
        let sent = Fact::Sent(Sent::from_message(NodeId::Controller(1), &message, 0));
        let cause = self.bench.trace.record(self.now, from, 0, sent);
        self.turn(cause, |controller, ctx| {
            controller.on(Input::Message { from, message }, ctx);
        });
        self.answer.take().expect("the controller answers at once")
    }

    /// Registers process number `incarnation` of the broker.
    pub(super) fn register(
        &mut self,
        broker: u8,
        incarnation: u32,
        previous: Option<BrokerEpoch>,
    ) -> BrokerRegistrationResponse {
        let request = BrokerRegistrationRequest {
            broker: BrokerId(broker),
            rack: None,
            previous_broker_epoch: previous,
            incarnation,
            version: crate::wire::KafkaVersion::V4_4,
        };
        match self.ask(broker, RequestBody::BrokerRegistration(request)) {
            ResponseBody::BrokerRegistration(answer) => answer,
            other => panic!("{other:?}"),
        }
    }

    pub(super) fn epoch(&self, broker: u8) -> BrokerEpoch {
        self.controller.image.brokers[&BrokerId(broker)].epoch
    }

    /// Sends a heartbeat of a broker with current metadata.
    pub(super) fn beat(&mut self, broker: u8) -> BrokerHeartbeatResponse {
        let offset = self.controller.image.offset;
        self.heartbeat(broker, offset, false)
    }

    pub(super) fn heartbeat(
        &mut self,
        broker: u8,
        offset: MetadataOffset,
        want_shut_down: bool,
    ) -> BrokerHeartbeatResponse {
        let request = BrokerHeartbeatRequest {
            broker: BrokerId(broker),
            broker_epoch: self.epoch(broker),
            metadata_offset: offset,
            want_shut_down,
        };
        match self.ask(broker, RequestBody::BrokerHeartbeat(request)) {
            ResponseBody::BrokerHeartbeat(answer) => answer,
            other => panic!("{other:?}"),
        }
    }

    /// A proposal based on the partition's current state.
    pub(super) fn proposal(&self, isr: &[u8]) -> AlterPartition {
        let state = self.state();
        AlterPartition {
            partition: PARTITION,
            leader_epoch: state.leader_epoch,
            partition_epoch: state.partition_epoch,
            new_isr: isr.iter().map(|id| (BrokerId(*id), None)).collect(),
            recovery: LeaderRecovery::Recovered,
        }
    }

    pub(super) fn propose(&mut self, leader: u8, proposal: AlterPartition) -> AlteredPartition {
        let request = AlterPartitionRequest {
            broker: BrokerId(leader),
            broker_epoch: self.epoch(leader),
            partitions: vec![proposal],
        };
        match self.ask(leader, RequestBody::AlterPartition(request)) {
            ResponseBody::AlterPartition(mut answer) => answer.partitions.remove(0),
            other => panic!("{other:?}"),
        }
    }

    pub(super) fn admin(&mut self, request: AdminRequest) {
        self.turn(0, |controller, ctx| {
            controller.on(Input::Command(NodeCommand::Admin(request)), ctx);
        });
    }

    /// Sends heartbeats of all brokers every second until `at`, except for `silent` ones.
    pub(super) fn beat_until(&mut self, at: Micros, silent: &[u8]) {
        while self.now < at {
            self.pass_to(self.now + SECOND);
            let heard: Vec<u8> = self.controller.image.brokers.keys().map(|broker| broker.0).collect();
            for broker in heard {
                if !silent.contains(&broker) {
                    self.beat(broker);
                }
            }
        }
    }

    /// Lets the broker's session expire.
    pub(super) fn expire(&mut self, broker: u8) {
        // The controller checks eight times per session timeout.
        self.beat_until(self.now + 11 * SECOND, &[broker]);
    }

    pub(super) fn state(&self) -> &PartitionState {
        &self.controller.image.partitions[&PARTITION]
    }

    pub(super) fn isr(&self) -> Vec<u8> {
        ids(&self.state().isr)
    }

    pub(super) fn leader(&self) -> Option<u8> {
        self.state().leader.map(|leader| leader.0)
    }

    pub(super) fn facts(&self) -> Vec<Fact> {
        self.bench.trace.since(0).map(|event| event.fact).collect()
    }

    /// The last event that matches.
    pub(super) fn last(&self, holds: impl Fn(&Fact) -> bool) -> Event {
        *self
            .bench
            .trace
            .since(0)
            .rfind(|event| holds(&event.fact))
            .expect("it happened")
    }
}
