//! Tombstones, deleted records, deleted topics and full disks in a storm. Drawn from a random stream of its own, so
//! that the rest of the storm does not change.

use super::draw::StormRng;
use super::topics::set;
use super::{logs, target};
use partitura_engine::apps::workload::ListedEvent;
use partitura_engine::base::{Micros, TopicIndex};
use partitura_engine::setup::{Setup, parse_action};
use partitura_engine::sim::Command;

/// Percentage of storms with a topic whose keys and records are deleted.
const PERCENT: u32 = 35;
/// Percentage of storms in which disks fill up.
const FULL_DISK_PERCENT: u32 = 15;
/// The topic whose keys and records are deleted, and sometimes the topic itself.
pub const TOPIC: &str = "profiles";
const GROUP: &str = "directory";

/// Adds full disks, tombstones and deletions before `calm_us` to some storms, with a topic and a group for the
/// deletions.
pub(super) fn add(setup: &mut Setup, calm_us: Micros, faults: &mut Vec<(Micros, Command)>) {
    let mut draw = StormRng::named(setup.seed, "storm removals");
    let moment = |draw: &mut StormRng| draw.between(3_000_000, calm_us - 3_000_000);
    if draw.percent(FULL_DISK_PERCENT) {
        for _ in 0..draw.small(1, 3) {
            let at = moment(&mut draw);
            let broker = draw.small(1, setup.brokers);
            // The disk is freed before all faults end, by the action that also ends a slow disk. A full disk halts its
            // broker, which must then be started again.
            let freed_at = at + draw.millis(100, 2_900);
            faults.push((at, action(&format!("full-disk:b{broker}"))));
            faults.push((freed_at, action(&format!("slow-disk:b{broker}:off"))));
            faults.push((freed_at, action(&format!("start:b{broker}"))));
        }
    }
    if draw.percent(PERCENT) {
        add_topic_and_group(setup, &mut draw);
        for _ in 0..draw.small(3, 12) {
            let at = moment(&mut draw);
            if draw.percent(50) {
                add_tombstone(setup, at, &mut draw);
            } else {
                faults.push((at, removal(setup, &mut draw)));
            }
        }
        if draw.percent(25) {
            faults.push((moment(&mut draw), action(&format!("delete-topic:{TOPIC}"))));
        }
    }
    faults.sort_by_key(|(at, _)| *at);
}

pub(super) fn action(text: &str) -> Command {
    parse_action(text).expect("invariant storm-has-valid-actions")
}

/// Makes retention and compaction run often enough for a storm, unless they do already.
pub(super) fn speed_up_cleanup(setup: &mut Setup, draw: &mut StormRng) {
    if setup.broker.log_cleaner_backoff_us == Setup::default().broker.log_cleaner_backoff_us {
        logs::brokers(setup, draw);
    }
}

/// Adds the topic that gets the tombstones and deletions, with a random cleanup policy, and a group that reads it. The
/// group sometimes reads the storm's main topic too.
fn add_topic_and_group(setup: &mut Setup, draw: &mut StormRng) {
    speed_up_cleanup(setup, draw);
    logs::add_topic(TOPIC, setup, draw);
    let policy = draw.one_of(&["compact", "compact", "compact,delete", "delete"]);
    logs::log(TOPIC, policy, setup, draw);
    set(setup, TOPIC, "min.compaction.lag.ms", &draw.one_of(&[0, 0, 2_000]));
    if draw.percent(30) {
        logs::transactions(TOPIC, setup, draw);
    }
    setup.groups.add(GROUP, draw.small(1, 2));
    let topics = if draw.percent(30) {
        format!("{TOPIC},{}", target::TOPIC)
    } else {
        TOPIC.to_owned()
    };
    set(setup, GROUP, "group.topics", &topics);
    set(setup, GROUP, "failure.policy", &"stop");
    set(setup, GROUP, "max.poll.records", &draw.one_of(&[5, 10]));
    set(setup, GROUP, "order.repair", &"off");
    let level = draw.one_of(&["read_committed", "read_uncommitted"]);
    set(setup, GROUP, "isolation.level", &level);
}

/// Adds a tombstone to the scripted records of a random topic. If the setup lacks that topic, uses the last one, which
/// this module added.
fn add_tombstone(setup: &mut Setup, at_us: Micros, draw: &mut StormRng) {
    let name = draw.one_of(&[TOPIC, TOPIC, target::TOPIC, logs::INPUT]);
    let topic = setup.find_topic(name).unwrap_or(TopicIndex(setup.topics.len() - 1));
    let listed = &mut setup.topics[topic].workload.listed;
    listed.push(ListedEvent {
        at_us,
        key: format!("key-{}", draw.small(1, 12)),
        value: "null".to_owned(),
        timestamp_ms: None,
    });
    listed.sort_by_key(|event| event.at_us);
}

/// Draws a call of `delete-records`, or a change of the retention or the cleanup policy.
fn removal(setup: &Setup, draw: &mut StormRng) -> Command {
    let topic = draw.one_of(&[TOPIC, TOPIC, target::TOPIC, logs::INPUT]);
    let topic = setup.find_topic(topic).map_or(TOPIC, |_| topic);
    action(&match draw.below(5) {
        // The partition may not exist, and the offset may be beyond the high watermark.
        0..3 => format!("{topic}/delete-records:{}:{}", draw.below(2), draw.between(1, 60)),
        3 => format!("{TOPIC}/retention.ms:{}", draw.between(500, 5_000)),
        _ => format!("{TOPIC}/cleanup.policy:{}", draw.one_of(&["compact", "delete"])),
    })
}
