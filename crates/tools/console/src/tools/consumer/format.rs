//! How the console consumer prints a record (`DefaultMessageFormatter`, `OffsetsMessageFormatter`).

use crate::call::Call;
use crate::clock::{START_MS, millis};
use crate::thrown::{JavaException, Outcome, usage};
use crate::tools::client::is_on;
use crate::tools::uuid;
use partitura_engine::apps::consumer_app::PrintedRecords;
use partitura_engine::base::{Offset, OffsetAndMetadata, PartitionId, ValueId};
use partitura_engine::command::Fields;
use partitura_engine::log::{CoordinatorRecord, LogEntry, Record, RetryHeaders};
use smart_default::SmartDefault;

pub(in crate::tools) const MADE_UP: &str =
    "The run's own records have only a size. In place of the value you see their subject and their number.";

/// A record with its parts converted to text, ready for printing.
#[derive(SmartDefault)]
pub(in crate::tools) struct FormattedRecord {
    /// The timestamp with its type, such as `CreateTime:1797530400000`.
    pub(in crate::tools) timestamp: String,
    partition: u16,
    #[default(Offset::ZERO)]
    pub(in crate::tools) offset: Offset,
    /// The headers, each as `name:value`.
    pub(in crate::tools) headers: Vec<String>,
    pub(in crate::tools) key: Option<String>,
    pub(in crate::tools) value: Option<String>,
    /// Whether `value` is a placeholder, because the simulated record has a size but no payload.
    pub(in crate::tools) is_made_up: bool,
    /// The output of `OffsetsMessageFormatter`, if the record is a committed offset or its tombstone. Otherwise empty.
    pub(in crate::tools) json: String,
}

impl FormattedRecord {
    pub(super) fn from_printed(call: &Call, part: &PrintedRecords, index: usize) -> Self {
        Self::from_entry(call, Some(part.partition), &part.entry, index)
    }

    /// Returns the size of the record's value, or -1 for null.
    pub(in crate::tools) fn value_bytes(&self, record: &Record) -> i64 {
        match &self.value {
            None => -1,
            Some(text) if record.value.is_some() => text.len() as i64,
            Some(_) => record.value_bytes.into(),
        }
    }

    /// Converts the record at `index` in a batch to text. Without a `partition`, the timestamp type is assumed to be
    /// `CreateTime`.
    pub(in crate::tools) fn from_entry(
        call: &Call,
        partition: Option<PartitionId>,
        entry: &LogEntry,
        index: usize,
    ) -> Self {
        let batch = &entry.batch;
        let dictionary = call.world().dictionary();
        let mut formatted = Self {
            partition: partition.map_or(0, |id| id.index),
            offset: entry.offset_at(index),
            ..Self::default()
        };
        let record = if batch.coordinator_records().is_empty() {
            batch.records().get(index)
        } else {
            None
        };
        // A coordinator's record is binary, and only the formatter for offsets can print it.
        let Some(record) = record else {
            formatted.timestamp = format!("CreateTime:{}", millis(batch.last_sent_us()));
            formatted.json = batch
                .coordinator_records()
                .get(index)
                .and_then(|record| offset_json(call, record))
                .unwrap_or_default();
            formatted.value = Some("(binary)".to_owned());
            return formatted;
        };

        // `None` leaves out the config overrides of a single broker.
        let log = partition
            .and_then(|id| call.image().topics.get(&id.topic))
            .map(|topic| call.image().configs.log_config(topic, None));
        let timestamp_type = if log.is_some_and(|log| log.log_append_time) {
            "LogAppendTime"
        } else {
            "CreateTime"
        };
        formatted.timestamp = format!("{timestamp_type}:{}", START_MS + batch.timestamp_at(index) / 1_000);

        // The dictionary keeps the headers that a user has typed together with the record's value, one per line.
        let typed_headers = record
            .value
            .and_then(|value| dictionary.headers(value))
            .unwrap_or_default();
        // A dead letter has headers of its own instead. Those of a retry topic come last.
        formatted.headers = match batch.dead_letter_headers().get(index) {
            Some(headers) => headers.entries().map(|(name, value)| format!("{name}:{value}")).into(),
            None => typed_headers.lines().map(str::to_owned).collect(),
        };
        formatted.headers.extend(
            batch
                .headers()
                .get(index)
                .into_iter()
                .flat_map(|headers| retry_headers(call, headers)),
        );

        formatted.key = record.key.map(|key| dictionary.key_text(key).to_string());
        // A generated record has only a size, so its subject and its sequence number stand in for the value.
        formatted.is_made_up = record.value.is_none();
        formatted.value = match record.value {
            None => Some(format!("{} #{}", dictionary.key_text(record.subject), record.sequence)),
            value => text(call, value),
        };
        formatted
    }
}

