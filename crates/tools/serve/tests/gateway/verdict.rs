//! What the server says about records under faults.

use crate::client::{Cluster, batch, frame, produce, record};
use crate::samples::with;
use kafka_protocol::messages as m;
use kafka_protocol::protocol::StrBytes;
use kafka_protocol::records::Record;
use partitura_engine::base::Offset;
use partitura_serve::ActionError;

/// The records that are stored twice, and the equal ones with the same timestamp and with a new one.
fn repeats(cluster: Cluster) -> [u64; 3] {
    let metrics = cluster.finish().report.metrics;
    [
        metrics.outcomes.stored_twice,
        metrics.equal_same_timestamp,
        metrics.equal_new_timestamp,
    ]
}

#[test]
fn what_an_isolated_leader_acknowledges_alone_is_lost() {
    let mut cluster = Cluster::new(&[]);
    cluster.write(1, -1, &[record(b"kept", "v", 0)]);
    cluster.gateway.act("leader:isolate").unwrap();
    assert_eq!(cluster.write(1, 1, &[record(b"gone", "v", 0)]).unwrap().error_code, 0);
    assert!(cluster.write(1, -1, &[record(b"never acknowledged", "v", 0)]).is_none());
    assert!(cluster.write(1, 0, &[record(b"without acks", "v", 0)]).is_none());
    assert_eq!(
        cluster.gateway.verdict().report.metrics.outcomes.lost,
        0,
        "there is no other leader yet"
    );
    let report = cluster.finish().report;
    assert_eq!(
        (
            report.metrics.acknowledged,
            report.metrics.outcomes.lost,
            report.metrics.missing_without_acks
        ),
        (2, 1, 1)
    );
    assert_eq!(
        (report.lost_records[0].offset, report.lost_records[0].key.as_deref()),
        (Offset(1), Some("gone"))
    );
}

#[test]
fn a_retry_after_a_lost_answer_is_stored_again_unless_it_is_idempotent() {
    let idempotent = |record| Record {
        producer_id: 7,
        producer_epoch: 0,
        sequence: 0,
        ..record
    };
    // kafkajs gives a retry a new timestamp.
    for (is_idempotent, retry_ms, again) in [(false, 0, 1), (false, 300, 1), (true, 0, 0), (true, 300, 0)] {
        let attempt = |ms| {
            [if is_idempotent {
                idempotent(record(b"k", "v", ms))
            } else {
                record(b"k", "v", ms)
            }]
        };
        let mut cluster = Cluster::new(&[]);
        cluster.gateway.act("lose-answer").unwrap();
        assert!(cluster.write(1, -1, &attempt(0)).is_none());
        assert_eq!(cluster.write(1, -1, &attempt(retry_ms)).unwrap().error_code, 0);
        let metrics = cluster.finish().report.metrics;
        assert_eq!(
            (
                metrics.acknowledged,
                metrics.outcomes.stored_twice,
                metrics.outcomes.lost
            ),
            (1, again, 0)
        );
    }
}

#[test]
fn without_a_retry_an_equal_record_of_another_batch_is_only_suspected() {
    let mut cluster = Cluster::new(&[]);
    cluster.write(1, -1, &[record(b"k", "v", 0), record(b"k", "v", 0)]);
    for after_ms in [0, 1, 1, 0] {
        cluster.write(1, -1, &[record(b"k", "v", after_ms)]);
    }
    assert_eq!(cluster.read(1).len(), 6);
    assert_eq!(cluster.gateway.verdict().report.metrics.never_fetched, 0);
    assert_eq!(repeats(cluster), [0, 3, 1]);
}

#[test]
fn the_events_that_connect_sends_again_after_a_restart_have_new_timestamps() {
    // Only a header tells these events apart.
    let event = |id: i64, run: i64| Record {
        headers: [("id", id), ("__debezium.context.runId", run)]
            .map(|(name, value)| (name.into(), Some(value.to_string().into())))
            .into(),
        ..record(b"order", "paid", run)
    };
    let mut cluster = Cluster::new(&[]);
    for (ids, run) in [(0..100, 1), (100..159, 1), (0..250, 2)] {
        cluster.write(1, -1, &Vec::from_iter(ids.map(|id| event(id, run))));
    }
    assert_eq!(repeats(cluster), [0, 0, 159]);
}

