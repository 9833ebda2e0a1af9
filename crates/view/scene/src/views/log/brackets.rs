//! The transactions in a strip: a bracket from the first record of each to its marker.

use super::strip::{ColumnContent, LogStrip};
use partitura_engine::base::{Offset, ProducerId};
use partitura_engine::log::Log;
use std::ops::Range;

/// The maximum number of rows in which overlapping brackets are stacked. Brackets that need another row are left out.
const LEVELS: usize = 3;

/// The state of a transaction in one partition.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum BracketOutcome {
    /// The transaction's producer can still add records.
    Open,
    /// The coordinator has decided to commit or abort, but the marker is not in this partition yet.
    Decided,
    /// The transaction is committed, so every consumer gets its records.
    Committed,
    /// The transaction is aborted, so a consumer with `read_committed` skips its records.
    Aborted,
}

impl BracketOutcome {
    /// The text on a bracket.
    pub(crate) fn label(self) -> &'static str {
        match self {
            Self::Open => "open",
            Self::Decided => "waits for its marker",
            Self::Committed => "committed",
            Self::Aborted => "aborted",
        }
    }

    /// The outcome of a producer's transactional record, as the log knows it.
    pub(crate) fn at(log: &Log, producer: ProducerId, offset: Offset) -> Self {
        let producers = log.producers();
        let open_from = producers.get(producer).and_then(|state| state.open_from);
        let mut aborted = producers.aborted_between(offset, offset + 1).into_iter();
        match open_from {
            Some(from) if from <= offset => Self::Open,
            _ if aborted.any(|aborted| aborted.producer_id == producer) => Self::Aborted,
            _ => Self::Committed,
        }
    }
}

/// The line above the records of one transaction in one partition.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Bracket {
    pub(crate) producer: ProducerId,
    /// Indexes in [`LogStrip::columns`]. An open transaction reaches to the end of the log.
    pub(crate) columns: Range<usize>,
    /// The bracket's row, from 0 to 2. Brackets that overlap have different ones.
    pub(crate) level: usize,
    /// The state of the transaction, which decides the bracket's colour and label.
    pub(crate) outcome: BracketOutcome,
}

/// Returns a bracket for each transaction in the strip, ordered by first column. `decided` lists the producers whose
/// coordinators are sending markers. A bracket spans the columns from the transaction's first record to its marker.
/// Brackets that overlap are stacked in levels.
pub(crate) fn brackets(strip: &LogStrip, log: &Log, decided: &[ProducerId]) -> Vec<Bracket> {
    let mut brackets: Vec<Bracket> = Vec::new();
    // The indexes of the brackets whose marker has not come yet.
    let mut unended: Vec<usize> = Vec::new();
    for (index, column) in strip.columns.iter().enumerate() {
        let Some(producer) = column.transaction else { continue };
        // A producer has one transaction at a time, so the column extends its unended bracket, or begins a new one.
        let existing = unended
            .iter()
            .copied()
            .find(|existing| brackets[*existing].producer == producer);
        let current = existing.unwrap_or_else(|| {
            let outcome = match BracketOutcome::at(log, producer, column.offsets.start) {
                BracketOutcome::Open if decided.contains(&producer) => BracketOutcome::Decided,
                outcome => outcome,
            };
            unended.push(brackets.len());
            brackets.push(Bracket {
                producer,
                columns: index..index,
                level: 0,
                outcome,
            });
            brackets.len() - 1
        });
        brackets[current].columns.end = index + 1;
        if let ColumnContent::Marker { commit } = column.content {
            brackets[current].outcome = if commit {
                BracketOutcome::Committed
            } else {
                BracketOutcome::Aborted
            };
            unended.retain(|other| *other != current);
        }
    }

    // Each bracket goes into the lowest level that is free where it starts, and is left out if there is none.
    let mut level_ends = [0; LEVELS];
    brackets.retain_mut(|bracket| {
        // An open transaction reaches to the end of the log.
        if matches!(bracket.outcome, BracketOutcome::Open | BracketOutcome::Decided) {
            bracket.columns.end = bracket.columns.end.max(strip.border(log.end()));
        }
        let Some(level) = level_ends.iter().position(|end| *end <= bracket.columns.start) else {
            return false;
        };
        level_ends[level] = bracket.columns.end;
        bracket.level = level;
        true
    });
    brackets
}
