//! Handles polled records whose partition a rebalance has revoked. That happens with workers, and with a client library
//! that rebalances without waiting for processing. The application processes such a record, but cannot commit it.

use super::ConsumerApp;
use crate::client::consumer::RecordRange;

impl ConsumerApp {
    /// Looks up the slots of the unprocessed records again, if the assignment may have changed.
    #[inline]
    pub(super) fn follow_assignment(&mut self) {
        if self.state.assignment != self.consumer.assignment() {
            self.find_partitions();
        }
    }

    /// Updates the polled records after a rebalance. Each range gets its partition's new slot, which is its index in
    /// the assignment. If the partition was revoked, even briefly, the range gets `NO_SLOT` and advances no offset.
    #[cold]
    fn find_partitions(&mut self) {
        let state = &mut self.state;
        let consumer = &self.consumer;
        let old_assignment = std::mem::replace(&mut state.assignment, consumer.assignment());
        let slot = |partition| consumer.slot_since(partition, old_assignment);
        for range in state.work.iter_mut().filter(|range| range.slot != RecordRange::NO_SLOT) {
            range.slot = slot(range.partition).unwrap_or(RecordRange::NO_SLOT);
        }
        // The rebalance may have come in the middle of a poll. Forget the revoked partitions of that poll.
        if !consumer.config().rebalance_waits_for_work {
            state.polled.retain(|(partition, _)| slot(*partition).is_some());
        }
        // The workers drop the records of revoked partitions, unless auto-commit has already committed them. Then the
        // next owner will not read them, so they must be finished here.
        if !consumer.config().commits_unfinished() {
            state.workers.keep_only(|partition| slot(partition).is_some());
        }
    }
}
