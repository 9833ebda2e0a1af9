//! ShareFetch and ShareAcknowledge (KIP-932). The simulated broker gets a ShareAcknowledge as a ShareFetch that
//! requests no records.

use super::context::{UNKNOWN, micros, optional, shared};
use super::share_group::member;
use super::share_session::{FINAL_EPOCH, INITIAL_EPOCH, Key};
use super::{Context, TranslatedRequest};
use crate::ServeLimits;
use crate::records::write_entry;
use kafka_protocol::ResponseError;
use kafka_protocol::messages::share_acknowledge_response::{self as acknowledged, ShareAcknowledgeTopicResponse};
use kafka_protocol::messages::share_fetch_request::{AcknowledgementBatch, FetchPartition, FetchTopic};
use kafka_protocol::messages::share_fetch_response::{AcquiredRecords, PartitionData, ShareFetchableTopicResponse};
use kafka_protocol::messages::{
    ShareAcknowledgeRequest, ShareAcknowledgeResponse, ShareFetchRequest, ShareFetchResponse,
};
use partitura_engine::base::{ErrorCode, Offset, PartitionId};
use partitura_engine::wire::{self, AcknowledgeType, AcquireMode, ExternalRequest, SharePartitionResponse};
use std::collections::BTreeMap;

pub(super) fn fetch(request: ShareFetchRequest, cx: &mut Context) -> TranslatedRequest<ShareFetchResponse> {
    exchange(&request, true, cx, |response| response)
}

/// Translates a ShareAcknowledge, by converting it to a ShareFetch and the response back.
pub(super) fn acknowledge(
    request: ShareAcknowledgeRequest,
    cx: &mut Context,
) -> TranslatedRequest<ShareAcknowledgeResponse> {
    let topics = request.topics.into_iter().map(|topic| {
        let partitions = topic.partitions.into_iter().map(|own| {
            let batches = own.acknowledgement_batches.into_iter().map(|batch| {
                AcknowledgementBatch::default()
                    .with_first_offset(batch.first_offset)
                    .with_last_offset(batch.last_offset)
                    .with_acknowledge_types(batch.acknowledge_types)
            });
            FetchPartition::default()
                .with_partition_index(own.partition_index)
                .with_acknowledgement_batches(batches.collect())
        });
        FetchTopic::default()
            .with_topic_id(topic.topic_id)
            .with_partitions(partitions.collect())
    });
    let as_fetch = ShareFetchRequest::default()
        .with_group_id(request.group_id)
        .with_member_id(request.member_id)
        .with_share_session_epoch(request.share_session_epoch)
        .with_topics(topics.collect());
    let is_fetch = false;
    exchange(&as_fetch, is_fetch, cx, |response| {
        let topics = response.responses.into_iter().map(|topic| {
            let partitions = topic.partitions.iter().map(|own| {
                let mut data = acknowledged::PartitionData::default();
                (data.current_leader.leader_id, data.current_leader.leader_epoch) = NO_LEADER;
                data.with_partition_index(own.partition_index)
                    .with_error_code(own.acknowledge_error_code)
            });
            ShareAcknowledgeTopicResponse::default()
                .with_topic_id(topic.topic_id)
                .with_partitions(partitions.collect())
        });
        ShareAcknowledgeResponse::default()
            .with_error_code(response.error_code)
            .with_acquisition_lock_timeout_ms(response.acquisition_lock_timeout_ms)
            .with_responses(topics.collect())
    })
}

/// The maximum length of a member id, which is that of a UUID as text.
const LONGEST_MEMBER_ID: usize = 36;

/// The value of `ShareAcquireMode` for `share.acquire.mode=record_limit` (KIP-1206).
const RECORD_LIMIT: i8 = 1;

/// The leader id and epoch that give no hint of the current leader, so that the client refreshes its metadata.
const NO_LEADER: (i32, i32) = (-1, -1);

