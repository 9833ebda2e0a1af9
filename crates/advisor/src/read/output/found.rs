//! Collects the data from all tool outputs in one paste, and builds the [`Paste`] from it.

use super::describe::LineWidths;
use super::group_readings::GroupReadings;
use super::json::Plans;
use super::topic_drafts::TopicDrafts;
use crate::cluster::{Cluster, KafkaVersion, Leader, NodeNumber, NotKept, Partition, Role, Settings, ValueOrigin};
use crate::load::DEFAULT_INTERVAL_SECONDS;
use crate::read::{Paste, Refusal, commands};
use partitura_format::listed;
use std::collections::BTreeSet;

/// The placeholder name for a topic that neither the output nor its command names.
const NAMELESS_TOPIC: &str = "topic";
/// The maximum number of line numbers that one warning lists.
const MAX_NAMED_LINES: usize = 5;

/// The data parsed so far from the tool outputs in a paste.
#[derive(Default)]
pub(super) struct PasteBuilder {
    /// The cluster without its topics and groups, which `finish` adds.
    pub(super) cluster: Cluster,
    pub(super) topics: TopicDrafts,
    pub(super) groups: GroupReadings,
    pub(super) plans: Plans,
    pub(super) widths: LineWidths,
    /// The duration of the last `sleep` command in the paste.
    pub(super) sleep_seconds: Option<u32>,
    /// The brokers with a replica that a tool calls offline.
    pub(super) offline: BTreeSet<NodeNumber>,
    /// The brokers that run, if a tool has listed all of them.
    pub(super) running: Option<BTreeSet<NodeNumber>>,
    /// Whether output of `kafka-topics --describe` came after the list in `running`.
    pub(super) is_running_outdated: bool,
    /// Whether the current line is a comment. A configuration file can quote tool output in its comments.
    pub(super) is_in_comment: bool,
    /// A description of the first table that was recognised but skipped as useless.
    pub(super) left_out: Option<&'static str>,
    /// The tools of which something was read, in order.
    tools: Vec<&'static str>,
    /// The tool whose header or damaged line was seen.
    seen_tool: Option<&'static str>,
    remarks: Vec<String>,
    cautions: Vec<String>,
    unread_lines: Vec<usize>,
    lines_without_isr: Vec<usize>,
}

impl PasteBuilder {
    /// Records that output of `tool` was read successfully.
    pub(super) fn read_from(&mut self, tool: &'static str) {
        if !self.tools.contains(&tool) {
            self.tools.push(tool);
        }
    }

    /// Records that the text comes from `tool`, even if none of it can be read.
    pub(super) fn mark_seen(&mut self, tool: &'static str) {
        if !self.is_in_comment {
            self.seen_tool.get_or_insert(tool);
        }
    }

    /// Records that line number `line` comes from `tool` but cannot be read.
    pub(super) fn mark_unreadable(&mut self, tool: &'static str, line: usize) {
        self.mark_seen(tool);
        self.unread_lines.push(line);
    }

    pub(super) fn remark(&mut self, sentence: &str) {
        add_once(&mut self.remarks, sentence);
    }

    pub(super) fn caution(&mut self, sentence: &str) {
        add_once(&mut self.cautions, sentence);
    }

    pub(super) fn set_version(&mut self, version: KafkaVersion) {
        if self.cluster.brokers.version != Some(KafkaVersion::Since37) {
            self.cluster.brokers.version = Some(version);
        }
    }

    /// Stores a setting in `settings`, if the advisor uses it. Returns `false` if the value is invalid.
    pub(super) fn set(&mut self, settings: &mut Settings, name: &str, value: &str, origin: ValueOrigin) -> bool {
        let Err(NotKept::WrongValue(name)) = settings.set(name, name, value, origin) else {
            return true;
        };
        // A broker prints `null` for a setting that its role does not have.
        if settings.role == Role::Topic || value != "null" {
            self.caution(&format!("A value of {name} could not be read."));
        }
        false
    }

