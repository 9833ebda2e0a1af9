//! Checks that a stream application with the operation `merge` reads only the output of counts.

use super::{SetupProblem, millis, problem};
use crate::apps::application::{Emit, Restore, StreamOperation};
use crate::base::{GroupIndex, TopicIndex};
use crate::setup::Setup;

/// Checks the input of a merge, a stream application that adds up partial counts: it must read one topic, which only
/// compatible counting groups write.
pub(super) fn inputs(setup: &Setup, group: GroupIndex) -> Result<(), SetupProblem> {
    let own = &setup.groups[group];
    if own.application.stream.operation != StreamOperation::Merge {
        return Ok(());
    }
    let [topic] = setup.topics_of(group)[..] else {
        let message = "a merge reads one topic: let all counts write that one";
        return problem(["group.topics", "stream.operation"], message.to_owned());
    };
    if let Some(wrong) = other_records(setup, topic) {
        let message = format!("a merge adds up counts, but {wrong}");
        return problem(["stream.operation", "group.topics", "output.topic"], message);
    }
    // A merge ignores an inherited `window.emit`, so only a value of its own is a mistake.
    if own.application.stream.emit != Emit::Updates && own.overrides.contains(&"window.emit") {
        let message = "a merge cannot know when all counts of a window have come: set window.emit for the count";
        return problem(["window.emit", "stream.operation"], message.to_owned());
    }
    let mut counts = setup.writers_of(topic);
    counts.try_for_each(|count| fits(setup, count, topic, group))
}

/// Returns a message if the topic gets records other than counts, or no counts at all.
fn other_records(setup: &Setup, topic: TopicIndex) -> Option<String> {
    let name = &setup.topics[topic].name;
    let mut writers = setup.writers_of(topic).map(|group| &setup.groups[group]).peekable();
    if writers.peek().is_none() {
        return Some(format!("no application with stream.operation=count writes {name}"));
    }
    if let Some(other) = writers.find(|writer| writer.application.stream.operation != StreamOperation::Count) {
        return Some(format!("{} writes other records to {name}", other.name()));
    }
    let has_own = setup.has_own_records(topic);
    has_own.then(|| format!("the producers of {name} send other records: set its producers to 0"))
}

/// Checks that the counting group `count` is compatible with the group `merge`, which reads its output from `topic`.
fn fits(setup: &Setup, count: GroupIndex, topic: TopicIndex, merge: GroupIndex) -> Result<(), SetupProblem> {
    let name = setup.groups[count].name();
    let stream = &setup.groups[count].application.stream;
    let counts_topic = &setup.topics[topic];
    // A merge runs with the window size of its first count (`stream_of`). Compare this count with the size that the
    // merge sets, if that differs, and otherwise with that of the first count.
    let own_us = setup.groups[merge].application.stream.window_us;
    let merge_window_us = if own_us > 0 && own_us != stream.window_us {
        own_us
    } else {
        setup.stream_of(merge).window_us
    };
    if merge_window_us != stream.window_us {
        let size = millis(stream.window_us);
        let other = millis(merge_window_us);
        let message = format!("a merge and its counts need one window.size.ms, but {name} has {size}, not {other}");
        return problem(["window.size.ms", "stream.operation"], message);
    }
    // With `state.restore=changelog`, a count's first output topic is its changelog.
    if stream.restore == Restore::Changelog && setup.outputs_of(count).next() == Some(topic) {
        let message = format!(
            "a merge needs all counts of a subject in one partition, but {} is the changelog of {name}, and has the \
             partitions of its input: put another topic first in its output.topic, or use state.restore=replay",
            counts_topic.name
        );
        return problem(["state.restore", "output.topic", "stream.operation"], message);
    }
    if stream.window_us > 0 && counts_topic.log.cleanup.compact {
        let message = format!(
            "{} has counts of windows, and cannot be compacted here, because its keys do not have the window",
            counts_topic.name
        );
        return problem(["cleanup.policy", "window.size.ms"], message);
    }
    Ok(())
}
