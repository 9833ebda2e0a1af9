//! Share groups. The group is `s`, and broker 1 leads the topic `t`.

use crate::client::{Cluster, record, topic};
use crate::samples::with;
use kafka_protocol::messages as m;
use kafka_protocol::protocol::StrBytes;
use partitura_engine::wire::SocketId;
use uuid::Uuid;

const ACCEPT: i8 = 1;
const RELEASE: i8 = 2;
const REJECT: i8 = 3;

pub(crate) fn group() -> m::GroupId {
    StrBytes::from("s").into()
}

/// The id of the topic `t`.
pub(crate) fn topic_id(cluster: &mut Cluster) -> Uuid {
    let metadata = cluster.call(1, &with!(m::MetadataRequest { topics: None }), 12);
    metadata.unwrap().topics[0].topic_id
}

pub(crate) fn heartbeat(member: &'static str, epoch: i32, topics: &[&'static str]) -> m::ShareGroupHeartbeatRequest {
    let names = topics.iter().map(|name| m::TopicName(StrBytes::from(*name)));
    with!(m::ShareGroupHeartbeatRequest {
        group_id: group(),
        member_id: member,
        member_epoch: epoch
    })
    .with_subscribed_topic_names((!topics.is_empty()).then(|| names.collect()))
}

/// `types` acknowledge the offsets from 0 on.
#[rustfmt::skip]
pub(crate) fn fetch(member: &'static str, epoch: i32, topic: Uuid, types: &[i8]) -> m::ShareFetchRequest {
    use m::share_fetch_request::{AcknowledgementBatch, FetchPartition, FetchTopic};
    let batch = types.len().checked_sub(1).map(|last| with!(AcknowledgementBatch { last_offset: last as i64, acknowledge_types: types }));
    let topic = with!(FetchTopic { topic_id: topic, partitions: [with!(FetchPartition { acknowledgement_batches: Vec::from_iter(batch) })] });
    with!(m::ShareFetchRequest { group_id: group(), member_id: StrBytes::from(member), share_session_epoch: epoch, max_records: 500, topics: [topic] })
}

#[rustfmt::skip]
pub(crate) fn acknowledge(member: &'static str, epoch: i32, topic: Uuid, types: &[i8]) -> m::ShareAcknowledgeRequest {
    use m::share_acknowledge_request::{AcknowledgePartition, AcknowledgeTopic, AcknowledgementBatch};
    let batch = with!(AcknowledgementBatch { last_offset: types.len() as i64 - 1, acknowledge_types: types });
    let topic = with!(AcknowledgeTopic { topic_id: topic, partitions: [with!(AcknowledgePartition { acknowledgement_batches: [batch] })] });
    with!(m::ShareAcknowledgeRequest { group_id: group(), member_id: StrBytes::from(member), share_session_epoch: epoch, topics: [topic] })
}

#[rustfmt::skip]
pub(crate) fn describe_offsets() -> m::DescribeShareGroupOffsetsRequest {
    with!(m::DescribeShareGroupOffsetsRequest { groups: [with!(m::describe_share_group_offsets_request::DescribeShareGroupOffsetsRequestGroup { group_id: group(), topics: None })] })
}

#[rustfmt::skip]
pub(crate) fn alter_offsets(start: i64) -> m::AlterShareGroupOffsetsRequest {
    use m::alter_share_group_offsets_request::{AlterShareGroupOffsetsRequestPartition as Partition, AlterShareGroupOffsetsRequestTopic as Topic};
    with!(m::AlterShareGroupOffsetsRequest { group_id: group(), topics: [with!(Topic { topic_name: topic(), partitions: [with!(Partition { start_offset: start })] })] })
}

#[rustfmt::skip]
pub(crate) fn delete_offsets() -> m::DeleteShareGroupOffsetsRequest {
    with!(m::DeleteShareGroupOffsetsRequest { group_id: group(), topics: [with!(m::delete_share_group_offsets_request::DeleteShareGroupOffsetsRequestTopic { topic_name: topic() })] })
}

#[rustfmt::skip]
fn configure(cluster: &mut Cluster, name: &'static str, value: &'static str) {
    use m::incremental_alter_configs_request::{AlterConfigsResource, AlterableConfig};
    let resource = with!(AlterConfigsResource { resource_type: 32, resource_name: "s", configs: [with!(AlterableConfig { name: name, value: StrBytes::from(value) })] });
    let response = cluster.call(1, &with!(m::IncrementalAlterConfigsRequest { resources: [resource] }), 1);
    assert_eq!(response.unwrap().responses[0].error_code, 0);
    cluster.wait_ms(100);
}

