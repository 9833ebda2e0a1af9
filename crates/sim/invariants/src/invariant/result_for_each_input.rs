//! An application with exactly-once loses no result.

use super::exactly_once::{RecordId, is_input, results_in, waiver};
use crate::history::transactions::TransactionPart;
use crate::{CheckContext, GroupInvariant, InvariantError, Waiver};
use partitura_engine::apps::application::{ConsumerRole, FailurePolicy};
use partitura_engine::apps::consumer_app::ConsumerApp;
use partitura_engine::base::{Offset, PartitionId, TopicIndex};
use partitura_engine::log::LogEntry;
use partitura_engine::sim::Focus;
use partitura_engine::trace::{Fact, PositionWhy};
use partitura_engine::wire::OffsetSpec;
use std::collections::{BTreeMap, BTreeSet};

/// **With `exactly_once_v2`, each record below the group's committed offset has a committed result** (KIP-98, KIP-447).
/// Offsets and results come from the logs, so work in an aborted transaction does not count. The marker of a result can
/// come after that of its offset, and must then commit too. With several outputs, each one has the result. A record
/// that has failed has a committed retry record or dead letter instead, and the groups of the retry topics must follow
/// the same rule.
///
/// Holds unless [`waiver`] returns a waiver. A record needs no result if the failure policy has skipped it, if it was
/// removed before the group reached it, or if it is before the offset at which the group was told to start.
#[derive(Debug, Default)]
pub(super) struct Rule {
    /// The results, retry records and dead letters that the group has committed, each with its input record.
    committed: BTreeSet<(Written, RecordId)>,
    /// The records that the policy has skipped.
    skipped: BTreeSet<RecordId>,
    /// The offset up to which each input partition has been checked.
    next: BTreeMap<PartitionId, Offset>,
    /// The records below a committed offset whose result is in an open transaction.
    owed: Vec<(PartitionId, Offset, RecordId)>,
}

/// The output of a group for one input record: a result, or a retry record or dead letter.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Written {
    /// A result, in the topic with that index.
    Result(TopicIndex),
    /// A retry record or dead letter, in the topic with that [`stage`].
    Forwarded(usize),
}

/// Returns the index of a partition's topic in the group's retry chain, with the role that reads it: 0 for the topic of
/// `focus`, then its retry topics, then its dead-letter topic. `None` for any other topic.
fn stage(partition: PartitionId, context: &CheckContext, focus: Focus) -> Option<(usize, ConsumerRole)> {
    let topic = context.history.partition(partition)?.topic();
    let roles = [ConsumerRole::Main].into_iter().chain(focus.group().side_roles());
    roles.enumerate().find(|(_, role)| focus.topic_for(*role) == topic)
}

/// Returns the group's results, retry records and dead letters among the batches that a transaction wrote to one
/// partition.
fn written_in(part: &TransactionPart, context: &CheckContext, focus: Focus) -> Vec<(Written, RecordId)> {
    if let Some((stage @ 1.., _)) = stage(part.partition, context, focus) {
        let records = part.batches.iter().flat_map(|entry| entry.batch.records());
        return records
            .map(|written| (Written::Forwarded(stage), (written.subject, written.sequence)))
            .collect();
    }
    let results = results_in(part, context, focus).into_iter();
    results
        .map(|(output, record)| (Written::Result(output), record))
        .collect()
}

/// Whether a record at that stage of the retry chain has a result in each output, or was forwarded to a later stage.
fn is_finished(stage: usize, focus: Focus, has: impl Fn(Written) -> bool) -> bool {
    let mut later = stage + 1..=focus.group().side_roles().len();
    let mut outputs = focus.setup().outputs_of(focus.group);
    outputs.all(|output| has(Written::Result(output))) || later.any(|stage| has(Written::Forwarded(stage)))
}

