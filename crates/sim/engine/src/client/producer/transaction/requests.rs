//! The sender's requests for a transaction, one at a time (`Sender.maybeSendAndPollTransactionalRequest`).

use super::{PendingOffsets, State, TransactionManager};
use crate::base::ErrorCode;
use crate::client::producer::Producer;
use crate::client::producer::idempotence::ProducerIdAndEpoch;
use crate::local_call::Exception;
use crate::node::{ClientTimer, Ctx};
use crate::trace::{Fact, Permission};
use crate::wire::AclOperation::{Read, Write};
use crate::wire::{
    AddOffsetsRequest, AddPartitionsRequest, Api, EndTransactionRequest, InitTransactionsRequest, RequestBody,
    ResourceType, ResponseBody, Transactional, TransactionalCommitRequest,
};

// The indices of `TransactionManager::coordinators`.
const TRANSACTION_COORDINATOR: usize = 0;
const GROUP_COORDINATOR: usize = 1;

/// The transactional request that is in flight. There is at most one.
#[derive(Debug, Clone, Copy)]
pub(super) struct TransactionRequest {
    pub(super) correlation: u32,
    /// The index of the request's coordinator in [`TransactionManager::coordinators`].
    coordinator: usize,
    /// The number of partitions that the request adds to the transaction.
    adds: usize,
}

impl Producer {
    /// The transactional id, producer id and epoch that transactional requests carry. `None` if the producer is not
    /// transactional or has no producer id yet.
    pub(in crate::client::producer) fn transactional(&self) -> Option<Transactional> {
        let transactions = self.transactions.as_ref()?;
        let identity = self.idempotence.identity()?;
        Some(Transactional {
            id: transactions.id.clone(),
            producer_id: identity.producer_id,
            epoch: identity.epoch,
            bumps_epoch: transactions.bumps_epoch,
        })
    }

    /// Sends the next request that the transaction needs.
    #[inline(never)]
    pub(in crate::client::producer) fn run_transaction(&mut self, ctx: &mut Ctx) {
        // `reopen` does nothing unless the application has asked for a new producer. If this one is still busy, the
        // first call only puts it into a fatal state. That drops its queued batches, so the second may replace it.
        self.reopen();
        self.drop_doomed_batches(ctx);
        self.reopen();

        let is_flushed = !self.has_incomplete();
        let Some(transactions) = self.transactions.as_deref() else {
            return;
        };
        if transactions.in_flight.is_some() {
            return;
        }
        let ends = is_flushed && matches!(transactions.state, State::Committing | State::Aborting);
        // The coordinator knows nothing of an empty transaction, so it needs no EndTxn.
        if ends && !transactions.is_started && transactions.unadded.is_empty() {
            self.complete_transaction(ctx);
        }
        if let Some(body) = self.next_request(ends) {
            self.send_to_coordinator(body, ctx);
        }
    }

    /// Fails all queued batches if the transaction can no longer commit (`RecordAccumulator.abortUndrainedBatches`).
    fn drop_doomed_batches(&mut self, ctx: &mut Ctx) {
        let Some(transactions) = self.transactions.as_ref().filter(|manager| manager.is_doomed()) else {
            return;
        };
        let error = transactions
            .error
            .map_or(ErrorCode::TransactionAbortable, Exception::code);
        for partition in 0..self.accumulator.partitions() {
            while let Some(batch) = self.accumulator.pop(partition) {
                // A batch that was sent before has used up sequence numbers, so only a new epoch makes them safe again.
                // With `transaction.version` 2, the abort bumps the epoch anyway.
                if batch.attempts > 0
                    && let Some(transactions) = &mut self.transactions
                {
                    transactions.needs_new_epoch = !transactions.bumps_epoch;
                }
                // `false`: it is not known whether the batch was written.
                self.idempotence.failed(partition, batch.ordinal, error, false);
                self.report_failure(partition, &batch, error, ctx);
            }
        }
    }

