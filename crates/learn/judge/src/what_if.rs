//! Builds a follow-up question about a fault scenario that no requirement covers. Running the design gives the correct
//! answer.

use super::follow_up::draw;
use super::terms::capacity_terms;
use super::verdict::on_runs;
use super::{Design, Examiner, Finding, FlawReport, FollowUp, Hint, Replay, TestRun};
use partitura_engine::base::{Micros, Random};
use partitura_engine::trace::DeliveryOutcome;
use partitura_engine::wire::Acks;
use partitura_format::{counted, listed, time_exact};
use partitura_lesson::challenge::{FaultScenario, ViolationKind};

const CHOICES: usize = 4;

/// The worst effect of a fault scenario on the records. A verdict counts the last four variants as missing records, but
/// an engineer distinguishes them.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Effect {
    None,
    /// Any violation other than [`ViolationKind::Lost`].
    Flaw(ViolationKind),
    /// Good records are in the DLQ.
    GivenUp,
    /// The topic rejects writes, which is a loss of availability and not of durability.
    Refused,
    /// No broker has lost the records, but they are skipped or stuck.
    Undelivered,
    Lost,
}

impl Effect {
    fn of(report: &FlawReport) -> Self {
        let is_unavailable = matches!(report.cause.hint, Some(Hint::SpareReplica | Hint::PatientProducers));
        // The records of a leaderless partition are not counted as lost, even though its disks are gone.
        let is_gone = matches!(report.cause.hint, Some(Hint::MoreReplicas | Hint::HigherMinimum));
        match report.flaw {
            ViolationKind::Lost if is_gone || report.outcomes[DeliveryOutcome::Lost] > 0 => Self::Lost,
            ViolationKind::Lost if is_unavailable => Self::Refused,
            ViolationKind::Lost if report.outcomes[DeliveryOutcome::InDeadLetters] > 0 => Self::GivenUp,
            ViolationKind::Lost => Self::Undelivered,
            flaw => Self::Flaw(flaw),
        }
    }
}

impl Design {
    /// Runs the fault scenario at `index` and builds a follow-up question from the result. `None` if the answer depends
    /// on chance or is too close to call.
    pub(super) fn what_if(
        &self,
        index: usize,
        examiner: &mut Examiner,
        random: &mut Random,
    ) -> Result<Option<FollowUp>, String> {
        let challenge = &self.challenge;
        let fault_scenario = &self.challenge.fault_scenarios[index];
        // Without acks=all, chance decides whether a fault loses a record. A question about the trade-off covers that.
        if fault_scenario.has_faults() && self.acks(self.weakest_topic()) != Acks::All {
            return Ok(None);
        }
        let outcome = examiner.play(TestRun {
            seed: challenge.seeds[0],
            fault_scenario: index,
        })?;
        // A run for a follow-up question has a single finding.
        let finding = &outcome.findings[0];
        if self.is_close(fault_scenario, finding) {
            return Ok(None);
        }

        let report = finding.failure.as_ref();
        // The verdict on this one run supplies the explanation. It must not quote the number of tolerated records,
        // which belongs to a requirement about another fault.
        let wanted_runs = 1;
        let verdict = on_runs(challenge, &[(&outcome, &without_allowance(finding))], wanted_runs);
        let is_only_load = !fault_scenario.has_faults() && !self.is_outage(fault_scenario);
        let effect = match report {
            // The missing records are only late: the run has ended before the consumers have worked off their lag.
            Some(report) if report.still_waits && is_only_load => Effect::Flaw(ViolationKind::Late),
            Some(report) => Effect::of(report),
            None => Effect::None,
        };
        let effects = self.choices(fault_scenario, effect, random);
        Ok(Some(FollowUp {
            question: format!(
                "{}. What is the worst that happens to the {}s?",
                fault_scenario.title, challenge.record
            ),
            facts: self.facts(fault_scenario),
            reminders: self.reminders(fault_scenario),
            choices: effects.iter().map(|one| self.choice(*one, fault_scenario)).collect(),
            // The index of the right choice.
            right: effects.iter().take_while(|one| **one != effect).count(),
            explanation: match effect {
                Effect::None => why_it_survives(fault_scenario).to_owned(),
                Effect::Lost => format!("{} What only those disks had is lost for good.", verdict.sentence()),
                Effect::Refused => {
                    "The topic refuses new writes, and the producers get errors. What was acknowledged is safe, \
                     because an in-sync replica has survived. So this costs availability, and not durability."
                        .to_owned()
                }
                _ => verdict.sentence(),
            },
            lesson: verdict.hint.map(|hint| hint.lesson().to_owned()),
            replay: Some(Replay::new(challenge, &outcome, finding)),
        }))
    }

