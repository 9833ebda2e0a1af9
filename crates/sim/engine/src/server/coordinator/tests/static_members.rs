//! Tests of static members: processes with a `group.instance.id`.

use super::harness::{GROUP, Harness, SECOND, TOPIC, commit_request, join_request, protocol};
use crate::base::{ErrorCode, MemberId, NodeId, Offset, Subscription};
use crate::server::coordinator::GroupCoordinatorConfig;
use crate::trace::Fact;
use crate::wire::{JoinGroupRequest, OffsetCommitRequest, RequestBody, ResponseBody, SyncGroupRequest};

/// Two static members in generation 2, led by `worker-1`.
fn harness_with_two_workers() -> (Harness, MemberId, MemberId) {
    let mut harness = Harness::new(GroupCoordinatorConfig::default());
    let one = join(&mut harness, 1, &"".into(), "worker-1");
    harness.pass(3 * SECOND);
    let first = harness.joined(one).member;
    harness.sync(1, &first, 1, &[(&first, &[0, 1])]);
    let two = join(&mut harness, 2, &"".into(), "worker-2");
    let one = join(&mut harness, 1, &first, "worker-1");
    let second = harness.joined(two).member;
    assert_eq!(harness.joined(one).members.len(), 2);
    harness.sync(2, &second, 2, &[]);
    harness.sync(1, &first, 2, &[(&first, &[0]), (&second, &[1])]);
    harness.answers.clear();
    (harness, first, second)
}

fn request(client: u8, member: &MemberId, instance: &str) -> JoinGroupRequest {
    JoinGroupRequest {
        instance: Some(instance.into()),
        ..join_request(client, member)
    }
}

fn join(harness: &mut Harness, client: u8, member: &MemberId, instance: &str) -> u32 {
    harness.send(
        client,
        RequestBody::JoinGroup(Box::new(request(client, member, instance))),
    )
}

fn said(harness: &Harness, fact: Fact) -> bool {
    harness.bench.trace.since(0).any(|event| event.fact == fact)
}

#[test]
fn a_static_member_needs_no_second_join_to_get_its_id() {
    let mut harness = Harness::new(GroupCoordinatorConfig::default());
    let joining = join(&mut harness, 1, &"".into(), "worker-1");
    assert_eq!(harness.state(), "PreparingRebalance 0 1");
    harness.pass(3 * SECOND);
    let joined = harness.joined(joining);
    assert!(joined.member.starts_with("worker-1-"), "{}", joined.member);
    assert_eq!(joined.members[0].instance.as_deref(), Some("worker-1"));
}

#[test]
fn a_returning_static_member_causes_no_rebalance() {
    let (mut harness, first, second) = harness_with_two_workers();
    let back = join(&mut harness, 2, &"".into(), "worker-2");
    let joined = harness.joined(back);
    assert_ne!(joined.member, second, "it has another member id");
    assert_eq!((joined.generation, joined.leader), (2, first.clone()));
    assert!(joined.members.is_empty());
    assert!(!joined.skip_assignment);
    assert_eq!(harness.state(), "Stable 2 2");
    assert_eq!(harness.heartbeat_as(1, &first, Some("worker-1"), 2), ErrorCode::None);
    let syncing = harness.sync(2, &joined.member, 2, &[]);
    assert_eq!(harness.synced(syncing), [1], "what it had before");
    assert!(said(
        &harness,
        Fact::StaticMemberReplaced {
            consumer: NodeId::Consumer(2),
            was: NodeId::Consumer(2),
        }
    ));
}

#[test]
fn a_returning_static_leader_skips_the_assignment() {
    let (mut harness, _, second) = harness_with_two_workers();
    let back = join(&mut harness, 1, &"".into(), "worker-1");
    let joined = harness.joined(back);
    assert!(joined.skip_assignment);
    assert_eq!(joined.leader, joined.member);
    assert_eq!(joined.members.len(), 2, "it still has to notice new partitions");
    assert_eq!(harness.heartbeat_as(2, &second, Some("worker-2"), 2), ErrorCode::None);
}

#[test]
fn a_returning_member_rebalances_only_with_another_assignor() {
    let (mut harness, _, _) = harness_with_two_workers();
    let mut other_topic = request(2, &"".into(), "worker-2");
    other_topic.protocols = [protocol("range", Subscription::to([]))].into();
    let back = harness.send(2, RequestBody::JoinGroup(Box::new(other_topic)));
    assert_eq!(harness.joined(back).generation, 2);
    assert_eq!(harness.state(), "Stable 2 2");

    let both = || {
        [
            protocol("roundrobin", Subscription::to([TOPIC])),
            protocol("range", Subscription::to([TOPIC])),
        ]
    };
    for (client, instance) in [(1, "worker-1"), (2, "worker-2")] {
        let mut request = request(client, &"".into(), instance);
        request.protocols = both().into();
        harness.send(client, RequestBody::JoinGroup(Box::new(request)));
    }
    assert_eq!(harness.state(), "PreparingRebalance 2 2"); // the vote comes out another way now
}

