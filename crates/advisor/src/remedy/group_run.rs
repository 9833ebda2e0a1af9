//! Simulates a pasted consumer group on its topic. The brokers are synthetic and healthy, so that no other fault hides
//! the lag.

use super::assignment::Assignment;
use super::baseline::{Baseline, PastedPartition};
use super::{Effect, FirstAndLastReading, Gauge, Remedies};
use crate::cluster::KeySummary;
use crate::diagnosis::{Cause, Diagnosis};
use crate::load::{GroupLoad, MemberRates, Pace};
use crate::phrases::per_second;
use crate::report::Report;
use crate::stage::{READY_MS, Traffic, keys_for, millionths, playable_name, start_clients};
use partitura_engine::observe::Measure;
use partitura_engine::setup::Setting;
use partitura_format::{joined, percent_rounded};
use partitura_lesson::ViewId;
use partitura_run::symptom::capacity_factor;
use partitura_run::trial::Script;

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
    assignment: Assignment,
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
        let partitions = load.offsets.len();
        let consumers = match (diagnosis.cause, load.owners()) {
            (Cause::NotReading, _) => 0,
            (Cause::IdleConsumers, owners) => owners + load.idle_members as usize,
            (_, 0) => load
                .members
                .filter(|all| *all > 0)
                .map_or(partitions, |all| all as usize),
            (_, owners) => owners,
        };
        let assignment = Assignment::new(load, &diagnosis.partitions, consumers);
        let mut run = Self {
            traffic: Traffic::new(&assignment.indexes, Some(load), None),
            keys: report.cluster.keys.as_ref(),
            rates: Vec::new(),
            limit: None,
            notes: Vec::new(),
            diagnosis,
            load,
            partitions,
            consumers,
            assignment,
        };
        run.find_rates();
        run.find_limit();
        Ok(run)
    }

    fn find_rates(&mut self) {
        let measured = self.load.rates.as_ref().filter(|rates| rates.total() > 0.0);
        let shares: Vec<f64> = match self.diagnosis.cause {
            Cause::HotPartition if measured.is_none() => {
                let ends = self.load.end_offsets();
                let end = |index| ends.get(index).copied().unwrap_or(0.0);
                self.assignment.indexes.iter().map(end).collect()
            }
            _ => self.traffic.weights.iter().map(|weight| *weight as f64).collect(),
        };
        let total = self.traffic.total;
        let sum: f64 = shares.iter().sum();
        self.rates = shares.iter().map(|share| total * share / sum).collect();
        if measured.is_none() {
            let note = format!(
                "The rate is not known, so the runs have {} records per second.",
                per_second(total)
            );
            self.notes.push(note);
        }
        if self.assignment.indexes.len() < self.partitions {
            self.notes.push(format!(
                "The runs have {} of the {} partitions, with their consumers.",
                self.assignment.indexes.len(),
                self.partitions
            ));
        }
        if !self.assignment.indexes.is_sorted() {
            self.notes
                .push("The runs number the partitions member by member.".to_owned());
        }
    }

    fn find_limit(&mut self) {
        if let Cause::StuckPartition
        | Cause::NotReading
        | Cause::IdleConsumers
        | Cause::NoCommits
        | Cause::CommitWentBack
        | Cause::Rebalances
        | Cause::RetryDelay
        | Cause::NegativeLag = self.diagnosis.cause
        {
            return;
        }
        let behind: Vec<&MemberRates> = self.members_behind().collect();
        if behind.iter().any(|member| speed_in_run(member) < member.committed) {
            let note =
                "A member that only just falls behind is up to a tenth slower in the runs, so that its lag shows.";
            self.notes.push(note.to_owned());
        }
        let mean = behind.iter().map(|member| speed_in_run(member)).sum::<f64>() / behind.len().max(1) as f64;
        self.limit = Some(mean).filter(|limit| *limit > 0.0).or_else(|| {
            let note = "The speed of a consumer is not known. In the runs it processes three quarters of what the \
                        busiest one gets.";
            self.notes.push(note.to_owned());
            Some(ASSUMED_SPEED * self.busiest_consumer())
        });
    }

    /// Returns the simulated partition numbers of the partitions that the diagnosis is about.
    fn affected_partitions(&self) -> impl Iterator<Item = usize> {
        (0..self.assignment.indexes.len())
            .filter(|partition| self.diagnosis.partitions.contains(&self.assignment.indexes[*partition]))
    }

    /// Scales a real number of partitions or consumers down to the part of the topic that is simulated.
    pub(super) fn in_run(&self, real: usize) -> usize {
        ((real * self.assignment.indexes.len() + self.partitions / 2) / self.partitions).max(real.min(1))
    }

    /// Returns the incoming records per second of the busiest simulated consumer.
    pub(super) fn busiest_consumer(&self) -> f64 {
        let members = self.assignment.members.iter();
        members
            .map(|owned| self.rates[owned.clone()].iter().sum())
            .fold(0.0, f64::max)
    }

    /// The real members that fall behind in the partitions of the diagnosis.
    fn members_behind(&self) -> impl Iterator<Item = &'r MemberRates> + use<'r> {
        let affected = &self.diagnosis.partitions;
        let behind = self
            .load
            .rates
            .iter()
            .flat_map(|rates| rates.members_at(Pace::FallsBehind));
        behind.filter(|member| member.owns_any(affected))
    }

    /// The number of each simulated consumer that falls behind, with its speed in real records per second.
    pub(super) fn slow_consumers(&self) -> impl Iterator<Item = (usize, f64)> {
        self.assignment.consumers().filter_map(|(number, owned)| {
            let member = self.members_behind().find(|member| member.owns_any(owned))?;
            Some((number, speed_in_run(member)))
        })
    }

    /// Returns what the run without a remedy must reproduce, or `None` if the paste has no rates.
    fn baseline(&self) -> Option<Baseline> {
        let rates = self.load.rates.as_ref().filter(|rates| rates.total() > 0.0)?;
        let pasted = |&index: &u32| PastedPartition {
            index,
            written: rates.written[&index],
            lag_growth: rates.written[&index] - rates.committed.get(&index).unwrap_or(&0.0),
        };
        Some(Baseline {
            partitions: self.assignment.indexes.iter().map(pasted).collect(),
            members: self.assignment.members.clone(),
        })
    }

    /// The number of keys in a run: enough for all workers, and for all partitions that a remedy adds.
    pub(super) fn key_count(&self) -> usize {
        let partitions = self.rates.len();
        let of_each = (8 * self.consumers_needed(self.busiest_consumer())).clamp(16, 64);
        partitions * of_each.min(1 << (MAX_KEYS / partitions).ilog2())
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
        // A hot partition whose owner keeps up, or commits nothing, does not show how fast a consumer is.
        let lacks_speed = self.limit.is_some() && self.baseline().is_some() && self.members_behind().next().is_none();
        let remedies = if lacks_speed {
            notes.push("No fix is judged, because these readings do not show the limit of a consumer.".to_owned());
            Vec::new()
        } else {
            self.candidates()
        };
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
            gauge: Gauge::Lag {
                factor,
                baseline: self.baseline(),
            },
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
                Cause::SlowMember => Some("In the runs, the other members are fast enough for any partition."),
                Cause::UnexplainedLag => Some("The runs take the group to be too slow."),
                _ => None,
            };
            self.notes.extend(note.map(str::to_owned));
            let assumption = match self.diagnosis.cause {
                Cause::StuckPartition => "If it is a poison pill",
                Cause::SlowMember => "If it is the member",
                _ => "",
            };
            return vec![(assumption, 0.0)];
        }
        let hottest = self
            .affected_partitions()
            .max_by(|one, other| self.rates[*one].total_cmp(&self.rates[*other]));
        let hottest = hottest.unwrap_or(0);
        let index = self.assignment.indexes[hottest] as usize;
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
        let consumers = match self.diagnosis.cause {
            Cause::NotReading | Cause::IdleConsumers => self.in_run(self.consumers),
            _ => self.assignment.members.len(),
        };
        script.set(Setting::CONSUMERS, consumers);

        let keys_of_each = self.key_count() / partitions;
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
                for (number, speed) in self.slow_consumers() {
                    let record_ms = (1_000.0 / speed * traffic.factor).ceil();
                    script.act(READY_MS - 500, format!("slow:c{number}:{record_ms}"));
                }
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

/// A member that only just fails to catch up would show nothing in a short run, so it is made a little slower.
fn speed_in_run(member: &MemberRates) -> f64 {
    member.committed.min(member.written / 1.1)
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
