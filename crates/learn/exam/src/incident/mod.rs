//! Random incidents: a consumer group whose lag has a known cause, for the learner to find.

mod cause;
mod chart;
mod evidence;
mod fix;
mod memory;
mod observation;
mod outcome;
mod readings;
mod run;
#[cfg(test)]
mod tests;

pub use cause::{CauseFacts, LagCause};
pub use chart::LagChart;
pub use evidence::{Evidence, Inspection};
pub use fix::{Fix, FixFacts};
pub use memory::OnCallMemory;
pub use observation::Observation;
pub use outcome::{FixMark, FixOutcome};
pub use run::IncidentRun;

use fix::restart;
use partitura_engine::base::murmur2::partition_for_key;
use partitura_engine::setup::Setting;
use partitura_format::joined;
use partitura_run::headless::trial::Script;
use rand::rngs::Xoshiro256PlusPlus;
use rand::{RngExt, SeedableRng};
use std::ops::Range;

/// The second of the run at which the lag chart begins. The group is stable by then.
const CHART_FROM_S: u64 = 12;
/// The seconds in which the trouble can begin.
const FAULT_S: Range<u64> = 22..30;
/// The second at which the alert fires.
const ALERT_S: u64 = 52;
/// The second at which the engineer has got to a computer. The alert's chart does not show what has happened since.
const INSPECTION_S: u64 = 72;
/// The keys of each partition, once the partitions are doubled.
const KEYS_PER_PARTITION: usize = 2;
/// The share of a record's time that its call to the database takes: usually, and where batches are the cure.
const USUAL_CALL_SHARE: f64 = 0.1;
const HIGH_CALL_SHARE: f64 = 0.8;
/// The seeds of the last two causes. All other seeds keep the cause that older links and reports have.
const LATER_SEEDS: Range<u32> = 100_000..120_000;
/// The number of choices that a beginner gets.
const FEW_CHOICES: usize = 4;
/// The factor by which the work exceeds the capacity, where that is the trouble. With more, the right fix would need
/// minutes to show.
const OVERLOAD: Range<f64> = 1.25..1.45;

/// The names of a topic and its group, and the prefix of its keys. Those at even indexes need the ordering of each key.
const SYSTEMS: [[&str; 3]; 6] = [
    ["orders", "billing", "shop"],
    ["clicks", "analytics", "ad"],
    ["payments", "ledger", "card"],
    ["trips", "pricing", "city"],
    ["messages", "search", "chat"],
    ["readings", "alerts", "site"],
];

/// A run in which a consumer group lags for a known reason. Names, sizes and rates vary.
#[derive(Debug, Clone)]
pub struct Incident {
    /// Why the group lags.
    pub cause: LagCause,
    /// The best fix, given the task and the evidence.
    pub fix: Fix,
    /// The settings and actions of the run.
    pub script: Script,
    /// Whether the task requires the ordering of each key.
    needs_ordering: bool,
    /// The actions that roll back the release which has brought the trouble. `None` if no release has.
    rollback: Option<Vec<String>>,
    /// The consumer on a slow host, and its time per record in milliseconds. A restart there does not help.
    slow_host: Option<(u8, u64)>,
    random: Xoshiro256PlusPlus,
    topic: &'static str,
    key_prefix: &'static str,
    call_share: f64,
    partitions: u32,
    consumers: u32,
    /// Records per second.
    rate: f64,
    fault_ms: u64,
}

impl Incident {
    /// Seeds below this have all causes equally often, and are short enough to dictate to a class.
    pub const SEEDS: u32 = LATER_SEEDS.end;
    /// The question that each incident poses.
    pub const QUESTION: &str = "The lag is high. Why?";
    /// The time at which the learner inspects the run, in microseconds.
    pub const INSPECTION_US: u64 = INSPECTION_S * 1_000_000;

