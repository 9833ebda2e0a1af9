//! Tests of commits from outside the group, such as those of an administrator who resets offsets.

use super::harness::{Harness, commit_request};
use super::{harness_with_one_member, harness_with_two_members};
use crate::base::{ErrorCode, Offset};
use crate::server::coordinator::GroupCoordinatorConfig;
use crate::wire::RequestBody;

fn reset(harness: &mut Harness, offset: u64) -> ErrorCode {
    let sent = harness.send(
        9,
        RequestBody::OffsetCommit(commit_request("", None, 0, Offset(offset))),
    );
    harness.error(sent)
}

#[test]
fn only_members_commit_while_the_group_has_members() {
    let (mut harness, first, second) = harness_with_two_members();
    assert_eq!(harness.commit(1, &first, 2, Offset(10)), ErrorCode::None);
    assert_eq!(reset(&mut harness, 3), ErrorCode::UnknownMemberId);
    assert_eq!(harness.committed(), Some(Offset(10)));
    harness.leave(1, &first);
    assert_eq!(reset(&mut harness, 3), ErrorCode::UnknownMemberId); // the other one is still there
    harness.leave(2, &second);
    assert_eq!(reset(&mut harness, 3), ErrorCode::None);
    assert_eq!(harness.committed(), Some(Offset(3)));
}

#[test]
fn an_outside_commit_creates_a_group_without_members() {
    let mut harness = Harness::new(GroupCoordinatorConfig::default());
    assert_eq!(reset(&mut harness, 3), ErrorCode::None);
    assert_eq!(harness.state(), "Empty 0 0");
    let reading = harness.fetch_offset(1);
    assert_eq!(harness.error(reading), ErrorCode::None);
    assert_eq!(harness.committed(), Some(Offset(3)));
    let (_, joining) = harness.join_new(1);
    harness.pass(3 * super::SECOND);
    assert_eq!(harness.joined(joining).generation, 1);
}

#[test]
fn a_commit_with_an_old_member_id_does_not_create_a_group() {
    let mut harness = Harness::new(GroupCoordinatorConfig::default());
    assert_eq!(
        harness.commit(1, &"c1-of-old".into(), 4, Offset(10)),
        ErrorCode::IllegalGeneration
    );
    assert_eq!(harness.state(), "none");
}

#[test]
fn a_commit_without_a_generation_is_refused_for_members() {
    let (mut harness, first) = harness_with_one_member();
    let sent = harness.send(1, RequestBody::OffsetCommit(commit_request(&first, None, 0, Offset(9))));
    assert_eq!(harness.error(sent), ErrorCode::IllegalGeneration);
}
