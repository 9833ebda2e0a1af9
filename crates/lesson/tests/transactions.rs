//! Applications with transactions. The engine's conformance tests compare the protocol with recordings of real clusters.

use crate::played::Played;
use partitura_engine::setup::{notes, validate};
use partitura_engine::trace::Fact;

/// Kills the application in its work on the second of three orders.
fn killed(guarantee: &str, call: &str) -> Played {
    let kill = format!("crash-after:c1:{call}");
    let settings = [("billing/processing.guarantee", guarantee)];
    let run = Played::new("topic-to-topic", &settings, &[(9_000, &kill), (13_000, "start:c1")]).until(40);
    let is_kill = |fact: Fact| matches!(fact, Fact::KilledAfter { .. });
    assert!(
        run.0.trace().since(0).any(|event| is_kill(event.fact)),
        "{guarantee} is not killed after {call}"
    );
    run
}

/// A producer with the id `bank-1` sends three records from 5 s on. The actions begin and end its transactions.
fn bank(settings: &[(&str, &str)], actions: &[(u64, &str)]) -> Played {
    let own = [
        ("process.roles", "controller"),
        ("partitions", "1"),
        ("producers", "1"),
        ("group.id", "accounts"),
        ("isolation.level", "read_committed"),
        ("transactional.id", "bank"),
        ("transaction.interval.ms", "0"),
    ];
    let sends = [
        (5_000, "send-to:0:anna:-10"),
        (5_500, "send-to:0:ben:+5"),
        (6_000, "send-to:0:carla:+5"),
    ];
    let mut actions = [actions, &sends].concat();
    actions.sort_by_key(|(ms, _)| *ms);
    Played::new("empty-cluster", &[&own, settings].concat(), &actions)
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
        let run = killed("exactly_once_v2", call);
        let got = ["mail", "dashboard"].map(|group| run.read(group, "processed"));
        assert_eq!(
            (got, run.read("mail", "effects")),
            ([3, 3 + aborted], 3),
            "killed after {call}"
        );
    }
}

#[test]
fn without_transactions_a_kill_after_the_write_repeats_the_result() {
    for guarantee in ["at_least_once", "outbox"] {
        for (call, repeated) in [("poll", 0), ("send", 1)] {
            let run = killed(guarantee, call);
            let effects = ["effects", "effects_repeated"].map(|metric| run.read("mail", metric));
            assert_eq!(effects, [3, repeated], "{guarantee}, killed after {call}");
        }
    }
}

#[test]
fn an_outbox_publishes_no_result_again_when_its_input_is_read_again() {
    let again = |guarantee| {
        let settings = [("billing/processing.guarantee", guarantee)];
        let run = Played::new("topic-to-topic", &settings, &[(30_000, "seek:c1:earliest")]).until(40);
        run.read("mail", "effects_repeated")
    };
    assert_eq!(["at_least_once", "exactly_once_v2", "outbox"].map(again), [3, 3, 0]);
}

#[test]
fn a_call_of_a_producer_without_transactions_has_no_effect() {
    let run = Played::new("retention", &[], &[(2_000, "begin:p1"), (3_000, "commit:p9")]).until(5);
    assert_eq!(run.0.actions_without_effect(), 2);
}

/// The record first waits for `initTransactions()`, and then for a partition that does not exist.
#[test]
fn a_send_that_has_waited_for_a_call_still_times_out() {
    let settings = [("transaction.interval.ms", "100"), ("max.block.ms", "2000")];
    let run = bank(&settings, &[(1, "send-to:4:anna:too early")]).until(20);
    assert_eq!(
        ["failed", "backlog", "processed"].map(|metric| run.read("accounts", metric)),
        [1, 0, 3]
    );
}

#[test]
fn a_commit_survives_the_crash_of_its_coordinator_at_any_moment() {
    let script = [(4_500, "begin:p1"), (8_000, "commit:p1")];
    let settings = [("network.latency.ms", "5")];
    let coordinator = bank(&settings, &script)
        .until(7)
        .0
        .transaction_coordinator("bank-1")
        .unwrap();
    for ms in (8_000..8_070).step_by(3) {
        let crash = format!("crash:b{}", coordinator.0);
        let run = bank(&settings, &[script[0], script[1], (ms, &crash)]).until(45);
        assert_eq!(
            ["effects", "unstable"].map(|metric| run.read("accounts", metric)),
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
        let run = Played::new("topic-to-topic", &settings, &[]).until(40);
        let metrics = ["processed", "consumers", "lag"].map(|metric| run.read("billing", metric));
        assert_eq!(metrics, [1, 0, 3], "{guarantee}");
        assert!(run.read("billing", "calls_threw") > 0, "{guarantee}");
    }
}

#[test]
fn a_kill_after_a_call_that_is_never_made_has_no_effect() {
    let settings = [("billing/processing.guarantee", "outbox")];
    let actions = [(4_000, "crash-after:c1:commit"), (4_000, "crash-after:c2:send")];
    assert_eq!(
        Played::new("topic-to-topic", &settings, &actions)
            .until(6)
            .0
            .actions_without_effect(),
        2
    );
}

#[test]
fn results_name_their_source_if_their_topic_has_several() {
    let source = |settings: &[(&str, &str)], actions: &[(u64, &str)]| {
        let setup = Played::setup("topic-to-topic", settings, actions);
        assert_eq!(validate(&setup), Ok(()));
        let [orders, invoices] = ["orders", "invoices"].map(|name| setup.find_topic(name).unwrap());
        setup.source_name(setup.find_group("billing").unwrap(), orders, invoices)
    };
    let named = Some("billing".to_owned());
    assert_eq!(source(&[], &[]), None);
    assert_eq!(source(&[("invoices/rate", "5")], &[]), named);
    assert_eq!(source(&[], &[(1_000, "invoices/rate:5")]), named);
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
            let run = Played::new(lesson, &[setting], &[]).until(65);
            assert!(notes(run.0.setup()).concat().contains(expected), "{lesson}: {expected}");
            assert_eq!(
                (run.read(group, "processed"), run.read(group, "calls_threw") > 0),
                (0, true)
            );
        }
    }
}

#[test]
fn time_passes_for_an_application_whose_calls_may_not_block() {
    let mut run = Played::new("fan-out", &[("transactional.id", "shop"), ("max.block.ms", "0")], &[]);
    (0..200_000).for_each(|_| _ = run.0.step());
    assert!(run.0.now() > 3_000_000);
}
