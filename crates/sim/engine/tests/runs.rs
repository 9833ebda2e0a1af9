//! Complete runs, and properties that hold with any settings.

use partitura_engine::apps::workload::{KeyDistribution, KeyRule, ListedEvent, Rate, ZipfExponent};
use partitura_engine::base::{NodeId, Offset, SECOND};
use partitura_engine::observe::ClusterView;
use partitura_engine::sim::Command;
use partitura_engine::trace::{Fact, readable};
use partitura_engine::wire::Acks;
use partitura_harness::{TestSetup, drain};
use proptest::prelude::*;
use std::collections::BTreeMap;

fn forty_keys(seed: u64, rate: u32) -> TestSetup {
    let mut setup = TestSetup::new(seed, "orders");
    setup.broker.groups.initial_rebalance_delay_us = 0;
    setup.topics[0].producers_start_us = 500_000;
    setup.topics[0].workload.keys = (1..=40).map(|number| format!("key-{number}")).collect();
    setup.topics[0].workload.rate = Rate {
        per_second: rate,
        bursts: Vec::new(),
    };
    setup
}

#[test]
fn every_record_is_acknowledged_and_processed_once() {
    for acks in [Acks::None, Acks::Leader, Acks::All] {
        let mut setup = forty_keys(3, 500);
        setup.topics[0].producer.acks = acks;
        let mut world = setup.play(4 * SECOND);
        drain(&mut world, 26 * SECOND);
        let writes = world.first().writes();
        let reads = world.first().reads();
        assert!(writes.sent > 1_500, "{acks:?}");
        assert_eq!(
            (writes.acknowledged, reads.processed),
            (writes.sent, writes.sent),
            "{acks:?}"
        );
        let view = world.first().view();
        assert!(
            view.partitions
                .iter()
                .all(|p| p.progress.committed_lag.unwrap() == 0 && p.progress.waiting == 0),
            "{acks:?}"
        );
        assert!(view.replicas.iter().all(|r| r.high_watermark == r.log_end), "{acks:?}");
    }
}

#[test]
fn records_with_the_same_key_stay_in_order_and_in_one_partition() {
    let mut setup = forty_keys(5, 3_000);
    setup.groups[0].application.processing_us = 600;
    let mut world = setup.play(4 * SECOND);
    drain(&mut world, 26 * SECOND);
    assert_eq!(world.first().reads().out_of_order, 0);
    assert!(
        world
            .first()
            .writes()
            .subjects
            .iter()
            .all(|subject| subject.partitions() <= 1)
    );
}

#[test]
fn without_keys_records_of_a_subject_lose_their_order() {
    let mut setup = forty_keys(5, 3_000);
    setup.groups[0].application.processing_us = 600;
    setup.topics[0].workload.key = KeyRule::None;
    let mut world = setup.play(4 * SECOND);
    drain(&mut world, 26 * SECOND);
    assert!(world.first().reads().out_of_order > 0);
    assert!(
        world
            .first()
            .writes()
            .subjects
            .iter()
            .any(|subject| subject.partitions() > 1)
    );
}

#[test]
fn at_the_record_limit_the_producers_stop_and_the_trace_has_an_event() {
    let mut setup = forty_keys(1, 10_000);
    setup.limits.records = 2_000;
    let mut world = setup.play(10 * SECOND);
    let writes = world.first().writes();
    let reads = world.first().reads();
    assert_eq!((writes.sent, reads.processed), (2_000, 2_000));
    let said = world
        .trace()
        .since(0)
        .filter(|event| matches!(event.fact, Fact::RecordLimitReached { .. }));
    assert_eq!(said.count(), 1);
    world.command(&Command::Rate(50));
    world.command(&Command::Send {
        key: None,
        value: "one more".to_owned(),
        partition: None,
    });
    world.run_until(12 * SECOND);
    assert_eq!(world.trace().counters().sent, 2_000, "the limit holds whatever is done");
}

#[test]
fn a_blocked_producer_gives_up_after_max_block_ms() {
    let mut setup = forty_keys(1, 0);
    setup.topics[0].producer.max_block_us = 50_000;
    setup.topics[0].producer.retry_backoff_us = 1_000_000;
    setup.topics[0].producers_start_us = 0;
    setup.topics[0].workload.listed = vec![ListedEvent {
        at_us: 0,
        key: "k".to_owned(),
        value: "v".to_owned(),
        timestamp_ms: None,
    }];
    let world = setup.play(5 * SECOND);
    assert_eq!((world.trace().counters().sent, world.first().writes().failed), (0, 1));
}

#[test]
fn the_number_of_pending_timers_and_messages_stays_bounded() {
    let mut world = forty_keys(9, 2_000).play(5 * SECOND);
    let early = world.pending();
    world.run_until(60 * SECOND);
    assert!(
        world.pending() < early + 100,
        "{early} entries of the queue have become {}",
        world.pending()
    );
}

#[test]
fn another_producer_does_not_change_the_random_numbers_of_the_first() {
    let moments = |producers: u8| {
        let mut setup = forty_keys(11, 200);
        setup.topics[0].producers = producers;
        setup.topics[0].workload.distribution = KeyDistribution::Hot { percent: 100 }; // all from the second producer
        let world = setup.play(2 * SECOND);
        let sends = world
            .trace()
            .since(0)
            .filter(|e| matches!(e.fact, Fact::RecordSent { .. }));
        sends
            .filter(|e| e.node == NodeId::Producer(2))
            .map(|e| e.at)
            .collect::<Vec<_>>()
    };
    assert!(moments(2).len() > 200);
    assert_eq!(moments(2), moments(3));
}

