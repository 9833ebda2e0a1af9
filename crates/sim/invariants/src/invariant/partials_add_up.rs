//! The partial counts of a subject add up to its number of processed records.

use crate::{CheckContext, GroupInvariant, InvariantError};
use partitura_engine::sim::Focus;
use partitura_engine::trace::Fact;

/// **The partial counts of all consumers and keys of a subject add up to its processed records**, whichever rule
/// derives the keys, even if the rule changes. Holds as long as no two subjects share a key, because a partial count
/// belongs to a key.
#[derive(Debug, Default)]
pub(super) struct Rule;

impl GroupInvariant for Rule {
    /// Checks that the partial counts of a subject add up to the number of its records that the group has processed.
    fn check(&mut self, context: &CheckContext, focus: Focus) -> Result<(), InvariantError> {
        for event in context.events() {
            let Fact::RecordProcessed { subject, .. } = event.fact else {
                continue;
            };
            let processed = focus.reads().about(subject).processed;
            // The application keeps a partial count for each consumer and key. `total` is their sum.
            let (total, _partial_counts) = focus.reads().total_about(subject);
            context.count_check();
            if total != processed {
                let name = context.world.dictionary().key_text(subject);
                let message = format!("{processed} records about {name} are processed, and the counts make {total}");
                return Err(InvariantError::at(event.id, message));
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use crate::tests::TestCluster;
    use partitura_engine::apps::workload::KeyRule;
    use partitura_engine::base::{NodeId, Offset};

    #[test]
    fn a_record_missing_in_all_counts_is_noticed() {
        let mut cluster = TestCluster::with(|setup| {
            setup.topics[0].workload.key = KeyRule::Salt {
                shards: 4,
                only: Vec::new(),
            };
        });
        let record = cluster.record();
        cluster.process(NodeId::Consumer(1), Offset::ZERO, record.subject, record.sequence);
        assert_eq!(cluster.violation(), Some("partials-add-up"));
    }
}
