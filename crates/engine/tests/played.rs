//! A small run from settings and actions as text: one partition that broker 1 leads, and one producer.

use partitura_engine::log::Timestamp;
use partitura_engine::observe::Metric;
use partitura_engine::setup::{ScopedSetting, Setup, apply_all, parse_action, validate};
use partitura_engine::sim::{Focus, World};

const USUAL: [(&str, &str); 7] = [
    ("partitions", "1"),
    ("replica.assignment", "1:2:3"),
    ("producers", "1"),
    ("consumers", "0"),
    ("own.keys", "anna"),
    ("rate", "10"),
    ("start.producers.ms", "1000"),
];

/// The setup, which may be invalid. The times of the actions are milliseconds.
pub(crate) fn setup(seed: u64, settings: &[(&str, &str)], actions: &[(u64, &str)]) -> Setup {
    let mut setup = Setup::new(seed, "orders");
    let named = |(name, value): &(&str, &str)| (ScopedSetting::named(name).unwrap(), (*value).to_owned());
    for settings in [&USUAL[..], settings] {
        apply_all(&settings.iter().map(named).collect::<Vec<_>>(), &mut setup).unwrap();
    }
    let commands = actions
        .iter()
        .map(|(ms, text)| (ms * 1_000, parse_action(text).unwrap()));
    setup.commands = commands.collect();
    setup
}

/// Why these settings cannot be played.
pub(crate) fn refusal(settings: &[(&str, &str)], actions: &[(u64, &str)]) -> String {
    validate(&setup(1, settings, actions)).unwrap_err().message
}

/// Plays until `until_ms`. The times of the actions are milliseconds, too.
pub(crate) fn play(seed: u64, settings: &[(&str, &str)], actions: &[(u64, &str)], until_ms: u64) -> World {
    let setup = setup(seed, settings, actions);
    validate(&setup).unwrap();
    let mut world = World::new(&setup);
    world.run_until(until_ms * 1_000);
    world
}

/// The focus on a group, and on the first topic that it reads.
pub(crate) fn group<'w>(world: &'w World, name: &str) -> Focus<'w> {
    let group = world.setup().find_group(name).unwrap();
    world.on(world.setup().topics_of(group)[0], group)
}

/// The records of a topic that a `read_committed` consumer gets, partition after partition.
pub(crate) fn committed(world: &World, topic: &str) -> Vec<Stored> {
    let topic = world.on_topic(world.setup().find_topic(topic).unwrap());
    let texts = world.dictionary();
    let mut stored = Vec::new();
    for (partition, replica) in topic.longest_logs().enumerate() {
        let log = replica.log();
        let entries = log.entries_between(0, log.last_stable(replica.high_watermark()));
        for entry in entries.filter(|entry| !log.is_aborted(entry)) {
            stored.extend(entry.batch.records().iter().enumerate().map(|(index, record)| Stored {
                partition,
                key: record.key.map_or(String::new(), |key| texts.key_text(key).to_string()),
                subject: texts.key_text(record.subject).to_string(),
                sequence: record.sequence,
                timestamp: entry.batch.timestamp_at(index),
            }));
        }
    }
    stored
}

/// A record in a log.
#[derive(Debug)]
pub(crate) struct Stored {
    pub(crate) partition: usize,
    pub(crate) key: String,
    pub(crate) subject: String,
    pub(crate) sequence: u32,
    pub(crate) timestamp: Timestamp,
}

/// A metric of the first topic and group.
pub(crate) fn metric(world: &World, name: &str) -> u64 {
    Metric::named(name).unwrap().read(world.first(), None, None)
}
