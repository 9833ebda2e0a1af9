//! A quiz question that a lesson step asks before its clip plays. The run decides which answer is right.

use crate::action_answer::ActionQuestion;
use crate::checkpoint::Checkpoint;
use crate::file::error::FilePosition;
use crate::file::error_collector::{ErrorCollector, ErrorReported};
use crate::file::reader::Table;
use crate::glossary::Glossary;
use crate::name;
use crate::tap::Tap;
use crate::target::ReferenceScope;
use crate::text::Text;
use partitura_engine::base::Micros;
use partitura_engine::sim::{Command, World};
use partitura_format::grouped_ascii;
use std::ops::Range;

/// A quiz question of a lesson step, with its possible answers.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub struct Ask {
    /// The name that identifies the question in all revisions of its lesson.
    pub name: String,
    pub question: Text,
    /// A hint with the knowledge that the answer needs.
    pub hint: Option<Text>,
    pub answers: Answers,
    /// Whether the result of doing nothing stands beside the attempts.
    pub has_baseline: bool,
    /// Position of the question in the file.
    pub location: FilePosition,
}

/// The two kinds of answers.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Answers {
    /// One of several choices.
    Choices(Vec<Choice>),
    /// A number to enter.
    Number(Number),
}

/// One choice of a question.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Choice {
    /// The name that identifies the choice among those of its question.
    pub name: String,
    /// Text of the choice.
    pub answer: Text,
    /// Conditions that must all hold at the end of the clip for the choice to be right.
    pub when: Vec<Checkpoint>,
    /// The explanation of why the choice is right or wrong.
    pub why: Text,
    /// The actions that replace the script if this choice is played, each with its time. Empty if the clip plays as it
    /// is written.
    pub actions: Vec<(Micros, Command)>,
    /// What `why` claims about the end of the clip with these actions. Empty for a prediction.
    pub expect: Vec<Checkpoint>,
    /// Where a tap in the picture chooses this action.
    pub tap: Option<Tap>,
}

/// A question whose answer is a number.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Number {
    /// The metric whose value at the end of the clip is the right answer.
    pub observe: Checkpoint,
    /// Unit of the number, such as `records`.
    pub unit: String,
    /// Largest difference from the right number that is still accepted.
    pub within: u64,
    /// Explanation of the number.
    pub why: Text,
}

impl crate::Scenario {
    /// Returns the question with that [name](Ask::name), and the index of its step.
    #[must_use]
    pub fn question_named(&self, name: &str) -> Option<(usize, &Ask)> {
        self.questions().find(|(_, ask)| ask.name == name)
    }

    /// The lesson's questions, each with the index of its step.
    pub fn questions(&self) -> impl Iterator<Item = (usize, &Ask)> {
        let steps = self.steps.iter().enumerate();
        steps.filter_map(|(index, step)| Some((index, step.ask.as_ref()?)))
    }

    /// Plays the lesson, and returns the right answer for each step. A step without a question has none.
    #[must_use]
    pub fn solutions(&self) -> Vec<Solution> {
        let mut world = World::new(&self.setup);
        let solution = |step: &crate::Step| {
            let Some(ask) = &step.ask else { return Solution::Nothing };
            world.run_until(step.at_us);
            // A clip may last beyond the start of the next step.
            let mut end = world.clone();
            end.run_until(step.until_us());
            ask.solution(&ask.counts(&world), &end)
        };
        self.steps.iter().map(solution).collect()
    }
}

/// The right answer according to the run.
#[derive(Debug, Clone, Copy, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub enum Solution {
    /// Index of the right choice, from 0.
    Choice(usize),
    /// The right number.
    Number(u64),
    /// No choice is right, because the user has changed the run, or because all its actions fail.
    Nothing,
}

const FIELDS: [&str; 10] = [
    "id", "question", "hint", "choices", "goal", "baseline", "number", "unit", "within", "why",
];
pub(crate) const MAX_CHOICES: usize = 5;

