//! Compares rebalances with those of Kafka's own consumer, measured on a real cluster (4.3.1;
//! `tests/measured/rebalances.json`). The same partitions must be revoked and assigned, in the same order, in as many
//! generations, and at about the same time. A member learns of a rebalance with its next heartbeat, so times vary by up
//! to `heartbeat.interval.ms`.

#[path = "measured/histories.rs"]
mod histories;

use histories::{Call, History, Told, measured};

/// Random variation in milliseconds. Members learn of a rebalance with their next heartbeat, after at most 3 s. The
/// real machines needed up to half a second more.
const CHANCE_MS: u64 = 3_500;

/// A call of the rebalance listener, the number of its partitions, and their indexes.
type Step = (Call, usize, Vec<u16>);

/// The steps of one member, in order. Steps of different members in the same rebalance have no order, because their
/// messages cross. From `named_until_ms` on, only the number of partitions counts.
fn steps(history: &History, member: &str, named_until_ms: u64) -> Vec<Step> {
    let of = |told: &&Told| told.member == member;
    let step = |told: &Told| {
        let mut named = told.partitions.clone();
        named.retain(|_| told.at_ms < named_until_ms);
        (told.call, told.partitions.len(), named)
    };
    history.told.iter().filter(of).map(step).collect()
}

fn matches_recording(name: &str) {
    matches_recording_with_names_until(name, u64::MAX);
}

fn matches_recording_with_names_until(name: &str, named_until_ms: u64) {
    let case = measured(name);
    let real = case.history();
    let ours = case.simulate();
    for member in ["A", "B", "C"] {
        let steps = |history| steps(history, member, named_until_ms);
        assert_eq!(steps(&ours), steps(&real), "{name}: {member}");
    }
    assert_eq!(ours.generations, real.generations, "{name}: generations");
    for member in ["A", "B", "C"] {
        let of = |told: &&Told| told.member == member;
        let pairs = ours.told.iter().filter(of).zip(real.told.iter().filter(of));
        for (ours, real) in pairs {
            assert!(
                ours.at_ms.abs_diff(real.at_ms) <= CHANCE_MS,
                "{name}: {member} {:?} {:?} at {} ms, and here at {} ms",
                real.call,
                real.partitions,
                real.at_ms,
                ours.at_ms
            );
        }
    }
}

#[test]
fn eager_range_stops_all_members_in_each_rebalance() {
    matches_recording("classic eager range");
}

#[test]
fn the_default_assignors_behave_like_eager_range() {
    matches_recording("classic default strategy list (range, cooperative-sticky)");
}

#[test]
fn cooperative_sticky_needs_two_generations_and_revokes_only_what_must_move() {
    matches_recording("classic cooperative-sticky");
}

#[test]
fn the_group_leader_notices_added_partitions() {
    matches_recording("classic eager range, topic grows (metadata.max.age 5 s)");
}

#[test]
fn a_member_that_exceeds_max_poll_interval_is_removed_and_loses_all_partitions() {
    matches_recording("classic cooperative, B exceeds max.poll.interval");
}

#[test]
fn cooperative_sticky_revokes_only_partitions_that_move() {
    let history = measured("classic cooperative-sticky").simulate();
    let mut given_up: Vec<&Told> = history.told.iter().filter(|told| told.call == Call::Revoked).collect();
    given_up.retain(|told| told.at_ms < 40_000);
    let partitions: Vec<&[u16]> = given_up.iter().map(|told| told.partitions.as_slice()).collect();
    assert_eq!(partitions.concat().len(), 5, "three for B, two for C: {partitions:?}");
}

#[test]
fn under_kip_848_members_rebalance_independently_and_keep_their_remaining_partitions() {
    matches_recording("KIP-848 consumer protocol");
}

#[test]
fn under_kip_848_the_others_learn_by_heartbeat_that_a_member_exceeded_max_poll_interval() {
    // When C leaves, A and B get one of its two partitions each. In Kafka, the order of a hash map decides which one.
    matches_recording_with_names_until("KIP-848, B exceeds max.poll.interval", 66_000);
}
