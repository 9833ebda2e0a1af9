//! Batches of records about nothing, for logs of which only the offsets matter, and what several files of vectors say
//! in the same way.

use std::rc::Rc;

use partitura_engine::base::{Dictionary, Micros, NodeId};
use partitura_engine::log::{Batch, BatchBuilder, BatchFormat, BatchSequence, LogConfig, Marker, Record};
use partitura_engine::setup::{Setting, Setup};
use serde_json::Value;

/// A batch of that many records.
pub(crate) fn batch(records: u32) -> Rc<Batch> {
    builder(records, 0, BatchFormat::default()).build(NodeId::Producer(1), 0, None)
}

/// An open batch of that many records.
pub(crate) fn builder(records: u32, now: Micros, format: BatchFormat) -> BatchBuilder {
    let mut dictionary = Dictionary::default();
    let key = dictionary.key("k").expect("there is room for one key");
    let mut builder = BatchBuilder::new(now, u32::MAX).with_format(format);
    for sequence in 1..=records {
        let record = Record {
            key: Some(key),
            subject: key,
            sequence,
            value: None,
            value_bytes: 10,
            timestamp_delta_us: 0,
        };
        assert!(builder.try_add(record, now, &dictionary), "a batch takes all");
    }
    builder
}

/// A time in milliseconds, as µs.
pub(crate) fn micros(millis: &Value) -> i64 {
    millis.as_i64().expect("a time") * 1000
}

/// The producer of a step; `None` without an id.
pub(crate) fn sequence(op: &Value) -> Option<BatchSequence> {
    Some(BatchSequence {
        producer_id: op["pid"].as_u64()?,
        epoch: op["epoch"].as_u64()? as u16,
        base: op["base_seq"].as_u64().unwrap_or(0) as u32,
    })
}

/// The marker of a step.
pub(crate) fn marker(op: &Value) -> Marker {
    let producer = sequence(op).expect("a marker has a producer");
    Marker {
        producer_id: producer.producer_id,
        epoch: producer.epoch,
        commit: op["type"] == "COMMIT",
        coordinator_epoch: op["coordinator_epoch"].as_u64().unwrap_or(0) as u32,
    }
}

/// The settings of a log. The vectors have small segments, and no jitter.
pub(crate) fn log_config(settings: &Value) -> LogConfig {
    let mut setup = Setup::new(0, "topic");
    for (name, value) in settings.as_object().expect("settings") {
        let name = match name.as_str() {
            "segment.jitter.ms" if value == 0 => continue,
            "segment.bytes" => "internal.segment.bytes",
            name => name,
        };
        let text = value.as_str().map_or_else(|| value.to_string(), str::to_owned);
        let applied = Setting::named(name).and_then(|setting| setting.apply(&text, &mut setup));
        applied.expect("the log has this setting");
    }
    setup.topics[0].log.clone()
}
