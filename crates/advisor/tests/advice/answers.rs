//! Each file of `tests/pastes` gives the answer that `answers.json` has for it.

use crate::{assert_has, file, prove};
use partitura_advisor::Session;
use partitura_advisor::proof::{ProofOutcome, Verdict};
use serde_json::Value;

/// A format that is named and refused, because it lacks the ids of the replicas.
const REFUSED: &str = "exporter.txt";

/// A test for each file, with words that its report must have in this order.
macro_rules! files {
    ($($test:ident: $file:literal $says:expr,)*) => {
        const FILES: &[&str] = &[$($file),*];
        $(#[test] fn $test() { check($file, &$says); })*
    };
}

files! {
    healthy: "healthy.txt" [],
    now_all_offline: "now-all-offline.txt" ["All 3 partitions are offline", "no failure can stop more"],
    now_broker_down: "now-broker-down.txt"
        ["Broker 3 is down", "1 partition is below", "bakery.invoices", "4 partitions are under-replicated"],
    two_brokers: "two-brokers.txt" ["bakery.recipes", "needs a third broker", "bakery.payments"],
    one_of_three_down: "one-of-three-down.txt" [],
    one_controller: "one-controller.txt" ["Broker 1 is the only controller", "no leader is elected"],
    old_minimum_above_replicas: "old-minimum-above-replicas.txt"
        ["Brokers before Kafka 3.7 refuse every write with acks=all"],
    only_replica_in_sync: "only-replica-in-sync.txt"
        ["Do not change the setting now", "loses records if unclean election is on"],
    minimum_above_replicas: "minimum-above-replicas.txt" ["3 replicas and min.insync.replicas=2"],
    unequal_replicas: "unequal-replicas.txt" [],
    kcat_list: "kcat-list.txt" [],
    rpk_topic: "rpk-topic.txt" [],
    kafkactl_topic: "kafkactl-topic.txt" [],
    exporter: "exporter.txt" [],
    reassignment: "reassignment.json" [],
    describe_with_prefix: "describe-with-prefix.txt" [],
    group_alone: "group-alone.txt" ["Nearly all of its lag is in partition 1"],
    group_rebalancing: "group-rebalancing.txt" ["It is rebalancing"],
    group_idle_members: "group-idle-members.txt" ["2 of its 5 members have no partition"],
    rpk_group: "rpk-group.txt" [],
    two_groups: "two-groups.txt" [],
    spring_nonprod: "spring-nonprod.yml" ["profile default"],
    spring_active_profile: "spring-active-profile.yml" ["profile live"],
    spring_placeholders: "spring-placeholders.yml" [],
    spring_dotted: "spring-dotted.yml" [],
    spring_unknown_keys: "spring-unknown-keys.yml" ["max-poll-interval-ms"],
    spring_cloud_stream: "spring-cloud-stream.yml" [],
    librdkafka: "librdkafka.properties" ["(librdkafka)"],
    quarkus: "quarkus.properties" [],
    micronaut: "micronaut.yml" ["The producer payments"],
    client_log: "client-log.txt" [],
    compose_three: "compose-three.yml" ["is made up"],
    strimzi_alone: "strimzi-alone.yaml" ["is made up"],
    helm_values: "helm-values.yaml" ["is made up"],
    topics: "topics.tf" [],
    api_keys: "api-keys.json" [],
}

fn answers() -> Value {
    serde_json::from_str::<Value>(&file("pastes/answers.json")).unwrap()["files"].take()
}

#[test]
fn each_answer_has_a_test() {
    let mut tested = FILES.to_vec();
    tested.sort_unstable();
    assert!(answers().as_object().unwrap().keys().eq(tested));
}

fn check(name: &str, says: &[&str]) {
    let wanted = &answers()[name];
    let mut session = Session::default();
    for name in wanted["paste_first"].as_str().into_iter().chain([name]) {
        session.add(file(&format!("pastes/{name}")).as_bytes(), None);
    }
    let report = session.report();
    let refusal = report.receipts.last().unwrap().refusal.as_ref();
    assert_eq!(refusal.is_some(), name == REFUSED, "{refusal:?}");
    assert_eq!(report.cluster.keys.is_some(), wanted["kind"] == "secrets");
    if let Some(refusal) = refusal {
        assert!(
            refusal.reason.contains("kafka_exporter") && refusal.command.is_some(),
            "{refusal:?}"
        );
        return;
    }
    let verdicts: Vec<Verdict> = report.risks.iter().map(|risk| prove(&report, risk)).collect();
    for (risk, verdict) in report.risks.iter().zip(&verdicts) {
        assert_eq!(
            verdict.outcome,
            ProofOutcome::Remedied,
            "{}: {}",
            risk.rule.title,
            verdict.text
        );
    }
    let text = report.to_json(&verdicts, &[]);
    let found: Value = serde_json::from_str(&text).unwrap();
    // With a file before it, the answer has only what the second one adds.
    if wanted["paste_first"].is_null() {
        for field in [
            "broker_count",
            "broker_ids",
            "brokers_down",
            "controller_count",
            "topics",
        ] {
            assert_eq!(found[field], wanted[field], "{field}");
        }
    }
    let groups = wanted["groups"].as_object().unwrap();
    assert!(found["groups"].as_object().unwrap().keys().eq(groups.keys()));
    for (group, fields) in groups {
        for (field, value) in fields.as_object().unwrap() {
            assert_eq!(found["groups"][group][field], *value, "{field} of {group}");
        }
    }
    for (setting, value) in wanted["settings"].as_object().unwrap() {
        assert_eq!(found["settings"][setting], *value, "{setting}");
    }
    for (field, is_shown) in [("warnings", true), ("no_warnings", false)] {
        for title in wanted[field].as_array().unwrap() {
            assert_eq!(
                found["warnings"].as_array().unwrap().contains(title),
                is_shown,
                "{title}"
            );
        }
    }
    assert_has(&text, says);
}
