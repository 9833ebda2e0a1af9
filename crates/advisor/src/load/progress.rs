//! What has happened to each partition's committed offset between two readings.

use crate::cluster::{Group, GroupState, OffsetTable, PartitionOffsets};
use std::collections::BTreeMap;

/// How long a commit must stand before its partition counts as stuck. Commits only come every few seconds.
const STUCK_SECONDS: f64 = 30.0;
/// The shortest interval in which a consumer with the default auto-commit is sure to commit.
const MIN_SECONDS: f64 = 10.0;
/// The smallest lag that means records are waiting. Transaction markers leave a small lag that never goes away.
pub(crate) const STUCK_LAG: u64 = 10;
/// Fewer records than this may all have arrived since the last commit.
const MIN_BACKLOG: u64 = 100;
/// About the number of small records in one fetch from a partition, at the default `max.partition.fetch.bytes`.
const FETCH_RECORDS: u64 = 10_000;

/// What has happened to a partition's committed offset between two readings.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Progress {
    Advanced,
    WentBack,
    /// Nothing was committed, and no commit was due.
    Idle,
    /// Nothing was committed, while the owner worked on the backlog of another partition. A consumer finishes what it
    /// has fetched from one partition before it turns to the next.
    Starved,
    /// Nothing was committed, although records were waiting.
    Stuck,
    /// Neither reading has a commit, although the partition has an owner and traffic.
    NeverCommitted,
}

/// One partition in both readings.
struct Change<'g> {
    index: u32,
    before: &'g PartitionOffsets,
    after: &'g PartitionOffsets,
    seconds: f64,
}

/// Returns the largest backlog that each member of the group has worked on, in any topic.
pub(super) fn backlogs(group: &Group, seconds: f64) -> BTreeMap<u32, u64> {
    let mut backlogs = BTreeMap::new();
    for change in group.offsets.values().flat_map(|readings| changes(readings, seconds)) {
        let lag = change.before.lag.max(change.after.lag).unwrap_or(0);
        if let Some(member) = change.after.member
            && change.after.committed > change.before.committed
            && lag >= MIN_BACKLOG.max(change.traffic_of(STUCK_SECONDS))
        {
            let largest = backlogs.entry(member).or_default();
            *largest = lag.max(*largest);
        }
    }
    backlogs
}

/// Classifies the partitions of one topic. The result is empty without two readings.
pub(super) fn by_partition(
    group: &Group,
    readings: &[OffsetTable],
    backlogs: &BTreeMap<u32, u64>,
    seconds: f64,
) -> BTreeMap<u32, Progress> {
    let commits = changes(readings, seconds).any(|change| change.after.committed > change.before.committed);
    let is_active = commits || group.state != GroupState::Empty;

    let classify = |change: &Change| match (change.before.committed, change.after.committed) {
        (before, after) if after > before => Progress::Advanced,
        (Some(before), Some(after)) if after < before => Progress::WentBack,
        _ if !is_active || !change.is_commit_overdue() => Progress::Idle,
        _ if change.is_behind_backlog(backlogs) => Progress::Starved,
        (_, Some(_)) => Progress::Stuck,
        (_, None) => Progress::NeverCommitted,
    };
    changes(readings, seconds)
        .map(|change| (change.index, classify(&change)))
        .collect()
}

fn changes(readings: &[OffsetTable], seconds: f64) -> impl Iterator<Item = Change<'_>> {
    readings
        .get(1)
        .into_iter()
        .flatten()
        .filter_map(move |(&index, after)| {
            let before = readings[0].get(&index)?;
            Some(Change {
                index,
                before,
                after,
                seconds,
            })
        })
}

impl Change<'_> {
    /// The number of records that arrive in that time.
    fn traffic_of(&self, seconds: f64) -> u64 {
        let ends = self.after.end.zip(self.before.end);
        let written = ends.map_or(0, |(after, before)| after.saturating_sub(before));
        (written as f64 * seconds / self.seconds) as u64
    }

    fn is_commit_overdue(&self) -> bool {
        if self.seconds < MIN_SECONDS {
            return false;
        }
        if self.after.committed.is_none() {
            return self.after.member.is_some() && self.traffic_of(self.seconds) >= STUCK_LAG;
        }
        let have_waited = self.before.lag >= Some(STUCK_LAG) || self.after.lag >= Some(MIN_BACKLOG);
        // If the readings are close together, the lag shows how long the commit has stood.
        let is_old = self.after.lag >= Some(MIN_BACKLOG.max(self.traffic_of(STUCK_SECONDS)));
        have_waited && (self.seconds >= STUCK_SECONDS || is_old)
    }

    /// Partitions take turns, so a backlog does not explain a lag that is far larger than itself.
    fn is_behind_backlog(&self, backlogs: &BTreeMap<u32, u64>) -> bool {
        let backlog = self.after.member.and_then(|member| backlogs.get(&member));
        backlog.is_some_and(|backlog| self.before.lag <= Some(backlog.saturating_mul(2).saturating_add(FETCH_RECORDS)))
    }
}
