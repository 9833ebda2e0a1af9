//! How well a group keeps up: the longest latency, the time that partitions had no owner, and growing lag.

use super::SharePartitionView;
use super::drain::at_rates;
use super::{Drain, DrainTime};
use crate::apps::application::ConsumerRole;
use crate::base::{Micros, Offset};
use crate::sim::Focus;

/// How well a group has kept up with a topic, over the run so far.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct GroupWaits {
    /// The longest time from `send()` to the end of processing, or until now for a record that still waits.
    pub longest_us: Micros,
    /// The partition of the record behind `longest_us`, if that record is still unprocessed.
    pub still_waits_in: Option<u16>,
    /// Whether that record is above the high watermark, where no consumer can read it.
    pub is_above_high_watermark: bool,
    /// The retry topic of that partition, if the record waits in one.
    pub retry_topic: Option<String>,
    /// The partition that has been without an owner for the longest total time since its first assignment, and that
    /// time.
    pub unowned: Option<(u16, Micros)>,
    /// How often the group has rebalanced.
    pub rebalances: u64,
    /// The partitions that get more records than the group processes, at the rates of the last seconds.
    pub growing: Vec<Drain>,
}

/// A record that the group has not processed yet. The oldest one is the greatest.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct WaitingRecord {
    /// The time since the record's first `send()`.
    age_us: Micros,
    role: ConsumerRole,
    partition: u16,
    is_above_high_watermark: bool,
}

impl Focus<'_> {
    /// Whether the group has never had a consumer, and other groups exist. No record waits for such a group.
    #[must_use]
    pub fn is_unused_group(self) -> bool {
        let has_other_groups = self.setup().groups.len() > 1 || !self.topic().share_groups.is_empty();
        let has_had_records = self.reads().latency.count() > 0 || self.reads().retries.failed_attempts > 0;
        has_other_groups && self.own_apps().next().is_none() && !has_had_records
    }

    /// Whether share groups read the topic, and the consumer group is [unused](Self::is_unused_group).
    #[must_use]
    pub fn has_only_share_groups(self) -> bool {
        !self.topic().share_groups.is_empty() && self.is_unused_group()
    }

    /// Summarises how well the group has kept up. Returns `None` for an [unused group](Self::is_unused_group).
    ///
    /// This reads the retry topics, so it is too slow to call on every frame.
    #[must_use]
    pub fn waits(self) -> Option<GroupWaits> {
        if self.is_unused_group() {
            return None;
        }

        let latency = &self.reads().latency;
        let view = self.view();
        let in_topic = view.partitions.iter().filter_map(|row| {
            let next = row.position.or(row.committed).unwrap_or(0);
            self.first_waiting(row.index, (row.unprocessed > 0).then_some(next))
        });
        let processed_us = (latency.count() > 0).then(|| latency.percentile_us(1_000));
        let oldest = in_topic.chain(self.waiting_retries()).max();
        let oldest = oldest.filter(|record| Some(record.age_us) > processed_us);
        let unowned = view.group.partitions.iter().rev().max_by_key(|row| row.unowned_us);
        Some(GroupWaits {
            longest_us: oldest.map(|record| record.age_us).or(processed_us).unwrap_or(0),
            still_waits_in: oldest.map(|record| record.partition),
            is_above_high_watermark: oldest.is_some_and(|record| record.is_above_high_watermark),
            retry_topic: oldest
                .filter(|record| record.role != ConsumerRole::Main)
                .map(|record| self.topic_for(record.role)),
            unowned: unowned
                .filter(|row| row.unowned_us > 0)
                .map(|row| (row.partition, row.unowned_us)),
            // The first rebalance only forms the group, so it does not count.
            rebalances: self.history().map_or(0, |group| group.rebalanced.saturating_sub(1)),
            growing: self.drain().into_iter().filter(grows).collect(),
        })
    }

    /// The record at `next` in a partition. If the group has no lag there, the first one above the high watermark.
    fn first_waiting(self, partition: u16, next: Option<Offset>) -> Option<WaitingRecord> {
        let leader = self.leader_of(partition)?;
        let offset = next.unwrap_or(leader.high_watermark);
        (offset < leader.log.end()).then(|| WaitingRecord {
            age_us: self.age_of(leader, offset),
            role: ConsumerRole::Main,
            partition,
            is_above_high_watermark: next.is_none(),
        })
    }

    fn waiting_retries(self) -> impl Iterator<Item = WaitingRecord> {
        let logs = self.retry_logs();
        let roles = (1..=self.group().application.tiers()).map(ConsumerRole::Retry);
        roles.flat_map(move |role| {
            let records = logs.oldest(role, usize::MAX).into_iter();
            records.map(move |failed| WaitingRecord {
                age_us: self.now().saturating_sub(failed.headers.sent_us),
                role,
                partition: failed.partition,
                is_above_high_watermark: false,
            })
        })
    }

    /// Returns the age of the first record that a share group has not finished in a partition.
    #[must_use]
    pub fn share_wait_us(self, shared: &SharePartitionView) -> Micros {
        self.leader_of(shared.partition)
            .map_or(0, |leader| self.age_of(leader, shared.start))
    }

    /// Summarises how well a share group has kept up. `group` is an index into the topic's `share.groups`.
    ///
    /// # Panics
    /// If the topic has no such share group.
    #[must_use]
    pub fn share_waits(self, group: usize) -> GroupWaits {
        let counters = self.writes().share.group(group);
        let mut waits = GroupWaits {
            longest_us: counters.map_or(0, |own| own.longest_wait_us),
            ..GroupWaits::default()
        };
        for shared in &self.share_groups()[group].partitions {
            let partition = shared.partition;
            let first = self.first_waiting(partition, (shared.lag > 0).then_some(shared.start));
            if let Some(record) = first.filter(|record| record.age_us > waits.longest_us) {
                waits.longest_us = record.age_us;
                waits.still_waits_in = Some(partition);
                waits.is_above_high_watermark = record.is_above_high_watermark;
            }

            let writes = self.writes().partitions.get(usize::from(partition));
            let in_per_s = writes.map_or(0, |writes| writes.in_per_s(self.now));
            let out_per_s = counters.map_or(0.0, |own| own.out_rate(partition, self.now));
            let drain = Drain {
                partition,
                lag: shared.lag,
                in_per_s,
                out_per_s,
                when: at_rates(shared.lag, in_per_s, out_per_s),
            };
            if shared.lag > 0 && grows(&drain) {
                waits.growing.push(drain);
            }
        }
        waits
    }
}

fn grows(drain: &Drain) -> bool {
    matches!(drain.when, DrainTime::Never(_)) && f64::from(drain.in_per_s) > drain.out_per_s
}
