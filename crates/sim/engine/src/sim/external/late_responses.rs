//! Late responses of a stale leader, which arrive when the client may have timed out.
//!
//! A leader that resumes after a pause acknowledges the writes that have waited for it, and these are lost. One client
//! treats them as stored. Another has ignored the response, and sends the records again. Only the retry tells the two
//! apart.

use crate::base::{Micros, Offset};
use crate::sim::World;
use crate::sim::accounting::ledger::RealWrite;

/// How long after a late response a write can count as its retry: the default of `delivery.timeout.ms`.
const RETRIED_WITHIN_US: Micros = 120_000_000;

/// An acknowledgement that arrived so late that the client may have timed out.
#[derive(Debug, Clone)]
pub(super) struct LateAcknowledgement {
    pub(super) write: RealWrite,
    pub(super) base_offset: Offset,
    pub(super) at_us: Micros,
}

impl World {
    /// Withdraws each late acknowledgement of lost records whose retry has been stored, so that they no longer count as
    /// lost.
    pub(super) fn withdraw_late_answers(&mut self) {
        let externals = &mut *self.externals;
        let now = self.now;
        externals.late_answers.retain(|late| {
            let RealWrite { partition, batch, .. } = &late.write;
            let Some(ledger) = externals.ledgers.get_mut(partition) else {
                return false;
            };
            if !ledger.is_lost(late.base_offset, batch) {
                return false;
            }
            if !externals.recent.has_retry_of(&late.write) {
                // Keep the entry as long as a retry may still come.
                return now < late.at_us + RETRIED_WITHIN_US;
            }
            ledger.withdraw(late.base_offset, batch);
            externals.clients[usize::from(batch.producer.number()) - 1].acknowledged -= u64::from(batch.len());
            false
        });
    }
}
