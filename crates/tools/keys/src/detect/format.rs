//! The format of a file: how its rows and fields are separated.

use super::column::columns;
use super::roles::Roles;
use super::start::Start;
use super::{console, counted, json, names, separated, skeleton, template, text};
use crate::distinct::distinct;
use crate::layout::Format;
use crate::pattern::Pattern;

/// The number of records to read to find a tool's pattern.
const MAX_RECORDS: usize = 200;

/// The format that a file seems to have.
pub(super) struct DetectedFormat {
    pub(super) format: Format,
    /// `None` if the contents of the columns decide.
    pub(super) has_header: Option<bool>,
    pub(super) ambiguity: Option<FormatAmbiguity>,
}

/// The other format that the file could have.
pub(super) struct FormatAmbiguity {
    /// The question to ask if both formats are about equally likely.
    pub(super) question: Option<&'static str>,
    pub(super) assumed: String,
    pub(super) otherwise: String,
    pub(super) format: Format,
}

impl From<Format> for DetectedFormat {
    fn from(format: Format) -> Self {
        Self {
            format,
            has_header: None,
            ambiguity: None,
        }
    }
}

/// Returns an ambiguity whose alternative reading is that each whole line is a key.
fn or_a_list(assumed: String) -> Option<FormatAmbiguity> {
    Some(FormatAmbiguity {
        question: None,
        assumed,
        otherwise: "each line is a key".to_owned(),
        format: Format::List,
    })
}

impl DetectedFormat {
    /// Tries each format in turn, from the most distinctive one to a plain list of keys.
    pub(super) fn in_start(start: &Start) -> Self {
        // A spreadsheet's first line `sep=;` states the separator. Without it, JSON is the most distinctive format.
        match start.separator.map(Format::Delimited).or_else(|| json::format(start)) {
            // `Json(1)` is one array of rows. Lines such as `["eu",42]` or `{"id":42}` may be keys as a whole.
            Some(format @ (Format::JsonLines | Format::Json(1)))
                if json::are_lists(start) || (format == Format::JsonLines && json::are_keys(start)) =>
            {
                let ambiguity = FormatAmbiguity {
                    question: Some("is the whole line the key, or a field of it?"),
                    assumed: "the whole line is the key".to_owned(),
                    otherwise: "a field of it is the key".to_owned(),
                    format,
                };
                return Self {
                    ambiguity: Some(ambiguity),
                    ..Format::List.into()
                };
            }
            Some(format) => return format.into(),
            None => {}
        }

        // The output of `uniq -c`. Here and below, `or_a_list` offers to read each whole line as a key instead.
        if let Some(format) = counted::format(start) {
            let ambiguity = or_a_list("the number beside each key is its count".to_owned());
            return Self {
                ambiguity,
                ..format.into()
            };
        }

        // Replace each JSON value by `{}`, so that its contents are not mistaken for separators.
        let text = skeleton::skeleton(&start.text);
        // The text that ends each record, which is usually a line end.
        let end = template::record_end(&text).unwrap_or_else(|| skeleton::record_end(&text));
        let records = text.split(end.as_str()).map(|record| record.trim_matches(['\n', '\r']));
        let records = records.filter(|record| !record.is_empty()).take(MAX_RECORDS);
        let records: Vec<String> = records.map(skeleton::without_middle).collect();
        let records: Vec<&str> = records.iter().map(String::as_str).collect();
        if let Some(pattern) = console::pattern(&records, &end) {
            return Format::Pattern(pattern).into();
        }

        let has_header = records.first().is_some_and(|first| is_header(first));
        let records = &records[usize::from(has_header)..];
        let by_pattern = |pattern: Pattern| Self {
            has_header: Some(has_header),
            ambiguity: or_a_list(format!("each record looks like {pattern}, with the key at %k")),
            format: Format::Pattern(pattern),
        };
        // Try a tool's output with labels, then columns as in CSV, then a key beside bare numbers or a value.
        template::pattern(records, &end)
            .map(Pattern::with_topic_field)
            .map(by_pattern)
            .or_else(|| separated::format(start).map(|format| Self::or_the_lines(start, format, records)))
            .or_else(|| {
                text::pattern(records, &end)
                    .map(Pattern::with_topic_field)
                    .map(by_pattern)
            })
            .unwrap_or_else(|| Self {
                format: Format::List,
                has_header: Some(is_name_of_list(records)),
                ambiguity: None,
            })
    }
}

impl DetectedFormat {
    /// Chooses between columns and a list of keys that contain the separator, such as `eu|42`. Such keys repeat as
    /// whole lines.
    fn or_the_lines(start: &Start, format: Format, lines: &[&str]) -> Self {
        let distinct_lines = distinct(lines.iter().copied());
        // In a sample of more than a few lines, at most half are distinct.
        let lines_repeat = lines.len() > 3 && distinct_lines.len() * 2 <= lines.len();
        // `None` lets the contents decide whether there is a header.
        let (columns, has_header) = columns(start, &format, None);
        let roles = Roles::from_columns(&columns);
        let has_numbers = roles.partition.or(roles.timestamp).or(roles.weight).is_some();
        // A header, a column of numbers with a known meaning, or tabs are signs of real columns.
        if !lines_repeat || has_header || has_numbers || format == Format::TSV {
            return format.into();
        }

        let line = "the whole line is the key".to_owned();
        let column = "one of the columns is the key".to_owned();
        // Commas usually separate columns, whereas `|` often joins the parts of a key.
        let is_list = !matches!(format, Format::Delimited(b',' | b';'));
        let (assumed, otherwise) = if is_list { (line, column) } else { (column, line) };
        let (format, other) = if is_list {
            (Format::List, format)
        } else {
            (format, Format::List)
        };
        Self {
            ambiguity: Some(FormatAmbiguity {
                question: Some("is the whole line the key, or one of its columns?"),
                assumed,
                otherwise,
                format: other,
            }),
            ..format.into()
        }
    }
}

/// Returns whether the first line of a list is the name of its only column.
fn is_name_of_list(lines: &[&str]) -> bool {
    lines
        .split_first()
        .is_some_and(|(first, rest)| rest.len() > 1 && names::key(first) > 1 && !rest.contains(first))
}

/// Returns whether a line consists only of column names.
fn is_header(line: &str) -> bool {
    let words = line.split(|char: char| !char.is_alphanumeric() && !matches!(char, '_' | '.'));
    let names: Vec<&str> = words.filter(|word| !word.is_empty()).collect();
    !line.contains(['{', '\n']) && names.len() > 1 && names.iter().all(|name| names::is_usual(name))
}
