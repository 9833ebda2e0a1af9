//! Detects which columns hold the key, the weight, the timestamp and the partition.

use super::column::{Column, is_like_number, is_number};
use super::{metadata, names};
use crate::import::parse_timestamp;
use crate::layout::Field;
use crate::pattern::{FieldKind, is_topic_char};
use partitura_engine::setup::MAX_KEY_BYTES;

/// The column indices of the key, the weight, the timestamp and the partition.
#[derive(Debug, Default)]
pub(super) struct Roles {
    pub(super) key: Option<usize>,
    /// Another column that could be the key, if no name decides.
    pub(super) other_key: Option<usize>,
    pub(super) weight: Option<usize>,
    pub(super) timestamp: Option<usize>,
    pub(super) partition: Option<usize>,
}

impl Roles {
    pub(super) fn from_columns(columns: &[Column]) -> Self {
        if columns.iter().any(|column| column.kind.is_some()) {
            Self::by_pattern(columns)
        } else {
            Self::by_names_and_contents(columns)
        }
    }

    pub(super) fn field(columns: &[Column], column_index: Option<usize>) -> Option<Field> {
        columns.get(column_index?).map(|column| column.field.clone())
    }

    /// Returns the field with the record's value. Without names, that is the last column of text.
    pub(super) fn value(&self, columns: &[Column]) -> Option<Field> {
        let is_free = |index: &usize| ![self.key, self.timestamp].contains(&Some(*index));
        (0..columns.len()).rev().filter(is_free).find_map(|index| {
            let column = &columns[index];
            // The columns of JSON are its leaves, such as `value.total`.
            let name = column.name.split('.').next()?;
            let is_value = names::is_value(name) || column.is_unnamed() && !column.is_mostly(is_number);
            is_value.then(|| match column.field {
                Field::Path(_) => Field::Path(name.to_owned()),
                Field::Column(number) => Field::Column(number),
            })
        })
    }

    /// Returns the field with the record's topic.
    pub(super) fn topic(&self, columns: &[Column]) -> Option<Field> {
        let is_legal = |name: &str| name.trim().chars().all(is_topic_char);
        let is_topic = |column: &Column| names::is_topic(&column.name) && column.is_mostly(is_legal);
        Self::field(
            columns,
            columns
                .iter()
                .position(is_topic)
                .filter(|index| Some(*index) != self.key),
        )
    }

    fn by_pattern(columns: &[Column]) -> Self {
        let index_of = |wanted: FieldKind| columns.iter().position(|column| column.kind == Some(wanted));
        // A tool that did not write the key may have written the value.
        let value = || index_of(FieldKind::Value).or_else(|| index_of(FieldKind::JsonValue));
        Self {
            key: index_of(FieldKind::Key).or_else(value),
            other_key: None,
            weight: index_of(FieldKind::Count),
            timestamp: index_of(FieldKind::Timestamp),
            partition: index_of(FieldKind::Partition),
        }
    }

