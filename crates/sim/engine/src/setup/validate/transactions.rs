//! Checks of the settings of transactions.

use super::{SetupProblem, problem};
use crate::base::TopicIndex;
use crate::client::producer::ProducerConfig;
use crate::setup::Setup;

/// Checks the transaction settings of a topic's producers (`ProducerConfig.postProcessAndValidateIdempotenceConfigs`).
pub(super) fn producers(setup: &Setup, topic: TopicIndex) -> Result<(), SetupProblem> {
    let producer = &setup.topics[topic].producer;
    // A timeout with the default value counts as not set.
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
    // `numbers_transactional_id` is on by default, and off with `transaction.id.suffix=none`.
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
