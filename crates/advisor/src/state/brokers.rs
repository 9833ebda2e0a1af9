//! Which brokers there are, which of them are down, and which are controllers, too.

use crate::cluster::{Cluster, Leader, NodeNumber};
use partitura_engine::setup::Setting;
use std::collections::BTreeMap;
use tiny_sort::stable::sort;

/// The maximum number of brokers to generate for a file that states only their number.
const MAX_MADE_UP: u32 = 1_000;

/// The brokers of a pasted cluster: their ids and racks, which are down, and the controller quorum.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct BrokerStates {
    /// The brokers' ids, ascending. There is at least one.
    pub ids: Vec<NodeNumber>,
    /// The number of brokers, if the pasted texts show it.
    pub count: Option<u32>,
    /// Whether all ids come from the pasted texts, so that none is generated.
    pub knows_ids: bool,
    /// The brokers that are taken to be down: a text says so, or they are in no ISR.
    pub down: Vec<NodeNumber>,
    /// Whether the pasted texts show which brokers are down. Partitions alone cannot show it if none has a leader.
    pub knows_down: bool,
    /// Whether some broker in `down` is only assumed to be down, because it is in no ISR.
    pub is_down_inferred: bool,
    /// The brokers that one text reports as down and another lists in an ISR. They are assumed to be running.
    pub disputed: Vec<NodeNumber>,
    /// The rack of each broker that has one.
    pub racks: BTreeMap<NodeNumber, String>,
    /// The controllers, if they are known.
    pub quorum: Option<Quorum>,
    /// Whether a file declares different brokers from those that host the partitions. The partitions then take
    /// precedence.
    pub has_other_declared: bool,
}

/// The voters of a KRaft quorum.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Quorum {
    /// The number of voters.
    pub size: u32,
    /// The ids of the brokers that are also voters (combined mode), ascending.
    pub combined: Vec<NodeNumber>,
    /// The ids of the dedicated controllers, as far as they are known.
    pub separate: Vec<NodeNumber>,
    /// The controllers that do not answer, ascending.
    pub silent: Vec<NodeNumber>,
}

/// The evidence that a partition gives about whether a broker is running. A later variant takes precedence.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Evidence {
    /// The broker has a replica, and nothing else is known.
    HasReplica,
    OutOfSync,
    Runs,
}

impl BrokerStates {
    pub(super) fn made_up(count: u32) -> Self {
        Self {
            ids: (1..=count).collect(),
            count: None,
            knows_ids: false,
            down: Vec::new(),
            knows_down: false,
            is_down_inferred: false,
            disputed: Vec::new(),
            racks: BTreeMap::new(),
            quorum: None,
            has_other_declared: false,
        }
    }

    pub(super) fn from_cluster(cluster: &Cluster) -> Self {
        let known = &cluster.brokers;
        let evidence_by_broker = evidence_by_broker(cluster);
        let is_whole = known.count.is_some_and(|count| count as usize == known.named.len());
        let has_other_declared =
            known.is_declared && is_whole && evidence_by_broker.keys().any(|id| !known.named.contains_key(id));
        let count = known.count.filter(|_| !has_other_declared);
        // One `server.properties` names a broker, but no cluster.
        let are_named_here = count.is_some() || !(evidence_by_broker.is_empty() || has_other_declared);
        let named = known
            .named
            .iter()
            .filter(|(_, broker)| are_named_here || broker.is_up.is_some());
        let mut ids: Vec<NodeNumber> = evidence_by_broker
            .keys()
            .chain(named.map(|(id, _)| id))
            .copied()
            .collect();
        sort(&mut ids);
        ids.dedup();

        let is_known = count.is_some() || !ids.is_empty();
        let max_replication_factor = cluster.topics.values().filter_map(|topic| topic.replication_factor);
        let by_default = known
            .settings
            .number(Setting::DEFAULT_REPLICATION_FACTOR)
            .map(|factor| factor as u32);
        let enough = max_replication_factor.chain(by_default).fold(3, u32::max);
        let wanted = count
            .or((!is_known).then_some(enough))
            .unwrap_or(0)
            .clamp(1, MAX_MADE_UP);
        let knows_ids = ids.len() >= wanted as usize;
        let first_free = ids.last().map_or(1, |last| last.saturating_add(1));
        ids.extend((first_free..=NodeNumber::MAX).take((wanted as usize).saturating_sub(ids.len())));

        let is_up = |id: &NodeNumber| known.named.get(id).and_then(|broker| broker.is_up);
        let is_down = |id: &&NodeNumber| match evidence_by_broker.get(id) {
            Some(Evidence::Runs) => false,
            _ if is_up(id).is_some() => is_up(id) == Some(false),
            evidence => evidence == Some(&Evidence::OutOfSync),
        };
        let shows_isr =
            |topic: &crate::cluster::Topic| topic.partitions.iter().any(|partition| partition.isr.is_some());
        let racks = ids
            .iter()
            .filter_map(|id| Some((*id, known.named.get(id)?.rack.clone()?)));
        Self {
            count: is_known.then(|| count.unwrap_or(0).max(ids.len() as u32)),
            knows_ids,
            down: ids.iter().filter(is_down).copied().collect(),
            knows_down: ids.iter().any(|id| is_up(id).is_some())
                || (evidence_by_broker.values().any(|evidence| *evidence == Evidence::Runs)
                    && cluster.topics.values().any(shows_isr)),
            is_down_inferred: ids.iter().filter(is_down).any(|id| is_up(id).is_none()),
            disputed: ids
                .iter()
                .filter(|id| is_up(id) == Some(false) && !is_down(id))
                .copied()
                .collect(),
            racks: racks.collect(),
            quorum: quorum(cluster, &ids),
            has_other_declared,
            ids,
        }
    }

