//! Retention, compaction and compression in whole runs. The engine's vectors and recordings compare them with Kafka.

use crate::played::Played;

#[test]
fn records_that_retention_has_deleted_are_not_lost() {
    let run = Played::new("retention", &[], &[]).until(50);
    assert_eq!(
        ["acknowledged", "stored", "lost"].map(|metric| run.read("reports", metric)),
        [28, 0, 0]
    );
}

#[test]
fn a_new_coordinator_finds_the_offsets_in_a_compacted_log() {
    let settings = [
        ("rate", "240"),
        ("offsets.topic.segment.bytes", "10000"),
        ("offsets.topic.num.partitions", "1"),
        ("log.cleaner.backoff.ms", "1000"),
    ];
    assert_commits_survive_failover(Played::new("broker-dies", &settings, &[(15_000, "rate:0")]).until(20));
}

/// Checks that the commits are compacted, crashes the coordinator, and compares the offsets that the next one loads.
fn assert_commits_survive_failover(mut run: Played) {
    let (topic, _) = run.0.metadata().topic("__consumer_offsets").unwrap();
    let coordinator = run.0.metadata().leader(topic.partition_at(0)).unwrap();
    let log = run.0.replica_at(coordinator, topic.partition_at(0)).unwrap().log();
    let kept = log
        .entries_from(0)
        .map(|entry| u64::from(entry.batch.len()))
        .sum::<u64>();
    assert!(kept * 3 < log.end(), "{kept} of {} records are left", log.end());
    let committed = |run: &Played| {
        run.0
            .first()
            .view()
            .partitions
            .iter()
            .map(|one| one.committed)
            .collect::<Vec<_>>()
    };
    let before = committed(&run);
    run.0
        .command(&partitura_engine::setup::parse_action(&format!("crash:b{}", coordinator.0)).unwrap());
    let end_s = run.0.now() / 1_000_000 + 25;
    let run = run.until(end_s);
    assert_ne!(run.0.first().view().group.coordinator, Some(coordinator));
    assert_eq!((committed(&run), run.read("page", "redelivered")), (before, 0));
}

#[test]
fn a_compressed_batch_is_sooner_through_a_slow_link() {
    let waited = |codec| {
        let settings = [
            ("network.bytes.per.second", "100000"),
            ("value.content", "repeated"),
            ("value.bytes", "10000"),
            ("rate", "1"),
            ("compression.type", codec),
        ];
        let run = Played::new("broker-dies", &settings, &[]).until(15);
        (run.read("page", "p50_us"), run.read("page", "bytes"))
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
    let settings = [
        ("share.groups", "workers:1"),
        ("share.auto.offset.reset", "earliest"),
        ("processing.ms", "0"),
    ];
    let run = Played::new("retention", &settings, &[(5_500, "stop:s1"), (26_000, "start:s1")]).until(40);
    let metrics = ["share_processed", "share_lag"].map(|metric| run.read("reports", metric));
    // Three records before the stop, and those from offset 12 on.
    assert_eq!(metrics, [3 + 16, 0]);
}

#[test]
fn a_retry_topic_takes_records_as_large_as_its_topic_does() {
    let settings = [
        ("value.bytes", "20000"),
        ("rate", "5"),
        ("message.max.bytes", "10000"),
        ("max.message.bytes", "100000"),
        ("failure.percent", "30"),
        ("failure.policy", "retry-topics"),
    ];
    let run = Played::new("broker-dies", &settings, &[]).until(15);
    assert_eq!(
        (run.read("page", "failed_attempts") > 5, run.read("page", "skipped")),
        (true, 0)
    );
}

#[test]
fn a_batch_leaves_its_producer_only_when_it_is_compressed() {
    let slowest_ack_ms = |codec| {
        let settings = [
            ("value.content", "random"),
            ("value.bytes", "900000"),
            ("start.producers.ms", "3000"),
            ("linger.ms", "0"),
            ("rate", "1"),
            ("compression.type", codec),
        ];
        let run = Played::new("broker-dies", &settings, &[]).until(15);
        run.read("page", "longest_ack_ms")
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
