//! Reads Kubernetes resources: workloads, ConfigMaps and Confluent's custom resources. [`super::strimzi`] reads
//! Strimzi's.

use super::container::Container;
use super::pair::Pair;
use super::reading::ConfigFileReader;
use super::server::{self, Server};
use super::topic::DeclaredTopic;
use super::tree::Tree;
use super::{FormatMatch, compose, helm, storage, strimzi};
use crate::cluster::{Notation, Syntax};
use crate::read::{Refusal, commands};
use std::collections::BTreeMap;

/// The maximum number of files read from the ConfigMaps of one text.
const MAX_INNER_FILES: usize = 20;
/// The maximum number of variables that a container takes from one ConfigMap.
const MAX_VARIABLES: usize = 500;

/// The `data` of each ConfigMap, by its name.
type ConfigMaps = BTreeMap<String, Tree>;

pub(super) fn read(documents: &[Tree], reading: &mut ConfigFileReader) -> FormatMatch {
    let resources: Vec<Tree> = documents.iter().flat_map(resources).collect();
    // A file in a ConfigMap could have further ConfigMaps, without end.
    if resources.is_empty() || reading.is_within_part() {
        return None;
    }
    let is_confluent = |resource: &Tree| resource.get("apiVersion").text().contains("confluent");
    let is_strimzi = |resource: &&Tree| {
        let version = resource.get("apiVersion");
        resource.get("kind").text().starts_with("Kafka") && (!version.exists() || version.text().contains("strimzi"))
    };
    let of_strimzi: Vec<&Tree> = resources.iter().filter(is_strimzi).collect();
    let config_maps = resources.iter().filter(|resource| resource.get("kind").is("ConfigMap"));
    let config_maps: ConfigMaps = config_maps
        .map(|map| (map.at("metadata.name").text().to_owned(), map.get("data")))
        .collect();
    read_config_maps(&config_maps, reading);
    let mut servers = Vec::new();
    let mut has_redpanda = false;
    for resource in &resources {
        has_redpanda |= resource.get("kind").is("Redpanda");
        if is_confluent(resource) {
            servers.extend(read_confluent(resource, reading));
        }
        // Flux and Argo CD carry the values of a chart.
        let values = resource
            .at("spec.values")
            .or(resource.at("spec.source.helm.valuesObject"));
        helm::read(&[values], reading);
        let pod = resource.at("spec.template.spec").or(resource.get("spec"));
        let main = pod.get("containers");
        let first = pod.get("initContainers");
        for (index, tree) in main.items().iter().chain(first.items()).enumerate() {
            let container = container(tree, &config_maps);
            has_redpanda |= container.is_redpanda();
            container.read_topics(reading);
            let is_init = index >= main.items().len();
            if container.is_kafka() && !is_init && !resource.get("kind").is("Job") {
                let mut server = container.server(reading);
                server.set_replicas(&resource.at("spec.replicas"), reading);
                storage::check_pod(&pod, tree, &container, reading);
                servers.push(server);
            } else {
                container.read_clients(resource.at("metadata.name").text(), reading);
            }
        }
    }
    if !servers.is_empty() {
        let mounted = reading.cluster.brokers.settings.clone();
        server::declare(servers, reading);
        let settings = &mut reading.cluster.brokers.settings;
        let lacking: Vec<_> = mounted
            .iter()
            .filter(|(name, _)| settings.get(name).is_none())
            .collect();
        lacking
            .into_iter()
            .for_each(|(name, value)| settings.put(name, Some(value.clone())));
    }
    strimzi::read(&of_strimzi, reading);
    Some(match reading.has_content() {
        true if !of_strimzi.is_empty() => Ok("resources of Strimzi"),
        true => Ok("resources of Kubernetes"),
        false if has_redpanda => Err(compose::redpanda_refusal()),
        false => Err(Refusal {
            reason: "These are resources of Kubernetes, but none declares Kafka's brokers, a topic or a client."
                .to_owned(),
            command: Some(commands::STRIMZI.to_owned()),
        }),
    })
}

