//! The permissions of the admin client's calls, as recorded with Kafka 4.4.0. The gateway's tests send the real
//! requests.

#[allow(clippy::enum_glob_use)] // The table names nearly all.
use partitura_engine::wire::AdminApi::{self, *};
use partitura_engine::wire::{Acl, AclOperation, Authorizer, ResourceType};
use serde_json::Value;

/// The steps of a recorded call. `None` for one of a producer or a consumer.
fn steps(call: &str) -> Option<&'static [AdminApi]> {
    Some(match call.trim_end_matches(", all") {
        "listTopics" | "describeTopics" | "listOffsets" => &[DescribeTopics],
        "createTopics" | "createTopics, right on the cluster" => &[CreateTopics],
        "createTopics, then numPartitions" => &[CreateTopics, DescribeTopicConfigs],
        "createPartitions" => &[CreatePartitions],
        "deleteTopics" => &[DeleteTopics],
        "deleteRecords" => &[DescribeTopics, DeleteRecords],
        "describeProducers" => &[DescribeTopics, DescribeProducers],
        "describeConfigs, topic" => &[DescribeTopicConfigs],
        "describeConfigs, group" => &[DescribeGroupConfigs],
        "describeConfigs, broker" | "describeClientQuotas" => &[DescribeClusterConfigs],
        "incrementalAlterConfigs, topic" => &[AlterTopicConfigs],
        "incrementalAlterConfigs, group" => &[AlterGroupConfigs],
        "incrementalAlterConfigs, broker" | "alterClientQuotas" => &[AlterClusterConfigs],
        "describeCluster" => &[],
        "describeLogDirs" => &[DescribeLogDirs],
        "describeMetadataQuorum" => &[DescribeMetadataQuorum],
        "electLeaders" => &[ElectLeaders],
        "alterPartitionReassignments" => &[AlterPartitionReassignments],
        "listPartitionReassignments" => &[ListPartitionReassignments],
        "listGroups" | "describeConsumerGroups" => &[DescribeGroups],
        "listGroups, right on the cluster" => &[ListAllGroups],
        "listConsumerGroupOffsets" => &[DescribeGroups, DescribeTopics],
        "alterConsumerGroupOffsets" => &[DescribeGroups, AlterGroupOffsets, AlterOffsetsOfTopic],
        "deleteConsumerGroups" => &[DescribeGroups, DeleteGroups],
        "deleteConsumerGroupOffsets" => &[DescribeGroups, DeleteGroups, AlterOffsetsOfTopic],
        "fenceProducers" => &[DescribeTransactions, FenceProducers],
        "listTransactions" | "describeTransactions" => &[DescribeTransactions],
        "describeAcls" => &[DescribeAcls],
        "createAcls" | "deleteAcls" => &[AlterAcls],
        "describeUserScramCredentials" => &[DescribeUserScramCredentials],
        "alterUserScramCredentials" => &[AlterUserScramCredentials],
        other if other.starts_with("producer:") || other.starts_with("consumer:") => return None,
        other => panic!("the table has no {other}"),
    })
}

/// Reads `Describe Topic orders`.
fn acl(permission: &Value) -> Acl {
    let words: Vec<&str> = permission.as_str().unwrap().split(' ').collect();
    let operation = AclOperation::ALL.into_iter().find(|one| one.name() == words[0]);
    let resource_type = ResourceType::ALL.into_iter().find(|one| one.name() == words[1]);
    let name = words.get(2).unwrap_or(&Acl::CLUSTER);
    Acl::allow("alice", operation.unwrap(), resource_type.unwrap(), name)
}

#[test]
fn each_call_needs_exactly_the_recorded_permissions() {
    let calls: Vec<Value> = serde_json::from_str(include_str!("vectors/requests.json")).unwrap();
    for call in &calls {
        let name = call["call"].as_str().unwrap();
        let Some(steps) = steps(name) else { continue };
        let cases = call["cases"].as_array().unwrap();
        for case in cases {
            let acls = &Vec::from_iter(case["has"].as_array().unwrap().iter().map(acl));
            let authorizer = Authorizer {
                acls,
                super_users: &[],
                allows_everyone: false,
            };
            let ours = steps.iter().try_for_each(|step| {
                let resource = match step.permission().1 {
                    ResourceType::Topic if name.starts_with("createTopics") => "new",
                    ResourceType::Topic => "orders",
                    ResourceType::Group => "shop",
                    _ => "pay",
                };
                step.check(&authorizer.of_user("alice"), resource)
            });
            let is_same = match (ours, case["throws"].as_str()) {
                (Err(error), Some(thrown)) => thrown.starts_with(&format!("{error:?}").replace("Failed", "Exception")),
                // A list is silent about what it leaves out. The last case has all permissions.
                (ours, None) => ours.is_ok() == (case["returns"] == cases[cases.len() - 1]["returns"]),
                (Ok(()), Some(_)) => false,
            };
            assert!(is_same, "{name} with {}: {ours:?}", case["has"]);
        }
    }
}
