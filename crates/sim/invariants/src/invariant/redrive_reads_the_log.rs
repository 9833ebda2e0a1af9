//! A redrive cannot bring back what the DLQ has deleted.

use crate::{CheckContext, GroupInvariant, InvariantError};
use partitura_engine::apps::application::{ConsumerRole, Destination};
use partitura_engine::base::{Offset, PartitionId};
use partitura_engine::command::CommandFact;
use partitura_engine::sim::Focus;
use partitura_engine::trace::Fact;
use std::collections::BTreeMap;

/// **A redriven record was in the DLQ's log when the redrive began.** Holds under all settings.
#[derive(Debug, Default)]
pub(super) struct Rule {
    /// The lowest log start offset among the replicas of each partition, when the redrive in progress began.
    log_starts: BTreeMap<PartitionId, Offset>,
    was_redriving: bool,
}

impl Rule {
    fn note_log_starts(&mut self, focus: Focus) {
        let image = focus.authoritative_image();
        let Some((topic, _)) = image.topic(&focus.topic_for(ConsumerRole::DeadLetter)) else {
            return;
        };
        for (id, _) in image.partitions_of(topic) {
            let replicas = focus.world().brokers().filter_map(|broker| broker.replica(id));
            self.log_starts.insert(
                id,
                replicas
                    .map(|replica| replica.log.start())
                    .min()
                    .unwrap_or(Offset::ZERO),
            );
        }
    }
}

impl GroupInvariant for Rule {
    /// Checks that a redrive, which sends dead letters back for another attempt, sends none that the DLQ had already
    /// deleted when the redrive began.
    fn check(&mut self, context: &CheckContext, focus: Focus) -> Result<(), InvariantError> {
        for event in context.events() {
            match event.fact {
                Fact::Commanded(CommandFact::Redrive(_)) if !self.was_redriving => {
                    self.note_log_starts(focus);
                    self.was_redriving = true;
                }
                Fact::RecordSentOn {
                    partition,
                    offset,
                    to: Destination::Main,
                    ..
                } if focus.is_of_group(event) => {
                    context.count_check();
                    let start = self.log_starts.get(&partition).copied().unwrap_or(Offset::ZERO);
                    if offset < start {
                        let name = context.name_of(partition);
                        let message = format!("offset {offset} of {name} is redriven, but the log began at {start}");
                        return Err(InvariantError::at(event.id, message));
                    }
                }
                _ => {}
            }
        }
        // Once the redrive is over, the next command begins a new one.
        if self.was_redriving {
            self.was_redriving = focus.redrive_client().is_some_and(|(_, client)| client.is_redriving());
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tests::TestCluster;
    use partitura_engine::log::FailureWhy;

    #[test]
    fn a_redrive_of_a_deleted_record_is_noticed() {
        let mut cluster = TestCluster::healthy();
        let partition = cluster.partition();
        let (node, _) = cluster.reader();
        let subject = cluster.record().subject;
        cluster.claim(
            node,
            Fact::RecordSentOn {
                partition,
                offset: Offset(4),
                subject,
                sequence: 1,
                to: Destination::Main,
                due_us: 0,
                why: FailureWhy::Poison,
            },
        );

        let mut rule = Rule::default();
        rule.log_starts.insert(partition, Offset(5));
        assert!(
            cluster
                .finding_of_group(&mut rule)
                .is_some_and(|found| found.contains("the log began at 5"))
        );
    }
}
