//! Producers without enough memory or time, and workloads that change during the run.

use partitura_engine::apps::workload::{Burst, KeyDistribution, ListedEvent, Rate};
use partitura_engine::base::{ErrorCode, NodeId, SECOND};
use partitura_engine::sim::{Command, World};
use partitura_engine::trace::{Event, Fact};
use partitura_engine::wire::{Acks, Api};
use partitura_harness::TestSetup;

fn only_producers(rate: u32) -> TestSetup {
    let mut setup = TestSetup::new(7, "orders");
    setup.groups[0].consumers = 0;
    setup.topics[0].producers_start_us = 500_000;
    setup.topics[0].workload.keys = (1..=40).map(|number| format!("key-{number}")).collect();
    setup.topics[0].workload.rate = Rate {
        per_second: rate,
        bursts: Vec::new(),
    };
    setup
}

fn chain_has(world: &World, event: &Event, wanted: impl Fn(&Event) -> bool) -> bool {
    world.trace().chain(event.id).iter().any(wanted)
}

#[test]
fn with_a_full_buffer_batches_are_sent_before_linger_ms() {
    let mut setup = only_producers(2_000);
    setup.topics[0].producer.buffer_memory = 2 * 16_384;
    setup.topics[0].producer.linger_us = 20_000_000;
    let world = setup.play(15 * SECOND);
    assert!(
        world.first().writes().acknowledged > 10_000,
        "{:?}",
        world.first().writes().acknowledged
    );
    assert_eq!(world.first().writes().failed, 0);
}

#[test]
fn with_acks_0_a_blocked_send_gets_memory_back() {
    let mut setup = only_producers(2_000);
    setup.topics[0].producer.acks = Acks::None;
    setup.topics[0].producer.buffer_memory = 2 * 16_384;
    let world = setup.play(15 * SECOND);
    assert!(
        world.trace().counters().sent > 15_000,
        "{}",
        world.trace().counters().sent
    );
    assert_eq!(world.first().writes().failed, 0);
}

#[test]
fn each_blocked_send_has_its_own_max_block_ms_timeout() {
    let mut setup = only_producers(0);
    setup.brokers = 1;
    setup.broker.groups.offsets_topic_replication_factor = 1;
    setup.topics[0].replication_factor = 1;
    setup.topics[0].producers_start_us = 0;
    setup.topics[0].producer.max_block_us = 60_000; // metadata comes after 101 ms
    let listed = |at_us, value: &str| ListedEvent {
        at_us,
        key: "k".to_owned(),
        value: value.to_owned(),
        timestamp_ms: None,
    };
    setup.topics[0].workload.listed = vec![listed(0, "too early"), listed(50_000, "in time")];
    let world = setup.play(SECOND);
    assert_eq!((world.first().writes().failed, world.trace().counters().sent), (1, 1));
}

#[test]
fn records_that_are_too_large_fail_at_once() {
    let mut setup = only_producers(100);
    setup.topics[0].producer.max_request_size = 100;
    let world = setup.play(2 * SECOND);
    assert_eq!(world.trace().counters().sent, 0);
    assert!(world.first().writes().failed > 100);
}

#[test]
fn the_record_limit_applies_to_listed_records_too() {
    let mut setup = only_producers(0);
    setup.limits.records = 10;
    setup.topics[0].workload.listed = (0..50)
        .map(|n| ListedEvent {
            at_us: 0,
            key: "k".to_owned(),
            value: n.to_string(),
            timestamp_ms: None,
        })
        .collect();
    assert_eq!(setup.play(3 * SECOND).trace().counters().sent, 10);
}

