//! Tests the remedies for a [`Diagnosis`]. The pasted state is simulated once unchanged and once with each remedy, to
//! see which ones help.

mod assignment;
mod baseline;
mod group_remedies;
mod group_run;
mod leaders;

use crate::diagnosis::{Cause, Diagnosis, Health};
use crate::phrases::and_list;
use crate::report::Report;
use crate::stage::READY_MS;
use baseline::{Baseline, TOLERANCE_PERCENT};
use partitura_run::link::Task;
use partitura_run::remedy::{RemedyKind, SettingChange};
use partitura_run::trial::{Reading, Script, Trial, TrialOutcome};
use serde::Serialize;

/// The number of worst diagnoses whose remedies are always simulated. A cluster can have hundreds.
const MAX_PLAYED: usize = 4;
/// The time between two actions of a remedy.
const ACTION_INTERVAL_MS: u64 = 50;

/// The prepared simulations for a diagnosis: a baseline run, and a run for each candidate remedy.
pub struct Remedies {
    diagnosis: Diagnosis,
    /// The assumptions of the runs, as sentences for the user.
    notes: Vec<String>,
    /// The script that recreates the pasted state, including its lag.
    present: Script,
    /// The baseline scripts, without a remedy. There are two if the paste allows two explanations, each with a label
    /// such as `If it is one key`.
    cases: Vec<(&'static str, Script)>,
    remedies: Vec<Remedy>,
    /// The length of each run after [`READY_MS`].
    seconds: u64,
    gauge: Gauge,
}

/// A change that the user can try against a diagnosed problem.
struct Remedy {
    label: String,
    kind: RemedyKind,
    command: Option<String>,
    settings: Vec<SettingChange>,
    /// The actions of the remedy, which run one after the other once the first measurement is taken.
    actions: Vec<String>,
}

/// The metric by which a run with a remedy is compared with the baseline.
enum Gauge {
    /// The growth of the lag. One simulated record represents `factor` real ones. A paste without rates has no
    /// `baseline`.
    Lag { factor: f64, baseline: Option<Baseline> },
    /// The number of partitions that the busiest broker leads.
    Leaders,
}

/// The result of simulating the remedies for a diagnosis.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Advice {
    /// The diagnosis whose remedies were simulated.
    #[serde(skip)]
    pub diagnosis: Diagnosis,
    /// Sentences that say which remedies help. Empty if the diagnosis has no remedies to simulate.
    pub summary: String,
    /// The assumptions of the runs, as sentences for the user.
    pub notes: Vec<String>,
    /// The link to a run that recreates the pasted state, without the leading `#`. `None` if the simulation failed.
    pub link: Option<String>,
    /// The simulated remedies, the most effective first.
    #[serde(rename = "cures")]
    pub remedies: Vec<PlayedRemedy>,
}

/// A remedy with the results of its simulations.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct PlayedRemedy {
    /// The name of the remedy, such as `4 workers in each consumer`.
    pub label: String,
    /// The costs and trade-offs of the remedy, in sentences.
    pub price: &'static str,
    /// The shell commands that apply the remedy, if Kafka's tools can do it.
    pub command: Option<String>,
    /// The results, one for each explanation that the paste allows.
    pub runs: Vec<RemedyRun>,
}

/// The result of one run with a remedy, compared with the baseline run.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct RemedyRun {
    /// How much the remedy helped.
    pub effect: Effect,
    /// The effect of the remedy as a sentence, with its numbers.
    pub text: String,
    /// The link that opens both runs side by side, without the leading `#`.
    pub link: String,
}

/// How much a remedy helped in the simulation.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Effect {
    /// The lag stops growing, or the leaders are balanced.
    Helps,
    /// The result is better, but the problem remains.
    NotEnough,
    /// The result is about as bad as before, or worse.
    DoesNotHelp,
}

impl Report {
    /// Returns the diagnoses that need a remedy, the worst first.
    pub fn problems(&self) -> impl Iterator<Item = &Diagnosis> + Clone {
        self.now.diagnoses.iter().filter(|one| one.health != Health::Note)
    }

    /// Returns the diagnoses whose remedies are simulated: the worst few, all for the chosen group, and the first about
    /// uneven leaders.
    pub fn simulated_problems(&self) -> Vec<&Diagnosis> {
        let leaders = self.problems().position(|one| one.cause == Cause::UnevenLeaders);
        let is_chosen = |one: &Diagnosis| one.group.is_some() && one.group == self.choices.group;
        let all = self.problems().enumerate();
        let played = all.filter(|(index, one)| *index < MAX_PLAYED || Some(*index) == leaders || is_chosen(one));
        played.map(|(_, one)| one).collect()
    }

