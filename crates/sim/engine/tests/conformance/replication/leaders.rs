//! What a leader does with a changed minimum, and when the preferred leader comes back.

use super::{seconds, steps};
use crate::cluster::{Cluster, SECOND};
use crate::measured::Results;
use partitura_engine::base::{ErrorCode, Micros};
use partitura_engine::setup::Setup;
use partitura_engine::sim::Command;
use partitura_engine::trace::{Event, Fact};
use partitura_engine::wire::QuorumRole;
use serde_json::{Value, json};

/// Changes of `min.insync.replicas`, while a producer writes with acks=all all the time.
pub(super) fn minimum_changes(recording: &Value, setup: &Setup, results: &mut Results) -> Result<(), String> {
    let mut setup = setup.clone();
    // Each write shows the state of its moment, and waits for no backoff.
    (
        setup.topics[0].producer.retries,
        setup.topics[0].producer.enable_idempotence,
    ) = (0, false);
    let mut cluster = Cluster::new(&setup);
    cluster.place(&recording["settings"]["replicas"]);
    let mut changes: Vec<Micros> = Vec::new();
    for (at, what) in steps(recording) {
        let is_change = what.starts_with("min.insync.replicas:");
        if is_change && changes.is_empty() {
            // No write is under way at the change. It would wait for its timeout, and hold up its connection.
            for (at, rate) in [(at - SECOND, 200), (at - SECOND / 10, 0), (at + SECOND / 100, 200)] {
                cluster.world.schedule(at, Command::Rate(rate));
            }
        }
        cluster.run_until(at);
        if is_change && changes.len() == 1 {
            let eligible: Vec<u8> = cluster.partition().elr.iter().map(|broker| broker.0).collect();
            results.value("elr_after_the_first_change", &json!(eligible));
        }
        cluster.act(what)?;
        changes.extend(is_change.then_some(at));
    }
    cluster.run_until(cluster.world.now() + 2 * SECOND);
    let ms_after = |index: usize, is_it: fn(&Event) -> bool| {
        let from = *changes.get(index)?;
        cluster.first(from, is_it).map(|at| seconds(at - from) * 1e3)
    };
    let refused = ms_after(
        0,
        |event| matches!(event.fact, Fact::AppendRefused { error, .. } if error == ErrorCode::NotEnoughReplicas),
    );
    results.number("refused_ms_after_the_first_change", refused);
    let accepted = ms_after(1, |event| matches!(event.fact, Fact::BatchAcknowledged { .. }));
    results.number("accepted_ms_after_the_second", accepted);
    Ok(())
}

/// The recorded controller had been active for several intervals. So only the moment within an interval is compared.
pub(super) fn preferred_leader(recording: &Value, setup: &Setup, results: &mut Results) -> Result<(), String> {
    const NAME: &str = "checks_s_after_the_controller_became_active";
    const TOLERANCE_S: f64 = 0.5;
    let interval = recording["settings"]["leader.imbalance.check.interval.seconds"].as_u64();
    let interval_us = interval.unwrap_or(300) * SECOND;
    let mut cluster = Cluster::new(setup);
    cluster.run_until(5 * SECOND);
    let preferred = cluster.leader().ok_or("a leader")?;
    for (at, what) in steps(recording) {
        cluster.run_until(at);
        let (verb, _) = what.split_once(':').ok_or_else(|| format!("\"{what}\""))?;
        cluster.act(&format!("{verb}:{preferred}"))?;
    }
    let back = cluster.world.now();
    cluster.run_until(back + interval_us);
    let active = cluster.first(
        0,
        |event| matches!(event.fact, Fact::QuorumChanged { role, .. } if role == QuorumRole::Leader),
    );
    let elected = cluster.first(back, |event| {
        matches!(event.fact, Fact::LeaderElected { partition, leader, .. }
            if leader == preferred && cluster.world.is_listed(partition.topic))
    });
    let is_on_time = elected.zip(active).is_some_and(|(elected, active)| {
        let off = |seen: f64| (seen - seconds(elected - active) + TOLERANCE_S).rem_euclid(seconds(interval_us));
        results
            .seen(NAME)
            .into_iter()
            .all(|seen| off(seen) <= 2.0 * TOLERANCE_S)
    });
    results.judged(NAME, is_on_time);
    Ok(())
}
