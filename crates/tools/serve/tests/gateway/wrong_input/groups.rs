//! Groups of both protocols, and their offsets.

use super::{Probe, s, twice};
use crate::client::topic;
use crate::samples::{ASSIGNMENT, SUBSCRIPTION, with};
use kafka_protocol::messages as m;
use kafka_protocol::protocol::StrBytes;

/// The group `g` has one classic member, `h` has the member `m` of KIP-848, and `idle` has only offsets.
#[rustfmt::skip] // One case in each line.
pub(super) fn play(probe: &mut Probe) {
    let g = StrBytes::from("g");
    let h = StrBytes::from("h");
    let join = with!(m::JoinGroupRequest { group_id: g.clone(), session_timeout_ms: 300_000, rebalance_timeout_ms: 100_000, protocol_type: "consumer", protocols: [with!(m::join_group_request::JoinGroupRequestProtocol { name: "range", metadata: SUBSCRIPTION })] });
    let member = probe.given(3, &join).member_id;
    let sync = with!(m::SyncGroupRequest { group_id: g.clone(), member_id: member.clone(), generation_id: 1, protocol_type: StrBytes::from("consumer"), protocol_name: StrBytes::from("range"), assignments: [with!(m::sync_group_request::SyncGroupRequestAssignment { member_id: member.clone(), assignment: ASSIGNMENT })] });
    probe.given(5, &sync);
    let beat = with!(m::ConsumerGroupHeartbeatRequest { group_id: h.clone(), member_id: "m", rebalance_timeout_ms: 100_000, subscribed_topic_names: vec![topic()], topic_partitions: Vec::new() });
    let epoch = probe.given(1, &beat).member_epoch;
    let commit = with!(m::OffsetCommitRequest { group_id: StrBytes::from("idle"), topics: [with!(m::offset_commit_request::OffsetCommitRequestTopic { name: topic(), partitions: [Default::default()] })] });
    probe.given(9, &commit);

    probe.vary(9, join)
        .case("an empty group id", |r| r.group_id = s(""))
        .case("a short session", |r| r.session_timeout_ms = 1)
        .case("a long session", |r| r.session_timeout_ms = i32::MAX)
        .case("an unknown member", |r| r.member_id = s("nope"))
        .case("a member of an unknown group", |r| (r.group_id, r.member_id) = (s("nope"), s("nope")))
        .case("another type", |r| r.protocol_type = s("connect"))
        .case("another assignor", |r| r.protocols[0].name = s("sticky"))
        .case("no type", |r| (r.group_id, r.protocol_type) = (s("j1"), s("")))
        .case("no assignors", |r| (r.group_id, r.protocols) = (s("j2"), Vec::new()))
        .case("an empty instance id", |r| (r.group_id, r.group_instance_id) = (s("j3"), Some(s(""))))
        .case("an instance id with a space", |r| (r.group_id, r.group_instance_id) = (s("j4"), Some(s("a b"))))
        .at(3).case("a subscription that is none", |r| (r.group_id, r.protocols[0].metadata) = (s("j5"), "?".into()));

    probe.vary(5, sync)
        .case("an empty group id", |r| r.group_id = s(""))
        .case("an unknown group", |r| r.group_id = s("nope"))
        .case("an unknown member", |r| r.member_id = s("nope"))
        .case("an unknown instance", |r| r.group_instance_id = Some(s("nope")))
        .case("another generation", |r| r.generation_id = -1)
        .case("another type", |r| r.protocol_type = Some(s("connect")))
        .case("another assignor", |r| r.protocol_name = Some(s("sticky")))
        .case("no assignor", |r| r.protocol_name = None)
        .case("the same again", |_| ());

    probe.vary(4, with!(m::HeartbeatRequest { group_id: g.clone(), member_id: member.clone(), generation_id: 1 }))
        .case("an empty group id", |r| r.group_id = s(""))
        .case("an unknown group", |r| r.group_id = s("nope"))
        .case("an empty member id", |r| r.member_id = s(""))
        .case("another generation", |r| r.generation_id = 9)
        .case("a member of KIP-848", |r| (r.group_id, r.member_id) = (s("h"), s("m")));

    probe.vary(5, with!(m::LeaveGroupRequest { group_id: g.clone(), members: [with!(m::leave_group_request::MemberIdentity { member_id: "nope" })] }))
        .case("an unknown member", |_| ())
        .case("an empty group id", |r| r.group_id = s(""))
        .case("an unknown group", |r| r.group_id = s("nope"))
        .case("no members", |r| r.members.clear())
        .case("an unknown instance", |r| r.members[0].group_instance_id = Some(s("nope")));

    let later = |r: &mut m::ConsumerGroupHeartbeatRequest, epoch| (r.member_epoch, r.subscribed_topic_names, r.topic_partitions) = (epoch, None, None);
    probe.vary(1, beat.with_group_id(s("h2")))
        .case("an empty group id", |r| r.group_id = s(""))
        .case("a group id of spaces", |r| r.group_id = s(" "))
        .case("an empty member id", |r| r.member_id = s(""))
        .case("an empty instance id", |r| r.instance_id = Some(s("")))
        .case("an empty rack", |r| r.rack_id = Some(s("")))
        .case("no rebalance timeout", |r| r.rebalance_timeout_ms = -1)
        .case("no subscription", |r| r.subscribed_topic_names = None)
        .case("no list of partitions", |r| r.topic_partitions = None)
        .case("partitions at the start", |r| r.topic_partitions = Some(vec![Default::default()]))
        .case("an unknown assignor", |r| r.server_assignor = Some(s("sticky")))
        .case("~a wrong pattern", |r| r.subscribed_topic_regex = Some(s("(")))
        .case("~a pattern that only fits in brackets", |r| r.subscribed_topic_regex = Some(s("a)(b")))
        .case("epoch -3", |r| later(r, -3))
        .case("a static leave without an instance", |r| later(r, -2))
        .case("a member of an unknown group", |r| { r.group_id = s("nope"); later(r, 1) })
        .case("an unknown member", |r| { (r.group_id, r.member_id) = (s("h"), s("nope")); later(r, 1) })
        .case("an unknown member leaves", |r| { (r.group_id, r.member_id) = (s("h"), s("nope")); later(r, -1) })
        .case("a future epoch", |r| { r.group_id = s("h"); later(r, 9) })
        .case("an invalid topic", |r| (r.group_id, r.subscribed_topic_names) = (s("h3"), Some(vec![s("a b")])))
        .case("no topics", |r| (r.group_id, r.subscribed_topic_names) = (s("h4"), Some(Vec::new())));

    probe.vary(9, commit)
        .case("an empty group id", |r| r.group_id = s(""))
        .case("an unknown topic", |r| r.topics[0].name = s("nope"))
        .case("an unknown partition, and a known one", |r| twice(&mut r.topics[0].partitions).partition_index = 9)
        .case("a partition twice", |r| twice(&mut r.topics[0].partitions).committed_offset = 2)
        .case("a negative offset", |r| r.topics[0].partitions[0].committed_offset = -7)
        .case("long metadata", |r| r.topics[0].partitions[0].committed_metadata = Some(s(&"x".repeat(5_000))))
        .case("a generation in an unknown group", |r| (r.group_id, r.generation_id_or_member_epoch) = (s("nope"), 1))
        .case("a generation in an empty group", |r| r.generation_id_or_member_epoch = 1)
        .case("no member of a classic group", |r| r.group_id = s("g"))
        .case("no member of a group of KIP-848", |r| r.group_id = s("h"))
        .case("another generation", |r| (r.group_id, r.member_id, r.generation_id_or_member_epoch) = (s("g"), member.clone(), 9))
        .case("a future epoch", |r| (r.group_id, r.member_id, r.generation_id_or_member_epoch) = (s("h"), s("m"), 9))
        .at(8).case("a generation in an unknown group", |r| (r.group_id, r.generation_id_or_member_epoch) = (s("nope"), 1))
        .case("a member of KIP-848", |r| (r.group_id, r.member_id, r.generation_id_or_member_epoch) = (s("h"), s("m"), epoch));

    let wanted = |name, index: i32| Some(vec![with!(m::offset_fetch_request::OffsetFetchRequestTopics { name: s::<m::TopicName>(name), partition_indexes: [index] })]);
    probe.vary(9, with!(m::OffsetFetchRequest { groups: [with!(m::offset_fetch_request::OffsetFetchRequestGroup { group_id: StrBytes::from("idle"), topics: wanted("t", 0) })] }))
        .showing(&["committed_offset"])
        .case("the negative offset", |_| ())
        .case("an empty group id", |r| r.groups[0].group_id = s(""))
        .case("an unknown group", |r| r.groups[0].group_id = s("nope"))
        .case("a group twice", |r| _ = twice(&mut r.groups))
        .case("an unknown topic", |r| r.groups[0].topics = wanted("nope", 0))
        .case("a negative partition", |r| r.groups[0].topics = wanted("t", -1))
        .case("an unknown member", |r| (r.groups[0].group_id, r.groups[0].member_id, r.groups[0].member_epoch) = (s("h"), Some(s("nope")), 1))
        .case("an older epoch", |r| (r.groups[0].group_id, r.groups[0].member_id, r.groups[0].member_epoch) = (s("h"), Some(s("m")), epoch - 1))
        .case("a member of a classic group", |r| (r.groups[0].group_id, r.groups[0].member_id, r.groups[0].member_epoch) = (s("g"), Some(s("nope")), 9))
        .case("a future epoch", |r| (r.groups[0].group_id, r.groups[0].member_id, r.groups[0].member_epoch) = (s("h"), Some(s("m")), 9));

    probe.vary(0, with!(m::OffsetDeleteRequest { group_id: StrBytes::from("idle"), topics: [with!(m::offset_delete_request::OffsetDeleteRequestTopic { name: topic(), partitions: [Default::default()] })] }))
        .case("an empty group id", |r| r.group_id = s(""))
        .case("an unknown group", |r| r.group_id = s("nope"))
        .case("an unknown group, and no topics", |r| (r.group_id, r.topics) = (s("nope"), Vec::new()))
        .case("an unknown topic", |r| r.topics[0].name = s("nope"))
        .case("a topic that a classic group reads", |r| r.group_id = s("g"))
        .case("a topic that a group of KIP-848 reads", |r| r.group_id = s("h"));

    probe.vary(6, with!(m::DescribeGroupsRequest { groups: [g.clone().into()] })).showing(&["group_state"])
        .case("a group twice", |r| _ = twice(&mut r.groups))
        .case("an unknown group", |r| r.groups = vec![s("nope")])
        .case("an empty group id", |r| r.groups = vec![s("")])
        .case("a group of KIP-848", |r| r.groups = vec![s("h")])
        .at(5).case("an unknown group", |r| r.groups = vec![s("nope")]);

    probe.vary(1, m::ConsumerGroupDescribeRequest::default())
        .case("an empty group id", |r| r.group_ids = vec![s("")])
        .case("an unknown group", |r| r.group_ids = vec![s("nope")])
        .case("a classic group", |r| r.group_ids = vec![s("g")]);

    probe.vary(5, m::ListGroupsRequest::default()).showing(&["group_id"])
        .case("an unknown state", |r| r.states_filter = vec![s("nope")])
        .case("an unknown type", |r| r.types_filter = vec![s("nope")])
        .case("a state with spaces", |r| (r.states_filter, r.types_filter) = (vec![s(" STABLE ")], vec![s("Classic")]));

    probe.vary(2, m::DeleteGroupsRequest::default())
        .case("an unknown group", |r| r.groups_names = vec![s("nope")])
        .case("groups with members", |r| r.groups_names = vec![s("g"), s("h")])
        .case("a group twice", |r| r.groups_names = vec![s("idle"); 2])
        .case("an empty group id", |r| r.groups_names = vec![s("")]);
}
