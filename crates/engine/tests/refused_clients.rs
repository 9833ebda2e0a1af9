//! The built-in applications, when their user loses a permission or a password. The test `conformance` compares the clients
//! with recordings.

use crate::played::{metric, play};
use partitura_engine::base::{ErrorCode, NodeId};
use partitura_engine::sim::World;
use partitura_engine::trace::{Fact, FatalError, Permission};
use partitura_engine::wire::{AclOperation, ResourceType};

const GROUP: &str = "readers:operation=Read,group=readers";
const READ: &str = "readers:operation=Read,topic=orders";
const WRITE: &str = "orders-producer:operation=Write,topic=orders";

fn secured(settings: &[(&str, &str)], actions: &[(u64, &str)], until_ms: u64) -> World {
    let usual = [
        ("security.protocol", "SASL_SSL"),
        ("partitions", "1"),
        ("producers", "1"),
        ("consumers", "1"),
        ("rate", "4"),
    ];
    play(1, &[&usual, settings].concat(), actions, until_ms)
}

/// A run in which an ACL is missing from 10 s on, for some seconds. It ends 10 s after that.
fn without(acl: &str, seconds: u64, settings: &[(&str, &str)]) -> World {
    let remove = format!("remove-acl:{acl}");
    let add = format!("add-acl:{acl}");
    let back_ms = (10 + seconds) * 1_000;
    secured(settings, &[(10_000, &remove), (back_ms, &add)], back_ms + 10_000)
}

/// The exceptions for missing permissions, each with its second.
fn exceptions(world: &World) -> Vec<(u64, NodeId, Permission)> {
    let thrown = world.trace().since(0).filter_map(|event| match event.fact {
        Fact::NotAuthorized { permission, .. } => Some((event.at / 1_000_000, event.node, permission)),
        _ => None,
    });
    thrown.collect()
}

fn has_caught_up(world: &World) -> bool {
    metric(world, "effects") + 2 >= metric(world, "acknowledged")
}

fn fatal_errors(world: &World) -> Vec<FatalError> {
    world.fatal_errors().iter().map(|errors| errors.error).collect()
}

#[test]
fn a_consumer_without_read_throws_at_most_ten_times_a_second_and_skips_nothing() {
    for settings in [
        &[][..],
        &[("group.protocol", "consumer")],
        &[("commit", "each-record")],
        &[("commit", "before-processing")],
    ] {
        let world = without(READ, 5, settings);
        let thrown = exceptions(&world);
        assert!((20..=55).contains(&thrown.len()), "{settings:?}: {}", thrown.len());
        assert!(
            thrown
                .iter()
                .all(|(.., permission)| permission.operation == AclOperation::Read)
        );
        assert!(has_caught_up(&world), "{settings:?}");
    }
}

#[test]
fn a_classic_consumer_notices_the_loss_of_its_group_when_its_session_is_over() {
    let world = without(GROUP, 50, &[("enable.auto.commit", "true")]);
    let (second, _, permission) = exceptions(&world)[0];
    assert!((51..=58).contains(&second), "{second}");
    assert_eq!(permission.resource_type, ResourceType::Group);
    assert!(has_caught_up(&world) && metric(&world, "redelivered") > 150);
}

#[test]
fn a_commit_of_the_application_throws_at_once() {
    let world = without(GROUP, 5, &[]);
    assert_eq!(exceptions(&world)[0].0, 10);
    assert!(has_caught_up(&world) && metric(&world, "redelivered") == 0);
}

#[test]
fn the_loss_of_the_group_ends_a_member_of_the_consumer_protocol() {
    let world = without(
        GROUP,
        8,
        &[("group.protocol", "consumer"), ("enable.auto.commit", "true")],
    );
    assert_eq!(exceptions(&world).len(), 1);
    assert_eq!(
        fatal_errors(&world),
        [FatalError::Refused(ErrorCode::GroupAuthorizationFailed)]
    );
    assert!(!has_caught_up(&world));
}

#[test]
fn each_record_without_write_fails_or_is_lost() {
    let world = without(WRITE, 5, &[]);
    assert!((18..=22).contains(&metric(&world, "failed")) && metric(&world, "lost") == 0);
    assert!(metric(&world, "acknowledged") > 60);

    let describe = (1_000, "add-acl:orders-producer:operation=Describe,topic=orders");
    let remove = format!("remove-acl:{WRITE}");
    let add = format!("add-acl:{WRITE}");
    let world = secured(&[("acks", "0")], &[describe, (10_000, &remove), (15_000, &add)], 25_000);
    assert!((18..=22).contains(&metric(&world, "lost")) && metric(&world, "failed") == 0);
}

#[test]
fn an_application_with_transactions_continues_when_its_right_is_back() {
    let acl = "orders-producer:operation=Write,transactional-id=pay-,prefixed";
    for acl in [acl, WRITE] {
        let world = without(acl, 5, &[("transactional.id", "pay")]);
        assert!(!exceptions(&world).is_empty(), "{acl}");
        assert!(metric(&world, "acknowledged") > 60, "{acl}");
    }
}

#[test]
fn an_idempotent_producer_that_is_refused_at_its_first_authenticate_never_writes() {
    let written = |idempotence, action| {
        let settings = [("credentials", "wrong-password"), ("enable.idempotence", idempotence)];
        metric(&secured(&settings, &[(8_000, action)], 20_000), "acknowledged")
    };
    let password = "alter-configs:users/orders-producer:SCRAM-SHA-256=wrong";
    assert_eq!(written("true", password), 0);
    assert!(written("false", password) > 30);
    assert!(written("true", "fix-credentials") > 30);
}

#[test]
fn the_leader_of_a_classic_group_needs_to_describe_the_topics_of_all_members() {
    let actions = [
        (5_000, "create-topic:payments:partitions=1,replication.factor=1"),
        (5_000, "alter-configs:users/bob:SCRAM-SHA-256=secret"),
        (5_000, "add-acl:bob:operation=Read,topic=payments"),
        (5_000, "add-acl:bob:operation=Read,group=readers"),
        (10_000, "console-consumer:readers:topic=payments,sasl.username=bob"),
        (25_000, "add-acl:readers:operation=Describe,topic=payments"),
        (25_000, "add-acl:bob:operation=Describe,topic=orders"),
    ];
    let world = secured(&[], &actions, 24_000);
    let thrown = exceptions(&world);
    let is_of_leader = |(_, node, permission): &(u64, NodeId, Permission)| {
        (*node, permission.operation) == (NodeId::Consumer(1), AclOperation::Describe)
    };
    assert!(thrown.len() > 5 && thrown.iter().all(is_of_leader) && !has_caught_up(&world));
    assert!(has_caught_up(&secured(&[], &actions, 35_000)));
}
