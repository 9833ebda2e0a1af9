//! Tracks the periods in which partitions could not be written to. This accounting does not affect the run.

use crate::base::{BrokerId, MetadataOffset, Micros, NodeId, PartitionId, PartitionMap, TopicId};
use crate::sim::{Focus, World};
use crate::wire::{Acks, PartitionState, effective_min_isr};

/// A period in which no write to a partition could succeed, whether or not a producer tried.
///
/// Either the partition had no leader that was running, had applied its election and was reachable by a producer, or,
/// with `acks=all`, it had fewer running in-sync replicas than `min.insync.replicas`. A dead leader counts as dead even
/// before it is fenced.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct Outage {
    /// Duration, up to now if the outage has not ended.
    pub lasted_us: Micros,
    /// When the outage began.
    pub from_us: Micros,
    /// When the outage ended; `None` while it lasts.
    pub until_us: Option<Micros>,
}

/// The current outage and the longest outage of each partition.
#[derive(Debug, Clone, Default)]
pub(crate) struct Availability {
    rows: PartitionMap<PartitionOutages>,
    /// The active controller and the metadata offset at the last update.
    seen: Option<(Option<u8>, MetadataOffset)>,
    /// [`Counters::leader_changes`](crate::trace::Counters::leader_changes) at the last update.
    leader_changes: u64,
    /// The number of producers that a redeployment was closing at the last update.
    closing_producers: usize,
}

#[derive(Debug, Clone, Copy, Default)]
struct PartitionOutages {
    since: Option<Micros>,
    longest: Option<Outage>,
    /// Whether the first leader has taken over. Before that, the partition is being created, which is no outage.
    is_created: bool,
}

/// Whether a partition accepts writes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct Writable {
    /// Whether the partition has a reachable leader and enough in-sync replicas.
    is_possible: bool,
    /// Whether the leader has applied its own election.
    is_taken_over: bool,
}

impl PartitionOutages {
    fn note(&mut self, now: Micros, writable: Writable) {
        self.is_created |= writable.is_taken_over;
        if writable.is_possible && (writable.is_taken_over || !self.is_created) {
            self.longest = self.longest(now).map(|longest| Outage {
                until_us: longest.until_us.or(Some(now)),
                ..longest
            });
            self.since = None;
        } else {
            self.since.get_or_insert(now);
        }
    }

    /// Returns the longest outage so far, or the earlier one in a tie.
    fn longest(&self, now: Micros) -> Option<Outage> {
        let current = self.since.map(|from_us| Outage {
            lasted_us: now.saturating_sub(from_us),
            from_us,
            until_us: None,
        });
        let is_longer = |current: &Outage| self.longest.is_none_or(|longest| current.lasted_us > longest.lasted_us);
        current.filter(is_longer).or(self.longest)
    }
}

impl Focus<'_> {
    /// The longest outage of the partition so far; `None` if it was always writable.
    #[must_use]
    pub fn longest_outage(&self, partition: u16) -> Option<Outage> {
        let row = self.availability.rows.get(self.topic_id()?.partition_at(partition))?;
        row.longest(self.now).filter(|outage| outage.lasted_us > 0)
    }

    /// Duration of the longest outage of the partition so far, in microseconds.
    #[must_use]
    pub fn longest_unavailable_us(&self, partition: u16) -> Micros {
        self.longest_outage(partition).map_or(0, |outage| outage.lasted_us)
    }

    pub(crate) fn unavailable_since(&self, partition: u16) -> Option<Micros> {
        self.availability
            .rows
            .get(self.topic_id()?.partition_at(partition))?
            .since
    }

    /// Works out whether a partition can be written to now, and whether its leader has applied its own election.
    fn writable(&self, id: PartitionId, state: &PartitionState) -> Writable {
        let Some(leader) = state.leader else {
            return Writable {
                is_possible: false,
                is_taken_over: false,
            };
        };
        let replica = self.broker(leader).and_then(|broker| broker.replica(id));
        // Only a replica that knows that it leads has an ISR.
        let isr = replica.and_then(|replica| replica.isr());
        let node = NodeId::from(leader);
        // The leader accepts a record if enough replicas are in sync. A follower that is down or cut off cannot
        // replicate, so it does not count.
        let is_replicating = |broker: &&BrokerId| {
            let follower = NodeId::from(**broker);
            let is_cut = self.network.is_cut(node, follower) || self.network.is_cut(follower, node);
            **broker == leader || (self.processes.is_running(follower) && !is_cut)
        };
        let has_enough_replicas = self.acks() != Acks::All || {
            // Until the leader knows that it leads, the controller's ISR counts.
            let in_sync = isr.unwrap_or(&*state.isr).iter().filter(is_replicating).count();
            in_sync >= self.effective_min_isr(id.topic, state)
        };
        Writable {
            is_possible: has_enough_replicas && self.processes.is_running(node) && self.is_reached_by_a_producer(node),
            is_taken_over: isr.is_some(),
        }
    }

    /// Whether some producer of the topic can talk to the leader. Also true for a topic without producers.
    fn is_reached_by_a_producer(&self, leader: NodeId) -> bool {
        let reaches = |producer| !self.network.is_cut(producer, leader) && !self.network.is_cut(leader, producer);
        let real = self.writes().real_producers.iter().copied().map(NodeId::External);
        let simulated = self.setup.producers_of(self.topic).map(NodeId::Producer);
        let mut producers = simulated.chain(real).peekable();
        producers.peek().is_none() || producers.any(reaches)
    }

    /// The effective `min.insync.replicas` of the topic: at most the number of replicas (KIP-966,
    /// `Partition.effectiveMinIsr`).
    pub(crate) fn effective_min_isr(&self, topic: TopicId, state: &PartitionState) -> usize {
        let own = self.image().topics.get(&topic);
        let wanted = own.and_then(|topic| topic.min_insync_replicas);
        let wanted = wanted.or_else(|| self.image().configs.min_insync_replicas());
        effective_min_isr(
            wanted.unwrap_or(self.setup.broker.min_insync_replicas).into(),
            state.replicas.len(),
        )
    }
}

