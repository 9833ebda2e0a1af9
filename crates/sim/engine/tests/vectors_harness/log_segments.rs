//! Segments: rolls, indexes, retention, reads and offsets by timestamp.
//!
//! `bytes_returned` of a read is not compared. It includes the start of a batch that does not fit, which clients drop,
//! and which the simulation does not send.

use partitura_engine::base::{Dictionary, Micros, NodeId, Offset};
use partitura_engine::log::{BatchBuilder, Breach, Log, LogConfig, Record};
use serde_json::{Value, json};

use crate::files;
use crate::records::{log_config, micros};
use crate::tally::Tally;

#[test]
fn a_log_has_the_segments_of_kafkas() {
    if files::is_left_out("log_segments.json") {
        return;
    }
    let mut tally = Tally::new("log_segments");
    for scenario in files::json::<Value>("log_segments.json") {
        let config: LogConfig = log_config(&scenario["config"]);
        let mut log = Log::new(config.into(), Offset::ZERO);
        let mut high_watermark = 0;
        for (index, op) in scenario["ops"].as_array().expect("a list").iter().enumerate() {
            let Some(got) = replay(op, &mut log, &mut high_watermark) else {
                continue;
            };
            let mut expected = op["expect"].clone();
            let unused = ["bytes_returned", "outcome", "code", "retriable", "exception"];
            let fields = expected.as_object_mut().expect("an object");
            fields.retain(|field, _| !unused.contains(&field.as_str()));
            tally.case(&format!("{} step {index}", scenario["id"]), &expected, &got);
        }
    }
    tally.finish_with(" steps");
}

fn replay(op: &Value, log: &mut Log, high_watermark: &mut u64) -> Option<Value> {
    let now = || micros(&op["now"]).cast_unsigned();
    Some(match op["op"].as_str().expect("a name") {
        "advance_ms" => return None,
        "append" => append(op, log, high_watermark, now()),
        "delete_old_segments" => {
            let deletions = Breach::ALL.map(|breach| log.delete_old_segments(breach, Offset(*high_watermark), now()));
            let deleted: u32 = deletions.iter().flatten().map(|deletion| deletion.segments).sum();
            json!({ "deleted": deleted, "log_start": log.start(), "leo": log.end(), "segments": segments(log) })
        }
        "read" => {
            let Some(from) = op["offset"]
                .as_u64()
                .filter(|from| (log.start().0..=log.end().0).contains(from))
            else {
                return Some(json!({ "error": "OFFSET_OUT_OF_RANGE" }));
            };
            let up_to = if op["isolation"] == "LOG_END" {
                log.end()
            } else {
                Offset(*high_watermark)
            };
            let most = op["max_bytes"].as_u64().expect("a size") as u32;
            let read = log.read(Offset(from), up_to, most, op["min_one_batch"] == true);
            let batches: Vec<_> = read
                .iter()
                .map(|entry| [entry.base_offset, entry.end_offset() - 1])
                .collect();
            json!({ "complete_batches": batches })
        }
        "offset_for_timestamp" => {
            let found = match op["special"].as_str() {
                None => log.offset_for_timestamp(micros(&op["ts"])),
                Some(special) if special.starts_with("MAX") => log.offset_of_max_timestamp(),
                Some(special) if special.starts_with("LATEST") => return Some(json!({ "offset": log.end() })),
                Some(_) => return Some(json!({ "offset": log.start() })),
            };
            found.map_or(
                json!({ "offset": null }),
                |(offset, us)| json!({ "offset": offset, "ts": us / 1000 }),
            )
        }
        other => panic!("no such step: {other}"),
    })
}

fn append(op: &Value, log: &mut Log, high_watermark: &mut u64, now: Micros) -> Value {
    let mut dictionary = Dictionary::default();
    let subject = dictionary.key("k").expect("there is room");
    let mut builder = BatchBuilder::new(now, u32::MAX);
    for (index, timestamp) in op["record_ts"].as_array().expect("a list").iter().enumerate() {
        let record = Record {
            key: None,
            subject,
            sequence: 1,
            value: None,
            value_bytes: op["value_bytes"][index].as_u64().expect("a size") as u32,
            timestamp_delta_us: 0,
        };
        builder.try_add_with(record, (None, Some(micros(timestamp))), now, &dictionary);
    }
    assert_eq!(op["batch_bytes"], builder.size_bytes());
    match log
        .config()
        .admit(builder.build(NodeId::Producer(1), 0, None), u32::MAX, now)
    {
        Ok(batch) => {
            let base_offset = log.append(batch, 0);
            if op["hw_not_advanced"] != true {
                *high_watermark = log.end().0;
            }
            json!({ "base_offset": base_offset, "hw": high_watermark, "segments": segments(log) })
        }
        Err(error) => {
            if op["hw_not_advanced"] != true {
                *high_watermark = log.end().0;
            }
            json!({ "error": error.name(), "hw": high_watermark, "segments": segments(log) })
        }
    }
}

fn segments(log: &Log) -> Vec<Value> {
    let described = log.segments().iter().enumerate().map(|(index, segment)| {
        let indexes = log.indexes(index);
        let times: Vec<_> = indexes.times.iter().map(|(us, offset)| (us / 1000, offset)).collect();
        json!({
            "base": segment.base,
            "bytes": segment.bytes,
            "largest_ts": segment.largest.map(|(us, _)| us / 1000),
            "offset_index": indexes.offsets,
            "time_index": times,
        })
    });
    described.collect()
}