#[test]
fn requests_with_the_replaced_id_are_fenced() {
    let (mut harness, _, second) = harness_with_two_workers();
    join(&mut harness, 3, &"".into(), "worker-2");
    let (group, instance): (_, Option<_>) = (GROUP.into(), Some("worker-2".into()));
    assert_eq!(
        harness.heartbeat_as(2, &second, Some("worker-2"), 2),
        ErrorCode::FencedInstanceId
    );
    assert_eq!(
        harness.leave_as(2, &second, Some("worker-2")),
        ErrorCode::FencedInstanceId
    );
    let joining = join(&mut harness, 2, &second, "worker-2");
    assert_eq!(harness.error(joining), ErrorCode::FencedInstanceId);
    let syncing = harness.send(
        2,
        RequestBody::SyncGroup(SyncGroupRequest {
            group,
            member: second.clone(),
            instance: instance.clone(),
            generation: 2,
            assignments: Vec::new(),
        }),
    );
    assert_eq!(harness.error(syncing), ErrorCode::FencedInstanceId);
    let commit = OffsetCommitRequest {
        instance,
        ..commit_request(&second, Some(2), 1, Offset(99))
    };
    let committing = harness.send(2, RequestBody::OffsetCommit(commit));
    assert_eq!(harness.error(committing), ErrorCode::FencedInstanceId);
    assert_eq!(harness.committed(), None);
    let fenced = |event: &crate::trace::Event| matches!(event.fact, Fact::InstanceFenced { .. });
    assert_eq!(harness.bench.trace.since(0).filter(|event| fenced(event)).count(), 5);
    assert_eq!(harness.heartbeat(2, &second, 2), ErrorCode::UnknownMemberId); // without its instance id it is a stranger
}

#[test]
fn a_pending_join_with_the_replaced_id_is_fenced() {
    let (mut harness, first, second) = harness_with_two_workers();
    join(&mut harness, 3, &"".into(), "worker-3");
    let old = join(&mut harness, 2, &second, "worker-2");
    let new = join(&mut harness, 4, &"".into(), "worker-2");
    assert_eq!(harness.error(old), ErrorCode::FencedInstanceId);
    assert!(!harness.answers.contains_key(&new));
    join(&mut harness, 1, &first, "worker-1");
    assert_eq!(harness.joined(new).generation, 3);
}

#[test]
fn a_static_member_that_returns_during_the_sync_phase_restarts_the_rebalance() {
    let (mut harness, first, second) = harness_with_two_workers();
    join(&mut harness, 1, &first, "worker-1");
    join(&mut harness, 2, &second, "worker-2");
    assert_eq!(harness.state(), "CompletingRebalance 3 2");
    let waiting = harness.sync(2, &second, 3, &[]);
    join(&mut harness, 2, &"".into(), "worker-2");
    assert_eq!(harness.error(waiting), ErrorCode::FencedInstanceId);
    assert_eq!(harness.state(), "PreparingRebalance 3 2"); // the leader knows the old id only
}

#[test]
fn a_session_may_end_while_the_others_still_join() {
    let (mut harness, first, _) = harness_with_two_workers();
    harness.pass(5 * SECOND);
    let third = join(&mut harness, 3, &"".into(), "worker-3");
    join(&mut harness, 1, &first, "worker-1");
    assert_eq!(harness.state(), "PreparingRebalance 2 3");
    harness.pass(5 * SECOND);
    assert_eq!(harness.state(), "CompletingRebalance 3 2"); // its session ended before the join phase did
    assert_eq!(harness.removed(), [NodeId::Consumer(2)]);
    assert_eq!(harness.joined(third).generation, 3);
}

#[test]
fn an_absent_static_member_gets_partitions() {
    let mut harness = Harness::new(GroupCoordinatorConfig::default());
    let quick = |client: u8, member: &MemberId| {
        let mut request = request(client, member, &format!("worker-{client}"));
        request.rebalance_timeout_us = 4 * SECOND;
        RequestBody::JoinGroup(Box::new(request))
    };
    let one = harness.send(1, quick(1, &"".into()));
    let two = harness.send(2, quick(2, &"".into()));
    harness.pass(4 * SECOND);
    let first = harness.joined(one).member;
    let second = harness.joined(two).member;
    harness.sync(2, &second, 1, &[]);
    harness.sync(1, &first, 1, &[(&first, &[0]), (&second, &[1])]);

    let again = harness.send(2, quick(2, &second));
    assert_eq!(harness.joined(again).generation, 1);
    harness.send(3, quick(3, &"".into()));
    let again = harness.send(2, quick(2, &second));
    harness.pass(4 * SECOND);
    let joined = harness.joined(again);
    assert_eq!(joined.generation, 2);
    assert_eq!(joined.leader, second, "the leader is away, so one that joined leads");
    assert!(joined.members.iter().any(|member| member.member == first));
    assert!(said(
        &harness,
        Fact::StaticMemberAwaited {
            consumer: NodeId::Consumer(1)
        }
    ));
    assert!(harness.removed().is_empty());
}

