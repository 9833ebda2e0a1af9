//! The role of a consumer in the application.

/// Part of the application that a consumer belongs to.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
pub enum Role {
    /// Reads the topic.
    #[default]
    Main,
    /// Reads the retry topic of this tier, from 1, and retries each record when it is due.
    Retry(u8),
    /// Reads the dead-letter topic, and holds its records until a user sends them back.
    DeadLetter,
}
