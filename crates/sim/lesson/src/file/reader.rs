//! A TOML file as a tree of values with their positions, read field by field. Written by hand rather than derived, so
//! that every message can name the field, its position and the allowed values, and so that no float is ever created.

use super::error::{FieldResult, FilePosition, Missing, ScenarioError, ScenarioErrors, error_at};
use super::error_collector::{ErrorCollector, ErrorReported};
use partitura_engine::base::Micros;
use partitura_engine::setup::{decimal, nearest, suggestion_suffix};
use partitura_format::grouped_ascii;
use std::ops::{Range, RangeInclusive};
use tiny_sort::stable::sort_by_key;
use toml::de::{DeTable, DeValue};

/// Maximum size of a file, in bytes.
pub(crate) const MAX_FILE_BYTES: usize = 4 << 20;

/// A table of a TOML file, whose fields are read one by one.
#[derive(Debug, Clone)]
pub(crate) struct Table<'a> {
    source: &'a str,
    span: Range<usize>,
    /// Description for messages, such as `a step`.
    what: &'static str,
    fields: &'a DeTable<'a>,
    /// Missing fields that were already reported as misplaced or misspelled.
    misnamed: Vec<(&'static str, ErrorReported)>,
}

/// A value of the file.
#[derive(Debug, Clone)]
pub(crate) struct Value<'a> {
    source: &'a str,
    span: Range<usize>,
    /// Position of the field's name.
    name_span: Range<usize>,
    /// Name of the field, for messages.
    name: String,
    value: &'a DeValue<'a>,
}

/// Parses the file as TOML, and passes its root table to `read`. `what` names that table in error messages. Returns the
/// result, or all mistakes.
pub(crate) fn read_file<T>(
    source: &str,
    what: &'static str,
    read: impl FnOnce(Table, &mut ErrorCollector) -> Result<T, ErrorReported>,
) -> Result<T, ScenarioErrors> {
    let mut collector = ErrorCollector::default();
    let fields = parse_toml(source, &mut collector);
    let read = fields.and_then(|fields| read(Table::root(source, what, &fields), &mut collector));
    collector.end(read)
}

/// Returns the top-level fields of a file, or reports that it is too large or not TOML.
pub(crate) fn parse_toml<'a>(source: &'a str, collector: &mut ErrorCollector) -> Result<DeTable<'a>, ErrorReported> {
    if source.len() > MAX_FILE_BYTES {
        let max_bytes = grouped_ascii(MAX_FILE_BYTES as u64);
        let message = format!("the file is larger than {max_bytes} bytes");
        return Err(collector.add(FilePosition { line: 1, column: 1 }.error(message)));
    }
    let (root, errors) = DeTable::parse_recoverable(source);
    match report_syntax_errors(source, &errors, collector) {
        Some(reported) => Err(reported),
        None => Ok(root.into_inner()),
    }
}

/// Reports syntax errors, but only the first of each line: others in the same line may follow from it.
fn report_syntax_errors(
    source: &str,
    errors: &[toml::de::Error],
    collector: &mut ErrorCollector,
) -> Option<ErrorReported> {
    let why = "the rest was not looked at: the file must be TOML first";
    let mut reported = None;
    let mut lines: Vec<usize> = Vec::new();
    for error in errors.iter().take(ErrorCollector::MAX) {
        let span = error.span().unwrap_or(0..0);
        let mut message = error.message().replace('\n', ", ");
        // In TOML, `a = 1` and `a.b = 2` clash unless the keys are quoted.
        if message.contains("dotted key") || message.contains("duplicate key") {
            message.extend(hint_to_quote(source, span.start));
        }
        let mistake = error_at(source, &span, message);
        if !lines.contains(&mistake.line) {
            lines.push(mistake.line);
            reported = Some(collector.stop(mistake, why));
        }
    }
    reported
}

