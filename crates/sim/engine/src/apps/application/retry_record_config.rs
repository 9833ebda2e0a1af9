//! Settings for the records that an application writes to its retry topics and its dead-letter topic.

use super::ConsumerRole;
use crate::base::config;

/// `max.message.bytes` of a retry topic or a dead-letter topic, in bytes. `None` means the limit of the original topic.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct RetryRecordLimit(pub Option<u32>);

/// Overrides of a producer's settings, as pairs of Kafka's config name and value.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct ProducerOverrides(pub Vec<(&'static str, String)>);

config! {
    /// The settings in which retry records and dead letters differ from the original records. They are larger than the
    /// originals, because of their headers.
    #[derive(Debug, Clone, PartialEq, Eq)]
    pub struct RetryRecordConfig as retry_record_settings {
        /// Settings of the producer that writes retries and dead letters: max.request.size:2000000,acks:1. It has
        /// acks=all and linger.ms=0, and else the settings of the topic's producers.
        #[setting(
            974, retry.producer, Consumers, form::<ProducerOverrides>(),
            inherited(false), label("producer of retries"), share_groups(false)
        )]
        pub producer: ProducerOverrides = ProducerOverrides::default(),
        /// max.message.bytes of the retry topics. A copy has more headers than its original. If it is too large, its
        /// partition stands still.
        #[setting(
            984, retry.max.message.bytes, Consumers, form::<RetryRecordLimit>(),
            inherited(false), label("max.message.bytes of retry topics"), share_groups(false)
        )]
        pub retry_limit: RetryRecordLimit = RetryRecordLimit(None),
        /// max.message.bytes of the dead-letter topic. If a dead letter is too large, its partition stands still.
        #[setting(
            994, dead.letter.max.message.bytes, Consumers, form::<RetryRecordLimit>(),
            inherited(false), label("max.message.bytes of the DLQ"), share_groups(false)
        )]
        pub dead_letter_limit: RetryRecordLimit = RetryRecordLimit(None),
    }
}

impl RetryRecordConfig {
    /// Returns the `max.message.bytes` override of the topic that consumers in `role` read, or `None` if it has none.
    #[must_use]
    pub fn limit_for(&self, role: ConsumerRole) -> Option<u32> {
        match role {
            ConsumerRole::Main => None,
            ConsumerRole::Retry(_) => self.retry_limit.0,
            ConsumerRole::DeadLetter => self.dead_letter_limit.0,
        }
    }
}
