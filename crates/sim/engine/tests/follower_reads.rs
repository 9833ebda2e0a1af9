//! Reading from a follower in the consumer's rack (KIP-392).

use crate::fixtures::four_keys;
use partitura_engine::base::{Micros, Offset, SECOND};
use partitura_engine::sim::World;
use partitura_engine::trace::Fact;
use partitura_harness::{TestSetup, act, act_at, metric, partition_metric};

/// One partition, led by broker 2. Its consumer runs in rack a, with broker 1.
fn zones() -> TestSetup {
    let common = "racks=3 partitions=1 replica.assignment=2:1:3 producers=1 consumers=1 value.bytes=1000 \
        min.insync.replicas=2 replica.lag.time.max.ms=2000";
    four_keys("orders").set(common)
}

const RACK_AWARE: &str = "replica.selector.class=RackAwareReplicaSelector client.rack=own";

/// Plays until `time`, and returns a metric.
fn metric_at(world: &mut World, time: Micros, name: &str) -> u64 {
    world.run_until(time);
    if name == "read_replica" {
        partition_metric(world, 0, name)
    } else {
        metric(world, name)
    }
}

#[test]
fn it_needs_the_selector_and_the_rack_of_the_consumer() {
    for (settings, broker) in [
        (RACK_AWARE, 1),
        ("client.rack=own", 2),
        ("replica.selector.class=RackAwareReplicaSelector", 2),
        ("replica.selector.class=RackAwareReplicaSelector client.rack=b", 2),
        ("replica.selector.class=RackAwareReplicaSelector client.rack=c", 3),
    ] {
        let mut world = zones().set("rate=20").set(settings).start();
        assert_eq!(metric_at(&mut world, 10 * SECOND, "read_replica"), broker, "{settings}");
        assert!(metric_at(&mut world, 10 * SECOND, "processed") > 120, "{settings}");
        let crossed = metric_at(&mut world, 10 * SECOND, "cross_zone_read_bytes");
        assert_eq!(crossed > 100_000, broker != 1, "{settings}: {crossed}");
        assert!(
            metric_at(&mut world, 10 * SECOND, "cross_zone_bytes") > crossed + 400_000,
            "a write and two copies"
        );
    }
}

#[test]
fn a_lone_record_waits_until_the_next_fetch_of_the_follower_ends() {
    let latency_ms = |settings: &str| {
        let mut world = zones().set(settings).play(8 * SECOND);
        let key = Some("ida".to_owned());
        let value = "paid".to_owned();
        world.command(&partitura_engine::sim::Command::Send {
            key,
            value,
            partition: None,
        });
        metric_at(&mut world, 10 * SECOND, "latency_us") / 1_000
    };
    assert!((1..50).contains(&latency_ms("")));
    assert!((500..550).contains(&latency_ms(RACK_AWARE)));
    assert!((100..150).contains(&latency_ms(&format!("{RACK_AWARE} replica.fetch.wait.max.ms=100"))));
}

#[test]
fn a_consumer_stays_with_a_follower_outside_the_isr_until_its_lease_ends() {
    let mut world = zones().set("rate=20 metadata.max.age.ms=20000").set(RACK_AWARE).start();
    act_at(&mut world, 6 * SECOND, "fall-behind:0:b1");
    let processed = metric_at(&mut world, 8 * SECOND, "processed");
    assert_eq!(metric_at(&mut world, 18 * SECOND, "in_sync"), 2);
    assert_eq!(metric_at(&mut world, 18 * SECOND, "processed"), processed);
    assert_eq!(metric_at(&mut world, 28 * SECOND, "read_replica"), 2);
    assert!(metric_at(&mut world, 28 * SECOND, "lag") < 10);
}

#[test]
fn a_consumer_leaves_a_dead_follower_and_returns_when_it_is_in_sync() {
    let mut world = zones().set("rate=20").set(RACK_AWARE).start();
    act_at(&mut world, 6 * SECOND, "crash:b1");
    assert_eq!(metric_at(&mut world, 20 * SECOND, "read_replica"), 2);
    assert!(metric_at(&mut world, 20 * SECOND, "unprocessed") < 10);
    act_at(&mut world, 20 * SECOND, "start:b1");
    assert_eq!(metric_at(&mut world, 30 * SECOND, "read_replica"), 1);
    assert_eq!(metric_at(&mut world, 30 * SECOND, "lost_by_group"), 0);
}

#[test]
fn an_offset_that_the_follower_lacks_is_read_from_the_leader_without_a_reset() {
    let mut world = zones().set("rate=20 auto.offset.reset=latest").set(RACK_AWARE).start();
    act_at(&mut world, 6 * SECOND, "fall-behind:0:b1");
    act_at(&mut world, 14 * SECOND, "seek:c1:0:150");
    assert_eq!(metric_at(&mut world, 16 * SECOND, "read_replica"), 2);
    let mut events = world.trace().since(0);
    assert!(events.any(|event| matches!(
        event.fact,
        Fact::RecordProcessed {
            offset: Offset(150),
            ..
        }
    )));
}

#[test]
fn settings_that_need_racks_are_refused_without_them() {
    let refusal = |settings| four_keys("orders").set(settings).refusal();
    assert!(refusal("client.rack=own").contains("no racks"));
    assert!(refusal("replica.selector.class=RackAwareReplicaSelector").contains("no racks"));
    assert!(refusal("racks=2 client.rack=c").contains("one of a, b"));
}

/// The last fetch of the follower arrives after it has left the ISR. So it counts as caught up, and holds the high
/// watermark back. Later only the producer's retries reach the leader.
#[test]
fn a_repeated_batch_moves_a_high_watermark_that_has_waited_for_a_follower() {
    let mut world = zones().set("rate=20 request.timeout.ms=3000").play(6 * SECOND);
    let copied = |world: &World| {
        let replica = world.brokers().next().and_then(|broker| broker.replicas().next());
        replica.map(|(_, replica)| replica.log().end())
    };
    let before = copied(&world);
    while copied(&world) == before {
        world.step();
    }
    act(&mut world, "fall-behind:0:b1");
    assert_eq!(metric_at(&mut world, 8 * SECOND, "uncommitted"), 1);
    assert!(metric_at(&mut world, 15 * SECOND, "acknowledged") > 220);
}
