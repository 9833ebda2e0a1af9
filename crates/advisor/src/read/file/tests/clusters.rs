use super::{assert_says, clients, fixture, merged, read, refusal, values};
use crate::cluster::{Cluster, KafkaVersion, Syntax};

/// The brokers with their ids, and the controllers with their ids or the number of combined ones.
fn nodes(cluster: &Cluster) -> String {
    let ids: Vec<_> = cluster.brokers.named.keys().collect();
    let count = cluster.brokers.count.map_or("?".to_owned(), |count| count.to_string());
    match &cluster.controllers {
        Some(quorum) if quorum.ids.is_empty() => {
            format!("{count} {ids:?}, quorum {} of which {}", quorum.count, quorum.combined)
        }
        Some(quorum) => format!("{count} {ids:?}, quorum {:?}", quorum.ids),
        None => format!("{count} {ids:?}"),
    }
}

/// `name partitions×replication_factor settings` of each topic.
pub(super) fn topics(cluster: &Cluster) -> Vec<String> {
    let count = |count: Option<u32>| count.map_or("?".to_owned(), |count| count.to_string());
    let lines = cluster.topics.values().map(|topic| {
        let partitions = count(topic.partition_count);
        let replication_factor = count(topic.replication_factor);
        format!(
            "{} {partitions}×{replication_factor} {}",
            topic.name,
            values(&topic.settings)
        )
        .trim()
        .to_owned()
    });
    lines.collect()
}

fn service(name: &str, image: &str, variables: &str) -> String {
    let variables: String = variables
        .split(' ')
        .map(|variable| format!("      - {variable}\n"))
        .collect();
    format!("  {name}:\n    image: {image}\n    environment:\n{variables}")
}

fn compose(services: &[String]) -> String {
    format!("services:\n{}", services.concat())
}

#[test]
fn a_compose_file_declares_a_cluster() {
    let cluster = fixture("pastes/compose-three.yml").cluster;
    assert_eq!(nodes(&cluster), "3 [1, 2, 3], quorum [1, 2, 3]");
    assert_eq!(
        values(&cluster.brokers.settings),
        "default.replication.factor=3 min.insync.replicas=3 offsets.topic.replication.factor=1"
    );
    assert!(cluster.brokers.is_declared);
    let anchored = fixture("harbour/docker-compose.yml").cluster;
    assert_eq!(nodes(&anchored), "3 [1, 2, 3], quorum [1, 2, 3]");
    assert_eq!(anchored.brokers.settings.value("min.insync.replicas"), Some("2"));
}

#[test]
fn only_brokers_count_as_brokers() {
    let image = "confluentinc/cp-kafka:7.6.1";
    let create = "    command: |\n      bash -c 'kafka-topics --create --topic rolls \\\n        \
        --partitions=4 --replication-factor 2 \
        --config min.insync.replicas=2 && kafka-topics --create --topic \"$$NAME\"; kafka-topics --list'\n";
    let paste = read(&compose(&[
        service("quorum", image, "KAFKA_NODE_ID=9 KAFKA_PROCESS_ROLES=controller"),
        service(
            "a",
            image,
            "KAFKA_NODE_ID=1 KAFKA_PROCESS_ROLES=broker KAFKA_BROKER_RACK=north KAFKA_SSL_KEY_PASSWORD=MADEUP",
        ),
        service(
            "setup",
            image,
            "KAFKA_BROKER_ID=ignored KAFKA_ZOOKEEPER_CONNECT=ignored",
        ) + create,
        service("idle", image, "KAFKA_ADVERTISED_LISTENERS=ignored") + "    command: sleep infinity\n",
        service("ui", "provectuslabs/kafka-ui", "KAFKA_CLUSTERS_0_NAME=a"),
        service(
            "rest",
            "confluentinc/cp-kafka-rest",
            "KAFKA_REST_LISTENERS=http://rest.example",
        ),
        service("shop", "shop", "SPRING_KAFKA_PRODUCER_ACKS=1"),
    ]));
    assert_eq!(nodes(&paste.cluster), "1 [1], quorum [9]");
    assert_eq!(paste.cluster.brokers.named[&1].rack.as_deref(), Some("north"));
    assert_eq!(paste.cluster.brokers.version, Some(KafkaVersion::Before37));
    assert_eq!(topics(&paste.cluster), ["rolls 4×2 min.insync.replicas=2"]);
    assert_eq!(clients(&paste.cluster.clients), ["producer: acks=1"]);
    assert_says(&paste.cautions, "The topic was left out");
    assert!(refusal(&compose(&[service("db", "postgres", "PASSWORD=MADEUP")])).contains("no Kafka broker"));
    assert!(refusal(&compose(&[service("a", "redpandadata/redpanda:v24", "A=b")])).contains("Redpanda"));
}