/// Translates a ShareFetch, or a ShareAcknowledge in that form if `is_fetch` is false. `finish` converts the response
/// to the type that the client expects.
fn exchange<R: 'static>(
    request: &ShareFetchRequest,
    is_fetch: bool,
    cx: &mut Context,
    finish: fn(ShareFetchResponse) -> R,
) -> TranslatedRequest<R> {
    let refusal = move |error: i16| finish(ShareFetchResponse::default().with_error_code(error));
    let (fetch, mut results) = match for_broker(request, is_fetch, cx) {
        Ok(both) => both,
        Err(error) => return TranslatedRequest::answered(refusal(error.code())),
    };
    let group = fetch.group.clone();
    TranslatedRequest::new([ExternalRequest::ShareFetch(fetch)], move |mut responses, cx| {
        for fetched in next!(responses, ShareFetch).partitions {
            // The simulated broker reports this for each partition, but it fails the whole request.
            if fetched.error == ErrorCode::GroupAuthorizationFailed {
                return Ok(refusal(fetched.error as i16));
            }
            let key = (cx.uuid(fetched.partition.topic), fetched.partition.index.into());
            fill(results.entry(key).or_default(), &fetched, cx)?;
        }
        let lock_us = cx.world.share_group_config(&group).record_lock_duration_us;
        let mut response = ShareFetchResponse::default().with_acquisition_lock_timeout_ms((lock_us / 1_000) as i32);
        // The results are sorted by topic, so the partitions of one topic follow each other.
        for ((topic, index), mut data) in results {
            (data.current_leader.leader_id, data.current_leader.leader_epoch) = NO_LEADER;
            let data = data.with_partition_index(index);
            match response.responses.last_mut() {
                Some(last) if last.topic_id == topic => last.partitions.push(data),
                _ => response.responses.push(
                    ShareFetchableTopicResponse::default()
                        .with_topic_id(topic)
                        .with_partitions(vec![data]),
                ),
            }
        }
        Ok(finish(response))
    })
}

/// Validates a ShareFetch and advances its share session. Returns the request for the broker, and the partition results
/// known so far. `is_fetch` is false for a ShareAcknowledge in the form of a ShareFetch.
fn for_broker(
    request: &ShareFetchRequest,
    is_fetch: bool,
    cx: &mut Context,
) -> Result<(wire::ShareFetchRequest, BTreeMap<Key, PartitionData>), ResponseError> {
    let names = request.group_id.as_ref().zip(request.member_id.as_ref());
    let (group, id) = names
        .filter(|(group, id)| !group.is_empty() && (1..=LONGEST_MEMBER_ID).contains(&id.len()))
        .ok_or(ResponseError::InvalidRequest)?;
    // The partitions that the request lists, each with its acknowledgements.
    let mut listed: BTreeMap<Key, Vec<&AcknowledgementBatch>> = BTreeMap::new();
    for topic in &request.topics {
        for own in &topic.partitions {
            let batches = listed.entry((topic.topic_id, own.partition_index)).or_default();
            batches.extend(&own.acknowledgement_batches);
        }
    }

    let member = member(group, id);
    let epoch = request.share_session_epoch;
    // Only a fetch can open a session, and a new session has nothing to acknowledge.
    match epoch {
        INITIAL_EPOCH if !is_fetch => return Err(ResponseError::InvalidShareSessionEpoch),
        INITIAL_EPOCH if listed.values().any(|own| !own.is_empty()) => return Err(ResponseError::InvalidRequest),
        _ => {}
    }
    let added = if is_fetch {
        Vec::from_iter(listed.keys().copied())
    } else {
        Vec::new()
    };
    let forgotten = request.forgotten_topics_data.iter();
    let forgotten = forgotten.flat_map(|topic| topic.partitions.iter().map(|index| (topic.topic_id, *index)));
    let session = (cx.state.share_sessions).advance(member, epoch, &added, &Vec::from_iter(forgotten))?;

    let mut results: BTreeMap<Key, PartitionData> = listed.keys().map(|key| (*key, PartitionData::default())).collect();
    let mut partitions = Vec::new();
    // Adds a partition to the request, and with `fetch` reads from it. An unknown partition is left out, and invalid
    // acknowledgements are dropped. Both get their error here.
    let mut add = |key: Key, batches: &[&AcknowledgementBatch], fetch: bool| {
        let partition = find(key, cx);
        let acknowledgements = acknowledgements(batches);
        if let Some(error) = partition.err().or(acknowledgements.as_ref().err().copied()) {
            let result = results.entry(key).or_default();
            result.error_code = partition.err().map_or(0, |error| error.code());
            result.acknowledge_error_code = if batches.is_empty() { 0 } else { error.code() };
        }
        partitions.extend(partition.map(|partition| wire::SharePartitionRequest {
            partition,
            acknowledgements: acknowledgements.unwrap_or_default(),
            fetch,
        }));
    };
    // A fetch reads from all partitions of its session. The other listed partitions only have acknowledgements.
    if is_fetch {
        let reads = true;
        for key in session {
            add(key, &listed.remove(&key).unwrap_or_default(), reads);
        }
    }
    let reads = false;
    for (key, batches) in listed {
        add(key, &batches, reads);
    }

    let fetch = wire::ShareFetchRequest {
        group: shared(group),
        member,
        is_final: epoch == FINAL_EPOCH,
        max_wait_us: micros(request.max_wait_ms),
        max_bytes: optional(request.max_bytes).unwrap_or(0).min(ServeLimits::FETCH_BYTES),
        max_records: optional(request.max_records).unwrap_or(0),
        acquire_mode: match request.share_acquire_mode {
            RECORD_LIMIT => AcquireMode::RecordLimit,
            _ => AcquireMode::BatchOptimized,
        },
        partitions,
    };
    Ok((fetch, results))
}

