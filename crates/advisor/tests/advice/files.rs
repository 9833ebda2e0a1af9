//! A remedy fits the file that was pasted and its version, and is said once.

use crate::{assert_has, describe, file, prove, remedy, report};
use partitura_advisor::Report;
use partitura_advisor::proof::ProofOutcome;

const ONE_REPLICA: &str = "Only one replica";

/// Each warning with its subjects. The runs must confirm it, and its remedy.
fn warnings(report: &Report) -> Vec<String> {
    let warning = |risk: &partitura_advisor::risk::Risk| {
        assert_eq!(
            prove(report, risk).outcome,
            ProofOutcome::Remedied,
            "{}",
            risk.rule.title
        );
        format!("{}: {}", risk.rule.title, risk.subjects(&report.cluster, &report.state))
    };
    report.risks.iter().map(warning).collect()
}

#[test]
fn a_remedy_has_the_key_that_its_chart_takes() {
    let nodes = "controller:\n  replicaCount: 3\nlisteners:\n  client: {protocol: PLAINTEXT}\n";
    let old = "extraConfig: |\n  min.insync.replicas=2";
    let new = "overrideConfiguration:\n  min.insync.replicas: \"2\"";
    for (values, has_old, has_new) in [
        (file("pastes/bitnami-before-32.yaml"), true, false),
        (format!("{nodes}zookeeper:\n  enabled: false"), true, false),
        (format!("{nodes}image:\n  tag: 3.9.0-debian-12-r1"), true, false),
        (
            format!("{nodes}image:\n  tag: 4.0.0\nkraft:\n  enabled: true"),
            false,
            true,
        ),
        (
            format!("{nodes}defaultInitContainers:\n  autoDiscovery: {{enabled: true}}"),
            false,
            true,
        ),
        (format!("{nodes}image:\n  tag: latest"), true, true),
        (
            format!("{nodes}kraft: {{enabled: true}}\noverrideConfiguration: {{num.partitions: 3}}"),
            true,
            true,
        ),
        (
            "image:\n  repository: bitnami/kafka\n  tag: 3.4.0\nkraft:\n  enabled: true".to_owned(),
            false,
            false,
        ),
    ] {
        let report = report(&[&values]);
        let remedy = remedy(&report, ONE_REPLICA);
        let cautions = report.receipts[0].cautions.concat();
        assert_eq!(
            (remedy.contains(old), remedy.contains(new)),
            (has_old, has_new),
            "{values}\n{remedy}"
        );
        assert_eq!(
            remedy.contains("KAFKA_CFG_MIN_INSYNC_REPLICAS"),
            !has_old && !has_new,
            "{remedy}"
        );
        assert_eq!(cautions.contains("helm list"), has_old && has_new, "{values}");
    }
}

#[test]
fn a_key_that_the_chart_ignores_hides_no_risk() {
    let settings = "overrideConfiguration:\n  default.replication.factor: 3";
    let report = report(&[&(file("pastes/bitnami-before-32.yaml") + settings)]);
    assert_has(
        &report.receipts[0].cautions.concat(),
        &["ignores overrideConfiguration"],
    );
    assert_has(
        &remedy(&report, ONE_REPLICA),
        &["extraConfig: |\n  default.replication.factor=3"],
    );
}

#[test]
fn two_keys_remedy_all_provisioned_topics() {
    let values = file("pastes/many-provisioned-topics.yaml");
    let all = remedy(&report(&[&values]), ONE_REPLICA);
    let shared = "kafka:\n  provisioning:\n    replicationFactor: 3";
    assert_has(
        &all,
        &[
            "depot-9",
            shared,
            "each broker",
            "\n  extraConfig: |\n    min.insync.replicas=2",
            "## Check",
        ],
    );
    assert_eq!(all.matches("replicationFactor: 3").count(), 1);

    // The brokers' minimum would stop this topic at each restart.
    let mixed = remedy(
        &report(&[&(values + "      - {name: two, replicationFactor: 2}\n")]),
        ONE_REPLICA,
    );
    assert_has(
        &mixed,
        &[shared, "For each of depot-1", "config:\n  min.insync.replicas"],
    );
    assert!(!mixed.contains("each broker"), "{mixed}");
}

