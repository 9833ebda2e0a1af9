//! Tracks the network delay between brokers and the latency of recent writes, for the picture *Regions*.

use super::traffic::RecordId;
use partitura_engine::base::{BrokerId, Micros, NodeId, NodeSet, ShortMap, TopicId};
use partitura_engine::command::CommandFact;
use partitura_engine::sim::Focus;
use partitura_engine::trace::{Event, Fact};
use partitura_engine::wire::Acks;
use std::collections::VecDeque;

/// The first record of an acknowledged batch.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct AcknowledgedWrite {
    /// The record's subject and sequence number.
    pub id: RecordId,
    /// The time from `send()` to the acknowledgement.
    pub waited_us: Micros,
}

/// The added delays between brokers, the recent write latencies, and the times of replication. Empty in a run without
/// racks.
#[derive(Debug, Clone, Default)]
pub struct RoundTrips {
    /// The two sets of nodes of each `impair` action, and the delay between them, oldest first.
    delays: Vec<([NodeSet; 2], Micros)>,
    /// The most recent acknowledged writes of each partition, oldest first.
    writes: ShortMap<u16, VecDeque<AcknowledgedWrite>>,
    replicated_us: ShortMap<(u16, BrokerId), Micros>,
}

impl RoundTrips {
    /// The maximum number of writes kept for each partition.
    pub const KEPT: usize = 4;

    /// The delay that `impair` has added between two brokers, one way.
    pub fn added_delay_us(&self, one: BrokerId, other: BrokerId) -> Micros {
        let joins =
            |[from, to]: &[NodeSet; 2], a: BrokerId, b: BrokerId| from.contains(a.into()) && to.contains(b.into());
        let mut latest_first = self.delays.iter().rev();
        let found = latest_first.find(|(ends, _)| joins(ends, one, other) || joins(ends, other, one));
        found.map_or(0, |(_, delay_us)| *delay_us)
    }

    /// The last acknowledged writes to a partition, the oldest first.
    pub fn writes(&self, partition: u16) -> impl Iterator<Item = &AcknowledgedWrite> {
        self.writes.get(&partition).into_iter().flatten()
    }

    /// Returns when `follower` last appended records to the partition, or `None` if it never has.
    pub fn replicated_us(&self, partition: u16, follower: BrokerId) -> Option<Micros> {
        self.replicated_us.get(&(partition, follower)).copied()
    }

    /// Records the network delays that the user adds and, for the shown `topic`, when followers append and how long
    /// writes wait for their acknowledgement.
    #[inline]
    pub(super) fn absorb(&mut self, event: &Event, focus: Focus, topic: Option<TopicId>) {
        // This is only for the picture *Regions*, whose regions are racks.
        if focus.setup().racks.is_empty() {
            return;
        }
        match event.fact {
            Fact::Commanded(CommandFact::Impair { from, to, delay_us, .. }) => {
                self.delays.retain(|(ends, _)| *ends != [from, to]);
                self.delays.push(([from, to], delay_us));
            }
            Fact::Commanded(CommandFact::Heal) => self.delays.clear(),
            Fact::Appended {
                partition,
                as_leader: false,
                ..
            } if Some(partition.topic) == topic => {
                if let NodeId::Broker(number) = event.node {
                    self.replicated_us.insert((partition.index, BrokerId(number)), event.at);
                }
            }
            Fact::BatchAcknowledged {
                partition, base_offset, ..
            } if Some(partition.topic) == topic => {
                // With `acks=0` the producer waits for nothing, and does not learn the offset.
                if base_offset == 0 && focus.topic().producer.acks == Acks::None {
                    return;
                }
                let Some(record) = focus.record_at(partition.index, base_offset) else {
                    return;
                };
                let writes = self.writes.or_default(partition.index);
                if writes.len() == Self::KEPT {
                    writes.pop_front();
                }
                writes.push_back(AcknowledgedWrite {
                    id: (record.subject, record.sequence),
                    waited_us: event.at.saturating_sub(record.sent_us),
                });
            }
            _ => {}
        }
    }
}
