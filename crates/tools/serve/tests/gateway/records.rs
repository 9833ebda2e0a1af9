//! What comes back of the records, and what is refused.

use crate::client::{Cluster, START_MS, batch, produce, record};
use kafka_protocol::ResponseError;
use kafka_protocol::records::TimestampType;
use partitura_serve::{Outgoing, ServeLimits};

#[test]
fn a_batch_comes_back_byte_for_byte() {
    let mut cluster = Cluster::new(&[]);
    let records = [record(&[0, 255], "a", -86_400_000), record(b"", "", 5)];
    assert_eq!(cluster.write(1, -1, &records).unwrap().base_offset, 0);
    assert_eq!(cluster.fetch_bytes(1, 0), batch(&records));
}

#[test]
fn compaction_keeps_the_last_record_of_each_key_also_beyond_the_keys_of_the_picture() {
    let mut cluster = Cluster::new(&[
        ("cleanup.policy", "compact"),
        ("segment.ms", "1000"),
        ("log.cleaner.backoff.ms", "15000"),
    ]);
    let round = |value, step| {
        Vec::from_iter(
            (0..12_000)
                .step_by(step)
                .map(|n| record(n.to_string().as_bytes(), value, 0)),
        )
    };
    for records in [round("old", 1), round("new", 2), vec![record(b"last", "last", 5_000)]] {
        assert_eq!(cluster.write(1, -1, &records).unwrap().error_code, 0);
    }
    cluster.wait_ms(60_000);
    let mut left = cluster.read(1);
    // A fetch ends with its segment.
    left.extend(cluster.read_from(1, 18_000));
    let offsets = (1..12_000).step_by(2).chain(12_000..=18_000);
    assert_eq!(left.len(), 12_001);
    assert!(left.iter().map(|record| record.offset).eq(offsets));
    assert_eq!(
        (left[5_999].key.as_deref(), left[5_999].value.as_deref()),
        (Some(&b"11999"[..]), Some(&b"old"[..]))
    );
    assert_eq!(cluster.finish().report.metrics.outcomes.lost, 0);
}

#[test]
fn retention_removes_old_records_and_they_are_not_lost() {
    let mut cluster = Cluster::new(&[("retention.ms", "1000")]);
    cluster.write(1, -1, &[record(b"k", "old", 0)]);
    cluster.wait_ms(60_000);
    assert_eq!(
        cluster
            .write(1, -1, &[record(b"k", "new", 60_000)])
            .unwrap()
            .log_start_offset,
        1
    );
    let metrics = cluster.finish().report.metrics;
    assert_eq!(
        (metrics.acknowledged, metrics.outcomes.lost, metrics.never_fetched),
        (2, 0, 2)
    );
}

#[test]
fn log_append_time_is_the_time_of_the_broker() {
    let mut cluster = Cluster::new(&[("message.timestamp.type", "LogAppendTime")]);
    cluster.wait_ms(3_000);
    let appended_ms = cluster
        .write(1, -1, &[record(b"k", "v", -5_000)])
        .unwrap()
        .log_append_time_ms;
    assert!((3_000..3_010).contains(&(appended_ms - START_MS)));
    assert_eq!(cluster.read(1)[0].timestamp_type, TimestampType::LogAppend);
    assert_eq!(cluster.fetch_bytes(1, 0)[35..43], appended_ms.to_be_bytes());
}

#[test]
fn a_real_client_reads_the_records_of_simulated_producers() {
    let mut cluster = Cluster::new(&[("producers", "1"), ("rate", "10"), ("own.keys", "a")]);
    cluster.wait_ms(2_000);
    let value: serde_json::Value = serde_json::from_slice(cluster.read(1)[0].value.as_ref().unwrap()).unwrap();
    assert_eq!(value["sequence"], 1);
}

#[test]
fn a_wrong_checksum_is_refused_with_its_error() {
    let mut damaged = batch(&[record(b"k", "v", 0)]).to_vec();
    damaged[18] ^= 1;
    let response = Cluster::new(&[]).call(1, &produce(1, damaged.into()), 9).unwrap();
    assert_eq!(
        response.responses[0].partition_responses[0].error_code,
        ResponseError::CorruptMessage.code()
    );
}

#[test]
fn a_damaged_request_closes_only_its_own_connection() {
    let mut cluster = Cluster::new(&[]);
    let why = "the request is shorter than a header".to_owned();
    assert_eq!(cluster.exchange(1, vec![0; 3]), Some(Outgoing::Close(Some(why))));
    assert_eq!(cluster.write(1, -1, &[record(b"k", "v", 0)]).unwrap().error_code, 0);
}

#[test]
fn each_limit_refuses_writes_and_reading_continues() {
    let roomy = ServeLimits::default();
    for (limits, option) in [
        (
            ServeLimits {
                payload_bytes: 3_000,
                ..roomy
            },
            "--max-disk",
        ),
        (
            ServeLimits {
                journal_bytes: 3_000,
                ..roomy
            },
            "--max-journal",
        ),
        (
            ServeLimits {
                memory_bytes: 3_000,
                ..roomy
            },
            "--max-memory",
        ),
    ] {
        let mut cluster = Cluster::with_limits(&[], limits);
        let mut results = (0..100).map(|n| {
            cluster.gateway.set_memory(n * 100);
            (n, cluster.write(1, -1, &[record(b"k", "v", 0)]).unwrap())
        });
        let (stored, refused) = results.find(|(_, result)| result.error_code != 0).unwrap();
        assert_eq!(refused.error_code, ResponseError::PolicyViolation.code());
        assert!(refused.error_message.unwrap().contains(option));
        assert_eq!(cluster.read(1).len() as u64, stored);
        assert_eq!(cluster.finish().refused_at_limit, 1);
    }
}
