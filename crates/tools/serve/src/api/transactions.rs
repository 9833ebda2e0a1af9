//! InitProducerId, AddPartitionsToTxn, AddOffsetsToTxn, TxnOffsetCommit and EndTxn.

use super::context::{UNKNOWN, micros, optional, shared};
use super::offsets::OffsetCommitBuilder;
use super::{Context, TranslatedRequest};
use kafka_protocol::ResponseError;
use kafka_protocol::messages::add_partitions_to_txn_response::{
    AddPartitionsToTxnPartitionResult, AddPartitionsToTxnTopicResult,
};
use kafka_protocol::messages::txn_offset_commit_response::{
    TxnOffsetCommitResponsePartition, TxnOffsetCommitResponseTopic,
};
use kafka_protocol::messages::{
    AddOffsetsToTxnRequest, AddOffsetsToTxnResponse, AddPartitionsToTxnRequest, AddPartitionsToTxnResponse,
    EndTxnRequest, EndTxnResponse, InitProducerIdRequest, InitProducerIdResponse, ProducerId, TxnOffsetCommitRequest,
    TxnOffsetCommitResponse,
};
use partitura_engine::base::ErrorCode;
use partitura_engine::server::coordinator::is_internal_topic;
use partitura_engine::wire::{self, AclOperation, ExternalRequest, ResourceType, Transactional};

/// From this version on, EndTxn and TxnOffsetCommit are those of `transaction.version` 2 (KIP-890).
const BUMPS_EPOCH: i16 = 5;

/// Returns the wire code of an error. `TRANSACTION_ABORTABLE` and `PRODUCER_FENCED` become older errors for a client
/// that does not know them.
pub(super) fn compatible_error_code(error: ErrorCode, knows_abortable: bool, knows_fenced: bool) -> i16 {
    (match error {
        ErrorCode::TransactionAbortable if !knows_abortable => ErrorCode::InvalidTxnState,
        ErrorCode::ProducerFenced if !knows_fenced => ErrorCode::InvalidProducerEpoch,
        error => error,
    }) as i16
}

fn producer(id: &str, producer_id: ProducerId, epoch: i16, bumps_epoch: bool) -> Transactional {
    Transactional {
        id: shared(id),
        producer_id: producer_id.0.cast_unsigned(),
        epoch: epoch.cast_unsigned(),
        bumps_epoch,
    }
}

/// The producer id and the epoch, or -1 for both after an error.
fn id_and_epoch_on_wire(error: ErrorCode, producer_id: u64, epoch: u16) -> (ProducerId, i16) {
    if error == ErrorCode::None {
        (producer_id.cast_signed().into(), epoch.cast_signed())
    } else {
        ((-1).into(), -1)
    }
}

/// Handles InitProducerId, for an idempotent or a transactional producer. A client knows `TRANSACTION_ABORTABLE` from
/// version 5, and `PRODUCER_FENCED` from version 4.
pub(super) fn init_producer_id(
    request: InitProducerIdRequest,
    cx: &mut Context,
) -> TranslatedRequest<InitProducerIdResponse> {
    let answer = |error, producer_id, epoch, cx: &Context| {
        let (producer_id, epoch) = id_and_epoch_on_wire(error, producer_id, epoch);
        InitProducerIdResponse::default()
            .with_error_code(compatible_error_code(error, cx.version >= 5, cx.version >= 4))
            .with_producer_id(producer_id)
            .with_producer_epoch(epoch)
    };
    // A producer sends both its current id and epoch, or neither. After an error, `answer` ignores the two zeros.
    if (request.producer_id.0 == -1) != (request.producer_epoch == -1) {
        return TranslatedRequest::answered(answer(ErrorCode::InvalidRequest, 0, 0, cx));
    }
    // Without a transactional id, the producer is only idempotent.
    let Some(id) = request.transactional_id else {
        return TranslatedRequest::new([ExternalRequest::InitProducerId], move |mut responses, cx| {
            let reply = next!(responses, InitProducerId);
            Ok(answer(reply.error, reply.producer_id, reply.epoch, cx))
        });
    };
    // -1 does not convert, so this is `None` for a producer that has no id yet.
    let current = request
        .producer_id
        .0
        .try_into()
        .ok()
        .zip(request.producer_epoch.try_into().ok());
    let init = wire::InitTransactionsRequest {
        id: shared(&id),
        timeout_us: micros(request.transaction_timeout_ms),
        current,
    };
    TranslatedRequest::new([ExternalRequest::InitTransactions(init)], move |mut responses, cx| {
        let reply = next!(responses, InitTransactions);
        Ok(answer(reply.error, reply.producer_id, reply.epoch, cx))
    })
}

