//! The permission that each call of Kafka's admin client needs (`KafkaApis`, `ControllerApis`). Brokers, the console's
//! tools and the gateway for real clients read this table.

use super::{Acl, AclOperation, Need, Permissions, ResourceType};
use crate::base::ErrorCode;

/// A call of `Admin`, by the kind of its resource. A call that lists things leaves out those that may not be described.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs)] // Each has the name of its method.
pub enum AdminApi {
    /// Also `listTopics` and `listOffsets`.
    DescribeTopics,
    CreateTopics,
    DeleteTopics,
    CreatePartitions,
    DeleteRecords,
    DescribeProducers,
    DescribeTopicConfigs,
    AlterTopicConfigs,
    /// Also the search for a group's coordinator, with which each call about a group begins.
    DescribeGroups,
    /// To alter or delete offsets, a user needs [`AdminApi::AlterOffsetsOfTopic`], too.
    AlterGroupOffsets,
    AlterOffsetsOfTopic,
    /// Also `deleteConsumerGroupOffsets`.
    DeleteGroups,
    DescribeGroupConfigs,
    AlterGroupConfigs,
    /// Also `listTransactions`, and the search for a transaction's coordinator.
    DescribeTransactions,
    FenceProducers,
    AbortTransaction,
    /// Without this permission, `listGroups` has only the groups that the user may describe.
    ListAllGroups,
    DescribeAcls,
    DescribeLogDirs,
    DescribeMetadataQuorum,
    DescribeUserScramCredentials,
    ListPartitionReassignments,
    /// `createAcls` and `deleteAcls`.
    AlterAcls,
    AlterPartitionReassignments,
    AlterReplicaLogDirs,
    AlterUserScramCredentials,
    ElectLeaders,
    UpdateFeatures,
    /// `describeConfigs` for brokers, and the description of quotas.
    DescribeClusterConfigs,
    AlterClusterConfigs,
}

impl AdminApi {
    /// The operation that the call needs, and the kind of its resource.
    pub fn permission(self) -> (AclOperation, ResourceType) {
        use AclOperation::{Alter, AlterConfigs, Create, Delete, Describe, DescribeConfigs, Read, Write};
        use ResourceType::{Cluster, Group, Topic, TransactionalId};
        match self {
            Self::DescribeTopics => (Describe, Topic),
            Self::CreateTopics => (Create, Topic),
            Self::DeleteTopics | Self::DeleteRecords => (Delete, Topic),
            Self::CreatePartitions => (Alter, Topic),
            Self::DescribeProducers | Self::AlterOffsetsOfTopic => (Read, Topic),
            Self::DescribeTopicConfigs => (DescribeConfigs, Topic),
            Self::AlterTopicConfigs => (AlterConfigs, Topic),
            Self::DescribeGroups => (Describe, Group),
            Self::AlterGroupOffsets => (Read, Group),
            Self::DeleteGroups => (Delete, Group),
            Self::DescribeGroupConfigs => (DescribeConfigs, Group),
            Self::AlterGroupConfigs => (AlterConfigs, Group),
            Self::DescribeTransactions => (Describe, TransactionalId),
            Self::FenceProducers => (Write, TransactionalId),
            Self::ListAllGroups
            | Self::DescribeAcls
            | Self::DescribeLogDirs
            | Self::DescribeMetadataQuorum
            | Self::DescribeUserScramCredentials
            | Self::ListPartitionReassignments => (Describe, Cluster),
            Self::AbortTransaction
            | Self::AlterAcls
            | Self::AlterPartitionReassignments
            | Self::AlterReplicaLogDirs
            | Self::AlterUserScramCredentials
            | Self::ElectLeaders
            | Self::UpdateFeatures => (Alter, Cluster),
            Self::DescribeClusterConfigs => (DescribeConfigs, Cluster),
            Self::AlterClusterConfigs => (AlterConfigs, Cluster),
        }
    }

    /// The calls that describe and alter the configs of a resource such as `topics/orders`, and its name.
    pub fn for_configs(resource: &str) -> (Self, Self, &str) {
        match resource.split_once('/') {
            Some(("topics", name)) => (Self::DescribeTopicConfigs, Self::AlterTopicConfigs, name),
            Some(("groups", name)) => (Self::DescribeGroupConfigs, Self::AlterGroupConfigs, name),
            _ => (Self::DescribeClusterConfigs, Self::AlterClusterConfigs, ""),
        }
    }

    /// Checks the call on the resource with that name. A call on the cluster ignores the name.
    ///
    /// # Errors
    /// Kafka's error for the missing permission.
    pub fn check(self, user: &Permissions, name: &str) -> Result<(), ErrorCode> {
        let need = self.need(name);
        let is_allowed = match self {
            // No permission on the cluster stands in here.
            Self::DeleteRecords => user.allows(need.operation, need.resource_type, name),
            _ => need.is_met(user),
        };
        is_allowed.then_some(()).ok_or(need.resource_type.error())
    }

    pub(super) fn need(self, name: &str) -> Need<'_> {
        let (operation, resource_type) = self.permission();
        let is_cluster = resource_type == ResourceType::Cluster;
        Need {
            operation,
            resource_type,
            name: if is_cluster { Acl::CLUSTER } else { name },
        }
    }
}
