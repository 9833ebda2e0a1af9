//! Tests of a broker with scripted controllers.

use crate::base::{BrokerEpoch, BrokerId, ErrorCode, MetadataOffset, Micros, NodeId, QuorumEpoch, Random, SECOND};
use crate::node::{Bench, Ctx, Input, NodeCommand, Timer};
use crate::server::broker::{Broker, BrokerConfig};
use crate::wire::{
    AllocateProducerIdsRequest, AllocateProducerIdsResponse, Api, BrokerHeartbeatResponse, BrokerRegistrationResponse,
    Channel, FetchMetadataResponse, Message, MetadataEntry, MetadataRecord, Request, RequestBody, Response,
    ResponseBody,
};
use std::sync::Arc;

struct Harness {
    broker: Broker,
    now: Micros,
    sent: Vec<(NodeId, Request)>,
    timers: Vec<(Micros, Timer)>,
    bench: Bench,
}

impl Harness {
    fn new() -> Self {
        let voters = (1..=3).map(NodeId::Controller).collect();
        let config = Arc::new(BrokerConfig::default());
        Self {
            broker: Broker::new(BrokerId(1), None, voters, config),
            now: 0,
            sent: Vec::new(),
            timers: Vec::new(),
            bench: Bench::new(Random::named(1, "b1")),
        }
    }

    fn act(&mut self, act: impl FnOnce(&mut Broker, &mut Ctx)) {
        let mut ctx = self.bench.ctx(NodeId::Broker(1), self.now);
        act(&mut self.broker, &mut ctx);
        for (to, message, ..) in std::mem::take(&mut self.bench.outbox.messages) {
            if let Message::Request(request) = message {
                self.sent.push((to, *request));
            }
        }
        self.timers
            .extend(self.bench.outbox.timers.drain(..).map(|(at, timer, _)| (at, timer)));
    }

    fn tell(&mut self, input: Input) {
        self.act(|broker, ctx| broker.on(input, ctx));
    }

    fn pass(&mut self, span: Micros) {
        let until = self.now + span;
        while let Some((at, timer)) = self
            .timers
            .iter()
            .copied()
            .filter(|(at, _)| *at <= until)
            .min_by_key(|t| t.0)
        {
            let index = self.timers.iter().position(|t| *t == (at, timer)).unwrap();
            self.timers.remove(index);
            self.now = self.now.max(at);
            self.tell(Input::Timer(timer));
        }
        self.now = until;
    }

    /// The last request of that API, and its receiver.
    fn last(&self, api: Api) -> (NodeId, Request) {
        let found = self.sent.iter().rfind(|(_, request)| request.body.api() == api);
        found.unwrap_or_else(|| panic!("no {api:?} was sent")).clone()
    }

    fn count(&self, api: Api) -> usize {
        self.sent
            .iter()
            .filter(|(_, request)| request.body.api() == api)
            .count()
    }

    /// Answers the last request of the body's API.
    fn answer(&mut self, body: ResponseBody) -> NodeId {
        let (from, request) = self.last(body.api());
        let message = Message::from(Response {
            correlation: request.correlation,
            channel: Channel::Data,
            body,
        });
        self.tell(Input::Message { from, message });
        from
    }

    fn answer_fetch(&mut self, error: ErrorCode, epoch: QuorumEpoch, leader: Option<u8>, records: Vec<MetadataEntry>) {
        let from = self.broker.image.offset;
        self.answer(ResponseBody::FetchMetadataLog(FetchMetadataResponse {
            error,
            epoch,
            leader,
            high_watermark: from + records.len() as MetadataOffset,
            diverging: None,
            from,
            records,
        }));
    }

    fn disconnect(&mut self, from: u8) {
        let from = NodeId::Controller(from);
        let message = Message::Disconnect(Channel::Data);
        self.tell(Input::Message { from, message });
    }

    /// A started broker that knows controller 2 as leader of epoch 1, and has applied its own registration at offset 1.
    fn registered() -> Self {
        let mut harness = Self::new();
        harness.tell(Input::Start);
        harness.answer_fetch(ErrorCode::FencedLeaderEpoch, 1, Some(2), Vec::new());
        harness.answer(registration(ErrorCode::None, 1));
        let entry = |record| MetadataEntry {
            epoch: 1,
            cause: 0,
            record,
        };
        let records = vec![
            entry(MetadataRecord::LeaderChange { leader: 2, epoch: 1 }),
            entry(MetadataRecord::RegisterBroker {
                broker: BrokerId(1),
                rack: None,
                incarnation: 1,
                version: crate::wire::KafkaVersion::V4_4,
            }),
        ];
        harness.answer_fetch(ErrorCode::None, 1, Some(2), records);
        harness
    }

