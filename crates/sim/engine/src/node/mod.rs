//! The interface between a node and the simulated world.
//!
//! Brokers, controllers, producers and consumers are state machines. They get an [`Input`] and a [`Ctx`], and have no
//! other access to the world. So failures result from missing messages and are never scripted.

mod alarm;
#[cfg(test)]
mod bench;
mod bug;
mod command;
mod ctx;
mod shortcut;
mod timer;

pub(crate) use alarm::Alarm;
#[cfg(test)]
pub(crate) use bench::Bench;
pub use bug::Bug;
pub(crate) use command::NodeCommand;
pub(crate) use ctx::{Ctx, Outbox, ReplyTo};
pub use shortcut::Shortcut;
pub(crate) use shortcut::Shortcuts;
pub(crate) use timer::{AppTimer, BrokerTimer, ClientTimer, ControllerTimer, CoordinatorTimer, Timer};

pub(crate) use crate::wire::NewTopic;

use crate::base::NodeId;
use crate::local_call::LocalCall;
use crate::wire::Message;

/// An input for a node.
#[derive(Debug, Clone)]
#[allow(missing_docs)] // Plain data.
pub enum Input {
    /// The process starts.
    Start,
    /// A message arrived.
    Message {
        /// The node that sent the message.
        from: NodeId,
        message: Message,
    },
    /// A timer has expired. Timers cannot be cancelled, so the node must check whether it still matters.
    Timer(Timer),
    /// A command of the user or the scenario.
    Command(NodeCommand),
    /// A call between a consumer's application and the producer in its process.
    LocalCall(LocalCall),
}
