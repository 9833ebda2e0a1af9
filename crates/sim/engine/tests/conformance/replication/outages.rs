//! Failures of all brokers at once.

use super::{steps, when};
use crate::cluster::{Cluster, SECOND, brokers};
use crate::measured::Results;
use partitura_engine::apps::workload::ListedEvent;
use partitura_engine::base::BrokerId;
use partitura_engine::setup::Setup;
use serde_json::{Value, json};

/// The simulated broker for each of the recorded brokers 1, 2 and 3.
type Roles = [u8; 3];

/// Sessions that end together are fenced in the order of a hash of the broker's epoch
/// (`BrokerHeartbeatTracker.maybeRemoveExpired`), and the last one is the last known leader. The recording does not
/// have the epochs, and the simulation goes by id. So the brokers may have any of these roles.
const ALL_ROLES: [Roles; 6] = [[1, 2, 3], [1, 3, 2], [2, 1, 3], [2, 3, 1], [3, 1, 2], [3, 2, 1]];

pub(super) fn power_cut(recording: &Value, setup: &Setup, results: &mut Results) -> Result<(), String> {
    let mut setup = setup.clone();
    let event = ListedEvent {
        at_us: when(recording, "100 records")? + 2 * SECOND,
        key: "key-1".to_owned(),
        value: "x".to_owned(),
        timestamp_ms: None,
    };
    setup.topics[0].workload.listed = vec![event; 100];
    for roles in ALL_ROLES {
        let found = play(recording, &setup, roles)?;
        let is_as_seen = results.is_one_run(&found);
        if is_as_seen || Some(&roles) == ALL_ROLES.last() {
            found.iter().for_each(|(name, _)| results.judged(name, is_as_seen));
            break;
        }
    }
    Ok(())
}

/// Returns the state of the partition before the last step and in the end, with the ids of the recording.
fn play(recording: &Value, setup: &Setup, roles: Roles) -> Result<[(&'static str, Value); 6], String> {
    let simulated = |id: u8| roles.get(usize::from(id).wrapping_sub(1)).copied().unwrap_or(id);
    let recorded = |broker: &BrokerId| (1..=3).find(|id| simulated(*id) == broker.0).unwrap_or(broker.0);
    let mut cluster = Cluster::new(setup);
    cluster.place(
        &brokers(&recording["settings"]["replicas"])
            .into_iter()
            .map(simulated)
            .collect(),
    );
    let mut before = cluster.partition();
    for (at, what) in steps(recording) {
        cluster.run_until(at);
        before = cluster.partition();
        for (verb, list) in what.split(", ").filter_map(|part| part.split_once(":b")) {
            for id in list.split(",b") {
                let id = id.parse().map_err(|_| format!("\"{what}\""))?;
                cluster.act(&format!("{verb}:b{}", simulated(id)))?;
            }
        }
    }
    cluster.run_until(120 * SECOND);
    let replicas = cluster.view().replicas;
    let leader = replicas.iter().find(|replica| replica.is_leader);
    Ok([
        (
            "leader_while_two_of_three_are_there",
            json!(before.leader.as_ref().map(recorded)),
        ),
        ("elr_then", before.elr.iter().map(recorded).collect()),
        (
            "last_known_elr_then",
            before.last_known_leader.iter().map(recorded).collect(),
        ),
        ("leader_in_the_end", json!(cluster.leader().as_ref().map(recorded))),
        ("records_left", json!(leader.map(|leader| leader.log_end))),
        ("has_a_leader_again", json!(leader.is_some())),
    ])
}