    /// Generates an incident. The same seed always gives the same one, and neighbouring seeds give unrelated ones.
    #[must_use]
    pub fn from_seed(seed: u32) -> Self {
        let mut random = Xoshiro256PlusPlus::seed_from_u64(seed.into());
        // The causes from `TooFewPartitions` on were added later. They have seeds of their own, so that the seed in an
        // older link keeps its cause.
        let (first, later) = LagCause::ALL.split_at(LagCause::TooFewPartitions as usize);
        let cause = pick(&mut random, if LATER_SEEDS.contains(&seed) { later } else { first });
        let partitions = pick(&mut random, &[4, 6, 8]);
        // Some causes need a consumer for each partition, and some need fewer.
        let consumers = match cause {
            LagCause::HotKey | LagCause::TooFewPartitions => partitions,
            LagCause::TooFewConsumers => partitions / 2,
            LagCause::UnevenAssignment => 2,
            _ => pick(&mut random, &[partitions / 2, partitions]),
        };
        let mut system = random.random_range(0..SYSTEMS.len() as u32) as usize;
        // `SYSTEMS` has example applications, and those at even indexes need the ordering of each key. A cause whose
        // fix gives that up takes the next application instead.
        let fix_gives_up_ordering = matches!(cause, LagCause::PoisonPill | LagCause::TooFewPartitions);
        if fix_gives_up_ordering && system.is_multiple_of(2) {
            system += 1;
        }
        let [topic, group, key_prefix] = SYSTEMS[system];
        let mut incident = Self {
            cause,
            fix: cause.row().fix,
            needs_ordering: system.is_multiple_of(2),
            rollback: None,
            slow_host: None,
            key_prefix,
            call_share: USUAL_CALL_SHARE,
            script: Script::default(),
            topic,
            partitions,
            consumers,
            rate: f64::from(partitions * random.random_range(5..12)),
            fault_ms: random.random_range(FAULT_S) * 1_000,
            random,
        };
        incident.script.seed = seed.into();
        incident.set_up(group);
        incident.add_fault();

        // An uneven assignment needs a second topic with hardly any records. Other causes sometimes have one, too, so
        // that it does not give the answer away. Not those with failing records: the learner may add a DLQ, which is
        // simulated only for a group with one topic.
        let has_quiet_topic = match cause {
            LagCause::UnevenAssignment => true,
            LagCause::PoisonPill | LagCause::BadRelease => false,
            _ => incident.random.random_ratio(1, 3),
        };
        if has_quiet_topic {
            incident.add_quiet_topic();
        }
        incident
    }

    /// Returns the causes and the fixes that a beginner chooses from, in the order of their tables.
    #[must_use]
    pub fn few_choices(&self) -> (Vec<LagCause>, Vec<Fix>) {
        let mut random = self.random.clone();
        let mut causes = vec![self.cause];
        while causes.len() < FEW_CHOICES {
            let cause = pick(&mut random, &LagCause::BASIC);
            if !causes.contains(&cause) {
                causes.push(cause);
            }
        }
        // The right fix comes first, then the usual fix of each cause. The true cause is the first of these, so its
        // usual fix is never cut off. Where that is not the right one, it is the most tempting.
        let mut fixes = vec![self.fix];
        fixes.extend(
            causes
                .iter()
                .map(|cause| cause.row().fix)
                .filter(|fix| *fix != self.fix),
        );
        fixes.truncate(FEW_CHOICES);
        (
            Vec::from_iter(LagCause::ALL.into_iter().filter(|cause| causes.contains(cause))),
            Vec::from_iter(Fix::ALL.into_iter().filter(|fix| fixes.contains(fix))),
        )
    }

    /// Sets up the healthy system: an even load that keeps each consumer less than half busy.
    fn set_up(&mut self, group: &str) {
        let keys = self.even_keys();
        let script = &mut self.script;
        script.set(Setting::TOPIC, self.topic);
        script.set(Setting::PARTITIONS, self.partitions);
        script.set(Setting::OWN_KEYS, joined(&keys, ","));
        script.set(Setting::RATE, self.rate);
        // Fewer requests make a faster run.
        script.set(Setting::LINGER_MS, 200);
        // The producers must soon notice the partitions that a fix adds.
        script.set(Setting::METADATA_MAX_AGE_MS, 5_000);

        script.set(Setting::GROUP_ID, group);
        script.set(Setting::CONSUMERS, self.consumers);
        // Long polls would turn the chart into a sawtooth.
        script.set(Setting::MAX_POLL_RECORDS, 20);
        // Each consumer is busy for 30 to 45 % of its time.
        self.set_load(0.3..0.45);
    }

