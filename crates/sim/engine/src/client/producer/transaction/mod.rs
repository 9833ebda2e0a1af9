//! The transactions of a producer (`TransactionManager`): their state, and the calls that change it. The module
//! `requests` sends their requests, and `source` is an application that writes in transactions.

mod requests;
mod source;

pub(super) use source::TransactionalSource;

use super::Producer;
use super::idempotence::Idempotence;
use crate::base::{ErrorCode, Micros, NodeId, ProducerEpoch, ProducerId};
use crate::client::common::CoordinatorLookup;
use crate::local_call::{Exception, LocalCall, ProducerCall, ThrownException};
use crate::node::{Alarm, ClientTimer, Ctx};
use crate::trace::Fact;
use crate::wire::{OffsetCommitRequest, TransactionalId};
use std::mem::discriminant;

table! {
    /// The state of a transactional producer (`TransactionManager.State`).
    #[derive(Default)]
    pub enum ProducerTransactionState {
        /// Before `initTransactions()`.
        #[default]
        Uninitialized = "UNINITIALIZED",
        /// The producer waits for a producer id and an epoch.
        Initializing = "INITIALIZING",
        /// Between two transactions.
        Ready = "READY",
        /// After `beginTransaction()`.
        InTransaction = "IN_TRANSACTION",
        /// The producer sends its last records, and then EndTxn.
        Committing = "COMMITTING_TRANSACTION",
        /// The producer drops the records that it has not sent, and then sends EndTxn.
        Aborting = "ABORTING_TRANSACTION",
        /// Only an abort is allowed.
        AbortableError = "ABORTABLE_ERROR",
        /// Only `close()` is allowed.
        FatalError = "FATAL_ERROR",
    }
}
use ProducerTransactionState as State;
use partitura_format::table;

/// The state of a producer with a `transactional.id`.
#[derive(Debug, Clone, Default)]
pub(super) struct TransactionManager {
    id: TransactionalId,
    /// The `transactional.id` of the producer that the application opens next, if it differs from `id`.
    next_id: Option<TransactionalId>,
    state: State,
    /// The exception that put the producer into an error state.
    error: Option<Exception>,
    /// Whether the producer uses `transaction.version` 2. Decided when InitProducerId gives it an epoch.
    bumps_epoch: bool,
    /// The partitions that are part of the transaction, by their index in the producer.
    partitions: Vec<u32>,
    /// The partitions that still need an AddPartitionsToTxn. Only used before `transaction.version` 2.
    unadded: Vec<u32>,
    /// Whether the coordinator may know of the transaction. If not, the transaction ends without an EndTxn.
    is_started: bool,
    offsets: Option<PendingOffsets>,
    /// Whether a batch has failed, so that only a new epoch makes the sequence numbers safe again (KIP-360).
    needs_new_epoch: bool,
    /// The transaction coordinator and the group coordinator.
    coordinators: [CoordinatorLookup; 2],
    in_flight: Option<requests::TransactionRequest>,
    retry_alarm: Alarm,
}

/// A blocking producer call that the application waits for, such as a commit or a flush.
#[derive(Debug, Clone)]
pub(super) struct PendingCall {
    call: ProducerCall,
    /// The call's deadline from `max.block.ms`. `None` once the call has timed out: its work continues, and the
    /// application may only repeat the same call.
    until_us: Option<Micros>,
    /// The result of a call that finished after its timeout, kept until the application repeats the call.
    result: Option<Result<(), ThrownException>>,
}

/// The consumer offsets that a transaction has yet to commit.
#[derive(Debug, Clone)]
struct PendingOffsets {
    commit: Box<OffsetCommitRequest>,
    /// Whether the group's partition of `__consumer_offsets` has been added to the transaction.
    is_added: bool,
}

/// Whether a call returns at once, or waits for the sender.
enum CallProgress {
    Done,
    Blocks,
}

impl TransactionManager {
    pub(super) fn new(id: TransactionalId) -> Self {
        Self { id, ..Self::default() }
    }

