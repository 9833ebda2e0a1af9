//! Infers the meaning of a field from its name.

/// Names that say how many records a row stands for, the most likely first.
const COUNTS: [&str; 16] = [
    "weight",
    "count",
    "cnt",
    "n",
    "hits",
    "records",
    "messages",
    "events",
    "clicks",
    "views",
    "requests",
    "share",
    "frequency",
    "freq",
    "anzahl",
    "anteil",
];
/// Names of numbers that can be the load of a key, and just as well a part of one record.
const AMOUNTS: [&str; 10] = [
    "percent",
    "percentage",
    "rate",
    "load",
    "volume",
    "bytes",
    "size",
    "qty",
    "quantity",
    "total",
];
/// Names of what describes a record. It is never a count, and seldom the key.
const ATTRIBUTES: [&str; 14] = [
    "status", "state", "type", "code", "zip", "postcode", "price", "amount", "cost", "currency", "age", "year", "ms",
    "latency",
];
const TIMES: [&str; 8] = [
    "timestamp",
    "ts",
    "time",
    "datetime",
    "date",
    "at",
    "created",
    "createtime",
];
const KEYS: [&str; 4] = ["key", "id", "uuid", "schlüssel"];
/// Names of the other fields of a record. A key never has one of them.
const OTHERS: [&str; 12] = [
    "value",
    "payload",
    "headers",
    "header",
    "message",
    "topic",
    "offset",
    "partition",
    "broker",
    "tstype",
    "schema",
    "body",
];

/// The score of a name such as `id`, which a table has for its own rows.
pub(super) const ROW_ID: u32 = 4;
/// The score of a name such as `key.payload`.
pub(super) const WRAPPED_KEY: u32 = 8;

/// Splits a name into words in lower case: `user.created_at` has three, `partitionID` two.
fn words(name: &str) -> Vec<String> {
    let mut words = vec![String::new()];
    let mut before = ' ';
    for char in name.trim().chars() {
        if char.is_uppercase() && before.is_lowercase() {
            words.push(String::new());
        }
        if matches!(char, '.' | '_' | '-' | ' ' | '#' | '(' | '*' | ')') {
            words.push(String::new());
        } else if let Some(word) = words.last_mut() {
            word.extend(char.to_lowercase());
        }
        before = char;
    }
    words.retain(|word| !word.is_empty());
    words
}

fn last_word(name: &str) -> String {
    words(name).pop().unwrap_or_default()
}

/// Returns whether `name` is a common column name.
pub(super) fn is_usual(name: &str) -> bool {
    let word = last_word(name);
    [&KEYS[..], &TIMES, &COUNTS, &AMOUNTS, &ATTRIBUTES, &OTHERS]
        .iter()
        .any(|names| names.contains(&word.as_str()))
}

/// Returns how likely a name is to mean a count of anything, as `retry_count` does; 0 if it does not.
pub(super) fn count(name: &str) -> usize {
    let word = last_word(name);
    COUNTS
        .iter()
        .position(|name| *name == word)
        .map_or(0, |index| COUNTS.len() - index)
}

/// Returns whether a name means a count of the records themselves: `count`, `num_records`, `message_count`.
pub(super) fn counts_records(name: &str) -> bool {
    let own_name = name.rsplit('.').next().unwrap_or(name);
    let is_about_records = |word: &String| {
        let is_filler = ["num", "number", "of", "total", "row", "msg"].contains(&word.as_str());
        is_filler
            || COUNTS
                .iter()
                .any(|count| [*count, count.trim_end_matches('s')].contains(&word.as_str()))
    };
    count(name) > 0 && words(own_name).iter().all(is_about_records)
}

pub(super) fn is_attribute(name: &str) -> bool {
    ATTRIBUTES.contains(&last_word(name).as_str())
}

pub(super) fn is_time(name: &str) -> bool {
    TIMES.contains(&last_word(name).as_str())
}

/// Returns whether a name means the partition: `partition`, `Partition`, `partition_id`, `kafka.partition`.
pub(super) fn is_partition(name: &str) -> bool {
    let mut words = words(name);
    words.pop_if(|word| matches!(word.as_str(), "id" | "number" | "no" | "nr"));
    words
        .last()
        .is_some_and(|word| word == "partition" || word == "partitionid")
}

/// Returns whether a name means the record's topic: `topic`, `topicName`, `kafka.topic`.
pub(super) fn is_topic(name: &str) -> bool {
    let mut words = words(name);
    words.pop_if(|word| word == "name");
    words.last().is_some_and(|word| word == "topic") && !is_in_value(name)
}

pub(super) fn is_offset(name: &str) -> bool {
    last_word(name) == "offset"
}

pub(super) fn is_value(name: &str) -> bool {
    matches!(last_word(name).as_str(), "value" | "payload" | "message" | "body")
}

/// Returns whether a name means the record's value or a part of it: `value`, `payload.user.id`.
pub(super) fn is_in_value(name: &str) -> bool {
    // `message_count` is no part of a message.
    if !name.contains('.') && counts_records(name) {
        return false;
    }
    let words = words(name);
    let first = words
        .iter()
        .find(|word| !matches!(word.as_str(), "record" | "kafka" | "data"));
    first.is_some_and(|word| {
        matches!(
            word.as_str(),
            "value" | "payload" | "headers" | "header" | "message" | "body"
        )
    })
}

/// Returns whether a name means the record's key: `key`, `Key`, `record_key`, `key.payload`.
pub(crate) fn is_key(name: &str) -> bool {
    key(name) > 6
}

/// Scores how likely a column's name is to mean the key, by its last word. The highest score wins: `key`, then
/// `key.payload`, `order_key`, `user_id` and `id`. A name that gives no hint scores 1, and that of another field 0.
pub(super) fn key(name: &str) -> u32 {
    let words = words(name);
    let last = words.last().map_or("", String::as_str);
    match last {
        _ if is_partition(name) => 0,
        "key" if words.len() == 1 => 9,
        "key" => 7,
        // Some tools write the key as an object, with its text and its encoding.
        "payload" | "value" | "text" | "string" if words.first().is_some_and(|word| word == "key") => WRAPPED_KEY,
        "id" | "uuid" if words.len() > 1 => 6,
        "id" | "uuid" | "schlüssel" | "keyid" => ROW_ID,
        _ if OTHERS.contains(&last) => 0,
        _ => 1,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_are_split_into_words() {
        for (name, expected) in [
            ("user.created_at", vec!["user", "created", "at"]),
            ("userId", vec!["user", "id"]),
            ("partitionID", vec!["partition", "id"]),
            ("ID", vec!["id"]),
            (" N ", vec!["n"]),
            ("", vec![]),
            ("Größe", vec!["größe"]),
            ("SCHLÜSSEL", vec!["schlüssel"]),
        ] {
            assert_eq!(words(name), expected, "{name}");
        }
    }

    #[test]
    fn a_partition_is_never_the_key() {
        for name in [
            "partition",
            "Partition",
            "partition_id",
            "partitionID",
            "record.partition",
        ] {
            assert!(is_partition(name) && key(name) == 0, "{name}");
        }
        assert!(!is_partition("partitions") && !is_partition("id"));
    }

    #[test]
    fn the_records_key_is_preferred_to_fields_of_the_value() {
        assert!(key("Key") > key("record.key") && key("record.key") > key("user_id"));
        assert!(key("key.payload") > key("key.schemaId"));
        assert!(is_in_value("Value") && is_in_value("payload.user.id") && !is_in_value("key.payload"));
    }
}
