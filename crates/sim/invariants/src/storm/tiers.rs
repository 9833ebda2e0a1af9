//! Adds tiered storage to a storm, with a remote store that fails or is slow. Uses its own random stream, so that the
//! rest of the storm does not change.

use super::draw::StormRng;
use super::topics::set;
use partitura_engine::base::{Micros, TopicIndex};
use partitura_engine::log::{CleanupPolicy, StoreCall};
use partitura_engine::setup::Setup;
use partitura_engine::sim::Command;

/// Percentage of storms with a remote store.
const PERCENT: u32 = 30;

/// Enables tiered storage in some storms, for topics that are not compacted, and adds faults of the remote store before
/// `calm_us`.
pub(super) fn add(setup: &mut Setup, calm_us: Micros, faults: &mut Vec<(Micros, Command)>) {
    let mut draw = StormRng::named(setup.seed, "storm tiers");
    if !draw.percent(PERCENT) {
        return;
    }
    setup.controller.has_remote_store = true;
    let broker = &mut setup.broker;
    broker.has_remote_store = true;
    broker.remote_task_interval_us = draw.millis(200, 3_000);
    broker.remote_read_us = draw.millis(1, 50);
    broker.follows_from_last_tiered = draw.percent(30);
    // Retention must run early and often to delete local segments within a storm.
    broker.log_initial_task_delay_us = broker.log_initial_task_delay_us.min(3_000_000);
    broker.log_retention_check_interval_us = broker.log_retention_check_interval_us.min(draw.millis(500, 3_000));
    for topic in setup.topic_indexes() {
        if setup.topics[topic].log.cleanup == CleanupPolicy::DELETE && draw.percent(85) {
            tier(topic, setup, &mut draw);
        }
    }

    for _ in 0..draw.small(1, 4) {
        // A fault lasts less than 6 s, so it ends before `calm_us`.
        let at = draw.between(2_000_000, calm_us - 6_000_000);
        let (fault, end) = if draw.percent(25) {
            let slow = Command::SlowStore(draw.millis(100, 900));
            (slow, Command::SlowStore(setup.broker.remote_read_us))
        } else {
            // `None` makes all kinds of calls fail.
            let calls = [
                None,
                Some(StoreCall::Write),
                Some(StoreCall::Read),
                Some(StoreCall::Delete),
            ];
            (Command::StoreFails(draw.one_of(&calls)), Command::StoreWorks)
        };
        faults.extend([(at, fault), (at + draw.millis(100, 5_900), end)]);
    }
    faults.sort_by_key(|(at, _)| *at);
}

fn tier(topic: TopicIndex, setup: &mut Setup, draw: &mut StormRng) {
    let name = setup.topics[topic].name.clone();
    let log = &setup.topics[topic].log;
    let segment_ms = (log.segment_us / 1_000).min(draw.between(300, 4_000));
    let local_ms = draw
        .between(200, 5_000)
        .min(log.retention.0.map_or(u64::MAX, |us| us / 1_000));
    set(setup, &name, "remote.storage.enable", &true);
    set(setup, &name, "segment.ms", &segment_ms);
    set(setup, &name, "local.retention.ms", &local_ms);
    set(setup, &name, "local.retention.bytes", &draw.one_of(&[-2, -2, 1_000]));
    set(setup, &name, "remote.copy.lag.ms", &draw.one_of(&[0, 0, 0, -1]));
}

/// Returns the commands that end the faults of the remote store.
pub(super) fn relief(setup: &Setup) -> impl Iterator<Item = Command> {
    let ends = if setup.broker.has_remote_store {
        vec![Command::StoreWorks, Command::SlowStore(setup.broker.remote_read_us)]
    } else {
        Vec::new()
    };
    ends.into_iter()
}
