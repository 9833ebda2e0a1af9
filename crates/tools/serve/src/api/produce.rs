//! Translates Produce requests.

use super::context::{UNKNOWN, micros, shared};
use super::{Context, TranslatedRequest};
use crate::records::{BatchRefusal, DecompressionBudget};
use kafka_protocol::ResponseError;
use kafka_protocol::messages::produce_response::{
    BatchIndexAndErrorMessage, PartitionProduceResponse, TopicProduceResponse,
};
use kafka_protocol::messages::{ProduceRequest, ProduceResponse};
use partitura_engine::base::{ErrorCode, PartitionId};
use partitura_engine::log::ExternalBatch;
use partitura_engine::server::broker::Replica;
use partitura_engine::wire::{
    Acks, ExternalProduce, ExternalRequest, ProducedPartition, Transactional, key_is_required,
};

/// From this version on, a request has topic ids instead of names.
const WITH_TOPIC_IDS: i16 = 13;

/// Handles Produce. The response first gets a result for each partition, with the error of any batch that is refused
/// here. The simulated broker's results are filled in later.
pub(super) fn produce(request: ProduceRequest, cx: &mut Context) -> TranslatedRequest<ProduceResponse> {
    let acks = match request.acks {
        0 => Some(Acks::None),
        1 => Some(Acks::Leader),
        -1 => Some(Acks::All),
        _ => None,
    };
    let mut produce = ExternalProduce {
        // With invalid `acks`, every batch is refused below, but the client still needs a response.
        acks: acks.unwrap_or(Acks::Leader),
        timeout_us: micros(request.timeout_ms),
        transaction: None,
        batches: Vec::new(),
    };
    let mut response = ProduceResponse::default();
    // This limits how much the batches of one request may unpack to.
    let mut budget = DecompressionBudget::default();
    let mut last_refusal = None;
    let transactional_id = request.transactional_id.as_ref().map(|id| id.as_str());
    for topic in &request.topic_data {
        let has_id = cx.version >= WITH_TOPIC_IDS;
        let id = if has_id {
            cx.topic_by_uuid(topic.topic_id)
        } else {
            cx.topic(&topic.name)
        };
        // The response must not keep the bytes of the request alive.
        let mut results = TopicProduceResponse::default()
            .with_name(super::context::text(&topic.name).into())
            .with_topic_id(topic.topic_id);
        for data in &topic.partition_data {
            let partition = cx.partition(id, data.index);
            let bytes = data.records.as_deref().unwrap_or_default();
            let admitted = match acks {
                None => Err(BatchRefusal::new(
                    ResponseError::InvalidRequiredAcks,
                    "acks must be 0, 1 or all.",
                )),
                _ if has_id && id.is_none_or(|id| cx.world.metadata().is_deleted(id)) => Err(BatchRefusal::new(
                    ResponseError::UnknownTopicId,
                    "There is no topic with this id.",
                )),
                _ if partition == UNKNOWN => Err(BatchRefusal::new(
                    ResponseError::UnknownTopicOrPartition,
                    "There is no such topic or partition.",
                )),
                _ => budget
                    .read(bytes)
                    .and_then(|batch| add(&mut produce, (partition, batch, bytes), transactional_id, cx)),
            };
            let mut result = PartitionProduceResponse::default()
                .with_index(data.index)
                .with_base_offset(-1);
            if let Err(BatchRefusal { error, message }) = admitted {
                result.error_code = error.code();
                result.error_message = Some(message.clone().into());
                last_refusal = Some(message);
            }
            results.partition_responses.push(result);
        }
        response.responses.push(results);
    }

    let mut call = TranslatedRequest::new([ExternalRequest::Produce(produce)], move |mut responses, cx| {
        let produced = next!(responses, Produce);
        let all = response
            .responses
            .iter_mut()
            .flat_map(|topic| &mut topic.partition_responses);
        // Only the batches that were not refused above have reached the broker, in the same order.
        for (result, appended) in all.filter(|result| result.error_code == 0).zip(&produced.partitions) {
            fill(result, appended, cx);
            let record_errors = produced
                .record_errors
                .iter()
                .filter(|(partition, _)| *partition == appended.partition);
            let partition_name = || {
                format!(
                    "{}-{}",
                    cx.world.names().topic(appended.partition.topic),
                    appended.partition.index
                )
            };
            // `InvalidRecord` means a missing key. The only other error of a single record, an invalid timestamp, has
            // its own code.
            let message =
                (appended.error == ErrorCode::InvalidRecord).then(|| key_is_required(partition_name()).into());
            let error = BatchIndexAndErrorMessage::default().with_batch_index_error_message(message);
            result.record_errors = record_errors
                .map(|(_, index)| error.clone().with_batch_index(index.cast_signed()))
                .collect();
        }
        Ok(response.with_throttle_time_ms(produced.throttle_ms.try_into().unwrap_or(i32::MAX)))
    });
    // With acks=0 no response can carry an error, so the connection is closed instead.
    if acks == Some(Acks::None) {
        call.then_close = last_refusal.map(|why| format!("a write with acks=0 has failed: {why}"));
    }
    call
}

/// Stores the bytes of a batch, and adds it to `produce`. Refuses a second batch for a partition, and a batch that does
/// not belong to the same transaction as the others.
fn add(
    produce: &mut ExternalProduce,
    (partition, mut batch, bytes): (PartitionId, ExternalBatch, &[u8]),
    transactional_id: Option<&str>,
    cx: &mut Context,
) -> Result<(), BatchRefusal> {
    let transactional_sequence = if batch.is_transactional { batch.sequence } else { None };
    let transaction = match (transactional_sequence, transactional_id) {
        (None, _) => None,
        (Some(_), None) => {
            return Err(BatchRefusal::new(
                ResponseError::TransactionalIdAuthorizationFailed,
                "A transactional batch needs a transactional id.",
            ));
        }
        // Clients use version 12 only if they support `transaction.version` 2 (KIP-890).
        (Some(sequence), Some(id)) => Some(Box::new(Transactional {
            id: shared(id),
            producer_id: sequence.producer_id,
            epoch: sequence.epoch,
            bumps_epoch: cx.version >= 12,
        })),
    };
    if produce.batches.iter().any(|(other, _)| *other == partition) {
        return Err(BatchRefusal::new(
            ResponseError::InvalidRecord,
            "A write can have one batch for each partition.",
        ));
    }
    if !produce.batches.is_empty() && produce.transaction != transaction {
        return Err(BatchRefusal::new(
            ResponseError::InvalidRecord,
            "All batches of a write must belong to the same transaction.",
        ));
    }
    batch.payload = cx.storage.store(bytes, batch.records.len())?;
    produce.transaction = transaction;
    produce.batches.push((partition, batch));
    Ok(())
}

/// Copies the broker's result for one partition into the response.
fn fill(result: &mut PartitionProduceResponse, produced: &ProducedPartition, cx: &Context) {
    result.error_code = super::transactions::compatible_error_code(produced.error, cx.version >= 11, true);
    let replica = cx
        .world
        .broker_of(cx.state.endpoint.broker)
        .and_then(|broker| broker.replica(produced.partition));
    let log = replica.map(Replica::log);
    result.log_start_offset = log.map_or(-1, |log| log.start().signed());
    if produced.error == ErrorCode::None {
        let entry = log.and_then(|log| log.entries_from(produced.base_offset).next());
        result.base_offset = produced.base_offset.signed();
        result.log_append_time_ms = cx.millis(entry.and_then(|entry| entry.batch.log_append_time()));
    }
}
