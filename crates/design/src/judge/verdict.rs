//! The verdict on each demand, in words and numbers.

use super::playing::PATIENCE_US;
use super::{Examination, Finding, FlawReport, Hint, Replay, TestOutcome, dollars};
use partitura_engine::trace::{DeliveryOutcome, OutcomeCounts};
use partitura_format::{counted, grouped, listed, time_down, time_exact};
use partitura_lesson::challenge::{Challenge, Demand, DemandTest, Flaw, FlawLimits};
use partitura_lesson::{Glossary, Span, Text};
use serde::{Deserialize, Serialize};
use std::cmp::Reverse;

/// Whether a demand is met.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum DemandState {
    /// Runs are still to come, and none has failed.
    Open,
    /// The demand holds in all its runs.
    Met,
    /// The demand fails in at least one.
    Failed,
}

/// What the runs say about one demand, or about a follow-up question.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct DemandVerdict {
    /// Whether it is met.
    pub state: DemandState,
    /// The start of the sentence of a failed demand, with its metric: `14 s late`. Otherwise it is empty.
    #[serde(rename = "figure")]
    pub metric: String,
    /// The rest of the sentence.
    pub rest: String,
    /// The demand's runs so far.
    pub runs: usize,
    /// The number of runs in which the demand fails.
    pub failed_runs: usize,
    /// The largest amount of each flaw that it limits. A worker does not send them.
    #[serde(skip)]
    pub amounts: FlawLimits,
    /// What helps against the cause that the sentence names.
    pub hint: Option<Hint>,
    /// The worst run, if it fails in one.
    pub replay: Option<Replay>,
}

impl DemandVerdict {
    /// The whole sentence.
    #[must_use]
    pub fn sentence(&self) -> String {
        format!("{}{}", self.metric, self.rest)
    }

    /// Returns the hint for the cause with its trade-off, and then the hint of the requirement's author. `None` if the
    /// requirement has not failed, or has no hint.
    #[must_use]
    pub fn hint_text(&self, demand: &Demand, glossary: &Glossary) -> Option<Text> {
        let own = self.hint.map(|hint| match hint.remedy() {
            Some(remedy) => glossary.text(&format!("{} Trade-off: {}", hint.text(), remedy.trade_off())),
            None => glossary.text(hint.text()),
        });
        let parts: Vec<_> = own.into_iter().chain(demand.hint.clone()).map(|text| text.0).collect();
        (self.state == DemandState::Failed && !parts.is_empty()).then(|| Text(parts.join(&Span::Text(" ".to_owned()))))
    }

    /// The id of the lesson that helps.
    #[must_use]
    pub fn lesson(&self, demand: &Demand) -> Option<&'static str> {
        demand.lesson.or(self.hint.map(Hint::lesson))
    }
}

/// The name of a flaw as a label, and an amount of it: `Late by` and `14 s`.
#[must_use]
pub fn flaw_metric(report: &FlawReport, amount: u64) -> (&'static str, String) {
    let label = match report.flaw {
        Flaw::Late => return ("Late by", time_down(amount)),
        Flaw::Lost if report.still_waits => "Stuck on the way",
        Flaw::Lost => "Will never arrive",
        Flaw::Invented => "Without a row",
        Flaw::Twice => "Written twice",
        Flaw::OutOfOrder => "Out of order",
        Flaw::Discarded => "Thrown away",
    };
    (label, grouped(amount))
}

