//! Whether a consumer gets more than it can handle, and why. The rule is the same for the rates of the last seconds,
//! which the headline has, and for those of a whole test, which the judge has.

use super::BottleneckCause;
use partitura_engine::apps::application::WorkerOrder;
use partitura_engine::base::KeyId;
use partitura_engine::observe::ConsumerView;
use partitura_engine::sim::Focus;
use partitura_format::{counted, shortened, two_digits_rounded};
use std::collections::BTreeMap;

/// A broker with this load is at its limit, in thousandths. Producers that it holds back send no more than it stores.
pub const BROKER_LIMIT_PERMILLE: u32 = 900;
/// The share of a key is taken from about this many records.
const SAMPLES: u64 = 200;

/// What a partition, its consumer and their group get. All rates are records per second.
pub struct ConsumerLoad<'a> {
    /// The topic and the group.
    pub focus: Focus<'a>,
    /// The index of the partition.
    pub partition: u16,
    /// The partition's owner.
    pub consumer: &'a ConsumerView,
    /// The number of consumers that share the work.
    pub consumers: usize,
    /// What one thread can process without any pause: a consumer, or one of its workers.
    pub capacity: f64,
    /// What the partition gets.
    pub of_partition: f64,
    /// What all partitions of its owner get.
    pub of_consumer: f64,
    /// What all consumers get.
    pub of_group: f64,
}

impl ConsumerLoad<'_> {
    /// The narrowest cause, if the consumer gets more than it can process: a key, a partition, or the number of
    /// consumers. Its sentence has no capital and no full stop.
    #[must_use]
    pub fn overload(&self) -> Option<(BottleneckCause, String)> {
        let order = self.focus.group().application.worker_order;
        let (of_one_key, whole) = (self.capacity_unless(order != WorkerOrder::None), self.whole());
        if self.of_consumer <= of_one_key {
            return None;
        }
        if let Some((key, rate)) = self.hottest_key().filter(|(_, rate)| *rate > of_one_key) {
            let (key, rate) = (shortened(self.focus.dictionary().key_text(key), 24), per_second(rate));
            let reader = if of_one_key < whole { "worker" } else { "consumer" };
            let handles = per_second(of_one_key);
            let sentence = format!("{key} sends {rate} a second to a {reader} that handles {handles}");
            return Some((BottleneckCause::HotKey, sentence));
        }
        if self.of_partition > self.of_one_partition() {
            return Some((BottleneckCause::TooFewPartitions, self.about_partition()));
        }
        if self.of_consumer <= whole {
            return None;
        }
        let handles = per_second(whole);
        let sentence = if self.group_load() > 1.0 {
            self.about_group()
        } else {
            let (number, rate) = (self.consumer.node.number(), per_second(self.of_consumer));
            let owned = self.consumer.owned.len() + self.consumer.owned_elsewhere;
            format!("consumer {number} gets {rate} a second from {owned} partitions, and handles {handles}")
        };
        Some((BottleneckCause::TooFewConsumers, sentence))
    }

    /// The sentence for an overload that an even spread of the records would not end. To the author of a design this
    /// says more than the narrowest cause.
    #[must_use]
    pub fn shortage(&self) -> Option<String> {
        let (partitions, load) = (self.partitions(), self.group_load());
        let is_usual = self.of_consumer <= 1.25 * self.whole() * load;
        if self.consumers > partitions && self.of_group > self.of_one_partition() * partitions as f64 {
            Some(self.about_partition())
        } else {
            (load > 1.5 || load > 1.0 && is_usual).then(|| self.about_group())
        }
    }

    /// What a consumer can process with all its workers.
    fn whole(&self) -> f64 {
        self.capacity * f64::from(self.focus.group().application.workers)
    }

    /// What a consumer can process with all its workers, or with one if the ordering leaves all records to that one.
    fn capacity_unless(&self, is_in_order: bool) -> f64 {
        if is_in_order { self.capacity } else { self.whole() }
    }

    /// What a consumer can process of one partition.
    fn of_one_partition(&self) -> f64 {
        self.capacity_unless(self.focus.group().application.worker_order == WorkerOrder::Partition)
    }

    /// All records over what all consumers can handle.
    fn group_load(&self) -> f64 {
        self.of_group / (self.whole() * self.consumers as f64)
    }

    fn partitions(&self) -> usize {
        self.focus.partition_count().into()
    }

    fn about_partition(&self) -> String {
        let (rate, handles) = (per_second(self.of_partition), per_second(self.of_one_partition()));
        let (index, partitions, consumers) = (self.partition, self.partitions(), self.consumers);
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
        let (arriving, all) = (
            per_second(self.of_group),
            per_second(self.whole() * self.consumers as f64),
        );
        let consumers = counted(self.consumers as u64, "consumer");
        format!("{arriving} a second arrive, and {consumers} can handle {all}")
    }

    /// The most frequent key among the partition's records of the last seconds, and its rate. The counts of the whole
    /// run would hide a key that has just become hot.
    fn hottest_key(&self) -> Option<(KeyId, f64)> {
        let end = self.focus.leader_of(self.partition)?.log().end();
        let records = (2 * self.of_partition as u64).max(SAMPLES / 4).min(end);
        let offsets = (end - records..end).step_by((records / SAMPLES).max(1) as usize);
        let (mut counts, mut all) = (BTreeMap::<KeyId, u32>::new(), 0_u32);
        for record in offsets.filter_map(|offset| self.focus.record_at(self.partition, offset)) {
            all += 1;
            if let Some(key) = record.key {
                *counts.entry(key).or_default() += 1;
            }
        }
        let (key, count) = counts.into_iter().max_by_key(|(_, count)| *count)?;
        Some((key, f64::from(count) / f64::from(all) * self.of_partition))
    }
}

/// `1.6`, `83`, `6 000`. Small rates that differ must not look the same.
fn per_second(rate: f64) -> String {
    match rate {
        ..9.95 => ((rate * 10.0).round() / 10.0).to_string(),
        _ => two_digits_rounded(rate),
    }
}
