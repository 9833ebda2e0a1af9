//! Values for the Helm charts of Bitnami and Confluent.

use super::container::{Container, SAMPLE_FILE_SETTINGS};
use super::key_path::relaxed;
use super::pair::{Pair, from_inner_properties};
use super::reading::{ConfigFileReader, in_line};
use super::server::{self, Server};
use super::topic::DeclaredTopic;
use super::tree::Tree;
use super::{FormatMatch, kubernetes, storage};
use crate::cluster::{Notation, Role, Syntax};

/// Keys with settings of the brokers, from the lowest precedence to the highest.
const CONFIGURATIONS: [&str; 4] = ["config", "extraConfig", "extraConfigYaml", "overrideConfiguration"];
/// Keys that identify Bitnami's chart from version 24 on, which configures controllers and brokers separately.
const SINCE_24: [&str; 8] = [
    "controller.replicaCount",
    "broker.replicaCount",
    "controller.controllerOnly",
    "listeners.client",
    "listeners.interbroker",
    "extraConfig",
    "extraConfigYaml",
    "overrideConfiguration",
];
/// Keys that identify a chart as Kafka's. Many other charts have `controller.replicaCount` too.
const KAFKA_CHART_KEYS: [&str; 9] = [
    "kraft",
    "listeners.client",
    "listeners.interbroker",
    "provisioning.topics",
    "controller.controllerOnly",
    "externalZookeeper",
    "zookeeper.enabled",
    "zookeeper.replicaCount",
    "sasl.interbroker",
];

/// Keys that only the charts before version 32 have. That version came with Kafka 4.0 (bitnami/charts#33873).
const BEFORE_32: [&str; 6] = [
    "extraConfig",
    "extraConfigYaml",
    "kraft",
    "zookeeper",
    "externalZookeeper",
    "volumePermissions",
];
/// Keys that came with version 32.
const SINCE_32: [&str; 4] = [
    "overrideConfiguration",
    "defaultInitContainers",
    "existingKraftSecret",
    "kraftVersion",
];

/// The versions of Bitnami's chart that take settings in different ways.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Chart {
    Before24,
    From24To31,
    Since32,
    /// Version 24 or later. The values do not narrow it down, or they contradict each other.
    NotKnown,
}

impl Chart {
    fn from_values(values: &Tree) -> Self {
        let tag = values.at("image.tag");
        let mut numbers = tag.text().split(['.', '-']).map(|number| number.parse::<u32>().ok());
        let kafka = numbers
            .next()
            .flatten()
            .map(|major| (major, numbers.next().flatten().unwrap_or(9)));
        // Version 24 came with Kafka 3.5.
        let is_old = has_any(values, &["replicaCount", "auth.clientProtocol"])
            || camel_case_keys(values).next().is_some()
            || kafka.is_some_and(|kafka| kafka < (3, 5));
        let parts = [values.clone(), values.get("controller"), values.get("broker")];
        let [before, since] = [&BEFORE_32[..], &SINCE_32].map(|keys| parts.iter().any(|part| has_any(part, keys)));
        match (kafka, before, since) {
            _ if is_old && !has_any(values, &SINCE_24) => Self::Before24,
            (Some((4.., _)), ..) | (None, false, true) => Self::Since32,
            (Some(_), true, _) | (Some(_), _, false) | (None, true, false) => Self::From24To31,
            _ => Self::NotKnown,
        }
    }

    /// Returns the notation for adding a setting in this chart version. `root` is the path of the values, or of their
    /// `controller` or `broker` section.
    fn notation(self, root: &str) -> Notation {
        match self {
            Self::Before24 => Notation::new(Syntax::KubernetesEnvironment, "KAFKA_CFG_"),
            Self::From24To31 => Notation::new(Syntax::PropertiesInYaml, &format!("{root}extraConfig.")),
            Self::Since32 => Notation::new(Syntax::NestedYaml, &format!("{root}overrideConfiguration.")),
            Self::NotKnown => Notation::new(Syntax::EitherChart, root),
        }
    }
}

