//! The row with the sum, which spreadsheets and queries add to a list of counts.

use super::{Import, SourceLine};
use crate::keys::{ONE, Weight};

/// The usual labels of a total.
const LABELS: [&str; 7] = ["total", "totals", "grand total", "sum", "all", "summe", "gesamt"];
/// A smaller count may equal the sum of the others by chance.
const MIN_UNLABELLED: Weight = 100 * ONE;

/// The row with the largest weight.
#[derive(Clone, Debug)]
pub(super) struct HeaviestRow {
    pub(super) line: SourceLine,
    /// The number of rows up to and including this one.
    pub(super) position: u64,
    pub(super) weight: Weight,
    pub(super) has_total_label: bool,
}

pub(super) fn is_total_label(text: &str) -> bool {
    let word = text.trim_matches(|char: char| !char.is_alphanumeric());
    LABELS.iter().any(|label| label.eq_ignore_ascii_case(word))
}

impl Import {
    /// The weight of all rows, with or without a key.
    pub(super) fn weight(&self) -> Weight {
        self.keys.total().weight + self.without_key.weight
    }

    /// Returns the line of a row that was counted, but may be a total.
    pub(crate) fn possible_total(&self) -> Option<&SourceLine> {
        let row = self.heaviest_row.as_ref()?;
        let others = self.weight() - row.weight;
        let is_last_and_sum = row.position == self.rows && row.weight == others && others >= MIN_UNLABELLED;
        (row.has_total_label || (is_last_and_sum && self.rows > 2)).then_some(&row.line)
    }
}
