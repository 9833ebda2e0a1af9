//! The columns of a file, with the values from its first rows.

use super::form::is_null;
use super::start::Start;
use super::{json, names};
use crate::distinct::distinct;
use crate::import::{PatternRows, json_fields, parse_timestamp, parse_weight, sample_rows};
use crate::layout::{DecimalMark, Field, Format};
use crate::pattern::{FieldKind, Pattern};

/// The number of rows to read.
const MAX_ROWS: usize = 500;
/// The largest number of fields to offer.
const MAX_FIELDS: usize = 64;

/// A field that a file seems to have, with its value in each row.
#[derive(Debug)]
pub(super) struct Column {
    pub(super) field: Field,
    /// The name in the header, or the JSON path. Without a name it is `column 3`, and `key` in a list.
    pub(super) name: String,
    /// The kind of field, if a tool's pattern tells it.
    pub(super) kind: Option<FieldKind>,
    /// The values by row. `None` for a row in which the field is missing or null.
    pub(super) cells: Vec<Option<String>>,
}

impl Column {
    /// Whether the column is in a table without a header.
    pub(super) fn is_unnamed(&self) -> bool {
        self.name.starts_with("column ")
    }

    /// The values that are not null, in the order of the rows.
    pub(super) fn texts(&self) -> impl Iterator<Item = &str> {
        self.cells.iter().flatten().map(String::as_str)
    }

    /// Returns whether `is` holds for at least three quarters of the values. The rest may come from malformed rows.
    pub(super) fn is_mostly(&self, is: impl Fn(&str) -> bool) -> bool {
        are_mostly(self.texts(), is)
    }

    /// Returns whether the column has numbers, whatever is wrong with a few of its cells.
    pub(super) fn has_numbers(&self) -> bool {
        are_mostly(self.texts().filter(|text| !is_missing(text)), is_number)
    }

    /// Returns the number of distinct values and the total number of values.
    pub(super) fn distinct(&self) -> (usize, usize) {
        (distinct(self.texts()).len(), self.texts().count())
    }

    /// Returns whether some values come again and again, as keys do.
    pub(super) fn repeats(&self) -> bool {
        let (distinct, all) = self.distinct();
        distinct * 4 <= all * 3
    }

    /// Returns whether all rows have the same value.
    pub(super) fn is_constant(&self) -> bool {
        self.distinct().0 == 1
    }

    /// Returns whether each value occurs only once.
    pub(super) fn is_distinct(&self) -> bool {
        let (distinct, all) = self.distinct();
        distinct == all
    }
}

fn are_mostly<'a>(texts: impl Iterator<Item = &'a str>, is: impl Fn(&str) -> bool) -> bool {
    let (count, all) = texts.fold((0, 0), |(count, all), text| (count + usize::from(is(text)), all + 1));
    count > 0 && count * 4 >= all * 3
}

/// Returns whether a cell is empty, or has what a database or a spreadsheet writes in place of a value.
fn is_missing(text: &str) -> bool {
    is_null(text.trim()) || ["N/A", "n/a", "NA", "#N/A", "NaN", "-"].contains(&text.trim())
}

/// Returns whether a text is a number, with a decimal point or a decimal comma. Whole numbers may be larger than a
/// weight, as timestamps are.
pub(super) fn is_number(text: &str) -> bool {
    let is_weight = |mark| parse_weight(text, mark).is_some();
    text.parse::<i64>().is_ok() || is_weight(DecimalMark::Point) || is_weight(DecimalMark::Comma)
}

/// Returns whether a text is a number, or an attempt at one, such as `48.2K`.
pub(super) fn is_like_number(text: &str) -> bool {
    is_number(text) || text.trim_start().starts_with(|char: char| char.is_ascii_digit())
}

/// Reads the columns of a file in `format`, and also returns whether the file has a header. If `has_header` is `None`,
/// the contents decide.
pub(super) fn columns(start: &Start, format: &Format, has_header: Option<bool>) -> (Vec<Column>, bool) {
    let (rows, kinds): (Vec<Vec<String>>, Vec<FieldKind>) = match format {
        Format::JsonLines => return (of_json(start.lines()), false),
        Format::Json(depth) => return (of_json(json::values(&start.text, *depth)), false),
        Format::List => (
            start.lines().take(MAX_ROWS).map(|line| vec![line.to_owned()]).collect(),
            vec![FieldKind::Key],
        ),
        Format::Delimited(separator) => (sample_rows(start.text.as_bytes(), *separator, MAX_ROWS), Vec::new()),
        Format::Pattern(pattern) => (of_pattern(start, pattern, has_header), pattern.fields().collect()),
    };

    // Only delimited text comes without kinds, and only there can the first row name the columns.
    let has_header = has_header.unwrap_or_else(|| kinds.is_empty() && is_header(&rows));
    let (header, rows) = match rows.split_first() {
        Some((first, rest)) if has_header && kinds.is_empty() => (first.as_slice(), rest),
        // A list has one column, which is already called `key`.
        Some((_, rest)) if has_header && *format == Format::List => (&[][..], rest),
        _ => (&[][..], rows.as_slice()),
    };

    let widest = rows.iter().map(Vec::len).chain([header.len()]).max().unwrap_or(0);
    let column = |index: usize| {
        let header_name = header.get(index).filter(|name| !name.is_empty()).cloned();
        let kind = kinds.get(index).copied();
        Column {
            field: Field::Column(index),
            name: header_name
                .or(kind.map(|kind| kind.name().to_owned()))
                .unwrap_or_else(|| ["column ", &(index + 1).to_string()].concat()),
            kind,
            cells: rows.iter().map(|row| row.get(index).cloned()).collect(),
        }
    };
    ((0..widest.min(MAX_FIELDS)).map(column).collect(), has_header)
}

