//! Cluster metadata: the records of the metadata log, and the image that nodes build from them (KIP-500).

use super::{Acl, ConfigEntry, DynamicConfigs, FeatureLevels, KafkaVersion, QuotaEntity, QuotaType};
use crate::base::{
    BrokerEpoch, BrokerId, EventId, GroupId, LeaderEpoch, MetadataOffset, PartitionId, ProducerId, QuorumEpoch,
    ShortMap, TopicId,
};
use crate::log::LogConfig;
use crate::wire::ShareConfig;
use std::sync::Arc;

/// A record of `__cluster_metadata`, named after its schema in Kafka.
#[derive(Debug, Clone)]
#[allow(missing_docs)] // Plain data.
pub enum MetadataRecord {
    /// `RegisterBrokerRecord`: registers a broker, which starts fenced.
    RegisterBroker {
        /// The broker's `node.id`.
        broker: BrokerId,
        /// `broker.rack`.
        rack: Option<Arc<str>>,
        /// The incarnation of the broker's process.
        incarnation: u32,
        /// The broker's Kafka version, which determines the feature levels that it supports.
        version: KafkaVersion,
    },
    /// `BrokerRegistrationChangeRecord`: changes whether a broker is fenced or shutting down.
    BrokerRegistrationChange {
        /// The broker's `node.id`.
        broker: BrokerId,
        /// Whether the broker is barred from leading and from ISRs.
        fenced: bool,
        /// Whether a controlled shutdown is in progress.
        in_controlled_shutdown: bool,
    },
    /// `UnregisterBrokerRecord`: removes a broker.
    UnregisterBroker {
        /// The broker's `node.id`.
        broker: BrokerId,
    },
    /// The `FeatureLevelRecord`s of one update: the new levels of all features.
    FeatureLevels(FeatureLevels),
    /// `RemoveTopicRecord`.
    RemoveTopic(TopicId),
    /// `TopicRecord`.
    Topic {
        topic: TopicId,
        /// The topic's name.
        name: Arc<str>,
    },
    /// `LeaderChangeMessage`: the first record of each quorum epoch. Not part of the image.
    LeaderChange {
        /// The new active controller.
        leader: u8,
        /// The new quorum epoch.
        epoch: QuorumEpoch,
    },
    /// `ProducerIdsRecord`: all producer ids below `next` are allocated.
    ProducerIds {
        /// The next free producer id.
        next: ProducerId,
    },
    /// `ConfigRecord` of a topic, with the settings that can change during a run.
    TopicConfig {
        topic: TopicId,
        /// `unclean.leader.election.enable`; `None` uses the cluster's.
        unclean: Option<bool>,
        /// `min.insync.replicas`; `None` uses the cluster's.
        min_insync_replicas: Option<u8>,
    },
    /// `ConfigRecord` of a topic, with all settings of its logs.
    LogConfig {
        topic: TopicId,
        /// The new settings.
        config: Arc<LogConfig>,
    },
    /// `ConfigRecord` of a share group, with all of its settings.
    ShareGroupConfig {
        /// The share group.
        group: GroupId,
        /// The new settings.
        config: Arc<ShareConfig>,
    },
    /// A `ConfigRecord` of any config, as a string. `TopicConfig`, `LogConfig` and `ShareGroupConfig` carry the parsed
    /// values that the simulation uses.
    Config(ConfigEntry),
    /// `AccessControlEntryRecord` or `RemoveAccessControlEntryRecord`.
    AccessControlEntry {
        acl: Arc<Acl>,
        /// Whether the ACL is added. If not, it is removed.
        is_added: bool,
    },
    /// A `ClientQuotaRecord` for the default quota of all client ids.
    ClientQuota {
        /// The kind of quota.
        quota: QuotaType,
        /// Bytes per second for each client; 0 means no quota.
        bytes_per_s: u64,
    },
    /// `PartitionRecord` or `PartitionChangeRecord`: the complete new state of a partition.
    Partition {
        partition: PartitionId,
        /// The new state.
        state: PartitionState,
        /// The event that led to the state, for the traces of brokers that apply it.
        because: EventId,
    },
}

/// The registration of a broker.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub struct BrokerState {
    /// `broker.rack`.
    pub rack: Option<Arc<str>>,
    /// Whether the broker is barred from leading and from ISRs.
    pub fenced: bool,
    /// Whether a controlled shutdown is in progress.
    pub in_controlled_shutdown: bool,
    pub epoch: BrokerEpoch,
    /// The incarnation of the broker's process.
    pub incarnation: u32,
    /// The Kafka version that the broker runs.
    pub version: KafkaVersion,
}

impl BrokerState {
    /// Whether the broker may lead and join an ISR (`ClusterControlManager.isActive`).
    pub fn is_active(&self) -> bool {
        !self.fenced && !self.in_controlled_shutdown
    }
}

/// A topic's metadata.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct TopicState {
    pub name: Arc<str>,
    /// Number of partitions.
    pub partitions: u16,
    /// `unclean.leader.election.enable`, if the topic overrides it.
    pub unclean: Option<bool>,
    /// `min.insync.replicas`, if the topic overrides it.
    pub min_insync_replicas: Option<u8>,
    /// The topic's log settings; `None` if they are all Kafka's defaults.
    pub log: Option<Arc<LogConfig>>,
}

