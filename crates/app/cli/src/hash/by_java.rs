//! The partition of a key with Kafka's own client, and the steps of the calculation.

use super::Key;
use partitura_engine::base::murmur2::{murmur2, to_positive};
use partitura_keys::about_schema_id;
use serde::Serialize;
use std::io;

/// The partition of a key, with the steps of the calculation.
#[derive(Debug, Serialize)]
pub(super) struct Hashed<'a> {
    key: &'a str,
    /// The hashed bytes in hexadecimal. `None` if the key is given as plain text.
    #[serde(skip_serializing_if = "Option::is_none")]
    bytes_hex: Option<String>,
    /// The id of the schema with which the key was written, if a schema registry seems to have been used.
    #[serde(skip_serializing_if = "Option::is_none")]
    schema_id: Option<u32>,
    /// The murmur2 hash of the key, signed as in Java.
    murmur2: i32,
    positive: u32,
    partition: u32,
}

/// Hashes a key. `partitions` must not be 0.
pub(super) fn hashed<'a>(key: &Key<'a>, partitions: u32) -> Hashed<'a> {
    let murmur2 = murmur2(&key.bytes);
    let positive = to_positive(murmur2);
    Hashed {
        key: key.written,
        bytes_hex: key.hex(),
        schema_id: key.schema_id(),
        murmur2,
        positive,
        partition: positive % partitions,
    }
}

/// Shows in one line how Java's client computes the partition of `key`. A key that seems to begin with a Schema
/// Registry id gets a second line.
pub(super) fn line(key: &Key, partitions: u32) -> io::Result<String> {
    let shown = key.shown()?;
    let Hashed {
        murmur2,
        positive,
        partition,
        schema_id,
        ..
    } = hashed(key, partitions);
    let mut text = format!("{partition}  murmur2({shown}) = {murmur2} → {positive} mod {partitions} = {partition}\n");
    if let Some(id) = schema_id {
        text.push_str(&format!("   {}\n", about_schema_id(id)));
    }
    Ok(text)
}
