//! Share groups (KIP-932) in complete runs: several consumers per partition, acquisition locks,
//! and the outcome of each record.

use partitura_engine::base::{NodeId, Offset, SECOND};
use partitura_engine::sim::World;
use partitura_engine::trace::{Fact, ShareStep};
use partitura_harness::{TestSetup, act, drain, metric};
use std::collections::BTreeSet;

/// One partition that gets 50 records a second, and a share group with three members.
fn three_workers() -> TestSetup {
    TestSetup::new(7, "orders")
        .set("own.keys=anna,ben,cleo rate=50 processing.ms=10 partitions=1")
        .set("share.groups=workers:3 share.auto.offset.reset=earliest")
}

fn workers(world: &World) -> BTreeSet<NodeId> {
    let events = world.trace().since(0);
    events
        .filter(|event| matches!(event.fact, Fact::ShareProcessed { .. }))
        .map(|event| event.node)
        .collect()
}

#[test]
fn three_consumers_share_one_partition_and_each_record_is_processed_once() {
    let mut world = three_workers().play(10 * SECOND);
    assert_eq!(metric(&world, "share_members"), 3);
    drain(&mut world, 20 * SECOND);
    let sent = metric(&world, "sent");
    assert!(sent > 300, "{sent}");
    for name in ["share_acquired", "share_accepted", "share_processed", "processed"] {
        assert_eq!(metric(&world, name), sent, "{name}");
    }
    for name in [
        "share_acquired_again",
        "share_lag",
        "share_in_flight",
        "share_refused",
        "share_processed_again",
    ] {
        assert_eq!(metric(&world, name), 0, "{name}");
    }
    assert_eq!(workers(&world).len(), 3, "more consumers than partitions are of use");
    let group = &world.first().share_groups()[0];
    assert!(group.members.iter().all(|member| member.partitions == [0]), "{group:?}");
    assert_eq!(
        (group.partitions[0].start, group.partitions[0].end),
        (Offset(sent), Offset(sent))
    );
}

/// With Kafka's default, a share group does not receive records from before its start.
#[test]
fn a_share_group_starts_at_the_end_unless_configured_otherwise() {
    let processed = |reset: &str| {
        let mut setup = three_workers().settings(&[("share.auto.offset.reset", reset)]);
        setup.groups[0].consumers_start_us = 5 * SECOND;
        let mut world = setup.play(20 * SECOND); // The group starts with its second heartbeat, at 10 s.
        drain(&mut world, 20 * SECOND);
        (metric(&world, "share_processed"), metric(&world, "sent"))
    };
    let (earliest, sent) = processed("earliest");
    assert_eq!(earliest, sent);
    let (latest, sent) = processed("latest");
    assert!(latest > 0 && latest < sent * 3 / 4, "{latest} of {sent}");
    let (recent, _) = processed("by_duration:PT4S");
    assert!(latest < recent && recent < sent, "{recent} of {sent}");
}

#[test]
fn two_share_groups_each_receive_all_records() {
    let mut world = three_workers()
        .set("share.groups=workers:2,audit:1 partitions=3")
        .play(10 * SECOND);
    drain(&mut world, 20 * SECOND);
    let sent = metric(&world, "sent");
    assert_eq!(metric(&world, "share_accepted"), 2 * sent);
    assert_eq!(metric(&world, "share_processed_again"), 0);
    let names: Vec<String> = world.first().share_groups().into_iter().map(|group| group.id).collect();
    assert_eq!(names, ["workers", "audit"]);
}

/// The lock expires before the work is done. Other members then repeat the work, and the first
/// acknowledgement is rejected.
#[test]
fn an_acquisition_lock_that_is_too_short_causes_repeated_work() {
    let mut world = three_workers()
        .set("processing.ms=300 rate=2 group.share.record.lock.duration.ms=100")
        .play(20 * SECOND);
    drain(&mut world, 20 * SECOND);
    assert!(metric(&world, "share_lock_expired") > 0);
    assert!(metric(&world, "share_refused") > 0);
    assert!(metric(&world, "share_processed_again") > 0);
    assert!(
        metric(&world, "share_archived") > 0,
        "each delivery counts, so records are given up that were done"
    );
    assert_eq!(metric(&world, "share_lag"), 0);
}

