//! The protocol: requests, responses and errors with Kafka's names, and the identifiers in them.

mod access;
mod admin;
mod cluster;
mod config_check;
mod config_definition;
mod configs;
mod consumer_group;
mod error_response;
mod external;
mod features;
mod group;
mod group_description;
mod injected_error;
mod message;
mod metadata;
mod offsets;
mod produce_fetch;
mod quorum;
mod quota_entity;
mod refusals;
mod schema;
mod share;
mod share_config;
mod topic_name;
mod transaction;
mod wire_size;
mod work;

pub(crate) use access::RequiredPermission;
pub use access::{
    Acl, AclOperation, AdminApi, AuthenticationFailure, Authorizer, Credentials, Login, PatternType, Permissions,
    Proof, ResourceType, SuperUsers,
};
pub use admin::{AdminRefusal, ConfigChange, CreatableTopic, Envelope, ForwardedRequest};
pub use cluster::{AdminRequest, AlteredPartition, LogChange, NewTopic, QuorumRole, QuotaType};
pub(crate) use cluster::{
    AllocateProducerIdsRequest, AllocateProducerIdsResponse, AlterPartition, AlterPartitionRequest,
    AlterPartitionResponse, BrokerHeartbeatRequest, BrokerHeartbeatResponse, BrokerRegistrationRequest,
    BrokerRegistrationResponse, InitProducerIdResponse,
};
pub(crate) use config_check::check_configs;
pub use config_check::{check_topic_config, check_topic_configs_together, is_quota_of};
pub use config_definition::{ConfigDefinition, as_double, parse_rounded_away_from_zero};
pub use configs::HIDDEN_VALUE;
pub(crate) use configs::{ALL_BROKERS, ConfigEntry, DynamicConfigs};
pub use consumer_group::{ConsumerGroupHeartbeatRequest, JOIN_EPOCH};
pub(crate) use consumer_group::{ConsumerGroupHeartbeatResponse, LEAVE_EPOCH, STATIC_LEAVE_EPOCH};
pub(crate) use error_response::RefusedPartition;
pub use external::{ExternalInput, ExternalOutput, ExternalProduce, ExternalRequest, SocketId};
pub(crate) use features::REMOVED_TIMESTAMP_LIMIT;
pub(crate) use features::metadata_version;
pub use features::{
    Feature, FeatureLevels, FeatureRefusal, FeatureUpdate, KafkaVersion, METADATA_VERSIONS, UpgradeType,
    metadata_level, metadata_name,
};
pub(crate) use group::{
    FindCoordinatorResponse, JoinGroupResponse, JoinedMember, OffsetCommitResponse, SyncGroupResponse,
};
pub use group::{
    GroupProtocol, HeartbeatRequest, JoinGroupRequest, LeaveGroupRequest, MemberAssignment, OffsetCommitRequest,
    OffsetFetchResponse, SyncGroupRequest,
};
pub use group_description::{GroupDescription, MemberDescription};
pub use injected_error::InjectedError;
pub use message::{Api, ResponseBody};
pub(crate) use message::{CONNECTION_SETUP_TIMEOUT_US, Channel, Message, Request, RequestBody, Response};
pub(crate) use metadata::TopicState;
pub use metadata::{BrokerState, LeaderRecovery, MetadataImage, MetadataRecord, PartitionState, effective_min_isr};
pub use offsets::{EpochQuery, ListOffsetsPartition, ListOffsetsRequest};
pub(crate) use offsets::{ListOffsetsResponse, ListedOffset};
pub use produce_fetch::{
    Acks, FetchPartition, FetchRequest, FetchedPartition, FetchingReplica, IsolationLevel, OffsetSpec,
    ProducedPartition, ResetTo, SeekTo, ServedBy, UNKNOWN_OFFSET,
};
pub(crate) use produce_fetch::{FetchResponse, ProduceRequest, ProduceResponse};
pub use quorum::MetadataEntry;
pub(crate) use quorum::{
    FetchMetadataRequest, FetchMetadataResponse, QuorumEpochRequest, QuorumEpochResponse, VoteRequest, VoteResponse,
};
pub(crate) use quota_entity::QuotaEntity;
pub use quota_entity::{escape_entity_name, unescape_entity_name};
pub use refusals::{
    check_min_isr_with_elr, check_new_partitions, check_thread_count, key_is_required, too_few_brokers,
};
pub(crate) use schema::Compatibility;
pub use schema::{Schema, SchemaField};
pub use share::{
    AcknowledgeType, AcknowledgementBatch, ShareFetchRequest, ShareGroupHeartbeatRequest, ShareMember,
    ShareOffsetsRequest, SharePartitionRequest, SharePartitionResponse,
};
pub(crate) use share::{AcquiredRecords, ShareFetchResponse, ShareGroupHeartbeatResponse};
pub use share_config::AcquireMode;
pub(crate) use share_config::{ShareConfig, share_settings};
pub use topic_name::{TopicNameError, check_new_topic, check_topic_name};
pub use transaction::{
    AddOffsetsRequest, AddPartitionsRequest, EndTransactionRequest, InitTransactionsRequest, Transactional,
    TransactionalCommitRequest, WriteMarkersRequest,
};
pub(crate) use transaction::{TransactionResponse, TransactionalId};
pub use work::WorkItem;
pub(crate) use work::WorkMessage;