    fn unfenced() -> Self {
        let mut harness = Self::registered();
        harness.answer(heartbeat(ErrorCode::None, true));
        harness.pass(0);
        harness.answer(heartbeat(ErrorCode::None, false));
        harness
    }
}

fn registration(error: ErrorCode, broker_epoch: BrokerEpoch) -> ResponseBody {
    ResponseBody::BrokerRegistration(BrokerRegistrationResponse { error, broker_epoch })
}

fn heartbeat(error: ErrorCode, fenced: bool) -> ResponseBody {
    ResponseBody::BrokerHeartbeat(BrokerHeartbeatResponse {
        error,
        fenced,
        should_shut_down: false,
    })
}

/// The last request of an API, as its own type.
macro_rules! last {
    ($harness:expr, $api:ident) => {
        match $harness.last(Api::$api).1.body {
            RequestBody::$api(request) => request,
            other => panic!("{other:?}"),
        }
    };
}

const CTRL2: NodeId = NodeId::Controller(2);
const CTRL3: NodeId = NodeId::Controller(3);

#[test]
fn a_broker_asks_any_voter_and_registers_with_the_leader() {
    let mut harness = Harness::new();
    harness.tell(Input::Start);
    assert_eq!(harness.count(Api::BrokerRegistration), 0, "it does not know where to");
    harness.answer_fetch(ErrorCode::UnknownLeaderEpoch, 0, None, Vec::new());
    assert_eq!(harness.count(Api::FetchMetadataLog), 1);
    let first = harness.last(Api::FetchMetadataLog).0;
    harness.pass(SECOND / 10);
    assert_ne!(
        harness.last(Api::FetchMetadataLog).0,
        first,
        "another voter may know more"
    );
    harness.answer_fetch(ErrorCode::FencedLeaderEpoch, 4, Some(2), Vec::new());
    assert_eq!(harness.last(Api::BrokerRegistration).0, CTRL2);
    let to = harness.last(Api::FetchMetadataLog).0;
    let fetch = last!(harness, FetchMetadataLog);
    assert_eq!((to, fetch.epoch), (CTRL2, 4));
}

#[test]
fn a_broker_is_unfenced_after_it_reports_that_it_has_caught_up() {
    let mut harness = Harness::registered();
    assert_eq!(harness.count(Api::BrokerHeartbeat), 1);
    harness.answer(heartbeat(ErrorCode::None, true));
    harness.pass(0);
    assert_eq!(
        harness.count(Api::BrokerHeartbeat),
        2,
        "it does not wait for the interval"
    );
    let second = last!(harness, BrokerHeartbeat);
    assert_eq!((second.broker_epoch, second.metadata_offset), (1, 2));
    assert!(harness.broker.controller.is_fenced());
    harness.answer(heartbeat(ErrorCode::None, false));
    assert!(!harness.broker.controller.is_fenced());
    harness.pass(2 * SECOND);
    assert_eq!(harness.count(Api::BrokerHeartbeat), 3);
}

#[test]
fn after_a_controller_dies_another_voter_names_the_new_one() {
    let mut harness = Harness::unfenced();
    harness.disconnect(2);
    harness.pass(SECOND / 10);
    assert_ne!(harness.last(Api::FetchMetadataLog).0, CTRL2);
    harness.answer_fetch(ErrorCode::FencedLeaderEpoch, 2, Some(3), Vec::new());
    let to = harness.last(Api::FetchMetadataLog).0;
    let fetch = last!(harness, FetchMetadataLog);
    assert_eq!((to, fetch.from, fetch.last_fetched_epoch), (CTRL3, 2, 1));
    harness.pass(2 * SECOND);
    assert_eq!(harness.last(Api::BrokerHeartbeat).0, CTRL3);
    assert_eq!(harness.count(Api::BrokerRegistration), 1); // its registration is committed, and holds
}

#[test]
fn another_voter_is_asked_after_two_silent_seconds() {
    let mut harness = Harness::unfenced();
    harness.pass(2 * SECOND + SECOND / 5);
    assert_ne!(harness.last(Api::FetchMetadataLog).0, CTRL2);
}

