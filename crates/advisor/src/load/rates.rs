//! The produce rate of each partition and the pace of each member, from two snapshots of a group's offsets.

use super::Progress;
use crate::cluster::{OffsetTable, PartitionOffsets};
use std::collections::BTreeMap;

/// The noise in a lag, in seconds of traffic. Auto-commit runs every 5 s, so a smaller change means nothing.
const COMMIT_SECONDS: f64 = 6.0;
/// A lag of this many seconds of traffic counts as a backlog.
const BACKLOG_SECONDS: f64 = 60.0;
/// The minimum lag, in records, that counts as a backlog.
const MIN_BACKLOG: f64 = 100.0;
/// The number of records by which a lag must grow between two snapshots to count as growing.
const MIN_GROWTH: f64 = 10.0;

/// The produce and commit rates of a group on a topic, in records per second, from two offset snapshots.
#[derive(Debug, Clone, PartialEq)]
pub struct Rates {
    /// The records per second produced to each partition.
    pub written: BTreeMap<u32, f64>,
    /// The records per second committed in each partition. Lacks those whose commit is missing or has gone back.
    pub committed: BTreeMap<u32, f64>,
    /// The members that committed between the two snapshots. A partition without a known owner counts as a member.
    pub members: Vec<MemberRates>,
    /// The time between the two snapshots.
    pub seconds: f64,
}

/// The produce and commit rates of one group member in one topic, leaving out its stuck partitions.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct MemberRates {
    /// The member's partitions.
    pub partitions: Vec<u32>,
    /// The records per second produced to the member's partitions.
    pub written: f64,
    /// The records per second that the member commits.
    pub committed: f64,
    /// The total lag of the member's partitions in the second snapshot, in records.
    pub lag: f64,
    /// Whether the member keeps up, catches up or falls behind.
    pub pace: Pace,
}

/// Whether a member keeps up.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum Pace {
    /// The member's lag is small.
    #[default]
    KeepsUp,
    /// The member's lag shrinks.
    CatchesUp,
    /// The member's lag grows, or is large and does not shrink.
    FallsBehind,
}

impl Rates {
    /// Computes the rates from two offset snapshots taken `seconds` apart. Returns `None` if nothing was produced or
    /// committed.
    pub(super) fn new(
        before: &OffsetTable,
        after: &OffsetTable,
        progress: &BTreeMap<u32, Progress>,
        seconds: f64,
    ) -> Option<Self> {
        // An offset that went back was reset, and gives no rate.
        let rate = |index: &u32, offset: fn(&PartitionOffsets) -> Option<u64>| {
            Some(offset(&after[index])?.checked_sub(offset(before.get(index)?)?)? as f64 / seconds)
        };
        let written = |index: &u32| (*index, rate(index, |offsets| offsets.end).unwrap_or(0.0));
        let written: BTreeMap<u32, f64> = after.keys().map(written).collect();
        let committed = |index: &u32| Some((*index, rate(index, |offsets| offsets.committed)?));
        let committed: BTreeMap<u32, f64> = after.keys().filter_map(committed).collect();

        let mut members: BTreeMap<Result<u32, u32>, MemberRates> = BTreeMap::new();
        for (index, now) in after
            .iter()
            .filter(|(index, _)| progress.get(index) != Some(&Progress::Stuck))
        {
            if let Some(committed) = committed.get(index) {
                let member = members.entry(now.member.ok_or(*index)).or_default();
                member.partitions.push(*index);
                member.written += written[index];
                member.committed += committed;
                member.lag += now.lag.unwrap_or(0) as f64;
            }
        }
        let members = members.into_values().filter(|member| member.committed > 0.0);
        let members = members.map(|member| MemberRates {
            pace: member.pace_in(seconds),
            ..member
        });
        let rates = Self {
            written,
            committed,
            members: members.collect(),
            seconds,
        };
        (rates.total() > 0.0 || !rates.members.is_empty()).then_some(rates)
    }

    /// The records per second of the whole topic.
    pub fn total(&self) -> f64 {
        self.written.values().sum()
    }

    /// The partition that gets the most records, and its rate in records per second.
    pub fn hottest(&self) -> (u32, f64) {
        let rates = self.written.iter().rev().map(|(index, rate)| (*index, *rate));
        rates
            .max_by(|(_, one), (_, other)| one.total_cmp(other))
            .unwrap_or_default()
    }

    /// The members with this pace.
    pub fn members_at(&self, pace: Pace) -> impl Iterator<Item = &MemberRates> + Clone {
        self.members.iter().filter(move |member| member.pace == pace)
    }

    /// The capacity of one member, in records per second. `None` if no member falls behind, because only such a member
    /// shows its limit.
    pub fn member_capacity(&self) -> Option<f64> {
        let behind = self.members_at(Pace::FallsBehind);
        behind.map(|member| member.committed).reduce(f64::max)
    }
}

impl MemberRates {
    /// The growth of the member's lag, in records per second. Negative if the lag shrinks.
    pub fn growth(&self) -> f64 {
        self.written - self.committed
    }

    pub(crate) fn owns_any(&self, partitions: &[u32]) -> bool {
        self.partitions.iter().any(|index| partitions.contains(index))
    }

    /// Whether the member has a backlog, and the timing of commits alone could explain how it has changed.
    pub(crate) fn has_unclear_trend(&self, seconds: f64) -> bool {
        self.has_lag_of(BACKLOG_SECONDS / 3.0) && self.growth().abs() * seconds < COMMIT_SECONDS * self.written
    }

    /// Whether the lag was more than noise in the first snapshot, `seconds` ago.
    pub(crate) fn lagged_before(&self, seconds: f64) -> bool {
        self.lag - self.growth() * seconds > COMMIT_SECONDS * self.written
    }

    /// Whether the lag is at least the traffic of that many seconds.
    fn has_lag_of(&self, seconds: f64) -> bool {
        self.lag >= MIN_BACKLOG.max(seconds * self.written)
    }

    fn pace_in(&self, seconds: f64) -> Pace {
        let exceeds_noise = self.growth() * seconds > MIN_GROWTH.max(COMMIT_SECONDS * self.written);
        // Between close readings, a lag cannot grow by more than the noise. Its size then shows that it is real.
        let is_large_and_grows = self.committed < 0.8 * self.written && self.has_lag_of(BACKLOG_SECONDS / 3.0);
        if exceeds_noise || is_large_and_grows {
            Pace::FallsBehind
        } else if self.committed > 1.02 * self.written && self.has_lag_of(COMMIT_SECONDS) {
            Pace::CatchesUp
        } else if self.has_lag_of(BACKLOG_SECONDS) {
            Pace::FallsBehind
        } else {
            Pace::KeepsUp
        }
    }
}
