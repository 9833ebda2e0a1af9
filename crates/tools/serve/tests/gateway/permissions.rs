//! A secured cluster. A real client is `User:ANONYMOUS` there.

use crate::client::{Cluster, topic};
use crate::samples::with;
use crate::share;
use kafka_protocol::messages as m;
use kafka_protocol::protocol::{Request, StrBytes};
use serde_json::Value;

fn secured() -> Cluster {
    let mut cluster = Cluster::new(&[
        ("security.protocol", "SASL_SSL"),
        ("more.topics", "v"),
        ("brokers", "3"),
    ]);
    grant(&mut cluster, "add", "Describe Group g");
    grant(&mut cluster, "add", "Describe TransactionalId x");
    cluster.coordinator(0, &"g".into());
    cluster.coordinator(1, &"x".into());
    grant(&mut cluster, "remove", "Describe Group g");
    grant(&mut cluster, "remove", "Describe TransactionalId x");
    cluster
}

/// Adds or removes a permission such as `Read Topic t`.
fn grant(cluster: &mut Cluster, verb: &str, permission: &str) {
    let (operation, resource) = permission.split_once(' ').unwrap();
    let resource = resource.to_lowercase().replace("lid", "l-id").replace(' ', "=");
    let action = format!("{verb}-acl:ANONYMOUS:operation={operation},{resource}");
    cluster.gateway.act(&action).unwrap();
    cluster.wait_ms(100);
}

fn name(name: &'static str) -> m::TopicName {
    StrBytes::from(name).into()
}

/// The first error for a missing permission in the answer of a broker, or 0.
fn refusal<Q: Request<Response: std::fmt::Debug>>(cluster: &mut Cluster, request: &Q, version: i16) -> i16 {
    let answer = format!("{:?}", cluster.call(1, request, version).unwrap());
    let is_there = |code: &i16| answer.contains(&format!("error_code: {code},"));
    [29, 30, 31, 53].into_iter().find(is_there).unwrap_or(0)
}

