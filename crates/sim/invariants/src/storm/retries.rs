//! Adds retries that seek back to a storm, and size limits that reject retry records and dead letters. Uses its own
//! random stream, so that the rest of the storm does not change.

use super::draw::StormRng;
use super::topics::set;
use partitura_engine::apps::application::{FailurePolicy, StreamOperation};
use partitura_engine::setup::Setup;

/// A size limit in bytes that every retry record and dead letter exceeds, because its headers alone are larger.
pub(super) const TOO_SMALL: u32 = 200;

/// Changes how some groups handle their failures: they seek back to retry, get size limits that reject their retry
/// records and dead letters, or send poison pills to the DLQ without a retry.
pub(super) fn add(setup: &mut Setup) {
    let mut draw = StormRng::named(setup.seed, "storm retries");
    for group in setup.group_indexes() {
        let name = setup.groups[group].name().to_owned();
        // A record with an unreadable schema still fails after the faults have ended. Seeking back for each one would
        // outlast the storm.
        let may_seek = !setup.systems.has_registry;
        match setup.groups[group].application.policy {
            FailurePolicy::InPlace if may_seek && draw.percent(60) => {
                set(setup, &name, "failure.policy", &"seek-back");
            }
            FailurePolicy::Skip if may_seek && draw.percent(50) => {
                set(setup, &name, "failure.policy", &"spring-default");
            }
            _ => {}
        }
        let application = &setup.groups[group].application;
        let limits = [
            ("retry.max.message.bytes", application.tiers() > 0),
            ("dead.letter.max.message.bytes", application.has_dead_letters()),
        ];
        for (limit, has_topic) in limits {
            if has_topic && draw.percent(12) {
                set(setup, &name, limit, &TOO_SMALL);
            }
        }
        let application = &setup.groups[group].application;
        if application.forwards_records() && !application.has_output() && draw.percent(6) {
            set(setup, &name, "retry.producer", &format!("max.request.size:{TOO_SMALL}"));
        }
    }

    for group in setup.groups.iter_mut() {
        let application = &mut group.application;
        let is_plain = !application.has_output() && application.stream.operation == StreamOperation::None;
        // With the policy `Stop`, not retrying poison pills gives the group a dead-letter topic. That is simulated only
        // for a group that reads one topic.
        let may_get_dlq = application.policy == FailurePolicy::Stop && is_plain && group.consumer.topics.len() < 2;
        let has_poison = !group.downstream.poison.is_empty();
        let may_forward_poison = application.forwards_records() || (may_get_dlq && has_poison);
        application.retries_poison = !(may_forward_poison && draw.percent(25));
    }
}
