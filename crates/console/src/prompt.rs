//! What a terminal waits for.

/// What the next typed line is for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Prompt {
    /// A new command.
    Command,
    /// The rest of a command, such as after a backslash or in a here-document.
    Continuation,
    /// A record for a console producer.
    Record,
    /// A command runs that reads nothing. The line waits for its end.
    Running,
}

impl Prompt {
    /// What stands before the line.
    #[must_use]
    pub fn text(self) -> &'static str {
        match self {
            Self::Command => "$ ",
            Self::Continuation => "> ",
            Self::Record => ">",
            Self::Running => "",
        }
    }

    /// Says how to get back to the shell, while a command runs.
    #[must_use]
    pub fn hint(self) -> Option<&'static str> {
        match self {
            Self::Command | Self::Continuation => None,
            Self::Record => Some("Type records. Ctrl-D ends."),
            Self::Running => Some("Running. Ctrl-C ends it."),
        }
    }
}
