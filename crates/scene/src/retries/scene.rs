//! The data of the view at one moment.

use super::cost::{Cost, costs, trials};
use super::flow::{TopicColumn, columns};
use super::followed::{Followed, followed};
use super::standing::{LetterRow, SkippedRow, StandRow, letters, skipped, stands};
use super::switches::Switches;
use crate::palette::Palette;
use crate::panel::result::Trial;
use partitura_engine::observe::View;
use partitura_run::{RecordName, Run};

#[derive(Debug, Clone, PartialEq)]
pub struct RetriesScene {
    /// The causes of failures, and the policy.
    pub switches: Switches,
    pub has_failed: bool,
    /// From left to right.
    pub columns: Vec<TopicColumn>,
    pub stands: Vec<StandRow>,
    pub skipped: Vec<SkippedRow>,
    /// The first ones.
    pub letters: Vec<LetterRow>,
    /// Number of all dead letters.
    pub dead: u64,
    /// The chosen record, and what the run knows about it.
    pub chosen: Option<(RecordName, Option<Followed>)>,
    pub costs: Vec<Cost>,
    pub trials: Vec<Trial>,
}

impl RetriesScene {
    pub fn of(run: &Run, view: &View, palette: &Palette, chosen: Option<&RecordName>) -> Self {
        let retries = run.focus().retries();
        let stands = stands(run, view, palette);
        let chosen = chosen.map(|name| (name.clone(), followed(run, palette, &retries, name)));
        Self {
            switches: Switches::of(run, view),
            has_failed: retries.counters.failed_attempts > 0,
            columns: columns(run, view, palette, &retries),
            skipped: skipped(run, palette),
            letters: letters(&retries, palette, run.now()),
            dead: retries.dead,
            chosen,
            costs: costs(run, &retries, &stands),
            trials: trials(run),
            stands,
        }
    }
}

#[cfg(test)]
mod tests;
