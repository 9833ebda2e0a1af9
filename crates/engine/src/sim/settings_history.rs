//! The history of the settings that have changed during a run.
//!
//! [`World::setup`] has what the clients run with now. Anything that explains the past must ask this module instead.

use super::{Command, Focus, World};
use crate::apps::workload::KeyRule;
use crate::base::Micros;
use crate::client::producer::ProducerConfig;
use crate::setup::{GroupSetup, ScopedSetting, Setting, Setup};
use std::mem::replace;
use std::ops::RangeInclusive;
use std::sync::Arc;

/// All changes of settings so far, the oldest first.
#[derive(Debug, Clone, Default)]
pub(super) struct SettingsHistory {
    /// The setups that redeployments have replaced, each with the time of its end.
    replaced: Vec<(Micros, Arc<Setup>)>,
    /// The commands that have changed a [live](Setting::is_live) setting, each with its time.
    commands: Vec<(Micros, Arc<Command>)>,
}

impl World {
    /// Replaces the setup, and remembers the old one.
    pub(super) fn replace_setup(&mut self, next: Setup) {
        let old = replace(&mut self.setup, Arc::new(next));
        self.settings_history.replaced.push((self.now, old));
    }

    /// Remembers a command, if it changes a setting.
    pub(super) fn note_setting_change(&mut self, command: &Command) {
        let (_, action) = command.split();
        if matches!(action, Command::Group { .. }) || Setting::of_command(action).is_some() {
            let change = (self.now, Arc::new(command.clone()));
            self.settings_history.commands.push(change);
        }
    }

    /// The value that the last command for a [live](Setting::is_live) setting has given it, if there was one.
    #[must_use]
    pub fn commanded_value(&self, setting: &ScopedSetting) -> Option<String> {
        let mut latest_first = self.settings_history.commands.iter().rev();
        latest_first.find_map(|(_, command)| setting.value_of(command, &self.setup))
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
        let commands = self.world().settings_history.commands.iter();
        let early = commands.take_while(move |(at_us, _)| *at_us <= until_us);
        let commanded = early.filter_map(move |(_, command)| match command.split() {
            (name, Command::Key(rule)) if self.setup.addressed_topic(name) == Some(self.topic) => Some(rule),
            _ => None,
        });
        [&self.topic().workload.key].into_iter().chain(commanded)
    }
}
