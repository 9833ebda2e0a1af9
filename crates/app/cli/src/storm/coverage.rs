//! The table of how often each invariant applied, and how often it was waived.

use crate::table;
use partitura_invariants::{Coverage, Waiver};
use std::collections::BTreeMap;
use std::fmt::Write as _;

/// How often each invariant applied and was waived, summed over all storms.
#[derive(Debug, Default)]
pub(super) struct CoverageSum(BTreeMap<&'static str, Row>);

#[derive(Debug, Default)]
struct Row {
    applied: u64,
    waived: BTreeMap<Waiver, u64>,
    /// The number of storms in which the invariant applied at least once.
    storms_applied: u64,
    /// The number of storms in which the invariant was waived at least once.
    storms_waived: u64,
}

impl CoverageSum {
    /// Adds the checks of one storm.
    pub(super) fn add(&mut self, coverage: &Coverage) {
        for (name, checks) in coverage {
            let row = self.0.entry(name).or_default();
            row.applied += checks.applied;
            row.storms_applied += u64::from(checks.applied > 0);
            row.storms_waived += u64::from(!checks.waived.is_empty());
            for (waiver, count) in &checks.waived {
                *row.waived.entry(*waiver).or_default() += count;
            }
        }
    }

    /// Formats a table with a row for each invariant, followed by the reasons for its waivers, the most frequent first.
    pub(super) fn render(&self) -> String {
        let cells = |(name, row): (&&str, &Row)| {
            let numbers = [
                row.applied,
                row.storms_applied,
                row.waived.values().sum(),
                row.storms_waived,
            ];
            let numbers = numbers.map(|number| number.to_string());
            std::iter::once((*name).to_owned()).chain(numbers).collect()
        };
        let rows: Vec<Vec<String>> = self.0.iter().map(cells).collect();
        let mut text = table::render(&["invariant", "applied", "in storms", "waived", "in storms"], &rows);
        // The first line takes the heading, so there is none if nothing was waived.
        let mut head = "\nWaived because of\n";
        for (name, row) in self.0.iter().filter(|(_, row)| !row.waived.is_empty()) {
            let mut reasons: Vec<(&Waiver, &u64)> = row.waived.iter().collect();
            reasons.sort_by_key(|(_, count)| std::cmp::Reverse(**count));
            let reasons: Vec<String> = (reasons.iter())
                .map(|(why, count)| format!("{} {count}", why.name()))
                .collect();
            let _ = writeln!(text, "{}  {name}: {}", std::mem::take(&mut head), reasons.join(", "));
        }
        text
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use partitura_invariants::CheckCount;

    #[test]
    fn checks_and_storms_are_counted_apart() {
        let mut sum = CoverageSum::default();
        for waived in [vec![], vec![(Waiver::Settings, 1), (Waiver::LostDisk, 4)]] {
            let waived = waived.into_iter().collect();
            sum.add(&Coverage::from([("no-duplicates", CheckCount { applied: 10, waived })]));
        }
        let text = sum.render();
        let row: Vec<&str> = text.lines().nth(1).unwrap().split_whitespace().collect();
        assert_eq!(row, ["no-duplicates", "20", "2", "5", "1"]);
        assert!(text.ends_with("  no-duplicates: lost disk 4, settings 1\n"), "{text}");
    }
}
