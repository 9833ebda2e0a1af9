//! Parses what rpk and kafkactl print about topics. Their partition and config tables do not name the topic.

use super::found::PasteBuilder;
use super::lines::{Line, Prefix};
use super::table::{Header, cells};
use super::{OutputReader, Section, values};
use crate::cluster::{Leader, NodeNumber, Notation, Partition, Role, Topic, ValueOrigin};

const RPK: &str = "rpk";
const KAFKACTL: &str = "kafkactl";

/// The parser state for one rpk or kafkactl table of topics, topic configs or partitions.
pub(super) struct TopicTable {
    tool: &'static str,
    header: Header,
    rows: Rows,
}

enum Rows {
    /// Each row is a topic.
    Topics,
    /// Each row is a topic config. Holds the topic, and whether any row was recognised as a config.
    Settings(Topic, bool),
    /// Each row is a partition. Holds the topic name, and the partitions with their line numbers.
    Partitions(String, Vec<(usize, Partition)>),
}

impl<'a> OutputReader<'a> {
    pub(super) fn topic_table(&mut self, header: &Header) -> Option<Section> {
        let has_partitions = header.column_index("PARTITION") == Some(0) && header.has_all(&["LEADER", "REPLICAS"]);
        let is_kafkactl_settings = header.is(&["CONFIG", "VALUE"]);
        // Old versions of rpk print the settings inside the summary.
        let is_old_rpk_settings =
            header.is(&["NAME", "VALUE", "READ-ONLY", "SENSITIVE"]) && self.found.topics.current.is_some();
        let has_settings = is_kafkactl_settings || is_old_rpk_settings || header.is(&["KEY", "VALUE", "SOURCE"]);
        let is_list = header.is(&["NAME", "PARTITIONS", "REPLICAS"]) || header.is(&["TOPIC", "PARTITIONS", "REPLICAS"]);
        let own_columns = ["EPOCH", "LOG-START-OFFSET", "IN-SYNC-REPLICAS"];
        let is_read = is_list || has_settings || has_partitions && own_columns.iter().any(|name| header.has(name));
        // `kafkactl describe broker` prints the same table of settings.
        if !is_read || is_kafkactl_settings && self.command.is(KAFKACTL) && !self.command.is_about_topics() {
            return None;
        }
        self.close_section();
        let name = self.found.topic_name(self.command.topic());
        let is_kafkactl =
            is_kafkactl_settings || header.has("OLDEST-OFFSET") || header.column_index("TOPIC") == Some(0);
        Some(Section::Topics(TopicTable {
            tool: if is_kafkactl { KAFKACTL } else { RPK },
            header: header.clone(),
            rows: match (is_list, has_settings) {
                (true, _) => Rows::Topics,
                (_, true) => Rows::Settings(Topic::new(&name, Notation::default()), false),
                _ => Rows::Partitions(name, Vec::new()),
            },
        }))
    }

    /// Reads the summary of `rpk topic describe`, or `orders, 6 partitions, 3 replicas` of a detailed list.
    pub(super) fn read_topic_summary(&mut self, line: &'a Line<'a>) -> bool {
        let Some((front, topic)) = self.summary(&line.text).or_else(|| list_title(&line.text)) else {
            return false;
        };
        self.begin(front, Section::None);
        if self.found.topics.add_topic(topic) {
            self.found.read_from(RPK);
        } else {
            self.found.topics.current = None;
            self.found.mark_unreadable(RPK, line.number);
        }
        true
    }

    fn summary(&mut self, line: &'a str) -> Option<(&'a str, Topic)> {
        let (front, name) = values::around_word(line, "NAME").or_else(|| values::around_word(line, "Name"))?;
        if name.contains([' ', '\t']) {
            return None;
        }
        let pairs = self.take_summary(Prefix::new(front), |name| {
            matches!(name, "INTERNAL" | "PARTITIONS" | "REPLICAS")
        });
        let value = |wanted| pairs.iter().find(|(name, _)| name == wanted).map(|(_, value)| *value);
        let topic = Topic {
            partition_count: value("PARTITIONS").and_then(values::partition_count),
            replication_factor: value("REPLICAS").and_then(values::replication_factor),
            ..Topic::new(name, Notation::default())
        };
        (!pairs.is_empty()).then_some((front, topic))
    }
}

fn list_title(line: &str) -> Option<(&str, Topic)> {
    let (rest, replicas) = line.strip_suffix(" replicas")?.rsplit_once(" partitions, ")?;
    let (rest, partitions) = rest.rsplit_once(", ")?;
    let rest = rest.trim_end_matches(" (internal)");
    let (front, name) = rest.rsplit_once(' ').unwrap_or(("", rest));
    let topic = Topic {
        partition_count: Some(values::partition_count(partitions)?),
        replication_factor: values::replication_factor(replicas),
        ..Topic::new(name, Notation::default())
    };
    Some((front, topic))
}

