//! `compose.yaml`: the brokers and controllers in KRaft mode, and a service that creates the topics.

use crate::lines::CommentedFile;
use crate::values::SettingValues;
use crate::{DesignFile, FIRST_PORT, bootstrap_servers, topics};
use partitura_engine::base::BrokerId;
use partitura_engine::setup::{Setting, Setup};
use partitura_format::joined;

/// The port of the listener for other containers. The controller quorum uses `CONTROLLER_PORT`.
const INTERNAL_PORT: u16 = 19092;
const CONTROLLER_PORT: u16 = 19093;
const IMAGE: &str = "apache/kafka:4.4.0";

/// The settings of brokers and controllers. The simulator has Kafka's default for each.
const OF_SERVERS: &[&Setting] = &[
    Setting::MESSAGE_MAX_BYTES,
    Setting::NUM_PARTITIONS,
    Setting::DEFAULT_REPLICATION_FACTOR,
    Setting::AUTO_CREATE_TOPICS_ENABLE,
    Setting::REPLICA_FETCH_WAIT_MAX_MS,
    Setting::REPLICA_FETCH_MIN_BYTES,
    Setting::REPLICA_FETCH_MAX_BYTES,
    Setting::REPLICA_FETCH_RESPONSE_MAX_BYTES,
    Setting::REPLICA_FETCH_BACKOFF_MS,
    Setting::REPLICA_LAG_TIME_MAX_MS,
    Setting::REPLICA_SOCKET_TIMEOUT_MS,
    Setting::BROKER_HEARTBEAT_INTERVAL_MS,
    Setting::BROKER_SESSION_TIMEOUT_MS,
    Setting::CONTROLLED_SHUTDOWN_ENABLE,
    Setting::QUOTA_WINDOW_NUM,
    Setting::QUOTA_WINDOW_SIZE_SECONDS,
    Setting::LOG_RETENTION_CHECK_INTERVAL_MS,
    Setting::LOG_INITIAL_TASK_DELAY_MS,
    Setting::LOG_FLUSH_INTERVAL_MESSAGES,
    Setting::LOG_FLUSH_INTERVAL_MS,
    Setting::LOG_FLUSH_SCHEDULER_INTERVAL_MS,
    Setting::LOG_CLEANER_BACKOFF_MS,
    Setting::CONTROLLER_QUORUM_ELECTION_TIMEOUT_MS,
    Setting::CONTROLLER_QUORUM_FETCH_TIMEOUT_MS,
    Setting::AUTO_LEADER_REBALANCE_ENABLE,
    Setting::LEADER_IMBALANCE_CHECK_INTERVAL_SECONDS,
    Setting::UNCLEAN_LEADER_ELECTION_INTERVAL_MS,
    Setting::GROUP_INITIAL_REBALANCE_DELAY_MS,
    Setting::GROUP_MIN_SESSION_TIMEOUT_MS,
    Setting::GROUP_MAX_SESSION_TIMEOUT_MS,
    Setting::GROUP_MAX_SIZE,
    Setting::GROUP_CONSUMER_ASSIGNMENT_INTERVAL_MS,
    Setting::GROUP_SHARE_DELIVERY_COUNT_LIMIT,
    Setting::OFFSETS_TOPIC_NUM_PARTITIONS,
    Setting::OFFSETS_TOPIC_SEGMENT_BYTES,
    Setting::OFFSETS_RETENTION_MINUTES,
    Setting::OFFSETS_RETENTION_CHECK_INTERVAL_MS,
    Setting::TRANSACTION_MAX_TIMEOUT_MS,
    Setting::TRANSACTION_ABORT_TIMED_OUT_TRANSACTION_CLEANUP_INTERVAL_MS,
    Setting::TRANSACTIONAL_ID_EXPIRATION_MS,
    Setting::TRANSACTION_REMOVE_EXPIRED_TRANSACTION_CLEANUP_INTERVAL_MS,
    Setting::TRANSACTION_STATE_LOG_NUM_PARTITIONS,
];

/// Timeouts and intervals that a broker accepts only within a range, each with its default minimum and maximum in
/// milliseconds (`GroupCoordinatorConfig`, `ShareGroupConfig`). The configs for these bounds have `min` or `max` after
/// the second word of the name.
const BOUNDED: [(&Setting, [u64; 2]); 3] = [
    (Setting::GROUP_CONSUMER_SESSION_TIMEOUT_MS, [45_000, 60_000]),
    (Setting::GROUP_CONSUMER_HEARTBEAT_INTERVAL_MS, [5_000, 15_000]),
    (Setting::GROUP_SHARE_RECORD_LOCK_DURATION_MS, [15_000, 60_000]),
];

