//! Simulates a pasted consumer group on its topic. The brokers are synthetic and healthy, so that no other fault hides
//! the lag.

use super::{Effect, FirstAndLastReading, Gauge, Remedies};
use crate::cluster::KeySummary;
use crate::diagnosis::{Cause, Diagnosis};
use crate::load::{GroupLoad, Pace};
use crate::phrases::per_second;
use crate::report::Report;
use crate::stage::{READY_MS, Traffic, keys_for, millionths, playable_name, start_clients};
use partitura_engine::observe::Measure;
use partitura_engine::setup::{Limits, Setting};
use partitura_format::{joined, percent_rounded};
use partitura_lesson::ViewId;
use partitura_run::symptom::capacity_factor;
use partitura_run::trial::Script;
use std::cmp::Reverse;

/// The maximum number of simulated partitions, unless a single member owns more. This leaves capacity for remedies that
/// add partitions.
const USUAL_PARTITIONS: usize = 32;
/// The maximum number of keys in a run, before a remedy multiplies them.
const MAX_KEYS: usize = 2_048;
/// The minimum simulated rate in records per second, so that random noise does not decide the result for a quiet topic.
const MIN_RATE: u32 = 50;
/// The assumed throughput of a consumer if it is unknown, as a fraction of the busiest consumer's incoming rate.
const ASSUMED_SPEED: f64 = 0.75;
/// The lag growth in records that a run should show. It sets the length of the run, between one and five minutes.
const WANTED_GROWTH: f64 = 400.0;
/// The lag growth in records, over a whole run, that still counts as random noise.
const NOISE_RECORDS: f64 = 25.0;

/// Builds the simulations of one diagnosed consumer group on its topic. All rates are in records per second of the real
/// cluster.
pub(super) struct GroupRun<'r> {
    pub(super) diagnosis: &'r Diagnosis,
    pub(super) load: &'r GroupLoad,
    keys: Option<&'r KeySummary>,
    /// The number of real partitions.
    pub(super) partitions: usize,
    /// The number of real consumers that read the topic.
    pub(super) consumers: usize,
    /// The real index of each partition of the run.
    indexes: Vec<u32>,
    /// The write rate of each simulated partition, in real records per second.
    pub(super) rates: Vec<f64>,
    /// The throughput of one consumer, in real records per second. `None` if speed is not the problem.
    pub(super) limit: Option<f64>,
    traffic: Traffic,
    notes: Vec<String>,
}

impl<'r> GroupRun<'r> {
    pub(super) fn new(report: &'r Report, diagnosis: &'r Diagnosis) -> Result<Self, String> {
        let is_meant =
            |load: &&GroupLoad| Some(&load.group) == diagnosis.group.as_ref() && load.topic == diagnosis.topic;
        let load = report
            .groups
            .iter()
            .find(is_meant)
            .filter(|load| !load.offsets.is_empty());
        let load = load.ok_or("The paste has no offsets of the group")?;
        let mut indexes: Vec<u32> = load.offsets.keys().copied().collect();
        tiny_sort::stable::sort_by_key(&mut indexes, |index| Reverse(diagnosis.partitions.contains(index)));
        let partitions = indexes.len();
        let consumers = match (diagnosis.cause, load.owners()) {
            (Cause::NotReading, _) => 0,
            (Cause::IdleConsumers, owners) => owners + load.idle_members as usize,
            (_, 0) => load
                .members
                .filter(|all| *all > 0)
                .map_or(partitions, |all| all as usize),
            (_, owners) => owners,
        };
        if partitions > USUAL_PARTITIONS {
            // A member of the run is only as busy as a real one if it has as many partitions.
            let of_each = partitions.checked_div(consumers).unwrap_or(1).max(1);
            let whole_members = (USUAL_PARTITIONS / of_each).max(1);
            indexes.truncate((whole_members * of_each).min(Limits::MAX_PARTITIONS.into()));
        }
        tiny_sort::stable::sort(&mut indexes);
        let mut run = Self {
            traffic: Traffic::new(&indexes, Some(load), None),
            keys: report.cluster.keys.as_ref(),
            rates: Vec::new(),
            limit: None,
            notes: Vec::new(),
            diagnosis,
            load,
            partitions,
            consumers,
            indexes,
        };
        run.find_rates();
        run.find_limit();
        Ok(run)
    }

    fn find_rates(&mut self) {
        let measured = self.load.rates.as_ref().filter(|rates| rates.total() > 0.0);
        let shares = match self.diagnosis.cause {
            Cause::HotPartition if measured.is_none() => {
                let ends = self.load.end_offsets();
                let end = |index| ends.get(index).copied().unwrap_or(0.0);
                self.indexes.iter().map(end).collect()
            }
            _ => self.traffic.weights.iter().map(|weight| *weight as f64).collect(),
        };
        let (mut shares, total): (Vec<f64>, _) = (shares, self.traffic.total);
        if self.diagnosis.cause == Cause::StuckPartition {
            // A stuck partition shows only if records come to it.
            let fair = shares.iter().sum::<f64>() / shares.len() as f64;
            self.affected_partitions()
                .for_each(|partition| shares[partition] = shares[partition].max(fair));
        }
        let sum: f64 = shares.iter().sum();
        self.rates = shares.iter().map(|share| total * share / sum).collect();
        if measured.is_none() {
            let note = format!(
                "The rate is not known, so the runs have {} records per second.",
                per_second(total)
            );
            self.notes.push(note);
        }
        if self.indexes.len() < self.partitions {
            self.notes.push(format!(
                "The runs have {} of the {} partitions, with their consumers.",
                self.indexes.len(),
                self.partitions
            ));
        }
    }