    /// Returns the request that the transaction needs next. `ends` is whether it is flushed and may send EndTxn.
    fn next_request(&self, ends: bool) -> Option<RequestBody> {
        let transactions = self.transactions.as_ref()?;
        if transactions.state == State::Initializing {
            return Some(RequestBody::InitTransactions(InitTransactionsRequest {
                id: transactions.id.clone(),
                timeout_us: self.config.transaction_timeout_us,
                current: self
                    .idempotence
                    .identity()
                    .map(|identity| (identity.producer_id, identity.epoch)),
            }));
        }
        if transactions.error.is_some() {
            return None;
        }

        let producer = self.transactional()?;
        if !transactions.unadded.is_empty() {
            let unadded = transactions.unadded.iter();
            let ids = unadded.filter_map(|index| self.metadata.partition_id(*index));
            return Some(RequestBody::AddPartitionsToTxn(AddPartitionsRequest {
                producer,
                partitions: ids.collect(),
                verify_only: false,
            }));
        }

        Some(match &transactions.offsets {
            Some(PendingOffsets {
                commit,
                is_added: false,
            }) => {
                let group = commit.group.clone();
                RequestBody::AddOffsetsToTxn(AddOffsetsRequest { producer, group })
            }
            Some(PendingOffsets { commit, is_added: true }) => {
                let commit = (**commit).clone();
                RequestBody::TxnOffsetCommit(Box::new(TransactionalCommitRequest { producer, commit }))
            }
            None if ends && transactions.is_started => {
                let commit = transactions.state == State::Committing;
                RequestBody::EndTxn(EndTransactionRequest { producer, commit })
            }
            None => return None,
        })
    }

    /// Sends a request to its coordinator, or a FindCoordinator first if the coordinator is unknown.
    fn send_to_coordinator(&mut self, body: RequestBody, ctx: &mut Ctx) {
        debug_assert!(self.transactions.is_some(), "the producer is transactional");
        let Some(transactions) = self.transactions.as_deref_mut() else {
            return;
        };

        // The group whose coordinator is needed, or `None` if it is the transaction coordinator.
        let group = match &body {
            RequestBody::TxnOffsetCommit(request) => Some(&request.commit.group),
            // This request goes to the transaction coordinator. But first the group's coordinator is looked up, because
            // that creates `__consumer_offsets`.
            RequestBody::AddOffsetsToTxn(request)
                if transactions.coordinators[GROUP_COORDINATOR].broker().is_none() =>
            {
                Some(&request.group)
            }
            _ => None,
        };

        let index = if group.is_some() {
            GROUP_COORDINATOR
        } else {
            TRANSACTION_COORDINATOR
        };
        // `adds` is the number of partitions that wait to be added to the transaction now. The response confirms only
        // those, as `send()` may list more meanwhile.
        let adds = transactions.unadded.len();
        let coordinator = &transactions.coordinators[index];
        if coordinator.not_before() > ctx.now() {
            return transactions
                .retry_alarm
                .arm(coordinator.not_before(), ClientTimer::GroupRetry, ctx);
        }

        // `None` if no connection is ready. Only consumers count rounds, so the request is sent in round 0.
        let correlation = match (coordinator.broker(), group) {
            (Some(_), _) => coordinator
                .ready(&self.requests, ctx.now())
                .map(|to| self.requests.send(to, 0, body, ctx)),
            (None, Some(group)) => self.ask_any(RequestBody::FindCoordinator(group.clone()), ctx),
            (None, None) => {
                let find = RequestBody::FindTransactionCoordinator(transactions.id.clone());
                self.ask_any(find, ctx)
            }
        };

        if let Some(transactions) = &mut self.transactions {
            transactions.in_flight = correlation.map(|correlation| TransactionRequest {
                correlation,
                coordinator: index,
                adds,
            });
        }
    }

    pub(in crate::client::producer) fn on_transaction_timer(&mut self, ctx: &mut Ctx) {
        if let Some(transactions) = &mut self.transactions
            && transactions.retry_alarm.rang(ctx.now())
        {
            self.run_sender(ctx);
        }
    }