    /// Returns the exception to throw if the producer is in an error state (`maybeFailWithError`).
    fn check(&self) -> Result<(), ThrownException> {
        let Some(error) = self.error else { return Ok(()) };
        let is_fenced = matches!(
            error,
            Exception::Of(ErrorCode::ProducerFenced | ErrorCode::InvalidProducerEpoch)
        );
        Err(ThrownException {
            class: if is_fenced { error } else { Exception::Kafka },
            cause: if is_fenced { None } else { Some(error) },
            is_fatal: self.state == State::FatalError,
        })
    }

    fn transition(&mut self, from: State, to: State) -> Result<(), ThrownException> {
        self.check()?;
        if self.state != from {
            return Err(Exception::IllegalState.into());
        }
        self.state = to;
        Ok(())
    }

    /// Makes the state transition for a call. Returns whether the call blocks, or the exception if the current state
    /// does not allow it.
    fn start(&mut self, call: &ProducerCall) -> Result<CallProgress, ThrownException> {
        match call {
            ProducerCall::Init => self.transition(State::Uninitialized, State::Initializing)?,
            ProducerCall::Begin => self.transition(State::Ready, State::InTransaction)?,
            ProducerCall::Commit => self.transition(State::InTransaction, State::Committing)?,
            ProducerCall::SendOffsets(offsets) => {
                // This changes no state. It only checks that a transaction is open.
                self.transition(State::InTransaction, State::InTransaction)?;
                // With `transaction.version` 2 (`bumps_epoch`), the broker adds the offsets to the transaction, so the
                // coordinator may know of it without an AddOffsetsToTxn.
                self.is_started |= self.bumps_epoch;
                self.offsets = Some(PendingOffsets {
                    commit: offsets.clone(),
                    is_added: self.bumps_epoch,
                });
            }
            ProducerCall::Abort => {
                // An abort is the way out of an abortable error, so clear that first.
                if self.state == State::AbortableError {
                    self.state = State::InTransaction;
                    self.error = None;
                }
                self.transition(State::InTransaction, State::Aborting)?;
                // Partitions and offsets that still wait to be added to the transaction are no longer needed.
                self.unadded = Vec::new();
                self.offsets = None;
            }
            ProducerCall::Flush | ProducerCall::Close | ProducerCall::Reopen => {}
        }
        match call {
            ProducerCall::Begin => Ok(CallProgress::Done),
            _ => Ok(CallProgress::Blocks),
        }
    }

    /// Whether batches of a partition may be sent (`isSendToPartitionAllowed`).
    pub(super) fn has_partition(&self, partition: u32) -> bool {
        self.partitions.contains(&partition)
    }

    /// Whether the transaction can no longer commit, so that its records need not be sent.
    pub(super) fn is_doomed(&self) -> bool {
        matches!(self.state, State::Aborting | State::AbortableError | State::FatalError)
    }

    pub(super) fn is_aborting(&self) -> bool {
        self.state == State::Aborting
    }
}

impl Producer {
    /// Starts a call of the producer API, such as a commit or a flush. The application gets the result when the call
    /// completes.
    pub(super) fn call(&mut self, call: ProducerCall, ctx: &mut Ctx) {
        // `close()` aborts an open transaction, and otherwise only flushes.
        let call = match (call, self.transaction()) {
            (ProducerCall::Close, Some((_, State::InTransaction | State::AbortableError))) => ProducerCall::Abort,
            (ProducerCall::Close, _) => ProducerCall::Flush,
            (call, _) => call,
        };

        match self.begin_call(&call) {
            Ok(CallProgress::Blocks) => {}
            Ok(CallProgress::Done) => return self.tell_application(call, Ok(()), ctx),
            Err(thrown) => return self.tell_application(call, Err(thrown), ctx),
        }

        if matches!(call, ProducerCall::Commit | ProducerCall::Abort) {
            ctx.record_as_cause(Fact::TransactionEnding {
                commit: call == ProducerCall::Commit,
            });
        }

        let has_timeout = !matches!(call, ProducerCall::Flush | ProducerCall::Reopen);
        let until_us = if has_timeout {
            // At least 1 ms: an application tries again after a timeout, and would spin with `max.block.ms=0`.
            ctx.now() + self.config.max_block_us.max(1_000)
        } else {
            Micros::MAX
        };
        if has_timeout {
            self.call_alarm.arm(until_us, ClientTimer::CallTimeout, ctx);
        }
        self.calling = Some(PendingCall {
            call,
            until_us: Some(until_us),
            result: None,
        });
        self.run_sender(ctx);
    }

