//! Versions and feature levels. The recordings of real upgrades are in `conformance`.

use crate::fixtures::one_partition;
use partitura_engine::base::{ErrorCode, NodeId, SECOND};
use partitura_engine::sim::World;
use partitura_engine::trace::FatalError;
use partitura_engine::wire::{Feature, KafkaVersion};
use partitura_harness::metric;

const OLD: (&str, &str) = ("kafka.version", "3.9");
const QUICK: (&str, &str) = ("restart.down.ms", "500");

fn errors(world: &World) -> Vec<(NodeId, FatalError)> {
    Vec::from_iter(world.fatal_errors().iter().map(|errors| (errors.node, errors.error)))
}

#[test]
fn an_upgrade_restarts_brokers_and_controllers_and_finalizing_closes_the_way_back() {
    let settings = [OLD, QUICK, ("controllers", "3")];
    let actions = [
        (3 * SECOND, "upgrade"),
        (40 * SECOND, "finalize:4.4"),
        (42 * SECOND, "restart:b1:3.9"),
        (42 * SECOND, "restart:ctrl2:4.0"),
    ];
    let before = one_partition(1).settings(&settings).actions(&actions).play(39 * SECOND);
    assert!(before.rolling().unwrap().is_done);
    assert!(before.controllers().all(|one| one.version() == KafkaVersion::V4_4));
    assert_eq!((before.features().release(), metric(&before, "failed")), ("3.9", 0));
    let after = one_partition(1).settings(&settings).actions(&actions).play(50 * SECOND);
    assert_eq!(after.features().release(), "4.4");
    let ended = errors(&after);
    for node in [NodeId::Broker(1), NodeId::Controller(2)] {
        assert!(ended.contains(&(node, FatalError::VersionTooOld)) && !after.is_running(node));
    }
}

#[test]
fn a_broker_that_missed_the_finalizing_ends_before_it_is_registered() {
    let actions = [
        (3 * SECOND, "stop:b3"),
        (8 * SECOND, "finalize:4.4"),
        (9 * SECOND, "restart:b3:4.0"),
    ];
    let world = one_partition(1)
        .set("release.version=4.0")
        .actions(&actions)
        .play(15 * SECOND);
    assert_eq!(errors(&world), [(NodeId::Broker(3), FatalError::VersionTooOld)]);
    let mut registered = world.metadata().brokers.values();
    assert!(registered.all(|state| state.version == KafkaVersion::V4_4));
}

#[test]
fn an_old_standby_controller_stops_the_finalizing() {
    let settings = [("release.version", "3.9"), ("controllers", "3")];
    let world = one_partition(1)
        .settings(&settings)
        .actions(&[(3 * SECOND, "restart:ctrl3:4.0"), (12 * SECOND, "finalize:4.4")])
        .play(13 * SECOND);
    assert_eq!(world.not_done()[0].error, Some(ErrorCode::InvalidUpdateVersion));
    assert!(!world.features().has(Feature::Group));
}

#[test]
fn finalizing_takes_the_minimum_of_the_controller_unless_the_cluster_has_one() {
    let minimum = |setting: (&str, &str), action: &str| {
        let settings = [("release.version", "4.0"), ("min.insync.replicas", "2"), setting];
        let world = one_partition(1)
            .settings(&settings)
            .actions(&[(3 * SECOND, action), (4 * SECOND, "finalize:4.4")])
            .play(5 * SECOND);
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
    let setup = |version| {
        one_partition(1)
            .set("consumers=1 group.protocol=consumer")
            .settings(&[("kafka.version", version)])
    };
    assert_eq!(errors(&setup("3.9").play(5 * SECOND)), refused);
    assert_eq!(errors(&setup("4.0").play(5 * SECOND)), []);
    let switched_off = [(5 * SECOND, "update-features:downgrade:group.version=0")];
    assert_eq!(errors(&setup("4.4").actions(&switched_off).play(12 * SECOND)), refused);
}

#[test]
fn only_3_9_follows_the_removed_limit_of_timestamps() {
    let settings = [OLD, QUICK, ("late.percent", "100"), ("late.ms", "20000")];
    let actions = [
        (
            2 * SECOND,
            "alter-configs:topics/orders:message.timestamp.difference.max.ms=1",
        ),
        (4 * SECOND, "upgrade"),
        (31 * SECOND, "alter-configs:topics/orders:retention.ms=900000"),
    ];
    let [before, after] =
        [30 * SECOND, 35 * SECOND].map(|until| one_partition(1).settings(&settings).actions(&actions).play(until));
    assert!(metric(&before, "failed") > 0);
    assert_eq!(
        (metric(&after, "failed"), after.refused_requests()),
        (metric(&before, "failed"), 0)
    );
}