    /// Simulates the remedies for `diagnosis` and judges them. `play` runs the trials and returns their outcomes in the
    /// same order.
    pub fn advise(&self, diagnosis: &Diagnosis, play: impl FnOnce(Vec<Trial>) -> Vec<TrialOutcome>) -> Advice {
        let advice = Remedies::new(self, diagnosis).and_then(|remedies| remedies.advice(&play(remedies.trials())));
        advice.unwrap_or_else(|reason| Advice::not_played(diagnosis, &reason))
    }
}

impl Remedies {
    /// Prepares the runs for the remedies of `diagnosis`.
    ///
    /// # Errors
    /// A message for the user if the pasted state cannot be simulated.
    pub fn new(report: &Report, diagnosis: &Diagnosis) -> Result<Self, String> {
        let mut new = match diagnosis.cause {
            Cause::UnevenLeaders => leaders::remedies(report, diagnosis)?,
            _ => group_run::GroupRun::new(report, diagnosis)?.remedies(),
        };
        let first = &new.cases[0].1;
        first.plan()?;
        let too_large = new
            .remedies
            .extract_if(.., |remedy| remedy.applied_to(first).plan().is_err());
        let too_large = and_list(too_large.map(|remedy| remedy.label));
        if !too_large.is_empty() {
            new.notes.push(format!("Too large for a run: {too_large}."));
        }
        Ok(new)
    }

    /// Returns the runs to simulate: for each explanation the baseline, and then one for each remedy. Empty if there
    /// are no remedies.
    pub fn trials(&self) -> Vec<Trial> {
        if self.remedies.is_empty() {
            return Vec::new();
        }
        let scripts = self.cases.iter().flat_map(|(_, script)| {
            let remedied = self.remedies.iter().map(|remedy| remedy.applied_to(script));
            [script.clone()].into_iter().chain(remedied)
        });
        let moments_us = vec![READY_MS * 1_000, READY_MS * 1_000 + self.seconds * 1_000_000];
        let trial = |script| Trial {
            script,
            moments_us: moments_us.clone(),
        };
        scripts.map(trial).collect()
    }

    /// Judges the outcomes of [`Remedies::trials`], in their order.
    ///
    /// # Errors
    /// A sentence if a run could not be played.
    pub fn advice(&self, outcomes: &[TrialOutcome]) -> Result<Advice, String> {
        let mut advice = Advice {
            diagnosis: self.diagnosis.clone(),
            summary: String::new(),
            notes: self.notes.clone(),
            link: Some(
                self.present
                    .link(None, READY_MS * 1_000, &self.task(&self.diagnosis.text))?,
            ),
            remedies: Vec::new(),
        };
        if self.remedies.is_empty() {
            return Ok(advice);
        }

        let by_case: Vec<&[TrialOutcome]> = outcomes.chunks(1 + self.remedies.len()).collect();
        for outcomes in &by_case {
            if let Some(mismatch) = self.mismatch(ends(outcomes.first())?) {
                advice.summary =
                    format!("The simulation does not reproduce your readings, so no fix is judged: {mismatch}.");
                return Ok(advice);
            }
        }

        for index in 0..self.remedies.len() {
            advice.remedies.push(self.judge(index, &by_case)?);
        }
        // The summary starts with the first case, so that case decides the order.
        let effects = |played: &PlayedRemedy| played.runs.iter().map(|run| run.effect).collect::<Vec<_>>();
        tiny_sort::stable::sort_by_key(&mut advice.remedies, |played| (played.best_effect(), effects(played)));

        advice.summary = self.summary(&advice.remedies);
        match self.gauge {
            Gauge::Lag { baseline: Some(_), .. } => advice.notes.push(format!(
                "Without a fix, the run matches the rate of each partition and the lag growth of each member, within \
                 {TOLERANCE_PERCENT} % of their traffic plus random noise."
            )),
            Gauge::Lag { baseline: None, .. } => {
                advice.summary += " That rests on assumed rates. Paste two readings with traffic to check it.";
            }
            Gauge::Leaders => {}
        }
        Ok(advice)
    }

    /// Says how the run without a remedy differs from the paste, if it does.
    fn mismatch(&self, run: FirstAndLastReading) -> Option<String> {
        let Gauge::Lag { factor, baseline } = &self.gauge else {
            return None;
        };
        let difference = baseline
            .as_ref()
            .and_then(|baseline| baseline.mismatch(run, factor / self.seconds as f64));
        difference.or_else(|| group_run::keeps_up(run).then(|| "the run keeps up without one".to_owned()))
    }

