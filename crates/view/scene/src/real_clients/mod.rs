//! Display names for real clients in pictures.

use partitura_engine::base::NodeId;
use partitura_engine::sim::{Focus, World};
use partitura_format::shortened_among;

/// The maximum length of a `client.id` on a card, in characters.
pub(crate) const SHORT_NAME: usize = 19;
/// The maximum length of a `client.id` in a list or a sentence, in characters.
pub(crate) const LONG_NAME: usize = 36;

/// Formats a `client.id`, which can be empty or of any length, as a label of at most `max_chars` characters.
pub(crate) fn client_name(world: &World, client_id: &str, max_chars: usize) -> String {
    match client_id {
        "" => "no client.id".to_owned(),
        _ => shortened_among(client_id, &world.dictionary().client_ids(), max_chars),
    }
}

/// The name of a real consumer, or the number of a simulated one.
pub(crate) fn consumer_name(real_name: Option<String>, node: NodeId) -> String {
    real_name.unwrap_or_else(|| format!("consumer {}", node.number()))
}

/// Whether the run serves real clients and no simulated producer writes to the topic. A broker cannot see the buffer or
/// the partitioner of a real producer.
#[must_use]
pub fn has_only_real_producers(topic: Focus) -> bool {
    topic.setup().serves_clients && topic.topic().producers == 0
}

/// The real clients that have written to the topic: `shop and 2 more`. `None` if there are none.
pub(crate) fn producer_names(topic: Focus) -> Option<String> {
    let mut all = topic.real_producers();
    let first = client_name(&topic, all.next()?, SHORT_NAME);
    Some(and_more(first, all.count() + usize::from(topic.topic().producers)))
}

/// The group with its real members: `group of clerk and 2 more`. `None` if it has none.
pub(crate) fn member_names(group: Focus) -> Option<String> {
    let members = group.own_real_members();
    let first = client_name(&group, members.first()?.client_id, SHORT_NAME);
    let more = members.len() - 1 + group.own_apps().count();
    Some(and_more(format!("group of {first}"), more))
}

/// Appends the count of further items to a name: `shop`, or `shop and 2 more`.
pub(crate) fn and_more(first: String, more: usize) -> String {
    match more {
        0 => first,
        _ => format!("{first} and {more} more"),
    }
}

#[cfg(test)]
mod tests;
