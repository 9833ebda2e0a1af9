//! Tests of consumer groups (KIP-848) that the vectors do not cover: coordinator changes, and who may commit.

use super::harness::{GROUP, Harness, SECOND, TOPIC, commit_request, image_with};
use crate::base::{ErrorCode, Offset};
use crate::server::coordinator::GroupCoordinatorConfig;
use crate::wire::{
    ConsumerGroupHeartbeatRequest, ConsumerGroupHeartbeatResponse, JOIN_EPOCH, LEAVE_EPOCH, RequestBody, ResponseBody,
};

fn harness() -> Harness {
    let mut harness = Harness::new(GroupCoordinatorConfig::default());
    learn(&mut harness);
    harness
}

fn learn(harness: &mut Harness) {
    harness.image = image_with([(TOPIC, 4)]);
}

fn request(member: &str, epoch: i32, owned: Option<&[u16]>) -> ConsumerGroupHeartbeatRequest {
    let joins = epoch == JOIN_EPOCH;
    ConsumerGroupHeartbeatRequest {
        group: GROUP.into(),
        member: member.into(),
        member_epoch: epoch,
        instance_id: None,
        rebalance_timeout_us: joins.then_some(60 * SECOND),
        subscription: joins.then(|| [TOPIC].into()),
        assignor: None,
        owned: owned.map(|owned| owned.iter().map(|&index| TOPIC.partition_at(index)).collect()),
        is_streams: false,
    }
}

/// Sends a heartbeat. Returns the error, the epoch and the assignment, if there is one.
fn beat(harness: &mut Harness, member: &str, epoch: i32, owned: Option<&[u16]>) -> (ErrorCode, i32, Option<Vec<u16>>) {
    let sent = harness.send(
        1,
        RequestBody::ConsumerGroupHeartbeat(Box::new(request(member, epoch, owned))),
    );
    let ConsumerGroupHeartbeatResponse {
        error,
        member_epoch,
        assignment,
        ..
    } = match harness.answer(sent) {
        ResponseBody::ConsumerGroupHeartbeat(response) => response,
        other => panic!("not an answer to a heartbeat: {other:?}"),
    };
    let indexes = assignment.map(|assigned| assigned.iter().map(|partition| partition.index).collect());
    (error, member_epoch, indexes)
}

fn commit(harness: &mut Harness, member: &str, epoch: u32, index: u16) -> ErrorCode {
    let sent = harness.send(
        1,
        RequestBody::OffsetCommit(commit_request(member, Some(epoch), index, Offset(5))),
    );
    harness.error(sent)
}

/// Member a owns all partitions and has to revoke half of them for b.
fn harness_in_the_middle_of_a_move() -> Harness {
    let mut harness = harness();
    assert_eq!(
        beat(&mut harness, "a", 0, Some(&[])),
        (ErrorCode::None, 2, Some(vec![0, 1, 2, 3]))
    );
    harness.pass(2 * SECOND);
    assert_eq!(
        beat(&mut harness, "b", 0, Some(&[])),
        (ErrorCode::None, 3, Some(vec![]))
    );
    assert_eq!(beat(&mut harness, "a", 2, None), (ErrorCode::None, 2, Some(vec![0, 1])));
    harness
}

#[test]
fn another_coordinator_continues_a_reconciliation() {
    let mut harness = harness_in_the_middle_of_a_move();
    harness.move_to_another(GroupCoordinatorConfig::default());
    learn(&mut harness);
    assert_eq!(harness.state(), "Reconciling 3 2");
    assert_eq!(beat(&mut harness, "b", 3, None), (ErrorCode::None, 3, None)); // a has not given them up
    assert_eq!(beat(&mut harness, "a", 2, Some(&[0, 1])), (ErrorCode::None, 3, None));
    assert_eq!(beat(&mut harness, "b", 3, None), (ErrorCode::None, 3, Some(vec![2, 3])));
    assert_eq!(harness.state(), "Stable 3 2");
}