fn text(call: &Call, value: Option<ValueId>) -> Option<String> {
    value
        .filter(|value| !value.is_null())
        .map(|value| call.world().dictionary().value_text(value).to_owned())
}

fn retry_headers(call: &Call, headers: &RetryHeaders) -> [String; 5] {
    let topic = call
        .name_of(headers.original_partition)
        .map_or_default(|partition| partition.topic);
    [
        format!("retry-attempt:{}", headers.attempt),
        format!("retry-original-topic:{topic}"),
        format!("retry-original-partition:{}", headers.original_partition.index),
        format!("retry-original-offset:{}", headers.original_offset),
        format!("retry-error:{}", headers.error.name()),
    ]
}

/// Formats a commit or its tombstone as `OffsetsMessageFormatter` does. Returns `None` for any other record.
fn offset_json(call: &Call, record: &CoordinatorRecord) -> Option<String> {
    let (group, partition, commit) = match record {
        CoordinatorRecord::Offset {
            group,
            partition,
            offset,
            at_us,
        } => (group, partition, Some((offset, millis(*at_us)))),
        CoordinatorRecord::OffsetTombstone { group, partition } => (group, partition, None),
        _ => return None,
    };
    let topic = call.name_of(*partition)?.topic;
    let index = partition.index;
    let group = serde_json::Value::from(&**group);
    let value = commit.map_or("null".to_owned(), |(committed, at)| commit_json(&topic, committed, at));
    Some(format!(
        r#"{{"key":{{"type":1,"data":{{"group":{group},"topic":"{topic}","partition":{index}}}}},"value":{value}}}"#
    ))
}

/// Formats the `OffsetCommitValue` of a commit at `at`, in ms since 1970.
fn commit_json(topic: &str, committed: &OffsetAndMetadata, at: i64) -> String {
    let id = uuid(topic);
    let offset = committed.offset;
    let epoch = committed.leader_epoch.map_or(-1, i64::from);
    let metadata = serde_json::Value::from(committed.metadata.as_deref().unwrap_or_default());
    format!(
        r#"{{"version":4,"data":{{"offset":{offset},"leaderEpoch":{epoch},"metadata":{metadata},"commitTimestamp":{at},"topicId":"{id}"}}}}"#
    )
}

pub(super) struct Formatter {
    /// The formatter's class name without its package and the `MessageFormatter` suffix, such as `Default`.
    kind: String,
    properties: Fields,
    has_explained: bool,
}

impl Formatter {
    /// Creates the formatter that `--formatter` names. `properties` are those of the formatter, such as `print.key`,
    /// and the options `--key-deserializer` and `--value-deserializer` override them.
    pub(super) fn new(call: &Call, mut properties: Fields) -> Outcome<Self> {
        let class = call
            .options
            .value("formatter")?
            .unwrap_or("org.apache.kafka.tools.consumer.DefaultMessageFormatter".to_owned());
        let kind = class
            .strip_prefix("org.apache.kafka.tools.consumer.")
            .and_then(|name| name.strip_suffix("MessageFormatter"));
        let Some(kind @ ("Default" | "Logging" | "NoOp" | "Offsets")) = kind else {
            // The usage error's message is just the name of the unknown class.
            return usage(&class);
        };
        for part in ["key", "value"] {
            let class = call.options.value(&format!("{part}-deserializer"))?;
            if let Some(class) = class {
                properties.set(format!("{part}.deserializer"), &class);
            }
        }
        Ok(Self {
            kind: kind.to_owned(),
            properties,
            has_explained: false,
        })
    }

