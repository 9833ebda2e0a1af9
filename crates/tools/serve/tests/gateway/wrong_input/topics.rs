//! Topics, partitions and the cluster.

use super::{Probe, s, twice};
use crate::samples::with;
use kafka_protocol::messages::create_topics_request::{
    CreatableReplicaAssignment, CreatableTopic, CreatableTopicConfig,
};
use kafka_protocol::messages::{self as m, BrokerId};
use uuid::Uuid;

/// The id of no topic.
pub(super) const NO_TOPIC: Uuid = Uuid::from_u64_pair(7, 7);

fn ids(ids: &[i32]) -> Vec<BrokerId> {
    ids.iter().copied().map(BrokerId).collect()
}

#[rustfmt::skip] // One case in each line.
pub(super) fn play(probe: &mut Probe) {
    let new = |name, partitions: i32| with!(CreatableTopic { name: s::<m::TopicName>(name), num_partitions: partitions, replication_factor: 1i16 });
    let config = |name, value: Option<&str>| CreatableTopicConfig::default().with_name(s(name)).with_value(value.map(s));
    let placed = |lists: &[(i32, &[i32])]| with!(CreatableTopic { name: s::<m::TopicName>("new"), num_partitions: -1, replication_factor: -1i16, assignments: Vec::from_iter(lists.iter().map(|(index, on)| with!(CreatableReplicaAssignment { partition_index: *index, broker_ids: ids(on) }))) });
    let compacted = new("keys", 1).with_configs(vec![config("cleanup.policy", Some("compact"))]);
    let created = probe.given(7, &with!(m::CreateTopicsRequest { topics: [new("a.b", 3), new("t", 1), new("gone", 1), compacted] }));
    let id = created.topics.iter().find(|topic| **topic.name == *"a.b").unwrap().topic_id;

    probe.vary(7, with!(m::CreateTopicsRequest { topics: [new("new", 1)], validate_only: true }))
        .case("no topics", |r| r.topics.clear())
        .case("no time", |r| r.timeout_ms = 0)
        .case("a negative time", |r| r.timeout_ms = -1)
        .case("a name twice", |r| _ = twice(&mut r.topics))
        .case("a name twice, and another", |r| r.topics.extend([new("new", 2), new("other", 1)]))
        .case("two new names that collide", |r| r.topics = vec![new("c.d", 1), new("c_d", 1)])
        .case("a name that collides", |r| r.topics[0].name = s("a_b"))
        .case("a name that exists", |r| r.topics[0].name = s("t"))
        .case("an empty name", |r| r.topics[0].name = s(""))
        .case("a name with a space", |r| r.topics[0].name = s("a b"))
        .case("the metadata log", |r| r.topics[0].name = s("__cluster_metadata"))
        .case("no partitions", |r| r.topics[0].num_partitions = 0)
        .case("-2 partitions", |r| r.topics[0].num_partitions = -2)
        .case("~20 000 partitions", |r| r.topics[0].num_partitions = 20_000)
        .case("no replicas", |r| r.topics[0].replication_factor = 0)
        .case("-2 replicas", |r| r.topics[0].replication_factor = -2)
        .case("more replicas than brokers", |r| r.topics[0].replication_factor = 2)
        .case("no partitions and no replicas", |r| r.topics[0] = new("new", 0).with_replication_factor(0))
        .case("an assignment and a count", |r| r.topics[0] = placed(&[(0, &[1])]).with_num_partitions(1))
        .case("an assignment and a factor", |r| r.topics[0] = placed(&[(0, &[1])]).with_replication_factor(1))
        .case("an assignment that begins at 1", |r| r.topics[0] = placed(&[(1, &[1])]))
        .case("a partition assigned twice", |r| r.topics[0] = placed(&[(0, &[1]), (0, &[1])]))
        .case("an assignment without brokers", |r| r.topics[0] = placed(&[(0, &[])]))
        .case("a broker assigned twice", |r| r.topics[0] = placed(&[(0, &[1, 1])]))
        .case("~an unknown broker", |r| r.topics[0] = placed(&[(0, &[7])]))
        .case("an unknown config", |r| r.topics[0].configs = vec![config("retension.ms", Some("1"))])
        .case("a config without a value", |r| r.topics[0].configs = vec![config("retention.ms", None)])
        .case("a config twice", |r| r.topics[0].configs = vec![config("retention.ms", Some("1")), config("retention.ms", Some("2"))])
        .case("a config twice, first wrong", |r| r.topics[0].configs = vec![config("retention.ms", Some("x")), config("retention.ms", Some("2"))])
        .case("a minimum above the replicas", |r| r.topics[0].configs = vec![config("min.insync.replicas", Some("5"))])
        .at(3).case("defaults before version 4", |r| r.topics[0] = new("new", -1).with_replication_factor(-1));

    let state = |name: Option<&str>, id| m::delete_topics_request::DeleteTopicState::default().with_name(name.map(s)).with_topic_id(id);
    probe.vary(6, with!(m::DeleteTopicsRequest { timeout_ms: 5_000 }))
        .case("no time", |r| (r.timeout_ms, r.topics) = (0, vec![state(Some("gone"), Uuid::nil())]))
        .case("an unknown name", |r| r.topics = vec![state(Some("nope"), Uuid::nil())])
        .case("an unknown id", |r| r.topics = vec![state(None, NO_TOPIC)])
        .case("no name and no id", |r| r.topics = vec![state(None, Uuid::nil())])
        .case("a name and an id", |r| r.topics = vec![state(Some("gone"), NO_TOPIC)])
        .case("a name twice", |r| r.topics = vec![state(Some("gone"), Uuid::nil()); 2])
        .case("an id twice", |r| r.topics = vec![state(None, NO_TOPIC); 2])
        .case("a topic by name and by id", |r| r.topics = vec![state(Some("a.b"), Uuid::nil()), state(None, id)])
        .at(5).case("an invalid name", |r| r.topic_names = vec![s("a b")])
        .case("a name twice", |r| r.topic_names = vec![s("gone"); 2])
        .case("the topic that is still there", |r| r.topic_names = vec![s("gone")]);

    let lists = |lists: &[&[i32]]| Some(Vec::from_iter(lists.iter().map(|on| with!(m::create_partitions_request::CreatePartitionsAssignment { broker_ids: ids(on) }))));
    probe.vary(3, with!(m::CreatePartitionsRequest { timeout_ms: 5_000, validate_only: true, topics: [with!(m::create_partitions_request::CreatePartitionsTopic { name: s::<m::TopicName>("a.b"), count: 4, assignments: None })] }))
        .case("a name twice", |r| twice(&mut r.topics).count = 5)
        .case("an unknown topic", |r| r.topics[0].name = s("nope"))
        .case("no time", |r| r.timeout_ms = 0)
        .case("fewer", |r| r.topics[0].count = 2)
        .case("~a negative count", |r| r.topics[0].count = -1)
        .case("an empty list of assignments", |r| r.topics[0].assignments = lists(&[]))
        .case("too many assignments", |r| r.topics[0].assignments = lists(&[&[1], &[1]]))
        .case("~an assignment without brokers", |r| r.topics[0].assignments = lists(&[&[]]))
        .case("~an unknown broker", |r| r.topics[0].assignments = lists(&[&[7]]));

    probe.vary(2, with!(m::ElectLeadersRequest { topic_partitions: vec![with!(m::elect_leaders_request::TopicPartitions { topic: s::<m::TopicName>("t"), partitions: [0] })] }))
        .case("the preferred leader leads", |_| ())
        .case("no time", |r| r.timeout_ms = 0)
        .case("an unknown type", |r| r.election_type = 7)
        .case("an unknown topic", |r| r.topic_partitions.as_mut().unwrap()[0].topic = s("nope"))
        .case("an unknown partition", |r| r.topic_partitions.as_mut().unwrap()[0].partitions = vec![-1])
        .case("a partition twice", |r| r.topic_partitions.as_mut().unwrap()[0].partitions = vec![0, 0]);

    probe.vary(1, with!(m::AlterPartitionReassignmentsRequest { topics: [with!(m::alter_partition_reassignments_request::ReassignableTopic { name: s::<m::TopicName>("t"), partitions: [with!(m::alter_partition_reassignments_request::ReassignablePartition { replicas: ids(&[1]) })] })] }))
        .case("an unknown topic", |r| r.topics[0].name = s("nope"))
        .case("an unknown partition", |r| r.topics[0].partitions[0].partition_index = 9)
        .case("a partition twice", |r| _ = twice(&mut r.topics[0].partitions))
        .case("no replicas", |r| r.topics[0].partitions[0].replicas = Some(Vec::new()))
        .case("a broker twice", |r| r.topics[0].partitions[0].replicas = Some(ids(&[1, 1])))
        .case("~a negative broker", |r| r.topics[0].partitions[0].replicas = Some(ids(&[-1])))
        .case("no time", |r| r.timeout_ms = 0)
        .case("nothing to cancel", |r| r.topics[0].partitions[0].replicas = None)
        .showing(&["allow_replication_factor_change"]).case("the same factor, as demanded", |r| r.allow_replication_factor_change = false);

    probe.vary(0, m::ListPartitionReassignmentsRequest::default())
        .case("no time", |r| r.timeout_ms = 0)
        .case("an unknown topic", |r| r.topics = Some(vec![with!(m::list_partition_reassignments_request::ListPartitionReassignmentsTopics { name: s::<m::TopicName>("nope"), partition_indexes: [-1] })]));

    let wanted = |name: Option<&str>, id| m::metadata_request::MetadataRequestTopic::default().with_name(name.map(s)).with_topic_id(id);
    probe.vary(12, with!(m::MetadataRequest { allow_auto_topic_creation: false }))
        .case("a name twice", |r| r.topics = Some(vec![wanted(Some("t"), Uuid::nil()); 2]))
        .case("an unknown name", |r| r.topics = Some(vec![wanted(Some("nope"), Uuid::nil())]))
        .case("an empty name", |r| r.topics = Some(vec![wanted(Some(""), Uuid::nil())]))
        .case("an unknown id", |r| r.topics = Some(vec![wanted(None, NO_TOPIC)]))
        .case("a name with another id", |r| r.topics = Some(vec![wanted(Some("t"), NO_TOPIC)]))
        .case("one by name and one by id", |r| r.topics = Some(vec![wanted(Some("t"), Uuid::nil()), wanted(None, NO_TOPIC)]))
        .at(11).case("an id before version 12", |r| r.topics = Some(vec![wanted(Some("t"), id)]))
        .at(1).case("an invalid name to create", |r| (r.allow_auto_topic_creation, r.topics) = (true, Some(vec![wanted(Some("a b"), Uuid::nil())])));

    let cursor = |name, index: i32| Some(with!(m::describe_topic_partitions_request::Cursor { topic_name: s::<m::TopicName>(name), partition_index: index }));
    let named = |name| m::describe_topic_partitions_request::TopicRequest::default().with_name(s(name));
    probe.vary(0, with!(m::DescribeTopicPartitionsRequest { topics: [named("a.b"), named("t")] }))
        .showing(&["partition_index", "next_cursor", "topic_name"])
        .case("a name twice", |r| r.topics = vec![named("t"); 2])
        .case("an unknown and an invalid name", |r| r.topics = vec![named("nope"), named("a b")])
        .case("a limit of 2", |r| r.response_partition_limit = 2)
        .case("a limit at the end of a topic", |r| r.response_partition_limit = 3)
        .case("a limit of 0", |r| r.response_partition_limit = 0)
        .case("a cursor", |r| r.cursor = cursor("a.b", 2))
        .case("a cursor after the end", |r| r.cursor = cursor("a.b", 9))
        .case("a cursor in another topic", |r| r.cursor = cursor("keys", 0))
        .case("a negative cursor", |r| r.cursor = cursor("t", -1));

    probe.vary(2, m::DescribeClusterRequest::default())
        .case("the controllers", |r| r.endpoint_type = 2)
        .case("an unknown type", |r| r.endpoint_type = 7);

    probe.vary(4, m::DescribeLogDirsRequest::default()).showing(&["partition_index"])
        .case("an unknown topic", |r| r.topics = Some(vec![with!(m::describe_log_dirs_request::DescribableLogDirTopic { topic: s::<m::TopicName>("nope"), partitions: [0] })]))
        .case("partitions twice, and unknown", |r| r.topics = Some(vec![with!(m::describe_log_dirs_request::DescribableLogDirTopic { topic: s::<m::TopicName>("t"), partitions: [0, 0, -1] })]));

    probe.vary(6, with!(m::FindCoordinatorRequest { coordinator_keys: [s("g")] }))
        .case("an empty group id", |r| r.coordinator_keys = vec![s("")])
        .case("an empty transactional id", |r| (r.key_type, r.coordinator_keys) = (1, vec![s("")]))
        .case("a key twice", |r| _ = twice(&mut r.coordinator_keys))
        .case("an unknown type", |r| r.key_type = 7)
        .case("a share key without a partition", |r| r.key_type = 2);
}
