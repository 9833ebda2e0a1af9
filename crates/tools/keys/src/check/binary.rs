//! Checks that binary keys have survived the dump.
//!
//! The tools print the bytes of a key as they are, so a tab or a line feed among them cuts the key. That is common: in
//! Protobuf, the tag of a string in field 1 is a line feed, and in Avro so is the length of a string of five bytes.

use super::{Problem, Refusal, has_empty_keys, refuse_keys};
use crate::import::Import;
use crate::keys::Keys;
use crate::layout::{Format, Layout};
use crate::pattern::find;
use crate::placed::PlacedBy;
use crate::schema_id::schema_id;
use partitura_engine::base::KeyEncoding;

/// The sizes of an int, a long and a UUID.
const FIXED_SIZES: [usize; 3] = [4, 8, 16];

/// Refuses a file in which a tool has replaced bytes of the keys, or separators may have cut binary keys.
pub(super) fn check(layout: &Layout, import: &Import, placed_by: Option<&PlacedBy>) -> Result<(), Refusal> {
    let keys = &import.keys;
    refuse_keys(import, Problem::ReplacedBytes, |key| {
        keys.key(key).contains(char::REPLACEMENT_CHARACTER)
    })?;

    if !can_cut_keys(layout) {
        return Ok(());
    }
    match refuse_keys(import, Problem::Binary, |key| is_binary(&keys.bytes(key))) {
        Err(_) if are_whole(layout, import, placed_by) => Ok(()),
        result => result,
    }
}

pub(crate) fn is_binary(key: &[u8]) -> bool {
    std::str::from_utf8(key).is_err()
        || key
            .iter()
            .any(|byte| byte.is_ascii_control() && !byte.is_ascii_whitespace())
}

/// Returns whether the start of a file looks like text. Binary keys are allowed if most of the rest is text. Pictures,
/// archives and Parquet files are not text.
pub(super) fn is_text(start: &[u8]) -> bool {
    let text = partitura_format::decode_lossy(start);
    let is_odd = |char: &char| *char == char::REPLACEMENT_CHARACTER || (char.is_control() && !char.is_whitespace());
    8 * text.chars().filter(is_odd).count() <= text.chars().count()
}

/// Returns whether the separators of a layout can occur in a binary key, as the file writes it.
fn can_cut_keys(layout: &Layout) -> bool {
    match (layout.key_form.encoding, &layout.format) {
        (KeyEncoding::Text, format) => !format.is_json(),
        // `BytesDeserializer` escapes tabs and line feeds, but no punctuation.
        (KeyEncoding::Escaped, Format::Pattern(pattern)) => !pattern.has_literal('\t') && layout.value.is_some(),
        (KeyEncoding::Escaped, Format::Delimited(separator)) => *separator != b'\t' && !layout.has_header,
        _ => false,
    }
}

/// Returns whether all keys have the size of an int, a long or a UUID.
pub(super) fn have_fixed_size(keys: &Keys) -> bool {
    let has_size = |size: usize| keys.ids().all(|key| keys.bytes(key).len() == size);
    // A schema id with some text around it may have the size of a UUID by chance.
    let is_random = |key| find(&keys.bytes(key), &[0; 3]).is_none();
    let [int, long, uuid] = FIXED_SIZES.map(has_size);
    int || long || (uuid && keys.ids().any(is_random))
}

/// Returns whether there is evidence that no key was cut.
fn are_whole(layout: &Layout, import: &Import, placed_by: Option<&PlacedBy>) -> bool {
    let keys = || import.keys.ids().map(|key| import.keys.bytes(key));

    // The rest of a cut key becomes a bad row, a line of its own, or an empty field.
    let has_empty_fields = has_empty_keys(layout, import);
    // A line that is no record is harmless only if it can be the rest of a value, and no key is empty.
    let has_loose_lines = import.first_continuation.is_some() && (layout.value.is_none() || has_empty_fields);
    // A key that begins with the separator leaves an empty field. That cannot be if all keys begin with a zero byte.
    let may_begin_with_separator = has_empty_fields && keys().any(|key| !key.starts_with(&[0]));
    // A terminal turns LF into CR LF, which changes the key.
    let is_translated = keys().any(|key| find(&key, b"\r\n").is_some());
    if import.bad.total() > 0 || is_translated || has_loose_lines || may_begin_with_separator {
        return false;
    }

    // A client's hash that places every key (0 mismatches) is evidence. But if the longest key has the size of an int,
    // a long or a UUID, shorter ones were cut, even if their hashes match by chance.
    let longest = keys().map(|key| key.len()).max().unwrap_or(0);
    let is_placed = matches!(placed_by, Some(PlacedBy::Client(_, 0))) && !FIXED_SIZES.contains(&longest);
    is_placed || have_fixed_size(&import.keys) || keys().all(|key| schema_id(&key).is_some())
}
