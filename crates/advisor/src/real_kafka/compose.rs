//! `compose.yaml`: the brokers and controllers in KRaft mode, and a service that creates the topics.

use super::lines::Lines;
use super::values::Values;
use super::{DesignFile, FIRST_PORT, bootstrap_servers, topics};
use crate::cluster::{Notation, Syntax};
use crate::compose::IMAGE;
use crate::words::joined;
use partitura_engine::base::BrokerId;
use partitura_engine::setup::Setup;

/// The ports in the containers: for other containers, and for the quorum.
const INTERNAL_PORT: u16 = 19092;
const CONTROLLER_PORT: u16 = 19093;

/// The settings of brokers and controllers. The simulator has Kafka's default for each.
const OF_SERVERS: &[&str] = &[
    "message.max.bytes",
    "num.partitions",
    "default.replication.factor",
    "auto.create.topics.enable",
    "replica.fetch.wait.max.ms",
    "replica.fetch.min.bytes",
    "replica.fetch.max.bytes",
    "replica.fetch.response.max.bytes",
    "replica.fetch.backoff.ms",
    "replica.lag.time.max.ms",
    "replica.socket.timeout.ms",
    "broker.heartbeat.interval.ms",
    "broker.session.timeout.ms",
    "controlled.shutdown.enable",
    "quota.window.num",
    "quota.window.size.seconds",
    "log.retention.check.interval.ms",
    "log.initial.task.delay.ms",
    "log.flush.interval.messages",
    "log.flush.interval.ms",
    "log.flush.scheduler.interval.ms",
    "log.cleaner.backoff.ms",
    "controller.quorum.election.timeout.ms",
    "controller.quorum.fetch.timeout.ms",
    "auto.leader.rebalance.enable",
    "leader.imbalance.check.interval.seconds",
    "unclean.leader.election.interval.ms",
    "group.initial.rebalance.delay.ms",
    "group.min.session.timeout.ms",
    "group.max.session.timeout.ms",
    "group.max.size",
    "group.consumer.assignment.interval.ms",
    "group.share.delivery.count.limit",
    "offsets.topic.num.partitions",
    "offsets.topic.segment.bytes",
    "offsets.retention.minutes",
    "offsets.retention.check.interval.ms",
    "transaction.max.timeout.ms",
    "transaction.abort.timed.out.transaction.cleanup.interval.ms",
    "transactional.id.expiration.ms",
    "transaction.remove.expired.transaction.cleanup.interval.ms",
    "transaction.state.log.num.partitions",
];

/// Settings that a broker accepts only between two others: the parts of the name around `min` or `max`, and the
/// defaults of these two (`GroupCoordinatorConfig`, `ShareGroupConfig`).
const BOUNDED: [(&str, &str, [u64; 2]); 3] = [
    ("group.consumer", "session.timeout.ms", [45_000, 60_000]),
    ("group.consumer", "heartbeat.interval.ms", [5_000, 15_000]),
    ("group.share", "record.lock.duration.ms", [15_000, 60_000]),
];

type Settings = Vec<(String, String)>;

/// A container of Kafka.
struct Node {
    id: u32,
    broker: Option<BrokerId>,
    is_controller: bool,
}

impl Node {
    fn name(&self) -> String {
        format!(
            "{}-{}",
            if self.broker.is_some() { "broker" } else { "controller" },
            self.id
        )
    }
}

pub(super) fn file(setup: &Setup) -> DesignFile {
    let (nodes, values) = (nodes(setup), Values::of_cluster(setup));
    let mut lines = Lines::new("", "The cluster of this design, for one machine.".to_owned());
    lines.comment(&format!(
        "Put {} beside this file, and run: docker compose up",
        topics::NAME
    ));
    lines.comment(&format!(
        "Clients on the host connect to {}, without TLS or a password.",
        bootstrap_servers(setup)
    ));
    let shared = shared_settings(setup, &nodes, &values);
    for names in [
        topics::OF_SHARE_GROUPS,
        topics::QUOTAS,
        &["brokers", "broker.ids", "racks", "controllers", "process.roles"],
    ] {
        values.skip(names);
    }
    values.list_the_rest(&mut lines);
    lines.line("\nx-shared: &shared");
    environment(&mut lines, "  ", &shared);
    lines.line("\nservices:");
    nodes.iter().for_each(|node| service(&mut lines, setup, node));
    topics_service(&mut lines, &nodes);
    lines.into_file("compose.yaml".to_owned())
}

/// The brokers, and then the controllers with a process of their own. These get ids that no broker has.
fn nodes(setup: &Setup) -> Vec<Node> {
    let combined = if setup.combined {
        setup.controllers.min(setup.brokers)
    } else {
        0
    };
    let broker = |number: u8| Node {
        id: setup.broker_ids.of(BrokerId(number)),
        broker: Some(BrokerId(number)),
        is_controller: number <= combined,
    };
    let mut nodes: Vec<Node> = (1..=setup.brokers).map(broker).collect();
    let free = (101..).filter(|id| nodes.iter().all(|node| node.id != *id));
    let ids: Vec<u32> = free.take((setup.controllers - combined).into()).collect();
    nodes.extend(ids.into_iter().map(|id| Node {
        id,
        broker: None,
        is_controller: true,
    }));
    nodes
}

