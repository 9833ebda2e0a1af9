//! The table *If this fails*: what stops when each broker or zone fails. It is computed with the controller's election
//! rules, without a simulated run.

mod outcome;
mod zones;

pub use outcome::{Elections, PartitionOutcome};
pub use zones::{Zone, zones};

use crate::cluster::NodeNumber;
use crate::partition_list::PartitionList;
use crate::phrases::{self, and_list};
use crate::state::ClusterState;
use partitura_format::capitalised;
use std::collections::BTreeMap;
use tiny_sort::stable::sort;

/// The effects of a failure, with a row for each broker and each zone.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct FailureTable {
    /// The rows of the brokers, then those of the zones. Empty if no partition has a leader.
    pub rows: Vec<FailureRow>,
    /// Notes for the user on the assumptions behind the table.
    pub notes: Vec<String>,
}

/// The effects of some brokers failing together. A partition that is already offline, or already refuses writes, is not
/// counted as such.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct FailureRow {
    /// The row's label, such as `Broker 3` or `Zone a (1, 4)`.
    pub label: String,
    /// The brokers that fail.
    pub brokers: Vec<NodeNumber>,
    /// Whether all the row's brokers are already down, so that nothing changes.
    pub is_down: bool,
    /// Whether no controller is left to elect leaders.
    pub loses_quorum: bool,
    /// The partitions that have no leader afterwards.
    pub offline: PartitionList,
    /// The partitions that have a leader afterwards, but acknowledge no write with `acks=all`.
    pub refusing: PartitionList,
    /// The partitions that get a leader that was not in sync, and so lose records.
    pub unclean: PartitionList,
    /// The partitions that have no replica anywhere else.
    pub only_replica: PartitionList,
    /// The partitions that get another leader.
    pub new_leader: PartitionList,
}

/// A column of the failure table.
pub struct FailureColumn {
    /// The column's heading.
    pub name: &'static str,
    /// The column's name in JSON.
    pub field: &'static str,
    /// Whether the column lists partitions that are harmed, and not just given a new leader.
    pub is_harm: bool,
    /// Returns the column's cell in a row.
    pub cell: fn(&FailureRow) -> &PartitionList,
}

/// The columns, with the worst harm first.
#[rustfmt::skip]
pub const FAILURE_COLUMNS: [FailureColumn; 5] = [
    FailureColumn { name: "Lose records", field: "lose_records", is_harm: true, cell: |row| &row.unclean },
    FailureColumn { name: "Offline", field: "offline", is_harm: true, cell: |row| &row.offline },
    FailureColumn { name: "Refuse acks=all", field: "refuse_acks_all", is_harm: true, cell: |row| &row.refusing },
    FailureColumn { name: "Only replica", field: "only_copy", is_harm: true, cell: |row| &row.only_replica },
    FailureColumn { name: "Change leader", field: "change_leader", is_harm: false, cell: |row| &row.new_leader },
];

impl FailureTable {
    /// Builds the table from the partitions of all topics whose replication factor is known.
    pub fn from_state(state: &ClusterState) -> Self {
        let mut partitions = state.placed_topics().flat_map(|topic| &topic.partitions).peekable();
        if partitions.peek().is_none() {
            return Self::default();
        }
        if partitions.all(|partition| partition.leader.is_none()) {
            return Self {
                rows: Vec::new(),
                notes: vec!["No partition has a leader now, so no failure can stop more.".to_owned()],
            };
        }
        let zones = zones(state);
        let brokers = state.brokers.ids.iter().map(|id| (format!("Broker {id}"), vec![*id]));
        let failing = brokers.chain(zones.iter().map(|zone| (zone.label(), zone.brokers.clone())));
        let mut rows: Vec<FailureRow> = failing
            .map(|(label, brokers)| FailureRow::new(state, label, brokers))
            .collect();
        count_into(&mut rows, state);
        let notes = notes(&rows, state, zones.iter().any(|zone| zone.is_guess));
        Self { rows, notes }
    }
}

impl FailureRow {
    fn new(state: &ClusterState, label: String, brokers: Vec<NodeNumber>) -> Self {
        let is_down = brokers.iter().all(|id| state.brokers.is_down(*id));
        Self {
            label,
            is_down,
            loses_quorum: !is_down && !state.brokers.has_controller_without(&brokers),
            brokers,
            ..Self::default()
        }
    }