impl Ask {
    /// Reads `[step.ask]`. `step` is the step's number from 1, and `clip` is the time range that it plays.
    pub(crate) fn read(
        table: &mut Table,
        (step, clip): (usize, &Range<Micros>),
        known: &ReferenceScope,
        glossary: &Glossary,
        errors: &mut ErrorCollector,
    ) -> Result<Self, ErrorReported> {
        // Most results are unwrapped only at the end, so that `errors` collects every mistake.
        table.only(&FIELDS, errors);
        let question = table.need("question", errors);
        let question = question.and_then(|question| glossary.paragraph(&question, errors));
        let name = name::read(table, question.clone().map(|text| text.to_string()), errors);
        let hint = table.get("hint").map(|hint| glossary.paragraph(&hint, errors));
        let has_goal = table.get("goal").is_some();
        // The baseline is the result of doing nothing, which is shown beside the results of the actions.
        let has_baseline = table.read_if_there("baseline", errors, |baseline| match baseline.scalar()?.parse() {
            Ok(true) if !has_goal => Err(baseline.error("only a question with a goal has a baseline".to_owned())),
            Ok(is_on) => Ok(is_on),
            Err(_) => Err(baseline.error("baseline must be true or false".to_owned())),
        });

        let answers = match (table.get("choices"), table.get("number")) {
            (Some(choices), None) => {
                let tables = errors.take(choices.tables("a choice"))?;
                if !(2..=MAX_CHOICES).contains(&tables.len()) {
                    let message = format!("a question has 2 to {MAX_CHOICES} choices, not {}", tables.len());
                    return Err(errors.add(choices.error(message)));
                }
                // Either each choice is an action that is played and judged by the goal, or each is a prediction.
                let choices = if has_goal || tables.iter().any(|one| one.get("do").is_some()) {
                    let goal = &read_conditions(table, ("goal", "what an action must achieve"), step, known, errors)?;
                    ActionQuestion {
                        step,
                        clip,
                        goal,
                        known,
                        glossary,
                    }
                    .read(tables, errors)
                } else {
                    errors.each(tables, |mut table, errors| {
                        Choice::read(&mut table, step, known, glossary, errors)
                    })
                };
                choices.map(Answers::Choices)
            }
            (None, Some(number)) => {
                let mut measured = errors.take(number.table("what is counted"))?;
                // The number is read at the end of the clip, as if by the next step, so `since` may name this one.
                let observe = Checkpoint::read_metric(&mut measured, step + 1, known, errors);
                let observe = observe.and_then(|observe| check_counts_from_own_step(observe, step, errors));
                let unit = table.read("unit", errors, |unit| unit.line().map(str::to_owned));
                // An answer may be off by this much.
                let within = table.read_if_there("within", errors, |within| within.integer(0..=u64::MAX));
                let why = table.need("why", errors);
                let why = why.and_then(|why| glossary.paragraph(&why, errors));
                Ok(Answers::Number(Number {
                    observe: observe?,
                    unit: unit?,
                    within: within?.unwrap_or(0),
                    why: why?,
                }))
            }
            _ => {
                let message = "a question has either choices or a number";
                Err(errors.add(table.position().error(message.to_owned())))
            }
        };
        Ok(Self {
            name: name?,
            question: question?,
            hint: hint.transpose()?,
            answers: answers?,
            has_baseline: has_baseline?.unwrap_or(false),
            location: table.position(),
        })
    }

    /// The question's choices. Empty if it asks for a number.
    #[must_use]
    pub fn choices(&self) -> &[Choice] {
        match &self.answers {
            Answers::Choices(choices) => choices,
            Answers::Number(_) => &[],
        }
    }

    /// Whether the answers are actions, of which the chosen one is played. Otherwise they are predictions.
    #[must_use]
    pub fn has_actions(&self) -> bool {
        self.choices().iter().any(|choice| !choice.actions.is_empty())
    }

    /// The index of the action that the lesson's script plays, which is the right answer. `None` if all actions fail,
    /// and for predictions.
    #[must_use]
    pub fn scripted_choice(&self) -> Option<usize> {
        let index = self.choices().iter().position(|choice| choice.actions.is_empty());
        index.filter(|_| self.has_actions())
    }

    /// Returns the current values of all metrics that the answers depend on. The values at the start of the clip are
    /// the baseline for `since`.
    #[must_use]
    pub fn counts(&self, world: &World) -> Vec<u64> {
        match &self.answers {
            Answers::Choices(choices) => {
                let checkpoints = choices.iter().flat_map(|choice| &choice.when);
                checkpoints.map(|checkpoint| checkpoint.observe(world)).collect()
            }
            Answers::Number(number) => vec![number.observe.observe(world)],
        }
    }

