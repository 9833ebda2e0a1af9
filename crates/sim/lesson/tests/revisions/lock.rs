//! Reads and writes `scenarios/revisions.toml`.

use super::fingerprint::Fingerprints;
use partitura_lesson::{Ask, Scenario, Solution};
use std::collections::BTreeMap;
use std::fmt::Write as _;
use toml_edit::{DocumentMut, InlineTable, Table};

/// The revisions of each lesson and challenge, the first one first.
pub(super) type Lock = BTreeMap<String, Vec<LockedRevision>>;

/// What links and hand-ins rely on in one revision.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct LockedRevision {
    seed: String,
    run: String,
    steps_fingerprint: String,
    questions_fingerprint: String,
    challenge: Option<String>,
    /// Whether the lesson was merged into another after this revision.
    pub(super) is_merged: bool,
    pub(super) steps: Vec<LockedStep>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct LockedStep {
    pub(super) name: String,
    pub(super) question: Option<LockedQuestion>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct LockedQuestion {
    pub(super) name: String,
    /// Empty if the question asks for a number.
    pub(super) choices: Vec<String>,
    /// The name of the right choice, or the right number. Empty if no choice is right, or if the run was not played.
    pub(super) right: String,
}

impl LockedRevision {
    /// Describes a file, without playing it.
    pub(super) fn from_file(file: &str) -> Self {
        let scenario = Scenario::parse(file).unwrap();
        let question = |ask: &Ask| LockedQuestion {
            name: ask.name.clone(),
            choices: ask.choices().iter().map(|choice| choice.name.clone()).collect(),
            right: String::new(),
        };
        let steps = scenario.steps.iter().map(|step| LockedStep {
            name: step.name.clone(),
            question: step.ask.as_ref().map(question),
        });
        let fingerprints = Fingerprints::from_file(file);
        Self {
            seed: scenario.setup.seed.to_string(),
            run: fingerprints.run,
            steps_fingerprint: fingerprints.steps,
            questions_fingerprint: fingerprints.questions,
            challenge: fingerprints.challenge,
            is_merged: false,
            steps: steps.collect(),
        }
    }

    /// Describes a file, and plays it to find the right answers.
    pub(super) fn from_played_file(file: &str) -> Self {
        let mut revision = Self::from_file(file);
        let solutions = Scenario::parse(file).unwrap().solutions();
        for (step, solution) in revision.steps.iter_mut().zip(solutions) {
            let Some(question) = &mut step.question else { continue };
            question.right = match solution {
                Solution::Choice(index) => question.choices[index].clone(),
                Solution::Number(number) => number.to_string(),
                Solution::Nothing => String::new(),
            };
        }
        revision
    }

    pub(super) fn questions(&self) -> impl Iterator<Item = &LockedQuestion> {
        self.steps.iter().filter_map(|step| step.question.as_ref())
    }

    pub(super) fn step_names(&self) -> Vec<String> {
        self.steps.iter().map(|step| step.name.clone()).collect()
    }

    /// The name of each question, and `question/choice` for each of its choices.
    pub(super) fn question_names(&self) -> Vec<String> {
        let mut names = Vec::new();
        for LockedQuestion { name, choices, .. } in self.questions() {
            names.push(name.clone());
            names.extend(choices.iter().map(|choice| format!("{name}/{choice}")));
        }
        names
    }

    /// Names the parts in which `file` differs from this revision. Empty if it is this revision.
    pub(super) fn changes_in(&self, file: &str) -> Vec<&'static str> {
        let other = Self::from_file(file);
        let has_same_steps =
            self.steps_fingerprint == other.steps_fingerprint && self.step_names() == other.step_names();
        let has_same_questions = self.questions_fingerprint == other.questions_fingerprint
            && self.question_names() == other.question_names();
        let parts = [
            ("run", self.run == other.run),
            ("steps", has_same_steps),
            ("questions", has_same_questions),
            ("challenge", self.challenge == other.challenge),
        ];
        let changed = parts.into_iter().filter(|(_, is_same)| !is_same);
        changed.map(|(part, _)| part).collect()
    }
}

pub(super) fn parse(text: &str) -> Lock {
    let document: DocumentMut = text.parse().unwrap();
    let lessons = document.iter().map(|(id, revisions)| {
        let revisions = revisions.as_array_of_tables().unwrap();
        (id.to_owned(), revisions.iter().map(parse_revision).collect())
    });
    lessons.collect()
}

fn parse_revision(table: &Table) -> LockedRevision {
    let text = |name: &str| Some(table.get(name)?.as_str()?.to_owned());
    let steps = table["step"].as_array().unwrap().iter();
    LockedRevision {
        seed: text("seed").unwrap(),
        run: text("run").unwrap(),
        steps_fingerprint: text("steps").unwrap(),
        questions_fingerprint: text("questions").unwrap(),
        challenge: text("challenge"),
        is_merged: table.contains_key("merged"),
        steps: steps.map(|step| parse_step(step.as_inline_table().unwrap())).collect(),
    }
}

fn parse_step(table: &InlineTable) -> LockedStep {
    let text = |name: &str| Some(table.get(name)?.as_str()?.to_owned());
    let question = text("question").map(|name| {
        let choices = table["choices"].as_array().unwrap().iter();
        LockedQuestion {
            name,
            choices: choices.map(|choice| choice.as_str().unwrap().to_owned()).collect(),
            right: text("right").unwrap(),
        }
    });
    LockedStep {
        name: text("name").unwrap(),
        question,
    }
}

/// Writes the tables of the file, which follow its opening comment.
pub(super) fn write(lock: &Lock) -> Result<String, std::fmt::Error> {
    let mut text = String::new();
    for (id, revisions) in lock {
        for (revision, number) in revisions.iter().zip(1..) {
            writeln!(text, "\n[[{id}]] # revision {number}")?;
            if revision.is_merged {
                writeln!(text, "merged = true")?;
            }
            writeln!(text, "seed = {:?}\nrun = {:?}", revision.seed, revision.run)?;
            writeln!(text, "steps = {:?}", revision.steps_fingerprint)?;
            writeln!(text, "questions = {:?}", revision.questions_fingerprint)?;
            if let Some(challenge) = &revision.challenge {
                writeln!(text, "challenge = {challenge:?}")?;
            }

            writeln!(text, "step = [")?;
            for step in &revision.steps {
                write!(text, "  {{ name = {:?}", step.name)?;
                if let Some(LockedQuestion { name, choices, right }) = &step.question {
                    write!(text, ", question = {name:?}, choices = {choices:?}, right = {right:?}")?;
                }
                writeln!(text, " }},")?;
            }
            writeln!(text, "]")?;
        }
    }
    Ok(text)
}
