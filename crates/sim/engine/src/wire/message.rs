//! Messages: each request with its response.

use super::cluster::{
    AllocateProducerIdsRequest, AllocateProducerIdsResponse, AlterPartitionRequest, AlterPartitionResponse,
    BrokerHeartbeatRequest, BrokerHeartbeatResponse, BrokerRegistrationRequest, BrokerRegistrationResponse,
    InitProducerIdResponse,
};
use super::consumer_group::{ConsumerGroupHeartbeatRequest, ConsumerGroupHeartbeatResponse};
use super::group::{
    FindCoordinatorResponse, HeartbeatRequest, JoinGroupRequest, JoinGroupResponse, LeaveGroupRequest,
    OffsetCommitRequest, OffsetCommitResponse, OffsetFetchResponse, SyncGroupRequest, SyncGroupResponse,
};
use super::offsets::{EpochEndResult, EpochQuery, ListOffsetsRequest, ListOffsetsResponse};
use super::produce_fetch::{FetchRequest, FetchResponse, ProduceRequest, ProduceResponse};
use super::quorum::{
    FetchMetadataRequest, FetchMetadataResponse, QuorumEpochRequest, QuorumEpochResponse, VoteRequest, VoteResponse,
};
use super::share::{
    ShareFetchRequest, ShareFetchResponse, ShareGroupHeartbeatRequest, ShareGroupHeartbeatResponse, ShareOffsetsRequest,
};
use super::transaction::{
    AddOffsetsRequest, AddPartitionsRequest, EndTransactionRequest, InitTransactionsRequest, TransactionResponse,
    TransactionalCommitRequest, TransactionalId, WriteMarkersRequest,
};
use super::{
    AdminRefusal, AuthenticationFailure, Envelope, FeatureLevels, GroupDescription, Login, MetadataImage,
    ProducedPartition, SocketId, WorkMessage,
};
use crate::base::{ErrorCode, GroupId, Micros, Offset, PartitionId};
use std::sync::Arc;

