//! Where a fix leads the lag: how each consumer's backlog changes in the next five minutes.
//!
//! Most runs need not be played that long. A trend of [`PartitionProgress`] lasts if the consumer's load explains it.

use crate::Run;
use crate::derived::capacity::{ConsumerCapacity, FULL_PERMILLE};
use partitura_engine::apps::workload::KeyRule;
use partitura_engine::base::{Micros, SECOND};
use partitura_engine::observe::{ConsumerView, LagTrend, OwnedView, PartitionProgress, PartitionView};
use partitura_engine::sim::Focus;
use serde::{Deserialize, Serialize};
use std::fmt;

/// The time between two readings of the trend. An explained one counts once two in a row agree.
const READ_EVERY_US: Micros = 4 * SECOND;
/// The time over which a backlog is followed. It is also the longest wait for the clients to find new partitions,
/// because it is the default `metadata.max.age.ms`.
const FOLLOWED_US: Micros = 300 * SECOND;
/// The records from which a backlog at the end of that time is followed for as long again.
const LATE_BACKLOG: u64 = 30;
/// The load from which on the lack of a backlog may be chance.
const CLOSE_PERMILLE: u32 = 900;
/// The records per second below which a consumer gets too few between two readings for its load to be known.
const MIN_CAPACITY: f64 = 10.0;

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
        for _ in 0..FOLLOWED_US / READ_EVERY_US {
            if !has_unknown_partitions(run.focus()) {
                break;
            }
            run.advance_to(run.now() + READ_EVERY_US, || true);
        }

        let (trend, ends_on_backlog) = Self::follow(&mut run);
        // A backlog that has come late may last, as when a slow broker gets its partitions back.
        if ends_on_backlog {
            Self::follow(&mut run).0
        } else {
            trend
        }
    }

    /// Plays on until the load explains the trend, or else for [`FOLLOWED_US`]. Also returns whether that time ends on a
    /// backlog that is new, or that has begun to grow.
    fn follow(run: &mut Run) -> (Self, bool) {
        let mut readings = vec![run.focus().progress()];
        let mut earlier = None;
        for _ in 0..FOLLOWED_US / READ_EVERY_US {
            let explained = is_explained(run.focus()).then(|| Self::read(&run.focus().progress()));
            if let Some(trend) = earlier.filter(|trend| explained.as_ref() == Some(trend)) {
                return (trend, false);
            }
            earlier = explained;
            run.advance_to(run.now() + READ_EVERY_US, || true);
            readings.push(run.focus().progress());
        }

        let mut all = run.focus().progress();
        let mut ends_on_backlog = false;
        for one in &mut all {
            let lasting = lasting_trend(one, &readings);
            let grows_late = lasting_trend(one, &readings[readings.len() / 2..]) == Some(LagTrend::Grows);
            ends_on_backlog |= match lasting {
                None => one.waiting >= LATE_BACKLOG,
                Some(LagTrend::Grows) => false,
                Some(LagTrend::Stays | LagTrend::Drains) => grows_late,
            };
            one.rates.trend = lasting;
        }
        (Self::read(&all), ends_on_backlog)
    }

    fn read(all: &[PartitionProgress]) -> Self {
        let with = |trend| all.iter().filter(move |one| one.rates.trend == Some(trend));
        let is_busiest = |one: &&PartitionProgress| {
            let of_owner = all.iter().filter(|other| is_read_with(one, other));
            let busiest = of_owner.max_by(|a, b| a.rates.in_per_s.total_cmp(&b.rates.in_per_s));
            busiest.is_none_or(|busiest| busiest.partition == one.partition)
        };
        let shares_trend = |one: &PartitionProgress, trend| with(trend).any(|other| is_read_with(one, other));

        let growing = all.iter().filter(|one| shares_trend(one, LagTrend::Grows));
        let growing = Vec::from_iter(growing.filter(is_busiest).map(|one| one.partition));
        // The backlog of a partition without a leader has no trend, because nothing arrives or leaves.
        let is_stranded = all.iter().any(|one| !one.has_leader && one.waiting > 0);
        if !growing.is_empty() {
            Self::Grows(growing)
        } else if is_stranded || with(LagTrend::Stays).any(|one| !shares_trend(one, LagTrend::Drains)) {
            Self::Stays
        } else if with(LagTrend::Drains).next().is_some() {
            Self::Drains
        } else {
            Self::KeepsUp
        }
    }

    /// The trend in one word, without its partitions.
    pub fn word(&self) -> &'static str {
        match self {
            Self::Grows(_) => "grows",
            Self::Stays => "stays",
            Self::Drains => "shrinks",
            Self::KeepsUp => "",
        }
    }
}

