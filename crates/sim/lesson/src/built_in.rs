//! The scenarios that come with Partitura, as `scenarios/index.toml` lists them.
//!
//! Native builds contain the files. In a browser only the index is compiled in, and the page loads each file when
//! a user opens the scenario ([`Scenario::load_built_in`]).

use crate::{Revision, Scenario, Text};
use std::sync::OnceLock;

// `BUILT_IN`, `QUESTIONS`, `DEFAULT`, `EMPTY`, `STAGE`, `STAGE_TABS` and `BEFORE_AN_INTERVIEW`, made by `build.rs`.
include!(concat!(env!("OUT_DIR"), "/index.rs"));

/// The lessons that tell one story about a shop: the first lesson, and the five core subjects. The path before an
/// interview begins with them.
pub const STORY: &[&str] = BEFORE_AN_INTERVIEW.split_at(6).0;

/// The lessons of the five core subjects. The summary of each is the answer to say in an interview: the mechanism, its
/// cost, and what to do.
pub const CORE_LESSONS: &[&str] = STORY.split_at(1).1;

/// A cache of the parsed scenarios. Parsing is slow compared with everything else that a page does with a file, and
/// pages need the same scenario many times.
static READ: [OnceLock<Scenario>; BUILT_IN.len()] = [const { OnceLock::new() }; BUILT_IN.len()];

/// Whether the scenario `id` is one of the free mode, and not a lesson.
#[must_use]
pub fn is_free_mode(id: &str) -> bool {
    is_of_stage(id) || id == EMPTY
}

/// Whether the scenario `id` is made for the stage.
#[must_use]
pub fn is_of_stage(id: &str) -> bool {
    id == STAGE || STAGE_TABS.contains(&id)
}

fn index_of(id: &str) -> Option<usize> {
    BUILT_IN.iter().position(|(known, _)| *known == id)
}

/// Returns the question of a built-in scenario, or its title if it has no question. `None` for an unknown id.
#[must_use]
pub fn question_of(id: &str) -> Option<&'static str> {
    index_of(id).map(|index| QUESTIONS[index])
}

impl Scenario {
    /// The built-in lesson or challenge with that id. In a browser, a lesson is only available after
    /// [`Scenario::load_built_in`] has received its file.
    ///
    /// # Panics
    /// Never, unless its file was broken when this was compiled; a test reads all of them.
    #[must_use]
    pub fn built_in(id: &str) -> Option<Self> {
        let Some(index) = index_of(id) else {
            return crate::challenge::built_in(id);
        };
        let file = BUILT_IN[index].1;
        if file.is_empty() {
            return READ[index].get().cloned();
        }
        let read = READ[index].get_or_init(|| {
            let read = Self::parse(file);
            read.unwrap_or_else(|error| panic!("invariant scenario-is-valid: {id}.toml:{error}"))
        });
        Some(read.clone())
    }

    /// Receives the file of a built-in scenario, so that [`Scenario::built_in`] can return it. Returns whether the file
    /// is valid and is today's revision of that id, because a server may send something else.
    #[must_use]
    pub fn load_built_in(id: &str, file: &str) -> bool {
        let is_current = |read: &Self| Revision::current(id).is_some_and(|current| current.number() == read.revision);
        let read = Self::parse(file).ok().filter(|read| read.id == id && is_current(read));
        match (index_of(id), read) {
            (Some(index), Some(scenario)) => {
                READ[index].get_or_init(|| scenario);
                true
            }
            _ => false,
        }
    }

    /// Time to read the steps, watch the clips and answer the questions, in whole minutes.
    #[must_use]
    pub fn minutes(&self) -> u64 {
        /// The reading time per word: 200 words a minute, with pauses to think.
        const WORD_MS: u64 = 350;
        const QUESTION_MS: u64 = 15_000;
        let words = |texts: &[Text]| -> u64 {
            let words = texts.iter().map(|text| text.to_string().split_whitespace().count());
            words.sum::<usize>() as u64
        };
        let steps = self.steps.iter().map(|step| {
            let clip_ms = step.viewing_us(&(step.at_us..step.until_us())) / 1000;
            let question_ms = step.ask.as_ref().map_or(0, |ask| {
                let mut texts = vec![ask.question.clone()];
                texts.extend(ask.choices().iter().map(|choice| choice.answer.clone()));
                // A reader is expected to try one wrong action first.
                let wrong = ask.choices().iter().find(|choice| !choice.actions.is_empty());
                texts.extend(wrong.map(|choice| choice.why.clone()));
                let attempt_ms = if wrong.is_some() { clip_ms } else { 0 };
                QUESTION_MS + words(&texts) * WORD_MS + attempt_ms
            });
            let texts = Vec::from_iter(step.open_texts().cloned());
            question_ms + clip_ms + words(&texts) * WORD_MS
        });
        let total_ms: u64 = steps.sum::<u64>() + words(&self.remember) * WORD_MS;
        total_ms.div_ceil(60_000)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_file_with_the_same_id_is_accepted() {
        let file = include_str!("../../../../scenarios/world-cup.toml");
        assert!(Scenario::load_built_in("world-cup", file));
        assert!(!Scenario::load_built_in("broker-dies", file));
        assert!(!Scenario::load_built_in("one-of-my-own", file));
        assert!(!Scenario::load_built_in("world-cup", "<!doctype html>"));
    }
}
