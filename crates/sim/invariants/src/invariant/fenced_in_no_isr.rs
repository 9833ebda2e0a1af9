//! Fenced brokers are in no ISR.

use crate::{CheckContext, InvariantError};

/// **A fenced broker neither leads nor is in an ISR**, according to the controller. Exception:
/// without eligible leader replicas an ISR never becomes empty, so its last member stays even if
/// it is fenced (`ReplicationControlManager.handleBrokerFenced`).
pub(super) fn check(context: &CheckContext) -> Result<(), InvariantError> {
    if !context.history.image_changed() {
        return Ok(());
    }
    let image = context.world.authoritative_image();
    let last_may_stay = !context.history.has_eligible_leaders();
    for (id, state) in image.partitions.iter() {
        context.count_check();
        let fenced = |broker| image.brokers.get(broker).is_none_or(|state| state.fenced);
        let may_stay = last_may_stay && state.isr.len() == 1;
        let in_isr = if may_stay {
            None
        } else {
            state.isr.iter().find(|broker| fenced(broker))
        };
        let leads = state.leader.as_ref().filter(|leader| fenced(leader));
        if let Some(broker) = leads.or(in_isr) {
            let what = if leads.is_some() { "leads" } else { "is in the ISR of" };
            let partition = context.name_of(*id);
            return Err(InvariantError::new(format!(
                "{broker} is fenced, and {what} {partition}"
            )));
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use crate::tests::TestCluster;
    use partitura_engine::base::NodeId;
    use partitura_engine::command::ProcessFault;
    use partitura_engine::node::Bug;
    use partitura_engine::sim::Command;

    #[test]
    fn a_fenced_broker_in_the_isr_is_noticed() {
        let crash = Command::Process {
            node: NodeId::Broker(1),
            fault: ProcessFault::Crash,
        };
        let sick = |bug| {
            TestCluster::violation_with(|setup| {
                setup.bug = bug;
                setup.controller.broker_session_timeout_us = 2_500_000;
                setup.commands = vec![(4_000_000, crash.clone())];
            })
        };
        assert_eq!(sick(Some(Bug::FencedStaysInIsr)), Some("fenced-in-no-isr"));
        assert_eq!(sick(None), None);
    }
}