impl TopicTable {
    pub(super) fn read_row(&mut self, line: usize, row: &str, found: &mut PasteBuilder) -> bool {
        let cells = cells(row);
        match (&mut self.rows, cells.as_slice()) {
            (Rows::Topics, [name, partitions, replicas]) => {
                let topic = Topic {
                    partition_count: values::partition_count(partitions),
                    replication_factor: values::replication_factor(replicas),
                    ..Topic::new(name, Notation::default())
                };
                let is_read = topic.partition_count.is_some() && found.topics.add_topic(topic);
                found.topics.current = None;
                if is_read {
                    found.read_from(self.tool);
                }
                is_read
            }
            (Rows::Settings(topic, has_rows), [name, value, rest @ ..]) if is_setting_name(name) => {
                let origin = match rest.last() {
                    Some(&"DYNAMIC_TOPIC_CONFIG") => ValueOrigin::Written,
                    Some(source) if source.ends_with("_CONFIG") => ValueOrigin::Inherited,
                    _ => ValueOrigin::Printed,
                };
                found.set(&mut topic.settings, name, value, origin);
                *has_rows |= rest.is_empty() || origin != ValueOrigin::Printed || Role::Topic.settings().contains(name);
                true
            }
            (Rows::Partitions(_, partitions), [index, ..]) if index.parse::<u64>().is_ok() => {
                match partition(&self.header, &cells, found) {
                    Some(partition) => partitions.push((line, partition)),
                    None => found.mark_unreadable(self.tool, line),
                }
                true
            }
            _ => false,
        }
    }

    pub(super) fn close(self, found: &mut PasteBuilder) {
        match self.rows {
            Rows::Settings(mut topic, true) => {
                // kafkactl prints each value that is not the default. rpk prints only those that the broker has, and
                // Redpanda has no min.insync.replicas.
                topic.has_all_settings = self.tool == KAFKACTL || topic.settings.knows_replication();
                found.remark_if_nameless(&topic.name);
                found.topics.add_topic(topic);
                found.read_from(self.tool);
            }
            Rows::Partitions(name, partitions) if !partitions.is_empty() => {
                found.remark_if_nameless(&name);
                let is_whole = partitions
                    .iter()
                    .zip(0..)
                    .all(|((_, partition), index)| partition.index == index);
                let count = found
                    .topics
                    .partition_count(&name)
                    .filter(|count| *count as usize > partitions.len());
                found.topics.add_topic(Topic {
                    partition_count: count.or(is_whole.then_some(partitions.len() as u32)),
                    ..Topic::new(&name, Notation::default())
                });
                for (line, partition) in partitions {
                    if self.header.has("IN-SYNC-REPLICAS") {
                        found.add_partition(self.tool, line, &name, partition);
                    } else if found.add_partition_as_it_is(self.tool, line, &name, partition) {
                        found.remark("rpk does not print which replicas are in sync.");
                    }
                }
            }
            _ => {}
        }
    }
}

fn is_setting_name(word: &str) -> bool {
    word.contains(['.', '_'])
        && word
            .bytes()
            .all(|byte| byte.is_ascii_lowercase() || byte.is_ascii_digit() || b"._".contains(&byte))
}

fn partition(header: &Header, cells: &[&str], found: &mut PasteBuilder) -> Option<Partition> {
    let index = values::partition_index(cells[0])?;
    let leader_column = header.column_index("LEADER")?;
    if header.has("OLDEST-OFFSET") {
        return kafkactl_partition(index, cells.get(leader_column..)?);
    }
    // A column before the replica lists can be empty, so the lists are found by their brackets, not by column index.
    let mut lists = cells
        .iter()
        .filter(|cell| cell.starts_with('['))
        .map(|list| values::nodes(list));
    let replicas = lists.next()??;
    let second = lists.next().flatten();
    if header.has("OFFLINE-REPLICAS") {
        found.offline.extend(second.iter().flatten());
    }
    Some(Partition {
        index,
        leader: values::leader(cells.get(leader_column)?)?,
        replicas,
        isr: second.filter(|_| header.has("IN-SYNC-REPLICAS")),
        ..Partition::default()
    })
}

/// Parses a partition row of kafkactl. `cells` begin at the leader column, which has the leader's address, or nothing
/// if there is no leader.
fn kafkactl_partition(index: u32, cells: &[&str]) -> Option<Partition> {
    let has_leader = values::nodes(cells.first()?).is_none();
    let lists = &cells[usize::from(has_leader)..];
    let isr: Option<Vec<NodeNumber>> = values::nodes(lists.get(1).copied().unwrap_or_default());
    Some(Partition {
        index,
        leader: match isr.as_deref() {
            _ if !has_leader => Leader::None,
            Some([only]) => Leader::Broker(*only),
            _ => Leader::Unknown,
        },
        replicas: values::nodes(lists.first()?)?,
        isr,
        ..Partition::default()
    })
}
