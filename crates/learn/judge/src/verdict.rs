//! The verdict on each requirement of a challenge, as text and metrics.

use super::playing::ARRIVAL_TIMEOUT_US;
use super::{Examination, Finding, FlawReport, Hint, Replay, TestOutcome, dollars};
use partitura_engine::trace::{DeliveryOutcome, OutcomeCounts};
use partitura_format::{counted, grouped, listed, time_down, time_exact};
use partitura_lesson::challenge::{Challenge, Requirement, RequirementTest, ViolationKind, ViolationLimits};
use partitura_lesson::{Glossary, Span, Text};
use serde::{Deserialize, Serialize};
use std::cmp::Reverse;

/// Whether a design meets a requirement of its challenge.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum RequirementState {
    /// Some runs are still pending, and none has failed so far.
    Open,
    /// The requirement holds in all its runs.
    Met,
    /// The requirement is violated in at least one run.
    Failed,
}

/// The result of the test runs for one requirement, or for one follow-up question.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[allow(missing_docs)] // Plain data.
pub struct RequirementVerdict {
    pub state: RequirementState,
    /// The start of the verdict's sentence, with the metric that failed: `14 s late`. Empty unless the requirement has
    /// failed.
    #[serde(rename = "figure")]
    pub metric: String,
    /// The part of the verdict's sentence that follows `metric`.
    pub rest: String,
    /// The number of runs played so far for this requirement.
    pub runs: usize,
    /// The number of runs that violate the requirement.
    pub failed_runs: usize,
    /// The worst measured amount of each kind of violation that the requirement limits. A Web Worker does not send this
    /// field.
    #[serde(skip)]
    pub amounts: ViolationLimits,
    /// The remedy for the cause that the verdict names.
    pub hint: Option<Hint>,
    /// The replay of the worst run, or `None` if no run has failed.
    pub replay: Option<Replay>,
}

impl RequirementVerdict {
    /// Returns the verdict as one sentence: `metric` followed by `rest`.
    #[must_use]
    pub fn sentence(&self) -> String {
        format!("{}{}", self.metric, self.rest)
    }

    /// Returns the hint for the cause with its trade-off, and then the hint of the requirement's author. `None` if the
    /// requirement has not failed, or has no hint.
    #[must_use]
    pub fn hint_text(&self, requirement: &Requirement, glossary: &Glossary) -> Option<Text> {
        let own = self.hint.map(|hint| match hint.remedy() {
            Some(remedy) => glossary.text(&format!("{} Trade-off: {}", hint.text(), remedy.trade_off())),
            None => glossary.text(hint.text()),
        });
        let parts: Vec<_> = own
            .into_iter()
            .chain(requirement.hint.clone())
            .map(|Text(spans)| spans)
            .collect();
        if self.state != RequirementState::Failed || parts.is_empty() {
            return None;
        }
        Some(Text(parts.join(&Span::Text(" ".to_owned()))))
    }

    /// Returns the id of the lesson to recommend: the requirement's own, or else the hint's.
    #[must_use]
    pub fn lesson(&self, requirement: &Requirement) -> Option<&'static str> {
        requirement.lesson.or(self.hint.map(Hint::lesson))
    }
}

/// Returns a label for the kind of violation, and `amount` formatted for that kind: `Late by` and `14 s`.
#[must_use]
pub fn flaw_metric(report: &FlawReport, amount: u64) -> (&'static str, String) {
    let label = match report.flaw {
        ViolationKind::Late => return ("Late by", time_down(amount)),
        ViolationKind::Lost if report.still_waits => "Will be stuck to the end",
        ViolationKind::Lost => "Will never arrive",
        ViolationKind::Invented => "Without a row",
        ViolationKind::Twice => "Written twice",
        ViolationKind::OutOfOrder => "Out of order",
        ViolationKind::Discarded => "Thrown away",
    };
    (label, grouped(amount))
}

