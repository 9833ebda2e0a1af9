//! Checks the settings of other message brokers, such as RabbitMQ.

use super::{SetupProblem, problem};
use crate::apps::systems::{DeliveryLimit, RabbitMqQueueType};
use crate::setup::Setup;

/// Refuses the arguments of a RabbitMQ queue that its type, classic or quorum, does not support.
pub(super) fn queue_arguments(setup: &Setup) -> Result<(), SetupProblem> {
    let config = &setup.systems.others;
    let (setting, message) = match config.queue_type {
        RabbitMqQueueType::Classic if config.delivery_limit != DeliveryLimit::DEFAULT => (
            "rabbitmq.delivery.limit",
            "a classic queue refuses a delivery limit: set rabbitmq.type=quorum",
        ),
        RabbitMqQueueType::Quorum if config.max_priority > 0 => (
            "rabbitmq.max.priority",
            "a quorum queue always has two priorities: rabbitmq.max.priority needs rabbitmq.type=classic",
        ),
        _ => return Ok(()),
    };
    problem([setting, "rabbitmq.type"], message.to_owned())
}

/// Warns if messages have a priority that the queue ignores. RabbitMQ accepts such messages, so this is not an error.
pub(super) fn ignored_priority(setup: &Setup) -> Option<String> {
    let config = &setup.systems.others;
    (config.has_rabbitmq && !config.priority_key.is_empty() && !config.has_priorities())
        .then(|| "A classic queue ignores priorities without rabbitmq.max.priority, here and in RabbitMQ".to_owned())
}
