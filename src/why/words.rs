//! Names of nodes, partitions and reasons in sentences.

use partitura_engine::base::{NodeId, NodeSet, PartitionId, TopicId};
use partitura_engine::trace::{Names, Reason, Style};

/// The data of a run that sentences need.
#[derive(Clone, Copy)]
pub struct Words<'a> {
    /// The names of topics and keys by id.
    pub names: Names<'a>,
    /// The topic on the stage. Its partitions have short names such as `P2`.
    pub topic: Option<TopicId>,
}

/// The name of a node in a sentence, such as `broker 3`.
#[must_use]
pub fn node(node: NodeId) -> String {
    let (kind, number) = match node {
        NodeId::User => return "the scenario".to_owned(),
        NodeId::Controller(n) => ("controller", n),
        NodeId::Broker(n) => ("broker", n),
        NodeId::Producer(n) => ("producer", n),
        NodeId::Consumer(n) => ("consumer", n),
        NodeId::Relay(n) => ("the producer of consumer", n),
        NodeId::Queue => return "the work queue".to_owned(),
        NodeId::Worker(n) => ("worker", n),
        NodeId::ShareConsumer(n) => ("share consumer", n),
    };
    format!("{kind} {number}")
}

/// The names of the nodes in a set. A large set gets a summary.
fn nodes(set: NodeSet) -> String {
    let has = |n: u8, of: fn(u8) -> NodeId| set.contains(of(n));
    let clients = |of: fn(u8) -> NodeId, all: &str, text: &mut Vec<String>| {
        let some: Vec<u8> = (1..=16).filter(|n| has(*n, of)).collect();
        if some.len() == 16 {
            text.push(all.to_owned());
        } else {
            text.extend(some.into_iter().map(|n| node(of(n))));
        }
    };
    let mut named = Vec::new();
    for (of, most) in [(NodeId::Broker as fn(u8) -> NodeId, 9), (NodeId::Controller, 5)] {
        named.extend((1..=most).filter(|n| has(*n, of)).map(|n| node(of(n))));
    }
    clients(NodeId::Producer, "the producers", &mut named);
    clients(NodeId::Consumer, "the consumers", &mut named);
    clients(NodeId::ShareConsumer, "the share consumers", &mut named);
    match named.len() {
        0 => "no node".to_owned(),
        1..=3 => named.join(", "),
        _ => "all others".to_owned(),
    }
}

/// Partition names as on the page: `P2`, or `__consumer_offsets-12` for a partition of another topic.
impl Style for Words<'_> {
    fn names(&self) -> Names<'_> {
        self.names
    }

    fn node(&self, of: NodeId) -> String {
        node(of)
    }

    fn nodes(&self, set: NodeSet) -> String {
        nodes(set)
    }

    fn partition(&self, partition: PartitionId) -> String {
        if Some(partition.topic) == self.topic {
            format!("P{}", partition.index)
        } else {
            self.names.partition(partition)
        }
    }

    fn reason(&self, reason: Reason) -> &'static str {
        reason.words()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_few_nodes_are_listed_by_name_and_a_full_set_is_all_others() {
        let set = |names: &[NodeId]| nodes(names.iter().copied().collect());
        assert_eq!(
            set(&[NodeId::Broker(3), NodeId::Controller(3)]),
            "broker 3, controller 3"
        );
        assert_eq!(set(&[]), "no node");
        assert_eq!(nodes(NodeSet::ALL), "all others");
        let others = (1..=2)
            .map(NodeId::Broker)
            .chain((1..=64).map(NodeId::Consumer))
            .chain((1..=16).map(NodeId::Producer));
        assert_eq!(nodes(others.collect()), "all others");
        assert_eq!(nodes((1..=16).map(NodeId::Producer).collect()), "the producers");
    }
}