#[test]
fn each_image_has_its_own_variables_and_defaults() {
    let one = |image: &str, variables: &str| read(&compose(&[service("a", image, variables)]));
    let bitnami = one(
        "bitnami/kafka:3.9",
        "KAFKA_CFG_NUM_PARTITIONS=3 KAFKA_MIN_INSYNC_REPLICAS=2",
    );
    let settings = &bitnami.cluster.brokers.settings;
    assert_eq!(settings.value("offsets.topic.replication.factor"), Some("1"));
    assert_eq!(
        (settings.value("num.partitions"), settings.value("min.insync.replicas")),
        (Some("3"), None)
    );
    assert_says(&bitnami.cautions, "Write KAFKA_CFG_MIN_INSYNC_REPLICAS");
    assert!(
        one("apache/kafka", "KAFKA_NODE_ID=1 KAFKA_CFG_NUM_PARTITIONS=3")
            .cluster
            .brokers
            .settings
            .is_empty()
    );
    let old = one(
        "wurstmeister/kafka",
        "KAFKA_ZOOKEEPER_CONNECT=zoo.example KAFKA_CREATE_TOPICS=a:2:1,b:3:2:compact",
    )
    .cluster;
    assert_eq!(
        (nodes(&old), topics(&old)),
        ("1 []".into(), vec!["a 2×1".into(), "b 3×2".into()])
    );
    let command = "    command: [sh, -c, 'bin/kafka-server-start.sh config/server.properties --override \
        num.partitions=$${PARTS}']\n";
    let strimzi = read(&compose(&[service(
        "a",
        "quay.io/strimzi/kafka:0.45.0-kafka-3.9.0",
        "PARTS=5",
    ) + command]))
    .cluster;
    assert_eq!(strimzi.brokers.settings.value("num.partitions"), Some("5"));
    assert_eq!(strimzi.brokers.version, Some(KafkaVersion::Since37));
}

#[test]
fn what_a_compose_file_leaves_open_is_said() {
    let broker = |id: u32, more: &str| {
        service(
            &format!("k{id}"),
            "apache/kafka",
            &format!("KAFKA_BROKER_ID={id} {more}"),
        )
    };
    let paste = read(&compose(&[
        broker(1, "KAFKA_MIN_INSYNC_REPLICAS=${LEAST-1} KAFKA_NUM_PARTITIONS=${PARTS}"),
        broker(2, "KAFKA_MIN_INSYNC_REPLICAS=2") + "    env_file: MADEUP.env\n",
    ]));
    assert_eq!(values(&paste.cluster.brokers.settings), "min.insync.replicas=1");
    for part in [
        "differ in min.insync.replicas",
        "num.partitions in line 7 is not known",
        "The env_file in line 13",
    ] {
        assert_says(&paste.cautions, part);
    }
    let zoo = |id, name: &str| broker(id, &format!("KAFKA_ZOOKEEPER_CONNECT={name}:2181"));
    let two = read(&compose(&[zoo(1, "east"), zoo(2, "west"), zoo(3, "west")]));
    assert_eq!(nodes(&two.cluster), "2 [2, 3]");
    assert_says(&two.cautions, "2 clusters");
    let scaled =
        service("k", "wurstmeister/kafka", "KAFKA_PORT=9092") + "    deploy: {replicas: 4}\n  more:\n    extends: k\n";
    assert_eq!(nodes(&read(&compose(&[scaled])).cluster), "5 []");
}