pub(super) fn read(documents: &[Tree], reading: &mut ConfigFileReader) -> FormatMatch {
    let candidates = documents
        .iter()
        .flat_map(|document| ["kafka.", "cp-kafka.", ""].map(|root| (root, document.at(root))));
    for (root, values) in candidates.filter(|(_, values)| !values.get("enabled").is("false")) {
        let is_named = !root.is_empty() || reading.file_name().is_some_and(|name| name.contains("kafka"));
        let has_brokers = values.get("brokers").text().parse::<u32>().is_ok();
        let has_overrides =
            values.get("configurationOverrides").exists() && !has_any(&values, &["replicaCount", "controller"]);
        if (has_brokers && root == "cp-kafka.")
            || (has_overrides && (has_brokers || values.get("replicas").exists() || root == "cp-kafka."))
        {
            read_confluent(&values, root, reading);
        } else if is_bitnami(&values, is_named) {
            read_bitnami(&values, root, reading);
        } else {
            continue;
        }
        return Some(Ok("the values of a Helm chart"));
    }
    None
}

fn has_any(values: &Tree, paths: &[&str]) -> bool {
    paths.iter().any(|path| values.at(path).exists())
}

/// Finds the keys of the chart before version 24 that stand for one setting each, such as
/// `offsetsTopicReplicationFactor`. Yields Kafka's name, the key and the value.
fn camel_case_keys(values: &Tree) -> impl Iterator<Item = (&'static str, &str, &Tree)> {
    values
        .entries()
        .filter(|(key, _)| !key.contains(['.', '_', '-']))
        .filter_map(|(key, value)| {
            Some((
                *Role::Broker
                    .settings()
                    .iter()
                    .find(|name| relaxed(name) == relaxed(key))?,
                key,
                value,
            ))
        })
}

fn is_bitnami(values: &Tree, is_named: bool) -> bool {
    let image = values.at("image.repository");
    let is_kafka_image = image.text().rsplit('/').next() == Some("kafka");
    let has_settings = CONFIGURATIONS.iter().any(|key| {
        let pairs = configuration(&values.get(key));
        pairs
            .iter()
            .any(|pair| Role::Broker.settings().contains(&pair.key.as_str()))
    });
    let has_counts = has_any(
        values,
        &["replicaCount", "controller.replicaCount", "broker.replicaCount"],
    );
    let has_both = values.at("controller.replicaCount").exists() && values.at("broker.replicaCount").exists();
    let has_variables = kubernetes::variables(&values.get("extraEnvVars"))
        .iter()
        .any(|pair| pair.key.starts_with("KAFKA_CFG_"));
    let is_kafka =
        has_any(values, &KAFKA_CHART_KEYS) || camel_case_keys(values).next().is_some() || has_variables || has_settings;
    let is_chart = has_counts || has_any(values, &SINCE_24) || has_any(values, &["provisioning.topics", "kraft"]);
    // An application's own chart can have a name with "kafka", and a `replicaCount`.
    let is_other = image.exists() && !is_kafka_image && !has_settings && !has_any(values, &SINCE_24);
    is_chart && !is_other && (is_kafka || is_kafka_image || has_both || (is_named && has_counts))
}

/// Reads settings that are given either as a block of properties text or as a map.
fn configuration(tree: &Tree) -> Vec<Pair> {
    if tree.text().is_empty() {
        tree.pairs()
    } else {
        from_inner_properties(tree.text(), tree.line)
    }
}

