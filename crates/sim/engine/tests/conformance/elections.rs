//! The family *all replicas go and come back*. Compares the leader, the ISR and the accepted writes step by step.

use crate::Played;
use crate::cluster::{Cluster, SECOND, brokers, moment, setup_of};
use partitura_engine::apps::workload::ListedEvent;
use partitura_engine::base::{BrokerId, Micros};
use partitura_engine::client::producer::ProducerConfig;
use partitura_engine::observe::PartitionView;
use partitura_engine::setup::Setup;
use partitura_engine::trace::{Event, Fact, LedgerColumn};
use partitura_engine::wire::Acks;
use serde_json::Value;
use std::collections::BTreeSet;

/// Before each check of the state, one record with `acks=1` and one with `acks=all` are sent.
/// They fail after `PATIENCE`.
const BEFORE_CHECK: Micros = 3_500_000;
const PATIENCE: Micros = 4 * SECOND;
/// The time at which the two records for the healthy cluster are sent.
const HEALTHY_AT: Micros = 8 * SECOND;

/// Seconds until a killed broker is fenced. Its session lasts 9 s from its last heartbeat, and heartbeats are sent
/// every 2 s. The real controller checks sessions only eight times per session timeout.
const AFTER_KILL: (f64, f64) = (7.0, 10.5);
const AFTER_STOP: (f64, f64) = (0.0, 1.0);

pub(crate) fn play(recording: &Value) -> Played {
    let played = play_with(recording, None);
    let Played::Differs(first) = played else { return played };
    // The controller elects preferred leaders every 300 s. The recording does not contain the time of that election,
    // which may fall into any of the steps.
    let steps = recording["steps"].as_array().map_or(0, Vec::len);
    let others = (0..steps).map(|step| play_with(recording, Some(step)));
    others
        .into_iter()
        .find(|played| *played == Played::Equal)
        .unwrap_or(Played::Differs(first))
}

/// Plays the recording. If `rebalances_in` is a step, preferred leaders are elected shortly before the end of that step.
fn play_with(recording: &Value, rebalances_in: Option<usize>) -> Played {
    let names = names(recording);
    let Some(steps) = recording["steps"].as_array().filter(|steps| steps.len() < names.len()) else {
        return Played::Needs("another form of steps".to_owned());
    };
    let setup = match setup(recording, steps, &names) {
        Ok(setup) => setup,
        Err(what) => return Played::Needs(what),
    };
    let mut cluster = Cluster::new(&setup);
    cluster.place(&recording["settings"]["replicas"]);
    let mut differences = Vec::new();
    for (index, step) in steps.iter().enumerate() {
        let (Some(at), Some(check_at), Some(action)) =
            (moment(&step["at"]), moment(&step["check_at"]), step["do"].as_str())
        else {
            return Played::Needs("another form of steps".to_owned());
        };
        cluster.run_until(at);
        if let Err(what) = cluster.act(action) {
            return Played::Needs(what);
        }
        if rebalances_in == Some(index) {
            cluster.run_until(check_at - 5 * SECOND);
            cluster.act("elect:preferred").expect("that is an action");
        }
        cluster.run_until(check_at);
        let mut differs = |what: String| differences.push(format!("{action} at {}: {what}", step["at"]));
        compare_state(&step["then"], &cluster.partition(), &mut differs);
        if let Some(range) = expected_delay(step, action) {
            let seconds = cluster.first(at + 1, changes).map(|then| (then - at) as f64 / 1e6);
            if !seconds.is_some_and(|seconds| (range.0..=range.1).contains(&seconds)) {
                differs(format!("the first change comes after {seconds:?} s, not {range:?}"));
            }
        }
    }
    cluster.run_until(cluster.world.now() + 5 * SECOND);
    compare_records(recording, &cluster, steps, &names, &mut differences);
    Played::from_differences(differences)
}

/// The names of the records of each step: `healthy` first, then the parts of the recording's id.
fn names(recording: &Value) -> Vec<String> {
    let id = recording["id"].as_str().unwrap_or_default();
    let steps = id.split('-').skip(1).map(|step| format!("after-{step}"));
    std::iter::once("healthy".to_owned()).chain(steps).collect()
}

