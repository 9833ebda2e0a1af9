//! What follows from the ids of clients: quotas by `client.id`, and fencing by `transactional.id`.

use crate::fixtures::four_keys;
use partitura_engine::base::{ErrorCode, Micros, SECOND, TopicIndex};
use partitura_engine::observe::{Metric, Readings};
use partitura_engine::sim::World;
use partitura_harness::{TestSetup, act_at};

/// By how much a metric of the first two topics grows between two times.
fn growth(world: &mut World, metric: &str, from: Micros, until: Micros) -> [u64; 2] {
    let mut at = |time: Micros| {
        world.run_until(time);
        [0, 1].map(|topic| Readings::new(world.on_topic(TopicIndex(topic))).value(Metric::named(metric).unwrap(), None))
    };
    let before = at(from);
    let after = at(until);
    [0, 1].map(|topic| after[topic] - before[topic])
}

/// Two topics on one broker. Each gets 40 records of 1000 bytes a second.
fn two_topics() -> TestSetup {
    let common = "brokers=1 replication.factor=1 offsets.topic.replication.factor=1 more.topics=payments partitions=1 \
        producers=1 consumers=1 value.bytes=1000 logs/rate=40 payments/rate=40 quota.window.num=3 batch.size=2000";
    four_keys("logs").set(common)
}

#[test]
fn a_quota_of_one_id_comes_before_the_default_which_returns_when_it_is_deleted() {
    let mut world = two_topics().set("producer_byte_rate=20000").start();
    act_at(
        &mut world,
        SECOND,
        "alter-configs:clients/logs:producer_byte_rate=10000",
    );
    let [logs, payments] = growth(&mut world, "acknowledged", 10 * SECOND, 30 * SECOND);
    assert!(
        (160..220).contains(&logs) && (300..420).contains(&payments),
        "{logs} {payments}"
    );
    act_at(&mut world, 30 * SECOND, "alter-configs:clients/logs:producer_byte_rate");
    let [logs, _] = growth(&mut world, "acknowledged", 35 * SECOND, 55 * SECOND);
    assert!((300..420).contains(&logs), "{logs}");
    assert_eq!(world.not_done(), []);
}

#[test]
fn producers_with_one_id_share_its_quota() {
    let mut world = two_topics().set("client.id=shop").start();
    act_at(
        &mut world,
        SECOND,
        "alter-configs:clients/shop:producer_byte_rate=2.0E4",
    );
    let [logs, payments] = growth(&mut world, "acknowledged", 10 * SECOND, 30 * SECOND);
    assert!((300..420).contains(&(logs + payments)), "{logs} {payments}");
}

#[test]
fn each_broker_has_the_whole_quota() {
    let settings = "more.topics=payments partitions=3 producers=1 key=none partitioner.class=round-robin \
        value.bytes=1000 logs/rate=100 quota.window.num=3 batch.size=2000";
    let mut world = four_keys("logs").set(settings).start();
    act_at(
        &mut world,
        SECOND,
        "alter-configs:clients/logs:producer_byte_rate=10000",
    );
    let [logs, _] = growth(&mut world, "acknowledged", 10 * SECOND, 30 * SECOND);
    assert!((480..660).contains(&logs), "{logs}");
}

#[test]
fn a_quota_for_the_id_of_consumers_slows_only_them() {
    let mut world = two_topics()
        .set("readers/group.client.id=archive max.partition.fetch.bytes=3000")
        .start();
    act_at(
        &mut world,
        SECOND,
        "alter-configs:clients/archive:consumer_byte_rate=10000",
    );
    let [logs, _] = growth(&mut world, "processed", 10 * SECOND, 30 * SECOND);
    assert!((100..220).contains(&logs), "{logs}");
    assert_eq!(
        world.first().writes().acknowledged.div_ceil(300),
        4,
        "the producer is not throttled"
    );
}

#[test]
fn a_quota_that_limits_no_client_is_reported() {
    let mut world = two_topics().start();
    act_at(
        &mut world,
        3 * SECOND,
        "alter-configs:clients/log:producer_byte_rate=1000",
    );
    act_at(
        &mut world,
        4 * SECOND,
        "alter-configs:clients/logs:consumer_byte_rate=1000",
    );
    act_at(
        &mut world,
        5 * SECOND,
        "alter-configs:clients/logs:producer_byte_rate=0",
    );
    assert_eq!(growth(&mut world, "throttled_ms", 5 * SECOND, 10 * SECOND), [0, 0]);
    let errors: Vec<_> = world.not_done().iter().map(|entry| entry.error).collect();
    assert_eq!(errors, [None, None, Some(ErrorCode::InvalidRequest)]);
    assert_eq!(world.not_done()[0].why, World::NO_CLIENT_WITH_ID);
}

const LEDGER: &str = "more.topics=other partitions=1 producers=2 ledger/rate=10 transactional.id=writer \
    transaction.state.log.num.partitions=1";

#[test]
fn the_producers_of_a_topic_have_transactional_ids_of_their_own() {
    let mut world = four_keys("ledger").set(LEDGER).start();
    assert_eq!(growth(&mut world, "calls_threw", 0, 10 * SECOND)[0], 0);
    let ids: Vec<&str> = world.transactions().map(|(id, _)| &**id).collect();
    assert_eq!(ids, ["writer-1", "writer-2"]);
}

#[test]
fn producers_with_one_transactional_id_fence_each_other_until_one_gets_another() {
    let mut world = four_keys("ledger")
        .set(LEDGER)
        .set("transaction.id.suffix=none")
        .start();
    assert!(growth(&mut world, "calls_threw", 10 * SECOND, 20 * SECOND)[0] >= 5);
    act_at(&mut world, 20 * SECOND, "transactional-id:p2:second");
    assert_eq!(growth(&mut world, "calls_threw", 24 * SECOND, 34 * SECOND)[0], 0);
    assert!(growth(&mut world, "acknowledged", 34 * SECOND, 39 * SECOND)[0] >= 35);
    let ids: Vec<&str> = world.transactions().map(|(id, _)| &**id).collect();
    assert_eq!(ids, ["second", "writer"]);
}
