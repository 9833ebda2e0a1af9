//! Explains an event by its chain of causes, in plain sentences.
//!
//! The text of a fact has no grammatical subject. Lists show the node in its own column, and full sentences start with
//! the node.

mod command;
mod labels;
mod links;
mod refusal;
mod silence;

pub(crate) use command::{command_label, executed_command_label};
pub use labels::{Labels, node};
pub use links::{Cause, ChainEnd, ChainLink, Why};
pub use refusal::{PermissionStatus, permission_text};
pub use silence::chain;

use partitura_engine::base::NodeId;
use partitura_engine::trace::{Event, Fact, Style, fill};

/// The sentence about a fact, without its subject: `fenced broker 3: no heartbeat for broker.session.timeout.ms`.
#[must_use]
pub fn sentence(fact: &Fact, labels: &Labels) -> String {
    let told = |template| fill(template, labels, &mut |name| fact.field(name));
    match fact {
        Fact::Commanded(command) => command.text(|texts| texts.page, labels),
        Fact::Sent(sent) if sent.more > 0 => {
            told(fact.sentence()) + &told(", and {more} more partitions, also of other topics")
        }
        _ => told(fact.sentence()),
    }
}

/// The subject of an event's sentence: `broker 3`, `you`, `the scenario`.
#[must_use]
pub fn subject(event: &Event, yours: bool, labels: &Labels) -> String {
    match (event.node, event.fact) {
        (NodeId::User, Fact::RecordLimitReached { .. }) => "the simulation".to_owned(),
        (NodeId::User, _) if yours => "you".to_owned(),
        (of, _) => labels.node(of),
    }
}

#[cfg(test)]
mod tests;
