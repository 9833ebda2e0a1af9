//! Checks the settings of retries and dead letters.

use super::{SetupProblem, millis, problem};
use crate::apps::application::{ApplicationConfig, FailurePolicy};
use crate::base::GroupIndex;
use crate::setup::Setup;

/// Checks the group's retry settings: the number of retry topics, settings that its failure policy does not use, and
/// the delivery timeout of `retry.producer`.
pub(super) fn retries(setup: &Setup, group: GroupIndex) -> Result<(), SetupProblem> {
    let application = &setup.groups[group].application;
    let waits = application.delays.count();
    let max = ApplicationConfig::MAX_TIERS;
    if application.policy == FailurePolicy::RetryTopics && waits > max {
        let message = format!("retry.delays.ms has {waits} waits, but there can be at most {max} retry topics");
        return problem(["retry.delays.ms", "failure.policy"], message);
    }
    // `copies` has the settings for the records that the application forwards, and `tiers()` counts its retry topics.
    let retry_records = &application.copies;
    let has_producer = !retry_records.producer.0.is_empty();
    let unused_setting = if has_producer && !application.forwards_records() {
        Some(("retry.producer", "retry topics or dead letters"))
    } else if application.commits_before_ack && !application.forwards_records() {
        Some(("retry.commit", "retry topics or dead letters"))
    } else if retry_records.retry_limit.0.is_some() && application.tiers() == 0 {
        Some(("retry.max.message.bytes", "retry topics"))
    } else if retry_records.dead_letter_limit.0.is_some() && !application.has_dead_letters() {
        Some(("dead.letter.max.message.bytes", "dead letters"))
    } else {
        None
    };
    if let Some((name, needed)) = unused_setting {
        let message = format!("{name} has no effect without {needed}: choose a failure.policy that has them");
        return problem([name, "failure.policy"], message);
    }
    let producer = setup.retry_producer(group);
    let min = producer.min_delivery_timeout();
    if has_producer && producer.has_short_delivery_timeout() {
        let message = format!(
            "retry.producer has delivery.timeout.ms = {}, but it must be at least linger.ms + request.timeout.ms = {}",
            millis(producer.delivery_timeout()),
            millis(min)
        );
        return problem(["retry.producer"], message);
    }
    Ok(())
}
