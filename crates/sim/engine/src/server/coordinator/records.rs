//! The group's records in `__consumer_offsets` (`GroupCoordinatorRecordHelpers`). They have the size of Kafka's, and
//! hold what the next coordinator needs (`load`).

use super::consumer_protocol::ConsumerGroup;
use super::group::Group;
use super::runtime::{CoordinatorWriteEvent, ShardContext};
use super::static_member::ReplacedMember;
use crate::base::{KeyId, Offset, OffsetAndMetadata, PartitionId, ValueId};
use crate::log::{
    Batch, BatchBuilder, BatchFormat, BatchSequence, CoordinatorRecord, GroupMetadata, MemberMetadata, Record,
    TransactionMetadata,
};
use crate::node::ReplyTo;
use crate::wire::{MemberAssignment, ResponseBody, TransactionalId};
use std::rc::Rc;

/// The assumed length of a topic name in bytes, because the coordinator knows topics only by id.
const TOPIC_NAME: u32 = 10;
/// The size of an `OffsetCommitKey` in bytes, without the group id: version, lengths of group and topic, topic,
/// partition.
const OFFSET_KEY: u32 = 2 + 2 + 2 + TOPIC_NAME + 4;
/// The size of an `OffsetCommitValue` in bytes: version, offset, leader epoch, empty metadata, timestamp.
const OFFSET_VALUE: u32 = 2 + 8 + 4 + 2 + 8;
/// The size in bytes of a `GroupMetadataKey` without the group id, plus a `GroupMetadataValue` without leader and
/// members: protocol type and name (`consumer`, `range`), generation, timestamp, lengths.
const GROUP: u32 = 4 + 2 + 10 + 4 + 7 + 2 + 8 + 4;
/// The size in bytes of a member in a `GroupMetadataValue`, without its id: client id and host, timeouts, lengths.
const MEMBER: u32 = 2 + 2 + 20 + 14 + 8 + 8;
/// The size in bytes of a consumer's subscription or assignment with one topic.
const SUBSCRIPTION: u32 = 14 + 2 + TOPIC_NAME;
/// The size in bytes of one partition in an assignment.
const PARTITION: u32 = 4;

impl Group {
    /// Size of the record of one committed offset.
    pub(super) fn offset_record_bytes(&self) -> u32 {
        OFFSET_KEY + length(&self.id) + OFFSET_VALUE
    }

    /// Builds the group's metadata record with these assignments, and returns it with its size in bytes.
    pub(super) fn metadata_record(&self, assignments: &[MemberAssignment]) -> (CoordinatorRecord, u32) {
        let leader = self.leader().map(|leader| leader.id.clone());
        let partitions: usize = assignments.iter().map(|own| own.assignment.partitions.len()).sum();
        // The constants are sizes in bytes. A member has a subscription and an assignment, of the same base size.
        let mut bytes = GROUP + length(&self.id) + leader.as_deref().map_or(0, length);
        bytes += u32::try_from(partitions).unwrap_or(u32::MAX).saturating_mul(PARTITION);
        let members = self.members.iter().filter_map(|member| {
            bytes += MEMBER + length(&member.id) + 2 * SUBSCRIPTION;
            let own = assignments.iter().find(|assignment| assignment.member == member.id);
            Some(MemberMetadata {
                id: member.id.clone(),
                instance: member.instance.clone(),
                node: member.node,
                session_timeout_us: member.session_timeout_us,
                rebalance_timeout_us: member.rebalance_timeout_us,
                // A member is left out if it has no subscription for the group's assignor, or none is chosen.
                subscription: member.metadata(self.protocol.as_deref()?)?.clone(),
                assignment: own.map_or_default(|own| own.assignment.clone()),
            })
        });
        let metadata = GroupMetadata {
            group: self.id.clone(),
            generation: self.generation,
            protocol_type: self.protocol_type.clone(),
            protocol: self.protocol.clone(),
            members: members.collect(),
            leader,
        };
        (CoordinatorRecord::Metadata(metadata), bytes)
    }

