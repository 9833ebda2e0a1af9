//! Tests of a classic group, seen through the coordinator's responses.

mod consumer_group;
mod consumer_group_cases;
mod deletion;
pub(crate) mod harness;
mod moves;
mod outsiders;
mod protocols;
mod replay;
mod static_members;
mod transactional_offsets;

use super::GroupCoordinatorConfig;
use crate::base::{ErrorCode, MemberId, NodeId, Offset};
use crate::wire::RequestBody;
use harness::{Harness, SECOND, join_request};

/// One member in generation 1, which owns both partitions.
fn harness_with_one_member() -> (Harness, MemberId) {
    let mut harness = Harness::new(GroupCoordinatorConfig::default());
    let (first, joining) = harness.join_new(1);
    harness.pass(3 * SECOND);
    assert_eq!(harness.joined(joining).generation, 1);
    let syncing = harness.sync(1, &first, 1, &[(&first, &[0, 1])]);
    assert_eq!(harness.synced(syncing), [0, 1]);
    (harness, first)
}

/// Two members, in generation 2.
fn harness_with_two_members() -> (Harness, MemberId, MemberId) {
    let (mut harness, first) = harness_with_one_member();
    let (second, joining) = harness.join_new(2);
    let rejoining = harness.join(1, &first);
    let leader = harness.joined(rejoining);
    let follower = harness.joined(joining);
    assert_eq!((leader.generation, follower.generation), (2, 2));
    let waiting = harness.sync(2, &second, 2, &[]);
    let syncing = harness.sync(1, &first, 2, &[(&first, &[0]), (&second, &[1])]);
    assert_eq!((harness.synced(syncing), harness.synced(waiting)), (vec![0], vec![1]));
    (harness, first, second)
}

#[test]
fn an_empty_group_waits_for_more_members() {
    let mut harness = Harness::new(GroupCoordinatorConfig::default());
    let (first, one) = harness.join_new(1);
    harness.pass(2 * SECOND);
    let (_, two) = harness.join_new(2);
    harness.pass(SECOND);
    assert_eq!(harness.state(), "PreparingRebalance 0 2"); // a member joined, so the rebalance is delayed once more
    harness.pass(3 * SECOND);
    assert_eq!(harness.state(), "CompletingRebalance 1 2");
    let leader = harness.joined(one);
    let follower = harness.joined(two);
    assert_eq!(leader.leader, first);
    assert_eq!(leader.members.len(), 2);
    assert!(follower.members.is_empty(), "only the leader learns who the others are");
}

#[test]
fn a_new_member_joins_again_with_its_id() {
    let mut harness = Harness::new(GroupCoordinatorConfig::default());
    let (id, _) = harness.join_new(7);
    let uuid = id.strip_prefix("c7-").expect("client id and UUID");
    assert_eq!(uuid.split('-').map(str::len).collect::<Vec<_>>(), [8, 4, 4, 4, 12]);
    assert_eq!(uuid.as_bytes()[14], b'4', "version 4");
    let stranger = harness.join(8, &"c8-made-up".into());
    assert_eq!(harness.error(stranger), ErrorCode::UnknownMemberId);
}

#[test]
fn a_rebalance_waits_for_unused_member_ids() {
    let (mut harness, first) = harness_with_one_member();
    let unused = harness.join(2, &"".into());
    let rejoining = harness.join(1, &first);
    harness.pass(9 * SECOND);
    assert_eq!(harness.state(), "PreparingRebalance 1 1");
    harness.pass(SECOND);
    assert_eq!(harness.state(), "CompletingRebalance 2 1"); // the id is void after the session timeout
    assert_eq!(harness.joined(rejoining).error, ErrorCode::None);
    assert_eq!(harness.error(unused), ErrorCode::MemberIdRequired);
}

#[test]
fn members_learn_of_a_rebalance_from_heartbeats() {
    let (mut harness, first) = harness_with_one_member();
    let (second, joining) = harness.join_new(2);
    assert_eq!(harness.heartbeat(1, &first, 1), ErrorCode::RebalanceInProgress);
    let rejoining = harness.join(1, &first);
    assert_eq!(harness.joined(rejoining).members.len(), 2);
    assert_eq!(harness.joined(joining).generation, 2);
    assert_eq!(harness.heartbeat(1, &first, 2), ErrorCode::None); // while the leader computes
    assert_eq!(harness.heartbeat(1, &first, 1), ErrorCode::IllegalGeneration);
    assert_eq!(
        harness.heartbeat(2, &"c2-made-up".into(), 2),
        ErrorCode::UnknownMemberId
    );
    assert_eq!(harness.leave(2, &second), ErrorCode::None);
}

