//! What follows from the ids of clients: quotas by `client.id`, and fencing by `transactional.id`.

use partitura_engine::base::{ErrorCode, TopicIndex};
use partitura_engine::observe::{Metric, Readings};
use partitura_engine::setup::{ScopedSetting, Setup, apply_all, parse_action, validate};
use partitura_engine::sim::World;

/// A run with these settings, written as `name=value` with spaces between them.
pub(crate) fn world_with(topic: &str, settings: &str) -> Result<World, String> {
    let mut setup = Setup::new(7, topic);
    let common =
        "own.keys=a,b,c,d group.initial.rebalance.delay.ms=100 offsets.topic.num.partitions=1 start.producers.ms=2000";
    let parts = common.split(' ').chain(settings.split_whitespace());
    let parts = parts.filter_map(|part| part.split_once('='));
    let settings: Vec<_> = parts
        .map(|(name, value)| (ScopedSetting::named(name).unwrap(), value.to_owned()))
        .collect();
    apply_all(&settings, &mut setup)?;
    validate(&setup).map_err(|problem| problem.message)?;
    Ok(World::new(&setup))
}

/// Plays until that second, and then carries out the action.
pub(crate) fn act(world: &mut World, at_s: u64, action: &str) {
    world.run_until(at_s * 1_000_000);
    world.command(&parse_action(action).unwrap());
}

/// By how much a metric of the first two topics grows between two seconds.
fn growth(world: &mut World, metric: &str, from_s: u64, until_s: u64) -> [u64; 2] {
    let mut at = |second: u64| {
        world.run_until(second * 1_000_000);
        [0, 1].map(|topic| Readings::new(world.on_topic(TopicIndex(topic))).value(Metric::named(metric).unwrap(), None))
    };
    let before = at(from_s);
    let after = at(until_s);
    [0, 1].map(|topic| after[topic] - before[topic])
}

/// Two topics on one broker. Each gets 40 records of 1000 bytes a second.
fn two_topics(settings: &str) -> World {
    let common = "brokers=1 replication.factor=1 offsets.topic.replication.factor=1 more.topics=payments partitions=1 \
        producers=1 consumers=1 value.bytes=1000 logs/rate=40 payments/rate=40 quota.window.num=3 batch.size=2000";
    world_with("logs", &format!("{common} {settings}")).unwrap()
}

#[test]
fn a_quota_of_one_id_comes_before_the_default_which_returns_when_it_is_deleted() {
    let mut world = two_topics("producer_byte_rate=20000");
    act(&mut world, 1, "alter-configs:clients/logs:producer_byte_rate=10000");
    let [logs, payments] = growth(&mut world, "acknowledged", 10, 30);
    assert!(
        (160..220).contains(&logs) && (300..420).contains(&payments),
        "{logs} {payments}"
    );
    act(&mut world, 30, "alter-configs:clients/logs:producer_byte_rate");
    let [logs, _] = growth(&mut world, "acknowledged", 35, 55);
    assert!((300..420).contains(&logs), "{logs}");
    assert_eq!(world.not_done(), []);
}

#[test]
fn producers_with_one_id_share_its_quota() {
    let mut world = two_topics("client.id=shop");
    act(&mut world, 1, "alter-configs:clients/shop:producer_byte_rate=2.0E4");
    let [logs, payments] = growth(&mut world, "acknowledged", 10, 30);
    assert!((300..420).contains(&(logs + payments)), "{logs} {payments}");
}

#[test]
fn each_broker_has_the_whole_quota() {
    let settings = "more.topics=payments partitions=3 producers=1 key=none partitioner.class=round-robin \
        value.bytes=1000 logs/rate=100 quota.window.num=3 batch.size=2000";
    let mut world = world_with("logs", settings).unwrap();
    act(&mut world, 1, "alter-configs:clients/logs:producer_byte_rate=10000");
    let [logs, _] = growth(&mut world, "acknowledged", 10, 30);
    assert!((480..660).contains(&logs), "{logs}");
}

#[test]
fn a_quota_for_the_id_of_consumers_slows_only_them() {
    let mut world = two_topics("readers/group.client.id=archive max.partition.fetch.bytes=3000");
    act(&mut world, 1, "alter-configs:clients/archive:consumer_byte_rate=10000");
    let [logs, _] = growth(&mut world, "processed", 10, 30);
    assert!((100..220).contains(&logs), "{logs}");
    assert_eq!(
        world.first().writes().acknowledged.div_ceil(300),
        4,
        "the producer is not throttled"
    );
}

#[test]
fn a_quota_that_limits_no_client_is_reported() {
    let mut world = two_topics("");
    act(&mut world, 3, "alter-configs:clients/log:producer_byte_rate=1000");
    act(&mut world, 4, "alter-configs:clients/logs:consumer_byte_rate=1000");
    act(&mut world, 5, "alter-configs:clients/logs:producer_byte_rate=0");
    assert_eq!(growth(&mut world, "throttled_ms", 5, 10), [0, 0]);
    let errors: Vec<_> = world.not_done().iter().map(|entry| entry.error).collect();
    assert_eq!(errors, [None, None, Some(ErrorCode::InvalidRequest)]);
    assert_eq!(world.not_done()[0].why, World::NO_CLIENT_WITH_ID);
}

const LEDGER: &str = "more.topics=other partitions=1 producers=2 ledger/rate=10 transactional.id=writer \
    transaction.state.log.num.partitions=1";

#[test]
fn the_producers_of_a_topic_have_transactional_ids_of_their_own() {
    let mut world = world_with("ledger", LEDGER).unwrap();
    assert_eq!(growth(&mut world, "calls_threw", 0, 10)[0], 0);
    let ids: Vec<&str> = world.transactions().map(|(id, _)| &**id).collect();
    assert_eq!(ids, ["writer-1", "writer-2"]);
}

#[test]
fn producers_with_one_transactional_id_fence_each_other_until_one_gets_another() {
    let mut world = world_with("ledger", &format!("{LEDGER} transaction.id.suffix=none")).unwrap();
    assert!(growth(&mut world, "calls_threw", 10, 20)[0] >= 5);
    act(&mut world, 20, "transactional-id:p2:second");
    assert_eq!(growth(&mut world, "calls_threw", 24, 34)[0], 0);
    assert!(growth(&mut world, "acknowledged", 34, 39)[0] >= 35);
    let ids: Vec<&str> = world.transactions().map(|(id, _)| &**id).collect();
    assert_eq!(ids, ["second", "writer"]);
}