fn read_bitnami(values: &Tree, root: &str, reading: &mut ConfigFileReader) {
    let chart = Chart::from_values(values);
    let mut servers = if chart == Chart::Before24 {
        vec![old_chart(values, root, reading)]
    } else {
        new_chart(chart, values, root, reading)
    };
    servers
        .iter_mut()
        .for_each(|server| server.version = server::version(values.at("image.tag").text(), false));
    for key in [
        "existingConfigmap",
        "controller.existingConfigmap",
        "broker.existingConfigmap",
        "extraEnvVarsCM",
    ] {
        if !values.at(key).text().is_empty() {
            server::caution_unread(&format!("The {key}"), values.at(key).line, reading);
        }
    }
    if values.get("configurationOverrides").exists() {
        let location = in_line(values.get("configurationOverrides").line);
        reading.caution(format!(
            "Bitnami's chart has no configurationOverrides. The settings{location} were not read."
        ));
    }
    server::declare(servers, reading);
    let provisioning = values.get("provisioning");
    let topics = provisioning.get("topics");
    if !topics.items().is_empty() && !provisioning.get("enabled").is("true") {
        reading.caution("provisioning.enabled is not true, so the chart does not create these topics.");
    }
    for topic in topics.items() {
        let partitions = topic.get("partitions").or(provisioning.get("numPartitions"));
        let replication_factor = topic.get("replicationFactor").or(provisioning.get("replicationFactor"));
        let shared = match topic.get("replicationFactor").exists() {
            true => String::new(),
            false => format!("{root}provisioning."),
        };
        let mut topic = DeclaredTopic::from_trees(
            &topic.get("name"),
            &partitions,
            &replication_factor,
            &topic.get("config"),
        );
        // The chart's job always passes both counts, so the defaults of the brokers do not apply.
        for count in [&mut topic.partitions, &mut topic.replication_factor]
            .into_iter()
            .filter(|count| count.value.is_empty())
        {
            "1".clone_into(&mut count.value);
        }
        topic.add_with(Notation::new(Syntax::HelmTopic, &shared), reading);
    }
}

/// Reads the values of Bitnami's chart before version 24, in which all nodes are alike and each common setting has its
/// own key.
fn old_chart(values: &Tree, root: &str, reading: &mut ConfigFileReader) -> Server {
    let mut server = Server::new(Notation::new(Syntax::NestedYaml, root));
    server.set_replicas(&values.get("replicaCount"), reading);
    storage::check_chart(values, reading);
    server.is_controller = values.at("kraft.enabled").is("true");
    // Other charts also have a `replicaCount`, but not these defaults.
    let is_certain = camel_case_keys(values).next().is_some() || has_any(values, &KAFKA_CHART_KEYS);
    if is_certain && configuration(&values.get("config")).is_empty() {
        let keys = [
            "offsetsTopicReplicationFactor",
            "transactionStateLogReplicationFactor",
            "transactionStateLogMinIsr",
        ];
        for (name, key) in SAMPLE_FILE_SETTINGS.iter().zip(keys) {
            server.set(name, &Pair::from_default(&format!("{root}{key}"), "1"), reading);
        }
    }
    for (name, key, value) in camel_case_keys(values) {
        match name {
            "min.insync.replicas" | "unclean.leader.election.enable" => reading.caution(format!(
                "Bitnami's chart has no key for {name}, so the one{} does nothing. Use extraEnvVars.",
                in_line(value.line)
            )),
            _ => server.set(
                name,
                &Pair::new(&format!("{root}{key}"), value.text(), value.line),
                reading,
            ),
        }
    }
    server.settings.notation = Chart::Before24.notation(root);
    configure(&mut server, Chart::Before24, values, root, reading);
    reading.remark("These values are taken for Bitnami's chart before version 24. Later versions ignore replicaCount.");
    server
}

