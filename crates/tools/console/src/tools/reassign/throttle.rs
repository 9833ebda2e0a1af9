//! The throttle of a reassignment: configs of its topics and its brokers (KIP-73).

use super::plan::ReassignmentPlan;
use super::{moving, plural};
use crate::call::Call;
use crate::hash_order::{names_by_hash, sorted};
use crate::thrown::{JavaException, Outcome};
use partitura_engine::command::{AdminCall, Fields};
use partitura_engine::wire::AdminApi;
use partitura_format::joined;

const RATES: [&str; 2] = [
    "leader.replication.throttled.rate",
    "follower.replication.throttled.rate",
];
const REPLICAS: [&str; 2] = [
    "leader.replication.throttled.replicas",
    "follower.replication.throttled.replicas",
];

pub(super) fn is_set(call: &Call) -> bool {
    call.image()
        .configs
        .all()
        .iter()
        .any(|entry| RATES.contains(&&*entry.name))
}

/// Throttles the moves of the plan, and those that are under way (`calculateProposedMoveMap`).
pub(super) fn set(call: &mut Call, plan: &ReassignmentPlan, rate: i64) -> Outcome {
    // Each partition with its source brokers and its destination brokers.
    let mut moves = Vec::new();
    for partition in sorted([moving(call), plan.partitions()].concat()) {
        let Some((_, state)) = call.state(&partition) else {
            continue;
        };
        let mut sources: Vec<i64> = Vec::new();
        let mut destinations: Vec<i64> = Vec::new();
        for broker in state.replicas.iter() {
            if state.adding.contains(broker) {
                destinations.push(call.id(*broker).into());
            } else {
                sources.push(call.id(*broker).into());
            }
        }
        if let Some((_, replicas)) = plan.0.iter().find(|(planned, _)| *planned == partition) {
            // The plan replaces a move that is under way, so the replicas that are being added become sources.
            sources.extend(destinations);
            destinations = replicas.iter().copied().filter(|id| !sources.contains(id)).collect();
        }
        moves.push((partition, [sources, destinations]));
    }

    // The sources are throttled as leaders, and the destinations as followers. `REPLICAS` has the names of the two
    // topic configs in that order, and each lists `partition:broker` pairs.
    for topic in sorted(moves.iter().map(|(partition, _)| &partition.topic).collect()) {
        let mut fields = Fields::default();
        for (side, name) in REPLICAS.into_iter().enumerate() {
            let of_topic = moves.iter().filter(|(partition, _)| partition.topic == *topic);
            let replicas = of_topic
                .flat_map(|(partition, sides)| sides[side].iter().map(|id| format!("{}:{id}", partition.index)));
            fields.set(name, &sorted(replicas.collect()).join(","));
        }
        alter(call, &format!("topics/{topic}"), fields)?;
    }
    // Each broker that takes part gets the rate, both as a leader and as a follower.
    for id in sorted(moves.iter().flat_map(|(_, sides)| sides.concat()).collect()) {
        let mut fields = Fields::default();
        RATES.into_iter().for_each(|name| fields.set(name, &rate));
        alter(call, &format!("brokers/{id}"), fields)?;
    }
    Ok(())
}

/// Removes the throttle rates of all brokers and the throttled replicas of the plan's topics, unless
/// `--preserve-throttles` is given.
pub(super) fn clear(call: &mut Call, plan: &ReassignmentPlan) -> Outcome {
    if call.options.has("preserve-throttles") {
        return Ok(());
    }
    let running = call.unfenced().into_iter().map(|broker| call.id(broker).into());
    let ids = sorted(
        running
            .chain(plan.0.iter().flat_map(|(_, replicas)| replicas.clone()))
            .collect::<Vec<i64>>(),
    );
    let brokers: Vec<String> = ids.iter().map(i64::to_string).collect();
    let mut topics = sorted(plan.partitions().into_iter().map(|partition| partition.topic).collect());
    // The real tool prints the topics in the order of a Java `HashMap`.
    names_by_hash(&mut topics);
    // An unknown topic is reported only after the throttles are cleared.
    let unknown = topics.iter().find(|topic| call.partitions(topic).is_empty());
    let unknown = unknown.map(|topic| {
        JavaException::api(
            "UnknownTopicOrPartition",
            &format!("The topic '{topic}' does not exist."),
        )
    });
    for (kind, names, configs) in [("broker", brokers, RATES), ("topic", topics, REPLICAS)] {
        call.out(&format!(
            "Clearing {kind}-level throttles on {kind}{} {}",
            plural(names.len()),
            joined(&names, ",")
        ));
        for resource in names.iter().map(|name| format!("{kind}s/{name}")) {
            // A name without a value deletes that config.
            let mut fields = Fields::default();
            configs
                .iter()
                .filter(|name| call.image().configs.get(&resource, name).is_some())
                .for_each(|name| fields.add(name));
            if !fields.0.is_empty() {
                alter(call, &resource, fields)?;
            }
        }
    }
    match unknown {
        Some(thrown) => Err(thrown.in_future().into()),
        None => Ok(()),
    }
}

fn alter(call: &mut Call, resource: &str, changes: Fields) -> Outcome {
    let (_, api, name) = AdminApi::for_configs(resource);
    call.need_permission(api, name)?;
    call.admin(AdminCall::AlterConfigs, resource, changes)
}
