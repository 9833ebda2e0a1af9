//! How far a group is in a partition. Whatever shows or judges a lag reads [`PartitionProgress`].
//!
//! **Invariant:** no other code outside the console's tools derives a lag, a rate of records or a trend from offsets.

mod backlog;
mod samples;
mod trend;

pub(crate) use samples::ProgressSamples;
pub use trend::{LagTrend, Rates};

use crate::apps::application::ConsumerRole;
use crate::base::{Micros, Offset, OffsetSpan, PartitionId, SECOND};
use crate::log::Log;
use crate::sim::Focus;
use backlog::GroupReader;
use std::ops::Range;

/// How far a group is in a partition.
#[derive(Debug, Clone, PartialEq)]
pub struct PartitionProgress {
    /// Index of the partition.
    pub partition: u16,
    /// Whether the partition has a leader that runs. Without one it cannot be read, but its records still wait.
    pub has_leader: bool,
    /// The high watermark: the leader's, or without one the highest among the replicas. `None` if no broker has the log.
    pub end: Option<Offset>,
    /// The group's committed offset: the next record to read after a restart.
    pub committed: Option<Offset>,
    /// The offset that the partition's owner will process next. `None` without an owner, as during a rebalance.
    pub position: Option<Offset>,
    /// Where the waiting records begin: at the position, or else where the next owner will start.
    pub next: Option<Offset>,
    /// The offset ranges from `position` on that the consumer's workers have started, ascending.
    pub begun: Vec<Range<Offset>>,
    /// The consumer that owns the partition, as the consumers see it.
    pub owner: Option<u8>,
    /// Total time without an owner, since the partition had its first one.
    pub unowned_us: Micros,
    /// Kafka's lag: from the committed offset to the end. Without a commit, it counts from where `auto.offset.reset` has
    /// put the group, or else from the log start.
    pub committed_lag: Option<OffsetSpan>,
    /// The age of the oldest record in `committed_lag`, if there is one.
    pub lag_us: Option<Micros>,
    /// The records before the end that the group has yet to process. Markers and aborted records that the group will
    /// skip do not count. Deleted ones count only if the consumer has fetched them before.
    pub waiting: u64,
    /// Whether the log has deleted offsets that the group has not reached. They still count in `committed_lag`.
    pub has_deleted_ahead: bool,
    /// How fast records come and go, and the trend of `waiting`.
    pub rates: Rates,
    /// The time until the group has caught up.
    pub drain: DrainTime,
}

/// Time until a group has caught up.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DrainTime {
    /// The group keeps up. Records may still be on their way, or wait for the next commit.
    Empty,
    /// The group catches up after this time, at the current rates.
    In(Micros),
    /// The group never catches up at the current rates.
    Never(NoDrainReason),
}

/// Why a group never catches up.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum NoDrainReason {
    /// The partition has no leader, so it cannot be read.
    NoLeader,
    /// No consumer of the group owns the partition.
    NoOwner,
    /// The consumer has processed no records of the partition in the last seconds.
    Stalled,
    /// The consumer is not faster than the producers.
    NotFaster,
}

impl PartitionProgress {
    /// Whether the group has a position or a commit. No one has asked for the records of a group that has neither.
    #[must_use]
    pub fn has_started(&self) -> bool {
        self.position.or(self.committed).is_some()
    }

    /// Sums the committed lags of those partitions that have a log, in offsets.
    pub fn total_committed_lag<'a>(partitions: impl IntoIterator<Item = &'a Self>) -> u64 {
        let lags = partitions.into_iter().filter_map(|progress| progress.committed_lag);
        lags.map(OffsetSpan::offsets).sum()
    }

    fn drain_time(&self, is_written: bool) -> DrainTime {
        let has_work = self.waiting > 0 || is_written;
        let gain_per_s = self.rates.out_per_s - self.rates.in_per_s;
        if !self.has_leader && has_work {
            return DrainTime::Never(NoDrainReason::NoLeader);
        }
        if self.owner.is_none() && has_work {
            return DrainTime::Never(NoDrainReason::NoOwner);
        }
        match self.rates.trend {
            Some(LagTrend::Drains) => DrainTime::In((self.waiting as f64 / gain_per_s * SECOND as f64) as Micros),
            _ if self.rates.is_stalled => DrainTime::Never(NoDrainReason::Stalled),
            Some(LagTrend::Grows | LagTrend::Stays) => DrainTime::Never(NoDrainReason::NotFaster),
            None => DrainTime::Empty,
        }
    }
}

