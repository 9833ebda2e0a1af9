//! The workload generator: rates, bursts, key distributions, and records that a scenario lists.

mod clock;
mod key_rule;
mod keys;
mod shares;
mod source;
mod streams;
mod subjects;

pub use clock::ProducerClock;
pub(crate) use clock::TimestampRule;
pub(crate) use key_rule::KeyGenerator;
pub use key_rule::KeyRule;
pub(crate) use keys::KeySampler;
pub use keys::{KeyDistribution, ZipfExponent};
pub use source::{Burst, ListedEvent, Rate, SendLimit, SourceKind, SubjectRouting};
pub(crate) use source::{Interval, rate_settings};
pub(crate) use streams::{TrafficDraw, TrafficStreams};
pub(crate) use subjects::Subjects;

use crate::base::{Micros, config};

config! {
    /// The records that the producers of a run send, all of them together.
    #[derive(Debug, Clone, PartialEq, Eq)]
    pub struct Workload as workload_settings {
        /// Rate over all producers.
        pub rate: Rate = Rate::default(),
        /// Whether the rate was above 0 earlier in the run.
        pub had_rate: bool = false,
        /// The keys, one per line: at most 10 000 of at most 256 bytes each. The first is the hot one.
        #[setting(460, own.keys, Workload, Keys, live(keys => Command::Keys(keys)), label("list of keys"))]
        pub keys: Vec<String> = Vec::new(),
        /// How often each key comes: all the same, by Zipf's law, the first one with that share, or by own.weights. A
        /// frequent key makes one partition hot, because a key cannot be split.
        #[setting(
            450, keys, Workload, Distribution,
            live(distribution => Command::Distribution(distribution)), label("keys"), section(Traffic, 3)
        )]
        pub distribution: KeyDistribution = KeyDistribution::Uniform,
        /// With keys = weights: how often each of own.keys comes, in the same order. 600,300,100 makes 60, 30 and 10 %.
        #[setting(
            540, own.weights, Workload, form::<Vec<u32>>(),
            live(weights => Command::Weights(weights)), label("weights of the keys")
        )]
        pub weights: Vec<u32> = Vec::new(),
        /// The key of a record. subject: what it is about, so records about one thing stay in order, in one partition.
        /// none: the partitioner chooses. salt:8: the subject and a random number from 0 to 7. That spreads a hot
        /// subject, but its order is lost, and one read becomes eight; salt:8:ad-1 salts only ad-1. compound:region:6:
        /// the subject and one of six regions, in order within each region; a distribution may follow, as in keys.
        /// each:ad-1=salt:4,ad-2=compound:region:3 gives these subjects a rule each.
        #[setting(
            530, key, Workload, form::<KeyRule>(),
            live(rule => Command::Key(rule)), label("key"), section(Traffic, 2)
        )]
        pub key: KeyRule = KeyRule::Subject,
        /// Who sends the records about a subject: always the same producer, or all of them, as when several services
        /// write the same keys. Kafka keeps the order of one producer, but not between two.
        #[setting(550, subjects, Workload, Choice(&["dealt", "all"]), label("subjects"))]
        pub subjects: SubjectRouting = SubjectRouting::Dealt,
        /// What the application does while send() blocks: it waits and makes no records, or new records pile up in
        /// front of send(). Above 100 000 for each producer, they are dropped.
        #[setting(560, source, Workload, Choice(&["waits", "queues"]), label("source"), section(Capacity, 4))]
        pub source: SourceKind = SourceKind::Waits,
        /// Whether the application waits for the answer to each record before it sends the next, as with send().get().
        /// Then each batch has one record, and each record waits for linger.ms and for its request.
        #[setting(565, send.await, Workload, Choice(&["off", "on"]), label("synchronous send"))]
        pub awaits_answers: bool = false,
        /// Limit in the application: with ad-1:100, each producer sends at most 100 records per second about ad-1. The
        /// rest waits in front of send(), in order, and the partition stays cool. Above 100 000, records are dropped.
        #[setting(
            570, send.limit, Workload, form::<Vec<SendLimit>>(),
            live(limits => Command::SendLimits(limits)), label("rate limit per key"), section(Capacity, 5)
        )]
        pub limits: Vec<SendLimit> = Vec::new(),
        /// Size of a record's value, in bytes. Larger ones fill batches, disks and the network sooner.
        #[setting(470, value.bytes, Workload, number(0, Limits::MAX_VALUE_BYTES as u64), label("value size (bytes)"))]
        pub value_bytes: u32 = 100,
        /// How the producers read the time for the timestamps of their records; with commas, each has its own clock, in
        /// turn. Kafka expects milliseconds, so seconds look like 1970. ahead:60000 is a clock that is a minute fast.
        /// Retention, windows and joins go by these timestamps.
        // Never empty.
        #[setting(471, producer.clock, Workload, form::<Vec<ProducerClock>>(), label("producer clocks"))]
        pub clocks: Vec<ProducerClock> = vec![ProducerClock::Right],
        /// Percentage of the records that are sent late.ms after their event has happened, as by a phone that was
        /// offline. Their timestamp is that of the event.
        #[setting(1775, late.percent, Workload, number(0, 100), inherited(false), label("late records (%)"))]
        pub late_percent: u8 = 0,
        /// How late these records are.
        #[setting(1780, late.ms, Workload, millis(0, 24 * HOUR_MS), label("lateness (ms)"))]
        pub late_us: Micros = 30_000_000,
        /// Records that are sent at given times, besides those that the rate makes.
        pub listed: Vec<ListedEvent> = Vec::new(),
    }
}

impl Workload {
    /// Returns how often each of the first `count` keys comes, relative to the others.
    #[must_use]
    pub fn key_weights(&self, count: usize) -> Vec<u64> {
        shares::weights(count, self.distribution, &self.weights)
    }

    /// Returns the timestamp rule of the producer at `index` among those of the topic. `None` if the application sets
    /// no timestamp, so that each record has the time of its `send()`.
    #[must_use]
    pub(crate) fn timestamp_rule(&self, index: usize) -> Option<TimestampRule> {
        let clock = self.clocks.iter().cycle().nth(index).copied().unwrap_or_default();
        let has_listed = || self.listed.iter().any(|event| event.timestamp_ms.is_some());
        let sets_timestamps = clock != ProducerClock::Right || self.late_percent > 0 || has_listed();
        sets_timestamps.then_some(TimestampRule {
            clock,
            late_percent: self.late_percent,
            late_us: self.late_us,
        })
    }
}
