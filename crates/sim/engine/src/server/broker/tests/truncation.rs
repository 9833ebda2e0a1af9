//! Logs that diverge, and their truncation.

use super::{around, batch, registered, state, wanted};
use crate::base::{BrokerId, LeaderEpoch, Offset};
use crate::server::broker::{Readable, Replica};

/// Replica `me` of a partition that broker `leader` leads.
fn replica(me: u8) -> Replica {
    let mut replica = Replica::default();
    lead(&mut replica, me, 1, 0);
    replica
}

fn lead(replica: &mut Replica, me: u8, leader: u8, epoch: LeaderEpoch) {
    let brokers = registered();
    replica.apply(&state(Some(leader), epoch, epoch, &[1, 2, 3]), &around(me, 0, &brokers));
}

/// Fetches and truncates until the follower's log equals the leader's. Returns the truncation offsets.
fn catch_up(follower: &mut Replica, me: u8, leader: &Replica) -> Vec<Offset> {
    let mut cuts = Vec::new();
    for _ in 0..10 {
        match leader.readable(&wanted(follower), Some(BrokerId(me)), None).unwrap() {
            Readable::Diverging(end) => {
                let to = follower.truncation_offset(end);
                follower.truncate_to(to, 0);
                cuts.push(to);
            }
            Readable::UpTo(end) if end == follower.log().end() => break,
            Readable::UpTo(end) => {
                let entries = leader.log().read(follower.log().end(), end, u32::MAX, true);
                follower.append_as_follower(entries);
                follower.follow_high_watermark(leader.high_watermark());
            }
        }
    }
    cuts
}

fn epochs(replica: &Replica) -> Vec<LeaderEpoch> {
    let entries = replica.log().entries_from(Offset::ZERO);
    entries
        .flat_map(|entry| vec![entry.leader_epoch; entry.batch.records().len()])
        .collect()
}

#[test]
fn a_record_above_a_stale_high_watermark_survives() {
    // KIP-101, first example: the follower has the record, but does not know yet that it is committed.
    let mut one = replica(1);
    let mut two = replica(2);
    one.append(batch(1));
    catch_up(&mut two, 2, &one);
    assert_eq!((two.log().end(), two.high_watermark()), (Offset(1), Offset(0)));
    lead(&mut one, 1, 2, 1);
    lead(&mut two, 2, 2, 1);
    assert!(catch_up(&mut one, 1, &two).is_empty(), "nothing to cut");
    assert_eq!((one.log().end(), two.log().end()), (Offset(1), Offset(1)));
}

#[test]
fn truncated_records_are_kept_for_inspection() {
    let mut one = replica(1);
    let mut two = replica(2);
    one.append(batch(2));
    catch_up(&mut two, 2, &one);
    one.append(batch(10));
    lead(&mut two, 2, 2, 1);
    two.append(batch(1));
    lead(&mut one, 1, 2, 1);
    assert_eq!(catch_up(&mut one, 1, &two), [2]);
    assert_eq!(epochs(&one), [0, 0, 1]);
    let cut = one.truncation().expect("it is shown");
    assert_eq!((cut.to, cut.records, cut.first.len()), (Offset(2), 10, 1));
}

#[test]
fn logs_may_need_more_than_one_truncation() {
    // KIP-279: each replica has led in an epoch that the other does not know.
    let mut one = replica(1);
    let mut two = replica(2);
    one.append(batch(1));
    catch_up(&mut two, 2, &one);
    one.append(batch(3)); // Epoch 0, only at 1.
    lead(&mut two, 2, 2, 1);
    two.append(batch(5)); // Epoch 1, only at 2.
    lead(&mut one, 1, 1, 2);
    one.append(batch(2)); // Epoch 2, only at 1.
    lead(&mut one, 1, 2, 3);
    lead(&mut two, 2, 2, 3);
    two.append(batch(1));
    assert_eq!(catch_up(&mut one, 1, &two), [4, 1]); // first to the end of epoch 0 here, then to its end there
    assert_eq!(epochs(&one), epochs(&two));
}

#[test]
fn a_followers_high_watermark_may_go_back() {
    let mut one = replica(1);
    let mut two = replica(2);
    one.append(batch(5));
    catch_up(&mut two, 2, &one);
    two.follow_high_watermark(Offset(5));
    assert_eq!(
        two.follow_high_watermark(Offset(3)),
        Some(Offset(3)),
        "a new leader may know less"
    );
    assert_eq!(
        two.follow_high_watermark(Offset(9)),
        Some(Offset(5)),
        "not beyond its own end"
    );
}

#[test]
fn a_replica_that_is_started_again_knows_the_high_watermark_of_its_last_checkpoint() {
    let mut one = replica(1);
    one.append(batch(5));
    one.high_watermark = Offset(3);
    one.checkpoint();
    one.high_watermark = Offset(5);
    let again = one.restarted();
    assert_eq!((again.log().end(), again.high_watermark()), (Offset(5), Offset(3)));
    assert!(!again.is_leader(), "it waits for metadata");
}