impl Focus<'_> {
    /// Returns the group's progress in each partition of the topic, in partition order.
    #[must_use]
    pub fn progress(self) -> Vec<PartitionProgress> {
        self.progress_of(ConsumerRole::Main)
    }

    /// Returns the progress of the group's consumers with this role, in the topic that they read.
    #[must_use]
    pub fn progress_of(self, role: ConsumerRole) -> Vec<PartitionProgress> {
        let reader = GroupReader::new(self, role);
        reader.partitions().map(|id| self.progress_in(&reader, id)).collect()
    }

    /// Returns the progress in each partition that one of the group's simulated consumers owns, whatever its topic.
    #[must_use]
    pub fn progress_of_consumer(self, number: u8) -> Vec<PartitionProgress> {
        let Some(app) = self.consumer_app(number) else {
            return Vec::new();
        };
        let reader = GroupReader::new(self, app.role());
        app.consumer()
            .owned()
            .map(|owned| self.progress_in(&reader, owned.partition))
            .collect()
    }

    /// Returns only the [committed lag](PartitionProgress::committed_lag) of each partition that has a log, which is
    /// much cheaper than the whole progress.
    pub fn committed_lags(self, role: ConsumerRole) -> impl Iterator<Item = OffsetSpan> {
        let reader = GroupReader::new(self, role);
        reader.partitions().filter_map(move |id| {
            let readable = self.world().readable(id)?;
            Some(readable.end.since(reader.resumes_at(id, readable.log)))
        })
    }

    fn progress_in(self, reader: &GroupReader, id: PartitionId) -> PartitionProgress {
        let sampled = self.progress_samples.of(self.group, id);
        let readable = self.world().readable(id);
        let backlog = readable.map(|readable| reader.backlog(id, readable, sampled.map(|sampled| &sampled.backlog)));
        let waiting = backlog.map_or(0, |backlog| backlog.waiting());
        let position = reader.position(id).map(|(_, offset)| offset);
        let is_read = position.is_some() || backlog.is_some_and(|backlog| backlog.consumer.is_some());
        let uncommitted = readable.map(|readable| (readable.log, reader.resumes_at(id, readable.log)..readable.end));
        let lag_us =
            |(log, offsets): &(&Log, Range<Offset>)| (!offsets.is_empty()).then(|| self.age_of(log, offsets.start));

        let mut progress = PartitionProgress {
            partition: id.index,
            has_leader: readable.is_some_and(|readable| readable.has_leader),
            end: readable.map(|readable| readable.end),
            committed: reader.committed(id),
            position,
            next: backlog.map(|backlog| backlog.next),
            begun: reader
                .begun(id, position)
                .into_iter()
                .map(|(offsets, _)| offsets)
                .collect(),
            owner: reader.owner(id),
            unowned_us: reader.unowned_us(id),
            committed_lag: uncommitted
                .as_ref()
                .map(|(_, offsets)| offsets.end.since(offsets.start)),
            lag_us: uncommitted.as_ref().and_then(lag_us),
            waiting,
            has_deleted_ahead: readable.is_some_and(|readable| {
                let reached = position.or_else(|| reader.committed(id));
                reached.is_some_and(|reached| reached < readable.log.start())
            }),
            rates: sampled.map_or_else(Rates::default, |sampled| sampled.history.rates(waiting, is_read)),
            drain: DrainTime::Empty,
        };
        // What has piled up before the first consumer came says nothing about it.
        if position.is_some() && sampled.is_some_and(|sampled| !sampled.history.has_had_consumer) {
            progress.rates.trend = None;
        }
        // A slow trend would take long to notice that no more records can arrive.
        if !progress.has_leader && progress.rates.trend == Some(LagTrend::Grows) {
            progress.rates.trend = Some(LagTrend::Stays);
        }
        // Producers still send while a partition has no leader, though nothing arrives in its log.
        let is_sent_to = Some(id.topic) == self.topic_id() && self.sent_per_s(id.index) > 0;
        progress.drain = progress.drain_time(is_sent_to || progress.rates.in_per_s > 0.0);
        progress
    }
}
