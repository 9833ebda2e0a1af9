//! The answer to a question of a lesson, and the solution that the run has shown.

use crate::controls::attempt_result::AttemptResult;
use partitura_engine::base::ShortMap;
use partitura_engine::sim::World;
use partitura_lesson::{Answers, Ask, NamedAnswer, Solution, Text};

/// The user's answer to a question of a lesson.
#[derive(Debug, Clone, Copy, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub enum GivenAnswer {
    /// The index of the chosen answer.
    Choice(usize),
    /// A number that the learner has typed.
    Number(u64),
    /// No answer: the user asked to see the solution.
    Pass,
}

impl GivenAnswer {
    /// Finds a stored answer among those of `ask`. `None` if it does not fit that question.
    pub fn from_named(answer: &NamedAnswer, ask: &Ask) -> Option<Self> {
        match (answer, &ask.answers) {
            (NamedAnswer::Choice(name), Answers::Choices(choices)) => {
                choices.iter().position(|choice| choice.name == *name).map(Self::Choice)
            }
            (NamedAnswer::Number(number), Answers::Number(_)) => Some(Self::Number(*number)),
            (NamedAnswer::Pass, _) => Some(Self::Pass),
            _ => None,
        }
    }

    /// Returns this answer to `ask` in the form that is stored. `None` if it does not fit that question.
    pub fn to_named(self, ask: &Ask) -> Option<NamedAnswer> {
        match (self, &ask.answers) {
            (Self::Choice(index), Answers::Choices(choices)) => {
                Some(NamedAnswer::Choice(choices.get(index)?.name.clone()))
            }
            (Self::Number(number), Answers::Number(_)) => Some(NamedAnswer::Number(number)),
            (Self::Pass, _) => Some(NamedAnswer::Pass),
            _ => None,
        }
    }
}

/// The answer to the question of one step, and its solution once the clip has played.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Guess {
    /// The index of the lesson step with the question.
    pub step: usize,
    /// The user's answer. Only *Undo* can change it.
    pub given: GivenAnswer,
    /// Whether the explanation is held back until the end of the clip. `false` if a link opened the run inside the
    /// clip.
    pub(crate) is_watched: bool,
    /// The observed counts at the start of the clip; `None` before that.
    pub(crate) before: Option<Vec<u64>>,
    /// The solution that the run has shown; `None` until the clip is over.
    pub solution: Option<Solution>,
    /// How each action that the reader has tried has ended, by the index of its choice.
    pub(crate) results: ShortMap<usize, AttemptResult>,
    /// The choices that were tried in an earlier visit. Their results are computed at the start of the clip.
    pub(crate) tried_earlier: Vec<usize>,
    /// Whether the answer was given in an earlier visit.
    pub(crate) is_restored: bool,
    /// The result of doing nothing, if the question shows it.
    pub baseline: Option<String>,
}

/// The assessment of an answer to a lesson's question.
#[derive(Debug, Clone, PartialEq)]
pub struct Verdict {
    /// Whether the answer was correct; `None` if nothing was answered, or if no answer is correct in this run.
    pub right: Option<bool>,
    /// The user's answer as text; `None` if the user asked to see the solution.
    pub given: Option<String>,
    /// The lesson's explanation of a wrong choice; `None` for a right choice and for a number.
    pub why_not: Option<Text>,
    /// The correct answer as text, and its explanation; `None` if no choice is correct in this run.
    pub solution: Option<(String, Text)>,
}

impl Guess {
    /// An answer whose clip has not begun. `step` counts from 0.
    pub fn new(step: usize, given: GivenAnswer) -> Self {
        Self {
            step,
            given,
            is_watched: true,
            before: None,
            solution: None,
            results: ShortMap::new(),
            tried_earlier: Vec::new(),
            is_restored: false,
            baseline: None,
        }
    }

    /// An answer of an earlier visit, with the choices whose actions were `tried` then.
    pub fn restored(step: usize, given: GivenAnswer, tried: Vec<usize>) -> Self {
        Self {
            tried_earlier: tried,
            is_restored: true,
            ..Self::new(step, given)
        }
    }

    /// Whether the user has responded to the question. Otherwise a link has skipped it.
    pub fn is_given_by_user(&self) -> bool {
        self.is_watched || self.is_restored || self.given != GivenAnswer::Pass
    }

    /// Whether the actions of that choice have played to their end, in this visit or an earlier one.
    pub fn has_tried(&self, choice: usize) -> bool {
        self.results.contains_key(&choice) || self.tried_earlier.contains(&choice)
    }

    /// Returns how an action has ended, or `None` if the reader has not tried that choice.
    pub fn result_of(&self, choice: usize) -> Option<&AttemptResult> {
        self.results.get(&choice)
    }

    /// An answer whose solution is known without its clip.
    pub fn solved(step: usize, given: GivenAnswer, solution: Solution) -> Self {
        Self {
            solution: Some(solution),
            ..Self::new(step, given)
        }
    }

    /// Records the counts at the start of the clip. The solution is computed from their increase.
    pub fn begin(&mut self, ask: &Ask, world: &World) {
        self.before = Some(ask.counts(world));
    }

    /// Computes the solution from the run at the end of the clip. Does nothing if it is already known, or if `begin`
    /// was not called.
    pub fn solve(&mut self, ask: &Ask, world: &World) {
        if ask.has_actions() {
            // The world may be that of a wrong answer.
            self.solution = Some(ask.scripted_choice().map_or(Solution::Nothing, Solution::Choice));
        } else if self.solution.is_none()
            && let Some(before) = &self.before
        {
            self.solution = Some(ask.solution(before, world));
        }
    }

    /// Returns the user's answer as text, or `None` if nothing was answered.
    pub fn answer_text(&self, ask: &Ask) -> Option<String> {
        match (self.given, &ask.answers) {
            (GivenAnswer::Choice(given), Answers::Choices(choices)) => {
                choices.get(given).map(|choice| choice.answer.to_string())
            }
            (GivenAnswer::Number(given), Answers::Number(number)) => Some(number.with_unit(given)),
            _ => None,
        }
    }

    /// Compares the user's answer with the solution. Returns `None` until the clip is over.
    pub fn verdict(&self, ask: &Ask) -> Option<Verdict> {
        let solution = self.solution?;
        // `why_not` explains a wrong choice. `solution` becomes the text of the right answer, with its explanation.
        let (is_right, why_not, solution) = match &ask.answers {
            Answers::Choices(choices) => {
                let given = match self.given {
                    GivenAnswer::Choice(given) => choices.get(given),
                    _ => None,
                };
                // No choice may be right, for example after the user has changed the run.
                let right = match solution {
                    Solution::Choice(right) => choices.get(right),
                    _ => None,
                };
                let is_right = given.zip(right).map(|(given, right)| given == right);
                let wrong = if is_right == Some(false) { given } else { None };
                let solution = right.map(|choice| (choice.answer.to_string(), choice.why.clone()));
                (is_right, wrong.map(|choice| choice.why.clone()), solution)
            }
            Answers::Number(number) => {
                let right = match solution {
                    Solution::Number(right) => right,
                    // A question that asks for a number always has a number as its solution.
                    _ => 0,
                };
                let is_right = match self.given {
                    GivenAnswer::Number(given) => Some(given.abs_diff(right) <= number.within),
                    _ => None,
                };
                (is_right, None, Some((number.with_unit(right), number.why.clone())))
            }
        };
        Some(Verdict {
            right: is_right,
            given: self.answer_text(ask),
            why_not,
            solution,
        })
    }
}
