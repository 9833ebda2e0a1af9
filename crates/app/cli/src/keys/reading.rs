//! The part of the report that says how the key file was parsed, and what was assumed if its layout was ambiguous.

use super::layout::arguments;
use super::report::quoted;
use partitura_format::Charset;
use partitura_keys::{Field, Format, Guess, Import, SampleRecord, decimal};
use serde::Serialize;
use std::fmt::Write as _;

#[derive(Debug, Serialize)]
pub(super) struct Reading {
    format: &'static str,
    pattern: Option<String>,
    has_header: bool,
    charset: &'static str,
    key_field: String,
    key_encoding: &'static str,
    weight_field: Option<String>,
    timestamp_field: Option<String>,
    partition_field: Option<String>,
    unused_columns: Vec<String>,
    ask: Option<&'static str>,
    assumed: Option<String>,
    alternative: Option<String>,
    first_records: Vec<FirstRecord>,
}

/// A record from the start of the file, and what was read from it.
#[derive(Debug, Serialize)]
struct FirstRecord {
    line: u64,
    text: String,
    key: Option<String>,
    partition: Option<u32>,
    weight: Option<String>,
}

impl FirstRecord {
    fn new(record: &SampleRecord, import: &Import) -> Self {
        Self {
            line: record.line.number,
            text: record.line.excerpt.clone(),
            key: record.key.map(|key| import.keys.key(key).to_owned()),
            partition: record.partition,
            weight: record.weight.map(decimal),
        }
    }

    fn describe(&self) -> String {
        let mut fields = vec![
            self.key
                .as_ref()
                .map_or("no key".to_owned(), |key| format!("key {}", quoted(key))),
        ];
        fields.extend(self.partition.map(|partition| format!("partition {partition}")));
        fields.extend(self.weight.as_ref().map(|weight| format!("weight {weight}")));
        format!("  line {}: {}\n    → {}\n", self.line, self.text, fields.join(", "))
    }
}

impl Reading {
    /// Describes how the file was read: its format, the role of each field, and the first records as examples.
    pub(super) fn of(guess: &Guess, import: &Import) -> Self {
        let layout = &guess.layout;
        let ambiguity = guess.ambiguities.first();
        let name = |field: &Field| field_name(&layout.format, field);
        Self {
            format: format_name(&layout.format),
            pattern: match &layout.format {
                Format::Pattern(pattern) => Some(pattern.to_string()),
                _ => None,
            },
            has_header: layout.has_header,
            charset: match import.charset {
                Charset::Utf8 => "UTF-8",
                Charset::Utf16Le => "UTF-16LE",
                Charset::Utf16Be => "UTF-16BE",
            },
            key_field: name(&layout.key),
            key_encoding: layout.key_form.encoding.name(),
            weight_field: layout.weight.as_ref().map(name),
            timestamp_field: layout.timestamp.as_ref().map(name),
            partition_field: layout.partition.as_ref().map(name),
            unused_columns: unused_columns(guess),
            // If a second layout also fits: the question to ask, what was assumed, and the arguments for that layout.
            ask: ambiguity.and_then(|ambiguity| ambiguity.question),
            assumed: ambiguity.map(|ambiguity| ambiguity.assumed.clone()),
            alternative: ambiguity.map(|ambiguity| arguments(layout, &ambiguity.layout)),
            first_records: import
                .first_records()
                .iter()
                .map(|record| FirstRecord::new(record, import))
                .collect(),
        }
    }

    pub(super) fn text(&self) -> String {
        let records: String = self.first_records.iter().map(FirstRecord::describe).collect();
        [self.layout(), records, self.doubt()].concat()
    }

    /// Says in one line how the file was read: its format, and which field has which role.
    fn layout(&self) -> String {
        let header = if self.has_header { " with a header" } else { "" };
        // A pattern already shows the position of each field.
        if let Some(pattern) = &self.pattern {
            return format!("read as {pattern}{header}\n");
        }
        let mut text = format!("read as {}{header}: key {}", self.format, self.key_field);
        if self.key_encoding != "text" {
            let _ = write!(text, " as {}", self.key_encoding);
        }
        for (what, field) in [
            ("weight", &self.weight_field),
            ("time", &self.timestamp_field),
            ("partition", &self.partition_field),
        ] {
            if let Some(field) = field {
                let _ = write!(text, ", {what} {field}");
            }
        }
        if !self.unused_columns.is_empty() {
            let _ = write!(text, "; not used: {} (see --weight)", self.unused_columns.join(", "));
        }
        text.push('\n');
        text
    }

    /// Describes what was assumed about an ambiguous layout, and the arguments that select the alternative. Empty if
    /// the layout is not ambiguous.
    fn doubt(&self) -> String {
        let (Some(assumed), Some(alternative)) = (&self.assumed, &self.alternative) else {
            return String::new();
        };
        let ask = self.ask.map_or(String::new(), |ask| format!("question: {ask} "));
        format!("{ask}assumed: {assumed}; otherwise add {alternative}\n")
    }
}

/// Returns the names of the columns that have no role, such as key or weight. Empty unless the format is delimited,
/// like CSV.
fn unused_columns(Guess { layout, fields, .. }: &Guess) -> Vec<String> {
    if !matches!(layout.format, Format::Delimited(_)) {
        return Vec::new();
    }
    let roles = [
        &layout.weight,
        &layout.timestamp,
        &layout.partition,
        &layout.value,
        &layout.topic,
    ];
    let used: Vec<&Field> = roles.into_iter().flatten().chain([&layout.key]).collect();
    let unused = fields.iter().filter(|column| !used.contains(&&column.field));
    unused.map(|column| column.name.clone()).collect()
}

fn format_name(format: &Format) -> &'static str {
    match format {
        Format::List => "a list of keys",
        Format::JsonLines => "JSON Lines",
        Format::Json(_) => "JSON",
        Format::Delimited(b'\t') => "TSV",
        Format::Delimited(b';') => "CSV with semicolons",
        Format::Delimited(b'|') => "CSV with |",
        Format::Delimited(_) => "CSV",
        Format::Pattern(_) => "pattern",
    }
}

fn field_name(format: &Format, field: &Field) -> String {
    let what = match (format, field) {
        (Format::Pattern(pattern), Field::Column(number)) => pattern.fields().nth(*number),
        _ => None,
    };
    match (what, field) {
        (Some(what), _) => what.name().to_owned(),
        (None, Field::Column(number)) => format!("column {}", number + 1),
        (None, Field::Path(path)) => path.clone(),
    }
}
