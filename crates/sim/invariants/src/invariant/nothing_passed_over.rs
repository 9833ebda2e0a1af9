//! Groups skip no record.

use super::commits::{Commit, Commits};
use crate::{CheckContext, Invariant, InvariantError, PartitionHistory, Waiver};
use partitura_engine::apps::application::CommitStrategy;
use partitura_engine::base::{GroupId, Intervals, KeyId, NodeId, Offset, PartitionId};
use partitura_engine::client::consumer::ConsumerConfig;
use partitura_engine::setup::GroupSetup;
use partitura_engine::sim::Focus;
use partitura_engine::trace::{Fact, PositionWhy};
use partitura_engine::wire::OffsetSpec;
use std::collections::BTreeMap;

/// **A group commits an offset only when it has handled every record below**: processed it, skipped it by its policy,
/// or stored it in another topic, where the same holds for the next group. Work in a transaction is done only when the
/// application commits it. Deleted records do not count, nor do those that a `seek()`, a reset, or
/// `auto.offset.reset=latest` has skipped.
///
/// Holds for every group whose application commits after processing. `enable.auto.commit` can commit unprocessed
/// records, unless the application stores the offsets.
///
/// The invariant counts offsets, not records. `consumers-notice-truncation` covers the records that take the offsets of
/// lost ones.
#[derive(Debug, Default)]
pub(super) struct Rule {
    commits: Commits,
    done: BTreeMap<(GroupId, PartitionId), Intervals>,
    /// The original partition and offset of each record that a consumer has forwarded to another topic, until the
    /// record is stored there.
    forwarded_from: BTreeMap<(NodeId, KeyId, u32), Vec<(PartitionId, Offset)>>,
    /// The records that each exactly-once application has processed or forwarded in its open transaction.
    in_transaction: BTreeMap<u8, Vec<(PartitionId, Offset)>>,
}

impl Rule {
    fn mark_handled(&mut self, group: &GroupId, partition: PartitionId, from: Offset, to: Offset) {
        let narrow = |offset: Offset| u32::try_from(offset.0).unwrap_or(u32::MAX);
        let done = self.done.entry((group.clone(), partition)).or_default();
        done.add(narrow(from)..narrow(to));
    }

    /// Marks a record as handled, after a consumer has processed it or stored it in another topic. In a transaction,
    /// this is deferred until the commit.
    fn finish(
        &mut self,
        (node, group): (NodeId, &GroupId),
        partition: PartitionId,
        offset: Offset,
        context: &CheckContext,
    ) {
        let app = context.world.consumer_app(node.number());
        if app.is_some_and(|app| app.config().application.has_transactions()) {
            let work = self.in_transaction.entry(node.number()).or_default();
            work.push((partition, offset));
        } else {
            self.mark_handled(group, partition, offset, offset + 1);
        }
    }

    /// Marks the records of the consumer's open transaction as handled if it commits, and discards them otherwise.
    fn end_transaction(&mut self, consumer: u8, commits: bool, context: &CheckContext) {
        let work = self.in_transaction.remove(&consumer).unwrap_or_default();
        if commits && let Some(group) = context.world.group_of(NodeId::Consumer(consumer)) {
            for (partition, offset) in work {
                self.mark_handled(group, partition, offset, offset + 1);
            }
        }
    }

    /// The first record below `offset` that the group has not handled.
    fn gap(&self, group: &GroupId, partition: PartitionId, offset: Offset) -> Option<Offset> {
        let done = self.done.get(&(group.clone(), partition));
        let first = done.and_then(|done| done.iter().next());
        let reached = first
            .filter(|stretch| stretch.start == 0)
            .map_or(0, |stretch| stretch.end);
        Some(Offset(reached.into())).filter(|reached| *reached < offset)
    }

    fn check_commit(&self, commit: &Commit, context: &CheckContext) -> Result<(), InvariantError> {
        let partition = commit.partition;
        let offset = commit.offset;
        let Some(gap) = self.gap(&commit.group, partition, offset) else {
            return Ok(());
        };
        let name = context.name_of(partition);
        let message = format!(
            "{} has committed {offset} of {name}, and is not done with offset {gap}",
            commit.group
        );
        Err(InvariantError::at(commit.event, message))
    }
}

