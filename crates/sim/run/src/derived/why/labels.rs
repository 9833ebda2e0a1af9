//! Names of nodes, partitions and reasons in sentences.

use partitura_engine::base::{BrokerId, NodeId, NodeSet, PartitionId, TopicId};
use partitura_engine::trace::{Names, Reason, Style};
use tiny_sort::stable::sort_by_key;

/// The names needed to describe nodes, topics and partitions in the text about a run.
#[derive(Clone, Copy)]
pub struct Labels<'a> {
    /// The names of topics and keys by id.
    pub names: Names<'a>,
    /// The topic in the picture. Its partitions have short names such as `P2`.
    pub topic: Option<TopicId>,
}

/// The name of a client in a sentence, such as `consumer 3`. For a node that may be a broker, use [`Style::node`].
#[must_use]
pub fn node(node: NodeId) -> String {
    let (kind, number) = match node {
        NodeId::User => return "the scenario".to_owned(),
        NodeId::Controller(n) => ("controller", n),
        NodeId::Broker(n) => ("broker", n),
        NodeId::External(n) => ("real client", n),
        NodeId::Producer(n) => ("producer", n),
        NodeId::Consumer(n) => ("consumer", n),
        NodeId::Relay(n) => ("the producer of consumer", n),
        NodeId::System(system) => return system.title().to_owned(),
        NodeId::ShareConsumer(n) => ("share consumer", n),
    };
    format!("{kind} {number}")
}

/// The names of the nodes in a set. A large set gets a summary.
fn nodes(set: NodeSet, labels: &Labels) -> String {
    let name = |of: NodeId| match of.number() {
        // The number 0 stands for all nodes of a kind, as in `the brokers`.
        0 => format!("the {}", node(of).replace(" 0", "s")),
        _ => labels.node(of),
    };
    let mut parts = set.parts();
    // Brokers come first.
    sort_by_key(&mut parts, |of| !matches!(of, NodeId::Broker(_)));
    let named: Vec<String> = parts.into_iter().map(name).collect();
    match named.len() {
        0 => "no node".to_owned(),
        1..=3 => named.join(", "),
        _ => "all others".to_owned(),
    }
}

/// Partition names as on the page: `P2`, or `__consumer_offsets-12` for a partition of another topic.
impl Style for Labels<'_> {
    fn names(&self) -> Names<'_> {
        self.names
    }

    fn node(&self, of: NodeId) -> String {
        match of {
            NodeId::Broker(index) => format!("broker {}", self.names.brokers.of(BrokerId(index))),
            NodeId::External(number) if let Some(id) = self.names.dictionary.find_client_id(number) => {
                format!("client “{}”", id.chars().take(40).collect::<String>())
            }
            _ => node(of),
        }
    }

    fn nodes(&self, set: NodeSet) -> String {
        nodes(set, self)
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
    use partitura_engine::base::{BrokerIds, Dictionary};

    #[test]
    fn a_few_nodes_are_listed_by_name_and_a_full_set_is_all_others() {
        let names = Names {
            dictionary: &Dictionary::default(),
            topics: &[],
            brokers: BrokerIds::PLAIN,
        };
        let labels = Labels { names, topic: None };
        let nodes = |set| labels.nodes(set);
        let set = |names: &[NodeId]| nodes(names.iter().copied().collect());
        assert_eq!(
            set(&[NodeId::Broker(3), NodeId::Controller(3)]),
            "broker 3, controller 3"
        );
        assert_eq!(set(&[]), "no node");
        assert_eq!(nodes(NodeSet::ALL), "all others");
        let others = (1..=2)
            .map(NodeId::Broker)
            .chain((1..=u8::MAX).map(NodeId::Consumer))
            .chain((1..=24).map(NodeId::Producer));
        assert_eq!(nodes(others.collect()), "all others");
        assert_eq!(nodes((1..=24).map(NodeId::Producer).collect()), "the producers");
    }
}
