//! An unclean election happens only if a setting or an administrator allows it.

use crate::{CheckContext, InvariantError};
use partitura_engine::trace::{Election, Event, Fact};

/// **The controller elects a replica that may lack committed records only if it is allowed to**: by
/// `unclean.leader.election.enable`, or for one election by an administrator (KIP-460). Holds under all settings. An
/// unclean election that is not reported as unclean breaks `leader-completeness`.
pub(super) fn check(context: &CheckContext) -> Result<(), InvariantError> {
    for event in context.events() {
        let Fact::LeaderElected { partition, how, .. } = event.fact else {
            continue;
        };
        context.count_check();
        if how != Election::Unclean {
            continue;
        }
        // The topic comes from the controller, because a partition has a history only once a broker has a replica of
        // it.
        let controller = context
            .world
            .controllers()
            .find(|own| own.number() == event.node.number());
        let Some(topic) = controller.and_then(|controller| controller.image().topics.get(&partition.topic)) else {
            continue;
        };
        let script = context.history.script().topic(&topic.name);
        // The setting must have been on at some time in the run, and the topic must not override it with `false` now.
        let is_enabled = script.enables_unclean && topic.unclean != Some(false);
        let is_by_administrator = || script.asks_unclean && is_commanded(event, context);
        if !is_enabled && !is_by_administrator() {
            let name = context.name_of(partition);
            let message = format!("{name} had an unclean election, which no setting and no administrator has allowed");
            return Err(InvariantError::at(event.id, message));
        }
    }
    Ok(())
}

/// Whether an administrator's request caused this controller event, within the same step.
fn is_commanded(event: &Event, context: &CheckContext) -> bool {
    let trace = context.world.trace();
    let mut causes = std::iter::successors(Some(event), |event| trace.get(event.cause));
    let outside = causes.find(|cause| cause.id <= context.seen || cause.node != event.node);
    outside.is_some_and(|cause| matches!(cause.fact, Fact::Commanded(_)))
}
