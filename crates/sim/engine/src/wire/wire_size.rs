//! Sizes of messages, for the bandwidth of links and the byte counters.
//!
//! Record batches have Kafka's exact size (`log::size`). For everything else a fixed size per header and
//! element is close enough.

use super::produce_fetch::{FetchResponse, FetchedPartition, ProduceRequest};
use super::share::{SharePartitionRequest, SharePartitionResponse};
use super::{Message, RequestBody, ResponseBody};
use crate::base::Subscription;

/// The size in bytes of the header of a request or response, with its size prefix.
const FRAME: u32 = 40;
/// The assumed size in bytes of one partition's entry in a message.
const ELEMENT: u32 = 28;
/// The assumed size in bytes of the entry of a member, broker or topic, with its strings.
const NAMED: u32 = 64;
/// The size in bytes of a partition's index in a list.
const PARTITION_INDEX: u32 = 4;
/// The size in bytes of a topic id.
const TOPIC_ID: u32 = 16;
/// The assumed size in bytes of a range of offsets that a share consumer acquires or acknowledges.
const OFFSET_RANGE: u32 = 20;
/// The assumed size in bytes of a result that is little more than an error code.
const SHORT_RESULT: u32 = 8;

impl Message {
    /// Bytes on the wire.
    pub(crate) fn wire_bytes(&self) -> u32 {
        FRAME
            + match self {
                Message::Request(request) => request_bytes(&request.body),
                Message::Response(response) => response_bytes(&response.body),
                Message::Accepted(_) | Message::Disconnect(_) => 0,
                Message::Work(message) => message.wire_bytes(),
            }
    }
}

impl ProduceRequest {
    /// Size of the request, as counted by a quota (`RequestChannel.Request.sizeInBytes`).
    pub(crate) fn wire_bytes(&self) -> u32 {
        FRAME + produce_bytes(self)
    }
}

impl FetchResponse {
    /// Size of the response, as counted by a quota (`FetchContext.getResponseSize`).
    pub(crate) fn wire_bytes(&self) -> u64 {
        u64::from(FRAME) + u64::from(fetched_bytes(self))
    }
}

fn produce_bytes(r: &ProduceRequest) -> u32 {
    r.batches.iter().map(|(_, batch)| ELEMENT + batch.size_bytes()).sum()
}

fn fetched_bytes(r: &FetchResponse) -> u32 {
    let entries = |p: &FetchedPartition| p.entries.iter().map(|e| e.batch.size_bytes()).sum::<u32>();
    r.partitions.iter().map(|p| ELEMENT + entries(p)).sum::<u32>() + r.unchanged * ELEMENT
}

fn elements(count: usize, each: u32) -> u32 {
    u32::try_from(count).unwrap_or(u32::MAX).saturating_mul(each)
}

/// Returns the size in bytes of a group member with its metadata: a fixed size, plus four bytes per owned partition.
fn named_bytes(metadata: &Subscription) -> u32 {
    NAMED + elements(metadata.owned.len(), PARTITION_INDEX)
}

/// Estimates the size of a request's body. `elements` multiplies a count by the assumed bytes of each element:
/// `ELEMENT` for the entry of a partition, and `NAMED` for one with strings, such as a member or a topic.
fn request_bytes(body: &RequestBody) -> u32 {
    match body {
        RequestBody::SaslAuthenticate => 0,
        RequestBody::Produce(r) => produce_bytes(r),
        RequestBody::Fetch(r) => elements(r.partitions.len(), ELEMENT),
        RequestBody::ListOffsets(r) => elements(r.partitions.len(), ELEMENT),
        RequestBody::ShareFetch(r) => {
            let partition_bytes =
                |p: &SharePartitionRequest| ELEMENT + elements(p.acknowledgements.len(), OFFSET_RANGE);
            NAMED + r.partitions.iter().map(partition_bytes).sum::<u32>()
        }
        RequestBody::AlterShareGroupOffsets(r) | RequestBody::DeleteShareGroupOffsets(r) => {
            NAMED + elements(r.offsets.len(), ELEMENT)
        }
        RequestBody::OffsetForLeaderEpoch(r) => elements(r.len(), ELEMENT),
        RequestBody::TopicMetadata(r) => elements(r.len(), NAMED),
        RequestBody::ShareGroupHeartbeat(_) | RequestBody::DescribeGroups(_) | RequestBody::Envelope(_) => NAMED,
        RequestBody::OffsetCommit(r) => NAMED + elements(r.offsets.len(), ELEMENT),
        RequestBody::SyncGroup(r) => {
            NAMED
                + r.assignments
                    .iter()
                    .map(|a| NAMED + elements(a.assignment.partitions.len(), PARTITION_INDEX))
                    .sum::<u32>()
        }
        RequestBody::JoinGroup(r) => r.protocols.iter().map(|p| named_bytes(&p.metadata)).sum(),
        RequestBody::AddPartitionsToTxn(r) => NAMED + elements(r.partitions.len(), PARTITION_INDEX),
        RequestBody::TxnOffsetCommit(r) => 2 * NAMED + elements(r.commit.offsets.len(), ELEMENT),
        RequestBody::WriteTxnMarkers(r) => ELEMENT + elements(r.partitions.len(), PARTITION_INDEX),
        RequestBody::Heartbeat(_)
        | RequestBody::FindTransactionCoordinator(_)
        | RequestBody::InitTransactions(_)
        | RequestBody::AddOffsetsToTxn(_)
        | RequestBody::EndTxn(_)
        | RequestBody::LeaveGroup(_)
        | RequestBody::FindCoordinator(_)
        | RequestBody::DeleteGroups(_)
        | RequestBody::OffsetDelete(_)
        | RequestBody::OffsetFetch(_)
        | RequestBody::CreateTopics { .. }
        | RequestBody::BrokerRegistration(_) => NAMED,
        RequestBody::AlterPartition(r) => elements(r.partitions.len(), NAMED),
        RequestBody::ConsumerGroupHeartbeat(r) => {
            let topics = r.subscription.as_ref().map_or(0, |topics| topics.len());
            let owned = r.owned.as_ref().map_or(0, |owned| owned.len());
            NAMED + elements(topics, TOPIC_ID) + elements(owned, PARTITION_INDEX)
        }
        RequestBody::Metadata
        | RequestBody::ApiVersions
        | RequestBody::ListGroups
        | RequestBody::DeleteRecords(_)
        | RequestBody::BrokerHeartbeat(_)
        | RequestBody::FetchMetadataLog(_)
        | RequestBody::InitProducerId
        | RequestBody::AllocateProducerIds(_)
        | RequestBody::Vote(_)
        | RequestBody::BeginQuorumEpoch(_)
        | RequestBody::EndQuorumEpoch(_) => ELEMENT,
    }
}

