//! The high watermark does not advance while the ISR is smaller than `min.insync.replicas`.

use crate::{CheckContext, Invariant, InvariantError};
use partitura_engine::base::NodeId;
use partitura_engine::setup::Setup;
use partitura_engine::trace::{Event, Fact};

/// **The high watermark does not move while the ISR is smaller than the effective `min.insync.replicas`**, for every
/// `acks`. Holds under all settings since KIP-966 (`Partition.maybeIncrementLeaderHW`). The minimum is the topic's, as
/// the leader knows it, but at most the number of replicas.
#[derive(Debug)]
pub(super) struct Rule {
    min_isr: u8,
}

impl Rule {
    /// Uses the cluster's `min.insync.replicas` as default.
    pub(super) fn new(setup: &Setup) -> Self {
        Self {
            min_isr: setup.broker.min_insync_replicas.max(1),
        }
    }
}

impl Invariant for Rule {
    /// Checks that a leader advances its high watermark only while its ISR has at least `min.insync.replicas` members,
    /// or all replicas if there are fewer (KIP-966).
    fn check(&mut self, context: &CheckContext) -> Result<(), InvariantError> {
        // A resumed process handles many inputs in one step, so its state when the high watermark advanced is unknown.
        if context.events().any(|event| event.fact == Fact::ProcessResumed) {
            return Ok(());
        }
        for change in context.changes() {
            let Some(before) = change.before else { continue };
            let has_advanced = before.leads
                && change.now.leads
                && before.epoch == change.now.epoch
                && change.now.high_watermark > before.high_watermark;
            // Logs get a changed `min.insync.replicas` only after the rest of the metadata is applied
            // (`Broker::refresh_min_isr`). So in such a step, the old value may still have counted.
            let is_metadata_update = |event: &Event| {
                event.node == NodeId::from(change.broker) && matches!(event.fact, Fact::MetadataApplied { .. })
            };
            if context.events().any(is_metadata_update) {
                continue;
            }
            // If the ISR has changed in the same step, it may have been large enough when the high watermark advanced.
            if !has_advanced || before.isr != change.now.isr {
                continue;
            }

            let Some(broker) = context.world.broker_of(change.broker) else {
                continue;
            };
            let image = broker.image();
            let Some(state) = image.partitions.get(&change.partition) else {
                continue;
            };
            let topic = image.topics.get(&change.partition.topic);
            // The topic's value overrides the cluster's dynamic default, which overrides the brokers' static one.
            let configured = topic
                .and_then(|topic| topic.min_insync_replicas)
                .or(image.configs.min_insync_replicas())
                .unwrap_or(self.min_isr);
            let effective = usize::from(configured).min(state.replicas.len());
            context.count_check();
            if (change.now.isr.len() as usize) < effective {
                return Err(InvariantError::new(format!(
                    "the high watermark of {} moved to {} at {} with in-sync replicas {}, and {effective} are needed",
                    context.name_of(change.partition),
                    change.now.high_watermark,
                    change.broker,
                    change.now.isr,
                )));
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use crate::tests::TestCluster;

    #[test]
    fn a_high_watermark_that_advances_below_min_isr_is_noticed() {
        let mut cluster = TestCluster::healthy();
        let leader = cluster.leader();
        cluster.replica(leader).corrupt_isr(&[leader]);
        assert_eq!(cluster.violation(), Some("isr-within-maximal"), "and still it stands");
        cluster.replica(leader).high_watermark += 1;
        assert_eq!(cluster.violation(), Some("high-watermark-needs-min-isr"));
    }
}