impl Rule {
    /// Records which inputs need no result: those that the policy, a reset or a `seek()` has skipped.
    fn note_events(&mut self, context: &CheckContext, focus: Focus) {
        let group = focus.group();
        // Without a DLQ, every policy but `Stop` drops a record that keeps failing.
        let policy_skips = group.application.policy != FailurePolicy::Stop && !group.application.has_dead_letters();
        for event in context.events() {
            match event.fact {
                Fact::RecordSkipped { subject, sequence, .. } if policy_skips && focus.is_of_group(event) => {
                    self.skipped.insert((subject, sequence));
                }
                Fact::PositionSet { partition, offset, why } if focus.is_of_group(event) => {
                    let consumer = context
                        .world
                        .consumer_app(event.node.number())
                        .map(ConsumerApp::consumer);
                    let starts_at_latest =
                        consumer.is_some_and(|own| own.config().auto_offset_reset == Some(OffsetSpec::Latest));
                    let may_skip = starts_at_latest && matches!(why, PositionWhy::Reset | PositionWhy::Seek);
                    // The records before the new position are never checked if the consumer starts at the end of the
                    // log, or if an action has moved the group.
                    if may_skip || context.history.script().has_moved(group.name()) {
                        let next = self.next.entry(partition).or_insert(Offset::ZERO);
                        *next = offset.max(*next);
                    }
                }
                _ => {}
            }
        }
    }

    /// Adds the input records that a commit of `offset` has passed to those that are owed a result.
    fn note_commit(&mut self, partition: PartitionId, offset: Offset, context: &CheckContext, focus: Focus) {
        let next = self.next.entry(partition).or_insert(Offset::ZERO);
        let from = std::mem::replace(next, offset.max(*next));
        let Some(history) = context.history.partition(partition) else {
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
    /// Checks that each input record below the committed offset of an exactly-once group has a committed result, retry
    /// record or dead letter.
    fn check(&mut self, context: &CheckContext, focus: Focus) -> Result<(), InvariantError> {
        self.note_events(context, focus);
        let transactions = context.history.transactions();
        let commits = &context.history.offsets().committed;
        if transactions.ended.is_empty() && commits.is_empty() {
            return Ok(());
        }

        // Collect the committed results, and then the inputs that are owed one because a commit has passed them.
        for (part, _) in transactions.ended.iter().filter(|(_, marker)| marker.commit) {
            self.committed.extend(written_in(part, context, focus));
        }
        let name = focus.group().name();
        for (group, partition, offset) in commits {
            // A commit counts if it is by the group that reads this topic of the retry chain. The DLQ is left out,
            // because a dead letter is redriven without a transaction.
            let role = stage(*partition, context, focus).filter(|(_, role)| *role != ConsumerRole::DeadLetter);
            if role.is_some_and(|(_, role)| **group == *focus.group().name_for(role)) {
                self.note_commit(*partition, *offset, context, focus);
            }
        }

        for (partition, offset, record) in std::mem::take(&mut self.owed) {
            // The stage is the index in the retry chain. A record is finished once it has a result in each output, or
            // was forwarded to a later stage.
            let stage = stage(partition, context, focus).map_or(0, |(stage, _)| stage);
            let is_committed = |written| self.committed.contains(&(written, record));
            let is_open = |written| {
                let mut open = transactions.open();
                open.any(|part| written_in(part, context, focus).contains(&(written, record)))
            };
            let has_result = self.skipped.contains(&record) || is_finished(stage, focus, is_committed);
            let waiver = waiver(partition, context.history, focus);
            // The result is in an open transaction, so the record is checked again later.
            if !has_result && waiver.is_none() && is_finished(stage, focus, |own| is_committed(own) || is_open(own)) {
                self.owed.push((partition, offset, record));
                continue;
            }
            let is_removed = !has_result && context.may_have_removed(partition, offset);
            if context.count_unless_waived(waiver.or(is_removed.then_some(Waiver::Removed))) && !has_result {
                let partition = context.name_of(partition);
                let message = format!("{name} has committed {partition}@{offset}, and no result for it");
                return Err(InvariantError::new(message));
            }
        }
        Ok(())
    }
}
