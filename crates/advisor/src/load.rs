//! How a group keeps up with a topic: its lag, and after two readings its rates.

use crate::cluster::{Cluster, Group, GroupState, OffsetTable, PartitionOffsets};
use crate::words::{and_list, count, rounded};
use partitura_words::{for_count, grouped};
use std::collections::BTreeMap;

/// The seconds between two readings, unless a text or the person says otherwise. The offered commands wait this long.
pub const USUAL_SECONDS: u32 = 60;

/// Commits come every few seconds, so readings that are closer together do not show a stuck partition.
const STUCK_SECONDS: u32 = 30;
/// The markers of transactions leave a small lag that never ends.
const STUCK_LAG: u64 = 10;

/// One group on one topic.
#[derive(Debug, Clone, PartialEq)]
pub struct GroupLoad {
    /// The name of the group. It is empty if the tool does not print it.
    pub group: String,
    /// The name of the topic. It is empty if no offsets of the group are known.
    pub topic: String,
    /// The state of the group.
    pub state: GroupState,
    /// Its members, if that is known.
    pub members: Option<u32>,
    /// Those without a partition.
    pub idle_members: u32,
    /// The lag of each partition in which the group has committed.
    pub lags: BTreeMap<u32, u64>,
    /// The partitions with records in which it has committed nothing at all.
    pub uncommitted: Vec<u32>,
    /// Whether it has committed anything between two readings. A group without members can: its consumers assign their
    /// partitions themselves.
    pub commits: bool,
    /// The partitions in which a group that runs has committed nothing between two readings, although records waited.
    pub stuck: Vec<u32>,
    /// Whether one of two readings lacks partitions, so that they give no rates.
    pub is_partial: bool,
    /// The rates, after two readings between which records came.
    pub rates: Option<Rates>,
}

/// Records per second, from two readings.
#[derive(Debug, Clone, PartialEq)]
pub struct Rates {
    /// What comes to each partition.
    pub written: BTreeMap<u32, f64>,
    /// What the group commits in each.
    pub committed: BTreeMap<u32, f64>,
    /// What one member can process. Only a member that falls behind shows that.
    pub member_limit: Option<f64>,
}

