//! The answers to administrators. The messages are those of Kafka 4.4.0.

use crate::client::{Cluster, record, topic};
use crate::samples::with;
use kafka_protocol::messages as m;
use kafka_protocol::protocol::StrBytes;
use kafka_protocol::records::Record;

/// The error and the message for setting one config.
fn set(cluster: &mut Cluster, (kind, resource): (i8, &'static str), name: &'static str, value: &'static str) -> String {
    use m::incremental_alter_configs_request::{AlterConfigsResource, AlterableConfig};
    let config = with!(AlterableConfig {
        name: name,
        value: StrBytes::from(value)
    });
    let resource = with!(AlterConfigsResource {
        resource_type: kind,
        resource_name: resource,
        configs: [config]
    });
    let request = with!(m::IncrementalAlterConfigsRequest { resources: [resource] });
    let result = cluster.call(1, &request, 1).unwrap().responses.remove(0);
    format!("{} {}", result.error_code, result.error_message.unwrap_or_default())
}

#[test]
fn a_config_that_would_have_no_effect_is_refused() {
    let cluster = &mut Cluster::new(&[]);
    assert_eq!(
        set(cluster, (4, "1"), "auto.create.topics.enable", "false"),
        "42 Cannot update these configs dynamically: [auto.create.topics.enable]"
    );
    assert_eq!(
        set(cluster, (4, "1"), "min.insync.replicas", "1"),
        "40 Broker-level min.insync.replicas cannot be altered while ELR is enabled."
    );
    assert_eq!(set(cluster, (4, ""), "min.insync.replicas", "1"), "0 ");
    assert_eq!(
        set(cluster, (2, "nope"), "retention.ms", "1"),
        "3 The topic 'nope' does not exist."
    );
}

#[test]
fn a_topic_cannot_shrink() {
    let grown = with!(m::create_partitions_request::CreatePartitionsTopic {
        name: topic(),
        count: 1,
        assignments: None
    });
    let response = Cluster::new(&[]).call(
        1,
        &with!(m::CreatePartitionsRequest {
            timeout_ms: 5_000,
            topics: [grown]
        }),
        3,
    );
    let message = response.unwrap().results.remove(0).error_message.unwrap();
    assert_eq!(message.as_str(), "Topic already has 1 partition(s).");
}

#[test]
fn a_compacted_topic_names_the_record_without_a_key() {
    let mut cluster = Cluster::new(&[("cleanup.policy", "compact")]);
    let keyless = Record {
        key: None,
        ..record(b"", "v", 0)
    };
    let errors = cluster
        .write(1, -1, &[record(b"k", "v", 0), keyless])
        .unwrap()
        .record_errors;
    let [error] = &errors[..] else { panic!("{errors:?}") };
    assert_eq!(
        (error.batch_index, error.batch_index_error_message.as_deref()),
        (
            1,
            Some("Compacted topic cannot accept message without key in topic partition t-0")
        )
    );
}

#[test]
fn each_broker_reports_the_size_of_its_own_copy() {
    let mut cluster = Cluster::new(&[]);
    cluster.gateway.act("cut:b3:b1").unwrap();
    cluster.write(1, 1, &[record(b"k", "v", 0)]);
    let stored = crate::client::batch(&[record(b"k", "v", 0)]).len() as i64;
    let sizes = [1, 3].map(|broker| {
        let response = cluster.call(broker, &with!(m::DescribeLogDirsRequest { topics: None }), 4);
        let topics = response.unwrap().results.remove(0).topics;
        topics.iter().find(|own| own.name == topic()).unwrap().partitions[0].partition_size
    });
    assert_eq!(sizes, [stored, 0]);
}

#[test]
fn a_topic_that_is_only_validated_is_described_but_not_created() {
    use m::create_topics_request::{CreatableTopic, CreatableTopicConfig};
    let config = with!(CreatableTopicConfig {
        name: "retention.ms",
        value: StrBytes::from("5")
    });
    let wanted = with!(CreatableTopic {
        name: StrBytes::from("u"),
        num_partitions: 4,
        replication_factor: -1i16,
        configs: [config]
    });
    let mut cluster = Cluster::new(&[("default.replication.factor", "2")]);
    let request = with!(m::CreateTopicsRequest {
        topics: [wanted],
        validate_only: true
    });
    let result = cluster.call(1, &request, 7).unwrap().topics.remove(0);
    let retention = result
        .configs
        .unwrap()
        .into_iter()
        .find(|own| *own.name == *"retention.ms");
    assert_eq!((result.num_partitions, result.replication_factor), (4, 2));
    assert_eq!(retention.unwrap().value.as_deref(), Some("5"));
    assert!(cluster.gateway.world().metadata().topic("u").is_none());
}

#[test]
fn a_broker_names_the_configs_of_its_file_and_the_types_of_the_others() {
    let resource = with!(m::describe_configs_request::DescribeConfigsResource {
        resource_type: 4,
        resource_name: "1"
    });
    let request = with!(m::DescribeConfigsRequest { resources: [resource] });
    let response = Cluster::new(&[("num.partitions", "6")]).call(1, &request, 4);
    let configs = response.unwrap().results.remove(0).configs;
    let named = |name: &str| configs.iter().find(|own| *own.name == *name).unwrap();
    assert_eq!(named("num.partitions").value.as_deref(), Some("6"));
    assert_eq!(named("auto.create.topics.enable").value.as_deref(), Some("true"));
    assert_eq!(
        [
            named("log.retention.ms").config_type,
            named("log.cleanup.policy").config_type
        ],
        [5, 7]
    );
}

#[test]
fn a_broker_lists_all_configs_of_kafka_and_hides_unknown_values() {
    let mut cluster = Cluster::new(&[("log.cleaner.backoff.ms", "700")]);
    assert_eq!(set(&mut cluster, (4, "1"), "plugin.token", "open-sesame"), "0 ");
    cluster.wait_ms(600);
    let resource = with!(m::describe_configs_request::DescribeConfigsResource {
        resource_type: 4,
        resource_name: "1"
    });
    let request = with!(m::DescribeConfigsRequest {
        resources: [resource],
        include_documentation: true
    });
    let configs = cluster.call(1, &request, 4).unwrap().results.remove(0).configs;
    assert_eq!(configs.len(), 350 + 1);
    assert!(configs.iter().all(|own| own.documentation.is_some()));
    let named = |name: &str| configs.iter().find(|own| *own.name == *name).unwrap();
    let values = ["log.cleaner.backoff.ms", "fetch.max.bytes", "node.id", "plugin.token"];
    assert_eq!(
        values.map(|name| named(name).value.as_deref()),
        [Some("700"), Some("57671680"), Some("1"), None]
    );
    assert_eq!(
        named("log.retention.ms").documentation.as_deref(),
        Some(partitura_engine::setup::Setting::RETENTION_MS.about)
    );
    let journal = cluster.gateway.journal(0, u64::MAX).unwrap();
    assert!(!String::from_utf8_lossy(&journal).contains("open-sesame"));
}

#[test]
fn a_reassignment_can_insist_on_the_replication_factor() {
    use m::alter_partition_reassignments_request::{ReassignablePartition, ReassignableTopic};
    let partition = with!(ReassignablePartition {
        replicas: vec![m::BrokerId(1)]
    });
    let moved = with!(ReassignableTopic {
        name: topic(),
        partitions: [partition]
    });
    let request = with!(m::AlterPartitionReassignmentsRequest { topics: [moved] });
    let mut cluster = Cluster::new(&[]);
    let errors = [false, true].map(|allows| {
        let request = request.clone().with_allow_replication_factor_change(allows);
        cluster.call(1, &request, 1).unwrap().responses[0].partitions[0].error_code
    });
    assert_eq!(errors, [38, 0]);
}

#[test]
fn a_pattern_fits_an_internal_topic() {
    let mut cluster = Cluster::new(&[]);
    let group = StrBytes::from("g");
    let coordinator = cluster.coordinator(0, &group);
    let join = with!(m::ConsumerGroupHeartbeatRequest {
        group_id: group,
        member_id: "m",
        rebalance_timeout_ms: 1_000,
        subscribed_topic_regex: StrBytes::from("__consumer_.*"),
        topic_partitions: Vec::new(),
    });
    let assignment = cluster.call(coordinator, &join, 1).unwrap().assignment.unwrap();
    assert_eq!(assignment.topic_partitions.len(), 1);
    cluster.finish();
}

#[test]
fn an_administrator_removes_a_member_of_the_consumer_protocol() {
    let mut cluster = Cluster::new(&[]);
    let group = StrBytes::from("g");
    let instance = StrBytes::from("clerk");
    let coordinator = cluster.coordinator(0, &group);
    let join = with!(m::ConsumerGroupHeartbeatRequest {
        group_id: group.clone(),
        member_id: "m",
        instance_id: instance.clone(),
        rebalance_timeout_ms: 1_000,
        subscribed_topic_names: vec![topic()],
        topic_partitions: Vec::new(),
    });
    assert_eq!(cluster.call(coordinator, &join, 1).unwrap().error_code, 0);
    let member = with!(m::leave_group_request::MemberIdentity {
        group_instance_id: instance
    });
    let leave = with!(m::LeaveGroupRequest {
        group_id: group,
        members: [member]
    });
    let errors = [(); 2].map(|()| cluster.call(coordinator, &leave, 5).unwrap().members[0].error_code);
    assert_eq!(errors, [0, 25], "the second time, the member is unknown");
}
