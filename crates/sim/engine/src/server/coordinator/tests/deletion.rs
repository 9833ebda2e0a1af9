//! Tests of DeleteGroups.

use super::harness::{GROUP, Harness, SECOND};
use super::{harness_with_one_member, harness_with_two_members};
use crate::base::{ErrorCode, MemberId, Offset};
use crate::server::coordinator::GroupCoordinatorConfig;
use crate::wire::RequestBody;

fn delete(harness: &mut Harness) -> ErrorCode {
    let sent = harness.send(9, RequestBody::DeleteGroups(GROUP.into()));
    harness.error(sent)
}

/// A group with a committed offset of 10 and no members.
fn harness_with_an_empty_group() -> (Harness, MemberId) {
    let (mut harness, first) = harness_with_one_member();
    assert_eq!(harness.commit(1, &first, 1, Offset(10)), ErrorCode::None);
    harness.leave(1, &first);
    assert_eq!(harness.state(), "Empty 2 0");
    (harness, first)
}

#[test]
fn a_group_with_members_is_not_deleted() {
    let (mut harness, first, second) = harness_with_two_members();
    assert_eq!(harness.commit(1, &first, 2, Offset(10)), ErrorCode::None);
    assert_eq!(delete(&mut harness), ErrorCode::NonEmptyGroup);
    harness.leave(1, &first);
    assert_eq!(delete(&mut harness), ErrorCode::NonEmptyGroup); // in the middle of a rebalance
    assert_eq!(harness.committed(), Some(Offset(10)));
    harness.leave(2, &second);
    assert_eq!(delete(&mut harness), ErrorCode::None);
    assert_eq!(harness.state(), "none");
}

#[test]
fn deleting_an_unknown_group_fails() {
    let mut harness = Harness::new(GroupCoordinatorConfig::default());
    assert_eq!(delete(&mut harness), ErrorCode::GroupIdNotFound);
    let (mut harness, _) = harness_with_an_empty_group();
    assert_eq!(delete(&mut harness), ErrorCode::None);
    assert_eq!(delete(&mut harness), ErrorCode::GroupIdNotFound);
}

#[test]
fn the_next_coordinator_does_not_load_offsets_of_a_deleted_group() {
    let (mut harness, first) = harness_with_an_empty_group();
    assert_eq!(delete(&mut harness), ErrorCode::None);
    harness.move_to_another(GroupCoordinatorConfig::default());
    assert_eq!(harness.state(), "none");
    assert_eq!(harness.commit(1, &first, 1, Offset(11)), ErrorCode::IllegalGeneration);
    let (_, joining) = harness.join_new(2);
    harness.pass(3 * SECOND);
    assert_eq!(harness.joined(joining).generation, 1, "another group of that name");
    assert_eq!(harness.committed(), None);
    harness.move_to_another(GroupCoordinatorConfig::default());
    assert_eq!(harness.committed(), None);
}

#[test]
fn deletion_also_removes_uncommitted_offsets() {
    let (mut harness, first) = harness_with_one_member();
    harness.hold = true;
    let committing = harness.send_commit(1, &first, 1, Offset(12));
    harness.leave(1, &first);
    let deleting = harness.send(9, RequestBody::DeleteGroups(GROUP.into()));
    harness.commit_held(Ok(()));
    assert_eq!(harness.error(committing), ErrorCode::None);
    assert_eq!(harness.error(deleting), ErrorCode::None);
    harness.move_to_another(GroupCoordinatorConfig::default());
    assert_eq!(harness.state(), "none");
}

#[test]
fn a_failed_deletion_restores_the_group() {
    let (mut harness, _) = harness_with_an_empty_group();
    harness.log_says = Err(ErrorCode::NotEnoughReplicas);
    assert_eq!(delete(&mut harness), ErrorCode::CoordinatorNotAvailable);
    assert_eq!(harness.state(), "Empty 2 0");
    assert_eq!(harness.committed(), Some(Offset(10)));
    harness.log_says = Err(ErrorCode::RequestTimedOut);
    assert_eq!(delete(&mut harness), ErrorCode::CoordinatorNotAvailable);
    assert_eq!(harness.state(), "none", "it is in the log, and took too long only");
}

#[test]
fn a_pending_deletion_fails_when_the_coordinator_moves() {
    let (mut harness, _) = harness_with_an_empty_group();
    harness.hold = true;
    let deleting = harness.send(9, RequestBody::DeleteGroups(GROUP.into()));
    harness.unload();
    assert_eq!(harness.error(deleting), ErrorCode::NotCoordinator);
}