#[test]
fn after_a_coordinator_change_a_silent_member_is_removed_after_a_full_session() {
    let mut harness = harness_in_the_middle_of_a_move();
    harness.move_to_another(GroupCoordinatorConfig::default());
    learn(&mut harness);
    harness.pass(44 * SECOND);
    assert_eq!(beat(&mut harness, "a", 2, Some(&[0, 1])).0, ErrorCode::None);
    harness.pass(SECOND);
    assert_eq!(harness.state(), "Assigning 4 1"); // b has left, and the next heartbeat computes a new assignment
    assert_eq!(
        beat(&mut harness, "a", 3, None),
        (ErrorCode::None, 4, Some(vec![0, 1, 2, 3]))
    );
}

#[test]
fn a_member_that_revokes_too_slowly_is_removed() {
    let mut harness = harness_in_the_middle_of_a_move();
    for _ in 0..6 {
        harness.pass(10 * SECOND);
        beat(&mut harness, "a", 2, None);
        beat(&mut harness, "b", 3, None);
    }
    assert_eq!(beat(&mut harness, "a", 2, None).0, ErrorCode::UnknownMemberId);
    assert_eq!(beat(&mut harness, "b", 4, None).2, None, "what was a's it has already");
    assert_eq!(harness.state(), "Stable 4 1");
}

#[test]
fn a_commit_with_an_older_epoch_counts_for_partitions_owned_since_then() {
    let mut harness = harness_in_the_middle_of_a_move();
    assert_eq!(beat(&mut harness, "a", 2, Some(&[0, 1])).1, 3);
    assert_eq!(commit(&mut harness, "a", 3, 0), ErrorCode::None);
    assert_eq!(
        commit(&mut harness, "a", 2, 1),
        ErrorCode::None,
        "its own since epoch 2"
    );
    assert_eq!(commit(&mut harness, "a", 2, 2), ErrorCode::StaleMemberEpoch); // not its own any more
    assert_eq!(commit(&mut harness, "a", 4, 0), ErrorCode::StaleMemberEpoch); // the group has no members yet
    assert_eq!(commit(&mut harness, "c", 3, 0), ErrorCode::UnknownMemberId);
}

#[test]
fn a_failed_write_undoes_the_change() {
    let mut harness = harness();
    harness.log_says = Err(ErrorCode::NotEnoughReplicas);
    assert_eq!(
        beat(&mut harness, "a", 0, Some(&[])).0,
        ErrorCode::CoordinatorNotAvailable
    );
    assert_eq!(harness.state(), "Empty 0 0");
    harness.log_says = Ok(());
    assert_eq!(beat(&mut harness, "a", 0, Some(&[])).1, 2);
}

#[test]
fn a_response_waits_for_the_writes_it_depends_on() {
    let mut harness = harness();
    harness.hold = true;
    let joining = harness.send(
        1,
        RequestBody::ConsumerGroupHeartbeat(Box::new(request("a", 0, Some(&[])))),
    );
    let next = harness.send(1, RequestBody::ConsumerGroupHeartbeat(Box::new(request("a", 2, None))));
    assert!(harness.answers.is_empty(), "nothing of it is committed");
    harness.commit_held(Ok(()));
    assert_eq!(
        (harness.error(joining), harness.error(next)),
        (ErrorCode::None, ErrorCode::None)
    );
}

#[test]
fn a_leaving_member_frees_its_partitions_at_once() {
    let mut harness = harness_in_the_middle_of_a_move();
    assert_eq!(beat(&mut harness, "a", LEAVE_EPOCH, None).0, ErrorCode::None);
    harness.pass(2 * SECOND);
    assert_eq!(
        beat(&mut harness, "b", 3, None),
        (ErrorCode::None, 4, Some(vec![0, 1, 2, 3]))
    );
}

#[test]
fn a_group_uses_one_protocol_at_a_time() {
    let mut harness = harness_in_the_middle_of_a_move();
    let joining = harness.join(7, &"".into());
    assert_eq!(harness.error(joining), ErrorCode::InconsistentGroupProtocol);
    beat(&mut harness, "a", LEAVE_EPOCH, None);
    beat(&mut harness, "b", LEAVE_EPOCH, None);
    let (_, joining) = harness.join_new(7);
    harness.pass(3 * SECOND);
    assert_eq!(harness.joined(joining).error, ErrorCode::None);
    assert_eq!(beat(&mut harness, "a", 0, Some(&[])).0, ErrorCode::GroupIdNotFound);
}
