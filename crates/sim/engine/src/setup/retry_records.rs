//! The producer and the topics to which a group writes its retries and dead letters.

use super::{Setting, Setup};
use crate::apps::application::ConsumerRole;
use crate::base::GroupIndex;
use crate::client::producer::ProducerConfig;
use crate::log::MaxBytes;
use crate::wire::Acks;

impl Setup {
    /// The settings of the producer for a group's retries and dead letters. Without `retry.producer` it has acks=all,
    /// and no linger, because the application calls `flush()` after `send()`.
    #[must_use]
    pub fn retry_producer(&self, group: GroupIndex) -> ProducerConfig {
        // The other settings are those of the producers of the group's first topic.
        let mut producer = self.topics[self.topics_of(group)[0]].producer.clone();
        producer.acks = Acks::All;
        producer.linger_us = 0;
        // The pairs of name and value in `retry.producer`.
        let overrides = &self.groups[group].application.copies.producer.0;
        if overrides.is_empty() {
            return producer;
        }

        // A setting can only be applied to a whole setup, so the producer gets a temporary one.
        let mut scratch = Setup::new(0, "topic");
        scratch.topics[0].producer = producer;
        for (name, value) in overrides {
            let applied = Setting::named(name).and_then(|setting| setting.apply(value, &mut scratch));
            debug_assert_eq!(applied, Ok(()), "the form of retry.producer has checked the value");
        }
        scratch.topics[0].producer.clone()
    }

    /// `max.message.bytes` of the topic that a group's consumers with that role read.
    pub(crate) fn max_message_bytes_for(&self, group: GroupIndex, role: ConsumerRole) -> MaxBytes {
        let own = self.groups[group].application.copies.limit_for(role);
        let original = self.topics[self.topics_of(group)[0]].log.max_message_bytes;
        own.map_or(original, |bytes| MaxBytes(Some(bytes.into())))
    }

    /// Returns the lowest of all size limits on a group's retry records and dead letters, in bytes.
    pub(crate) fn lowest_retry_record_limit(&self, group: GroupIndex) -> u64 {
        let of_topic = |role| self.max_message_bytes_for(group, role).0;
        let roles = self.groups[group].side_roles().into_iter();
        let limits = roles.map(|role| of_topic(role).unwrap_or(self.broker.message_max_bytes.into()));
        let producer = self.retry_producer(group);
        limits.fold(producer.buffer_memory.min(producer.max_request_size.into()), u64::min)
    }
}
