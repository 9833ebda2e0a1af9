//! Settings of share groups.

/// `errors.deadletterqueue.topic.name.prefix`: the prefix of all dead-letter topics.
pub const DEAD_LETTER_PREFIX: &str = "dlq.";

/// `share.acknowledgement.mode`: how records are acknowledged.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum AcknowledgementMode {
    /// The next `poll()` accepts all records of the last one.
    #[default]
    Implicit,
    /// The application acknowledges each record.
    Explicit,
}

/// A share group to start with the run.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ShareGroupSetup {
    /// `group.id`.
    pub name: String,
    /// Number of share consumers.
    pub consumers: u8,
}
