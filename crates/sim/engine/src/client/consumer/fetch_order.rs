//! The order in which a consumer lists its partitions in the fetches to each broker (`PartitionStates`).

use super::owned::TopicPartitionState;
use crate::base::{BrokerId, ShortMap};
use tiny_sort::stable::sort_by_key;

/// The indexes of the owned partitions in fetch order, grouped by the broker that they are read from. A poll can thus
/// skip the partitions of a broker that has a fetch in flight.
#[derive(Debug, Clone, Default)]
pub(super) struct FetchOrder {
    by_broker: ShortMap<BrokerId, Vec<usize>>,
    /// Whether a partition is in no list, because it has no leader.
    pub(super) lacks_leader: bool,
}

impl FetchOrder {
    /// Groups the partitions by the broker that they are read from, and sorts each group into fetch order (`turn`).
    pub(super) fn new(owned: &[TopicPartitionState]) -> Self {
        let mut slots: Vec<usize> = (0..owned.len()).collect();
        sort_by_key(&mut slots, |slot| owned[*slot].turn);
        let mut order = Self::default();
        for slot in slots {
            match owned[slot].read_replica() {
                Some(broker) => order.by_broker.or_default(broker).push(slot),
                None => order.lacks_leader = true,
            }
        }
        order
    }

    /// Returns each broker with the indexes of its partitions, ascending by broker.
    pub(super) fn iter(&self) -> impl Iterator<Item = (BrokerId, &[usize])> {
        self.by_broker.iter().map(|(broker, slots)| (*broker, &slots[..]))
    }

    /// Lists a partition last, so that it cannot starve the others of its broker (KIP-74).
    pub(super) fn move_to_end(&mut self, slot: usize, broker: BrokerId) {
        if let Some(slots) = self.by_broker.get_mut(&broker)
            && let Some(index) = slots.iter().position(|other| *other == slot)
        {
            slots.remove(index);
            slots.push(slot);
        }
    }
}
