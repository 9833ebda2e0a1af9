//! Fetch, ListOffsets and OffsetForLeaderEpoch.

use super::context::{code, micros, optional, or_minus_one, shared};
use super::validation::keep_last_of_all;
use super::{Context, TranslatedRequest};
use crate::ServeLimits;
use crate::records::write_entry;
use kafka_protocol::ResponseError;
use kafka_protocol::messages::fetch_response::{
    AbortedTransaction, EpochEndOffset, FetchableTopicResponse, PartitionData,
};
use kafka_protocol::messages::list_offsets_response::{ListOffsetsPartitionResponse, ListOffsetsTopicResponse};
use kafka_protocol::messages::offset_for_leader_epoch_response::{self as epochs, OffsetForLeaderTopicResult};
use kafka_protocol::messages::{
    FetchRequest, FetchResponse, ListOffsetsRequest, ListOffsetsResponse, OffsetForLeaderEpochRequest,
    OffsetForLeaderEpochResponse,
};
use partitura_engine::base::{ErrorCode, Offset};
use partitura_engine::log::timestamp_since;
use partitura_engine::wire::{
    self, EpochQuery, ExternalRequest, FetchedPartition, IsolationLevel, OffsetSpec, ServedBy,
};

fn isolation(level: i8) -> Result<IsolationLevel, String> {
    match level {
        0 => Ok(IsolationLevel::ReadUncommitted),
        1 => Ok(IsolationLevel::ReadCommitted),
        _ => Err(format!("Kafka has no isolation level {level}")),
    }
}

/// Handles Fetch. The server keeps the client's fetch session (KIP-227), so the simulated broker always gets a full
/// fetch. A malformed request closes the connection.
pub(super) fn fetch(mut request: FetchRequest, cx: &mut Context) -> TranslatedRequest<FetchResponse> {
    let mut wanted = request.topics.iter().flat_map(|topic| &topic.partitions);
    let isolation = match isolation(request.isolation_level) {
        Ok(_) if request.max_bytes < 0 || wanted.any(|own| own.partition_max_bytes < 0) => {
            return TranslatedRequest::closing("a fetch asks for a negative number of bytes".to_owned());
        }
        Ok(isolation) => isolation,
        Err(why) => return TranslatedRequest::closing(why),
    };
    let lists = request
        .topics
        .iter_mut()
        .map(|own| ((&own.topic, own.topic_id), &mut own.partitions));
    // If a partition is listed twice, its last entry counts.
    keep_last_of_all(lists, |own| own.partition);

    // Only a follower sets a replica id, and a real client is never one. Such a fetch does not wait for records,
    // because its partitions get `NOT_LEADER_OR_FOLLOWER`.
    let is_replica = request.replica_id.0 >= 0 || request.replica_state.replica_id.0 >= 0;
    // An incremental fetch is expanded to all partitions of its session. A new session gets its id from the time, so
    // that it is unlikely to match a session of an earlier connection.
    let fresh_id = (cx.world.now() % i32::MAX as u64) as i32;
    let session = match cx.state.fetch_sessions.expand_request(&mut request, fresh_id) {
        Ok(id) => id,
        Err(error) => return TranslatedRequest::answered(FetchResponse::default().with_error_code(error.code())),
    };

    let has_topic_ids = cx.version >= 13;
    let non_negative = |bytes: i32| optional(bytes).unwrap_or(0);
    let mut partitions = Vec::new();
    for topic in &request.topics {
        let id = if has_topic_ids {
            cx.topic_by_uuid(topic.topic_id)
        } else {
            cx.topic(&topic.topic)
        };
        partitions.extend(topic.partitions.iter().map(|wanted| wire::FetchPartition {
            partition: cx.partition(id, wanted.partition),
            // A negative offset becomes one far beyond the end of any log, so that it is out of range, too.
            fetch_offset: Offset(wanted.fetch_offset.try_into().unwrap_or(u64::MAX / 2)),
            current_leader_epoch: optional(wanted.current_leader_epoch),
            last_fetched_epoch: optional(wanted.last_fetched_epoch),
            log_start: Offset::ZERO,
            max_bytes: non_negative(wanted.partition_max_bytes),
            is_idle: false,
        }));
    }
    let fetch = wire::FetchRequest {
        replica: None,
        rack: Some(shared(&request.rack_id)).filter(|rack| !rack.is_empty()),
        isolation,
        max_wait_us: if is_replica { 0 } else { micros(request.max_wait_ms) },
        min_bytes: non_negative(request.min_bytes),
        max_bytes: non_negative(request.max_bytes).min(ServeLimits::FETCH_BYTES),
        partitions: partitions.into(),
        is_incremental: false,
    };

    TranslatedRequest::new([ExternalRequest::Fetch(fetch)], move |mut responses, cx| {
        let fetched = next!(responses, Fetch);
        let mut response =
            FetchResponse::default().with_throttle_time_ms(fetched.throttle_ms.try_into().unwrap_or(i32::MAX));
        // The results are in the order of the requested partitions.
        let mut results = fetched.partitions.iter();
        // A throttled fetch has no partitions, and then the response lists no topics.
        let topics = if fetched.partitions.is_empty() {
            Vec::new()
        } else {
            request.topics
        };
        for topic in topics {
            // The request names the topic by an id that is unknown or deleted.
            let is_gone = has_topic_ids
                && cx
                    .topic_by_uuid(topic.topic_id)
                    .is_none_or(|id| cx.world.metadata().is_deleted(id));
            let partitions = topic.partitions.iter().zip(&mut results).map(|(wanted, fetched)| {
                Ok(partition_data(fetched, is_gone, is_replica, cx)?.with_partition_index(wanted.partition))
            });
            let partitions = partitions.collect::<Result<_, String>>()?;
            response.responses.push(
                FetchableTopicResponse::default()
                    .with_topic(topic.topic)
                    .with_topic_id(topic.topic_id)
                    .with_partitions(partitions),
            );
        }
        // In a session, only the first response (epoch 0) has all partitions. Later ones have those that changed.
        cx.state
            .fetch_sessions
            .trim_response(session, request.session_epoch == 0, &mut response);
        Ok(response)
    })
}

