//! The prompt of a terminal.

/// The kind of input that the terminal expects on the next line.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Prompt {
    /// A new command.
    Command,
    /// The rest of a command, such as after a backslash or in a here-document.
    Continuation,
    /// A record for a console producer.
    Record,
    /// A command is running and reads no input. A typed line is queued until the command ends.
    Running,
}

impl Prompt {
    /// The prompt text that is shown before the input.
    #[must_use]
    pub fn text(self) -> &'static str {
        match self {
            Self::Command => "$ ",
            Self::Continuation => "> ",
            Self::Record => ">",
            Self::Running => "",
        }
    }

    /// Returns a hint on how to get back to the shell, or `None` if no command is running.
    #[must_use]
    pub fn hint(self) -> Option<&'static str> {
        match self {
            Self::Command | Self::Continuation => None,
            Self::Record => Some("Type records. Ctrl-D ends."),
            Self::Running => Some("Running. Ctrl-C ends it."),
        }
    }
}