    /// Assigns the roles one after another: partition, offset, timestamp, weight and key. A column gets only one.
    fn by_names_and_contents(columns: &[Column]) -> Self {
        let inferred_kinds = metadata::columns(columns);
        let by_contents = |kind: FieldKind| inferred_kinds.iter().position(|found| *found == Some(kind));
        let by_name = |is: fn(&str) -> bool| {
            columns
                .iter()
                .position(|column| is(&column.name) && column.is_mostly(is_number))
        };
        let partition = by_contents(FieldKind::Partition).or_else(|| by_name(names::is_partition));
        let offset = by_contents(FieldKind::Offset).or_else(|| by_name(names::is_offset));

        // If the rows are Kafka records, each has weight 1, even if its value contains numbers.
        let has_column = |is: fn(&str) -> bool| columns.iter().any(|column| is(&column.name));
        let is_record =
            (partition.is_some() && offset.is_some()) || (has_column(names::is_key) && has_column(names::is_in_value));
        // The columns that can still have another role.
        let free = |taken: &[Option<usize>]| -> Vec<usize> {
            let is_free = |column_index: &usize| {
                let is_inside = is_record && names::is_in_value(&columns[*column_index].name);
                !is_inside && !taken.contains(&Some(*column_index))
            };
            (0..columns.len()).filter(is_free).collect()
        };
        let best = |candidates: Vec<usize>, score: fn(&Column) -> usize| {
            // `max_by_key` returns the last maximum, so the reverse order gives the first column.
            let scored = candidates
                .into_iter()
                .rev()
                .map(|column_index| (score(&columns[column_index]), column_index));
            scored
                .filter(|(score, _)| *score > 0)
                .max_by_key(|(score, _)| *score)
                .map(|(_, column_index)| column_index)
        };

        let timestamp = by_contents(FieldKind::Timestamp).or_else(|| best(free(&[partition, offset]), timestamp_score));
        let taken = [partition, offset, timestamp];
        let weight = if is_record {
            None
        } else {
            best(free(&taken), weight_score).or_else(|| numbers_of_keys(columns, &free(&taken)))
        };
        let taken = [partition, offset, timestamp, weight];
        let key = best(free(&taken), key_score).or_else(|| free(&taken).first().copied());

        let is_text = |column_index: &usize| (TEXT..).contains(&key_score(&columns[*column_index]));
        // A name scores above 1 if it suggests a key. If none does, another text column is offered as an alternative.
        let is_named = key.is_none_or(|key| names::key(&columns[key].name) > 1);
        let other_key =
            best(free(&[&taken[..], &[key]].concat()), key_score).filter(|other| !is_named && is_text(other));
        Self {
            // If every column has another role, the first one is the key, too.
            key: key.or((!columns.is_empty()).then_some(0)),
            other_key,
            weight,
            timestamp,
            partition,
        }
    }
}

/// Returns how likely a column is to be the timestamp; 0 if it is not.
fn timestamp_score(column: &Column) -> usize {
    if !column.is_mostly(|text| parse_timestamp(text).is_some()) {
        0
    } else if names::is_time(&column.name) {
        3
    } else if column.is_mostly(|text| text.contains('-')) {
        // Small numbers can mean anything, so without a name only dates count.
        2
    } else {
        0
    }
}

fn weight_score(column: &Column) -> usize {
    if column.is_mostly(is_like_number) {
        names::weight(&column.name)
    } else {
        0
    }
}

/// Finds the first column of numbers beside texts that occur only once: these numbers are counts.
/// `free` lists the columns that have no role yet.
fn numbers_of_keys(columns: &[Column], free: &[usize]) -> Option<usize> {
    // A name scores above 1 if it suggests a key.
    let is_count = |column_index: &&usize| {
        columns[**column_index].is_mostly(is_number) && names::key(&columns[**column_index].name) <= 1
    };
    let key = columns.iter().position(|column| !column.is_mostly(is_number))?;
    let is_counted = columns[key].cells.len() > 1 && columns[key].is_distinct();
    if !is_counted {
        return None;
    }
    let column_index = free.iter().find(is_count).copied()?;

    // Repeated numbers in front of texts may be keys, unless they are in descending order.
    let (distinct, all) = columns[column_index].distinct();
    // The numbers are compared as texts, so a longer one is larger.
    let goes_down = || {
        columns[column_index]
            .texts()
            .is_sorted_by(|one, next| one.len() > next.len() || one.len() == next.len() && one >= next)
    };
    let may_be_keys = column_index < key && columns[column_index].is_unnamed() && 2 * distinct <= all;
    (!may_be_keys || goes_down()).then_some(column_index)
}

/// The score of a text column whose name does not mean a key.
const TEXT: usize = 3;

/// Returns how likely a column is to be the key; 0 if its name rules that out.
fn key_score(column: &Column) -> usize {
    let name_score = names::key(&column.name) as usize;
    // A name scores 1 if it gives no hint. Doubled, any higher score beats those for the contents below.
    if name_score != 1 {
        return 2 * name_score;
    }
    // Otherwise the contents decide. The best is an unnamed column whose values repeat, then text, numbers, and a payload.
    let (distinct, all) = column.distinct();
    let is_text = column.texts().any(|text| !is_number(text));
    let is_json = |text: &str| text.starts_with(['{', '[']) && text.contains('"');
    let is_payload = column.is_mostly(|text| is_json(text) || text.len() > MAX_KEY_BYTES);
    if column.is_unnamed() && !is_payload && 2 * distinct <= all {
        return TEXT + 1;
    }
    match (is_text, is_payload) {
        (true, false) => TEXT,
        (true, true) => 1,
        (false, _) => 2,
    }
}
