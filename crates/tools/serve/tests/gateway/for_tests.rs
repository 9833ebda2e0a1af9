//! What a test of an application needs: injected errors, conditions to wait for, and a reset.

use crate::client::{Cluster, START_MS, batch, produce, record, topic};
use crate::samples::{Known, sample, with};
use crate::share;
use kafka_protocol::messages::{self as m, ApiKey};
use kafka_protocol::protocol::StrBytes;
use partitura_serve::{Condition, ErrorInjection, Outgoing, offered_versions};
use serde_json::json;

fn inject(cluster: &mut Cluster, order: serde_json::Value) -> Result<(), String> {
    cluster
        .gateway
        .inject_error(serde_json::from_value(order).unwrap())
        .map_err(|error| error.to_string())
}

fn check(cluster: &Cluster, condition: serde_json::Value) -> Result<(), String> {
    let condition = serde_json::from_value(condition).unwrap();
    cluster.gateway.check(&condition).map_err(|state| state.to_string())
}

#[test]
fn an_error_hits_its_partition_and_its_client_so_many_times() {
    let mut cluster = Cluster::new(&[("partitions", "2"), ("replica.assignment", "1:2:3,1:3:2")]);
    let other = json!({ "request": "Produce", "error": "CORRUPT_MESSAGE", "client_id": "other" });
    let own = json!({ "request": "Produce", "error": "KAFKA_STORAGE_ERROR", "times": 2, "topic": "t", "partition": 0 });
    [other, own]
        .into_iter()
        .for_each(|order| inject(&mut cluster, order).unwrap());
    let mut both = produce(-1, batch(&[record(b"k", "v", 0)]));
    let second = both.topic_data[0].partition_data[0].clone().with_index(1);
    both.topic_data[0].partition_data.push(second);
    let results = [(); 3].map(|()| {
        let written = cluster
            .call(1, &both, 9)
            .unwrap()
            .responses
            .remove(0)
            .partition_responses;
        [0, 1].map(|index| (written[index].error_code, written[index].base_offset))
    });
    assert_eq!(results, [[(56, -1), (0, 0)], [(56, -1), (0, 1)], [(0, 0), (0, 2)]]);
    assert!(cluster.gateway.check(&Condition::FaultHit {}).is_err());
    let verdict = serde_json::to_value(cluster.finish()).unwrap();
    let injected = json!([{ "request": "Produce", "error": "KAFKA_STORAGE_ERROR", "client_id": "test", "times": 2 }]);
    assert_eq!((&verdict["injected"], &verdict["acknowledged"]), (&injected, &json!(4)));
    assert_eq!(verdict["not_injected"][0]["client_id"], "other");
}

#[test]
fn each_request_that_takes_an_error_carries_it() {
    let mut cluster = Cluster::new(&[]);
    let mut taken = 0;
    let topic = share::topic_id(&mut cluster);
    // A share session lasts as long as its connection.
    let socket = cluster.connect(1);
    cluster.call_on(socket, &share::fetch("m", 0, topic, &[]), 1);
    for (key, versions) in offered_versions() {
        // No sample has the bytes of this error, which is 43.
        let order = ErrorInjection::new(&format!("{key:?}"), "UNSUPPORTED_FOR_MESSAGE_FORMAT");
        if cluster.gateway.inject_error(order).is_err() {
            continue;
        }
        let version = match key {
            ApiKey::Produce | ApiKey::Fetch | ApiKey::OffsetCommit => 9,
            ApiKey::DeleteTopics | ApiKey::TxnOffsetCommit | ApiKey::AddPartitionsToTxn => 3,
            _ => *versions.end(),
        };
        let known = Known {
            topic,
            // The epochs of the share session, whose first request has 0.
            sequence: 2 + i32::from(key == ApiKey::ShareAcknowledge),
            ..Known::default()
        };
        let outgoing = cluster.exchange_on(socket, sample(key, version, &known));
        let has_error = |frame: &[u8]| frame[8..].windows(2).any(|bytes| bytes == [0, 43]);
        assert!(
            matches!(&outgoing, Some(Outgoing::Response(frame)) if has_error(frame)),
            "{key:?}: {outgoing:?}"
        );
        assert_eq!(cluster.gateway.check(&Condition::FaultHit {}), Ok(()));
        taken += 1;
    }
    assert!(taken >= 30 && cluster.finish().report.injected.len() == taken);
}

