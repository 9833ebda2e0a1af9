//! Confirms a risk with pairs of simulated runs. Both runs of a pair start from the pasted state. One gets the remedy,
//! step by step in the order of its commands. Then both get the same faults.

use crate::cluster::{NodeNumber, Notation, Role, Settings};
use crate::phrases::count;
use crate::remedy_plan::Subject;
use crate::report::Report;
use crate::risk::{Case, Check, FaultContext, Risk, Rule, broker_settings};
use crate::stage::{READY_MS, Stage, StageSelection, can_be_reached, leader_first, set_producer};
use crate::state::{ClusterState, PartitionNow, TopicState};
use partitura_format::joined;
use partitura_run::link::Task;
use partitura_run::trial::{Reading, Trial, TrialOutcome};
use tiny_sort::stable::sort_by_key;

/// The number of pairs of runs per risk. Each pair has a different seed, and injects its faults at a different time.
pub const RUNS: usize = 20;
/// The maximum number of affected partitions to simulate. Partitions fail independently, so more would only take
/// longer.
const PARTITIONS: usize = 2;

/// The planned simulation runs that test one risk, with and without its remedy.
pub struct Proof {
    rule: &'static Rule,
    pairs: Vec<Pair>,
}

struct Pair {
    /// The run without the remedy, and the run with it. Each is sampled three times: in the pasted state, just before
    /// the faults, and at the end.
    trials: [Trial; 2],
    stage: Stage,
    task: String,
}

/// The result of simulating a risk with and without its remedy.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub struct Verdict {
    pub outcome: ProofOutcome,
    /// The number of runs without the remedy in which the harm occurred.
    pub harmed: usize,
    /// The number of runs with the remedy in which harm occurred. This includes runs in which the remedy itself stops
    /// writes.
    pub harmed_with_remedy: usize,
    /// The outcome in sentences.
    pub text: String,
    /// The link, without `#`, to a pair in which only the run without the remedy is harmed. `None` if there is no such
    /// pair.
    pub link: Option<String>,
}

/// Whether the runs confirmed a risk, and whether its remedy prevented the harm.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ProofOutcome {
    /// The harm occurred without the remedy, and never with it.
    Remedied,
    /// The harm occurred both without the remedy and with it.
    NotRemedied,
    /// The harm never occurred without the remedy.
    NotConfirmed,
    /// The simulator cannot reproduce this case.
    NotPlayed,
}

impl Report {
    /// Tests `risk` and returns the verdict. `play` runs the trials, and must return their outcomes in the same order.
    pub fn prove(&self, risk: &Risk, play: impl FnOnce(Vec<&Trial>) -> Vec<TrialOutcome>) -> Verdict {
        match Proof::new(self, risk) {
            Ok(proof) => proof.verdict(&play(proof.trials().collect())),
            Err(reason) => Verdict::not_played(&reason),
        }
    }

    /// Returns a sentence on how many risks the runs have confirmed. `verdicts` must have one entry per risk.
    pub fn about_verdicts(&self, verdicts: &[Verdict]) -> String {
        if self.risks.is_empty() {
            let rules = Rule::all().len();
            // Some settings do harm for certain, so they get a warning instead of runs.
            return match self.receipts.iter().map(|receipt| receipt.cautions.len()).sum() {
                0 => format!("None of the {rules} rules finds a risk in what was read."),
                warnings => format!(
                    "Your input has {}, listed with what was read. The {rules} rules find no further risk.",
                    count(warnings, "warning")
                ),
            };
        }
        let confirmed = verdicts.iter().filter(|verdict| verdict.is_confirmed()).count();
        let others = self
            .risks
            .iter()
            .zip(verdicts)
            .filter(|(_, verdict)| !verdict.is_confirmed());
        let others = joined(others.map(|(risk, _)| risk.rule.title), "; ");
        let others = if others.is_empty() {
            others
        } else {
            format!(" Not confirmed: {others}.")
        };
        format!(
            "Runs have confirmed {confirmed} of {}.{others}",
            count(self.risks.len(), "risk")
        )
    }
}

impl Proof {
    /// Prepares the runs. The pairs rotate through the cases with different remedies, so that each kind of remedy is
    /// tested.
    ///
    /// # Errors
    /// A sentence if a case does not fit into a run.
    pub fn new(report: &Report, risk: &Risk) -> Result<Self, String> {
        let mut kinds: Vec<&Case> = Vec::new();
        for case in &risk.cases {
            let is_like = |other: &&Case| {
                matches!(case.subject, Subject::Topic(_))
                    && other.change == case.change
                    && other.remedy.is_like(&case.remedy)
            };
            if kinds.len() < RUNS && !kinds.iter().any(is_like) {
                kinds.push(case);
            }
        }
        let example = ClusterState::example();
        let staged = kinds
            .into_iter()
            .map(|case| Ok((case, stage(report, &example, risk.rule, case)?)));
        let staged = staged.collect::<Result<Vec<_>, String>>()?;
        let pair = |turn: usize| {
            let (case, (stage, targets)) = &staged[turn % staged.len()];
            let replicas = &targets[turn / staged.len() % targets.len()];
            Pair::new(report, risk.rule, case, stage, replicas, turn as u64)
        };
        Ok(Self {
            rule: risk.rule,
            pairs: (0..RUNS).map(pair).collect(),
        })
    }

