//! The permissions that each request needs (`KafkaApis`, `ControllerApis`).

use super::{Acl, AclOperation, AdminApi, Permissions, ResourceType};
use crate::base::PartitionId;
use crate::wire::{FetchPartition, ForwardedRequest, RequestBody};
use AclOperation::{ClusterAction, Create, Delete, Describe, IdempotentWrite, Read, Write};

/// A permission without which a whole request is refused.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct RequiredPermission<'r> {
    pub(crate) operation: AclOperation,
    pub(crate) resource_type: ResourceType,
    pub(crate) name: &'r str,
}

impl RequiredPermission<'_> {
    /// Whether the user has this permission, or one that Kafka accepts instead, such as `Create` on the cluster for
    /// `Create` on a topic.
    pub(crate) fn is_met(self, user: &Permissions) -> bool {
        user.allows(self.operation, self.resource_type, self.name)
            || match (self.operation, self.resource_type) {
                (Create | Delete, ResourceType::Topic) => user.allows_on_cluster(self.operation),
                // Since KIP-679, `Write` on any topic is enough.
                (IdempotentWrite, _) => user.allows_on_any(Write, ResourceType::Topic),
                _ => false,
            }
    }
}

fn need(operation: AclOperation, resource_type: ResourceType, name: &str) -> Option<RequiredPermission<'_>> {
    Some(RequiredPermission {
        operation,
        resource_type,
        name,
    })
}

fn topic(operation: AclOperation, name: &str) -> Option<RequiredPermission<'_>> {
    need(operation, ResourceType::Topic, name)
}

fn group(operation: AclOperation, name: &str) -> Option<RequiredPermission<'_>> {
    need(operation, ResourceType::Group, name)
}

fn transaction(id: &str) -> Option<RequiredPermission<'_>> {
    need(Write, ResourceType::TransactionalId, id)
}

fn cluster(operation: AclOperation) -> Option<RequiredPermission<'static>> {
    need(operation, ResourceType::Cluster, Acl::CLUSTER)
}

