//! Transaction verification: before a transaction first writes to a partition, the leader checks with the transaction
//! coordinator (KIP-890, `AddPartitionsToTxnManager`). Otherwise a late write could open a transaction that no
//! coordinator would ever end.

use super::Broker;
use super::disk::PendingAppend;
use crate::base::{ErrorCode, EventId, Micros, PartitionId};
use crate::log::BatchSequence;
use crate::node::{Ctx, ReplyTo};
use crate::server::coordinator::{CoordinatorEvent, OFFSETS_TOPIC, TRANSACTIONS_TOPIC, partition_of};
use crate::wire::{AddPartitionsRequest, Channel, RequestBody, ResponseBody, Transactional};

/// `add.partitions.to.txn.retry.backoff.ms`.
const RETRY_US: Micros = 20_000;
/// `add.partitions.to.txn.retry.backoff.max.ms`. After this time the client has to try again.
const RETRIES_FOR_US: Micros = 100_000;

/// One entry for each partition of a transactional write: its verification guard (`None` if it needed no verification),
/// or the error to refuse it with.
pub(super) type Guards = Vec<Result<Option<u64>, ErrorCode>>;

/// A Produce or TxnOffsetCommit request that waits for verification by the transaction coordinator. Its connection is
/// muted, so there is at most one per connection.
#[derive(Debug, Clone)]
pub(super) struct PendingVerification {
    to: ReplyTo,
    body: RequestBody,
    producer: Transactional,
    writes: Vec<(PartitionId, BatchSequence)>,
    guards: Guards,
    /// The correlation id of the request in flight to the coordinator; `None` during the backoff.
    pub(super) correlation: Option<u32>,
    pub(super) retry_at_us: Micros,
    since_us: Micros,
    cause: EventId,
}

impl Broker {
    /// Handles a transactional Produce or TxnOffsetCommit: verifies it with the transaction coordinator if needed, then
    /// writes it.
    pub(super) fn verify(&mut self, to: ReplyTo, body: RequestBody, ctx: &mut Ctx) {
        // Find the partitions that the request writes to, each with the producer id, epoch and sequence of its batch.
        // An offset commit writes to the group's partition of `__consumer_offsets`.
        let (producer, writes): (_, Vec<(PartitionId, BatchSequence)>) = match &body {
            RequestBody::Produce(request) if let Some(producer) = &request.transaction => {
                let sequence = |of_batch: Option<BatchSequence>| of_batch.unwrap_or(producer.without_sequence());
                let writes = request
                    .batches
                    .iter()
                    .map(|(partition, batch)| (*partition, sequence(batch.sequence())));
                ((**producer).clone(), writes.collect())
            }
            RequestBody::TxnOffsetCommit(request) => {
                let Some(partition) = partition_of(&request.commit.group, OFFSETS_TOPIC, &self.image) else {
                    return self.answer(to, ResponseBody::TxnOffsetCommit(ErrorCode::NotCoordinator), ctx);
                };
                (
                    request.producer.clone(),
                    vec![(partition, request.producer.without_sequence())],
                )
            }
            _ => return,
        };

        // A partition in which the transaction is not open yet issues a guard: a unique number that the write must
        // present after the verification. The other partitions need none.
        let mut guards = Guards::new();
        for (partition, sequence) in &writes {
            self.peers.last_guard += 1;
            let guard = self.peers.last_guard;
            let producers = self.leader_of(*partition).map(|replica| replica.log.producers_mut());
            guards.push(producers.and_then(|known| known.start_verification(*sequence, producer.bumps_epoch, guard)));
        }

        let verifying = PendingVerification {
            to,
            body,
            producer,
            writes,
            guards,
            correlation: None,
            retry_at_us: 0,
            since_us: ctx.now(),
            cause: ctx.cause(),
        };
        self.ask_transaction_coordinator(verifying, ctx);
    }

