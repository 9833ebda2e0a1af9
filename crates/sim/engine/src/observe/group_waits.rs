//! How well a group keeps up: the longest latency, the time that partitions had no owner, and growing lag.

use super::SharePartitionView;
use super::{LagTrend, Rates};
use crate::apps::application::ConsumerRole;
use crate::base::{Micros, NodeId, Offset};
use crate::client::producer::Producer;
use crate::sim::Focus;

/// How well a group has kept up with a topic, over the run so far.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct GroupWaits {
    /// The longest time from `send()` until a record was processed, skipped or stored in the DLQ, or until now for one that
    /// still waits.
    pub longest_us: Micros,
    /// The partition of the record behind `longest_us` and where it is, if that record is still unprocessed.
    pub still_waits: Option<(u16, WaitingPlace)>,
    /// The partition that has been without an owner for the longest total time since its first assignment, and that
    /// time.
    pub unowned: Option<(u16, Micros)>,
    /// How often the group has rebalanced since it formed.
    pub rebalances: u64,
    /// The partitions whose lag grows, with their rates.
    pub growing: Vec<(u16, Rates)>,
}

/// Where a record waits to be processed.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub enum WaitingPlace {
    /// In its producer, which has no result for it yet.
    Producer,
    /// In the leader's log, where no consumer can read it yet.
    AboveHighWatermark,
    /// In the group's lag.
    Partition,
    /// In the retry topic with this name.
    RetryTopic(String),
}

/// A record that the group has not processed yet. The oldest one is the greatest.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
struct WaitingRecord {
    /// The time since the record's first `send()`.
    age_us: Micros,
    place: WaitingPlace,
    partition: u16,
}

impl GroupWaits {
    /// Makes the oldest of these records the longest wait, if no finished record has waited as long.
    fn include(&mut self, waiting: impl Iterator<Item = WaitingRecord>) {
        if let Some(oldest) = waiting.max().filter(|record| record.age_us > self.longest_us) {
            self.longest_us = oldest.age_us;
            self.still_waits = Some((oldest.partition, oldest.place));
        }
    }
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
        let progress = self.progress();
        // The oldest record that still waits in each partition.
        let in_topic = progress
            .iter()
            .filter_map(|row| self.first_waiting(row.partition, row.next, row.waiting));
        // The partition that has had no consumer for longest. In reverse, so that the first one wins a tie.
        let longest_unowned = progress.iter().rev().max_by_key(|row| row.unowned_us);
        let mut waits = GroupWaits {
            // The percentile is in thousandths, so this is the maximum.
            longest_us: latency.percentile_us(1_000).max(self.reads().longest_given_up_us),
            still_waits: None,
            unowned: longest_unowned
                .filter(|row| row.unowned_us > 0)
                .map(|row| (row.partition, row.unowned_us)),
            rebalances: self.history().map_or(0, |group| group.rebalanced_after_forming),
            growing: progress
                .iter()
                .map(|row| (row.partition, row.rates))
                .filter(grows)
                .collect(),
        };
        // A record that still waits counts too, if it is older than the longest wait so far.
        waits.include(
            in_topic
                .chain(self.waiting_retries())
                .chain(self.waiting_in_producers()),
        );
        Some(waits)
    }

    /// The number of the topic's producers whose records wait for a producer id.
    #[must_use]
    pub fn without_producer_id(self) -> u64 {
        let producers = self
            .setup()
            .producers_of(self.topic)
            .filter_map(|number| self.producer(number));
        producers.filter(|producer| producer.waits_for_producer_id()).count() as u64
    }

    /// Returns the first record of each batch that is still only in its producer. An unacknowledged batch does not
    /// count if the broker has stored it.
    fn waiting_in_producers(self) -> impl Iterator<Item = WaitingRecord> {
        let audit = self.audited();
        let mut waiting = Vec::new();
        for number in self.setup().producers_of(self.topic) {
            for batch in self.producer(number).into_iter().flat_map(Producer::unacknowledged) {
                let node = NodeId::Producer(number);
                // A record is known by its ordinal: its number among the producer's records for the partition. It was
                // stored if the log has it, or if retention or compaction has removed it since.
                let stored = audit.found(node, batch.partition).map(|found| &found.stored);
                let expired = self
                    .writes()
                    .ledger
                    .lane(node, batch.partition)
                    .map(|lane| &lane.expired);
                let was_stored = |ordinal| stored.into_iter().chain(expired).any(|set| set.contains(ordinal));
                if !batch.ordinal.is_some_and(was_stored) {
                    waiting.push(WaitingRecord {
                        age_us: self.now().saturating_sub(batch.sent_us),
                        place: WaitingPlace::Producer,
                        partition: batch.partition,
                    });
                }
            }
        }
        waiting.into_iter()
    }

    /// Returns the oldest waiting record of a partition, if any. The `waiting` records begin at `next`. If there are
    /// none, a record can still wait above the high watermark.
    fn first_waiting(self, partition: u16, next: Option<Offset>, waiting: u64) -> Option<WaitingRecord> {
        let next = if waiting > 0 { next } else { None };
        let leader = self.leader_of(partition)?;
        // A deleted record waits no longer, even if the group has not passed it yet.
        let offset = next.unwrap_or(leader.high_watermark).max(leader.log.start());
        if offset >= leader.log.end() {
            return None;
        }
        let place = if next.is_some() {
            WaitingPlace::Partition
        } else {
            WaitingPlace::AboveHighWatermark
        };
        Some(WaitingRecord {
            age_us: self.age_of(&leader.log, offset),
            place,
            partition,
        })
    }

    fn waiting_retries(self) -> impl Iterator<Item = WaitingRecord> {
        let logs = self.retry_logs();
        let roles = (1..=self.group().application.tiers()).map(ConsumerRole::Retry);
        roles.flat_map(move |role| {
            let records = logs.oldest(role, usize::MAX).into_iter();
            records.map(move |failed| WaitingRecord {
                age_us: self.now().saturating_sub(failed.headers.sent_us),
                place: WaitingPlace::RetryTopic(self.topic_for(role)),
                partition: failed.partition,
            })
        })
    }

    /// Returns the age of the first record that a share group has not finished in a partition.
    #[must_use]
    pub fn share_wait_us(self, shared: &SharePartitionView) -> Micros {
        self.leader_of(shared.partition)
            .map_or(0, |leader| self.age_of(&leader.log, shared.start))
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
        // A record that still waits counts too, if it is older than the longest wait so far.
        waits.include(self.waiting_in_producers());
        for shared in &self.share_groups()[group].partitions {
            let partition = shared.partition;
            let first = self.first_waiting(partition, Some(shared.start), shared.lag);
            waits.include(first.into_iter());

            let history = self.topic_id().and_then(|topic| {
                self.progress_samples
                    .of_share_group(group, topic.partition_at(partition))
            });
            let rates = history.map(|history| (partition, history.rates(shared.lag, true)));
            waits.growing.extend(rates.filter(grows));
        }
        waits
    }
}

fn grows((_, rates): &(u16, Rates)) -> bool {
    rates.trend == Some(LagTrend::Grows)
}