impl GroupLoad {
    /// All groups on all their topics. Those that run come before the empty ones, and then the largest lag first.
    pub fn all(cluster: &Cluster, seconds: u32) -> Vec<Self> {
        let mut loads = Vec::new();
        for group in cluster.groups.values() {
            let topics = group
                .offsets
                .iter()
                .map(|(topic, readings)| (topic.as_str(), readings.as_slice()));
            let none = group.offsets.is_empty().then_some(("", [].as_slice()));
            loads.extend(
                topics
                    .chain(none)
                    .map(|(topic, readings)| Self::new(group, topic, readings, seconds)),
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

    fn new(group: &Group, topic: &str, readings: &[OffsetTable], seconds: u32) -> Self {
        let lags = readings.last().into_iter().flatten();
        let uncommitted = lags
            .clone()
            .filter(|(_, offsets)| offsets.lag.is_none() && offsets.end > Some(0));
        // Of each partition with a commit in both readings: its index, its earlier lag, and whether the commit has
        // moved.
        let mut moves = Vec::new();
        if let [before, after] = readings {
            let both = after
                .iter()
                .filter_map(|(index, now)| Some((*index, before.get(index)?, now.committed?)));
            moves.extend(
                both.map(|(index, before, now)| (index, before.lag.unwrap_or(0), before.committed != Some(now))),
            );
        }
        let commits = moves.iter().any(|(_, _, has_moved)| *has_moved);
        let should_move = seconds >= STUCK_SECONDS && (commits || group.state != GroupState::Empty);
        moves.retain(|(_, lag, has_moved)| should_move && *lag >= STUCK_LAG && !has_moved);
        Self {
            uncommitted: uncommitted.map(|(index, _)| *index).collect(),
            commits,
            stuck: moves.into_iter().map(|(index, ..)| index).collect(),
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
                [before, after] => Rates::new(before, after, f64::from(seconds.max(1))),
                _ => None,
            },
        }
    }

    /// The lag of all partitions together; `None` if the group has committed nowhere.
    pub fn lag(&self) -> Option<u64> {
        self.lags.values().copied().reduce(u64::saturating_add)
    }

    /// The partition with the largest lag, and that lag. `None` without a lag.
    pub fn worst(&self) -> Option<(u32, u64)> {
        let lags = self.lags.iter().rev().map(|(index, lag)| (*index, *lag));
        lags.max_by_key(|(_, lag)| *lag).filter(|(_, lag)| *lag > 0)
    }

    /// Whether records are processed, as far as the readings show it.
    pub fn reads(&self) -> bool {
        self.commits || (self.state != GroupState::Empty && self.stuck.is_empty())
    }

    /// The name of the group on the screen.
    pub fn label(&self) -> &str {
        if self.group.is_empty() {
            "(no name)"
        } else {
            &self.group
        }
    }

    /// `stable`, `rebalancing` or `empty`
    pub fn state_word(&self) -> &'static str {
        match self.state {
            GroupState::Stable => "stable",
            GroupState::Rebalancing => "rebalancing",
            GroupState::Empty => "empty",
        }
    }

    /// The cells of its row in a table, as [`GroupLoad::COLUMNS`] names them.
    pub fn cells(&self) -> [String; 6] {
        let members = match (self.members, self.idle_members) {
            (None, _) => "not known".to_owned(),
            (Some(members), 0) => members.to_string(),
            (Some(members), idle) => format!("{members} ({idle} idle)"),
        };
        let worst = self
            .worst()
            .map(|(index, lag)| format!("P{index}, with {}", grouped(lag)));
        [
            self.label().to_owned(),
            self.topic.clone(),
            self.state_word().to_owned(),
            members,
            self.lag().map_or_else(|| "not known".to_owned(), grouped),
            worst.unwrap_or_else(|| "none".to_owned()),
        ]
    }

    /// The headings of a table of groups.
    pub const COLUMNS: [&str; 6] = ["Group", "Topic", "State", "Members", "Lag", "Worst partition"];

    /// What its figures mean, in sentences.
    pub fn sentences(&self) -> Vec<String> {
        let mut sentences = Vec::new();
        match self.state {
            GroupState::Rebalancing => {
                sentences.push("It is rebalancing, so its members may not be listed.".to_owned());
            }
            GroupState::Empty if self.commits => sentences.push(
                "It has no members, but it commits. Its consumers assign their partitions themselves.".to_owned(),
            ),
            GroupState::Empty => sentences.push(
                "It has no members. So it reads nothing, unless its consumers assign their partitions themselves."
                    .to_owned(),
            ),
            GroupState::Stable => {}
        }
        if let (Some(members), idle @ 1..) = (self.members, self.idle_members as usize) {
            let have = for_count(idle, "has", "have");
            sentences.push(format!(
                "{idle} of its {} {have} no partition.",
                count(members as usize, "member")
            ));
        }
        if let (Some((index, most)), Some(lag)) = (self.worst(), self.lag())
            && self.lags.len() > 1
            && lag >= 100
            && most >= lag - lag / 10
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
        sentences.extend(self.rates.iter().flat_map(|rates| rates.sentences(self.reads())));
        sentences
    }
}

impl Rates {
    fn new(before: &OffsetTable, after: &OffsetTable, seconds: f64) -> Option<Self> {
        let rates = |offset: fn(&PartitionOffsets) -> Option<u64>| -> BTreeMap<u32, f64> {
            let grown = |index, now| Some(offset(now)?.saturating_sub(offset(before.get(index)?)?));
            let all = after
                .iter()
                .map(|(index, now)| (*index, grown(index, now).unwrap_or(0) as f64 / seconds));
            all.collect()
        };
        let (written, committed) = (rates(|offsets| offsets.end), rates(|offsets| offsets.committed));
        let mut of_members: BTreeMap<u32, (f64, f64)> = BTreeMap::new();
        for (index, member) in after.iter().filter_map(|(index, now)| Some((index, now.member?))) {
            let (comes, goes) = of_members.entry(member).or_default();
            (*comes, *goes) = (*comes + written[index], *goes + committed[index]);
        }
        // Commits come in steps, so a small difference says nothing.
        let behind = of_members
            .values()
            .filter(|(comes, goes)| *goes >= 1.0 && *comes > 1.1 * goes);
        let rates = Self {
            member_limit: behind.map(|(_, goes)| *goes).reduce(f64::max),
            written,
            committed,
        };
        (rates.total() > 0.0).then_some(rates)
    }

    /// The records per second of the whole topic.
    pub fn total(&self) -> f64 {
        self.written.values().sum()
    }

    /// The partition that gets the most records, and its rate.
    pub fn hottest(&self) -> (u32, f64) {
        largest(self.written.iter().map(|(index, rate)| (*index, *rate)))
    }

    fn sentences(&self, reads: bool) -> Vec<String> {
        let (total, (hot, most)) = (rounded(self.total()), self.hottest());
        let mut sentences = vec![format!(
            "{total} records come per second, {} of them to partition {hot}.",
            rounded(most)
        )];
        let (worst, growth) = largest(
            self.written
                .iter()
                .map(|(index, rate)| (*index, rate - self.committed[index])),
        );
        match self.member_limit {
            _ if !reads => sentences.push(format!("It commits nothing, so its lag grows by {total} per second.")),
            Some(limit) => sentences.push(format!(
                "The lag of partition {worst} grows by {} per second, because a member can process only {}.",
                rounded(growth),
                rounded(limit)
            )),
            None => {}
        }
        sentences
    }
}

fn largest(rates: impl DoubleEndedIterator<Item = (u32, f64)>) -> (u32, f64) {
    rates
        .rev()
        .max_by(|(_, one), (_, other)| one.total_cmp(other))
        .unwrap_or_default()
}
