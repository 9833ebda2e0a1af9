//! Checks of the topics that an application writes.

use super::{SetupProblem, problem};
use crate::base::{GroupIndex, TopicIndex};
use crate::setup::Setup;

/// Checks that the group's output topics exist and do not lead back to it, and that it has no `retry.producer` besides.
pub(super) fn outputs(setup: &Setup, group: GroupIndex) -> Result<(), SetupProblem> {
    let application = &setup.groups[group].application;
    for name in application.output_topics() {
        let verb = if application.output_topics().count() > 1 {
            "has"
        } else {
            "is"
        };
        let wrong = match setup.find_topic(name) {
            None => "but there is no such topic: add it to more.topics",
            Some(topic) if feeds(setup, topic, group) => {
                "whose records come back to this group, so they would circle for ever"
            }
            Some(_) => continue,
        };
        return problem(["output.topic"], format!("output.topic {verb} {name}, {wrong}"));
    }
    let has_retry_producer = !application.copies.producer.0.is_empty();
    if application.has_output() && has_retry_producer {
        let message = "retry.producer does not go with an output.topic: the producer of the results writes the retries";
        return problem(["retry.producer", "output.topic"], message.to_owned());
    }
    Ok(())
}

/// Whether the records of a topic reach a group, directly or through other applications.
pub(super) fn feeds(setup: &Setup, topic: TopicIndex, group: GroupIndex) -> bool {
    let mut reached = vec![topic];
    let mut next = 0;
    while let Some(&topic) = reached.get(next) {
        let readers = setup.groups_of(topic);
        let written = readers.flat_map(|reader| setup.groups[reader].application.written_topics());
        for output in written.filter_map(|name| setup.find_topic(name)) {
            if !reached.contains(&output) {
                reached.push(output);
            }
        }
        next += 1;
    }
    setup.topics_of(group).iter().any(|topic| reached.contains(topic))
}
