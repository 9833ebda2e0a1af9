//! Each rule flags one design, in which its runs show the harm and its remedy prevents it. The rule does not flag a
//! similar design.

use super::parts::DesignParts;
use super::proof::{Pair, Proof};
use super::risk::Risk;
use super::rule::Rule;
use super::rules;
use partitura_engine::sim::World;
use partitura_run::Plan;
use partitura_run::plan::link::Link;

const PIPELINE: &str = "group.id=step;more.topics=out;more.groups=last:1;step/output.topic=out;last/group.topics=out";
const ORDERED: &str = "failure.policy=retry-topics;retry.keep.order=on";
/// Three consumers on three partitions.
const LOADED: &str = "rate=100";

/// A rule's title and two designs, as parts of a link: what they share, what is harmful, and what is harmless.
#[rustfmt::skip]
const EXAMPLES: [[&str; 4]; 27] = [
    ["Only one replica", "min.insync.replicas=1", "replication.factor=1", "replication.factor=2"],
    ["min.insync.replicas needs every replica", LOADED, "min.insync.replicas=3", "min.insync.replicas=2"],
    ["min.insync.replicas=1", "min.insync.replicas=1", "replication.factor=3", "replication.factor=1"],
    ["Unclean leader election", LOADED, "unclean.leader.election.enable=true", "unclean.leader.election.enable=false"],
    ["A short retention", "retention.ms=3600000", "cleanup.policy=delete", "cleanup.policy=compact"],
    ["A small retention.bytes", "cleanup.policy=compact,delete", "retention.bytes=1000000", "retention.bytes=-1"],
    ["acks is not all", LOADED, "acks=1", "acks=all"],
    ["The producer is not idempotent", LOADED, "enable.idempotence=false", "retries=3"],
    ["Few retries", LOADED, "retries=3", "retries=1000"],
    ["A short delivery.timeout.ms", "request.timeout.ms=3000", "delivery.timeout.ms=6000", "delivery.timeout.ms=30000"],
    ["Java and librdkafka hash keys differently", "producers=2",
        "partitioner.class=default,consistent_random", "partitioner.class=default,murmur2_random"],
    ["max.poll.records does not fit into max.poll.interval.ms", "max.poll.records=10000",
        "max.poll.interval.ms=300000", "max.poll.interval.ms=600000"],
    ["auto.offset.reset=latest", LOADED, "auto.offset.reset=latest", "auto.offset.reset=earliest"],
    ["A large fetch.min.bytes", LOADED, "fetch.min.bytes=65536", "fetch.min.bytes=1"],
    ["Rare commits", "enable.auto.commit=true", "auto.commit.interval.ms=3600000", "auto.commit.interval.ms=30000"],
    ["A long session timeout", LOADED, "session.timeout.ms=600000", "session.timeout.ms=60000"],
    ["Rare heartbeats", "session.timeout.ms=10000", "heartbeat.interval.ms=9000", "heartbeat.interval.ms=5000"],
    ["Aborted records are read", PIPELINE, "step/processing.guarantee=exactly_once_v2", LOADED],
    ["Retries without backoff", PIPELINE, "retry.delays.ms=1,1,21000", "retry.delays.ms=1,100"],
    ["Retries outlast max.poll.interval.ms", "max.poll.interval.ms=33000",
        "failure.policy=in-place", "failure.policy=seek-back"],
    ["Workers with enable.auto.commit", "workers=4", "enable.auto.commit=true", "enable.auto.commit=false"],
    ["No DLQ for a poison pill", LOADED, "retry.poison=on", "retry.poison=off"],
    ["Retries end within a minute", ORDERED, "retry.delays.ms=1000,5000", "retry.delays.ms=1000,60000"],
    ["A count without transactions", PIPELINE, "step/stream.operation=count",
        "step/stream.operation=count;step/processing.guarantee=exactly_once_v2"],
    ["Only one partition", LOADED, "partitions=1", "partitions=2"],
    ["Idle consumers", LOADED, "consumers=5", "consumers=4"],
    ["Little headroom", LOADED, "processing.ms=27", "processing.ms=24"],
];

/// Returns the rule with this title and its runs, if it flags the design.
fn proof(title: &str, shared: &str, own: &str) -> Option<(&'static Rule, Proof)> {
    let (link, problems) = Link::parse(&format!("v1;scenario=empty-cluster;{shared};{own}"));
    assert_eq!(problems, [], "{title}");
    let parts = DesignParts::new(&link.plan(link.lesson()).setup().unwrap());
    let risk = Risk::all(&parts).into_iter().find(|risk| risk.rule.title == title)?;
    Some((risk.rule, Proof::new(&risk)))
}

/// Asserts that the remedy prevents the harm, and stops no writes by itself.
fn assert_is_remedied(rule: &Rule, pair: &Pair) {
    let readings = pair.with_remedy.play().unwrap();
    assert_eq!(readings[1].stopped_us(), 0, "{}", rule.title);
    assert!(!rule.harm.has_occurred(&readings[1], &readings[2]), "{}", rule.title);
}

#[test]
fn each_rule_flags_only_its_harmful_example() {
    for rule in rules::all() {
        let [title, shared, harmful, harmless] = EXAMPLES.into_iter().find(|row| row[0] == rule.title).unwrap();
        assert!(proof(title, shared, harmful).is_some(), "{title}");
        assert!(proof(title, shared, harmless).is_none(), "{title}");
    }
}

#[test]
fn the_link_opens_the_runs_that_were_played() {
    let (rule, proof) = proof("Only one replica", "min.insync.replicas=1", "replication.factor=1").unwrap();
    let (link, problems) = Link::parse(&proof.first_harm().unwrap().unwrap());
    assert_eq!(problems, []);
    let digest = |plan: Plan| {
        let mut world = World::new(&plan.scripted().unwrap().setup);
        world.run_until(link.at_us.unwrap());
        world.trace().digest()
    };

    let pair = &proof.pairs[0];
    let linked = [link.plan(link.lesson()), link.right_plan(link.lesson()).unwrap()];
    let played = [&pair.without_remedy, &pair.with_remedy].map(|trial| trial.script.plan().unwrap());
    assert_eq!(linked.map(digest), played.map(digest));
    assert_is_remedied(rule, pair);
}

mod sweep {
    use super::*;

    #[test]
    fn each_risk_is_confirmed_and_its_remedy_prevents_the_harm_in_every_run() {
        for [title, shared, harmful, _] in EXAMPLES {
            let (rule, proof) = proof(title, shared, harmful).unwrap();
            assert!(proof.first_harm().unwrap().is_some(), "{title}");
            proof.pairs.iter().for_each(|pair| assert_is_remedied(rule, pair));
        }
    }
}