#[test]
fn the_others_wait_for_the_leader_and_for_the_log() {
    let (mut harness, first) = harness_with_one_member();
    let (second, _) = harness.join_new(2);
    harness.join(1, &first);
    let waiting = harness.sync(2, &second, 2, &[]);
    assert!(!harness.answers.contains_key(&waiting));
    harness.log_says = Err(ErrorCode::NotEnoughReplicas);
    let syncing = harness.sync(1, &first, 2, &[(&first, &[0]), (&second, &[1])]);
    assert_eq!(harness.error(syncing), ErrorCode::CoordinatorNotAvailable);
    assert_eq!(harness.error(waiting), ErrorCode::CoordinatorNotAvailable);
    assert_eq!(harness.state(), "PreparingRebalance 2 2");
}

#[test]
fn leaving_starts_a_rebalance_at_once() {
    let (mut harness, first, second) = harness_with_two_members();
    assert_eq!(harness.leave(2, &second), ErrorCode::None);
    assert_eq!(harness.state(), "PreparingRebalance 2 1");
    assert_eq!(harness.heartbeat(1, &first, 2), ErrorCode::RebalanceInProgress);
    assert_eq!(harness.leave(2, &second), ErrorCode::UnknownMemberId);
    assert!(harness.removed().is_empty());
}

#[test]
fn returning_an_unused_member_id_starts_a_rebalance() {
    let (mut harness, _) = harness_with_one_member();
    let unused = harness.join(2, &"".into());
    let id = harness.joined(unused).member;
    assert_eq!(harness.leave(2, &id), ErrorCode::None);
    assert_eq!(harness.state(), "PreparingRebalance 1 1");
}

#[test]
fn the_last_one_to_leave_empties_the_group() {
    let (mut harness, first) = harness_with_one_member();
    harness.leave(1, &first);
    assert_eq!(harness.state(), "Empty 2 0");
    let (_, joining) = harness.join_new(1);
    harness.pass(3 * SECOND);
    assert_eq!(harness.joined(joining).generation, 3);
}

#[test]
fn a_silent_member_is_removed_after_the_session_timeout() {
    let (mut harness, first, _second) = harness_with_two_members();
    for _ in 0..3 {
        harness.pass(3 * SECOND);
        assert_eq!(harness.heartbeat(1, &first, 2), ErrorCode::None);
    }
    harness.pass(SECOND - 1);
    assert_eq!(harness.state(), "Stable 2 2");
    harness.pass(1);
    assert_eq!(harness.state(), "PreparingRebalance 2 1");
    assert_eq!(harness.removed(), [NodeId::Consumer(2)]);
}

#[test]
fn heartbeats_do_not_add_timers() {
    let (mut harness, first) = harness_with_one_member();
    let before = harness.timers();
    for _ in 0..100 {
        harness.pass(SECOND);
        harness.heartbeat(1, &first, 1);
    }
    assert!(harness.timers() <= before);
    assert_eq!(harness.state(), "Stable 1 1");
}

#[test]
fn a_session_does_not_run_out_while_a_join_waits() {
    let (mut harness, first, _second) = harness_with_two_members();
    let (third, _) = harness.join_new(3);
    let rejoining = harness.join(1, &first);
    harness.pass(9 * SECOND);
    assert_eq!(harness.state(), "PreparingRebalance 2 3");
    harness.pass(SECOND);
    assert_eq!(harness.joined(rejoining).members.len(), 2); // without the second, which is dead
    harness.sync(1, &first, 3, &[(&first, &[0]), (&third, &[1])]);
    assert_eq!(harness.state(), "Stable 3 2");
}

