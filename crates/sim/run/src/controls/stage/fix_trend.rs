//! Where a fix leads the lag. The trend of each partition is that of [`PartitionProgress`], as in the picture.

use crate::Run;
use partitura_engine::base::{Micros, SECOND};
use partitura_engine::observe::{ConsumerView, LagTrend, OwnedView, PartitionProgress, PartitionView};
use partitura_engine::sim::Focus;
use serde::{Deserialize, Serialize};
use std::fmt;

/// The time between two readings of the trend. It counts once two in a row agree.
const READ_EVERY_US: Micros = 4 * SECOND;
/// The most readings. A load close to a consumer's capacity needs minutes to stand out from chance.
const MAX_READINGS: u32 = 45;
/// The longest wait for the clients to find new partitions: the default `metadata.max.age.ms`.
const MAX_STALE_US: Micros = 300 * SECOND;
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
    pub(super) fn play_on(run: Run, was_behind: bool) -> Self {
        match Self::find(run) {
            Self::KeepsUp if was_behind => Self::Drains,
            trend => trend,
        }
    }

    fn find(mut run: Run) -> Self {
        for _ in 0..MAX_STALE_US / READ_EVERY_US {
            if !has_unknown_partitions(run.focus()) {
                break;
            }
            run.advance_to(run.now() + READ_EVERY_US, || true);
        }

        let mut readings = Vec::new();
        let mut earlier = None;
        for _ in 0..MAX_READINGS {
            let progress = run.focus().progress();
            let trend = Self::read(&progress);
            let is_clear = trend.is_clear(run.focus());
            if is_clear && earlier.as_ref() == Some(&trend) {
                return trend;
            }
            earlier = is_clear.then_some(trend);
            readings.push(progress);
            run.advance_to(run.now() + READ_EVERY_US, || true);
        }

        // A lag can grow in bursts, between which it stays. That counts if it has gained over the later readings.
        let later = &readings[readings.len() / 3..];
        let mut all = run.focus().progress();
        for (index, now) in all.iter_mut().enumerate() {
            let mut past = later.iter().filter_map(|reading| reading.get(index)).peekable();
            let has_gained = past.peek().is_some_and(|first| now.waiting > first.waiting);
            // If nothing is processed, no gain is by chance.
            let is_no_chance = now.rates.is_stalled || past.any(|one| one.rates.trend == Some(LagTrend::Grows));
            if now.rates.trend.is_some() && has_gained && is_no_chance {
                now.rates.trend = Some(LagTrend::Grows);
            }
        }
        Self::read(&all)
    }

    fn read(all: &[PartitionProgress]) -> Self {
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
        let view = focus.view();
        let is_redeploying = focus.desired_setup(focus.group).groups[focus.group] != *focus.group();
        if is_redeploying || is_held_up(&view.partitions) {
            return false;
        }
        let growing = match self {
            Self::Grows(partitions) => &partitions[..],
            // A trend stays for as long as it does not stand out from chance.
            Self::Stays => return false,
            Self::Drains | Self::KeepsUp => &[],
        };
        // A slow growth takes long to show.
        let may_grow = |consumer: &&ConsumerView| {
            let trend_of = |owned: &OwnedView| view.partitions.get(usize::from(owned.partition))?.progress.rates.trend;
            let trends = Vec::from_iter(consumer.owned.iter().filter_map(trend_of));
            let stays = trends.contains(&LagTrend::Stays) && !trends.contains(&LagTrend::Drains);
            stays || consumer.heat_permille.is_some_and(|load| load >= CLOSE_PERMILLE)
        };
        let is_named = |consumer: &ConsumerView| consumer.owned.iter().any(|owned| growing.contains(&owned.partition));
        view.consumers.iter().filter(may_grow).all(is_named)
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

/// Whether the producers or the consumers may not have found all partitions yet.
fn has_unknown_partitions(focus: Focus) -> bool {
    let lacks_an_owner = focus.progress().iter().any(|one| one.owner.is_none());
    focus.key_routing().stale_for_us.is_some() || (lacks_an_owner && focus.desired_consumers() > 0)
}

/// Whether the records are held up: producers wait, a partition is unavailable or has no owner, or its consumer is stuck.
/// Such a delay may end by itself.
fn is_held_up(partitions: &[PartitionView]) -> bool {
    let sent_per_s: f64 = partitions.iter().map(|one| f64::from(one.sent_per_s)).sum();
    let in_per_s: f64 = partitions.iter().map(|one| one.progress.rates.in_per_s).sum();
    let is_cut_off = |one: &PartitionView| {
        one.unavailable_since_us.is_some() || one.progress.owner.is_none() || one.progress.rates.is_stalled
    };
    2.0 * in_per_s <= sent_per_s || partitions.iter().any(is_cut_off)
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
