//! The zones of a cluster: its racks, or a guess from where the replicas are.

use crate::cluster::NodeNumber;
use crate::state::{ClusterState, TopicOrigin};
use partitura_format::joined;
use std::collections::BTreeMap;

/// Zones are only guessed for clusters with at most this many brokers.
const MAX_BROKERS: usize = 1_000;

/// Brokers that can fail together.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Zone {
    /// The `broker.rack` of its brokers, if one is known.
    pub name: Option<String>,
    /// The zone's brokers, ascending.
    pub brokers: Vec<NodeNumber>,
    /// Whether the zone was guessed from the replica placement.
    pub is_guess: bool,
}

impl Zone {
    /// The zone's label, such as `Zone a (1, 4)`.
    pub fn label(&self) -> String {
        let name = self.name.as_ref().map_or_else(String::new, |name| format!("{name} "));
        format!("Zone {name}({})", joined(&self.brokers, ", "))
    }
}

/// Returns the racks if every broker has one. Otherwise guesses the zones, because a topic describe prints no racks:
/// brokers of one rack never share a partition, unless it has more replicas than there are racks (KIP-36). Returns no
/// zones unless the placement has exactly that pattern.
pub fn zones(state: &ClusterState) -> Vec<Zone> {
    let ids = &state.brokers.ids;
    let racks = &state.brokers.racks;
    let zone = |brokers: Vec<NodeNumber>, is_guess| Zone {
        name: brokers.iter().find_map(|id| racks.get(id).cloned()),
        brokers,
        is_guess,
    };
    if racks.len() == ids.len() {
        let by_rack = grouped_by(ids, |index| &racks[&ids[index]]);
        return by_rack.into_values().map(|brokers| zone(brokers, false)).collect();
    }
    if ids.len() > MAX_BROKERS {
        return Vec::new();
    }
    let mut is_partner = vec![vec![false; ids.len()]; ids.len()];
    let mut broker_indexes = Vec::new();
    let described = state
        .topics
        .iter()
        .filter(|topic| topic.origin == TopicOrigin::Described);
    for partition in described.flat_map(|topic| &topic.partitions) {
        broker_indexes.clear();
        broker_indexes.extend(partition.replicas.iter().filter_map(|id| ids.binary_search(id).ok()));
        for &one in &broker_indexes {
            broker_indexes
                .iter()
                .for_each(|&other| is_partner[one][other] |= one != other);
        }
    }
    let strangers = |index: usize| -> Vec<NodeNumber> {
        let others = ids.iter().zip(&is_partner[index]);
        others
            .filter(|(_, is_partner)| !**is_partner)
            .map(|(id, _)| *id)
            .collect()
    };
    let guessed = grouped_by(ids, strangers);
    let fits = guessed.len() > 1 && guessed.iter().all(|(strangers, own)| strangers == own && own.len() > 1);
    guessed
        .into_values()
        .filter(|_| fits)
        .map(|brokers| zone(brokers, true))
        .collect()
}

fn grouped_by<K: Ord>(ids: &[NodeNumber], key: impl Fn(usize) -> K) -> BTreeMap<K, Vec<NodeNumber>> {
    let mut groups: BTreeMap<K, Vec<NodeNumber>> = BTreeMap::new();
    for (index, id) in ids.iter().enumerate() {
        groups.entry(key(index)).or_default().push(*id);
    }
    groups
}
