//! Retention, compaction and compression in whole runs. The engine's vectors and recordings compare them with Kafka.

use crate::fixtures::scenario;
use partitura_engine::base::{MS, Offset, SECOND};
use partitura_engine::sim::World;
use partitura_harness::{act, metric, metrics};

#[test]
fn records_that_retention_has_deleted_are_not_lost() {
    let world = scenario("retention").play(50 * SECOND);
    assert_eq!(metrics(&world, ["acknowledged", "stored", "lost"]), [28, 0, 0]);
}

#[test]
fn a_new_coordinator_finds_the_offsets_in_a_compacted_log() {
    assert_commits_survive_failover(
        scenario("broker-dies")
            .set("rate=240 offsets.topic.segment.bytes=10000 offsets.topic.num.partitions=1")
            .set("log.cleaner.backoff.ms=1000")
            .at(15 * SECOND, "rate:0")
            .play(20 * SECOND),
    );
}

/// Checks that the commits are compacted, crashes the coordinator, and compares the offsets that the next one loads.
fn assert_commits_survive_failover(mut world: World) {
    let (topic, _) = world.metadata().topic("__consumer_offsets").unwrap();
    let coordinator = world.metadata().leader(topic.partition_at(0)).unwrap();
    let log = world.replica_at(coordinator, topic.partition_at(0)).unwrap().log();
    let kept = log
        .entries_from(Offset::ZERO)
        .map(|entry| u64::from(entry.batch.len()))
        .sum::<u64>();
    assert!(kept * 3 < log.end().0, "{kept} of {} records are left", log.end());
    let committed = |world: &World| {
        world
            .first()
            .view()
            .partitions
            .iter()
            .map(|one| one.progress.committed)
            .collect::<Vec<_>>()
    };
    let before = committed(&world);
    act(&mut world, &format!("crash:b{}", coordinator.0));
    world.run_until(world.now() + 25 * SECOND);
    assert_ne!(world.first().view().group.coordinator, Some(coordinator));
    assert_eq!((committed(&world), metric(&world, "redelivered")), (before, 0));
}

#[test]
fn a_compressed_batch_is_sooner_through_a_slow_link() {
    let waited = |codec| {
        let world = scenario("broker-dies")
            .set("network.bytes.per.second=100000 value.content=repeated value.bytes=10000 rate=1")
            .settings(&[("compression.type", codec)])
            .play(15 * SECOND);
        (metric(&world, "p50_us"), metric(&world, "bytes"))
    };
    let plain = waited("none");
    let zstd = waited("zstd");
    // 10 kB take 100 ms to the leader, to a follower, and to the consumer.
    assert!(
        plain.0 > zstd.0 + 250_000 && plain.1 > zstd.1 + 200_000,
        "{plain:?}, {zstd:?}"
    );
}

#[test]
fn a_share_group_continues_after_its_next_records_are_deleted() {
    let world = scenario("retention")
        .set("share.groups=workers:1 share.auto.offset.reset=earliest processing.ms=0")
        .actions(&[(5_500 * MS, "stop:s1"), (26 * SECOND, "start:s1")])
        .play(40 * SECOND);
    let metrics = metrics(&world, ["share_processed", "share_lag"]);
    // Three records before the stop, and those from offset 12 on.
    assert_eq!(metrics, [3 + 16, 0]);
}

#[test]
fn a_retry_topic_takes_records_as_large_as_its_topic_does() {
    let world = scenario("broker-dies")
        .set("value.bytes=20000 rate=5 message.max.bytes=10000 max.message.bytes=100000 failure.percent=30")
        .set("failure.policy=retry-topics")
        .play(15 * SECOND);
    assert_eq!(
        (metric(&world, "failed_attempts") > 5, metric(&world, "skipped")),
        (true, 0)
    );
}

#[test]
fn a_batch_leaves_its_producer_only_when_it_is_compressed() {
    let slowest_ack_ms = |codec| {
        let world = scenario("broker-dies")
            .set("value.content=random value.bytes=900000 start.producers.ms=3000 linger.ms=0 rate=1")
            .settings(&[("compression.type", codec)])
            .play(15 * SECOND);
        metric(&world, "longest_ack_ms")
    };
    // Random values stay as large as they are, and gzip needs 11 ns for each byte.
    let plain = slowest_ack_ms("none");
    let lz4 = slowest_ack_ms("lz4");
    let gzip = slowest_ack_ms("gzip");
    assert!(
        lz4 <= plain + 2 && (plain + 7..=plain + 11).contains(&gzip),
        "{plain}, {lz4}, {gzip} ms"
    );
}
