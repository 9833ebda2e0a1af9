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

    /// Updates the polled records after a rebalance. A slot is the index of a partition among those that the consumer
    /// owns. Records get `NO_SLOT` unless their partition was owned without a break, and then advance no offset.
    #[cold]
    fn find_partitions(&mut self) {
        let state = &mut self.state;
        let consumer = &self.consumer;
        let before = std::mem::replace(&mut state.assignment, consumer.assignment());
        let slot = |partition| consumer.slot_since(partition, before);
        for run in state.work.iter_mut().filter(|run| run.slot != RecordRange::NO_SLOT) {
            run.slot = slot(run.partition).unwrap_or(RecordRange::NO_SLOT);
        }
        // The rebalance may have come in the middle of a poll. Forget the revoked partitions of that poll.
        if !consumer.config().rebalance_waits_for_work {
            state.polled.retain(|(partition, _)| slot(*partition).is_some());
        }
        // If auto-commit has already committed unfinished records, keep them: only these workers will ever see them.
        if !consumer.config().commits_unfinished() {
            state.workers.keep_only(|partition| slot(partition).is_some());
        }
    }
}
