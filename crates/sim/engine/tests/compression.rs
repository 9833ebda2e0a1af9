//! Compares the sizes of compressed batches with those of the Java client 4.4.0 (`tests/measured/compression.json`).

use partitura_engine::base::{Offset, SECOND};
use partitura_engine::log::{Codec, Content};
use partitura_harness::{TestSetup, metric};
use serde_json::Value;

fn rows(table: &str) -> Vec<Value> {
    let file: Value = serde_json::from_str(include_str!("measured/compression.json")).unwrap();
    file[table]["rows"].as_array().unwrap().clone()
}

#[test]
fn a_batch_of_a_measured_size_compresses_as_measured() {
    for row in rows("exact") {
        let content = Content::ALL
            .into_iter()
            .find(|content| row[0] == content.name())
            .unwrap();
        let sizes = Codec::ALL.map(|codec| codec.batch_bytes(content, row[3].as_u64().unwrap() as u32));
        assert_eq!(Value::from(sizes), Value::from(&row.as_array().unwrap()[3..]), "{row}");
    }
}

/// A producer that fills its batches: its first batch, and the bytes for each record in the end.
#[test]
fn full_batches_begin_and_end_as_those_of_a_real_producer() {
    let of_events = |row: &Value| row[0] == 16_384 && row[1] == "event" && row[3] == 100_000;
    for row in rows("filled").into_iter().filter(of_events) {
        let world = TestSetup::new(1, "events")
            .set("partitions=1 producers=1 consumers=0 rate=50000 start.producers.ms=1000 linger.ms=2000")
            .set("own.keys=user-3451 value.bytes=105")
            .settings(&[("compression.type", row[2].as_str().unwrap())])
            .play(3 * SECOND);
        let log = world.first().leader_of(0).unwrap().log().clone();
        let first = &log.entries_from(Offset::ZERO).next().unwrap().batch;
        let each = metric(&world, "bytes_per_record");
        let played = [first.len().into(), first.size_bytes().into(), each as f64];
        for (played, measured) in played.into_iter().zip([&row[6][0][1], &row[6][0][2], &row[5]]) {
            let ratio = played / measured.as_f64().unwrap();
            assert!((0.9..=1.1).contains(&ratio), "{}: {played}, not {measured}", row[2]);
        }
    }
}