    /// Returns the topic for an output that names none: the current topic, else `named` from the command line, else a
    /// placeholder.
    pub(super) fn topic_name(&mut self, named: Option<&str>) -> String {
        self.topics
            .current_name()
            .or(named)
            .unwrap_or(NAMELESS_TOPIC)
            .to_owned()
    }

    /// Adds a remark for the user if `topic` is the placeholder name from [`PasteBuilder::topic_name`].
    pub(super) fn remark_if_nameless(&mut self, topic: &str) {
        if topic == NAMELESS_TOPIC {
            self.remark("The output does not name its topic, so it is called “topic”. Paste its command, too.");
        }
    }

    /// Adds the partition from one line of output. An ISR that lacks the leader counts as truncated and is dropped. A
    /// missing or dropped ISR leads to a warning.
    pub(super) fn add_partition(&mut self, tool: &'static str, line: usize, topic: &str, mut partition: Partition) {
        let has_leader = |isr: &Vec<NodeNumber>| match partition.leader {
            Leader::Broker(leader) => isr.contains(&leader),
            Leader::Unknown => !isr.is_empty(),
            Leader::None => true,
        };
        let is_outside = |isr: &Vec<NodeNumber>| isr.iter().any(|node| !partition.replicas.contains(node));
        partition.isr = partition.isr.take().filter(|isr| has_leader(isr) || is_outside(isr));
        let lacks_isr = partition.isr.is_none();
        if self.add_partition_as_it_is(tool, line, topic, partition) && lacks_isr {
            self.lines_without_isr.push(line);
        }
    }

    /// Adds a partition without checking its ISR, as needed for a tool that prints none. Returns `false` if the
    /// partition is invalid.
    pub(super) fn add_partition_as_it_is(
        &mut self,
        tool: &'static str,
        line: usize,
        topic: &str,
        partition: Partition,
    ) -> bool {
        let is_offline = partition.leader == Leader::None;
        let is_added = self.topics.add_partition(topic, partition);
        if is_added {
            self.read_from(tool);
        } else {
            self.mark_unreadable(tool, line);
            if is_offline {
                self.caution("A line that could not be read shows a partition without a leader. It is offline.");
            }
        }
        is_added
    }

    /// Builds the parsed paste. Returns a `Refusal` if a tool was recognised but nothing usable was read, and `None` if
    /// no line came from a tool.
    pub(super) fn finish(mut self) -> Option<Result<Paste, Refusal>> {
        let proposed_brokers = self.plans.proposed_brokers();
        std::mem::take(&mut self.plans).add_to(&mut self);
        std::mem::take(&mut self.groups).add_to(&mut self);
        if self.tools.is_empty() {
            return self.refusal().map(Err);
        }
        if self.topics.has_replaced() {
            self.remark("The text describes a topic more than once. The last description counts, as far as it goes.");
        }
        self.cluster.topics = std::mem::take(&mut self.topics).finish();
        self.mark_stopped_brokers();
        self.name_brokers_without_replicas(&proposed_brokers);
        if !self.cluster.groups.is_empty() {
            self.cluster.seconds_between_readings = self.sleep_seconds;
        }
        self.add_last_remarks();
        Some(Ok(Paste {
            format: format!("the output of {}", listed(&self.tools)),
            cluster: self.cluster,
            remarks: self.remarks,
            cautions: self.cautions,
            unread_lines: self.unread_lines,
        }))
    }

    fn refusal(&self) -> Option<Refusal> {
        if let Some(table) = self.left_out {
            let reason = format!("This is {table}.");
            return Some(Refusal::with_command(reason, commands::GROUPS));
        }
        let tool = self.seen_tool?;
        let reason = format!(
            "This looks like the output of {tool}, but no line of it could be read. Its lines may be cut off or \
             changed. {}",
            self.cautions.join(" ")
        );
        let command = if tool.contains("group") {
            commands::GROUPS
        } else {
            commands::TOPICS
        };
        Some(Refusal::with_command(reason.trim_end(), command))
    }

