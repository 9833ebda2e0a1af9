//! Lessons that are now part of another one, as `scenarios/moved.toml` lists them.

use crate::Revision;

// `MOVED`, made by `build.rs`.
include!(concat!(env!("OUT_DIR"), "/moved.rs"));

/// A former lesson whose steps have moved into other lessons.
#[derive(Debug, PartialEq, Eq)]
pub struct MovedLesson {
    /// The lesson's name in old links.
    pub id: &'static str,
    /// A [reference](Revision::follow_reference) to the step that replaced each step of the old lesson. Never empty.
    pub steps: &'static [&'static str],
}

impl MovedLesson {
    /// Returns the former lesson with that id.
    #[must_use]
    pub fn find(id: &str) -> Option<&'static Self> {
        MOVED.iter().find(|moved| moved.id == id)
    }

    /// The ids of the lessons that have its steps now, in the order of those steps and without duplicates.
    #[must_use]
    pub fn successors(&self) -> Vec<&'static str> {
        let mut lessons = Vec::new();
        for (lesson, _) in (1..=self.steps.len()).filter_map(|step| self.successor(step)) {
            if !lessons.contains(&lesson) {
                lessons.push(lesson);
            }
        }
        lessons
    }

    /// Returns the former lessons that were merged into the lesson `id`.
    pub fn merged_into(id: &str) -> impl Iterator<Item = &'static Self> {
        MOVED.iter().filter(move |moved| moved.successors().contains(&id))
    }

    /// Returns the lesson id and step number that replaced `step` (from 1), or `None` if the old lesson had no such
    /// step.
    #[must_use]
    pub fn successor(&self, step: usize) -> Option<(&'static str, usize)> {
        Revision::follow_reference(self.steps.get(step.checked_sub(1)?)?)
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
            for reference in *steps {
                let (lesson, step) = Revision::follow_reference(reference).expect(reference);
                let count = Scenario::built_in(lesson).map_or(0, |lesson| lesson.steps.len());
                assert!((1..=count).contains(&step), "{id}: there is no {lesson}:{step}");
            }
        }
    }
}
