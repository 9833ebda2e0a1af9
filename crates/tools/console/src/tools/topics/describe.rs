//! `kafka-topics --describe`.

use super::{FILTERS, chosen};
use crate::call::Call;
use crate::hash_order::topics_by_hash;
use crate::thrown::{JavaException, Outcome};
use crate::tools::configs::topic_configs;
use crate::tools::uuid;
use partitura_engine::setup::Setting;
use partitura_engine::wire::{AdminApi, PartitionState};
use partitura_format::joined;

/// Prints a summary line for each chosen topic, and a line for each of its partitions that passes the filters.
pub(super) fn describe(call: &Call) -> Outcome {
    let must_exist = true;
    let mut topics = match call.options.value("topic-id")? {
        Some(id) => match call.topics().into_iter().find(|topic| uuid(topic) == id) {
            None if !call.options.has("if-exists") => {
                return Err(JavaException::illegal(&format!("TopicId '{id}' does not exist as expected")).into());
            }
            found => found.into_iter().collect(),
        },
        None => chosen(call, must_exist)?,
    };
    // Kafka's tool prints the topics in the order of a Java `HashMap`.
    topics_by_hash(&mut topics);

    let filters = call.options.among(FILTERS);
    let only_overrides = call.options.has("topics-with-overrides");
    // The first leader that is down although the metadata does not say so yet. It gets a note at the end.
    let mut dead_leader = None;
    for topic in &topics {
        call.authorize(AdminApi::DescribeTopicConfigs, topic)?;
        let configs = topic_configs(call, topic);
        let partitions = call.partitions(topic);
        let min_isr = configs
            .iter()
            .find(|config| config.name == Setting::MIN_INSYNC_REPLICAS.name);
        let min_isr = min_isr.and_then(|config| config.value.parse().ok()).unwrap_or(1);
        let overrides = configs.iter().filter(|config| !config.is_default());
        let overrides = joined(overrides.map(|config| format!("{}={}", config.name, config.value)), ",");
        let states = partitions
            .iter()
            .filter_map(|partition| call.state(partition).map(|(_, state)| (partition.index, state)));
        // A filter prints only partitions, and `--topics-with-overrides` only the summaries of topics that have some.
        let prints_summary = filters.is_empty() && (!only_overrides || !overrides.is_empty());
        if prints_summary {
            let id = uuid(topic);
            let count = partitions.len();
            let factor = states.clone().next().map_or(0, |(_, first)| replication_factor(first));
            call.out(&format!(
                "Topic: {topic}\tTopicId: {id}\tPartitionCount: {count}\tReplicationFactor: {factor}\tConfigs: {overrides}"
            ));
        }
        if only_overrides {
            continue;
        }

        for (index, state) in states {
            // Clients are not told about a fenced broker, so it does not show as the leader.
            let leader = state.leader.filter(|leader| call.unfenced().contains(leader));
            dead_leader = dead_leader.or(leader.filter(|leader| !call.world().is_alive((*leader).into())));
            let passes = |filter: &&str| match *filter {
                "under-replicated-partitions" => state.isr.len() < replication_factor(state),
                "under-min-isr-partitions" => leader.is_none() || state.isr.len() < min_isr,
                "at-min-isr-partitions" => state.isr.len() == min_isr,
                // `--unavailable-partitions`
                _ => leader.is_none(),
            };
            if filters.is_empty() || filters.iter().any(passes) {
                let leader = leader.map_or("none".to_owned(), |leader| call.ids(&[leader]));
                call.out(&format!(
                    "\tTopic: {topic}\tPartition: {index}\tLeader: {leader}\t{}",
                    replicas(call, state)
                ));
            }
        }
    }

    if let Some(broker) = dead_leader.map(|broker| call.id(broker)) {
        let why = match call.world().active_controller() {
            Some(_) => "The controller has not noticed yet.",
            None => "No controller is active, so this is the last known state.",
        };
        call.note(&format!("Broker {broker} is down, but still counts as a leader. {why}"));
    }
    Ok(())
}

/// Returns the replication factor, without the replicas that a reassignment is still adding.
fn replication_factor(state: &PartitionState) -> usize {
    state.replicas.len().saturating_sub(state.adding.len())
}

/// Formats the broker lists of a partition's line: replicas, ISR, any reassignment, and eligible leader replicas.
fn replicas(call: &Call, state: &PartitionState) -> String {
    let mut lists = vec![("Replicas", &*state.replicas), ("Isr", &state.isr)];
    if state.is_reassigning() {
        lists.extend([
            ("Adding Replicas", &*state.adding),
            ("Removing Replicas", &state.removing),
        ]);
    }
    lists.extend([
        ("Elr", &*state.elr),
        ("LastKnownElr", state.last_known_leader.as_slice()),
    ]);
    joined(
        lists
            .iter()
            .map(|(name, brokers)| format!("{name}: {}", call.ids(brokers))),
        "\t",
    )
}