#[test]
fn after_a_request_timeout_the_client_disconnects_and_the_broker_drops_its_requests() {
    let mut setup = only_producers(100);
    setup.limits.records = 200;
    setup.topics[0].producer.request_timeout_us = 5_000;
    setup.topics[0].producer.retry_backoff_us = 1_000;
    setup.topics[0].producer.delivery_timeout_us = Some(2_000_000);
    setup.network.broker.latency_us = 60_000_000; // acks=all waits for followers that are far away
    let world = setup.without_validation().play(30 * SECOND);
    let view = world.first().view();
    assert!(
        view.brokers
            .iter()
            .all(|broker| broker.held == 0 && broker.parked_produces == 0)
    );
    assert!(
        view.producers
            .iter()
            .all(|producer| producer.in_flight == 0 && producer.waiting == 0)
    );
    let writes = world.first().writes();
    assert_eq!(
        (writes.failed, writes.sent),
        (200, 200),
        "nothing is ever answered in time"
    );
    assert!(
        world
            .trace()
            .since(0)
            .any(|e| matches!(e.fact, Fact::Disconnected { .. }))
    );
}

#[test]
fn delivery_timeout_ms_applies_to_sent_and_queued_records() {
    let mut setup = only_producers(0);
    setup.topics[0].workload.listed = vec![ListedEvent {
        at_us: 2_000_000,
        key: "k".to_owned(),
        value: "v".to_owned(),
        timestamp_ms: None,
    }];
    setup.network.broker.latency_us = 400_000;
    setup.topics[0].producer.delivery_timeout_us = Some(100_000);
    setup.topics[0].producer.request_timeout_us = 90_000;
    let world = setup.play(5 * SECOND);
    let failed = world
        .trace()
        .since(0)
        .find(|e| matches!(e.fact, Fact::RecordsFailed { .. }))
        .unwrap();
    let Fact::RecordsFailed { error, .. } = failed.fact else {
        unreachable!()
    };
    assert_eq!((failed.at, error), (2_100_000, ErrorCode::RequestTimedOut));
}

#[test]
fn one_fetch_response_contains_records_of_several_partitions() {
    let mut setup = only_producers(0);
    setup.brokers = 1;
    setup.broker.groups.offsets_topic_replication_factor = 1;
    setup.topics[0].replication_factor = 1;
    setup.groups[0].consumers = 1;
    setup.broker.groups.initial_rebalance_delay_us = 0;
    setup.topics[0].producers = 1;
    let texts = (0..40).map(|n| ListedEvent {
        at_us: 3_000_000,
        key: format!("k{n}"),
        value: "v".to_owned(),
        timestamp_ms: None,
    });
    setup.topics[0].workload.listed = texts.collect();
    let world = setup.play(4 * SECOND);
    let carries = |e: &&Event| matches!(e.fact, Fact::Sent(s) if s.api == Api::Fetch && s.response && s.records > 0);
    let answers: Vec<u32> = world
        .trace()
        .since(0)
        .filter(carries)
        .map(|e| match e.fact {
            Fact::Sent(sent) => sent.records,
            _ => 0,
        })
        .collect();
    assert_eq!(
        answers,
        [40],
        "one produce of four partitions, one fetch of four partitions"
    );
}

#[test]
fn bursts_can_overlap_and_other_commands_do_not_end_them() {
    let mut setup = only_producers(100);
    let burst = |from: u64, until: u64, per_second| Burst {
        from_us: from * 1_000_000,
        until_us: until * 1_000_000,
        per_second,
    };
    setup.topics[0].workload.rate.bursts = vec![burst(2, 6, 1_000), burst(3, 4, 3_000)];
    setup.commands = vec![(2_500_000, Command::Distribution(KeyDistribution::Hot { percent: 50 }))];
    let mut world = setup.start();
    let mut sent = Vec::new();
    for second in 2..=7 {
        world.run_until(second * 1_000_000);
        sent.push(world.trace().counters().sent);
    }
    let each: Vec<u64> = sent.windows(2).map(|pair| pair[1] - pair[0]).collect();
    for (got, expected) in each.iter().zip([1_000u64, 3_000, 1_000, 1_000, 100]) {
        assert!(got.abs_diff(expected) < expected / 5, "{each:?}");
    }
}

