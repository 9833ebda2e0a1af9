//! Short labels for commands, for the timeline and the headline.

use super::Labels;
use partitura_engine::command::CommandFact;
use partitura_engine::sim::Command;

/// A short text for an executed command.
pub(crate) fn executed_command_label(command: CommandFact, labels: &Labels) -> String {
    command.text(|texts| texts.mark, labels)
}

/// A short text for a command that has not been executed yet.
pub(crate) fn command_label(command: &Command, labels: &Labels) -> String {
    match command {
        // The names of another branch are not in this run's dictionary.
        Command::Admin { resource, .. } => executed_command_label(command.fact(), labels).replace("null", &resource.0),
        _ => executed_command_label(command.split().1.fact(), labels),
    }
}
