//! The permission that each call of Kafka's admin client needs (`KafkaApis`, `ControllerApis`). Brokers, the console's
//! tools and the gateway for real clients read this table.

use super::{Acl, AclOperation, Permissions, RequiredPermission, ResourceType};
use crate::base::ErrorCode;

/// A call of Kafka's `Admin` client, with a variant for each resource type it can act on. A list call omits the
/// resources that the user may not describe.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs)] // Each has the name of its method.
pub enum AdminApi {
    /// Stands for `describeTopics`, `listTopics` and `listOffsets`.
    DescribeTopics,
    CreateTopics,
    DeleteTopics,
    CreatePartitions,
    DeleteRecords,
    DescribeProducers,
    DescribeTopicConfigs,
    AlterTopicConfigs,
    /// Stands for describing groups, and for the coordinator lookup with which every call on a group begins.
    DescribeGroups,
    /// Stands for altering a group's offsets. To alter or delete offsets, a user also needs
    /// [`AdminApi::AlterOffsetsOfTopic`].
    AlterGroupOffsets,
    AlterOffsetsOfTopic,
    /// Stands for deleting groups, and for `deleteConsumerGroupOffsets`.
    DeleteGroups,
    DescribeGroupConfigs,
    AlterGroupConfigs,
    /// Stands for `describeTransactions`, `listTransactions`, and the lookup of a transaction coordinator.
    DescribeTransactions,
    FenceProducers,
    AbortTransaction,
    /// Stands for listing all groups. Without this permission, `listGroups` returns only the groups that the user may
    /// describe.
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

    /// Returns the describe call, the alter call and the resource name for the configs of a resource such as
    /// `topics/orders`. Anything but a topic or a group counts as the cluster, with an empty name.
    pub fn for_configs(resource: &str) -> (Self, Self, &str) {
        match resource.split_once('/') {
            Some(("topics", name)) => (Self::DescribeTopicConfigs, Self::AlterTopicConfigs, name),
            Some(("groups", name)) => (Self::DescribeGroupConfigs, Self::AlterGroupConfigs, name),
            _ => (Self::DescribeClusterConfigs, Self::AlterClusterConfigs, ""),
        }
    }

    /// Checks that the user may make this call on the resource `name`. A call on the cluster ignores the name.
    ///
    /// # Errors
    /// Kafka's error for the missing permission.
    pub fn check(self, user: &Permissions, name: &str) -> Result<(), ErrorCode> {
        let need = self.need(name);
        let is_allowed = match self {
            // Unlike for deleting a topic, `Delete` on the cluster is not enough here.
            Self::DeleteRecords => user.allows(need.operation, need.resource_type, name),
            _ => need.is_met(user),
        };
        if is_allowed {
            Ok(())
        } else {
            Err(need.resource_type.error())
        }
    }

    pub(super) fn need(self, name: &str) -> RequiredPermission<'_> {
        let (operation, resource_type) = self.permission();
        let is_cluster = resource_type == ResourceType::Cluster;
        RequiredPermission {
            operation,
            resource_type,
            name: if is_cluster { Acl::CLUSTER } else { name },
        }
    }
}
