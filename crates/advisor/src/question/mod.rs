//! The report section *What if*: common questions about one topic. Each is answered by two simulated runs, a baseline
//! and one with a single change.

mod answers;
mod keys;

use crate::cluster::{NodeNumber, Role};
use crate::failure::Elections;
use crate::instructions::Instructions;
use crate::load::GroupLoad;
use crate::report::Report;
use crate::risk::SLOW_MS;
use crate::stage::{READY_MS, Stage, StageSelection, Traffic, keys_for, millionths, set_all, set_producer};
use crate::state::{PartitionNow, TopicState};
use partitura_engine::setup::{Limits, Setting};
use partitura_format::joined;
use partitura_run::link::Task;
use partitura_run::trial::{Script, Trial};
use std::cmp::Reverse;

/// The time in the run at which the change is made.
const CHANGE_MS: u64 = READY_MS + 1_000;
/// The broker settings that affect how a failure plays out.
const FAILURE_SETTINGS: [&str; 4] = [
    Setting::BROKER_HEARTBEAT_INTERVAL_MS.name,
    Setting::BROKER_SESSION_TIMEOUT_MS.name,
    Setting::CONTROLLED_SHUTDOWN_ENABLE.name,
    Setting::REPLICA_LAG_TIME_MAX_MS.name,
];

/// A what-if question about a topic.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub struct Question {
    /// The label of the question's button.
    pub label: String,
    pub topic: String,
    /// The change that the question asks about.
    pub what_if: WhatIf,
}

/// The change that a what-if question simulates.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum WhatIf {
    /// A failure in which the given brokers are killed together.
    Failure(Vec<NodeNumber>),
    /// All brokers restart, one after the other.
    Restart,
    /// The topic is expanded to this many partitions.
    Partitions(usize),
    /// The consumers take 50 ms to process each record.
    SlowDatabase,
}

/// A what-if question with the runs that will answer it, prepared but not yet simulated.
pub struct Experiment<'r> {
    question: Question,
    run: TopicRun<'r>,
    /// The baseline run and the changed run. Empty if the answer is calculated without a simulation.
    pub trials: Vec<Trial>,
}

/// The answer to a question.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Answer {
    /// The text of the answer, with one statement in each entry.
    pub sentences: Vec<String>,
    /// The link to both runs, without `#`. `None` if the answer needed no runs.
    pub link: Option<String>,
    /// Instructions for making the change on the real cluster, if it is one that a user can make.
    pub instructions: Option<Instructions>,
}

/// The inputs for simulating one pasted topic: its partitions, its clients and its load.
struct TopicRun<'r> {
    report: &'r Report,
    topic: &'r TopicState,
    load: Option<&'r GroupLoad>,
    stage: Stage,
    traffic: Traffic,
}

impl Question {
    /// Returns the what-if questions about `topic` that the pasted texts have enough data for.
    pub fn all(report: &Report, topic: &TopicState) -> Vec<Self> {
        let load = report.group_of(&topic.name);
        let rates = load.and_then(|load| load.rates.as_ref());
        let led = topic.partitions.iter().filter(|partition| partition.leader.is_some());
        let hottest = led
            .clone()
            .find(|partition| rates.is_some_and(|rates| rates.hottest().0 == partition.index));
        let busiest = hottest.or(led.clone().next()).and_then(|partition| partition.leader);
        let has_keys = report.cluster.keys.is_some() && topic.is_whole();
        let changes = [
            busiest.map(|broker| (format!("Broker {broker} fails"), WhatIf::Failure(vec![broker]))),
            busiest.map(|_| ("Restart all, one by one".to_owned(), WhatIf::Restart)),
            has_keys
                .then_some(2 * topic.partitions.len())
                .map(|more| (format!("{more} partitions"), WhatIf::Partitions(more))),
            (busiest.is_some() && load.is_none_or(GroupLoad::reads)).then(|| {
                (
                    format!("The database is slow: {SLOW_MS} ms a record"),
                    WhatIf::SlowDatabase,
                )
            }),
        ];
        let question = |(label, what_if)| Self {
            label,
            topic: topic.name.clone(),
            what_if,
        };
        changes.into_iter().flatten().map(question).collect()
    }

    /// Returns the question for a row of the failure table, about the topic that is hit hardest. `None` if the failure
    /// affects no partition.
    pub fn from_row(row: &crate::failure::FailureRow) -> Option<Self> {
        Some(Self {
            label: format!("{} fails", row.label),
            topic: row.worst_topic()?.to_owned(),
            what_if: WhatIf::Failure(row.brokers.clone()),
        })
    }
}

impl<'r> Experiment<'r> {
    /// Prepares the runs that answer `question`.
    ///
    /// # Errors
    /// A message for the user if the topic is unknown or cannot be simulated.
    pub fn new(report: &'r Report, question: &Question) -> Result<Self, String> {
        let failed = match &question.what_if {
            WhatIf::Failure(brokers) => brokers.as_slice(),
            _ => &[],
        };
        let run = TopicRun::new(report, &question.topic, failed)?;
        let shares = match (&question.what_if, &report.cluster.keys) {
            (WhatIf::Partitions(more), Some(keys)) => Some(keys.shares(*more)),
            _ => None,
        };
        let fits = |shares: &Vec<f64>| shares.len() <= Limits::MAX_PARTITIONS.into() && !run.is_cut();
        let mut trials = Vec::new();
        if shares.as_ref().is_none_or(fits) {
            let left = run.script(shares.as_deref());
            let mut right = left.clone();
            let until_ms = run.change(&mut right, &question.what_if);
            let moments_us = vec![READY_MS * 1_000, until_ms * 1_000];
            trials.extend([left, right].map(|script| Trial {
                script,
                moments_us: moments_us.clone(),
            }));
        }
        Ok(Self {
            question: question.clone(),
            run,
            trials,
        })
    }