    fn find_limit(&mut self) {
        if let Cause::StuckPartition
        | Cause::NotReading
        | Cause::IdleConsumers
        | Cause::RetryDelay
        | Cause::NegativeLag = self.diagnosis.cause
        {
            return;
        }
        let behind = self
            .load
            .rates
            .iter()
            .flat_map(|rates| rates.members_at(Pace::FallsBehind));
        let behind = behind.filter(|member| {
            member
                .partitions
                .iter()
                .any(|own| self.diagnosis.partitions.contains(own))
        });
        // A member that only just fails to catch up would show nothing in a short run.
        let measured = behind.map(|member| member.committed.min(member.written / 1.1));
        self.limit = measured.filter(|limit| *limit > 0.0).reduce(f64::max).or_else(|| {
            let note = "The speed of a consumer is not known. In the runs it processes three quarters of what the \
                        busiest one gets.";
            self.notes.push(note.to_owned());
            Some(ASSUMED_SPEED * self.busiest_consumer())
        });
    }

    /// Returns the simulated partition numbers of the partitions that the diagnosis is about.
    fn affected_partitions(&self) -> impl Iterator<Item = usize> {
        (0..self.indexes.len()).filter(|partition| self.diagnosis.partitions.contains(&self.indexes[*partition]))
    }

    /// Scales a real number of partitions or consumers down to the part of the topic that is simulated.
    pub(super) fn in_run(&self, real: usize) -> usize {
        ((real * self.indexes.len() + self.partitions / 2) / self.partitions).max(real.min(1))
    }

    /// Returns the incoming records per second of the busiest simulated consumer, under the range assignor.
    pub(super) fn busiest_consumer(&self) -> f64 {
        let consumers = self.in_run(self.consumers);
        let mut rates = self.rates.iter();
        let owned = |consumer| self.rates.len() / consumers + usize::from(consumer < self.rates.len() % consumers);
        let loads = (0..consumers).map(|consumer| rates.by_ref().take(owned(consumer)).sum());
        loads.fold(0.0, f64::max)
    }

    /// Returns the number of consumers needed for `rate` records per second, with headroom, as a power of two.
    pub(super) fn consumers_needed(&self, rate: f64) -> usize {
        let permille = self.limit.map_or(0.0, |limit| 1_000.0 * rate / limit);
        capacity_factor(permille.min(1e9) as u64) as usize
    }

    /// Returns how many real records one simulated record represents.
    pub(super) fn factor(&self) -> f64 {
        self.traffic.total / f64::from(self.traffic.rate.max(MIN_RATE))
    }