    /// The topic that is hit hardest; `None` if no partition notices the failure.
    pub fn worst_topic(&self) -> Option<&str> {
        let list = FAILURE_COLUMNS
            .iter()
            .map(|column| (column.cell)(self))
            .find(|list| !list.is_empty())?;
        let worst = list.topics.iter().rev().max_by_key(|(_, indexes)| indexes.len());
        worst.map(|(topic, _)| topic.as_str())
    }
}

fn count_into(rows: &mut [FailureRow], state: &ClusterState) {
    let mut rows_of: BTreeMap<NodeNumber, Vec<usize>> = BTreeMap::new();
    for (index, row) in rows.iter().enumerate().filter(|(_, row)| !row.is_down) {
        row.brokers
            .iter()
            .for_each(|id| rows_of.entry(*id).or_default().push(index));
    }
    let mut elections = Elections::new(state);
    let mut concerned = Vec::new();
    for topic in state.placed_topics() {
        for partition in &topic.partitions {
            concerned.clear();
            concerned.extend(
                partition
                    .replicas
                    .iter()
                    .filter_map(|id| rows_of.get(id))
                    .flatten()
                    .copied(),
            );
            sort(&mut concerned);
            concerned.dedup();
            let before = elections.before_failure(topic, partition);
            for &index in &concerned {
                let row = &mut rows[index];
                let outcome = elections.outcome_from(before, partition, &row.brokers);
                let lists = [
                    (outcome.goes_offline, &mut row.offline),
                    (outcome.starts_refusing, &mut row.refusing),
                    (outcome.is_unclean, &mut row.unclean),
                    (outcome.is_only_replica, &mut row.only_replica),
                    (
                        outcome.leader.is_some() && outcome.leader != partition.leader,
                        &mut row.new_leader,
                    ),
                ];
                for (_, list) in lists.into_iter().filter(|(counts, _)| *counts) {
                    list.push(&topic.name, partition.index);
                }
            }
        }
    }
}

fn notes(rows: &[FailureRow], state: &ClusterState, are_zones_guessed: bool) -> Vec<String> {
    let mut notes = Vec::new();
    let quorum = state
        .brokers
        .quorum
        .as_ref()
        .filter(|_| rows.iter().any(|row| row.loses_quorum));
    if let Some(quorum) = quorum {
        let who = if quorum.size == 1 {
            capitalised(&format!(
                "{} is the only controller. If it fails,",
                phrases::brokers(&quorum.combined)
            ))
        } else {
            let labels = rows
                .iter()
                .filter(|row| row.loses_quorum)
                .map(|row| row.label.to_lowercase());
            format!(
                "The controllers lose their majority if one of these fails: {}. Then",
                and_list(labels)
            )
        };
        notes.push(format!(
            "{who} no leader is elected until it is back. It also stays in each ISR, so writes with acks=all wait for \
             it."
        ));
    }
    if let Some(quorum) = state
        .brokers
        .quorum
        .as_ref()
        .filter(|quorum| quorum.size < 3 && quorum.combined.is_empty())
    {
        let which = if quorum.size == 1 {
            "There is only one controller. While it is down"
        } else {
            "Two controllers need each other. While one is down"
        };
        notes.push(format!(
            "{which}, no leader is elected and no ISR changes. Each broker that fails then stops all its partitions."
        ));
    }
    if rows.iter().any(|row| !row.unclean.is_empty()) {
        let why = "A partition loses records if unclean election is on, and its new leader was not in sync.";
        notes.push(why.to_owned());
    }
    if rows.iter().any(|row| !row.only_replica.is_empty()) {
        notes.push("An only replica is lost for good with its disk.".to_owned());
    }
    if state.placed_topics().any(|topic| topic.min_isr.is_none()) {
        notes.push(
            "Where min.insync.replicas is not known, it is taken to be 1. More partitions may refuse.".to_owned(),
        );
    }
    if are_zones_guessed {
        notes.push("The zones are a guess from where the replicas are.".to_owned());
    }
    notes
}
