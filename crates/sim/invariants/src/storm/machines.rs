//! Power cuts, and brokers that are added and removed. Each is drawn from a random stream of its own, so that the rest
//! of the storm does not change.

use super::draw::StormRng;
use super::systems::set_for_run;
use super::target;
use super::topics::set;
use partitura_engine::base::{BrokerId, Micros};
use partitura_engine::setup::{Setup, parse_action};
use partitura_engine::sim::Command;

/// Percentage of storms with power cuts.
const POWER_PERCENT: u32 = 20;
/// Percentage of storms with a new broker.
const NEW_BROKER_PERCENT: u32 = 15;

/// Randomly adds power cuts and a new broker to the storm, with their actions before `calm_us`.
pub(super) fn add(setup: &mut Setup, calm_us: Micros, faults: &mut Vec<(Micros, Command)>) {
    let mut actions = Vec::new();
    let mut draw = StormRng::named(setup.seed, "storm power");
    if draw.percent(POWER_PERCENT) {
        flushes(setup, &mut draw);
        actions.extend(power_cuts(setup, calm_us, &mut draw));
    }
    let mut draw = StormRng::named(setup.seed, "storm new broker");
    if draw.percent(NEW_BROKER_PERCENT) {
        actions.extend(new_broker(setup, calm_us, &mut draw));
    }
    for (at, action) in actions.into_iter().filter(|(at, _)| *at < calm_us) {
        faults.push((at, parse_action(&action).expect("invariant storm-has-valid-actions")));
    }
    faults.sort_by_key(|(at, _)| *at);
}

/// The brokers of a storm, with those that its faults add.
pub(super) fn brokers(setup: &Setup, faults: &[(Micros, Command)]) -> impl Iterator<Item = BrokerId> + use<> {
    let added = faults
        .iter()
        .filter(|(_, fault)| matches!(fault, Command::AddBroker(_)));
    (1..=setup.brokers + added.count() as u8).map(BrokerId)
}

/// Picks random flush settings, so that records reach the disks within the duration of a storm.
fn flushes(setup: &mut Setup, draw: &mut StormRng) {
    set_for_run(setup, "vm.dirty_expire_centisecs", &draw.one_of(&[10, 100, 500, 3_000]));
    set_for_run(setup, "vm.dirty_writeback_centisecs", &draw.between(10, 200));
    set_for_run(setup, "disk.flush.ms", &draw.one_of(&["0", "0.2", "1"]));
    match draw.below(10) {
        0..4 => set_for_run(setup, "log.flush.interval.messages", &1),
        4 | 5 => set(setup, target::TOPIC, "flush.messages", &draw.one_of(&[1, 1, 20])),
        6 => {
            set_for_run(setup, "log.flush.scheduler.interval.ms", &draw.between(100, 2_000));
            set_for_run(setup, "log.initial.task.delay.ms", &draw.between(100, 2_000));
        }
        _ => {}
    }
}

/// Returns timed actions for random power cuts of a machine, a rack or all brokers, and for the restarts after them.
/// `calm_us` is the time at which the faults of the storm end.
fn power_cuts(setup: &Setup, calm_us: Micros, draw: &mut StormRng) -> Vec<(Micros, String)> {
    let mut actions = Vec::new();
    for _ in 0..draw.small(1, 3) {
        let at = draw.between(3_000_000, calm_us - 1_000_000);
        // With racks, six cuts in ten hit a rack. Without them, two hit all brokers and one hits a controller. The
        // others hit one broker.
        let machines = match draw.below(10) {
            0..6 if !setup.racks.is_empty() => {
                let rack = draw.one_of(&setup.racks);
                actions.push((at, format!("rack:{rack}:power-cut")));
                actions.push((at + draw.millis(20, 5_000), format!("rack:{rack}:start")));
                continue;
            }
            0 | 1 => (1..=setup.brokers).map(|broker| format!("b{broker}")).collect(),
            2 => vec![format!("ctrl{}", draw.small(1, setup.controllers))],
            _ => vec![format!("b{}", draw.small(1, setup.brokers))],
        };
        for machine in machines {
            actions.push((at, format!("power-cut:{machine}")));
            actions.push((at + draw.millis(20, 5_000), format!("start:{machine}")));
        }
    }
    actions
}

/// Returns timed actions that add a broker, which then gets its share of a topic or replaces another broker. The new
/// broker may crash meanwhile.
fn new_broker(setup: &Setup, calm_us: Micros, draw: &mut StormRng) -> Vec<(Micros, String)> {
    let new = setup.brokers + 1;
    let added_us = draw.between(2_000_000, calm_us / 2);
    let leaving = draw.percent(60).then(|| draw.small(1, setup.brokers));
    // The brokers that the partitions are reassigned to.
    let staying = (1..=new).filter(|broker| Some(*broker) != leaving);
    let staying = Vec::from_iter(staying.map(|broker| broker.to_string())).join(",");
    let mut actions = vec![(added_us, "add-broker".to_owned())];
    // Other faults make some of these requests fail, so each is made twice.
    let mut at = added_us;
    for _ in 0..2 {
        at += draw.millis(200, 2_500);
        // A broker that leaves must give up the replicas of all topics.
        let topics = if leaving.is_some() { "all" } else { "topic" };
        actions.push((at, format!("reassign-{topics}:{staying}")));
        at += draw.millis(200, 2_500);
        actions.extend(leaving.map(|broker| (at, format!("remove-broker:b{broker}"))));
    }
    if draw.percent(30) {
        let at = added_us + draw.millis(1, 3_000);
        actions.push((at, format!("crash:b{new}")));
        actions.push((at + draw.millis(20, 3_000), format!("start:b{new}")));
    }
    actions
}