#[test]
fn commands_before_the_start_time_take_effect_at_the_start() {
    let mut setup = only_producers(100);
    setup.topics[0].producers_start_us = 3_000_000;
    setup.groups[0].consumers_start_us = 3_000_000;
    setup.groups[0].consumers = 1;
    setup.commands = vec![
        (1_000_000, Command::Distribution(KeyDistribution::Hot { percent: 50 })),
        (1_000_000, Command::Consumers(2)),
    ];
    let early = setup.play(2 * SECOND);
    let acted = |e: &&Event| matches!(e.node, NodeId::Producer(_) | NodeId::Consumer(_));
    assert_eq!(early.trace().since(0).filter(acted).count(), 0);
    let later = setup.play(8 * SECOND);
    assert!(later.trace().counters().sent > 300 && later.first().view().consumers.len() == 2);
}

#[test]
fn keys_keep_their_producer_when_the_list_of_keys_changes() {
    let mut setup = only_producers(2_000);
    setup.groups[0].consumers = 2;
    setup.broker.groups.initial_rebalance_delay_us = 0;
    let keys: Vec<String> = setup.topics[0].workload.keys.clone();
    setup.commands = (1..40)
        .map(|n| {
            let mut keys = keys.clone();
            keys.rotate_left(n);
            (1_000_000 + n as u64 * 100_000, Command::Keys(keys))
        })
        .collect();
    let world = setup.play(8 * SECOND);
    assert!(world.first().reads().processed > 8_000);
    assert_eq!(world.first().reads().out_of_order, 0);
}

#[test]
fn many_rate_changes_leave_no_timers_behind() {
    let mut setup = only_producers(10);
    setup.topics[0].workload.listed = vec![ListedEvent {
        at_us: 50_000_000,
        key: "k".to_owned(),
        value: "v".to_owned(),
        timestamp_ms: None,
    }];
    let mut world = setup.play(2 * SECOND);
    let before = world.pending();
    for rate in 0..1_000 {
        world.command(&Command::Rate(10 + rate % 7));
    }
    world.run_until(4 * SECOND);
    assert!(world.pending() < before + 20, "{before} became {}", world.pending());
}

#[test]
fn consumers_can_be_added_and_removed_any_number_of_times() {
    let mut setup = only_producers(0);
    setup.groups[0].consumers = 0;
    let mut world = setup.play(SECOND);
    for round in 1..=30u64 {
        world.command(&Command::Consumers(12));
        world.run_until(1_000_000 + round * 20_000);
        world.command(&Command::Consumers(0));
    }
    assert!(world.first().view().consumers.len() <= 255);
}

#[test]
fn causes_lead_back_to_the_triggering_event() {
    let mut setup = only_producers(200);
    setup.groups[0].consumers = 1;
    setup.broker.groups.initial_rebalance_delay_us = 0;
    setup.commands = vec![(4_000_000, Command::Consumers(2))];
    let world = setup.play(9 * SECOND);
    for event in world.trace().since(0) {
        match event.fact {
            Fact::BecameLeader { partition, .. } => assert!(
                chain_has(
                    &world,
                    event,
                    |e| matches!(e.fact, Fact::LeaderElected { partition: p, .. } if p == partition)
                ),
                "a leader leads because it was elected"
            ),
            Fact::PartitionAssigned { .. } if event.at > 4_000_000 => {
                assert!(
                    chain_has(&world, event, |e| matches!(e.fact, Fact::Commanded(_))),
                    "because another one came"
                );
            }
            Fact::Sent(sent) if sent.response && sent.api == Api::Fetch => {
                let question = |e: &Event| matches!(e.fact, Fact::Sent(s) if s.api == Api::Fetch && !s.response);
                let asked = world.trace().chain(event.id).into_iter().find(question);
                let asked_itself = sent.records > 0 || asked.is_none_or(|e| e.node == sent.to);
                assert!(asked_itself, "an empty answer is caused by its own question");
            }
            _ => {}
        }
    }
}