    /// Handles the response to the transactional request in flight, and ignores any other. `body` is `None` if the
    /// request was lost.
    #[inline(never)]
    pub(in crate::client::producer) fn on_transaction_response(
        &mut self,
        correlation: u32,
        body: Option<ResponseBody>,
        ctx: &mut Ctx,
    ) {
        let Some(transactions) = self.transactions.as_deref_mut() else {
            return;
        };
        let Some(asked) = transactions.in_flight.take_if(|asked| asked.correlation == correlation) else {
            return;
        };

        let coordinator = &mut transactions.coordinators[asked.coordinator];
        // After a lost request the coordinator is looked up again, as after `NOT_COORDINATOR`.
        let error = body.as_ref().map_or(ErrorCode::NotCoordinator, ResponseBody::error);
        if error.is_retriable() {
            if matches!(error, ErrorCode::NotCoordinator | ErrorCode::CoordinatorNotAvailable) {
                coordinator.forget();
            }
            // A request that was lost may have added partitions, so the coordinator may know of the transaction.
            transactions.is_started |= body.is_none() && asked.adds > 0;
            // The backoff does not grow here. `succeeded` resets it, so each wait is `retry.backoff.ms`.
            coordinator.succeeded();
            coordinator.back_off(&self.requests, ctx);
            return;
        }
        if error.is_auth_error() {
            // Backs off, so that an application that retries does not spin.
            coordinator.back_off(&self.requests, ctx);
        }

        match body {
            Some(ResponseBody::FindCoordinator(found) | ResponseBody::FindTransactionCoordinator(found))
                if !error.is_auth_error() =>
            {
                coordinator.found(&found, ctx);
            }
            Some(body) if error != ErrorCode::None => {
                let (exception, is_fatal) = transactions.exception_for(body.api(), error);
                if let Some(permission) = self.permission_of_transaction(error, ctx) {
                    ctx.record_as_cause(Fact::not_authorized(error, permission));
                }
                self.enter_error(exception, is_fatal, ctx);
            }
            Some(body) => self.on_transaction_success(&body, asked.adds, ctx),
            None => {}
        }
    }

    /// Returns the missing permission behind a transaction's authorization error. `None` for other errors.
    pub(in crate::client::producer) fn permission_of_transaction(
        &self,
        error: ErrorCode,
        ctx: &Ctx,
    ) -> Option<Permission> {
        let transactions = self.transactions.as_ref()?;
        let user = self.requests.user();
        let names = ctx.dictionary();
        let commit = transactions.offsets.as_ref().map(|offsets| &offsets.commit);
        Some(match error {
            ErrorCode::TransactionalIdAuthorizationFailed => {
                Permission::new(user, Write, ResourceType::TransactionalId, &transactions.id, names)
            }
            ErrorCode::GroupAuthorizationFailed => {
                Permission::new(user, Read, ResourceType::Group, &commit?.group, names)
            }
            // Partitions are added to the transaction before offsets are committed. So the error is about writing if
            // one still waits to be added, and otherwise about reading the topic of the offsets.
            ErrorCode::TopicAuthorizationFailed => match transactions.unadded.first() {
                Some(partition) => {
                    Permission::on_topic(user, Write, self.metadata.partition_id(*partition)?.topic, names)
                }
                None => {
                    let (partition, _) = commit?.offsets.first()?;
                    Permission::on_topic(user, Read, partition.topic, names)
                }
            },
            _ => return None,
        })
    }

