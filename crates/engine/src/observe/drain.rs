//! Time to drain: when a partition's lag reaches zero at the current rates, or why it never does.

use crate::base::{Micros, PartitionId};
use crate::client::consumer::OwnedPartition;
use crate::sim::Focus;
use crate::wire::PartitionState;

/// A partition's lag, and when it reaches zero.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Drain {
    /// Index of the partition.
    pub partition: u16,
    /// The leader's high watermark less the group's committed offset.
    pub lag: u64,
    /// Records per second sent to the partition, averaged over the last seconds.
    pub in_per_s: u32,
    /// Records per second of the partition that the group processed, averaged over the last seconds. A whole number,
    /// unless it is below 1.
    pub out_per_s: f64,
    /// Time until the lag is zero.
    pub when: DrainTime,
}

/// Time until a lag is zero.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DrainTime {
    /// There is no real lag: at most one second of incoming records, plus processed records that wait for the next
    /// commit.
    Empty,
    /// The lag reaches zero after this time, at the current rates.
    In(Micros),
    /// The lag never reaches zero at the current rates.
    Never(NoDrainReason),
}

/// Why a lag never reaches zero.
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

impl Focus<'_> {
    /// Returns the lag of each partition of the topic and the time until it reaches zero, in partition order.
    #[must_use]
    pub fn drain(&self) -> Vec<Drain> {
        let owned = self.owned_partitions();
        // Real members are external Kafka clients, as opposed to simulated consumers.
        let real_members = self.own_real_members();
        let group = self.group_named(self.group().name()).map(|(_, group)| group);
        let drains = self.topic_partitions().map(|(id, state)| {
            let writes = self.writes().partitions.get(usize::from(id.index));
            let high_watermark = self.readable_end(id);
            let committed = group.and_then(|group| group.committed(id));
            // The committed offset; without one, where `auto.offset.reset` put the group, or the log start.
            let start = self.lag_start(self.group().name(), id, committed);
            let lag = high_watermark.since(start);
            let owner = owned.iter().find(|owned| owned.partition == id);
            let processed = owner.map_or(start, |owned| owned.processed.max(start));
            let in_per_s = writes.map_or(0, |writes| writes.in_per_s(self.now));
            let out_per_s = self.reads().out_rate(id.index, self.now);

            // No broker knows how fast a real client works, so it counts as having no backlog to forecast.
            let is_real = real_members.iter().any(|member| member.partitions.contains(&id));
            let is_owned = is_real || owner.is_some();
            let unprocessed = if is_real {
                0
            } else {
                high_watermark.since(processed).offsets()
            };
            Drain {
                partition: id.index,
                lag: lag.offsets(),
                in_per_s,
                out_per_s,
                when: self.drain_time(id, state, (is_owned, lag.offsets()), unprocessed, (in_per_s, out_per_s)),
            }
        });
        drains.collect()
    }

    /// The partitions that the members own. A consumer that has left its group may still believe that it has some.
    fn owned_partitions(&self) -> Vec<OwnedPartition> {
        let consumers = self.consumers_of(&self.group().consumer.group);
        let members = consumers.filter(|(_, consumer)| consumer.is_member_or_assigned());
        members.flat_map(|(_, consumer)| consumer.owned()).collect()
    }

    /// Returns when the lag of a partition reaches zero. `left` is the part of `lag` that is not processed yet.
    fn drain_time(
        &self,
        id: PartitionId,
        state: &PartitionState,
        (is_owned, lag): (bool, u64),
        left: u64,
        (in_per_s, out_per_s): (u32, f64),
    ) -> DrainTime {
        let has_leader = state.leader.is_some_and(|leader| self.is_alive(leader.into()));
        let has_work = lag > 0 || in_per_s > 0;
        // Without a leader, the end of the log is unknown. So a partition that may have been written to can have lag,
        // even if none is seen.
        let may_have_records = usize::from(id.index) < self.writes().partitions.len();
        if !has_leader && (has_work || may_have_records) {
            return DrainTime::Never(NoDrainReason::NoLeader);
        }
        if !is_owned && has_work {
            return DrainTime::Never(NoDrainReason::NoOwner);
        }

        // An application that processes in batches has a backlog even while it keeps up.
        let throughput = in_per_s.min(out_per_s as u32);
        if left <= self.group().application.usual_batch_backlog(throughput.into()) {
            return DrainTime::Empty;
        }
        at_rates(left, in_per_s, out_per_s)
    }
}

/// Estimates the time to process the `left` records plus those that arrive meanwhile. `left` excludes processed
/// records: they only wait for the next commit, whatever the rates.
pub(super) fn at_rates(left: u64, in_per_s: u32, out_per_s: f64) -> DrainTime {
    if left <= u64::from(in_per_s) {
        return DrainTime::Empty;
    }
    let gain_per_s = out_per_s - f64::from(in_per_s);
    if out_per_s == 0.0 {
        DrainTime::Never(NoDrainReason::Stalled)
    } else if gain_per_s <= 0.0 {
        DrainTime::Never(NoDrainReason::NotFaster)
    } else {
        DrainTime::In((left as f64 * 1e6 / gain_per_s) as Micros)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_lag_shrinks_at_the_difference_of_the_rates() {
        assert_eq!(at_rates(1_000, 0, 100.0), DrainTime::In(10_000_000));
        assert_eq!(at_rates(1_000, 60, 100.0), DrainTime::In(25_000_000));
        assert_eq!(at_rates(1_000, 100, 100.0), DrainTime::Never(NoDrainReason::NotFaster));
        assert_eq!(at_rates(1_000, 100, 99.0), DrainTime::Never(NoDrainReason::NotFaster));
        assert_eq!(at_rates(1_000, 100, 0.0), DrainTime::Never(NoDrainReason::Stalled));
    }

    #[test]
    fn records_in_flight_are_not_lag() {
        assert_eq!(at_rates(0, 0, 0.0), DrainTime::Empty);
        assert_eq!(
            at_rates(100, 100, 100.0),
            DrainTime::Empty,
            "no more than comes in a second"
        );
        assert_eq!(at_rates(101, 100, 100.0), DrainTime::Never(NoDrainReason::NotFaster));
        assert_eq!(at_rates(1, 0, 0.0), DrainTime::Never(NoDrainReason::Stalled));
    }
}
