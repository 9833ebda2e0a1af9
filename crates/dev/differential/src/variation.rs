//! Random, ordinary variations of the five core lessons. `variation-N` is always the same scenario.

use crate::experiment::SECOND;
use partitura_engine::base::Random;
use partitura_engine::setup::{Setting, parse_action};
use partitura_lesson::Scenario;

const DURATION_S: u64 = 30;

/// Actions, each with its time in seconds.
type Script = &'static [(u64, &'static str)];

/// The core lessons, each with a script of fewer seconds.
#[rustfmt::skip]
const LESSONS: [(&str, Script); 5] = [
    ("keys-and-partitions", &[(12, "key:none"), (16, "key:subject")]),
    ("hot-partition", &[(14, "key:salt:8:book")]),
    ("compound-keys", &[(12, "key:compound:region:6:zipf:2")]),
    ("broker-dies", &[(6, "crash:b3"), (20, "start:b3")]),
    ("retry-topics", &[(7, "downstream:down"), (10, "downstream:up"), (27, "poison:none"), (28, "redrive:all")]),
];

/// The settings that vary, each with its possible values.
const SETTINGS: [(&Setting, &[&str]); 9] = [
    (Setting::PARTITIONS, &["2", "3", "4", "6", "8"]),
    (Setting::CONSUMERS, &["1", "2", "3", "4"]),
    (Setting::RATE, &["20", "50", "100", "200"]),
    (Setting::VALUE_BYTES, &["50", "200", "1000", "10000"]),
    (Setting::PROCESSING_MS, &["1", "5", "20"]),
    (Setting::MAX_POLL_RECORDS, &["20", "100", "500"]),
    (Setting::LINGER_MS, &["5", "20", "100"]),
    (Setting::ACKS, &["all", "all", "1"]),
    (Setting::GROUP_PROTOCOL, &["classic", "consumer"]),
];

const CONSUMER_FAULTS: [Script; 5] = [
    &[],
    &[(11, "consumers:5")],
    &[(11, "stop:c1"), (19, "start:c1")],
    &[(11, "crash:c1"), (13, "start:c1")],
    &[(11, "slow:c1:50"), (19, "slow:c1:off")],
];

const BROKER_FAULTS: [Script; 4] = [
    &[(9, "crash:b1")],
    &[(9, "stop:b2"), (17, "start:b2")],
    &[(9, "pause:b1"), (14, "resume:b1")],
    &[(9, "pause:b2"), (22, "resume:b2")],
];

/// Returns the scenario `variation-N`: a core lesson with settings and a fault that are drawn from the seed N. Returns
/// `None` for any other name.
pub(crate) fn named(name: &str) -> Option<Scenario> {
    let number: u64 = name.strip_prefix("variation-")?.parse().ok()?;
    let mut random = Random::named(number, "variation");
    let (lesson, actions) = LESSONS[(number % LESSONS.len() as u64) as usize];
    let mut scenario = match lesson {
        // This is no longer a lesson, but its recording has the same run.
        "compound-keys" => Scenario::parse(include_str!("../recordings/compound-keys.toml")).ok()?,
        _ => Scenario::built_in(lesson)?,
    };
    name.clone_into(&mut scenario.id);
    scenario.until_us = DURATION_S * SECOND;

    let setup = &mut scenario.setup;
    setup.seed = number;
    let chosen = SETTINGS.map(|(setting, values)| (setting, choose(values, &mut random)));
    // The default session of 45 s would outlast the run.
    let session = if chosen.contains(&(Setting::GROUP_PROTOCOL, "classic")) {
        Setting::SESSION_TIMEOUT_MS
    } else {
        Setting::GROUP_CONSUMER_SESSION_TIMEOUT_MS
    };
    for (setting, value) in chosen.into_iter().chain([
        (session, "10000"),
        // Drop the lesson's fixed placement of replicas.
        (Setting::REPLICA_ASSIGNMENT, ""),
        (Setting::HEARTBEAT_INTERVAL_MS, "3000"),
    ]) {
        setting.apply(value, setup).expect("the tables have valid values");
    }

    let mut faults = CONSUMER_FAULTS.to_vec();
    // That lesson has a broker fault already, and after a second one no write would succeed.
    if lesson != "broker-dies" {
        faults.extend(BROKER_FAULTS);
    }
    let script = actions.iter().chain(choose(&faults, &mut random));
    let command = |action| parse_action(action).expect("the tables have valid actions");
    setup.commands = script.map(|(at_s, action)| (at_s * SECOND, command(action))).collect();
    setup.commands.sort_by_key(|(at_us, _)| *at_us);
    Some(scenario)
}

fn choose<T: Copy>(options: &[T], random: &mut Random) -> T {
    options[random.below(options.len() as u32) as usize]
}