    /// Sends AddPartitionsToTxn for the partitions that need verification, or writes at once if none does.
    pub(super) fn ask_transaction_coordinator(&mut self, mut verifying: PendingVerification, ctx: &mut Ctx) {
        // A partition needs verification if it has issued a guard. `Ok(None)` means that the transaction is open there
        // already, and an error that the write is refused anyway.
        let guarded = verifying
            .writes
            .iter()
            .zip(&verifying.guards)
            .filter(|(_, guard)| matches!(guard, Ok(Some(_))));
        let partitions: Vec<PartitionId> = guarded.map(|((partition, _), _)| *partition).collect();
        if partitions.is_empty() {
            return self.write_verified(verifying, ctx);
        }
        let partition = partition_of(&verifying.producer.id, TRANSACTIONS_TOPIC, &self.image);
        let coordinator = partition.and_then(|partition| self.image.leader(partition));
        let client = &mut self.peers.client;
        let Some(coordinator) = coordinator.filter(|broker| client.can_send(*broker, Channel::Coordinator, ctx.now()))
        else {
            return self.on_verified(verifying, ErrorCode::CoordinatorNotAvailable, ctx);
        };
        let request = AddPartitionsRequest {
            producer: verifying.producer.clone(),
            partitions,
            // With `transaction.version` 2 the leader adds the partitions. Before, the producer has added them.
            verify_only: !verifying.producer.bumps_epoch,
        };
        ctx.set_cause(verifying.cause);
        // Responses are matched by their correlation id alone, so the `round` argument is always 0.
        verifying.correlation = Some(client.send(coordinator, 0, RequestBody::AddPartitionsToTxn(request), ctx));
        self.peers.verifying.push(verifying);
    }

    /// Handles the transaction coordinator's response to a verification. Errors are translated into ones that the
    /// client expects for its own request (`ReplicaManager.handleProduceAppend`).
    pub(super) fn on_verified(&mut self, mut verifying: PendingVerification, error: ErrorCode, ctx: &mut Ctx) {
        // The producer bumps its epoch with each transaction if it uses `transaction.version` 2.
        let bumps_epoch = verifying.producer.bumps_epoch;
        let error = match error {
            // The coordinator is still writing this producer's state, or the markers of its previous transaction. The
            // broker retries for a while, and then leaves that to the client.
            ErrorCode::ConcurrentTransactions if bumps_epoch && ctx.now() < verifying.since_us + RETRIES_FOR_US => {
                verifying.correlation = None;
                verifying.retry_at_us = ctx.now() + RETRY_US;
                self.peers.wake_at(verifying.retry_at_us, ctx);
                return self.peers.verifying.push(verifying);
            }
            ErrorCode::ConcurrentTransactions if bumps_epoch => error,
            ErrorCode::ProducerFenced => ErrorCode::InvalidProducerEpoch,
            // A producer does not expect a coordinator's errors here, so it gets one that it retries.
            error if error.is_retriable() => ErrorCode::NotEnoughReplicas,
            error => error,
        };
        // The error applies only to the partitions that needed verification.
        for guard in &mut verifying.guards {
            if error != ErrorCode::None && matches!(guard, Ok(Some(_))) {
                *guard = Err(error);
            }
        }
        self.write_verified(verifying, ctx);
    }

    /// Passes a request on once its verification is over. A partition whose guard is an error refuses the write.
    fn write_verified(&mut self, verifying: PendingVerification, ctx: &mut Ctx) {
        let PendingVerification {
            to,
            body,
            writes,
            guards,
            ..
        } = verifying;
        if let RequestBody::Produce(request) = body {
            return self.write(PendingAppend::Produce(to, request, guards), ctx);
        }

        // What is left is a TxnOffsetCommit, which writes only to its group's partition of `__consumer_offsets`.
        let (partition, sequence) = writes[0];
        // Errors of the log are translated into those that a client expects from a group coordinator.
        let error = match self.check_verified(partition, sequence, guards[0]) {
            Ok(()) => return self.coordinate(CoordinatorEvent::Request(to, body), ctx),
            Err(ErrorCode::NotLeaderOrFollower | ErrorCode::UnknownTopicOrPartition) => ErrorCode::NotCoordinator,
            Err(ErrorCode::NotEnoughReplicas) => ErrorCode::CoordinatorNotAvailable,
            Err(error) => error,
        };
        self.answer(to, ResponseBody::TxnOffsetCommit(error), ctx);
    }

    /// Checks a verified write again just before the append, because a transaction marker may have arrived in the
    /// meantime.
    pub(super) fn check_verified(
        &mut self,
        partition: PartitionId,
        sequence: BatchSequence,
        guard: Result<Option<u64>, ErrorCode>,
    ) -> Result<(), ErrorCode> {
        self.leader_of(partition)?
            .log
            .producers()
            .check_verified(sequence, guard?)
    }
}
