//! Parts that a person has put on the board, and that no record reaches yet.

use partitura_format::table;

table! {
    /// What a part of a design is.
    #[derive(PartialOrd, Ord, Hash)]
    pub enum PartKind {
        /// The producers of one topic.
        Producers = "producers",
        /// The service of `service.topic`, with its own database.
        Service = "service",
        /// A topic.
        Topic = "topic",
        /// A consumer group without a `stream.operation`.
        Consumers = "consumers",
        /// A consumer group with one.
        StreamStep = "stream-step",
        /// The sink of a group.
        Database = "database",
    }
}

/// A part that takes no part in the run: producers without a topic, or a reader or a database without an input.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LoosePart {
    /// Never a topic or a service, which are in the run as soon as they are there.
    pub kind: PartKind,
    /// A legal name of a group.
    pub name: String,
    /// The names of the topics and the database that it will write.
    pub writes: Vec<String>,
}

impl LoosePart {
    /// The most loose parts of a setup.
    pub const MAX: usize = 24;
}
