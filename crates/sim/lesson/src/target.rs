//! Parts of the page that a step can highlight.

use crate::file::doubts::UncertainSettings;
use crate::file::error_collector::ErrorCollector;
use crate::file::lists::read_name;
use crate::file::reader::Table;
use partitura_engine::base::{BrokerIds, Micros, System};
use partitura_engine::client::producer::ProducerConfig;
use partitura_engine::setup::decimal::{self, format_seconds};
use partitura_engine::setup::{Limits, Scope, Setting, Setup, TopicSetup, all_groups, did_you_mean};
use partitura_engine::sim::{Command, Selection};
use std::fmt;
use std::str::FromStr;

/// A part of the page that a step highlights.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Target {
    /// `partition 2`, `partition of match-7`: the row of a partition.
    Partition(PartitionRef),
    /// `replica 2@1`, `replica match-7@1`: the cell of a partition on broker 1.
    Replica(PartitionRef, u8),
    /// `leader of 2`: the cell of the leader replica.
    Leader(PartitionRef),
    /// `high watermark of 2`: the line in the leader's cell.
    HighWatermark(PartitionRef),
    /// `offset 0:17`: offset 17 of partition 0, in the view *Log*.
    Offset(PartitionRef, u64),
    /// `broker 1`: the column of a broker.
    Broker(u8),
    /// `coordinator`: the column of the broker that coordinates the group.
    Coordinator,
    /// `producers`: all producers.
    Producers,
    /// `producer 1`: a single producer.
    Producer(u8),
    /// `consumers`: all consumers.
    Consumers,
    /// `consumer 1`: a single consumer.
    Consumer(u8),
    /// `group`: the group's name, state and generation.
    Group,
    /// `key match-7`: all records with that key.
    Key(String),
    /// `page`: the output that end users see from the processed records.
    Page,
    /// `ledger`: the numbers of records by outcome.
    Ledger,
    /// `timeline`: the timeline of the run.
    Timeline,
    /// `clock`: the virtual time.
    Clock,
    /// `part db`: a card in the view *System*, by the name of a system, a topic, a group or a region.
    Part(String),
    /// `share groups`: the first share group, which *Flow* then shows instead of the consumer group.
    ShareGroups,
    /// `record match-7:12`: the twelfth record about match-7.
    Record(String, u32),
    /// `setting rate`: the control of a setting.
    Setting(&'static Setting),
}

/// A partition, by its number or by a key.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum PartitionRef {
    /// Number of the partition.
    Index(u16),
    /// The partition for records with that key, which depends on the number of partitions.
    OfKey(String),
}

impl PartitionRef {
    /// Returns the partition's index. A key is resolved with the partitioner of `producer`, for a topic with
    /// `partitions` partitions.
    #[must_use]
    pub fn index(&self, partitions: u16, producer: &ProducerConfig) -> u16 {
        match self {
            PartitionRef::Index(index) => *index,
            PartitionRef::OfKey(key) => producer.partition_of(key, partitions),
        }
    }
}

/// The nodes, partitions and keys that targets and checkpoints may refer to.
pub(crate) struct ReferenceScope<'a> {
    setup: &'a Setup,
    /// The topic and the group that the references are about.
    pub(crate) selection: Selection,
    doubts: &'a UncertainSettings,
    /// Time in the run to which the references apply.
    at_us: Micros,
}

impl<'a> ReferenceScope<'a> {
    /// Creates a scope with everything that exists at the end of a run.
    pub(crate) fn new(setup: &'a Setup, doubts: &'a UncertainSettings) -> Self {
        Self {
            setup,
            selection: Selection::default(),
            doubts,
            at_us: Micros::MAX,
        }
    }

    /// Returns this scope restricted to what exists at `at_us`.
    pub(crate) fn at(&self, at_us: Micros) -> Self {
        Self {
            selection: self.selection.clone(),
            at_us,
            ..*self
        }
    }

    /// Returns this scope narrowed to the topic and the group that `table` names, if it names any.
    pub(crate) fn within(&self, table: &Table, errors: &mut ErrorCollector) -> Self {
        let mut read = |scope, names: Vec<&str>| read_name(table, scope, &names, self.doubts, errors).ok().flatten();
        let selection = Selection {
            topic: read(Scope::Topic, self.setup.names(Scope::Topic)),
            group: read(Scope::Group, all_groups(self.setup)),
        };
        match (&selection.topic, &selection.group) {
            // The table names neither, so this is a copy of the scope.
            (None, None) => return self.at(self.at_us),
            // `Selection::find` ignores a group that does not read the topic. This is not checked if a mistake in the
            // file leaves the groups' topics in doubt.
            (Some(topic), Some(name)) if !self.doubts.contains(Setting::GROUP_TOPICS) => {
                let group = self.setup.find_group(name);
                let (_, reading_group) = selection.find(self.setup);
                if group.is_some() && reading_group != group {
                    errors.add(
                        table
                            .position()
                            .error(format!("the group {name} does not read {topic}")),
                    );
                }
            }
            _ => {}
        }
        Self { selection, ..*self }
    }

