//! Requests of an administrator that a broker forwards to the active controller (KIP-590).

use super::{Acl, ConfigEntry, FeatureUpdate};
use crate::base::{BrokerId, ErrorCode, PartitionId};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// A request that only the active controller can answer (`EnvelopeRequest`).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Envelope {
    /// The change.
    pub request: ForwardedRequest,
    /// Whether the controller only checks the change, and writes nothing.
    pub validate_only: bool,
}

/// One change of the cluster. Kafka's requests can list several, which succeed or fail one by one.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum ForwardedRequest {
    /// `CreateTopics`.
    CreateTopic(CreatableTopic),
    /// `DeleteTopics`.
    DeleteTopic(Arc<str>),
    /// `CreatePartitions`.
    CreatePartitions {
        /// The topic's name.
        topic: Arc<str>,
        /// The new number of partitions.
        count: u16,
        /// The replicas of the new ones, if the administrator places them.
        replicas: Vec<Vec<BrokerId>>,
    },
    /// `IncrementalAlterConfigs`, `AlterConfigs` or `AlterClientQuotas`.
    AlterConfigs {
        /// As in [`ConfigEntry::resource`].
        resource: Arc<str>,
        /// The names of the configs, each with its change.
        changes: Vec<(Arc<str>, ConfigChange)>,
        /// Whether all other configs of the resource are deleted, as with the older `AlterConfigs`.
        replaces_all: bool,
    },
    /// `CreateAcls` or `DeleteAcls`, for exactly one ACL.
    AlterAcl {
        /// The ACL.
        acl: Box<Acl>,
        /// Whether it is added, or else removed.
        is_added: bool,
    },
    /// `UpdateFeatures`.
    UpdateFeatures(FeatureUpdate),
    /// `ElectLeaders`.
    ElectLeader {
        /// The partition.
        partition: PartitionId,
        /// Whether the election is unclean. If not, it is that of the preferred leader.
        unclean: bool,
    },
    /// `AlterPartitionReassignments`.
    Reassign {
        /// The partition.
        partition: PartitionId,
        /// The new replicas, the preferred leader first. `None` cancels a reassignment.
        replicas: Option<Vec<BrokerId>>,
        /// Whether the number of replicas may change (KIP-860).
        allows_other_factor: bool,
    },
}

/// A topic as a client asks for it (`CreatableTopic`).
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct CreatableTopic {
    /// The topic's name.
    pub name: Arc<str>,
    /// Number of partitions; `None` for `num.partitions`.
    pub partitions: Option<u16>,
    /// Number of replicas of each partition; `None` for `default.replication.factor`.
    pub replication_factor: Option<u8>,
    /// The replicas of each partition, if the administrator places them. Then both numbers are `None`.
    pub replicas: Vec<Vec<BrokerId>>,
    /// The topic's own configs: names and values.
    pub configs: Vec<(Arc<str>, Arc<str>)>,
}

impl CreatableTopic {
    /// The topic's configs as entries of its resource.
    pub(crate) fn config_entries(&self) -> Vec<ConfigEntry> {
        let resource: Arc<str> = format!("topics/{}", self.name).into();
        let entry = |(name, value): &(Arc<str>, Arc<str>)| ConfigEntry {
            resource: resource.clone(),
            name: name.clone(),
            value: Some(value.clone()),
        };
        self.configs.iter().map(entry).collect()
    }
}

/// A change of one config (KIP-339, `AlterConfigOp.OpType`).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum ConfigChange {
    /// Sets the value.
    Set(Arc<str>),
    /// Returns to the default.
    Delete,
    /// Adds items to a list. They have commas between them.
    Append(Arc<str>),
    /// Removes items from a list.
    Subtract(Arc<str>),
}

/// The reason why the controller has refused a change (`ApiError`).
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AdminRefusal {
    /// Kafka's error.
    pub error: ErrorCode,
    /// The message. Without one, clients show the usual message of the error.
    pub message: Option<String>,
}

impl AdminRefusal {
    /// An error with a message.
    pub fn new(error: ErrorCode, message: impl Into<String>) -> Self {
        let message = Some(message.into());
        Self { error, message }
    }
}

impl From<ErrorCode> for AdminRefusal {
    fn from(error: ErrorCode) -> Self {
        Self { error, message: None }
    }
}
