//! Upgrades in a storm: old versions at the start, restarts with any version, finalizing at any time, and features that
//! are switched off. Drawn from a random stream of its own, so that the rest of the storm does not change.

use super::draw::StormRng;
use super::machines;
use super::systems::set_for_run;
use crate::script::levels_of;
use partitura_engine::base::{Micros, NodeId};
use partitura_engine::client::consumer::Protocol;
use partitura_engine::setup::{Setup, parse_action};
use partitura_engine::sim::Command;
use partitura_engine::wire::{Feature, KafkaVersion};

/// Percentage of storms with upgrades.
const PERCENT: u32 = 25;

/// Gives some storms an initial Kafka version, and adds restarts, finalizations and feature downgrades before
/// `calm_us`.
pub(super) fn add(setup: &mut Setup, calm_us: Micros, faults: &mut Vec<(Micros, Command)>) {
    let mut draw = StormRng::named(setup.seed, "storm upgrades");
    if !draw.percent(PERCENT) {
        return;
    }
    // A client would exit at once if the cluster lacked its protocol.
    let has = |protocol| setup.groups.iter().any(|group| group.consumer.protocol == protocol);
    let releases: &[&str] = if setup.share_consumer_count() > 0 || has(Protocol::Streams) {
        &["4.2", "4.4"]
    } else if has(Protocol::Consumer) {
        &["4.0"]
    } else {
        &["3.9", "3.9", "4.0"]
    };
    let release = draw.one_of(releases);
    set_for_run(setup, "release.version", &release);
    // `release.version` sets only the feature levels. The nodes can run the old version too, but of the releases above
    // only 3.9 and 4.0 are simulated as such.
    if release < "4.1" && draw.percent(50) {
        set_for_run(setup, "kafka.version", &release);
    }
    if draw.percent(50) {
        // Finalizing makes the controllers' own `min.insync.replicas` that of the cluster. Give them the brokers'
        // value, so that it stays the same.
        setup.controller.own_min_insync_replicas = setup.broker.min_insync_replicas;
    }

    // Most old clusters get a full upgrade, with each node at a random time.
    if setup.version < KafkaVersion::V4_4 && draw.percent(70) {
        for node in nodes(setup) {
            let version = KafkaVersion::V4_4;
            faults.push((draw.between(2_000_000, calm_us / 2), Command::Restart { node, version }));
        }
    }
    for _ in 0..draw.small(2, 8) {
        let at = draw.between(3_000_000, calm_us - 3_000_000);
        let command = match draw.below(10) {
            0..4 => Command::Restart {
                node: draw.one_of(&nodes(setup)),
                version: draw.one_of(&KafkaVersion::ALL),
            },
            4..8 => Command::Finalize(draw.one_of(&[KafkaVersion::V4_0, KafkaVersion::V4_4, KafkaVersion::V4_4])),
            _ => {
                let feature = draw.one_of(&["group", "transaction", "eligible.leader.replicas"]);
                let action = parse_action(&format!("update-features:downgrade:{feature}.version=0"));
                action.expect("invariant storm-has-valid-actions")
            }
        };
        faults.push((at, command));
    }
    faults.sort_by_key(|(at, _)| *at);
}

/// Returns one node per server process: each broker, and each controller that does not share a broker's process.
fn nodes(setup: &Setup) -> Vec<NodeId> {
    let separate_controllers = if setup.combined { 0 } else { setup.controllers };
    let controllers = (1..=separate_controllers).map(NodeId::Controller);
    (1..=setup.brokers).map(NodeId::Broker).chain(controllers).collect()
}

/// Returns the commands that restart each node with the newest version if it may have an older one, because an old
/// version may fail to start.
pub(super) fn relief(setup: &Setup, faults: &[(Micros, Command)]) -> impl Iterator<Item = Command> {
    let version = KafkaVersion::V4_4;
    let restarted = faults.iter().filter_map(|(_, fault)| match *fault {
        Command::Restart { node, version: own } if own < version => Some(node),
        // An unregistered broker does not hold back finalizing, and is then refused with UNSUPPORTED_VERSION.
        Command::RemoveBroker(broker) | Command::Unregister(broker) if setup.version < version => Some(broker.into()),
        _ => None,
    });
    let mut nodes: Vec<NodeId> = restarted.collect();
    // A broker that was added during the storm may have an old version too. Those are numbered after the initial ones.
    if setup.version < version || !nodes.is_empty() {
        let added = machines::brokers(setup, faults).skip(setup.brokers.into());
        nodes.extend(added.map(NodeId::from));
    }
    nodes.into_iter().map(move |node| Command::Restart { node, version })
}

/// Returns an unclean election if eligible leader replicas may be switched on or off in this storm. A partition with an
/// empty ISR gets its last known leader only if the feature was on when it lost that leader, and still is
/// (`PartitionChangeBuilder`, `docs/findings/finalizing-keeps-partition-offline.sh`). So after a switch, an administrator
/// has to force an election.
pub(super) fn election(setup: &Setup) -> Option<Command> {
    let levels = levels_of(Feature::EligibleLeaders, setup);
    let election = parse_action("elect-leaders:unclean").expect("invariant storm-has-valid-actions");
    (levels.start() < levels.end()).then_some(election)
}
