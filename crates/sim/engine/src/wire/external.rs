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

/// The id of a real client's connection to a broker. Ids are never reused within a run.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct SocketId(pub u32);

/// An input to the simulation from a real client, such as a new connection or a request.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[allow(missing_docs)] // Plain data.
pub enum ExternalInput {
    /// The client is about to send its first request on a connection.
    Open {
        socket: SocketId,
        /// The broker at the other end.
        broker: BrokerId,
        /// The `client.id`. Connections with the same one count as one client.
        client_id: Arc<str>,
    },
    /// The client sends a request. Responses come in the order of the requests. A write with `acks=0` gets none.
    Request(SocketId, ExternalRequest),
    /// The connection was closed, by either side.
    Close(SocketId),
    /// The client has authenticated as this user, or failed to for `None`. The gateway has already checked the
    /// password.
    #[serde(rename = "SignIn")]
    Authenticated(SocketId, Option<Arc<str>>),
    /// The client sends a request for which a test has injected an error. The list has the internal requests that this
    /// one wire request translates to.
    Failing(SocketId, Vec<ExternalRequest>, InjectedError),
}

/// An output of the simulation to a real client.
#[derive(Debug, Clone)]
pub enum ExternalOutput {
    /// The response to the oldest request in flight on this connection.
    Response(SocketId, ResponseBody),
    /// The broker has closed the connection, or has died. The caller must follow up with [`ExternalInput::Close`].
    Closed(SocketId),
}

/// A [`ProduceRequest`] of a real client.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct ExternalProduce {
    /// The acknowledgement level, which determines when the broker responds.
    pub acks: Acks,
    /// How long the leader waits for its followers at most.
    pub timeout_us: Micros,
    /// The producer, if the batches belong to a transaction.
    pub transaction: Option<Box<Transactional>>,
    /// At most one batch for each partition.
    pub batches: Vec<(PartitionId, ExternalBatch)>,
}

macro_rules! external_requests {
    ($($api:ident $(($field:ident: $type:ty))?,)*) => {
        /// A request that a real client may send. Each variant matches the [`RequestBody`] variant of the same name.
        /// Requests between brokers and controllers are excluded.
        #[derive(Debug, Clone, Serialize, Deserialize)]
        #[allow(missing_docs)]
        pub enum ExternalRequest {
            Produce(ExternalProduce),
            $($api $(($type))?,)*
        }

        impl ExternalRequest {
            /// Converts the request to the form that a broker receives. `produce` converts a Produce request, because
            /// only the `World` can build its batches.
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
    /// Returns the id of the group that the request may implicitly create, if any.
    pub(crate) fn new_group(&self) -> Option<&GroupId> {
        match self {
            Self::JoinGroup(request) => Some(&request.group),
            Self::ConsumerGroupHeartbeat(request) => Some(&request.group),
            Self::OffsetCommit(request) => Some(&request.group),
            Self::TxnOffsetCommit(request) => Some(&request.commit.group),
            _ => None,
        }
    }

    /// Whether the broker responds to this request. Only a Produce request with `acks=0` gets no response.
    pub fn gets_response(&self) -> bool {
        !matches!(self, Self::Produce(produce) if produce.acks == Acks::None)
    }
}