#[test]
fn a_member_that_joins_too_late_is_removed() {
    let (mut harness, first, second) = harness_with_two_members();
    harness.join_new(3);
    harness.join(1, &first);
    for _ in 0..12 {
        harness.pass(5 * SECOND);
        harness.heartbeat(2, &second, 2);
    }
    assert_eq!(harness.state(), "CompletingRebalance 3 2", "after max.poll.interval.ms");
    assert_eq!(harness.heartbeat(2, &second, 3), ErrorCode::UnknownMemberId);
}

#[test]
fn a_member_that_syncs_too_late_is_removed() {
    let (mut harness, first) = harness_with_one_member();
    let (second, _) = harness.join_new(2);
    harness.join(1, &first);
    harness.sync(1, &first, 2, &[(&first, &[0]), (&second, &[1])]);
    assert_eq!(harness.state(), "Stable 2 2");
    for _ in 0..12 {
        harness.pass(5 * SECOND);
        harness.heartbeat(1, &first, 2);
        harness.heartbeat(2, &second, 2);
    }
    assert_eq!(harness.state(), "PreparingRebalance 2 1");
    assert_eq!(harness.removed(), [NodeId::Consumer(2)]);
}

#[test]
fn only_the_current_generation_commits() {
    let (mut harness, first, second) = harness_with_two_members();
    assert_eq!(harness.commit(1, &first, 2, Offset(10)), ErrorCode::None);
    assert_eq!(harness.commit(1, &first, 1, Offset(99)), ErrorCode::IllegalGeneration);
    assert_eq!(
        harness.commit(9, &"c9-made-up".into(), 2, Offset(99)),
        ErrorCode::UnknownMemberId
    );
    assert_eq!(harness.committed(), Some(Offset(10)));

    harness.join_new(3);
    assert_eq!(harness.commit(1, &first, 2, Offset(11)), ErrorCode::None); // before it joins again it may commit
    harness.join(1, &first);
    harness.join(2, &second);
    assert_eq!(
        harness.commit(1, &first, 3, Offset(99)),
        ErrorCode::RebalanceInProgress,
        "the coordinator does not know its partitions yet"
    );
    assert_eq!(harness.committed(), Some(Offset(11)));
}

#[test]
fn a_commit_counts_once_it_is_in_the_log() {
    let (mut harness, first) = harness_with_one_member();
    harness.log_says = Err(ErrorCode::RequestTimedOut);
    assert_eq!(
        harness.commit(1, &first, 1, Offset(10)),
        ErrorCode::CoordinatorNotAvailable
    );
    assert_eq!(harness.committed(), None);
}

#[test]
fn a_rejoining_follower_gets_the_response_again_and_a_rejoining_leader_rebalances() {
    let (mut harness, first, second) = harness_with_two_members();
    let again = harness.join(2, &second);
    assert_eq!(harness.joined(again).generation, 2);
    assert_eq!(harness.state(), "Stable 2 2");
    harness.join(1, &first);
    assert_eq!(harness.state(), "PreparingRebalance 2 2");
}

#[test]
fn session_timeouts_have_bounds_and_groups_a_size() {
    let mut harness = Harness::new(GroupCoordinatorConfig {
        max_size: 1,
        ..GroupCoordinatorConfig::default()
    });
    let mut request = join_request(1, &"".into());
    request.session_timeout_us = 5 * SECOND;
    let short = harness.send(1, RequestBody::JoinGroup(Box::new(request)));
    assert_eq!(harness.error(short), ErrorCode::InvalidSessionTimeout);

    harness.join_new(1);
    let second = harness.join(2, &"".into());
    assert_eq!(harness.error(second), ErrorCode::GroupMaxSizeReached);
}

#[test]
fn loaded_offsets_are_served_once_they_are_committed() {
    let (mut harness, first) = harness_with_one_member();
    assert_eq!(harness.commit(1, &first, 1, Offset(10)), ErrorCode::None);
    harness.unload();
    harness.hold = true;
    harness.load_uncommitted(Some(Offset(harness.log.len() as u64)));
    let reading = harness.fetch_offset(1);
    assert!(!harness.answers.contains_key(&reading), "it may still get lost");
    harness.commit_held(Ok(()));
    assert_eq!(harness.error(reading), ErrorCode::None);
    let again = harness.fetch_offset(1);
    assert_eq!(harness.error(again), ErrorCode::None, "later joins are not delayed");
}