    /// Whether a broker is taken to be down.
    pub fn is_down(&self, broker: NodeNumber) -> bool {
        self.down.binary_search(&broker).is_ok()
    }

    /// Whether a majority of the controllers still runs after the brokers in `failed` go down (KIP-595). True if the
    /// quorum is not known.
    pub fn has_controller_without(&self, failed: &[NodeNumber]) -> bool {
        self.quorum.as_ref().is_none_or(|quorum| {
            let running = quorum.combined.iter().filter(|id| !quorum.silent.contains(id));
            let gone = running.filter(|id| failed.contains(id) || self.is_down(**id)).count() + quorum.silent.len();
            2 * (gone as u64) < u64::from(quorum.size)
        })
    }

    /// Returns `count` ids for new brokers, which no broker or controller uses yet.
    pub(crate) fn free_ids(&self, count: usize) -> Vec<NodeNumber> {
        let controllers = self.quorum.iter().flat_map(|quorum| &quorum.separate);
        let is_free = |id: &NodeNumber| !self.ids.contains(id) && controllers.clone().all(|other| other != id);
        let first = self.ids.first().copied().filter(|first| *first < 1 << 30).unwrap_or(0);
        (first..).filter(is_free).take(count).collect()
    }
}

fn evidence_by_broker(cluster: &Cluster) -> BTreeMap<NodeNumber, Evidence> {
    let mut evidence_by_broker = BTreeMap::new();
    for partition in cluster.topics.values().flat_map(|topic| &topic.partitions) {
        for replica in &partition.replicas {
            let evidence = match (partition.leader, &partition.isr) {
                (Leader::Broker(leader), _) if leader == *replica => Evidence::Runs,
                // A replica that is being added is not in sync yet, which says nothing about its broker.
                _ if partition.adding.contains(replica) => Evidence::HasReplica,
                (Leader::None, _) => Evidence::OutOfSync,
                (_, Some(isr)) if isr.contains(replica) => Evidence::Runs,
                (_, Some(_)) => Evidence::OutOfSync,
                (_, None) => Evidence::HasReplica,
            };
            let known = evidence_by_broker.entry(*replica).or_insert(evidence);
            *known = evidence.max(*known);
        }
    }
    evidence_by_broker
}

fn quorum(cluster: &Cluster, brokers: &[NodeNumber]) -> Option<Quorum> {
    let controllers = cluster
        .controllers
        .as_ref()
        .filter(|controllers| controllers.count > 0)?;
    let (mut combined, separate): (Vec<_>, _) = controllers.ids.iter().partition(|id| brokers.contains(id));
    if controllers.ids.is_empty() {
        combined = brokers.iter().copied().take(controllers.combined as usize).collect();
    }
    sort(&mut combined);
    let is_silent = |id: &&NodeNumber| cluster.silent_controllers.iter().flatten().any(|silent| silent == *id);
    Some(Quorum {
        size: controllers.count,
        silent: controllers.ids.iter().filter(is_silent).copied().collect(),
        combined,
        separate,
    })
}
