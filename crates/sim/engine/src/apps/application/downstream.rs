//! The external systems of a consumer group: the service that its application calls, the sink that it writes to, and
//! the store of keys in retry.

use super::transient_failures::TransientFailures;
use super::{HandledRecords, KeysInRetry, Poison, Sink, SinkLock, SinkMetrics};
use crate::base::{Dictionary, KeyId, Micros, Offset, PartitionId, Random, ShortMap, config, grown};
use crate::log::{FailureWhy, Record};

/// Result of an attempt to process a record.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum AttemptOutcome {
    /// The record is processed.
    Done,
    /// The attempt failed.
    Failed(FailureWhy),
    /// The record killed the process.
    Crash,
}

/// A value whose records fail a number of times, and then succeed.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub struct FailingValue {
    pub value: String,
    pub times: u32,
}

config! {
    /// The initial state of the downstream service that the application calls, and of its sink.
    #[derive(Debug, Clone, PartialEq, Eq)]
    pub struct DownstreamConfig as downstream_settings {
        /// Records that always fail: key:goal-42 for all about goal-42, offset:1:17 for the one at offset 17 of
        /// partition 1. Several have commas between them; none is for none. With crash: in front, such a record kills
        /// the process.
        #[setting(
            910, poison, Consumers, form::<Vec<Poison>>(),
            live(rules => Command::Poison(rules)), inherited(false), label("poison"), section(ProcessingFailures, 1)
        )]
        pub poison: Vec<Poison> = Vec::new(),
        /// Percentage of processing attempts that fail at random. Another attempt may succeed.
        #[setting(
            920, failure.percent, Consumers, number(0, 100),
            live(n => Command::FailurePercent(n)), inherited(false), label("transient failures (%)"),
            section(ProcessingFailures, 2)
        )]
        pub failure_percent: u8 = 0,
        /// Records that fail at first: with flaky:2, the service fails twice for each record whose value is flaky,
        /// and the third attempt succeeds. Attempts during an outage do not count.
        #[setting(
            925, failure.times, Consumers, form::<Vec<FailingValue>>(),
            live(rules => Command::FailureTimes(rules)), inherited(false), label("records that fail at first"),
            share_groups(false)
        )]
        pub failing_values: Vec<FailingValue> = Vec::new(),
        /// The service that the application calls. While it is down, every attempt fails.
        #[setting(
            930, downstream, Consumers, Choice(&["up", "down"]),
            live(down => Command::Downstream { down }), inherited(false), label("downstream"),
            section(ProcessingFailures, 3)
        )]
        pub down: bool = false,
        /// Whether the consumer is idempotent: its database recognises duplicates, so that they have no second effect.
        /// That needs a lookup for each record, and memory for all of them.
        #[setting(
            1000, sink.dedup, Consumers, Choice(&["off", "on"]),
            label("idempotent consumer"), share_groups(false)
        )]
        pub dedup: bool = false,
        /// The name of the database that the application writes to. The map draws a sink that has a name.
        #[setting(1005, sink.name, Consumers, OPTIONAL_NAME, inherited(false), label("database name"))]
        pub name: String = String::new(),
        /// How long each call to the database holds a lock that the whole group shares, such as that of one row. At
        /// 50 ms the group makes at most 20 calls per second, however many consumers it has. A batch takes it once.
        #[setting(
            1007, sink.lock.ms, Consumers, millis(0, HOUR_MS),
            live(us => Command::SinkLock(us)), inherited(false), label("shared database lock (ms)"),
            share_groups(false)
        )]
        pub lock_us: Micros = 0,
        /// How much later than usual the database answers each call. It is not saturated, so calls do not wait for
        /// each other, and more consumers or workers get more done.
        #[setting(
            1008, sink.delay.ms, Consumers, millis(0, HOUR_MS),
            live(us => Command::SinkDelay(us)), inherited(false), label("database delay (ms)"), share_groups(false)
        )]
        pub delay_us: Micros = 0,
    }
}

/// The external systems of a consumer group: the downstream service, the sinks, and the store of keys in retry.
#[derive(Debug, Clone, Default)]
pub(crate) struct Downstream {
    /// The table from which the application publishes its results, with `processing.guarantee=outbox`.
    pub outbox: super::OutboxTable,
    /// The migration from a queue to Kafka, if this group is its target.
    pub migration: Option<Box<super::Migration>>,
    /// The stream processing metrics, summed over the group's consumers.
    pub stream: super::StreamMetrics,
    /// The group's part of the setup, which the consumers cannot read themselves.
    pub config: DownstreamConfig,
    pub lock: SinkLock,
    poison_subjects: Vec<(KeyId, bool)>,
    poison_offsets: Vec<(u16, Offset, bool)>,
    /// How often the service has failed for each record with a failing value that has not succeeded yet.
    failures: ShortMap<(PartitionId, Offset), u32>,
    /// `None` if the consumers draw the random failures from their nodes' streams.
    transient_failures: Option<TransientFailures>,
    /// Keys with records in retry topics.
    pub keys: KeysInRetry,
    /// The records that the application has handled, in all partitions that it reads.
    pub handled: HandledRecords,
    /// What the user's last redrive has asked for.
    pub last_redrive: Vec<super::RedriveRequest>,
    /// The number of `commitSync()` calls that threw because authorization or authentication failed.
    pub denied_commits: u64,
    /// One sink for each topic of `group.topics`, because each topic has its own sequence numbers.
    sinks: Vec<Sink>,
}