#[test]
fn more_topics_make_no_remedy_longer_but_for_their_replicas() {
    type TopicText = fn(&str) -> String;
    let forms: [(TopicText, usize); 4] = [
        (|name| describe(name, "min.insync.replicas=1", &["1", "2", "3"]), 2),
        (
            |name| {
                format!(
                    "---\napiVersion: kafka.strimzi.io/v1\nkind: KafkaTopic\n\
                     metadata: {{name: {name}}}\nspec: {{replicas: 1}}\n"
                )
            },
            0,
        ),
        (
            |name| {
                format!("resource \"kafka_topic\" \"{name}\" {{\n  name = \"{name}\"\n  replication_factor = 1\n}}\n")
            },
            0,
        ),
        (
            |name| format!("kafka-topics --create --topic {name} --replication-factor 1\n"),
            0,
        ),
    ];
    for (form, lines_for_each) in forms {
        let [few, many] = [2, 42].map(|count| {
            let text: String = (0..count).map(|number| form(&format!("t{number}"))).collect();
            remedy(&report(&[&text]), ONE_REPLICA)
        });
        assert_eq!(many.lines().count(), few.lines().count() + 40 * lines_for_each, "{few}");
        assert_has(&many, &["t41", "t41", "min.insync.replicas", "## Check"]);
    }
}

#[test]
fn a_minimum_for_the_brokers_waits_for_the_offsets_topic() {
    let first = "__consumer_offsets gets this minimum";
    assert!(
        remedy(
            &report(&["offsets.topic.replication.factor=1\ndefault.replication.factor=1"]),
            ONE_REPLICA
        )
        .contains(first)
    );
    assert!(!remedy(&report(&["default.replication.factor=1"]), ONE_REPLICA).contains(first));
}

#[test]
fn a_script_gives_its_topics() {
    let report = report(&[&file("pastes/create-script.sh")]);
    assert_eq!(
        report.receipts[0].sentences,
        ["Read as a script that creates topics: 3 topics with 16 partitions."]
    );
    assert_eq!(
        warnings(&report),
        [
            "Only one replica: health",
            "min.insync.replicas needs every replica: parcels"
        ]
    );
    assert_has(
        &remedy(&report, ONE_REPLICA),
        &["--replication-factor 3", "--config min.insync.replicas=2"],
    );
}

#[test]
fn the_settings_of_dotnet_get_remedies_with_its_names() {
    let report = report(&[&file("pastes/appsettings.json")]);
    assert_eq!(
        warnings(&report),
        [
            "acks is not all: The producer",
            "librdkafka commits a record that is still in work: The consumer",
            "auto.offset.reset=latest: The consumer",
            "The producer is not idempotent: The producer",
            "Few retries: The producer",
        ]
    );
    let acks = "\"Kafka\": {\n  \"Producer\": {\n    \"Acks\": \"All\"\n  }\n}";
    assert_has(&remedy(&report, "acks is not all"), &[acks, "## Undo", "\"Acks\": 1"]);
    assert_has(
        &remedy(&report, "Few retries"),
        &["\"MessageSendMaxRetries\": 2147483647"],
    );
    assert_has(
        &remedy(&report, "auto.offset.reset=latest"),
        &["\"AutoOffsetReset\": \"Earliest\""],
    );
}

#[test]
fn librdkafka_must_store_each_offset_after_the_work() {
    let title = "librdkafka commits a record that is still in work";
    let text = file("pastes/librdkafka-auto-commit.properties");
    let early = report(&[&text]);
    assert_eq!(warnings(&early), [format!("{title}: The consumer")]);
    assert_has(
        &remedy(&early, title),
        &["enable.auto.offset.store=false", "store each offset after the work"],
    );
    assert_has(
        &remedy(&report(&[&file("pastes/appsettings.json")]), title),
        &["\"EnableAutoOffsetStore\": false"],
    );
    for safe in [
        &text.replace("commit=true", "commit=false"),
        "group.id=g\nenable.auto.commit=true",
    ] {
        assert!(report(&[safe]).risks.is_empty(), "{safe}");
    }
}