impl Examination {
    /// Returns the verdict on each requirement, based on the runs played so far.
    #[must_use]
    pub fn verdicts(&self) -> Vec<RequirementVerdict> {
        let requirements = self.design.challenge.requirements.iter().enumerate();
        let verdicts = requirements.map(|(index, requirement)| match &requirement.test {
            RequirementTest::Cost(max_cost) => self.on_cost(*max_cost),
            RequirementTest::Played { fault_scenarios, .. } => {
                // `demand` is the index of the requirement that a finding is about.
                let is_own = |(_, finding): &(_, &Finding)| finding.demand == Some(index);
                let findings: Vec<_> = self.findings().filter(is_own).collect();
                on_runs(
                    &self.design.challenge,
                    &findings,
                    fault_scenarios.len() * self.seeds.len(),
                )
            }
        });
        verdicts.collect()
    }

    /// Whether all runs have been played and all requirements are met.
    #[must_use]
    pub fn has_passed(&self) -> bool {
        self.played() == self.runs() && self.verdicts().iter().all(|one| one.state == RequirementState::Met)
    }

    /// Returns the title and verdict of each follow-up question played so far. They are judged by the most permissive
    /// limits that the requirements set for each database.
    #[must_use]
    pub fn follow_ups(&self) -> Vec<(&str, RequirementVerdict)> {
        let challenge = &self.design.challenge;
        let findings = self.findings().filter(|(_, finding)| finding.demand.is_none());
        let verdicts = findings.map(|(outcome, finding)| {
            let title = challenge.fault_scenarios[outcome.run.fault_scenario].title.as_str();
            (title, on_runs(challenge, &[(outcome, finding)], 1))
        });
        verdicts.collect()
    }

    fn findings(&self) -> impl Iterator<Item = (&TestOutcome, &Finding)> {
        let outcomes = self.outcomes.iter();
        outcomes.flat_map(|outcome| outcome.findings.iter().map(move |finding| (outcome, finding)))
    }

    /// Builds the verdict on a cost limit, which needs no run. `metric` and `rest` are the two halves of its sentence.
    fn on_cost(&self, max_cost: u64) -> RequirementVerdict {
        let cost = self.design.cost();
        let total = dollars(cost.total);
        let parts = cost.parts();
        let (state, metric, rest) = match cost.total <= max_cost {
            true => (RequirementState::Met, String::new(), format!("{total} for {parts}.")),
            false => (
                RequirementState::Failed,
                total,
                format!(", {} allowed: it has {parts}.", dollars(max_cost)),
            ),
        };
        RequirementVerdict {
            state,
            metric,
            rest,
            runs: 0,
            failed_runs: 0,
            amounts: ViolationLimits::new(),
            hint: if state == RequirementState::Failed {
                Some(Hint::Cheaper)
            } else {
                None
            },
            replay: None,
        }
    }
}

/// Builds the verdict from the findings of the runs so far. Without a failure, it stays open until `wanted` runs are
/// played. `metric` and `rest` are the two halves of its sentence.
pub(super) fn on_runs(
    challenge: &Challenge,
    findings: &[(&TestOutcome, &Finding)],
    wanted: usize,
) -> RequirementVerdict {
    let mut amounts = ViolationLimits::new();
    for (flaw, amount) in findings.iter().flat_map(|(_, finding)| &finding.amounts) {
        let max = amounts.entry(*flaw).or_default();
        *max = (*max).max(*amount);
    }

    let failures = findings
        .iter()
        .filter_map(|(outcome, finding)| Some(((*outcome, *finding), finding.failure.as_ref()?)));
    // The kinds of violation are ordered worst first. Within a kind, the largest amount is the worst.
    let worst = (failures.clone()).min_by_key(|(_, report)| (report.flaw, Reverse(report.amount)));
    let runs = findings.len();
    let failed_runs = failures.count();

    let (state, metric, rest) = match worst {
        Some((_, report)) => {
            let share = match runs {
                1 => String::new(),
                _ => format!(" (in {failed_runs} of {})", counted(runs as u64, "run")),
            };
            let rest = format!("{}{share}: {}.", allowed(report), report.cause.words);
            (RequirementState::Failed, metric(challenge, report), rest)
        }
        None if runs < wanted => (
            RequirementState::Open,
            String::new(),
            format!("{runs} of {wanted} runs are played."),
        ),
        None => (RequirementState::Met, String::new(), met(challenge, &amounts, runs)),
    };
    let replay = worst.map(|((outcome, finding), _)| Replay::new(challenge, outcome, finding));
    RequirementVerdict {
        state,
        metric,
        rest,
        runs,
        failed_runs,
        amounts,
        hint: worst.and_then(|(_, report)| report.cause.hint),
        replay,
    }
}

