//! What a file has that is left out, or that the answers do not cover.

use super::{assert_says, clients_of, read};

#[test]
fn storage_that_ends_with_its_pod_gets_a_caution() {
    let pool = "kind: KafkaNodePool\nspec:\n  replicas: 3\n  roles: [broker]\n  storage:\n";
    let pod = "kind: Pod\nspec:\n  containers:\n    - image: apache/kafka\n      volumeMounts:\n        \
               - {name: a, mountPath: /var/lib/kafka/data}\n        - {name: b, mountPath: /tmp}\n  volumes:\n";
    for (text, lost, kept) in [
        (format!("{pool}    type: X"), "ephemeral", "persistent-claim"),
        (
            format!("{pool}    type: jbod\n    volumes:\n      - type: X"),
            "ephemeral",
            "persistent-claim",
        ),
        (
            "kind: Kafka\nspec:\n  kafka:\n    replicas: 3\n    storage:\n      type: X".to_owned(),
            "ephemeral",
            "jbod",
        ),
        (format!("{pod}    - name: X\n      emptyDir: {{}}"), "a", "b"),
        (
            "kafka:\n  kraft: {}\n  controller:\n    replicaCount: 3\n    persistence:\n      enabled: X".to_owned(),
            "false",
            "true",
        ),
    ] {
        assert_says(&read(&text.replace('X', lost)).cautions, "has lost its data");
        assert_eq!(read(&text.replace('X', kept)).cautions, [""; 0]);
    }
}

#[test]
fn kafka_streams_is_named_and_one_copy_gets_a_caution() {
    for key in [
        "spring.kafka.streams.replication-factor",
        "spring.cloud.stream.kafka.streams.binder.configuration.replication.factor",
        "quarkus.kafka-streams.topics=a\nkafka-streams.replication.factor",
        "bootstrap.servers=b:9092\napplication.id=tills\nreplication.factor",
    ] {
        let one = read(&format!("{key}=1"));
        let three = read(&format!("{key}=3"));
        assert_says(&three.remarks, "Kafka Streams were not read");
        assert_says(&one.cautions, "changelog");
        assert!(!three.cautions.concat().contains("changelog"));
    }
    let binder = read("spring.cloud.stream.kafka.streams.binder.application-id=tills");
    assert_eq!(binder.format, "the settings of Spring Cloud Stream");
    assert!(
        !read("acks=1\nlogging.level.org.apache.kafka.streams=info")
            .remarks
            .concat()
            .contains("Streams")
    );
}

#[test]
fn a_service_with_profiles_counts_only_if_all_brokers_have_some() {
    let text = |first: &str| {
        format!(
            "services:\n  a:\n    image: bitnami/kafka\n{first}  b:\n    image: bitnami/kafka\n    profiles: [more]"
        )
    };
    assert_eq!(read(&text("")).cluster.brokers.count, Some(1));
    assert_says(&read(&text("")).remarks, "does not start by default");
    assert_eq!(read(&text("    profiles: [more]\n")).cluster.brokers.count, Some(2));
}

#[test]
fn a_built_broker_with_a_list_of_topics_is_wurstmeisters() {
    let text = "services:\n  k:\n    build: .\n    environment:\n      KAFKA_LISTENERS: PLAINTEXT://:9092\n      \
                KAFKA_ZOOKEEPER_CONNECT: z:2181\n";
    let copies = |text: &str| {
        read(text)
            .cluster
            .brokers
            .settings
            .value("offsets.topic.replication.factor")
            .map(str::to_owned)
    };
    assert_eq!(copies(text), None);
    assert_eq!(
        copies(&format!("{text}      KAFKA_CREATE_TOPICS: t:2:1")).as_deref(),
        Some("1")
    );
}

#[test]
fn a_dump_of_librdkafka_is_one_client() {
    for between in ["\t", "    ", " = "] {
        let dump = "builtin.features|gzip,ssl\nsocket.timeout.ms|60000\nmetadata.broker.list|b:9092\n\
                    request.required.acks|1\ncompression.codec|inherit\nauto.offset.reset|largest\n";
        let dump = dump.replace('|', between);
        assert_eq!(clients_of(&dump), ["producer: acks=1 enable.idempotence=false"]);
        assert_eq!(
            clients_of(&format!("{dump}group.id{between}g")),
            ["consumer: auto.offset.reset=latest"]
        );
        assert_eq!((read(&dump).unread_lines, read(&dump).cautions), (vec![], vec![]));
    }
}

#[test]
fn a_file_of_which_nothing_is_kept_says_so() {
    assert_says(
        &read("security.protocol=SSL\nssl.protocol=TLSv1.3").cautions,
        "Nothing in this text was checked",
    );
}

#[test]
fn bindings_without_a_binder_are_named_as_not_read() {
    let text = "spring.cloud.stream.bindings.sell-out-0.destination=tills\n";
    assert_says(&read(text).remarks, "which binder");
    assert_eq!(read(&format!("{text}spring.rabbitmq.port=5672")).remarks, [""; 0]);
}
