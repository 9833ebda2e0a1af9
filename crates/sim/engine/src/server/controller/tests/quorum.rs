//! Tests of one of three controllers. The other two are scripted.

use crate::base::{BrokerId, ErrorCode, MetadataOffset, Micros, NodeId, QuorumEpoch, Random};
use crate::node::{Bench, ControllerTimer, Input, NodeCommand, Timer};
use crate::server::controller::{Controller, ControllerConfig};
use crate::wire::{
    BrokerRegistrationRequest, BrokerRegistrationResponse, Channel, FetchMetadataRequest, Message, QuorumRole, Request,
    RequestBody, Response, ResponseBody, VoteRequest, VoteResponse,
};
use std::sync::Arc;

const CTRL2: NodeId = NodeId::Controller(2);
const B1: NodeId = NodeId::Broker(1);

struct Harness {
    controller: Controller,
    now: Micros,
    bench: Bench,
    correlation: u32,
}

impl Harness {
    fn new(voters: u8) -> Self {
        let mut random = Random::named(1, "ctrl1");
        let config = Arc::new(ControllerConfig::default());
        Self {
            controller: Controller::new(1, voters, config, &mut random),
            now: 0,
            bench: Bench::new(random),
            correlation: 100,
        }
    }

    /// Handles an input and returns the messages sent.
    fn tell(&mut self, input: Input) -> Vec<(NodeId, Message)> {
        let mut ctx = self.bench.ctx(NodeId::Controller(1), self.now);
        self.controller.on(input, &mut ctx);
        let sent = std::mem::take(&mut self.bench.outbox.messages);
        sent.into_iter().map(|(to, message, ..)| (to, message)).collect()
    }

    fn ask(&mut self, from: NodeId, body: RequestBody) -> Vec<(NodeId, Message)> {
        self.correlation += 1;
        let request = Request {
            correlation: self.correlation,
            login: None,
            client_id: None,
            channel: Channel::Data,
            body,
        };
        let message = Message::from(request);
        self.tell(Input::Message { from, message })
    }

    /// Gets the controller elected by the second voter.
    fn elect(&mut self) {
        self.tell(Input::Start);
        self.now = 2_000_000;
        let mut sent = self.tell(Input::Timer(Timer::Controller(ControllerTimer::Quorum)));
        for _ in 0..2 {
            let asked = sent.iter().find_map(|(to, message)| match message {
                Message::Request(request) if *to == CTRL2 => Some((**request).clone()),
                _ => None,
            });
            let asked = asked.expect("a request for a vote");
            let RequestBody::Vote(vote) = asked.body else {
                panic!("{asked:?}")
            };
            let body = ResponseBody::Vote(VoteResponse {
                epoch: vote.epoch,
                leader: None,
                granted: true,
                pre_vote: vote.pre_vote,
            });
            let response = Response {
                correlation: asked.correlation,
                channel: Channel::Data,
                body,
            };
            let message = Message::from(response);
            sent = self.tell(Input::Message { from: CTRL2, message });
        }
        assert_eq!(self.controller.role(), QuorumRole::Leader);
    }

    /// A fetch of the second voter, which has the log up to `from`.
    fn fetch(&mut self, from: MetadataOffset, last_fetched_epoch: QuorumEpoch) -> Vec<(NodeId, Message)> {
        let body = RequestBody::FetchMetadataLog(FetchMetadataRequest {
            replica: CTRL2,
            epoch: 1,
            from,
            last_fetched_epoch,
            high_watermark: 0,
        });
        self.ask(CTRL2, body)
    }

    fn register(&mut self) -> Vec<(NodeId, Message)> {
        let body = RequestBody::BrokerRegistration(BrokerRegistrationRequest {
            broker: BrokerId(1),
            rack: None,
            previous_broker_epoch: None,
            incarnation: 1,
            version: crate::wire::KafkaVersion::V4_4,
        });
        self.ask(B1, body)
    }
}

