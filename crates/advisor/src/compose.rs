//! Writes a compose file that reproduces the cluster of a topic: the brokers with their ids and settings, one
//! controller, and the topic.

use crate::cluster::{NodeNumber, Notation, Syntax};
use crate::failure::zones;
use crate::report::Report;
use crate::state::TopicState;
use partitura_engine::setup::Setting;
use partitura_format::joined;

pub(crate) const IMAGE: &str = "apache/kafka:4.4.0";

/// Returns the compose file for `topic`. If its partitions have different replica counts, all get the smallest, because
/// Kafka cannot create a topic with unequal counts.
pub fn compose_file(report: &Report, topic: &TopicState) -> String {
    let brokers = &report.state.brokers;
    let zones = zones(&report.state);
    let controller = brokers.free_ids(1).first().copied().unwrap_or_default();
    let mut shared = vec![
        ("controller.quorum.voters", format!("{controller}@controller:9093")),
        ("controller.listener.names", "CONTROLLER".to_owned()),
        (
            "listener.security.protocol.map",
            "CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT".to_owned(),
        ),
    ];
    let settings = &report.cluster.brokers.settings;
    let offsets = Setting::OFFSETS_TOPIC_REPLICATION_FACTOR;
    shared.extend(settings.iter().map(|(name, kept)| (name, kept.value.clone())));
    shared.extend(
        settings
            .get(offsets)
            .is_none()
            .then(|| (offsets.name, brokers.ids.len().min(3).to_string())),
    );
    let notation = Notation::new(Syntax::Environment, "KAFKA_");
    let service = |name: &str, id: NodeNumber, role: &str, listener: String| {
        let zone = zones.iter().enumerate().find(|(_, zone)| zone.brokers.contains(&id));
        let rack = zone.map(|(index, zone)| zone.name.clone().unwrap_or_else(|| format!("zone-{}", index + 1)));
        let own = [
            ("node.id", id.to_string()),
            (Setting::PROCESS_ROLES.name, role.to_owned()),
            ("listeners", listener),
        ];
        let all = own
            .into_iter()
            .chain(rack.map(|rack| ("broker.rack", rack)))
            .chain(shared.clone());
        let lines = all.map(|(name, value)| format!("      {}: \"{value}\"\n", notation.key(name)));
        format!("  {name}:\n    image: {IMAGE}\n    environment:\n{}", joined(lines, ""))
    };
    let broker = |id: &NodeNumber| {
        service(
            &format!("broker-{id}"),
            *id,
            "broker",
            format!("PLAINTEXT://broker-{id}:9092"),
        )
    };

    let replication_factor = topic.fewest_replicas().max(1);
    let assignment = joined(
        topic
            .partitions
            .iter()
            .map(|partition| joined(partition.replicas.iter().take(replication_factor), ":")),
        ",",
    );
    let minimum = topic
        .min_isr
        .map(|minimum| format!(" --config min.insync.replicas={minimum}"));
    let unclean = if topic.is_unclean {
        " --config unclean.leader.election.enable=true"
    } else {
        ""
    };
    let name = &topic.name;
    let first = brokers.ids[0];
    format!(
        "# {name} with the brokers and the placement of your cluster. Start it with: docker compose \
         up\nservices:\n{}{}  create-topic:\n    image: {IMAGE}\n    restart: on-failure # It needs all brokers.\n    \
         command: /opt/kafka/bin/kafka-topics.sh --bootstrap-server broker-{first}:9092 --create --if-not-exists \
         --topic {name} --replica-assignment {assignment}{}{unclean}\n",
        service(
            "controller",
            controller,
            "controller",
            "CONTROLLER://controller:9093".to_owned()
        ),
        joined(brokers.ids.iter().map(broker), ""),
        minimum.unwrap_or_default(),
    )
}