#[test]
fn a_join_phase_without_joins_is_extended() {
    let mut harness = Harness::new(GroupCoordinatorConfig::default());
    let ask = |client: u8, member: &MemberId| {
        let mut request = request(client, member, &format!("worker-{client}"));
        request.session_timeout_us = 20 * SECOND;
        request.rebalance_timeout_us = 4 * SECOND;
        RequestBody::JoinGroup(Box::new(request))
    };
    let one = harness.send(1, ask(1, &"".into()));
    let two = harness.send(2, ask(2, &"".into()));
    harness.pass(4 * SECOND);
    let first = harness.joined(one).member;
    let second = harness.joined(two).member;
    harness.sync(2, &second, 1, &[]);
    harness.sync(1, &first, 1, &[(&first, &[0]), (&second, &[1])]);
    let third = harness.join(3, &"".into());
    let unused = harness.joined(third).member;
    assert_eq!(harness.leave(3, &unused), ErrorCode::None);
    harness.pass(5 * SECOND);
    assert_eq!(harness.state(), "PreparingRebalance 1 2"); // after 4 s the group has no leader
    let one = harness.send(1, ask(1, &first));
    harness.pass(3 * SECOND);
    assert_eq!(harness.joined(one).generation, 2, "after another 4 s");
    assert_eq!(harness.state(), "CompletingRebalance 2 2");
}

#[test]
fn a_new_id_that_cannot_be_stored_is_dropped() {
    let (mut harness, _, second) = harness_with_two_workers();
    harness.log_says = Err(ErrorCode::NotEnoughReplicas);
    let back = join(&mut harness, 2, &"".into(), "worker-2");
    assert_eq!(harness.error(back), ErrorCode::CoordinatorNotAvailable);
    assert_eq!(harness.heartbeat_as(2, &second, Some("worker-2"), 2), ErrorCode::None);
}

#[test]
fn the_next_coordinator_knows_a_returned_member() {
    let (mut harness, _, second) = harness_with_two_workers();
    let back = join(&mut harness, 2, &"".into(), "worker-2");
    let id = harness.joined(back).member;
    harness.move_to_another(GroupCoordinatorConfig::default());
    assert_eq!(harness.heartbeat_as(2, &id, Some("worker-2"), 2), ErrorCode::None);
    assert_eq!(
        harness.heartbeat_as(2, &second, Some("worker-2"), 2),
        ErrorCode::FencedInstanceId
    );
    let syncing = harness.sync(2, &id, 2, &[]);
    assert_eq!(harness.synced(syncing), [1]);
}

#[test]
fn an_administrator_removes_a_static_member_by_its_instance_id() {
    let (mut harness, _, second) = harness_with_two_workers();
    assert_eq!(harness.leave_as(9, "", Some("worker-7")), ErrorCode::UnknownMemberId);
    assert_eq!(harness.leave_as(9, "", Some("worker-2")), ErrorCode::None);
    assert_eq!(harness.state(), "PreparingRebalance 2 1");
    assert_eq!(
        harness.heartbeat_as(2, &second, Some("worker-2"), 2),
        ErrorCode::UnknownMemberId
    );
}

#[test]
fn a_static_member_that_returns_after_its_session_is_a_new_member() {
    let (mut harness, first, _) = harness_with_two_workers();
    for _ in 0..3 {
        harness.pass(4 * SECOND);
        harness.heartbeat_as(1, &first, Some("worker-1"), 2);
    }
    assert_eq!(harness.removed(), [NodeId::Consumer(2)]);
    assert_eq!(harness.state(), "PreparingRebalance 2 1");
    let back = join(&mut harness, 2, &"".into(), "worker-2");
    let rejoining = join(&mut harness, 1, &first, "worker-1");
    assert_eq!(harness.joined(rejoining).members.len(), 2);
    assert_eq!(harness.joined(back).generation, 3);
}

#[test]
fn timers_of_the_replaced_id_do_not_end_the_session() {
    let (mut harness, first, _) = harness_with_two_workers();
    harness.pass(9 * SECOND);
    harness.heartbeat_as(1, &first, Some("worker-1"), 2);
    let back = join(&mut harness, 2, &"".into(), "worker-2");
    assert!(matches!(harness.answer(back), ResponseBody::JoinGroup(_)));
    harness.pass(5 * SECOND);
    assert_eq!(harness.state(), "Stable 2 2");
    assert!(harness.removed().is_empty());
}