/// A cluster with three records in one batch, the id of their topic, and the group's coordinator.
fn with_records() -> (Cluster, Uuid, u8) {
    let mut cluster = Cluster::new(&[("more.topics", "v"), ("v/partitions", "2")]);
    cluster.write(1, -1, &["a", "b", "c"].map(|value| record(b"k", value, 0)));
    let topic = topic_id(&mut cluster);
    let coordinator = cluster.coordinator(0, &group());
    (cluster, topic, coordinator)
}

/// The first offset, the last one and the delivery count of each acquired range.
fn acquired(cluster: &mut Cluster, socket: SocketId, request: &m::ShareFetchRequest) -> Vec<(i64, i64, i16)> {
    let response = cluster.call_on(socket, request, 1).unwrap();
    let data = &response.responses[0].partitions[0];
    assert_eq!((data.error_code, data.acknowledge_error_code), (0, 0));
    let ranges = data.acquired_records.iter();
    Vec::from_iter(ranges.map(|range| (range.first_offset, range.last_offset, range.delivery_count)))
}

#[test]
fn a_record_returns_after_a_release_a_closed_connection_and_the_groups_lock_duration() {
    let (mut cluster, t, _) = with_records();
    configure(&mut cluster, "share.auto.offset.reset", "earliest");
    configure(&mut cluster, "share.record.lock.duration.ms", "15000");
    assert_eq!(cluster.gateway.verdict().report.metrics.never_fetched, 3);
    let anna = cluster.connect(1);
    let ben = cluster.connect(1);
    assert_eq!(acquired(&mut cluster, anna, &fetch("anna", 0, t, &[])), [(0, 2, 1)]);
    assert_eq!(acquired(&mut cluster, ben, &fetch("ben", 0, t, &[])), []);
    let of_another = cluster.call_on(ben, &acknowledge("ben", 1, t, &[ACCEPT]), 1).unwrap();
    assert_eq!(of_another.responses[0].partitions[0].error_code, 121);

    let settling = fetch("anna", 1, t, &[ACCEPT, RELEASE, REJECT]);
    assert_eq!(
        acquired(&mut cluster, anna, &settling),
        [],
        "the release is not written yet"
    );
    assert_eq!(acquired(&mut cluster, anna, &fetch("anna", 2, t, &[])), [(1, 1, 2)]);
    cluster.gateway.close(anna, None);
    cluster.wait_ms(10);
    assert_eq!(acquired(&mut cluster, ben, &fetch("ben", 2, t, &[])), [(1, 1, 3)]);
    // Another connection of the same client closes.
    topic_id(&mut cluster);
    cluster.wait_ms(14_000);
    assert_eq!(acquired(&mut cluster, ben, &fetch("ben", 3, t, &[])), []);
    cluster.wait_ms(1_000);
    assert_eq!(acquired(&mut cluster, ben, &fetch("ben", 4, t, &[])), [(1, 1, 4)]);
    let report = cluster.finish().report;
    assert_eq!((report.metrics.never_fetched, report.clients[0].fetched), (0, 6));
}

#[test]
fn version_2_limits_the_records_and_the_offsets_have_a_lag() {
    let (mut cluster, t, coordinator) = with_records();
    configure(&mut cluster, "share.auto.offset.reset", "earliest");
    let socket = cluster.connect(1);

    let one_record = fetch("anna", 0, t, &[]).with_max_records(1).with_share_acquire_mode(1);
    let fetched = cluster.call_on(socket, &one_record, 2).unwrap();
    assert_eq!(fetched.responses[0].partitions[0].acquired_records[0].last_offset, 0);

    let accepted = cluster
        .call_on(socket, &acknowledge("anna", 1, t, &[ACCEPT]), 2)
        .unwrap();
    assert_eq!(accepted.acquisition_lock_timeout_ms, 30_000);

    let described = cluster.call(coordinator, &describe_offsets(), 1).unwrap();
    assert_eq!(described.groups[0].topics[0].partitions[0].lag, 2);
    cluster.finish();
}

