//! Checks of the settings of the systems around Kafka.

use super::{SetupProblem, problem};
use crate::apps::application::MigrationStep;
use crate::base::{GroupIndex, System};
use crate::setup::{Setting, Setup};

/// Refuses the settings of Connect's workers and of MirrorMaker in a run in which they can have no effect.
fn without_effect(setup: &Setup) -> Result<(), SetupProblem> {
    let own = &setup.systems;
    // Each pair says whether the run has a feature, and which settings turn it on.
    let connect = (setup.has_system(System::Connect), "service.writes=outbox");
    let workers = (own.has_other_workers, "connect.workers=several");
    // Any mirrored run has a link, but this region runs a MirrorMaker of its own only if records also come back.
    let mirror = (own.has(System::Link), "mirror.topic");
    let way_back = (own.has(System::Mirror), "mirror.topic and mirror.direction=both-ways");
    for (name, (has, needed)) in [
        ("connect.workers", connect),
        ("outbox.rows", connect),
        ("scheduled.rebalance.max.delay.ms", workers),
        ("east.consumer.isolation.level", mirror),
        ("west.consumer.isolation.level", way_back),
        ("emit.checkpoints.interval.seconds", mirror),
        ("refresh.groups.interval.seconds", mirror),
        ("refresh.topics.interval.seconds", mirror),
        ("sync.topic.configs.interval.seconds", mirror),
    ] {
        if !has && Setting::find(name).is_some_and(|setting| setting.read(setup) != setting.default()) {
            return problem([name], format!("{name} has no effect without {needed}"));
        }
    }
    Ok(())
}

/// Checks the topic of the simulated service, and refuses settings of Connect and MirrorMaker that have no effect.
pub(super) fn service(setup: &Setup) -> Result<(), SetupProblem> {
    without_effect(setup)?;
    let name = &setup.systems.service_topic;
    if name.is_empty() {
        return Ok(());
    }
    let message = match setup.find_topic(name) {
        None => format!("service.topic is {name}, but there is no such topic"),
        // A record is identified by its key and sequence number, so only one source may number a topic's records.
        Some(topic) if setup.has_own_records(topic) || is_output(setup, name) => {
            format!("service.topic is {name}, where others write, too: set its rate to 0")
        }
        Some(topic) if setup.topics[topic].workload.keys.is_empty() => {
            format!("the service needs keys: set own.keys of {name}")
        }
        Some(_) if setup.systems.has_registry && setup.systems.has(System::Connect) => {
            "Kafka Connect has no schemas here: turn schema.registry off, or choose other service.writes".to_owned()
        }
        Some(_) => return Ok(()),
    };
    problem(["service.topic", "rate", "own.keys"], message)
}

fn is_output(setup: &Setup, topic: &str) -> bool {
    setup
        .groups
        .iter()
        .any(|group| group.application.written_topics().any(|name| name == topic))
}

/// Whether the group's results can have the name of their source in their subject.
fn makes_subjects(setup: &Setup, group: GroupIndex) -> bool {
    let input = setup.topics_of(group)[0];
    let mut outputs = setup.outputs_of(group);
    outputs.any(|output| setup.is_merged(output) || setup.source_name(group, input, output).is_some())
}

/// Checks the mirrored topic, the remote topic that holds its copy from the other region, and the group that reads
/// both.
pub(super) fn regions(setup: &Setup) -> Result<(), SetupProblem> {
    let name = &setup.systems.regions.topic;
    if name.is_empty() {
        return Ok(());
    }
    let remote_topic = setup.systems.regions.remote_topic();
    let message = match (setup.find_topic(name), setup.find_topic(&remote_topic)) {
        (None, _) => format!("mirror.topic is {name}, but there is no such topic"),
        (_, None) => {
            format!(
                "mirror.topic needs a topic {remote_topic} for the records of the other region: add it to more.topics"
            )
        }
        // This setup is the region east. West runs a copy of it, whose remote topic has this name.
        _ if setup.find_topic(&format!("east.{name}")).is_some() => {
            format!("east.{name} is the name of the remote topic in west, so no topic here may have it")
        }
        (Some(topic), Some(remote)) if setup.topics[topic].partitions != setup.topics[remote].partitions => {
            format!("{remote_topic} needs as many partitions as {name}")
        }
        (_, Some(remote)) if setup.has_own_records(remote) || is_output(setup, &remote_topic) => {
            format!("only MirrorMaker may write to {remote_topic}: set its rate to 0")
        }
        (Some(topic), Some(remote)) => match setup.groups_of(topic).next() {
            // The group also runs in west. Results that carry the name of their source need new keys, and only east can
            // add keys to the dictionary that both regions use.
            Some(group) if makes_subjects(setup, group) => format!(
                "the first group of {name} runs in both regions, and can write only counts here, to a topic that has \
                 no other writer and no merge"
            ),
            Some(group) if setup.topics_of(group).contains(&remote) => return Ok(()),
            _ => format!("the first group of {name} must read {remote_topic}, too: add it to group.topics"),
        },
    };
    problem(["mirror.topic", "more.topics", "group.topics"], message)
}

pub(super) fn migration(setup: &Setup) -> Result<(), SetupProblem> {
    if setup.systems.others.migration == MigrationStep::Off || setup.systems.others.has_rabbitmq {
        return Ok(());
    }
    problem(
        ["migration.step", "rabbitmq.queue"],
        "a migration needs the old queue: set rabbitmq.queue=on".to_owned(),
    )
}
