//! Versions and feature levels. The recordings of real upgrades are in `conformance`.

use crate::played::{metric, play};
use partitura_engine::base::{ErrorCode, NodeId};
use partitura_engine::sim::World;
use partitura_engine::trace::FatalError;
use partitura_engine::wire::{Feature, KafkaVersion};

const OLD: (&str, &str) = ("kafka.version", "3.9");
const QUICK: (&str, &str) = ("restart.down.ms", "500");

fn errors(world: &World) -> Vec<(NodeId, FatalError)> {
    Vec::from_iter(world.fatal_errors().iter().map(|errors| (errors.node, errors.error)))
}

#[test]
fn an_upgrade_restarts_brokers_and_controllers_and_finalizing_closes_the_way_back() {
    let settings = [OLD, QUICK, ("controllers", "3")];
    let actions = [
        (3_000, "upgrade"),
        (40_000, "finalize:4.4"),
        (42_000, "restart:b1:3.9"),
        (42_000, "restart:ctrl2:4.0"),
    ];
    let before = play(1, &settings, &actions, 39_000);
    assert!(before.rolling().unwrap().is_done);
    assert!(before.controllers().all(|one| one.version() == KafkaVersion::V4_4));
    assert_eq!((before.features().release(), metric(&before, "failed")), ("3.9", 0));
    let after = play(1, &settings, &actions, 50_000);
    assert_eq!(after.features().release(), "4.4");
    let ended = errors(&after);
    for node in [NodeId::Broker(1), NodeId::Controller(2)] {
        assert!(ended.contains(&(node, FatalError::VersionTooOld)) && !after.is_running(node));
    }
}

#[test]
fn a_broker_that_missed_the_finalizing_ends_before_it_is_registered() {
    let actions = [(3_000, "stop:b3"), (8_000, "finalize:4.4"), (9_000, "restart:b3:4.0")];
    let world = play(1, &[("release.version", "4.0")], &actions, 15_000);
    assert_eq!(errors(&world), [(NodeId::Broker(3), FatalError::VersionTooOld)]);
    let mut registered = world.metadata().brokers.values();
    assert!(registered.all(|state| state.version == KafkaVersion::V4_4));
}

#[test]
fn an_old_standby_controller_stops_the_finalizing() {
    let settings = [("release.version", "3.9"), ("controllers", "3")];
    let world = play(
        1,
        &settings,
        &[(3_000, "restart:ctrl3:4.0"), (12_000, "finalize:4.4")],
        13_000,
    );
    assert_eq!(world.not_done()[0].error, Some(ErrorCode::InvalidUpdateVersion));
    assert!(!world.features().has(Feature::Group));
}

#[test]
fn finalizing_takes_the_minimum_of_the_controller_unless_the_cluster_has_one() {
    let minimum = |setting: (&str, &str), action: &str| {
        let settings = [("release.version", "4.0"), ("min.insync.replicas", "2"), setting];
        let world = play(1, &settings, &[(3_000, action), (4_000, "finalize:4.4")], 5_000);
        world.metadata().configs.min_insync_replicas()
    };
    assert_eq!(minimum(QUICK, "rate:5"), Some(1));
    assert_eq!(minimum(("controller.min.insync.replicas", "2"), "rate:5"), Some(2));
    assert_eq!(minimum(("process.roles", "broker,controller"), "rate:5"), Some(2));
    assert_eq!(minimum(QUICK, "alter-configs:brokers/:min.insync.replicas=3"), Some(3));
}

#[test]
fn each_new_protocol_of_groups_needs_its_feature() {
    let refused = [(NodeId::Consumer(1), FatalError::Refused(ErrorCode::UnsupportedVersion))];
    let settings = |version| {
        [
            ("consumers", "1"),
            ("group.protocol", "consumer"),
            ("kafka.version", version),
        ]
    };
    assert_eq!(errors(&play(1, &settings("3.9"), &[], 5_000)), refused);
    assert_eq!(errors(&play(1, &settings("4.0"), &[], 5_000)), []);
    let switched_off = [(5_000, "update-features:downgrade:group.version=0")];
    assert_eq!(errors(&play(1, &settings("4.4"), &switched_off, 12_000)), refused);
}

#[test]
fn only_3_9_follows_the_removed_limit_of_timestamps() {
    let settings = [OLD, QUICK, ("late.percent", "100"), ("late.ms", "20000")];
    let actions = [
        (
            2_000,
            "alter-configs:topics/orders:message.timestamp.difference.max.ms=1",
        ),
        (4_000, "upgrade"),
        (31_000, "alter-configs:topics/orders:retention.ms=900000"),
    ];
    let [before, after] = [30_000, 35_000].map(|until_ms| play(1, &settings, &actions, until_ms));
    assert!(metric(&before, "failed") > 0);
    assert_eq!(
        (metric(&after, "failed"), after.refused_requests()),
        (metric(&before, "failed"), 0)
    );
}
