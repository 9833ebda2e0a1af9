//! Outputs in JSON: plans for a reassignment, and `kcat -L -J`.

use super::found::PasteBuilder;
use super::lines::{Line, Prefix};
use super::{OutputReader, Section, kcat, values};
use crate::cluster::{Leader, NodeNumber, Partition};
use serde::Deserialize;
use std::cell::OnceCell;
use std::collections::BTreeSet;

const TOOL: &str = "kafka-reassign-partitions";

/// The state of the search for JSON objects in a paste, which avoids scanning a line twice.
pub(super) struct JsonSearch<'a> {
    text: &'a str,
    has_partitions: OnceCell<bool>,
    /// The last line number of the latest object that was not recognised. The search skips all lines up to this one.
    searched_until: usize,
    /// The kind of the next reassignment plan, according to the title that the tool printed above it.
    title: PlanKind,
}

impl<'a> JsonSearch<'a> {
    pub(super) fn new(text: &'a str) -> Self {
        Self {
            text,
            has_partitions: OnceCell::new(),
            searched_until: 0,
            title: PlanKind::Plain,
        }
    }
}

/// The kind of a reassignment plan. If a paste has several kinds, a later variant takes precedence.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
enum PlanKind {
    Proposed,
    #[default]
    Plain,
    Current,
}

#[derive(Deserialize)]
struct Plan {
    partitions: Vec<Assignment>,
}

#[derive(Deserialize)]
struct Assignment {
    topic: String,
    partition: u32,
    replicas: Vec<NodeNumber>,
}

#[derive(Deserialize)]
struct KcatMetadata {
    brokers: Vec<KcatNode>,
    topics: Vec<KcatTopic>,
}

#[derive(Deserialize)]
struct KcatNode {
    id: NodeNumber,
}

#[derive(Deserialize)]
struct KcatTopic {
    topic: String,
    partitions: Vec<KcatPartition>,
}

#[derive(Deserialize)]
struct KcatPartition {
    partition: u32,
    leader: i32,
    replicas: Vec<KcatNode>,
    isrs: Vec<KcatNode>,
    #[serde(default)]
    error: String,
}

/// The reassignment plans of a paste, each with its kind and the number of its first line.
#[derive(Default)]
pub(super) struct Plans {
    plans: Vec<(PlanKind, usize, Plan)>,
}

impl Plans {
    /// Returns the brokers in the proposed plans. They must exist, because `--generate` accepts only brokers of the
    /// cluster.
    pub(super) fn proposed_brokers(&self) -> BTreeSet<NodeNumber> {
        let proposals = self.plans.iter().filter(|(kind, ..)| *kind == PlanKind::Proposed);
        let assignments = proposals.flat_map(|(.., plan)| &plan.partitions);
        let brokers = assignments.flat_map(|one| one.replicas.iter().copied());
        brokers.filter(|broker| i32::try_from(*broker).is_ok()).collect()
    }

    /// Adds the current replica assignment to `found` if the paste has it, and otherwise the planned one.
    pub(super) fn add_to(self, found: &mut PasteBuilder) {
        let Some(best) = self.plans.iter().map(|(kind, ..)| *kind).max() else {
            return;
        };
        let topics = self
            .plans
            .iter()
            .flat_map(|(.., plan)| &plan.partitions)
            .map(|one| one.topic.as_str());
        let described: BTreeSet<&str> = topics.filter(|topic| found.topics.has_partitions(topic)).collect();
        for (_, line, plan) in self.plans.iter().filter(|(kind, ..)| *kind == best) {
            for assignment in &plan.partitions {
                if described.contains(assignment.topic.as_str()) {
                    found.remark("A plan for a reassignment was left out, because the text also describes its topic.");
                    continue;
                }
                let partition = Partition {
                    index: assignment.partition,
                    replicas: assignment.replicas.clone(),
                    ..Partition::default()
                };
                found.add_partition_as_it_is(TOOL, *line, &assignment.topic, partition);
                found.remark(if best == PlanKind::Current {
                    "This is the assignment that the tool calls current: the one before the move. It has no leaders \
                     and no ISRs."
                } else {
                    "This is the assignment after the planned move. It has no leaders and no ISRs, and may lack \
                     partitions."
                });
            }
        }
    }
}