fn may_write(topic: &str, cx: &Context) -> bool {
    (cx.permissions()).is_none_or(|user| user.allows(AclOperation::Write, ResourceType::Topic, topic))
}

/// Handles AddPartitionsToTxn. If one partition is unknown or not authorized, none is added.
pub(super) fn add_partitions(
    request: AddPartitionsToTxnRequest,
    cx: &mut Context,
) -> TranslatedRequest<AddPartitionsToTxnResponse> {
    let topics = request.v3_and_below_topics;
    let partitions = Vec::from_iter(topics.iter().flat_map(|topic| {
        topic
            .partitions
            .iter()
            .map(|index| cx.partition(cx.topic(&topic.name), *index))
    }));
    // Only producers without `transaction.version` 2 send this request (KIP-890).
    let bumps_epoch = false;
    let producer = producer(
        &request.v3_and_below_transactional_id,
        request.v3_and_below_producer_id,
        request.v3_and_below_producer_epoch,
        bumps_epoch,
    );
    // A client may not add an internal topic. Such a request, like one with an unknown partition, is not passed on.
    let are_valid = !partitions.contains(&UNKNOWN) && !topics.iter().any(|topic| is_internal_topic(&topic.name));
    let add = wire::AddPartitionsRequest {
        producer,
        partitions: partitions.clone(),
        verify_only: false,
    };
    TranslatedRequest::new(
        are_valid.then_some(ExternalRequest::AddPartitionsToTxn(add)),
        move |mut responses, cx| {
            let error = if are_valid {
                // No client gets `TRANSACTION_ABORTABLE` here. It knows `PRODUCER_FENCED` from version 2.
                let knows_abortable = false;
                compatible_error_code(next!(responses, AddPartitionsToTxn), knows_abortable, cx.version >= 2)
            } else {
                ResponseError::OperationNotAttempted.code()
            };
            let mut ids = partitions.into_iter();
            let topics = topics.into_iter().map(|topic| {
                let results = topic.partitions.iter().zip(&mut ids).map(|(index, id)| {
                    // Only the partitions at fault get the error. The others were not attempted.
                    let error = if is_internal_topic(&topic.name) {
                        ErrorCode::TopicAuthorizationFailed as i16
                    } else if id == UNKNOWN {
                        ErrorCode::UnknownTopicOrPartition as i16
                    } else if error == ErrorCode::TopicAuthorizationFailed as i16 && may_write(&topic.name, cx) {
                        ResponseError::OperationNotAttempted.code()
                    } else {
                        error
                    };
                    AddPartitionsToTxnPartitionResult::default()
                        .with_partition_index(*index)
                        .with_partition_error_code(error)
                });
                AddPartitionsToTxnTopicResult::default()
                    .with_results_by_partition(results.collect())
                    .with_name(topic.name)
            });
            Ok(AddPartitionsToTxnResponse::default().with_results_by_topic_v3_and_below(topics.collect()))
        },
    )
}

/// Handles AddOffsetsToTxn. A client knows `TRANSACTION_ABORTABLE` from version 4, and `PRODUCER_FENCED` from 2.
pub(super) fn add_offsets(
    request: AddOffsetsToTxnRequest,
    _: &mut Context,
) -> TranslatedRequest<AddOffsetsToTxnResponse> {
    let AddOffsetsToTxnRequest {
        transactional_id,
        producer_id,
        producer_epoch,
        group_id,
        ..
    } = request;
    // Only producers without `transaction.version` 2 send this request (KIP-890).
    let bumps_epoch = false;
    let add = wire::AddOffsetsRequest {
        producer: producer(&transactional_id, producer_id, producer_epoch, bumps_epoch),
        group: shared(&group_id),
    };
    TranslatedRequest::new([ExternalRequest::AddOffsetsToTxn(add)], |mut responses, cx| {
        Ok(
            AddOffsetsToTxnResponse::default().with_error_code(compatible_error_code(
                next!(responses, AddOffsetsToTxn),
                cx.version >= 4,
                cx.version >= 2,
            )),
        )
    })
}

