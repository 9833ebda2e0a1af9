//! The built-in applications, when their user loses a permission or a password. The test `conformance` compares the clients
//! with recordings.

use crate::fixtures::one_partition;
use partitura_engine::base::{ErrorCode, Micros, NodeId, SECOND};
use partitura_engine::sim::World;
use partitura_engine::trace::{Fact, FatalError, Permission};
use partitura_engine::wire::{AclOperation, ResourceType};
use partitura_harness::{TestSetup, fatal_errors, metric};

const GROUP: &str = "readers:operation=Read,group=readers";
const READ: &str = "readers:operation=Read,topic=orders";
const WRITE: &str = "orders-producer:operation=Write,topic=orders";

fn secured() -> TestSetup {
    one_partition(1).set("security.protocol=SASL_SSL consumers=1 rate=4")
}

/// A run in which an ACL is missing from 10 s on, for `duration`. It ends 10 s after that.
fn without(acl: &str, duration: Micros, settings: &[(&str, &str)]) -> World {
    let remove = format!("remove-acl:{acl}");
    let add = format!("add-acl:{acl}");
    let back = 10 * SECOND + duration;
    secured()
        .settings(settings)
        .actions(&[(10 * SECOND, &remove), (back, &add)])
        .play(back + 10 * SECOND)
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

#[test]
fn a_consumer_without_read_throws_at_most_ten_times_a_second_and_skips_nothing() {
    for settings in [
        &[][..],
        &[("group.protocol", "consumer")],
        &[("commit", "each-record")],
        &[("commit", "before-processing")],
    ] {
        let world = without(READ, 5 * SECOND, settings);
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
    let world = without(GROUP, 50 * SECOND, &[("enable.auto.commit", "true")]);
    let (second, _, permission) = exceptions(&world)[0];
    assert!((51..=58).contains(&second), "{second}");
    assert_eq!(permission.resource_type, ResourceType::Group);
    assert!(has_caught_up(&world) && metric(&world, "redelivered") > 150);
}

#[test]
fn a_commit_of_the_application_throws_at_once() {
    let world = without(GROUP, 5 * SECOND, &[]);
    assert_eq!(exceptions(&world)[0].0, 10);
    assert!(has_caught_up(&world) && metric(&world, "redelivered") == 0);
}

#[test]
fn the_loss_of_the_group_ends_a_member_of_the_consumer_protocol() {
    let world = without(
        GROUP,
        8 * SECOND,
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
    let world = without(WRITE, 5 * SECOND, &[]);
    assert!((18..=22).contains(&metric(&world, "failed")) && metric(&world, "lost") == 0);
    assert!(metric(&world, "acknowledged") > 60);

    let describe = (SECOND, "add-acl:orders-producer:operation=Describe,topic=orders");
    let remove = format!("remove-acl:{WRITE}");
    let add = format!("add-acl:{WRITE}");
    let world = secured()
        .set("acks=0")
        .actions(&[describe, (10 * SECOND, &remove), (15 * SECOND, &add)])
        .play(25 * SECOND);
    assert!((18..=22).contains(&metric(&world, "lost")) && metric(&world, "failed") == 0);
}

#[test]
fn an_application_with_transactions_continues_when_its_right_is_back() {
    let acl = "orders-producer:operation=Write,transactional-id=pay-,prefixed";
    for acl in [acl, WRITE] {
        let world = without(acl, 5 * SECOND, &[("transactional.id", "pay")]);
        assert!(!exceptions(&world).is_empty(), "{acl}");
        assert!(metric(&world, "acknowledged") > 60, "{acl}");
    }
}

#[test]
fn an_idempotent_producer_that_is_refused_at_its_first_authenticate_never_writes() {
    let written = |idempotence, action| {
        let settings = [("credentials", "wrong-password"), ("enable.idempotence", idempotence)];
        let world = secured().settings(&settings).at(8 * SECOND, action).play(20 * SECOND);
        metric(&world, "acknowledged")
    };
    let password = "alter-configs:users/orders-producer:SCRAM-SHA-256=wrong";
    assert_eq!(written("true", password), 0);
    assert!(written("false", password) > 30);
    assert!(written("true", "fix-credentials") > 30);
}

#[test]
fn the_leader_of_a_classic_group_needs_to_describe_the_topics_of_all_members() {
    let actions = [
        (5 * SECOND, "create-topic:payments:partitions=1,replication.factor=1"),
        (5 * SECOND, "alter-configs:users/bob:SCRAM-SHA-256=secret"),
        (5 * SECOND, "add-acl:bob:operation=Read,topic=payments"),
        (5 * SECOND, "add-acl:bob:operation=Read,group=readers"),
        (10 * SECOND, "console-consumer:readers:topic=payments,sasl.username=bob"),
        (25 * SECOND, "add-acl:readers:operation=Describe,topic=payments"),
        (25 * SECOND, "add-acl:bob:operation=Describe,topic=orders"),
    ];
    let world = secured().actions(&actions).play(24 * SECOND);
    let thrown = exceptions(&world);
    let is_of_leader = |(_, node, permission): &(u64, NodeId, Permission)| {
        (*node, permission.operation) == (NodeId::Consumer(1), AclOperation::Describe)
    };
    assert!(thrown.len() > 5 && thrown.iter().all(is_of_leader) && !has_caught_up(&world));
    assert!(has_caught_up(&secured().actions(&actions).play(35 * SECOND)));
}

#[test]
fn a_share_consumer_reports_that_its_group_id_belongs_to_a_consumer_group() {
    let world = crate::fixtures::one_partition(1)
        .settings(&[("share.groups", "workers:1")])
        .at(0, "pause:s1")
        .at(SECOND, "console-consumer:workers:topic=orders")
        .at(15 * SECOND, "resume:s1")
        .play(30 * SECOND);
    assert_eq!(fatal_errors(&world), [FatalError::Refused(ErrorCode::GroupIdNotFound)]);
}
