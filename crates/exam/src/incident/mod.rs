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
pub use outcome::FixOutcome;
pub use run::IncidentRun;

use partitura_engine::base::murmur2::partition_for_key;
use partitura_engine::setup::Setting;
use partitura_format::joined;
use partitura_run::trial::Script;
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
const KEYS_PER_PARTITION: usize = 4;
/// The factor by which the work exceeds the capacity, where that is the trouble. With more, the right fix would need
/// minutes to show.
const OVERLOAD: Range<f64> = 1.25..1.45;

/// The names of a topic and its group, and the prefix of its keys.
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
    /// The settings and actions of the run.
    pub script: Script,
    random: Xoshiro256PlusPlus,
    topic: &'static str,
    partitions: u32,
    consumers: u32,
    /// Records per second.
    rate: f64,
    fault_ms: u64,
}

impl Incident {
    /// The question that each incident poses.
    pub const QUESTION: &str = "The lag is high. Why?";
    /// The time at which the learner inspects the run, in microseconds.
    pub const INSPECTION_US: u64 = INSPECTION_S * 1_000_000;

    /// Generates an incident. The same seed always gives the same one, and neighbouring seeds give unrelated ones.
    #[must_use]
    pub fn from_seed(seed: u32) -> Self {
        let mut random = Xoshiro256PlusPlus::seed_from_u64(seed.into());
        let cause = pick(&mut random, &LagCause::ALL);
        let partitions = pick(&mut random, &[4, 6, 8]);
        let consumers = match cause {
            LagCause::HotKey => partitions,
            LagCause::TooFewConsumers => partitions / 2,
            LagCause::UnevenAssignment => 2,
            _ => pick(&mut random, &[partitions / 2, partitions]),
        };
        let [topic, group, key] = pick(&mut random, &SYSTEMS);
        let mut incident = Self {
            cause,
            script: Script::default(),
            topic,
            partitions,
            consumers,
            rate: f64::from(partitions * random.random_range(5..12)),
            fault_ms: random.random_range(FAULT_S) * 1_000,
            random,
        };
        incident.script.seed = seed.into();
        incident.set_up(group, key);
        incident.add_fault();
        // Other causes have it too, so that a second topic does not give the answer away. A poison pill needs a DLQ,
        // which is simulated only for a group with one topic.
        let has_quiet_topic = match cause {
            LagCause::UnevenAssignment => true,
            LagCause::PoisonPill => false,
            _ => incident.random.random_ratio(1, 3),
        };
        if has_quiet_topic {
            incident.add_quiet_topic();
        }
        incident
    }

    fn set_up(&mut self, group: &str, key_prefix: &str) {
        let keys = self.even_keys(key_prefix);
        let script = &mut self.script;
        script.set(Setting::TOPIC, self.topic);
        script.set(Setting::PARTITIONS, self.partitions);
        script.set(Setting::OWN_KEYS, joined(&keys, ","));
        script.set(Setting::RATE, self.rate);
        // Fewer requests make a faster run.
        script.set(Setting::LINGER_MS, 200);
        script.set(Setting::METADATA_MAX_AGE_MS, 5_000);

        script.set(Setting::GROUP_ID, group);
        script.set(Setting::CONSUMERS, self.consumers);
        // Long polls would turn the chart into a sawtooth.
        script.set(Setting::MAX_POLL_RECORDS, 20);
        self.set_load(0.3..0.45);
    }

    /// Draws keys until each partition has the same number, so that only a fault causes skew.
    fn even_keys(&mut self, prefix: &str) -> Vec<String> {
        let mut keys = Vec::new();
        let mut counts = vec![0; self.partitions as usize];
        while keys.len() < KEYS_PER_PARTITION * counts.len() {
            let key = format!("{prefix}-{}", self.random.random_range(10..1_000));
            let count = &mut counts[partition_for_key(key.as_bytes(), self.partitions) as usize];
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
        self.script.set(Setting::PROCESSING_MS, format!("{record_ms:.1}"));
        load
    }

    fn act(&mut self, action: String) {
        self.script.act(self.fault_ms, action);
    }

    fn add_fault(&mut self) {
        let overload = self.random.random_range(OVERLOAD);
        match self.cause {
            LagCause::HotKey => {
                let percent = self.random.random_range(65..85);
                let load = overload * 100.0 / f64::from(percent * self.consumers);
                self.set_load(load..load + 0.01);
                self.act(format!("keys:hot:{percent}"));
            }
            LagCause::TooFewConsumers => {
                let load = self.set_load(0.5..0.7);
                self.act(format!("rate:{:.0}", self.rate * overload / load));
            }
            LagCause::SlowMember => {
                let number = self.random.random_range(1..=self.consumers);
                self.act(format!("slow:c{number}:{:.0}", 2.0 * overload * self.budget_ms()));
            }
            LagCause::PoisonPill => {
                let partition = self.random.random_range(0..self.partitions);
                let offset = self.fault_ms as f64 / 1_000.0 * self.rate / f64::from(self.partitions);
                self.script
                    .set(Setting::POISON, format!("offset:{partition}:{offset:.0}"));
                self.script.set(Setting::RETRY_DELAYS_MS, 2_000);
            }
            LagCause::RebalanceLoop => {
                // The first poll after a deployment is large.
                let record_ms = self.set_load(0.6..0.7) * self.budget_ms();
                self.script
                    .set(Setting::MAX_POLL_RECORDS, (8_000.0 / record_ms).round());
                self.script.set(Setting::MAX_POLL_INTERVAL_MS, 5_000);
                self.stop_consumers_until(ALERT_S - 4);
            }
            LagCause::MissingCommits => {
                self.act("redeploy-consumers:enable.auto.commit=true,auto.commit.interval.ms=3600000".to_owned());
            }
            LagCause::NoLeader => {
                self.script.set(Setting::REPLICATION_FACTOR, 1);
                self.script.set(Setting::MIN_INSYNC_REPLICAS, 1);
                // No record reaches a partition without a leader, so its lag must be from before.
                self.stop_consumers_until(ALERT_S);
                let broker = self.random.random_range(1..=3);
                self.script.act(ALERT_S * 1_000 - 1_000, format!("stop:b{broker}"));
            }
            LagCause::SlowDependency => self.act(format!("sink.lock.ms:{:.1}", 1_200.0 * overload / self.rate)),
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
        self.act("redeploy-consumers:group.remote.assignor=uniform".to_owned());
    }
}

fn pick<T: Copy>(random: &mut impl RngExt, choices: &[T]) -> T {
    // A `usize` would draw other numbers in wasm.
    choices[random.random_range(0..choices.len() as u32) as usize]
}
