//! Finds problems in a cluster's configuration before it runs: topics that Kafka cannot create or write to.

use super::Health;
use crate::client_check::number_or_default;
use crate::cluster::Cluster;
use crate::phrases::{and_list, count, replica_count};
use crate::state::{ClusterState, OFFSETS_TOPIC, TopicOrigin, TopicState};
use partitura_engine::setup::Setting;
use partitura_format::for_count;

/// A topic that the brokers create for themselves.
struct InternalTopic {
    name: &'static str,
    replication_factor: &'static Setting,
    minimum: &'static Setting,
    /// The feature that needs the topic, as a noun for a message.
    users: &'static str,
    /// Whether every cluster needs the topic.
    is_essential: bool,
}

const INTERNAL_TOPICS: [InternalTopic; 2] = [
    InternalTopic {
        name: OFFSETS_TOPIC,
        replication_factor: Setting::OFFSETS_TOPIC_REPLICATION_FACTOR,
        minimum: Setting::MIN_INSYNC_REPLICAS,
        users: "consumer group",
        is_essential: true,
    },
    InternalTopic {
        name: "__transaction_state",
        replication_factor: Setting::TRANSACTION_STATE_LOG_REPLICATION_FACTOR,
        minimum: Setting::TRANSACTION_STATE_LOG_MIN_ISR,
        users: "transaction",
        is_essential: false,
    },
];

pub(super) fn findings(cluster: &Cluster, state: &ClusterState) -> Vec<(Health, String)> {
    let mut findings = Vec::new();
    // A describe shows only the brokers that have replicas, so there may be more.
    let brokers = state.brokers.count.map(u64::from);
    let is_exact = cluster.brokers.count.is_some();
    let there_are = |brokers: u64| match is_exact {
        true => format!(
            "there {} only {}",
            for_count(brokers as usize, "is", "are"),
            count(brokers as usize, "broker")
        ),
        false => format!("the paste shows only {}", count(brokers as usize, "broker")),
    };
    for topic in state
        .topics
        .iter()
        .filter(|topic| topic.origin != TopicOrigin::Described)
    {
        if let (Some(wanted), Some(brokers)) = (topic.replication_factor, brokers)
            && u64::from(wanted) > brokers
        {
            let (health, cannot) = if is_exact {
                (Health::Broken, "cannot")
            } else {
                (Health::Note, "may refuse to")
            };
            let text = format!(
                "Kafka {cannot} create {}: it has {wanted} replicas, and {}.",
                topic.name,
                there_are(brokers)
            );
            findings.push((health, text));
        }
    }
    findings.extend(
        state
            .topics
            .iter()
            .filter_map(|topic| Some((Health::Note, difference(cluster, topic)?))),
    );
    let settings = &cluster.brokers.settings;
    for internal in INTERNAL_TOPICS
        .iter()
        .filter(|internal| state.topic(internal.name).is_none())
    {
        let InternalTopic { name, users, .. } = internal;
        let wanted = number_or_default(settings, internal.replication_factor);
        let minimum = number_or_default(settings, internal.minimum);
        let is_set = settings.get(internal.replication_factor).is_some();
        if let Some(brokers) = brokers.filter(|brokers| cluster.brokers.is_declared && wanted > *brokers) {
            let harm = format!(
                "and {}. Kafka then cannot create {name}, and no {users} works.",
                there_are(brokers)
            );
            let health = if is_set && internal.is_essential {
                Health::Broken
            } else {
                Health::Note
            };
            findings.push(match is_set {
                true => (health, format!("{} is {wanted}, {harm}", internal.replication_factor)),
                false => (
                    health,
                    format!(
                        "{} is not set. Unless an image sets it, it is {wanted}, {harm}",
                        internal.replication_factor
                    ),
                ),
            });
        } else if is_set && minimum >= wanted && minimum > 1 {
            let older = if minimum > wanted {
                " Before Kafka 3.7, none works at all."
            } else {
                ""
            };
            let text = format!(
                "{name} gets {}, and {} is {minimum}. So each restart of a broker stops some of the {users}s.{older}",
                replica_count(wanted as usize),
                internal.minimum
            );
            findings.push((Health::Note, text));
        }
    }
    findings
}

/// Describes how a topic differs from the file that declares it. `None` if no file declares it, or nothing differs.
fn difference(cluster: &Cluster, topic: &TopicState) -> Option<String> {
    let declared = cluster.topics.get(&topic.name)?.declared.as_ref()?;
    let number = |number: Option<u32>| number.map(|number| number.to_string());
    let setting = |name| declared.settings.value(name).map(str::to_owned);
    let minimum = Setting::MIN_INSYNC_REPLICAS.name;
    let unclean = Setting::UNCLEAN_LEADER_ELECTION_ENABLE.name;
    let both = [
        (
            "partitions",
            number(declared.partition_count),
            number(topic.partition_count),
        ),
        (
            "replicas",
            number(declared.replication_factor),
            number(topic.replication_factor),
        ),
        (minimum, setting(minimum), number(topic.min_isr)),
        (unclean, setting(unclean), Some(topic.is_unclean.to_string())),
    ];
    let describe = |(name, wanted, real): (&str, Option<String>, Option<String>)| {
        let (wanted, real) = wanted.zip(real).filter(|(wanted, real)| wanted != real)?;
        Some(format!("{name} {wanted} instead of {real}"))
    };
    let differences = and_list(both.into_iter().filter_map(describe));
    let name = &topic.name;
    let advice = "The answers follow the cluster. To check the file, paste it alone.";
    (!differences.is_empty()).then(|| format!("A file declares {name} with {differences}. {advice}"))
}