/// A member behind a network cut keeps its records until the acquisition lock expires, but not longer.
#[test]
fn a_disconnected_member_loses_its_records_when_the_lock_expires() {
    let mut world = three_workers()
        .set("processing.ms=200 rate=6 partitions=1")
        .play(5 * SECOND);
    while !world.first().share_groups()[0].members[0].busy {
        assert!(world.step());
    }
    act(&mut world, "cut:s1:b");
    let cut = world.now();
    world.run_until(cut + 40 * SECOND);
    let expired = world.trace().since(0).find_map(|event| match event.fact {
        Fact::Share(share) if share.step == ShareStep::LockExpired => Some((event.at, share.member)),
        _ => None,
    });
    let (at, member) = expired.unwrap();
    assert_eq!(member, NodeId::ShareConsumer(1));
    assert!(at > cut + 25 * SECOND && at <= cut + 30 * SECOND, "{}", at - cut);
    world.run_until(cut + 60 * SECOND);
    assert_eq!(metric(&world, "share_members"), 2, "and its session has run out");
    act(&mut world, "heal");
    world.run_until(cut + 80 * SECOND);
    assert_eq!(metric(&world, "share_members"), 3, "it has joined again");
    drain(&mut world, 20 * SECOND);
    assert_eq!(metric(&world, "share_lag"), 0);
}

#[test]
fn reading_the_state_of_a_run_does_not_change_it() {
    let run = |looks: bool| {
        let mut world = three_workers().start();
        for second in 1..=10 {
            world.run_until(second * SECOND);
            if looks {
                let _ = world.first().share_groups();
            }
        }
        world.trace().digest()
    };
    assert_eq!(run(false), run(true));
}

/// A killed process closes its connections. Its records are released at once, before the locks expire.
#[test]
fn the_records_of_a_killed_member_are_released_at_once() {
    let mut world = three_workers().set("processing.ms=200 rate=20").play(5 * SECOND);
    while !world.first().share_groups()[0].members[0].busy {
        assert!(world.step());
    }
    act(&mut world, "crash:s1");
    let crashed = world.now();
    world.run_until(crashed + SECOND);
    assert!(metric(&world, "share_session_ended") > 0);
    act(&mut world, "start:s1");
    world.run_until(crashed + 5 * SECOND);
    let members = &world.first().share_groups()[0].members;
    assert!(members[0].is_member && members[0].busy, "{members:?}");
    drain(&mut world, 20 * SECOND);
    assert_eq!(metric(&world, "share_lag"), 0);
    assert_eq!(metric(&world, "share_accepted"), metric(&world, "sent"));
}

#[test]
fn in_explicit_mode_randomly_failed_records_are_released_and_delivered_again() {
    let mut world = three_workers()
        .set("failure.percent=20 share.acknowledgement.mode=explicit rate=200")
        .play(10 * SECOND);
    drain(&mut world, 20 * SECOND);
    let sent = metric(&world, "sent");
    let failed = metric(&world, "share_failed");
    let released = metric(&world, "share_released");
    assert!(failed > sent / 10 && failed == released, "{failed} {released} {sent}");
    assert_eq!(
        metric(&world, "share_accepted") + metric(&world, "share_archived"),
        sent
    );
    assert_eq!(metric(&world, "share_processed"), metric(&world, "share_accepted"));
    assert!(metric(&world, "share_out_of_order") > 0, "there is no order");
}

/// The next `poll()` accepts all records of the previous one, including the failed ones.
#[test]
fn in_implicit_mode_failed_records_are_accepted_and_lost() {
    let mut world = three_workers().set("failure.percent=20 rate=20").play(10 * SECOND);
    drain(&mut world, 20 * SECOND);
    let sent = metric(&world, "sent");
    let failed = metric(&world, "share_failed");
    assert!(failed > 0);
    assert_eq!(metric(&world, "share_accepted"), sent);
    assert_eq!(metric(&world, "share_processed"), sent - failed);
}

#[test]
fn a_record_that_cannot_be_processed_is_rejected_and_delays_no_other_record() {
    let mut world = three_workers()
        .set("poison=key:ben share.acknowledgement.mode=explicit rate=20")
        .play(10 * SECOND);
    drain(&mut world, 20 * SECOND);
    let rejected = metric(&world, "share_rejected");
    assert!(rejected > 0 && rejected == metric(&world, "share_failed"));
    assert_eq!(rejected + metric(&world, "share_accepted"), metric(&world, "sent"));
    assert_eq!(metric(&world, "share_lag"), 0);
}

/// Acquisition locks are not persisted, but finished records are. The next leader therefore delivers only
/// the acquired records again.
#[test]
fn a_new_leader_knows_which_records_are_finished() {
    let mut world = three_workers().set("processing.ms=20 rate=40 partitions=2").start();
    // The first polls return the records from before the start of the group. These are finished by now.
    world.run_until(24 * SECOND);
    let busiest = world.first().share_groups()[0]
        .partitions
        .iter()
        .max_by_key(|shared| shared.start)
        .cloned()
        .unwrap();
    assert!(busiest.start > 50, "{busiest:?}");
    let index = usize::from(busiest.partition);
    let leader = world.first().view().partitions[index].leader.unwrap();
    act(&mut world, &format!("crash:{leader}"));
    world.run_until(46 * SECOND);
    assert_ne!(world.first().view().partitions[index].leader, Some(leader));
    drain(&mut world, 20 * SECOND);
    let again = metric(&world, "share_processed_again");
    assert!(again < 20, "only what was out: {again}");
    let stored: u64 = world
        .first()
        .view()
        .replicas
        .iter()
        .filter(|replica| replica.is_leader)
        .map(|r| r.high_watermark.0)
        .sum();
    assert_eq!(metric(&world, "share_lag"), 0, "of {stored}");
    assert_eq!(metric(&world, "share_members"), 3);
}

