//! A change of `min.insync.replicas` clears the eligible leader replicas (ELR).

use crate::{CheckContext, Invariant, InvariantError};
use partitura_engine::base::{NodeId, QuorumEpoch, TopicId};
use partitura_engine::server::controller::Controller;
use partitura_engine::trace::Fact;
use std::collections::BTreeMap;

/// **When a topic gets another `min.insync.replicas`, its partitions have no eligible leader replicas** (KIP-966). They
/// left the ISR under the old minimum, so they may lack what is committed under the new one. Holds under all settings.
#[derive(Debug, Default)]
pub(super) struct Rule {
    /// The `min.insync.replicas` of each topic, as seen by the active controller of each epoch.
    minimums: BTreeMap<(QuorumEpoch, TopicId), Option<u8>>,
}

impl Invariant for Rule {
    /// Checks that a change of a topic's `min.insync.replicas` clears its eligible leader replicas (ELR, KIP-966). They
    /// may lack what is committed under the new minimum.
    fn check(&mut self, context: &CheckContext) -> Result<(), InvariantError> {
        let has_acted =
            |own: &&Controller| own.is_active() && context.touched.contains(NodeId::Controller(own.number()));
        for controller in context.world.controllers().filter(has_acted) {
            let image = controller.image();
            for (id, topic) in image.topics.iter() {
                let minimum = topic.min_insync_replicas;
                // Only a change within one controller epoch is checked.
                let before = self.minimums.insert((controller.epoch(), *id), minimum);
                // A controller that was paused handles many inputs in one step, and may fence a broker after the change.
                let is_resumed = || context.events().any(|event| event.fact == Fact::ProcessResumed);
                if before.is_none_or(|before| before == minimum) || is_resumed() {
                    continue;
                }
                context.count_check();
                if let Some((partition, state)) = image.partitions_of(*id).find(|(_, state)| !state.elr.is_empty()) {
                    let name = context.name_of(partition);
                    let broker = state.elr[0];
                    return Err(InvariantError::new(format!(
                        "{broker} stays eligible for {name} under a new minimum"
                    )));
                }
            }
        }
        Ok(())
    }
}
