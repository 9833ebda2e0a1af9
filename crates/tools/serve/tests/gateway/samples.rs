//! A valid request of each kind. They are about the topic `t`, the groups `g`, `h` and `s`, and the transactional id `x`.

use crate::client::{Cluster, batch, fetch, frame, produce, record, topic};
use crate::share;
use kafka_protocol::messages::{self as m, ApiKey};
use kafka_protocol::protocol::{Request, StrBytes};
use kafka_protocol::records::Record;
use partitura_serve::{Outgoing, offered_versions};

/// A message with the default in all other fields. The crate allows no struct expressions.
macro_rules! with {
    ($type:ty { $($field:ident: $value:expr),* $(,)? }) => {{
        let mut message = <$type>::default();
        $(message.$field = $value.into();)*
        message
    }};
}
pub(crate) use with;

/// To the topic `t`, in the bytes of the consumer protocol.
pub(crate) const SUBSCRIPTION: &[u8] = b"\0\0\0\0\0\x01\0\x01t\xff\xff\xff\xff";
/// A serialized consumer assignment with partition 0 of the topic `t`.
pub(crate) const ASSIGNMENT: &[u8] = b"\0\0\0\0\0\x01\0\x01t\0\0\0\x01\0\0\0\0\xff\xff\xff\xff";

/// What a client has learned from earlier responses.
#[derive(Default)]
pub(crate) struct Known {
    pub(crate) member: StrBytes,
    pub(crate) generation: i32,
    pub(crate) producer: (i64, i16),
    pub(crate) sequence: i32,
    /// The id of the topic `t`.
    pub(crate) topic: uuid::Uuid,
}

fn or_empty<Q: Request + Default>(request: &Q, version: i16) -> Vec<u8> {
    frame(request, version)
        .or_else(|| frame(&Q::default(), version))
        .unwrap()
}

