//! The answer to a question of a lesson, and the solution that the run has shown.

use partitura_engine::sim::World;
use partitura_lesson::{Answers, Ask, Solution, Text};

/// What the user has answered.
#[derive(Debug, Clone, Copy, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub enum Given {
    /// By its number, from 0.
    Choice(usize),
    /// A number that the learner has typed.
    Number(u64),
    /// Nothing: the answer is to be shown.
    Pass,
}

/// The answer to the question of one step, and its solution once the clip has played.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Guess {
    /// From 0.
    pub step: usize,
    /// The answer cannot be changed, except by *Undo*.
    pub given: Given,
    /// Whether the explanation waits for the end of the clip. It does not after a link into the clip.
    pub(crate) is_watched: bool,
    /// The observed counts at the start of the clip; `None` before that.
    before: Option<Vec<u64>>,
    /// `None` until the clip is over.
    pub solution: Option<Solution>,
}

/// How good an answer was.
#[derive(Debug, Clone, PartialEq)]
pub struct Verdict {
    /// `None` if nothing was answered, or if no answer is right in this run.
    pub right: Option<bool>,
    /// The answer in words; `None` if the user asked to be shown.
    pub given: Option<String>,
    /// The lesson's explanation of a wrong choice; `None` for a right choice and for a number.
    pub why_not: Option<Text>,
    /// The right answer in words, and its explanation; `None` if no choice is right in this run.
    pub solution: Option<(String, Text)>,
}

impl Guess {
    /// An answer whose clip has not begun. `step` counts from 0.
    pub fn new(step: usize, given: Given) -> Self {
        Self {
            step,
            given,
            is_watched: true,
            before: None,
            solution: None,
        }
    }

    /// An answer whose solution is known without its clip.
    pub fn solved(step: usize, given: Given, solution: Solution) -> Self {
        Self {
            solution: Some(solution),
            ..Self::new(step, given)
        }
    }

    /// Notes the counts at the start of the clip. The solution is what is added to them.
    pub fn begin(&mut self, ask: &Ask, world: &World) {
        self.before = Some(ask.counts(world));
    }

    /// The clip is over, so the run shows what is right.
    pub fn solve(&mut self, ask: &Ask, world: &World) {
        if let Some(before) = self.before.as_ref().filter(|_| self.solution.is_none()) {
            self.solution = Some(ask.solution(before, world));
        }
    }

    /// `None` for no answer.
    pub fn words(&self, ask: &Ask) -> Option<String> {
        match (self.given, &ask.answers) {
            (Given::Choice(given), Answers::Choices(choices)) => {
                choices.get(given).map(|choice| choice.answer.to_string())
            }
            (Given::Number(given), Answers::Number(number)) => Some(number.with_unit(given)),
            _ => None,
        }
    }

    /// `None` until the clip is over.
    pub fn verdict(&self, ask: &Ask) -> Option<Verdict> {
        let solution = self.solution?;
        let (right, why_not, solution) = match &ask.answers {
            Answers::Choices(choices) => {
                let given = match self.given {
                    Given::Choice(given) => choices.get(given),
                    _ => None,
                };
                let right = match solution {
                    Solution::Choice(right) => choices.get(right),
                    _ => None,
                };
                let is_right = given.zip(right).map(|(given, right)| given == right);
                let wrong = given.filter(|_| is_right == Some(false));
                let solution = right.map(|choice| (choice.answer.to_string(), choice.why.clone()));
                (is_right, wrong.map(|choice| choice.why.clone()), solution)
            }
            Answers::Number(number) => {
                let right = match solution {
                    Solution::Number(right) => right,
                    _ => 0,
                };
                let is_right = match self.given {
                    Given::Number(given) => Some(given.abs_diff(right) <= number.within),
                    _ => None,
                };
                (is_right, None, Some((number.with_unit(right), number.why.clone())))
            }
        };
        Some(Verdict {
            right,
            given: self.words(ask),
            why_not,
            solution,
        })
    }
}
