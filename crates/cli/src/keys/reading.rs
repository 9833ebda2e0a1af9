//! The part of the report that says how the key file was parsed, and what was assumed if its layout was ambiguous.

use super::layout::arguments;
use partitura_keys::{Ambiguity, Charset, Field, Format, Layout};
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
    ask: Option<&'static str>,
    assumed: Option<String>,
    alternative: Option<String>,
}

impl Reading {
    pub(super) fn of(layout: &Layout, doubt: Option<&Ambiguity>) -> Self {
        let name = |field: &Field| field_name(&layout.format, field);
        Self {
            format: format_name(&layout.format),
            pattern: match &layout.format {
                Format::Pattern(pattern) => Some(pattern.to_string()),
                _ => None,
            },
            has_header: layout.has_header,
            charset: match layout.charset {
                Charset::Utf8 => "UTF-8",
                Charset::Utf16Le => "UTF-16LE",
                Charset::Utf16Be => "UTF-16BE",
            },
            key_field: name(&layout.key),
            key_encoding: layout.key_form.encoding.name(),
            weight_field: layout.weight.as_ref().map(name),
            timestamp_field: layout.timestamp.as_ref().map(name),
            partition_field: layout.partition.as_ref().map(name),
            ask: doubt.and_then(|doubt| doubt.question),
            assumed: doubt.map(|doubt| doubt.assumed.clone()),
            alternative: doubt.map(|doubt| arguments(layout, &doubt.layout)),
        }
    }

    pub(super) fn text(&self) -> String {
        let header = if self.has_header { " with a header" } else { "" };
        // A pattern already shows the position of each field.
        if let Some(pattern) = &self.pattern {
            return format!("read as {pattern}{header}\n") + &self.doubt();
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
        text.push('\n');
        text + &self.doubt()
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