    pub(super) fn remedies(mut self) -> Remedies {
        let cases = self.cases();
        let factor = self.factor();
        let mut notes = std::mem::take(&mut self.notes);
        if factor > 1.05 {
            notes.push(format!("One record of a run stands for {factor:.1} of yours."));
        }
        let remedies = self.candidates();
        if !remedies.is_empty() {
            notes.push("The runs of the fixes begin without a lag.".to_owned());
        }
        let (mut present, weights) = self.script(&self.traffic, cases[0].1);
        self.traffic.fill_lag(&mut present, &weights);
        let mut traffic = self.traffic.clone();
        (traffic.rate, traffic.factor) = (traffic.rate.max(MIN_RATE), factor);
        let growth = self.limit.map_or(traffic.total / self.rates.len() as f64, |limit| {
            self.busiest_consumer() - limit
        });
        let case = |(label, hot_key): &(&'static str, f64)| (*label, self.script(&traffic, *hot_key).0);
        Remedies {
            diagnosis: self.diagnosis.clone(),
            cases: cases.iter().map(case).collect(),
            seconds: (WANTED_GROWTH * factor / growth).clamp(60.0, 300.0) as u64,
            gauge: Gauge::Lag { factor },
            notes,
            present,
            remedies,
        }
    }

    /// Returns the explanations that the paste allows, each as a label and the fraction of a hot partition's records
    /// that have one key.
    fn cases(&mut self) -> Vec<(&'static str, f64)> {
        if self.diagnosis.cause != Cause::HotPartition {
            let note = match self.diagnosis.cause {
                Cause::StuckPartition => Some("In the runs, one record fails again and again."),
                Cause::NotReading if self.load.has_no_owner => {
                    Some("In the runs, a consumer that runs is fast enough.")
                }
                Cause::UnexplainedLag => Some("The runs take the group to be too slow."),
                _ => None,
            };
            self.notes.extend(note.map(str::to_owned));
            return vec![("", 0.0)];
        }
        let hottest = self
            .affected_partitions()
            .max_by(|one, other| self.rates[*one].total_cmp(&self.rates[*other]));
        let hottest = hottest.unwrap_or(0);
        let index = self.indexes[hottest] as usize;
        let total = self.rates.iter().sum::<f64>();
        if let Some(keys) = self.keys {
            let of_partition = keys.shares(self.partitions).get(index).copied().unwrap_or(0.0);
            let real = self.rates[hottest] / total * self.rates.len() as f64 / self.partitions as f64;
            if of_partition > 0.6 * real {
                let heaviest = keys.heaviest_in(index, self.partitions) / of_partition;
                self.notes.push(format!(
                    "By your keys, one key has {} of the records of partition {index}. The runs have such a key.",
                    percent_rounded((1_000.0 * heaviest) as u64)
                ));
                return vec![("", heaviest)];
            }
            let note = "Your keys do not explain this partition. They may belong to another topic, or to a client with \
                        another hash.";
            self.notes.push(note.to_owned());
        }
        // One key has all that the partition gets beyond the average of the others.
        let usual = (total - self.rates[hottest]) / (self.rates.len() - 1).max(1) as f64;
        vec![
            ("If it is one key", 1.0 - usual / self.rates[hottest]),
            ("If it is many keys", 0.0),
        ]
    }

    /// Returns the baseline script and the weights of its keys. The first key of each hot partition gets the fraction
    /// `hot_key` of its records.
    fn script(&self, traffic: &Traffic, hot_key: f64) -> (Script, Vec<u64>) {
        let mut script = Script::default();
        let partitions = self.rates.len();
        (script.seed, script.view_id) = (1, Some(ViewId::Flow));
        script.set(Setting::TOPIC, playable_name(&self.load.topic));
        script.set(Setting::PARTITIONS, partitions);
        start_clients(&mut script);
        traffic.set(&mut script);
        script.set(Setting::CONSUMERS, self.in_run(self.consumers));

        // Enough keys for all workers, and for all partitions that a remedy adds.
        let keys_of_each = (8 * self.consumers_needed(self.busiest_consumer())).clamp(16, 64);
        let keys_of_each = keys_of_each.min(1 << (MAX_KEYS / partitions).ilog2());
        let (total, affected): (f64, Vec<usize>) = (self.rates.iter().sum(), self.affected_partitions().collect());
        let weight = |key: usize| {
            let hot_key = if affected.contains(&(key % partitions)) {
                hot_key
            } else {
                0.0
            };
            let own = (1.0 - hot_key) / keys_of_each as f64 + if key < partitions { hot_key } else { 0.0 };
            millionths(own * self.rates[key % partitions] / total)
        };
        let weights: Vec<u64> = (0..partitions * keys_of_each).map(weight).collect();
        script.set(Setting::OWN_KEYS, keys_for(weights.len()).join(","));
        script.set(Setting::OWN_WEIGHTS, joined(&weights, ","));

        let work_ms = self.limit.map_or(0.0, |limit| 1_000.0 / limit);
        traffic.set_work(&mut script, work_ms);
        // A poll takes at most 5 s, so that no member loses its partitions.
        let polled = (5_000.0 / (work_ms * traffic.factor)).clamp(1.0, 500.0);
        script.set(Setting::MAX_POLL_RECORDS, polled as u32);
        match self.diagnosis.cause {
            Cause::SlowMember => {
                traffic.set_work(&mut script, 0.0);
                script.act(READY_MS - 500, format!("slow:c1:{}", (work_ms * traffic.factor).ceil()));
            }
            Cause::StuckPartition => {
                let records = affected.iter().map(|partition| format!("offset:{partition}:1"));
                script.set(Setting::POISON, joined(records, ","));
            }
            _ => {}
        }
        (script, weights)
    }
}

/// By how many records the lag of a run has grown.
fn growth([first, last]: FirstAndLastReading) -> f64 {
    last.metric(Measure::UNPROCESSED) as f64 - first.metric(Measure::UNPROCESSED) as f64
}

pub(super) fn keeps_up(run: FirstAndLastReading) -> bool {
    growth(run) <= NOISE_RECORDS
}

/// Compares lag growth with and without a remedy. Returns the effect, and a clause with the numbers. `scale` converts
/// the growth over a run into real records per second.
pub(super) fn judge(as_it_is: FirstAndLastReading, remedied: FirstAndLastReading, scale: f64) -> (Effect, String) {
    let before = growth(as_it_is);
    let after = growth(remedied);
    let was = per_second(before * scale);
    let is = per_second(after * scale);
    if after <= NOISE_RECORDS.max(before / 100.0) {
        (
            Effect::Helps,
            format!("the lag stops growing. Without the fix it grows by {was} per second"),
        )
    } else if after < 0.8 * before {
        (
            Effect::NotEnough,
            format!("the lag grows by {is} per second instead of {was}"),
        )
    } else {
        (Effect::DoesNotHelp, format!("the lag still grows by {is} per second"))
    }
}
