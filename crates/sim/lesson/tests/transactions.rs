//! Applications with transactions. The engine's conformance tests compare the protocol with recordings of real clusters.

use crate::fixtures::scenario;
use partitura_engine::base::{MS, Micros, SECOND};
use partitura_engine::setup::notes;
use partitura_engine::sim::World;
use partitura_engine::trace::Fact;
use partitura_harness::{TestSetup, group_metric, group_metrics};

/// Kills the application in its work on the second of three orders.
fn killed(guarantee: &str, call: &str) -> World {
    let kill = format!("crash-after:c1:{call}");
    let settings = [("billing/processing.guarantee", guarantee)];
    let world = scenario("topic-to-topic")
        .settings(&settings)
        .actions(&[(9 * SECOND, &kill), (13 * SECOND, "start:c1")])
        .play(40 * SECOND);
    let is_kill = |fact: Fact| matches!(fact, Fact::KilledAfter { .. });
    assert!(
        world.trace().since(0).any(|event| is_kill(event.fact)),
        "{guarantee} is not killed after {call}"
    );
    world
}

/// A producer with the id `bank-1` sends three records from 5 s on. The actions begin and end its transactions.
fn bank(settings: &[(&str, &str)], actions: &[(Micros, &str)]) -> TestSetup {
    let sends = [
        (5 * SECOND, "send-to:0:anna:-10"),
        (5_500 * MS, "send-to:0:ben:+5"),
        (6 * SECOND, "send-to:0:carla:+5"),
    ];
    let mut actions = [actions, &sends].concat();
    actions.sort_by_key(|(time, _)| *time);
    scenario("empty-cluster")
        .set("process.roles=controller partitions=1 producers=1 group.id=accounts")
        .set("isolation.level=read_committed transactional.id=bank transaction.interval.ms=0")
        .settings(settings)
        .actions(&actions)
}

#[test]
fn with_exactly_once_no_kill_loses_or_repeats_a_result() {
    for (call, aborted) in [
        ("poll", 0),
        ("begin", 0),
        ("send", 1),
        ("send-offsets", 1),
        ("commit", 0),
    ] {
        let world = killed("exactly_once_v2", call);
        let got = ["mail", "dashboard"].map(|group| group_metric(&world, group, "processed"));
        assert_eq!(
            (got, group_metric(&world, "mail", "effects")),
            ([3, 3 + aborted], 3),
            "killed after {call}"
        );
    }
}

#[test]
fn without_transactions_a_kill_after_the_write_repeats_the_result() {
    for guarantee in ["at_least_once", "outbox"] {
        for (call, repeated) in [("poll", 0), ("send", 1)] {
            let world = killed(guarantee, call);
            let effects = group_metrics(&world, "mail", ["effects", "effects_repeated"]);
            assert_eq!(effects, [3, repeated], "{guarantee}, killed after {call}");
        }
    }
}

#[test]
fn an_outbox_publishes_no_result_again_when_its_input_is_read_again() {
    let again = |guarantee| {
        let settings = [("billing/processing.guarantee", guarantee)];
        let world = scenario("topic-to-topic")
            .settings(&settings)
            .at(30 * SECOND, "seek:c1:earliest")
            .play(40 * SECOND);
        group_metric(&world, "mail", "effects_repeated")
    };
    assert_eq!(["at_least_once", "exactly_once_v2", "outbox"].map(again), [3, 3, 0]);
}

#[test]
fn a_call_of_a_producer_without_transactions_has_no_effect() {
    let world = scenario("retention")
        .actions(&[(2 * SECOND, "begin:p1"), (3 * SECOND, "commit:p9")])
        .play(5 * SECOND);
    assert_eq!(world.actions_without_effect(), 2);
}

/// The record first waits for `initTransactions()`, and then for a partition that does not exist.
#[test]
fn a_send_that_has_waited_for_a_call_still_times_out() {
    let settings = [("transaction.interval.ms", "100"), ("max.block.ms", "2000")];
    let world = bank(&settings, &[(MS, "send-to:4:anna:too early")]).play(20 * SECOND);
    assert_eq!(
        group_metrics(&world, "accounts", ["failed", "backlog", "processed"]),
        [1, 0, 3]
    );
}

#[test]
fn a_record_that_is_too_large_fails_no_later_transaction() {
    let settings = [("transaction.interval.ms", "100"), ("max.request.size", "120")];
    let send = format!("send-to:0:anna:{}", "x".repeat(60));
    let world = bank(&settings, &[(3 * SECOND, &send)]).play(20 * SECOND);
    assert_eq!(group_metrics(&world, "accounts", ["failed", "processed"]), [1, 3]);
}

