//! An application with exactly-once commits each result once.

use super::exactly_once::{RecordId, may_be_input, results_in, waiver};
use crate::{CheckContext, GroupInvariant, InvariantError, Waiver};
use partitura_engine::apps::application::{ConsumerRole, Destination};
use partitura_engine::base::{Offset, PartitionId, TopicIndex};
use partitura_engine::log::LogEntry;
use partitura_engine::sim::Focus;
use partitura_engine::trace::{Fact, PositionWhy};
use std::collections::{BTreeMap, BTreeSet};

/// **With `exactly_once_v2` no result is committed twice** (KIP-447), whichever member of the group or of its retry
/// groups wrote it: in each output, a record has at most as many committed results as it has occurrences in the input.
/// Holds unless [`waiver`] returns a waiver. No storm moves the offsets of such a group back.
#[derive(Debug, Default)]
pub(super) struct Rule {
    /// The partition and offset of every occurrence of each record in the input.
    inputs: BTreeMap<RecordId, Vec<(PartitionId, Offset)>>,
    /// The offset up to which the input was read.
    read: BTreeMap<PartitionId, Offset>,
    /// The number of committed results, for each output topic (by its index) and input record.
    results: BTreeMap<(TopicIndex, RecordId), usize>,
    /// For each partition, the last consumer position that was out of range because retention had deleted it.
    deleted: BTreeMap<PartitionId, Offset>,
    /// The partitions in which `auto.offset.reset` has moved a consumer back from a deleted position. A new leader's
    /// log can start earlier than the old one's.
    gone_back: BTreeSet<PartitionId>,
    /// The dead letters that were redriven to the retry topic.
    redriven: BTreeSet<(PartitionId, Offset)>,
    /// The number of duplicate redrives of each record. A redrive has no transaction, so it is repeated if its offset
    /// commit fails.
    redriven_again: BTreeMap<RecordId, usize>,
}

impl Rule {
    /// Records the events after which a record may have another result: a reset that goes back, and a repeated redrive.
    fn note_events(&mut self, context: &CheckContext, focus: Focus) {
        for event in context.events() {
            match event.fact {
                // Retention has deleted a consumer's position. The reset that follows can go back, because a new
                // leader's log can start earlier than the old one's.
                Fact::PositionDeleted { partition, offset, .. }
                    if focus.is_of_group(event) && context.may_have_removed(partition, offset) =>
                {
                    self.deleted.insert(partition, offset);
                }
                Fact::PositionSet {
                    partition,
                    offset,
                    why: PositionWhy::Reset | PositionWhy::Seek,
                } if focus.is_of_group(event) && self.deleted.get(&partition).is_some_and(|was| offset < *was) => {
                    self.gone_back.insert(partition);
                }
                // A dead letter was redriven to the retry topic. That has no transaction, so it can be repeated.
                Fact::RecordSentOn {
                    partition,
                    offset,
                    subject,
                    sequence,
                    to: Destination::Main,
                    ..
                } if focus.group().application.redrives_to() != ConsumerRole::Main && focus.concerns(event) => {
                    let is_first = self.redriven.insert((partition, offset));
                    if !is_first {
                        *self.redriven_again.entry((subject, sequence)).or_default() += 1;
                    }
                }
                _ => {}
            }
        }
    }

    fn read_input(&mut self, context: &CheckContext, focus: Focus) {
        for (id, history) in context.history.topic(&focus.topic().name) {
            let from = self.read.insert(id, history.committed_end()).unwrap_or(Offset::ZERO);
            let batches = history.committed_between(from, Offset::MAX);
            for (offset, record) in batches.flat_map(LogEntry::records) {
                let occurrences = self.inputs.entry((record.subject, record.sequence)).or_default();
                occurrences.push((id, offset));
            }
        }
    }

    /// Counts a committed result, and checks that its record has no more results than readable occurrences.
    fn count_result(
        &mut self,
        (output, record): (TopicIndex, RecordId),
        context: &CheckContext,
        focus: Focus,
    ) -> Result<(), InvariantError> {
        let occurrences = self.inputs.get(&record).map_or(&[][..], Vec::as_slice);
        // An occurrence in the input counts if it is committed, unless it is aborted and the group skips it.
        let is_read = |(id, offset): &&(PartitionId, Offset)| {
            let history = context.history.partition(*id);
            history.is_some_and(|own| {
                own.committed_at(*offset)
                    .is_some_and(|entry| may_be_input(entry, own, focus))
            })
        };
        // Each repeated redrive delivers the record once more.
        let inputs = occurrences.iter().filter(is_read).count() + self.redriven_again.get(&record).unwrap_or(&0);

        // The check is waived if a log that it depends on has lost records, or if a reset has moved the consumer back.
        let waiver_of_occurrence = |(id, _): &(PartitionId, Offset)| {
            waiver(*id, context.history, focus).or(self.gone_back.contains(id).then_some(Waiver::Removed))
        };
        let waiver = match occurrences {
            // The record is not in the input at all, which only a loss in that topic explains.
            [] => context.history.topic_loss(&focus.topic().name),
            _ => occurrences.iter().find_map(waiver_of_occurrence),
        };

        let results = self.results.entry((output, record)).or_default();
        *results += 1;
        if context.count_unless_waived(waiver) && *results > inputs {
            let (subject, sequence) = record;
            return Err(InvariantError::new(format!(
                "{} has committed {results} results of {}#{}, which it can read {inputs} times",
                focus.group().name(),
                context.world.dictionary().key_text(subject),
                sequence
            )));
        }
        Ok(())
    }
}

impl GroupInvariant for Rule {
    fn check(&mut self, context: &CheckContext, focus: Focus) -> Result<(), InvariantError> {
        self.note_events(context, focus);
        let ended = context.history.transactions().ended.iter();
        for (part, _) in ended.filter(|(_, marker)| marker.commit) {
            self.read_input(context, focus);
            for result in results_in(part, context, focus) {
                self.count_result(result, context, focus)?;
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use crate::tests::TestCluster;
    use partitura_engine::apps::application::Guarantee;
    use partitura_engine::setup::parse_action;
    use partitura_engine::wire::IsolationLevel;

    #[test]
    fn results_that_are_written_again_after_a_seek_are_noticed() {
        let found = TestCluster::violation_with(|setup| {
            setup.topics[0].producer.transactional_id = "patient".into();
            setup.topics.add("results").workload.rate.per_second = 0;
            setup.groups[0].consumers = 1;
            let group = &mut setup.groups[0];
            group.consumer.isolation = IsolationLevel::ReadCommitted;
            group.application.output_topic = "results".to_owned();
            group.application.guarantee = Guarantee::ExactlyOnce;
            setup
                .commands
                .push((5_000_000, parse_action("seek:c1:earliest").unwrap()));
        });
        assert_eq!(found, Some("results-once"));
    }
}
