//! Checks of the settings of transactions.

use super::{SetupProblem, problem};
use crate::producer::ProducerConfig;
use crate::world::Setup;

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
    let application = &setup.groups[group].consumer.application;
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
        Some(_) => return Ok(()),
    };
    problem(["output.topic", "failure.policy"], message)
}

/// Whether the records of a topic reach a group, over at most so many other applications.
fn feeds(setup: &Setup, topic: usize, group: usize, steps: usize) -> bool {
    let mut reached = vec![topic];
    for _ in 0..steps {
        let readers = reached.iter().flat_map(|topic| setup.groups_of(*topic));
        let outputs =
            readers.filter_map(|reader| setup.find_topic(&setup.groups[reader].consumer.application.output_topic));
        let new: Vec<usize> = outputs.filter(|output| !reached.contains(output)).collect();
        reached.extend(new);
    }
    setup.topics_of(group).iter().any(|topic| reached.contains(topic))
}
