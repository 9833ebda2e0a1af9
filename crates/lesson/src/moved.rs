//! Lessons that are now part of another one, as `scenarios/moved.toml` lists them.

// `MOVED`, made by `build.rs`.
include!(concat!(env!("OUT_DIR"), "/moved.rs"));

/// A lesson that is gone.
#[derive(Debug, PartialEq, Eq)]
pub struct MovedLesson {
    /// The lesson's name in old links.
    pub id: &'static str,
    /// For each of its steps, the lesson and the step that took its place. Steps count from 1. It is never empty.
    pub steps: &'static [(&'static str, usize)],
}

impl MovedLesson {
    /// The lessons that have become a part of the one with that id.
    pub fn merged_into(id: &str) -> impl Iterator<Item = &'static Self> {
        let leads_there = move |moved: &&Self| moved.steps.iter().any(|(lesson, _)| *lesson == id);
        MOVED.iter().filter(leads_there)
    }

    /// What took the place of its step with that number, from 1. `None` if it had no such step.
    #[must_use]
    pub fn successor(&self, step: usize) -> Option<(&'static str, usize)> {
        self.steps.get(step.checked_sub(1)?).copied()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Scenario, question_of};

    #[test]
    fn each_old_step_leads_to_a_step_that_exists_and_no_old_id_is_a_lesson() {
        for MovedLesson { id, steps } in MOVED {
            assert_eq!(question_of(id), None, "{id} is still a lesson");
            for (lesson, step) in *steps {
                let count = Scenario::built_in(lesson).map_or(0, |lesson| lesson.steps.len());
                assert!((1..=count).contains(step), "{id}: there is no {lesson}:{step}");
            }
        }
    }
}
