//! Clients get other settings in the middle of a run.

use crate::fixtures::scenario;
use partitura_engine::base::{MS, NodeId, SECOND};
use partitura_engine::setup::{check_command, parse_action};
use partitura_harness::{TestSetup, metric, metrics};
use proptest::prelude::*;
use proptest::sample::select;
use proptest::test_runner::RngSeed;

const RETRY_TOPICS: &str = "redeploy-consumers:failure.policy=retry-topics,retry.delays.ms=500%2C1000";

fn steady_traffic() -> TestSetup {
    scenario("empty-cluster").set("rate=30 processing.ms=8")
}

#[test]
fn acks_apply_from_the_redeployment_on() {
    let lost_with = |redeployed_at| {
        let actions = [
            (redeployed_at, "redeploy-producers:acks=1"),
            (6 * SECOND, "leader:isolate"),
            (7 * SECOND, "leader:crash"),
            (7 * SECOND, "heal"),
        ];
        metric(&steady_traffic().actions(&actions).play(30 * SECOND), "lost")
    };
    assert!(lost_with(5 * SECOND) > 0);
    assert_eq!(lost_with(8 * SECOND), 0);
}

#[test]
fn a_closing_producer_does_not_linger() {
    let actions = [
        (5 * SECOND, "redeploy-producers:linger.ms=60000"),
        (7 * SECOND, "rate:0"),
        (8_500 * MS, "redeploy-producers:linger.ms=5"),
    ];
    let mut world = steady_traffic().actions(&actions).play(8 * SECOND);
    assert!(metric(&world, "waiting") > 30);
    world.run_until(9 * SECOND);
    let [sent, processed] = metrics(&world, ["sent", "processed"]);
    assert_eq!(processed, sent);
}

#[test]
fn a_new_failure_policy_unblocks_a_partition_while_a_broker_is_down() {
    let actions = [
        (5 * SECOND, "crash:b2"),
        (20 * SECOND, "poison:key:x"),
        (20 * SECOND, "send:x:bad"),
        (25 * SECOND, RETRY_TOPICS),
    ];
    let mut world = steady_traffic().actions(&actions).play(24 * SECOND);
    assert!(metric(&world, "lag") > 20);

    world.run_until(35 * SECOND);
    assert_eq!(
        metrics(&world, ["dead_letters", "group_members", "lost_in_retry"]),
        [1, 3, 0]
    );
    assert!(metric(&world, "lag") < 5);
    assert!((1..=3).all(|number| world.is_alive(NodeId::Consumer(number))));
}

#[test]
fn a_dlq_is_dropped_only_when_it_is_empty() {
    let skip = "redeploy-consumers:failure.policy=skip";
    let actions = [
        (5 * SECOND, RETRY_TOPICS),
        (6 * SECOND, "poison:key:x"),
        (6 * SECOND, "send:x:bad"),
        (12 * SECOND, skip),
        (13 * SECOND, "poison:none"),
        (13 * SECOND, "redrive:all"),
        (16 * SECOND, skip),
    ];
    let world = steady_traffic().actions(&actions).play(20 * SECOND);
    let refused: Vec<u64> = world.not_done().iter().map(|failed| failed.at_us).collect();
    assert_eq!(refused, [12 * SECOND]);
    assert_eq!(metrics(&world, ["redriven", "lost_in_retry"]), [1, 0]);
    assert!(world.first().redrive_client().is_none());
}

#[test]
fn redeployed_clients_resume_after_retention_has_deleted_old_records() {
    let actions = [
        (400 * SECOND, RETRY_TOPICS),
        (410 * SECOND, "redeploy-producers:linger.ms=50"),
        (420 * SECOND, "rate:0"),
    ];
    let world = scenario("empty-cluster")
        .set("rate=10 retention.ms=10000 segment.ms=5000 log.retention.check.interval.ms=5000")
        .actions(&actions)
        .play(425 * SECOND);
    assert_eq!(
        metrics(&world, ["lost_by_group", "redelivered", "failed", "lag"]),
        [0; 4]
    );
    assert_eq!(metric(&world, "effects"), metric(&world, "sent"));
}

#[test]
fn a_wrong_field_is_named() {
    for (action, message) in [
        (
            "redeploy-producers:partitions=6",
            "a redeployment of the producers cannot change partitions",
        ),
        (
            "redeploy-consumers:acks=1",
            "a redeployment of the consumers cannot change acks",
        ),
        ("redeploy-producers:acks", "acks needs a value"),
        (
            "redeploy-producers:lingr.ms=1",
            "lingr.ms: no such setting; did you mean linger.ms?",
        ),
    ] {
        assert_eq!(
            check_command(&parse_action(action).unwrap()).unwrap_err().message,
            message
        );
    }
}

/// Actions that lose no record, in any order.
const HARMLESS: &[&str] = &[
    "redeploy-producers:linger.ms=300",
    "redeploy-producers:compression.type=zstd,batch.size=500",
    "redeploy-producers:partitioner.class=round-robin",
    "redeploy-consumers:workers=4",
    "redeploy-consumers:partition.assignment.strategy=roundrobin",
    "redeploy-consumers:group.instance.id=app",
    "redeploy-consumers:failure.policy=skip",
    RETRY_TOPICS,
    "consumers:1",
    "consumers:4",
    "add-partitions:5",
    "crash:c1",
    "pause:c2",
    "stall:c3",
    "start:c1",
    "crash:b1",
    "recover",
];

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..ProptestConfig::with_cases(48) })]

    #[test]
    fn redeployments_between_faults_lose_nothing(
        steps in prop::collection::vec((select(&[0_u64, 1, 30, 700, 3_000][..]), select(HARMLESS)), 1..10)
    ) {
        let mut actions = Vec::new();
        let mut time = 2 * SECOND;
        for (gap_ms, action) in steps {
            time += gap_ms * MS;
            actions.push((time, action));
        }
        // A member with another assignor is refused until the sessions of the old ones have expired.
        // Those that wait for a crashed group leader expire one session later than it does.
        actions.extend([(30 * SECOND, "recover"), (40 * SECOND, "rate:0")]);
        actions.push((180 * SECOND, "redeploy-consumers:processing.ms=1"));
        // A static leader assigns new partitions only in a rebalance (docs/findings/static-leader-misses-new-partitions.sh).
        actions.push((190 * SECOND, "consumers:5"));

        let world = steady_traffic().actions(&actions).play(300 * SECOND);
        let names = ["lost", "duplicated", "failed", "backlog", "lag", "lost_by_group"];
        prop_assert_eq!(metrics(&world, names), [0; 6]);
        prop_assert_eq!(metric(&world, "effects"), metric(&world, "sent"));
    }
}
