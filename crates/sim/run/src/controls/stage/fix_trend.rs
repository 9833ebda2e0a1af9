//! Where a fix leads the lag. The trend of each partition is that of [`PartitionProgress`], as in the picture.

use crate::Run;
use partitura_engine::base::{Micros, SECOND};
use partitura_engine::observe::{ConsumerView, DrainTime, LagTrend, NoDrainReason, PartitionProgress};
use partitura_engine::sim::Focus;
use serde::{Deserialize, Serialize};
use std::fmt;

/// The time between two readings of the trend. It counts once two in a row agree.
const READ_EVERY_US: Micros = 4 * SECOND;
/// The most readings. A load close to a consumer's capacity needs minutes to stand out from chance.
const MAX_READINGS: u32 = 45;
/// From this load on, in thousandths of a consumer's capacity, the lack of a backlog may be chance.
const CLOSE_PERMILLE: u32 = 900;

/// Where the lag goes after a fix, whatever backlog the fix has begun with.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum FixTrend {
    /// The lag of these partitions grows. Of the partitions of one consumer, only the busiest is listed.
    Grows(Vec<u16>),
    /// No lag grows, but one does not shrink either.
    Stays,
    /// Each backlog shrinks, or is gone.
    Drains,
    /// There was no backlog, and none has come.
    KeepsUp,
}

impl FixTrend {
    /// Plays `run` on until its trend is clear. `was_behind` says whether it had a backlog before the fix.
    pub(super) fn play_on(mut run: Run, was_behind: bool) -> Self {
        let mut trend = Self::read(run.focus());
        for _ in 1..MAX_READINGS {
            let was_clear = trend.is_clear(run.focus());
            run.advance_to(run.now() + READ_EVERY_US, || true);
            let earlier = std::mem::replace(&mut trend, Self::read(run.focus()));
            if was_clear && trend == earlier && trend.is_clear(run.focus()) {
                break;
            }
        }
        if trend == Self::KeepsUp && was_behind {
            return Self::Drains;
        }
        trend
    }

    fn read(focus: Focus) -> Self {
        let all = focus.progress();
        let with = |trend| all.iter().filter(move |one| one.rates.trend == Some(trend));
        // A consumer works on one partition while its others wait, so it is the consumer that has a trend.
        let have_one_owner = |a: &PartitionProgress, b: &PartitionProgress| a.owner.is_some() && a.owner == b.owner;
        let is_busiest = |one: &&PartitionProgress| {
            let of_owner = all.iter().filter(|other| have_one_owner(one, other));
            let busiest = of_owner.max_by(|a, b| a.rates.in_per_s.total_cmp(&b.rates.in_per_s));
            busiest.is_none_or(|busiest| busiest.partition == one.partition)
        };
        let shares_trend = |one: &PartitionProgress, trend| {
            with(trend).any(|other| other.partition == one.partition || have_one_owner(one, other))
        };

        let growing = all.iter().filter(|one| shares_trend(one, LagTrend::Grows));
        let growing = Vec::from_iter(growing.filter(is_busiest).map(|one| one.partition));
        if !growing.is_empty() {
            Self::Grows(growing)
        } else if with(LagTrend::Stays).any(|one| !shares_trend(one, LagTrend::Drains)) {
            Self::Stays
        } else if with(LagTrend::Drains).next().is_some() {
            Self::Drains
        } else {
            Self::KeepsUp
        }
    }

    /// Whether playing on is unlikely to change this trend of `focus`.
    fn is_clear(&self, focus: Focus) -> bool {
        let consumers = focus.view().consumers;
        let is_close = |consumer: &&ConsumerView| consumer.heat_permille.is_some_and(|load| load >= CLOSE_PERMILLE);
        let mut close_to_capacity = consumers.iter().filter(is_close);
        match self {
            // A slower growth elsewhere takes longer to show.
            Self::Grows(partitions) => close_to_capacity
                .all(|consumer| consumer.owned.iter().any(|owned| partitions.contains(&owned.partition))),
            // A trend stays for as long as it does not stand out from chance, unless nothing is processed at all.
            Self::Stays => {
                let may_move = |one: &PartitionProgress| one.drain == DrainTime::Never(NoDrainReason::NotFaster);
                !focus.progress().iter().any(may_move)
            }
            Self::Drains | Self::KeepsUp => close_to_capacity.next().is_none(),
        }
    }

    /// The trend in one word, without its partitions.
    pub fn word(&self) -> &'static str {
        match self {
            Self::Grows(_) => "grows",
            Self::Stays => "stays",
            Self::Drains => "drains",
            Self::KeepsUp => "",
        }
    }
}

impl fmt::Display for FixTrend {
    fn fmt(&self, formatter: &mut fmt::Formatter) -> fmt::Result {
        formatter.write_str(self.word())?;
        let Self::Grows(partitions) = self else {
            return Ok(());
        };
        match partitions[..] {
            [only] => write!(formatter, " in P{only}"),
            [first, second] => write!(formatter, " in P{first}, P{second}"),
            _ => write!(formatter, " in P{} and others", partitions[0]),
        }
    }
}
