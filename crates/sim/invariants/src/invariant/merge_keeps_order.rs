//! The merge step releases records in order.

use crate::{CheckContext, GroupInvariant, InvariantError};
use partitura_engine::base::{Intervals, KeyId};
use partitura_engine::sim::Focus;
use partitura_engine::trace::Fact;
use std::collections::BTreeMap;

/// **The merge step never releases a record before an earlier one of the same subject, unless it has given up waiting
/// for that one**: up to the released sequence number, exactly the abandoned records are missing. And **it loses
/// nothing**: each processed record was released, is still buffered, or was a duplicate. Holds with `order.repair`.
#[derive(Debug, Default)]
pub(super) struct Rule {
    /// The sequence numbers of each subject that have reached the merge step.
    arrived: BTreeMap<KeyId, Intervals>,
    processed: u64,
}

impl GroupInvariant for Rule {
    /// Checks the merge step of `order.repair`, which holds processed records back to release those of each subject in
    /// sequence. It must lose none, and release none before an earlier one that it still waits for.
    fn check(&mut self, context: &CheckContext, focus: Focus) -> Result<(), InvariantError> {
        let reads = focus.reads();
        let before = self.processed;
        for event in context.events() {
            if let Fact::RecordProcessed { subject, sequence, .. } = event.fact
                && focus.is_of_group(event)
            {
                self.processed += 1;
                self.arrived.entry(subject).or_default().add(sequence..sequence + 1);
            }
        }
        if before == self.processed {
            return Ok(());
        }
        context.count_check();

        // Nothing is lost.
        if let Some(metrics) = reads.merge_metrics(context.world.now()) {
            let accounted = metrics.released + metrics.held + metrics.duplicates;
            if accounted != self.processed {
                let message = format!(
                    "{} records came to the merge step, and it knows of {accounted}",
                    self.processed
                );
                return Err(InvariantError::new(message));
            }
        }

        // Nothing is released early: each sequence number up to the released one has either reached the merge step, or
        // been given up.
        for event in context.events() {
            let Fact::RecordProcessed { subject, .. } = event.fact else {
                continue;
            };
            if !focus.is_of_group(event) {
                continue;
            }
            let Some((released_to, given_up)) = reads.merged_about(subject) else {
                continue;
            };
            // Sequence numbers start at 1.
            let sequences = 1..released_to.saturating_add(1);
            let arrived_ranges = self
                .arrived
                .get(&subject)
                .into_iter()
                .flat_map(|arrived| arrived.common(&sequences));
            let came: u64 = arrived_ranges.map(|range| u64::from(range.end - range.start)).sum();
            if came + given_up != u64::from(released_to) {
                let name = context.world.dictionary().key_text(subject);
                let message = format!(
                    "the merge step has let go all about {name} up to number {released_to}: {came} of them came, and \
                     {given_up} were given up"
                );
                return Err(InvariantError::at(event.id, message));
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tests::TestCluster;
    use partitura_engine::base::{NodeId, Offset};

    /// Processes a later record of the first subject: the next one for `ahead` 1.
    fn comes(cluster: &mut TestCluster, ahead: u32) {
        let subject = cluster.record().subject;
        let (done, _) = cluster.world.first().reads().merged_about(subject).unwrap();
        cluster.process(NodeId::Consumer(1), Offset::ZERO, subject, done + ahead);
    }

    #[test]
    fn a_record_that_overtakes_another_is_noticed() {
        let mut cluster = TestCluster::with(|setup| setup.groups[0].order_repair = true);
        assert_eq!(cluster.finding_of_group(&mut Rule::default()), None);
        comes(&mut cluster, 2);
        assert_eq!(cluster.finding_of_group(&mut Rule::default()), None, "it is held");
        cluster.world.corrupt_merge();
        let broken = cluster.finding_of_group(&mut Rule::default()).expect("it is noticed");
        assert!(broken.contains("and 0 were given up"), "{broken}");
    }

    #[test]
    fn a_record_lost_in_the_merge_step_is_noticed() {
        let mut cluster = TestCluster::with(|setup| setup.groups[0].order_repair = true);
        let mut invariant = Rule {
            processed: 1,
            ..Rule::default()
        };
        comes(&mut cluster, 1);
        let broken = cluster.finding_of_group(&mut invariant).expect("it is noticed");
        assert!(broken.contains("and it knows of"), "{broken}");
    }
}