/// Returns the Kubernetes resources in a document: the document itself, or its items if it is a list.
fn resources(document: &Tree) -> Vec<Tree> {
    let kind = document.get("kind");
    match kind.text() {
        kind if kind.ends_with("List") => document.get("items").items().to_vec(),
        "" => Vec::new(),
        _ if document.get("apiVersion").exists() || document.get("spec").exists() => vec![document.clone()],
        _ => Vec::new(),
    }
}

/// Reads the files in ConfigMaps, such as an `application.yml`.
fn read_config_maps(config_maps: &ConfigMaps, reading: &mut ConfigFileReader) {
    let mut files = Vec::new();
    for (map, data) in config_maps {
        for (name, file) in data.entries() {
            let is_settings = name.starts_with("application")
                || ["server", "producer", "consumer"].contains(&name.trim_end_matches(".properties"));
            if is_settings {
                files.push((format!("{map}/{name}"), file.clone()));
            }
        }
    }
    for (path, file) in files.iter().take(MAX_INNER_FILES) {
        // Empty lines give each line the number that it has in the outer file.
        let text = "\n".repeat(file.line.saturating_sub(1)) + file.text();
        reading.within(path, |reading| super::read_text(&text, reading));
    }
}

/// Reads environment variables from a Kubernetes list of `name` and `value` entries.
pub(super) fn variables(list: &Tree) -> Vec<Pair> {
    let variable = |item: &Tree| {
        let value = item.get("value");
        Pair::new(
            item.get("name").text(),
            if value.exists() { value.text() } else { "${}" },
            item.line,
        )
    };
    list.items().iter().map(variable).collect()
}

fn container(tree: &Tree, config_maps: &ConfigMaps) -> Container {
    let mut container = Container {
        image: tree.get("image").text().to_owned(),
        command: format!("{} {}", tree.get("command").joined(" "), tree.get("args").joined(" "))
            .trim()
            .to_owned(),
        command_line: tree.get("args").or(tree.get("command")).line,
        syntax: Syntax::KubernetesEnvironment,
        ..Container::default()
    };
    for source in tree.get("envFrom").items().iter().take(MAX_INNER_FILES) {
        let name = source.at("configMapRef.name");
        match config_maps.get(name.text()).filter(|_| name.exists()) {
            Some(data) => container.variables.extend(
                data.entries()
                    .take(MAX_VARIABLES)
                    .map(|(name, value)| Pair::new(name, value.text(), value.line))
                    .filter(|pair| !pair.value.contains('\n')),
            ),
            None => container.unread.push(("The envFrom", source.line)),
        }
    }
    container.variables.extend(variables(&tree.get("env")));
    let mounts = tree.get("volumeMounts");
    if let Some(mount) = mounts
        .items()
        .iter()
        .find(|mount| mount.get("mountPath").text().contains("server.properties"))
    {
        container.unread.push(("The mounted server.properties", mount.line));
    }
    container
}

/// Reads a resource of Confluent for Kubernetes.
fn read_confluent(resource: &Tree, reading: &mut ConfigFileReader) -> Option<Server> {
    let kind = resource.get("kind");
    let spec = resource.get("spec");
    if kind.is("KafkaTopic") {
        let name = spec.get("name").or(resource.at("metadata.name"));
        DeclaredTopic::from_trees(
            &name,
            &spec.get("partitionCount"),
            &spec.get("replicas"),
            &spec.get("configs"),
        )
        .add(Syntax::ConfluentTopic, reading);
    }
    if !kind.is("Kafka") && !kind.is("KRaftController") {
        return None;
    }
    let mut server = Server::new(Notation::default());
    (server.is_broker, server.is_controller) = (kind.is("Kafka"), !kind.is("Kafka"));
    server.set_replicas(&spec.get("replicas"), reading);
    server.version = spec
        .at("image.application")
        .text()
        .rsplit_once(':')
        .and_then(|(_, tag)| server::version(tag, true));
    let overrides = spec.at("configOverrides.server");
    let pairs: Vec<Pair> = overrides
        .items()
        .iter()
        .filter_map(|item| Pair::from_assignment(item.text(), item.line))
        .collect();
    server.set_all(
        &pairs,
        Notation::new(Syntax::PropertiesList, "spec.configOverrides.server."),
        reading,
    );
    reading.remark("Confluent's operator gives the brokers settings of its own. They are not known here.");
    Some(server)
}
