//! The settings of one consumer's process.

use super::{ConsoleConsumerOptions, OutputTopic};
use crate::apps::application::{ApplicationConfig, ConsumerRole, RepartitionTopic};
use std::sync::Arc;

/// The settings of the application in one consumer's process. Kafka's consumer has
/// [settings](crate::client::consumer::ConsumerConfig) of its own.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct ConsumerAppConfig {
    /// The settings that all processes of the application share.
    pub application: ApplicationConfig,
    /// Whether this process reads the main topic, a retry topic or the dead-letter topic.
    pub role: ConsumerRole,
    /// The topics that the application writes its results to, in the order of `output.topic`.
    pub outputs: Vec<OutputTopic>,
    /// The repartition topics that the application writes or reads.
    pub repartitions: Vec<RepartitionTopic>,
    /// The changelog topic that the application restores its counts from.
    pub changelog: Option<Arc<str>>,
    /// Whether the deserializer uses a schema registry.
    pub has_registry: bool,
    /// The options of `kafka-console-consumer`, if this process is that tool.
    pub printing: Option<ConsoleConsumerOptions>,
    /// The main topic, which the records in the retry topics originally come from.
    pub original_topic: Arc<str>,
    /// The size in bytes above which the producer, a retry topic or the dead-letter topic may reject a retry record or
    /// dead letter.
    pub lowest_retry_record_limit: u64,
}
