//! The consumer's side of static membership (KIP-345).

use super::little_world::{LittleWorld, SECOND, TOPIC};
use crate::base::{ErrorCode, NodeId, Subscription};
use crate::client::consumer::{ConsumerConfig, ConsumerState};
use crate::node::ReplyTo;
use crate::server::coordinator::CoordinatorEvent;
use crate::trace::Fact;
use crate::wire::{Api, Channel, GroupProtocol, JoinGroupRequest, RequestBody};

fn worker(config: &mut ConsumerConfig) {
    config.instance_id = "worker".into();
}

fn left(world: &LittleWorld, id: u8) -> bool {
    let is_leave = |fact: Fact| matches!(fact, Fact::Sent(sent) if sent.api == Api::LeaveGroup);
    world.facts(id).any(is_leave)
}

#[test]
fn a_static_member_that_closes_does_not_leave_the_group() {
    let mut world = LittleWorld::new(2);
    world.start(&[1], worker);
    world.pass(4 * SECOND);
    world.close(1);
    world.pass(SECOND);
    assert_eq!(world.consumers[&1].consumer().state(), ConsumerState::Closed);
    assert!(!left(&world, 1));
    assert_eq!(
        world.group(),
        "Stable 1 1",
        "its place is kept until its session is over"
    );
}

#[test]
fn a_static_member_that_does_not_poll_keeps_its_place() {
    let mut world = LittleWorld::new(1);
    world.write(0, 1);
    world.start_slow(&[1], 14 * SECOND, |config| {
        worker(config);
        config.max_poll_interval_us = 8 * SECOND;
    });
    world.pass(16 * SECOND);
    assert!(!left(&world, 1));
    assert_eq!(world.group(), "Stable 1 1");
}

#[test]
fn the_instance_id_ends_with_the_number_of_the_consumer() {
    let mut config = ConsumerConfig::new("matches");
    assert_eq!(config.instance_of(2), None);
    worker(&mut config);
    assert_eq!(config.instance_of(2).as_deref(), Some("worker-2"));
}

#[test]
fn a_static_member_ends_when_another_process_joins_with_its_instance_id() {
    let mut world = LittleWorld::new(2);
    world.start(&[1], worker);
    world.pass(4 * SECOND);
    let other = NodeId::Consumer(9);
    world.dead.insert(other);
    let asker = ReplyTo {
        node: other,
        channel: Channel::Coordinator,
        connection: 0,
        correlation: 1,
    };
    let join = JoinGroupRequest {
        group: "readers".into(),
        member: "".into(),
        instance: Some("worker-1".into()),
        protocol_type: crate::base::CONSUMER_PROTOCOL_TYPE.into(),
        requires_known_member_id: true,
        session_timeout_us: 45 * SECOND,
        rebalance_timeout_us: 300 * SECOND,
        protocols: [GroupProtocol {
            name: "range".into(),
            metadata: Subscription::to([TOPIC]),
        }]
        .into(),
        client_id: "c9".into(),
    };
    world.coordinate(CoordinatorEvent::Request(asker, RequestBody::JoinGroup(Box::new(join))));
    world.pass(4 * SECOND);
    let is_fenced = |fact: Fact| {
        let error = ErrorCode::FencedInstanceId;
        matches!(fact, Fact::CoordinatorRefused { error: told, .. } if told == error)
    };
    assert!(world.facts(1).any(is_fenced), "its next heartbeat tells it");
    assert_eq!(world.consumers[&1].consumer().state(), ConsumerState::Closed);
    assert!(!left(&world, 1));
    assert_eq!(world.group(), "Stable 1 1", "the other one has its place");
}
