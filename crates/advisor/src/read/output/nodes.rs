//! Lists of controllers and brokers: `kafka-metadata-quorum`, `kafka-cluster`, `kafka-broker-api-versions`, and the
//! tables of rpk and kafkactl.

use super::found::PasteBuilder;
use super::lines::{Line, Prefix};
use super::table::{Header, cells};
use super::{OutputReader, Section, values};
use crate::cluster::{Controllers, NodeNumber};
use tiny_sort::stable::sort;

const QUORUM: &str = "kafka-metadata-quorum";
const API_VERSIONS: &str = "kafka-broker-api-versions";
/// The labels of `kafka-metadata-quorum describe --status` whose values the advisor ignores.
const OTHER_LABELS: [&str; 6] = [
    "ClusterId:",
    "LeaderId:",
    "LeaderEpoch:",
    "HighWatermark:",
    "MaxFollowerLag:",
    "MaxFollowerLagTimeMs:",
];
/// A voter counts as silent if its last fetch is this much older than the newest one. A running voter fetches at least
/// twice a second.
const SILENT_MS: u64 = 60_000;
const MAX_VOTERS: usize = 99;
/// A list of nodes is wrapped into no more lines than this.
const MAX_PIECES: usize = 100;

/// The parser state for a table with one broker or controller in each row.
pub(super) struct NodeTable {
    tool: &'static str,
    header: Header,
    voters: Vec<NodeNumber>,
    /// The last fetch timestamp of each voter in milliseconds, or -1 if it has never fetched.
    fetches: Vec<(NodeNumber, i64)>,
}

impl Controllers {
    /// Builds the controller quorum from the voter ids. Returns `None` if there are none, or more than `MAX_VOTERS`.
    pub(super) fn from_voters(mut ids: Vec<NodeNumber>) -> Option<Self> {
        sort(&mut ids);
        ids.dedup();
        (1..=MAX_VOTERS).contains(&ids.len()).then_some(Self {
            count: ids.len() as u32,
            ids,
            combined: 0,
        })
    }
}

pub(super) fn table(header: &Header) -> Option<Section> {
    let tool = if header.has_all(&["LOGENDOFFSET", "LAG", "STATUS"]) {
        QUORUM
    } else if header.has("IS-ALIVE") {
        "rpk"
    } else if header.column_index("ID") != Some(0) {
        return None;
    } else if header.has_all(&["HOST", "PORT", "ENDPOINT-TYPE"]) {
        "kafka-cluster"
    } else if header.is(&["ID", "HOST", "PORT"]) || header.is(&["ID", "HOST", "PORT", "RACK"]) {
        "rpk"
    } else if header.is(&["ID", "ADDRESS"]) {
        "kafkactl"
    } else {
        return None;
    };
    Some(Section::Nodes(NodeTable {
        tool,
        header: header.clone(),
        voters: Vec::new(),
        fetches: Vec::new(),
    }))
}

impl NodeTable {
    pub(super) fn read_row(&mut self, row: &str, found: &mut PasteBuilder) -> bool {
        let cells = cells(row);
        // rpk marks the controller with a star.
        let Some(id) = cells.first().and_then(|id| values::node(id.trim_end_matches('*'))) else {
            return false;
        };
        let cell = |name| cells.get(self.header.column_index(name)?).copied();
        let has_port = cell("PORT")
            .or_else(|| Some(cell("ADDRESS")?.rsplit_once(':')?.1))
            .is_some_and(|port| port.parse::<u16>().is_ok());
        match cells.last().copied() {
            Some("Leader" | "Follower") if self.tool == QUORUM => {
                self.voters.push(id);
                let fetched = cell("LASTFETCHTIMESTAMP").and_then(|time| time.parse().ok());
                let fetched = if cell("LOGENDOFFSET") == Some("-1") {
                    Some(-1)
                } else {
                    fetched
                };
                self.fetches.extend(fetched.map(|fetched| (id, fetched)));
            }
            Some("Observer") if self.tool == QUORUM => _ = found.cluster.brokers.named.entry(id).or_default(),
            // The rack can be empty, so the index of a later cell is not known.
            _ if self.header.has("IS-ALIVE") => match cells.iter().find_map(|cell| cell.parse().ok()) {
                Some(is_alive) => add_broker(
                    id,
                    cell("RACK")
                        .filter(|_| cells.len() == self.header.len())
                        .unwrap_or_default(),
                    is_alive,
                    found,
                ),
                None => return false,
            },
            _ if !has_port => return false,
            Some("controller") => self.voters.push(id),
            _ => add_broker(
                id,
                cell("RACK").unwrap_or_default(),
                cell("STATE") != Some("fenced"),
                found,
            ),
        }
        found.read_from(self.tool);
        true
    }