    /// Draws keys until each partition has the same number, so that only a fault causes skew. That also holds
    /// with twice as many partitions.
    fn even_keys(&mut self) -> Vec<String> {
        let mut keys = Vec::new();
        let partitions = 2 * self.partitions;
        let mut counts = vec![0; partitions as usize];
        while keys.len() < KEYS_PER_PARTITION * counts.len() {
            let key = format!("{}-{}", self.key_prefix, self.random.random_range(10..1_000));
            let count = &mut counts[partition_for_key(key.as_bytes(), partitions) as usize];
            if *count < KEYS_PER_PARTITION && !keys.contains(&key) {
                *count += 1;
                keys.push(key);
            }
        }
        keys
    }

    /// The time per record, in milliseconds, with which an even load keeps each consumer exactly busy.
    fn budget_ms(&self) -> f64 {
        1_000.0 * f64::from(self.consumers) / self.rate
    }

    /// Sets the time per record, so that an even load keeps each consumer busy for such a fraction of its time. Returns
    /// that fraction.
    fn set_load(&mut self, load: Range<f64>) -> f64 {
        let load = self.random.random_range(load);
        let record_ms = load * self.budget_ms();
        let call_ms = self.call_share * record_ms;
        self.script
            .set(Setting::PROCESSING_MS, format!("{:.1}", record_ms - call_ms));
        self.script.set(Setting::PROCESSING_CALL_MS, format!("{call_ms:.1}"));
        load
    }

    /// Schedules `action` for the moment at which the trouble begins.
    fn act(&mut self, action: String) {
        self.script.act(self.fault_ms, action);
    }

    /// Deploys a release with other settings, which brings the trouble.
    fn release(&mut self, settings: &str, old_settings: &str) {
        self.act(format!("redeploy-consumers:{settings}"));
        self.rollback = Some(vec![format!("redeploy-consumers:{old_settings}")]);
    }

