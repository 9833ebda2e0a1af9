//! Compares the simulation with measurements on a real cluster of three nodes (Kafka 4.3.1;
//! `tests/measured/cluster_failures.json`). Results must lie within the ranges of such measurements. The run with
//! transactions is left out, because `tests/conformance` has newer ones.

#[path = "measured/cluster.rs"]
mod cluster;

use cluster::{Cluster, Told, measured};
use partitura_engine::base::ErrorCode;
use partitura_engine::command::ProcessFault;
use partitura_engine::wire::Acks;

/// Random variation in seconds. The last heartbeat before a failure can be up to 2 s old. Kafka's controller also
/// checks sessions only every eighth of a session timeout (1.1 s).
const CHANCE_S: f64 = 3.2;

fn is_near(told: &Told, run: &str, within_s: f64) {
    let expected = measured(run)["longest_ack_latency_s"].as_f64().unwrap();
    let seen = told.longest_ack_us as f64 / 1e6;
    assert!(
        (seen - expected).abs() <= within_s,
        "{run}: the longest wait for an acknowledgement was {expected} s, and is {seen} s here"
    );
}

fn nothing_is_lost(told: &Told) {
    let metrics = (
        told.ledger.outcomes.lost,
        told.ledger.outcomes.stored_twice,
        told.ledger.outcomes.refused,
    );
    assert_eq!(metrics, (0, 0, 0), "lost, duplicated, refused");
    assert_eq!(told.ledger.acknowledged, told.ledger.sent);
}

#[test]
fn a_frozen_follower_delays_acks_all_until_it_is_fenced() {
    let mut cluster = Cluster::new(3, Acks::All);
    let follower = cluster.follower();
    cluster.at(3.0, follower, ProcessFault::Pause);
    cluster.at(23.0, follower, ProcessFault::Resume);
    let told = cluster.run(40.0);
    is_near(&told, "follower frozen (SIGSTOP) for 20 s", CHANCE_S);
    nothing_is_lost(&told);
}

#[test]
fn a_frozen_leader_delays_its_client_for_the_whole_freeze() {
    let mut cluster = Cluster::new(3, Acks::All);
    let leader = cluster.leader();
    cluster.at(3.0, leader, ProcessFault::Pause);
    cluster.at(23.0, leader, ProcessFault::Resume);
    let told = cluster.run(60.0);
    is_near(&told, "leader frozen (SIGSTOP) for 20 s", 1.5);
    nothing_is_lost(&told);
}

#[test]
fn a_controlled_shutdown_moves_leadership_within_a_second() {
    let mut cluster = Cluster::new(3, Acks::All);
    let leader = cluster.leader();
    cluster.at(3.0, leader, ProcessFault::Stop);
    let told = cluster.run(20.0);
    is_near(&told, "leader stopped with SIGTERM (controlled shutdown)", 0.55);
    nothing_is_lost(&told);
}

#[test]
fn a_killed_leader_is_replaced_after_its_session_timeout() {
    let mut cluster = Cluster::new(3, Acks::All).apart();
    let leader = cluster.leader();
    cluster.at(3.0, leader, ProcessFault::Crash);
    let told = cluster.run(30.0);
    is_near(&told, "leader killed (SIGKILL)", CHANCE_S);
    nothing_is_lost(&told);
}

#[test]
fn with_acks_1_replacing_a_killed_leader_takes_as_long() {
    let mut cluster = Cluster::new(3, Acks::Leader).apart();
    let leader = cluster.leader();
    cluster.at(3.0, leader, ProcessFault::Crash);
    let told = cluster.run(30.0);
    is_near(&told, "leader killed (SIGKILL), acks=1", CHANCE_S);
    assert_eq!(
        told.ledger.outcomes.lost, 0,
        "at 20 records a second the followers had them all"
    );
}

#[test]
fn a_produce_request_in_purgatory_delays_the_requests_behind_it() {
    let mut cluster = Cluster::new(2, Acks::All);
    cluster.setup.topics[0].producer.retries = 0;
    let follower = cluster.follower();
    cluster.at(3.0, follower, ProcessFault::Pause);
    cluster.at(23.0, follower, ProcessFault::Resume);
    let told = cluster.run(60.0);
    is_near(
        &told,
        "RF 2, min.insync 2, follower frozen 20 s, retries=0, several requests in flight",
        1.5,
    );
    assert!(told.errors.is_empty(), "{:?}", told.errors);
}

#[test]
fn below_the_minimum_isr_one_request_times_out_and_the_others_are_rejected() {
    let mut cluster = Cluster::new(2, Acks::All);
    cluster.setup.topics[0].producer.retries = 0;
    cluster.setup.topics[0].producer.max_in_flight = 1;
    cluster.setup.topics[0].producer.linger_us = 0;
    let follower = cluster.follower();
    cluster.at(10.0, follower, ProcessFault::Crash);
    cluster.at(60.0, follower, ProcessFault::Start);
    let told = cluster.run(90.0);
    let count = |error| told.errors.get(&error).copied().unwrap_or(0);
    assert_eq!(
        count(ErrorCode::RequestTimedOut),
        1,
        "the one that was appended before the ISR shrank"
    );
    assert!(count(ErrorCode::NotEnoughReplicas) > 100, "{:?}", told.errors);
    assert_eq!(count(ErrorCode::NotEnoughReplicasAfterAppend), 0);
    is_near_value(told.longest_wait_us, 30.06, 1.0);
    assert_eq!(told.refused_and_stored, 1, "the one that timed out stays in the log");
}

fn is_near_value(seen_us: u64, expected_s: f64, within_s: f64) {
    let seen = seen_us as f64 / 1e6;
    assert!(
        (seen - expected_s).abs() <= within_s,
        "{expected_s} s measured, {seen} s here"
    );
}

#[test]
fn records_acknowledged_by_the_leader_alone_are_invisible_until_the_follower_returns() {
    let mut cluster = Cluster::new(2, Acks::Leader);
    cluster.setup.topics[0].workload.rate.per_second = 0;
    let follower = cluster.follower();
    let mut run = cluster.start();
    run.until(4.0);
    run.send(5);
    run.until(6.0);
    assert_eq!(run.watermarks(), (5, 5), "healthy: high watermark, log end");
    run.fault(follower, ProcessFault::Crash);
    run.until(30.0);
    run.send(5);
    run.until(32.0);
    assert_eq!(
        run.watermarks(),
        (5, 10),
        "acknowledged at 5 to 9, and nobody sees them"
    );
    assert_eq!(run.world.first().ledger().acknowledged, 10);
    assert_eq!(run.world.first().reads().processed, 5, "the consumer reads five");
    run.fault(follower, ProcessFault::Start);
    run.until(60.0);
    assert_eq!(run.watermarks(), (10, 10), "then it jumps");
    assert_eq!(run.world.first().reads().processed, 10);
}
