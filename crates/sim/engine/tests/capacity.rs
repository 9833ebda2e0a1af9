//! Brokers with limited capacity, clients with quotas, and the effects of a hot partition.

use partitura_engine::apps::workload::{KeyDistribution, Rate};
use partitura_engine::base::{BrokerId, NodeId, SECOND};
use partitura_engine::observe::{DrainTime, NoDrainReason};
use partitura_engine::sim::{Command, World};
use partitura_engine::trace::{Event, Fact};
use partitura_engine::wire::{Acks, Api, QuotaType};
use partitura_harness::{TestSetup, metric};

/// One broker with two partitions. Every record is about `hot` or `cold`, which are in different partitions.
fn hot_and_cold(per_second: u32, hot_percent: u8) -> TestSetup {
    let mut setup = TestSetup::new(3, "clicks");
    setup.brokers = 1;
    setup.broker.groups.offsets_topic_replication_factor = 1;
    setup.topics[0].partitions = 2;
    setup.topics[0].replication_factor = 1;
    setup.topics[0].producers = 2;
    setup.groups[0].consumers = 2;
    setup.topics[0].producer.acks = Acks::Leader;
    setup.topics[0].producers_start_us = 8_000_000;
    setup.limits.trace_events = 2_000_000;
    setup.topics[0].workload.keys = two_keys();
    setup.topics[0].workload.distribution = KeyDistribution::Hot { percent: hot_percent };
    setup.topics[0].workload.rate = Rate {
        per_second,
        bursts: Vec::new(),
    };
    setup
}

/// Two keys, the first in partition 0 and the second in partition 1, sent by different producers.
fn two_keys() -> Vec<String> {
    let of = |partition| {
        let mut keys = (0..).map(|n| format!("ad-{n}"));
        keys.find(|key| partitura_engine::base::murmur2::partition_of(key, 2) == partition)
            .unwrap()
    };
    vec![of(0), of(1)]
}

fn events(world: &World, wanted: impl Fn(&Event) -> bool) -> usize {
    world.trace().since(0).filter(|event| wanted(event)).count()
}

/// The mean time from `send()` to processing of the partition's last records, in microseconds.
fn latency_of(world: &World, partition: u16) -> u64 {
    let latencies = world.trace().since(0).filter_map(|event| match event.fact {
        Fact::RecordProcessed {
            partition: of,
            latency_us,
            ..
        } if of.index == partition => Some(latency_us),
        _ => None,
    });
    let (sum, count) = latencies.fold((0, 0), |(sum, count), us| (sum + us, count + 1));
    sum / count
}

#[test]
fn a_hot_partition_delays_the_others_on_its_broker() {
    let free = hot_and_cold(400, 90).play(16 * SECOND);
    let mut limited = hot_and_cold(400, 90);
    limited.broker.records_per_s = 300;
    let limited = limited.play(16 * SECOND);
    let before = latency_of(&free, 1);
    let after = latency_of(&limited, 1);
    assert!(
        after > 10 * before,
        "the cold one took {before} µs, and takes {after} µs"
    );
    let view = limited.first().view();
    assert!(view.brokers[0].queue_us > 100_000, "{}", view.brokers[0].queue_us);
    let heat = |partition: usize| view.partitions[partition].heat_permille.unwrap();
    assert!(heat(0) > 1_000 && heat(1) < 200, "{} and {}", heat(0), heat(1));
    assert!(
        (1_200..1_450).contains(&view.brokers[0].heat_permille.unwrap()),
        "400 of 300"
    );
    assert_eq!(
        free.first().view().brokers[0].heat_permille,
        None,
        "nothing to measure it by"
    );
}

#[test]
fn a_broker_over_its_capacity_fills_the_buffer_until_send_blocks_and_times_out() {
    let mut setup = hot_and_cold(1_000, 50);
    setup.broker.bytes_per_s = 5_000;
    setup.topics[0].producer.buffer_memory = 65_536;
    setup.topics[0].producer.max_block_us = 50_000;
    let world = setup.play(20 * SECOND);
    let view = world.first().view();
    assert!(view.producers.iter().all(|producer| producer.buffered_bytes > 40_000));
    assert!(events(&world, |event| event.fact == Fact::SendBlocked) > 0);
    assert!(events(&world, |event| event.fact == Fact::SendTimedOut) > 0);
    assert!(
        world.first().blocked_us() > 5_000_000,
        "{} µs",
        world.first().blocked_us()
    );
    let records = u64::from(view.partitions[0].sent_per_s + view.partitions[1].sent_per_s);
    assert!(records < 300, "what blocks is not sent: {records} a second");
}

