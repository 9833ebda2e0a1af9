//! The protocol: requests, responses and errors with Kafka's names, and the identifiers in them.

mod admin;
mod cluster;
mod config_check;
mod config_definition;
mod configs;
mod consumer_group;
mod credentials;
mod external;
mod group;
mod group_description;
mod message;
mod metadata;
mod offsets;
mod produce_fetch;
mod quorum;
mod refusals;
mod schema;
mod share;
mod share_config;
mod topic_name;
mod transaction;
mod wire_size;
mod work;

pub use admin::{AdminRefusal, ConfigChange, CreatableTopic, Envelope, ForwardedRequest};
pub use cluster::{
    AdminRequest, AllocateProducerIdsRequest, AllocateProducerIdsResponse, AlterPartition, AlterPartitionRequest,
    AlterPartitionResponse, AlteredPartition, BrokerHeartbeatRequest, BrokerHeartbeatResponse,
    BrokerRegistrationRequest, BrokerRegistrationResponse, Features, InitProducerIdResponse, LogChange, NewTopic,
    QuorumRole, QuotaType,
};
pub(crate) use config_check::check_configs;
pub use config_check::{check_topic_config, check_topic_configs_together, is_quota_of};
pub use config_definition::{ConfigDefinition, as_double, rounded_outward};
pub use configs::{ALL_BROKERS, ConfigEntry, Configs};
pub use consumer_group::{
    ConsumerGroupHeartbeatRequest, ConsumerGroupHeartbeatResponse, JOIN_EPOCH, LEAVE_EPOCH, STATIC_LEAVE_EPOCH,
};
pub use credentials::Credentials;
pub use external::{ExternalInput, ExternalOutput, ExternalProduce, ExternalRequest, SocketId};
pub use group::{
    FindCoordinatorResponse, GroupProtocol, HeartbeatRequest, JoinGroupRequest, JoinGroupResponse, JoinedMember,
    LeaveGroupRequest, MemberAssignment, OffsetCommitRequest, OffsetCommitResponse, OffsetFetchResponse,
    SyncGroupRequest, SyncGroupResponse,
};
pub use group_description::{GroupDescription, MemberDescription};
pub use message::{Api, CONNECTION_SETUP_TIMEOUT_US, Channel, Message, Request, RequestBody, Response, ResponseBody};
pub use metadata::{
    BrokerState, LeaderRecovery, MetadataImage, MetadataRecord, PartitionState, TopicState, effective_min_isr,
};
pub use offsets::{
    EpochAnswer, EpochQuery, ListOffsetsPartition, ListOffsetsRequest, ListOffsetsResponse, ListedOffset,
};
pub use produce_fetch::{
    Acks, FetchPartition, FetchRequest, FetchResponse, FetchedPartition, FetchingReplica, IsolationLevel, OffsetSpec,
    ProduceRequest, ProduceResponse, ProducedPartition, ResetTo, SeekTo, ServedBy, UNKNOWN_OFFSET,
};
pub use quorum::{
    FetchMetadataRequest, FetchMetadataResponse, MetadataEntry, QuorumEpochRequest, QuorumEpochResponse, VoteRequest,
    VoteResponse,
};
pub use refusals::{check_minimum_with_elr, check_new_partitions, key_is_required, too_few_brokers};
pub use schema::{Compatibility, Schema, SchemaField};
pub use share::{
    AcknowledgeType, AcknowledgementBatch, AcquiredRecords, ShareFetchRequest, ShareFetchResponse,
    ShareGroupHeartbeatRequest, ShareGroupHeartbeatResponse, ShareMember, SharePartitionRequest,
    SharePartitionResponse,
};
pub(crate) use share_config::share_settings;
pub use share_config::{AcquireMode, ShareConfig};
pub use topic_name::{check_new_topic, check_topic_name};
pub use transaction::{
    AddOffsetsRequest, AddPartitionsRequest, EndTransactionRequest, InitTransactionsRequest, TransactionResponse,
    Transactional, TransactionalCommitRequest, TransactionalId, WriteMarkersRequest,
};
pub use work::{Receipt, WorkItem, WorkMessage};
