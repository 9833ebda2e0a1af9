//! Clean stops, scaling and redeployments of clients in a storm, and killed producers. Drawn from random streams of
//! their own, so that the rest of the storm does not change.

use super::Storm;
use super::draw::StormRng;
use super::quirks::set_if_it_fits;
use partitura_engine::base::{GroupIndex, Micros, NodeId, TopicIndex};
use partitura_engine::command::ProcessFault;
use partitura_engine::setup::{Redeployment, Scope, Setting, Setup};
use partitura_engine::sim::Command;

/// Percentage of storms in which clients are stopped, scaled and redeployed.
const STORM_PERCENT: u32 = 45;
/// Percentage of storms in which producers are killed.
const KILL_PERCENT: u32 = 25;
/// The time before a stop from which the consumers are slow, so that they hold polled records at the stop.
const SLOW_FOR_US: Micros = 1_200_000;

/// The settings that a redeployment of consumers may change, with their values.
const OF_CONSUMERS: &[(&Setting, &[&str])] = &[
    (Setting::MAX_POLL_RECORDS, &["5", "20"]),
    (Setting::ENABLE_AUTO_COMMIT, &["true", "false"]),
    (Setting::COMMIT, &["each-poll", "before-processing"]),
    (Setting::ON_SHUTDOWN, &["finish-poll", "drop-poll"]),
    (Setting::PROCESSING_MS, &["0", "1"]),
    (Setting::WORKERS, &["1", "4"]),
    (Setting::WORKER_ORDER, &["key", "none"]),
    (Setting::ISOLATION_LEVEL, &["read_uncommitted", "read_committed"]),
    (Setting::AUTO_OFFSET_RESET, &["earliest"]),
    (Setting::FAILURE_POLICY, &["stop", "skip", "in-place", "retry-topics"]),
    (Setting::RETRY_DELAYS_MS, &["100", "100,500"]),
    (Setting::DEAD_LETTERS, &["on", "off"]),
    (Setting::RETRY_KEEP_ORDER, &["on", "off"]),
    (Setting::RETRY_CONSUMERS, &["1", "2"]),
];

/// The settings that a redeployment of producers may change, with their values.
const OF_PRODUCERS: &[(&Setting, &[&str])] = &[
    (Setting::ACKS, &["0", "1", "all", "all"]),
    (Setting::ENABLE_IDEMPOTENCE, &["true", "false"]),
    (Setting::LINGER_MS, &["0", "50"]),
    (Setting::BATCH_SIZE, &["2000", "16384"]),
    (Setting::MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION, &["1", "5"]),
    (Setting::COMPRESSION_TYPE, &["none", "lz4"]),
    (Setting::PARTITIONER_CLASS, &["default", "sarama"]),
];

/// Adds redeployments, clean stops and scaling of one group's consumers and its topic's producers to some storms. Call
/// it last, because a redeployment must fit all other settings.
pub(super) fn add(storm: &mut Storm) {
    let mut draw = StormRng::named(storm.calm_setup.seed, "storm redeployments");
    if !draw.percent(STORM_PERCENT) {
        return;
    }
    let setup = &mut storm.calm_setup;
    let group = GroupIndex(draw.below(setup.groups.len() as u32) as usize);
    let topic = setup.topics_of(group)[0];
    let name = setup.groups[group].name().to_owned();
    for (percent, setting, value) in [(40, "enable.auto.commit", "true"), (10, "on.shutdown", "drop-poll")] {
        if draw.percent(percent) {
            set_if_it_fits(setup, &format!("{name}/{setting}"), value);
        }
    }

    let mut times: Vec<Micros> = (0..draw.small(1, 5)).map(|_| moment(storm, &mut draw)).collect();
    times.sort_unstable();
    // The settings after the redeployments so far, which the next change must fit.
    let mut deployed = storm.calm_setup.clone();
    for at in times {
        let kind = draw.below(8);
        let faults = match kind {
            0..3 => redeploy(&mut deployed, Scope::Group, group.0, at, &mut draw),
            3 => stop_consumer(&deployed, group, at, &mut draw),
            4 => scale_consumers(&deployed, group, at, &mut draw),
            5 | 6 => redeploy(&mut deployed, Scope::Topic, topic.0, at, &mut draw),
            _ => scale_producers(&deployed, topic, at, &mut draw),
        };
        let affects_consumers = kind < 5;
        if affects_consumers {
            // Slow consumers still hold polled records when they are stopped.
            storm.faults.extend(slow_down(&deployed, group, at, &mut draw));
        }
        storm.faults.extend(faults);
    }
    storm.faults.sort_by_key(|(at, _)| *at);
}

/// Kills producers in some storms, and starts them again.
pub(super) fn kill_producers(storm: &mut Storm) {
    let mut draw = StormRng::named(storm.calm_setup.seed, "storm kills producers");
    let producers = storm.calm_setup.producer_count();
    if producers == 0 || !draw.percent(KILL_PERCENT) {
        return;
    }
    for _ in 0..draw.small(1, 3) {
        let node = NodeId::Producer(draw.small(1, producers));
        let process = |fault| Command::Process { node, fault };
        let at = moment(storm, &mut draw);
        storm.faults.push((at, process(ProcessFault::Crash)));
        // `moment` leaves 3 s before the calm, so the producer runs again by then.
        storm
            .faults
            .push((at + draw.millis(0, 2_900), process(ProcessFault::Start)));
    }
    storm.faults.sort_by_key(|(at, _)| *at);
}

