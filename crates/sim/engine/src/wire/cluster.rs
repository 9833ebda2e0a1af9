//! Requests of brokers and administrators to the active controller.

use super::LeaderRecovery;
use crate::base::{
    BrokerEpoch, BrokerId, ErrorCode, GroupId, LeaderEpoch, MetadataOffset, PartitionId, ProducerEpoch, ProducerId,
};
use crate::log::{CleanupPolicy, LogConfig, MaxMillis};
use crate::wire::ShareConfig;
use partitura_format::table;
use std::sync::Arc;

/// BrokerRegistration: a broker registers with the controller (KIP-631).
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct BrokerRegistrationRequest {
    /// The sender's `node.id`.
    pub broker: BrokerId,
    /// `broker.rack`.
    pub rack: Option<Arc<str>>,
    /// The previous broker epoch, if the broker has shut down cleanly since (KIP-966, `CleanShutdownFileHandler`).
    pub previous_broker_epoch: Option<BrokerEpoch>,
    /// The incarnation of the broker's process. Distinguishes a retried request from a restarted broker.
    pub incarnation: u32,
    /// The broker's Kafka version, which determines the feature levels that it supports.
    pub version: super::KafkaVersion,
}

/// The response to a [`BrokerRegistrationRequest`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct BrokerRegistrationResponse {
    /// `NOT_CONTROLLER`, `DUPLICATE_BROKER_REGISTRATION`, `UNSUPPORTED_VERSION`.
    pub error: ErrorCode,
    /// The new broker epoch: the offset of the registration record. The broker may be unfenced once it has applied that
    /// record.
    pub broker_epoch: BrokerEpoch,
}

/// BrokerHeartbeat: a broker is alive, and reports its metadata offset (`BrokerLifecycleManager`).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct BrokerHeartbeatRequest {
    /// The sender's `node.id`.
    pub broker: BrokerId,
    pub broker_epoch: BrokerEpoch,
    /// The next metadata offset that the broker will apply.
    pub metadata_offset: MetadataOffset,
    /// Whether the broker requests a controlled shutdown.
    pub want_shut_down: bool,
}

/// The response to a [`BrokerHeartbeatRequest`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct BrokerHeartbeatResponse {
    /// `NOT_CONTROLLER`, `STALE_BROKER_EPOCH`, `BROKER_ID_NOT_REGISTERED`.
    pub error: ErrorCode,
    /// Whether the broker is fenced, and so may not lead.
    pub fenced: bool,
    /// Whether the broker may shut down now.
    pub should_shut_down: bool,
}

/// AlterPartition: a leader proposes ISRs (KIP-497).
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AlterPartitionRequest {
    /// The leader.
    pub broker: BrokerId,
    /// The leader's broker epoch.
    pub broker_epoch: BrokerEpoch,
    /// The proposals, one per partition.
    pub partitions: Vec<AlterPartition>,
}

/// One partition of an [`AlterPartitionRequest`].
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AlterPartition {
    /// The partition to change.
    pub partition: PartitionId,
    /// The sender's leader epoch.
    pub leader_epoch: LeaderEpoch,
    /// The partition epoch that the proposal is based on.
    pub partition_epoch: u32,
    /// The proposed ISR. Each member has the broker epoch of its fetches (KIP-903), or `None` if the leader
    /// does not know it.
    pub new_isr: Vec<(BrokerId, Option<BrokerEpoch>)>,
    /// Whether the leader has recovered from an unclean election (KIP-704).
    pub recovery: LeaderRecovery,
}

/// The response to an [`AlterPartitionRequest`].
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AlterPartitionResponse {
    /// `NOT_CONTROLLER`, `STALE_BROKER_EPOCH`.
    pub error: ErrorCode,
    /// The results, one per partition.
    pub partitions: Vec<AlteredPartition>,
}

/// One partition of an [`AlterPartitionResponse`].
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AlteredPartition {
    /// The partition of the proposal.
    pub partition: PartitionId,
    /// `FENCED_LEADER_EPOCH`, `INVALID_UPDATE_VERSION`, `INVALID_REQUEST`, `INELIGIBLE_REPLICA`,
    /// `NEW_LEADER_ELECTED`, `UNKNOWN_TOPIC_OR_PARTITION`.
    pub error: ErrorCode,
    /// The current leader.
    pub leader: Option<BrokerId>,
    /// The current leader epoch.
    pub leader_epoch: LeaderEpoch,
    /// The current ISR.
    pub isr: Vec<BrokerId>,
    /// Whether the leader has recovered from an unclean election.
    pub recovery: LeaderRecovery,
    /// The current partition epoch.
    pub partition_epoch: u32,
}

/// AllocateProducerIds: a broker requests a block of producer ids (KIP-730).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct AllocateProducerIdsRequest {
    /// The sender's `node.id`.
    pub broker: BrokerId,
    /// The broker epoch.
    pub broker_epoch: BrokerEpoch,
}

/// The response to an [`AllocateProducerIdsRequest`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct AllocateProducerIdsResponse {
    /// `NOT_CONTROLLER`, `STALE_BROKER_EPOCH`.
    pub error: ErrorCode,
    /// The first id of the block.
    pub start: ProducerId,
    /// Size of the block.
    pub len: u32,
}