    fn topic(&self) -> &'a TopicSetup {
        &self.setup.topics[self.selection.find(self.setup).0]
    }

    /// The commands of the script for the topic.
    fn commands(&self) -> impl Iterator<Item = (Micros, &'a Command)> {
        self.setup.commands_for(self.selection.find(self.setup).0)
    }

    pub(crate) fn setup(&self) -> &'a Setup {
        self.setup
    }

    pub(crate) fn doubts(&self) -> &'a UncertainSettings {
        self.doubts
    }

    /// Checks that the workload or the script of the topic has records with that key.
    pub(crate) fn check_key(&self, key: &str) -> Result<(), String> {
        let commanded = self.commands().flat_map(|(_, command)| match command {
            Command::Keys(keys) => keys.as_slice(),
            _ => &[],
        });
        let workload = &self.topic().workload;
        let listed = workload.listed.iter().map(|event| &event.key);
        let keys: Vec<&str> = workload
            .keys
            .iter()
            .chain(commanded)
            .chain(listed)
            .map(String::as_str)
            .collect();
        // A setting is in doubt if the file has a mistake in it. That must not cause a second error here.
        if keys.contains(&key) || self.doubts.contains(Setting::OWN_KEYS) {
            return Ok(());
        }
        let hint = did_you_mean(key, keys.iter().copied());
        Err(format!(
            "\"{}\" is neither in own.keys nor the key of an event{hint}",
            decimal::shorten(key)
        ))
    }

    /// Highest partition number in the whole run.
    pub(crate) fn last_partition(&self) -> u16 {
        if self.doubts.contains(Setting::PARTITIONS) {
            return Limits::MAX_PARTITIONS - 1;
        }
        let max_count = self.added_partitions().map(|(_, count)| count).max();
        max_count.unwrap_or(0).max(self.topic().partitions) - 1
    }

    /// Times at which partitions are added, with the new number of partitions.
    fn added_partitions(&self) -> impl Iterator<Item = (Micros, u16)> {
        self.commands().filter_map(|(at, command)| match command {
            Command::AddPartitions(count) => Some((at, *count)),
            _ => None,
        })
    }

    /// Checks that the partition exists at the scope's time: from the start, or because the script has added it by
    /// then.
    pub(crate) fn check_partition(&self, index: u16) -> Result<(), String> {
        // A setting is in doubt if the file has a mistake in it. That must not cause a second error here.
        if index < self.topic().partitions || self.doubts.contains(Setting::PARTITIONS) {
            return Ok(());
        }
        let added_us = self
            .added_partitions()
            .filter(|(_, count)| index < *count)
            .map(|(at, _)| at)
            .min();
        match added_us {
            Some(at) if at <= self.at_us => Ok(()),
            Some(at) => Err(format!("there is no partition {index} before {}", format_seconds(at))),
            None => {
                let last = self.last_partition();
                Err(format!("there is no partition {index}: they are 0 to {last}"))
            }
        }
    }

    /// Checks that a picture can have a part with that name: a system, a topic, a group, or one of the fixed names that
    /// single views use. Any name passes if a mistake in the file leaves the topics in doubt.
    fn check_part(&self, name: &str) -> Result<(), String> {
        let setup = self.setup;
        let systems = System::ALL.into_iter().filter(|system| setup.has_system(*system));
        let mut names: Vec<&str> = systems
            .map(System::name)
            .chain(["effects", "east", "west", "mirror", "tail", "repeats", "waits"])
            .chain(["quorum"])
            .collect();
        if setup.has_system(System::Connect) {
            names.push("outbox");
        }
        names.extend(setup.names(Scope::Topic).into_iter().chain(all_groups(setup)));
        // Parts in the west region have the prefix `west `, and a remote topic there has the prefix `east.`.
        let prefixes = [
            "west ",
            "producers of ",
            "consumers of ",
            "sink of ",
            "retries of ",
            "east.",
        ];
        let bare_name = prefixes
            .iter()
            .fold(name, |name, prefix| name.strip_prefix(prefix).unwrap_or(name));
        if names.contains(&bare_name) || self.doubts.contains(Setting::MORE_TOPICS) {
            return Ok(());
        }
        let hint = did_you_mean(bare_name, names.iter().copied());
        Err(format!("the run has no part \"{}\"{hint}", decimal::shorten(name)))
    }

    fn check_row(&self, row: &PartitionRef) -> Result<(), String> {
        match row {
            PartitionRef::Index(index) => self.check_partition(*index),
            PartitionRef::OfKey(key) => self.check_key(key),
        }
    }

    /// Checks that a node with that number exists. `setting` is the setting with the number of such nodes.
    fn check_number(&self, what: &str, n: u8, last: u8, setting: &Setting) -> Result<(), String> {
        if (1..=last).contains(&n) || self.doubts.contains(setting) {
            return Ok(());
        }
        Err(match last {
            0 => format!("there is no {what} {n}: the run has none"),
            _ => format!("there is no {what} {n}: they are 1 to {last}"),
        })
    }
}