    /// The right answer at the end of the clip. `before` has the [`counts`](Self::counts) at the start of the clip.
    #[must_use]
    pub fn solution(&self, before: &[u64], world: &World) -> Solution {
        self.solutions(before, world)
            .first()
            .copied()
            .unwrap_or(Solution::Nothing)
    }

    /// Whether the run has met the goal of a question whose answers are actions. `before` has the
    /// [`counts`](Self::counts) at the start of the clip.
    #[must_use]
    pub fn is_goal_met(&self, before: &[u64], world: &World) -> bool {
        // Each choice has the goal as its conditions.
        let goal = self.choices().first().map_or(&[][..], |choice| &choice.when);
        goal.iter().zip(before).all(|(condition, before)| {
            let start = if condition.since.is_some() { *before } else { 0 };
            condition.holds(condition.observe(world).saturating_sub(start))
        })
    }

    /// All right answers in the run as it is written. A valid prediction has exactly one. `before` has the
    /// [`counts`](Self::counts) at the start of the clip, and `world` is at its end.
    pub(crate) fn solutions(&self, before: &[u64], world: &World) -> Vec<Solution> {
        let mut values = self.counts(world).into_iter().zip(before);
        // The values come in the order of the checkpoints, so each checkpoint must take exactly one.
        let mut next_value = |checkpoint: &Checkpoint| {
            let (now, before) = values.next().unwrap_or((0, &0));
            // With `since`, a checkpoint is about the increase during the clip.
            if checkpoint.since.is_some() {
                now.saturating_sub(*before)
            } else {
                now
            }
        };
        match &self.answers {
            Answers::Choices(choices) => {
                let holds = choices.iter().map(|choice| {
                    // Collect first: `all` would stop early, and leave values for the wrong checkpoints.
                    let results: Vec<bool> = choice
                        .when
                        .iter()
                        .map(|condition| condition.holds(next_value(condition)))
                        .collect();
                    // A choice with actions replaces the script, so this run cannot make it right.
                    choice.actions.is_empty() && results.iter().all(|holds| *holds)
                });
                let holds: Vec<bool> = holds.collect();
                let right = holds.iter().enumerate().filter(|(_, holds)| **holds);
                right.map(|(index, _)| Solution::Choice(index)).collect()
            }
            Answers::Number(number) => vec![Solution::Number(next_value(&number.observe))],
        }
    }
}

impl Number {
    /// Formats a number with the question's unit: `1 050 records`.
    #[must_use]
    pub fn with_unit(&self, n: u64) -> String {
        let mut text = grouped_ascii(n);
        text.push(' ');
        text.push_str(&self.unit);
        text
    }
}

impl Choice {
    /// Reads a choice that is a prediction: it has no actions, and is right if its conditions `when` hold.
    fn read(
        table: &mut Table,
        step: usize,
        known: &ReferenceScope,
        glossary: &Glossary,
        errors: &mut ErrorCollector,
    ) -> Result<Self, ErrorReported> {
        // All fields are read before the first `?`, so that `errors` collects every mistake.
        table.only(&["id", "answer", "when", "why"], errors);
        let answer = table.need("answer", errors);
        let answer = answer.and_then(|answer| glossary.paragraph(&answer, errors));
        let name = name::read(table, answer.clone().map(|text| text.to_string()), errors);
        let why = table.need("why", errors);
        let why = why.and_then(|why| glossary.paragraph(&why, errors));
        let when = read_conditions(table, ("when", "what makes this answer right"), step, known, errors);
        Ok(Self {
            name: name?,
            answer: answer?,
            when: when?,
            why: why?,
            actions: Vec::new(),
            expect: Vec::new(),
            tap: None,
        })
    }
}

