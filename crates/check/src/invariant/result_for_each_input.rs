//! An application with exactly-once loses no result.

use super::exactly_once::{RecordId, is_input, results_in, waiver};
use crate::{Broken, GroupInvariant, Moment, Waiver};
use partitura_engine::apps::application::FailurePolicy;
use partitura_engine::base::{Offset, PartitionId};
use partitura_engine::log::LogEntry;
use partitura_engine::sim::Focus;
use partitura_engine::trace::Fact;
use partitura_engine::wire::OffsetSpec;
use std::collections::{BTreeMap, BTreeSet};

/// **With `exactly_once_v2`, each record below the group's committed offset has a committed result** (KIP-98, KIP-447).
/// Offsets and results come from the logs, so work in an aborted transaction counts for nothing. The marker of a result
/// can come after that of its offset, and must then commit too.
///
/// Holds unless [`waiver`] has a reason. A record needs no result if the failure policy has skipped it, if it was
/// removed before the group came to it, or if it is before the place at which the group was told to start.
#[derive(Debug, Default)]
pub(super) struct Rule {
    /// The records with a committed result, and those that the policy has skipped.
    settled: BTreeSet<RecordId>,
    /// The offset up to which the input was looked at.
    next: BTreeMap<PartitionId, Offset>,
    /// The records below a committed offset whose result is in an open transaction.
    owed: Vec<(PartitionId, Offset, RecordId)>,
}

impl Rule {
    fn note_events(&mut self, moment: &Moment, focus: Focus) {
        let group = focus.group();
        for event in moment.events() {
            match event.fact {
                Fact::RecordSkipped { subject, sequence, .. }
                    if group.application.policy == FailurePolicy::Skip && focus.is_of_group(event) =>
                {
                    self.settled.insert((subject, sequence));
                }
                Fact::PositionSet { partition, offset, .. } if focus.is_of_group(event) => {
                    let may_skip = group.consumer.auto_offset_reset == Some(OffsetSpec::Latest)
                        && matches!(event.fact, Fact::PositionSet { committed: false, .. });
                    if may_skip || moment.history.script().has_moved(group.name()) {
                        let next = self.next.entry(partition).or_default();
                        *next = offset.max(*next);
                    }
                }
                _ => {}
            }
        }
    }

    fn note_commit(&mut self, partition: PartitionId, offset: Offset, moment: &Moment, focus: Focus) {
        let next = self.next.entry(partition).or_default();
        let from = std::mem::replace(next, offset.max(*next));
        let Some(history) = moment.history.partition(partition) else {
            return;
        };
        let batches = history.committed_between(from, offset);
        let inputs = batches.filter(|entry| is_input(entry, history, focus));
        let records = inputs.flat_map(LogEntry::records);
        let new = records.filter(|(at, _)| (from..offset).contains(at));
        self.owed
            .extend(new.map(|(at, record)| (partition, at, (record.subject, record.sequence))));
    }
}

impl GroupInvariant for Rule {
    fn check(&mut self, moment: &Moment, focus: Focus) -> Result<(), Broken> {
        self.note_events(moment, focus);
        let (transactions, commits) = (moment.history.transactions(), &moment.history.offsets().committed);
        if transactions.ended.is_empty() && commits.is_empty() {
            return Ok(());
        }
        for (part, _) in transactions.ended.iter().filter(|(_, marker)| marker.commit) {
            self.settled.extend(results_in(part, moment, focus));
        }
        let name = focus.group().name();
        for (_, partition, offset) in commits.iter().filter(|(group, ..)| **group == *name) {
            self.note_commit(*partition, *offset, moment, focus);
        }
        for (partition, offset, record) in std::mem::take(&mut self.owed) {
            let (has_result, waiver) = (self.settled.contains(&record), waiver(partition, moment, focus));
            let mut open = transactions.open().flat_map(|part| results_in(part, moment, focus));
            if !has_result && waiver.is_none() && open.any(|result| result == record) {
                self.owed.push((partition, offset, record));
                continue;
            }
            let is_removed = !has_result && moment.may_have_removed(partition, offset);
            if moment.applies(waiver.or(is_removed.then_some(Waiver::Removed))) && !has_result {
                let partition = moment.name_of(partition);
                let message = format!("{name} has committed {partition}@{offset}, and no result for it");
                return Err(Broken::new(message));
            }
        }
        Ok(())
    }
}