/// Returns the start of the sentence about a failure, such as `14 s late`.
fn metric(challenge: &Challenge, report: &FlawReport) -> String {
    let records = counted(report.amount, &challenge.record);
    match report.flaw {
        ViolationKind::Lost if report.still_waits => {
            format!("{records} still waiting after {}", time_exact(ARRIVAL_TIMEOUT_US))
        }
        ViolationKind::Lost => format!("{records} {}", how_missing(report.amount, report.missing)),
        // An invented record is an event for which the service has committed no row.
        ViolationKind::Invented => format!("{records} without a row"),
        // With windows, the database gets counts instead of records.
        ViolationKind::Twice if challenge.window_us() > 0 => {
            format!("{} written again", counted(report.amount, "count"))
        }
        ViolationKind::Twice => {
            // Say where the duplicates arose, if one outcome accounts for all of them.
            let mut outcomes = [DeliveryOutcome::StoredTwice, DeliveryOutcome::ProcessedTwice].into_iter();
            let outcome = outcomes.find(|outcome| report.outcomes[*outcome] >= report.amount);
            format!("{records} {}", outcome.map_or("twice", DeliveryOutcome::label))
        }
        ViolationKind::OutOfOrder => format!("{records} out of order"),
        ViolationKind::Discarded => format!(
            "{} thrown away",
            counted(report.amount, &format!("broken {}", challenge.record))
        ),
        ViolationKind::Late => format!("{} late", time_down(report.amount)),
    }
}

/// Describes what happened to the `records` that are missing from a database: `refused`, or `missing, with 2
/// acknowledged and lost and 7 refused`. The parts add up to `records`. Without any, the records are just `missing`.
pub(super) fn how_missing(records: u64, counts: OutcomeCounts) -> String {
    let mut rest = records;
    let mut parts = Vec::new();
    for outcome in [
        DeliveryOutcome::Lost,
        DeliveryOutcome::Refused,
        DeliveryOutcome::InDeadLetters,
    ] {
        // A count can be too high, because a window that is still open is not judged.
        let count = counts[outcome].min(rest);
        if count == records {
            return outcome.label().to_owned();
        }
        if count > 0 {
            parts.push(format!("{} {}", grouped(count), outcome.label()));
        }
        rest -= count;
    }
    if parts.is_empty() {
        return "missing".to_owned();
    }
    if rest > 0 {
        parts.push(format!("{} for other reasons", grouped(rest)));
    }
    format!("missing, with {}", listed(parts))
}

fn allowed(report: &FlawReport) -> String {
    match (report.flaw, report.limit) {
        (ViolationKind::Late, limit_us) => format!(", {} allowed", time_exact(limit_us)),
        (_, 0) => String::new(),
        (_, limit) => format!(", {} allowed", grouped(limit)),
    }
}

/// Returns a sentence with the metrics of a requirement that is met.
fn met(challenge: &Challenge, amounts: &ViolationLimits, runs: usize) -> String {
    let amount = |flaw| amounts.get(&flaw).copied().unwrap_or(0);
    let counts = [
        (ViolationKind::Twice, "twice"),
        (ViolationKind::OutOfOrder, "out of order"),
        (ViolationKind::Discarded, "thrown away"),
    ];
    // `amounts` has only the kinds that the requirement limits. Missing records are always named.
    let counts = counts.into_iter().filter(|(flaw, _)| amounts.contains_key(flaw));
    let counts = [(ViolationKind::Lost, "missing")].into_iter().chain(counts);
    let counts: Vec<String> = counts
        .map(|(flaw, word)| format!("{} {word}", grouped(amount(flaw))))
        .collect();
    let mut sentence = format!("{} in {}", counts.join(", "), counted(runs as u64, "run"));
    if amounts.contains_key(&ViolationKind::Late) {
        sentence += &format!(
            ", and the slowest {} took {}",
            challenge.record,
            time_down(amount(ViolationKind::Late))
        );
    }
    sentence + "."
}
