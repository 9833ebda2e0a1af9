//! The requests with which a tool finds and aborts a transaction that hangs (KIP-664): DescribeProducers,
//! DescribeTransactions, ListTransactions and WriteTxnMarkers.

use super::context::{by_topic, code, or_minus_one, text};
use super::{Context, TranslatedRequest};
use kafka_protocol::messages::write_txn_markers_response::{
    WritableTxnMarkerPartitionResult, WritableTxnMarkerResult, WritableTxnMarkerTopicResult,
};
use kafka_protocol::messages::{
    DescribeProducersRequest, DescribeProducersResponse, DescribeTransactionsRequest, DescribeTransactionsResponse,
    ListTransactionsRequest, ListTransactionsResponse, WriteTxnMarkersRequest, WriteTxnMarkersResponse,
    describe_producers_response as producers, describe_transactions_response as described,
    list_transactions_response as listed,
};
use partitura_engine::base::{ErrorCode, Offset};
use partitura_engine::log::{Marker, TransactionMetadata, TransactionState};
use partitura_engine::wire::{AdminApi, ExternalRequest, WriteMarkersRequest, check_topic_name};

/// The transaction states that Kafka has and the engine lacks. They are too short-lived to be observed.
const PASSING_STATES: [&str; 2] = ["Dead", "PrepareEpochFence"];

fn producers_of(topic: &str, index: i32, cx: &Context) -> Result<Vec<producers::ProducerState>, ErrorCode> {
    check_topic_name(topic).map_err(|_| ErrorCode::InvalidTopicException)?;
    cx.authorize(AdminApi::DescribeProducers, topic)?;
    let all = cx.replica(topic, index)?.log().producers().iter().map(|(id, state)| {
        producers::ProducerState::default()
            .with_producer_id(id.cast_signed().into())
            .with_producer_epoch(state.epoch.into())
            .with_last_sequence(or_minus_one(state.last().map(|last| last.last_sequence)))
            .with_last_timestamp(cx.millis(Some(state.last_timestamp_us.cast_signed())))
            .with_coordinator_epoch(or_minus_one(state.coordinator_epoch))
            .with_current_txn_start_offset(state.open_from.map_or(-1, Offset::signed))
    });
    Ok(all.collect())
}

/// Handles DescribeProducers from the state of the partitions, without a request to the simulated broker.
pub(super) fn describe_producers(
    request: DescribeProducersRequest,
    _: &mut Context,
) -> TranslatedRequest<DescribeProducersResponse> {
    TranslatedRequest::new([], move |_, cx| {
        let topics = request.topics.into_iter().map(|topic| {
            let partitions = topic.partition_indexes.iter().map(|&index| {
                let found = producers_of(&topic.name, index, cx);
                producers::PartitionResponse::default()
                    .with_partition_index(index)
                    .with_error_code(code(&found))
                    .with_active_producers(found.unwrap_or_default())
            });
            producers::TopicResponse::default()
                .with_partitions(partitions.collect())
                .with_name(topic.name)
        });
        Ok(DescribeProducersResponse::default().with_topics(topics.collect()))
    })
}

/// The transactional ids that this broker coordinates.
fn own_transactions<'w>(cx: &Context<'w>) -> impl Iterator<Item = (&'w str, &'w TransactionMetadata)> {
    let broker = cx.world.broker_of(cx.state.endpoint.broker).into_iter();
    broker.flat_map(|broker| broker.coordinator().transactions().map(|(id, state)| (&**id, state)))
}

fn start_ms(state: &TransactionMetadata, cx: &Context) -> i64 {
    cx.millis((state.state != TransactionState::Empty).then(|| state.started_us.cast_signed()))
}

/// Describes a transactional id that this broker coordinates, without the topics that the user may not describe.
fn transaction(id: &str, cx: &Context) -> Result<described::TransactionState, ErrorCode> {
    cx.authorize(AdminApi::DescribeTransactions, id)?;
    let (_, state) = own_transactions(cx).find(|(own, _)| *own == id).ok_or(match id {
        "" => ErrorCode::InvalidRequest,
        _ if cx.world.transaction_coordinator(id) == Some(cx.state.endpoint.broker) => {
            ErrorCode::TransactionalIdNotFound
        }
        _ => ErrorCode::NotCoordinator,
    })?;
    let topics = by_topic(&state.partitions).into_iter().map(|(topic, indexes)| {
        described::TopicData::default()
            .with_topic(cx.topic_name(topic))
            .with_partitions(indexes)
    });
    let topics = topics.filter(|own| cx.authorize(AdminApi::DescribeTopics, &own.topic).is_ok());
    Ok(described::TransactionState::default()
        .with_transaction_state(state.state.name().into())
        .with_transaction_timeout_ms((state.timeout_us / 1_000) as i32)
        .with_transaction_start_time_ms(start_ms(state, cx))
        .with_producer_id(state.producer_id.cast_signed().into())
        .with_producer_epoch(state.epoch.cast_signed())
        .with_topics(topics.collect()))
}

