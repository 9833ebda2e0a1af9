//! Tests of share partitions and share groups, after `SharePartitionTest` and `ShareGroupTest`.

use super::*;
use crate::base::{ErrorCode, GroupId, Micros, NodeId, Offset, PartitionId, SECOND, TopicId};
use crate::log::{Log, LogEntry};
use crate::trace::ShareStep;
use crate::wire::AcknowledgeType::{Accept, Reject, Release, Renew};
use crate::wire::{
    AcknowledgeType, AcknowledgementBatch, AcquireMode, ShareConfig, ShareGroupHeartbeatRequest, ShareMember,
};
use std::sync::Arc;

const LOCK: Micros = 30_000_000;
const ANNA: ShareMember = ShareMember {
    node: NodeId::ShareConsumer(1),
    incarnation: 1,
};
const BEN: ShareMember = ShareMember {
    node: NodeId::ShareConsumer(2),
    incarnation: 1,
};

/// A log of batches with that many records each, from offset 0.
fn log(sizes: &[u32]) -> Vec<LogEntry> {
    Log::sample(sizes).entries_from(Offset::ZERO).cloned().collect()
}

fn shared(limit: u16, locks: u32) -> SharePartition {
    let config = ShareConfig {
        delivery_count_limit: limit,
        max_record_locks: locks,
        ..ShareConfig::default()
    };
    SharePartition::new(config, 0, Offset::ZERO)
}

/// Acquires the next records for the member. Returns them as `first-last×count`.
fn acquire(shared: &mut SharePartition, member: ShareMember, log: &[LogEntry], most: u32, now: Micros) -> String {
    shared.complete_transitions();
    let from = shared.next_fetch_offset();
    let entries: Vec<LogEntry> = log.iter().filter(|entry| entry.end_offset() > from).cloned().collect();
    let up_to = log.last().map_or(Offset::ZERO, LogEntry::end_offset);
    let limits = AcquireLimits {
        up_to,
        max_records: most,
        mode: AcquireMode::BatchOptimized,
    };
    let ranges = shared.acquire(member, &entries, limits, now);
    let texts = ranges
        .iter()
        .map(|range| format!("{}-{}×{}", range.first, range.last, range.delivery_count));
    texts.collect::<Vec<_>>().join(" ")
}

fn say(first: Offset, last: Offset, kind: AcknowledgeType) -> AcknowledgementBatch {
    AcknowledgementBatch { first, last, kind }
}

/// The states of the window, one letter per record.
fn states(shared: &SharePartition) -> String {
    let letter = |record: &SharedRecord| match record.state {
        RecordState::Available => 'v',
        RecordState::Acquired => 'a',
        RecordState::Acknowledged => 'd',
        RecordState::Archiving | RecordState::Archived => 'x',
    };
    let letters: String = shared.records().map(|(_, record)| letter(record)).collect();
    format!("{}:{letters}", shared.start())
}

#[test]
fn a_record_belongs_to_one_member_until_it_is_acknowledged() {
    let mut shared = shared(5, 2_000);
    let log = log(&[3, 3]);
    assert_eq!(acquire(&mut shared, ANNA, &log, 3, 0), "0-2×1");
    assert_eq!(acquire(&mut shared, BEN, &log, 500, 0), "3-5×1");
    assert_eq!(acquire(&mut shared, BEN, &log, 500, 0), ""); // other members hold all records
    assert_eq!(states(&shared), "0:aaaaaa");
    shared
        .acknowledge(ANNA, &[say(Offset::ZERO, Offset(2), Accept)], 1)
        .unwrap();
    assert_eq!(states(&shared), "3:aaa", "the window moves over what is done");
}

