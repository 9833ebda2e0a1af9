//! Checks that the keys look like keys, and not like labels or several columns.

use super::{Problem, Refusal, binary, refuse_keys};
use crate::detect::is_label;
use crate::distinct::distinct;
use crate::import::{Import, value_end};
use crate::keys::{KeyIndex, ONE, Weight};
use crate::layout::{Format, Layout};
use crate::pattern::NO_HEADERS;
use crate::placed::MAX_GUESSED_PARTITIONS;
use crate::schema_id::schema_id;

/// The characters that people put between columns. Compound keys have them, too.
const SEPARATORS: [char; 8] = [' ', ':', ',', ';', '|', '=', '[', ']'];
/// Texts that separate columns, and hardly occur in a key.
const WIDE_SEPARATORS: [&str; 10] = ["\t", "\n", "  ", ": ", " | ", "=>", "->", " - ", " [", "{\""];

/// Refuses a file whose keys look like labels or several columns. A field with a name is trusted.
pub(super) fn check(layout: &Layout, import: &Import) -> Result<(), Refusal> {
    let is_named = layout.format.is_json() || layout.has_header;
    if is_named {
        return Ok(());
    }

    let are_numbers_or_uuids = binary::have_fixed_size(&import.keys);
    let texts: Vec<String> = import
        .sampled_keys()
        .map(|key| plain_text(&import.keys.bytes(key), are_numbers_or_uuids))
        .collect();
    let text = |key: KeyIndex| texts[key as usize].as_str();

    // Without a value, any stray line becomes a key. With one, a misreading shows in most keys, so fewer than a quarter
    // may be odd. That does not hold if a line was taken for the continuation of a value.
    let has_value = layout.value.is_some();
    let refuse_unless_rare = |problem, is_odd: fn(&str) -> bool| {
        let is_rare = 4 * texts.iter().filter(|text| is_odd(text)).count() < texts.len();
        if has_value && is_rare && import.first_continuation.is_none() {
            return Ok(());
        }
        refuse_keys(import, problem, |key| is_odd(text(key)))
    };
    // `NO_HEADERS` is the console consumer's text for a record without headers, so it is never a key.
    refuse_keys(import, Problem::Labels, |key| text(key).as_bytes() == NO_HEADERS)?;
    refuse_unless_rare(Problem::Labels, has_label)?;
    refuse_unless_rare(Problem::SeveralColumns, has_wide_separator)?;

    let compound = CompoundKeys {
        parts: texts
            .iter()
            .map(|text| parts(text))
            .filter(|parts| parts.len() > 1)
            .collect(),
        // `ONE` is the weight of a record, so this is whether a key has at least two records on average.
        repeat: 2 * ONE * import.keys.len() as Weight <= import.keys.total().weight,
    };
    // A second column would show in almost every key, so there is none if most keys have a single part.
    if compound.parts.len() * 2 < texts.len() {
        return Ok(());
    }
    // The parts of the keys can behave like a partition or an offset beside an id, or end in something like a value.
    let have_metadata = compound.have_metadata();
    let have_value = compound.have_value();
    refuse_keys(import, Problem::SeveralColumns, |key| {
        let key = text(key);
        // This is whether the key contains a character that separates the file's other fields.
        let has_own_separator = has_own_separator(layout, key);
        if has_own_separator && layout.partition.is_some() {
            true
        } else if has_value {
            // `eu:42` before a tab is one field, but `3 cart-1` is probably two.
            have_metadata && (has_own_separator || key.contains(' ') || key.starts_with(char::is_numeric))
        } else {
            have_metadata || have_value
        }
    })
}

/// Returns the part of a key in which punctuation would be suspicious. JSON and binary numbers can have any.
fn plain_text(key: &[u8], has_fixed_size: bool) -> String {
    /// A zero, the id of the schema, and the length of an Avro string.
    const SCHEMA_PREFIX_BYTES: usize = 6;

    // One character for each byte, so that different keys stay different.
    let text: String = key.iter().copied().map(char::from).collect();
    // JSON with an offset looks like a whole record, so it stays suspicious.
    let is_json = value_end(key) == Some(key.len()) && !text.contains("\"offset\":");
    if is_json || (has_fixed_size && binary::is_binary(key)) {
        String::new()
    } else if schema_id(key).is_some() {
        String::from_utf8_lossy(&key[SCHEMA_PREFIX_BYTES..])
            .trim_start_matches(char::is_control)
            .to_owned()
    } else {
        text
    }
}

