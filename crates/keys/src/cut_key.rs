//! Detects binary keys that a line feed among their bytes has cut in two.
//!
//! `kafka-console-consumer` prints the bytes of a key as they are. In Protobuf, the tag of a string in field 1 is the
//! byte of a line feed, and in Avro so is the length of a string of five bytes. The part in front of it is the same for
//! all keys, so they would count as one hot key.

use crate::import::is_notice;

/// The names of the fields that `kafka-console-consumer` prints in front of the key.
const FIELDS: [&[u8]; 8] = [
    b"CreateTime:",
    b"LogAppendTime:",
    b"NO_TIMESTAMP",
    b"Partition:",
    b"Offset:",
    b"Delivery:",
    b"Epoch:",
    b"NO_HEADERS",
];

/// The prefix of a key with a schema id, and also of a small binary integer.
const BINARY_START: &[u8] = b"\0\0";

/// The length of the longest prefix of a schema registry: a zero, the id, and the index of a Protobuf message.
const MAX_PREFIX_BYTES: usize = 7;

/// Checks that the binary keys at the start of a file are whole.
///
/// # Errors
/// A message that names the first line with a cut key, and says how to print the keys instead.
pub fn check_binary_keys(start: &[u8]) -> Result<(), String> {
    let lines: Vec<&[u8]> = start.split_inclusive(|byte| *byte == b'\n').collect();
    let has_tabs = start.contains(&b'\t');
    let is_record = |line: &[u8]| has_fields(line) || line.starts_with(BINARY_START) || is_notice(line);
    let ends_in_key = |line: &[u8]| {
        let rest = without_fields(line);
        let is_short = rest.len() <= MAX_PREFIX_BYTES + 1;
        rest.starts_with(BINARY_START) && !rest.contains(&b'\t') && (is_short || has_tabs)
    };
    // If the first key is text, the binary lines belong to values.
    let first = lines.iter().find(|line| !is_notice(line));
    if !first.is_some_and(|line| without_fields(line).starts_with(BINARY_START)) {
        return Ok(());
    }
    let is_cut = |pair: &[&[u8]]| ends_in_key(pair[0]) && !is_record(pair[1]);
    match lines.windows(2).position(is_cut) {
        None => Ok(()),
        Some(index) => Err(format!(
            "The keys are binary, and a line feed among their bytes cuts the key in line {}. Print the keys with \
             escapes: add --formatter-property \
             key.deserializer=org.apache.kafka.common.serialization.BytesDeserializer to kafka-console-consumer. \
             Hexadecimal and Base64 can be read, too.",
            index + 1
        )),
    }
}

fn has_fields(line: &[u8]) -> bool {
    FIELDS.iter().any(|name| line.starts_with(name))
}

/// Strips the metadata fields from a line, so that it starts at the key.
fn without_fields(mut line: &[u8]) -> &[u8] {
    while has_fields(line) {
        let Some(tab) = line.iter().position(|byte| *byte == b'\t') else {
            break;
        };
        line = &line[tab + 1..];
    }
    line
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_key_with_a_line_feed_is_refused() {
        let files: [(&[u8], usize); 5] = [
            (b"Partition:3\t\0\0\0\0-\0\n\x06user-1\tv\n", 1),
            (b"\0\0\0\0-\0\n\x06user-1\n", 1),
            (b"\0\0\0\0\x01\x06bob\tv\n\0\0\0\0\x01\nalice\tv\n", 2),
            (b"\0\0\0\0\x01\x0eacme-eu\nalice\tv\n", 1),
            (b"\0\0\0\0\0\0\0\x01\tv\n\0\0\0\0\0\0\0\n\tv\n", 2),
        ];
        for (file, line) in files {
            let message = check_binary_keys(file).unwrap_err();
            assert!(message.contains(&format!("line {line}.")), "{message}");
        }
    }

    #[test]
    fn whole_keys_are_accepted() {
        let files: [&[u8]; 4] = [
            b"Partition:3\t\0\0\0\0\x01\x0cuser-1\tvalue with a\nline feed\n",
            b"\0\0\0\x01\n\0\0\0\x02\nProcessed a total of 2 messages\n",
            b"user-1\t\0\0\0\0.\0\n\0\0\n\x06value\n",
            b"",
        ];
        for file in files {
            assert_eq!(check_binary_keys(file), Ok(()));
        }
    }
}
