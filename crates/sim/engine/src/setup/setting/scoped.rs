//! A setting of one topic or one group: `payments/acks`, `billing/max.poll.records`.

use super::{ApplyError, Setting, SettingError, is_group_name};
use crate::base::GroupIndex;
use crate::client::producer::ProducerConfig;
use crate::command::Command;
use crate::setup::decimal::shorten;
use crate::setup::validate::find_in;
use crate::setup::{Scope, Setup};
use crate::wire::Acks;
use std::fmt;
use tiny_sort::stable::sort_by_key;

/// A setting, and the topic or group that it is set for.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub struct ScopedSetting {
    pub setting: &'static Setting,
    /// The name of the topic or group. `None` means all that inherit the setting, or the first one if the setting is
    /// not inherited.
    pub of: Option<String>,
}

impl From<&'static Setting> for ScopedSetting {
    fn from(setting: &'static Setting) -> Self {
        Self { setting, of: None }
    }
}

impl Setting {
    /// Returns this setting scoped to the topic or group called `name`.
    #[must_use]
    pub fn of(&'static self, name: &str) -> ScopedSetting {
        ScopedSetting {
            setting: self,
            of: Some(name.to_owned()),
        }
    }
}

impl fmt::Display for ScopedSetting {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some(of) = &self.of {
            write!(f, "{of}/")?;
        }
        f.write_str(self.setting.name)
    }
}

impl ScopedSetting {
    /// Parses `acks` or `payments/acks`.
    ///
    /// # Errors
    ///
    /// Fails if there is no such setting, or if it cannot be set for a single topic or group.
    pub fn named(text: &str) -> Result<Self, SettingError> {
        let Some((of, name)) = text.split_once('/') else {
            return Setting::named(text).map(Self::from);
        };
        let setting = Setting::named(name)?;
        // `topic` and `group.id` name the first topic or group, so they take no prefix either.
        if setting.scope() == Scope::Run || setting.is_name() {
            return Err(SettingError::UnexpectedPrefix { setting: setting.name });
        }
        if !is_group_name(of) {
            return Err(SettingError::InvalidPrefix {
                prefix: shorten(of),
                scope: setting.scope(),
            });
        }
        Ok(Self {
            setting,
            of: Some(of.to_owned()),
        })
    }

    /// Returns the sort key for the order in which settings are applied. Settings without a name prefix come first,
    /// because they create the topics and groups.
    #[must_use]
    pub fn sort_key(&self) -> (Option<String>, u16) {
        (self.of.clone(), self.setting.sort_key)
    }

    /// Returns the index of the topic or group that the setting is for. `None` if the setting has no name prefix.
    ///
    /// # Errors
    ///
    /// Fails if the setup has no topic or group of that name.
    pub fn index(&self, setup: &Setup) -> Result<Option<usize>, SettingError> {
        let scope = self.setting.scope();
        let found = self.of.as_ref().map(|name| find_in(setup, scope, name));
        found.transpose().map_err(|reason| SettingError::UnknownPrefix {
            setting: self.clone(),
            reason,
        })
    }

    /// Sets the value in `setup`.
    ///
    /// # Errors
    ///
    /// Returns the errors of [`Setting::apply`] and [`ScopedSetting::index`].
    pub fn apply(&self, value: &str, setup: &mut Setup) -> Result<(), SettingError> {
        self.setting.apply_to(self.index(setup)?, value, setup)
    }

    /// Returns the value in `setup`. For a topic or group that does not exist, returns the value that a new one would
    /// have.
    #[must_use]
    pub fn read(&self, setup: &Setup) -> String {
        match self.index(setup) {
            Ok(index) => self.setting.read_of(index, setup),
            Err(_) if self.setting.is_inherited => self.setting.read(setup),
            Err(_) => self.setting.default(),
        }
    }

    /// Returns the command that changes the setting during a run.
    ///
    /// # Errors
    ///
    /// Returns the errors of [`Setting::command`].
    pub fn command(&self, value: &str) -> Result<Command, SettingError> {
        let command = self.setting.command(value)?;
        Ok(match &self.of {
            Some(name) => command.given_to(name),
            None => command,
        })
    }

    /// Returns the value that `command` gives this setting. `None` if the command changes something else, or is for
    /// another topic or group.
    #[must_use]
    pub fn value_of(&self, command: &Command, setup: &Setup) -> Option<String> {
        let (name, value) = match command.split() {
            (_, Command::Group { group, consumers }) if self.of.is_some() => {
                (Some(&**group), self.setting.value_of(&Command::Consumers(*consumers))?)
            }
            (name, command) => (name, self.setting.value_of(command)?),
        };
        let first = setup.default_name(self.setting.scope());
        (name.unwrap_or(first) == self.of.as_deref().unwrap_or(first)).then_some(value)
    }

    /// Whether the scenario's script changes this setting during the run.
    #[must_use]
    pub fn is_scripted(&self, setup: &Setup) -> bool {
        setup
            .commands
            .iter()
            .any(|(_, command)| self.is_changed_by(command, setup))
    }

    /// Returns the indexes of the topics or groups that this setting applies to.
    pub(super) fn targets(&self, setup: &Setup) -> Vec<usize> {
        self.index(setup)
            .map_or(Vec::new(), |index| self.setting.targets(index, setup))
    }