    pub(super) fn close(self, found: &mut PasteBuilder) {
        if let Some(latest) = self.fetches.iter().map(|(_, fetched)| *fetched).max() {
            let silent = self
                .fetches
                .iter()
                .filter(|(_, fetched)| *fetched < 0 || latest.abs_diff(*fetched) > SILENT_MS);
            found.cluster.silent_controllers = Some(silent.map(|(id, _)| *id).collect());
        }
        found.cluster.controllers = Controllers::from_voters(self.voters).or(found.cluster.controllers.take());
    }
}

fn add_broker(id: NodeNumber, rack: &str, is_up: bool, found: &mut PasteBuilder) {
    let broker = found.cluster.brokers.named.entry(id).or_default();
    broker.rack = values::rack(rack).or(broker.rack.take());
    broker.is_up = Some(is_up);
}

impl<'a> OutputReader<'a> {
    pub(super) fn read_nodes(&mut self, line: &'a Line<'a>) -> bool {
        let text = &*line.text;
        if let Some((front, list)) = text.split_once("CurrentVoters:") {
            match self.node_list(front, list).and_then(Controllers::from_voters) {
                Some(voters) => {
                    self.found.cluster.controllers = Some(voters);
                    self.found.read_from(QUORUM);
                }
                None => self.found.mark_unreadable(QUORUM, line.number),
            }
            return true;
        }
        if let Some((front, list)) = text
            .split_once("CurrentObservers:")
            .or_else(|| text.split_once("Observers:  "))
        {
            let observers = self.node_list(front, list);
            let named = &mut self.found.cluster.brokers.named;
            observers
                .iter()
                .flatten()
                .for_each(|id| _ = named.entry(*id).or_default());
            return observers.is_some();
        }
        let has_label = |label: &&str| values::around_word(text, label).is_some_and(|(_, value)| !value.contains(' '));
        OTHER_LABELS.iter().any(has_label) || self.read_api_versions(text)
    }

    /// Reads a list of node ids: `[1,2,3]`, or the objects that Kafka prints since 3.9, which are long and often
    /// wrapped.
    fn node_list(&mut self, front: &'a str, start: &str) -> Option<Vec<NodeNumber>> {
        self.begin(front, Section::None);
        let is_closed = |list: &str| list.matches('[').count() == list.matches(']').count();
        let mut list = start.trim().to_owned();
        let mut pieces = self.ahead.iter().take(MAX_PIECES);
        while !is_closed(&list) {
            let piece = &pieces.next().filter(|line| !line.text.contains("Observers:"))?.text;
            list.push_str(Prefix::new(front).strip(piece).trim());
        }
        self.ahead = &self.ahead[self.ahead.len().min(MAX_PIECES) - pieces.len()..];
        if !list.contains('{') && !list.contains("id=") {
            // A tool that reads the log is an observer with the id -1.
            return values::nodes(&list.replace("-1,", "").replace(",-1", "").replace("-1", ""));
        }
        let list = list.replace("(id=", "\"id\":");
        let id = |text: &str| values::node(text.trim_start().split([',', '}', ' ']).next()?);
        Some(list.split("\"id\":").skip(1).filter_map(id).collect())
    }

    /// Reads `host:9092 (id: 1 rack: a isFenced: false) -> (`, or skips one of the API version lines below it. Returns
    /// whether `text` is either.
    fn read_api_versions(&mut self, text: &str) -> bool {
        let Some((node, answer)) = text.split_once(" (id: ").and_then(|(_, rest)| rest.split_once(") -> ")) else {
            return text.contains("): ") && (text.contains(" [usable: ") || text.contains("): UNSUPPORTED"));
        };
        let words: Vec<&str> = node.split(' ').collect();
        let Some(id) = values::node(words[0]) else {
            return false;
        };
        let is_up = answer.starts_with('(') && !node.contains("isFenced: true");
        add_broker(id, words.get(2).copied().unwrap_or_default(), is_up, &mut self.found);
        self.found.read_from(API_VERSIONS);
        true
    }
}
