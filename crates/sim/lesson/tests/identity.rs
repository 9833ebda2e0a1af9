//! The metrics of a run count a record by its identity, in whichever topic, region or offset it is.

use crate::fixtures::{mirrored, scenario};
use partitura_engine::base::{MS, SECOND};
use partitura_harness::{group_metric, group_metrics};

const NEVER_READ: &str = "lost_by_group";

#[test]
fn a_translated_offset_skips_no_record() {
    let actions = [
        (5 * SECOND, "region:east:down"),
        (6 * SECOND, "failover:west"),
        (7 * SECOND, "region:east:up"),
        (30 * SECOND, "failover:east"),
    ];
    let world = mirrored()
        .set("mirror.direction=both-ways refresh.groups.interval.seconds=5")
        .actions(&actions)
        .play(35 * SECOND);
    let remote = world.remote_topic().unwrap();
    let in_all = remote.effects();
    let in_east = remote.sink();
    assert!(
        in_east.applied < in_all.applied,
        "east has passed what west has processed"
    );
    assert_eq!(
        (in_all.lost, in_all.applied),
        (0, group_metric(&world, "billing", "written_in_west"))
    );
}

#[test]
fn records_that_a_reset_skips_in_west_are_never_read_unless_east_has_read_them() {
    let settings = [("sync.group.offsets.enabled", "false"), ("auto.offset.reset", "latest")];
    let actions = [
        (6 * SECOND, "consumers:0"),
        (8 * SECOND, "rate:0"),
        (9 * SECOND, "failover:west"),
    ];
    let world = mirrored().settings(&settings).actions(&actions).play(12 * SECOND);
    let [sent, processed, never] = group_metrics(&world, "billing", ["acknowledged", "effects", NEVER_READ]);
    assert!(
        never > 50 && processed + never == sent,
        "{processed} + {never} of {sent}"
    );
}

#[test]
fn a_sink_that_knows_repeats_also_knows_those_of_a_failover() {
    let actions = [(5 * SECOND, "region:east:down"), (6 * SECOND, "failover:west")];
    let world = mirrored().set("sink.dedup=on").actions(&actions).play(10 * SECOND);
    let [again, twice] = group_metrics(&world, "billing", ["redelivered", "effects_repeated"]);
    assert!(again > 50 && twice == 0, "{again}, {twice}");
}

#[test]
fn skipped_markers_and_aborted_records_are_no_missed_records() {
    let mut world = mirrored()
        .set("orders/transactional.id=shop orders/transaction.abort.percent=50 isolation.level=read_committed")
        .set("auto.offset.reset=latest start.consumers.ms=10000")
        .actions(&[(8 * SECOND, "rate:0"), (12_500 * MS, "seek:c1:earliest")])
        .play(12 * SECOND);
    let never = group_metric(&world, "billing", NEVER_READ);
    world.run_until(15 * SECOND);
    assert!(never > 0);
    assert_eq!(group_metrics(&world, "billing", ["effects", NEVER_READ]), [never, 0]);
}

#[test]
fn a_new_record_at_an_offset_that_the_group_has_finished_is_never_read() {
    let actions = [
        (3 * SECOND, "fall-behind:0:b1"),
        (3 * SECOND, "fall-behind:0:b2"),
        (6 * SECOND, "consumers:0"),
        (6_500 * MS, "crash:b3"),
        (25 * SECOND, "consumers:1"),
        (27 * SECOND, "rate:0"),
    ];
    let world = mirrored()
        .set("min.insync.replicas=1 unclean.leader.election.enable=true replica.lag.time.max.ms=1000")
        .set("truncation.detection=while-running")
        .actions(&actions)
        .play(32 * SECOND);
    let [sent, processed, never] = group_metrics(&world, "billing", ["acknowledged", "effects", NEVER_READ]);
    let unread_and_lost = sent - processed - never;
    assert!(never > 50 && unread_and_lost <= 25, "{processed} + {never} of {sent}");
}

#[test]
fn events_that_connect_sends_again_are_stored_twice_and_missed_once() {
    let actions = [
        (8_500 * MS, "crash:connect"),
        (9 * SECOND, "start:connect"),
        (12_500 * MS, "service.rate:0"),
    ];
    let world = scenario("dual-write")
        .set("service.writes=outbox auto.offset.reset=latest start.consumers.ms=14000")
        .set("offset.flush.interval.ms=10000")
        .actions(&actions)
        .play(16 * SECOND);
    let [rows, repeated, twice, never] = group_metrics(
        &world,
        "shipping",
        ["rows", "events_repeated", "duplicated", NEVER_READ],
    );
    assert!(repeated > 0);
    assert_eq!((twice, never), (repeated, rows));
}

#[test]
fn a_result_is_stored_twice_only_without_a_transaction() {
    for (guarantee, twice) in [("at_least_once", 1), ("exactly_once_v2", 0)] {
        let actions = [(9 * SECOND, "crash-after:c1:send"), (13 * SECOND, "start:c1")];
        let world = scenario("topic-to-topic")
            .settings(&[("billing/processing.guarantee", guarantee)])
            .actions(&actions)
            .play(30 * SECOND);
        assert_eq!(group_metric(&world, "dashboard", "duplicated"), twice, "{guarantee}");
    }
}

#[test]
fn the_records_of_a_topic_that_is_made_again_are_new_ones() {
    let actions = [
        (5 * SECOND, "delete-topic:orders"),
        (6 * SECOND, "create-topic:orders:partitions=1,replication.factor=3"),
    ];
    let world = mirrored()
        .set("metadata.max.age.ms=500")
        .actions(&actions)
        .play(12 * SECOND);
    assert!(group_metric(&world, "billing", "processed") > 100);
    assert_eq!(group_metric(&world, "billing", "redelivered"), 0);
}

#[test]
fn the_records_of_a_deleted_topic_are_not_lost() {
    let world = mirrored().at(5 * SECOND, "delete-topic:orders").play(7 * SECOND);
    assert!(group_metric(&world, "billing", "acknowledged") > 100);
    assert_eq!(group_metric(&world, "billing", "lost"), 0);
}

#[test]
fn deleted_records_are_never_copied_only_if_mirrormaker_has_not_got_them() {
    for (stop_at, is_missed) in [(SECOND, true), (6 * SECOND, false)] {
        let actions = [
            (stop_at, "stop:mirror"),
            (7 * SECOND, "delete-records:0:100"),
            (7_500 * MS, "rate:0"),
            (8 * SECOND, "start:mirror"),
        ];
        let world = mirrored().actions(&actions).play(12 * SECOND);
        let metrics = group_metrics(&world, "billing", ["never_mirrored", "not_mirrored"]);
        assert_eq!(metrics, [if is_missed { 100 } else { 0 }, 0]);
    }
}
