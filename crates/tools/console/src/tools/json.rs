//! The JSON files of `kafka-reassign-partitions`, `kafka-leader-election` and `kafka-delete-records`.

use crate::hash_order::TopicPartition;
use crate::thrown::JavaException;
use serde_json::Value;

pub(super) fn operation(message: &str) -> JavaException {
    JavaException::new("org.apache.kafka.tools.AdminOperationException", message)
}

/// Parses the text of a JSON file and checks its `version`. Of the syntax errors, only an unrecognized token gets
/// Jackson's wording.
pub(super) fn parse(text: &str) -> Result<Value, JavaException> {
    let json: Value = serde_json::from_str(text).map_err(|error| {
        // Find the text at the error, whose line and column count from 1. A word there is an unrecognized token.
        let line = text.lines().nth(error.line().saturating_sub(1)).unwrap_or_default();
        let rest = line.get(error.column().saturating_sub(1)..).unwrap_or_default();
        let problem = match rest.split(|next: char| !next.is_alphanumeric()).next() {
            Some(word) if word.starts_with(char::is_alphabetic) => format!(
                "Unrecognized token '{word}': was expecting (JSON String, Number, Array, Object or token 'null', 'true' or 'false')"
            ),
            _ => error.to_string(),
        };
        let source = "REDACTED (`StreamReadFeature.INCLUDE_SOURCE_IN_LOCATION` disabled)";
        let message = format!("{problem}\n at [Source: {source}; line: {}, column: {}]", error.line(), error.column());
        // The tools wrap it in an `AdminOperationException`, of which only the class name is needed here.
        JavaException::new("com.fasterxml.jackson.core.JsonParseException", &message).wrapped_in(&operation("").class, Some(&message))
    })?;
    match json["version"].as_i64() {
        None | Some(1) => Ok(json),
        Some(other) => Err(operation(&format!("Not supported version field value {other}"))),
    }
}

/// Returns the elements of the array in `field`, or an empty slice if there is no such array.
pub(super) fn items<'j>(json: &'j Value, field: &str) -> &'j [Value] {
    json[field].as_array().map_or(&[], Vec::as_slice)
}

pub(super) fn missing(field: &str) -> JavaException {
    let message = format!("No such field exists: `{field}`");
    JavaException::new("com.fasterxml.jackson.databind.JsonMappingException", &message)
}

pub(super) fn unexpected(what: &str, found: &Value) -> JavaException {
    JavaException::new(&missing("").class, &format!("Expected {what}, received {found}"))
}

/// Reads `{"topic": "orders"}`.
pub(super) fn topic(item: &Value) -> Result<&str, JavaException> {
    match &item["topic"] {
        _ if !item.is_object() => Err(unexpected("JSON object", item)),
        Value::Null => Err(missing("topic")),
        name => name.as_str().ok_or_else(|| unexpected("`String` value", name)),
    }
}

/// Reads `{"topic": "orders", "partition": 0}`.
pub(super) fn partition(item: &Value) -> Result<TopicPartition, JavaException> {
    let topic = topic(item)?;
    let index = &item["partition"];
    let wrong = || {
        if index.is_null() {
            missing("partition")
        } else {
            unexpected("`Integer` value", index)
        }
    };
    Ok(TopicPartition::new(topic, index.as_i64().ok_or_else(wrong)?))
}
