//! The right answers to the questions of a lesson, as its run shows them.

use super::played::{Playing, Run};
use partitura_lesson::{Answers, Solution};
use serde::Serialize;

/// A question with its right answer.
#[derive(Debug, Serialize)]
pub(super) struct Question {
    /// The number of the lesson step, from 1.
    pub(super) step: usize,
    pub(super) question: String,
    /// The correct answer. `None` if the run was changed so that no choice is correct.
    pub(super) answer: Option<String>,
    /// The number of the right choice, from 1.
    pub(super) choice: Option<usize>,
}

/// Returns the lesson's questions with their correct answers, found by playing the clip of each step that has a
/// question.
pub(super) fn of(run: &Run) -> Vec<Question> {
    let mut playing = Playing::new(run);
    let mut questions = Vec::new();
    for (number, step) in (1..).zip(&run.scenario.steps) {
        let Some(ask) = &step.ask else { continue };
        playing.run_until(step.at_us);
        // The next step may begin before this clip ends.
        let mut clip = playing.clone();
        clip.run_until(step.until_us());
        let counts_before_clip = ask.counts(&playing.world);
        let solution = ask.solution(&counts_before_clip, &clip.world);
        // Choices are numbered from 1. If the user has changed the run, none may be right.
        let (answer, choice) = match (solution, &ask.answers) {
            (Solution::Choice(right), Answers::Choices(choices)) => {
                (Some(choices[right].answer.to_string()), Some(right + 1))
            }
            (Solution::Number(right), Answers::Number(asked)) => (Some(asked.with_unit(right)), None),
            _ => (None, None),
        };
        questions.push(Question {
            step: number,
            question: ask.question.to_string(),
            answer,
            choice,
        });
    }
    questions
}
