//! Fetch sessions. Without them, kafka-python 3.0.13 forgets its leader epoch at an empty answer, and misses a truncation.

use crate::client::{Cluster, fetch, record, topic};
use kafka_protocol::messages::fetch_request::ForgottenTopic;
use kafka_protocol::messages::{FetchRequest, FetchResponse};

fn high_watermarks(response: &FetchResponse) -> Vec<i64> {
    let all = response.responses.iter().flat_map(|topic| &topic.partitions);
    all.map(|data| data.high_watermark).collect()
}

#[test]
fn a_session_remembers_its_partitions_and_tells_only_news() {
    let mut cluster = Cluster::new(&[]);
    let socket = cluster.connect(1);
    let first = cluster.call_on(socket, &fetch().with_session_epoch(0), 12).unwrap();
    assert_eq!(high_watermarks(&first), [0]);
    let next = |epoch| {
        FetchRequest::default()
            .with_session_id(first.session_id)
            .with_session_epoch(epoch)
    };
    let quiet = cluster.call_on(socket, &next(1), 12).unwrap();
    assert_eq!(
        (quiet.error_code, quiet.session_id, quiet.responses.len()),
        (0, first.session_id, 0)
    );

    cluster.write(1, -1, &[record(b"k", "v", 0)]);
    for epoch in [2, 3] {
        let news = cluster.call_on(socket, &next(epoch), 12).unwrap();
        assert_eq!(
            high_watermarks(&news),
            [1],
            "the record comes until the client moves on"
        );
    }
    let mut moved = next(4).with_topics(fetch().topics);
    moved.topics[0].partitions[0].fetch_offset = 1;
    assert_eq!(high_watermarks(&cluster.call_on(socket, &moved, 12).unwrap()), [0; 0]);

    cluster.write(1, -1, &[record(b"k", "v", 1)]);
    let forgotten = ForgottenTopic::default().with_topic(topic()).with_partitions(vec![0]);
    let without = cluster.call_on(socket, &next(5).with_forgotten_topics_data(vec![forgotten]), 12);
    assert_eq!(high_watermarks(&without.unwrap()), [0; 0]);

    assert_eq!(
        cluster.call(1, &next(6), 12).unwrap().error_code,
        70,
        "on another connection"
    );
    assert_eq!(cluster.call_on(socket, &next(9), 12).unwrap().error_code, 71);
}

#[test]
fn a_client_that_wants_no_session_or_too_many_gets_none() {
    let mut cluster = Cluster::new(&[]);
    let socket = cluster.connect(1);
    let mut gets_one = |epoch| {
        let response = cluster.call_on(socket, &fetch().with_session_epoch(epoch), 12).unwrap();
        assert_eq!(high_watermarks(&response), [0]);
        response.session_id != 0
    };
    assert!(!gets_one(-1));
    assert_eq!((0..20).filter(|_| gets_one(0)).count(), 16);
}
