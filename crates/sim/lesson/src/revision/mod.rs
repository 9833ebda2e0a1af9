//! The revisions of the built-in lessons and challenges, as `scenarios/revisions.toml` lists them.
//!
//! A change to a lesson's run, steps or questions makes a new revision. The earlier one stays in `scenarios/earlier`,
//! so that a link replays what was shared, and a guess is marked against what was asked.

mod earlier;
mod first_question;

pub use earlier::EarlierRevision;
pub use first_question::FirstQuestion;

use crate::challenge::CHALLENGES;
use crate::{BUILT_IN, MovedLesson, Scenario};

/// One revision of a built-in lesson or challenge. It is the current one, or an earlier one whose file is kept.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Revision {
    id: &'static str,
    number: u32,
}

impl Revision {
    /// The number of the revision that is meant wherever none is named.
    pub const FIRST: u32 = 1;

    /// Returns today's revision of a built-in lesson or challenge. `None` for any other id.
    #[must_use]
    pub fn current(id: &str) -> Option<Self> {
        let (id, _) = BUILT_IN.iter().chain(&CHALLENGES).find(|(known, _)| *known == id)?;
        let earlier = EarlierRevision::ALL.iter().filter(|earlier| earlier.id == *id);
        let number = Self::FIRST + earlier.count() as u32;
        Some(Self { id, number })
    }

    /// Returns the revision with that number. `None` if this build does not have it.
    #[must_use]
    pub fn find(id: &str, number: u32) -> Option<Self> {
        match EarlierRevision::find(id, number) {
            Some(earlier) => Some(Self { id: earlier.id, number }),
            None => Self::current(id).filter(|current| current.number == number),
        }
    }

    /// Follows step `step` (from 1) of a lesson's revision to the lesson and the step number that it is today, also
    /// through a merge. `None` if the revision is unknown, or is an earlier one without such a step.
    #[must_use]
    pub fn step_today(id: &str, number: u32, step: usize) -> Option<(&'static str, usize)> {
        let earlier = EarlierRevision::find(id, number);
        let step = match earlier {
            Some(earlier) => earlier.latest_step(step)?,
            None => step,
        };
        match MovedLesson::find(id) {
            Some(moved) => moved.successor(step),
            None => Some((Self::find(id, number)?.id, step)),
        }
    }

    /// Follows a reference such as `salting:2` to the lesson and the step number that it is today. `salting.3:2` is
    /// step 2 of revision 3. A reference therefore stays right when steps are inserted.
    #[must_use]
    pub fn follow_reference(reference: &str) -> Option<(&'static str, usize)> {
        let (lesson, step) = reference.split_once(':')?;
        let (id, number) = match lesson.split_once('.') {
            Some((id, number)) => (id, number.parse().ok()?),
            None => (lesson, Self::FIRST),
        };
        Self::step_today(id, number, step.parse().ok()?)
    }

    /// The id of the lesson or challenge.
    #[must_use]
    pub fn id(self) -> &'static str {
        self.id
    }

    /// The number of the revision, from 1.
    #[must_use]
    pub fn number(self) -> u32 {
        self.number
    }

    /// Whether this is today's revision.
    #[must_use]
    pub fn is_current(self) -> bool {
        self.earlier().is_none()
    }

    /// How this revision relates to the latest one. `None` if it is today's.
    #[must_use]
    pub fn earlier(self) -> Option<&'static EarlierRevision> {
        EarlierRevision::find(self.id, self.number)
    }

    /// The path on the site of a lesson's file.
    #[must_use]
    pub fn path(self) -> String {
        let Self { id, number } = self;
        if self.is_current() {
            format!("scenarios/{id}.toml")
        } else {
            format!("scenarios/earlier/{id}.{number}.toml")
        }
    }

    /// The text of the file, if it is compiled in. In a browser, only those of the challenges are.
    #[must_use]
    pub fn file(self) -> Option<&'static str> {
        let file = match self.earlier() {
            Some(earlier) => earlier.file,
            None => BUILT_IN.iter().chain(&CHALLENGES).find(|(id, _)| *id == self.id)?.1,
        };
        if file.is_empty() { None } else { Some(file) }
    }

    /// The lesson or challenge. In a browser, a lesson is only available after [`Revision::load`].
    #[must_use]
    pub fn scenario(self) -> Option<Scenario> {
        match self.earlier() {
            Some(earlier) => earlier.scenario(),
            None => Scenario::built_in(self.id),
        }
    }

    /// Receives the file at [`Revision::path`]. Returns whether it is valid and is this revision, because a server may
    /// send something else.
    #[must_use]
    pub fn load(self, file: &str) -> bool {
        match self.earlier() {
            Some(earlier) => earlier.load(file),
            None => Scenario::load_built_in(self.id, file),
        }
    }
}

/// Returns the start of a link to today's revision of a built-in scenario, without the `#`. Steps, settings and actions
/// may follow it. The first revision needs no number.
#[must_use]
pub fn link_to_current(id: &str) -> String {
    match Revision::current(id) {
        Some(Revision { number, .. }) if number != Revision::FIRST => format!("v1;scenario={id};revision={number}"),
        _ => format!("v1;scenario={id}"),
    }
}

/// The address of a built-in lesson, with its `#`. `step` is a step of today's revision, and counts from 1.
#[must_use]
pub fn lesson_address(id: &str, step: Option<usize>) -> String {
    match step {
        Some(step) => format!("#{};step={step}", link_to_current(id)),
        // Such a link opens today's lesson, whichever revision it names.
        None => format!("#v1;scenario={id}"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_revision_up_to_the_current_one_has_its_file() {
        for (id, _) in BUILT_IN.iter().chain(&CHALLENGES) {
            let current = Revision::current(id).unwrap();
            for number in Revision::FIRST..=current.number {
                let scenario = Revision::find(id, number).unwrap().scenario().unwrap();
                assert_eq!((&*scenario.id, scenario.revision), (*id, number));
            }
            assert_eq!(Revision::find(id, 0), None);
            assert_eq!(Revision::find(id, current.number + 1), None);
        }
    }

    #[test]
    fn a_reference_follows_its_step_by_name_and_through_a_merge() {
        let name = |reference| {
            let (id, step) = Revision::follow_reference(reference)?;
            Some(Scenario::built_in(id)?.steps[step - 1].name.clone())
        };
        for reference in ["salting:4", "salting.1:4", "compound-keys:2"] {
            assert_eq!(name(reference).unwrap(), "the-ordering-is-lost", "{reference}");
        }
        for reference in ["salting", "salting.999:1", "salting.x:1", "compound-keys:4", "pepper:1"] {
            assert_eq!(name(reference), None, "{reference}");
        }
    }
}