#[test]
fn each_record_is_in_one_class_of_the_balance_at_any_moment() {
    let explicit = ("share.acknowledgement.mode", "explicit");
    let dlq = ("errors.deadletterqueue.topic.name", "dlq.orders");
    let cases: [(&[(&str, &str)], _); 4] = [
        (&[("failure.percent", "20")], [true, false, false]),
        (&[explicit, ("poison", "key:ben")], [true, false, false]),
        (&[explicit, ("poison", "key:ben"), dlq], [false, true, false]),
        (&[("share.auto.offset.reset", "latest")], [false, false, true]),
    ];
    for (settings, has_classes) in cases {
        let mut world = three_workers().settings(settings).start();
        for tenths in 1..150 {
            world.run_until(tenths * SECOND / 10);
            let balance = world.first().share_outcome(0).balance;
            let counted = balance.processed + balance.waiting + balance.skipped + balance.in_dlq + balance.never_read;
            let writes = world.first().writes();
            let is_balanced = (writes.acknowledged..=writes.sent).contains(&counted);
            assert!(
                is_balanced && balance.uncounted == 0,
                "{settings:?} at {tenths}: {balance:?}"
            );
        }
        drain(&mut world, 20 * SECOND);
        let balance = world.first().share_outcome(0).balance;
        let classes = [balance.skipped, balance.in_dlq, balance.never_read];
        assert_eq!(
            classes.map(|records| records > 0),
            has_classes,
            "{settings:?}: {balance:?}"
        );
        assert_eq!(balance.waiting, 0);
    }
}

#[test]
fn aborted_records_are_counted_in_the_balance_and_as_a_metric() {
    let mut world = three_workers()
        .set("transactional.id=writer transaction.abort.percent=50 share.isolation.level=read_committed")
        .play(10 * SECOND);
    drain(&mut world, 20 * SECOND);
    let balance = world.first().share_outcome(0).balance;
    assert!(balance.aborted > 0 && balance.processed > 0, "{balance:?}");
    assert_eq!(balance.processed + balance.aborted, metric(&world, "stored"));
    assert_eq!(metric(&world, "aborted_records"), balance.aborted);
}

#[test]
fn records_that_retention_removes_are_counted() {
    let mut world = three_workers()
        .set("retention.ms=2000 segment.ms=1000 log.retention.check.interval.ms=1000")
        .play(40 * SECOND);
    drain(&mut world, 20 * SECOND);
    let removed = metric(&world, "removed");
    assert!(removed > 0);
    assert_eq!(removed + metric(&world, "stored"), metric(&world, "acknowledged"));
    let balance = world.first().share_outcome(0).balance;
    assert!(balance.processed > 0, "{balance:?}");
    assert_eq!(balance.processed + balance.removed, metric(&world, "acknowledged"));
}

/// Retention overtakes the members, which are too slow and reject each record about ben.
const OVERTAKEN: [(&str, &str); 8] = [
    ("share.acknowledgement.mode", "explicit"),
    ("poison", "key:ben"),
    ("processing.ms", "400"),
    ("max.poll.records", "5"),
    ("retention.ms", "5000"),
    ("segment.ms", "2000"),
    ("log.retention.check.interval.ms", "1000"),
    ("log.initial.task.delay.ms", "1000"),
];

#[test]
fn a_rejected_record_that_has_left_the_log_is_still_accounted_for() {
    for (dlq, name) in [("dlq.orders", "share_dead_lettered"), ("", "share_skipped")] {
        let mut world = three_workers()
            .settings(&OVERTAKEN)
            .settings(&[("errors.deadletterqueue.topic.name", dlq)])
            .play(30 * SECOND);
        drain(&mut world, 20 * SECOND);
        assert!(metric(&world, "share_rejected") > 20);
        assert_eq!(metric(&world, name), metric(&world, "share_rejected"));
    }
}

#[test]
fn the_page_counts_the_same_unread_records_as_the_report() {
    let cases: [&[(&str, &str)]; 2] = [&OVERTAKEN, &[("share.auto.offset.reset", "latest")]];
    for settings in cases {
        let mut world = three_workers().settings(settings).start();
        for second in 1..=30 {
            world.run_until(second * SECOND);
            let by_partition = world.first().share_outcome(0).never_read;
            let in_report: u64 = by_partition.iter().map(|missed| missed.records).sum();
            assert_eq!(metric(&world, "share_never_read"), in_report, "at {second} s");
        }
        assert!(metric(&world, "share_never_read") > 100);
    }
}