/// Returns a hint to quote the key, if the line at `byte` has a setting that clashes with another: in TOML, `a = 1` and
/// `a.b = 2` cannot both exist.
fn hint_to_quote(source: &str, byte: usize) -> Option<String> {
    fn key(line: &str) -> &str {
        line.split('=').next().unwrap_or_default().trim()
    }
    let line = source.lines().nth(source.get(..byte)?.matches('\n').count())?;
    let own = partitura_engine::setup::Setting::find(key(line))?.name;
    let continues = |long: &str, short: &str| long.strip_prefix(short).is_some_and(|rest| rest.starts_with('.'));
    let (long, short) = source
        .lines()
        .flat_map(|line| [(own, key(line)), (key(line), own)])
        .find(|(long, short)| continues(long, short))?;
    Some(format!(": beside {short}, the key must be in quotes, as \"{long}\""))
}

impl<'a> Table<'a> {
    /// The top level of the file `source`. `what` names it in error messages.
    pub(crate) fn root(source: &'a str, what: &'static str, fields: &'a DeTable<'a>) -> Self {
        Self {
            source,
            span: 0..0,
            what,
            fields,
            misnamed: Vec::new(),
        }
    }

    /// Position of the table in the file.
    pub(crate) fn position(&self) -> FilePosition {
        FilePosition::from_byte(self.source, self.span.start)
    }

    /// Reports every field whose name is not in `known`.
    pub(crate) fn only(&mut self, known: &[&'static str], errors: &mut ErrorCollector) {
        let unknown = self.in_any_order().filter(|value| !known.contains(&value.name()));
        // One more than the limit makes the collector say that there are further mistakes.
        let unknown: Vec<Value> = unknown.take(ErrorCollector::MAX + 1).collect();
        for value in unknown {
            let name = value.name();
            let meant = nearest(name, known.iter().copied());
            let reported = errors.add(value.name_error(format!(
                "{} has no field \"{}\"{}",
                self.what,
                decimal::shorten(name),
                suggestion_suffix(meant)
            )));
            // The field that was probably meant must not also be reported as missing.
            self.misnamed.extend(meant.map(|meant| (meant, reported)));
        }
    }

    /// Records that the field `name` was already reported as misplaced, so that it is not also reported as missing.
    pub(crate) fn mark_misplaced(&mut self, name: &'static str, reported: ErrorReported) {
        self.misnamed.push((name, reported));
    }

    /// Returns `Some` if the missing field `name` was already reported as misplaced or misspelled.
    pub(crate) fn misnamed(&self, name: &str) -> Option<ErrorReported> {
        let mut misnamed = self.misnamed.iter();
        misnamed
            .find(|(meant, _)| *meant == name)
            .map(|(_, reported)| *reported)
    }

    /// Returns an optional field.
    pub(crate) fn get(&self, name: &str) -> Option<Value<'a>> {
        self.in_any_order().find(|value| value.name == name)
    }

