//! Accounts for each field of a record, to see whether only one of them can be the key.

use super::column::{Column, columns};
use super::form::is_null;
use super::start::Start;
use super::template::label_in;
use crate::distinct::distinct;
use crate::import::{Import, parse_timestamp, value_end};
use crate::layout::{Field, Format, Layout};
use crate::pattern::FieldKind;
use crate::placed::MAX_GUESSED_PARTITIONS;

/// With fewer lines than this, their contents say nothing about a field.
const MIN_LINES: usize = 5;

/// Returns whether another field could be the key, or the file may have no keys at all.
pub(crate) fn is_key_field_unclear(start: &[u8], layout: &Layout, import: &Import) -> bool {
    // A header or a JSON path names the key.
    let Field::Column(key) = &layout.key else {
        return false;
    };
    if layout.has_header {
        return false;
    }

    let start = Start::from_bytes(start);
    // `Some(false)`: the file has no header.
    let (columns, _) = columns(&start, &layout.format, Some(false));
    match columns.get(*key) {
        // The layout names a column that the file does not have.
        None => true,
        // So few lines give no evidence against the guess.
        Some(_) if start.lines().count() < MIN_LINES => false,
        Some(_) => Fields {
            layout,
            import,
            columns,
            key: *key,
        }
        .is_unclear(),
    }
}

/// The fields of a file without a header.
struct Fields<'a> {
    layout: &'a Layout,
    import: &'a Import,
    columns: Vec<Column>,
    /// The index of the field that was taken for the key.
    key: usize,
}

impl Fields<'_> {
    /// Whether the field that was taken for the key may be something else, or only a part of the key.
    fn is_unclear(&self) -> bool {
        let key = &self.columns[self.key];
        // The console consumer prints only the value by default. Values seldom repeat.
        let is_value = matches!(key.kind, Some(FieldKind::Value | FieldKind::JsonValue))
            && (!key.repeats() || self.are_keys_scattered());
        if is_value || self.may_be_cut() || self.has_doubtful_role() {
            return true;
        }

        // In the console consumer's output, the key follows the labelled fields.
        let follows_labels = self.key > 0 && self.is_labelled(self.key - 1);
        let has_unknown_field = self.columns[self.key..]
            .iter()
            .any(|column| column.kind == Some(FieldKind::Other));
        if self.is_labelled(self.key) || (follows_labels && !has_unknown_field) {
            return false;
        }

        let mut others = (0..self.columns.len()).filter(|index| *index != self.key && !self.is_labelled(*index));
        // A key that looks like metadata is in doubt if any other field could be the key. A plausible key is in doubt
        // only if some other field has no role.
        if looks_like_metadata(key) || self.may_be_topic() {
            others.any(|index| self.could_hold_key(index))
        } else {
            others.any(|index| !self.is_explained(index))
        }
    }

    /// Whether the key may be the topic, as in `orders 3 cart-1`. A topic has many partitions, a key one or two.
    fn may_be_topic(&self) -> bool {
        let [key, next, _, ..] = &self.columns[self.key..] else {
            return false;
        };
        is_small(next) && distinct(key.texts().zip(next.texts())).len() > 2 * key.distinct().0
    }

    /// Whether a guess about the partition or the weight does not fit the key.
    fn has_doubtful_role(&self) -> bool {
        let key = &self.columns[self.key];
        let weight = self
            .columns
            .iter()
            .find(|column| self.layout.weight.as_ref() == Some(&column.field));
        // A table of counts has each key once, and no count of zero. Consecutive numbers in front of the key are more
        // likely line numbers.
        let is_no_count = |weight: &Column| {
            let are_line_numbers = weight.is_distinct() && is_consecutive(weight) && self.key > 0;
            !key.is_distinct() || are_line_numbers || weight.texts().any(|text| text.trim() == "0")
        };
        // A key such as `user:7` may have been split at its colon. Its prefix has then become a topic field, or the
        // fixed text in front of the first field.
        let begins_with_topic = self.columns[0].kind == Some(FieldKind::Topic) && !self.is_labelled(0);
        let after_prefix = usize::from(begins_with_topic);
        let splits_prefix = self.text_before(after_prefix).ends_with(':') && !self.is_labelled(after_prefix);
        splits_prefix
            || self.layout.partition.as_ref() == Some(&key.field)
            || weight.is_some_and(|weight| weight.is_unnamed() && is_no_count(weight))
    }

    /// Whether the separator may be inside the key, as in `user:42:paid`.
    fn may_be_cut(&self) -> bool {
        let separator = self.text_before(self.key + 1);
        let Some(next) = self.columns.get(self.key + 1) else {
            return false;
        };
        let joins_keys = matches!(separator.as_str(), ":" | "|");
        let next_has_separator = !is_json(next) && next.is_mostly(|text| text.contains(&separator));
        let is_prefix = is_constant(&self.columns[self.key]) && separator != "\t" && !self.is_labelled(self.key);
        is_prefix
            || (next_has_separator && self.are_keys_scattered())
            || (joins_keys && (next_has_separator || (next.kind == Some(FieldKind::Other) && next.repeats())))
    }

    /// Whether a key is in more partitions than two clients can explain. A part of a key, or a value, would be.
    fn are_keys_scattered(&self) -> bool {
        let partitions = &self.import.key_partitions;
        self.import.sampled_keys().any(|key| partitions.of(key).count() > 2)
    }

    /// Whether a field has a plausible role other than the key, such as the partition, the weight, the value or
    /// metadata.
    fn is_explained(&self, index: usize) -> bool {
        let column = &self.columns[index];
        if self.layout.partition.as_ref() == Some(&column.field) {
            return self.is_partition(column);
        }
        let is_last = index + 1 == self.columns.len();
        let is_weight = self.layout.weight.as_ref() == Some(&column.field);
        // A compound key would continue with text that repeats.
        let may_continue_key = self.text_before(index) == "|" && column.repeats();
        // What follows the key is taken for the value, unless it may be more of the key, or JSON that is not the last
        // field.
        let follows_key = index > self.key && (is_last || (!may_continue_key && !is_json(column)));
        // JSON that does not repeat is a value, wherever it stands.
        is_weight
            || follows_key
            || column.kind == Some(FieldKind::Headers)
            || looks_like_metadata(column)
            || (is_json(column) && !column.repeats())
    }

    /// Whether a field is a rival to a key that looks like metadata itself.
    fn could_hold_key(&self, index: usize) -> bool {
        let column = &self.columns[index];
        if self.layout.weight.as_ref() == Some(&column.field)
            || (is_constant(column) && index < self.key)
            || is_time(column)
        {
            return false;
        }
        let separator = self.text_before(index);
        let is_one_word = !is_json(column) && column.is_mostly(|text| !text.contains(' '));
        let has_more_fields = !is_json(column) && column.is_mostly(|text| text.contains(&separator));
        index + 1 < self.columns.len() || column.repeats() || is_one_word || has_more_fields
    }

    /// No hash confirms these partitions. So they need offsets beside them, or must follow from the keys.
    fn is_partition(&self, column: &Column) -> bool {
        let has_offsets = self.columns.iter().any(|other| other.kind == Some(FieldKind::Offset));
        let keys = || self.columns[self.key].texts();
        let pairs = distinct(keys().zip(column.texts()).filter(|(key, _)| !is_null(key)));
        // In a table, a column only becomes the partition if its offsets ascend.
        column.is_unnamed() || is_small(column) && (has_offsets || pairs.len() <= distinct(keys()).len())
    }

    /// Whether the file itself says what the field is, as in `Partition:3`.
    fn is_labelled(&self, index: usize) -> bool {
        let column = &self.columns[index];
        // The console consumer's `CreateTime:…`, `LogAppendTime:…` and `NO_HEADERS` are part of the field's text.
        let is_self_labelled = |text: &str| text.contains("Time:") || text == "NO_HEADERS";
        match column.kind {
            Some(FieldKind::Timestamp | FieldKind::Headers) if column.texts().any(is_self_labelled) => true,
            Some(FieldKind::JsonValue) => label_in(&self.text_before(index)) == Some(FieldKind::Value),
            // The label of `Key (6 bytes): cart-1` stands before the length.
            Some(FieldKind::Key) if index > 0 && self.columns[index - 1].kind == Some(FieldKind::KeyLength) => true,
            // The console consumer prints these two fields, which have no kind of their own.
            Some(FieldKind::Other) => ["Delivery:", "Epoch:"]
                .iter()
                .any(|label| self.text_before(index).ends_with(label)),
            Some(kind) => label_in(&self.text_before(index)) == Some(kind),
            None => false,
        }
    }

    fn text_before(&self, index: usize) -> String {
        match &self.layout.format {
            Format::Pattern(pattern) => pattern.text_before(index).to_owned(),
            Format::Delimited(separator) => char::from(*separator).to_string(),
            _ => String::new(),
        }
    }
}

