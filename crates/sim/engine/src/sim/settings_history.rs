//! The settings that have changed during a run.
//!
//! [`World::setup`] has the one current value of each setting. Anything that explains the past must ask this module instead.

use super::{Command, Focus, World};
use crate::apps::workload::KeyRule;
use crate::base::{Micros, TopicIndex};
use crate::client::producer::ProducerConfig;
use crate::setup::{GroupSetup, Scope, Setting, Setup};
use crate::wire::ConfigEntry;
use std::mem::replace;
use std::ops::RangeInclusive;
use std::sync::Arc;

/// All changes of settings so far, the oldest first.
#[derive(Debug, Clone, Default)]
pub(super) struct SettingsHistory {
    /// The setups that redeployments have replaced, each with the time of its end.
    replaced: Vec<(Micros, Arc<Setup>)>,
    /// The key rules that commands have replaced, each with the time of its end.
    key_rules: Vec<(Micros, TopicIndex, KeyRule)>,
}

impl World {
    /// Replaces the setup, and remembers the old one.
    pub(super) fn replace_setup(&mut self, next: Setup) {
        let old = replace(&mut self.setup, Arc::new(next));
        self.settings_history.replaced.push((self.now, old));
    }

    /// Writes the value of a command that has taken effect into the setup, if it changes a [live](Setting::is_live)
    /// setting.
    pub(super) fn adopt_value_of(&mut self, command: &Command) {
        // `name` is the topic or group that the command is addressed to. Without one it applies to the first.
        let (name, action) = command.split();
        let (name, change) = match action {
            Command::Group { group, consumers } => (Some(&**group), Some((Setting::CONSUMERS, consumers.to_string()))),
            _ => (name, Setting::of_command(action)),
        };
        let Some((setting, value)) = change else { return };
        let Some(index) = self.setup.addressee(setting.scope(), name) else {
            return;
        };
        if let Command::Key(rule) = action {
            let topic = TopicIndex(index);
            // A rule that needs too many keys was refused, and the topic still has its old one.
            if self.on_topic(topic).key_rule() != rule {
                return;
            }
            // The history keeps each replaced rule, with the time at which it ended.
            let old = self.setup.topics[topic].workload.key.clone();
            self.settings_history.key_rules.push((self.now, topic, old));
        }
        // The new rate may be 0. The setup must then still tell that the topic has had a workload.
        if setting == Setting::RATE && self.setup.topics[index].workload.rate.per_second > 0 {
            Arc::make_mut(&mut self.setup).topics[index].workload.had_rate = true;
        }
        self.adopt_value(setting, index, &value);
    }

    /// Writes a topic config that an admin tool has altered into the setup, if it is a live setting.
    pub(super) fn adopt_config(&mut self, entry: &ConfigEntry) {
        let topic = entry.resource.strip_prefix("topics/");
        if let Some(topic) = topic.and_then(|name| self.setup.find_topic(name))
            && let Ok(setting) = Setting::named(&entry.name)
            && setting.is_live()
        {
            let value = match &entry.value {
                Some(value) => value.to_string(),
                None => setting.inherited_value(&self.setup),
            };
            self.adopt_value(setting, topic.0, &value);
        }
    }

    fn adopt_value(&mut self, setting: &Setting, index: usize, value: &str) {
        let only = (setting.scope() != Scope::Run).then_some(index);
        // Kafka accepts some values that the simulator cannot play. `note_configs_without_effect` reports those.
        _ = setting.apply_to(only, value, Arc::make_mut(&mut self.setup));
    }

    /// The setups that were in force at any of these times, the oldest first. An old setup lacks the topics and groups
    /// that were created after its end.
    fn setups_during(&self, times: RangeInclusive<Micros>) -> impl Iterator<Item = &Setup> {
        let replaced = &self.settings_history.replaced;
        let index_at = |at: Micros| replaced.partition_point(|(until_us, _)| *until_us <= at);
        let indexes = index_at(*times.start())..=index_at(*times.end());
        indexes.map(|index| &**replaced.get(index).map_or(&self.setup, |(_, setup)| setup))
    }
}

impl<'w> Focus<'w> {
    /// The settings of the group at any of these times, the oldest first.
    pub fn group_during(self, times: RangeInclusive<Micros>) -> impl Iterator<Item = &'w GroupSetup> {
        let setups = self.world().setups_during(times);
        setups.filter_map(move |setup| setup.groups.get(self.group.0))
    }

    /// All settings that the group has had, the oldest first.
    pub fn group_so_far(self) -> impl Iterator<Item = &'w GroupSetup> {
        self.group_during(0..=self.now)
    }

    /// Whether the group's old consumers have yet to be replaced.
    #[must_use]
    pub fn is_redeploying(self) -> bool {
        self.desired_setup(self.group).groups[self.group] != *self.group()
    }

    /// Whether the group has ever passed over aborted records.
    pub(crate) fn has_read_committed(self) -> bool {
        self.group_so_far().any(GroupSetup::reads_committed)
    }

    /// The settings of the topic's producers at any of these times, the oldest first.
    pub fn producer_during(self, times: RangeInclusive<Micros>) -> impl Iterator<Item = &'w ProducerConfig> {
        let setups = self.world().setups_during(times);
        setups.filter_map(move |setup| Some(&setup.topics.get(self.topic.0)?.producer))
    }

    /// All settings that the topic's producers have had, the oldest first.
    pub fn producer_so_far(self) -> impl Iterator<Item = &'w ProducerConfig> {
        self.producer_during(0..=self.now)
    }

    /// The key rules that the topic has had up to and including a time, the oldest first.
    pub fn key_rules_until(self, until_us: Micros) -> impl Iterator<Item = &'w KeyRule> {
        let all = self.world().settings_history.key_rules.iter();
        let replaced = all.filter(move |(_, topic, _)| *topic == self.topic);
        let ended = replaced
            .clone()
            .take_while(move |(end_us, ..)| *end_us <= until_us)
            .count();
        let rules = replaced.map(|(.., rule)| rule).chain([&self.topic().workload.key]);
        rules.take(ended + 1)
    }
}
