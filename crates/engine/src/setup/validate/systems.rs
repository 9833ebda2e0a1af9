//! Checks of the settings of stream applications, and of the systems around Kafka.

use super::{SetupProblem, problem};
use crate::apps::application::{Guarantee, MigrationStep, Operation, Restore};
use crate::base::System;
use crate::setup::Setup;

pub(super) fn stream(setup: &Setup, group: usize) -> Result<(), SetupProblem> {
    let application = &setup.groups[group].application;
    let (stream, inputs) = (&application.stream, setup.topics_of(group));
    let output = setup
        .find_topic(&application.output_topic)
        .map(|topic| &setup.topics[topic]);
    let has_changelog = stream.operation == Operation::Count && stream.restore == Restore::Changelog;
    let is_table = |topic: &usize| setup.topics[*topic].name == stream.table;
    let message = match (stream.operation, output) {
        (Operation::None, _) => return Ok(()),
        _ if application.sends_on() => "a stream application cannot have retry topics or dead letters",
        (_, Some(_)) if application.guarantee == Guarantee::Outbox => "a stream application has no outbox",
        (Operation::Repartition, None) => "stream.operation=repartition needs an output.topic",
        (Operation::Count, _) if inputs.len() > 1 => "stream.operation=count can read only one topic",
        (_, None) if has_changelog => "state.restore=changelog needs an output.topic, which is the changelog",
        (_, Some(output)) if has_changelog && output.partitions != setup.topics[inputs[0]].partitions => {
            "the changelog needs as many partitions as the input"
        }
        (_, Some(output)) if has_changelog && stream.window_us > 0 && output.log.cleanup.compact => {
            "the changelog of windows cannot be compacted here, because its keys do not have the window"
        }
        (Operation::Join, _) if inputs.len() < 2 || !inputs.iter().any(is_table) => {
            "stream.operation=join needs two topics in group.topics, and one of them in join.table"
        }
        _ => return Ok(()),
    };
    problem(
        ["stream.operation", "state.restore", "output.topic", "join.table"],
        message.to_owned(),
    )
}

pub(super) fn service(setup: &Setup) -> Result<(), SetupProblem> {
    let name = &setup.systems.service_topic;
    let message = match setup.find_topic(name) {
        _ if name.is_empty() => return Ok(()),
        None => format!("service.topic is {name}, but there is no such topic"),
        // A record is known by its key and its number, so only one source may count them.
        Some(topic) if super::transactions::has_own_records(setup, topic) || is_output(setup, name) => {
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
    setup.groups.iter().any(|group| group.application.output_topic == topic)
}

pub(super) fn regions(setup: &Setup) -> Result<(), SetupProblem> {
    let (name, copy) = (&setup.systems.regions.topic, setup.systems.regions.copy());
    let message = match (setup.find_topic(name), setup.find_topic(&copy)) {
        _ if name.is_empty() => return Ok(()),
        (None, _) => format!("mirror.topic is {name}, but there is no such topic"),
        (_, None) => {
            format!("mirror.topic needs a topic {copy} for the records of the other region: add it to more.topics")
        }
        _ if setup.find_topic(&format!("east.{name}")).is_some() => {
            format!("east.{name} is the name of the copy in west, so no topic here may have it")
        }
        (Some(topic), Some(other)) if setup.topics[topic].partitions != setup.topics[other].partitions => {
            format!("{copy} needs as many partitions as {name}")
        }
        (_, Some(other)) if super::transactions::has_own_records(setup, other) || is_output(setup, &copy) => {
            format!("only MirrorMaker may write to {copy}: set its rate to 0")
        }
        (Some(topic), Some(other)) => match setup.groups_of(topic).next() {
            Some(group) if setup.topics_of(group).contains(&other) => return Ok(()),
            _ => format!("the first group of {name} must read {copy}, too: add it to group.topics"),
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