impl Invariant for Rule {
    /// Tracks which records each group has handled, and checks that it commits an offset only after it has handled all
    /// records below.
    fn check(&mut self, context: &CheckContext) -> Result<(), InvariantError> {
        for event in context.events() {
            match (event.fact, event.node) {
                // A relay is the producer of the consumer with the same number.
                (Fact::TransactionEnding { commit }, NodeId::Relay(number)) => {
                    self.end_transaction(number, commit, context);
                }
                // A restart aborts the open transaction.
                (Fact::ConsumerStarted, NodeId::Consumer(number)) => self.end_transaction(number, false, context),
                _ => {}
            }
            let Some(group) = context.world.group_of(event.node) else {
                continue;
            };
            match event.fact {
                Fact::RecordProcessed { partition, offset, .. } => {
                    self.finish((event.node, group), partition, offset, context);
                }
                Fact::RecordSkipped { partition, offset, .. } => {
                    self.mark_handled(group, partition, offset, offset + 1);
                }
                Fact::OffsetsSkipped { partition, from, to } => self.mark_handled(group, partition, from, to),
                // A record that is forwarded to another topic is handled only once it is stored there.
                Fact::RecordSentOn {
                    partition,
                    offset,
                    subject,
                    sequence,
                    ..
                } => {
                    let from = self.forwarded_from.entry((event.node, subject, sequence)).or_default();
                    from.push((partition, offset));
                }
                Fact::RecordStoredOn { subject, sequence, .. } => {
                    let from = self.forwarded_from.get_mut(&(event.node, subject, sequence));
                    if let Some(from) = from
                        && !from.is_empty()
                    {
                        // The same record may have been forwarded more than once. Take the oldest.
                        let (partition, offset) = from.remove(0);
                        self.finish((event.node, group), partition, offset, context);
                    }
                }
                Fact::ForwardFailed {
                    partition,
                    offset,
                    subject,
                    sequence,
                    is_resent: false,
                    ..
                } => {
                    let from = self.forwarded_from.entry((event.node, subject, sequence)).or_default();
                    // The record will not be stored, so it stays unhandled.
                    from.retain(|origin| *origin != (partition, offset));
                }
                // Unfinished records are lost with the process.
                Fact::ConsumerStarted => self.forwarded_from.retain(|(node, ..), _| *node != event.node),
                // A reset or a seek excuses the offsets below it, but only as far as the group may legitimately skip.
                Fact::PositionSet {
                    partition,
                    offset,
                    why: PositionWhy::Reset | PositionWhy::Seek,
                } => self.mark_handled(
                    group,
                    partition,
                    Offset::ZERO,
                    offset.min(may_skip_to(group, partition, context)),
                ),
                _ => {}
            }
        }

        for commit in self.commits.of_step(context) {
            // The remote topic is exempt: there MirrorMaker commits what the group has processed in the other region.
            // The end of a storm compares both.
            let remote_topic = context.world.remote_topic().and_then(Focus::topic_id);
            let is_promised =
                commits_after_processing(&commit.group, context) && remote_topic != Some(commit.partition.topic);
            let waiver = (!is_promised).then_some(Waiver::Settings);
            let waiver = waiver.or_else(|| context.history.member_waiver(&commit.group, context.world));
            if !context.count_unless_waived(waiver) {
                continue;
            }
            let Err(broken) = self.check_commit(&commit, context) else {
                continue;
            };
            if !commit.was_reset {
                return Err(broken);
            }
            // Count the commit as the reset that an administrator has requested, which may skip records.
            self.commits.excuse(&commit);
            self.mark_handled(&commit.group, commit.partition, Offset::ZERO, commit.offset);
        }
        Ok(())
    }
}

/// Returns the highest offset to which a consumer may legitimately set its position without a committed offset.
fn may_skip_to(group: &str, partition: PartitionId, context: &CheckContext) -> Offset {
    let mut members = context.world.consumers_of(group);
    let is_late = |config: &ConsumerConfig| config.auto_offset_reset == Some(OffsetSpec::Latest);
    let starts_late = members.any(|(_, own)| is_late(own.config()))
        || settings_so_far(group, context).any(|own| own.name() == group && is_late(&own.consumer));
    let history = context.history.partition(partition);
    if starts_late || context.history.script().has_moved(group) || context.history.loss(partition).is_some() {
        return Offset::MAX;
    }
    history.map_or(Offset::ZERO, PartitionHistory::deleted_before)
}

/// All settings that the application behind a `group.id` has had.
fn settings_so_far<'c>(group: &str, context: &'c CheckContext) -> impl Iterator<Item = &'c GroupSetup> + use<'c> {
    let member = context.world.consumers_of(group).next();
    context.settings_so_far(NodeId::Consumer(member.map_or(0, |(number, _)| number)))
}

fn commits_after_processing(group: &str, context: &CheckContext) -> bool {
    settings_so_far(group, context).all(|group| {
        !group.consumer.commits_unfinished()
            && !group.application.commits_before_ack
            && group.application.commit != CommitStrategy::BeforeProcessing
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tests::TestCluster;

    #[test]
    fn a_commit_past_an_unprocessed_record_is_noticed() {
        let mut cluster = TestCluster::healthy();
        assert_eq!(cluster.finding(&mut Rule::default()), None);
        cluster.committed(Offset(1_000_000));
        let found = cluster.finding(&mut Rule::default());
        assert!(found.is_some_and(|found| found.contains("has committed 1000000 of")));
    }
}