#[test]
fn the_window_moves_only_over_finished_records_at_its_start() {
    let mut shared = shared(5, 2_000);
    let log = log(&[6]);
    acquire(&mut shared, ANNA, &log, 500, 0);
    shared
        .acknowledge(
            ANNA,
            &[say(Offset(2), Offset(3), Accept), say(Offset(5), Offset(5), Reject)],
            1,
        )
        .unwrap();
    assert_eq!(states(&shared), "0:aaddax");
    shared
        .acknowledge(ANNA, &[say(Offset::ZERO, Offset(1), Accept)], 2)
        .unwrap();
    assert_eq!(states(&shared), "4:ax");
    shared
        .acknowledge(ANNA, &[say(Offset(4), Offset(4), Accept)], 3)
        .unwrap();
    assert_eq!((states(&shared), shared.end()), ("6:".to_owned(), Offset(6)));
}

#[test]
fn a_released_record_is_available_and_keeps_its_delivery_count() {
    let mut shared = shared(5, 2_000);
    let log = log(&[4]);
    acquire(&mut shared, ANNA, &log, 500, 0);
    let told = shared
        .acknowledge(
            ANNA,
            &[
                say(Offset::ZERO, Offset::ZERO, Accept),
                say(Offset(1), Offset(2), Release),
                say(Offset(3), Offset(3), Accept),
            ],
            1,
        )
        .unwrap();
    let told: Vec<_> = told
        .iter()
        .map(|t| (t.step, t.first.0, t.records, t.delivery_count))
        .collect();
    let expected = [
        (ShareStep::Accepted, 0, 1, 1),
        (ShareStep::Released, 1, 2, 1),
        (ShareStep::Accepted, 3, 1, 1),
    ];
    assert_eq!(told, expected);
    assert_eq!(shared.next_fetch_offset(), 4, "the release is not written yet");
    shared.complete_transitions();
    assert_eq!(
        (states(&shared).as_str(), shared.next_fetch_offset()),
        ("1:vvd", Offset(1))
    );
    assert_eq!(acquire(&mut shared, BEN, &log, 500, 2), "1-2×2");
}

#[test]
fn a_rejected_record_is_archived() {
    let mut shared = shared(5, 2_000);
    let log = log(&[2]);
    acquire(&mut shared, ANNA, &log, 500, 0);
    shared
        .acknowledge(
            ANNA,
            &[
                say(Offset::ZERO, Offset::ZERO, Release),
                say(Offset(1), Offset(1), Reject),
            ],
            1,
        )
        .unwrap();
    assert_eq!(states(&shared), "0:vx");
    assert_eq!(acquire(&mut shared, BEN, &log, 500, 2), "0-0×2");
}

#[test]
fn acknowledging_a_foreign_record_fails_as_a_whole() {
    let mut shared = shared(5, 2_000);
    let log = log(&[4]);
    acquire(&mut shared, ANNA, &log, 500, 0);
    let refused =
        |shared: &mut SharePartition, member, batches: &[_]| shared.acknowledge(member, batches, 1).unwrap_err();
    assert_eq!(
        refused(&mut shared, BEN, &[say(Offset::ZERO, Offset::ZERO, Accept)]),
        ErrorCode::InvalidRecordState
    );
    assert_eq!(
        refused(
            &mut shared,
            ANNA,
            &[say(Offset::ZERO, Offset(1), Accept), say(Offset(3), Offset(4), Accept)]
        ),
        ErrorCode::InvalidRequest
    );
    assert_eq!(states(&shared), "0:aaaa");
    shared
        .acknowledge(ANNA, &[say(Offset(1), Offset(1), Accept)], 1)
        .unwrap();
    assert_eq!(
        refused(&mut shared, ANNA, &[say(Offset::ZERO, Offset(1), Accept)]),
        ErrorCode::InvalidRecordState,
        "twice"
    );
    assert_eq!(states(&shared), "0:adaa");
}

