//! Requests of an administrator that a broker forwards to the active controller (KIP-590).

use super::{Acl, ConfigEntry, FeatureUpdate};
use crate::base::{BrokerId, ErrorCode, PartitionId};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// An admin request that a broker forwards, because only the active controller can handle it (`EnvelopeRequest`).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Envelope {
    /// The forwarded request.
    pub request: ForwardedRequest,
    /// Whether the controller only checks the change, and writes nothing.
    pub validate_only: bool,
}

/// A single change of the cluster, forwarded to the controller. Kafka's requests can contain several, which succeed or
/// fail independently.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[allow(missing_docs)] // Plain data.
pub enum ForwardedRequest {
    /// Creates one topic (`CreateTopics`).
    CreateTopic(CreatableTopic),
    /// Deletes the topic with this name (`DeleteTopics`).
    DeleteTopic(Arc<str>),
    /// `CreatePartitions`.
    CreatePartitions {
        topic: Arc<str>,
        /// The new number of partitions.
        count: u16,
        /// The manual replica assignment of the new partitions; empty for automatic placement.
        replicas: Vec<Vec<BrokerId>>,
    },
    /// `IncrementalAlterConfigs`, `AlterConfigs` or `AlterClientQuotas`.
    AlterConfigs {
        /// The resource to configure, such as `topics/orders`. See [`ConfigEntry::resource`].
        resource: Arc<str>,
        /// The names of the configs, each with its change.
        changes: Vec<(Arc<str>, ConfigChange)>,
        /// Whether all other configs of the resource are deleted, as with the older `AlterConfigs`.
        replaces_all: bool,
    },
    /// `CreateAcls` or `DeleteAcls`, for exactly one ACL.
    AlterAcl {
        acl: Box<Acl>,
        /// Whether the ACL is added. If not, it is removed.
        is_added: bool,
    },
    /// `UpdateFeatures`.
    UpdateFeatures(FeatureUpdate),
    /// `ElectLeaders`.
    ElectLeader {
        partition: PartitionId,
        /// Whether the election is unclean. If not, it is a preferred leader election.
        unclean: bool,
    },
    /// `AlterPartitionReassignments`.
    Reassign {
        partition: PartitionId,
        /// The new replicas, the preferred leader first. `None` cancels a reassignment.
        replicas: Option<Vec<BrokerId>>,
        /// Whether the reassignment may change the replication factor (KIP-860).
        allows_other_factor: bool,
    },
}

/// A topic in a client's CreateTopics request (`CreatableTopic`).
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[allow(missing_docs)] // Plain data.
pub struct CreatableTopic {
    pub name: Arc<str>,
    /// Number of partitions; `None` for `num.partitions`.
    pub partitions: Option<u16>,
    /// Number of replicas of each partition; `None` for `default.replication.factor`.
    pub replication_factor: Option<u8>,
    /// The manual replica assignment of each partition; empty for automatic placement. If it is given, `partitions` and
    /// `replication_factor` are `None`.
    pub replicas: Vec<Vec<BrokerId>>,
    /// The topic-level configs, as names and values.
    pub configs: Vec<(Arc<str>, Arc<str>)>,
}

impl CreatableTopic {
    /// Returns the topic's configs as entries of the resource `topics/NAME`.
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
    /// Resets the config to its default.
    Delete,
    /// Appends comma-separated items to a list config.
    Append(Arc<str>),
    /// Removes items from a list.
    Subtract(Arc<str>),
}

/// The reason why the controller has refused a change (`ApiError`).
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub struct AdminRefusal {
    pub error: ErrorCode,
    /// The error message. With `None`, clients show the default message of the error code.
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
