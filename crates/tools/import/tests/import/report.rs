//! What a report says, and what it does not claim to know.

use crate::{cluster, describe, report};
use partitura_import::{Report, Statement};
use partitura_run::plan::link::Link;

fn lines(statements: &[Statement]) -> Vec<String> {
    let line = |statement: &Statement| format!("{} {}", statement.text, statement.partitions).trim().to_owned();
    statements.iter().map(line).collect()
}

fn assumes(report: &Report, words: &str) -> bool {
    report.assumptions.iter().any(|sentence| sentence.contains(words))
}

#[test]
fn a_healthy_topic_only_changes_its_leaders() {
    let report = report(&describe("t", "min.insync.replicas=2", &["1,2,3", "2,3,1"]));
    assert_eq!(report.summary(), "3 brokers, 1 topic and 2 partitions");
    assert_eq!(lines(&report.now()), ["No partition is offline or under-replicated."]);
    assert_eq!(
        lines(&report.failures[1].statements()),
        [
            "Nothing stops for longer than the failover.",
            "1 partition gets a new leader. t: P1"
        ]
    );
    assert!(report.assumptions.len() == 1 && assumes(&report, "controllers"));
}

#[test]
fn with_a_broker_down_the_next_failure_stops_writes() {
    let orders = describe("orders", "min.insync.replicas=2", &["1,2,3/1,2", "3,1/1/Elr: 3"]);
    let report = report(&(orders + &describe("audit", "min.insync.replicas=1", &["3//Elr: 3"])));
    let refuses = "1 partition refuses writes with acks=all: fewer than min.insync.replicas are in sync.";
    assert_eq!(
        lines(&report.now()),
        [
            "1 partition is offline. audit: P0",
            &format!("{refuses} orders: P1"),
            "2 partitions are under-replicated. orders: P0, P1",
        ]
    );
    assert_eq!(
        lines(&report.failures[0].statements()),
        [
            "1 partition goes offline. orders: P1",
            &format!("{refuses} orders: P0"),
            "1 partition gets a new leader. orders: P0",
        ]
    );
    assert!(report.failures[2].is_down && !report.is_healthy());
}

#[test]
fn a_missing_min_insync_replicas_is_unknown_and_not_taken_for_1() {
    let report = report(&describe("t", "", &["1,2,3", "2,3,1/2,3"]));
    let unknown = "may refuse writes with acks=all: min.insync.replicas is unknown.";
    assert_eq!(lines(&report.now())[1], format!("1 partition {unknown} t: P1"));
    assert_eq!(
        lines(&report.failures[2].statements()),
        [format!("2 partitions {unknown} t: P0, P1")]
    );
    assert!(report.topics[0].min_isr.is_none() && assumes(&report, "min.insync.replicas is unknown for t."));
}

#[test]
fn an_unclean_election_needs_a_running_replica() {
    let configs = "min.insync.replicas=1,unclean.leader.election.enable=true";
    let failure = &report(&describe("t", configs, &["1,2/1", "1,3/1", "2"])).failures[0];
    assert_eq!(
        [failure.unclean.of_topic("t"), failure.offline.of_topic("t")],
        [[0], [1]]
    );
}

#[test]
fn a_filtered_output_and_a_minimum_above_the_replicas_are_named() {
    let whole = describe("t", "min.insync.replicas=2", &["1", "2"]);
    let filtered = report(whole.lines().last().unwrap());
    assert!(assumes(&filtered, "partitions of t may be missing") && assumes(&filtered, "Unclean leader election"));
    assert!(assumes(&report(&whole), "Kafka 3.7 or later") && report(&whole).is_healthy());
}

#[test]
fn a_run_says_what_it_lacks() {
    let replicas: Vec<String> = (0..200)
        .map(|index| format!("{},{}", index % 20, (index + 1) % 20))
        .collect();
    let cluster = cluster(&describe(
        "__t",
        "",
        &replicas.iter().map(String::as_str).collect::<Vec<_>>(),
    ));
    let (link, problems) = Link::parse(&cluster.link_to("__t").unwrap());
    assert_eq!(problems, []);
    let text = link.origin.unwrap().task.clone().unwrap().text;
    assert!(
        text.contains("only 110 of its partitions") && text.contains("min.insync.replicas is unknown"),
        "{text}"
    );
    assert!(
        cluster
            .link_to("u")
            .unwrap_err()
            .contains("does not describe the topic u")
    );
}
