//! How a consumer group keeps up with a topic: its lag and, given two snapshots of its offsets, its rates.

mod progress;
mod rates;

pub(crate) use progress::{Progress, STUCK_LAG};
pub use rates::{MemberRates, Pace, Rates};

use crate::cluster::{Cluster, Group, GroupState, OffsetTable, PartitionOffsets};
use crate::phrases::{and_list, per_second};
use partitura_format::grouped;
use std::collections::{BTreeMap, BTreeSet};

/// The default interval between two snapshots of a group's offsets, unless the pasted text or the user gives another.
/// The suggested commands wait this long.
pub const DEFAULT_INTERVAL_SECONDS: u32 = 60;

/// The lag and the rates of one consumer group on one topic.
#[derive(Debug, Clone, PartialEq)]
#[allow(missing_docs)] // Plain data.
pub struct GroupLoad {
    /// The name of the group. It is empty if the tool does not print it.
    pub group: String,
    /// The name of the topic. It is empty if no offsets of the group are known.
    pub topic: String,
    pub state: GroupState,
    /// The number of members in the group, if known.
    pub members: Option<u32>,
    /// The number of members without a partition.
    pub idle_members: u32,
    /// The latest snapshot of the group's offsets in this topic.
    pub offsets: OffsetTable,
    /// Whether the latest snapshot shows that no member owns a partition of the topic. Always false during a rebalance.
    pub has_no_owner: bool,
    /// The seconds between the two offset snapshots.
    pub seconds: u32,
    /// The lag of each partition in which the group has committed.
    pub lags: BTreeMap<u32, u64>,
    /// The non-empty partitions in which the group has no committed offset.
    pub uncommitted: Vec<u32>,
    /// Whether the group committed anything between the two offset snapshots. Even a group without members can, if its
    /// consumers assign partitions manually.
    pub commits: bool,
    /// What has happened to the commit of each partition. Empty without two offset snapshots.
    pub(crate) progress: BTreeMap<u32, Progress>,
    /// Whether the group has rebalanced or lost a member between the two offset snapshots.
    pub has_rebalanced: bool,
    /// Whether one of the two offset snapshots lacks partitions, so that no rates can be computed.
    pub is_partial: bool,
    /// The produce and commit rates. `None` without two offset snapshots, or if nothing was produced or committed
    /// between them.
    pub rates: Option<Rates>,
}

impl GroupLoad {
    /// Returns an entry for each group and each of its topics: active groups before empty ones, then the largest lag
    /// first. `seconds` is the interval between two offset snapshots.
    pub fn all(cluster: &Cluster, seconds: u32) -> Vec<Self> {
        let mut loads = Vec::new();
        for group in cluster.groups.values() {
            let topics = group
                .offsets
                .iter()
                .map(|(topic, readings)| (topic.as_str(), readings.as_slice()));
            let backlogs = progress::backlogs(group, seconds.max(1).into());
            let none = group.offsets.is_empty().then_some(("", [].as_slice()));
            loads.extend(
                topics
                    .chain(none)
                    .map(|(topic, readings)| Self::new(group, topic, readings, &backlogs, seconds)),
            );
        }
        loads.sort_by_cached_key(|load| {
            (
                load.state == GroupState::Empty && !load.commits,
                std::cmp::Reverse(load.lag()),
            )
        });
        loads
    }

    fn new(group: &Group, topic: &str, readings: &[OffsetTable], backlogs: &BTreeMap<u32, u64>, seconds: u32) -> Self {
        let lags = readings.last().into_iter().flatten();
        let uncommitted = lags
            .clone()
            .filter(|(_, offsets)| offsets.lag.is_none() && offsets.end > Some(0));
        let interval = f64::from(seconds.max(1));
        let progress = progress::by_partition(group, readings, backlogs, interval);
        let commits = progress
            .values()
            .any(|one| matches!(one, Progress::Advanced | Progress::WentBack));
        let reads_others = group.state == GroupState::Stable && group.members.is_some() && group.owners() > 0;
        Self {
            uncommitted: uncommitted.map(|(index, _)| *index).collect(),
            offsets: readings.last().cloned().unwrap_or_default(),
            has_no_owner: group.state == GroupState::Empty
                || (reads_others && lags.clone().all(|(_, offsets)| offsets.member.is_none())),
            seconds,
            commits,
            group: group.name.clone(),
            topic: topic.to_owned(),
            state: group.state,
            members: group.members,
            idle_members: group.idle_members,
            is_partial: group.has_partial_reading && readings.len() < 2,
            lags: lags
                .filter_map(|(index, offsets)| Some((*index, offsets.lag?)))
                .collect(),
            rates: match readings {
                [before, after] => Rates::new(before, after, &progress, interval),
                _ => None,
            },
            progress,
            has_rebalanced: group.has_rebalanced && readings.len() == 2,
        }
    }

    pub(crate) fn partitions_at(&self, progress: Progress) -> Vec<u32> {
        let matching = self.progress.iter().filter(|(_, one)| **one == progress);
        matching.map(|(index, _)| *index).collect()
    }

    /// The lag of all partitions together; `None` if the group has committed nowhere.
    pub fn lag(&self) -> Option<u64> {
        self.lags.values().copied().reduce(u64::saturating_add)
    }

