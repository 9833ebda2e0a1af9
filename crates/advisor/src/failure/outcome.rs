//! Works out what happens to one partition when brokers fail, with the election rules of the engine's controller.

use crate::cluster::NodeNumber;
use crate::state::{ClusterState, PartitionNow, PartitionShape, ReplicaSet, TopicState};
use partitura_engine::base::BrokerId;
use partitura_engine::server::controller::partition_change::{ElectionRules, Leadership, PartitionChange};
use partitura_engine::trace::Election;
use std::collections::BTreeMap;

/// A partition after a failure, once the controller has fenced the brokers.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct PartitionOutcome {
    /// The partition's leader afterwards.
    pub leader: Option<NodeNumber>,
    /// Whether the partition had a leader, and has none after the failure.
    pub goes_offline: bool,
    /// Whether the partition still has a leader, but has stopped acknowledging writes with `acks=all`.
    pub starts_refusing: bool,
    /// Whether the new leader was neither in the ISR nor an eligible leader replica.
    pub is_unclean: bool,
    /// Whether all replicas of the partition are on the failed brokers.
    pub is_only_replica: bool,
}

/// Works out the leader elections that follow broker failures in a cluster, and caches the results.
pub struct Elections<'s> {
    state: &'s ClusterState,
    cache: BTreeMap<Failure, Aftermath>,
}

/// The state of a partition before a failure, reduced to what the outcome depends on.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct PartitionBeforeFailure {
    shape: PartitionShape,
    down: ReplicaSet,
    needed: usize,
    is_unclean: bool,
}

/// All inputs that the outcome of a failure depends on. This is the cache key.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Failure {
    failed: ReplicaSet,
    has_controller: bool,
    before: PartitionBeforeFailure,
}

#[derive(Clone, Copy)]
struct Aftermath {
    leader: Option<BrokerId>,
    starts_refusing: bool,
    is_unclean: bool,
}

impl<'s> Elections<'s> {
    /// Starts with an empty cache.
    pub fn new(state: &'s ClusterState) -> Self {
        Self {
            state,
            cache: BTreeMap::new(),
        }
    }

    /// Returns what happens to `partition` if the brokers in `failed` fail together.
    pub fn outcome(&mut self, topic: &TopicState, partition: &PartitionNow, failed: &[NodeNumber]) -> PartitionOutcome {
        let before = self.before_failure(topic, partition);
        self.outcome_from(before, partition, failed)
    }

    /// Returns the state of `partition` before any failure, as input for `outcome_from`.
    pub(super) fn before_failure(&self, topic: &TopicState, partition: &PartitionNow) -> PartitionBeforeFailure {
        PartitionBeforeFailure {
            shape: PartitionShape::from_partition(partition),
            down: ReplicaSet::new(partition, &self.state.brokers.down),
            needed: topic.required_isr(partition, self.state.version),
            is_unclean: topic.is_unclean,
        }
    }

    pub(super) fn outcome_from(
        &mut self,
        before: PartitionBeforeFailure,
        partition: &PartitionNow,
        failed: &[NodeNumber],
    ) -> PartitionOutcome {
        let failure = Failure {
            failed: ReplicaSet::new(partition, failed),
            has_controller: self.state.brokers.has_controller_without(failed),
            before,
        };
        let after = *self.cache.entry(failure).or_insert_with(|| failure.aftermath());
        // A replica that a reassignment is adding only counts once it is in sync.
        let counts_as_replica = |id: &&NodeNumber| !partition.adding.contains(id) || partition.isr.contains(id);
        PartitionOutcome {
            leader: after
                .leader
                .map(|replica_index| partition.replicas[usize::from(replica_index.0)]),
            goes_offline: partition.leader.is_some() && after.leader.is_none(),
            starts_refusing: after.starts_refusing,
            is_unclean: after.is_unclean,
            is_only_replica: partition
                .replicas
                .iter()
                .filter(counts_as_replica)
                .all(|id| failed.contains(id)),
        }
    }
}

impl Failure {
    fn aftermath(self) -> Aftermath {
        let PartitionBeforeFailure {
            shape,
            down,
            needed,
            is_unclean,
        } = self.before;
        let mut before = shape.state();
        // Only the election matters here, so a reassignment in progress must not complete.
        before.adding = [].into();
        let accepted = before.leader.is_some() && !before.is_under_min_isr(needed);
        if !self.has_controller || before.leader.is_none() {
            // Only the controller changes an ISR, and the high watermark waits for all of its members.
            let leader = before.leader.filter(|leader| !self.failed.contains(*leader));
            let waits = before.isr.iter().any(|member| self.failed.contains(*member));
            return Aftermath {
                leader,
                starts_refusing: accepted && leader.is_some() && waits,
                is_unclean: false,
            };
        }
        let rules = ElectionRules {
            min_isr: needed,
            elr: true,
            unclean: is_unclean,
            bug: None,
        };
        let change = self
            .failed
            .iter()
            .fold(PartitionChange::new(&before, rules), PartitionChange::without);
        let next = change.build(|replica| !self.failed.contains(replica) && !down.contains(replica));
        let after = next.as_ref().map_or(&before, |next| &next.state);
        Aftermath {
            leader: after.leader,
            starts_refusing: accepted && after.is_under_min_isr(needed),
            is_unclean: matches!(
                next.as_ref().map(|next| next.leadership),
                Some(Leadership::Elected(_, Election::Unclean))
            ),
        }
    }
}
