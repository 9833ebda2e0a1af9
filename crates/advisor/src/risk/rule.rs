//! The definition of a risk rule. A rule only flags a setting. Simulations with and without the remedy decide whether
//! it does harm.

use crate::cluster::{Client, NodeNumber, Role, Settings};
use crate::remedy_plan::Change;
use crate::state::{PartitionNow, Quorum, TopicState};
use partitura_engine::observe::Measure;
use partitura_engine::setup::Setting;
use partitura_run::trial::{Reading, Script};

/// A rule that flags a potentially harmful setting, with a failure scenario that tests it.
pub struct Rule {
    /// The title of the warning.
    pub title: &'static str,
    /// A description of the failure scenario, for the user.
    pub fault_description: &'static str,
    /// The outcome of a run that counts as harm.
    pub harm: Harm,
    pub(crate) check: Check,
    /// Adds the failure scenario to a run. Returns how many seconds the run lasts after [`FaultContext::at_ms`].
    pub(crate) inject_faults: fn(&mut FaultContext) -> u64,
    /// Extra advice that is shown with the remedy.
    pub(crate) remark: Option<&'static str>,
}

/// The part of the cluster that a rule inspects, with the function that checks it. A function that returns
/// `Option<Change>` gives the remedy, or `None` if all is well.
pub(crate) enum Check {
    /// Checks each topic, and flags it if `concerns` is true for one of its partitions.
    Topic {
        concerns: fn(&TopicState, &PartitionNow) -> bool,
        remedy: fn(&TopicState) -> Change,
    },
    /// Checks the broker settings.
    Brokers(fn(&Settings) -> Option<Change>),
    /// Checks the controller quorum, if a pasted text describes it.
    Controllers(fn(&Quorum) -> bool),
    /// Checks whether the brokers have a `min.insync.replicas` that the dedicated controllers do not know.
    BrokerOnlyMinIsr,
    /// Checks each client of a role. The `Settings` argument has the broker settings.
    Client(Role, fn(&Client, &Settings) -> Option<Change>),
    /// Checks whether the user has said that Java and librdkafka clients write to one topic. No tool prints that.
    TwoHashes,
}

/// The context in which a rule adds its failure scenario to the script of one run.
pub(crate) struct FaultContext<'m> {
    pub(crate) script: &'m mut Script,
    /// The simulated time at which the failure scenario begins.
    pub(crate) at_ms: u64,
    /// The zero-based index of this pair of runs, with and without the remedy. Rules use it to vary the fault.
    pub(crate) pair_index: u64,
    /// The leader of an affected partition, followed by its followers. Replicas that a remedy adds are not included.
    pub(crate) replicas: &'m [NodeNumber],
    /// The broker settings. In the run with the remedy, they and `client` include its changes.
    pub(crate) brokers: &'m Settings,
    pub(crate) client: &'m Settings,
    /// The controller quorum of the real cluster, if it is known.
    pub(crate) quorum: Option<&'m Quorum>,
    /// Whether this is the run with the remedy.
    pub(crate) is_remedied: bool,
    /// The records per second at which a fetch of the run fills as fast as a real one, if the real rate is known.
    pub(crate) real_rate: Option<f64>,
}

impl FaultContext<'_> {
    /// Schedules `action` for each of `brokers`, `after_ms` after the start of the failure scenario.
    pub(crate) fn act(&mut self, after_ms: u64, action: &str, brokers: &[NodeNumber]) {
        for broker in brokers {
            self.script.act(self.at_ms + after_ms, format!("{action}:b{broker}"));
        }
    }

    /// Applies the brokers' values of `settings` to the run.
    pub(crate) fn with_broker_settings(&mut self, settings: &[&Setting]) {
        crate::stage::set_all(self.script, self.brokers, |name| {
            settings.iter().any(|setting| setting.name == name)
        });
    }
}

/// The outcome of a run that confirms a risk, such as lost records or stopped writes.
#[derive(Debug, Clone, Copy)]
pub struct Harm {
    /// The harm as a phrase that follows *17 of 20 runs*.
    pub phrase: &'static str,
    /// Whether the harm is data loss.
    pub loses_records: bool,
    pub(crate) criterion: Criterion,
}

#[derive(Debug, Clone, Copy)]
pub(crate) enum Criterion {
    /// The metric grows during the failure scenario.
    Grows(&'static Measure),
    /// The metric ends above this value.
    Above(&'static Measure, u64),
    /// The first metric ends above the second.
    Exceeds(&'static Measure, &'static Measure),
    /// A partition cannot be written for more than this many seconds.
    Stops(u64),
}

impl Harm {
    pub(crate) const LOST: Self = Self::loss("lost acknowledged records", Measure::LOST);
    pub(crate) const FAILED: Self = Self::new("failed to send records", Criterion::Grows(Measure::FAILED));
    pub(crate) const EXPELLED: Self = Self::new("threw it out of its group", Criterion::Grows(Measure::REBALANCES));
    pub(crate) const STOPPED: Self = Self::new("stopped writes for more than 3 s", Criterion::Stops(3));

    pub(crate) const fn new(phrase: &'static str, criterion: Criterion) -> Self {
        Self {
            phrase,
            loses_records: false,
            criterion,
        }
    }

    pub(crate) const fn loss(phrase: &'static str, measure: &'static Measure) -> Self {
        Self {
            phrase,
            loses_records: true,
            criterion: Criterion::Grows(measure),
        }
    }

    /// Whether the harm occurred, judged by the measurements at the start and end of the failure scenario.
    pub fn has_occurred(&self, start: &Reading, end: &Reading) -> bool {
        match self.criterion {
            Criterion::Grows(measure) => end.metric(measure) > start.metric(measure),
            Criterion::Above(measure, limit) => end.metric(measure) > limit,
            Criterion::Exceeds(one, other) => end.metric(one) > end.metric(other),
            Criterion::Stops(seconds) => end.stopped_us() > seconds * 1_000_000,
        }
    }
}