fn setup(recording: &Value, steps: &[Value], names: &[String]) -> Result<Setup, String> {
    let mut setup = setup_of(recording)?;
    // The recording determines when preferred leaders are elected, not the setting; see `play`.
    setup.controller.auto_leader_rebalance = false;
    setup.topics[0].producers = 2;
    setup.topics[0].workload.keys.clear();
    let producer = ProducerConfig {
        linger_us: 0,
        enable_idempotence: false,
        delivery_timeout_us: Some(PATIENCE),
        request_timeout_us: PATIENCE - SECOND,
        max_block_us: PATIENCE,
        metadata_max_age_us: SECOND,
        ..setup.topics[0].producer.clone()
    };
    let with = |acks| ProducerConfig {
        acks,
        ..producer.clone()
    };
    // Each producer sends the records of every second subject. The first subject id belongs to the group's name.
    setup.topics[0].own_producers = vec![(2, with(Acks::Leader)), (1, with(Acks::All))];
    // An id may name a condition before its steps, such as a disabled feature. The condition applies from the start.
    let before_steps = std::iter::repeat_n(HEALTHY_AT, names.len() - steps.len());
    let times = before_steps.chain(
        steps
            .iter()
            .filter_map(|step| moment(&step["check_at"])?.checked_sub(BEFORE_CHECK)),
    );
    for (name, at_us) in names.iter().zip(times) {
        for acks in ["1", "all"] {
            setup.topics[0].workload.listed.push(ListedEvent {
                at_us,
                key: format!("{name}/{acks}"),
                value: acks.to_owned(),
                timestamp_ms: None,
            });
        }
    }
    Ok(setup)
}

fn compare_state(then: &Value, partition: &PartitionView, differs: &mut impl FnMut(String)) {
    let ids = |brokers: &[BrokerId]| {
        let mut ids: Vec<u8> = brokers.iter().map(|broker| broker.0).collect();
        ids.sort_unstable();
        ids
    };
    let leader: Vec<u8> = partition.leader.iter().map(|broker| broker.0).collect();
    let expected_leader = then["leader"]
        .as_u64()
        .into_iter()
        .filter_map(|id| u8::try_from(id).ok());
    let last_known: Vec<u8> = partition.last_known_leader.iter().map(|broker| broker.0).collect();
    for (what, played, expected) in [
        ("leader", leader, expected_leader.collect()),
        ("ISR", ids(&partition.isr), brokers(&then["isr"])),
        ("ELR", ids(&partition.elr), brokers(&then["elr"])),
        ("last known leader", last_known, brokers(&then["last_known_elr"])),
    ] {
        let mut expected = expected;
        expected.sort_unstable();
        if played != expected {
            differs(format!("{what} is {played:?}, not {expected:?}"));
        }
    }
}

/// The expected delay in seconds, if the recording has a time and the rule behind it is known.
fn expected_delay(step: &Value, action: &str) -> Option<(f64, f64)> {
    step.get("first_change_after_s")?;
    match action.split(':').next() {
        Some("crash" | "lose-disk") => Some(AFTER_KILL),
        Some("stop") => Some(AFTER_STOP),
        _ => None,
    }
}

/// Returns whether the controller has changed partition 0.
fn changes(event: &Event) -> bool {
    match event.fact {
        Fact::IsrChanged { partition, .. }
        | Fact::LeaderElected { partition, .. }
        | Fact::LeaderLost { partition, .. } => partition.index == 0,
        _ => false,
    }
}

/// Compares the acknowledged records, and the ones of them that were lost.
fn compare_records(
    recording: &Value,
    cluster: &Cluster,
    steps: &[Value],
    names: &[String],
    differences: &mut Vec<String>,
) {
    let in_column = |column| -> BTreeSet<String> {
        let lines = cluster.world.first().ledger_lines(column, usize::MAX);
        let texts = cluster.world.dictionary();
        lines
            .iter()
            .map(|line| texts.key_text(line.subject).to_string())
            .collect()
    };
    let acknowledged = in_column(LedgerColumn::Acknowledged);
    for (step, name) in steps.iter().zip(&names[names.len() - steps.len()..]) {
        for acks in ["all", "1"] {
            let expected = step["writes_accepted"][format!("acks={acks}")].as_bool();
            let played = acknowledged.contains(&format!("{name}/{acks}"));
            if expected.is_some_and(|expected| expected != played) {
                differences.push(format!("{name}: acks={acks} is accepted: {played}"));
            }
        }
    }
    let listed = |field: &str| -> Option<BTreeSet<String>> {
        let list = recording.get(field)?.as_array()?;
        Some(list.iter().filter_map(Value::as_str).map(str::to_owned).collect())
    };
    // Ignores writes to the healthy cluster that only the simulation has acknowledged. One recording lost such a write
    // because its client was still starting.
    let is_first = |record: &&String| record.starts_with("healthy/");
    for (field, played) in [
        ("acknowledged_writes", acknowledged),
        ("acknowledged_but_gone_at_the_end", in_column(LedgerColumn::Lost)),
    ] {
        if let Some(expected) = listed(field).filter(|expected| *expected != played) {
            let missing: Vec<&String> = expected.difference(&played).collect();
            let more: Vec<&String> = played
                .difference(&expected)
                .filter(|record| !is_first(record))
                .collect();
            if !missing.is_empty() || !more.is_empty() {
                differences.push(format!("{field}: missing {missing:?}, too many {more:?}"));
            }
        }
    }
}
