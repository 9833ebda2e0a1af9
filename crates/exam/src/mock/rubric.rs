//! The rubric of the mock interview: what a junior, a senior and a staff engineer show in it.

use partitura_lesson::practice::Level;

/// The results of a mock interview that the rubric evaluates. The candidate's self-assessment is not included.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Performance {
    /// The level of the challenge.
    pub(super) task: Level,
    /// The number of requirements that the candidate never asked about.
    pub(super) unasked: usize,
    pub(super) is_estimate_right: bool,
    /// The number of requirements that the design failed in its first test.
    pub(super) first_failures: usize,
    pub(super) last_failures: usize,
    pub(super) objections: usize,
    pub(super) hints: usize,
    pub(super) right_follow_ups: usize,
}

/// One criterion of the mock interview's rubric.
#[derive(Debug, Clone, Copy)]
pub struct Criterion {
    /// The criterion as a sentence.
    pub text: &'static str,
    is_met: fn(&Performance) -> bool,
}

const fn criterion(text: &'static str, is_met: fn(&Performance) -> bool) -> Criterion {
    Criterion { text, is_met }
}

/// The criteria of each level, the lowest first. A candidate must meet all criteria of a level, and of those
/// below it.
pub const RUBRIC: [(Level, &[Criterion]); 3] = [
    (
        Level::Junior,
        &[
            criterion("The final design fails at most two requirements.", |one| {
                one.last_failures <= 2
            }),
            criterion("At least one follow-up is right.", |one| one.right_follow_ups >= 1),
        ],
    ),
    (
        Level::Senior,
        &[
            criterion("The task is for a senior or a staff engineer.", |one| {
                one.task != Level::Junior
            }),
            criterion("Your questions miss at most two requirements.", |one| one.unasked <= 2),
            criterion("The first test fails at most two requirements.", |one| {
                one.first_failures <= 2
            }),
            criterion(
                "The final design meets all requirements, without an objection.",
                |one| one.last_failures + one.objections == 0,
            ),
            criterion("You use at most two hints.", |one| one.hints <= 2),
            criterion("At least two follow-ups are right.", |one| one.right_follow_ups >= 2),
        ],
    ),
    (
        Level::Staff,
        &[
            criterion("The task is for a staff engineer.", |one| one.task == Level::Staff),
            criterion("Your questions uncover all requirements.", |one| one.unasked == 0),
            criterion("The estimate is in range.", |one| one.is_estimate_right),
            criterion("The first test fails at most one requirement.", |one| {
                one.first_failures <= 1
            }),
            criterion("You use no hint.", |one| one.hints == 0),
            criterion("At least three follow-ups are right.", |one| one.right_follow_ups >= 3),
        ],
    ),
];

impl Performance {
    /// Returns the lowest level that the candidate has not reached, with the criteria missed for it. `None` if all
    /// levels are reached.
    pub(super) fn next_level(&self) -> Option<(Level, Vec<&'static str>)> {
        RUBRIC.iter().find_map(|(level, criteria)| {
            let missed = criteria.iter().filter(|criterion| !(criterion.is_met)(self));
            let missed: Vec<_> = missed.map(|criterion| criterion.text).collect();
            (!missed.is_empty()).then_some((*level, missed))
        })
    }

    /// Returns the highest level that the candidate has reached. `None` below junior.
    pub(super) fn level(&self) -> Option<Level> {
        let next = self.next_level().map(|(level, _)| level);
        Level::ALL.into_iter().take_while(|level| Some(*level) != next).last()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_level_needs_a_task_of_that_level_and_a_design_without_objections() {
        let flawless = |task| Performance {
            task,
            unasked: 0,
            is_estimate_right: true,
            first_failures: 0,
            last_failures: 0,
            objections: 0,
            hints: 0,
            right_follow_ups: 4,
        };
        assert_eq!(Level::ALL.map(|task| flawless(task).level()), Level::ALL.map(Some));
        let objected = Performance {
            objections: 1,
            ..flawless(Level::Staff)
        };
        assert_eq!(objected.level(), Some(Level::Junior));
    }
}