fn registered(sent: &[(NodeId, Message)]) -> Option<BrokerRegistrationResponse> {
    sent.iter().find_map(|(to, message)| match message {
        Message::Response(response) if *to == B1 => match response.body {
            ResponseBody::BrokerRegistration(response) => Some(response),
            _ => None,
        },
        _ => None,
    })
}

#[test]
fn a_controller_alone_is_active_at_once() {
    let mut harness = Harness::new(1);
    harness.tell(Input::Start);
    assert!(harness.controller.is_active());
    let sent = harness.register();
    assert_eq!(
        registered(&sent).map(|r| (r.error, r.broker_epoch)),
        Some((ErrorCode::None, 1))
    );
}

#[test]
fn a_controller_is_active_once_its_first_record_is_committed() {
    let mut harness = Harness::new(3);
    harness.elect();
    assert!(!harness.controller.is_active());
    let refused = registered(&harness.register()).map(|r| r.error);
    assert_eq!(refused, Some(ErrorCode::NotController));
    harness.fetch(1, 1);
    assert!(harness.controller.is_active());
}

#[test]
fn a_response_waits_for_a_majority() {
    let mut harness = Harness::new(3);
    harness.elect();
    harness.fetch(1, 1);
    assert_eq!(
        registered(&harness.register()),
        None,
        "no other controller has the record"
    );
    assert_eq!(harness.controller.image().brokers.len(), 1, "it counts with it already");
    assert_eq!(harness.controller.committed_image().brokers.len(), 0);
    let sent = harness.fetch(2, 1);
    assert_eq!(
        registered(&sent).map(|r| (r.error, r.broker_epoch)),
        Some((ErrorCode::None, 1))
    );
    assert_eq!(harness.controller.committed_image().brokers.len(), 1);
}

#[test]
fn uncommitted_changes_are_lost_with_the_leadership() {
    let mut harness = Harness::new(3);
    harness.elect();
    harness.fetch(1, 1);
    harness.register();
    let body = RequestBody::Vote(VoteRequest {
        epoch: 2,
        candidate: 2,
        last_epoch: 1,
        log_end: 1,
        pre_vote: false,
    });
    let sent = harness.ask(CTRL2, body);
    assert!(!harness.controller.is_active());
    assert_eq!(registered(&sent).map(|r| r.error), Some(ErrorCode::NotController));
    assert_eq!(harness.controller.image().brokers.len(), 0);
    assert_eq!(harness.controller.log_end(), 2); // the record stays until the next leader says otherwise
}

#[test]
fn a_restarted_controller_keeps_its_log_but_not_the_leadership() {
    let mut harness = Harness::new(3);
    harness.elect();
    harness.fetch(1, 1);
    harness.controller.killed();
    assert!(!harness.controller.is_active());
    assert_eq!(
        (harness.controller.log_end(), harness.controller.high_watermark()),
        (1, 0)
    );
    harness.tell(Input::Start);
    assert_eq!(
        (harness.controller.role(), harness.controller.epoch()),
        (QuorumRole::Resigned, 1)
    );
}

#[test]
fn a_stopping_leader_resigns_and_waits_for_another_leader() {
    let mut harness = Harness::new(3);
    harness.elect();
    harness.fetch(1, 1);
    let sent = harness.tell(Input::Command(NodeCommand::ShutDown));
    let ends = |message: &Message| matches!(message, Message::Request(request) if matches!(request.body, RequestBody::EndQuorumEpoch(_)));
    // The third voter has not answered yet, but gets the message too.
    assert_eq!(sent.iter().filter(|(_, message)| ends(message)).count(), 2);
    assert!(!harness.bench.outbox.exited);
    harness.now += 5_000_000;
    harness.tell(Input::Timer(Timer::Controller(ControllerTimer::Quorum)));
    assert!(harness.bench.outbox.exited, "it does not wait for ever");
}