fn shared_settings(setup: &Setup, nodes: &[Node], values: &Values) -> Settings {
    let controllers = nodes.iter().filter(|node| node.is_controller);
    let voters = controllers.map(|node| format!("{}@{}:{CONTROLLER_PORT}", node.id, node.name()));
    let mut all = vec![
        ("controller.quorum.voters", joined(voters, ",")),
        ("controller.listener.names", "CONTROLLER".to_owned()),
        (
            "listener.security.protocol.map",
            "CONTROLLER:PLAINTEXT,INTERNAL:PLAINTEXT,HOST:PLAINTEXT".to_owned(),
        ),
        ("inter.broker.listener.name", "INTERNAL".to_owned()),
    ];
    // Kafka cannot create its own topics with more copies than brokers.
    let number = |name| values.get(name).parse().unwrap_or(u8::MAX).min(setup.brokers);
    let log_copies = number("transaction.state.log.replication.factor");
    let internal = [
        (
            "offsets.topic.replication.factor",
            number("offsets.topic.replication.factor"),
        ),
        ("transaction.state.log.replication.factor", log_copies),
        (
            "transaction.state.log.min.isr",
            number("transaction.state.log.min.isr").min(log_copies),
        ),
        ("share.coordinator.state.topic.replication.factor", setup.brokers.min(3)),
        ("share.coordinator.state.topic.min.isr", setup.brokers.min(2)),
    ];
    all.extend(internal.map(|(name, count)| (name, count.to_string())));
    all.extend(
        [topics::OF_REPLICATION, OF_SERVERS]
            .iter()
            .flat_map(|names| values.all_changed(names)),
    );
    let selector = values.changed("replica.selector.class");
    all.extend(selector.map(|class| {
        (
            "replica.selector.class",
            format!("org.apache.kafka.common.replica.{class}"),
        )
    }));
    let mut all: Settings = all.into_iter().map(|(name, value)| (name.to_owned(), value)).collect();
    for (start, end, [least, most]) in BOUNDED {
        let Some(value) = values.changed(&format!("{start}.{end}")) else {
            continue;
        };
        let bound = match value.parse::<u64>() {
            Ok(millis) if millis < least => Some("min"),
            Ok(millis) if millis > most => Some("max"),
            _ => None,
        };
        all.extend(bound.map(|bound| (format!("{start}.{bound}.{end}"), value.clone())));
        all.push((format!("{start}.{end}"), value));
    }
    all
}

fn environment(lines: &mut Lines, indent: &str, settings: &[(impl AsRef<str>, String)]) {
    let notation = Notation::new(Syntax::Environment, "KAFKA_");
    for (name, value) in settings {
        lines.line(format_args!("{indent}{}: \"{value}\"", notation.key(name.as_ref())));
    }
}

fn service(lines: &mut Lines, setup: &Setup, node: &Node) {
    let name = node.name();
    lines.line(format_args!("  {name}:\n    image: {IMAGE}"));
    let (mut roles, mut listeners, mut own) = (Vec::new(), Vec::new(), Vec::new());
    if let Some(broker) = node.broker {
        let port = FIRST_PORT + u16::from(broker.0) - 1;
        lines.line(format_args!(
            "    ports: [\"127.0.0.1:{port}:{port}\"]\n    healthcheck:"
        ));
        lines.line(format_args!(
            "      test: [CMD, bash, -c, \"</dev/tcp/localhost/{INTERNAL_PORT}\"]"
        ));
        lines.line("      interval: 2s\n      retries: 90");
        roles.push("broker");
        listeners.push(format!("INTERNAL://:{INTERNAL_PORT},HOST://:{port}"));
        own.push((
            "advertised.listeners",
            format!("INTERNAL://{name}:{INTERNAL_PORT},HOST://localhost:{port}"),
        ));
        // A broker that was added during the run is in the next rack.
        let racks = setup.rack_names();
        let rack = setup
            .rack_of(broker)
            .or_else(|| Some(racks[usize::from(broker.0 - 1).checked_rem(racks.len())?]));
        own.extend(rack.map(|rack| ("broker.rack", rack.to_owned())));
    }
    if node.is_controller {
        roles.push("controller");
        listeners.push(format!("CONTROLLER://{name}:{CONTROLLER_PORT}"));
    }
    let first = [
        ("node.id", node.id.to_string()),
        ("process.roles", roles.join(",")),
        ("listeners", listeners.join(",")),
    ];
    lines.line("    environment:\n      <<: *shared");
    environment(lines, "      ", &first);
    environment(lines, "      ", &own);
    lines.line("");
}

/// It waits for all brokers, because a new topic gets only those that are there.
fn topics_service(lines: &mut Lines, nodes: &[Node]) {
    let script = topics::NAME;
    lines.line(format_args!(
        "  create-topics:\n    image: {IMAGE}\n    restart: on-failure\n    depends_on:"
    ));
    for node in nodes.iter().filter(|node| node.broker.is_some()) {
        lines.line(format_args!("      {}: {{ condition: service_healthy }}", node.name()));
    }
    lines.line(format_args!(
        "    volumes: [\"./{script}:/{script}:ro\"]\n    command: [sh, /{script}]\n    environment:"
    ));
    let first = nodes.first().map(Node::name).unwrap_or_default();
    lines.line(format_args!(
        "      BOOTSTRAP: {first}:{INTERNAL_PORT}\n      KAFKA_BIN: /opt/kafka/bin"
    ));
}
