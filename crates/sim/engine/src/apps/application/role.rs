//! The role of a consumer in the application.

/// The role of a consumer: whether it reads the main topic, a retry topic or the dead-letter topic.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
pub enum ConsumerRole {
    /// Reads the main topic.
    #[default]
    Main,
    /// Reads the retry topic of this tier (starting at 1), and retries each record when it is due.
    Retry(u8),
    /// Reads the dead-letter topic when a user asks for a redrive, and sends its records back.
    DeadLetter,
}