#[test]
fn a_mistake_in_an_order_names_its_field() {
    let cluster = &mut Cluster::new(&[]);
    for (field, order) in [
        ("request", json!({ "request": "Write", "error": "NOT_COORDINATOR" })),
        ("error", json!({ "request": "Fetch", "error": "NONE" })),
        (
            "topic",
            json!({ "request": "Heartbeat", "error": "NOT_COORDINATOR", "topic": "t" }),
        ),
        (
            "partition",
            json!({ "request": "Fetch", "error": "NOT_COORDINATOR", "partition": 1 }),
        ),
    ] {
        assert!(inject(cluster, order).unwrap_err().starts_with(field), "{field}");
    }
}

#[test]
fn a_group_becomes_stable_and_loses_its_lag() {
    let cluster = &mut Cluster::new(&[]);
    let g = StrBytes::from("g");
    let stable = json!({ "for": "group-stable", "group": "g", "members": 1 });
    let no_lag = json!({ "for": "no-lag", "group": "g" });
    let coordinator = cluster.coordinator(0, &g);
    cluster.write(1, -1, &[record(b"k", "v", 0), record(b"k", "w", 0)]);
    let protocol = with!(m::join_group_request::JoinGroupRequestProtocol {
        name: "range",
        metadata: crate::samples::SUBSCRIPTION
    });
    let join = with!(m::JoinGroupRequest {
        group_id: g.clone(),
        session_timeout_ms: 60_000,
        rebalance_timeout_ms: 60_000,
        protocol_type: "consumer",
        protocols: [protocol]
    });
    let joined = cluster.call(coordinator, &join, 3).unwrap();
    assert!(
        check(cluster, stable.clone())
            .unwrap_err()
            .contains("CompletingRebalance")
    );
    let known = Known {
        member: joined.member_id.clone(),
        generation: joined.generation_id,
        ..Known::default()
    };
    cluster.exchange(coordinator, sample(ApiKey::SyncGroup, 3, &known));
    assert_eq!(check(cluster, stable), Ok(()));
    for (offset, expected) in [
        (1, Err("the group g is at offset 1 of t-0, which ends at 2".to_owned())),
        (2, Ok(())),
    ] {
        let partition = with!(m::offset_commit_request::OffsetCommitRequestPartition {
            committed_offset: offset
        });
        let topic = with!(m::offset_commit_request::OffsetCommitRequestTopic {
            name: topic(),
            partitions: [partition]
        });
        let commit = with!(m::OffsetCommitRequest {
            group_id: g.clone(),
            member_id: known.member.clone(),
            generation_id_or_member_epoch: known.generation,
            topics: [topic]
        });
        cluster.call(coordinator, &commit, 8);
        assert_eq!(check(cluster, no_lag.clone()), expected);
    }
}

#[test]
fn a_leader_has_changed_once_another_broker_leads() {
    let cluster = &mut Cluster::new(&[]);
    let changed = json!({ "for": "leader-changed", "topic": "t", "from": 1 });
    assert!(check(cluster, changed.clone()).is_err());
    cluster.gateway.act("crash:b1").unwrap();
    assert!(check(cluster, changed.clone()).is_err());
    cluster.wait_ms(12_000);
    assert_eq!(check(cluster, changed), Ok(()));
}

#[test]
fn a_reset_returns_the_old_verdict_and_leaves_an_empty_cluster() {
    let mut cluster = Cluster::new(&[]);
    cluster.write(1, -1, &[record(b"k", "v", 0)]);
    let socket = cluster.connect(2);
    cluster.gateway.act("crash:b1").unwrap();
    cluster
        .gateway
        .inject_error(ErrorInjection::new("Fetch", "CORRUPT_MESSAGE"))
        .unwrap();
    assert_eq!(cluster.gateway.reset(START_MS).unwrap().report.metrics.acknowledged, 1);
    assert!(
        cluster
            .gateway
            .take_outgoing()
            .contains(&(socket, Outgoing::Close(None)))
    );
    assert_eq!(cluster.read(1), []);
    assert_eq!(cluster.finish().report.metrics.acknowledged, 0);
}
