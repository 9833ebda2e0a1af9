//! An application with exactly-once commits each result once.

use crate::{Broken, Invariant, Moment};
use partitura_engine::apps::application::Destination;
use partitura_engine::base::{GroupId, KeyId, NodeId, Offset, PartitionId};
use partitura_engine::trace::{Event, Fact};
use std::collections::{BTreeMap, BTreeSet};

/// **With `exactly_once_v2` no result is committed twice** (KIP-447), whichever member of the group wrote it. Holds
/// with `transaction.version` 2, for input that is written in transactions and read with `read_committed`, as long as
/// no committed record is lost. No storm moves the offsets of such a group back.
#[derive(Debug, Default)]
pub(super) struct Rule {
    committed: BTreeSet<(GroupId, KeyId, u32)>,
    /// Whether dead letters were sent back, which repeats them in the input.
    has_redriven: bool,
    /// The positions that were out of range.
    deleted: BTreeMap<PartitionId, Offset>,
    /// Whether `auto.offset.reset` has moved a consumer back. A new leader's log can start earlier than the old one's.
    has_gone_back: bool,
}

impl Invariant for Rule {
    fn check(&mut self, moment: &Moment) -> Result<(), Broken> {
        let is_redrive = |event: &Event| {
            matches!(
                event.fact,
                Fact::RecordSentOn {
                    to: Destination::Main,
                    ..
                }
            )
        };
        self.has_redriven |= moment.events().any(is_redrive);
        for event in moment.events().filter(|event| moment.reads_committed(event.node)) {
            match event.fact {
                Fact::PositionDeleted { partition, offset, .. } => _ = self.deleted.insert(partition, offset),
                Fact::PositionSet {
                    partition,
                    offset,
                    committed: false,
                } => {
                    self.has_gone_back |= self.deleted.remove(&partition).is_some_and(|before| offset < before);
                }
                _ => {}
            }
        }
        // The results of an application with a state are counts, which are not numbered like its input.
        let is_stateful = |consumer| {
            let group = moment
                .world
                .application_of(consumer)
                .map(|group| &moment.world.setup().groups[group]);
            group.is_some_and(|group| group.application.stream.is_stateful())
        };
        let ended = moment.history.transactions().ended.iter();
        for entry in ended
            .filter(|(_, marker)| marker.commit)
            .flat_map(|(part, _)| &part.batches)
        {
            let NodeId::Relay(number) = entry.batch.producer else {
                continue;
            };
            let consumer = NodeId::Consumer(number);
            let is_promised = moment.world.setup().broker.groups.transactions.version >= 2
                && !is_stateful(consumer)
                && !self.has_redriven
                && !self.has_gone_back
                && moment.reads_committed(consumer)
                && !moment.producer(consumer).transactional_id.is_empty();
            let Some(group) = moment.world.group_of(consumer).filter(|_| is_promised) else {
                continue;
            };
            for (offset, record) in entry.records() {
                if !self.committed.insert((group.clone(), record.subject, record.sequence)) {
                    let subject = moment.world.dictionary().key_text(record.subject);
                    return Err(Broken::new(format!(
                        "{group} has committed the result of {subject}#{} again, at offset {offset}",
                        record.sequence
                    )));
                }
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use crate::tests::Patient;
    use partitura_engine::apps::application::Guarantee;
    use partitura_engine::setup::parse_action;
    use partitura_engine::wire::IsolationLevel;

    #[test]
    fn results_that_are_written_again_after_a_seek_are_noticed() {
        let found = Patient::sick(|setup| {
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
