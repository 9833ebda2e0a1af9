//! A remedy is written as its file writes settings, so the reader must read it again.

use super::{fixture, read};
use crate::cluster::{Cluster, Partition, Settings};

/// The lines that change a setting, or add it.
fn remedy(settings: &Settings, name: &str, value: &str) -> String {
    match settings.get(name) {
        Some(kept) => kept.notation.block(&kept.key, value).text,
        None => settings.notation.block(&settings.notation.key(name), value).text,
    }
}

#[test]
fn a_remedy_for_a_client_is_read_again() {
    let files = [
        "spring-dotted.yml",
        "spring-cloud-stream.yml",
        "micronaut.yml",
        "quarkus.properties",
        "librdkafka.properties",
    ];
    for file in files {
        for client in fixture(&format!("pastes/{file}")).cluster.clients.iter() {
            let changes = [
                ("acks", "all"),
                ("max.block.ms", "7"),
                ("partition.assignment.strategy", "cooperative-sticky"),
            ];
            for (name, value) in changes
                .into_iter()
                .filter(|(name, _)| client.settings.role.settings().contains(name))
            {
                let lines = remedy(&client.settings, name, value);
                let again = read(&lines).cluster.clients;
                assert!(
                    again.iter().any(|client| client.settings.value(name) == Some(value)),
                    "{file}: {lines}"
                );
            }
        }
    }
}

#[test]
fn a_remedy_has_the_form_of_its_file() {
    let of_brokers = |file: &str, name| remedy(&fixture(file).cluster.brokers.settings, name, "2");
    assert_eq!(
        of_brokers("pastes/helm-values.yaml", "min.insync.replicas"),
        "extraConfig: |\n  min.insync.replicas=2"
    );
    assert_eq!(
        of_brokers("pastes/compose-three.yml", "num.partitions"),
        "environment:\n  KAFKA_NUM_PARTITIONS: \"2\""
    );
    assert_eq!(
        of_brokers("pastes/strimzi-alone.yaml", "num.partitions"),
        "spec:\n  kafka:\n    config:\n      num.partitions: \"2\""
    );
    let clients = fixture("harbour/application.yml").cluster.clients;
    let [producer, consumer] = [0, 1].map(|index| &clients.iter().nth(index).unwrap().settings);
    assert_eq!(
        remedy(producer, "acks", "all"),
        "spring:\n  kafka:\n    producer:\n      acks: \"all\""
    );
    assert!(remedy(consumer, "partition.assignment.strategy", "sticky").ends_with("consumer.StickyAssignor\""));
    let topic = &fixture("pastes/topics.tf").cluster.topics["bakery.crusts"].settings;
    assert_eq!(
        remedy(topic, "min.insync.replicas", "1"),
        "config = {\n  \"min.insync.replicas\" = \"1\"\n}"
    );
    assert_eq!(
        topic.notation.replication_factor_block(3).unwrap().text,
        "replication_factor = 3"
    );
}

#[test]
fn a_file_that_only_creates_a_topic_does_not_own_one_that_exists() {
    let owner = |cluster: &Cluster| cluster.topics["bakery.dough"].settings.notation.owner();
    let mut cluster = fixture("pastes/helm-values.yaml").cluster;
    assert!(owner(&cluster).is_some());
    let mut described = cluster.clone();
    described
        .topics
        .values_mut()
        .for_each(|topic| topic.partitions.push(Partition::default()));
    cluster.merge(described);
    assert_eq!(owner(&cluster), None);
}
