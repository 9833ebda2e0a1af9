//! Tests of offsets that are committed in a transaction.

use super::harness::{Harness, commit_request};
use super::harness_with_one_member;
use crate::base::{ErrorCode, Offset};
use crate::log::Marker;
use crate::wire::{OffsetCommitRequest, RequestBody, Transactional, TransactionalCommitRequest};

fn send_in_transaction(harness: &mut Harness, commit: OffsetCommitRequest) -> u32 {
    let producer = Transactional {
        id: "shop".into(),
        producer_id: 7,
        epoch: 0,
        bumps_epoch: false,
    };
    let request = TransactionalCommitRequest { producer, commit };
    harness.send(9, RequestBody::TxnOffsetCommit(request.into()))
}

fn commit_transaction(harness: &mut Harness) {
    harness.commit_marker(Marker {
        producer_id: 7,
        epoch: 0,
        commit: true,
        coordinator_epoch: 0,
    });
}

#[test]
fn a_plain_commit_does_not_supersede_a_later_transactional_one() {
    let (mut harness, member) = harness_with_one_member();
    harness.hold = true;
    harness.send_commit(1, &member, 1, Offset(5));
    send_in_transaction(&mut harness, commit_request(&member, Some(1), 0, Offset(9)));
    harness.commit_held(Ok(()));
    assert_eq!(harness.committed(), Some(Offset(5)));
    commit_transaction(&mut harness);
    assert_eq!(harness.committed(), Some(Offset(9)));
}

#[test]
fn a_plain_commit_supersedes_an_earlier_transactional_one() {
    let (mut harness, member) = harness_with_one_member();
    harness.hold = true;
    send_in_transaction(&mut harness, commit_request(&member, Some(1), 0, Offset(9)));
    harness.send_commit(1, &member, 1, Offset(5));
    harness.commit_held(Ok(()));
    commit_transaction(&mut harness);
    assert_eq!(harness.committed(), Some(Offset(5)));
}

#[test]
fn a_commit_without_offsets_is_accepted_while_the_group_awaits_its_assignment() {
    let (mut harness, member) = harness_with_one_member();
    harness.join(1, &member);
    assert_eq!(harness.state(), "CompletingRebalance 2 1");
    let mut commit = commit_request(&member, Some(2), 0, Offset(9));
    commit.offsets.clear();
    let sent = send_in_transaction(&mut harness, commit);
    assert_eq!(harness.error(sent), ErrorCode::None);
}
