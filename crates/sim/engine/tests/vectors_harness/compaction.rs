//! Compaction: the range that the cleaner takes, and the whole log after each pass.

use partitura_engine::base::{Dictionary, Micros, NodeId, Offset};
use partitura_engine::log::{Batch, BatchBuilder, BatchFormat, Log, LogEntry, Record, sequence_after};
use serde_json::{Value, json};

use crate::files;
use crate::records::{log_config, marker, micros, sequence};
use crate::tally::Tally;

/// `producer.id.expiration.ms`. The clock of the recording jumps by more than that.
const EXPIRATION_US: Micros = 86_400_000_000;

#[test]
fn the_cleaner_leaves_what_kafkas_leaves() {
    if files::is_left_out("compaction.json") {
        return;
    }
    let mut tally = Tally::new("compaction");
    for scenario in files::json::<Value>("compaction.json") {
        let mut log = Log::new(log_config(&scenario["config"]).into(), Offset::ZERO);
        let mut dictionary = Dictionary::default();
        let mut high_watermark = Offset::ZERO;
        for (index, op) in scenario["ops"].as_array().expect("a list").iter().enumerate() {
            let now = || micros(&op["t"]).cast_unsigned();
            if op["t"].is_number() {
                log.producers_mut().expire(now(), EXPIRATION_US);
            }
            match op["op"].as_str().expect("a name") {
                "append" => append(op, &mut log, &mut dictionary, now()),
                "end_txn_marker" => _ = log.append(Batch::of_marker(marker(op), NodeId::Broker(1), now()), 0),
                "roll" => log.roll(),
                "set_hw_to_leo" => {
                    high_watermark = log.end();
                    log.producers_mut().on_high_watermark(high_watermark);
                }
                "clean" => {
                    let mut expected = op["expect"].clone();
                    let fields = expected.as_object_mut().expect("an object");
                    fields.retain(|field, _| field != "why" && field != "first_uncleanable_offset_raw");
                    let got = clean(&mut log, high_watermark.0, now(), &dictionary);
                    tally.case(&format!("{} step {index}", scenario["id"]), &expected, &got);
                }
                other => panic!("no such step: {other}"),
            }
        }
    }
    tally.finish_with(" rounds");
}

fn append(op: &Value, log: &mut Log, dictionary: &mut Dictionary, now: Micros) {
    let format = BatchFormat {
        is_transactional: op["transactional"] == true,
        ..BatchFormat::default()
    };
    let mut builder = BatchBuilder::new(now, u32::MAX).with_format(format);
    for pair in op["records"].as_array().expect("a list") {
        let key = pair[0].as_str();
        let value = pair[1].as_str();
        let record = Record {
            key: key.and_then(|key| dictionary.key(key)),
            subject: dictionary.key("k").expect("there is room"),
            sequence: 1,
            value: dictionary.value(value.unwrap_or("null")),
            value_bytes: value.map_or(0, str::len) as u32,
            timestamp_delta_us: 0,
        };
        builder.try_add(record, now, dictionary);
    }
    assert_eq!(
        op["base_offset"],
        log.append(builder.build(NodeId::Producer(1), 0, sequence(op)), 0).0
    );
}

/// Makes a pass whether it is due or not, as the recording did.
fn clean(log: &mut Log, high_watermark: u64, now: Micros, dictionary: &Dictionary) -> Value {
    let cleanable = log.cleanable(Offset(high_watermark), now.cast_signed());
    let mut got = json!({
        "first_dirty_offset": cleanable.first_dirty,
        "first_uncleanable_segment_base": cleanable.first_uncleanable,
        "clean_bytes": cleanable.clean_bytes,
        "cleanable_bytes": cleanable.dirty_bytes,
        "cleaned": cleanable.clean_bytes + cleanable.dirty_bytes > 0,
    });
    if cleanable.clean_bytes + cleanable.dirty_bytes > 0 {
        log.clean(&cleanable, now, dictionary, &mut |_| {});
        let segments = log.segments().iter().enumerate().map(|(index, segment)| {
            let entries = log.entries_between(segment.base, log.segment_end(index));
            let batches: Vec<Value> = entries.map(|entry| described(entry, dictionary)).collect();
            json!({ "base_offset": segment.base, "batches": batches })
        });
        got["log"] = segments.collect();
        (got["next_first_dirty_offset"], got["leo"]) = (log.first_dirty().0.into(), log.end().0.into());
    }
    got
}

fn described(entry: &LogEntry, dictionary: &Dictionary) -> Value {
    let batch = &entry.batch;
    let mut fields = json!({ "base": entry.base_offset, "last": entry.end_offset() - 1 });
    if let Some(sequence) = batch.sequence() {
        let numbers = [sequence.base, sequence_after(sequence.base, batch.offsets() - 1)];
        let [first, last] = if batch.is_control() {
            [-1; 2]
        } else {
            numbers.map(i64::from)
        };
        (fields["pid"], fields["epoch"]) = (sequence.producer_id.into(), sequence.epoch.into());
        (fields["base_seq"], fields["last_seq"]) = (first.into(), last.into());
    }
    if batch.transaction().is_some() {
        fields["txn"] = true.into();
    }
    if let Some(horizon) = batch.delete_horizon() {
        fields["delete_horizon_ms"] = (horizon / 1000).into();
    }
    if batch.is_control() {
        fields["control"] = batch
            .marker()
            .map(|marker| if marker.commit { "COMMIT" } else { "ABORT" })
            .into();
    } else {
        let records = entry.records().map(|(offset, record)| {
            let value = record.value.filter(|_| !record.is_tombstone());
            let key = record.key.map(|key| &**dictionary.key_text(key));
            json!([offset, key, value.map(|value| dictionary.value_text(value))])
        });
        fields["records"] = records.collect();
    }
    fields
}