#[test]
fn an_expired_lock_releases_the_record_and_a_late_acknowledgement_fails() {
    let mut shared = shared(5, 2_000);
    let log = log(&[2]);
    acquire(&mut shared, ANNA, &log, 500, 10);
    assert_eq!(shared.next_expiry(), Some(10 + LOCK));
    assert_eq!(shared.expire_locks(9 + LOCK), []);
    let told = shared.expire_locks(10 + LOCK);
    assert_eq!(
        told.iter().map(|t| (t.step, t.records, t.member)).collect::<Vec<_>>(),
        [(ShareStep::LockExpired, 2, ANNA)]
    );
    let late = shared.acknowledge(ANNA, &[say(Offset::ZERO, Offset(1), Accept)], 11 + LOCK);
    assert_eq!(late.unwrap_err(), ErrorCode::InvalidRecordState);
    assert_eq!(acquire(&mut shared, BEN, &log, 500, 12 + LOCK), "0-1×2");
}

#[test]
fn renewing_extends_the_lock_without_a_delivery() {
    let mut shared = shared(5, 2_000);
    let log = log(&[1]);
    acquire(&mut shared, ANNA, &log, 500, 0);
    shared
        .acknowledge(ANNA, &[say(Offset::ZERO, Offset::ZERO, Renew)], LOCK - 1)
        .unwrap();
    assert_eq!(shared.expire_locks(LOCK), []);
    assert_eq!(shared.next_expiry(), Some(2 * LOCK - 1));
    shared
        .acknowledge(ANNA, &[say(Offset::ZERO, Offset::ZERO, Release)], LOCK)
        .unwrap();
    assert_eq!(acquire(&mut shared, BEN, &log, 500, LOCK), "0-0×2");
}

#[test]
fn a_departed_member_releases_only_its_own_records() {
    let mut shared = shared(5, 2_000);
    let log = log(&[2, 2]);
    acquire(&mut shared, ANNA, &log, 2, 0);
    acquire(&mut shared, BEN, &log, 2, 0);
    let told = shared.release_member(ANNA);
    assert_eq!(
        told.iter().map(|t| (t.step, t.records)).collect::<Vec<_>>(),
        [(ShareStep::SessionEnded, 2)]
    );
    assert_eq!(states(&shared), "0:vvaa");
    let next_incarnation = ShareMember { incarnation: 2, ..BEN };
    assert_eq!(
        shared.release_member(next_incarnation),
        [],
        "another life is another member"
    );
}

#[test]
fn the_last_allowed_delivery_archives_the_record() {
    for how in [ShareStep::Released, ShareStep::LockExpired, ShareStep::SessionEnded] {
        let mut shared = shared(2, 2_000);
        let log = log(&[1]);
        for delivery in 1..=2 {
            assert_eq!(acquire(&mut shared, ANNA, &log, 500, 0), format!("0-0×{delivery}"));
            let told = match how {
                ShareStep::Released => shared
                    .acknowledge(ANNA, &[say(Offset::ZERO, Offset::ZERO, Release)], 0)
                    .unwrap(),
                ShareStep::LockExpired => shared.expire_locks(LOCK),
                _ => shared.release_member(ANNA),
            };
            let steps: Vec<_> = told.iter().map(|t| t.step).collect();
            let expected: &[ShareStep] = if delivery == 1 {
                &[how]
            } else {
                &[how, ShareStep::Archived]
            };
            assert_eq!(steps, expected);
        }
        assert_eq!((states(&shared).as_str(), shared.can_acquire()), ("1:", true)); // the window moves over it
    }
}

#[test]
fn at_most_max_record_locks_records_are_in_progress() {
    let mut shared = shared(5, 5);
    let log = log(&[3, 4, 3]);
    assert_eq!(acquire(&mut shared, ANNA, &log, 500, 0), "0-4×1");
    assert!(!shared.can_acquire());
    assert_eq!(acquire(&mut shared, BEN, &log, 500, 0), "");
    shared
        .acknowledge(ANNA, &[say(Offset(3), Offset(3), Accept)], 0)
        .unwrap();
    assert!(!shared.can_acquire()); // the window counts from its start, not by what is out
    shared
        .acknowledge(ANNA, &[say(Offset(4), Offset(4), Release)], 0)
        .unwrap();
    shared.complete_transitions();
    assert!(shared.can_acquire(), "what came back can be had in a full window");
    assert_eq!(acquire(&mut shared, BEN, &log, 500, 0), "4-4×2");
    shared
        .acknowledge(ANNA, &[say(Offset::ZERO, Offset(2), Accept)], 0)
        .unwrap();
    assert_eq!(acquire(&mut shared, BEN, &log, 500, 0), "5-8×1");
}

