//! A consumer gets a fatal error only for a reason that follows from its settings.

use crate::script::levels_of;
use crate::{CheckContext, InvariantError, Waiver};
use partitura_engine::base::{ErrorCode, NodeId};
use partitura_engine::client::consumer::Consumer;
use partitura_engine::trace::{Fact, FatalError};
use partitura_engine::wire::Feature;

/// **No consumer is rejected with a fatal error.** The other invariants require nothing of a group without consumers,
/// so an unexplained fatal error would disable them. Holds unless a second process may have the consumer's
/// `group.instance.id` (KIP-345), `auto.offset.reset` is `none`, its user may lack a permission, `group.version` is
/// switched off, or its group was deleted or lost.
pub(super) fn check(context: &CheckContext) -> Result<(), InvariantError> {
    // Look for fatal errors only in a step in which a consumer may have ended.
    let is_about_an_end = |fact| matches!(fact, Fact::CoordinatorRefused { .. } | Fact::ConsumerClosed);
    if !context.events().any(|event| is_about_an_end(event.fact)) {
        return Ok(());
    }
    context.count_check();
    for errors in context.world.fatal_errors() {
        let NodeId::Consumer(number) = errors.node else {
            continue;
        };
        let Some(config) = context.world.consumer(number).map(Consumer::config) else {
            continue;
        };
        let by_settings = |is_allowed: bool| is_allowed.then_some(Waiver::Settings);
        let waiver = match errors.error {
            FatalError::Refused(ErrorCode::FencedInstanceId | ErrorCode::UnreleasedInstanceId) => {
                by_settings(!config.instance_id.is_empty())
            }
            FatalError::Refused(ErrorCode::GroupIdNotFound | ErrorCode::IllegalGeneration) => {
                // An action that deletes the group counts as one that moves its offsets.
                let may_be_deleted = context.history.script().has_moved(&config.group);
                let loss = context.history.group_loss(&config.group, context.world);
                loss.or(may_be_deleted.then_some(Waiver::Moved))
            }
            FatalError::Refused(ErrorCode::UnsupportedVersion) => {
                // `group.version` is 0, which is off, at some time in the run.
                by_settings(levels_of(Feature::Group, context.world.setup()).contains(&0))
            }
            FatalError::Refused(error) => by_settings(error.is_auth_error() && config.login.is_some()),
            FatalError::NoOffset(_) => {
                let mut settings = context.settings_so_far(errors.node);
                by_settings(
                    config.auto_offset_reset.is_none() || settings.any(|it| it.consumer.auto_offset_reset.is_none()),
                )
            }
            _ => continue,
        };
        // Without a waiver, nothing explains the error.
        if context.count_unless_waived(waiver) {
            return Err(InvariantError::new(format!(
                "{} has ended: {:?}",
                errors.node, errors.error
            )));
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use crate::tests::TestCluster;

    #[test]
    fn a_consumer_that_finds_its_group_full_is_noticed() {
        assert_eq!(
            TestCluster::violation_with(|setup| setup.broker.groups.max_size = 1),
            Some("consumers-stay")
        );
        assert_eq!(TestCluster::violation_with(|_| {}), None);
    }
}
