//! How kcat and the console consumer print records.

use super::topic::Record;
use proptest::prelude::*;
use proptest::sample::{select, subsequence};

const SEPARATORS: [&str; 9] = ["\t", "\t", " ", ",", ":", "|", ";", " | ", " => "];

#[derive(Clone, Debug)]
pub(super) enum Tool {
    /// `kcat -f`, with its format.
    Kcat(String),
    /// `kcat -J`.
    KcatJson,
    /// The console consumer, with its fields in kcat's notation. `escapes` selects `BytesDeserializer` for the keys.
    Console { format: String, escapes: bool },
}

impl Tool {
    pub(super) fn any() -> impl Strategy<Value = Self> {
        prop_oneof![3 => kcat_plain(), 2 => kcat_labelled(), 1 => Just(Self::KcatJson), 3 => console()]
    }

    /// The options of `DUMP_COMMAND`.
    pub(super) fn recommended() -> Self {
        Self::Console {
            format: "Partition:%p\t%k\t%s\n".to_owned(),
            escapes: true,
        }
    }

    pub(super) fn print(&self, records: &[Record]) -> Vec<u8> {
        let print = |record: &Record| {
            let key = record.key.as_deref();
            match self {
                Self::Kcat(format) => fill(format, record, key.unwrap_or_default(), &record.value),
                Self::KcatJson => fill(
                    "{\"topic\":\"%t\",\"partition\":%p,\"offset\":%o,\"ts\":%T,\"key\":%k,\"payload\":%s}\n",
                    record,
                    &key.map_or(b"null".to_vec(), json_string),
                    &json_string(&record.value),
                ),
                Self::Console { format, escapes } => {
                    let key = key.unwrap_or(b"null");
                    let key = if *escapes { escaped(key) } else { key.to_vec() };
                    fill(format, record, &key, &record.value)
                }
            }
        };
        records.iter().flat_map(print).collect()
    }
}

/// The key among some metadata, in any order, and usually a value at the end.
fn kcat_fields(metadata: &'static [&'static str]) -> impl Strategy<Value = Vec<&'static str>> {
    let with_key = subsequence(metadata, 0..=3).prop_map(|fields| [fields, vec!["%k"]].concat());
    (with_key.prop_shuffle(), prop::bool::weighted(0.7)).prop_map(|(mut fields, has_value)| {
        fields.extend(has_value.then_some("%s"));
        fields
    })
}

fn kcat_plain() -> impl Strategy<Value = Tool> {
    // Without a label or a partition, nothing tells `orders:42` from a key with a prefix. So the topic has a partition.
    (
        kcat_fields(&["%p", "%o", "%T"]),
        select(&SEPARATORS),
        select(&["%p", "%p", "%t [%p]"]),
    )
        .prop_map(|(fields, separator, partition)| Tool::Kcat(fields.join(separator).replace("%p", partition) + "\n"))
}

fn kcat_labelled() -> impl Strategy<Value = Tool> {
    let after_label = select(&["=", ": ", " ", ":\n\n"]);
    let separator = select(&[" ", ", ", "\t", " | ", "\n"]);
    let end = select(&["\n", "\n", "\n\n", "\n--\n"]);
    let fields = kcat_fields(&["%t", "%p", "%o", "%T"]);
    (fields, after_label, separator, end).prop_map(|(fields, after_label, separator, end)| {
        let label = |field| match field {
            "%t" => "Topic",
            "%p" => "Partition",
            "%o" => "Offset",
            "%T" => "Timestamp",
            "%k" => "Key",
            _ => "Value",
        };
        let fields: Vec<String> = fields
            .into_iter()
            .map(|field| [label(field), after_label, field].concat())
            .collect();
        Tool::Kcat(fields.join(separator) + end)
    })
}

fn console() -> impl Strategy<Value = Tool> {
    let metadata = subsequence(&["CreateTime:%T", "Partition:%p", "Offset:%o", "NO_HEADERS"], 0..=4);
    let separator = prop_oneof![Just("\t"), select(&SEPARATORS)];
    (
        metadata,
        separator,
        prop::bool::weighted(0.8),
        prop::bool::weighted(0.2),
    )
        .prop_map(|(mut fields, separator, has_value, escapes)| {
            fields.push("%k");
            fields.extend(has_value.then_some("%s"));
            let format = fields.join(separator) + "\n";
            Tool::Console { format, escapes }
        })
}

fn fill(format: &str, record: &Record, key: &[u8], value: &[u8]) -> Vec<u8> {
    let mut pieces = format.split('%');
    let mut line = Vec::from(pieces.next().unwrap());
    for piece in pieces {
        let (letter, literal) = piece.split_at(1);
        line.extend(match letter {
            "k" => key.to_vec(),
            "s" => value.to_vec(),
            "t" => "orders".into(),
            "p" => record.partition.to_string().into(),
            "o" => record.offset.to_string().into(),
            "T" => record.timestamp.to_string().into(),
            other => panic!("%{other}"),
        });
        line.extend(literal.bytes());
    }
    line
}

/// kcat copies bytes above 127 into its JSON, even if they are not UTF-8.
fn json_string(bytes: &[u8]) -> Vec<u8> {
    let escape = |byte: &u8| match byte {
        b'"' | b'\\' => vec![b'\\', *byte],
        ..b' ' => format!("\\u{byte:04X}").into(),
        _ => vec![*byte],
    };
    (*b"\"")
        .into_iter()
        .chain(bytes.iter().flat_map(escape))
        .chain(*b"\"")
        .collect()
}

/// Writes bytes as `BytesDeserializer` does.
fn escaped(bytes: &[u8]) -> Vec<u8> {
    let escape = |byte: &u8| match byte {
        b' '..=b'~' if *byte != b'\\' => vec![*byte],
        _ => format!("\\x{byte:02X}").into(),
    };
    bytes.iter().flat_map(escape).collect()
}