fn commit(topics: &[&'static str]) -> m::OffsetCommitRequest {
    let own = |own| {
        with!(m::offset_commit_request::OffsetCommitRequestTopic {
            name: name(own),
            partitions: [Default::default()]
        })
    };
    with!(m::OffsetCommitRequest {
        group_id: StrBytes::from("g"),
        topics: Vec::from_iter(topics.iter().copied().map(own))
    })
}

fn metadata(topic: &'static str) -> m::MetadataRequest {
    let wanted = with!(m::metadata_request::MetadataRequestTopic { name: name(topic) });
    with!(m::MetadataRequest {
        topics: Some(vec![wanted]),
        allow_auto_topic_creation: false
    })
}

/// Read on the topic `t` for bob.
fn creation() -> m::CreateAclsRequest {
    with!(m::CreateAclsRequest {
        creations: [with!(m::create_acls_request::AclCreation {
            resource_type: 2,
            resource_name: "t",
            resource_pattern_type: 4,
            principal: "User:bob",
            host: "*",
            operation: 3,
            permission_type: 3
        })]
    })
}

fn all_acls() -> m::DescribeAclsRequest {
    with!(m::DescribeAclsRequest {
        resource_type_filter: 1,
        resource_name_filter: None,
        pattern_type_filter: 1,
        principal_filter: StrBytes::from("User:bob"),
        host_filter: None,
        operation: 1,
        permission_type: 1
    })
}

/// Sends the request that the recorded call has sent under this name.
#[rustfmt::skip] // One request in each line.
fn send(c: &mut Cluster, call: &str, request: &str) -> i16 {
    let g = StrBytes::from("g");
    let x = StrBytes::from("x");
    let (kind, resource): (i8, _) = if call.ends_with("broker") { (4, "1") } else if call.ends_with("group") { (32, "g") } else { (2, "t") };
    match request {
        "METADATA" => refusal(c, &metadata("t"), 12),
        "LIST_GROUPS" | "DESCRIBE_CLUSTER" => 0,
        "DESCRIBE_TOPIC_PARTITIONS" => refusal(c, &with!(m::DescribeTopicPartitionsRequest { topics: [with!(m::describe_topic_partitions_request::TopicRequest { name: topic() })] }), 0),
        "CREATE_TOPICS" => refusal(c, &with!(m::CreateTopicsRequest { validate_only: true, topics: [with!(m::create_topics_request::CreatableTopic { name: name("u"), num_partitions: 1, replication_factor: 1i16 })] }), 7),
        "DELETE_TOPICS" => refusal(c, &with!(m::DeleteTopicsRequest { timeout_ms: 5_000, topic_names: [name("u")] }), 5),
        "DELETE_RECORDS" => refusal(c, &with!(m::DeleteRecordsRequest { topics: [with!(m::delete_records_request::DeleteRecordsTopic { name: topic(), partitions: [Default::default()] })] }), 2),
        "LIST_OFFSETS" => refusal(c, &with!(m::ListOffsetsRequest { replica_id: -1, topics: [with!(m::list_offsets_request::ListOffsetsTopic { name: topic(), partitions: [Default::default()] })] }), 7),
        "DESCRIBE_CONFIGS" => refusal(c, &with!(m::DescribeConfigsRequest { resources: [with!(m::describe_configs_request::DescribeConfigsResource { resource_type: kind, resource_name: resource })] }), 4),
        "INCREMENTAL_ALTER_CONFIGS" => refusal(c, &with!(m::IncrementalAlterConfigsRequest { resources: [with!(m::incremental_alter_configs_request::AlterConfigsResource { resource_type: kind, resource_name: resource })] }), 1),
        "DESCRIBE_LOG_DIRS" => refusal(c, &with!(m::DescribeLogDirsRequest { topics: None }), 4),
        "ELECT_LEADERS" => refusal(c, &with!(m::ElectLeadersRequest { topic_partitions: None }), 2),
        "ALTER_PARTITION_REASSIGNMENTS" => refusal(c, &with!(m::AlterPartitionReassignmentsRequest { topics: [with!(m::alter_partition_reassignments_request::ReassignableTopic { name: topic(), partitions: [Default::default()] })] }), 0),
        "FIND_COORDINATOR" if call == "fenceProducers" => refusal(c, &with!(m::FindCoordinatorRequest { key_type: 1, coordinator_keys: [x] }), 4),
        "FIND_COORDINATOR" => refusal(c, &with!(m::FindCoordinatorRequest { coordinator_keys: [g] }), 4),
        "CONSUMER_GROUP_DESCRIBE" => refusal(c, &with!(m::ConsumerGroupDescribeRequest { group_ids: [g.into()] }), 1),
        "DESCRIBE_GROUPS" => refusal(c, &with!(m::DescribeGroupsRequest { groups: [g.into()] }), 5),
        "OFFSET_FETCH" => refusal(c, &with!(m::OffsetFetchRequest { group_id: g, topics: None }), 7),
        "OFFSET_COMMIT" => refusal(c, &commit(&["t"]), 9),
        "DELETE_GROUPS" => refusal(c, &with!(m::DeleteGroupsRequest { groups_names: [g.into()] }), 2),
        "INIT_PRODUCER_ID" => refusal(c, &with!(m::InitProducerIdRequest { transactional_id: m::TransactionalId(x), transaction_timeout_ms: 5_000 }), 5),
        "DESCRIBE_ACLS" => refusal(c, &all_acls(), 3),
        "CREATE_ACLS" => refusal(c, &creation(), 3),
        "DESCRIBE_QUORUM" => refusal(c, &m::DescribeQuorumRequest::default(), 2),
        "LIST_TRANSACTIONS" => refusal(c, &m::ListTransactionsRequest::default(), 2),
        "DESCRIBE_CLIENT_QUOTAS" => refusal(c, &m::DescribeClientQuotasRequest::default(), 1),
        "ALTER_CLIENT_QUOTAS" => refusal(c, &with!(m::AlterClientQuotasRequest { entries: [Default::default()] }), 1),
        "DESCRIBE_USER_SCRAM_CREDENTIALS" => refusal(c, &m::DescribeUserScramCredentialsRequest::default(), 0),
        "ALTER_USER_SCRAM_CREDENTIALS" => refusal(c, &with!(m::AlterUserScramCredentialsRequest { deletions: [Default::default()] }), 0),
        _ => panic!("{request} has no sample"),
    }
}

#[test]
fn each_request_of_an_admin_client_is_refused_as_recorded() {
    let calls: Vec<Value> =
        serde_json::from_str(include_str!("../../../../sim/engine/tests/vectors/requests.json")).unwrap();
    let cluster = &mut secured();
    for call in calls
        .iter()
        .filter(|call| !call["call"].as_str().unwrap().contains(':'))
    {
        let name = call["call"].as_str().unwrap();
        // The topic `t` has to stay.
        let orders = if name == "deleteTopics" { "u" } else { "t" };
        for case in call["cases"].as_array().unwrap() {
            let here = |permission: &Value| {
                let permission = permission
                    .as_str()
                    .unwrap()
                    .replace("orders", orders)
                    .replace("new", "u");
                permission.replace("shop", "g").replace("pay", "x")
            };
            let permissions = Vec::from_iter(case["has"].as_array().unwrap().iter().map(here));
            permissions
                .iter()
                .for_each(|permission| grant(cluster, "add", permission));
            for request in case["wire"].as_array().unwrap() {
                let real = match request["errors"][0].as_str() {
                    Some("TOPIC_AUTHORIZATION_FAILED") => 29,
                    Some("GROUP_AUTHORIZATION_FAILED") => 30,
                    Some("CLUSTER_AUTHORIZATION_FAILED") => 31,
                    Some("TRANSACTIONAL_ID_AUTHORIZATION_FAILED") => 53,
                    _ => 0,
                };
                let request = request["request"].as_str().unwrap();
                // Each client begins with one that names no topic.
                if (request, real) == ("METADATA", 0) {
                    continue;
                }
                assert_eq!(
                    send(cluster, name, request),
                    real,
                    "{request} of {name} with {permissions:?}"
                );
            }
            permissions
                .iter()
                .for_each(|permission| grant(cluster, "remove", permission));
        }
    }
}

#[test]
fn metadata_tells_only_of_topics_that_may_be_described() {
    let cluster = &mut secured();
    grant(cluster, "add", "Write Topic t");
    let all = with!(m::MetadataRequest {
        topics: None,
        include_topic_authorized_operations: true
    });
    let topics = cluster.call(1, &all, 12).unwrap().topics;
    let seen = Vec::from_iter(
        topics
            .into_iter()
            .map(|own| (own.name, own.topic_authorized_operations)),
    );
    assert_eq!(seen, [(Some(topic()), 1 << 4 | 1 << 8)], "Write and Describe");
    let errors = ["t", "v", "missing"].map(|topic| refusal(cluster, &metadata(topic), 12));
    assert_eq!(errors, [0, 29, 29]);
}

#[test]
fn offsets_are_refused_topic_by_topic() {
    let cluster = &mut secured();
    for permission in ["Read Group g", "Read Topic t", "Read Topic v"] {
        grant(cluster, "add", permission);
    }
    let coordinator = cluster.coordinator(0, &"g".into());
    let errors = |cluster: &mut Cluster| {
        let topics = cluster.call(coordinator, &commit(&["v", "t"]), 9).unwrap().topics;
        Vec::from_iter(topics.iter().map(|topic| topic.partitions[0].error_code))
    };
    assert_eq!(errors(cluster), [0, 0]);
    grant(cluster, "remove", "Read Topic v");
    assert_eq!(errors(cluster), [29, 0]);
    let mut fetch = |topics| {
        let request = with!(m::OffsetFetchRequest {
            group_id: StrBytes::from("g")
        })
        .with_topics(topics);
        let topics = cluster.call(coordinator, &request, 7).unwrap().topics.into_iter();
        Vec::from_iter(topics.map(|own| (own.partitions[0].committed_offset, own.partitions[0].error_code)))
    };
    assert_eq!(fetch(None), [(0, 0)], "a list is silent");
    let hidden = with!(m::offset_fetch_request::OffsetFetchRequestTopic {
        name: name("v"),
        partition_indexes: [0]
    });
    assert_eq!(fetch(Some(vec![hidden])), [(-1, 29)]);
}

#[test]
fn a_client_creates_lists_and_deletes_an_acl() {
    let mut cluster = secured();
    assert_eq!(refusal(&mut cluster, &creation(), 3), 31);
    grant(&mut cluster, "add", "Alter Cluster");
    assert_eq!(cluster.call(1, &creation(), 3).unwrap().results[0].error_code, 0);
    let listed = cluster.call(2, &all_acls(), 3).unwrap().resources;
    assert_eq!(
        (listed.len(), listed[0].pattern_type, listed[0].acls[0].operation),
        (1, 4, 3)
    );
    let deleted = [3, 2].map(|pattern: i8| {
        let filter = with!(m::delete_acls_request::DeleteAclsFilter {
            resource_type_filter: 2,
            resource_name_filter: StrBytes::from("tea"),
            pattern_type_filter: pattern,
            principal_filter: None,
            host_filter: None,
            operation: 1,
            permission_type: 1
        });
        let response = cluster.call(1, &with!(m::DeleteAclsRequest { filters: [filter] }), 3);
        response.unwrap().filter_results[0].matching_acls.len()
    });
    assert_eq!(deleted, [0, 1], "only MATCH finds a prefix");
    assert!(cluster.call(1, &all_acls(), 3).unwrap().resources.is_empty());
    cluster.finish();
}

#[test]
fn a_cluster_without_an_authorizer_has_no_acls_and_allows_all() {
    let mut cluster = Cluster::new(&[]);
    assert_eq!(cluster.call(1, &all_acls(), 3).unwrap().error_code, 54);
    assert_eq!(cluster.call(1, &creation(), 3).unwrap().results[0].error_code, 54);
    let request = metadata("t")
        .with_include_topic_authorized_operations(true)
        .with_include_cluster_authorized_operations(true);
    let response = cluster.call(1, &request, 10).unwrap();
    // Kafka 4.4.0 sends these numbers.
    assert_eq!(
        (
            response.topics[0].topic_authorized_operations,
            response.cluster_authorized_operations
        ),
        (3_576, 8_096)
    );
}

#[test]
fn a_share_group_needs_permissions_on_the_group_and_on_its_topics() {
    let mut cluster = secured();
    grant(&mut cluster, "add", "Describe Topic t");
    let fetch = share::fetch("m", 0, share::topic_id(&mut cluster), &[]);
    let heartbeat = share::heartbeat("m", 0, &["t", "v"]);
    assert_eq!(refusal(&mut cluster, &fetch, 1), 30);
    assert_eq!(refusal(&mut cluster, &heartbeat, 1), 30);
    assert_eq!(refusal(&mut cluster, &share::describe_offsets(), 0), 30);
    assert_eq!(refusal(&mut cluster, &share::alter_offsets(0), 0), 30);
    grant(&mut cluster, "add", "Read Group s");
    assert_eq!(refusal(&mut cluster, &fetch, 1), 29);
    assert_eq!(refusal(&mut cluster, &heartbeat, 1), 29);
    assert_eq!(refusal(&mut cluster, &share::delete_offsets(), 0), 30);
    grant(&mut cluster, "add", "Read Topic t");
    assert_eq!(refusal(&mut cluster, &fetch, 1), 0);
}
