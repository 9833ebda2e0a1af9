//! Tests of a coordinator that moves with its partition of `__consumer_offsets`.

use super::harness::{GROUP, Harness, SECOND, offsets_partition};
use super::{harness_with_one_member, harness_with_two_members};
use crate::base::{ErrorCode, NodeId, Offset};
use crate::server::coordinator::GroupCoordinatorConfig;
use crate::trace::Fact;
use crate::wire::{RequestBody, ResponseBody};

fn offset_of(answer: &ResponseBody) -> Result<Option<u64>, ErrorCode> {
    match answer {
        ResponseBody::OffsetFetch(fetched) if fetched.error == ErrorCode::None => {
            Ok(fetched.offsets.first().map(|(_, committed)| committed.offset.0))
        }
        other => Err(other.error()),
    }
}

#[test]
fn the_next_coordinator_loads_the_group_without_a_rebalance() {
    let (mut harness, first, second) = harness_with_two_members();
    harness.commit(1, &first, 2, Offset(10));
    harness.move_to_another(GroupCoordinatorConfig::default());
    assert_eq!(harness.state(), "Stable 2 2");
    assert_eq!(harness.committed(), Some(Offset(10)));
    assert_eq!(harness.heartbeat(1, &first, 2), ErrorCode::None);
    assert_eq!(harness.heartbeat(2, &second, 2), ErrorCode::None);
    assert_eq!(harness.commit(2, &second, 2, Offset(11)), ErrorCode::None);
    let group = harness.coordinator.group(GROUP).expect("it was loaded");
    let owned: Vec<u16> = group
        .members()
        .flat_map(|(_, _, owned)| owned.iter().map(|p| p.index).collect::<Vec<_>>())
        .collect();
    assert_eq!(owned, [0, 1]);
    let loaded = Fact::CoordinatorLoaded {
        partition: offsets_partition(),
        groups: 1,
    };
    assert!(harness.bench.trace.since(0).any(|event| event.fact == loaded));
}

#[test]
fn every_member_has_a_full_session_to_find_the_next_coordinator() {
    let (mut harness, first, _second) = harness_with_two_members();
    harness.pass(9 * SECOND);
    harness.move_to_another(GroupCoordinatorConfig::default());
    harness.pass(9 * SECOND);
    assert_eq!(harness.state(), "Stable 2 2");
    harness.heartbeat(1, &first, 2);
    harness.pass(SECOND);
    assert_eq!(harness.state(), "PreparingRebalance 2 1");
    assert_eq!(harness.removed(), [NodeId::Consumer(2)], "the other one did not come");
}

#[test]
fn the_leader_stays_the_leader() {
    let (mut harness, first, second) = harness_with_two_members();
    harness.move_to_another(GroupCoordinatorConfig::default());
    let follower = harness.join(2, &second);
    assert_eq!(harness.joined(follower).leader, first); // a follower that joins again changes nothing
    harness.join(1, &first);
    assert_eq!(harness.state(), "PreparingRebalance 2 2");
}

#[test]
fn an_unfinished_rebalance_is_lost_with_the_coordinator() {
    let (mut harness, first) = harness_with_one_member();
    let (second, joining) = harness.join_new(2);
    harness.join(1, &first);
    assert_eq!(harness.joined(joining).generation, 2);
    assert_eq!(harness.state(), "CompletingRebalance 2 2");
    harness.move_to_another(GroupCoordinatorConfig::default());
    assert_eq!(harness.state(), "Stable 1 1", "as it was stored last");
    assert_eq!(harness.heartbeat(1, &first, 2), ErrorCode::IllegalGeneration);
    assert_eq!(harness.heartbeat(2, &second, 2), ErrorCode::UnknownMemberId);
}

#[test]
fn an_empty_group_is_loaded_with_its_offsets() {
    let (mut harness, first) = harness_with_one_member();
    harness.commit(1, &first, 1, Offset(10));
    harness.leave(1, &first);
    harness.move_to_another(GroupCoordinatorConfig::default());
    assert_eq!(harness.state(), "Empty 2 0");
    assert_eq!(harness.committed(), Some(Offset(10)));
    let (_, joining) = harness.join_new(1);
    harness.pass(3 * SECOND);
    assert_eq!(harness.joined(joining).generation, 3);
}

#[test]
fn a_loaded_group_that_is_too_large_has_to_join_again() {
    let (mut harness, first, _) = harness_with_two_members();
    harness.move_to_another(GroupCoordinatorConfig {
        max_size: 1,
        ..GroupCoordinatorConfig::default()
    });
    assert_eq!(harness.heartbeat(1, &first, 2), ErrorCode::RebalanceInProgress);
}

#[test]
fn a_pending_join_fails_when_the_coordinator_moves() {
    let (mut harness, first, second) = harness_with_two_members();
    let (_, joining) = harness.join_new(3);
    harness.hold = true;
    let committing = harness.send_commit(1, &first, 2, Offset(10));
    let reading = harness.fetch_offset(2);
    harness.unload();
    for waiting in [joining, committing, reading] {
        assert_eq!(harness.error(waiting), ErrorCode::NotCoordinator);
    }
    assert_eq!(harness.state(), "none");
    assert_eq!(harness.heartbeat(2, &second, 2), ErrorCode::NotCoordinator);
    let stranger = harness.join(4, &"".into());
    assert_eq!(harness.error(stranger), ErrorCode::NotCoordinator);
    harness.commit_held(Err(ErrorCode::NotLeaderOrFollower));
    harness.pass(100 * SECOND);
    assert_eq!(harness.state(), "none", "its timers mean nothing any more");
}