    fn mark_stopped_brokers(&mut self) {
        let mut stopped = std::mem::take(&mut self.offline);
        if stopped.is_empty() && self.running.is_none() {
            return;
        }
        let partitions = || self.cluster.topics.values().flat_map(|topic| &topic.partitions);
        let mut unlisted = BTreeSet::new();
        if let Some(running) = &self.running {
            let replicas = partitions().flat_map(|partition| &partition.replicas);
            unlisted.extend(
                replicas
                    .chain(self.cluster.brokers.named.keys())
                    .filter(|node| !running.contains(node)),
            );
        }
        if self.is_running_outdated {
            stopped.append(&mut unlisted);
        }
        // A broker may have come back. A replica is also offline if only its disk has failed.
        for broker in partitions().flat_map(Partition::running_replicas) {
            stopped.remove(&broker);
        }
        stopped.append(&mut unlisted);
        for broker in stopped {
            self.cluster.brokers.named.entry(broker).or_default().is_up = Some(false);
        }
    }

    fn name_brokers_without_replicas(&mut self, brokers: &BTreeSet<NodeNumber>) {
        let partitions = || self.cluster.topics.values().flat_map(|topic| &topic.partitions);
        if brokers.is_empty() {
            return;
        }
        let used = partitions().flat_map(|partition| partition.replicas.iter().copied());
        for broker in brokers - &used.collect() {
            self.cluster.brokers.named.entry(broker).or_default();
        }
    }

    fn add_remarks_about_readings(&mut self) {
        let groups = || self.cluster.groups.values();
        let has_two = groups().any(|group| group.offsets.values().any(|tables| tables.len() > 1));
        if groups().any(|group| group.has_partial_reading) {
            self.caution(
                "One reading of a group lacks partitions that the other has. It may be cut short, so the members, and \
                 the lag of those topics, come from the fuller reading. Those topics have no rates.",
            );
        }
        if has_two && self.sleep_seconds.is_none() {
            self.remark(&format!(
                "The text has two readings of a group and no sleep, so {DEFAULT_INTERVAL_SECONDS} s between them are assumed \
                 unless you give the time."
            ));
        }
    }

    fn add_last_remarks(&mut self) {
        self.add_remarks_about_readings();
        if let Some(table) = self.left_out {
            self.remark(&format!("The text also has {table}. It was left out."));
        }
        let lacks_partitions = self.cluster.topics.values().any(|topic| {
            let has_leaders = topic
                .partitions
                .iter()
                .any(|partition| partition.leader != Leader::Unknown);
            has_leaders && topic.partition_count != Some(topic.partitions.len() as u32)
        });
        if lacks_partitions {
            self.remark("Some topics lack their first line or partitions. Paste a describe without a filter.");
        }
        if !self.lines_without_isr.is_empty() {
            let lines = line_numbers(&self.lines_without_isr);
            self.caution(&format!(
                "The ISR in {lines} is cut off or lacks the leader, so it was left out."
            ));
        }
        if self.widths.seem_cut() {
            self.caution(
                "The longest lines all end in the same column. If the terminal has cut them, replicas are missing from \
                 the ISRs. Write the output to a file, and use that.",
            );
        }
    }
}

fn add_once(sentences: &mut Vec<String>, sentence: &str) {
    if !sentences.iter().any(|known| known == sentence) {
        sentences.push(sentence.to_owned());
    }
}

fn line_numbers(lines: &[usize]) -> String {
    let mut names: Vec<String> = lines.iter().take(MAX_NAMED_LINES).map(usize::to_string).collect();
    if lines.len() > MAX_NAMED_LINES {
        names.push(format!("{} more", lines.len() - MAX_NAMED_LINES));
    }
    let names: Vec<&str> = names.iter().map(String::as_str).collect();
    format!("{} {}", if lines.len() == 1 { "line" } else { "lines" }, listed(&names))
}
