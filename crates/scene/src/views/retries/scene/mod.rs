//! The data of the *Retries* view at one moment.

use super::blocked::{BlockingRow, DeadLetterRow, SkippedRow, blocking_rows, letters, skipped};
use super::cost::{Cost, costs, trials};
use super::flow::{TopicColumn, columns};
use super::followed::{FollowedRecord, followed};
use super::share_groups::ShareGroupFailures;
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
    /// Whether any attempt has failed so far, in the shown group or in a share group.
    pub has_failed: bool,
    /// Whether only share groups read the topic. The view then leaves out the consumer group.
    pub has_only_share_groups: bool,
    /// The failed records of the topic's share groups, if it has any.
    pub share_groups: Option<ShareGroupFailures>,
    /// The columns of the topics, from left to right.
    pub columns: Vec<TopicColumn>,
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
        let has_only_share_groups = run.focus().has_only_share_groups();
        let mut columns = columns(run, view, palette, &retries);
        let mut share_groups = ShareGroupFailures::from_topic(run.focus());

        let first_shown = match &mut share_groups {
            Some(groups) if has_only_share_groups => &mut groups.columns[0],
            _ => &mut columns[0],
        };
        first_shown.mark = SymptomMark::from_worst(symptoms);

        let has_failed_in_share_group = share_groups.as_ref().is_some_and(|groups| groups.has_failed);
        Self {
            switches: FailureControls::from_run(run, view),
            has_failed: retries.counters.failed_attempts > 0 || has_failed_in_share_group,
            has_only_share_groups,
            share_groups,
            columns,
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
