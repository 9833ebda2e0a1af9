//! Links to lessons that are now part of another one.

use super::revision::{last_value, parts_in_latest, revision_number};
use crate::plan::link::SUMMARY;
use crate::plan::link::read::{decoded, plain_parts};
use partitura_lesson::{MOVED, MovedLesson, Revision, link_to_current, question_of};

/// A link to a removed lesson, redirected to the step that replaces the one it named.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MovedLink {
    /// The fragment of the link to the replacement step, without its `#`.
    pub(super) fragment: String,
    /// The id of the lesson that contains the replacement step.
    pub(super) lesson: &'static str,
    /// Whether the old link had settings, actions or a moment. They mean nothing in another run.
    has_left_out: bool,
}

impl MovedLink {
    /// The title of the notice about a redirected link.
    pub const TITLE: &str = "This lesson has moved.";

    /// Reads a fragment, with or without its `#`. `None` unless it names a lesson that is gone. A link about its own
    /// run is not redirected if the lesson's file has been kept.
    #[must_use]
    pub fn parse(fragment: &str) -> Option<Self> {
        Self::among(MOVED, fragment)
    }

    /// Returns the sentence that says which lesson the link opens now.
    #[must_use]
    pub fn redirect(&self) -> String {
        format!(
            "The link opens “{}” instead.",
            question_of(self.lesson).unwrap_or(self.lesson)
        )
    }

    /// Returns the notice to show after [`MovedLink::TITLE`], or `None` if the redirect has dropped nothing from the
    /// link.
    #[must_use]
    pub fn notice(&self) -> Option<String> {
        let notice = || format!("{} Its settings, actions and moment are left out.", self.redirect());
        self.has_left_out.then(notice)
    }

    /// Redirects a link such as `v1;scenario=ID;step=2` if its scenario is one of the `moved` lessons.
    fn among(moved: &[MovedLesson], fragment: &str) -> Option<Self> {
        // The link may be compressed. If a name occurs twice, its last value counts.
        let plain = plain_parts(fragment);
        let parts: Vec<(&str, &str)> = plain.split(';').filter_map(|part| part.split_once('=')).collect();
        let last = |name| last_value(&plain, name);
        // A link with a file plays that file, whichever scenario it names.
        if last("file").is_some() {
            return None;
        }
        let id = decoded(last("scenario")?).ok()?;
        let old = moved.iter().find(|old| old.id == id)?;
        // A link without a step means step 1. An unreadable step becomes 0, which has no successor. Without a
        // successor, the link leads to that of step 1.
        let step = match last("step") {
            None => 1,
            Some(SUMMARY) => old.steps.len(),
            Some(step) => step.parse().unwrap_or(0),
        };
        let kept = Revision::find(&id, revision_number(&plain)).and_then(Revision::earlier);
        let successor = match kept {
            Some(kept) if parts_in_latest(kept, &plain).is_none() => return None,
            Some(_) if last("step") == Some(SUMMARY) => old.successor(step),
            Some(kept) => kept.latest_step(step).and_then(|step| old.successor(step)),
            None => old.successor(step),
        };
        let (lesson, step) = successor.or_else(|| old.successor(1))?;

        let mut fragment = link_to_current(lesson);
        // The old step may have no replacement, and its settings and actions mean nothing in the new run.
        let mut has_left_out = successor.is_none();
        for (name, value) in &parts {
            match *name {
                "title" | "task" | "path" => fragment += &format!(";{name}={value}"),
                // A link calls a view a `room`. The new step has a view of its own, so dropping it is no loss.
                "scenario" | "revision" | "step" | "room" => {}
                _ => has_left_out |= !name.starts_with("room."),
            }
        }
        Some(Self {
            fragment: format!("{fragment};step={step}"),
            lesson,
            has_left_out,
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::plan::link::{Link, packing};

    /// The new fragment, and whether there is a notice.
    fn forwarded(fragment: &str) -> Option<(String, bool)> {
        let moved = MovedLesson {
            id: "old",
            steps: &["world-cup:2", "said-twice:3"],
        };
        let link = MovedLink::among(&[moved], fragment)?;
        assert_eq!(Link::parse(&link.fragment).1, []);
        Some((link.fragment.replace("v1;scenario=", ""), link.notice().is_some()))
    }

    #[test]
    fn a_step_leads_to_its_successor_and_only_a_loss_has_a_notice() {
        for (old, new, has_notice) in [
            ("#v1;scenario=old", "world-cup;step=2", false),
            (
                "v1;step=2;scenario=old;room=system;room.topic=a",
                "said-twice;step=3",
                false,
            ),
            (
                "v1;scenario=old;path=interview",
                "world-cup;path=interview;step=2",
                false,
            ),
            ("v1;scenario=old;step=3", "world-cup;step=2", true),
            ("v1;scenario=old;step=x", "world-cup;step=2", true),
            ("v1;scenario=old;step=2;at=4.000", "said-twice;step=3", true),
            ("v1;scenario=old;@1=crash:b9", "world-cup;step=2", true),
            (
                "v1;scenario=old;acks=1;title=A;task=B",
                "world-cup;title=A;task=B;step=2",
                true,
            ),
            (
                &packing::pack("scenario=old;step=2;vs.acks=1"),
                "said-twice;step=3",
                true,
            ),
        ] {
            assert_eq!(forwarded(old), Some((new.to_owned(), has_notice)), "{old}");
        }
        for other in [
            "",
            "v1;scenario=world-cup",
            "v1;scenario=older",
            "v1;scenario=old;file=x",
        ] {
            assert_eq!(forwarded(other), None, "{other}");
        }
    }

    #[test]
    fn each_old_link_opens_its_step() {
        for old in MOVED {
            for number in 1..=old.steps.len() {
                let (lesson, step) = old.successor(number).unwrap();
                let fragment = format!("#v1;scenario={};step={number}", old.id);
                let (link, problems) = Link::parse(&fragment);
                assert_eq!((Link::scenario_of(&fragment).id(), &*link.scenario), (lesson, lesson));
                assert_eq!((link.step, link.settings, problems), (Some(step - 1), vec![], vec![]));
            }
        }
    }
}