/// Whether two partitions are the same, or have the same consumer. That works on one partition while its others wait, so
/// it is the consumer that has a trend.
fn is_read_with(one: &PartitionProgress, other: &PartitionProgress) -> bool {
    one.partition == other.partition || (one.owner.is_some() && one.owner == other.owner)
}

/// Whether each consumer's load explains its trend: the lag of an overloaded one grows, and that of the others goes away.
fn is_explained(focus: Focus) -> bool {
    let view = focus.view();
    // A cut or a slow disk moves load in ways that the present rates do not foretell.
    let is_impaired = !view.cuts.is_empty() || view.brokers.iter().any(|broker| broker.disk_bytes_per_s.is_some());
    let is_noisy = ConsumerCapacity::of_group(focus).is_some_and(|capacity| capacity.total() < MIN_CAPACITY);
    if is_impaired || is_noisy || focus.is_redeploying() || is_held_up(&view.partitions) {
        return false;
    }
    let total_load: u32 = view.consumers.iter().filter_map(|one| one.heat_permille).sum();
    let load_of = |consumer: &ConsumerView| match focus.key_rule() {
        // Records without a key stick to one partition after the other. In the long run each gets the same share.
        KeyRule::None => total_load * consumer.owned.len() as u32 / view.partitions.len() as u32,
        _ => consumer.heat_permille.unwrap_or(0),
    };
    view.consumers.iter().all(|consumer| {
        let trend_of = |owned: &OwnedView| view.partitions.get(usize::from(owned.partition))?.progress.rates.trend;
        let trends = Vec::from_iter(consumer.owned.iter().filter_map(trend_of));
        if trends.contains(&LagTrend::Grows) {
            load_of(consumer) > FULL_PERMILLE
        } else {
            load_of(consumer) < CLOSE_PERMILLE && (trends.is_empty() || trends.contains(&LagTrend::Drains))
        }
    })
}

/// Returns the trend of the consumer of `one` from the first of the `readings` to the last.
fn lasting_trend(one: &PartitionProgress, readings: &[Vec<PartitionProgress>]) -> Option<LagTrend> {
    let together = readings.last()?.iter().filter(|other| is_read_with(one, other));
    let together = Vec::from_iter(together.map(|other| usize::from(other.partition)));
    let sum = |reading: &[PartitionProgress], value: fn(&PartitionProgress) -> u64| -> u64 {
        together.iter().filter_map(|index| reading.get(*index)).map(value).sum()
    };

    // A group that cannot commit keeps its lag, however often it reads the records.
    let index = usize::from(one.partition);
    let of_partition = || readings.iter().filter_map(|reading| reading.get(index));
    let is_stuck = |other: &PartitionProgress| (other.committed, other.end) == (one.committed, one.end);
    if one.committed.is_some() && of_partition().all(is_stuck) && of_partition().any(|other| other.waiting > 0) {
        return Some(LagTrend::Stays);
    }
    // A backlog that comes and goes leads nowhere.
    let is_gone = |reading: &Vec<PartitionProgress>| sum(reading, |one| one.rates.trend.is_some().into()) == 0;
    if readings[readings.len() / 2..].iter().any(is_gone) {
        return None;
    }
    let (first, last) = (readings.first()?, readings.last()?);
    let change = |value| sum(last, value) as f64 - sum(first, value) as f64;
    // A consumer that goes back has more to read, too. But only new records make a lag grow.
    let arrived = change(|one| one.end.map_or(0, |end| end.0)).max(0.0);
    let gained = change(|one| one.waiting).min(arrived);
    let finished = change(|one| one.next.map_or(0, |next| next.0));
    // At a load that equals the capacity, a lag wanders by about the root of the records that pass.
    Some(if gained.abs() <= 3.0 * finished.max(0.0).sqrt() {
        LagTrend::Stays
    } else if gained > 0.0 {
        LagTrend::Grows
    } else {
        LagTrend::Drains
    })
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
