//! `kcat -L`, which lists the brokers that run, and the partitions of each topic.

use super::found::PasteBuilder;
use super::lines::Line;
use super::{OutputReader, Section, values};
use crate::cluster::{NodeNumber, Notation, Partition, Topic};
use std::collections::BTreeSet;

pub(super) const TOOL: &str = "kcat -L";

/// The parser state for one metadata response that `kcat -L` prints.
#[derive(Default)]
pub(super) struct Metadata {
    /// The number of brokers that the output announces.
    pub(super) broker_count: Option<usize>,
    pub(super) brokers: BTreeSet<NodeNumber>,
    /// The topic whose partitions come next.
    topic: Option<String>,
}

impl Metadata {
    pub(super) fn close(self, found: &mut PasteBuilder) {
        for broker in &self.brokers {
            found.cluster.brokers.named.entry(*broker).or_default().is_up = Some(true);
            found.read_from(TOOL);
        }
        if !self.brokers.is_empty() && self.broker_count == Some(self.brokers.len()) {
            (found.running, found.is_running_outdated) = (Some(self.brokers), false);
        }
    }
}

enum KcatLine<'a> {
    Title,
    BrokerCount(usize),
    Broker(NodeNumber),
    TopicCount,
    /// The topic name, and the text after `with`.
    Topic(&'a str, &'a str),
    /// The text after `partition`.
    Partition(&'a str),
}

/// Parses a line of `kcat -L`. Also returns the prefix before kcat's own text.
fn parse(line: &str) -> Option<(&str, KcatLine<'_>)> {
    if let Some((front, _)) = line
        .split_once("Metadata for ")
        .filter(|(_, rest)| rest.contains("(from broker"))
    {
        return Some((front, KcatLine::Title));
    }
    if let Some((front, rest)) = values::around_word(line, "partition").filter(|(_, rest)| rest.contains(", leader ")) {
        return rest
            .contains(", replicas:")
            .then_some((front, KcatLine::Partition(rest)));
    }
    if let Some((front, rest)) = line.split_once("topic \"") {
        let (name, rest) = rest.split_once("\" with ")?;
        return rest
            .contains(" partitions")
            .then_some((front, KcatLine::Topic(name, rest)));
    }
    if let Some((front, rest)) = values::around_word(line, "broker") {
        let (id, address) = rest.split_once(" at ")?;
        return matches!(values::first_word(address).1, "" | "(controller)")
            .then_some((front, KcatLine::Broker(values::node(id)?)));
    }
    let (counted, is_brokers) = match line.strip_suffix(" brokers:") {
        Some(counted) => (counted, true),
        None => (line.strip_suffix(" topics:")?, false),
    };
    let front = counted.trim_end_matches(|char: char| char.is_ascii_digit());
    let count = counted[front.len()..].parse().ok()?;
    Some((
        front,
        if is_brokers {
            KcatLine::BrokerCount(count)
        } else {
            KcatLine::TopicCount
        },
    ))
}

impl<'a> OutputReader<'a> {
    pub(super) fn read_kcat(&mut self, line: &'a Line<'a>) -> bool {
        let Some((front, kind)) = parse(&line.text) else {
            return false;
        };
        let is_open = matches!(self.section, Section::Kcat(_));
        match kind {
            // A log can say `broker 1 at host`, too.
            KcatLine::Broker(_) | KcatLine::TopicCount if !is_open => return false,
            KcatLine::Title | KcatLine::BrokerCount(_) => self.begin(front, Section::Kcat(Metadata::default())),
            _ if !is_open => self.begin(front, Section::Kcat(Metadata::default())),
            _ => {}
        }
        let (Section::Kcat(metadata), found) = (&mut self.section, &mut self.found) else {
            return false;
        };
        match kind {
            KcatLine::Title => found.mark_seen(TOOL),
            KcatLine::TopicCount => {}
            KcatLine::BrokerCount(count) => metadata.broker_count = Some(count),
            KcatLine::Broker(id) => _ = metadata.brokers.insert(id),
            KcatLine::Topic(name, rest) => {
                metadata.topic = Some(name.to_owned());
                add_topic(
                    name,
                    values::partition_count(values::first_word(rest).0),
                    line.number,
                    found,
                );
            }
            KcatLine::Partition(text) => {
                let topic = metadata.topic.get_or_insert_with(|| {
                    let name = found.topic_name(self.command.topic());
                    found.remark_if_nameless(&name);
                    name
                });
                // A terminal can wrap the line in the middle of a list.
                let is_list = |piece: &&str| piece.bytes().all(|byte| byte.is_ascii_digit() || byte == b',');
                let rest = self
                    .ahead
                    .first()
                    .map(|next| next.text.trim_ascii())
                    .filter(|next| is_list(next) && !line.is_unpacked());
                self.ahead = &self.ahead[usize::from(rest.is_some())..];
                caution_about_error(text, found);
                match partition(&[text, rest.unwrap_or_default()].concat()) {
                    Some(partition) => found.add_partition(TOOL, line.number, topic, partition),
                    None => found.mark_unreadable(TOOL, line.number),
                }
            }
        }
        true
    }
}

/// Adds a topic from kcat's output. `partition_count` is `None` for a topic with an error, which is reported as
/// unreadable.
pub(super) fn add_topic(name: &str, partition_count: Option<u32>, line: usize, found: &mut PasteBuilder) {
    let topic = Topic {
        partition_count,
        ..Topic::new(name, Notation::default())
    };
    if partition_count.is_none() {
        found.caution("A topic has no partitions in this output. It does not exist, or the broker has refused it.");
    }
    if partition_count.is_some() && found.topics.add_topic(topic) {
        found.read_from(TOOL);
    } else {
        found.mark_unreadable(TOOL, line);
    }
}

pub(super) fn caution_about_error(error: &str, found: &mut PasteBuilder) {
    if error.contains("Replica not available") {
        found.caution(
            "The broker says that a replica is not available. It may have left that replica out of the list, so a \
             partition can have more replicas than it seems. kafka-topics --describe shows all of them.",
        );
    }
}

/// Reads `0, leader 1, replicas: 1,2, isrs: 1, Broker: Replica not available`.
fn partition(text: &str) -> Option<Partition> {
    let (index, rest) = text.split_once(", leader ")?;
    let (leader, rest) = rest.split_once(", replicas:")?;
    let (replicas, rest) = rest.split_once(", isrs:")?;
    let isr = match rest.find(char::is_alphabetic) {
        Some(error) => rest[..error].trim_ascii_end().strip_suffix(',')?,
        None => rest,
    };
    Some(Partition {
        index: values::partition_index(index)?,
        leader: values::leader(leader)?,
        replicas: values::nodes(replicas)?,
        isr: values::nodes(isr),
        ..Partition::default()
    })
}
