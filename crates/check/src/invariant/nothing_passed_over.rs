//! Groups skip no record.

use super::commits::{Commit, Commits};
use crate::{Broken, Invariant, Moment};
use partitura_engine::apps::application::CommitStrategy;
use partitura_engine::base::{GroupId, Intervals, KeyId, NodeId, Offset, PartitionId};
use partitura_engine::sim::Focus;
use partitura_engine::trace::Fact;
use std::collections::BTreeMap;

/// **A group commits an offset only when it has handled every record below**: processed it, skipped it by its policy,
/// or stored it in another topic, where the same holds for the next group. Records before a group's start, and those
/// skipped by `seek()` or an offset reset, do not count.
///
/// Holds for every group whose application commits after processing. With `enable.auto.commit`, a closing consumer
/// also commits unprocessed records.
#[derive(Debug, Default)]
pub(super) struct Rule {
    commits: Commits,
    done: BTreeMap<(GroupId, PartitionId), Intervals>,
    /// The original positions of records that a consumer has sent on.
    from: BTreeMap<(NodeId, KeyId, u32), Vec<(PartitionId, Offset)>>,
}

impl Rule {
    fn mark(&mut self, group: &GroupId, partition: PartitionId, from: Offset, to: Offset) {
        let narrow = |offset| u32::try_from(offset).unwrap_or(u32::MAX);
        let done = self.done.entry((group.clone(), partition)).or_default();
        done.add(narrow(from)..narrow(to));
    }

    /// The first record below `offset` that the group has not handled.
    fn gap(&self, group: &GroupId, partition: PartitionId, offset: Offset) -> Option<Offset> {
        let done = self.done.get(&(group.clone(), partition));
        let first = done.and_then(|done| done.iter().next());
        let reached = first
            .filter(|stretch| stretch.start == 0)
            .map_or(0, |stretch| stretch.end);
        (u64::from(reached) < offset).then_some(reached.into())
    }

    fn look(&self, commit: &Commit, moment: &Moment) -> Result<(), Broken> {
        let (partition, offset) = (commit.partition, commit.offset);
        let Some(gap) = self.gap(&commit.group, partition, offset) else {
            return Ok(());
        };
        let name = moment.name_of(partition);
        let message = format!(
            "{} has committed {offset} of {name}, and is not done with offset {gap}",
            commit.group
        );
        Err(Broken::at(commit.event, message))
    }
}

impl Invariant for Rule {
    fn check(&mut self, moment: &Moment) -> Result<(), Broken> {
        for event in moment.events() {
            let Some(group) = moment.world.group_of(event.node) else {
                continue;
            };
            match event.fact {
                Fact::RecordProcessed { partition, offset, .. } | Fact::RecordSkipped { partition, offset, .. } => {
                    self.mark(group, partition, offset, offset + 1);
                }
                Fact::OffsetsSkipped { partition, from, to } => self.mark(group, partition, from, to),
                Fact::RecordSentOn {
                    partition,
                    offset,
                    subject,
                    sequence,
                    ..
                } => {
                    let from = self.from.entry((event.node, subject, sequence)).or_default();
                    from.push((partition, offset));
                }
                Fact::RecordStoredOn { subject, sequence, .. } => {
                    let from = self.from.get_mut(&(event.node, subject, sequence));
                    if let Some((partition, offset)) = from.filter(|from| !from.is_empty()).map(|from| from.remove(0)) {
                        self.mark(group, partition, offset, offset + 1);
                    }
                }
                // Unfinished records are lost with the process.
                Fact::ConsumerStarted => self.from.retain(|(node, ..), _| *node != event.node),
                // Records before a group's start, or skipped by a seek, need not be read.
                Fact::PositionSet {
                    partition,
                    offset,
                    committed: false,
                } => self.mark(group, partition, 0, offset),
                _ => {}
            }
        }
        for commit in self.commits.of_step(moment) {
            // MirrorMaker commits what the group has processed in the other region. The end of a storm compares both.
            let copy = moment.world.mirror_copy().and_then(Focus::topic_id);
            if !commits_after_processing(&commit.group, moment) || copy == Some(commit.partition.topic) {
                continue;
            }
            let Err(broken) = self.look(&commit, moment) else {
                continue;
            };
            if !commit.was_reset {
                return Err(broken);
            }
            self.commits.excuse(&commit);
            self.mark(&commit.group, commit.partition, 0, commit.offset);
        }
        Ok(())
    }
}

fn commits_after_processing(group: &str, moment: &Moment) -> bool {
    let world = moment.world;
    let member = world.consumers_of(group).next();
    let group = member.and_then(|(number, _)| world.application_of(NodeId::Consumer(number)));
    let group = &world.setup().groups[group.unwrap_or(0)];
    !group.consumer.auto_commit && group.application.commit != CommitStrategy::BeforeProcessing
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tests::Patient;

    #[test]
    fn a_commit_past_an_unprocessed_record_is_noticed() {
        let mut patient = Patient::healthy();
        assert_eq!(patient.finding(&mut Rule::default()), None);
        patient.committed(1_000_000);
        let found = patient.finding(&mut Rule::default());
        assert!(found.is_some_and(|found| found.contains("has committed 1000000 of")));
    }
}
