//! The answers of a former leader that come when its client may have given up on them.
//!
//! A leader that wakes up acknowledges the writes that have waited for it, and these are lost. One client takes that as
//! stored. Another has ignored the answer, and sends the records again. Only the retry tells them apart.

use crate::base::{Micros, Offset};
use crate::sim::World;
use crate::sim::ledger::RealWrite;

/// How long after the answer a retry counts: the default of `delivery.timeout.ms`.
const RETRIED_WITHIN_US: Micros = 120_000_000;

/// The acknowledgement of an overdue write.
#[derive(Debug, Clone)]
pub(super) struct LateAnswer {
    pub(super) write: RealWrite,
    pub(super) base_offset: Offset,
    pub(super) at_us: Micros,
}

impl World {
    /// Takes back each late acknowledgement of lost records that their client has stored again.
    pub(super) fn withdraw_late_answers(&mut self) {
        let (externals, now) = (&mut *self.externals, self.now);
        externals.late_answers.retain(|late| {
            let RealWrite { partition, batch, .. } = &late.write;
            let Some(ledger) = externals.ledgers.get_mut(partition) else {
                return false;
            };
            if !ledger.is_lost(late.base_offset, batch) {
                return false;
            }
            if !externals.recent.has_retry_of(&late.write) {
                return now < late.at_us + RETRIED_WITHIN_US;
            }
            ledger.withdraw(late.base_offset, batch);
            externals.clients[usize::from(batch.producer.number()) - 1].acknowledged -= u64::from(batch.len());
            false
        });
    }
}
