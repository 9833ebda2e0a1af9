//! The data of the *Retries* view at one moment.

use super::blocked::{BlockingRow, DeadLetterRow, SkippedRow, blocking_rows, letters, skipped};
use super::cost::{Cost, costs, trials};
use super::flow::{TopicColumn, columns};
use super::followed::{FollowedRecord, followed};
use super::switches::FailureControls;
use crate::palette::Palette;
use crate::panel::result::Trial;
use crate::symptom_marks::SymptomMark;
use partitura_engine::observe::ClusterView;
use partitura_run::symptom::Symptoms;
use partitura_run::{RecordName, Run};

/// The content of the view *Retries*, for the shown group.
#[derive(Debug, Clone, PartialEq)]
pub struct RetriesScene {
    /// The causes of failures, and the policy.
    pub switches: FailureControls,
    /// Whether any attempt has failed so far.
    pub has_failed: bool,
    /// The columns of the topics, from left to right.
    pub columns: Vec<TopicColumn>,
    /// The worst symptom, on the column of the main topic.
    pub mark: Option<SymptomMark>,
    /// The records that block a partition now.
    pub blocking: Vec<BlockingRow>,
    /// The last skipped records, the newest first.
    pub skipped: Vec<SkippedRow>,
    /// The first records of the dead-letter topic.
    pub letters: Vec<DeadLetterRow>,
    /// The total number of dead letters.
    pub dead: u64,
    /// The record that the user follows, with its history if the run has one.
    pub chosen: Option<(RecordName, Option<FollowedRecord>)>,
    /// The costs of the failure policy so far.
    pub costs: Vec<Cost>,
    /// The other policies that the run can be compared with.
    pub trials: Vec<Trial>,
}

impl RetriesScene {
    /// Builds the scene for the current moment. `view` must be the snapshot of the shown group. `chosen` is the record
    /// that the user follows.
    pub fn from_run(
        run: &Run,
        view: &ClusterView,
        palette: &Palette,
        symptoms: &Symptoms,
        chosen: Option<&RecordName>,
    ) -> Self {
        let retries = run.focus().retries();
        let blocking = blocking_rows(run, view, palette);
        let chosen = chosen.map(|name| (name.clone(), followed(run, palette, name)));
        Self {
            switches: FailureControls::from_run(run, view),
            has_failed: retries.counters.failed_attempts > 0,
            columns: columns(run, view, palette, &retries),
            mark: SymptomMark::from_worst(symptoms),
            skipped: skipped(run, palette),
            letters: letters(&retries, palette, run.now()),
            dead: retries.dead,
            chosen,
            costs: costs(run, &retries, &blocking),
            trials: trials(run),
            blocking,
        }
    }
}

#[cfg(test)]
mod tests;
