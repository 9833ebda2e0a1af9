//! The form of a rule. A rule only suspects a setting. Runs with and without the cure decide.

use crate::cluster::{Client, NodeNumber, Role, Settings};
use crate::cure::Change;
use crate::state::{PartitionNow, Quorum, TopicState};
use partitura_engine::observe::Measure;
use partitura_engine::setup::Setting;
use partitura_run::trial::{Reading, Script};

/// A setting that can do harm.
pub struct Rule {
    /// The title of its warning.
    pub title: &'static str,
    /// What happens in its runs.
    pub story: &'static str,
    /// What counts as harm.
    pub harm: Harm,
    pub(crate) check: Check,
    /// Adds the story to a run. Returns how many seconds the run lasts after [`Moment::at_ms`].
    pub(crate) inject_faults: fn(&mut Moment) -> u64,
    /// A sentence that belongs to its cure.
    pub(crate) remark: Option<&'static str>,
}

/// What a rule looks at, and how it finds its cure. `None` means that all is well.
pub(crate) enum Check {
    /// Each topic. It is suspected if the rule concerns one of its partitions.
    Topic {
        concerns: fn(&TopicState, &PartitionNow) -> bool,
        cure: fn(&TopicState) -> Change,
    },
    /// The settings of the brokers.
    Brokers(fn(&Settings) -> Option<Change>),
    /// The quorum of controllers, if a text names it.
    Controllers(fn(&Quorum) -> bool),
    /// Whether the brokers have a `min.insync.replicas` that controllers with their own processes do not know.
    MinimumOfBrokers,
    /// Each client of a role. The settings are those of the brokers.
    Client(Role, fn(&Client, &Settings) -> Option<Change>),
    /// What the person has said about the clients that write a topic. No tool prints that.
    TwoHashes,
}

/// One run of a rule, while its story is added.
pub(crate) struct Moment<'m> {
    pub(crate) script: &'m mut Script,
    /// When the story begins.
    pub(crate) at_ms: u64,
    /// The number of the pair of runs, from 0.
    pub(crate) turn: u64,
    /// The leader of a partition that the rule concerns, and then its followers. A cure adds none to them.
    pub(crate) replicas: &'m [NodeNumber],
    /// The settings of the brokers, and those of the client. In the run with the cure they have the cure.
    pub(crate) brokers: &'m Settings,
    pub(crate) client: &'m Settings,
    /// The real controllers, if they are known.
    pub(crate) quorum: Option<&'m Quorum>,
    /// Whether this is the run with the cure.
    pub(crate) is_cured: bool,
    /// The records per second at which a fetch of the run fills as fast as a real one, if the real rate is known.
    pub(crate) real_rate: Option<f64>,
}

impl Moment<'_> {
    /// Adds an action for each of these brokers, some milliseconds after the start of the story.
    pub(crate) fn act(&mut self, after_ms: u64, action: &str, brokers: &[NodeNumber]) {
        for broker in brokers {
            self.script.act(self.at_ms + after_ms, format!("{action}:b{broker}"));
        }
    }

    /// Gives the run these settings of the brokers.
    pub(crate) fn with_broker_settings(&mut self, settings: &[&Setting]) {
        crate::stage::set_all(self.script, self.brokers, |name| {
            settings.iter().any(|setting| setting.name == name)
        });
    }
}

/// What counts as harm in a run.
#[derive(Debug, Clone, Copy)]
pub struct Harm {
    /// The harm as a phrase that follows *17 of 20 runs*.
    pub words: &'static str,
    /// Whether records are gone.
    pub loses_records: bool,
    pub(crate) criterion: Criterion,
}

#[derive(Debug, Clone, Copy)]
pub(crate) enum Criterion {
    /// This measure grows during the story.
    Grows(&'static Measure),
    /// This measure ends above a value.
    Above(&'static Measure, u64),
    /// The first measure ends above the second.
    Exceeds(&'static Measure, &'static Measure),
    /// A partition cannot be written for more than this many seconds.
    Stops(u64),
}

impl Harm {
    pub(crate) const LOST: Self = Self::loss("lost acknowledged records", Measure::LOST);
    pub(crate) const FAILED: Self = Self::new("failed to send records", Criterion::Grows(Measure::FAILED));
    pub(crate) const EXPELLED: Self = Self::new("threw it out of its group", Criterion::Grows(Measure::REBALANCES));
    pub(crate) const STOPPED: Self = Self::new("stopped writes for more than 3 s", Criterion::Stops(3));

    pub(crate) const fn new(words: &'static str, criterion: Criterion) -> Self {
        Self {
            words,
            loses_records: false,
            criterion,
        }
    }

    pub(crate) const fn loss(words: &'static str, measure: &'static Measure) -> Self {
        Self {
            words,
            loses_records: true,
            criterion: Criterion::Grows(measure),
        }
    }

    /// Whether a story has done it, by the readings at its start and at its end.
    pub fn is_done(&self, start: &Reading, end: &Reading) -> bool {
        match self.criterion {
            Criterion::Grows(measure) => end.metric(measure) > start.metric(measure),
            Criterion::Above(measure, limit) => end.metric(measure) > limit,
            Criterion::Exceeds(one, other) => end.metric(one) > end.metric(other),
            Criterion::Stops(seconds) => end.stopped_us() > seconds * 1_000_000,
        }
    }
}