/// The response to InitProducerId (KIP-98).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct InitProducerIdResponse {
    /// `COORDINATOR_LOAD_IN_PROGRESS` while the broker has no block of ids.
    pub error: ErrorCode,
    pub producer_id: ProducerId,
    pub epoch: ProducerEpoch,
}

/// An administrator's request to the controller, as sent by `kafka-leader-election`, `kafka-topics --alter`,
/// `kafka-reassign-partitions` or `kafka-configs --alter`.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub enum AdminRequest {
    /// `ElectLeaders`, for all partitions of the topic.
    ElectLeaders {
        /// The topic's name.
        topic: Arc<str>,
        /// Whether a replica outside the ISR may be elected if none in it is alive.
        unclean: bool,
    },
    /// `CreateTopics`.
    CreateTopic(Box<NewTopic>),
    /// `DeleteTopics`.
    DeleteTopic(Arc<str>),
    /// `UpdateFeatures`.
    UpdateFeatures(super::FeatureUpdate),
    /// `CreatePartitions`.
    CreatePartitions {
        /// The topic's name.
        topic: Arc<str>,
        /// The new number of partitions.
        count: u16,
        /// The manual replica assignment of the new partitions; empty for automatic placement.
        replicas: Vec<Vec<BrokerId>>,
    },
    /// `ElectLeaders` for the listed partitions. A partition for which the election fails stays unchanged.
    ElectSomeLeaders {
        /// The partitions to elect leaders for; empty for all.
        partitions: Vec<crate::base::PartitionId>,
        /// Whether the election is unclean. If not, it is a preferred leader election.
        unclean: bool,
    },
    /// Cancels the reassignment of a partition (`AlterPartitionReassignments` without replicas).
    CancelReassignment(crate::base::PartitionId),
    /// `IncrementalAlterConfigs` for one resource, with Kafka's config names and values as strings.
    AlterDynamicConfigs(Vec<super::ConfigEntry>),
    /// `AlterPartitionReassignments`, for one partition.
    Reassign {
        /// The topic's name.
        topic: Arc<str>,
        /// The partition's number.
        partition: u16,
        /// The new replicas, the preferred leader first.
        replicas: Vec<BrokerId>,
    },
    /// `IncrementalAlterConfigs` of the topic.
    AlterConfigs {
        /// The topic's name.
        topic: Arc<str>,
        /// The new `unclean.leader.election.enable`; `None` leaves it unchanged.
        unclean: Option<bool>,
        /// The new `min.insync.replicas`; `None` leaves it unchanged.
        min_insync_replicas: Option<u8>,
    },
    /// `IncrementalAlterConfigs` of the settings of a topic's logs.
    AlterLogConfig {
        /// The topic's name.
        topic: Arc<str>,
        /// The settings that change.
        change: LogChange,
    },
    /// `UnregisterBroker`: removes a broker that will not return.
    UnregisterBroker(BrokerId),
    /// `IncrementalAlterConfigs` of a share group.
    ShareGroupConfig {
        /// The share group.
        group: GroupId,
        /// All settings of the group.
        config: Arc<ShareConfig>,
    },
    /// `CreateAcls` or `DeleteAcls`, for exactly one ACL.
    AlterAcl {
        acl: Box<super::Acl>,
        /// Whether the ACL is added. If not, it is removed.
        is_added: bool,
    },
    /// `AlterClientQuotas` for the default quota of all client ids.
    AlterClientQuotas {
        /// The kind of quota.
        quota: QuotaType,
        /// Bytes per second for each client; 0 removes the quota.
        bytes_per_s: u64,
    },
}

/// A change of the settings of a topic's logs.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum LogChange {
    /// `retention.ms`.
    Retention(MaxMillis),
    /// `cleanup.policy`.
    Cleanup(CleanupPolicy),
    /// Replaces all log settings.
    All(Arc<LogConfig>),
}

table! {
    /// The kind of a client quota (`org.apache.kafka.server.quota.QuotaType`).
    #[derive(PartialOrd, Ord, Hash)]
    pub enum QuotaType {
        /// `producer_byte_rate`: bytes from a producer to a broker.
        Produce = "producer_byte_rate",
        /// `consumer_byte_rate`: bytes from a broker to a consumer.
        Fetch = "consumer_byte_rate",
    }
}

table! {
    /// The state of a controller in the quorum, with Kafka's name (`QuorumState`, KIP-595, KIP-996).
    #[derive(Hash)]
    #[allow(missing_docs)]
    pub enum QuorumRole {
        Unattached = "Unattached",
        Follower = "Follower",
        Prospective = "Prospective",
        Candidate = "Candidate",
        Leader = "Leader",
        Resigned = "Resigned",
    }
}

/// A topic to create (`NewTopic` of Kafka's admin client).
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct NewTopic {
    /// The topic's name.
    pub name: Arc<str>,
    /// Number of partitions.
    pub partitions: u16,
    /// Number of replicas of each partition.
    pub replication_factor: u8,
    /// The manual replica assignment of each partition; empty for automatic placement.
    pub replicas: Vec<Vec<BrokerId>>,
    /// The topic's own `min.insync.replicas`.
    pub min_insync_replicas: Option<u8>,
    /// The topic's own `unclean.leader.election.enable`.
    pub unclean: Option<bool>,
    /// The topic's log settings.
    pub log: LogConfig,
    /// `errors.deadletterqueue.group.enable`.
    pub accepts_dead_letters: bool,
    /// The number of active brokers that the controller waits for before it creates the topic.
    pub when_brokers: u8,
}
