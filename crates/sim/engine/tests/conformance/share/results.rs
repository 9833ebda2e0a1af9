//! Brings the recorded and the simulated results of share consumers into one form.

use super::{class, exception, strings};
use partitura_engine::base::{ErrorCode, Offset};
use partitura_engine::client::share_consumer::Delivered;
use serde_json::{Value, json};
use std::collections::BTreeMap;

/// Parses offsets such as `"0-4"`, `[0, 1]` or `"7"`.
pub(super) fn offsets_of(written: &Value) -> Vec<u64> {
    if let Some(list) = written.as_array() {
        return list.iter().filter_map(Value::as_u64).collect();
    }
    let text = written.as_str().unwrap_or_default();
    let (first, last) = text.split_once('-').unwrap_or((text, text));
    match (first.parse::<u64>(), last.parse::<u64>()) {
        (Ok(first), Ok(last)) => (first..=last).collect(),
        _ => Vec::new(),
    }
}

pub(super) fn listed(mut delivered: Vec<Delivered>) -> Value {
    delivered.sort_unstable();
    json!(
        delivered
            .iter()
            .map(|d| (d.partition, d.offset, d.delivery_count))
            .collect::<Vec<_>>()
    )
}

/// The expected result of a poll: partition, offset and delivery count of each record.
pub(super) fn deliveries(expected: &Value) -> Value {
    if expected.get("error").is_some() {
        return super::error_of(expected);
    }
    let parts = expected.as_array().into_iter().flatten();
    let records = parts.flat_map(|part| {
        let number = |field: &str| part[field].as_u64().unwrap_or(0);
        let offsets = match part.get("offsets") {
            Some(offsets) => offsets_of(offsets),
            None => vec![number("offset")],
        };
        let partition = number("partition") as u16;
        let delivery_count = number("delivery") as u16;
        offsets.into_iter().map(move |offset| Delivered {
            partition,
            offset: Offset(offset),
            delivery_count,
        })
    });
    listed(records.collect())
}

pub(super) fn said(error: ErrorCode) -> String {
    match error {
        ErrorCode::None => "ok".to_owned(),
        error => exception(error),
    }
}

pub(super) fn by_partition(expected: &Value) -> Value {
    let results = expected.as_object().into_iter().flatten();
    let classes = results.map(|(partition, result)| (partition.clone(), class(result.as_str().unwrap_or_default())));
    json!(classes.collect::<BTreeMap<String, &str>>())
}

/// Parses callback results such as `"0:[0, 1, 2] ok"`.
pub(super) fn callbacks(expected: &Value) -> Value {
    let told = strings(expected).filter_map(|text| {
        let (partition, rest) = text.split_once(":[")?;
        let (offsets, result) = rest.split_once("] ")?;
        let offsets = offsets.split(", ").filter_map(|offset| offset.parse().ok()).collect();
        Some((partition.to_owned(), offsets, class(result).to_owned()))
    });
    merged(told)
}

/// Merges callback results by partition and result, because the number of calls may differ.
pub(super) fn merged(told: impl Iterator<Item = (String, Vec<u64>, String)>) -> Value {
    let mut all: BTreeMap<String, Vec<u64>> = BTreeMap::new();
    for (partition, mut offsets, result) in told {
        let offsets_of = all.entry(format!("{partition} {result}")).or_default();
        offsets_of.append(&mut offsets);
        offsets_of.sort_unstable();
    }
    json!(all)
}

/// Dead letters without their timestamps.
pub(super) fn without_times(expected: &Value) -> Value {
    let mut letters = expected.clone();
    for letter in letters.as_array_mut().into_iter().flatten() {
        if let Some(fields) = letter.as_object_mut() {
            fields.remove("ts");
        }
    }
    letters
}
