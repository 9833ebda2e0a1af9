//! Refuses settings that are not simulated for a consumer with several workers.

use super::{SetupProblem, problem};
use crate::apps::application::{CommitStrategy, FailurePolicy, StreamOperation};
use crate::base::GroupIndex;
use crate::setup::Setup;

/// Refuses the settings that are not simulated for a consumer that hands its records to several worker threads.
pub(super) fn workers(setup: &Setup, group: GroupIndex) -> Result<(), SetupProblem> {
    let application = &setup.groups[group].application;
    if application.workers == 1 {
        return Ok(());
    }
    let (setting, reason) = if application.stream.operation != StreamOperation::None {
        ("stream.operation", "a stream step has one thread for each partition")
    } else if application.has_output() {
        ("output.topic", "the simulated workers write no results")
    } else if application.policy.seeks_back() {
        (
            "failure.policy",
            "a worker cannot seek back under the others, so take in-place",
        )
    } else if application.commit != CommitStrategy::EachPoll {
        (
            "commit",
            "their consumer commits up to the first unfinished record, so take each-poll",
        )
    } else if application.keep_order && application.policy == FailurePolicy::RetryTopics {
        (
            "retry.keep.order",
            "take failure.policy=in-place, which holds up only the failing key",
        )
    } else if setup.systems.has_registry {
        ("schema.registry", "the simulated workers read no schemas")
    } else {
        return Ok(());
    };
    problem(
        ["workers", setting],
        format!("workers do not go with this {setting}: {reason}"),
    )
}