    /// Starts a call, or resumes it after a timeout. Until a call that timed out has been repeated, no other is allowed.
    fn begin_call(&mut self, call: &ProducerCall) -> Result<CallProgress, ThrownException> {
        // A call that has timed out stays pending, but has no deadline any more.
        let timed_out = self.calling.take_if(|earlier| earlier.until_us.is_none());
        // `Reopen` replaces the producer, so it is allowed in any state.
        if *call == ProducerCall::Reopen {
            return Ok(CallProgress::Blocks);
        }

        if let Some(earlier) = timed_out {
            if discriminant(&earlier.call) != discriminant(call) {
                self.calling = Some(earlier);
                return Err(Exception::IllegalState.into());
            }
            // The work of the call went on after its timeout, and may have finished since.
            return match earlier.result {
                Some(result) => result.map(|()| CallProgress::Done),
                None => Ok(CallProgress::Blocks),
            };
        }

        if *call == ProducerCall::Flush {
            return Ok(CallProgress::Blocks);
        }
        match &mut self.transactions {
            Some(transactions) => transactions.start(call),
            None => Err(Exception::IllegalState.into()),
        }
    }

    /// Makes the pending call throw a `TimeoutException` once its `max.block.ms` is over.
    pub(super) fn on_call_timer(&mut self, ctx: &mut Ctx) {
        if !self.call_alarm.rang(ctx.now()) {
            return;
        }
        let Some(calling) = self.calling.as_mut() else {
            return;
        };
        match calling.until_us {
            Some(until_us) if until_us <= ctx.now() => {
                // The call stays pending without a deadline: its work continues, and the application may repeat it.
                calling.until_us = None;
                let call = calling.call.clone();
                self.tell_application(call, Err(Exception::Of(ErrorCode::RequestTimedOut).into()), ctx);
            }
            // The call has no time limit, or has timed out already.
            Some(Micros::MAX) | None => {}
            Some(until_us) => self.call_alarm.arm(until_us, ClientTimer::CallTimeout, ctx),
        }
    }

    /// Completes the blocking call and reports its result to the application. If the call has timed out, keeps the
    /// result for its retry.
    fn finish_call(&mut self, result: Result<(), ThrownException>, ctx: &mut Ctx) {
        match self.calling.take() {
            Some(calling) if calling.until_us.is_some() => self.tell_application(calling.call, result, ctx),
            late => {
                self.calling = late.map(|late| PendingCall {
                    result: Some(result),
                    ..late
                });
            }
        }
    }

    /// Hands the result of a call to the application. The trace records it too, except for a successful `flush()` or
    /// `beginTransaction()`.
    fn tell_application(&mut self, call: ProducerCall, result: Result<(), ThrownException>, ctx: &mut Ctx) {
        match result {
            Err(thrown) => {
                let exception = thrown.cause.unwrap_or(thrown.class).name();
                ctx.record_as_cause(Fact::CallThrew {
                    call: call.name(),
                    exception,
                });
            }
            Ok(()) if matches!(call, ProducerCall::Flush | ProducerCall::Begin) => {}
            Ok(()) => _ = ctx.record_as_cause(Fact::CallReturned { call: call.name() }),
        }
        // A relay is the producer inside a consumer's process, so its caller is that consumer.
        let application = match ctx.me() {
            NodeId::Relay(number) => NodeId::Consumer(number),
            me => me,
        };
        ctx.hand_over(application, LocalCall::Returned(call, result));
    }

