//! Strimzi's `Kafka`, `KafkaNodePool` and `KafkaTopic`.

use super::client_facts::client_name;
use super::pair::Pair;
use super::reading::ConfigFileReader;
use super::server::{self, MAX_NODES, Server};
use super::storage;
use super::topic::DeclaredTopic;
use super::tree::Tree;
use crate::cluster::{NodePool, Notation, Syntax};

pub(super) fn read(resources: &[&Tree], reading: &mut ConfigFileReader) {
    let of_kind = |kind: &'static str| {
        resources
            .iter()
            .copied()
            .filter(move |resource| resource.get("kind").is(kind))
    };
    let names: Vec<Tree> = of_kind("Kafka")
        .map(|kafka| kafka.at("metadata.name"))
        .take(100)
        .collect();
    let first = names.first().map_or("", Tree::text);
    if names.iter().any(|name| !name.is(first)) {
        reading.caution("The file has several Kafka clusters. Only the first was read, with its pools and topics.");
    }
    let is_of_first = |resource: &&Tree| {
        let cluster = resource.at("metadata.labels").get("strimzi.io/cluster");
        cluster.is(first) || !names.iter().any(|name| name.exists() && cluster.is(name.text()))
    };
    if let Some(kafka) = of_kind("Kafka").next() {
        read_kafka(kafka, of_kind("KafkaNodePool").any(|pool| is_of_first(&pool)), reading);
    }
    for pool in of_kind("KafkaNodePool").filter(is_of_first).take(100) {
        read_pool(pool, reading);
    }
    reading.cluster.count_node_pools();
    for topic in of_kind("KafkaTopic").filter(is_of_first) {
        let spec = topic.get("spec");
        let name = spec.get("topicName").or(topic.at("metadata.name"));
        DeclaredTopic::from_trees(
            &name,
            &spec.get("partitions"),
            &spec.get("replicas"),
            &spec.get("config"),
        )
        .add(Syntax::StrimziTopic, reading);
    }
}

fn read_kafka(resource: &Tree, has_pools: bool, reading: &mut ConfigFileReader) {
    let kafka = resource.at("spec.kafka");
    let mut server = Server::new(Notation::default());
    server.replicas = None;
    server.version = server::version(kafka.get("version").text(), false);
    server.set_all(
        &kafka.get("config").pairs(),
        Notation::new(Syntax::StrimziKafka, ""),
        reading,
    );
    // With node pools, Strimzi ignores `spec.kafka.replicas`.
    let needs_pools = resource
        .at("metadata.annotations")
        .get("strimzi.io/node-pools")
        .is("enabled");
    if !needs_pools && kafka.get("replicas").exists() {
        server.set_replicas(&kafka.get("replicas"), reading);
    } else if !has_pools {
        reading.remark("The number of brokers is in the KafkaNodePool resources. This text has none.");
    }
    if !needs_pools && !has_pools {
        storage::check_strimzi(&kafka.get("storage"), reading);
    }
    if kafka.get("rack").exists() {
        reading.remark("The racks come from the nodes of Kubernetes. They are not known here.");
    }
    server::declare(vec![server], reading);
}

fn read_pool(pool: &Tree, reading: &mut ConfigFileReader) {
    let replicas = pool.at("spec.replicas");
    let roles = pool.at("spec.roles");
    let has_role = |role: &str| roles.items().iter().any(|known| known.is(role));
    let replicas = Pair::new("", replicas.text(), replicas.line.max(pool.line));
    let replicas = reading.count("The number of replicas", &replicas, MAX_NODES);
    storage::check_strimzi(&pool.at("spec.storage"), reading);
    let brokers = &mut reading.cluster.brokers;
    brokers.is_declared = true;
    brokers.settings.notation = Notation::new(Syntax::StrimziKafka, "");
    if let Some(replicas) = replicas {
        let nodes = NodePool {
            replicas,
            is_broker: has_role("broker"),
            is_controller: has_role("controller"),
        };
        brokers
            .node_pools
            .insert(client_name(pool.at("metadata.name").text()), nodes);
    }
}