#[test]
fn a_pending_sync_fails_when_the_coordinator_moves() {
    let (mut harness, first) = harness_with_one_member();
    let (second, _) = harness.join_new(2);
    harness.join(1, &first);
    let syncing = harness.sync(2, &second, 2, &[]);
    harness.unload();
    assert_eq!(harness.error(syncing), ErrorCode::NotCoordinator);
}

#[test]
fn timers_of_an_unloaded_group_do_not_affect_the_loaded_one() {
    let (mut harness, first) = harness_with_one_member();
    harness.join_new(2); // the second join phase ends after at most 60 s
    harness.unload();
    harness.load();
    let (third, joining) = harness.join_new(3);
    harness.join(1, &first);
    assert_eq!(harness.joined(joining).generation, 2);
    harness.sync(1, &first, 2, &[(&first, &[0]), (&third, &[1])]);
    for _ in 0..10 {
        harness.pass(5 * SECOND);
        harness.heartbeat(1, &first, 2);
        harness.heartbeat(3, &third, 2);
    }
    harness.join_new(4); // the second member of the loaded group
    for _ in 0..4 {
        harness.pass(5 * SECOND);
        harness.heartbeat(1, &first, 2);
        harness.heartbeat(3, &third, 2);
    }
    assert_eq!(harness.state(), "PreparingRebalance 2 3");
}

#[test]
fn a_reelected_coordinator_keeps_its_groups() {
    let (mut harness, first) = harness_with_one_member();
    let (_, joining) = harness.join_new(2);
    harness.load();
    assert_eq!(harness.state(), "PreparingRebalance 1 2"); // a new epoch of the same leader changes nothing
    harness.join(1, &first);
    assert_eq!(harness.joined(joining).generation, 2);
}

#[test]
fn an_offset_fetch_waits_for_uncommitted_offsets() {
    let (mut harness, first, _) = harness_with_two_members();
    harness.commit(1, &first, 2, Offset(10));
    harness.hold = true;
    let committing = harness.send_commit(1, &first, 2, Offset(20));
    let reading = harness.fetch_offset(2);
    assert!(harness.answers.is_empty());
    harness.commit_held(Ok(()));
    assert_eq!(harness.error(committing), ErrorCode::None);
    assert_eq!(offset_of(&harness.answer(reading)), Ok(Some(20)));
}

#[test]
fn a_commit_that_took_too_long_counts_once_it_is_committed() {
    let (mut harness, first, second) = harness_with_two_members();
    harness.hold = true;
    let late = harness.send_commit(1, &first, 2, Offset(20));
    harness.commit_held(Err(ErrorCode::RequestTimedOut));
    assert_eq!(harness.error(late), ErrorCode::CoordinatorNotAvailable);
    assert_eq!(harness.committed(), None);

    let reading = harness.fetch_offset(2);
    harness.commit_held(Err(ErrorCode::RequestTimedOut));
    assert_eq!(
        offset_of(&harness.answer(reading)),
        Err(ErrorCode::CoordinatorNotAvailable)
    );

    let reading = harness.fetch_offset(2);
    harness.commit_held(Ok(()));
    assert_eq!(offset_of(&harness.answer(reading)), Ok(Some(20)));
    assert_eq!(harness.commit_now(2, &second, Offset(30)), ErrorCode::None);
    assert_eq!(harness.committed(), Some(Offset(30)), "an older one does not come back");
}

#[test]
fn the_next_coordinator_loads_uncommitted_offsets() {
    let (mut harness, first) = harness_with_one_member();
    harness.hold = true;
    harness.send_commit(1, &first, 1, Offset(20));
    harness.move_to_another(GroupCoordinatorConfig::default());
    harness.hold = false;
    let reading = harness.fetch_offset(1);
    assert_eq!(offset_of(&harness.answer(reading)), Ok(Some(20)));
}

#[test]
fn log_errors_are_translated_into_group_errors() {
    let (mut harness, first) = harness_with_one_member();
    for (log, told) in [
        (ErrorCode::NotEnoughReplicas, ErrorCode::CoordinatorNotAvailable),
        (ErrorCode::UnknownTopicOrPartition, ErrorCode::CoordinatorNotAvailable),
        (ErrorCode::RequestTimedOut, ErrorCode::CoordinatorNotAvailable),
        (ErrorCode::NotLeaderOrFollower, ErrorCode::NotCoordinator),
    ] {
        harness.log_says = Err(log);
        assert_eq!(harness.commit(1, &first, 1, Offset(10)), told);
    }
}

#[test]
fn an_assignment_that_cannot_be_stored_starts_a_rebalance() {
    let (mut harness, first) = harness_with_one_member();
    let (second, _) = harness.join_new(2);
    harness.join(1, &first);
    harness.log_says = Err(ErrorCode::NotEnoughReplicas);
    let waiting = harness.sync(2, &second, 2, &[]);
    let syncing = harness.sync(1, &first, 2, &[(&first, &[0]), (&second, &[1])]);
    assert_eq!(harness.error(waiting), ErrorCode::CoordinatorNotAvailable);
    assert_eq!(harness.error(syncing), ErrorCode::CoordinatorNotAvailable);
    assert_eq!(harness.state(), "PreparingRebalance 2 2");
}

#[test]
fn a_group_of_another_partition_gets_not_coordinator() {
    let mut harness = Harness::new(GroupCoordinatorConfig::default());
    let asked = harness.send(1, RequestBody::OffsetFetch("writers".into()));
    assert_eq!(harness.error(asked), ErrorCode::NotCoordinator);
}