/// Reads the checkpoints in `field`, which are about the end of the clip. `purpose` says in an error message what they
/// are for.
pub(crate) fn read_conditions(
    table: &Table,
    (field, purpose): (&'static str, &str),
    step: usize,
    known: &ReferenceScope,
    errors: &mut ErrorCollector,
) -> Result<Vec<Checkpoint>, ErrorReported> {
    let value = table.need(field, errors)?;
    let tables = errors.take(value.tables("a checkpoint"))?;
    if tables.is_empty() {
        return Err(errors.add(value.error(format!("{field} must say {purpose}"))));
    }
    errors.each(tables, |mut table, errors| {
        // The end of the clip counts as the next step, so `since` may name this one.
        let checkpoint = Checkpoint::read(&mut table, step + 1, known, errors)?;
        check_counts_from_own_step(checkpoint, step, errors)
    })
}

/// Checks that a checkpoint counts from its own step: the page only knows the values at the start of that step's clip.
pub(crate) fn check_counts_from_own_step(
    checkpoint: Checkpoint,
    step: usize,
    errors: &mut ErrorCollector,
) -> Result<Checkpoint, ErrorReported> {
    match checkpoint.since {
        Some(since) if since != step => {
            let message = format!("a question, a figure or a control counts from its own step: since = {step}");
            Err(errors.add(checkpoint.location.error(message)))
        }
        _ => Ok(checkpoint),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Scenario;

    fn file(ask: &str) -> String {
        format!(
            "format = 1\nid = \"x\"\ntitle = \"X\"\nsummary = \"X.\"\nuntil = 10\n[settings]\nrate = 100\nown.keys = [\"a\"]\n\
             [[step]]\nat = 5\ntitle = \"X\"\ntext = \"X.\"\nspeed = \"1×\"\nrun = 2\n[step.ask]\n{ask}"
        )
    }

    #[test]
    fn the_run_decides_which_choice_is_right() {
        let ask = "question = \"Will more be sent?\"\nchoices = [\n\
            { answer = \"No\", why = \"It goes on.\", when = [{ observe = \"sent\", since = 1, equals = 0 }] },\n\
            { answer = \"Yes\", why = \"It goes on.\", when = [{ observe = \"sent\", since = 1, at_least = 100 }] }]";
        let scenario = Scenario::parse(&file(ask)).unwrap();
        scenario.verify().unwrap();
        let ask = scenario.steps[0].ask.as_ref().unwrap();
        let mut world = World::new(&scenario.setup);
        world.run_until(5_000_000);
        let before = ask.counts(&world);
        assert_eq!(
            ask.solution(&before, &world),
            Solution::Choice(0),
            "nothing has been played yet"
        );
        world.run_until(7_000_000);
        assert_eq!(ask.solution(&before, &world), Solution::Choice(1));
    }

    #[test]
    fn the_right_number_comes_from_the_run() {
        let ask = "question = \"How many brokers?\"\nnumber = { observe = \"live_brokers\" }\nunit = \"brokers\"\nwhy = \"X.\"";
        let scenario = Scenario::parse(&file(ask)).unwrap();
        let ask = scenario.steps[0].ask.as_ref().unwrap();
        let mut world = World::new(&scenario.setup);
        world.run_until(7_000_000);
        assert_eq!(ask.solution(&ask.counts(&world), &world), Solution::Number(3));
    }

    #[test]
    fn questions_with_two_right_choices_or_none_are_reported() {
        let choice = |bounds: &str| {
            format!("{{ answer = \"A\", why = \"B.\", when = [{{ observe = \"live_brokers\", {bounds} }}] }}")
        };
        let ask = |one: &str, other: &str| format!("question = \"?\"\nchoices = [{}, {}]", choice(one), choice(other));
        let failure = |one, other| {
            let scenario = Scenario::parse(&file(&ask(one, other))).unwrap();
            scenario.verify().unwrap_err()[0].to_string()
        };
        assert!(failure("at_least = 1", "at_least = 2").contains("2 of its choices are right"));
        assert!(failure("at_least = 9", "at_least = 8").contains("none of its choices is right"));
    }

    #[test]
    fn invalid_questions_are_reported() {
        let wrong = |ask: &str| Scenario::parse(&file(ask)).unwrap_err().to_string();
        assert!(wrong("question = \"?\"").contains("either choices or a number"));
        assert!(wrong("question = \"?\"\nchoices = []").contains("2 to 5 choices, not 0"));
        let number = "question = \"?\"\nwhy = \"X.\"\nunit = \"x\"\nnumber = { observe = \"sent\", equals = 3 }";
        assert!(wrong(number).contains("has no field \"equals\""), "{}", wrong(number));
    }
}