/// Estimates the size of a response's body. `elements` multiplies a count by the assumed bytes of each element:
/// `ELEMENT` for the entry of a partition, and `NAMED` for one with strings, such as a member or a topic.
fn response_bytes(body: &ResponseBody) -> u32 {
    match body {
        ResponseBody::SaslAuthenticate(_) => 60,
        ResponseBody::Produce(r) => elements(r.partitions.len(), ELEMENT),
        ResponseBody::Fetch(r) => fetched_bytes(r),
        ResponseBody::ShareFetch(r) => {
            let entries = |p: &SharePartitionResponse| p.entries.iter().map(|e| e.batch.size_bytes()).sum::<u32>();
            let part = |p: &SharePartitionResponse| ELEMENT + entries(p) + elements(p.acquired.len(), OFFSET_RANGE);
            r.partitions.iter().map(part).sum()
        }
        ResponseBody::ShareGroupHeartbeat(r) => ELEMENT + elements(r.assignment.len(), PARTITION_INDEX),
        ResponseBody::ListOffsets(r) => elements(r.partitions.len(), ELEMENT),
        ResponseBody::OffsetForLeaderEpoch(r) => elements(r.len(), ELEMENT),
        ResponseBody::ListGroups(r) => elements(r.len(), NAMED),
        ResponseBody::DescribeGroups(r) => NAMED + r.as_ref().map_or(0, |group| elements(group.members.len(), NAMED)),
        ResponseBody::ApiVersions(_) | ResponseBody::DeleteRecords(_) | ResponseBody::Envelope(_) => NAMED,
        ResponseBody::Metadata(image) | ResponseBody::TopicMetadata(image) => {
            elements(image.brokers.len() + image.topics.len(), NAMED) + elements(image.partitions.len(), ELEMENT)
        }
        ResponseBody::JoinGroup(r) => NAMED + r.members.iter().map(|m| named_bytes(&m.metadata)).sum::<u32>(),
        ResponseBody::SyncGroup(r) => elements(r.assignment.partitions.len(), PARTITION_INDEX),
        ResponseBody::OffsetFetch(r) => elements(r.offsets.len(), ELEMENT),
        ResponseBody::ConsumerGroupHeartbeat(r) => {
            let assigned = r.assignment.as_ref().map_or(0, |assigned| assigned.len());
            NAMED + elements(assigned, PARTITION_INDEX)
        }
        ResponseBody::FetchMetadataLog(r) => ELEMENT + elements(r.records.len(), NAMED),
        ResponseBody::AlterPartition(r) => elements(r.partitions.len(), NAMED),
        ResponseBody::FindCoordinator(_) | ResponseBody::FindTransactionCoordinator(_) => NAMED,
        ResponseBody::WriteTxnMarkers(r) => elements(r.len(), SHORT_RESULT),
        ResponseBody::Heartbeat(_)
        | ResponseBody::InitTransactions(_)
        | ResponseBody::AddPartitionsToTxn(_)
        | ResponseBody::AddOffsetsToTxn(_)
        | ResponseBody::TxnOffsetCommit(_)
        | ResponseBody::EndTxn(_)
        | ResponseBody::LeaveGroup(_)
        | ResponseBody::OffsetCommit(_)
        | ResponseBody::CreateTopics(_)
        | ResponseBody::DeleteGroups(_)
        | ResponseBody::OffsetDelete(_)
        | ResponseBody::AlterShareGroupOffsets(_)
        | ResponseBody::DeleteShareGroupOffsets(_)
        | ResponseBody::BrokerRegistration(_)
        | ResponseBody::BrokerHeartbeat(_)
        | ResponseBody::InitProducerId(_)
        | ResponseBody::AllocateProducerIds(_)
        | ResponseBody::Vote(_)
        | ResponseBody::BeginQuorumEpoch(_)
        | ResponseBody::EndQuorumEpoch(_) => SHORT_RESULT,
    }
}