#[rustfmt::skip] // One request in each line.
pub(crate) fn sample(key: ApiKey, v: i16, known: &Known) -> Vec<u8> {
    let g = StrBytes::from("g");
    let x = StrBytes::from("x");
    let member = known.member.clone();
    let generation = known.generation;
    let (id, epoch) = known.producer;
    let new = m::TopicName(StrBytes::from("u"));
    let name = StrBytes::from("retention.ms");
    let value = Some(StrBytes::from("5000"));
    match key {
        ApiKey::Produce if v % 2 == 0 => {
            let record = Record { transactional: true, producer_id: id, producer_epoch: epoch, sequence: known.sequence, ..record(b"k", "v", 0) };
            or_empty(&produce(-1, batch(&[record])).with_transactional_id(Some(x.into())), v)
        }
        ApiKey::Produce => or_empty(&produce(v % 3 - 1, batch(&[record(b"k", "v", 0), record(b"l", "w", 9)])), v),
        ApiKey::Fetch => or_empty(&fetch().with_isolation_level(v as i8 % 2).with_session_epoch(if v < 7 { -1 } else { i32::from(v % 3) - 1 }), v),
        ApiKey::ListOffsets => or_empty(&with!(m::ListOffsetsRequest { topics: [with!(m::list_offsets_request::ListOffsetsTopic { name: topic(), partitions: [with!(m::list_offsets_request::ListOffsetsPartition { timestamp: v % 5 - 3 })] })] }), v),
        ApiKey::Metadata => or_empty(&with!(m::MetadataRequest { topics: Some(vec![with!(m::metadata_request::MetadataRequestTopic { name: topic() })]) }), v),
        ApiKey::OffsetCommit => or_empty(&with!(m::OffsetCommitRequest { group_id: g, member_id: member, generation_id_or_member_epoch: generation, topics: [with!(m::offset_commit_request::OffsetCommitRequestTopic { name: topic(), partitions: [Default::default()] })] }), v),
        ApiKey::OffsetFetch if v < 8 => or_empty(&with!(m::OffsetFetchRequest { group_id: g, topics: Some(vec![with!(m::offset_fetch_request::OffsetFetchRequestTopic { name: topic(), partition_indexes: [0] })]) }), v),
        ApiKey::OffsetFetch => or_empty(&with!(m::OffsetFetchRequest { groups: [with!(m::offset_fetch_request::OffsetFetchRequestGroup { group_id: g, topics: None })] }), v),
        ApiKey::FindCoordinator if v < 4 => or_empty(&with!(m::FindCoordinatorRequest { key: g }), v),
        ApiKey::FindCoordinator => or_empty(&with!(m::FindCoordinatorRequest { key_type: 1, coordinator_keys: [x] }), v),
        ApiKey::JoinGroup => or_empty(&with!(m::JoinGroupRequest { group_id: g, member_id: member, session_timeout_ms: 6_000, rebalance_timeout_ms: 100, protocol_type: "consumer", protocols: [with!(m::join_group_request::JoinGroupRequestProtocol { name: "range", metadata: SUBSCRIPTION })] }), v),
        ApiKey::SyncGroup => or_empty(&with!(m::SyncGroupRequest { group_id: g, protocol_type: (v >= 5).then(|| StrBytes::from("consumer")), protocol_name: (v >= 5).then(|| StrBytes::from("range")), member_id: member.clone(), generation_id: generation, assignments: [with!(m::sync_group_request::SyncGroupRequestAssignment { member_id: member, assignment: ASSIGNMENT })] }), v),
        ApiKey::Heartbeat => or_empty(&with!(m::HeartbeatRequest { group_id: g, member_id: member, generation_id: generation }), v),
        ApiKey::LeaveGroup if v < 3 => or_empty(&with!(m::LeaveGroupRequest { group_id: g, member_id: member }), v),
        ApiKey::LeaveGroup => or_empty(&with!(m::LeaveGroupRequest { group_id: g, members: [with!(m::leave_group_request::MemberIdentity { member_id: member })] }), v),
        ApiKey::DescribeGroups => or_empty(&with!(m::DescribeGroupsRequest { groups: [g.into(), x.into()] }), v),
        ApiKey::ListGroups => or_empty(&m::ListGroupsRequest::default(), v),
        ApiKey::ApiVersions => or_empty(&with!(m::ApiVersionsRequest { client_software_name: "test", client_software_version: "1.0" }), v),
        ApiKey::SaslHandshake => or_empty(&with!(m::SaslHandshakeRequest { mechanism: ["PLAIN", "SCRAM-SHA-256"][v as usize] }), v),
        ApiKey::SaslAuthenticate => or_empty(&with!(m::SaslAuthenticateRequest { auth_bytes: ["\0anna\0wrong", "n,,n=anna,r=1", "c=biws,r=1,p=AAAA"][v as usize] }), v),
        ApiKey::DescribeUserScramCredentials => or_empty(&m::DescribeUserScramCredentialsRequest::default(), v),
        ApiKey::AlterUserScramCredentials => or_empty(&with!(m::AlterUserScramCredentialsRequest { upsertions: [with!(m::alter_user_scram_credentials_request::ScramCredentialUpsertion { name: "ben", mechanism: 1, iterations: 4_096, salt: "salt", salted_password: "salted" })] }), v),
        ApiKey::DescribeClientQuotas => or_empty(&with!(m::DescribeClientQuotasRequest { components: [with!(m::describe_client_quotas_request::ComponentData { entity_type: "client-id", match_type: 2, _match: None })] }), v),
        ApiKey::AlterClientQuotas => or_empty(&with!(m::AlterClientQuotasRequest { entries: [with!(m::alter_client_quotas_request::EntryData { entity: [with!(m::alter_client_quotas_request::EntityData { entity_type: "client-id", entity_name: StrBytes::from("test") })], ops: [with!(m::alter_client_quotas_request::OpData { key: "producer_byte_rate", value: 1e6 })] })] }), v),
        ApiKey::DescribeQuorum => or_empty(&with!(m::DescribeQuorumRequest { topics: [with!(m::describe_quorum_request::TopicData { topic_name: StrBytes::from("__cluster_metadata"), partitions: [Default::default()] })] }), v),
        ApiKey::UpdateFeatures => or_empty(&with!(m::UpdateFeaturesRequest { feature_updates: [with!(m::update_features_request::FeatureUpdateKey { feature: "group.version", max_version_level: 1i16 })] }), v),
        ApiKey::DescribeProducers => or_empty(&with!(m::DescribeProducersRequest { topics: [with!(m::describe_producers_request::TopicRequest { name: topic(), partition_indexes: [0] })] }), v),
        ApiKey::DescribeTransactions => or_empty(&with!(m::DescribeTransactionsRequest { transactional_ids: [x.into()] }), v),
        ApiKey::ListTransactions => or_empty(&with!(m::ListTransactionsRequest { state_filters: ["Ongoing".into()] }), v),
        ApiKey::WriteTxnMarkers => or_empty(&with!(m::WriteTxnMarkersRequest { markers: [with!(m::write_txn_markers_request::WritableTxnMarker { producer_id: id, producer_epoch: epoch, topics: [with!(m::write_txn_markers_request::WritableTxnMarkerTopic { name: topic(), partition_indexes: [0] })] })] }), v),
        ApiKey::AlterReplicaLogDirs => or_empty(&with!(m::AlterReplicaLogDirsRequest { dirs: [with!(m::alter_replica_log_dirs_request::AlterReplicaLogDir { path: "/data", topics: [with!(m::alter_replica_log_dirs_request::AlterReplicaLogDirTopic { name: topic(), partitions: [0] })] })] }), v),
        ApiKey::ListConfigResources => or_empty(&m::ListConfigResourcesRequest::default(), v),
        ApiKey::CreateTopics => or_empty(&with!(m::CreateTopicsRequest { validate_only: v == 3, topics: [with!(m::create_topics_request::CreatableTopic { name: new, num_partitions: 2, replication_factor: 3i16, configs: [with!(m::create_topics_request::CreatableTopicConfig { name: name, value: value })] })] }), v),
        ApiKey::DeleteTopics => or_empty(&with!(m::DeleteTopicsRequest { timeout_ms: 5_000, topic_names: [new] }), v),
        ApiKey::DeleteRecords => or_empty(&with!(m::DeleteRecordsRequest { topics: [with!(m::delete_records_request::DeleteRecordsTopic { name: topic(), partitions: [with!(m::delete_records_request::DeleteRecordsPartition { offset: v - 1 })] })] }), v),
        ApiKey::InitProducerId => or_empty(&with!(m::InitProducerIdRequest { transactional_id: (v > 0).then(|| m::TransactionalId(x)), transaction_timeout_ms: 5_000 }), v),
        ApiKey::OffsetForLeaderEpoch => or_empty(&with!(m::OffsetForLeaderEpochRequest { topics: [with!(m::offset_for_leader_epoch_request::OffsetForLeaderTopic { topic: topic(), partitions: [Default::default()] })] }), v),
        ApiKey::AddPartitionsToTxn => or_empty(&with!(m::AddPartitionsToTxnRequest { v3_and_below_transactional_id: x, v3_and_below_producer_id: id, v3_and_below_producer_epoch: epoch, v3_and_below_topics: [with!(m::add_partitions_to_txn_request::AddPartitionsToTxnTopic { name: topic(), partitions: [0] })] }), v),
        ApiKey::AddOffsetsToTxn => or_empty(&with!(m::AddOffsetsToTxnRequest { transactional_id: x, producer_id: id, producer_epoch: epoch, group_id: g }), v),
        ApiKey::EndTxn => or_empty(&with!(m::EndTxnRequest { transactional_id: x, producer_id: id, producer_epoch: epoch, committed: v % 2 == 1 }), v),
        ApiKey::TxnOffsetCommit => or_empty(&with!(m::TxnOffsetCommitRequest { transactional_id: x, group_id: g, producer_id: id, producer_epoch: epoch, topics: [with!(m::txn_offset_commit_request::TxnOffsetCommitRequestTopic { name: topic(), partitions: [Default::default()] })] }), v),
        ApiKey::DescribeConfigs => or_empty(&with!(m::DescribeConfigsRequest { include_synonyms: true, resources: [with!(m::describe_configs_request::DescribeConfigsResource { resource_type: 2, resource_name: "t" })] }), v),
        ApiKey::AlterConfigs => or_empty(&with!(m::AlterConfigsRequest { resources: [with!(m::alter_configs_request::AlterConfigsResource { resource_type: 2, resource_name: "t", configs: [with!(m::alter_configs_request::AlterableConfig { name: name, value: value })] })] }), v),
        ApiKey::IncrementalAlterConfigs => or_empty(&with!(m::IncrementalAlterConfigsRequest { resources: [with!(m::incremental_alter_configs_request::AlterConfigsResource { resource_type: 2, resource_name: "t", configs: [with!(m::incremental_alter_configs_request::AlterableConfig { name: "cleanup.policy", config_operation: 2 + v as i8, value: StrBytes::from("compact") })] })] }), v),
        ApiKey::CreatePartitions => or_empty(&with!(m::CreatePartitionsRequest { timeout_ms: 5_000, topics: [with!(m::create_partitions_request::CreatePartitionsTopic { name: topic(), count: 2 + v, assignments: None })] }), v),
        ApiKey::DeleteGroups => or_empty(&with!(m::DeleteGroupsRequest { groups_names: [g.into(), share::group()] }), v),
        ApiKey::ElectLeaders => or_empty(&with!(m::ElectLeadersRequest { topic_partitions: None }), v),
        ApiKey::AlterPartitionReassignments => or_empty(&with!(m::AlterPartitionReassignmentsRequest { topics: [with!(m::alter_partition_reassignments_request::ReassignableTopic { name: topic(), partitions: [with!(m::alter_partition_reassignments_request::ReassignablePartition { replicas: Some(vec![m::BrokerId(1), m::BrokerId(3)]) })] })] }), v),
        ApiKey::ListPartitionReassignments => or_empty(&m::ListPartitionReassignmentsRequest::default(), v),
        ApiKey::OffsetDelete => or_empty(&with!(m::OffsetDeleteRequest { group_id: g, topics: [with!(m::offset_delete_request::OffsetDeleteRequestTopic { name: topic(), partitions: [Default::default()] })] }), v),
        ApiKey::DescribeLogDirs => or_empty(&with!(m::DescribeLogDirsRequest { topics: None }), v),
        ApiKey::DescribeCluster => or_empty(&m::DescribeClusterRequest::default(), v),
        ApiKey::ConsumerGroupHeartbeat => or_empty(&with!(m::ConsumerGroupHeartbeatRequest { group_id: StrBytes::from("h"), member_id: "m", member_epoch: generation % 3, rebalance_timeout_ms: 100, subscribed_topic_regex: StrBytes::from("[tu]"), topic_partitions: Some(Vec::new()) }), v),
        ApiKey::ConsumerGroupDescribe => or_empty(&with!(m::ConsumerGroupDescribeRequest { group_ids: [StrBytes::from("h").into(), g.into()] }), v),
        ApiKey::ShareGroupHeartbeat => or_empty(&share::heartbeat("m", generation % 3 - i32::from(epoch % 2), &["t", "u"]), v),
        ApiKey::ShareGroupDescribe => or_empty(&with!(m::ShareGroupDescribeRequest { group_ids: [share::group(), g.into()] }), v),
        ApiKey::ShareFetch => or_empty(&share::fetch("m", known.sequence - 1, known.topic, &[2]), v),
        ApiKey::ShareAcknowledge => or_empty(&share::acknowledge("m", known.sequence - 1, known.topic, &[1, 3]), v),
        ApiKey::DescribeShareGroupOffsets => or_empty(&share::describe_offsets(), v),
        ApiKey::AlterShareGroupOffsets => or_empty(&share::alter_offsets(generation.into()), v),
        ApiKey::DeleteShareGroupOffsets => or_empty(&share::delete_offsets(), v),
        ApiKey::DescribeTopicPartitions => or_empty(&m::DescribeTopicPartitionsRequest::default(), v),
        ApiKey::DescribeAcls => or_empty(&with!(m::DescribeAclsRequest { resource_type_filter: 2, pattern_type_filter: 2 }), v),
        ApiKey::CreateAcls => or_empty(&with!(m::CreateAclsRequest { creations: [Default::default()] }), v),
        ApiKey::DeleteAcls => or_empty(&with!(m::DeleteAclsRequest { filters: [Default::default()] }), v),
        _ => panic!("{key:?} has no sample"),
    }
}