/// `max.poll.records` starts no further batch, but splits none (`batch_optimized`).
#[test]
fn batches_are_acquired_whole() {
    let mut shared = shared(5, 2_000);
    let log = log(&[4, 4, 4]);
    assert_eq!(acquire(&mut shared, ANNA, &log, 5, 0), "0-7×1");
    assert_eq!(acquire(&mut shared, BEN, &log, 1, 0), "8-11×1");
}

/// One of sixteen records is poison. From half the delivery count limit on the batch shrinks, so that the
/// other records are finished.
#[test]
fn a_batch_with_a_poison_record_shrinks_until_it_is_alone() {
    let mut shared = shared(5, 2_000);
    let log = log(&[16]);
    let mut had = Vec::new();
    let mut now = 0;
    loop {
        let got = acquire(&mut shared, ANNA, &log, 500, now);
        if got.is_empty() {
            break;
        }
        let acquired: Vec<Offset> = shared
            .records()
            .filter(|(_, record)| record.state == RecordState::Acquired)
            .map(|(offset, _)| offset)
            .collect();
        had.push(got);
        if acquired.contains(&Offset(5)) {
            shared.release_member(ANNA);
        } else {
            let done: Vec<_> = acquired.iter().map(|offset| say(*offset, *offset, Accept)).collect();
            shared.acknowledge(ANNA, &done, now).unwrap();
        }
        now += 1;
    }
    assert_eq!(had[..4], ["0-15×1", "0-15×2", "0-15×3", "0-7×4"]); // half of it at the fourth delivery
    assert!(had.contains(&"5-5×5".to_owned()), "alone at the last: {had:?}");
    assert_eq!(states(&shared), "16:");
    let unlucky = had.iter().filter(|got| got.ends_with("×5")).count();
    assert_eq!(unlucky, 8, "each of its half had its last try alone");
}

#[test]
fn deleted_offsets_are_skipped() {
    let mut shared = shared(5, 2_000);
    let log = log(&[2, 2, 2]);
    acquire(&mut shared, ANNA, &log, 2, 0);
    assert_eq!(acquire(&mut shared, BEN, &log[2..], 500, 0), "4-5×1");
    assert_eq!(states(&shared), "0:aaxxaa");
}

/// A deposed leader can neither write nor read.
#[test]
fn a_former_leader_is_fenced() {
    let mut states = ShareStates::default();
    let (partition, group): (_, GroupId) = (partitions(1)[0], Arc::from("workers"));
    let led = |epoch, start| SharePartition::new(ShareConfig::default(), epoch, start);
    states.initialize(partition, &group, Some(Offset::ZERO));
    assert!(states.write(partition, &group, &led(1, Offset(10))));
    assert!(states.write(partition, &group, &led(2, Offset(20))));
    assert!(!states.write(partition, &group, &led(1, Offset(11))));
    let start = |epoch| {
        states
            .read(partition, &group, epoch)
            .map(|found| found.map(|state| state.start))
    };
    assert_eq!(start(1), Err(ErrorCode::FencedLeaderEpoch));
    assert_eq!((start(2), start(3)), (Ok(Some(Offset(20))), Ok(Some(Offset(20)))));
}

fn partitions(count: u16) -> Vec<PartitionId> {
    let id = |index| TopicId(0).partition_at(index);
    (0..count).map(id).collect()
}

