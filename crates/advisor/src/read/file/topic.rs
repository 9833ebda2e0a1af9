//! Topics that a file declares.

use super::pair::Pair;
use super::reading::{ConfigFileReader, in_line};
use super::server::MAX_NODES;
use super::tree::Tree;
use crate::cluster::{Notation, Syntax, Topic};
use partitura_engine::wire::check_topic_name;

const MAX_PARTITIONS: u32 = 200_000;

/// A topic as a file declares it, not yet validated. An empty count or -1 means the brokers' default.
pub(super) struct DeclaredTopic {
    pub name: Pair,
    pub partitions: Pair,
    pub replication_factor: Pair,
    pub settings: Vec<Pair>,
}

impl DeclaredTopic {
    pub(super) fn from_trees(name: &Tree, partitions: &Tree, replication_factor: &Tree, settings: &Tree) -> Self {
        let pair = |tree: &Tree| Pair::new("", tree.text(), tree.line);
        Self {
            name: pair(name),
            partitions: pair(partitions),
            replication_factor: pair(replication_factor),
            settings: settings.pairs(),
        }
    }

    pub(super) fn add(&self, syntax: Syntax, reading: &mut ConfigFileReader) {
        self.add_with(Notation::new(syntax, ""), reading);
    }

    pub(super) fn add_with(&self, notation: Notation, reading: &mut ConfigFileReader) {
        let syntax = notation.syntax;
        if check_topic_name(&self.name.value).is_err() {
            let why = if self.name.is_unresolved() {
                "comes from a variable or an expression"
            } else {
                "is not valid"
            };
            return reading.caution(format!(
                "The name of the topic{} {why}. The topic was left out.",
                in_line(self.name.line)
            ));
        }
        let mut topic = Topic::new(&self.name.value, notation);
        let mut count = |what: &str, pair: &Pair, max: u32| match pair.value.as_str() {
            "" | "-1" => None,
            "0" => {
                reading.unknown_value(what, pair);
                None
            }
            _ => reading.count(what, pair, max),
        };
        topic.partition_count = count("The number of partitions", &self.partitions, MAX_PARTITIONS);
        topic.replication_factor = count("The replication factor", &self.replication_factor, MAX_NODES);
        for pair in &self.settings {
            let name = if syntax == Syntax::AivenTopic {
                pair.key.replace('_', ".")
            } else {
                pair.key.clone()
            };
            reading.keep(&mut topic.settings, &name, pair);
        }
        reading.cluster.topics.insert(topic.name.clone(), topic);
    }
}

/// Reads the topics in `KAFKA_CREATE_TOPICS`, written as `name:partitions:replicas,…`.
pub(super) fn read_list(list: &Pair, reading: &mut ConfigFileReader) {
    for item in list
        .value
        .split([',', ' ', '\n'])
        .map(|item| item.trim_matches(['"', '\'']))
        .filter(|item| !item.is_empty())
    {
        let mut parts = item.split(':');
        let [name, partitions, replication_factor] =
            [(); 3].map(|()| Pair::new("", parts.next().unwrap_or_default(), list.line));
        DeclaredTopic {
            name,
            partitions,
            replication_factor,
            settings: Vec::new(),
        }
        .add(Syntax::Output, reading);
    }
}