#[test]
fn the_retry_of_a_refused_write_is_stored_once() {
    let mut cluster = Cluster::new(&[]);
    assert_ne!(cluster.write(2, -1, &[record(b"k", "v", 0)]).unwrap().error_code, 0);
    for _ in 0..2 {
        assert_eq!(cluster.write(1, -1, &[record(b"k", "v", 0)]).unwrap().error_code, 0);
    }
    assert_eq!(repeats(cluster), [0, 1, 0]);
}

#[test]
fn each_stored_retry_counts_once_and_a_later_equal_record_is_none() {
    let mut cluster = Cluster::new(&[]);
    let equal = [record(b"k", "v", 0), record(b"k", "v", 0)];
    for _ in 0..2 {
        cluster.gateway.act("lose-answer").unwrap();
        assert!(cluster.write(1, -1, &equal).is_none());
    }
    assert_ne!(cluster.write(2, -1, &equal).unwrap().error_code, 0);
    cluster.write(1, -1, &equal);
    cluster.write(1, -1, &[record(b"k", "v", 5)]);
    assert_eq!(repeats(cluster), [4, 0, 1]);
}

#[test]
fn a_retry_counts_also_if_it_comes_before_the_first_attempt_is_committed() {
    let mut cluster = Cluster::new(&[]);
    cluster.gateway.act("pause:b3").unwrap();
    for after_ms in [0, 1_000] {
        assert!(cluster.write(1, -1, &[record(b"k", "v", after_ms)]).is_none());
    }
    cluster.gateway.act("resume:b3").unwrap();
    assert_eq!(repeats(cluster), [1, 0, 0]);
}

#[test]
fn a_stall_lasts_from_the_unanswered_write_to_the_next_acknowledgement() {
    let mut cluster = Cluster::new(&[]);
    cluster.gateway.act("pause:b1").unwrap();
    assert!(cluster.write(1, -1, &[record(b"k", "v", 0)]).is_none());
    cluster.wait_ms(19_000);
    assert_eq!(cluster.write(2, -1, &[record(b"k", "v", 0)]).unwrap().error_code, 0);
    cluster.gateway.act("recover").unwrap();
    let report = cluster.finish().report;
    assert_eq!(
        (
            report.clients[0].longest_stall_ms / 1_000,
            report.metrics.outcomes.stored_twice
        ),
        (20, 0)
    );
}

#[test]
fn the_only_disk_takes_its_records_with_it() {
    let mut cluster = Cluster::new(&[
        ("replica.assignment", "1"),
        ("replication.factor", "1"),
        ("min.insync.replicas", "1"),
    ]);
    cluster.write(1, -1, &[record(b"k", "v", 0)]);
    cluster.gateway.act("leader:lose-disk").unwrap();
    assert_eq!(cluster.finish().report.metrics.outcomes.lost, 1);
}

#[test]
fn an_action_that_is_not_done_says_why() {
    let mut cluster = Cluster::new(&[]);
    assert!(matches!(cluster.gateway.act("crash:b7"), Err(ActionError::Invalid(_))));
    assert_eq!(
        cluster.gateway.act("start:b1"),
        Err(ActionError::NotNow("it runs already".to_owned()))
    );
}

#[test]
fn a_stored_config_is_done_and_the_verdict_names_it_if_it_is_not_followed() {
    let mut cluster = Cluster::new(&[]);
    let actions = ["clients/shop:producer_byte_rate=1500", "brokers/3:cordoned.log.dirs=*"];
    for action in actions {
        assert_eq!(cluster.gateway.act(&format!("alter-configs:{action}")), Ok(()));
    }
    assert_eq!(cluster.finish().configs_not_followed, ["brokers/3: cordoned.log.dirs"]);
}

