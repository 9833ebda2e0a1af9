//! Converts an older link to today's form as it is read.
//!
//! [`LinkTarget`] first leads the whole link on, if its lesson was revised or merged into another. [`part`] and
//! [`move_to_topics`] then convert its parts.
//!
//! **Invariant:** no other code knows an older form of a link. The file inside a link is upgraded like any other file.

mod moved;
mod revision;

pub use moved::MovedLink;
pub(super) use revision::LinkTarget;

use super::read::LinkSetting;
use partitura_engine::setup::{ScopedSetting, Setup};
use partitura_lesson::former;

/// Returns a part, such as `room=queue`, in today's form. `None` if it has that form already.
///
/// # Errors
///
/// If the part is a setting or an action that no longer exists.
pub(super) fn part(text: &str) -> Result<Option<String>, String> {
    let Some((name, value)) = text.split_once('=') else {
        return Ok(None);
    };
    let (side, name) = match name.strip_prefix("vs.") {
        Some(name) => ("vs.", name),
        None => ("", name),
    };
    let is_action = name.starts_with('@');
    if let Some(why) = former::why_removed(if is_action { value } else { name }) {
        return Err(format!("{why}; it is left out"));
    }

    if name == "room" {
        return Ok(former::renamed_view(value).map(|view| format!("{side}room={view}")));
    }
    Ok(former::renamed_setting(name).map(|name| format!("{side}{name}={value}")))
}

/// Gives each setting that names a group, but now belongs to a topic, to the first topic of that group. That topic is
/// known only when all settings are read: those of the scenario's `setup`, of `base`, and `chosen` itself.
pub(super) fn move_to_topics(chosen: &mut Vec<LinkSetting>, base: &[(ScopedSetting, String)], setup: &Setup) {
    if !chosen.iter().any(|one| former::may_name_group(&one.setting)) {
        return;
    }
    let mut settings = base.to_vec();
    for one in chosen.iter() {
        settings.push((one.setting.clone(), one.value.clone()));
    }
    let setup = former::setup_with_groups(setup, settings.clone());
    for mut one in std::mem::take(chosen) {
        if let Some(moved) = former::moved_to_topic(&one.setting, &settings[base.len()..], &setup) {
            one.setting = moved;
            chosen.push(one);
        }
    }
}

#[cfg(test)]
mod tests {
    use crate::plan::link::Link;

    fn parse(parts: &str) -> (Link, Vec<String>) {
        let (link, problems) = Link::parse(&format!("v1;scenario={parts}"));
        (link, problems.iter().map(ToString::to_string).collect())
    }

    #[test]
    fn an_older_part_means_the_same_as_the_one_that_has_replaced_it() {
        let two_groups = "more.topics=b;more.groups=g:1,h:1;g/group.topics=b;h/group.topics=b";
        for (start, old, new) in [
            ("world-cup", "room=score", "room=brokers"),
            ("world-cup", "room=queue", "room=flow"),
            ("world-cup;room.record=match-7:12", "room=retries", "room=flow"),
            (
                "table-join",
                "direct/join.check.partitions=true",
                "direct/kafka.streams=true",
            ),
            (
                "table-join",
                "vs.direct/join.check.partitions=true",
                "vs.direct/kafka.streams=true",
            ),
            (
                "clicks-per-minute",
                "per-minute/late.percent=5",
                "clicks/late.percent=5",
            ),
            (
                "clicks-per-minute",
                "vs.per-minute/late.percent=5",
                "vs.clicks/late.percent=5",
            ),
            (
                "world-cup",
                &format!("h/late.percent=7;g/late.percent=5;{two_groups}"),
                &format!("b/late.percent=7;{two_groups}"),
            ),
        ] {
            let (link, problems) = parse(&format!("{start};{old}"));
            assert_eq!(problems, [""; 0], "{old}");
            assert_eq!(link, parse(&format!("{start};{new}")).0, "{old}");
            assert_ne!(link, parse(start).0, "{old}");
        }
    }

    #[test]
    fn the_parts_about_the_work_queue_are_named_and_left_out() {
        let (link, problems) = parse("world-cup;queue.workers=3;rate=7;@5=crash:w1");
        assert_eq!(link, parse("world-cup;rate=7").0);
        let why = "SQS (sqs.queue) has replaced the plain work queue; it is left out";
        let expected = [
            format!("part 3 \"queue.workers=3\": {why}"),
            format!("part 5 \"@5=crash:w1\": {why}"),
        ];
        assert_eq!(problems, expected);
    }
}