impl<'a> OutputReader<'a> {
    /// Reads a JSON object that begins in `line`, or the title of a reassignment plan. Returns whether either was
    /// recognised.
    pub(super) fn read_json(&mut self, line: &'a Line<'a>) -> bool {
        let titles = [
            ("Current partition replica assignment", PlanKind::Current),
            ("Proposed partition reassignment configuration", PlanKind::Proposed),
        ];
        let (front, object) = line.text.split_at(line.text.find('{').unwrap_or(line.text.len()));
        let title = titles
            .iter()
            .find_map(|(title, kind)| Some((front.trim_end_matches([' ', ':']).strip_suffix(title)?, *kind)));
        if let Some((front, kind)) = title {
            self.begin(front, Section::None);
            self.found.mark_seen(TOOL);
            self.json_search.title = kind;
        }
        let search = &self.json_search;
        if object.is_empty()
            || line.number <= search.searched_until
            || !search
                .has_partitions
                .get_or_init(|| search.text.contains("\"partitions\""))
        {
            return title.is_some();
        }
        let (json, line_count) = self.object_text(object, Prefix::new(front));
        if let Ok(plan) = serde_json::from_str::<Plan>(&json) {
            self.found.mark_seen(TOOL);
            self.found
                .plans
                .plans
                .push((std::mem::take(&mut self.json_search.title), line.number, plan));
        } else if let Ok(metadata) = serde_json::from_str(&json) {
            add_metadata(&metadata, line.number, &mut self.found);
        } else {
            let start: String = json.split_ascii_whitespace().take(20).collect();
            if start.contains("\"partitions\":[{\"topic\":") {
                self.found.mark_unreadable(TOOL, line.number);
            }
            self.json_search.searched_until = self.ahead[..line_count].last().unwrap_or(line).number;
            return title.is_some();
        }
        self.ahead = &self.ahead[line_count..];
        true
    }

    /// The text up to the closing brace, and the number of further lines that it takes. The lines are joined without a
    /// break, because a terminal can wrap one anywhere.
    fn object_text(&self, first: &'a str, prefix: Prefix) -> (String, usize) {
        let mut json = String::new();
        let mut depth = 0_usize;
        let further = self.ahead.iter().map(|line| prefix.strip(&line.text));
        for (line_count, piece) in [first].into_iter().chain(further).enumerate() {
            let end = piece.bytes().position(|byte| {
                depth = depth + usize::from(byte == b'{') - usize::from(byte == b'}');
                depth == 0
            });
            json.push_str(end.map_or(piece, |end| &piece[..=end]));
            if end.is_some() {
                return (json, line_count);
            }
        }
        (json, self.ahead.len())
    }
}

fn add_metadata(metadata: &KcatMetadata, line: usize, found: &mut PasteBuilder) {
    let ids = |nodes: &[KcatNode]| nodes.iter().map(|node| node.id).collect::<Vec<_>>();
    for topic in &metadata.topics {
        let count = values::partition_count(&topic.partitions.len().to_string());
        kcat::add_topic(&topic.topic, count, line, found);
        for one in &topic.partitions {
            kcat::caution_about_error(&one.error, found);
            let partition = Partition {
                index: one.partition,
                leader: one.leader.try_into().map_or(Leader::None, Leader::Broker),
                replicas: ids(&one.replicas),
                isr: Some(ids(&one.isrs)),
                ..Partition::default()
            };
            found.add_partition(kcat::TOOL, line, &topic.topic, partition);
        }
    }
    let mut brokers = kcat::Metadata::default();
    brokers.broker_count = Some(metadata.brokers.len());
    brokers.brokers.extend(ids(&metadata.brokers));
    brokers.close(found);
}
