//! The settings of one consumer's process.

use super::{Output, Printing};
use crate::apps::application::{ApplicationConfig, RepartitionTopic, Role};
use std::sync::Arc;

/// What the application in a process does. Its consumer has [settings](crate::client::consumer::ConsumerConfig) of its
/// own.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct ConsumerAppConfig {
    /// The settings that all processes of the application share.
    pub application: ApplicationConfig,
    /// Part of the application that this process belongs to.
    pub role: Role,
    /// The topics that it writes its results to, in the order of `output.topic`.
    pub outputs: Vec<Output>,
    /// The repartition topics that it writes or reads.
    pub repartitions: Vec<RepartitionTopic>,
    /// The changelog that it restores its counts from.
    pub changelog: Option<Arc<str>>,
    /// Whether its deserializer knows a schema registry.
    pub has_registry: bool,
    /// Set for `kafka-console-consumer`.
    pub printing: Option<Printing>,
    /// Topic that the records in its retry topics come from.
    pub original_topic: Arc<str>,
    /// The size in bytes above which its producer, a retry topic or the dead-letter topic may refuse a copy.
    pub lowest_retry_record_limit: u64,
}
