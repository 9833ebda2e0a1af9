//! What stops if a broker fails, by the election rules of the engine's controller.

use crate::{Cluster, Partition, PartitionList, Severity, Statement, Topic};
use partitura_engine::base::BrokerId;
use partitura_engine::server::controller::partition_change::{ElectionRules, Leadership, PartitionChange};
use partitura_engine::trace::Election;
use partitura_engine::wire::effective_min_isr;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

/// What changes if one broker fails, once the controller has fenced it. A partition that is offline already, or refuses
/// writes already, is not listed as such.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct BrokerFailure {
    /// The broker that fails.
    pub broker: u32,
    /// Whether the broker is assumed to be down already, so that nothing changes.
    pub is_down: bool,
    /// The partitions that have no leader afterwards.
    pub offline: PartitionList,
    /// The partitions that get a leader that was not in sync, and so can lose records.
    pub unclean: PartitionList,
    /// The partitions that have a leader afterwards, but refuse writes with `acks=all`.
    pub under_min_isr: PartitionList,
    /// The partitions that lose an in-sync replica, and whose `min.insync.replicas` is unknown.
    pub unknown: PartitionList,
    /// The partitions that get another leader.
    pub new_leader: PartitionList,
}

impl BrokerFailure {
    /// Works out the failure of each broker, in the order of their ids.
    pub(crate) fn all(cluster: &Cluster) -> Vec<Self> {
        let down = cluster.brokers_down();
        let without_effect = |broker| Self {
            broker,
            is_down: down.contains(&broker),
            ..Self::default()
        };
        let brokers = cluster.brokers().into_iter();
        let mut failures: BTreeMap<u32, Self> = brokers.map(|broker| (broker, without_effect(broker))).collect();

        // Only the loss of an in-sync replica changes a partition.
        for topic in &cluster.topics {
            for partition in topic.partitions.iter().filter(|partition| partition.leader.is_some()) {
                for broker in &partition.isr {
                    if let Some(failure) = failures.get_mut(broker) {
                        failure.add(topic, partition, &down);
                    }
                }
            }
        }
        failures.into_values().collect()
    }

    /// Lists `partition` under each effect that this failure has on it. `down` has the brokers that are down already.
    fn add(&mut self, topic: &Topic, partition: &Partition, down: &BTreeSet<u32>) {
        // Run the election of the simulator's controller on the imported state.
        let mut before = partition.state();
        // Only the election matters here, so a reassignment in progress must not complete.
        before.adding = [].into();
        let rules = ElectionRules {
            // Assuming 1 for an unknown minimum is safe: it decides only whether the failed broker joins the ELR, and
            // that broker cannot lead anyway.
            min_isr: effective_min_isr(topic.min_isr.unwrap_or(1) as usize, partition.replicas.len()),
            elr: true,
            unclean: topic.is_unclean,
            bug: None,
        };
        let Some(failed) = partition.replica(self.broker) else {
            return;
        };
        let is_running = |replica: BrokerId| replica != failed && !down.contains(&partition.broker(replica));
        // `None` if the partition does not change.
        let Some(next) = PartitionChange::new(&before, rules).without(failed).build(is_running) else {
            return;
        };

        let add_to = |list: &mut PartitionList| list.push(&topic.name, partition.index);
        match next.leadership {
            Leadership::Lost => return add_to(&mut self.offline),
            Leadership::Elected(_, election) => {
                add_to(&mut self.new_leader);
                if election == Election::Unclean {
                    add_to(&mut self.unclean);
                }
            }
            Leadership::Kept | Leadership::Renewed => {}
        }
        // `None` means that it depends on a `min.insync.replicas` which the imported output lacks.
        match (topic.accepts_writes(&before), topic.accepts_writes(&next.state)) {
            (Some(true), Some(false)) => add_to(&mut self.under_min_isr),
            (_, None) => add_to(&mut self.unknown),
            _ => {}
        }
    }

    /// Describes the failure, with the worst effect first.
    pub fn statements(&self) -> Vec<Statement> {
        if self.is_down {
            let text = "It is in sync for no partition that has a leader, so it is assumed to be down already.";
            return vec![Statement::new(Severity::Warning, text)];
        }
        let unclean = "an unclean leader, and can lose acknowledged records.";
        let harms = [
            Statement::about(&self.unclean, Severity::Broken, ["gets", "get"], unclean),
            Statement::about(&self.offline, Severity::Broken, ["goes", "go"], "offline."),
            Statement::refusing(&self.under_min_isr),
            Statement::unknown(&self.unknown),
        ];
        let mut statements: Vec<Statement> = harms.into_iter().flatten().collect();
        if statements.is_empty() {
            let text = "Nothing stops for longer than the failover.";
            statements.push(Statement::new(Severity::Ok, text));
        }
        let new_leader = Statement::about(&self.new_leader, Severity::Ok, ["gets", "get"], "a new leader.");
        statements.extend(new_leader);
        statements
    }
}