    /// Returns a required field, or reports that it is missing.
    pub(crate) fn need(&self, name: &str, errors: &mut ErrorCollector) -> Result<Value<'a>, ErrorReported> {
        let missing = || {
            self.position().missing(
                Missing::Field(name.to_string()),
                format!("{} needs \"{name}\"", self.what),
            )
        };
        match (self.get(name), self.misnamed(name)) {
            (Some(value), _) => Ok(value),
            (None, Some(reported)) => Err(reported),
            (None, None) => Err(errors.add(missing())),
        }
    }

    /// Reads a required field.
    pub(crate) fn read<T>(
        &self,
        name: &str,
        errors: &mut ErrorCollector,
        read: impl FnOnce(&Value<'a>) -> FieldResult<T>,
    ) -> Result<T, ErrorReported> {
        let value = self.need(name, errors)?;
        errors.take(read(&value))
    }

    /// Reads an optional field.
    pub(crate) fn read_if_there<T>(
        &self,
        name: &str,
        errors: &mut ErrorCollector,
        read: impl FnOnce(&Value<'a>) -> FieldResult<T>,
    ) -> Result<Option<T>, ErrorReported> {
        match self.get(name) {
            Some(value) => errors.take(read(&value)).map(Some),
            None => Ok(None),
        }
    }

    fn in_any_order(&self) -> impl Iterator<Item = Value<'a>> {
        let source = self.source;
        self.fields.iter().map(move |(key, value)| Value {
            source,
            span: value.span(),
            name_span: key.span(),
            name: key.get_ref().to_string(),
            value: value.get_ref(),
        })
    }

    /// All fields in the order of the file, so that mistakes are found in that order.
    pub(crate) fn fields(&self) -> Vec<Value<'a>> {
        /// The largest number of fields that are sorted. Only generated files have more, and theirs stay unsorted.
        const SORTED: usize = 1_000;
        let mut fields: Vec<Value> = self.in_any_order().collect();
        if fields.len() <= SORTED {
            sort_by_key(&mut fields, |field| field.name_span.start);
        }
        fields
    }

    /// All fields, including those of nested tables under dotted names: `linger.ms = 5` is a table in TOML, but one
    /// setting in Kafka.
    pub(crate) fn dotted_fields(&self) -> Vec<Value<'a>> {
        let mut flat = Vec::new();
        for mut value in self.fields() {
            match value.value {
                DeValue::Table(fields) => {
                    let inner = Table {
                        source: self.source,
                        span: value.span.clone(),
                        what: self.what,
                        fields,
                        misnamed: Vec::new(),
                    };
                    for mut deeper in inner.dotted_fields() {
                        deeper.name = format!("{}.{}", value.name, deeper.name);
                        deeper.name_span = value.name_span.clone();
                        flat.push(deeper);
                    }
                }
                _ => {
                    value.name = value.name.trim().to_owned();
                    flat.push(value);
                }
            }
        }
        flat
    }
}

impl<'a> Value<'a> {
    /// Name of the field.
    pub(crate) fn name(&self) -> &str {
        &self.name
    }

    /// Qualifies the field's name with the topic or group `name`, as in `payments/acks`.
    pub(crate) fn of(mut self, name: &str) -> Self {
        self.name = format!("{name}/{}", self.name);
        self
    }

    /// Prepends a dotted prefix to the field's name, as in `group.client.id`.
    pub(crate) fn below(mut self, prefix: &str) -> Self {
        self.name = format!("{prefix}.{}", self.name);
        self
    }

    /// Position of the value in the file.
    pub(crate) fn position(&self) -> FilePosition {
        FilePosition::from_byte(self.source, self.span.start)
    }

    /// Creates an error at the value.
    pub(crate) fn error(&self, message: impl Into<String>) -> Box<ScenarioError> {
        error_at(self.source, &self.span, message.into())
    }

    /// Creates an error at the field's name.
    pub(crate) fn name_error(&self, message: String) -> Box<ScenarioError> {
        error_at(self.source, &self.name_span, message)
    }

    /// Creates an error at a byte of the value's text, if the text can be found in the file.
    pub(crate) fn error_inside(&self, text: &str, byte: usize, message: String) -> Box<ScenarioError> {
        let raw = &self.source[self.span.clone()];
        let at = self.span.start + raw.find(text).map_or(0, |start| start + byte);
        error_at(self.source, &(at..at), message)
    }

    #[cold]
    fn wrong_type(&self, wanted: &str) -> Box<ScenarioError> {
        let found = match self.value {
            DeValue::String(_) => "a text",
            DeValue::Integer(_) | DeValue::Float(_) => "a number",
            DeValue::Boolean(_) => "true or false",
            DeValue::Datetime(_) => "a date",
            DeValue::Array(_) => "a list",
            DeValue::Table(_) => "a table",
        };
        self.error(format!("{} must be {wanted}, not {found}", self.name))
    }

