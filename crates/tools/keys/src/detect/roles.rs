//! Detects which columns hold the key, the weight, the timestamp and the partition.

use super::ambiguity::Condition;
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
    /// Another column that could be the key, and the condition under which it is ruled out.
    pub(super) other_key: Option<(usize, Condition)>,
    pub(super) weight: Option<usize>,
    /// A column that could be the weight, although nothing says so.
    pub(super) other_weight: Option<usize>,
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
            weight: index_of(FieldKind::Count),
            timestamp: index_of(FieldKind::Timestamp),
            partition: index_of(FieldKind::Partition),
            ..Self::default()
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

        let timestamp =
            by_contents(FieldKind::Timestamp).or_else(|| best(columns, &free(&[partition, offset]), timestamp_score));
        let taken = [partition, offset, timestamp];
        let weight = if is_record {
            None
        } else if let Some(named) = best(columns, &free(&taken), weight_score) {
            Some(named)
        } else if timestamp.is_none() {
            counts_of_list(columns, &free(&taken))
        } else {
            None
        };
        let rest = free(&[partition, offset, timestamp, weight]);
        let (key, other_key) = keys(columns, &rest).unzip();

        // Without a weight, distinct keys are all equally hot, which is seldom what the file is for.
        let are_distinct = key.is_some_and(|key| is_list_of_keys(&columns[key]));
        let could_count = |index: &usize| {
            let column = &columns[*index];
            Some(*index) != key && may_count(column) && (are_distinct || names::count(&column.name) > 0)
        };
        let lacks_weight = weight.is_none() && !is_record;
        Self {
            // If every column has another role, the first one is the key, too.
            key: key.or((!columns.is_empty()).then_some(0)),
            other_key: other_key.flatten(),
            weight,
            other_weight: if lacks_weight {
                rest.into_iter().find(could_count)
            } else {
                None
            },
            timestamp,
            partition,
        }
    }
}

/// Returns the first of the `candidates` with the highest score, unless that is 0.
fn best(columns: &[Column], candidates: &[usize], score: fn(&Column) -> usize) -> Option<usize> {
    // `max_by_key` returns the last maximum.
    let scored = candidates.iter().rev().map(|&index| (score(&columns[index]), index));
    let best = scored.filter(|(score, _)| *score > 0).max_by_key(|(score, _)| *score);
    best.map(|(_, index)| index)
}

/// Chooses the key among the `free` columns. Also returns another column that could be the key.
fn keys(columns: &[Column], free: &[usize]) -> Option<(usize, Option<(usize, Condition)>)> {
    let best_of = |is_candidate: &dyn Fn(usize) -> bool| {
        let candidates = Vec::from_iter(free.iter().copied().filter(|index| is_candidate(*index)));
        best(columns, &candidates, key_score).filter(|index| key_score(&columns[*index]) >= TEXT)
    };
    let mut key = best(columns, free, key_score).or(free.first().copied())?;
    if names::is_key(&columns[key].name) {
        return Some((key, None));
    }

    // The ids of the rows themselves are the key only if no other column looks like one.
    let mut row_ids = None;
    if names::key(&columns[key].name) == names::ROW_ID
        && columns[key].is_distinct()
        && let Some(repeating) = best_of(&|index| columns[index].repeats() && !columns[index].is_constant())
    {
        row_ids = Some(std::mem::replace(&mut key, repeating));
    }

    // A table without a header has a check of its own, `is_key_field_unclear`.
    let is_rival = |index: usize| {
        let column = &columns[index];
        let is_as_likely = key_score(column) >= key_score(&columns[key]) || columns[key].is_distinct();
        index != key && is_as_likely && !column.is_unnamed() && !column.is_distinct() && !column.is_constant()
    };
    if let Some(rival) = best_of(&is_rival) {
        return Some((key, Some((rival, Condition::SameHottestKey))));
    }
    // A name scores above 1 if it suggests a key.
    let other = if names::key(&columns[key].name) > 1 {
        row_ids
    } else {
        best_of(&|index| index != key)
    };
    Some((key, other.map(|other| (other, Condition::Always))))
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
    if names::counts_records(&column.name) && column.is_mostly(is_like_number) {
        names::count(&column.name)
    } else {
        0
    }
}

/// Returns whether a column has numbers, and its name and their form allow them to be counts.
fn may_count(column: &Column) -> bool {
    // A name scores above 1 if it suggests a key.
    let is_other = names::key(&column.name) > 1 || names::is_attribute(&column.name) || timestamp_score(column) > 0;
    // Seconds or milliseconds since 1970, and codes with a zero in front.
    let is_time = |text: &str| matches!(text.len(), 10 | 13) && text.starts_with('1') && text.parse::<u64>().is_ok();
    let is_code = |text: &str| text.len() > 1 && text.starts_with('0') && text.parse::<u64>().is_ok();
    column.has_numbers() && !is_other && !column.texts().all(is_time) && !column.texts().any(is_code)
}

fn is_list_of_keys(column: &Column) -> bool {
    column.cells.len() > 1 && column.is_distinct()
}

/// Returns the column of the counts, if the `free` columns are only distinct keys and a number for each.
fn counts_of_list(columns: &[Column], free: &[usize]) -> Option<usize> {
    // A trailing separator or a bad row adds a column that is all but empty.
    let is_filled = |index: &usize| {
        let column = &columns[*index];
        2 * column.texts().filter(|text| !text.trim().is_empty()).count() > column.cells.len()
    };
    let [first, second] = Vec::from_iter(free.iter().copied().filter(is_filled))[..] else {
        return None;
    };
    let (key, count) = match [first, second].map(|index| may_count(&columns[index])) {
        [false, true] => (first, second),
        [true, false] => (second, first),
        _ => return None,
    };

    // Repeated numbers in front of texts may be keys, unless they are in descending order.
    let counts = &columns[count];
    let (distinct, all) = counts.distinct();
    // The numbers are compared as texts, so a longer one is larger.
    let goes_down = counts
        .texts()
        .is_sorted_by(|one, next| (one.len(), one) >= (next.len(), next));
    let may_be_keys = count < key && counts.is_unnamed() && 2 * distinct <= all && !goes_down;
    (is_list_of_keys(&columns[key]) && !may_be_keys).then_some(count)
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
    // Otherwise the contents decide. The best is an unnamed column whose values repeat, then text, numbers, and the rest.
    let (distinct, all) = column.distinct();
    let is_text = column.texts().any(|text| !is_number(text));
    let is_json = |text: &str| text.starts_with(['{', '[']) && text.contains('"');
    let is_payload = column.is_mostly(|text| is_json(text) || text.len() > MAX_KEY_BYTES);
    if column.is_unnamed() && !is_payload && 2 * distinct <= all {
        return TEXT + 1;
    }
    let describes_record = is_payload || names::is_attribute(&column.name) || timestamp_score(column) > 0;
    match (is_text, describes_record) {
        (true, false) => TEXT,
        (false, false) => 2,
        (_, true) => 1,
    }
}