/// Handles TxnOffsetCommit. An offset with an unknown partition or oversized metadata gets its error at once. The
/// others get the coordinator's.
pub(super) fn commit_offsets(
    request: TxnOffsetCommitRequest,
    cx: &mut Context,
) -> TranslatedRequest<TxnOffsetCommitResponse> {
    let mut response = TxnOffsetCommitResponse::default();
    let mut offsets = OffsetCommitBuilder::new(cx);
    for topic in request.topics {
        let id = cx.topic(&topic.name);
        offsets.begin_topic();
        let partitions = topic.partitions.iter().map(|partition| {
            let error = offsets.add(
                cx.partition(id, partition.partition_index),
                partition.committed_offset,
                partition.committed_leader_epoch,
                partition.committed_metadata.as_deref(),
            );
            TxnOffsetCommitResponsePartition::default()
                .with_partition_index(partition.partition_index)
                .with_error_code(error)
        });
        response.topics.push(
            TxnOffsetCommitResponseTopic::default()
                .with_partitions(partitions.collect())
                .with_name(topic.name),
        );
    }
    let producer = producer(
        &request.transactional_id,
        request.producer_id,
        request.producer_epoch,
        cx.version >= BUMPS_EPOCH,
    );
    // The fields that all requests share. `into_requests` adds the offsets.
    let commit = wire::OffsetCommitRequest {
        group: shared(&request.group_id),
        member: shared(&request.member_id),
        instance: request.group_instance_id.as_deref().map(shared),
        generation: optional(request.generation_id_or_member_epoch),
        offsets: Vec::new(),
    };
    let requests = offsets.into_requests(commit).map(|commit| {
        let producer = producer.clone();
        ExternalRequest::TxnOffsetCommit(Box::new(wire::TransactionalCommitRequest { producer, commit }))
    });
    TranslatedRequest::new(requests, move |mut responses, cx| {
        let mut error = 0;
        for topic in &mut response.topics {
            // There is a response for each topic, or only one, whose error then applies to all topics.
            if responses.len() > 0 {
                error = match next!(responses, TxnOffsetCommit) {
                    // A producer does not know the errors of KIP-848.
                    ErrorCode::StaleMemberEpoch => ErrorCode::IllegalGeneration as i16,
                    // A client knows `TRANSACTION_ABORTABLE` from version 4, and never gets `PRODUCER_FENCED` here.
                    error => compatible_error_code(error, cx.version >= 4, false),
                };
            }
            // The partitions without an error so far are those that the coordinator's result applies to.
            let passed = topic
                .partitions
                .iter_mut()
                .filter(|partition| partition.error_code == 0);
            passed.for_each(|partition| partition.error_code = error);
        }
        Ok(response)
    })
}

/// Handles EndTxn. A client knows `TRANSACTION_ABORTABLE` from version 4, and `PRODUCER_FENCED` from version 2.
pub(super) fn end(request: EndTxnRequest, cx: &mut Context) -> TranslatedRequest<EndTxnResponse> {
    let EndTxnRequest {
        transactional_id,
        producer_id,
        producer_epoch,
        committed,
        ..
    } = request;
    let end = wire::EndTransactionRequest {
        producer: producer(
            &transactional_id,
            producer_id,
            producer_epoch,
            cx.version >= BUMPS_EPOCH,
        ),
        commit: committed,
    };
    TranslatedRequest::new([ExternalRequest::EndTxn(end)], |mut responses, cx| {
        let ended = next!(responses, EndTxn);
        let (producer_id, epoch) = id_and_epoch_on_wire(ended.error, ended.producer_id, ended.epoch);
        Ok(EndTxnResponse::default()
            .with_error_code(compatible_error_code(ended.error, cx.version >= 4, cx.version >= 2))
            .with_producer_id(producer_id)
            .with_producer_epoch(epoch))
    })
}