    /// Returns the latency limit and the name of each database that has such a limit in `fault_scenario`.
    fn latency_limits(&self, fault_scenario: &FaultScenario) -> Vec<(Micros, &str)> {
        let databases = self.challenge.databases.iter().enumerate();
        let limits = databases.filter_map(|(index, database)| {
            let limits = self.challenge.laxest_limits(index, fault_scenario.takes_down(index));
            Some((*limits.get(&ViolationKind::Late)?, database.name.as_str()))
        });
        limits.collect()
    }

    /// Whether the latency is within a factor of two of its limit, which is too close to predict without a run.
    fn is_close(&self, fault_scenario: &FaultScenario, finding: &Finding) -> bool {
        match &finding.failure {
            Some(report) => report.flaw == ViolationKind::Late && report.amount < 2 * report.limit,
            None => {
                let slowest = finding.amounts.iter().find(|(flaw, _)| *flaw == ViolationKind::Late);
                let laxest = self.latency_limits(fault_scenario).into_iter().max();
                slowest
                    .zip(laxest)
                    .is_some_and(|((_, took_us), (limit_us, _))| 2 * took_us > limit_us)
            }
        }
    }

    fn is_outage(&self, fault_scenario: &FaultScenario) -> bool {
        (0..self.challenge.databases.len()).any(|database| fault_scenario.takes_down(database))
    }

    /// Returns what the answer depends on, and the candidate cannot know.
    fn facts(&self, fault_scenario: &FaultScenario) -> Vec<String> {
        let duration = time_exact(fault_scenario.lasts_us);
        if fault_scenario.has_faults() {
            vec![
                "It strikes the busiest partition's leader first, then a follower.".to_owned(),
                "A dead broker and its disk never return. A failover takes 9 s.".to_owned(),
            ]
        } else if self.is_outage(fault_scenario) || fault_scenario.title.contains(&duration) {
            Vec::new()
        } else {
            vec![format!("It lasts {duration}.")]
        }
    }

    /// Returns the parts of the design and of the task that the answer depends on.
    fn reminders(&self, fault_scenario: &FaultScenario) -> Vec<String> {
        if self.is_outage(fault_scenario) && !fault_scenario.has_faults() {
            return vec![format!("Your design says: “{}”", self.failures())];
        }
        // Faults of the cluster test its durability. A scenario without them, and without an outage of a database,
        // tests the capacity.
        let mut reminders = if fault_scenario.has_faults() {
            vec![self.durability_settings()]
        } else {
            let design = format!("Your design says: “{} {} {}”", self.load(), self.work(), self.key());
            [design].into_iter().chain(capacity_terms(&self.challenge)).collect()
        };
        let limits = self.latency_limits(fault_scenario).into_iter();
        let limits = listed(limits.map(|(us, name)| format!("{} for {name}", time_exact(us))));
        if !limits.is_empty() {
            reminders.push(format!("The limit on latency is {limits}."));
        }
        reminders
    }

    /// Describes the number of brokers and the replication settings of the least durable topic.
    fn durability_settings(&self) -> String {
        let index = self.weakest_topic();
        let topic = &self.setup.topics[index];
        let acks = match self.acks(index) {
            Acks::All => "all",
            Acks::Leader => "1",
            Acks::None => "0",
        };
        format!(
            "You have {}. The topic “{}” has replication factor {}, min.insync.replicas={} and acks={acks}.",
            counted(self.setup.brokers.into(), "broker"),
            topic.name,
            topic.replication_factor,
            self.min_replicas(index),
        )
    }