/// Translates the result for one partition. `is_gone` says that the request names its topic by an unknown or deleted
/// id, and `is_replica` that the client claims to be a follower.
fn partition_data(
    fetched: &FetchedPartition,
    is_gone: bool,
    is_replica: bool,
    cx: &mut Context,
) -> Result<PartitionData, String> {
    // A partition with an error has no high watermark.
    let mut data = PartitionData::default().with_high_watermark(-1);
    data.error_code = match fetched.error {
        ErrorCode::UnknownTopicOrPartition if is_gone => ResponseError::UnknownTopicId.code(),
        ErrorCode::None if is_replica => ErrorCode::NotLeaderOrFollower as i16,
        // Reading from a follower came with version 11 (KIP-392).
        ErrorCode::None | ErrorCode::OffsetOutOfRange if fetched.served_by == ServedBy::Follower && cx.version < 11 => {
            ErrorCode::NotLeaderOrFollower as i16
        }
        error => error as i16,
    };
    if data.error_code != 0 {
        return Ok(data);
    }

    let mut records = Vec::new();
    for entry in &fetched.entries {
        write_entry(entry, cx.world, &mut cx.storage.payloads, &mut records)?;
    }
    if let Some(end) = fetched.diverging {
        data.diverging_epoch = EpochEndOffset::default()
            .with_epoch(end.epoch.cast_signed())
            .with_end_offset(end.end_offset.signed());
    }
    if let ServedBy::PreferredReplica(broker) = fetched.served_by {
        data.preferred_read_replica = cx.node_id(broker);
    }
    let aborted = fetched.aborted.iter().map(|aborted| {
        AbortedTransaction::default()
            .with_producer_id(aborted.producer_id.cast_signed().into())
            .with_first_offset(aborted.first_offset.signed())
    });
    Ok(data
        .with_high_watermark(fetched.high_watermark.signed())
        .with_last_stable_offset(fetched.last_stable.signed())
        .with_log_start_offset(fetched.log_start.signed())
        .with_aborted_transactions(Some(aborted.collect()))
        .with_records(Some(records.into())))
}

/// Returns the first ListOffsets version that supports this timestamp. Negative timestamps are sentinels, such as -1
/// for the latest offset.
fn first_version_with(timestamp: i64) -> i16 {
    match timestamp {
        -2.. => 1,
        -3 => 7,
        -4 => 8,
        -5 => 9,
        -6 => 11,
        _ => i16::MAX,
    }
}

