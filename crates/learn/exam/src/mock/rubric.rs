//! The rubric of the mock interview: what a junior, a senior and a staff engineer show in it.

use partitura_format::counted;
use partitura_lesson::practice::Level;

/// The results of a mock interview that the rubric evaluates.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Performance {
    /// The level of the challenge.
    pub(super) task: Level,
    /// The number of the challenge's requirements.
    pub(super) requirements: usize,
    /// The number of requirements that the candidate never asked about.
    pub(super) unasked: usize,
    pub(super) is_estimate_right: bool,
    /// The number of requirements that the design failed in its first test.
    pub(super) first_failures: usize,
    /// The titles of the requirements that the final design fails.
    pub(super) last_failures: Vec<String>,
    pub(super) objections: usize,
    pub(super) hints: usize,
    /// The incident counts as a follow-up.
    pub(super) right_follow_ups: usize,
    /// The number of spoken answers of which the candidate has ticked at least two points.
    pub(super) known_answers: usize,
}

/// One criterion of the mock interview's rubric.
#[derive(Debug, Clone, Copy)]
pub struct Criterion {
    /// The criterion as a sentence.
    pub text: &'static str,
    is_met: fn(&Performance) -> bool,
    /// Says what the candidate did in this respect.
    describe: fn(&Performance) -> String,
    /// What the level needs, to follow "The senior level needs".
    needed: &'static str,
}

const fn criterion(
    [text, needed]: [&'static str; 2],
    is_met: fn(&Performance) -> bool,
    describe: fn(&Performance) -> String,
) -> Criterion {
    Criterion {
        text,
        is_met,
        describe,
        needed,
    }
}

/// The criteria of each level, the lowest first. A candidate must meet all criteria of a level, and of those
/// below it.
#[rustfmt::skip]
pub const RUBRIC: [(Level, &[Criterion]); 3] = [
    (Level::Junior, &[
        criterion(["The final design fails at most two requirements.", "a design that fails at most two"],
            |one| one.last_failures.len() <= 2, Performance::design),
        criterion(["At least one follow-up is right.", "one"],
            |one| one.right_follow_ups >= 1, Performance::follow_ups),
        criterion(["One spoken answer makes two of its three points.", "one"],
            |one| one.known_answers >= 1, Performance::answers),
    ]),
    (Level::Senior, &[
        criterion(["The task is for a senior or a staff engineer.", "one for a senior role"],
            |one| one.task != Level::Junior, Performance::task),
        criterion(["Your questions miss at most two requirements.", "all but two"],
            |one| one.unasked <= 2, Performance::questions),
        criterion(["The first test fails at most two requirements.", "one that fails at most two"],
            |one| one.first_failures <= 2, Performance::first_test),
        criterion(["The final design meets all requirements.", "a design that fails none"],
            |one| one.last_failures.is_empty(), Performance::design),
        criterion(["An interviewer has no objection to it.", "none"],
            |one| one.objections == 0, Performance::objections),
        criterion(["You use at most two hints.", "at most two"],
            |one| one.hints <= 2, Performance::hints),
        criterion(["At least two follow-ups are right.", "two"],
            |one| one.right_follow_ups >= 2, Performance::follow_ups),
        criterion(["Both spoken answers make two of their three points.", "both"],
            |one| one.known_answers >= 2, Performance::answers),
    ]),
    (Level::Staff, &[
        criterion(["The task is for a staff engineer.", "one for a staff role"],
            |one| one.task == Level::Staff, Performance::task),
        criterion(["Your questions uncover all requirements.", "all of them"],
            |one| one.unasked == 0, Performance::questions),
        criterion(["The estimate is in range.", "a sensible one"],
            |one| one.is_estimate_right, |_| "Your estimate was missing or out of range.".to_owned()),
        criterion(["The first test fails at most one requirement.", "one that fails at most one"],
            |one| one.first_failures <= 1, Performance::first_test),
        criterion(["You use no hint.", "none"],
            |one| one.hints == 0, Performance::hints),
        criterion(["At least three follow-ups are right.", "three"],
            |one| one.right_follow_ups >= 3, Performance::follow_ups),
    ]),
];

/// The sentences that say what happened.
impl Performance {
    fn all_but(&self, missed: usize) -> String {
        format!("{} of {} requirements", self.requirements - missed, self.requirements)
    }

    fn task(&self) -> String {
        format!("You took a task for a {} role.", self.task.name())
    }

    fn questions(&self) -> String {
        format!("Your questions uncovered {}.", self.all_but(self.unasked))
    }

    fn first_test(&self) -> String {
        format!("Your first test met {}.", self.all_but(self.first_failures))
    }

    fn design(&self) -> String {
        // Three shortfalls must fit a phone's screen, so the other failures stay under *Design*.
        let met = self.all_but(self.last_failures.len());
        match self.last_failures.first() {
            Some(title) => format!("Your design met {met}. It failed “{title}”, for example."),
            None => format!("Your design met {met}."),
        }
    }

    fn objections(&self) -> String {
        format!("Your design drew {}.", counted(self.objections as u64, "objection"))
    }

    fn hints(&self) -> String {
        format!("You used {}.", counted(self.hints as u64, "hint"))
    }

    fn follow_ups(&self) -> String {
        format!("You got {} right.", counted(self.right_follow_ups as u64, "follow-up"))
    }

    fn answers(&self) -> String {
        format!(
            "By your own ticks, {} of 2 spoken answers made two of their three points.",
            self.known_answers
        )
    }
}

impl Performance {
    /// Returns the lowest level that the candidate has not reached, with what fell short of it. `None` if all
    /// levels are reached.
    pub(super) fn next_level(&self) -> Option<(Level, Vec<String>)> {
        RUBRIC.iter().find_map(|(level, criteria)| {
            let missed = criteria.iter().filter(|criterion| !(criterion.is_met)(self));
            let shortfall = |one: &Criterion| {
                format!(
                    "{} The {} level needs {}.",
                    (one.describe)(self),
                    level.name(),
                    one.needed
                )
            };
            let missed = Vec::from_iter(missed.map(shortfall));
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
            requirements: 6,
            last_failures: Vec::new(),
            known_answers: 2,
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
        let silent = Performance {
            known_answers: 0,
            ..flawless(Level::Staff)
        };
        assert_eq!(silent.level(), None);
    }
}
