//! Reads and writes actions for a cluster whose brokers have [custom ids](BrokerIds). The text of an action has these
//! ids, while a command numbers the brokers from 1.

use super::{ActionForm, ParseActionError, parse_action, write_action};
use crate::base::{BrokerId, BrokerIds, Limits, UnknownBroker};
use crate::command::Command;

/// Parses an action that names brokers by their ids, such as `crash:b101`, for a cluster of `brokers` brokers.
///
/// # Errors
///
/// Fails like [`parse_action`], and for an id that no broker has.
pub fn parse_action_for(text: &str, ids: &BrokerIds, brokers: u8) -> Result<Command, ParseActionError> {
    if ids == BrokerIds::PLAIN {
        return parse_action(text);
    }
    // Ids beyond the current brokers may belong to brokers that are added later. `check_nodes` checks that.
    let find = |id| ids.find(id, Limits::MAX_BROKERS).or_else(|_| ids.find(id, brokers));
    parse_action(&renumber(text, &|id| Ok(find(id)?.0.into()))?)
}

/// Writes an action, so that [`parse_action_for`] reads it again. Returns `None` if [`write_action`] does.
#[must_use]
pub fn write_action_for(command: &Command, ids: &BrokerIds) -> Option<String> {
    renumber(&write_action(command)?, &|number| Ok(ids.of(BrokerId(number as u8)))).ok()
}

/// Replaces the number of each broker in an action, such as `cut:b1:b2,b3`, with the result of `new_number`. The
/// action's pattern, such as `cut:{from}:{to}`, says which values are brokers.
fn renumber(text: &str, new_number: &dyn Fn(u32) -> Result<u32, UnknownBroker>) -> Result<String, UnknownBroker> {
    let mut values: Vec<String> = text.split(':').map(str::to_owned).collect();
    // The name may follow that of a topic or a group, as in `orders/reassign`.
    let name = values[0].trim().rsplit('/').next().unwrap_or_default();
    let pattern = ActionForm::named(name).next().map_or("", |form| form.pattern);
    for (value, placeholder) in values.iter_mut().zip(pattern.split(':')) {
        let is_list = placeholder == "{replicas}";
        // A list is invalid where a single node is expected. Leave it unchanged, because the error message quotes it.
        let is_one = ["{node}", "{broker}"].contains(&placeholder) && !value.contains(',');
        let is_set = ["{from}", "{to}"].contains(&placeholder);
        if !is_list && !is_one && !is_set {
            continue;
        }

        let mut nodes = Vec::new();
        for node in value.split(',').map(str::trim) {
            // Only a list of replicas may name a broker without the `b`.
            let number = node.strip_prefix('b').or(is_list.then_some(node));
            nodes.push(match number.and_then(|number| number.parse().ok()) {
                Some(number) => format!("{}{}", if is_list { "" } else { "b" }, new_number(number)?),
                None => node.to_owned(),
            });
        }
        *value = nodes.join(",");
    }
    Ok(values.join(":"))
}