#[test]
fn the_record_limit_mode_splits_batches() {
    let mut shared = shared(5, 2_000);
    let log = log(&[20]);
    let limits = AcquireLimits {
        up_to: Offset(20),
        max_records: 5,
        mode: AcquireMode::RecordLimit,
    };
    let mut next = |member| {
        let acquired = shared.acquire(member, &log, limits, 0);
        acquired
            .iter()
            .map(|range| (range.first, range.last))
            .collect::<Vec<_>>()
    };
    assert_eq!(
        [next(ANNA), next(BEN)],
        [[(Offset(0), Offset(4))], [(Offset(5), Offset(9))]]
    );
}

fn beat_of(member: ShareMember, epoch: i32) -> ShareGroupHeartbeatRequest {
    ShareGroupHeartbeatRequest {
        group: "workers".into(),
        member,
        id: "".into(),
        epoch,
        topics: Some(["t".into()].into()),
    }
}

#[test]
fn a_joining_member_gets_partitions_at_its_second_heartbeat() {
    let mut group = ShareGroup::new("workers".into(), 0);
    let config = ShareConfig::default();
    let all = [("t".into(), partitions(2))];
    let read = |group: &ShareGroup, member| group.assignment(member).len();
    assert_eq!(group.heartbeat(&beat_of(ANNA, 0), &[], 0, &config), Ok(true)); // no partition has an account yet
    assert_eq!((group.epoch(), read(&group, ANNA)), (2, 0));
    assert_eq!(group.heartbeat(&beat_of(ANNA, 2), &all, 5 * SECOND, &config), Ok(true));
    assert_eq!((group.epoch(), read(&group, ANNA)), (3, 2));
    assert_eq!(
        group.heartbeat(&beat_of(BEN, 0), &all, 5 * SECOND + 1, &config),
        Ok(true)
    );
    assert_eq!(read(&group, BEN), 0, "partitions were shared out a moment ago");
    assert_eq!(group.heartbeat(&beat_of(BEN, 3), &all, 10 * SECOND, &config), Ok(false));
    assert_eq!([ANNA, BEN].map(|member| read(&group, member)), [1, 1]);
    let left = [ANNA, ANNA, BEN].map(|member| group.leave(member, 10 * SECOND));
    assert_eq!(left, [Ok(true), Err(ErrorCode::UnknownMemberId), Ok(true)]);
    group
        .heartbeat(&beat_of(ANNA, 0), &all, 10 * SECOND + 1, &config)
        .unwrap();
    assert_eq!(read(&group, ANNA), 2, "no other member had partitions to give up");
}

#[test]
fn a_silent_member_is_removed_and_must_join_again() {
    let mut group = ShareGroup::new("workers".into(), 0);
    let config = ShareConfig::default();
    group.heartbeat(&beat_of(ANNA, 0), &[], 0, &config).unwrap();
    assert_eq!(group.expire(45 * SECOND), [ANNA.node]);
    let back = group.heartbeat(&beat_of(ANNA, 2), &[], 46 * SECOND, &config);
    assert_eq!(back, Err(ErrorCode::UnknownMemberId));
}

#[test]
fn a_new_coordinator_accepts_the_members_of_the_previous_one() {
    let mut group = ShareGroup::new("workers".into(), 45 * SECOND);
    let all = [("t".into(), partitions(1))];
    let mut beat = |member, epoch, at| group.heartbeat(&beat_of(member, epoch), &all, at, &ShareConfig::default());
    assert_eq!((beat(ANNA, 7, 1), beat(BEN, 7, 2)), (Ok(true), Ok(true)));
    assert_eq!(beat(ANNA, 8, 5 * SECOND), Ok(false));
    assert_eq!(beat(ANNA, 99, 6 * SECOND), Err(ErrorCode::FencedMemberEpoch));
    assert_eq!([ANNA, BEN].map(|member| group.assignment(member).len()), [1, 1]);
}