fn find((topic, index): Key, cx: &Context) -> Result<PartitionId, ResponseError> {
    let exists = |id: &_| cx.world.metadata().topics.contains_key(id);
    let topic = cx.topic_by_uuid(topic).filter(exists);
    match cx.partition(topic, index) {
        _ if topic.is_none() => Err(ResponseError::UnknownTopicId),
        UNKNOWN => Err(ResponseError::UnknownTopicOrPartition),
        partition => Ok(partition),
    }
}

/// Validates and converts acknowledgement batches. They must ascend, and have one type for all offsets or one per
/// offset (`KafkaApis.validateAcknowledgementBatches`).
fn acknowledgements(batches: &[&AcknowledgementBatch]) -> Result<Vec<wire::AcknowledgementBatch>, ResponseError> {
    let mut all: Vec<wire::AcknowledgementBatch> = Vec::new();
    for batch in batches {
        let types = &batch.acknowledge_types;
        let mut first = Offset(batch.first_offset.cast_unsigned());
        let last = Offset(batch.last_offset.cast_unsigned());
        let is_valid = (0..=batch.last_offset).contains(&batch.first_offset)
            && all.last().is_none_or(|before| before.last < first)
            && (types.len() == 1 || types.len() as u64 == (last - first).offsets() + 1);
        if !is_valid {
            return Err(ResponseError::InvalidRequest);
        }
        // The engine's batches have one type each, so every run of equal types becomes a batch.
        for run in types.chunk_by(PartialEq::eq) {
            let kind = match run[0] {
                1 => AcknowledgeType::Accept,
                2 => AcknowledgeType::Release,
                // 0 is a gap: the client found no record at that offset. Kafka archives gaps and rejected records
                // alike.
                0 | 3 => AcknowledgeType::Reject,
                4 => AcknowledgeType::Renew,
                _ => return Err(ResponseError::InvalidRequest),
            };
            // A single type covers all offsets of the batch, however many there are.
            let is_whole = run.len() == types.len();
            let last = if is_whole { last } else { first + run.len() as u64 - 1 };
            all.push(wire::AcknowledgementBatch { first, last, kind });
            first = last + 1;
        }
    }
    Ok(all)
}

/// Copies the broker's result for one partition into `data`, with the records in Kafka's binary format.
fn fill(data: &mut PartitionData, fetched: &SharePartitionResponse, cx: &mut Context) -> Result<(), String> {
    data.error_code = fetched.error as i16;
    // Keep the error of acknowledgements that were found invalid before the request reached the broker.
    if data.acknowledge_error_code == 0 {
        data.acknowledge_error_code = fetched.acknowledge_error as i16;
    }
    let mut records = Vec::new();
    for entry in &fetched.entries {
        write_entry(entry, cx.world, &mut cx.storage.payloads, &mut records)?;
    }
    data.records = Some(records.into());
    let acquired = fetched.acquired.iter().map(|range| {
        AcquiredRecords::default()
            .with_first_offset(range.first.signed())
            .with_last_offset(range.last.signed())
            .with_delivery_count(range.delivery_count.cast_signed())
    });
    data.acquired_records = acquired.collect();
    Ok(())
}