#[test]
fn one_server_properties_is_one_broker_unless_its_voters_are_brokers() {
    let paste = fixture("harbour/server.properties");
    let brokers = &paste.cluster.brokers;
    assert_eq!(
        (nodes(&paste.cluster), brokers.named[&11].rack.as_deref()),
        ("? [11]".into(), Some("az1"))
    );
    assert_eq!(brokers.settings.value("broker.session.timeout.ms"), Some("18000"));
    let with = |roles: &str| {
        let text = format!("node.id=1\nprocess.roles={roles}\ncontroller.quorum.voters=1@a.example:1,2@b.example:1");
        nodes(&read(&text).cluster)
    };
    assert_eq!(with("broker,controller"), "2 [1, 2], quorum [1, 2]");
    assert_eq!(with("controller"), "? [], quorum [1, 2]");
}

#[test]
fn strimzi_declares_brokers_and_topics() {
    let cluster = fixture("pastes/strimzi-alone.yaml").cluster;
    assert_eq!(
        (nodes(&cluster), topics(&cluster)),
        ("3 []".into(), vec!["bakery.crumbs 6×2".into()])
    );
    assert_eq!(values(&cluster.brokers.settings), "min.insync.replicas=2");
    let list = read("apiVersion: v1\nkind: List\nitems:\n- { kind: KafkaTopic, metadata: { name: t } }").cluster;
    assert_eq!(list.topics["t"].settings.notation.syntax, Syntax::StrimziTopic);
    let json = r#"{"apiVersion":"kafka.strimzi.io/v1","kind":"KafkaTopic","metadata":{"name":"a"},
        "spec":{"topicName":"b","replicas":3,"config":{"min.insync.replicas":3}}}"#;
    assert_eq!(topics(&read(json).cluster), ["b ?×3 min.insync.replicas=3"]);
    assert!(refusal("apiVersion: v1\nkind: Secret\nstringData: {a: MADEUP}").contains("none declares"));
}

#[test]
fn node_pools_add_up_across_pastes() {
    let head = "apiVersion: kafka.strimzi.io/v1beta2\nkind";
    let pool = |name: &str, replicas: u32, roles: &str| {
        format!("{head}: KafkaNodePool\nmetadata: {{name: {name}}}\nspec: {{replicas: {replicas}, roles: [{roles}]}}\n")
    };
    let kafka = format!("{head}: Kafka\nspec: {{kafka: {{replicas: 9}}}}\n");
    let texts = [
        pool("a", 1, "broker"),
        pool("b", 3, "broker, controller"),
        pool("a", 2, "broker"),
        kafka,
    ];
    assert_eq!(
        nodes(&merged(texts.iter().map(|text| read(text)))),
        "5 [], quorum 3 of which 3"
    );
    assert_eq!(nodes(&read(&texts.join("---\n")).cluster), "5 [], quorum 3 of which 3");
}

#[test]
fn workloads_config_maps_and_confluents_resources_are_read() {
    let set = "apiVersion: apps/v1\nkind: StatefulSet\nspec:\n  replicas: 3\n  template:\n    spec:\n      \
        containers:\n      \
        - image: apache/kafka:4.0.0\n        env:\n        \
        - {name: KAFKA_PROCESS_ROLES, value: 'broker,controller'}\n        \
        - {name: KAFKA_MIN_INSYNC_REPLICAS, value: '2'}\n---\napiVersion: v1\nkind: ConfigMap\ndata:\n  \
        application.properties: |\n    spring.kafka.producer.acks=0\n    spring.kafka.producer.retries=MADEUP\n";
    let paste = read(set);
    assert_eq!(nodes(&paste.cluster), "3 [], quorum 3 of which 3");
    assert_eq!(clients(&paste.cluster.clients), ["producer: acks=0"]);
    assert_says(&paste.cautions, "retries in line 18");
    let confluent = "apiVersion: platform.confluent.io/v1beta1\nkind: Kafka\nspec:\n  replicas: 4\n  \
        configOverrides:\n    \
        server: [min.insync.replicas=2]";
    let cluster = read(confluent).cluster;
    assert_eq!(
        (nodes(&cluster), values(&cluster.brokers.settings)),
        ("4 []".into(), "min.insync.replicas=2".into())
    );
}

