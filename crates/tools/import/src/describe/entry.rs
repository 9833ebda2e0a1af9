//! One line of the tool, which is about a topic or a partition. A value ends where the next label begins, so it does
//! not matter whether the tabs have survived the paste.

use crate::{Partition, Topic};
use partitura_engine::setup::Setting;
use partitura_format::table;
use std::collections::BTreeMap;

/// The longest name that Kafka allows a topic (`Topic.MAX_NAME_LENGTH`).
const MAX_NAME_LENGTH: usize = 249;

table! {
    /// The label of a column. Its row is the word before the colon.
    #[derive(PartialOrd, Ord)]
    pub(super) enum Label: &'static str {
        /// The topic's name.
        Topic = "Topic",
        /// The topic's number of partitions.
        PartitionCount = "PartitionCount",
        /// The topic's settings that differ from Kafka's defaults.
        Configs = "Configs",
        /// The partition's number.
        Partition = "Partition",
        /// The partition's leader.
        Leader = "Leader",
        /// The partition's replicas.
        Replicas = "Replicas",
        /// The in-sync replicas.
        Isr = "Isr",
        /// The eligible leader replicas, since Kafka 3.8.
        Elr = "Elr",
        /// The replicas that a reassignment adds.
        Adding = "AddingReplicas",
        /// The replicas on brokers that are down, in Confluent Platform.
        Offline = "Offline",
        /// The replicas that stay out of the ISR by design, in Confluent Platform.
        Observers = "Observers",
    }
}

/// The columns of a line, with their values.
pub(super) struct Entry {
    values: BTreeMap<Label, String>,
    /// Whether a label appears twice, as when two lines were joined.
    has_repeat: bool,
}

impl Entry {
    /// Splits a line into its columns, after any prefix that a log has added. `None` if the line is not from the tool.
    pub(super) fn parse(line: &str) -> Option<Self> {
        // The labels `Adding Replicas:` and `Removing Replicas:` must be one word each, like the others.
        let line = line[line.find("Topic:")?..].replace("ing Replicas:", "ingReplicas:");
        let mut entry = Self {
            values: BTreeMap::new(),
            has_repeat: false,
        };
        // The column that the words belong to. It is `None` after an unknown label, whose value is skipped.
        let mut column = None;
        for word in line.split_whitespace() {
            let mut value = word;
            if let Some((name, rest)) = word.split_once(':')
                && is_label(name)
            {
                value = rest;
                column = Label::ALL.into_iter().find(|label| label.row() == name);
                if let Some(label) = column {
                    let earlier_value = entry.values.insert(label, String::new());
                    entry.has_repeat |= earlier_value.is_some();
                }
            }
            if let Some(text) = column.and_then(|label| entry.values.get_mut(&label)) {
                text.extend([value, " "]);
            }
        }

        // A warning or a YAML file can contain `Topic:`, too.
        let is_from_tool =
            entry.has(Label::PartitionCount) || (entry.has(Label::Partition) && entry.has(Label::Leader));
        is_from_tool.then_some(entry)
    }

    pub(super) fn has(&self, label: Label) -> bool {
        self.values.contains_key(&label)
    }

    fn get(&self, label: Label) -> Option<&str> {
        self.values.get(&label).map(|value| value.trim())
    }

    /// Returns the topic's name, if it is legal (`Topic.validate`) and the line is not damaged.
    pub(super) fn topic_name(&self) -> Option<&str> {
        let name = self.get(Label::Topic)?;
        let is_legal = |byte: u8| byte.is_ascii_alphanumeric() || b"._-".contains(&byte);
        (!self.has_repeat && (1..=MAX_NAME_LENGTH).contains(&name.len()) && name.bytes().all(is_legal)).then_some(name)
    }

    /// Reads the line of a topic. `None` if it is damaged.
    pub(super) fn topic(&self) -> Option<Topic> {
        // The column is `name=value,name=value`. A value can have commas, too, but its further pieces have no `=`.
        let configs = self.get(Label::Configs)?.split([',', ' ']);
        let configs = configs.filter_map(|piece| piece.split_once('='));
        // If a config is listed twice, the last value counts.
        let value_of = |setting: &Setting| {
            let (_, value) = configs.clone().rfind(|(name, _)| *name == setting.name)?;
            Some(value)
        };
        let min_isr = value_of(Setting::MIN_INSYNC_REPLICAS);
        let unclean = value_of(Setting::UNCLEAN_LEADER_ELECTION_ENABLE);
        Some(Topic {
            name: self.topic_name()?.to_owned(),
            partition_count: Some(self.get(Label::PartitionCount)?.parse().ok()?),
            min_isr: min_isr.map(str::parse).transpose().ok()?,
            // Kafka accepts a boolean in any case (`ConfigDef.parseType`).
            is_unclean: unclean.map_or(Ok(false), |value| value.to_lowercase().parse()).ok()?,
            partitions: Vec::new(),
        })
    }

    /// Reads the line of a partition. `None` if it is damaged, or contradicts itself.
    pub(super) fn partition(&self) -> Option<Partition> {
        let optional = |label| brokers(self.get(label).unwrap_or_default());
        let mut partition = Partition {
            index: self.get(Label::Partition)?.parse().ok()?,
            leader: match self.get(Label::Leader)? {
                "none" | "-1" => None,
                id => Some(id.parse().ok()?),
            },
            replicas: brokers(self.get(Label::Replicas)?)?,
            isr: brokers(self.get(Label::Isr)?)?,
            elr: optional(Label::Elr)?,
            adding: optional(Label::Adding)?,
        };

        // An observer, in Confluent Platform, is out of the ISR by design. Drop it, so that the partition does not look
        // under-replicated.
        let observers = optional(Label::Observers)?;
        let Partition { replicas, isr, .. } = &mut partition;
        replicas.retain(|id| isr.contains(id) || !observers.contains(id));

        let mut named = partition.isr.iter().chain(&partition.elr).chain(&partition.adding);
        let is_consistent = !partition.replicas.is_empty()
            && named.all(|id| partition.replicas.contains(id))
            && partition.leader.is_none_or(|leader| partition.isr.contains(&leader));
        is_consistent.then_some(partition)
    }
}

/// Whether `name` looks like the label of a column, which may be one that does not matter here.
fn is_label(name: &str) -> bool {
    name.starts_with(|letter: char| letter.is_ascii_uppercase()) && name.bytes().all(|byte| byte.is_ascii_alphabetic())
}

/// Parses a list of different broker ids, such as `1,2,3`. The tool prints `N/A` for a column that the brokers lack.
fn brokers(list: &str) -> Option<Vec<u32>> {
    let mut ids = Vec::new();
    if !matches!(list, "" | "N/A") {
        for id in list.split(',') {
            let id = id.trim().parse().ok()?;
            if ids.contains(&id) || ids.len() == Partition::MAX_REPLICAS {
                return None;
            }
            ids.push(id);
        }
    }
    Some(ids)
}