impl Target {
    /// Returns the record key that the target names, if any.
    #[must_use]
    pub fn key(&self) -> Option<&str> {
        match self {
            Target::Key(key)
            | Target::Record(key, _)
            | Target::Partition(PartitionRef::OfKey(key))
            | Target::Leader(PartitionRef::OfKey(key)) => Some(key),
            _ => None,
        }
    }

    /// Parses a target and checks that it exists in the run. A broker id in the text is converted to the broker's
    /// internal number.
    pub(crate) fn read(text: &str, known: &ReferenceScope) -> Result<Self, String> {
        let Setup {
            broker_ids, brokers, ..
        } = known.setup;
        // A broker id is the number at the end of `broker 3` or `replica 0@3`.
        let prefix = text.trim_end_matches(|letter: char| letter.is_ascii_digit());
        let is_broker = prefix.trim() == "broker" || (prefix.starts_with("replica ") && prefix.ends_with('@'));
        let target: Self = match text[prefix.len()..].parse() {
            // The `PLAIN` ids 1, 2, 3 and so on are the internal numbers already.
            Ok(id) if is_broker && broker_ids != BrokerIds::PLAIN => {
                let number = broker_ids.find(id, *brokers)?.0;
                format!("{prefix}{number}").parse()?
            }
            _ => text.parse()?,
        };
        target.check(known)?;
        Ok(target)
    }

    /// Checks that the partition, node, key or part that the target names exists in the run.
    fn check(&self, known: &ReferenceScope) -> Result<(), String> {
        let setup = known.setup;
        match self {
            Target::Partition(row) | Target::Leader(row) | Target::HighWatermark(row) | Target::Offset(row, _) => {
                known.check_row(row)
            }
            Target::Replica(row, broker) => {
                known.check_row(row)?;
                known.check_number("broker", *broker, setup.max_brokers(), Setting::BROKERS)
            }
            Target::Broker(n) => known.check_number("broker", *n, setup.max_brokers(), Setting::BROKERS),
            Target::Producer(n) => known.check_number("producer", *n, setup.producer_count(), Setting::PRODUCERS),
            // Users can start more consumers during the run.
            Target::Consumer(n) => known.check_number("consumer", *n, Limits::MAX_CONSUMERS, Setting::CONSUMERS),
            Target::Key(key) | Target::Record(key, _) => known.check_key(key),
            Target::Part(name) => known.check_part(name),
            Target::Coordinator
            | Target::Producers
            | Target::Consumers
            | Target::Group
            | Target::Page
            | Target::Ledger
            | Target::Timeline
            | Target::Clock
            | Target::ShareGroups
            | Target::Setting(_) => Ok(()),
        }
    }
}

const WORDS: [(&str, Target); 9] = [
    ("coordinator", Target::Coordinator),
    ("producers", Target::Producers),
    ("consumers", Target::Consumers),
    ("group", Target::Group),
    ("page", Target::Page),
    ("ledger", Target::Ledger),
    ("timeline", Target::Timeline),
    ("clock", Target::Clock),
    ("share groups", Target::ShareGroups),
];

const FORMS: [&str; 12] = [
    "partition 2",
    "replica 2@1",
    "leader of 2",
    "high watermark of 2",
    "offset 0:17",
    "broker 1",
    "producer 1",
    "consumer 1",
    "key match-7",
    "record match-7:12",
    "setting rate",
    "part db",
];

/// Reads the text after the first words of a target.
type ReadRest = fn(&str) -> Result<Target, String>;

