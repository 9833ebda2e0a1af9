//! The answer to a question of a lesson, and the solution that the run has shown.

use partitura_engine::sim::World;
use partitura_lesson::{Answers, Ask, Solution, Text};

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Given {
    /// By its number, from 0.
    Choice(usize),
    /// That number.
    Number(u64),
    /// Nothing: the answer is to be shown.
    Pass,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Guess {
    /// From 0.
    pub step: usize,
    pub given: Given,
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
    pub given: Option<String>,
    pub why_not: Option<Text>,
    pub solution: Option<(String, Text)>,
}

impl Guess {
    pub fn new(step: usize, given: Given) -> Self {
        Self {
            step,
            given,
            before: None,
            solution: None,
        }
    }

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
