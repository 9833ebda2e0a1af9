//! Code shared by the two invariants of idempotent producers, `no-duplicates` and `producer-order`.

use crate::history::numbering::Follows;
use crate::{CheckContext, InvariantError, Waiver};
use partitura_engine::base::{NodeId, PartitionId};
use partitura_engine::client::producer::ProducerConfig;
use partitura_engine::log::LogEntry;
use std::collections::BTreeMap;

/// The state that an invariant keeps for each producer in each partition.
#[derive(Debug, Default)]
pub(super) struct Sequences<T>(BTreeMap<(PartitionId, NodeId), T>);

impl<T: Default> Sequences<T> {
    /// Calls `check` for every newly committed batch of an idempotent producer, as long as its partition has lost no
    /// committed record. `check` gets the producer's state, which is reset wherever Kafka may duplicate records
    /// ([`crate::history::numbering::SequenceTracker`]).
    pub(super) fn check(
        &mut self,
        context: &CheckContext,
        check: impl Fn(&mut T, PartitionId, &LogEntry) -> Result<(), String>,
    ) -> Result<(), InvariantError> {
        for (id, entry, follows) in &context.history.numbering().committed {
            let producer = entry.batch.producer;
            let remembered = self.0.entry((*id, producer)).or_default();
            // The first known exception that applies: idempotence was off at some time, the partition has lost records,
            // or the batch need not continue the earlier ones, as in a new epoch.
            let waiver = (!context.has_always(producer, ProducerConfig::is_idempotent))
                .then_some(Waiver::Settings)
                .or(context.history.loss(*id))
                .or((*follows != Follows::Directly).then_some(Waiver::ForgottenBatch));
            if context.count_unless_waived(waiver) {
                check(remembered, *id, entry).map_err(InvariantError::new)?;
            } else {
                *remembered = T::default();
            }
        }
        Ok(())
    }
}