#[test]
fn bursts_start_and_end_on_time() {
    let mut setup = forty_keys(2, 100);
    setup.topics[0].workload.rate.bursts = vec![partitura_engine::apps::workload::Burst {
        from_us: 2_000_000,
        until_us: 3_000_000,
        per_second: 2_000,
    }];
    let sent = |until| setup.play(until).trace().counters().sent;
    let before = sent(2 * SECOND);
    let after = sent(3 * SECOND);
    let later = sent(4 * SECOND);
    assert!((1_900..2_100).contains(&(after - before)), "{before} {after}");
    assert!((80..120).contains(&(later - after)), "{after} {later}");
}

#[test]
fn every_event_has_an_earlier_cause_and_a_readable_line() {
    let world = forty_keys(4, 300).play(2 * SECOND);
    let names = world.names();
    for event in world.trace().since(0) {
        assert!(event.cause < event.id, "{event:?}");
        assert!(!readable(event, &names).contains('?'), "{}", readable(event, &names));
    }
    // Uses the last one, because the first record may be older than its consumer.
    let processed = world
        .trace()
        .since(0)
        .rfind(|e| matches!(e.fact, Fact::RecordProcessed { .. }))
        .unwrap();
    let chain = world.trace().chain(processed.id);
    let sends = |fact: &Fact| matches!(fact, Fact::RecordSent { .. });
    assert!(
        chain.iter().any(|event| sends(&event.fact)),
        "what was processed goes back to a send(): {chain:?}"
    );
}

/// Checks the relations between leaders, followers and consumers that hold at any moment.
fn assert_consistent(view: &ClusterView) {
    let leaders: BTreeMap<u16, _> = view
        .replicas
        .iter()
        .filter(|r| r.is_leader)
        .map(|r| (r.partition, r))
        .collect();
    for replica in &view.replicas {
        assert!(replica.high_watermark <= replica.log_end);
        if let Some(leader) = leaders.get(&replica.partition) {
            assert!(replica.log_end <= leader.log_end, "a follower is ahead of its leader");
            assert!(
                replica.high_watermark <= leader.high_watermark,
                "a follower knows more than its leader"
            );
            assert!(
                !replica.in_sync || replica.log_end >= leader.high_watermark,
                "committed, but not on all of the ISR"
            );
        }
    }
    for owned in &view.group.partitions {
        let high_watermark = leaders
            .get(&owned.partition)
            .map_or(Offset::ZERO, |leader| leader.high_watermark);
        assert!(owned.position <= Some(high_watermark), "read beyond the high watermark");
    }
    let owners: Vec<u16> = view
        .consumers
        .iter()
        .flat_map(|c| &c.owned)
        .map(|owned| owned.partition)
        .collect();
    let distinct: std::collections::BTreeSet<u16> = owners.iter().copied().collect();
    assert_eq!(owners.len(), distinct.len(), "a partition with two owners");
}

prop_compose! {
    fn any_setup()(
        seed: u64,
        (brokers, factor) in (1u8..=9).prop_flat_map(|brokers| (Just(brokers), 1..=brokers)),
        partitions in 1u16..=64,
        (producers, consumers) in (1u8..=6, 0u8..=12),
        rate in 0u32..3_000,
        key in prop_oneof![Just(KeyRule::None), Just(KeyRule::Subject)],
        acks in prop_oneof![Just(Acks::None), Just(Acks::Leader), Just(Acks::All)],
        (linger_us, batch_size, max_in_flight) in (0u64..20_000, 1u32..20_000, 1u32..6),
        processing_us in 0u64..3_000,
        distribution in prop_oneof![
            Just(KeyDistribution::Uniform),
            Just(KeyDistribution::Zipf(ZipfExponent::One)),
            Just(KeyDistribution::Hot { percent: 70 }),
        ],
    ) -> TestSetup {
        let mut setup = forty_keys(seed, rate).without_validation();
        setup.brokers = brokers;
        setup.topics[0].partitions = partitions;
        setup.topics[0].replication_factor = factor;
        (setup.topics[0].producers, setup.groups[0].consumers) = (producers, consumers);
        (setup.topics[0].workload.key, setup.topics[0].workload.distribution) = (key, distribution);
        setup.topics[0].producer.acks = acks;
        (setup.topics[0].producer.linger_us, setup.topics[0].producer.batch_size) = (linger_us, batch_size);
        setup.topics[0].producer.max_in_flight = max_in_flight;
        setup.groups[0].application.processing_us = processing_us;
        setup
    }
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 24, ..ProptestConfig::default() })]

    #[test]
    fn a_run_is_consistent_with_any_settings(setup in any_setup()) {
        let mut world = setup.start();
        for moment in 1..=20 {
            world.run_until(moment * 150_000);
            assert_consistent(&world.first().view());
        }
        prop_assert_eq!(world.first().writes().failed, 0);
        world.command(&Command::Consumers(3));
        world.run_until(8 * SECOND);
        assert_consistent(&world.first().view());
    }
}