/// Whether a leader has recovered from its unclean election (KIP-704).
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Default)]
#[allow(missing_docs)]
pub enum LeaderRecovery {
    #[default]
    Recovered,
    Recovering,
}

/// `min.insync.replicas`, but at most the number of replicas (KIP-966, `Partition.effectiveMinIsr`).
pub fn effective_min_isr(min_insync_replicas: usize, replicas: usize) -> usize {
    min_insync_replicas.min(replicas)
}

/// The controller's state of a partition.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub struct PartitionState {
    /// The replicas in assignment order; the first is the preferred leader.
    pub replicas: Arc<[BrokerId]>,
    /// The in-sync replicas, in the order of the last accepted proposal, as in Kafka.
    pub isr: Arc<[BrokerId]>,
    /// The eligible leader replicas: they left the ISR while it was below `min.insync.replicas`, so they have
    /// all committed records (KIP-966).
    pub elr: Arc<[BrokerId]>,
    /// The last leader, kept when ISR and ELR are empty (KIP-966).
    pub last_known_leader: Option<BrokerId>,
    /// Whether the leader has recovered from an unclean election.
    pub recovery: LeaderRecovery,
    /// Replicas added by a reassignment that are not all in sync yet (KIP-455).
    pub adding: Arc<[BrokerId]>,
    /// Replicas that a reassignment removes once the others are in sync.
    pub removing: Arc<[BrokerId]>,
    /// The current leader; `None` if the partition is offline.
    pub leader: Option<BrokerId>,
    pub leader_epoch: LeaderEpoch,
    /// The partition epoch, which increases with each change of this state.
    pub partition_epoch: u32,
}

impl PartitionState {
    /// The state of a new partition.
    pub fn new(replicas: Arc<[BrokerId]>, isr: Arc<[BrokerId]>, leader: Option<BrokerId>) -> Self {
        Self {
            replicas,
            isr,
            elr: Arc::default(),
            last_known_leader: None,
            recovery: LeaderRecovery::Recovered,
            adding: Arc::default(),
            removing: Arc::default(),
            leader,
            leader_epoch: 0,
            partition_epoch: 0,
        }
    }

    /// Whether a reassignment is in progress (KIP-455).
    pub fn is_reassigning(&self) -> bool {
        !self.adding.is_empty() || !self.removing.is_empty()
    }

    /// Whether the partition has a leader and an out-of-sync replica. Replicas that a reassignment is adding do not
    /// count (`Partition.isUnderReplicated`).
    pub fn is_under_replicated(&self) -> bool {
        self.leader.is_some() && self.isr.len() < self.replicas.len().saturating_sub(self.adding.len())
    }

    /// Whether the partition has a leader, and its ISR is smaller than `minimum` (`Partition.isUnderMinIsr`).
    pub fn is_under_min_isr(&self, minimum: usize) -> bool {
        self.leader.is_some() && self.isr.len() < minimum
    }
}

/// The cluster metadata at one offset of the metadata log. Shared, so that a Metadata response is only a pointer.
#[derive(Debug, Clone, Default)]
#[allow(missing_docs)] // Plain data.
pub struct MetadataImage {
    /// Offset of the next record to apply.
    pub offset: MetadataOffset,
    /// The registered brokers.
    pub brokers: ShortMap<BrokerId, BrokerState>,
    pub topics: ShortMap<TopicId, TopicState>,
    pub partitions: ShortMap<PartitionId, PartitionState>,
    /// The next free producer id.
    pub next_producer_id: ProducerId,
    /// The finalized feature levels, if they were changed during the run.
    pub features: Option<FeatureLevels>,
    /// The id of the next topic. Ids of deleted topics are not used again.
    pub next_topic_id: u16,
    /// The default quotas of all client ids that were changed during the run, in bytes per second; 0 for a removed
    /// quota.
    pub client_quotas: ShortMap<QuotaType, u64>,
    /// The quotas of users and of individual client ids, in bytes per second. The entry of a quota type remains after
    /// its last quota is removed.
    pub(crate) entity_quotas: ShortMap<QuotaType, ShortMap<QuotaEntity, u64>>,
    /// Share groups with settings of their own.
    pub share_groups: ShortMap<GroupId, Arc<ShareConfig>>,
    /// The configs that were set with `kafka-configs`.
    pub configs: DynamicConfigs,
    /// The ACLs, the oldest first.
    pub acls: Arc<[Acl]>,
    /// The topics with `TOPIC_AUTHORIZATION_FAILED`, and their ids if they exist. Set only in a Metadata response to a
    /// user, whose other fields omit these topics.
    pub unauthorized: Vec<(Arc<str>, Option<TopicId>)>,
}