    /// Compares the remedy at `index` with the baseline of each case.
    fn judge(&self, index: usize, by_case: &[&[TrialOutcome]]) -> Result<PlayedRemedy, String> {
        let remedy = &self.remedies[index];
        let mut runs = Vec::new();
        for ((case, script), outcomes) in self.cases.iter().zip(by_case) {
            let as_it_is = ends(outcomes.first())?;
            let remedied = ends(outcomes.get(1 + index))?;
            let (effect, metrics) = match self.gauge {
                Gauge::Lag { factor, .. } => group_run::judge(as_it_is, remedied, factor / self.seconds as f64),
                Gauge::Leaders => leaders::judge(as_it_is, remedied),
            };

            let text = in_case(case, &format!("{}: {metrics}.", effect.label()));
            let task = self.task(&format!(
                "The left run is as it is. The right run has the fix: {}. {text} Press play, and compare them.",
                remedy.label
            ));
            let link = script.link(Some(&remedy.applied_to(script)), READY_MS * 1_000, &task)?;
            runs.push(RemedyRun { effect, text, link });
        }
        Ok(PlayedRemedy {
            label: remedy.label.clone(),
            price: remedy.kind.trade_off(),
            command: remedy.command.clone(),
            runs,
        })
    }

    /// Says which remedies help in each case, in the order in which they are offered.
    fn summary(&self, remedies: &[PlayedRemedy]) -> String {
        let sentences = self.cases.iter().enumerate().map(|(index, (case, _))| {
            let helps = |played: &&PlayedRemedy| played.runs.get(index).is_some_and(|run| run.effect == Effect::Helps);
            let helping: Vec<&str> = remedies
                .iter()
                .filter(helps)
                .map(|played| played.label.as_str())
                .collect();
            let text = match helping.as_slice() {
                [] => "none of these fixes is enough by itself.".to_owned(),
                [only] => format!("this helps: {only}."),
                _ => format!("each of these helps: {}.", helping.join("; ")),
            };
            in_case(case, &text)
        });
        partitura_format::joined(sentences, " ")
    }

    fn task(&self, text: &str) -> Task {
        Task {
            title: self.diagnosis.title(),
            text: text.to_owned(),
        }
    }
}

/// Starts a sentence with the label of its case, if that has one.
fn in_case(case: &str, text: &str) -> String {
    match case {
        "" => partitura_format::capitalised(text),
        _ => format!("{case}, {text}"),
    }
}

/// The measurements at the start and at the end of a run.
type FirstAndLastReading<'r> = &'r [Reading; 2];

fn ends(outcome: Option<&TrialOutcome>) -> Result<FirstAndLastReading<'_>, String> {
    let missing = || "A run is missing.".to_owned();
    let readings = outcome.ok_or_else(missing)?.as_ref().map_err(Clone::clone)?;
    readings.as_slice().try_into().map_err(|_| missing())
}

impl Remedy {
    fn new(kind: RemedyKind) -> Self {
        Self {
            label: String::new(),
            kind,
            command: None,
            settings: Vec::new(),
            actions: Vec::new(),
        }
    }

    fn applied_to(&self, script: &Script) -> Script {
        let mut script = script.clone();
        for (setting, value) in &self.settings {
            script.set(*setting, value);
        }
        for (turn, action) in (0..).zip(&self.actions) {
            script.act(READY_MS + 1 + turn * ACTION_INTERVAL_MS, action);
        }
        script
    }
}

impl Advice {
    /// Returns the text to show for `link`.
    pub fn link_title(&self) -> &'static str {
        match self.diagnosis.cause {
            Cause::UnevenLeaders => "Open it in Brokers",
            _ => "Open it in Flow",
        }
    }

    /// Creates an `Advice` that only says why the remedies for `diagnosis` could not be simulated.
    pub fn not_played(diagnosis: &Diagnosis, reason: &str) -> Self {
        Self {
            diagnosis: diagnosis.clone(),
            summary: format!("This could not be played: {}.", reason.trim_end_matches('.')),
            notes: Vec::new(),
            link: None,
            remedies: Vec::new(),
        }
    }
}

impl PlayedRemedy {
    /// Returns the best effect that the remedy had in any of its runs.
    pub fn best_effect(&self) -> Effect {
        let effects = self.runs.iter().map(|run| run.effect);
        effects.min().unwrap_or(Effect::DoesNotHelp)
    }

    /// Returns the best effect of the remedy in a few words, such as `it helps` or `it may help`.
    pub fn in_short(&self) -> &'static str {
        match self.best_effect() {
            Effect::Helps if self.runs.iter().any(|run| run.effect != Effect::Helps) => "it may help",
            effect => effect.label(),
        }
    }

    /// Returns the remedy's label with a capital first letter.
    pub fn title(&self) -> String {
        partitura_format::capitalised(&self.label)
    }
}

impl Effect {
    fn label(self) -> &'static str {
        match self {
            Self::Helps => "it helps",
            Self::NotEnough => "it is not enough",
            Self::DoesNotHelp => "it does not help",
        }
    }
}
