//! How long a real client could not write, as far as brokers can tell.

use crate::base::{Micros, PartitionId, ShortMap};

/// A client whose last write to a partition is younger than this counts as one that is still writing.
const BUSY_US: Micros = 2_000_000;

/// The waits of one client. A wait begins with a write, or when a broker closes a connection that was busy with
/// writes: then the client's attempts reach no broker. It ends with the next acknowledgement for that partition.
#[derive(Debug, Clone, Default)]
pub(super) struct Stalls {
    waits: ShortMap<PartitionId, Wait>,
    longest_us: Micros,
}

#[derive(Debug, Clone, Copy)]
struct Wait {
    since_us: Micros,
    /// Whether a write of the client has come. If not, it may have had nothing more to write.
    is_certain: bool,
}

impl Stalls {
    pub(super) fn sent(&mut self, partition: PartitionId, now: Micros) {
        self.wait(partition, now).is_certain = true;
    }

    /// A broker has closed the connection on which the partition was last acknowledged at `acknowledged_us`.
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
        // A write that has waited behind an acknowledged one has no entry any more.
        let since_us = self
            .waits
            .remove(&partition)
            .map_or(sent_us, |wait| wait.since_us.min(sent_us));
        self.longest_us = self.longest_us.max(now - since_us);
    }

    /// A write was refused for good, so the client does not wait for it.
    pub(super) fn given_up(&mut self, partition: PartitionId) {
        self.waits.remove(&partition);
    }

    /// The longest wait that has ended.
    pub(super) fn longest_us(&self) -> Micros {
        self.longest_us
    }

    /// The time of the oldest write after which its partition has acknowledged nothing.
    pub(super) fn waiting_since(&self) -> Option<Micros> {
        let certain = self.waits.values().filter(|wait| wait.is_certain);
        certain.map(|wait| wait.since_us).min()
    }
}
