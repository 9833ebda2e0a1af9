//! The effects of a broker failure on a producer and a consumer.

use super::{seconds, steps};
use crate::cluster::{Cluster, SECOND, processed};
use crate::measured::Results;
use partitura_engine::base::{BrokerId, Micros};
use partitura_engine::setup::Setup;
use partitura_engine::sim::ProcessState;
use partitura_engine::trace::Fact;
use serde_json::{Value, json};

pub(super) fn play(recording: &Value, setup: &Setup, results: &mut Results) -> Result<(), String> {
    let mut setup = setup.clone();
    setup.groups[0].consumers = 1;
    setup.groups[0].consumer.auto_commit = true;
    setup.broker.groups.initial_rebalance_delay_us = 0;
    let both = recording["id"]
        .as_str()
        .is_some_and(|id| id.contains("active-controller"));
    let steps: Vec<(Micros, &str)> = steps(recording).collect();
    let first = steps.first().map(|(at, _)| *at).ok_or("a first step")?;
    let mut cluster = healthy(&setup, first, both)?;

    let leader = cluster.leader().ok_or("a leader")?;
    let follower = cluster.partition().isr.into_iter().find(|broker| *broker != leader);
    let follower = follower.ok_or("a follower")?;
    for (at, what) in steps {
        cluster.run_until(at);
        if what.starts_with("the disk of b1") {
            cluster.act("full-disk:b1")?;
            continue;
        }
        for part in what.split(", ").filter(|part| part.contains(':')) {
            let part = part
                .replace("the leader", &leader.to_string())
                .replace("a follower", &follower.to_string())
                .replace("the follower", &follower.to_string());
            if part.starts_with("start:") {
                wait_for_end(&mut cluster);
            }
            cluster.act(&part)?;
        }
    }
    let end = cluster.world.now() + 60 * SECOND;
    cluster.run_until(end);

    let from = first - SECOND / 2;
    let acknowledged = cluster.longest_gap((from, end), |event| {
        matches!(event.fact, Fact::BatchAcknowledged { .. })
    });
    let read = cluster.longest_gap((from, end), |event| processed(event).is_some());
    results.number("longest_silence_of_acks_s", Some(seconds(acknowledged)));
    results.number("longest_gap_of_consumers_s", Some(seconds(read)));
    for (name, metric) in [
        ("errors_of_send", "failed"),
        ("acknowledged_but_lost", "lost"),
        ("duplicates", "duplicated"),
        ("out_of_order", "out_of_order"),
    ] {
        results.number(name, Some(cluster.count(metric) as f64));
    }
    let elected = cluster.first(
        first,
        |event| matches!(event.fact, Fact::LeaderElected { partition, .. } if cluster.world.is_listed(partition.topic)),
    );
    for name in ["new_leader_s_after_the_pause", "new_leader_s_after_the_crash"] {
        results.number(name, elected.map(|at| seconds(at - first)));
    }
    let failed = cluster.first(0, |event| event.fact == Fact::LogDirFailed);
    let ended = failed.and_then(|from| cluster.first(from, |event| event.fact == Fact::ProcessCrashed));
    let took = failed.zip(ended).map(|(failed, ended)| seconds(ended - failed));
    results.number("b1_ends_its_process_s_after_the_first_failed_write", took);
    let runs = cluster.view().brokers[0].process == ProcessState::Running;
    results.value("b1_starts_again", &json!(runs));
    Ok(())
}

/// A cluster at a given time. Broker 1 leads the partition, or on request the broker in the same process
/// as the active controller.
fn healthy(setup: &Setup, at: Micros, leader_is_controller: bool) -> Result<Cluster, String> {
    for seed in 1..=40 {
        let mut cluster = Cluster::new(&Setup { seed, ..setup.clone() });
        if !leader_is_controller {
            cluster.place(&json!([1, 2, 3]));
        }
        cluster.run_until(at);
        let controller = cluster.view().active_controller.map(BrokerId);
        if !leader_is_controller || cluster.leader() == controller {
            return Ok(cluster);
        }
    }
    Err("a leader that is the active controller".to_owned())
}

/// Waits until all brokers in a controlled shutdown have stopped.
fn wait_for_end(cluster: &mut Cluster) {
    for _ in 0..100 {
        let ends = |state| state == ProcessState::ShuttingDown;
        if !cluster.view().brokers.iter().any(|broker| ends(broker.process)) {
            return;
        }
        cluster.run_until(cluster.world.now() + SECOND / 10);
    }
}