#[test]
fn a_send_that_is_not_authorized_fails_no_later_transaction() {
    let settings = [("transaction.interval.ms", "100"), ("security.protocol", "SASL_SSL")];
    let actions = [
        (MS, "remove-acl:events-producer:operation=Write,topic=events"),
        (3 * SECOND, "send-to:0:anna:refused"),
        (4 * SECOND, "add-acl:events-producer:operation=Write,topic=events"),
    ];
    let world = bank(&settings, &actions).play(20 * SECOND);
    assert_eq!(group_metrics(&world, "accounts", ["failed", "processed"]), [1, 3]);
}

#[test]
fn a_commit_survives_the_crash_of_its_coordinator_at_any_moment() {
    let script = [(4_500 * MS, "begin:p1"), (8 * SECOND, "commit:p1")];
    let settings = [("network.latency.ms", "5")];
    let coordinator = bank(&settings, &script)
        .play(7 * SECOND)
        .transaction_coordinator("bank-1")
        .unwrap();
    for ms in (8_000..8_070).step_by(3) {
        let crash = format!("crash:b{}", coordinator.0);
        let world = bank(&settings, &[script[0], script[1], (ms * MS, &crash)]).play(45 * SECOND);
        assert_eq!(
            group_metrics(&world, "accounts", ["effects", "unstable"]),
            [3, 0],
            "at {ms} ms"
        );
    }
}

#[test]
fn a_result_that_its_topic_refuses_ends_the_application() {
    for guarantee in ["at_least_once", "exactly_once_v2", "outbox"] {
        let settings = [
            ("billing/processing.guarantee", guarantee),
            ("invoices/cleanup.policy", "compact"),
            ("key", "none"),
        ];
        let world = scenario("topic-to-topic").settings(&settings).play(40 * SECOND);
        let metrics = group_metrics(&world, "billing", ["processed", "consumers", "lag"]);
        assert_eq!(metrics, [1, 0, 3], "{guarantee}");
        assert!(group_metric(&world, "billing", "calls_threw") > 0, "{guarantee}");
    }
}

#[test]
fn a_kill_after_a_call_that_is_never_made_has_no_effect() {
    let settings = [("billing/processing.guarantee", "outbox")];
    let actions = [
        (4 * SECOND, "crash-after:c1:commit"),
        (4 * SECOND, "crash-after:c2:send"),
    ];
    let world = scenario("topic-to-topic")
        .settings(&settings)
        .actions(&actions)
        .play(6 * SECOND);
    assert_eq!(world.actions_without_effect(), 2);
}

#[test]
fn results_name_their_source_if_their_topic_has_several() {
    let source = |settings: &[(&str, &str)], actions: &[(Micros, &str)]| {
        let setup = scenario("topic-to-topic").settings(settings).actions(actions);
        assert_eq!(setup.problem(), None);
        let [orders, invoices] = ["orders", "invoices"].map(|name| setup.find_topic(name).unwrap());
        setup.source_name(setup.find_group("billing").unwrap(), orders, invoices)
    };
    let named = Some("billing".to_owned());
    assert_eq!(source(&[], &[]), None);
    assert_eq!(source(&[("invoices/rate", "5")], &[]), named);
    assert_eq!(source(&[], &[(SECOND, "invoices/rate:5")]), named);
    let second = [("mail/group.topics", "orders"), ("mail/output.topic", "invoices")];
    assert_eq!(source(&second, &[]), named);
}

#[test]
fn a_note_says_why_no_transaction_begins() {
    for (setting, expected) in [
        (
            ("transaction.state.log.replication.factor", "4"),
            "__transaction_state needs 4 brokers",
        ),
        (
            ("transaction.max.timeout.ms", "1000"),
            "is above transaction.max.timeout.ms",
        ),
    ] {
        for (lesson, group) in [("transfer", "accounts"), ("topic-to-topic", "billing")] {
            let world = scenario(lesson).settings(&[setting]).play(65 * SECOND);
            assert!(notes(world.setup()).concat().contains(expected), "{lesson}: {expected}");
            assert_eq!(
                (
                    group_metric(&world, group, "processed"),
                    group_metric(&world, group, "calls_threw") > 0
                ),
                (0, true)
            );
        }
    }
}

#[test]
fn time_passes_for_an_application_whose_calls_may_not_block() {
    let mut world = scenario("fan-out").set("transactional.id=shop max.block.ms=0").start();
    (0..200_000).for_each(|_| _ = world.step());
    assert!(world.now() > 3 * SECOND);
}