    /// Returns the value as a text.
    pub(crate) fn text(&self) -> FieldResult<&'a str> {
        match self.value {
            DeValue::String(text) => Ok(text),
            _ => Err(self.wrong_type("a text in quotes")),
        }
    }

    /// Returns the value as a trimmed string. Fails if it is not a string, is empty or has several lines.
    pub(crate) fn line(&self) -> FieldResult<&'a str> {
        let text = self.text()?.trim();
        if text.is_empty() {
            return Err(self.error(format!("{} is empty", self.name)));
        }
        if text.contains('\n') {
            return Err(self.error(format!("{} must be one line", self.name)));
        }
        Ok(text)
    }

    /// Returns a number, boolean or string value as a string.
    pub(crate) fn scalar(&self) -> FieldResult<String> {
        match self.value {
            DeValue::String(text) => Ok(text.to_string()),
            DeValue::Integer(n) if n.radix() == 10 => Ok(n.as_str().trim_start_matches('+').to_owned()),
            DeValue::Integer(n) => u64::from_str_radix(n.as_str(), n.radix())
                .map(|n| n.to_string())
                .map_err(|_| self.error(format!("{} is too large", self.name))),
            DeValue::Float(n) => Ok(n.as_str().trim_start_matches('+').to_owned()),
            DeValue::Boolean(b) => Ok(b.to_string()),
            DeValue::Datetime(_) | DeValue::Array(_) | DeValue::Table(_) => {
                Err(self.wrong_type("a number or a text in quotes"))
            }
        }
    }

    /// Returns the value as an integer. Fails if it has another type or is outside `range`.
    pub(crate) fn integer(&self, range: RangeInclusive<u64>) -> FieldResult<u64> {
        // TOML's integers end below 2⁶³, so other programs write a larger one in quotes.
        let is_large = |text: &str| text.parse::<u64>().is_ok_and(|n| i64::try_from(n).is_err());
        if !matches!(self.value, DeValue::Integer(_)) && !self.value.as_str().is_some_and(is_large) {
            return Err(self.wrong_type("a whole number"));
        }
        let text = self.scalar()?;
        text.parse().ok().filter(|n| range.contains(n)).ok_or_else(|| {
            let min = grouped_ascii(*range.start());
            let max = grouped_ascii(*range.end());
            self.error(format!(
                "{} must be {min} to {max}, not {}",
                self.name,
                decimal::shorten(&text)
            ))
        })
    }

    /// Reads a number of seconds, at most one day, and returns it in microseconds.
    pub(crate) fn seconds(&self) -> FieldResult<Micros> {
        /// Maximum of one day, so that sums of times cannot overflow.
        const MAX: Micros = 86_400_000_000;
        if !matches!(self.value, DeValue::Integer(_) | DeValue::Float(_)) {
            return Err(self.wrong_type("a number of seconds"));
        }
        let text = self.scalar()?;
        match decimal::parse_seconds(&text) {
            Ok(at) if at <= MAX => Ok(at),
            Ok(_) => Err(self.error(format!("{} must be at most 86400 seconds, not {text}", self.name))),
            Err(message) => Err(self.error(format!("{} must be a number of seconds: {message}", self.name))),
        }
    }

    /// Returns the value as a list.
    pub(crate) fn list(&self) -> FieldResult<Vec<Value<'a>>> {
        match self.value {
            DeValue::Array(items) => Ok(items
                .iter()
                .map(|item| Value {
                    source: self.source,
                    span: item.span(),
                    name_span: item.span(),
                    name: self.name.clone(),
                    value: item.get_ref(),
                })
                .collect()),
            _ => Err(self.wrong_type("a list")),
        }
    }

    pub(crate) fn is_list(&self) -> bool {
        self.value.is_array()
    }

    pub(crate) fn is_table(&self) -> bool {
        self.value.is_table()
    }

    /// Returns the value as a table. `what` describes the table in messages.
    pub(crate) fn table(&self, what: &'static str) -> FieldResult<Table<'a>> {
        match self.value {
            DeValue::Table(fields) => Ok(Table {
                source: self.source,
                span: self.span.clone(),
                what,
                fields,
                misnamed: Vec::new(),
            }),
            _ => Err(self.wrong_type("a table")),
        }
    }

    /// Returns the value as a list of tables.
    pub(crate) fn tables(&self, what: &'static str) -> FieldResult<Vec<Table<'a>>> {
        self.list()?.iter().map(|value| value.table(what)).collect()
    }
}