/// Whether a column could be a topic, a time, a partition or an offset.
fn looks_like_metadata(column: &Column) -> bool {
    is_constant(column) || is_time(column) || is_small(column) || is_consecutive(column)
}

fn is_constant(column: &Column) -> bool {
    match distinct(column.texts().filter(|text| !is_null(text)))[..] {
        [] => column.texts().all(str::is_empty),
        // Different binary keys can have the same text.
        [text] => !text.contains(char::REPLACEMENT_CHARACTER),
        _ => false,
    }
}

fn is_time(column: &Column) -> bool {
    // Any shorter number would pass as seconds since 1970.
    const MILLISECOND_DIGITS: usize = 13;
    column.is_mostly(|text| text.len() >= MILLISECOND_DIGITS && parse_timestamp(text).is_some())
}

fn is_small(column: &Column) -> bool {
    column.is_mostly(|text| text.parse().is_ok_and(|number: u32| number < MAX_GUESSED_PARTITIONS))
}

fn is_consecutive(column: &Column) -> bool {
    let number = |text: &str| text.trim().parse::<u64>().ok();
    let numbers = distinct(column.texts().filter_map(number));
    let steps_of_one = numbers.windows(2).filter(|pair| pair[1] - pair[0] == 1).count();
    column.is_mostly(|text| number(text).is_some()) && 2 * steps_of_one >= numbers.len()
}

fn is_json(column: &Column) -> bool {
    column.is_mostly(|text| text == "{" || text.starts_with('{') && value_end(text.as_bytes()) == Some(text.len()))
}
