//! More topics in a storm, with settings, groups and faults of their own. Drawn from a random stream of its own, so
//! that the rest of the storm does not change.

use super::applications::consumers;
use super::draw::StormRng;
use super::target;
use partitura_engine::base::Micros;
use partitura_engine::setup::{Scope, ScopedSetting, Setup, parse_action};
use partitura_engine::sim::Command;

/// Percentage of storms with several topics.
const PERCENT: u32 = 30;
const TOPICS: [&str; 3] = ["payments", "clicks", "refunds"];

/// Adds topics and their groups to some storms, and their faults before `calm_us`.
pub(super) fn add(setup: &mut Setup, calm_us: Micros, faults: &mut Vec<(Micros, Command)>) {
    let mut draw = StormRng::named(setup.seed, "storm topics");
    if !draw.percent(PERCENT) {
        return;
    }
    // One to three topics, most often one.
    for topic in &TOPICS[..draw.one_of(&[1, 1, 2, 3])] {
        let group = format!("{topic}-service");
        let first_consumer = consumers(setup) + 1;
        add_topic(topic, setup, &mut draw);
        add_group(&group, topic, setup, &mut draw);
        for _ in 0..draw.small(0, 4) {
            let at = draw.between(3_000_000, calm_us - 3_000_000);
            let consumer = draw.small(first_consumer, consumers(setup));
            // A fault is one action, or two separated by a space. The second ends the fault, before `calm_us`.
            let fault = draw_fault((topic, &group, consumer), setup, &mut draw);
            let ends_at = at + draw.millis(100, 2_900);
            for (action, at) in fault.split(' ').zip([at, ends_at]) {
                faults.push((at, parse_action(action).expect("invariant storm-has-valid-actions")));
            }
        }
    }
    faults.sort_by_key(|(at, _)| *at);
    // List the main topic and group last, to reveal code that treats the first ones differently.
    if draw.percent(50) {
        move_to_the_end(setup, faults);
    }
}

/// Moves the storm's main topic and group to the end of their lists, to reveal code that treats the first topic or
/// group differently.
fn move_to_the_end(setup: &mut Setup, faults: &mut [(Micros, Command)]) {
    for (_, command) in faults.iter_mut().filter(|(_, command)| command.split().0.is_none()) {
        match command.fact().scope() {
            Scope::Run => {}
            scope => *command = command.clone().given_to(setup.default_name(scope)),
        }
    }
    for group in setup.groups.iter_mut().filter(|group| group.consumer.topics.is_empty()) {
        group.consumer.topics = vec![target::TOPIC.into()];
    }
    target::TOPIC.clone_into(&mut setup.systems.others.topic);
    setup.topics.rotate_left(1);
    setup.groups.rotate_left(1);
}

/// Gives a topic or a group its own value of a setting.
pub(super) fn set(setup: &mut Setup, of: &str, setting: &str, value: &impl ToString) {
    let applied =
        ScopedSetting::named(&format!("{of}/{setting}")).and_then(|setting| setting.apply(&value.to_string(), setup));
    applied.expect("invariant storm-is-within-the-settings");
}

/// Adds a small topic with a low rate, and with random replication, `acks` and election settings.
fn add_topic(topic: &str, setup: &mut Setup, draw: &mut StormRng) {
    setup.topics.add(topic);
    // A draw of 4 becomes 3, which makes that the most common factor.
    let replication_factor = draw.small(1, 4).min(setup.brokers).min(3);
    set(setup, topic, "partitions", &draw.small(1, 3));
    set(setup, topic, "replication.factor", &replication_factor);
    set(setup, topic, "producers", &draw.small(1, 2));
    set(setup, topic, "acks", &draw.one_of(&["0", "1", "all", "all", "all"]));
    // The brokers' capacity was drawn for the storm's main topic, so the other topics must add little load.
    set(setup, topic, "rate", &draw.one_of(&[2, 5, 10]));
    set(setup, topic, "value.bytes", &10);
    // Clear the send limits, which the new topic would otherwise inherit.
    set(setup, topic, "send.limit", &"");
    if draw.percent(60) {
        set(setup, topic, "min.insync.replicas", &draw.small(1, replication_factor));
    }
    if draw.percent(15) {
        set(setup, topic, "unclean.leader.election.enable", &draw.percent(50));
    }
    if draw.percent(30) && setup.share_consumer_count() > 0 {
        set(setup, topic, "share.groups", &format!("{topic}-workers:2"));
    }
}

/// Adds a group of 1 to 3 consumers that reads `topic`, which was added last, or an earlier topic, or both.
fn add_group(group: &str, topic: &str, setup: &mut Setup, draw: &mut StormRng) {
    setup.groups.add(group, draw.small(1, 3));
    let earlier_topic = draw.one_of(&setup.topics[..setup.topics.len() - 1]).name;
    let (topics, policy) = match draw.below(5) {
        0 | 1 => (format!("{topic},{earlier_topic}"), draw.one_of(&["stop", "skip"])),
        // The new topic is not read, and another one has one more group.
        2 => (earlier_topic, "in-place"),
        _ => (topic.to_owned(), draw.one_of(&["stop", "in-place", "retry-topics"])),
    };
    set(setup, group, "group.topics", &topics);
    set(setup, group, "failure.policy", &policy);
    set(setup, group, "retry.delays.ms", &100);
    set(setup, group, "max.poll.records", &draw.one_of(&[5, 10]));
    set(setup, group, "sink.dedup", &draw.one_of(&["on", "off"]));
    if draw.percent(25) {
        set(setup, group, "order.repair", &"on");
    }
}

/// Draws a fault. Returns its action, followed by a space and the action that ends it, if any.
fn draw_fault((topic, group, consumer): (&str, &str, u8), setup: &Setup, draw: &mut StormRng) -> String {
    match draw.below(9) {
        0 => format!("crash:c{consumer} start:c{consumer}"),
        1 => format!("pause:c{consumer} resume:c{consumer}"),
        2 => format!("{group}/failure.percent:30 {group}/failure.percent:0"),
        3 => format!("{group}/poison:key:key-1 {group}/poison:none"),
        4 => format!("{group}/consumers:4"),
        5 => format!("{topic}/add-partitions:4"),
        6 => format!("{topic}/elect:preferred"),
        7 => format!("{topic}/min.insync.replicas:{}", draw.small(1, 2)),
        _ => format!("cut:p{}:b{} heal", setup.producer_count(), draw.small(1, setup.brokers)),
    }
}
