//! The settings of one share group, as `kafka-configs` takes them.

use super::forms::TextForm;
use crate::base::{Micros, TopicIndex};
use crate::server::share::DEAD_LETTER_PREFIX;
use crate::server::share::settings::check_of_group;
use crate::setup::Setup;
use crate::wire::{AdminRequest, IsolationLevel, MetadataImage, OffsetSpec, ShareConfig};

impl Setup {
    /// Returns the dead-letter topic that the run creates for its share groups, and the index of the topic whose
    /// partition count and replication it takes. `None` if the run needs none, or lists it among its own topics.
    #[must_use]
    pub fn share_dead_letter_topic(&self) -> Option<(&str, TopicIndex)> {
        let name = &*self.broker.sharing.dead_letter_topic;
        let shared = self.share_groups().next().map(|(topic, _)| topic);
        let like = shared.or(self.serves_clients.then_some(TopicIndex::FIRST))?;
        (name.starts_with(DEAD_LETTER_PREFIX) && self.find_topic(name).is_none()).then_some((name, like))
    }
}

impl ShareConfig {
    /// Returns the request that configures a share group with these defaults, overridden by the group's own configs in
    /// `image`.
    pub(crate) fn request_for(&self, group: &str, image: &MetadataImage) -> AdminRequest {
        let mut config = self.clone();
        for (name, value) in image.configs.of(&["groups/", group].concat()) {
            if check_of_group(name, value, |_| None).is_ok() {
                config.set(name, value);
            }
        }
        let group = group.into();
        let config = config.into();
        AdminRequest::ShareGroupConfig { group, config }
    }

    /// Changes a group setting, which must be [valid](crate::server::share::settings::check_of_group). Returns whether
    /// the setting is simulated.
    pub fn set(&mut self, name: &str, value: &str) -> bool {
        // The value is valid, so the fallback of 0 is only reached for settings that are not numbers, which ignore it.
        let number = value.parse::<u64>();
        let us = number.as_ref().map_or(0, |ms| ms.saturating_mul(1_000)) as Micros;
        match name {
            "share.auto.offset.reset" => match OffsetSpec::read(value) {
                Ok(spec) => self.auto_offset_reset = spec,
                Err(_) => return false,
            },
            "share.isolation.level" if value == "read_committed" => self.isolation = IsolationLevel::ReadCommitted,
            "share.isolation.level" => self.isolation = IsolationLevel::ReadUncommitted,
            "share.record.lock.duration.ms" => self.record_lock_duration_us = us,
            "share.heartbeat.interval.ms" => self.heartbeat_interval_us = us,
            "share.session.timeout.ms" => self.session_timeout_us = us,
            "share.assignment.interval.ms" => self.assignment_interval_us = us,
            "share.delivery.count.limit" => {
                self.delivery_count_limit = number.map_or(0, |n| u16::try_from(n).unwrap_or(u16::MAX));
            }
            "share.partition.max.record.locks" => {
                self.max_record_locks = number.map_or(0, |n| u32::try_from(n).unwrap_or(u32::MAX));
            }
            "errors.deadletterqueue.topic.name" => self.dead_letter_topic = value.into(),
            "errors.deadletterqueue.copy.record.enable" => self.copies_dead_letters = value == "true",
            _ => return false,
        }
        true
    }
}