    /// Returns all trials, pair by pair: first the one without the remedy, then the one with it.
    pub fn trials(&self) -> impl Iterator<Item = &Trial> {
        self.pairs.iter().flat_map(|pair| &pair.trials)
    }

    /// Judges the outcomes of [`Proof::trials`], in their order.
    pub fn verdict(&self, outcomes: &[TrialOutcome]) -> Verdict {
        self.judge(outcomes)
            .unwrap_or_else(|reason| Verdict::not_played(&reason))
    }

    /// Plays pairs on this thread, until one shows the harm. Returns its link, without `#`; `None` if no run is harmed.
    pub(crate) fn first_harm(&self) -> Result<Option<String>, String> {
        for pair in &self.pairs {
            let outcome = pair.trials[0].play();
            let [_, start, end] = readings(Some(&outcome))?;
            if self.rule.harm.has_occurred(start, end) {
                return pair.link(self.rule).map(Some);
            }
        }
        Ok(None)
    }

    fn judge(&self, outcomes: &[TrialOutcome]) -> Result<Verdict, String> {
        let mut harmed = 0;
        let mut harmed_with_remedy = 0;
        let mut shown = None;
        for (turn, pair) in self.pairs.iter().enumerate() {
            let left = readings(outcomes.get(2 * turn))?;
            let right = readings(outcomes.get(2 * turn + 1))?;
            // The other rules run on an example cluster, which their fault scenario may change.
            if matches!(self.rule.check, Check::Topic { .. }) {
                pair.stage.check_present(&left[0])?;
            }
            if left[1]
                .partitions
                .iter()
                .any(|partition| partition.isr.len() < partition.replicas.len())
            {
                return Err("The replicas of a run did not catch up before its fault.".to_owned());
            }
            let during_remedy = left[1].partitions.iter().zip(&right[1].partitions);
            let remedy_stops = during_remedy
                .into_iter()
                .any(|(left, right)| left.stopped_us == 0 && right.stopped_us > 0);
            let is_harmed = self.rule.harm.has_occurred(&left[1], &left[2]);
            let is_harmed_with_remedy = remedy_stops || self.rule.harm.has_occurred(&right[1], &right[2]);
            harmed += usize::from(is_harmed);
            harmed_with_remedy += usize::from(is_harmed_with_remedy);
            shown = shown.or((is_harmed && !is_harmed_with_remedy).then_some(pair));
        }
        let (outcome, meaning) = match harmed_with_remedy {
            _ if harmed == 0 => (ProofOutcome::NotConfirmed, " The runs do not confirm this risk."),
            0 => (ProofOutcome::Remedied, ""),
            _ => (ProofOutcome::NotRemedied, " So the fix is not enough."),
        };
        let harm = self.rule.harm.phrase;
        Ok(Verdict {
            outcome,
            harmed,
            harmed_with_remedy,
            text: format!("{harmed} of {RUNS} runs {harm}. With the fix: {harmed_with_remedy} of {RUNS}.{meaning}"),
            link: shown.map(|pair| pair.link(self.rule)).transpose()?,
        })
    }
}

fn readings(outcome: Option<&TrialOutcome>) -> Result<&[Reading; 3], String> {
    let missing = || "A run is missing.".to_owned();
    let readings = outcome.ok_or_else(missing)?.as_ref().map_err(Clone::clone)?;
    readings.as_slice().try_into().map_err(|_| missing())
}

impl Verdict {
    /// The verdict on a risk that could not be played, with the reason.
    pub fn not_played(reason: &str) -> Self {
        Self {
            outcome: ProofOutcome::NotPlayed,
            harmed: 0,
            harmed_with_remedy: 0,
            text: format!("This could not be played: {}.", reason.trim_end_matches('.')),
            link: None,
        }
    }

    /// Whether the runs have shown the harm.
    pub fn is_confirmed(&self) -> bool {
        matches!(self.outcome, ProofOutcome::Remedied | ProofOutcome::NotRemedied)
    }
}