    /// Whether `command` changes this setting for any of the topics or groups that it applies to.
    fn is_changed_by(&self, command: &Command, setup: &Setup) -> bool {
        if self.of.is_some() {
            return self.value_of(command, setup).is_some();
        }
        let (name, action) = command.split();
        let addressee = setup.addressee(self.setting.scope(), name);
        self.setting.value_of(action).is_some() && addressee.is_some_and(|index| self.targets(setup).contains(&index))
    }

    /// Sets the value for the whole run. Removes the script's commands that change this setting, and those for topics
    /// and groups that no longer exist afterwards.
    fn choose(&self, value: &str, setup: &mut Setup) -> Result<(), SettingError> {
        let scope = self.setting.scope();
        // If every topic or group overrides the setting, a value without a name prefix would reach none of them.
        if self.of.is_none() && self.targets(setup).is_empty() {
            return Err(SettingError::MissingPrefix {
                setting: self.setting.name,
                scope,
                example: setup.default_name(scope).to_owned(),
            });
        }

        // Whether the command names a topic or group that exists in `setup`.
        let has_target = |command: &Command, setup: &Setup| {
            let (name, action) = command.split();
            name.is_some_and(|name| setup.names(action.fact().scope()).contains(&name))
        };
        let had_target: Vec<bool> = setup
            .commands
            .iter()
            .map(|(_, command)| has_target(command, setup))
            .collect();
        self.apply(value, setup)?;

        for ((at, command), had_target) in std::mem::take(&mut setup.commands).into_iter().zip(had_target) {
            // Renaming a topic or group does not count as removing it.
            let is_gone = had_target && !self.setting.is_name() && !has_target(&command, setup);
            if !is_gone && !self.is_changed_by(&command, setup) {
                setup.commands.push((at, command));
            }
        }
        Ok(())
    }
}

/// Applies settings in [their order](ScopedSetting::sort_key). Removes commands of the script that would change them
/// later, because a value that the user chooses applies to the whole run.
///
/// # Errors
///
/// Returns the first setting that cannot be applied.
pub fn apply_all(settings: &[(ScopedSetting, String)], setup: &mut Setup) -> Result<(), ApplyError> {
    let failed_at = |index| move |reason| ApplyError { index, reason };
    let mut indexes: Vec<usize> = (0..settings.len()).collect();
    sort_by_key(&mut indexes, |setting_index| settings[*setting_index].0.sort_key());
    for &setting_index in &indexes {
        let (setting, value) = &settings[setting_index];
        setting.choose(value, setup).map_err(failed_at(setting_index))?;
    }
    // A value for all topics or groups also wins over the preset of one, even if it is the default.
    for (preset, library) in settings.iter().filter(|(preset, _)| preset.of.is_some()) {
        for (index, (shared, value)) in settings
            .iter()
            .enumerate()
            .filter(|(_, (shared, _))| shared.of.is_none())
        {
            let own = ScopedSetting {
                setting: shared.setting,
                of: preset.of.clone(),
            };
            if preset.setting.also_sets(library, own.setting) && settings.iter().all(|(chosen, _)| *chosen != own) {
                own.apply(value, setup).map_err(failed_at(index))?;
            }
        }
    }
    // No single setting is to blame if these defaults fail, so the error points at the first.
    super::implied::apply_implied(settings, setup).map_err(failed_at(0))?;
    super::default_keys::apply_default_keys(setup).map_err(failed_at(0))?;

    // These steps depend on several settings, so they run when all are applied.
    for setting_index in indexes {
        let chosen = &settings[setting_index].0;
        for index in chosen.targets(setup) {
            let done = match chosen.setting.name {
                "group.protocol" => leave_other_protocol(chosen, GroupIndex(index), settings, setup),
                "enable.idempotence" => keeps_idempotence(&setup.topics[index].producer),
                _ => Ok(()),
            };
            done.map_err(failed_at(setting_index))?;
        }
    }
    Ok(())
}

/// Resets the settings that a group's new protocol does not support, unless they are among the `settings` that are
/// being applied. `chosen` is the `group.protocol` among those.
fn leave_other_protocol(
    chosen: &ScopedSetting,
    group: GroupIndex,
    settings: &[(ScopedSetting, String)],
    setup: &mut Setup,
) -> Result<(), SettingError> {
    let protocol = setup.groups[group].consumer.protocol;
    for setting in Setting::all().filter(|setting| setting.is_refused_with(protocol)) {
        // Reset the group's own value if it has one, and otherwise the value at the level where the protocol was
        // chosen.
        let own_prefix = setting
            .is_overridden(setup, group.0)
            .then(|| setup.groups[group].name().to_owned());
        let refused = ScopedSetting {
            setting,
            of: own_prefix.or(chosen.of.clone()),
        };
        if settings.iter().all(|(other, _)| *other != refused) {
            refused.apply(&setting.default(), setup)?;
        }
    }
    Ok(())
}

/// Checks the settings that an explicit `enable.idempotence` requires. By default Kafka turns idempotence off if they
/// are missing; if it is set explicitly, the producer does not start
/// (`ProducerConfig.postProcessAndValidateIdempotenceConfigs`).
fn keeps_idempotence(producer: &ProducerConfig) -> Result<(), SettingError> {
    if !producer.enable_idempotence {
        return Ok(());
    }
    let (conflict, remedy) = if producer.acks != Acks::All {
        (format!("acks={}", producer.acks.as_str()), "set acks to all")
    } else if producer.retries == 0 {
        ("retries=0".to_owned(), "allow retries")
    } else {
        return Ok(());
    };
    Err(SettingError::IdempotenceConflict { conflict, remedy })
}