    /// Whether batches are sent without waiting for `linger.ms`.
    #[inline]
    pub(super) fn is_flushing(&self) -> bool {
        let flushes = |calling: &PendingCall| matches!(calling.call, ProducerCall::Flush | ProducerCall::Commit);
        self.is_closing() || self.calling.as_ref().is_some_and(flushes)
    }

    /// Whether any record has no outcome yet (`RecordAccumulator.hasIncomplete`).
    fn has_incomplete(&self) -> bool {
        let sent = self.sender.requests.iter().flat_map(|request| &request.batches);
        self.accumulator.records() > 0 || sent.into_iter().any(|(_, batch)| !batch.expired)
    }

    /// Ends `flush()` when every record has its outcome.
    pub(super) fn check_flush(&mut self, ctx: &mut Ctx) {
        let flushes = self
            .calling
            .as_ref()
            .is_some_and(|calling| calling.call == ProducerCall::Flush);
        if flushes && !self.has_incomplete() && !self.is_blocked() {
            self.finish_call(Ok(()), ctx);
        }
    }

    /// Handles a pending `Reopen` call: resets the state to that of a new producer, once the old one has nothing in
    /// flight.
    fn reopen(&mut self) {
        let is_asked = self
            .calling
            .as_ref()
            .is_some_and(|calling| calling.call == ProducerCall::Reopen);
        let Some(old) = self.transactions.as_deref_mut() else {
            return;
        };
        // A producer that is initializing is new already.
        if !is_asked || old.state == State::Initializing {
            return;
        }

        let is_idle = self.sender.requests.is_empty() && self.accumulator.records() == 0 && old.in_flight.is_none();
        if is_idle {
            // `next_id` is set if the application continues with another `transactional.id`.
            *old = TransactionManager::new(old.next_id.take().unwrap_or_else(|| old.id.clone()));
            old.state = State::Initializing;
            // The new producer is transactional too, but has no producer id or sequence numbers yet.
            self.idempotence = Idempotence::new(true);
        } else {
            // In this state the old producer drops its queued batches.
            old.state = State::FatalError;
        }
    }

    /// Makes a partition a part of the transaction (`maybeAddPartition`). Kafka's `send()` does this after it has
    /// appended the record. So a record stays in the buffer although `send()` throws, and goes out with a later
    /// transaction.
    pub(super) fn add_to_transaction(&mut self, partition: u32, ctx: &mut Ctx) -> Result<(), ThrownException> {
        let Some(transactions) = &mut self.transactions else {
            return Ok(());
        };
        // This changes no state. It only checks that a transaction is open.
        let mut allowed = transactions.transition(State::InTransaction, State::InTransaction);
        // A call without a deadline has timed out, and must be repeated before anything else.
        if self.calling.as_ref().is_some_and(|calling| calling.until_us.is_none()) {
            allowed = allowed.and(Err(Exception::IllegalState.into()));
        }

        if let Err(thrown) = allowed {
            let exception = thrown.cause.unwrap_or(thrown.class).name();
            ctx.record(Fact::CallThrew {
                call: "send",
                exception,
            });
        } else if !transactions.has_partition(partition) && !transactions.unadded.contains(&partition) {
            // With `transaction.version` 2 (`bumps_epoch`), the broker adds the partition when the first batch arrives.
            // Otherwise the partition waits in `unadded` for an AddPartitionsToTxn.
            transactions.is_started |= transactions.bumps_epoch;
            let list = if transactions.bumps_epoch {
                &mut transactions.partitions
            } else {
                &mut transactions.unadded
            };
            list.push(partition);
            // Batches may have been waiting for their partition to be added.
            self.sender.wake(ctx);
        }
        allowed
    }