/// Sets up the simulated cluster for a case. Also returns the replicas, leader first, of each partition that a fault
/// can target.
fn stage(
    report: &Report,
    example: &ClusterState,
    rule: &Rule,
    case: &Case,
) -> Result<(Stage, Vec<Vec<NodeNumber>>), String> {
    let (Subject::Topic(index), Check::Topic { concerns, .. }) = (case.subject, &rule.check) else {
        let partitions = example.topics[0]
            .partitions
            .iter()
            .map(|partition| (partition, [].as_slice()));
        let stage = Stage::new(
            example,
            &example.topics[0],
            &StageSelection {
                partitions: partitions.collect(),
                quorum: None,
            },
        )?;
        let targets = stage.partitions.iter().map(leader_first).collect();
        return Ok((stage, targets));
    };
    let topic: &TopicState = &report.state.topics[index].after_reassignment(&report.state.brokers);
    // The remedy is riskiest for the partitions with the smallest ISR, even if the rule does not apply to them.
    let can_be_played = |partition: &&PartitionNow| can_be_reached(&report.state, topic, partition);
    let mut by_need: Vec<&PartitionNow> = topic.partitions.iter().filter(can_be_played).collect();
    sort_by_key(&mut by_need, |partition| {
        (
            partition.leader.is_none(),
            partition.isr.len(),
            partition.replica_count(),
        )
    });
    let concerned = by_need
        .iter()
        .filter(|partition| concerns(topic, partition))
        .take(PARTITIONS);
    let mut chosen: Vec<&PartitionNow> = concerned.copied().collect();
    chosen.extend(by_need.first().filter(|first| !concerns(topic, first)));
    let partitions = chosen
        .into_iter()
        .map(|partition| (partition, case.remedy.replicas_after(partition.index)));
    let stage = Stage::new(
        &report.state,
        topic,
        &StageSelection {
            partitions: partitions.collect(),
            quorum: None,
        },
    )?;
    let targets = stage.partitions.iter().filter(|partition| concerns(topic, partition));
    let targets: Vec<_> = targets.map(leader_first).collect();
    if targets.is_empty() {
        return Err(format!("No such partition of {} fits into a run.", topic.name.as_str()));
    }
    Ok((stage, targets))
}

/// The records per second that one member gets from one broker.
fn rate_of_a_fetcher(report: &Report) -> Option<f64> {
    let load = report.group()?;
    let topic = report.topic()?;
    let fetchers = (load.members? as usize).saturating_mul(report.state.brokers.ids.len());
    Some(load.rates.as_ref()?.total() / fetchers.clamp(1, topic.partitions.len()) as f64)
}

impl Pair {
    fn new(report: &Report, rule: &Rule, case: &Case, stage: &Stage, replicas: &[NodeNumber], pair_index: u64) -> Self {
        let mut scripts = [stage.script.clone(), stage.script.clone()];
        let settled_ms = match case.subject {
            Subject::Topic(_) => case.remedy.play(stage, &mut scripts),
            _ => READY_MS,
        };
        let at_ms = settled_ms + 100 + pair_index * 137;
        let client = match case.subject {
            Subject::Client(index) => report
                .cluster
                .clients
                .iter()
                .nth(index)
                .map(|client| client.settings.clone()),
            _ => None,
        };
        let client = client.unwrap_or_else(|| Settings::new(Role::Consumer, Notation::default()));
        let brokers = broker_settings(&report.cluster, &report.state);
        let mut until_ms = at_ms;
        for (script, is_remedied) in scripts.iter_mut().zip([false, true]) {
            let (brokers, client) = match case.subject {
                Subject::Brokers if is_remedied => (&case.change.applied_to(&brokers), &client),
                Subject::Client(_) if is_remedied => (&brokers, &case.change.applied_to(&client)),
                _ => (&brokers, &client),
            };
            script.seed = pair_index + 1;
            if client.role == Role::Producer {
                set_producer(script, client);
            }
            let seconds = (rule.inject_faults)(&mut FaultContext {
                script,
                at_ms,
                pair_index,
                replicas,
                brokers,
                client,
                quorum: report.state.brokers.quorum.as_ref(),
                is_remedied,
                real_rate: rate_of_a_fetcher(report).map(|rate| rate * stage.partitions.len() as f64),
            });
            until_ms = until_ms.max(at_ms + seconds * 1_000);
        }
        let played = match case.subject {
            Subject::Topic(index) => {
                format!(
                    "{} of {}",
                    count(stage.partitions.len(), "partition"),
                    report.state.topics[index].name.as_str()
                )
            }
            _ => "a sound topic on three brokers".to_owned(),
        };
        let task = format!(
            "{} The left run has your setting, and it {}. The right run has the fix: {}. Both have {played}. This is \
             their end. Drag the timeline back to watch them.",
            rule.fault_description,
            rule.harm.phrase,
            crate::phrases::and_list(case.remedy.changes()),
        );
        let moments_us = [READY_MS, at_ms - 1, until_ms].map(|ms| ms * 1_000);
        Self {
            trials: scripts.map(|script| Trial {
                script,
                moments_us: moments_us.to_vec(),
            }),
            stage: stage.clone(),
            task,
        }
    }

    fn link(&self, rule: &Rule) -> Result<String, String> {
        let [left, right] = &self.trials;
        let task = Task {
            title: rule.title.to_owned(),
            text: self.task.clone(),
        };
        left.script.link(Some(&right.script), left.moments_us[2], &task)
    }
}
