//! Short labels for commands, for the timeline and the headline.

use super::Words;
use partitura_engine::sim::Command;
use partitura_engine::trace::CommandFact;

/// A short text for an executed command.
pub(crate) fn command_words_of(command: CommandFact, words: &Words) -> String {
    command.text(|texts| texts.mark, words)
}

/// A short text for a command that has not been executed yet.
pub(crate) fn command_words(command: &Command, words: &Words) -> String {
    match command {
        // The names of another branch are not in this run's dictionary.
        Command::Admin { resource, .. } => command_words_of(command.fact(), words).replace("null", &resource.0),
        _ => command_words_of(command.split().1.fact(), words),
    }
}
