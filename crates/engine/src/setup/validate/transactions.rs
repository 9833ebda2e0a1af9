//! Checks of the settings of transactions.

use super::{SetupProblem, problem};
use crate::apps::application::Operation;
use crate::apps::workload::Rate;
use crate::client::producer::ProducerConfig;
use crate::setup::Setup;
use crate::trace::Command;

/// `ProducerConfig.postProcessAndValidateIdempotenceConfigs`.
pub(super) fn producers(setup: &Setup, topic: usize) -> Result<(), SetupProblem> {
    let producer = &setup.topics[topic].producer;
    if producer.two_phase_commit && producer.transaction_timeout_us != ProducerConfig::default().transaction_timeout_us
    {
        return problem(
            ["transaction.timeout.ms", "transaction.two.phase.commit.enable"],
            "Kafka refuses a transaction.timeout.ms together with transaction.two.phase.commit.enable".to_owned(),
        );
    }
    if !producer.transactional_id.is_empty() && producer.credentials != crate::wire::Credentials::Valid {
        let message = "wrong credentials are simulated only for producers without a transactional.id";
        return problem(["credentials", "transactional.id"], message.to_owned());
    }
    if producer.transactional_id.is_empty() && !producer.numbers_transactional_id {
        let message = "transaction.id.suffix has no effect without a transactional.id";
        return problem(["transaction.id.suffix", "transactional.id"], message.to_owned());
    }
    if producer.transactional_id.is_empty() || producer.is_idempotent() {
        return Ok(());
    }
    problem(
        ["transactional.id", "enable.idempotence", "acks", "retries"],
        "Kafka refuses a transactional.id without idempotence: it needs enable.idempotence=true, acks=all and retries"
            .to_owned(),
    )
}

pub(super) fn output(setup: &Setup, group: usize) -> Result<(), SetupProblem> {
    let application = &setup.groups[group].application;
    let name = &application.output_topic;
    let message = match setup.find_topic(name) {
        _ if name.is_empty() => return Ok(()),
        None => format!("output.topic is {name}, but there is no such topic: add it to more.topics"),
        Some(topic) if feeds(setup, topic, group, setup.topics.len()) => {
            format!("output.topic is {name}, whose records come back to this group, so they would circle for ever")
        }
        Some(_) if application.sends_on() => {
            "an application with output.topic cannot have retry topics or dead letters".to_owned()
        }
        // A result is known by the key and the number of its input, so only one source may count them.
        Some(_) if setup.topics_of(group).len() > 1 && application.stream.operation != Operation::Count => {
            "an application with output.topic can read only one topic".to_owned()
        }
        Some(_)
            if setup.groups[..group]
                .iter()
                .any(|other| other.application.output_topic == *name) =>
        {
            format!("output.topic is {name}, but another group writes there already")
        }
        Some(topic) if has_own_records(setup, topic) => {
            format!("output.topic is {name}, whose own producers send records, too: set its rate to 0")
        }
        Some(_) => return Ok(()),
    };
    problem(["output.topic", "failure.policy", "rate"], message)
}

pub(super) fn has_own_records(setup: &Setup, topic: usize) -> bool {
    let workload = &setup.topics[topic].workload;
    let sends = |(_, command): (_, &Command)| matches!(command, Command::Rate(1..) | Command::Send { .. });
    workload.rate != Rate::default() || !workload.listed.is_empty() || setup.commands_for(topic).any(sends)
}

/// Whether the records of a topic reach a group, over at most this many other applications.
pub(super) fn feeds(setup: &Setup, topic: usize, group: usize, steps: usize) -> bool {
    let mut reached = vec![topic];
    for _ in 0..steps {
        let readers = reached.iter().flat_map(|topic| setup.groups_of(*topic));
        let written = readers.flat_map(|reader| setup.groups[reader].application.written_topics());
        let outputs = written.filter_map(|name| setup.find_topic(name));
        let new: Vec<usize> = outputs.filter(|output| !reached.contains(output)).collect();
        reached.extend(new);
    }
    setup.topics_of(group).iter().any(|topic| reached.contains(topic))
}
