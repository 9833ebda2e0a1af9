//! Decides whether a consumer gets more than it can handle, and why. The headline applies this rule to the rates of the
//! last seconds, and the design judge to those of a whole test.

use super::{BottleneckCause, Finding, HotKey};
use crate::derived::capacity::ConsumerCapacity;
use partitura_engine::base::{KeyId, ShortMap};
use partitura_engine::observe::ConsumerView;
use partitura_engine::sim::Focus;
use partitura_format::{counted, shortened, two_digits_rounded};

/// The load at which a broker is at its limit, in thousandths of capacity. Backpressure keeps producers from sending
/// more than the broker can store.
pub const BROKER_LIMIT_PERMILLE: u32 = 900;
/// The approximate number of records sampled to estimate a key's share.
const SAMPLES: u64 = 200;

/// The incoming rates of a partition, its consumer and their group, with the consumer's capacity. All rates are in
/// records per second.
pub struct ConsumerLoad<'a> {
    /// The topic and the group.
    pub focus: Focus<'a>,
    /// The index of the partition.
    pub partition: u16,
    /// The partition's owner.
    pub consumer: &'a ConsumerView,
    /// The number of consumers that share the work.
    pub consumers: usize,
    /// What `consumer` can process.
    pub capacity: ConsumerCapacity,
    /// The incoming rate of the partition.
    pub of_partition: f64,
    /// The incoming rate of all partitions that `consumer` owns.
    pub of_consumer: f64,
    /// The incoming rate of the whole group.
    pub of_group: f64,
}

impl ConsumerLoad<'_> {
    /// Returns the most specific cause of an overload (a hot key, a partition, or too few consumers), with a clause
    /// that describes it. `None` if the consumer is not overloaded.
    #[must_use]
    pub fn overload(&self) -> Option<Finding> {
        // All rates are in records per second. `of_consumer` and `of_partition` are the incoming ones.
        let key_capacity = self.capacity.per_key();
        let total = self.capacity.total();
        // The consumer would keep up even if all its records had the same key.
        if self.of_consumer <= key_capacity {
            return None;
        }

        if let Some((key, rate)) = self.hottest_key().filter(|(_, rate)| *rate > key_capacity) {
            let key = shortened(self.focus.dictionary().key_text(key), 24);
            let rate = per_second(rate);
            let reader = if key_capacity < total { "worker" } else { "consumer" };
            let handles = per_second(key_capacity);
            let sentence = format!("{key} sends {rate} a second to a {reader} that handles {handles}");
            return Some(Finding {
                cause: BottleneckCause::HotKey,
                sentence,
                hot_key: Some(HotKey {
                    key,
                    partition: self.partition,
                }),
            });
        }

        // The partition brings more than a consumer can handle from a single partition.
        if self.of_partition > self.capacity.per_partition() {
            return Some(Finding::new(BottleneckCause::TooFewPartitions, self.about_partition()));
        }

        if self.of_consumer <= total {
            return None;
        }
        let handles = per_second(total);
        // Above 1, the whole group is too small. Otherwise its partitions are spread unevenly.
        let sentence = if self.group_load() > 1.0 {
            self.about_group()
        } else {
            let number = self.consumer.node.number();
            let rate = per_second(self.of_consumer);
            let owned = self.consumer.owned.len() + self.consumer.owned_elsewhere;
            format!("consumer {number} gets {rate} a second from {owned} partitions, and handles {handles}")
        };
        Some(Finding::new(BottleneckCause::TooFewConsumers, sentence))
    }

    /// Describes an overload that would remain even if the records were spread evenly, or returns `None` if there is
    /// none. This tells the author of a design more than the most specific cause does.
    #[must_use]
    pub fn shortage(&self) -> Option<String> {
        let partitions = self.partitions();
        let load = self.group_load();
        let is_near_average = self.of_consumer <= 1.25 * self.capacity.total() * load;
        if self.consumers > partitions && self.of_group > self.capacity.per_partition() * partitions as f64 {
            Some(self.about_partition())
        } else {
            (load > 1.5 || (load > 1.0 && is_near_average)).then(|| self.about_group())
        }
    }

    /// Returns the group's incoming rate divided by the capacity of all its consumers.
    fn group_load(&self) -> f64 {
        self.of_group / (self.capacity.total() * self.consumers as f64)
    }

    fn partitions(&self) -> usize {
        self.focus.partition_count().into()
    }

    /// Returns a clause that compares the partition's incoming rate with what one consumer can handle.
    fn about_partition(&self) -> String {
        let rate = per_second(self.of_partition);
        let handles = per_second(self.capacity.per_partition());
        let index = self.partition;
        let partitions = self.partitions();
        let consumers = self.consumers;
        if consumers > partitions {
            format!(
                "P{index} gets {rate} a second, a consumer handles {handles}, and only {partitions} of {consumers} \
                 consumers can have a partition"
            )
        } else {
            format!("P{index} gets {rate} a second, and a consumer handles {handles}")
        }
    }

    fn about_group(&self) -> String {
        let arriving = per_second(self.of_group);
        let all = per_second(self.capacity.total() * self.consumers as f64);
        let consumers = counted(self.consumers as u64, "consumer");
        format!("{arriving} a second arrive, and {consumers} can handle {all}")
    }

    /// Returns the most frequent key among the partition's recent records, and its rate in records per second. Counts
    /// over the whole run would hide a key that has just become hot.
    fn hottest_key(&self) -> Option<(KeyId, f64)> {
        let end = self.focus.leader_of(self.partition)?.log().end();
        // The sample covers the last two seconds, or more if they have few records. `of_partition` is the partition's
        // incoming rate. A long range is thinned out to roughly `SAMPLES` offsets.
        let records = (2 * self.of_partition as u64).max(SAMPLES / 4).min(end.0);
        let offsets = (end - records).until(end).step_by((records / SAMPLES).max(1) as usize);
        let mut counts = ShortMap::<KeyId, u32>::new();
        let mut sampled = 0_u32;
        for record in offsets.filter_map(|offset| self.focus.record_at(self.partition, offset)) {
            sampled += 1;
            if let Some(key) = record.key {
                *counts.or_default(key) += 1;
            }
        }
        let (key, count) = counts.into_iter().max_by_key(|(_, count)| *count)?;
        Some((key, f64::from(count) / f64::from(sampled) * self.of_partition))
    }
}

/// Formats a rate as `1.6`, `83` or `6 000`. Small rates keep a decimal, so that different ones do not look the same.
fn per_second(rate: f64) -> String {
    match rate {
        ..9.95 => ((rate * 10.0).round() / 10.0).to_string(),
        _ => two_digits_rounded(rate),
    }
}