    /// Returns the choices of the question, the mildest first: the correct effect and up to three others. The effects
    /// that an engineer would consider are always included.
    fn choices(&self, fault_scenario: &FaultScenario, correct: Effect, random: &mut Random) -> Vec<Effect> {
        let late = Effect::Flaw(ViolationKind::Late);
        // A fault scenario strikes nodes, takes a database down, or only changes the load.
        let mut chosen = match (fault_scenario.has_faults(), self.is_outage(fault_scenario)) {
            (true, _) => vec![Effect::None, Effect::Refused, Effect::Lost],
            (false, true) => vec![Effect::None, Effect::GivenUp, Effect::Lost],
            (false, false) if self.latency_limits(fault_scenario).is_empty() => vec![Effect::None, Effect::Lost],
            (false, false) => vec![Effect::None, late, Effect::Lost],
        };
        if !chosen.contains(&correct) {
            chosen.push(correct);
        }

        // A violation that the challenge permits may really happen, so it cannot serve as a wrong answer. It is
        // forbidden only if it has a limit in every database.
        let is_forbidden = |flaw: &ViolationKind| {
            let mut databases = 0..self.challenge.databases.len();
            databases.all(|index| {
                self.challenge
                    .laxest_limits(index, fault_scenario.takes_down(index))
                    .contains_key(flaw)
            })
        };
        let forbidden = [ViolationKind::OutOfOrder, ViolationKind::Twice]
            .into_iter()
            .filter(is_forbidden);
        let mut others = Vec::from_iter(forbidden.map(Effect::Flaw).chain([Effect::GivenUp, Effect::Refused]));
        others.retain(|other| !chosen.contains(other));
        while chosen.len() < CHOICES
            && let Some(other) = draw(&mut others, random)
        {
            chosen.push(other);
        }

        // `ALL` lists the worst kind first.
        let flaws = ViolationKind::ALL.into_iter().rev().map(Effect::Flaw);
        let not_arriving = [Effect::GivenUp, Effect::Refused, Effect::Undelivered, Effect::Lost];
        let mildest_first = [Effect::None].into_iter().chain(flaws).chain(not_arriving);
        mildest_first.filter(|effect| chosen.contains(effect)).collect()
    }

    /// Returns the text that offers `effect` as an answer to the question about `fault_scenario`.
    fn choice(&self, effect: Effect, fault_scenario: &FaultScenario) -> String {
        match effect {
            Effect::None if self.is_outage(fault_scenario) => "They wait in the topic, and then all arrive",
            Effect::None if fault_scenario.has_faults() => "They wait for the failover, and then all arrive",
            Effect::None => "All arrive in time",
            Effect::Flaw(ViolationKind::Late) => "None is lost, but some are too late",
            Effect::Flaw(ViolationKind::Discarded) => "A poison pill is thrown away",
            Effect::Flaw(ViolationKind::OutOfOrder) => "Some arrive out of order",
            Effect::Flaw(ViolationKind::Twice) => "Some take effect twice",
            Effect::Flaw(ViolationKind::Invented) => "Some arrive that were never stored",
            Effect::GivenUp => "Good ones end in the DLQ",
            Effect::Refused => "Writes are refused, and nothing acknowledged is lost",
            Effect::Undelivered => "The brokers lose none, but some never reach the sink",
            Effect::Lost | Effect::Flaw(ViolationKind::Lost) => "The brokers lose some that they have acknowledged",
        }
        .to_owned()
    }
}

/// Drops the number of records that a finding tolerates. It is that of the laxest requirement, which is about another
/// fault, so an explanation must not quote it. The limit on latency is among the question's reminders, and stays.
fn without_allowance(finding: &Finding) -> Finding {
    let mut finding = finding.clone();
    if let Some(report) = finding
        .failure
        .as_mut()
        .filter(|report| report.flaw != ViolationKind::Late)
    {
        report.limit = 0;
    }
    finding
}

fn why_it_survives(fault_scenario: &FaultScenario) -> &'static str {
    match fault_scenario.has_faults() {
        true => {
            "An in-sync replica survives, and becomes the leader. Enough are left for min.insync.replicas, so the \
             producers' retries succeed."
        }
        false => "The topic buffers what the consumers cannot take, as consumer lag. They catch up afterwards.",
    }
}