#[test]
fn the_values_of_each_chart_declare_a_cluster() {
    let cluster = fixture("pastes/helm-values.yaml").cluster;
    assert_eq!(
        (nodes(&cluster), topics(&cluster)),
        ("3 [], quorum 3 of which 3".into(), vec!["bakery.dough 4×3".into()])
    );
    assert_eq!(
        values(&cluster.brokers.settings),
        "min.insync.replicas=1 offsets.topic.replication.factor=1"
    );
    let apart = "kafka:\n  replicaCount: 7\n  controller: {replicaCount: 1, controllerOnly: true}\n  broker:\n    \
        replicaCount: 4\n    overrideConfiguration: {min.insync.replicas: 2}\n  sasl: {client: {passwords: MADEUP}}";
    let paste = read(apart);
    assert_eq!(nodes(&paste.cluster), "4 [], quorum 1 of which 0");
    assert_eq!(values(&paste.cluster.brokers.settings), "min.insync.replicas=2");
    assert_says(&paste.cautions, "ignores replicaCount in line 2");
    let old = read("replicaCount: 3\ndefaultReplicationFactor: 2\nzookeeper:\n  replicaCount: 5").cluster;
    assert_eq!(nodes(&old), "3 []");
    assert!(
        values(&old.brokers.settings).starts_with("default.replication.factor=2 offsets.topic.replication.factor=1")
    );
    let confluent = read("cp-kafka:\n  brokers: 5\n  configurationOverrides:\n    \"min.insync.replicas\": 3").cluster;
    assert_eq!(
        (nodes(&confluent), values(&confluent.brokers.settings)),
        ("5 []".into(), "min.insync.replicas=3".into())
    );
    assert!(
        refusal("replicaCount: 2\nimage:\n  repository: shop\nkafka:\n  brokers: oven.example")
            .contains("no Kafka cluster")
    );
}

#[test]
fn terraform_declares_what_its_literals_say() {
    assert_eq!(
        topics(&fixture("pastes/topics.tf").cluster),
        ["bakery.crusts 8×2 min.insync.replicas=2"]
    );
    let text = r#"resource "aiven_kafka_topic" "a" {
  topic_name  = "a"
  partitions  = var.partitions
  replication = 3
  config {
    min_insync_replicas = 3
  }
}
resource "confluent_kafka_topic" "b" {
  topic_name = "b"
  credentials { secret = "MADEUP" }
}
resource "aws_msk_cluster" "c" { number_of_broker_nodes = 6 }
resource "aws_msk_configuration" "c" {
  server_properties = <<-END
    num.partitions = 4
  END
}
"#;
    let paste = read(text);
    assert_eq!(
        topics(&paste.cluster),
        ["a ?×3 min.insync.replicas=3", "b 6×3 min.insync.replicas=2"]
    );
    assert_eq!(
        (nodes(&paste.cluster), values(&paste.cluster.brokers.settings)),
        ("6 []".into(), "num.partitions=4".into())
    );
    assert_says(&paste.cautions, "partitions in line 3 is not known");
    assert!(refusal("resource \"kafka_topic\" \"a\" {\n  name = each.key\n}").contains("expressions"));
    assert!(refusal("resource \"kafka_topic\" \"a\" {\n  name = \"MADEUP\" x\n}").contains("line 2"));
}

#[test]
fn a_chart_that_is_switched_off_declares_nothing() {
    assert!(refusal("kafka:\n  enabled: false\n  replicaCount: 3").contains("no Kafka cluster"));
    let unsure = read("kafka:\n  replicaCount: 3").cluster;
    assert_eq!(
        (nodes(&unsure), values(&unsure.brokers.settings)),
        ("3 []".into(), String::new())
    );
}

#[test]
fn a_later_design_replaces_the_nodes_of_an_earlier_one() {
    let smaller = read(&compose(&[service("a", "apache/kafka", "KAFKA_BROKER_ID=7")]));
    assert_eq!(nodes(&merged([fixture("pastes/compose-three.yml"), smaller])), "1 [7]");
}
