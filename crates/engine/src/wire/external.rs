//! The inputs and outputs of a world that serves real clients. A journal of the inputs replays the run.

use super::{
    Acks, AddOffsetsRequest, AddPartitionsRequest, ConsumerGroupHeartbeatRequest, EndTransactionRequest, Envelope,
    EpochQuery, FetchRequest, HeartbeatRequest, InitTransactionsRequest, InjectedError, JoinGroupRequest,
    LeaveGroupRequest, ListOffsetsRequest, OffsetCommitRequest, ProduceRequest, RequestBody, ResponseBody,
    ShareFetchRequest, ShareGroupHeartbeatRequest, ShareOffsetsRequest, SyncGroupRequest, Transactional,
    TransactionalCommitRequest, TransactionalId, WriteMarkersRequest,
};
use crate::base::{BrokerId, GroupId, Micros, Offset, PartitionId};
use crate::log::ExternalBatch;
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// A connection of a real client to a broker. No number is used twice in a run.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct SocketId(pub u32);

/// What a real client does.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub enum ExternalInput {
    /// The client is about to send its first request on a connection.
    Open {
        /// The connection.
        socket: SocketId,
        /// The broker at the other end.
        broker: BrokerId,
        /// Connections with the same `client.id` count as one client.
        client_id: Arc<str>,
    },
    /// The client sends a request. Responses come in the order of the requests. A write with `acks=0` gets none.
    Request(SocketId, ExternalRequest),
    /// The connection is gone, whichever side has closed it.
    Close(SocketId),
    /// The client has authenticated as this user, or has failed to. The gateway has checked its password.
    #[serde(rename = "SignIn")]
    Authenticated(SocketId, Option<Arc<str>>),
    /// The client sends these requests, which are one on the wire, and a test has ordered an error for that one.
    Failing(SocketId, Vec<ExternalRequest>, InjectedError),
}

/// What reaches a real client.
#[derive(Debug, Clone)]
pub enum ExternalOutput {
    /// The response to its oldest open request on that connection.
    Response(SocketId, ResponseBody),
    /// The broker has closed the connection, or has died. The caller must answer with [`ExternalInput::Close`].
    Closed(SocketId),
}

/// A [`ProduceRequest`] of a real client.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct ExternalProduce {
    /// When the broker responds.
    pub acks: Acks,
    /// The longest wait for followers.
    pub timeout_us: Micros,
    /// The producer, if the batches belong to a transaction.
    pub transaction: Option<Box<Transactional>>,
    /// At most one batch for each partition.
    pub batches: Vec<(PartitionId, ExternalBatch)>,
}

macro_rules! external_requests {
    ($($api:ident $(($field:ident: $type:ty))?,)*) => {
        /// The requests that a real client may send: each is the [`RequestBody`] of that name. Those between brokers and
        /// controllers are missing.
        #[derive(Debug, Clone, Serialize, Deserialize)]
        #[allow(missing_docs)]
        pub enum ExternalRequest {
            Produce(ExternalProduce),
            $($api $(($type))?,)*
        }

        impl ExternalRequest {
            /// The request as a broker gets it. Only the world can make the batches of a write.
            pub(crate) fn to_body(&self, produce: impl FnOnce(&ExternalProduce) -> ProduceRequest) -> RequestBody {
                match self {
                    Self::Produce(request) => RequestBody::Produce(produce(request)),
                    $(Self::$api $(($field))? => RequestBody::$api $(($field.clone()))?,)*
                }
            }
        }
    };
}

external_requests! {
    ApiVersions,
    Metadata,
    TopicMetadata(names: Arc<[Arc<str>]>),
    Fetch(request: FetchRequest),
    ListOffsets(request: ListOffsetsRequest),
    OffsetForLeaderEpoch(queries: Vec<EpochQuery>),
    FindCoordinator(group: GroupId),
    JoinGroup(request: Box<JoinGroupRequest>),
    SyncGroup(request: SyncGroupRequest),
    Heartbeat(request: HeartbeatRequest),
    LeaveGroup(request: LeaveGroupRequest),
    ConsumerGroupHeartbeat(request: Box<ConsumerGroupHeartbeatRequest>),
    ShareGroupHeartbeat(request: ShareGroupHeartbeatRequest),
    ShareFetch(request: ShareFetchRequest),
    AlterShareGroupOffsets(request: ShareOffsetsRequest),
    DeleteShareGroupOffsets(request: ShareOffsetsRequest),
    OffsetCommit(request: OffsetCommitRequest),
    OffsetFetch(group: GroupId),
    OffsetDelete(request: Box<(GroupId, Vec<PartitionId>)>),
    ListGroups,
    DescribeGroups(group: GroupId),
    DeleteGroups(group: GroupId),
    InitProducerId,
    FindTransactionCoordinator(id: TransactionalId),
    InitTransactions(request: InitTransactionsRequest),
    AddPartitionsToTxn(request: AddPartitionsRequest),
    AddOffsetsToTxn(request: AddOffsetsRequest),
    TxnOffsetCommit(request: Box<TransactionalCommitRequest>),
    EndTxn(request: EndTransactionRequest),
    WriteTxnMarkers(request: WriteMarkersRequest),
    DeleteRecords(before: (PartitionId, Option<Offset>)),
    Envelope(envelope: Box<Envelope>),
}

impl ExternalRequest {
    /// The group that the request can create.
    pub(crate) fn new_group(&self) -> Option<&GroupId> {
        match self {
            Self::JoinGroup(request) => Some(&request.group),
            Self::ConsumerGroupHeartbeat(request) => Some(&request.group),
            Self::OffsetCommit(request) => Some(&request.group),
            Self::TxnOffsetCommit(request) => Some(&request.commit.group),
            _ => None,
        }
    }

    /// Whether the broker responds. It does to all but a write with `acks=0`.
    pub fn gets_response(&self) -> bool {
        !matches!(self, Self::Produce(produce) if produce.acks == Acks::None)
    }
}
