//! The steps of remedies, and that the runs find a remedy out if it does not remedy.

use crate::{assert_has, describe, file, prove, remedy, report, risk, sound};
use partitura_advisor::Report;
use partitura_advisor::proof::ProofOutcome;
use partitura_advisor::remedy_plan::Step;
use partitura_engine::setup::Setting;

const EVERY_REPLICA: &str = "min.insync.replicas needs every replica";
const MINIMUM_OF_ONE: &str = "min.insync.replicas=1";

/// The standing of a risk whose remedy has lost some steps, or has them in another order.
fn outcome_with(mut report: Report, title: &str, spoil: impl Fn(&mut Vec<Step>)) -> ProofOutcome {
    assert_eq!(prove(&report, risk(&report, title)).outcome, ProofOutcome::Remedied);
    let index = report.risks.iter().position(|risk| risk.rule.title == title).unwrap();
    spoil(&mut report.risks[index].cases[0].remedy.steps);
    prove(&report, &report.risks[index]).outcome
}

#[test]
fn more_copies_alone_do_not_remedy_a_minimum_of_three() {
    let report = report(&[&file("pastes/minimum-above-replicas.txt")]);
    assert_has(
        &remedy(&report, EVERY_REPLICA),
        &[
            "## Do",
            "min.insync.replicas=2",
            "--execute",
            "## Undo",
            "--execute",
            "--add-config $before",
        ],
    );
    let only_replicas = |steps: &mut Vec<Step>| steps.retain(|step| matches!(step, Step::AddReplicas { .. }));
    assert_eq!(
        outcome_with(report, EVERY_REPLICA, only_replicas),
        ProofOutcome::NotRemedied
    );
}

#[test]
fn a_higher_minimum_waits_for_the_copies() {
    let report = report(&[&file("pastes/only-replica-in-sync.txt")]);
    let parts = [
        "Do not change the setting now",
        "bakery.vans: P0",
        "--under-replicated-partitions",
        "--add-config min.insync.replicas=2",
    ];
    assert_has(&remedy(&report, MINIMUM_OF_ONE), &parts);
    assert_eq!(
        outcome_with(report, MINIMUM_OF_ONE, |steps| _ = steps.remove(0)),
        ProofOutcome::NotRemedied
    );
}

#[test]
fn a_minimum_above_the_copies_is_lowered_while_new_ones_catch_up() {
    let report = report(&[&describe("t", "min.insync.replicas=2", &["1", "2", "3"])]);
    assert_has(
        &remedy(&report, "Only one replica"),
        &[
            "--add-config min.insync.replicas=1",
            "--execute",
            "--add-config min.insync.replicas=2",
            "## Check",
        ],
    );
    let only_replicas = |steps: &mut Vec<Step>| steps.retain(|step| matches!(step, Step::AddReplicas { .. }));
    assert_eq!(
        outcome_with(report, "Only one replica", only_replicas),
        ProofOutcome::NotRemedied
    );
}

#[test]
fn acks_all_waits_for_a_partition_that_is_below_its_minimum() {
    let broken = report(&[&file("pastes/now-broker-down.txt"), "acks=1"]);
    let parts = [
        "Do not change the setting now",
        "bakery.invoices: P0",
        "Start broker 3",
        "acks=all",
    ];
    assert_has(&remedy(&broken, "acks is not all"), &parts);
    assert!(!remedy(&report(&[&sound(), "acks=1"]), "acks is not all").contains("Do not"));
}

#[test]
fn a_restart_of_the_brokers_names_the_partitions_that_it_stops() {
    let title = "No controlled shutdown";
    let setting = "controlled.shutdown.enable=false";
    let broken = report(&[&file("pastes/now-broker-down.txt"), setting]);
    assert_has(
        &remedy(&broken, title),
        &[
            "must restart",
            "bakery.invoices: P0, P1",
            "Start broker 3",
            "enable=true",
        ],
    );
    assert!(!remedy(&report(&[&sound(), setting]), title).contains("must restart"));
}