#[test]
fn each_offered_version_is_answered_by_each_broker() {
    let mut cluster = Cluster::new(&[]);
    for (key, versions) in [offered_versions(), offered_versions()].concat() {
        for (version, broker) in versions.flat_map(|version| [1, 2, 3].map(|broker| (version, broker))) {
            if key == ApiKey::JoinGroup {
                // A join would wait for the member before, until its session has ended.
                cluster.wait_ms(7_000);
            }
            let outgoing = cluster.exchange(broker, sample(key, version, &Known::default()));
            let has_no_acks = key == ApiKey::Produce && version % 6 == 1;
            assert_eq!(
                matches!(outgoing, Some(Outgoing::Response(_))),
                !has_no_acks,
                "{key:?} {version}: {outgoing:?}"
            );
        }
    }
    cluster.finish();
}

#[test]
fn a_newer_client_learns_the_versions_in_the_oldest_form() {
    let mut request = sample(ApiKey::ApiVersions, 4, &Known::default());
    request[3] = 99;
    let Some(Outgoing::Response(response)) = Cluster::new(&[]).exchange(1, request) else {
        panic!("no response")
    };
    assert_eq!(response[8..14], [0, 35, 0, 0, 0, offered_versions().len() as u8]);
}

/// `UPDATE=1` writes the list.
#[test]
fn the_reference_lists_what_is_not_offered() {
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/../../../docs/reference/serve.md");
    let text = std::fs::read_to_string(path).unwrap();
    let mark = "**Not offered:** ";
    let missing = ApiKey::iter().filter(|key| offered_versions().iter().all(|(own, _)| own != key));
    let list = Vec::from_iter(missing.map(|key| format!("{key:?}"))).join(", ") + ".";
    let (before, rest) = text.split_once(mark).unwrap();
    let (written, after) = rest.split_once('\n').unwrap();
    if std::env::var_os("UPDATE").is_some() {
        return std::fs::write(path, format!("{before}{mark}{list}\n{after}")).unwrap();
    }
    assert_eq!(written, list);
}
