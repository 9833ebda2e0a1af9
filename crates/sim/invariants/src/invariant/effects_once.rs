//! A sink that deduplicates applies each record once.

use crate::{CheckContext, GroupInvariant, InvariantError};
use partitura_engine::apps::application::SinkMetrics;
use partitura_engine::base::KeyId;
use partitura_engine::sim::Focus;
use partitura_engine::trace::Fact;
use std::collections::BTreeSet;

/// **With `sink.dedup` each record has its effect once**, however often it is processed: the sink has as many effects
/// as there are processed records, and none is repeated.
#[derive(Debug, Default)]
pub(super) struct Rule {
    processed: BTreeSet<(KeyId, u32)>,
}

impl GroupInvariant for Rule {
    /// Checks that a sink which deduplicates has applied each processed record exactly once, however often the group in
    /// `focus` has processed it.
    fn check(&mut self, context: &CheckContext, focus: Focus) -> Result<(), InvariantError> {
        let mut last_processed = None;
        for event in context.events() {
            if let Fact::RecordProcessed { subject, sequence, .. } = event.fact
                && focus.is_of_group(event)
            {
                self.processed.insert((subject, sequence));
                last_processed = Some(event.id);
            }
        }
        let Some(event) = last_processed else { return Ok(()) };
        context.count_check();
        let SinkMetrics { applied, repeated, .. } = focus.sink();
        let records = self.processed.len() as u64;
        if repeated > 0 || applied != records {
            let message =
                format!("{records} records were processed, but the sink has {applied} effects and {repeated} repeated");
            return Err(InvariantError::at(event, message));
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tests::TestCluster;
    use partitura_engine::base::{NodeId, Offset};

    #[test]
    fn a_missing_effect_is_noticed() {
        let mut cluster = TestCluster::with(|setup| setup.groups[0].downstream.dedup = true);
        assert_eq!(cluster.finding_of_group(&mut Rule::default()), None);
        let subject = cluster.record().subject;
        cluster.process(NodeId::Consumer(1), Offset::ZERO, subject, 1_000_000);
        let broken = cluster.finding_of_group(&mut Rule::default()).expect("it is noticed");
        assert!(broken.contains("and 0 repeated"), "{broken}");
    }
}