    /// Writes records, each given with its size in bytes, to the group's partition of `__consumer_offsets`. Once they
    /// are committed, the action `then` runs and the response is sent. Without records, this only waits for earlier
    /// writes.
    pub(super) fn store(
        &self,
        records: Vec<(CoordinatorRecord, u32)>,
        then: AfterWrite,
        response: Option<(ReplyTo, ResponseBody)>,
        turn: &mut ShardContext,
    ) {
        let write = CoordinatorWriteEvent {
            partition: self.partition,
            end: Offset::ZERO, // Filled in once the offset to wait for is known.
            response,
            writer: self.number,
            then,
        };
        let batch = if records.is_empty() {
            None
        } else {
            Some(batch_of(records, None, turn))
        };
        turn.write(write, batch);
    }

    /// Sends a response once all earlier writes are committed.
    pub(super) fn reply_when_committed(&self, reply_to: ReplyTo, body: ResponseBody, turn: &mut ShardContext) {
        self.store(Vec::new(), AfterWrite::Read, Some((reply_to, body)), turn);
    }
}

/// Builds a batch of coordinator records, each given with its size in bytes. With a `producer`, the batch belongs to
/// that producer's transaction.
pub(super) fn batch_of(
    records: Vec<(CoordinatorRecord, u32)>,
    producer: Option<BatchSequence>,
    turn: &ShardContext,
) -> Rc<Batch> {
    let dictionary = turn.ctx.dictionary();
    let now = turn.ctx.now();
    let format = BatchFormat {
        is_transactional: producer.is_some(),
        ..BatchFormat::default()
    };
    // The batch has no size limit, so `try_add` accepts every record.
    let mut batch = BatchBuilder::new(now, u32::MAX).with_format(format);
    for (content, value_bytes) in &records {
        let record = Record {
            key: None,
            subject: KeyId::FIRST, // No application reads it.
            sequence: 0,
            value: content.is_tombstone().then_some(ValueId::NULL),
            value_bytes: *value_bytes,
            timestamp_delta_us: 0,
        };
        batch.try_add(record, now, dictionary);
    }
    // The records above are placeholders that give the batch its size. The real contents are attached unserialised. The
    // ordinal is 0, because it counts only the records of producers.
    let records = records.into_iter().map(|(record, _)| record).collect();
    batch
        .with_coordinator_records(records)
        .build(turn.ctx.me(), 0, producer)
}

/// Size of a tombstone, which is a key without a value.
pub(super) fn tombstone_bytes(group: &str) -> u32 {
    OFFSET_KEY + length(group)
}

pub(super) fn length(text: &str) -> u32 {
    u32::try_from(text.len()).unwrap_or(u32::MAX)
}

/// The action that a coordinator takes when a write is committed or has failed.
#[derive(Debug, Clone)]
pub(super) enum AfterWrite {
    /// Send the assignments to the members of this generation.
    Metadata {
        generation: u32,
        assignments: Vec<MemberAssignment>,
    },
    /// Respond to the JoinGroup of a static member that has restarted.
    Replacement { reply_to: ReplyTo, former: ReplacedMember },
    /// No action is needed.
    Nothing,
    /// Apply the offsets of an OffsetCommit.
    Offsets(Vec<(PartitionId, OffsetAndMetadata)>),
    /// Nothing was written: the response only waited for earlier writes. An OffsetFetch response is rebuilt to include
    /// their offsets.
    Read,
    /// After a failure the consumer group returns to `before`, unless another change followed.
    Consumer { before: Box<ConsumerGroup>, revision: u64 },
    /// After a failure the deleted group is restored.
    Deletion(Box<Group>),
    /// After a failure, this many of the last pending offsets are dropped.
    PendingOffsets(usize),
    /// Apply the next state of a transactional id, or remove the id if `next` is `None`.
    Transaction {
        id: TransactionalId,
        next: Option<Box<TransactionMetadata>>,
    },
}
