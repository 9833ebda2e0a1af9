//! The revisions that are no longer current, and how their steps relate to those of the latest one.

use crate::Scenario;
use std::sync::OnceLock;

// `EARLIER`, made by `build.rs`.
include!(concat!(env!("OUT_DIR"), "/earlier.rs"));

/// A cache of the parsed files, in the order of `EARLIER`.
static READ: [OnceLock<Scenario>; EARLIER.len()] = [const { OnceLock::new() }; EARLIER.len()];

/// A revision that a later one has replaced, or whose lesson was merged into another.
#[derive(Debug, PartialEq, Eq)]
pub struct EarlierRevision {
    /// The id of the lesson or challenge.
    pub id: &'static str,
    /// The number of the revision, from 1.
    pub number: u32,
    /// The seed in its file. A link with another one has changed the run.
    pub seed: u64,
    /// Whether the latest revision has the same settings and script, so that a moment means the same in both.
    pub has_latest_run: bool,
    /// For each step, the number (from 1) of the latest revision's step with the same name, if there is one.
    pub namesakes: &'static [Option<usize>],
    /// The number of steps in the latest revision.
    pub latest_step_count: usize,
    /// The text of its file. In a browser, that of a lesson is empty.
    pub file: &'static str,
}

impl EarlierRevision {
    /// All earlier revisions of all lessons and challenges.
    pub const ALL: &[Self] = &EARLIER;

    pub(super) fn find(id: &str, number: u32) -> Option<&'static Self> {
        Self::ALL.iter().find(|one| one.id == id && one.number == number)
    }

    /// Returns the number that `step` (from 1) has in the latest revision. A step that is gone leads to the one that
    /// now follows its predecessor. `None` if this revision has no such step, or the latest has no steps.
    #[must_use]
    pub fn latest_step(&self, step: usize) -> Option<usize> {
        let index = step.checked_sub(1)?;
        if let Some(namesake) = *self.namesakes.get(index)? {
            return Some(namesake);
        }
        if self.latest_step_count == 0 {
            return None;
        }
        let predecessor = self.namesakes[..index].iter().rev().find_map(|namesake| *namesake);
        Some(predecessor.map_or(1, |before| self.latest_step_count.min(before + 1)))
    }

    fn cache(&self) -> Option<&'static OnceLock<Scenario>> {
        let is_this = |one: &Self| one.id == self.id && one.number == self.number;
        READ.get(Self::ALL.iter().position(is_this)?)
    }

    pub(super) fn scenario(&self) -> Option<Scenario> {
        let cache = self.cache()?;
        if cache.get().is_none() && !self.file.is_empty() {
            let is_valid = self.load(self.file);
            assert!(is_valid, "invariant scenario-is-valid: {}.{}", self.id, self.number);
        }
        cache.get().cloned()
    }

    pub(super) fn load(&self, file: &str) -> bool {
        match (self.cache(), Scenario::parse(file)) {
            (Some(cache), Ok(read)) if read.id == self.id && read.revision == self.number => {
                cache.get_or_init(|| read);
                true
            }
            _ => false,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_step_keeps_its_name_and_one_that_is_gone_leads_to_its_neighbour() {
        let earlier = EarlierRevision {
            id: "x",
            number: 1,
            seed: 42,
            has_latest_run: true,
            namesakes: &[None, Some(2), None, Some(4), None],
            latest_step_count: 4,
            file: "",
        };
        let latest = [0, 1, 2, 3, 4, 5, 6].map(|step| earlier.latest_step(step));
        assert_eq!(latest, [None, Some(1), Some(2), Some(3), Some(4), Some(4), None]);
    }
}
