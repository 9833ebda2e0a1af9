//! The definition of a risk rule. A rule only flags a setting. Simulations with and without the remedy decide whether
//! it does harm.

use super::change::Change;
use super::parts::Topic;
use super::settings::Settings;
use partitura_engine::observe::Metric;
use partitura_engine::setup::Setting;
use partitura_run::headless::trial::{Reading, Script};

/// A rule that flags a potentially harmful setting, with a failure scenario that tests it.
pub(super) struct Rule {
    /// The title of the warning.
    pub(super) title: &'static str,
    /// A description of the failure scenario, for the user.
    pub(super) fault_description: &'static str,
    /// The outcome of a run that counts as harm.
    pub(super) harm: Harm,
    pub(super) check: Check,
    /// Adds the failure scenario to a run. Returns how many seconds the run lasts after [`FaultContext::at_ms`].
    pub(super) inject_faults: fn(&mut FaultContext) -> u64,
    /// The advice for a remedy that is more than a Kafka setting. Without it, the objection names the settings.
    pub(super) remark: Option<&'static str>,
}

/// The kind of part that a rule inspects, with the function that checks it. The function returns the remedy, or `None`
/// if there is no risk.
pub(super) enum Check {
    Topic(fn(&Topic) -> Option<Change>),
    Producer(fn(&Settings) -> Option<Change>),
    Group(fn(&Settings) -> Option<Change>),
    /// Flags a design in which the producers of one topic hash keys in different ways.
    TwoHashes(fn() -> Change),
}

/// The context in which a rule adds its failure scenario to the script of one run.
pub(super) struct FaultContext<'m> {
    pub(super) script: &'m mut Script,
    /// The simulated time at which the failure scenario begins.
    pub(super) at_ms: u64,
    /// The zero-based index of this pair of runs, with and without the remedy. Rules use it to vary the fault.
    pub(super) pair_index: u64,
    /// The leader of an affected partition, followed by its followers. Replicas that a remedy adds are not included.
    pub(super) replicas: &'m [u32],
    /// The settings of the flagged client. In the run with the remedy, they include its changes.
    pub(super) client: &'m Settings,
    /// Whether this is the run with the remedy.
    pub(super) is_remedied: bool,
}

impl FaultContext<'_> {
    /// Schedules `action` for each of `brokers`, `after_ms` after the start of the failure scenario.
    pub(super) fn act(&mut self, after_ms: u64, action: &str, brokers: &[u32]) {
        for broker in brokers {
            self.script.act(self.at_ms + after_ms, format!("{action}:b{broker}"));
        }
    }

    /// Applies the client's values of `settings` to the run, if it has chosen them.
    pub(super) fn apply(&mut self, settings: &[&'static Setting]) {
        for setting in settings {
            if let Some(value) = self.client.value(setting) {
                self.script.set(*setting, value);
            }
        }
    }
}

/// The outcome of a run that confirms a risk, such as lost records or stopped writes.
#[derive(Debug, Clone, Copy)]
pub(super) struct Harm {
    /// The harm as a phrase that follows *17 of 20 runs*.
    pub(super) phrase: &'static str,
    /// Whether the harm is data loss.
    pub(super) loses_records: bool,
    pub(super) criterion: Criterion,
}

#[derive(Debug, Clone, Copy)]
pub(super) enum Criterion {
    /// The metric grows during the failure scenario.
    Grows(&'static Metric),
    /// The metric ends above this value.
    Above(&'static Metric, u64),
    /// The first metric ends above the second.
    Exceeds(&'static Metric, &'static Metric),
    /// A partition cannot be written for more than this many seconds.
    Stops(u64),
}

impl Harm {
    pub(super) const LOST: Self = Self::loss("lost acknowledged records", Metric::LOST);
    pub(super) const FAILED: Self = Self::new("failed to send records", Criterion::Grows(Metric::FAILED));
    pub(super) const EXPELLED: Self = Self::new("threw it out of its group", Criterion::Grows(Metric::REBALANCES));
    pub(super) const STOPPED: Self = Self::new("stopped writes for more than 3 s", Criterion::Stops(3));

    pub(super) const fn new(phrase: &'static str, criterion: Criterion) -> Self {
        Self {
            phrase,
            loses_records: false,
            criterion,
        }
    }

    pub(super) const fn loss(phrase: &'static str, metric: &'static Metric) -> Self {
        Self {
            phrase,
            loses_records: true,
            criterion: Criterion::Grows(metric),
        }
    }

    /// Whether the harm occurred, judged by the measurements at the start and end of the failure scenario.
    pub(super) fn has_occurred(&self, start: &Reading, end: &Reading) -> bool {
        match self.criterion {
            Criterion::Grows(metric) => end.metric(metric) > start.metric(metric),
            Criterion::Above(metric, limit) => end.metric(metric) > limit,
            Criterion::Exceeds(one, other) => end.metric(one) > end.metric(other),
            Criterion::Stops(seconds) => end.stopped_us() > seconds * 1_000_000,
        }
    }
}
