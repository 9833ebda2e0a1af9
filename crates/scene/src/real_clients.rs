//! What a picture can say about real clients.

use partitura_engine::base::NodeId;
use partitura_engine::sim::Focus;

/// A `client.id` as a label. It can be empty, or of any length.
pub(crate) fn client_name(client_id: &str) -> String {
    const LONGEST: usize = 18;
    match client_id.char_indices().nth(LONGEST) {
        _ if client_id.is_empty() => "no client.id".to_owned(),
        Some((end, _)) => format!("{}…", &client_id[..end]),
        None => client_id.to_owned(),
    }
}

/// The `client.id` of a real consumer, or the number of a simulated one.
pub(crate) fn consumer_name(client_id: Option<&str>, node: NodeId) -> String {
    client_id.map_or_else(|| format!("consumer {}", node.number()), client_name)
}

/// Whether no simulated producer writes to the topic. No broker knows the buffer or the partitioner of a real one.
#[must_use]
pub fn has_only_real_producers(topic: Focus) -> bool {
    topic.setup().serves_clients && topic.topic().producers == 0
}

/// The real clients that have written to the topic: `shop and 2 more`. `None` if there are none.
pub(crate) fn producer_names(topic: Focus) -> Option<String> {
    let mut all = topic.real_producers();
    let first = client_name(all.next()?);
    Some(match all.count() + usize::from(topic.topic().producers) {
        0 => first,
        more => format!("{first} and {more} more"),
    })
}

/// The group with its real members: `group of clerk and 2 more`. `None` if it has none.
pub(crate) fn member_names(group: Focus) -> Option<String> {
    let members = group.own_real_members();
    let first = client_name(members.first()?.client_id);
    Some(match members.len() - 1 + group.own_apps().count() {
        0 => format!("group of {first}"),
        more => format!("group of {first} and {more} more"),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn any_client_id_makes_a_short_label() {
        assert_eq!(client_name(""), "no client.id");
        assert_eq!(client_name("shop"), "shop");
        assert_eq!(client_name(&"é".repeat(5_000)), "é".repeat(18) + "…");
    }
}
