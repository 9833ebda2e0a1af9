//! The metrics of a run count a record by its identity, in whichever topic, region or offset it is.

use crate::played::Played;

const NEVER_READ: &str = "lost_by_group";

/// One partition and one consumer, with 40 records a second from 2 s on. The second region plays no part.
fn orders(settings: &[(&str, &str)], actions: &[(u64, &str)], until_s: u64) -> Played {
    Played::mirrored(settings, actions).until(until_s)
}

#[test]
fn a_translated_offset_skips_no_record() {
    let actions = [
        (5_000, "region:east:down"),
        (6_000, "failover:west"),
        (7_000, "region:east:up"),
        (30_000, "failover:east"),
    ];
    let settings = [
        ("mirror.direction", "both-ways"),
        ("refresh.groups.interval.seconds", "5"),
    ];
    let run = Played::mirrored(&settings, &actions).until(35);
    let remote = run.0.remote_topic().unwrap();
    let in_all = remote.effects();
    let in_east = remote.sink();
    assert!(
        in_east.applied < in_all.applied,
        "east has passed what west has processed"
    );
    assert_eq!(
        (in_all.lost, in_all.applied),
        (0, run.read("billing", "written_in_west"))
    );
}

#[test]
fn records_that_a_reset_skips_in_west_are_never_read_unless_east_has_read_them() {
    let settings = [("sync.group.offsets.enabled", "false"), ("auto.offset.reset", "latest")];
    let actions = [(6_000, "consumers:0"), (8_000, "rate:0"), (9_000, "failover:west")];
    let run = orders(&settings, &actions, 12);
    let [sent, processed, never] = ["acknowledged", "effects", NEVER_READ].map(|name| run.read("billing", name));
    assert!(
        never > 50 && processed + never == sent,
        "{processed} + {never} of {sent}"
    );
}

#[test]
fn a_sink_that_knows_repeats_also_knows_those_of_a_failover() {
    let actions = [(5_000, "region:east:down"), (6_000, "failover:west")];
    let run = orders(&[("sink.dedup", "on")], &actions, 10);
    let [again, twice] = ["redelivered", "effects_repeated"].map(|name| run.read("billing", name));
    assert!(again > 50 && twice == 0, "{again}, {twice}");
}

#[test]
fn skipped_markers_and_aborted_records_are_no_missed_records() {
    let settings = [
        ("orders/transactional.id", "shop"),
        ("orders/transaction.abort.percent", "50"),
        ("isolation.level", "read_committed"),
        ("auto.offset.reset", "latest"),
        ("start.consumers.ms", "10000"),
    ];
    let run = orders(&settings, &[(8_000, "rate:0"), (12_500, "seek:c1:earliest")], 12);
    let never = run.read("billing", NEVER_READ);
    let run = run.until(15);
    assert!(never > 0);
    assert_eq!(
        ["effects", NEVER_READ].map(|name| run.read("billing", name)),
        [never, 0]
    );
}

#[test]
fn a_new_record_at_an_offset_that_the_group_has_finished_is_never_read() {
    let settings = [
        ("min.insync.replicas", "1"),
        ("unclean.leader.election.enable", "true"),
        ("replica.lag.time.max.ms", "1000"),
        ("truncation.detection", "while-running"),
    ];
    let actions = [
        (3_000, "fall-behind:0:b1"),
        (3_000, "fall-behind:0:b2"),
        (6_000, "consumers:0"),
        (6_500, "crash:b3"),
        (25_000, "consumers:1"),
        (27_000, "rate:0"),
    ];
    let run = orders(&settings, &actions, 32);
    let [sent, processed, never] = ["acknowledged", "effects", NEVER_READ].map(|name| run.read("billing", name));
    let unread_and_lost = sent - processed - never;
    assert!(never > 50 && unread_and_lost <= 25, "{processed} + {never} of {sent}");
}

#[test]
fn events_that_connect_sends_again_are_stored_twice_and_missed_once() {
    let actions = [
        (8_500, "crash:connect"),
        (9_000, "start:connect"),
        (12_500, "service.rate:0"),
    ];
    let late = [
        ("service.writes", "outbox"),
        ("auto.offset.reset", "latest"),
        ("start.consumers.ms", "14000"),
        ("offset.flush.interval.ms", "10000"),
    ];
    let run = Played::new("dual-write", &late, &actions).until(16);
    let [rows, repeated, twice, never] =
        ["rows", "events_repeated", "duplicated", NEVER_READ].map(|name| run.read("shipping", name));
    assert!(repeated > 0);
    assert_eq!((twice, never), (repeated, rows));
}

#[test]
fn a_result_is_stored_twice_only_without_a_transaction() {
    for (guarantee, twice) in [("at_least_once", 1), ("exactly_once_v2", 0)] {
        let actions = [(9_000, "crash-after:c1:send"), (13_000, "start:c1")];
        let run = Played::new(
            "topic-to-topic",
            &[("billing/processing.guarantee", guarantee)],
            &actions,
        )
        .until(30);
        assert_eq!(run.read("dashboard", "duplicated"), twice, "{guarantee}");
    }
}

#[test]
fn the_records_of_a_topic_that_is_made_again_are_new_ones() {
    let actions = [
        (5_000, "delete-topic:orders"),
        (6_000, "create-topic:orders:partitions=1,replication.factor=3"),
    ];
    let run = orders(&[("metadata.max.age.ms", "500")], &actions, 12);
    assert!(run.read("billing", "processed") > 100);
    assert_eq!(run.read("billing", "redelivered"), 0);
}

#[test]
fn the_records_of_a_deleted_topic_are_not_lost() {
    let run = orders(&[], &[(5_000, "delete-topic:orders")], 7);
    assert!(run.read("billing", "acknowledged") > 100);
    assert_eq!(run.read("billing", "lost"), 0);
}

#[test]
fn deleted_records_are_never_copied_only_if_mirrormaker_has_not_got_them() {
    for (stop_ms, is_missed) in [(1_000, true), (6_000, false)] {
        let actions = [
            (stop_ms, "stop:mirror"),
            (7_000, "delete-records:0:100"),
            (7_500, "rate:0"),
            (8_000, "start:mirror"),
        ];
        let run = orders(&[], &actions, 12);
        let metrics = ["never_mirrored", "not_mirrored"].map(|name| run.read("billing", name));
        assert_eq!(metrics, [if is_missed { 100 } else { 0 }, 0]);
    }
}