/// Splits the records that match `pattern` into their fields.
fn of_pattern(start: &Start, pattern: &Pattern, has_header: Option<bool>) -> Vec<Vec<String>> {
    let count = pattern.fields().len();
    let mut rows = PatternRows::new(pattern.clone());
    let records = start
        .text
        .split(pattern.end())
        .map(|record| record.trim_start_matches(['\n', '\r']).trim_end_matches('\r'));
    let records = records
        .filter(|record| !record.is_empty())
        .skip(usize::from(has_header == Some(true)));
    let cut = records.filter_map(|record| rows.record(record.as_bytes()));
    let texts = cut.map(|cells| {
        // The cells are padded to a fixed length.
        cells[..count]
            .iter()
            .map(|cell| String::from_utf8_lossy(cell).into_owned())
            .collect()
    });
    texts.take(MAX_ROWS).collect()
}

/// Lists the fields of JSON objects by their paths. A value that is not an object is a field itself.
fn of_json<'a>(values: impl Iterator<Item = &'a str>) -> Vec<Column> {
    let mut columns: Vec<Column> = Vec::new();
    for (row, value) in values.take(MAX_ROWS).enumerate() {
        for (path, text) in json_fields(value, MAX_FIELDS).unwrap_or_default() {
            let field = Field::Path(path.clone());
            // A new field gets the next column, if there is room.
            let index = columns
                .iter()
                .position(|column| column.field == field)
                .unwrap_or(columns.len());
            if index == MAX_FIELDS {
                continue;
            }
            if index == columns.len() {
                columns.push(Column {
                    field,
                    name: if path.is_empty() { "key".to_owned() } else { path },
                    kind: None,
                    cells: Vec::new(),
                });
            }
            let cells = &mut columns[index].cells;
            // Earlier rows did not have this field.
            cells.resize(row, None);
            cells.push(text);
        }
    }

    // Some tools wrap the key in an object that also describes it: `"key":{"payload":"cart-1","encoding":"text"}`.
    // The key is then the inner field, so the object itself is dropped.
    let is_wrapped = |column: &Column| names::key(&column.name) == names::WRAPPED_KEY;
    if columns.iter().any(is_wrapped) {
        columns.retain(|column| !column.name.eq_ignore_ascii_case("key"));
    }

    let rows = columns.iter().map(|column| column.cells.len()).max().unwrap_or(0);
    for column in &mut columns {
        column.cells.resize(rows, None);
    }
    columns
}

/// Returns whether the first row is a header. Its cells must be different and must not look like data. In addition, one
/// of them is a usual column name, or a column below has mostly numbers or times.
pub(super) fn is_header(rows: &[Vec<String>]) -> bool {
    let Some((first, rest)) = rows.split_first() else {
        return false;
    };
    // Trailing separators add columns without a name.
    let named = first
        .iter()
        .rposition(|cell| !cell.trim().is_empty())
        .map_or(0, |last| last + 1);
    let first = &first[..named.min(MAX_FIELDS)];
    let is_name = |cell: &String| {
        !is_missing(cell) && !cell.contains([':', '\t']) && !is_number(cell) && parse_timestamp(cell).is_none()
    };
    let are_distinct = first.iter().enumerate().all(|(i, cell)| !first[..i].contains(cell));
    // If the first cell also begins another row, it is a key. A repeated header line does not count.
    let first_cell_recurs = rest
        .iter()
        .any(|row| row.first() == first.first() && !row.starts_with(first));
    if first_cell_recurs || !are_distinct || !first.iter().all(is_name) {
        return false;
    }

    let is_name_above_data = |column: usize| {
        let cells = rest.iter().filter_map(|row| row.get(column)).map(String::as_str);
        let filled = cells.filter(|cell| !cell.trim().is_empty());
        !is_like_number(&first[column])
            && are_mostly(filled, |cell| is_like_number(cell) || parse_timestamp(cell).is_some())
    };
    first.iter().any(|cell| names::is_usual(cell)) || (0..first.len()).any(is_name_above_data)
}