#[test]
fn equal_records_are_a_repeat_only_in_two_transactions() {
    let mut cluster = Cluster::new(&[]);
    let id = m::TransactionalId(StrBytes::from("x"));
    let coordinator = cluster.coordinator(1, &id);
    let init = with!(m::InitProducerIdRequest {
        transactional_id: id.clone(),
        transaction_timeout_ms: 60_000
    });
    let again = [(); 2].map(|()| {
        // The coordinator may still wait for its producer ids.
        let mut tries = (0..10).map(|_| cluster.call(coordinator, &init, 5).unwrap());
        let own = tries.find(|own| own.error_code == 0).unwrap();
        for sequence in 0..2 {
            let record = Record {
                transactional: true,
                producer_id: own.producer_id.0,
                producer_epoch: own.producer_epoch,
                sequence,
                ..record(b"a", "1", 0)
            };
            cluster.call(
                1,
                &produce(-1, batch(&[record])).with_transactional_id(Some(id.clone())),
                12,
            );
        }
        let end = with!(m::EndTxnRequest {
            transactional_id: id.clone(),
            producer_id: own.producer_id,
            producer_epoch: own.producer_epoch,
            committed: true,
        });
        assert_eq!(cluster.call(coordinator, &end, 5).unwrap().error_code, 0);
        cluster.wait_ms(1_000);
        cluster.gateway.verdict().report.metrics.equal_same_timestamp
    });
    assert_eq!(again, [0, 2]);
}

#[test]
fn the_late_answer_of_a_former_leader_loses_only_what_was_not_sent_again() {
    let mut cluster = Cluster::new(&[]);
    cluster.gateway.act("pause:b1").unwrap();
    let socket = cluster.connect(1);
    for value in ["sent again", "waited for", "sent again later"] {
        let request = frame(&produce(1, batch(&[record(b"k", value, 0)])), 9).unwrap();
        cluster.gateway.receive(socket, request.into());
    }
    cluster.wait_ms(15_000);
    assert_eq!(
        cluster
            .write(2, -1, &[record(b"k", "sent again", 15_000)])
            .unwrap()
            .error_code,
        0
    );
    // Without the controller, the old leader does not learn of its successor.
    for action in ["cut:b1:ctrl1", "resume:b1"] {
        cluster.gateway.act(action).unwrap();
    }
    cluster.wait_ms(1_000);
    assert_eq!(cluster.gateway.verdict().report.metrics.outcomes.lost, 2);
    cluster.write(2, -1, &[record(b"k", "sent again later", 16_000)]);
    let metrics = cluster.finish().report.metrics;
    assert_eq!(
        (
            metrics.acknowledged,
            metrics.outcomes.lost,
            metrics.outcomes.stored_twice
        ),
        (3, 1, 0)
    );
}

#[test]
fn an_idempotent_producer_may_write_the_same_value_after_a_lost_answer() {
    let tick = |producer_epoch, sequence, after_ms| Record {
        producer_id: 7,
        producer_epoch,
        sequence,
        ..record(b"k", "tick", after_ms)
    };
    let mut cluster = Cluster::new(&[]);
    cluster.gateway.act("lose-answer").unwrap();
    assert!(cluster.write(1, -1, &[tick(0, 0, 0)]).is_none());
    for record in [tick(0, 1, 20), tick(0, 0, 0), tick(1, 0, 40)] {
        assert_eq!(cluster.write(1, -1, &[record]).unwrap().error_code, 0);
    }
    let metrics = cluster.finish().report.metrics;
    assert_eq!((metrics.acknowledged, metrics.outcomes.stored_twice), (3, 0));
}

#[test]
fn another_idempotent_producer_may_write_the_value_of_a_refused_write() {
    let of = |producer_id| Record {
        producer_id,
        producer_epoch: 0,
        sequence: 0,
        ..record(b"k", "v", producer_id)
    };
    let mut cluster = Cluster::new(&[]);
    for (broker, producer_id) in [(2, 7), (1, 8), (1, 7)] {
        cluster.write(broker, -1, &[of(producer_id)]);
    }
    assert_eq!(repeats(cluster), [0, 0, 1]);
}