macro_rules! apis {
    ($($(#[$doc:meta])* $api:ident $(($request:ty))? $({ $($field:ident: $type:ty),* })? => $response:ty;)*) => {
        /// The kind of a request (`org.apache.kafka.common.protocol.ApiKeys`).
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
        #[allow(missing_docs)] // Each has Kafka's name.
        pub enum Api {
            $($(#[$doc])* $api,)*
        }

        /// The content of a request.
        #[derive(Debug, Clone)]
        #[allow(missing_docs)] // The types have docs.
        pub enum RequestBody {
            $($(#[$doc])* $api $(($request))? $({ $($field: $type),* })?,)*
        }

        /// The content of a response.
        #[derive(Debug, Clone)]
        #[allow(missing_docs)] // The types have docs.
        pub enum ResponseBody {
            $($api($response),)*
        }

        impl Api {
            /// Returns Kafka's name of the API. For a fetch of the metadata log, the name includes the topic.
            pub fn name(self) -> &'static str {
                match self {
                    Api::FetchMetadataLog => return "Fetch __cluster_metadata",
                    Api::FindTransactionCoordinator => return "FindCoordinator",
                    Api::InitTransactions => return "InitProducerId",
                    Api::TopicMetadata => return "Metadata",
                    _ => {}
                }
                match self { $(Api::$api => stringify!($api),)* }
            }
        }

        impl RequestBody {
            /// The request's kind.
            pub fn api(&self) -> Api {
                match self { $(RequestBody::$api { .. } => Api::$api,)* }
            }
        }

        impl ResponseBody {
            /// The API of the request that this response belongs to.
            pub fn api(&self) -> Api {
                match self { $(ResponseBody::$api(_) => Api::$api,)* }
            }
        }
    };
}

apis! {
    Produce(ProduceRequest) => ProduceResponse;
    Fetch(FetchRequest) => FetchResponse;
    ListOffsets(ListOffsetsRequest) => ListOffsetsResponse;
    /// Requests the metadata of all topics.
    Metadata => Arc<MetadataImage>;
    OffsetCommit(OffsetCommitRequest) => OffsetCommitResponse;
    /// Requests the committed offsets of all partitions.
    OffsetFetch(GroupId) => OffsetFetchResponse;
    FindCoordinator(GroupId) => FindCoordinatorResponse;
    /// Joins a classic group. Boxed, because an enum is as large as its largest variant.
    JoinGroup(Box<JoinGroupRequest>) => JoinGroupResponse;
    Heartbeat(HeartbeatRequest) => ErrorCode;
    LeaveGroup(LeaveGroupRequest) => ErrorCode;
    SyncGroup(SyncGroupRequest) => SyncGroupResponse;
    /// Creates one topic.
    CreateTopics { name: Arc<str>, partitions: u16, replication_factor: u8, min_insync_replicas: Option<u8> } => ErrorCode;
    BrokerRegistration(BrokerRegistrationRequest) => BrokerRegistrationResponse;
    BrokerHeartbeat(BrokerHeartbeatRequest) => BrokerHeartbeatResponse;
    /// A fetch of `__cluster_metadata`, which Kafka sends as an ordinary Fetch.
    FetchMetadataLog(FetchMetadataRequest) => FetchMetadataResponse;
    AlterPartition(AlterPartitionRequest) => AlterPartitionResponse;
    InitProducerId => InitProducerIdResponse;
    AllocateProducerIds(AllocateProducerIdsRequest) => AllocateProducerIdsResponse;
    Vote(VoteRequest) => VoteResponse;
    BeginQuorumEpoch(QuorumEpochRequest) => QuorumEpochResponse;
    EndQuorumEpoch(QuorumEpochRequest) => QuorumEpochResponse;
    /// The heartbeat of the consumer group protocol. Boxed to keep the enum small.
    ConsumerGroupHeartbeat(Box<ConsumerGroupHeartbeatRequest>) => ConsumerGroupHeartbeatResponse;
    ShareFetch(ShareFetchRequest) => ShareFetchResponse;
    ShareGroupHeartbeat(ShareGroupHeartbeatRequest) => ShareGroupHeartbeatResponse;
    /// Deletes one group.
    DeleteGroups(GroupId) => ErrorCode;
    /// FindCoordinator for a transactional id.
    FindTransactionCoordinator(TransactionalId) => FindCoordinatorResponse;
    /// InitProducerId with a transactional id.
    InitTransactions(InitTransactionsRequest) => TransactionResponse;
    AddPartitionsToTxn(AddPartitionsRequest) => ErrorCode;
    AddOffsetsToTxn(AddOffsetsRequest) => ErrorCode;
    /// Commits offsets in a transaction. Boxed to keep the enum small.
    TxnOffsetCommit(Box<TransactionalCommitRequest>) => ErrorCode;
    EndTxn(EndTransactionRequest) => TransactionResponse;
    WriteTxnMarkers(WriteMarkersRequest) => Vec<ProducedPartition>;
    /// Represents the TLS and SASL handshakes. Only a failure is sent, as the response to the client's first request.
    SaslAuthenticate => AuthenticationFailure;
    /// Deletes a group's offsets of these partitions (KIP-496).
    OffsetDelete(Box<(GroupId, Vec<PartitionId>)>) => ErrorCode;
    ApiVersions => (crate::base::MetadataOffset, FeatureLevels);
    /// A Metadata request that lets the broker create these topics if they are missing (`allowAutoTopicCreation`).
    TopicMetadata(Arc<[Arc<str>]>) => Arc<MetadataImage>;
    OffsetForLeaderEpoch(Vec<EpochQuery>) => Vec<EpochEndResult>;
    /// Deletes the records of one partition before an offset, or before its high watermark.
    DeleteRecords((PartitionId, Option<Offset>)) => Result<Offset, ErrorCode>;
    ListGroups => Vec<GroupDescription>;
    /// Describes one group of any type.
    DescribeGroups(GroupId) => Result<Box<GroupDescription>, ErrorCode>;
    /// A request for the controller, which a broker forwards.
    Envelope(Box<Envelope>) => Result<(), AdminRefusal>;
    AlterShareGroupOffsets(ShareOffsetsRequest) => ErrorCode;
    DeleteShareGroupOffsets(ShareOffsetsRequest) => ErrorCode;
}

/// `socket.connection.setup.timeout.ms`: how long a client waits until a connection opens.
pub(crate) const CONNECTION_SETUP_TIMEOUT_US: Micros = 10_000_000;

/// Identifies one of a client's connections to a broker. A broker handles one request at a time on each. Consumers have
/// a second connection to their coordinator, so that heartbeats do not wait behind a parked fetch
/// (`ConsumerNetworkClient`, `AbstractCoordinator`).
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Channel {
    /// The connection for Produce, Fetch and Metadata requests.
    Data,
    /// The connection to the group coordinator or the transaction coordinator.
    Coordinator,
    /// The connection on which a transaction coordinator sends markers.
    Markers,
    /// The connection on which a broker produces the dead letters of share groups.
    DeadLetters,
    /// The connection of a consumer without a group that shares its process with another client.
    Reader,
    /// A connection of a real client. Once closed, it is never reopened.
    Socket(SocketId),
}

/// A message from one node to another. Its large parts are boxed, because it is moved a dozen times before it is
/// delivered.
#[derive(Debug, Clone)]
pub enum Message {
    Request(Box<Request>),
    Response(Box<Response>),
    /// The sender's machine has accepted the connection, although its process is frozen. A running process shows that
    /// with its first response.
    Accepted(Channel),
    /// The sender has closed the connection. Arrives after everything sent on it before, as in TCP.
    Disconnect(Channel),
    /// A message to or from a system around Kafka, which is not part of Kafka's protocol.
    Work(WorkMessage),
}

impl Message {
    /// Returns the socket that carries the message, or `None` if it is not on a real client's connection.
    pub fn socket(&self) -> Option<SocketId> {
        let channel = match self {
            Message::Request(request) => request.channel,
            Message::Response(response) => response.channel,
            Message::Accepted(channel) | Message::Disconnect(channel) => *channel,
            Message::Work(_) => return None,
        };
        match channel {
            Channel::Socket(socket) => Some(socket),
            _ => None,
        }
    }
}

impl From<Request> for Message {
    fn from(request: Request) -> Self {
        Self::Request(Box::new(request))
    }
}

impl From<Response> for Message {
    fn from(response: Response) -> Self {
        Self::Response(Box::new(response))
    }
}

/// A Kafka request, with its header fields and its connection.
#[derive(Debug, Clone)]
pub struct Request {
    /// Correlation id, chosen by the sender and repeated in the response.
    pub correlation: u32,
    /// The connection that carries the request.
    pub channel: Channel,
    /// The credentials that the client presents to a secured listener. `None` for the cluster's own nodes and its
    /// operator.
    pub login: Option<Arc<Login>>,
    /// The sender's `client.id`, by which quotas apply. Brokers and some simulated clients have none.
    pub client_id: Option<Arc<str>>,
    pub body: RequestBody,
}

/// A Kafka response, with its correlation id and its connection.
#[derive(Debug, Clone)]
pub struct Response {
    /// Correlation id of the request.
    pub correlation: u32,
    /// The connection that carries the response.
    pub channel: Channel,
    pub body: ResponseBody,
}

impl ResponseBody {
    /// The first error in the response.
    pub fn error(&self) -> ErrorCode {
        match self {
            ResponseBody::Produce(r) => first_error(r.partitions.iter().map(|p| p.error)),
            ResponseBody::Fetch(r) => first_error(r.partitions.iter().map(|p| p.error)),
            ResponseBody::ListOffsets(r) => first_error(r.partitions.iter().map(|p| p.error)),
            ResponseBody::FindCoordinator(r) | ResponseBody::FindTransactionCoordinator(r) => r.error,
            ResponseBody::InitTransactions(r) | ResponseBody::EndTxn(r) => r.error,
            ResponseBody::WriteTxnMarkers(r) => first_error(r.iter().map(|p| p.error)),
            ResponseBody::JoinGroup(r) => r.error,
            ResponseBody::SyncGroup(r) => r.error,
            ResponseBody::Heartbeat(e)
            | ResponseBody::LeaveGroup(e)
            | ResponseBody::CreateTopics(e)
            | ResponseBody::AddPartitionsToTxn(e)
            | ResponseBody::AddOffsetsToTxn(e)
            | ResponseBody::TxnOffsetCommit(e)
            | ResponseBody::OffsetDelete(e)
            | ResponseBody::AlterShareGroupOffsets(e)
            | ResponseBody::DeleteShareGroupOffsets(e)
            | ResponseBody::DeleteGroups(e) => *e,
            ResponseBody::OffsetCommit(r) => r.error,
            ResponseBody::OffsetFetch(r) => r.error,
            ResponseBody::BrokerRegistration(r) => r.error,
            ResponseBody::BrokerHeartbeat(r) => r.error,
            ResponseBody::FetchMetadataLog(r) => r.error,
            ResponseBody::AlterPartition(r) if r.error != ErrorCode::None => r.error,
            ResponseBody::AlterPartition(r) => first_error(r.partitions.iter().map(|p| p.error)),
            ResponseBody::InitProducerId(r) => r.error,
            ResponseBody::AllocateProducerIds(r) => r.error,
            ResponseBody::BeginQuorumEpoch(r) | ResponseBody::EndQuorumEpoch(r) => r.error,
            ResponseBody::ConsumerGroupHeartbeat(r) => r.error,
            ResponseBody::ShareFetch(r) => first_error(r.partitions.iter().map(|p| p.error)),
            ResponseBody::ShareGroupHeartbeat(r) => r.error,
            ResponseBody::OffsetForLeaderEpoch(r) => first_error(r.iter().filter_map(|end| end.err())),
            ResponseBody::DeleteRecords(Err(e)) | ResponseBody::DescribeGroups(Err(e)) => *e,
            ResponseBody::Envelope(Err(refusal)) => refusal.error,
            ResponseBody::DeleteRecords(Ok(_))
            | ResponseBody::DescribeGroups(Ok(_))
            | ResponseBody::Envelope(Ok(()))
            | ResponseBody::ApiVersions(_)
            | ResponseBody::ListGroups(_)
            | ResponseBody::TopicMetadata(_)
            | ResponseBody::Metadata(_)
            | ResponseBody::Vote(_)
            | ResponseBody::SaslAuthenticate(_) => ErrorCode::None,
        }
    }
}

fn first_error(errors: impl Iterator<Item = ErrorCode>) -> ErrorCode {
    errors
        .into_iter()
        .find(|e| *e != ErrorCode::None)
        .unwrap_or(ErrorCode::None)
}