#[test]
fn refused_and_lost_requests_are_repeated() {
    let mut harness = Harness::unfenced();
    let ask = RequestBody::AllocateProducerIds(AllocateProducerIdsRequest {
        broker: BrokerId(1),
        broker_epoch: 1,
    });
    harness.act(|broker, ctx| broker.ask_controller(ask, ctx));
    assert_eq!(harness.count(Api::AllocateProducerIds), 1);
    harness.answer(ResponseBody::AllocateProducerIds(AllocateProducerIdsResponse {
        error: ErrorCode::NotController,
        start: 0,
        len: 0,
    }));
    harness.pass(SECOND / 10);
    assert_eq!(harness.count(Api::AllocateProducerIds), 2);
    harness.disconnect(2);
    harness.pass(SECOND / 10);
    assert_eq!(harness.count(Api::AllocateProducerIds), 3);
    harness.answer(ResponseBody::AllocateProducerIds(AllocateProducerIdsResponse {
        error: ErrorCode::None,
        start: 0,
        len: 1000,
    }));
    harness.pass(20 * SECOND);
    assert_eq!(harness.count(Api::AllocateProducerIds), 3);
}

#[test]
fn an_unknown_registration_is_repeated() {
    let mut harness = Harness::unfenced();
    harness.pass(2 * SECOND);
    harness.answer(heartbeat(ErrorCode::StaleBrokerEpoch, true));
    assert!(harness.broker.controller.is_fenced());
    harness.pass(SECOND / 10);
    let again = last!(harness, BrokerRegistration);
    assert_eq!((again.incarnation, again.previous_broker_epoch), (1, Some(1))); // the same process: nothing is lost
}

#[test]
fn the_previous_broker_epoch_is_sent_only_after_a_clean_stop() {
    for (clean, previous) in [(true, Some(1)), (false, None)] {
        let mut harness = Harness::unfenced();
        harness.broker.controller = harness.broker.controller.restarted(clean);
        assert_eq!(harness.broker.controller.broker_epoch(), None);
        harness.tell(Input::Start);
        harness.answer_fetch(ErrorCode::FencedLeaderEpoch, 1, Some(2), Vec::new());
        let again = last!(harness, BrokerRegistration);
        assert_eq!((again.incarnation, again.previous_broker_epoch), (2, previous));
        // The last process still has a session, so the broker retries after a heartbeat interval.
        harness.answer(registration(ErrorCode::DuplicateBrokerRegistration, 0));
        harness.pass(SECOND);
        assert_eq!(harness.count(Api::BrokerRegistration), 2);
        harness.answer_fetch(ErrorCode::None, 1, Some(2), Vec::new());
        harness.pass(SECOND);
        assert_eq!(harness.count(Api::BrokerRegistration), 3);
    }
}

#[test]
fn a_controlled_shutdown_waits_for_the_controller() {
    let mut harness = Harness::unfenced();
    harness.tell(Input::Command(NodeCommand::ShutDown));
    let wants = |harness: &Harness| last!(harness, BrokerHeartbeat).want_shut_down;
    assert!(wants(&harness) && harness.broker.controller.is_shutting_down());
    harness.answer(heartbeat(ErrorCode::None, false));
    let before = harness.count(Api::BrokerHeartbeat);
    harness.pass(50_000);
    assert_eq!(harness.count(Api::BrokerHeartbeat), before + 1); // the second question comes soon
    harness.answer(heartbeat(ErrorCode::None, false));
    harness.pass(2 * SECOND);
    assert_eq!(harness.count(Api::BrokerHeartbeat), before + 2);
    assert!(!harness.bench.outbox.exited);
    harness.answer(ResponseBody::BrokerHeartbeat(BrokerHeartbeatResponse {
        error: ErrorCode::None,
        fenced: false,
        should_shut_down: true,
    }));
    assert!(harness.bench.outbox.exited);
    harness.pass(10 * SECOND);
    assert_eq!(harness.count(Api::BrokerHeartbeat), before + 2); // it has said all that it had to say
}

#[test]
fn without_controllers_a_broker_stops_after_five_minutes() {
    let mut harness = Harness::unfenced();
    (1..=3).for_each(|controller| harness.disconnect(controller));
    harness.tell(Input::Command(NodeCommand::ShutDown));
    harness.pass(299 * SECOND);
    assert!(!harness.bench.outbox.exited);
    harness.pass(2 * SECOND);
    assert!(harness.bench.outbox.exited);
}
