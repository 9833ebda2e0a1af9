//! Lessons that are now part of another one, as `scenarios/moved.toml` lists them.

// `MOVED`, made by `build.rs`.
include!(concat!(env!("OUT_DIR"), "/moved.rs"));

/// A former lesson whose steps have moved into other lessons.
#[derive(Debug, PartialEq, Eq)]
pub struct MovedLesson {
    /// The lesson's name in old links.
    pub id: &'static str,
    /// The lesson id and step number (from 1) that replaced each step of the old lesson. Never empty.
    pub steps: &'static [(&'static str, usize)],
}

impl MovedLesson {
    /// Returns the former lessons that were merged into the lesson `id`.
    pub fn merged_into(id: &str) -> impl Iterator<Item = &'static Self> {
        let leads_there = move |moved: &&Self| moved.steps.iter().any(|(lesson, _)| *lesson == id);
        MOVED.iter().filter(leads_there)
    }

    /// Returns the lesson id and step number that replaced `step` (from 1), or `None` if the old lesson had no such
    /// step.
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