impl Downstream {
    /// Creates the downstream systems without poison pills. Those are [set](Downstream::set_poison) separately, because
    /// they refer to subjects. `traffic_seed` is the [seed](crate::setup::Setup::traffic_seed) of the random failures.
    pub(crate) fn new(config: &DownstreamConfig, traffic_seed: Option<u64>) -> Self {
        Self {
            config: config.clone(),
            transient_failures: traffic_seed.map(TransientFailures::new),
            ..Self::default()
        }
    }

    /// Whether every attempt is certain to succeed now: there is no outage, random failure, poison pill or key in
    /// retry.
    pub(crate) fn is_failure_free(&self) -> bool {
        !self.config.down
            && self.config.failure_percent == 0
            && self.config.failing_values.is_empty()
            && self.poison_subjects.is_empty()
            && self.poison_offsets.is_empty()
            && self.keys.is_empty()
    }

    /// Replaces the poison records, given by subject or by partition and offset. The flag tells whether the
    /// record kills the process.
    pub(crate) fn set_poison(&mut self, subjects: Vec<(KeyId, bool)>, offsets: Vec<(u16, Offset, bool)>) {
        self.poison_subjects = subjects;
        self.poison_offsets = offsets;
    }

    /// Returns how often the service fails for a record with that value before it succeeds.
    pub(crate) fn failures_of(&self, value: &str) -> u32 {
        let rule = self.config.failing_values.iter().find(|rule| rule.value == value);
        rule.map_or(0, |rule| rule.times)
    }

    /// Decides the outcome of an attempt to process a record, given its original partition and offset, and the
    /// `failures` that its value brings. Draws a random number only if attempts can fail at random.
    pub(crate) fn attempt(
        &mut self,
        record: &Record,
        first_at: (PartitionId, Offset),
        failures: u32,
        dictionary: &Dictionary,
        random: &mut Random,
    ) -> AttemptOutcome {
        if let Some(kills_process) = self.poison_kills(record, first_at) {
            return if kills_process {
                AttemptOutcome::Crash
            } else {
                AttemptOutcome::Failed(FailureWhy::Poison)
            };
        }
        if self.config.down {
            return AttemptOutcome::Failed(FailureWhy::Outage);
        }
        if failures > 0 && self.failures.get(&first_at).is_none_or(|failed| *failed < failures) {
            *self.failures.or_default(first_at) += 1;
            return AttemptOutcome::Failed(FailureWhy::Transient);
        }
        let failure_percent = u32::from(self.config.failure_percent);
        let fails = match &mut self.transient_failures {
            _ if failure_percent == 0 => false,
            Some(own) => own.fails(first_at.0.topic, record.id(), failure_percent, dictionary),
            None => random.below(100) < failure_percent,
        };
        if fails {
            return AttemptOutcome::Failed(FailureWhy::Transient);
        }
        self.failures.remove(&first_at);
        AttemptOutcome::Done
    }

    /// Returns whether a poison pill kills the process, or `None` if the record is no poison pill. A rule for its
    /// subject takes precedence over one for its offset.
    fn poison_kills(&self, record: &Record, (partition, offset): (PartitionId, Offset)) -> Option<bool> {
        if let Some((_, kills)) = self
            .poison_subjects
            .iter()
            .find(|(subject, _)| *subject == record.subject)
        {
            return Some(*kills);
        }
        let is_here = |(index, at, _): &&(u16, Offset, bool)| *index == partition.index && *at == offset;
        self.poison_offsets.iter().find(is_here).map(|(.., kills)| *kills)
    }

    /// Applies the effects of records to the sink of a subscribed topic. `forgets` turns deduplication off, as an
    /// injected bug ([`crate::node::Bug::DedupForgets`]).
    #[inline]
    pub(crate) fn apply(&mut self, subscription: usize, records: &[Record], forgets: bool) {
        let dedup = self.config.dedup && !forgets;
        let sink = grown(&mut self.sinks, subscription);
        for record in records {
            sink.apply(record.subject, record.sequence, dedup);
        }
    }

    /// Returns the sink of a subscribed topic, by its index in `group.topics`. Can be `None` until the first effect is
    /// applied.
    pub(crate) fn sink(&self, subscription: usize) -> Option<&Sink> {
        self.sinks.get(subscription)
    }

    /// The counters of the sink of a subscribed topic, by its index in `group.topics`.
    pub(crate) fn metrics(&self, subscription: usize) -> SinkMetrics {
        self.sinks.get(subscription).map_or_default(Sink::metrics)
    }
}
