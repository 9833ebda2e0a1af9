//! Chooses the revision of its lesson that a link opens.
//!
//! A link with changes, a task or only a moment is about one particular run, so it plays the revision that it names.
//! Any other link is about a lesson, so it opens the same step in today's revision.

use super::MovedLink;
use crate::plan::link::SUMMARY;
use crate::plan::link::read::{decoded, plain_parts};
use partitura_lesson::{DEFAULT, EarlierRevision, Revision};

/// The revision that a link opens.
pub(in crate::plan::link) struct LinkTarget {
    pub(in crate::plan::link) revision: Revision,
    /// The fragment to read instead, if the link leads on to another revision or lesson than it names.
    pub(in crate::plan::link) redirect: Option<String>,
}

impl LinkTarget {
    /// Finds the target of a fragment. A link without a known scenario opens the default one, and a link with an
    /// unknown revision opens today's.
    pub(in crate::plan::link) fn from_fragment(fragment: &str) -> Self {
        if let Some(moved) = MovedLink::parse(fragment) {
            return Self {
                revision: current(moved.lesson),
                redirect: Some(moved.fragment),
            };
        }
        let parts = plain_parts(fragment);
        let number = revision_number(&parts);
        let named = parts
            .split(';')
            .filter_map(|part| decoded(part.strip_prefix("scenario=")?).ok());
        let mut known = named.filter_map(|id| Revision::find(&id, number).or_else(|| Revision::current(&id)));
        let named = known.next_back().or_else(|| Revision::find(DEFAULT, number));
        let revision = named.unwrap_or_else(|| current(DEFAULT));

        if let Some(earlier) = revision.earlier()
            && let Some(today) = Revision::current(revision.id())
            && let Some(rest) = parts_in_latest(earlier, &parts)
        {
            return Self {
                revision: today,
                redirect: Some(format!("v1;scenario={};revision={}{rest}", today.id(), today.number())),
            };
        }
        Self {
            revision,
            redirect: None,
        }
    }
}

fn current(id: &str) -> Revision {
    Revision::current(id).expect("invariant scenario-is-valid: a link leads only to built-in scenarios")
}

/// The last value of `name` among the `parts` of a link, which is the one that counts.
pub(super) fn last_value<'p>(parts: &'p str, name: &str) -> Option<&'p str> {
    let mut pairs = parts.split(';').filter_map(|part| part.split_once('='));
    pairs.rfind(|(known, _)| *known == name).map(|(_, value)| value)
}

/// The number of the revision that the `parts` of a link name.
pub(super) fn revision_number(parts: &str) -> u32 {
    let number = last_value(parts, "revision").and_then(|number| number.parse().ok());
    number.unwrap_or(Revision::FIRST)
}

/// Translates the `parts` of a link to an `earlier` revision into those for the latest one, each with a `;` in front.
/// `None` if the link is about its own run, or is damaged.
pub(super) fn parts_in_latest(earlier: &EarlierRevision, parts: &str) -> Option<String> {
    let step = last_value(parts, "step");
    let mut latest = String::new();
    let mut keeps_moment = false;
    if step == Some(SUMMARY) {
        latest = format!(";step={SUMMARY}");
    } else if let Some(step) = step {
        let step: usize = step.parse().ok()?;
        latest = format!(";step={}", earlier.latest_step(step)?);
        keeps_moment = earlier.has_latest_run && earlier.namesakes[step - 1].is_some();
    }

    for part in parts.split(';').filter(|part| !["", "v1"].contains(part)) {
        let is_kept = match part.split_once('=')? {
            ("scenario" | "revision" | "step", _) => false,
            // *Share* writes the seed also if it is the lesson's own.
            ("seed", seed) if seed.parse() == Ok(earlier.seed) => false,
            ("at", _) if step.is_some() => keeps_moment,
            ("path" | "room", _) => true,
            // Another run may not have that topic, group, key or record.
            (name, _) if name.starts_with("room.") => earlier.has_latest_run,
            _ => return None,
        };
        if is_kept {
            latest = format!("{latest};{part}");
        }
    }
    Some(latest)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::plan::link::Link;
    use partitura_lesson::{BUILT_IN, Scenario, lesson_address};

    /// A revision whose second step is the third one today, and whose third step is gone.
    fn in_latest(has_latest_run: bool, parts: &str) -> Option<String> {
        let earlier = EarlierRevision {
            id: "x",
            number: 1,
            seed: 11,
            has_latest_run,
            namesakes: &[Some(1), Some(3), None],
            latest_step_count: 4,
            file: "",
        };
        parts_in_latest(&earlier, &format!("v1;scenario=x;{parts}"))
    }

    #[test]
    fn a_plain_link_follows_its_step_and_keeps_its_moment_only_in_the_same_run() {
        let shared = "revision=1;seed=11;path=interview;step=2;at=19.000;room=flow;room.key=book";
        for (has_latest_run, parts, latest) in [
            (true, "", ""),
            (true, shared, ";step=3;path=interview;at=19.000;room=flow;room.key=book"),
            (false, shared, ";step=3;path=interview;room=flow"),
            (true, "step=3;at=40.000", ";step=4"),
            (true, "step=summary;at=40.000", ";step=summary"),
        ] {
            assert_eq!(in_latest(has_latest_run, parts).unwrap(), latest, "{parts}");
        }
    }

    #[test]
    fn a_link_about_its_own_run_stays_in_its_revision() {
        for parts in [
            "step=2;acks=1",
            "step=2;@19=crash:b1",
            "step=2;seed=12",
            "step=2;vs=same",
            "step=2;title=A;task=B",
            "at=19",
            "step=4",
            "step=x",
            "step",
        ] {
            assert_eq!(in_latest(true, parts), None, "{parts}");
        }
    }

    #[test]
    fn each_revision_plays_its_own_file_and_says_so_when_it_is_shared_again() {
        for (id, _) in BUILT_IN {
            for number in Revision::FIRST..=current(id).number() {
                let (link, problems) = Link::parse(&format!("v1;scenario={id};revision={number};at=1"));
                assert_eq!((link.lesson().revision, problems), (number, vec![]), "{id}");
                let fragment = link.to_fragment().unwrap();
                assert!(fragment.starts_with(&format!("v1;scenario={id};revision={number};seed=")));
            }
        }
        assert_eq!(Link::parse("v1;scenario=salting;at=1").0.revision, Revision::FIRST);
    }

    #[test]
    fn a_generated_address_opens_its_step_of_today() {
        for (id, _) in BUILT_IN {
            for index in 0..Scenario::built_in(id).unwrap().steps.len() {
                let (link, _) = Link::parse(&lesson_address(id, Some(index + 1)));
                assert_eq!((link.revision, link.step), (current(id).number(), Some(index)), "{id}");
            }
        }
    }

    #[test]
    fn a_newer_revision_is_reported_and_opens_the_current_one() {
        let (link, problems) = Link::parse("v1;scenario=salting;revision=999;step=2");
        let number = current("salting").number();
        assert_eq!((link.revision, link.step), (number, Some(1)));
        assert_eq!(
            problems[0].to_string(),
            format!(
                "part 3 \"revision=999\": the link is from a newer Partitura, so update this one; \
                 revision {number} of salting is shown instead"
            )
        );
    }
}
