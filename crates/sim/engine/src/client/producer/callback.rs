//! `send()` with a callback, for an application that measures its own records.

use super::Producer;
use super::blocking::PendingSend;
use super::queued_batch::{BatchState, QueuedBatch};
use crate::base::ErrorCode;
use crate::log::{Batch, Record};
use crate::node::Ctx;
use std::rc::Rc;

/// The result of some records, as passed to their `send()` callbacks.
#[derive(Debug, Clone)]
pub(crate) enum Callback {
    /// The records of this batch are acknowledged.
    Stored(Rc<Batch>),
    /// This number of records has failed.
    Failed(u32, ErrorCode),
}

impl Producer {
    /// Calls `send()` with a callback. The producer's own partitioner chooses the partition. Collect the result with
    /// [`Producer::take_callbacks`].
    pub(crate) fn send_with_callback(&mut self, record: Record, ctx: &mut Ctx) {
        self.callbacks.get_or_insert_default();
        if self.is_too_large(record.key, record.value_bytes, ctx) {
            ctx.never_sent(record.subject, record.sequence);
            return self.call_back_failed(1, ErrorCode::MessageTooLarge);
        }
        self.send(PendingSend::new(record, ctx.cause()), &mut (), ctx);
    }

    /// Removes and returns the callback results since the last call, oldest first.
    pub(crate) fn take_callbacks(&mut self) -> Vec<Callback> {
        self.callbacks.as_mut().map_or_default(std::mem::take)
    }

    pub(super) fn call_back_stored(&mut self, batch: &QueuedBatch) {
        if let (Some(callbacks), BatchState::Built(batch)) = (&mut self.callbacks, &batch.state) {
            callbacks.push(Callback::Stored(batch.clone()));
        }
    }

    pub(super) fn call_back_failed(&mut self, records: u32, error: ErrorCode) {
        if let Some(callbacks) = &mut self.callbacks {
            callbacks.push(Callback::Failed(records, error));
        }
    }
}
