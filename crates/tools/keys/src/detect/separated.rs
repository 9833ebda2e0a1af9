//! Files with columns, such as CSV.

use super::start::Start;
use crate::import::sample_rows;
use crate::layout::{Format, SEPARATORS};
use crate::pattern::{FieldKind, Pattern};

/// The number of rows to read.
const MAX_ROWS: usize = 50;

/// Finds the separator that gives most rows the same number of columns. Of equally good separators, the one with more
/// columns wins.
pub(super) fn format(start: &Start) -> Option<Format> {
    const MIN_ALIKE_PERMILLE: usize = 800;

    let mut best = None;
    for separator in SEPARATORS {
        let rows = sample_rows(start.text.as_bytes(), separator, MAX_ROWS);
        let Some(columns) = rows.first().map(Vec::len).filter(|columns| *columns > 1) else {
            continue;
        };
        // A separator inside JSON cuts the JSON into pieces.
        let is_whole = |cell: &String| cell.matches(['{', '[']).count() == cell.matches(['}', ']']).count();
        let is_alike = |row: &&Vec<String>| row.len() == columns && row.iter().all(is_whole);
        let alike = rows.iter().filter(is_alike).count();
        let alike_permille = alike * 1000 / rows.len();
        let score = (alike_permille, columns);
        if alike_permille >= MIN_ALIKE_PERMILLE && best.is_none_or(|(best_score, _)| score > best_score) {
            best = Some((score, separator));
        }
    }

    let begins_with_number = start.text.starts_with(|char: char| char.is_ascii_digit());
    match best {
        // A zero byte shows binary values, whose quotes and line ends a CSV reader would act on. Leave such a file to
        // the patterns if it looks like a tool's dump: a key and a value, or numeric metadata in front.
        Some(((_, columns), b'\t')) if start.text.contains('\0') && (columns == 2 || begins_with_number) => None,
        // The quotes belong to the key, and a CSV reader would strip them. So use a pattern: key, separator, value.
        Some((_, separator)) if has_own_quotes(start, separator) => {
            let value = (char::from(separator).to_string(), FieldKind::Value);
            Some(Format::Pattern(Pattern::from_parts(
                vec![(String::new(), FieldKind::Key), value],
                "",
            )))
        }
        Some((_, separator)) => Some(Format::Delimited(separator)),
        None => one_column(start),
    }
}

/// Returns whether only the first field is in quotes, while other texts are not. A CSV writer would not do this, so the
/// quotes belong to the key.
fn has_own_quotes(start: &Start, separator: u8) -> bool {
    let separator = char::from(separator);
    let (own, all) = start.lines().take(MAX_ROWS).fold((0, 0), |(own, all), line| {
        let is_own = line.split_once(separator).is_some_and(|(first, rest)| {
            let inside = first.strip_prefix('"').and_then(|first| first.strip_suffix('"'));
            // A CSV writer must quote a text with a special character, so such a text shows nothing.
            let is_plain = inside.is_some_and(|inside| !inside.contains(['"', ',', ';', '\t', '|']));
            is_plain && !rest.contains('"') && rest.contains(char::is_alphabetic)
        });
        (own + usize::from(is_own), all + 1)
    });
    own * 10 >= all * 9
}

/// Recognises a file with one column, in which everything is in quotes and the first line is a column name.
fn one_column(start: &Start) -> Option<Format> {
    let is_quoted = |line: &str| line.len() > 1 && line.starts_with('"') && line.ends_with('"');
    let name = start.lines().next().filter(|line| is_quoted(line))?.trim_matches('"');
    (super::names::is_usual(name) && start.lines().all(is_quoted)).then_some(Format::CSV)
}