    /// The partitions whose committed offset is past the end of the log, each with the distance in records.
    pub fn past_the_end(&self) -> impl Iterator<Item = (u32, u64)> + '_ {
        let distance = |offsets: &PartitionOffsets| offsets.committed?.checked_sub(offsets.end?);
        let all = self
            .offsets
            .iter()
            .filter_map(move |(index, offsets)| Some((*index, distance(offsets)?)));
        all.filter(|(_, distance)| *distance > 0)
    }

    /// The sum of the lags as Kafka's tool prints them. A committed offset past the end has a negative lag.
    pub fn signed_lag(&self) -> Option<i64> {
        let ahead = self
            .past_the_end()
            .map(|(_, distance)| distance)
            .fold(0, u64::saturating_add);
        let signed = |records: u64| i64::try_from(records).unwrap_or(i64::MAX);
        Some(signed(self.lag()?) - signed(ahead))
    }

    /// The partition with the largest lag, and that lag. `None` if no partition lags.
    pub fn worst(&self) -> Option<(u32, u64)> {
        let lags = self.lags.iter().rev().map(|(index, lag)| (*index, *lag));
        lags.max_by_key(|(_, lag)| *lag).filter(|(_, lag)| *lag > 0)
    }

    /// The end offset of each partition that has one.
    pub fn end_offsets(&self) -> BTreeMap<u32, f64> {
        let ends = self.offsets.iter();
        ends.filter_map(|(index, offsets)| Some((*index, offsets.end? as f64)))
            .collect()
    }

    /// The number of members that are known to own a partition of the topic.
    pub fn owners(&self) -> usize {
        let owners: BTreeSet<u32> = self.offsets.values().filter_map(|offsets| offsets.member).collect();
        owners.len()
    }

    /// Whether the group is processing records, as far as its offset snapshots show.
    pub fn reads(&self) -> bool {
        self.commits || (self.state != GroupState::Empty && self.partitions_at(Progress::Stuck).is_empty())
    }

    /// The name of the group on the screen.
    pub fn label(&self) -> &str {
        if self.group.is_empty() {
            "(no name)"
        } else {
            &self.group
        }
    }

    /// The group's state as text: `stable`, `rebalancing` or `empty`.
    pub fn state_label(&self) -> &'static str {
        match self.state {
            GroupState::Stable => "stable",
            GroupState::Rebalancing => "rebalancing",
            GroupState::Empty => "empty",
        }
    }

    /// Returns the group's row in a table, with a cell for each of [`GroupLoad::COLUMNS`].
    pub fn cells(&self) -> [String; 6] {
        let members = match (self.members, self.idle_members) {
            (None, _) => "not known".to_owned(),
            (Some(members), 0) => members.to_string(),
            (Some(members), idle) => format!("{members} ({idle} idle)"),
        };
        let signed = |lag: i64| format!("{}{}", if lag < 0 { "-" } else { "" }, grouped(lag.unsigned_abs()));
        let worst = self
            .worst()
            .map(|(index, lag)| format!("P{index}, with {}", grouped(lag)));
        [
            self.label().to_owned(),
            self.topic.clone(),
            self.state_label().to_owned(),
            members,
            self.signed_lag().map_or_else(|| "not known".to_owned(), signed),
            worst.unwrap_or_else(|| "none".to_owned()),
        ]
    }

    /// The headings of a table of groups.
    pub const COLUMNS: [&str; 6] = ["Group", "Topic", "State", "Members", "Lag", "Worst partition"];

    /// Returns sentences that explain the group's state, lag and rates to the user.
    pub fn sentences(&self) -> Vec<String> {
        let mut sentences = Vec::from_iter(self.about_state().map(str::to_owned));
        if let (Some((index, max)), Some(lag)) = (self.worst(), self.lag())
            && self.lags.len() > 1
            && lag >= 100
            && max >= lag - lag / 10
        {
            sentences.push(format!("Nearly all of its lag is in partition {index}."));
        }
        if self.is_partial {
            sentences.push("One of its readings seems to be cut short, so there are no rates.".to_owned());
        }
        if !self.uncommitted.is_empty() {
            let partitions = and_list(self.uncommitted.iter().map(|index| format!("P{index}")));
            sentences.push(format!(
                "It has committed nothing in {partitions}, so its lag there is not known."
            ));
        }
        if let Some(rates) = self.rates.as_ref().filter(|rates| rates.total() > 0.0) {
            let total = rates.total();
            let (hot, max) = rates.hottest();
            let mut sentence = format!("{} records come per second", per_second(total));
            if max > 1.2 * total / rates.written.len() as f64 {
                sentence += &format!(", {} of them to partition {hot}", per_second(max));
            }
            sentences.push(sentence + ".");
        }
        sentences
    }

    /// Explains an unusual state of the whole group.
    pub(crate) fn about_state(&self) -> Option<&'static str> {
        match self.state {
            GroupState::Rebalancing => Some("It is rebalancing, so its members may not be listed."),
            GroupState::Empty if self.commits => {
                Some("It has no members, but it commits. Its consumers assign their partitions themselves.")
            }
            GroupState::Empty | GroupState::Stable => None,
        }
    }
}
