//! Lagging replicas leave the ISR.

use crate::{CheckContext, Invariant, InvariantError};
use partitura_engine::base::{BrokerId, Micros, PartitionId};
use partitura_engine::setup::Setup;
use partitura_engine::trace::Fact;
use std::collections::BTreeMap;

/// **A replica that has not caught up for `replica.lag.time.max.ms` leaves the ISR, or its leader has proposed that.**
/// The leader checks every half of that time (`ReplicaManager.maybeShrinkIsr`), so the removal may be that much late.
/// Holds under all settings, while the leader's process is not paused.
#[derive(Debug)]
pub(super) struct Rule {
    lag_time_max_us: Micros,
    /// For each leader and partition: a lagging ISR member that the leader has not noticed yet, and the time since when
    /// it lags.
    behind: BTreeMap<(BrokerId, PartitionId), (BrokerId, Micros)>,
}

impl Rule {
    /// Uses the cluster's `replica.lag.time.max.ms`.
    pub(super) fn new(setup: &Setup) -> Self {
        Self {
            lag_time_max_us: setup.broker.replica_lag_time_max_us,
            behind: BTreeMap::new(),
        }
    }
}

impl Invariant for Rule {
    /// Checks that a leader proposes in time to remove a follower that has not caught up for `replica.lag.time.max.ms`.
    /// `behind` has the lagging follower of each leader and partition, and when it was first seen to lag.
    fn check(&mut self, context: &CheckContext) -> Result<(), InvariantError> {
        let now = context.world.now();
        for event in context.events() {
            // A leader could not shrink its ISRs while it was paused or down, so its clocks start again.
            if matches!(event.fact, Fact::ProcessResumed | Fact::BrokerStarted) {
                self.behind
                    .retain(|(leader, _), _| partitura_engine::base::NodeId::from(*leader) != event.node);
            }
        }
        // Only a broker that has handled an input in this step can have noticed anything.
        let touched = context.touched_brokers();
        for broker in touched.filter(|broker| context.world.is_running(broker.id().into())) {
            let leader = broker.id();
            for (id, replica) in broker.replicas() {
                let Some(lagging) = replica.lagging_member(leader, now, self.lag_time_max_us) else {
                    self.behind.remove(&(leader, id));
                    continue;
                };
                // A partition has one ISR proposal in flight at a time, and the next one waits for the response.
                if broker.has_proposed(id) {
                    self.behind.remove(&(leader, id));
                    continue;
                }

                context.count_check();
                // The leader checks its ISRs every half of `replica.lag.time.max.ms`, so it may take that long to
                // notice. It gets one more millisecond as a margin.
                let (known_lagging, since) = *self.behind.entry((leader, id)).or_insert((lagging, now));
                if known_lagging != lagging {
                    self.behind.insert((leader, id), (lagging, now));
                } else if now - since > self.lag_time_max_us / 2 + 1_000 {
                    let partition = context.name_of(id);
                    return Err(InvariantError::new(format!(
                        "{lagging} is behind in {partition} for more than {} ms, and {leader} has it in its ISR",
                        (self.lag_time_max_us + now - since) / 1000,
                    )));
                }
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use crate::tests::TestCluster;
    use partitura_engine::base::NodeId;
    use partitura_engine::command::ProcessFault;
    use partitura_engine::node::Bug;
    use partitura_engine::sim::Command;

    #[test]
    fn a_lagging_follower_in_the_isr_is_noticed() {
        let pause = Command::Process {
            node: NodeId::Broker(1),
            fault: ProcessFault::Pause,
        };
        let sick = |bug| {
            TestCluster::violation_with(|setup| {
                setup.bug = bug;
                setup.broker.replica_lag_time_max_us = 1_000_000;
                setup.topics[0].partitions = 3;
                setup.commands = vec![(4_000_000, pause.clone())];
            })
        };
        assert_eq!(sick(Some(Bug::IsrNeverShrinks)), Some("lagging-leaves-isr"));
        assert_eq!(sick(None), None);
    }
}
