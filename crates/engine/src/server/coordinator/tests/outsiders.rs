//! Tests of commits from outside the group, such as those of an administrator who resets offsets.

use super::desk::{Desk, commit_request};
use super::{desk_with_one_member, desk_with_two_members};
use crate::base::ErrorCode;
use crate::server::coordinator::GroupCoordinatorConfig;
use crate::wire::RequestBody;

fn reset(desk: &mut Desk, offset: u64) -> ErrorCode {
    let sent = desk.send(9, RequestBody::OffsetCommit(commit_request("", None, 0, offset)));
    desk.error(sent)
}

#[test]
fn only_members_commit_while_the_group_has_members() {
    let (mut desk, first, second) = desk_with_two_members();
    assert_eq!(desk.commit(1, &first, 2, 10), ErrorCode::None);
    assert_eq!(reset(&mut desk, 3), ErrorCode::UnknownMemberId);
    assert_eq!(desk.committed(), Some(10));
    desk.leave(1, &first);
    assert_eq!(reset(&mut desk, 3), ErrorCode::UnknownMemberId); // the other one is still there
    desk.leave(2, &second);
    assert_eq!(reset(&mut desk, 3), ErrorCode::None);
    assert_eq!(desk.committed(), Some(3));
}

#[test]
fn an_outside_commit_creates_a_group_without_members() {
    let mut desk = Desk::new(GroupCoordinatorConfig::default());
    assert_eq!(reset(&mut desk, 3), ErrorCode::None);
    assert_eq!(desk.state(), "Empty 0 0");
    let reading = desk.fetch_offset(1);
    assert_eq!(desk.error(reading), ErrorCode::None);
    assert_eq!(desk.committed(), Some(3));
    let (_, joining) = desk.join_new(1);
    desk.pass(3 * super::SECOND);
    assert_eq!(desk.joined(joining).generation, 1);
}

#[test]
fn a_commit_with_an_old_member_id_does_not_create_a_group() {
    let mut desk = Desk::new(GroupCoordinatorConfig::default());
    assert_eq!(desk.commit(1, &"c1-of-old".into(), 4, 10), ErrorCode::IllegalGeneration);
    assert_eq!(desk.state(), "none");
}

#[test]
fn a_commit_without_a_generation_is_refused_for_members() {
    let (mut desk, first) = desk_with_one_member();
    let sent = desk.send(1, RequestBody::OffsetCommit(commit_request(&first, None, 0, 9)));
    assert_eq!(desk.error(sent), ErrorCode::IllegalGeneration);
}
