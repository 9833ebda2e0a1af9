//! The high watermark of a partition, from the events of its replicas.

use partitura_engine::base::{BrokerId, NodeId, Offset};
use partitura_engine::sim::World;
use partitura_engine::trace::{Event, Fact};
use smart_default::SmartDefault;

/// The leader's high watermark of one partition. It goes back when committed records are lost.
#[derive(Debug, Clone, SmartDefault)]
pub(crate) struct HighWatermark {
    #[default(Offset::ZERO)]
    pub(crate) offset: Offset,
    /// The last broker that became the leader; `None` if that was before the first event seen.
    leader: Option<NodeId>,
}

impl HighWatermark {
    /// Applies an event of the partition.
    pub(crate) fn absorb(&mut self, event: &Event, world: &World) {
        match (event.fact, event.node) {
            // Followers report their high watermark, too, and theirs lags behind the leader's.
            (Fact::HighWatermarkMoved { to, .. }, node) => match self.leader {
                Some(leader) if leader == node => self.offset = to,
                Some(_) => {}
                // The leader is not known yet, so the highest report counts.
                None => self.offset = to.max(self.offset),
            },
            (Fact::BecameLeader { partition, .. }, NodeId::Broker(number)) => {
                self.leader = Some(event.node);
                // After an unclean election or a lost disk the log is shorter. No event says so until the next write.
                let broker = world.broker_of(BrokerId(number));
                if let Some(replica) = broker.and_then(|broker| broker.replica(partition)) {
                    self.offset = self.offset.min(replica.log().end());
                }
            }
            _ => {}
        }
    }
}