pub(super) fn describe(
    request: DescribeTransactionsRequest,
    _: &mut Context,
) -> TranslatedRequest<DescribeTransactionsResponse> {
    TranslatedRequest::new([], move |_, cx| {
        let states = request.transactional_ids.into_iter().map(|id| {
            let refused = |error| described::TransactionState::default().with_error_code(error as i16);
            transaction(&id, cx).unwrap_or_else(refused).with_transactional_id(id)
        });
        Ok(DescribeTransactionsResponse::default().with_transaction_states(states.collect()))
    })
}

/// Handles ListTransactions from the state of this broker's coordinator, without a request to the simulated broker. An
/// empty filter and a negative duration match every transaction.
pub(super) fn list(request: ListTransactionsRequest, _: &mut Context) -> TranslatedRequest<ListTransactionsResponse> {
    TranslatedRequest::new([], move |_, cx| {
        let response = ListTransactionsResponse::default();
        let states = &request.state_filters;
        let ids = &request.producer_id_filters;
        let pattern = request.transactional_id_pattern.as_deref().unwrap_or_default();
        let Ok(pattern) = super::consumer_group::whole_match(pattern) else {
            return Ok(response.with_error_code(ErrorCode::InvalidRegularExpression as i16));
        };
        let now_ms = cx.millis(Some(cx.world.now().cast_signed()));
        let matching = own_transactions(cx).filter(|(id, transaction)| {
            (states.is_empty() || states.iter().any(|state| **state == *transaction.state.name()))
                && (ids.is_empty() || ids.contains(&transaction.producer_id.cast_signed().into()))
                && (request.duration_filter < 0 || now_ms - start_ms(transaction, cx) > request.duration_filter)
                && pattern.as_ref().is_none_or(|pattern| pattern.is_match(id))
                && cx.authorize(AdminApi::DescribeTransactions, id).is_ok()
        });
        let matching = matching.map(|(id, transaction)| {
            listed::TransactionState::default()
                .with_transactional_id(text(id).into())
                .with_producer_id(transaction.producer_id.cast_signed().into())
                .with_transaction_state(transaction.state.name().into())
        });
        // The response lists the filters that name no state. Kafka also has `PASSING_STATES`, which the engine lacks.
        let known = [&TransactionState::ALL.map(TransactionState::name)[..], &PASSING_STATES].concat();
        let unknown = states.iter().filter(|state| !known.contains(&state.as_str()));
        Ok(response
            .with_transaction_states(matching.collect())
            .with_unknown_state_filters(unknown.cloned().collect()))
    })
}

/// Handles WriteTxnMarkers, with one request to the simulated broker for each marker.
pub(super) fn write_markers(
    request: WriteTxnMarkersRequest,
    cx: &mut Context,
) -> TranslatedRequest<WriteTxnMarkersResponse> {
    // The simulated broker refuses an unauthorised request, too, but its response then lists no partition that could
    // carry the error.
    let allowed = cx.authorize(AdminApi::AbortTransaction, "");
    let requests = request.markers.iter().map(|requested| {
        let marker = Marker {
            producer_id: requested.producer_id.0.cast_unsigned(),
            epoch: requested.producer_epoch.cast_unsigned(),
            commit: requested.transaction_result,
            // The engine's epochs are unsigned, so a negative one becomes the oldest.
            coordinator_epoch: requested.coordinator_epoch.try_into().unwrap_or(0),
        };
        let topics = requested.topics.iter();
        ExternalRequest::WriteTxnMarkers(WriteMarkersRequest {
            marker,
            bumps_epoch: false,
            partitions: cx.partitions(topics.map(|topic| (cx.topic(&topic.name), &topic.partition_indexes))),
        })
    });
    TranslatedRequest::new(Vec::from_iter(requests), move |mut responses, cx| {
        let mut response = WriteTxnMarkersResponse::default();
        for requested in request.markers {
            let written = next!(responses, WriteTxnMarkers);
            let topics = requested.topics.into_iter().map(|topic| {
                let partitions = topic.partition_indexes.iter().map(|&index| {
                    let id = cx.partition(cx.topic(&topic.name), index);
                    let result = written.iter().find(|result| result.partition == id);
                    let error = result.map_or(ErrorCode::UnknownTopicOrPartition, |result| result.error);
                    WritableTxnMarkerPartitionResult::default()
                        .with_partition_index(index)
                        .with_error_code(allowed.err().unwrap_or(error) as i16)
                });
                WritableTxnMarkerTopicResult::default()
                    .with_partitions(partitions.collect())
                    .with_name(topic.name)
            });
            let result = WritableTxnMarkerResult::default().with_producer_id(requested.producer_id);
            response.markers.push(result.with_topics(topics.collect()));
        }
        Ok(response)
    })
}