impl RequestBody {
    /// The permissions that the request needs as a whole, in the order in which Kafka checks them.
    pub(crate) fn needs(&self) -> impl Iterator<Item = RequiredPermission<'_>> {
        // Offsets in a transaction need a permission on the group, after that on the transactional id.
        let on_group = match self {
            Self::AddOffsetsToTxn(request) => group(Read, &request.group),
            Self::TxnOffsetCommit(request) => group(Read, &request.commit.group),
            _ => None,
        };
        let subscribed = match self {
            Self::ShareGroupHeartbeat(request) => request.topics.as_deref(),
            _ => None,
        };
        let topics = subscribed
            .into_iter()
            .flatten()
            .filter_map(|name| topic(Describe, name));
        self.first_need().into_iter().chain(on_group).chain(topics)
    }

    /// The first permission that the request needs as a whole, or `None` if it needs none. The helpers name the
    /// resource: `transaction` asks for Write on a transactional id.
    fn first_need(&self) -> Option<RequiredPermission<'_>> {
        match self {
            Self::Produce(request) => transaction(&request.transaction.as_ref()?.id),
            // A consumer's fetch needs permissions only for its topics.
            Self::Fetch(request) => request.replica.and(cluster(ClusterAction)),
            Self::FindCoordinator(id) | Self::OffsetFetch(id) | Self::DescribeGroups(id) => group(Describe, id),
            Self::JoinGroup(request) => group(Read, &request.group),
            Self::SyncGroup(request) => group(Read, &request.group),
            Self::Heartbeat(request) => group(Read, &request.group),
            Self::LeaveGroup(request) => group(Read, &request.group),
            Self::OffsetCommit(request) => group(Read, &request.group),
            Self::ConsumerGroupHeartbeat(request) => group(Read, &request.group),
            Self::ShareGroupHeartbeat(request) => group(Read, &request.group),
            Self::ShareFetch(request) => group(Read, &request.group),
            Self::AlterShareGroupOffsets(request) => Some(AdminApi::AlterGroupOffsets.need(&request.group)),
            Self::DeleteShareGroupOffsets(request) => Some(AdminApi::DeleteGroups.need(&request.group)),
            Self::DeleteGroups(id) => Some(AdminApi::DeleteGroups.need(id)),
            Self::OffsetDelete(request) => {
                let (group_id, _partitions) = &**request;
                Some(AdminApi::DeleteGroups.need(group_id))
            }
            Self::InitProducerId => cluster(IdempotentWrite),
            Self::FindTransactionCoordinator(id) => need(Describe, ResourceType::TransactionalId, id),
            Self::InitTransactions(request) => transaction(&request.id),
            // Only a broker asks to verify that a partition is in a transaction.
            Self::AddPartitionsToTxn(request) if request.verify_only => cluster(ClusterAction),
            Self::AddPartitionsToTxn(request) => transaction(&request.producer.id),
            Self::AddOffsetsToTxn(request) => transaction(&request.producer.id),
            Self::TxnOffsetCommit(request) => transaction(&request.producer.id),
            Self::EndTxn(request) => transaction(&request.producer.id),
            // This is a permission on the cluster, which has no name.
            Self::WriteTxnMarkers(_) => Some(AdminApi::AbortTransaction.need("")),
            Self::Envelope(envelope) => Some(envelope.request.need()),
            // These need permissions for their topics and groups only, or none.
            Self::Metadata
            | Self::TopicMetadata(_)
            | Self::ListOffsets(_)
            | Self::OffsetForLeaderEpoch(_)
            | Self::DeleteRecords(_)
            | Self::ListGroups
            | Self::ApiVersions
            | Self::SaslAuthenticate => None,
            // Only brokers and controllers send these.
            Self::CreateTopics { .. }
            | Self::BrokerRegistration(_)
            | Self::BrokerHeartbeat(_)
            | Self::FetchMetadataLog(_)
            | Self::AlterPartition(_)
            | Self::AllocateProducerIds(_)
            | Self::Vote(_)
            | Self::BeginQuorumEpoch(_)
            | Self::EndQuorumEpoch(_) => cluster(ClusterAction),
        }
    }

    /// Returns the operation that the request needs on its topics, and its partitions in request order. `None` if the
    /// request is not authorized per partition.
    pub(crate) fn partitions(&self) -> Option<(AclOperation, Vec<PartitionId>)> {
        let partitions_of = |offsets: &[(PartitionId, _)]| offsets.iter().map(|(id, _)| *id).collect();
        Some(match self {
            Self::Produce(request) => (Write, request.batches.iter().map(|(id, _)| *id).collect()),
            Self::Fetch(request) => (Read, request.partitions.iter().map(|one| one.partition).collect()),
            Self::ShareFetch(request) => (Read, request.partitions.iter().map(|one| one.partition).collect()),
            Self::ListOffsets(request) => (Describe, request.partitions.iter().map(|one| one.partition).collect()),
            Self::OffsetForLeaderEpoch(queries) => (Describe, queries.iter().map(|one| one.partition).collect()),
            Self::OffsetCommit(request) => (Read, partitions_of(&request.offsets)),
            Self::TxnOffsetCommit(request) => (Read, partitions_of(&request.commit.offsets)),
            Self::OffsetDelete(request) => {
                let (_group, partitions) = &**request;
                (Read, partitions.clone())
            }
            Self::AddPartitionsToTxn(request) => (Write, request.partitions.clone()),
            Self::DeleteRecords((partition, _)) => (Delete, vec![*partition]),
            Self::ConsumerGroupHeartbeat(request) => {
                let topics = request.subscription.as_deref()?.iter();
                // Permissions are per topic, so the first partition stands for each subscribed topic.
                (Describe, topics.map(|topic| topic.partition_at(0)).collect())
            }
            _ => return None,
        })
    }

    /// Removes the partitions for which `is_refused` holds from the request. Returns `false`, and changes nothing, if
    /// the request can only succeed or fail as a whole.
    pub(crate) fn leave_out(&mut self, is_refused: &dyn Fn(PartitionId) -> bool) -> bool {
        match self {
            Self::Produce(request) => request.batches.retain(|(id, _)| !is_refused(*id)),
            Self::Fetch(request) => {
                let allowed = request.partitions.iter().filter(|one| !is_refused(one.partition));
                // The errors of the denied partitions are inserted by index, so the response must not omit any
                // partition.
                request.partitions = allowed.map(|one| FetchPartition { is_idle: false, ..*one }).collect();
                request.is_incremental = false;
            }
            Self::ShareFetch(request) => request.partitions.retain(|one| !is_refused(one.partition)),
            Self::ListOffsets(request) => request.partitions.retain(|one| !is_refused(one.partition)),
            Self::OffsetForLeaderEpoch(queries) => queries.retain(|one| !is_refused(one.partition)),
            Self::OffsetCommit(request) => request.offsets.retain(|(id, _)| !is_refused(*id)),
            Self::TxnOffsetCommit(request) => request.commit.offsets.retain(|(id, _)| !is_refused(*id)),
            Self::OffsetDelete(request) => {
                let (_group, partitions) = &mut **request;
                partitions.retain(|id| !is_refused(*id));
            }
            _ => return false,
        }
        true
    }
}

impl ForwardedRequest {
    /// The permission that the forwarded admin request needs. The empty name goes with an operation on the cluster,
    /// which ignores it.
    fn need(&self) -> RequiredPermission<'_> {
        match self {
            Self::CreateTopic(new) => AdminApi::CreateTopics.need(&new.name),
            Self::DeleteTopic(name) => AdminApi::DeleteTopics.need(name),
            Self::CreatePartitions { topic, .. } => AdminApi::CreatePartitions.need(topic),
            // The simulator carries a user's SCRAM credentials as configs, but Kafka has a separate API for them.
            Self::AlterConfigs { changes, .. } if changes.iter().any(|(name, _)| name.starts_with("SCRAM")) => {
                AdminApi::AlterUserScramCredentials.need("")
            }
            Self::AlterConfigs { resource, .. } => {
                let (_describe, alter, name) = AdminApi::for_configs(resource);
                alter.need(name)
            }
            Self::UpdateFeatures(_) => AdminApi::UpdateFeatures.need(""),
            Self::ElectLeader { .. } => AdminApi::ElectLeaders.need(""),
            Self::Reassign { .. } => AdminApi::AlterPartitionReassignments.need(""),
            Self::AlterAcl { .. } => AdminApi::AlterAcls.need(""),
        }
    }
}