    /// Adds the settings and actions that bring about the cause. Some variants change the right fix.
    fn add_fault(&mut self) {
        // The factor by which the work is to exceed the capacity. `set_load` draws from a range how busy an even load
        // keeps each consumer, where 1 is fully busy. At `budget_ms` per record, a consumer just keeps up.
        let overload = self.random.random_range(OVERLOAD);
        match self.cause {
            LagCause::HotKey => {
                // A salt would break the ordering. So let a database call take most of the time, which batching saves.
                if self.needs_ordering {
                    self.call_share = HIGH_CALL_SHARE;
                    self.fix = Fix::Batch;
                }
                let percent = self.random.random_range(65..85);
                // The hot key alone must give its consumer `overload` times the work that it can do.
                let load = overload * 100.0 / f64::from(percent * self.consumers);
                self.set_load(load..load + 0.01);
                self.act(format!("keys:hot:{percent}"));
            }
            LagCause::TooFewConsumers | LagCause::TooFewPartitions => {
                let load = self.set_load(0.5..0.7);
                self.act(format!("rate:{:.0}", self.rate * overload / load));
            }
            LagCause::SlowMember => {
                let number = self.random.random_range(1..=self.consumers) as u8;
                // This consumer alone gets twice the overload.
                let record_ms = (2.0 * overload * self.budget_ms()) as u64;
                self.act(format!("slow:c{number}:{record_ms}"));
                self.slow_host = Some((number, record_ms));
            }
            LagCause::PoisonPill => {
                let partition = self.random.random_range(0..self.partitions);
                // The offset that the partition has reached when the trouble begins.
                let offset = self.fault_ms as f64 / 1_000.0 * self.rate / f64::from(self.partitions);
                self.script
                    .set(Setting::POISON, format!("offset:{partition}:{offset:.0}"));
                self.script.set(Setting::RETRY_DELAYS_MS, 2_000);
            }
            LagCause::RebalanceLoop => {
                // The first poll after a deployment is large. A full one takes 8 s, and only 5 s are allowed.
                let record_ms = self.set_load(0.6..0.7) * self.budget_ms();
                self.script
                    .set(Setting::MAX_POLL_RECORDS, (8_000.0 / record_ms).round());
                self.script.set(Setting::MAX_POLL_INTERVAL_MS, 5_000);
                // The backlog from this stop fills that poll.
                self.stop_consumers_until(ALERT_S - 4);
            }
            LagCause::MissingCommits => {
                self.release(
                    "enable.auto.commit=true,auto.commit.interval.ms=3600000",
                    "enable.auto.commit=false",
                );
            }
            LagCause::NoLeader => {
                self.script.set(Setting::REPLICATION_FACTOR, 1);
                self.script.set(Setting::MIN_INSYNC_REPLICAS, 1);
                // No record reaches a partition without a leader, so its lag must be from before.
                self.stop_consumers_until(ALERT_S);
                let broker = self.random.random_range(1..=3);
                self.script.act(ALERT_S * 1_000 - 1_000, format!("stop:b{broker}"));
            }
            // Slow calls can run side by side, so more consumers help if there are partitions for them.
            LagCause::SlowDependency if self.consumers < self.partitions && self.random.random_ratio(2, 3) => {
                let load = self.set_load(0.3..0.45);
                self.act(format!("sink.delay.ms:{:.1}", (overload - load) * self.budget_ms()));
                self.fix = Fix::AddConsumers;
            }
            // All calls take one lock in turn, which limits the group however many consumers it has. A lock of
            // `1_000 / rate` ms would just keep up, and this one is 1.2 times `overload` as long.
            LagCause::SlowDependency => self.act(format!("sink.lock.ms:{:.1}", 1_200.0 * overload / self.rate)),
            LagCause::BadRelease => {
                self.script.set(Setting::RETRY_DELAYS_MS, 2_000);
                let restarts = restart(1..=self.consumers as u8);
                // A release restarts all consumers, and sets the share of records that fail.
                let version = |percent: u8| [restarts.clone(), vec![format!("failure.percent:{percent}")]].concat();
                version(100).into_iter().for_each(|action| self.act(action));
                self.rollback = Some(version(0));
            }
            LagCause::UnevenAssignment => self.switch_assignor(overload),
            LagCause::CatchingUp => {
                self.set_load(0.6..0.7);
                self.stop_consumers_until(ALERT_S);
            }
        }
    }

    fn stop_consumers_until(&mut self, second: u64) {
        for number in 1..=self.consumers {
            self.act(format!("stop:c{number}"));
            self.script.act(second * 1_000, format!("start:c{number}"));
        }
    }

    /// The group also reads a topic with hardly any records.
    fn add_quiet_topic(&mut self) {
        let script = &mut self.script;
        script.set(Setting::MORE_TOPICS, "audit");
        script.set_named("audit/rate", 1);
        script.set(Setting::GROUP_TOPICS, format!("{},audit", self.topic));
    }

    /// The group is redeployed with the default assignor of KIP-848, which can give one consumer a whole topic.
    fn switch_assignor(&mut self, overload: f64) {
        self.set_load(overload / 2.0..overload / 2.0 + 0.01);
        let script = &mut self.script;
        script.set(Setting::GROUP_PROTOCOL, "consumer");
        // With the default, the group's start would still show in the chart.
        script.set(Setting::GROUP_CONSUMER_HEARTBEAT_INTERVAL_MS, 1_000);
        script.set(Setting::GROUP_REMOTE_ASSIGNOR, "range");
        self.release("group.remote.assignor=uniform", "group.remote.assignor=range");
    }
}

fn pick<T: Copy>(random: &mut impl RngExt, choices: &[T]) -> T {
    // A `usize` would draw other numbers in wasm.
    choices[random.random_range(0..choices.len() as u32) as usize]
}