    /// The real indexes of the simulated partitions, in the order in which a run's results list them.
    pub fn partitions(&self) -> impl Iterator<Item = u32> {
        self.run.stage.partitions.iter().map(|partition| partition.index)
    }
}

/// Returns the link, without `#`, to a simulation of the topic in its current state.
///
/// # Errors
/// A message for the user if the topic is unknown or cannot be simulated.
pub fn topic_link(report: &Report, topic: &str) -> Result<String, String> {
    let run = TopicRun::new(report, topic, &[])?;
    let task = run.task(
        topic.to_owned(),
        "This is your topic, with its placement and made-up keys.",
    );
    run.script(None).link(None, READY_MS * 1_000, &task)
}

impl<'r> TopicRun<'r> {
    /// Prepares the simulation of `topic`. If the topic is too large, prefers the partitions that the failure hits,
    /// then those with a small ISR, then those with a large lag.
    fn new(report: &'r Report, topic: &str, failed: &[NodeNumber]) -> Result<Self, String> {
        let state = &report.state;
        let topic = state.topic(topic).ok_or("The topic is not known.")?;
        let load = report.group_of(&topic.name);
        let mut elections = Elections::new(state);
        let mut partitions: Vec<&PartitionNow> = topic.partitions.iter().collect();
        partitions.sort_by_cached_key(|partition| {
            let outcome = elections.outcome(topic, partition, failed);
            let hit = [
                outcome.is_unclean,
                outcome.goes_offline,
                outcome.starts_refusing,
                outcome.leader != partition.leader,
            ];
            (
                Reverse(hit),
                partition.isr.len(),
                Reverse(load.and_then(|load| load.lags.get(&partition.index))),
            )
        });
        let cast = StageSelection {
            partitions: partitions
                .into_iter()
                .map(|partition| (partition, [].as_slice()))
                .collect(),
            quorum: state.brokers.quorum.as_ref(),
        };
        let stage = Stage::new(state, topic, &cast)?;
        let threads = report.client(Role::Consumer).and_then(|client| client.concurrency);
        let indexes: Vec<u32> = stage.partitions.iter().map(|partition| partition.index).collect();
        Ok(Self {
            traffic: Traffic::new(&indexes, load, threads),
            report,
            topic,
            load,
            stage,
        })
    }

    fn is_cut(&self) -> bool {
        self.stage.partitions.len() < self.topic.partitions.len()
    }

    /// Builds the script of the baseline run. With `shares`, the workload has one key for each future partition,
    /// weighted by its share.
    fn script(&self, shares: Option<&[f64]>) -> Script {
        let mut script = self.stage.script.clone();
        set_all(&mut script, &self.report.cluster.brokers.settings, |name| {
            FAILURE_SETTINGS.contains(&name)
        });
        if let Some(producer) = self.report.client(Role::Producer) {
            set_producer(&mut script, &producer.settings);
        }
        if let Some(consumer) = self.report.client(Role::Consumer) {
            set_all(&mut script, &consumer.settings, |_| true);
            // The brokers limit the session timeout, and the real ones accept this consumer's value.
            script.set(Setting::GROUP_MIN_SESSION_TIMEOUT_MS, 1);
            script.set(Setting::GROUP_MAX_SESSION_TIMEOUT_MS, 3_600_000);
            if consumer.commits_each_record {
                script.set(Setting::COMMIT, "each-record");
            }
        }
        self.traffic.set(&mut script);
        let weights = shares.map(|shares| shares.iter().copied().map(millionths).collect::<Vec<_>>());
        if let Some(weights) = &weights {
            script.set(Setting::OWN_KEYS, keys_for(weights.len()).join(","));
            script.set(Setting::OWN_WEIGHTS, joined(weights, ","));
            // Clients learn of new partitions within 5 s here, instead of 5 minutes.
            script.set(Setting::METADATA_MAX_AGE_MS, 5_000);
        }
        self.traffic
            .fill_lag(&mut script, weights.as_ref().unwrap_or(&self.traffic.weights));
        script
    }

    /// Adds the change to a run. Returns the millisecond at which the run ends.
    fn change(&self, script: &mut Script, what_if: &WhatIf) -> u64 {
        match what_if {
            WhatIf::Failure(brokers) => {
                self.stage.act_on(script, CHANGE_MS, "crash", brokers);
                let session_ms = crate::client_check::number_or_default(
                    &self.report.cluster.brokers.settings,
                    Setting::BROKER_SESSION_TIMEOUT_MS,
                );
                // Each failed broker can be elected once before it is fenced, and a controller may have to be elected
                // first.
                return CHANGE_MS + session_ms.min(300_000) + 25_000;
            }
            WhatIf::Restart => {
                script.act(CHANGE_MS, "rolling-restart");
                return CHANGE_MS + 5_000 + 16_000 * self.stage.brokers.len() as u64;
            }
            WhatIf::Partitions(more) => script.act(CHANGE_MS, format!("add-partitions:{more}")),
            WhatIf::SlowDatabase => self.traffic.set_work(script, SLOW_MS as f64),
        }
        READY_MS + 60_000
    }

    fn task(&self, title: String, text: &str) -> Task {
        let factor = self.traffic.factor;
        let scale = if factor > 1.0 {
            format!(" One record here stands for {factor:.1} of yours.")
        } else {
            String::new()
        };
        Task {
            title,
            text: format!("{text}{scale}"),
        }
    }
}