/// Returns whether a key contains a character that separates the other fields.
fn has_own_separator(layout: &Layout, key: &str) -> bool {
    let Format::Pattern(pattern) = &layout.format else {
        return false;
    };
    (0..pattern.fields().len())
        .map(|index| pattern.text_before(index))
        .filter(|text| !text.contains(char::is_alphabetic))
        .any(|separator| key.contains(|char| separator.contains(char)))
}

/// Recognises `Partition`, `Key: cart-1` and `-----`, but not `key-1`.
fn has_label(key: &str) -> bool {
    let is_rule = key.len() > 1 && key.bytes().all(|byte| byte.is_ascii_punctuation());
    is_rule || parts(key).into_iter().any(is_label)
}

fn has_wide_separator(key: &str) -> bool {
    let is_between_columns = |char| SEPARATORS.contains(&char) && !"=[]".contains(char);
    let is_unbalanced = key.matches(['{', '[']).count() != key.matches(['}', ']']).count();
    is_unbalanced
        || key.trim_matches(is_between_columns) != key
        || WIDE_SEPARATORS.iter().any(|wide| key.contains(wide))
}

fn parts(key: &str) -> Vec<&str> {
    key.split(SEPARATORS).filter(|part| !part.is_empty()).collect()
}

/// Distinct keys that all contain separators.
struct CompoundKeys<'a> {
    parts: Vec<Vec<&'a str>>,
    /// Whether a key has at least two records on average.
    repeat: bool,
}

impl CompoundKeys<'_> {
    /// Whether a numeric part of these keys behaves like a partition or an offset. The real key would then be the id
    /// beside it, which is the other part with the most distinct values.
    fn have_metadata(&self) -> bool {
        let Some(first) = self.parts.first() else { return false };
        let varying = self.varying();
        let mut number_positions = (0..first.len()).filter(|position| first[*position].parse::<i64>().is_ok());
        number_positions.any(|number_position| {
            let others = varying.iter().filter(|position| **position != number_position);
            let Some(distinct_ids) = others.map(|position| self.values_at(*position)).max() else {
                return false;
            };
            // A partition is a small number that comes first, or has about one value per id. Two clients can give an id
            // two partitions.
            let is_partition =
                self.is_small(number_position) && (number_position == 0 || self.parts.len() <= 2 * distinct_ids);
            // In a real compound key, the number tells equal ids apart, and the keys repeat. An offset never repeats.
            let id_alone_is_unique = distinct_ids == self.parts.len();
            is_partition || id_alone_is_unique || !self.repeat
        })
    }

    fn is_small(&self, position: usize) -> bool {
        let mut column = self.parts.iter().filter_map(|parts| parts.get(position));
        column.all(|part| part.parse().is_ok_and(|number: u32| number < MAX_GUESSED_PARTITIONS))
    }

    /// Whether the end of the keys behaves like a value: it is new in each record, or takes a few values for any key.
    /// A compound key repeats, and goes from coarse to fine, as `tenant:user` does.
    fn have_value(&self) -> bool {
        match self.varying()[..] {
            [first, .., last] => {
                !self.repeat || (first..last).any(|earlier| self.values_at(earlier) > self.values_at(last))
            }
            _ => false,
        }
    }

    /// The positions at which the keys differ.
    fn varying(&self) -> Vec<usize> {
        const MAX_PARTS: usize = 32;
        (0..MAX_PARTS)
            .filter(|position| self.values_at(*position) > 1)
            .collect()
    }

    fn values_at(&self, position: usize) -> usize {
        distinct(self.parts.iter().filter_map(|parts| parts.get(position).copied())).len()
    }
}
