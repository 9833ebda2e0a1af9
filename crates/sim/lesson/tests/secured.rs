//! A run on a secured cluster has the permissions for all its clients, also for those that join it later.

use crate::fixtures::scenario;
use partitura_engine::base::{Micros, SECOND};
use partitura_engine::trace::{Fact, readable};
use partitura_harness::TestSetup;
use partitura_lesson::Scenario;

/// The first refusal up to that time.
fn first_refusal(mut setup: TestSetup, until: Micros) -> Option<String> {
    setup.broker.is_secured = true;
    let mut world = setup.start();
    loop {
        let seen = world.trace().count();
        let is_over = world.run_some(until, 100);
        let mut events = world.trace().since(seen);
        let refusal = events.find(|event| matches!(event.fact, Fact::Denied { .. } | Fact::ClientRefused { .. }));
        if is_over || refusal.is_some() {
            return refusal.map(|event| readable(event, &world.names()));
        }
    }
}

#[test]
fn no_client_of_a_lesson_is_refused() {
    // Each has a kind of client that the others lack.
    for id in [
        "retry-topics",
        "topic-to-topic",
        "one-id-twice",
        "dual-write",
        "clicks-per-minute",
        "table-join",
        "rebuild-state",
        "schema-registry",
        "kafka-or-rabbitmq",
        "region-fails",
    ] {
        let setup = TestSetup::from(Scenario::built_in(id).unwrap().setup);
        assert_eq!(first_refusal(setup, 15 * SECOND), None, "{id}");
    }
}

#[test]
fn a_client_that_joins_later_gets_its_permissions_first() {
    for (id, settings, actions) in [
        ("empty-cluster", &[][..], &["group:audit:2"][..]),
        (
            "empty-cluster",
            &[],
            &["create-topic:logs:partitions=1", "logs/rate:5", "group:logs-readers:1"],
        ),
        (
            "empty-cluster",
            &[("transactional.id", "pay")],
            &["transactional-id:p1:other"],
        ),
        ("dual-write", &[], &["service.writes:outbox"]),
    ] {
        let actions: Vec<_> = (2..)
            .map(|second| second * SECOND)
            .zip(actions.iter().copied())
            .collect();
        let setup = scenario(id).settings(settings).actions(&actions);
        assert_eq!(first_refusal(setup, 6 * SECOND), None, "{actions:?}");
    }
}

#[test]
fn a_right_that_was_taken_away_stays_away_when_a_consumer_joins() {
    let actions = [
        (2 * SECOND, "remove-acl:app:operation=Read,group=app"),
        (3 * SECOND, "consumers:5"),
    ];
    let setup = scenario("empty-cluster")
        .set("security.protocol=SASL_SSL")
        .actions(&actions);
    let world = setup.play(4 * SECOND);
    assert_eq!(world.authoritative_image().acls.len() + 1, setup.required_acls().len());
}
