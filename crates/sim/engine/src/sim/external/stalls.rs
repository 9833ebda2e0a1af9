//! Measures how long a real client could not write, as far as brokers can tell.

use crate::base::{Micros, PartitionId, ShortMap};

/// A client counts as still writing to a partition if its last acknowledgement there is more recent than this.
const BUSY_US: Micros = 2_000_000;

/// The write stalls of one real client, by partition. A wait begins with a write, or when a broker closes a connection
/// that was busy with writes, because the client's attempts then reach no broker. It ends with the next acknowledgement
/// for that partition.
#[derive(Debug, Clone, Default)]
pub(super) struct Stalls {
    waits: ShortMap<PartitionId, Wait>,
    longest_us: Micros,
}

#[derive(Debug, Clone, Copy)]
struct Wait {
    since_us: Micros,
    /// Whether the client has sent a write during the wait. If not, it may have had nothing more to write.
    is_certain: bool,
}

impl Stalls {
    pub(super) fn sent(&mut self, partition: PartitionId, now: Micros) {
        self.wait(partition, now).is_certain = true;
    }

    /// Starts a wait because a broker has closed the connection, if the partition's last acknowledgement on it, at
    /// `acknowledged_us`, is recent.
    pub(super) fn cut_off(&mut self, partition: PartitionId, acknowledged_us: Micros, now: Micros) {
        if now < acknowledged_us + BUSY_US {
            self.wait(partition, now);
        }
    }

    fn wait(&mut self, partition: PartitionId, since_us: Micros) -> &mut Wait {
        let is_certain = false;
        self.waits.or_insert_with(partition, || Wait { since_us, is_certain })
    }

    pub(super) fn acknowledged(&mut self, partition: PartitionId, sent_us: Micros, now: Micros) {
        // With several writes in flight, the first acknowledgement has already removed the wait, so the send time
        // counts.
        let since_us = self
            .waits
            .remove(&partition)
            .map_or(sent_us, |wait| wait.since_us.min(sent_us));
        self.longest_us = self.longest_us.max(now - since_us);
    }

    /// Ends the wait for a partition without counting it, because a write failed with a non-retriable error.
    pub(super) fn given_up(&mut self, partition: PartitionId) {
        self.waits.remove(&partition);
    }

    /// The longest wait that has ended.
    pub(super) fn longest_us(&self) -> Micros {
        self.longest_us
    }

    /// The start of the oldest wait in which the client has written and the partition has acknowledged nothing. `None`
    /// if there is none.
    pub(super) fn waiting_since(&self) -> Option<Micros> {
        let certain = self.waits.values().filter(|wait| wait.is_certain);
        certain.map(|wait| wait.since_us).min()
    }
}
