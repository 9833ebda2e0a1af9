//! Refuses settings that are simulated only for a plain poll loop, if the application also has workers, an output topic
//! or a similar feature.

use super::{SetupProblem, problem};
use crate::apps::application::{CommitStrategy, FailurePolicy, StreamOperation};
use crate::base::GroupIndex;
use crate::setup::Setup;

/// Refuses combinations that are not simulated. Batches, failures of a whole poll and a commit before the retry's
/// acknowledgement need a plain poll loop: one without workers, state, output or the like.
pub(super) fn plain_loop(setup: &Setup, group: GroupIndex) -> Result<(), SetupProblem> {
    let application = &setup.groups[group].application;
    let consumer = &setup.groups[group].consumer;
    let has_batches = application.batch_size > 1;
    // Whether each retry also processes the good records of the same poll again.
    let repeats_poll = application.repeats_poll();
    // Find a setting that needs a plain poll loop, and then another that rules such a loop out.
    let setting = if has_batches {
        "processing.batch.size"
    } else if application.fails_whole_poll {
        "failure.scope"
    } else if application.commits_before_ack {
        "retry.commit"
    } else {
        return Ok(());
    };
    let other = if application.workers > 1 {
        "workers"
    } else if application.stream.operation != StreamOperation::None {
        "stream.operation"
    } else if application.has_output() {
        "output.topic"
    } else if application.keep_order && application.policy == FailurePolicy::RetryTopics {
        "retry.keep.order"
    } else if has_batches && setup.systems.has_registry {
        "schema.registry"
    } else if repeats_poll && consumer.auto_commit {
        "enable.auto.commit"
    } else if repeats_poll && application.commit != CommitStrategy::EachPoll {
        "commit"
    } else {
        return Ok(());
    };
    let message = format!("the simulator cannot play this {setting} together with this {other}: change one of them");
    problem([setting, other], message)
}