impl MetadataImage {
    /// Applies the record at `self.offset`.
    pub fn apply(&mut self, record: &MetadataRecord) {
        // A broker's epoch is the offset of its registration record.
        let epoch = self.offset;
        self.offset += 1;
        match record {
            MetadataRecord::RegisterBroker {
                broker,
                rack,
                incarnation,
                version,
            } => {
                let state = BrokerState {
                    rack: rack.clone(),
                    fenced: true,
                    in_controlled_shutdown: false,
                    epoch,
                    incarnation: *incarnation,
                    version: *version,
                };
                self.brokers.insert(*broker, state);
            }
            MetadataRecord::BrokerRegistrationChange {
                broker,
                fenced,
                in_controlled_shutdown,
            } => {
                if let Some(state) = self.brokers.get_mut(broker) {
                    state.fenced = *fenced;
                    state.in_controlled_shutdown = *in_controlled_shutdown;
                }
            }
            MetadataRecord::UnregisterBroker { broker } => {
                self.brokers.remove(broker);
            }
            MetadataRecord::FeatureLevels(levels) => self.features = Some(*levels),
            MetadataRecord::RemoveTopic(topic) => {
                if let Some(state) = self.topics.remove(topic) {
                    self.configs.forget_topic(&state.name);
                }
                self.partitions.retain(|partition, _| partition.topic != *topic);
            }
            MetadataRecord::LeaderChange { .. } => {}
            MetadataRecord::Config(entry) => {
                self.configs.apply(entry);
                // The default quota of all client ids has a record of its own, `ClientQuota`.
                if let Some((quota, entity)) = entry.client_quota()
                    && !entity.is_default_id()
                {
                    let quotas = self.entity_quotas.or_default(quota);
                    match entry.bytes_per_s() {
                        Some(bytes_per_s) => quotas.insert(entity, bytes_per_s),
                        None => quotas.remove(&entity),
                    };
                }
            }
            MetadataRecord::AccessControlEntry { acl, is_added } => {
                let others = self.acls.iter().filter(|other| *other != &**acl);
                let mut acls: Vec<Acl> = others.cloned().collect();
                if *is_added {
                    acls.push(Acl::clone(acl));
                }
                self.acls = acls.into();
            }
            MetadataRecord::ProducerIds { next } => self.next_producer_id = *next,
            MetadataRecord::TopicConfig {
                topic,
                unclean,
                min_insync_replicas,
            } => {
                if let Some(state) = self.topics.get_mut(topic) {
                    state.unclean = *unclean;
                    state.min_insync_replicas = *min_insync_replicas;
                }
            }
            MetadataRecord::LogConfig { topic, config } => {
                if let Some(state) = self.topics.get_mut(topic) {
                    state.log = Some(config.clone());
                }
            }
            MetadataRecord::ShareGroupConfig { group, config } => {
                self.share_groups.insert(group.clone(), config.clone());
            }
            MetadataRecord::ClientQuota { quota, bytes_per_s } => {
                self.client_quotas.insert(*quota, *bytes_per_s);
            }
            MetadataRecord::Topic { topic, name } => {
                self.next_topic_id = topic.0 + 1;
                self.topics.insert(
                    *topic,
                    TopicState {
                        name: name.clone(),
                        partitions: 0,
                        unclean: None,
                        min_insync_replicas: None,
                        log: None,
                    },
                );
            }
            MetadataRecord::Partition { partition, state, .. } => {
                if self.partitions.insert(*partition, state.clone()).is_none()
                    && let Some(topic) = self.topics.get_mut(&partition.topic)
                {
                    topic.partitions += 1;
                }
            }
        }
    }

    /// The topic with this name.
    pub fn topic(&self, name: &str) -> Option<(TopicId, &TopicState)> {
        self.topics
            .iter()
            .find(|(_, t)| &*t.name == name)
            .map(|(id, t)| (*id, t))
    }

    /// Whether the topic has existed, and no longer does.
    pub fn is_deleted(&self, topic: TopicId) -> bool {
        topic.0 < self.next_topic_id
            && !self.topics.contains_key(&topic)
            // A topic that the user may not describe is missing from the image, but still exists.
            && self.unauthorized.iter().all(|(_, hidden)| *hidden != Some(topic))
    }

    /// Whether the response has `TOPIC_AUTHORIZATION_FAILED` for the topic.
    pub fn is_unauthorized(&self, topic: &str) -> bool {
        self.unauthorized.iter().any(|(name, _)| **name == *topic)
    }

    /// Returns the id of a topic that the user may not see (`TOPIC_AUTHORIZATION_FAILED`), if the topic exists.
    pub(crate) fn unauthorized_topic_id(&self, topic: &str) -> Option<TopicId> {
        self.unauthorized.iter().find(|(name, _)| **name == *topic)?.1
    }

    /// The partition's current leader.
    pub fn leader(&self, partition: PartitionId) -> Option<BrokerId> {
        self.partitions.get(&partition).and_then(|p| p.leader)
    }

    /// A topic's partitions, ascending.
    pub fn partitions_of(&self, topic: TopicId) -> impl Iterator<Item = (PartitionId, &PartitionState)> {
        let from = topic.partition_at(0);
        let to = topic.partition_at(u16::MAX);
        self.partitions.range(from..=to).map(|(id, state)| (*id, state))
    }
}