#[test]
fn replication_uses_the_followers_capacity_too() {
    let mut setup = hot_and_cold(300, 50);
    setup.brokers = 3;
    setup.topics[0].replication_factor = 3;
    setup.broker.records_per_s = 600;
    let view = setup.play(16 * SECOND).first().view();
    for broker in &view.brokers {
        let heat = broker.heat_permille.unwrap();
        assert!((450..550).contains(&heat), "{}: {heat}, whoever leads", broker.id);
    }
}

#[test]
fn of_the_limits_on_records_and_bytes_the_stricter_one_applies() {
    let sent_in_10_s = |records_per_s, bytes_per_s| {
        let mut setup = hot_and_cold(2_000, 50);
        setup.broker.records_per_s = records_per_s;
        setup.broker.bytes_per_s = bytes_per_s;
        setup.play(18 * SECOND).first().writes().acknowledged
    };
    let by_records = sent_in_10_s(500, 0);
    assert!((4_000..=5_000).contains(&by_records), "{by_records}");
    assert_eq!(by_records, sent_in_10_s(500, 1_000_000_000), "bytes are no matter");
    let by_both = sent_in_10_s(500, 5_000);
    assert!(by_both * 4 < by_records, "{by_both} of about 120 bytes each");
}

#[test]
fn a_slow_disk_replaces_the_capacity_in_bytes_until_it_is_fast_again() {
    let mut setup = hot_and_cold(300, 50);
    setup.broker.bytes_per_s = 1_000_000;
    setup.broker.records_per_s = 1_000;
    let mut world = setup.play(16 * SECOND);
    let heat = |world: &World| world.first().view().brokers[0].heat_permille.unwrap();
    assert!(
        (280..320).contains(&heat(&world)),
        "300 records of 1 000: {}",
        heat(&world)
    );
    let slow = |bytes_per_s| Command::SlowDisk {
        broker: BrokerId(1),
        bytes_per_s,
    };
    world.command(&slow(Some(10_000)));
    world.run_until(24 * SECOND);
    assert!(heat(&world) > 3_000, "some 40 000 bytes of 10 000: {}", heat(&world));
    assert!(world.first().view().brokers[0].queue_us > 1_000_000);
    world.command(&slow(None));
    world.run_until(60 * SECOND);
    assert!((280..320).contains(&heat(&world)), "as before: {}", heat(&world));
    assert_eq!(world.first().writes().failed, 0);
    let behind = world.trace().counters().sent - world.first().writes().acknowledged;
    assert!(behind < 50, "what had waited is written: {behind}");
}

#[test]
fn a_consumer_slower_than_its_partition_is_hot_and_its_lag_never_drains() {
    let mut setup = hot_and_cold(400, 90);
    setup.groups[0].application.processing_us = 5_000;
    let mut world = setup.play(20 * SECOND);
    let view = world.first().view();
    let hottest = view
        .consumers
        .iter()
        .filter_map(|consumer| consumer.heat_permille)
        .max();
    assert!(
        (1_600..2_000).contains(&hottest.unwrap()),
        "360 a second at 5 ms: {hottest:?}"
    );
    let drain = world.first().progress();
    assert_eq!(
        drain[0].drain,
        DrainTime::Never(NoDrainReason::NotFaster),
        "{:?}",
        drain[0]
    );
    assert_eq!(drain[1].drain, DrainTime::Empty, "{:?}", drain[1]);

    // No new records arrive. The consumer drains the lag at 200 records per second.
    world.command(&Command::Rate(0));
    world.run_until(27 * SECOND);
    let drain = world.first().progress().remove(0);
    let DrainTime::In(us) = drain.drain else {
        panic!("{drain:?}")
    };
    world.run_until(27_000_000 + us - us / 10);
    assert!(world.first().progress()[0].waiting > 0);
    world.run_until(27_000_000 + us + us / 10 + 3_000_000);
    assert_eq!(world.first().progress()[0].committed_lag.unwrap(), 0, "as it was said");

    world.command(&Command::Rate(400));
    world.command(&Command::Consumers(0));
    world.run_until(world.now() + 10_000_000);
    assert_eq!(
        world.first().progress()[0].drain,
        DrainTime::Never(NoDrainReason::NoOwner)
    );
}