#[test]
fn the_undoing_knows_whether_a_topic_had_the_value_itself() {
    let topic = describe("t", "min.insync.replicas=1", &["1,2,3"]);
    let undo = |texts: &[&str]| {
        remedy(&report(texts), MINIMUM_OF_ONE)
            .split_once("## Undo")
            .unwrap()
            .1
            .to_owned()
    };
    assert_has(
        &undo(&[&topic]),
        &["if before=", "--add-config $before", "else", "--delete-config"],
    );
    let own = "Dynamic configs for topic t are:\n  min.insync.replicas=1 sensitive=false \
               synonyms={DYNAMIC_TOPIC_CONFIG:min.insync.replicas=1}";
    assert!(!undo(&[&topic, own]).contains("--delete-config"));
    assert!(!undo(&[&topic, "Dynamic configs for topic t are:\n"]).contains("--add-config"));
    assert!(!undo(&[&describe("t", "", &["1,2,3"])]).contains("--add-config"));
}

#[test]
fn a_dead_broker_gets_no_copy() {
    let others = describe("u", "min.insync.replicas=2", &["1,2,3/1,3", "4,2,3/4,3"]);
    let remedy = remedy(&report(&[&describe("t", "", &["1"]), &others]), "Only one replica");
    assert!(
        remedy.contains(r#""replicas":[1,3,4]"#) && !remedy.contains("Start broker"),
        "{remedy}"
    );
}

#[test]
fn new_copies_go_to_other_zones_and_are_spread() {
    let report = report(&[&file("harbour/topics-describe-all.txt")]);
    let zones = partitura_advisor::failure::zones(&report.state);
    let steps = report
        .risks
        .iter()
        .flat_map(|risk| &risk.cases)
        .flat_map(|case| &case.remedy.steps);
    let moves: Vec<_> = steps
        .filter_map(|step| {
            if let Step::AddReplicas { moves, .. } = step {
                Some(moves)
            } else {
                None
            }
        })
        .flatten()
        .collect();
    assert!(moves.len() > 10 && zones.len() == 3);
    for one in &moves {
        assert!(
            zones
                .iter()
                .all(|zone| zone.brokers.iter().any(|id| one.after.contains(id))),
            "{one:?}"
        );
    }
    assert!(
        report
            .state
            .brokers
            .ids
            .iter()
            .all(|id| moves.iter().any(|one| one.after[one.before.len()..].contains(id)))
    );
}

#[test]
fn only_the_partitions_with_too_few_copies_move() {
    let remedy = remedy(&report(&[&file("pastes/unequal-replicas.txt")]), "Only one replica");
    assert!(
        remedy.contains(r#""partition":2"#) && !remedy.contains(r#""partition":1"#),
        "{remedy}"
    );
}

#[test]
fn a_reassignment_that_is_under_way_ends_first() {
    let moving = describe("t", "", &["2,1/1/Adding Replicas: 2\tRemoving Replicas: 1\tElr: "]);
    let report = report(&[&moving, &describe("u", "min.insync.replicas=2", &["1,2,3"])]);
    assert_has(
        &remedy(&report, "Only one replica"),
        &["under way", r#""replicas":[2,1,3]"#, "## Undo", r#""replicas":[2]"#],
    );
    assert_eq!(
        prove(&report, risk(&report, "Only one replica")).outcome,
        ProofOutcome::Remedied
    );
}

#[test]
fn the_rules_are_about_the_replicas_that_a_reassignment_leaves() {
    let growing = report(&[&describe(
        "t",
        "",
        &["1,2,3/1/Adding Replicas: 2,3\tRemoving Replicas: \tElr: "],
    )]);
    assert_eq!(growing.risks.len(), 1);
    let minimum = remedy(&growing, MINIMUM_OF_ONE);
    assert_has(
        &minimum,
        &["Do not change the setting now", "under way", "min.insync.replicas=2"],
    );
    assert!(!minimum.contains("--execute"), "{minimum}");
    assert_eq!(prove(&growing, &growing.risks[0]).outcome, ProofOutcome::Remedied);

    let moving = "1,4,2,3/1,2,3/Adding Replicas: 4\tRemoving Replicas: 2,3\tElr: ";
    let shrinking = report(&[&describe("t", "min.insync.replicas=2", &[moving])]);
    assert_has(
        &remedy(&shrinking, EVERY_REPLICA),
        &["under way", r#""replicas":[1,4,2]"#],
    );
}

#[test]
fn a_remedy_is_written_as_the_pasted_file_writes_settings() {
    let strimzi = "apiVersion: v1\nkind: List\nitems:\n- { apiVersion: kafka.strimzi.io/v1, kind: KafkaTopic, \
                   metadata: { name: t } }";
    let of_topic = remedy(&report(&[strimzi, &describe("t", "", &["1,2,3"])]), MINIMUM_OF_ONE);
    assert_has(
        &of_topic,
        &[
            "For t, set this in the KafkaTopic",
            "spec:\n  config:\n    min.insync.replicas: \"2\"",
        ],
    );
    let of_brokers = remedy(&report(&[&file("pastes/compose-three.yml")]), EVERY_REPLICA);
    assert_has(
        &of_brokers,
        &[
            "KAFKA_MIN_INSYNC_REPLICAS: \"2\"",
            "placeholder",
            "## Undo",
            "KAFKA_MIN_INSYNC_REPLICAS: \"3\"",
        ],
    );
    let of_client = remedy(
        &report(&[&sound(), &file("pastes/librdkafka.properties")]),
        "acks is not all",
    );
    assert_has(
        &of_client,
        &["request.required.acks=all", "## Undo", "request.required.acks=1"],
    );
}

#[test]
fn settings_that_need_each_other_come_with_one_restart() {
    let idempotence = remedy(&report(&["acks=1"]), "The producer is not idempotent");
    assert_eq!(idempotence.matches("restart").count(), 1);
    assert_has(
        &idempotence,
        &["all of these", "enable.idempotence=true", "acks=all", "## Check"],
    );
}

#[test]
fn the_first_retries_come_with_idempotence() {
    let report = report(&["retries=0\nenable.idempotence=false"]);
    assert_eq!(
        risk(&report, "Few retries").remedy_text(),
        "retries=2147483647 and enable.idempotence=true"
    );
}

#[test]
fn a_default_of_the_brokers_is_also_set_where_it_wins_over_their_files() {
    let remedy = remedy(&report(&[&file("pastes/compose-three.yml")]), EVERY_REPLICA);
    assert_has(
        &remedy,
        &[
            "broker and controller",
            "--entity-default --alter --add-config min.insync.replicas=2",
            "## Check",
        ],
    );
}

#[test]
fn an_interval_that_no_record_fits_into_is_raised() {
    let report = report(&["max.poll.interval.ms=10"]);
    assert_eq!(report.risks[0].remedy_text(), "max.poll.interval.ms=300000");
    assert_eq!(prove(&report, &report.risks[0]).outcome, ProofOutcome::Remedied);
}

#[test]
fn a_partition_that_no_run_can_reach_leaves_the_others_to_play() {
    let configs = "min.insync.replicas=2,unclean.leader.election.enable=true";
    let report = report(&[&describe("t", configs, &["1,2", "3,2//Elr: 3"])]);
    assert_eq!(
        prove(&report, risk(&report, EVERY_REPLICA)).outcome,
        ProofOutcome::Remedied
    );
}

#[test]
fn a_lower_minimum_waits_for_an_offline_partition() {
    let report = report(&[&describe("t", "min.insync.replicas=3", &["3,7,1//Elr: 7"])]);
    assert_has(
        &remedy(&report, EVERY_REPLICA),
        &[
            "would stay offline",
            "Start brokers 1, 3 and 7",
            "min.insync.replicas=2",
        ],
    );
    assert_eq!(
        outcome_with(report, EVERY_REPLICA, |steps| _ = steps.remove(0)),
        ProofOutcome::NotRemedied
    );
}

#[test]
fn each_kind_of_remedy_of_a_risk_is_played() {
    let two = describe("two", "min.insync.replicas=2", &["1,2"]);
    let three = describe("three", "min.insync.replicas=3", &["1,2,3"]);
    let report = report(&[&two, &three]);
    let proof = partitura_advisor::proof::Proof::new(&report, risk(&report, EVERY_REPLICA)).unwrap();
    for topic in ["two", "three"] {
        assert_eq!(
            proof
                .trials()
                .filter(|trial| trial.script.value(Setting::TOPIC) == Some(topic))
                .count(),
            20
        );
    }
}
