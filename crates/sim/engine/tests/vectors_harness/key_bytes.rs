//! The bytes that serialisers make of a key, and their partition.

use partitura_engine::base::KeyEncoding;
use partitura_keys::{ClientHash, decode_key};
use serde::Deserialize;
use std::collections::BTreeMap;

use crate::files;
use crate::tally::Tally;

#[derive(Deserialize)]
struct Written {
    rows: Vec<Row>,
}

#[derive(Deserialize)]
struct Row {
    written_by: String,
    key: String,
    bytes_hex: String,
    text: Option<String>,
    partitions: BTreeMap<String, u32>,
}

/// How the row's key is written on a command line, and as what, where it is one of the kinds that can be typed.
fn typed(row: &Row) -> Option<(KeyEncoding, &str)> {
    if let Some(text) = &row.text {
        return Some((KeyEncoding::Text, text));
    }
    match row.written_by.as_str() {
        "IntegerSerializer" => Some((KeyEncoding::Int, &row.key)),
        "LongSerializer" => Some((KeyEncoding::Long, row.key.trim_end_matches('L'))),
        _ => None,
    }
}

#[test]
fn serialised_keys_land_where_java_puts_them() {
    if files::is_left_out("key-bytes.json") {
        return;
    }
    let written: Written = files::object("key-bytes.json");
    let mut tally = Tally::new("key-bytes");
    for row in &written.rows {
        let id = format!("{} of {}", row.written_by, row.key);
        let bytes = decode_key(KeyEncoding::Hex, &row.bytes_hex).unwrap_or_else(|error| panic!("{id}: {error}"));
        for (count, expected) in &row.partitions {
            let partitions = count
                .parse()
                .unwrap_or_else(|_| panic!("{count} is no number of partitions"));
            let got = ClientHash::Java.partition(&bytes, partitions);
            tally.case(&format!("{id}, of {count}"), &Some(*expected), &got);
        }
        if let Some((encoding, key)) = typed(row) {
            tally.case(
                &format!("{id} as {}", encoding.name()),
                &Ok(bytes),
                &decode_key(encoding, key),
            );
        }
    }
    tally.finish();
}