#[test]
fn a_session_takes_its_epochs_in_order_and_keeps_its_partitions() {
    let (mut cluster, t, _) = with_records();
    let socket = cluster.connect(1);
    let mut error = |epoch, types: &[i8]| {
        let response = cluster.call_on(socket, &fetch("anna", epoch, t, types), 1).unwrap();
        let of_partition = response.responses.first().map(|topic| &topic.partitions[0]);
        of_partition.map_or(response.error_code, |own| own.acknowledge_error_code)
    };
    let errors = [(1, &[][..]), (0, &[ACCEPT]), (0, &[]), (2, &[]), (1, &[9])].map(|(at, types)| error(at, types));
    assert_eq!(errors, [122, 42, 0, 123, 42]);

    // The group has begun at the end of the log.
    cluster.write(1, -1, &[record(b"k", "d", 0)]);
    let unchanged = fetch("anna", 2, t, &[]).with_topics(Vec::new());
    assert_eq!(acquired(&mut cluster, socket, &unchanged), [(3, 3, 1)]);
    cluster.write(1, -1, &[record(b"k", "e", 0)]);
    let forgotten = with!(m::share_fetch_request::ForgottenTopic {
        topic_id: t,
        partitions: [0]
    });
    let forgetting = (unchanged.with_share_session_epoch(3)).with_forgotten_topics_data(vec![forgotten]);
    assert_eq!(cluster.call_on(socket, &forgetting, 1).unwrap().responses, []);
    cluster.finish();
}

#[test]
fn each_member_gets_partitions_of_its_own_topics() {
    let (mut cluster, _, coordinator) = with_records();
    let mut beat = |member, epoch, topics: &[&'static str]| {
        cluster.wait_ms(1_000);
        let response = cluster.call(coordinator, &heartbeat(member, epoch, topics), 1).unwrap();
        let assigned = response.assignment.into_iter().flat_map(|own| own.topic_partitions);
        (response.error_code, Vec::from_iter(assigned.map(|own| own.partitions)))
    };
    assert_eq!(beat("anna", 0, &[]), (42, vec![]));
    assert_eq!(beat("anna", 0, &["t", "v"]), (0, vec![]));
    assert_eq!(beat("anna", 2, &[]), (0, vec![vec![0], vec![0, 1]]));
    assert_eq!(beat("ben", 0, &["v"]), (0, vec![vec![0]]));
    assert_eq!(beat("anna", 3, &["t"]), (0, vec![vec![0]]));
    assert_eq!(beat("ben", 4, &[]), (0, vec![vec![0, 1]]));
    assert_eq!(beat("carl", 4, &[]), (25, vec![]));
    let describe = with!(m::ShareGroupDescribeRequest { group_ids: [group()] });
    let described = cluster.call(coordinator, &describe, 1).unwrap().groups.remove(0);
    let members = Vec::from_iter(described.members.iter().map(|member| &*member.member_id));
    assert_eq!((&*described.group_state, members), ("Stable", vec!["anna", "ben"]));
    cluster.finish();
}

#[test]
fn an_administrator_changes_only_an_empty_group() {
    let (mut cluster, t, at) = with_records();
    let delete = with!(m::DeleteGroupsRequest {
        groups_names: [group()]
    });
    let errors = |cluster: &mut Cluster| {
        let of_offsets = cluster.call(at, &delete_offsets(), 0).unwrap().error_code;
        (of_offsets, cluster.call(at, &delete, 2).unwrap().results[0].error_code)
    };
    let listed = |cluster: &mut Cluster| {
        let groups = cluster.call(at, &m::ListGroupsRequest::default(), 5).unwrap().groups;
        Vec::from_iter(
            groups
                .iter()
                .map(|own| format!("{} {}", own.group_type, own.group_state)),
        )
    };
    assert_eq!(errors(&mut cluster), (69, 69));
    // The leader has the group's state in its cache from here on.
    let socket = cluster.connect(1);
    assert_eq!(acquired(&mut cluster, socket, &fetch("anna", 0, t, &[])), []);
    assert_eq!(cluster.call(at, &alter_offsets(1), 0).unwrap().error_code, 0);
    let described = cluster.call(at, &describe_offsets(), 0).unwrap().groups.remove(0);
    assert_eq!(described.topics[0].partitions[0].start_offset, 1);
    assert_eq!(acquired(&mut cluster, socket, &fetch("anna", 1, t, &[])), [(1, 2, 1)]);

    cluster.call(at, &heartbeat("anna", 0, &["t"]), 1);
    assert_eq!(listed(&mut cluster), ["share Stable"]);
    assert_eq!(cluster.call(at, &alter_offsets(0), 0).unwrap().error_code, 68);
    assert_eq!(errors(&mut cluster), (68, 68));
    cluster.call(at, &heartbeat("anna", -1, &[]), 1);
    assert_eq!(errors(&mut cluster), (0, 0));
    assert_eq!(listed(&mut cluster), [""; 0]);
    assert_eq!(cluster.call(at, &describe_offsets(), 0).unwrap().groups[0].topics, []);
    cluster.finish();
}