    /// Prints a record as the chosen formatter does. The default one prints the parts that its `print.*` properties
    /// turn on. Fails if a deserializer rejects the key or the value.
    pub(super) fn print(&mut self, call: &Call, record: &FormattedRecord) -> Result<(), JavaException> {
        match &*self.kind {
            "NoOp" => return Ok(()),
            "Offsets" => {
                call.print(&record.json);
                return Ok(());
            }
            _ => {}
        }

        // A simulated record without a value gets a made-up one. Explain that once.
        if record.is_made_up && !std::mem::replace(&mut self.has_explained, true) {
            call.note(MADE_UP);
        }
        let setting = |name: &str, default: &'static str| self.properties.get(name).unwrap_or(default);
        let prints = |part: &str| is_on(&self.properties, &format!("print.{part}"));
        let headers = if record.headers.is_empty() {
            "NO_HEADERS".to_owned()
        } else {
            record.headers.join(setting("headers.separator", ","))
        };
        // Kafka 4.4.0 prints no epoch, although the records have one.
        let all = [
            ("timestamp", record.timestamp.clone()),
            ("partition", format!("Partition:{}", record.partition)),
            ("offset", format!("Offset:{}", record.offset)),
            ("delivery", "Delivery:NOT_PRESENT".to_owned()),
            ("epoch", "Epoch:NOT_PRESENT".to_owned()),
            ("headers", headers),
        ];
        let mut parts: Vec<String> = all
            .into_iter()
            .filter(|(part, _)| prints(part))
            .map(|(_, text)| text)
            .collect();
        for (part, text) in [("key", &record.key), ("value", &record.value)] {
            // Only the value is printed by default.
            let is_on_by_default = part == "value" && self.properties.get("print.value").is_none();
            if prints(part) || is_on_by_default {
                // The name of the deserializer's class, without its package.
                let class = setting(&format!("{part}.deserializer"), "")
                    .rsplit('.')
                    .next()
                    .unwrap_or_default();
                parts.push(deserialized(
                    text.as_deref().unwrap_or(setting("null.literal", "null")),
                    class,
                )?);
            }
        }
        if !parts.is_empty() {
            call.print(&(parts.join(setting("key.separator", "\t")) + setting("line.separator", "\n")));
        }
        Ok(())
    }
}

/// Decodes the bytes of `text` as the deserializer `class` would. Fails if a long or an integer has the wrong size.
fn deserialized(text: &str, class: &str) -> Result<String, JavaException> {
    let size = match class {
        "LongDeserializer" => 8,
        "IntegerDeserializer" => 4,
        _ => return Ok(text.to_owned()),
    };
    if text.len() != size {
        return Err(JavaException::api(
            "Serialization",
            &format!("Size of data received by {class} is not {size}"),
        ));
    }
    // The bytes are big-endian. The cast through `i32` gives an integer its sign.
    let number = text.bytes().fold(0i64, |number, byte| number << 8 | i64::from(byte));
    Ok((if size == 4 { i64::from(number as i32) } else { number }).to_string())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_commit_is_printed_with_its_metadata() {
        let committed = OffsetAndMetadata {
            offset: Offset(3),
            leader_epoch: None,
            metadata: Some(r#"a "b""#.into()),
        };
        let json = commit_json("orders", &committed, 0);
        assert!(json.contains(r#""metadata":"a \"b\"","#), "{json}");
    }
}
