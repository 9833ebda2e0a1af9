//! Parts that the user has put on the design board, but has not connected yet.

use partitura_format::table;

table! {
    /// The kind of a part on the design board.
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
        /// A consumer group with a `stream.operation`.
        StreamStep = "stream-step",
        /// The sink of a group.
        Database = "database",
    }
}

/// An unconnected part on the design board, which has no effect on the run: producers without a topic, or a consumer
/// group or a database without an input.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LoosePart {
    /// The kind of part. Never a topic or a service, because those are in the run as soon as they are added.
    pub kind: PartKind,
    /// The part's name, which must be a legal group name.
    pub name: String,
    /// The names of the topics and the database that the part will write to once it is connected.
    pub writes: Vec<String>,
}

impl LoosePart {
    /// The maximum number of unconnected parts in a setup.
    pub const MAX: usize = 24;
}