type Settings = Vec<(String, String)>;

/// A Kafka container in the compose file: a broker, a controller, or both.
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

/// Generates `compose.yaml`, which runs the brokers and controllers of the design, and creates its topics.
pub(crate) fn file(setup: &Setup) -> DesignFile {
    let nodes = nodes(setup);
    let values = SettingValues::of_cluster(setup);
    let mut lines = CommentedFile::new("", "The cluster of this design, for one machine.".to_owned());
    lines.comment(&format!(
        "Put {} beside this file, and run: docker compose up",
        topics::NAME
    ));
    lines.comment(&format!(
        "Clients on the host connect to {}, without TLS or a password.",
        bootstrap_servers(setup)
    ));

    let shared = shared_settings(setup, &nodes, &values);
    // A comment lists the changed settings that this file does not set. These are left out of it, because the script
    // for the topics or the services below cover them.
    for names in [
        topics::OF_SHARE_GROUPS,
        topics::QUOTAS,
        &[
            Setting::BROKERS,
            Setting::BROKER_IDS,
            Setting::RACKS,
            Setting::CONTROLLERS,
            Setting::PROCESS_ROLES,
        ],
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

/// Returns the brokers, followed by the dedicated controllers, which get the first ids from 101 on that no broker has.
fn nodes(setup: &Setup) -> Vec<Node> {
    let combined_nodes = if setup.combined {
        setup.controllers.min(setup.brokers)
    } else {
        0
    };
    let broker = |number: u8| Node {
        id: setup.broker_ids.of(BrokerId(number)),
        broker: Some(BrokerId(number)),
        is_controller: number <= combined_nodes,
    };
    let mut nodes: Vec<Node> = (1..=setup.brokers).map(broker).collect();
    let free_ids = (101..).filter(|id| nodes.iter().all(|node| node.id != *id));
    let ids: Vec<u32> = free_ids.take((setup.controllers - combined_nodes).into()).collect();
    nodes.extend(ids.into_iter().map(|id| Node {
        id,
        broker: None,
        is_controller: true,
    }));
    nodes
}

/// Returns the configs that all brokers and controllers share: the quorum, the listeners, and the server configs.
fn shared_settings(setup: &Setup, nodes: &[Node], values: &SettingValues) -> Settings {
    let controllers = nodes.iter().filter(|node| node.is_controller);
    let voters = controllers.map(|node| format!("{}@{}:{CONTROLLER_PORT}", node.id, node.name()));
    let listeners = [
        ("controller.quorum.voters", joined(voters, ",")),
        ("controller.listener.names", "CONTROLLER".to_owned()),
        (
            "listener.security.protocol.map",
            "CONTROLLER:PLAINTEXT,INTERNAL:PLAINTEXT,HOST:PLAINTEXT".to_owned(),
        ),
        ("inter.broker.listener.name", "INTERNAL".to_owned()),
    ];
    let mut all: Settings = listeners.map(|(name, value)| (name.to_owned(), value)).into();
    all.extend(server_settings(setup, values));
    all
}

/// Returns the configs that all brokers and controllers of a design share, apart from their addresses.
pub fn server_configs(setup: &Setup) -> Vec<(String, String)> {
    server_settings(setup, &SettingValues::of_cluster(setup))
}

/// Returns the replication of the internal topics, and the server configs that the design has changed.
fn server_settings(setup: &Setup, values: &SettingValues) -> Settings {
    // Kafka cannot create its internal topics with more replicas than brokers.
    let replica_count = |name| values.get(name).parse().unwrap_or(u8::MAX).min(setup.brokers);
    let transaction_log_replicas = replica_count(Setting::TRANSACTION_STATE_LOG_REPLICATION_FACTOR);
    let internal = [
        (
            Setting::OFFSETS_TOPIC_REPLICATION_FACTOR.name,
            replica_count(Setting::OFFSETS_TOPIC_REPLICATION_FACTOR),
        ),
        (
            Setting::TRANSACTION_STATE_LOG_REPLICATION_FACTOR.name,
            transaction_log_replicas,
        ),
        (
            Setting::TRANSACTION_STATE_LOG_MIN_ISR.name,
            replica_count(Setting::TRANSACTION_STATE_LOG_MIN_ISR).min(transaction_log_replicas),
        ),
        // Kafka's defaults for these are 3 and 2.
        ("share.coordinator.state.topic.replication.factor", setup.brokers.min(3)),
        ("share.coordinator.state.topic.min.isr", setup.brokers.min(2)),
    ];

    let mut all = Vec::from(internal.map(|(name, count)| (name, count.to_string())));
    all.extend(
        [topics::OF_REPLICATION, OF_SERVERS]
            .iter()
            .flat_map(|names| values.all_changed(names)),
    );
    let selector = values.changed(Setting::REPLICA_SELECTOR_CLASS);
    all.extend(selector.map(|class| {
        (
            Setting::REPLICA_SELECTOR_CLASS.name,
            format!("org.apache.kafka.common.replica.{class}"),
        )
    }));
    let mut all: Settings = all.into_iter().map(|(name, value)| (name.to_owned(), value)).collect();

    // A broker accepts these settings only within a range. For a value outside the default range, move that bound, too.
    for (setting, [min, max]) in BOUNDED {
        let Some(value) = values.changed(setting) else {
            continue;
        };
        let bound = match value.parse::<u64>() {
            Ok(millis) if millis < min => Some("min"),
            Ok(millis) if millis > max => Some("max"),
            _ => None,
        };
        if let Some(bound) = bound {
            // `group.consumer.session.timeout.ms` is bounded by `group.consumer.min.session.timeout.ms`.
            let mut words: Vec<&str> = setting.name.split('.').collect();
            words.insert(2, bound);
            all.push((words.join("."), value.clone()));
        }
        all.push((setting.to_string(), value));
    }
    all
}

/// Writes broker configs as the environment variables of the image, such as `KAFKA_NODE_ID` for `node.id`.
fn environment(lines: &mut CommentedFile, indent: &str, settings: &[(impl AsRef<str>, String)]) {
    for (name, value) in settings {
        let variable = name.as_ref().to_uppercase().replace('.', "_");
        lines.line(format_args!("{indent}KAFKA_{variable}: \"{value}\""));
    }
}

/// Writes the compose service of one broker or controller.
fn service(lines: &mut CommentedFile, setup: &Setup, node: &Node) {
    let name = node.name();
    lines.line(format_args!("  {name}:\n    image: {IMAGE}"));

    let mut roles = Vec::new();
    let mut listeners = Vec::new();
    let mut broker_settings = Vec::new();
    if let Some(broker) = node.broker {
        let port = FIRST_PORT + u16::from(broker.0) - 1;
        lines.line(format_args!(
            "    ports: [\"127.0.0.1:{port}:{port}\"]\n    healthcheck:"
        ));
        // The broker counts as healthy once bash can open a TCP connection to it.
        lines.line(format_args!(
            "      test: [CMD, bash, -c, \"</dev/tcp/localhost/{INTERNAL_PORT}\"]"
        ));
        lines.line("      interval: 2s\n      retries: 90");
        roles.push("broker");
        listeners.push(format!("INTERNAL://:{INTERNAL_PORT},HOST://:{port}"));
        broker_settings.push((
            "advertised.listeners",
            format!("INTERNAL://{name}:{INTERNAL_PORT},HOST://localhost:{port}"),
        ));
        // A broker that was added during the run has no rack in the setup. It gets one round robin, if there are any.
        let racks = setup.rack_names();
        let rack = setup
            .rack_of(broker)
            .or_else(|| Some(racks[usize::from(broker.0 - 1).checked_rem(racks.len())?]));
        broker_settings.extend(rack.map(|rack| ("broker.rack", rack.to_owned())));
    }
    if node.is_controller {
        roles.push("controller");
        listeners.push(format!("CONTROLLER://{name}:{CONTROLLER_PORT}"));
    }

    let node_settings = [
        ("node.id", node.id.to_string()),
        (Setting::PROCESS_ROLES.name, roles.join(",")),
        ("listeners", listeners.join(",")),
    ];
    lines.line("    environment:\n      <<: *shared");
    environment(lines, "      ", &node_settings);
    environment(lines, "      ", &broker_settings);
    lines.line("");
}

/// Writes the compose service that creates the topics. The service waits for all brokers, because replicas are assigned
/// only to brokers that are up.
fn topics_service(lines: &mut CommentedFile, nodes: &[Node]) {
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
    let first = nodes.first().map_or_default(Node::name);
    lines.line(format_args!(
        "      BOOTSTRAP: {first}:{INTERNAL_PORT}\n      KAFKA_BIN: /opt/kafka/bin"
    ));
}
