//! The cures of a [`Diagnosis`]. Its state is played as it is, and once with each cure. The runs say which one helps.

mod group_cures;
mod group_run;
mod leaders;

use crate::diagnosis::{Cause, Diagnosis, Health};
use crate::report::Report;
use crate::stage::READY_MS;
use crate::words::and_list;
use partitura_run::link::Task;
use partitura_run::remedy::{RemedyKind, SettingChange};
use partitura_run::trial::{Reading, Script, Trial, TrialOutcome};
use serde::Serialize;

/// The cures of this many diagnoses are played. A cluster can have hundreds.
const MAX_PLAYED: usize = 4;
/// The time between two actions of a cure.
const TURN_MS: u64 = 50;

/// The runs of a diagnosis, before they are played.
pub struct Remedies {
    diagnosis: Diagnosis,
    /// What the runs rest on, in sentences.
    notes: Vec<String>,
    /// The state of the paste, with its lag.
    present: Script,
    /// The runs as it is. There are two if the paste allows two explanations, each with its words: `If it is one key`.
    cases: Vec<(&'static str, Script)>,
    remedies: Vec<Remedy>,
    /// The length of each run after [`READY_MS`].
    seconds: u64,
    gauge: Gauge,
}

/// One thing that a person can try.
struct Remedy {
    label: String,
    kind: RemedyKind,
    command: Option<String>,
    settings: Vec<SettingChange>,
    /// The actions come one after the other, after the first reading.
    actions: Vec<String>,
}

/// What tells a cured run from the other.
enum Gauge {
    /// The growth of the lag. One record of a run stands for `factor` real ones.
    Lag { factor: f64 },
    /// The partitions of the busiest broker.
    Leaders,
}

/// What the runs of a diagnosis have shown.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Advice {
    /// The diagnosis whose cures were played.
    #[serde(skip)]
    pub diagnosis: Diagnosis,
    /// Which cures help, in sentences. It is empty if the diagnosis has none to play.
    pub summary: String,
    /// What the runs rest on, in sentences.
    pub notes: Vec<String>,
    /// The link to the state of the paste. It has no `#`.
    pub link: Option<String>,
    /// Each cure. Those that help come first.
    pub cures: Vec<PlayedCure>,
}

/// A cure after its runs.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct PlayedCure {
    /// The cure's name: `4 workers in each consumer`.
    pub label: String,
    /// What it costs, in sentences.
    pub price: &'static str,
    /// The lines for a shell, if Kafka's tools do it.
    pub command: Option<String>,
    /// One for each explanation that the paste allows.
    pub runs: Vec<CureRun>,
}

/// One run with a cure, beside the run without it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct CureRun {
    /// What the cure has done.
    pub effect: Effect,
    /// The effect of the cure as a sentence, with its numbers.
    pub text: String,
    /// The link to both runs. It has no `#`.
    pub link: String,
}

/// What a cure has done.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Effect {
    /// The lag grows no more, or the leaders are even.
    Helps,
    /// The result is better, but not well.
    NotEnough,
    /// The result is about as bad as before, or worse.
    DoesNotHelp,
}

impl Report {
    /// The diagnoses that need a cure, the worst first.
    pub fn ailments(&self) -> impl Iterator<Item = &Diagnosis> + Clone {
        self.now.diagnoses.iter().filter(|one| one.health != Health::Note)
    }

    /// The diagnoses whose cures are played: all of the chosen group, the first about leaders, and a few of the worst.
    pub fn played_ailments(&self) -> Vec<&Diagnosis> {
        let leaders = self.ailments().position(|one| one.cause == Cause::UnevenLeaders);
        let is_chosen = |one: &Diagnosis| one.group.is_some() && one.group == self.choices.group;
        let all = self.ailments().enumerate();
        let played = all.filter(|(index, one)| *index < MAX_PLAYED || Some(*index) == leaders || is_chosen(one));
        played.map(|(_, one)| one).collect()
    }

    /// Plays the cures of a diagnosis with `play`, which returns the outcomes of the trials in their order.
    pub fn advise(&self, diagnosis: &Diagnosis, play: impl FnOnce(Vec<Trial>) -> Vec<TrialOutcome>) -> Advice {
        let advice = Remedies::new(self, diagnosis).and_then(|remedies| remedies.advice(&play(remedies.trials())));
        advice.unwrap_or_else(|reason| Advice::not_played(diagnosis, &reason))
    }
}