fn new_chart(chart: Chart, values: &Tree, root: &str, reading: &mut ConfigFileReader) -> Vec<Server> {
    let has_kraft = chart == Chart::Since32 || !values.at("kraft.enabled").is("false");
    let mut servers = Vec::new();
    for (part, default_count) in [("controller", 3), ("broker", 0)] {
        let own = values.get(part);
        let mut server = Server::new(chart.notation(root));
        server.is_controller = part == "controller";
        server.is_broker = !own.get("controllerOnly").is("true");
        server.replicas = Some(if has_kraft { default_count } else { 0 });
        server.set_replicas(&own.get("replicaCount"), reading);
        if server.replicas == Some(0) {
            continue;
        }
        storage::check_chart(&own, reading);
        let unknown_before = reading.unknown_settings;
        configure(&mut server, chart, values, root, reading);
        if !servers.is_empty() {
            reading.unknown_settings = unknown_before;
        }
        configure(&mut server, chart, &own, &format!("{root}{part}."), reading);
        servers.push(server);
    }
    if has_kraft && !values.at("controller.replicaCount").exists() {
        reading.remark("controller.replicaCount is not set. Bitnami's chart then starts 3 controllers.");
    }
    if chart == Chart::NotKnown {
        reading.caution(
            "These values do not show the version of Bitnami's chart. Charts 24 to 31 take only extraConfig, and later \
             ones only overrideConfiguration. So each fix has both. helm list prints the version.",
        );
    }
    let old_keys = camel_case_keys(values).map(|(_, key, value)| (key, value.line));
    let count = values.get("replicaCount");
    for (key, line) in old_keys.chain(count.exists().then_some(("replicaCount", count.line))) {
        reading.caution(format!(
            "Bitnami's chart ignores {key}{} since its version 24. It was not read.",
            in_line(line)
        ));
    }
    servers
}

fn configure(server: &mut Server, chart: Chart, values: &Tree, root: &str, reading: &mut ConfigFileReader) {
    for key in CONFIGURATIONS {
        let tree = values.get(key);
        let syntax = if tree.text().is_empty() {
            Syntax::NestedYaml
        } else {
            Syntax::PropertiesInYaml
        };
        let pairs = configuration(&tree);
        let mut ignore = |versions: &str| {
            let location = in_line(tree.line);
            reading.caution(format!(
                "The image shows Bitnami's chart {versions}, which ignores {key}. The settings{location} were not read."
            ));
        };
        match chart {
            _ if pairs.is_empty() => {}
            Chart::From24To31 if SINCE_32.contains(&key) => ignore("before version 32"),
            Chart::Since32 if BEFORE_32.contains(&key) => ignore("since version 32"),
            Chart::NotKnown if key != "config" => server.set_all(&pairs, chart.notation(root), reading),
            _ => server.set_all(&pairs, Notation::new(syntax, &format!("{root}{key}.")), reading),
        }
    }
    let variables = kubernetes::variables(&values.get("extraEnvVars"));
    let container = Container::from_variables(&variables, Syntax::KubernetesEnvironment);
    if container.has_broker_settings() {
        server.settings.merge(container.server(reading).settings);
    }
}

/// Reads the values of Confluent's chart `cp-kafka`, or of an older chart with the same keys.
fn read_confluent(values: &Tree, root: &str, reading: &mut ConfigFileReader) {
    let mut server = Server::new(Notation::default());
    server.replicas = Some(3);
    storage::check_chart(values, reading);
    server.set_replicas(&values.get("brokers").or(values.get("replicas")), reading);
    server.version = server::version(values.get("imageTag").text(), true);
    let notation = Notation::new(Syntax::NestedYaml, &format!("{root}configurationOverrides."));
    server.set_all(&values.get("configurationOverrides").pairs(), notation, reading);
    server::declare(vec![server], reading);
    for topic in values.get("topics").items() {
        let name = topic.get("name");
        let partitions = topic.get("partitions");
        let replication_factor = topic.get("replicationFactor");
        let mut declared = DeclaredTopic::from_trees(&name, &partitions, &replication_factor, &Tree::default());
        let settings = topic.get("config");
        declared.settings = settings
            .text()
            .split(',')
            .filter_map(|one| Pair::from_assignment(one, settings.line))
            .collect();
        declared.add(Syntax::Output, reading);
    }
}
