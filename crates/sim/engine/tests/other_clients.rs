//! Producers and consumers with the defaults of other libraries, beside what the libraries did on a real cluster
//! (`measured/client_faults.json`, and the table of consumers in `docs/handbook/clients.md`).

use crate::fixtures::one_partition;
use partitura_engine::base::{MS, Micros, SECOND};
use partitura_engine::client::defaults::ClientLibrary;
use partitura_harness::{TestSetup, metric};
use serde_json::Value;

fn libraries() -> impl Iterator<Item = &'static str> {
    ClientLibrary::ALL.into_iter().skip(1).map(ClientLibrary::name)
}

/// The least and the most of a result in the real runs.
fn seen(fault: &str, client: &str, result: &str) -> (f64, f64) {
    let recorded: Value = serde_json::from_str(include_str!("measured/client_faults.json")).unwrap();
    let runs = recorded["runs"][fault].as_array().unwrap().iter();
    let values = runs
        .filter(|run| run["client"] == client)
        .map(|run| run[result].as_f64().unwrap());
    values
        .map(|value| (value, value))
        .reduce(|a, b| (a.0.min(b.0), a.1.max(b.1)))
        .unwrap()
}

fn producing(client: &str) -> TestSetup {
    // The real programs sent their next record without waiting for an answer.
    let usual = [("producer.client", client), ("send.await", "off")];
    one_partition(1).settings(&usual)
}

#[test]
fn a_lost_answer_is_stored_twice_by_the_same_libraries() {
    let lost_answer = [(3 * SECOND, "cut-one-way:b1:p1"), (5_500 * MS, "heal")];
    for client in libraries() {
        let world = producing(client)
            .set("request.timeout.ms=1000")
            .actions(&lost_answer)
            .play(12 * SECOND);
        let real = seen("answer_lost", client, "duplicates").0 > 0.0;
        assert_eq!(metric(&world, "duplicated") > 0, real, "{client}");
        assert_eq!(metric(&world, "failed"), 0, "{client}");
    }
}

#[test]
fn a_killed_leader_makes_about_as_many_records_fail() {
    for client in libraries() {
        let world = producing(client).at(3 * SECOND, "crash:b1").play(30 * SECOND);
        let failed = metric(&world, "failed") as f64;
        let (least, most) = seen("leader_killed", client, "errors");
        assert!(
            (0.8 * least..=1.2 * most).contains(&failed),
            "{client}: {failed}, real {least} to {most}"
        );
    }
}

#[test]
fn a_clean_stop_on_a_busy_machine_loses_records_of_the_same_libraries() {
    for client in libraries() {
        let world = producing(client)
            .set("broker.resign.delay.ms=150")
            .at(3 * SECOND, "stop:b1")
            .play(12 * SECOND);
        let real = seen("leader_stopped_cleanly", client, "lost").0 > 0.0;
        assert_eq!(metric(&world, "lost") > 0, real, "{client}");
    }
}

#[test]
fn a_silent_leader_stops_the_writes_for_about_as_long() {
    // The real aiokafka tries the silent broker again, and kafka-go waits for no answer.
    for client in libraries().filter(|client| !["aiokafka", "kafka-go"].contains(client)) {
        // The real records were this small. Larger ones would fill a batch, which restarts the sleep of Java's sender.
        let world = producing(client)
            .set("value.bytes=9")
            .at(3 * SECOND, "pause:b1")
            .play(320 * SECOND);
        let waited = metric(&world, "longest_ack_ms") as f64 / 1e3;
        let (least, most) = seen("leader_silent", client, "longest_stall_s");
        assert!(
            (0.8 * least..=1.2 * most).contains(&waited),
            "{client}: {waited} s, real {least} to {most} s"
        );
    }
}

fn consuming(client: &str) -> TestSetup {
    let usual = [
        ("consumer.client", client),
        ("consumers", "1"),
        ("group.initial.rebalance.delay.ms", "0"),
    ];
    one_partition(1).settings(&usual)
}

/// The libraries that skip records. Broker 2 misses four seconds. While the consumer is away, that broker leads, and
/// gets more records than it had missed.
fn skipping_after_an_unclean_election(leave: (Micros, &str), come_back: &str) -> Vec<&'static str> {
    let actions = [
        (4 * SECOND, "fall-behind:0:b2"),
        (4_100 * MS, "fall-behind:0:b3"),
        leave,
        (8 * SECOND, "crash:b1"),
        (11 * SECOND, "elect:unclean"),
        (11 * SECOND, "rate:50"),
        (14 * SECOND, "rate:0"),
        (15 * SECOND, come_back),
    ];
    let processed = |client| {
        let world = consuming(client)
            .set("min.insync.replicas=1 broker.session.timeout.ms=2000 broker.heartbeat.interval.ms=500")
            .set("session.timeout.ms=60000 start.producers.ms=3000")
            .actions(&actions)
            .play(25 * SECOND);
        metric(&world, "processed")
    };
    let all = processed("java");
    libraries().filter(|client| processed(client) + 30 < all).collect()
}

#[test]
fn five_libraries_skip_new_records_after_an_unclean_election() {
    let skipping = skipping_after_an_unclean_election((8 * SECOND, "cut:c1:b"), "heal");
    assert_eq!(skipping, ["aiokafka", "kafkajs", "platformatic", "sarama", "kafka-go"]);
}

#[test]
fn seven_libraries_skip_new_records_if_they_are_stopped_during_the_election() {
    let skipping = skipping_after_an_unclean_election((7_500 * MS, "stop:c1"), "start:c1");
    let noticing: Vec<&str> = libraries().filter(|client| !skipping.contains(client)).collect();
    assert_eq!(noticing, ["java", "franz-go"]);
}

#[test]
fn two_libraries_read_what_was_there_before_them() {
    let old_records = |client: &&str| {
        let world = consuming(client)
            .set("start.consumers.ms=4000")
            .at(3 * SECOND, "rate:0")
            .play(9 * SECOND);
        metric(&world, "processed") > 0
    };
    assert_eq!(
        libraries().filter(old_records).collect::<Vec<_>>(),
        ["franz-go", "kafka-go"]
    );
}

#[test]
fn three_libraries_hide_aborted_records() {
    let aborting = [("transactional.id", "shop"), ("transaction.abort.percent", "100")];
    let hides = |client: &&str| metric(&consuming(client).settings(&aborting).play(9 * SECOND), "processed") == 0;
    assert_eq!(
        libraries().filter(hides).collect::<Vec<_>>(),
        ["confluent-kafka", "kafkajs", "platformatic"]
    );
}

#[test]
fn one_record_for_each_poll_does_not_slow_a_consumer_whose_work_takes_no_time() {
    let world = consuming("confluent-kafka")
        .set("auto.offset.reset=earliest start.consumers.ms=4000 rate=100")
        .at(3 * SECOND, "rate:0")
        .play(6 * SECOND);
    assert_eq!(metric(&world, "processed"), metric(&world, "sent"));
}