/// Returns a time shortly after another fault, when retries, backoffs and rebalances are likely, or else any time.
fn moment(storm: &Storm, draw: &mut StormRng) -> Micros {
    let first_us = 4_000_000;
    let last_us = storm.calm_us - 3_000_000;
    if storm.faults.is_empty() || draw.percent(40) {
        return draw.between(first_us, last_us);
    }
    let (after_us, _) = draw.one_of(&storm.faults);
    (after_us + draw.millis(0, 500)).clamp(first_us, last_us)
}

/// Draws up to three new settings for the clients of the topic or group at `index`, and applies them to `deployed`.
/// Returns the command, or `None` if the clients cannot be redeployed with these settings.
fn draw_redeployment(deployed: &mut Setup, scope: Scope, index: usize, draw: &mut StormRng) -> Option<Command> {
    let choices = if scope == Scope::Topic {
        OF_PRODUCERS
    } else {
        OF_CONSUMERS
    };
    let mut values: Vec<(&Setting, &str)> = Vec::new();
    for _ in 0..draw.small(1, 3) {
        let (setting, options) = draw.one_of(choices);
        if values.iter().all(|(other, _)| *other != setting) {
            values.push((setting, draw.one_of(options)));
        }
    }
    let redeployment = Redeployment::new(scope, &values).expect("invariant storm-is-within-the-settings");
    *deployed = redeployment.applied_to(deployed, index).ok()?;
    Some(deployed.addressed(redeployment.command(), index))
}

fn redeploy(
    deployed: &mut Setup,
    scope: Scope,
    index: usize,
    at: Micros,
    draw: &mut StormRng,
) -> Vec<(Micros, Command)> {
    let command = (0..3).find_map(|_| draw_redeployment(deployed, scope, index, draw));
    Vec::from_iter(command.map(|command| (at, command)))
}

/// The numbers of the consumers that a group has at the start, with those of its retry topics and its DLQ.
fn consumers_of(setup: &Setup, group: GroupIndex) -> std::ops::Range<u8> {
    let count = |group: GroupIndex| super::applications::consumers_of(&setup.groups[group]);
    let first = 1 + setup.group_indexes().take(group.0).map(count).sum::<u8>();
    first..first + count(group)
}

/// Returns timed commands that make the group's consumers slow from shortly before `stop_at` to shortly after it, so
/// that they hold polled records at that time.
fn slow_down(setup: &Setup, group: GroupIndex, stop_at: Micros, draw: &mut StormRng) -> Vec<(Micros, Command)> {
    let slow_us = draw.millis(20, 150);
    let slow = |consumer| {
        // `None` restores the normal processing time.
        let changes = [(stop_at - SLOW_FOR_US, Some(slow_us)), (stop_at + 500_000, None)];
        changes.map(|(at, processing_us)| {
            (
                at,
                Command::Slow {
                    consumer,
                    processing_us,
                },
            )
        })
    };
    consumers_of(setup, group).flat_map(slow).collect()
}

fn stop_consumer(setup: &Setup, group: GroupIndex, at: Micros, draw: &mut StormRng) -> Vec<(Micros, Command)> {
    let numbers = consumers_of(setup, group);
    if numbers.is_empty() {
        return Vec::new();
    }
    let node = NodeId::Consumer(draw.small(numbers.start, numbers.end - 1));
    let process = |fault| Command::Process { node, fault };
    vec![
        (at, process(ProcessFault::Stop)),
        (at + draw.millis(0, 2_900), process(ProcessFault::Start)),
    ]
}

fn scale_consumers(setup: &Setup, group: GroupIndex, at: Micros, draw: &mut StormRng) -> Vec<(Micros, Command)> {
    let usual = setup.groups[group].consumers;
    let resize = |count| setup.addressed(Command::Consumers(count), group.0);
    vec![
        (at, resize(draw.small(0, usual + 1))),
        (at + draw.millis(0, 2_900), resize(usual)),
    ]
}

fn scale_producers(setup: &Setup, topic: TopicIndex, at: Micros, draw: &mut StormRng) -> Vec<(Micros, Command)> {
    let usual = setup.topics[topic].workload.rate.per_second;
    let rate = |per_second| setup.addressed(Command::Rate(per_second), topic.0);
    vec![
        (at, rate(draw.one_of(&[0, usual / 2]))),
        (at + draw.millis(0, 2_900), rate(usual)),
    ]
}

/// Draws a redeployment for the clients of each topic and each group of `setup` that can have one.
pub fn redeploy_all(setup: &Setup) -> Vec<Command> {
    let mut draw = StormRng::named(setup.seed, "storm redeploys all");
    let mut deployed = setup.clone();
    let mut commands = Vec::new();
    for scope in [Scope::Topic, Scope::Group] {
        for index in 0..setup.names(scope).len() {
            commands.extend((0..3).find_map(|_| draw_redeployment(&mut deployed, scope, index, &mut draw)));
        }
    }
    commands
}