    /// Handles a record that has failed: the transaction cannot commit (`maybeTransitionToErrorState`).
    pub(super) fn fail_transaction(&mut self, error: ErrorCode, ctx: &mut Ctx) {
        let Some(transactions) = &mut self.transactions else {
            return;
        };
        // A failed batch leaves a gap in the sequence numbers, which only a new epoch closes (KIP-360). With
        // `transaction.version` 2 (`bumps_epoch`), the abort bumps the epoch anyway.
        transactions.needs_new_epoch = !transactions.bumps_epoch;
        let is_fatal = matches!(
            error,
            ErrorCode::ProducerFenced
                | ErrorCode::InvalidProducerIdMapping
                | ErrorCode::TransactionalIdAuthorizationFailed
                | ErrorCode::UnsupportedVersion
        );
        // These errors would not tell the application to abort, so it gets one that does.
        let is_unclear = error.is_retriable() || error == ErrorCode::InvalidTxnState;
        let error = if is_unclear {
            ErrorCode::TransactionAbortable
        } else {
            error
        };
        self.enter_error(Exception::Of(error), is_fatal, ctx);
    }

    /// Enters an error state, and makes a waiting call other than `flush()` throw. An error that is not fatal
    /// counts only while a transaction is open or committing.
    pub(super) fn enter_error(&mut self, error: Exception, is_fatal: bool, ctx: &mut Ctx) {
        let Some(transactions) = &mut self.transactions else {
            return;
        };
        transactions.state = match transactions.state {
            State::FatalError => return,
            _ if is_fatal => State::FatalError,
            State::InTransaction | State::Committing => State::AbortableError,
            _ => return,
        };
        transactions.error = Some(error);
        // The offsets of `sendOffsetsToTransaction()` will not be committed.
        transactions.offsets = None;

        if let Some(calling) = &self.calling
            && calling.call != ProducerCall::Flush
        {
            let thrown = ThrownException {
                is_fatal,
                ..error.into()
            };
            self.finish_call(Err(thrown), ctx);
        }
    }

    /// The producer id and epoch that the producer writes with, or `None` until they are assigned. A fenced producer
    /// keeps its stale ones.
    #[must_use]
    pub fn producer_epoch(&self) -> Option<(ProducerId, ProducerEpoch)> {
        let identity = self.idempotence.identity()?;
        Some((identity.producer_id, identity.epoch))
    }

    /// The producer's `transactional.id` and transaction state. `None` if the producer is not transactional.
    #[must_use]
    pub fn transaction(&self) -> Option<(&TransactionalId, ProducerTransactionState)> {
        self.transactions
            .as_ref()
            .map(|transactions| (&transactions.id, transactions.state))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::{BrokerId, Random};
    use crate::client::producer::ProducerConfig;
    use crate::client::producer::blocking::PendingSend;
    use crate::log::{Batch, Record};
    use crate::node::Bench;

    /// Lets a `send()` time out for lack of metadata, in a transaction in `state`. Returns the state after that.
    fn after_a_send_timeout(state: State) -> State {
        let mut config = ProducerConfig::new("orders");
        config.transactional_id = "shop".into();
        let mut producer = Producer::new(1, config.into(), [BrokerId(1)].into());
        let mut bench = Bench::new(Random::named(1, "send timeout"));
        let mut ctx = bench.ctx(NodeId::Producer(1), 0);
        let record = Record {
            key: None,
            ..Batch::sample(0, 1).records()[0]
        };
        producer.send(PendingSend::new(record, 0), &mut (), &mut ctx);
        assert!(producer.is_blocked());

        producer.transactions.as_mut().unwrap().state = state;
        producer.on_max_block(1, &mut (), &mut ctx);
        assert!(!producer.is_blocked());
        producer.transaction().unwrap().1
    }

    #[test]
    fn a_send_that_times_out_fails_the_open_transaction() {
        assert_eq!(after_a_send_timeout(State::InTransaction), State::AbortableError);
        assert_eq!(after_a_send_timeout(State::Committing), State::Committing);
    }
}