    /// Applies a response without an error. `adds` is the number of partitions that its request has added.
    fn on_transaction_success(&mut self, body: &ResponseBody, adds: usize, ctx: &mut Ctx) {
        debug_assert!(self.transactions.is_some(), "the producer is transactional");
        let Some(transactions) = self.transactions.as_deref_mut() else {
            return;
        };

        match body {
            // Both have the producer id and epoch for the next transaction. `bumps_epoch` means `transaction.version`
            // 2.
            ResponseBody::InitTransactions(next) | ResponseBody::EndTxn(next) => {
                if transactions.state == State::FatalError {
                    return;
                }

                let producer_id = next.producer_id;
                let epoch = next.epoch;
                if body.api() == Api::InitTransactions {
                    transactions.bumps_epoch = next.bumps_epoch;
                    transactions.needs_new_epoch = false;
                    ctx.record_as_cause(Fact::ProducerIdAssigned { producer_id, epoch });
                }
                // The cluster was upgraded to `transaction.version` 2, which begins with a new epoch
                // (`maybeUpdateTransactionV2Enabled`).
                transactions.needs_new_epoch |= next.bumps_epoch && !transactions.bumps_epoch;
                self.idempotence.set_identity(ProducerIdAndEpoch { producer_id, epoch });
                self.complete_transaction(ctx);
            }
            ResponseBody::AddPartitionsToTxn(_) => {
                // Partitions that `send()` has listed since the request was sent need another one.
                let added = transactions.unadded.drain(..adds.min(transactions.unadded.len()));
                transactions.partitions.extend(added);
                transactions.is_started = true;
            }
            ResponseBody::AddOffsetsToTxn(_) => {
                if let Some(offsets) = &mut transactions.offsets {
                    offsets.is_added = true;
                }
                transactions.is_started = true;
            }
            // TxnOffsetCommit completes `sendOffsetsToTransaction()`, unless an error or abort has dropped its offsets.
            _ if transactions.offsets.take().is_some() => self.finish_call(Ok(()), ctx),
            _ => {}
        }
    }

    /// Resets the transaction's state and completes the blocking call, unless the producer needs a new epoch first
    /// (`resetTransactionState`).
    fn complete_transaction(&mut self, ctx: &mut Ctx) {
        debug_assert!(self.transactions.is_some(), "the producer is transactional");
        let Some(transactions) = self.transactions.as_deref_mut() else {
            return;
        };
        transactions.partitions = Vec::new();
        transactions.is_started = false;
        if transactions.needs_new_epoch {
            transactions.state = State::Initializing;
        } else {
            transactions.state = State::Ready;
            self.finish_call(Ok(()), ctx);
        }
    }
}

impl TransactionManager {
    /// Maps a coordinator's error code to the exception that the application gets, and whether it is fatal.
    fn exception_for(&self, api: Api, error: ErrorCode) -> (Exception, bool) {
        match error {
            ErrorCode::InvalidProducerEpoch | ErrorCode::ProducerFenced => {
                (Exception::Of(ErrorCode::ProducerFenced), true)
            }
            ErrorCode::UnknownMemberId
            | ErrorCode::IllegalGeneration
            | ErrorCode::StaleMemberEpoch
            | ErrorCode::GroupIdNotFound => (Exception::CommitFailed, false),
            // The client does not expect this error for the topics of its offsets.
            ErrorCode::TopicAuthorizationFailed if api == Api::TxnOffsetCommit => (Exception::Kafka, true),
            ErrorCode::FencedInstanceId | ErrorCode::TopicAuthorizationFailed | ErrorCode::GroupAuthorizationFailed => {
                (Exception::Of(error), false)
            }
            ErrorCode::TransactionalIdAuthorizationFailed => (Exception::Of(error), true),
            // The application recovers from this error by aborting, so it is fatal if the abort itself gets it.
            ErrorCode::TransactionAbortable => (Exception::Of(error), self.state == State::Aborting),
            _ if api == Api::InitTransactions => (Exception::Kafka, true),
            // The group's coordinator passes these on from the transaction coordinator. The client does not expect them
            // here (`TransactionManager.TxnOffsetCommitHandler`).
            ErrorCode::InvalidProducerIdMapping | ErrorCode::InvalidTxnState | ErrorCode::UnknownProducerId
                if api == Api::TxnOffsetCommit =>
            {
                (Exception::Kafka, true)
            }
            _ => (Exception::Of(error), true),
        }
    }
}