impl World {
    /// Updates the outages after a controller's input, if the metadata changed.
    pub(crate) fn account_for_metadata(&mut self) {
        let seen = Some((self.active_controller(), self.image().offset));
        if seen != self.availability.seen {
            self.availability.seen = seen;
            self.account_for_availability();
        }
    }

    /// Updates the outages after a broker's input, if a broker learned of another leader or ISR.
    #[inline]
    pub(crate) fn account_for_leaders(&mut self) {
        let changes = self.trace.counters().leader_changes;
        if changes != self.availability.leader_changes {
            self.availability.leader_changes = changes;
            self.account_for_availability();
        }
    }

    /// Updates the outages after a producer's input, if a new producer has taken over. It may have other `acks`.
    #[inline]
    pub(crate) fn account_for_producers(&mut self) {
        let closing = self.availability.closing_producers;
        if closing > 0 && closing != self.closing_producers() {
            self.account_for_availability();
        }
    }

    #[cold]
    fn closing_producers(&self) -> usize {
        let producers = self.nodes.producers.iter();
        producers.filter(|(producer, _)| producer.is_closing()).count()
    }

    /// Updates the outages of all partitions.
    #[cold]
    pub(crate) fn account_for_availability(&mut self) {
        let mut rows = std::mem::take(&mut self.availability.rows);
        for topic in self.topics() {
            for (id, state) in topic.topic_partitions() {
                rows.or_default(id).note(self.now, topic.writable(id, state));
            }
        }
        self.availability.rows = rows;
        self.availability.closing_producers = self.closing_producers();
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn writable(is_possible: bool, is_taken_over: bool) -> Writable {
        Writable {
            is_possible,
            is_taken_over,
        }
    }

    #[test]
    fn the_longest_outage_is_remembered_with_its_times() {
        let mut row = PartitionOutages::default();
        for (now, is_available) in [
            (10, true),
            (20, false),
            (25, false),
            (50, true),
            (60, false),
            (61, true),
        ] {
            row.note(now, writable(is_available, true));
        }
        let longest = Outage {
            lasted_us: 30,
            from_us: 20,
            until_us: Some(50),
        };
        assert_eq!((row.since, row.longest(70)), (None, Some(longest)));
        row.note(70, writable(false, false));
        assert_eq!(row.longest(100), Some(longest), "as long is no longer");
        let lasts = row.longest(101).map(|outage| (outage.from_us, outage.until_us));
        assert_eq!(lasts, Some((70, None)));
    }

    #[test]
    fn a_partition_is_unavailable_until_a_new_leader_takes_over_but_not_while_it_is_created() {
        let mut row = PartitionOutages::default();
        row.note(10, writable(true, false));
        row.note(12, writable(true, true));
        assert_eq!(row.longest(20), None);
        row.note(20, writable(true, false));
        row.note(23, writable(true, true));
        assert_eq!(row.longest(30).map(|outage| outage.lasted_us), Some(3));
    }
}