/// Handles ListOffsets. A negative timestamp is a sentinel that selects an offset, such as -1 for the latest.
pub(super) fn list_offsets(
    mut request: ListOffsetsRequest,
    cx: &mut Context,
) -> TranslatedRequest<ListOffsetsResponse> {
    let isolation = match isolation(request.isolation_level) {
        Ok(isolation) => isolation,
        Err(why) => return TranslatedRequest::closing(why),
    };
    let lists = request
        .topics
        .iter_mut()
        .map(|own| (own.name.clone(), &mut own.partitions));
    // A partition that is listed twice is looked up once, and answered with an error.
    let duplicates = keep_last_of_all(lists, |own| own.partition_index);
    let mut partitions = Vec::new();
    for topic in &request.topics {
        let id = cx.topic(&topic.name);
        partitions.extend(topic.partitions.iter().map(|wanted| wire::ListOffsetsPartition {
            partition: cx.partition(id, wanted.partition_index),
            current_leader_epoch: optional(wanted.current_leader_epoch),
            spec: match wanted.timestamp {
                -1 => OffsetSpec::Latest,
                -2 => OffsetSpec::Earliest,
                -3 => OffsetSpec::MaxTimestamp,
                -4 => OffsetSpec::EarliestLocal,
                -5 => OffsetSpec::LatestTiered,
                -6 => OffsetSpec::EarliestPendingUpload,
                // An unknown special timestamp gets `UNSUPPORTED_VERSION` below, so the result of this lookup is not
                // used.
                ..0 => OffsetSpec::Since(i64::MAX),
                millis => OffsetSpec::Since(timestamp_since(cx.world.setup().start_ms, millis)),
            },
        }));
    }
    let list = wire::ListOffsetsRequest { isolation, partitions };
    TranslatedRequest::new([ExternalRequest::ListOffsets(list)], move |mut responses, cx| {
        let mut results = next!(responses, ListOffsets).partitions.into_iter();
        let topics = request.topics.into_iter().map(|topic| {
            let partitions = topic.partitions.iter().zip(&mut results).map(|(wanted, listed)| {
                let result = ListOffsetsPartitionResponse::default().with_partition_index(wanted.partition_index);
                if duplicates.contains(&(topic.name.clone(), wanted.partition_index)) {
                    return result.with_error_code(ResponseError::InvalidRequest.code());
                } else if cx.version < first_version_with(wanted.timestamp) {
                    return result.with_error_code(ResponseError::UnsupportedVersion.code());
                }
                result
                    .with_error_code(match listed.error {
                        // `OFFSET_NOT_AVAILABLE` came with version 5.
                        ErrorCode::OffsetNotAvailable if cx.version < 5 => ErrorCode::LeaderNotAvailable as i16,
                        error => error as i16,
                    })
                    .with_offset(if listed.error == ErrorCode::None {
                        listed.offset.signed()
                    } else {
                        -1
                    })
                    .with_timestamp(cx.millis(listed.timestamp))
                    // The leader epoch came with version 4.
                    .with_leader_epoch(if cx.version >= 4 {
                        or_minus_one(listed.leader_epoch)
                    } else {
                        -1
                    })
            });
            ListOffsetsTopicResponse::default()
                .with_partitions(partitions.collect())
                .with_name(topic.name)
        });
        Ok(ListOffsetsResponse::default().with_topics(topics.collect()))
    })
}

/// Handles OffsetForLeaderEpoch: returns where each requested leader epoch ends, or -1 if that is unknown.
pub(super) fn offset_for_leader_epoch(
    request: OffsetForLeaderEpochRequest,
    cx: &mut Context,
) -> TranslatedRequest<OffsetForLeaderEpochResponse> {
    let mut queries = Vec::new();
    for topic in &request.topics {
        let id = cx.topic(&topic.topic);
        queries.extend(topic.partitions.iter().map(|wanted| EpochQuery {
            partition: cx.partition(id, wanted.partition),
            current_leader_epoch: optional(wanted.current_leader_epoch),
            leader_epoch: optional(wanted.leader_epoch),
        }));
    }
    TranslatedRequest::new(
        [ExternalRequest::OffsetForLeaderEpoch(queries)],
        move |mut responses, _| {
            let mut results = next!(responses, OffsetForLeaderEpoch).into_iter();
            let topics = request.topics.into_iter().map(|topic| {
                let partitions = topic.partitions.iter().zip(&mut results).map(|(wanted, answer)| {
                    let end = answer.ok().flatten();
                    epochs::EpochEndOffset::default()
                        .with_partition(wanted.partition)
                        .with_error_code(code(&answer))
                        .with_leader_epoch(or_minus_one(end.map(|end| end.epoch)))
                        .with_end_offset(end.map_or(-1, |end| end.end_offset.signed()))
                });
                OffsetForLeaderTopicResult::default()
                    .with_partitions(partitions.collect())
                    .with_topic(topic.topic)
            });
            Ok(OffsetForLeaderEpochResponse::default().with_topics(topics.collect()))
        },
    )
}
