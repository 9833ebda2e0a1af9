//! Clients get other settings in the middle of a run.

use crate::played::Played;
use partitura_engine::base::NodeId;
use partitura_engine::setup::{check_command, parse_action};
use proptest::prelude::*;
use proptest::sample::select;
use proptest::test_runner::RngSeed;

const RETRY_TOPICS: &str = "redeploy-consumers:failure.policy=retry-topics,retry.delays.ms=500%2C1000";

fn play(actions: &[(u64, &str)], seconds: u64) -> Played {
    Played::new("empty-cluster", &[("rate", "30"), ("processing.ms", "8")], actions).until(seconds)
}

fn read<const N: usize>(played: &Played, metrics: [&str; N]) -> [u64; N] {
    metrics.map(|metric| played.read("app", metric))
}

#[test]
fn acks_apply_from_the_redeployment_on() {
    let lost_with = |redeployed_ms| {
        let actions = [
            (redeployed_ms, "redeploy-producers:acks=1"),
            (6_000, "leader:isolate"),
            (7_000, "leader:crash"),
            (7_000, "heal"),
        ];
        play(&actions, 30).read("app", "lost")
    };
    assert!(lost_with(5_000) > 0);
    assert_eq!(lost_with(8_000), 0);
}

#[test]
fn a_closing_producer_does_not_linger() {
    let actions = [
        (5_000, "redeploy-producers:linger.ms=60000"),
        (7_000, "rate:0"),
        (8_500, "redeploy-producers:linger.ms=5"),
    ];
    let played = play(&actions, 8);
    assert!(played.read("app", "waiting") > 30);
    let [sent, processed] = read(&played.until(9), ["sent", "processed"]);
    assert_eq!(processed, sent);
}

#[test]
fn a_new_failure_policy_unblocks_a_partition_while_a_broker_is_down() {
    let actions = [
        (5_000, "crash:b2"),
        (20_000, "poison:key:x"),
        (20_000, "send:x:bad"),
        (25_000, RETRY_TOPICS),
    ];
    let played = play(&actions, 24);
    assert!(played.read("app", "lag") > 20);

    let played = played.until(35);
    assert_eq!(
        read(&played, ["dead_letters", "group_members", "lost_in_retry"]),
        [1, 3, 0]
    );
    assert!(played.read("app", "lag") < 5);
    assert!((1..=3).all(|number| played.0.is_alive(NodeId::Consumer(number))));
}

#[test]
fn a_dlq_is_dropped_only_when_it_is_empty() {
    let skip = "redeploy-consumers:failure.policy=skip";
    let actions = [
        (5_000, RETRY_TOPICS),
        (6_000, "poison:key:x"),
        (6_000, "send:x:bad"),
        (12_000, skip),
        (13_000, "poison:none"),
        (13_000, "redrive:all"),
        (16_000, skip),
    ];
    let played = play(&actions, 20);
    let refused: Vec<u64> = played.0.not_done().iter().map(|failed| failed.at_us).collect();
    assert_eq!(refused, [12_000_000]);
    assert_eq!(read(&played, ["redriven", "lost_in_retry"]), [1, 0]);
    assert!(played.0.first().redrive_client().is_none());
}

#[test]
fn redeployed_clients_resume_after_retention_has_deleted_old_records() {
    let settings = [
        ("rate", "10"),
        ("retention.ms", "10000"),
        ("segment.ms", "5000"),
        ("log.retention.check.interval.ms", "5000"),
    ];
    let actions = [
        (400_000, RETRY_TOPICS),
        (410_000, "redeploy-producers:linger.ms=50"),
        (420_000, "rate:0"),
    ];
    let played = Played::new("empty-cluster", &settings, &actions).until(425);
    assert_eq!(read(&played, ["lost_by_group", "redelivered", "failed", "lag"]), [0; 4]);
    assert_eq!(played.read("app", "effects"), played.read("app", "sent"));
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
        let mut at_ms = 2_000;
        for (gap_ms, action) in steps {
            at_ms += gap_ms;
            actions.push((at_ms, action));
        }
        // A member with another assignor is refused until the sessions of the old ones have expired.
        // Those that wait for a crashed group leader expire one session later than it does.
        actions.extend([(30_000, "recover"), (40_000, "rate:0"), (180_000, "redeploy-consumers:processing.ms=1")]);
        // A static leader assigns new partitions only in a rebalance (findings/static-leader-misses-new-partitions.sh).
        actions.push((190_000, "consumers:5"));

        let played = play(&actions, 300);
        prop_assert_eq!(read(&played, ["lost", "duplicated", "failed", "backlog", "lag", "lost_by_group"]), [0; 6]);
        prop_assert_eq!(played.read("app", "effects"), played.read("app", "sent"));
    }
}