/// The parsers for targets that take a value, by prefix. If one prefix starts with another, the longer one comes first.
const READERS: [(&str, ReadRest); 13] = [
    ("partition of ", |rest| Ok(Target::Partition(row(rest)))),
    ("partition ", |rest| Ok(Target::Partition(row(rest)))),
    ("leader of ", |rest| Ok(Target::Leader(row(rest)))),
    ("high watermark of ", |rest| Ok(Target::HighWatermark(row(rest)))),
    ("replica ", |rest| {
        let (of, broker) = rest
            .rsplit_once('@')
            .ok_or("a replica is written as replica 2@1, partition and broker")?;
        Ok(Target::Replica(row(of), number(broker)?))
    }),
    ("offset ", |rest| {
        let read = |(of, offset): (&str, &str)| Some(Target::Offset(row(of), offset.parse().ok()?));
        let found = rest.rsplit_once(':').and_then(read);
        found.ok_or_else(|| "an offset is written as offset 0:17, partition and offset".to_owned())
    }),
    ("broker ", |rest| number(rest).map(Target::Broker)),
    ("producer ", |rest| number(rest).map(Target::Producer)),
    ("consumer ", |rest| number(rest).map(Target::Consumer)),
    ("part ", |rest| Ok(Target::Part(rest.to_owned()))),
    ("key ", |rest| Ok(Target::Key(rest.to_owned()))),
    ("record ", |rest| {
        let read = || {
            let (key, sequence) = rest.rsplit_once(':')?;
            Some(Target::Record(key.to_owned(), sequence.parse().ok()?))
        };
        read().ok_or_else(|| "a record is written as record match-7:12, the twelfth about match-7".to_owned())
    }),
    ("setting ", |rest| Ok(Target::Setting(Setting::named(rest)?))),
];

impl FromStr for Target {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let text = text.trim();
        // A target is either a fixed phrase, or a prefix followed by a value.
        if let Some((_, target)) = WORDS.iter().find(|(word, _)| *word == text) {
            return Ok(target.clone());
        }
        for (prefix, read) in READERS {
            if let Some(rest) = text.strip_prefix(prefix).map(str::trim).filter(|rest| !rest.is_empty()) {
                return read(rest);
            }
        }
        let words = WORDS.iter().map(|(word, _)| *word);
        let hint = did_you_mean(text, words.clone());
        let forms: Vec<&str> = words.chain(FORMS).collect();
        let forms = forms.join(", ");
        Err(format!(
            "nothing is called \"{}\"{hint} (one of: {forms})",
            decimal::shorten(text)
        ))
    }
}

fn number(text: &str) -> Result<u8, String> {
    text.parse()
        .map_err(|_| format!("\"{}\" is not a number", decimal::shorten(text)))
}

fn row(text: &str) -> PartitionRef {
    text.parse()
        .map_or_else(|_| PartitionRef::OfKey(text.to_owned()), PartitionRef::Index)
}

impl fmt::Display for PartitionRef {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            PartitionRef::Index(index) => write!(f, "{index}"),
            PartitionRef::OfKey(key) => f.write_str(key),
        }
    }
}

/// Displays the target as in a scenario file.
impl fmt::Display for Target {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Target::Partition(PartitionRef::OfKey(key)) => write!(f, "partition of {key}"),
            Target::Partition(row) => write!(f, "partition {row}"),
            Target::Replica(row, broker) => write!(f, "replica {row}@{broker}"),
            Target::Leader(row) => write!(f, "leader of {row}"),
            Target::HighWatermark(row) => write!(f, "high watermark of {row}"),
            Target::Offset(row, offset) => write!(f, "offset {row}:{offset}"),
            Target::Broker(n) => write!(f, "broker {n}"),
            Target::Producer(n) => write!(f, "producer {n}"),
            Target::Consumer(n) => write!(f, "consumer {n}"),
            Target::Part(name) => write!(f, "part {name}"),
            Target::Key(key) => write!(f, "key {key}"),
            Target::Record(key, sequence) => write!(f, "record {key}:{sequence}"),
            Target::Setting(setting) => write!(f, "setting {}", setting.name),
            plain => f.write_str(
                WORDS
                    .iter()
                    .find(|(_, target)| target == plain)
                    .map_or("", |(word, _)| word),
            ),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_form_is_read_as_it_is_written() {
        let words = WORDS.iter().map(|(word, _)| *word);
        let more = [
            "partition of match-7",
            "leader of match-7",
            "replica match-7@3",
            "setting linger.ms",
        ];
        for text in words.chain(FORMS).chain(more) {
            assert_eq!(text.parse::<Target>().unwrap().to_string(), text);
        }
    }

    #[test]
    fn invalid_targets_are_reported() {
        let wrong = |text: &str| text.parse::<Target>().unwrap_err();
        assert!(wrong("producer").starts_with("nothing is called \"producer\"; did you mean producers?"));
        assert_eq!(wrong("broker x"), "\"x\" is not a number");
        assert_eq!(wrong("setting rat"), "no such setting; did you mean rate?");
        assert!(wrong("replica 2").contains("replica 2@1"));
        assert!(wrong("record match-7").contains("record match-7:12"));
        assert!(wrong("").contains("nothing is called \"\""));
    }

    #[test]
    fn a_key_determines_its_partition() {
        let java = ProducerConfig::default();
        assert_eq!(java.partition_of("match-7", 4), 2, "311 360 154 mod 4");
        assert_eq!(PartitionRef::OfKey("match-7".to_owned()).index(4, &java), 2);
        assert_eq!(PartitionRef::Index(9).index(4, &java), 9);
    }
}
