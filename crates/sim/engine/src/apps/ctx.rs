//! The context of a node that runs an application.

use crate::apps::application::{AttemptOutcome, Downstream};
use crate::base::{Offset, PartitionId};
use crate::log::Record;
use crate::node::Ctx;
use std::ops::{Deref, DerefMut};

/// The context of a node that runs an application: a [`Ctx`], plus the downstream systems that the application calls.
/// Kafka's servers get only the `Ctx`.
#[derive(Debug)]
pub struct AppCtx<'a, 'w> {
    node: &'a mut Ctx<'w>,
    pub(crate) downstream: &'a mut Downstream,
}

impl<'a, 'w> AppCtx<'a, 'w> {
    pub(crate) fn new(node: &'a mut Ctx<'w>, downstream: &'a mut Downstream) -> Self {
        Self { node, downstream }
    }

    /// Calls the downstream service for a record, given its original partition and offset.
    pub(crate) fn attempt(&mut self, record: &Record, first_at: (PartitionId, Offset)) -> AttemptOutcome {
        let subject = self.dictionary().original(record.subject);
        let record = &Record { subject, ..*record };
        let value = record.value.map(|value| self.dictionary().value_text(value));
        let failures = value.map_or(0, |value| self.downstream.failures_of(value));
        self.downstream
            .attempt(record, first_at, failures, self.node.dictionary, self.node.random)
    }
}

impl<'w> Deref for AppCtx<'_, 'w> {
    type Target = Ctx<'w>;

    fn deref(&self) -> &Ctx<'w> {
        self.node
    }
}

impl DerefMut for AppCtx<'_, '_> {
    fn deref_mut(&mut self) -> &mut Self::Target {
        self.node
    }
}