impl Remedies {
    /// Prepares the runs.
    ///
    /// # Errors
    /// A sentence if the state does not fit into a run.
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
        new.notes
            .extend((!too_large.is_empty()).then(|| format!("Too large for a run: {too_large}.")));
        Ok(new)
    }

    /// All runs: of each case the one as it is, and then one for each cure. Without a cure there is none.
    pub fn trials(&self) -> Vec<Trial> {
        let cases = self.cases.iter().filter(|_| !self.remedies.is_empty());
        let scripts = cases.flat_map(|(_, script)| {
            let cured = self.remedies.iter().map(|remedy| remedy.applied_to(script));
            [script.clone()].into_iter().chain(cured)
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
        let cure = |remedy: &Remedy| PlayedCure {
            label: remedy.label.clone(),
            price: remedy.kind.trade_off(),
            command: remedy.command.clone(),
            runs: Vec::new(),
        };
        let mut cures: Vec<PlayedCure> = self.remedies.iter().map(cure).collect();
        let mut summary = Vec::new();
        for ((case, script), outcomes) in self.cases.iter().zip(outcomes.chunks(1 + cures.len())) {
            let in_case = |text: &str| match *case {
                "" => partitura_format::capitalised(text),
                _ => format!("{case}, {text}"),
            };
            let (as_it_is, mut helping) = (ends(outcomes.first())?, Vec::new());
            if let Gauge::Lag { .. } = self.gauge
                && group_run::keeps_up(as_it_is)
            {
                summary.push(in_case(
                    "the run keeps up without a fix. Its members share the load more evenly than yours, so look at \
                     partition.assignment.strategy.",
                ));
                continue;
            }
            for (index, (remedy, cure)) in self.remedies.iter().zip(&mut cures).enumerate() {
                let cured = ends(outcomes.get(1 + index))?;
                let (effect, metrics) = match self.gauge {
                    Gauge::Lag { factor } => group_run::judge(as_it_is, cured, factor / self.seconds as f64),
                    Gauge::Leaders => leaders::judge(as_it_is, cured),
                };
                let text = in_case(&format!("{}: {metrics}.", effect.words()));
                let task = self.task(&format!(
                    "The left run is as it is. The right run has the fix: {}. {text} Press play, and compare them.",
                    remedy.label
                ));
                let link = script.link(Some(&remedy.applied_to(script)), READY_MS * 1_000, &task)?;
                cure.runs.push(CureRun { effect, text, link });
                helping.extend((effect == Effect::Helps).then_some(remedy.label.as_str()));
            }
            summary.push(in_case(&match helping.as_slice() {
                [] => "none of these fixes is enough by itself.".to_owned(),
                [only] => format!("this helps: {only}."),
                _ => format!("each of these helps: {}.", helping.join("; ")),
            }));
        }
        cures.retain(|cure| !cure.runs.is_empty());
        let worst_effect = |cure: &PlayedCure| cure.runs.iter().map(|run| run.effect).max();
        tiny_sort::stable::sort_by_key(&mut cures, |cure| (cure.best_effect(), worst_effect(cure)));
        let task = self.task(&self.diagnosis.text);
        Ok(Advice {
            diagnosis: self.diagnosis.clone(),
            summary: summary.join(" "),
            notes: self.notes.clone(),
            link: Some(self.present.link(None, READY_MS * 1_000, &task)?),
            cures,
        })
    }

    fn task(&self, text: &str) -> Task {
        Task {
            title: self.diagnosis.title(),
            text: text.to_owned(),
        }
    }
}

/// The first reading of a run, and its last.
type Ends<'r> = &'r [Reading; 2];

fn ends(outcome: Option<&TrialOutcome>) -> Result<Ends<'_>, String> {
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
            script.act(READY_MS + 1 + turn * TURN_MS, action);
        }
        script
    }
}

impl Advice {
    /// The words for its link.
    pub fn link_title(&self) -> &'static str {
        match self.diagnosis.cause {
            Cause::UnevenLeaders => "Open it in Brokers",
            _ => "Open it in Flow",
        }
    }

    /// The advice on a diagnosis that could not be played, with the reason.
    pub fn not_played(diagnosis: &Diagnosis, reason: &str) -> Self {
        Self {
            diagnosis: diagnosis.clone(),
            summary: format!("This could not be played: {}.", reason.trim_end_matches('.')),
            notes: Vec::new(),
            link: None,
            cures: Vec::new(),
        }
    }
}

impl PlayedCure {
    /// What it does in the case in which it does most.
    pub fn best_effect(&self) -> Effect {
        let effects = self.runs.iter().map(|run| run.effect);
        effects.min().unwrap_or(Effect::DoesNotHelp)
    }

    /// The best effect of the cure in a few words: `it helps`, `it may help`.
    pub fn in_short(&self) -> &'static str {
        match self.best_effect() {
            Effect::Helps if self.runs.iter().any(|run| run.effect != Effect::Helps) => "it may help",
            effect => effect.words(),
        }
    }

    /// The name, with a capital.
    pub fn title(&self) -> String {
        partitura_format::capitalised(&self.label)
    }
}

impl Effect {
    fn words(self) -> &'static str {
        match self {
            Self::Helps => "it helps",
            Self::NotEnough => "it is not enough",
            Self::DoesNotHelp => "it does not help",
        }
    }
}