#[test]
fn a_producer_over_its_quota_gets_an_immediate_response_and_is_then_throttled() {
    let mut setup = hot_and_cold(1_000, 50);
    setup.broker.producer_byte_rate = 40_000;
    let mut world = setup.play(30 * SECOND);
    let throttled = |event: &Event| {
        matches!(
            event.fact,
            Fact::Throttled {
                client: NodeId::Producer(_),
                ..
            }
        )
    };
    assert!(events(&world, throttled) > 0);
    let acknowledged = world.first().writes().acknowledged;
    world.run_until(60 * SECOND);
    // The two producers have one client id, and together may send 40 000 bytes per second. A record takes about 110
    // bytes in a batch.
    let per_s = (world.first().writes().acknowledged - acknowledged) / 30;
    assert!((250..400).contains(&per_s), "{per_s} records a second");
    assert!(
        world
            .first()
            .view()
            .producers
            .iter()
            .any(|producer| producer.throttled_until_us.is_some())
    );
    assert_eq!(world.first().writes().failed, 0, "nothing is refused");
    assert!(
        world.first().view().producers[0].buffered_bytes > 0,
        "it piles up at the source"
    );
    // The broker accepts one batch over the quota. The first event contains the time for which it then reads nothing.
    let first = world.trace().since(0).find(|event| throttled(event)).copied();
    let sent = world
        .trace()
        .since(0)
        .filter(|event| matches!(event.fact, Fact::Sent(sent) if sent.api == Api::Produce && !sent.response));
    if let Some(Event {
        at,
        fact: Fact::Throttled { client, throttle_ms },
        ..
    }) = first
    {
        let until = at + u64::from(throttle_ms) * 1_000;
        let told = at + 1_000;
        let meanwhile = sent.filter(|event| event.node == client && (told..until).contains(&event.at));
        assert_eq!(meanwhile.count(), 0, "the client waits as it was asked to");
    }
}

/// The bytes per second that the first consumer received between 90 s and 190 s. Its quota is 20 000, and
/// more records are available.
fn fetched_per_s(max_partition_fetch_bytes: u32) -> (World, u64) {
    let mut setup = hot_and_cold(1_000, 50);
    setup.broker.consumer_byte_rate = 20_000;
    setup.groups[0].consumer.max_partition_fetch_bytes = max_partition_fetch_bytes;
    let world = setup.play(190 * SECOND);
    let late = world.trace().since(0).filter(|event| event.at >= 90_000_000);
    let fetched = late.map(|event| match event.fact {
        Fact::Sent(sent) if sent.response && sent.api == Api::Fetch && sent.to == NodeId::Consumer(1) => sent.bytes,
        _ => 0,
    });
    let bytes: u64 = fetched.map(u64::from).sum();
    (world, bytes / 100)
}

#[test]
fn a_consumer_over_its_quota_is_throttled_and_its_lag_grows() {
    let (world, per_s) = fetched_per_s(10_000);
    assert!((19_000..20_100).contains(&per_s), "{per_s} bytes a second");
    let throttled = |event: &Event| {
        let Fact::Throttled { client, .. } = event.fact else {
            return false;
        };
        matches!(client, NodeId::Consumer(_))
    };
    assert!(events(&world, throttled) > 0);
    assert!(world.first().progress()[0].committed_lag.unwrap() > 5_000);
    assert_eq!(world.first().writes().failed, 0, "the producers are not concerned");
}

/// A consequence of `getMaxValueInQuotaWindow` and `unrecordQuotaSensor`: the second of two such fetches exceeds the
/// quota until the first has left the window. It is retried one window after it was first throttled.
#[test]
fn a_consumer_whose_fetches_fill_the_quota_window_gets_half_of_its_quota() {
    let (_, per_s) = fetched_per_s(1_048_576);
    assert!((9_000..11_000).contains(&per_s), "{per_s} bytes a second");
}

#[test]
fn a_changed_quota_applies_on_every_broker_during_the_run() {
    let mut setup = hot_and_cold(1_000, 50);
    setup.brokers = 3;
    setup.topics[0].replication_factor = 3;
    let mut world = setup.play(10 * SECOND);
    world.command(&Command::ClientQuota(QuotaType::Produce, 5_000));
    world.run_until(25 * SECOND);
    assert!(world.trace().counters().throttled_ms > 0);
    world.command(&Command::ClientQuota(QuotaType::Produce, 0));
    world.run_until(60 * SECOND);
    let throttled = world.trace().counters().throttled_ms;
    world.run_until(70 * SECOND);
    assert_eq!(
        world.trace().counters().throttled_ms,
        throttled,
        "there is none any more"
    );
    assert_eq!(world.first().view().producers[0].throttled_until_us, None);
    let followers = |event: &Event| {
        matches!(
            event.fact,
            Fact::Throttled {
                client: NodeId::Broker(_),
                ..
            }
        )
    };
    assert_eq!(events(&world, followers), 0, "followers are no clients");
}

#[test]
fn percentiles_cover_all_processed_records() {
    let world = hot_and_cold(400, 50).play(16 * SECOND);
    let read = |name| metric(&world, name);
    let mean = read("latency_us");
    let half = read("p50_us");
    let most = read("p99_us");
    assert_eq!(world.first().reads().latency.count(), read("processed"));
    assert!(half <= most && half > 0);
    assert!(half < 4 * mean && mean < 4 * half, "{mean} and {half}");
}
