//! Gives a run the rates, the consumers and the lag of a real group.

use super::{CLIENTS_MS, READY_MS};
use crate::load::{GroupLoad, Rates};
use partitura_engine::base::murmur2::partition_for_key;
use partitura_engine::setup::{Limits, Setting};
use partitura_format::joined;
use partitura_run::trial::Script;

/// The maximum simulated rate, in records per second. A browser plays a minute of this in about a second.
const MAX_RATE: f64 = 300.0;
/// The rate in records per second to use if the real rate is not known.
const DEFAULT_RATE: f64 = 100.0;
/// The maximum simulated lag, in records. A browser plays that many in about a second.
const MAX_LAG: f64 = 150_000.0;
/// The simulated time at which the producers start to build up the lag, which takes two seconds.
const FILL_MS: u64 = CLIENTS_MS + 1_000;

/// The load of a real consumer group, scaled for a run. A busy topic gets `factor` times fewer records, each taking
/// that much longer to process, so the consumers are as busy as the real ones.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct Traffic {
    /// The number of real records that one simulated record represents, at least 1.
    pub(crate) factor: f64,
    /// The real records per second, summed over the simulated partitions.
    pub(crate) total: f64,
    /// The records per second of the run.
    pub(crate) rate: u32,
    /// Each simulated partition's share of the records, in millionths.
    pub(crate) weights: Vec<u64>,
    /// The number of simulated consumers.
    pub(crate) consumers: u32,
    /// The real lag of each partition of the run.
    lags: Vec<u64>,
    /// The time that a member needs for a real record, in milliseconds.
    work_ms: f64,
    group: String,
}

impl Traffic {
    /// Derives the traffic from a group's `load`, or uses defaults without one. `partitions` has the real number of
    /// each simulated partition. `threads` is the number of consumers in one instance of the application, if known.
    pub(crate) fn new(partitions: &[u32], load: Option<&GroupLoad>, threads: Option<u32>) -> Self {
        let rates = load.and_then(|load| load.rates.as_ref());
        let indexes = partitions.iter().copied();
        let rate_of = |index| {
            rates
                .and_then(|rates| rates.written.get(&index).copied())
                .unwrap_or(0.0)
        };
        let mut real: Vec<f64> = indexes.clone().map(rate_of).collect();
        if real.iter().sum::<f64>() == 0.0 {
            real.fill(DEFAULT_RATE / partitions.len() as f64);
        }
        let total: f64 = real.iter().sum();
        let factor = (total / MAX_RATE).max(1.0);
        let members = load.and_then(|load| load.members).filter(|members| *members > 0);
        let is_name = |name: &&str| Setting::GROUP_ID.canonical(name).is_ok();
        Self {
            factor,
            total,
            rate: (total / factor).round().max(1.0) as u32,
            weights: real.iter().map(|rate| millionths(rate / total)).collect(),
            consumers: match load {
                Some(load) if !load.reads() => 0,
                _ => members
                    .or(threads)
                    .unwrap_or(real.len().min(3) as u32)
                    .min(Limits::MAX_CONSUMERS.into()),
            },
            lags: indexes
                .map(|index| load.and_then(|load| load.lags.get(&index).copied()).unwrap_or(0))
                .collect(),
            work_ms: rates
                .and_then(Rates::member_capacity)
                .map_or(0.0, |limit| 1_000.0 / limit),
            group: load
                .map(|load| load.group.as_str())
                .filter(is_name)
                .unwrap_or("app")
                .to_owned(),
        }
    }

    /// Writes the rates and the consumers to `script`. Call this after applying the consumer's settings, because it
    /// scales some of them.
    pub(crate) fn set(&self, script: &mut Script) {
        script.set(Setting::GROUP_ID, &self.group);
        script.set(Setting::CONSUMERS, self.consumers);
        script.set(Setting::RATE, self.rate);
        script.set(Setting::KEYS, "weights");
        script.set(Setting::OWN_WEIGHTS, joined(&self.weights, ","));
        self.set_work(script, self.work_ms);
        if self.factor > 1.0 {
            for setting in [
                Setting::MAX_POLL_RECORDS,
                Setting::FETCH_MIN_BYTES,
                Setting::MAX_PARTITION_FETCH_BYTES,
            ] {
                let real = script.value(setting).map_or_else(|| setting.default(), str::to_owned);
                let real: f64 = real.parse().unwrap_or(1.0);
                script.set(setting, (real / self.factor).ceil());
            }
        }
    }

    /// Sets the processing time per simulated record from `real_ms`, the time per real record.
    pub(crate) fn set_work(&self, script: &mut Script, real_ms: f64) {
        script.set(
            Setting::PROCESSING_MS,
            format!("{:.3}", (real_ms * self.factor).min(3_600_000.0)),
        );
    }

    /// Builds up the lag: the group commits offset 0, the producers write the lag, and then the consumers start. Key
    /// number `k` of the run must be in partition `k` modulo the number of partitions.
    pub(crate) fn fill_lag(&self, script: &mut Script, weights: &[u64]) {
        let records = self.played_lag();
        let lag = self.lags.iter().map(|lag| *lag as f64).sum::<f64>();
        if records < 2.0 {
            return;
        }
        let partitions = self.lags.len();
        let of_partition = |key: usize| weights.iter().skip(key % partitions).step_by(partitions).sum::<u64>() as f64;
        let share = |(key, weight): (usize, &u64)| {
            self.lags[key % partitions] as f64 / lag * *weight as f64 / of_partition(key)
        };
        let filling = weights.iter().enumerate().map(|key| (1e6 * share(key)).round());
        script.set(Setting::START_CONSUMERS_MS, READY_MS - 1_000);
        script.act(CLIENTS_MS, format!("reset-offsets:{}:earliest", self.group));
        script.act(FILL_MS, format!("own.weights:{}", joined(filling, ",")));
        script.act(FILL_MS, format!("rate:{}", (records / 2.0).ceil()));
        script.act(FILL_MS + 2_000, format!("own.weights:{}", joined(weights, ",")));
        script.act(FILL_MS + 2_000, format!("rate:{}", self.rate));
    }

    /// Returns how many real records of lag on the simulated partitions exceed what a run can hold.
    pub(crate) fn lag_left_out(&self) -> f64 {
        let lag: f64 = self.lags.iter().map(|lag| *lag as f64).sum();
        (lag - MAX_LAG * self.factor).max(0.0)
    }

    fn played_lag(&self) -> f64 {
        (self.lags.iter().map(|lag| *lag as f64).sum::<f64>() / self.factor)
            .round()
            .min(MAX_LAG)
    }
}

/// Converts a fraction to a key weight in millionths. The weight is at least 1, so that every key gets records.
pub(crate) fn millionths(share: f64) -> u64 {
    ((1e6 * share).round() as u64).max(1)
}

/// Generates one key for each partition, in partition order, such that the Java client's hash sends it there.
pub(crate) fn keys_for(partitions: usize) -> Vec<String> {
    let mut keys = vec![String::new(); partitions];
    let mut missing = partitions;
    for key in (0u32..).map(|number| format!("k{number}")) {
        if missing == 0 {
            break;
        }
        let slot = &mut keys[partition_for_key(key.as_bytes(), partitions as u32) as usize];
        if slot.is_empty() {
            (*slot, missing) = (key, missing - 1);
        }
    }
    keys
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_partition_gets_a_key() {
        assert_eq!(keys_for(24)[..4], ["k30", "k6", "k28", "k64"]);
        assert!(keys_for(128).iter().all(|key| !key.is_empty()));
    }
}