impl Examination {
    /// The verdict on each demand, as far as its runs are played.
    #[must_use]
    pub fn verdicts(&self) -> Vec<DemandVerdict> {
        let demands = self.design.challenge.demands.iter().enumerate();
        let verdicts = demands.map(|(index, demand)| match &demand.test {
            DemandTest::Cost(most) => self.on_cost(*most),
            DemandTest::Played { fault_scenarios, .. } => {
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

    /// Whether all demands are met.
    #[must_use]
    pub fn has_passed(&self) -> bool {
        self.played() == self.runs() && self.verdicts().iter().all(|one| one.state == DemandState::Met)
    }

    /// The follow-up questions that are played, each with its title. They are judged by the laxest limits that
    /// the demands have for each database.
    #[must_use]
    pub fn follow_ups(&self) -> Vec<(&str, DemandVerdict)> {
        let challenge = &self.design.challenge;
        let findings = self.findings().filter(|(_, finding)| finding.demand.is_none());
        let verdicts = findings.map(|own| {
            let title = challenge.fault_scenarios[own.0.run.fault_scenario].title.as_str();
            (title, on_runs(challenge, &[own], 1))
        });
        verdicts.collect()
    }

    fn findings(&self) -> impl Iterator<Item = (&TestOutcome, &Finding)> {
        let outcomes = self.outcomes.iter();
        outcomes.flat_map(|outcome| outcome.findings.iter().map(move |finding| (outcome, finding)))
    }

    fn on_cost(&self, most: u64) -> DemandVerdict {
        let cost = self.design.cost();
        let (total, parts) = (dollars(cost.total), cost.parts());
        let (state, metric, rest) = match cost.total <= most {
            true => (DemandState::Met, String::new(), format!("{total} for {parts}.")),
            false => (
                DemandState::Failed,
                total,
                format!(", {} allowed: it has {parts}.", dollars(most)),
            ),
        };
        DemandVerdict {
            state,
            metric,
            rest,
            runs: 0,
            failed_runs: 0,
            amounts: FlawLimits::new(),
            hint: (state == DemandState::Failed).then_some(Hint::Cheaper),
            replay: None,
        }
    }
}

pub(super) fn on_runs(challenge: &Challenge, findings: &[(&TestOutcome, &Finding)], wanted: usize) -> DemandVerdict {
    let mut amounts = FlawLimits::new();
    for (flaw, amount) in findings.iter().flat_map(|(_, finding)| &finding.amounts) {
        let most = amounts.entry(*flaw).or_default();
        *most = (*most).max(*amount);
    }
    let failures = findings
        .iter()
        .filter_map(|(outcome, finding)| Some(((*outcome, *finding), finding.failure.as_ref()?)));
    let worst = (failures.clone()).min_by_key(|(_, report)| (report.flaw, Reverse(report.amount)));
    let (runs, failed_runs) = (findings.len(), failures.count());
    let (state, metric, rest) = match worst {
        Some((_, report)) => {
            let share = match runs {
                1 => String::new(),
                _ => format!(" (in {failed_runs} of {})", counted(runs as u64, "run")),
            };
            let rest = format!("{}{share}: {}.", allowed(report), report.cause.words);
            (DemandState::Failed, metric(challenge, report), rest)
        }
        None if runs < wanted => (
            DemandState::Open,
            String::new(),
            format!("{runs} of {wanted} runs are played."),
        ),
        None => (DemandState::Met, String::new(), met(challenge, &amounts, runs)),
    };
    let replay = worst.map(|((outcome, finding), _)| Replay::new(challenge, outcome, finding));
    DemandVerdict {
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

fn metric(challenge: &Challenge, report: &FlawReport) -> String {
    let records = counted(report.amount, &challenge.record);
    match report.flaw {
        Flaw::Lost if report.still_waits => format!("{records} still missing after {}", time_exact(PATIENCE_US)),
        Flaw::Lost => format!("{records} {}", how_missing(report.amount, report.outcomes)),
        Flaw::Invented => format!("{records} without a row"),
        Flaw::Twice if challenge.window_us() > 0 => format!("{} written again", counted(report.amount, "count")),
        Flaw::Twice => {
            let mut outcomes = [DeliveryOutcome::StoredTwice, DeliveryOutcome::ProcessedTwice].into_iter();
            let outcome = outcomes.find(|outcome| report.outcomes[*outcome] >= report.amount);
            format!("{records} {}", outcome.map_or("twice", DeliveryOutcome::words))
        }
        Flaw::OutOfOrder => format!("{records} out of order"),
        Flaw::Discarded => format!(
            "{} thrown away",
            counted(report.amount, &format!("broken {}", challenge.record))
        ),
        Flaw::Late => format!("{} late", time_down(report.amount)),
    }
}

/// What became of that many records that a database lacks: `refused`, or `missing, with 2 acknowledged and lost and 7
/// refused`. Records that a group has skipped or never read are only `missing`.
pub(super) fn how_missing(records: u64, counts: OutcomeCounts) -> String {
    let mut outcomes = vec![
        DeliveryOutcome::Lost,
        DeliveryOutcome::Refused,
        DeliveryOutcome::InDeadLetters,
    ];
    outcomes.retain(|outcome| counts[*outcome] > 0);
    let with_count = |outcome: DeliveryOutcome| format!("{} {}", grouped(counts[outcome]), outcome.words());
    match outcomes[..] {
        [] => "missing".to_owned(),
        [only] if counts[only] >= records => only.words().to_owned(),
        _ => format!("missing, with {}", listed(outcomes.into_iter().map(with_count))),
    }
}

fn allowed(report: &FlawReport) -> String {
    match (report.flaw, report.limit) {
        (Flaw::Late, limit_us) => format!(", {} allowed", time_exact(limit_us)),
        (_, 0) => String::new(),
        (_, limit) => format!(", {} allowed", grouped(limit)),
    }
}

/// The metrics of a demand that is met.
fn met(challenge: &Challenge, amounts: &FlawLimits, runs: usize) -> String {
    let amount = |flaw| amounts.get(&flaw).copied().unwrap_or(0);
    let counts = [
        (Flaw::Twice, "twice"),
        (Flaw::OutOfOrder, "out of order"),
        (Flaw::Discarded, "thrown away"),
    ];
    let counts = counts.into_iter().filter(|(flaw, _)| amounts.contains_key(flaw));
    let counts = [(Flaw::Lost, "missing")].into_iter().chain(counts);
    let counts: Vec<String> = counts
        .map(|(flaw, word)| format!("{} {word}", grouped(amount(flaw))))
        .collect();
    let mut sentence = format!("{} in {}", counts.join(", "), counted(runs as u64, "run"));
    if amounts.contains_key(&Flaw::Late) {
        sentence += &format!(
            ", and the slowest {} took {}",
            challenge.record,
            time_down(amount(Flaw::Late))
        );
    }
    sentence + "."
}
