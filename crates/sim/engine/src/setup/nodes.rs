//! Nodes and sets of nodes in actions: `b3`, `ctrl1`, `b1,p`, `all`.

use super::decimal;
use crate::base::{NodeId, NodeSet, System};

/// Parses the name of one node, such as `b3` or `ctrl1`. `None` if it is invalid.
pub(crate) fn parse_node(text: &str) -> Option<NodeId> {
    // Pulsar has no process in the simulation, but an action can crash one of its brokers.
    let can_fail = |system: &System| system.is_process() || *system == System::Pulsar;
    if let Some(system) = System::ALL
        .into_iter()
        .filter(can_fail)
        .find(|system| system.name() == text)
    {
        return Some(NodeId::System(system));
    }
    NodeSet::KINDS.iter().find_map(|kind| {
        let prefix = kind.prefix;
        let number = text.strip_prefix(prefix)?;
        // `app` stands for all real clients, which cannot be named one by one. A number has no sign and no leading 0.
        let is_plain = prefix != "app" && number.bytes().all(|b| b.is_ascii_digit()) && !number.starts_with('0');
        let number: u8 = number.parse().ok()?;
        // A replacement consumer gets a new number, so consumer numbers can exceed the maximum.
        let is_in_range = number <= kind.max_number || prefix == "c";
        (is_plain && is_in_range).then(|| (kind.node)(number))
    })
}

/// Reads a set of nodes in the form in which [`NodeSet`] displays it.
///
/// # Errors
///
/// Returns a message that names the first invalid part.
pub(crate) fn parse_node_set(text: &str) -> Result<NodeSet, String> {
    let mut set = NodeSet::default();
    for part in text.split(',').map(str::trim) {
        // A part is one node (`b3`), all of a kind (`b`), or `all`. A set cannot hold a system such as Connect, so that
        // gives the empty set, which is rejected.
        let one = parse_node(part)
            .map(NodeSet::only)
            .filter(|set| *set != NodeSet::default());
        let all_of_kind = || {
            let kind = NodeSet::KINDS.iter().find(|kind| kind.prefix == part)?;
            Some((1..=kind.max_number).map(kind.node).collect())
        };
        let all = (part == "all").then_some(NodeSet::ALL);
        let Some(nodes) = one.or(all).or_else(all_of_kind) else {
            return Err(format!(
                "\"{}\" is not a node: write b3, p1, c2 or ctrl1, or b, p, c, ctrl or all for all of them",
                decimal::shorten(part)
            ));
        };
        set = set.union(nodes);
    }
    Ok(set)
}

/// Returns the first node in the set whose number is higher than `have(node)`. A kind as a whole, such as `b`, is
/// always valid.
pub(crate) fn too_high(set: NodeSet, have: impl Fn(NodeId) -> u8) -> Option<NodeId> {
    set.parts().into_iter().find(|node| node.number() > have(*node))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sets_are_read_as_they_are_written() {
        for text in ["b3", "b1,b3", "p", "ctrl,b2,p1", "c7,c12", "all", "ctrl2", "ctrl,b,p"] {
            assert_eq!(parse_node_set(text).unwrap().to_string(), text);
        }
        assert_eq!(parse_node_set(" p , b1").unwrap().to_string(), "b1,p");
        assert_eq!(parse_node_set("ctrl,b,p,c,s,app"), Ok(NodeSet::ALL));
    }

    #[test]
    fn consumers_above_64_are_only_in_the_set_of_all_consumers() {
        let late = parse_node("c70").unwrap();
        assert_eq!(
            ["c64", "ctrl", "c"].map(|set| parse_node_set(set).unwrap().contains(late)),
            [false, false, true]
        );
    }

    #[test]
    fn invalid_nodes_are_reported() {
        for wrong in [
            "", "b0", "b17", "x1", "b-1", "b01", "user", "b1,,b2", "b1b2", "B1", "ctrl9", "c256", "p999",
        ] {
            assert!(parse_node_set(wrong).unwrap_err().contains("is not a node"), "{wrong}");
        }
        assert_eq!(parse_node("b3"), Some(NodeId::Broker(3)));
        assert_eq!((parse_node("b"), parse_node("all")), (None, None));
    }
}
