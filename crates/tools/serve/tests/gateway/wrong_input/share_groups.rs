//! Share groups. The group `s` has the member `m`.

use super::topics::NO_TOPIC;
use super::{Probe, s};
use crate::share::{acknowledge, alter_offsets, delete_offsets, describe_offsets, fetch, heartbeat};
use kafka_protocol::messages as m;

#[rustfmt::skip] // One case in each line.
pub(super) fn play(probe: &mut Probe) {
    let topics = probe.given(12, &m::MetadataRequest::default().with_topics(None)).topics;
    let t = topics.iter().find(|own| own.name == Some(s("t"))).unwrap().topic_id;
    probe.given(1, &heartbeat("m", 0, &["t"]));

    probe.vary(1, heartbeat("n", 0, &["t"]))
        .case("an empty group id", |r| r.group_id = s(""))
        .case("~an empty member id", |r| r.member_id = s(""))
        .case("an empty rack", |r| r.rack_id = Some(s("")))
        .case("no topics", |r| r.subscribed_topic_names = Some(Vec::new()))
        .case("epoch -2", |r| r.member_epoch = -2)
        .case("~a classic group", |r| r.group_id = s("g"))
        .case("an unknown member", |r| r.member_epoch = 1)
        .case("an unknown member leaves", |r| r.member_epoch = -1)
        .case("a future epoch", |r| (r.member_id, r.member_epoch) = (s("m"), 9));

    probe.vary(1, m::ShareGroupDescribeRequest::default())
        .case("an empty group id", |r| r.group_ids = vec![s("")])
        .case("an unknown group", |r| r.group_ids = vec![s("nope")])
        .case("a classic group", |r| r.group_ids = vec![s("g")]);

    probe.vary(1, fetch("m", 0, NO_TOPIC, &[]))
        .case("no group id", |r| r.group_id = None)
        .case("an empty member id", |r| r.member_id = Some(s("")))
        .case("a long member id", |r| r.member_id = Some(s(&"m".repeat(100))))
        .case("an unknown id", |_| ())
        .case("an unknown partition", |r| (r.topics[0].topic_id, r.topics[0].partitions[0].partition_index) = (t, 9))
        .case("an epoch without a session", |r| *r = fetch("n", 1, t, &[]))
        .case("the end of no session", |r| *r = fetch("n", -1, t, &[]))
        .case("an acknowledgement at the start", |r| *r = fetch("n", 0, t, &[1]));

    probe.vary(1, acknowledge("n", 0, t, &[1]))
        .case("the start of a session", |_| ())
        .case("an epoch without a session", |r| r.share_session_epoch = 1);

    probe.vary(0, describe_offsets())
        .case("an unknown group", |r| r.groups[0].group_id = s("nope"))
        .case("a classic group", |r| r.groups[0].group_id = s("g"))
        .case("an empty group id", |r| r.groups[0].group_id = s(""));

    probe.vary(0, alter_offsets(0))
        .case("an empty group id", |r| r.group_id = s(""))
        .case("a group with members", |_| ())
        .case("a classic group", |r| r.group_id = s("g"))
        .case("an unknown topic", |r| (r.group_id, r.topics[0].topic_name) = (s("s2"), s("nope")));

    probe.vary(0, delete_offsets())
        .case("an empty group id", |r| r.group_id = s(""))
        .case("a group with members", |_| ())
        .case("an unknown group", |r| r.group_id = s("nope"))
        .case("a classic group", |r| r.group_id = s("g"));
}
