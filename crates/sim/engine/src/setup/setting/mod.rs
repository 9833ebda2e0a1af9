//! Settings for the scenario file, the link, the page's panels and the command line.
//!
//! A setting has Kafka's name if Kafka has one, and a descriptive name otherwise (see [`Setting::label`]). Its value is
//! a text in files and links, and a field in the [`Setup`]. [`config`](crate::base::config) declares the setting
//! together with the field.

mod catalogue;
mod default_keys;
mod error;
mod forms;
mod implied;
mod kind;
mod lists;
mod log_forms;
mod needs;
mod other_brokers;
mod redeployment;
mod retry_record_forms;
mod scoped;
mod section;
mod share_group;
mod simulator_only;
mod slow_records;
mod spelling;

pub(crate) use default_keys::DEFAULT_KEYS;
pub use default_keys::apply_default_keys;
pub use error::{ApplyError, SettingError};
pub use forms::{KeyError, MAX_KEY_BYTES, MAX_KEYS, check_key};
pub(super) use kind::is_group_name;
pub use kind::{Area, SettingKind};
pub use needs::settings_without_effect;
pub use redeployment::{Deployments, Redeployment, RedeploymentError};
pub use scoped::{ScopedSetting, apply_all};
pub use section::PanelSection;

use super::nearest;
use crate::client::consumer::Protocol;
use crate::command::Command;
use crate::setup::{Scope, Setup};
use kind::{Field, SettingValue};
use std::fmt;

/// A configurable value of a run.
pub struct Setting {
    /// Kafka's name if there is one, otherwise a descriptive name.
    pub name: &'static str,
    /// The part of the system that the setting affects.
    pub area: Area,
    /// The allowed values.
    pub kind: SettingKind,
    /// The help text, which also says what changing the setting costs.
    pub about: &'static str,
    /// The sort key that orders the setting in lists.
    sort_key: u16,
    /// Whether the setting's field belongs to the run, to each topic, or to each group.
    home: Scope,
    /// Whether a value without a name prefix applies to all topics or groups, and not only to the first.
    is_inherited: bool,
    field: FieldOf,
    field_mut: FieldOfMut,
    /// The field in which a topic overrides a default of the cluster.
    per_topic: Option<(FieldOf, FieldOfMut)>,
    /// Accessors for a value that is not stored in the field itself.
    via: Option<Via>,
    /// A hook that updates dependent fields after the setting is applied.
    then: Option<fn(&mut Setup)>,
    live: Option<Live>,
    preset: Option<Preset>,
    /// The name that the page shows, if only the simulator has the setting.
    label: Option<&'static str>,
    /// The sections of the panel that list the setting, each with its row there.
    sections: &'static [(PanelSection, u8)],
    /// `false` if a user may expect share groups to follow the setting, and they do not.
    pub(super) applies_to_share_groups: bool,
}

/// Maps a value of a setting to the names and values of the other settings that it also sets.
type Preset = fn(&str) -> Vec<(&'static str, &'static str)>;

/// Finds a field, given the index of its topic or group, or `None` for their defaults.
type FieldOf = fn(&Setup, Option<usize>) -> &dyn Field;
type FieldOfMut = fn(&mut Setup, Option<usize>) -> &mut dyn Field;

/// Accessors for a number that is derived from one or more fields.
#[derive(Clone, Copy)]
struct Via {
    read: fn(&Setup) -> u64,
    write: fn(&mut Setup, u64),
}

/// The command that changes a setting during a run.
struct Live {
    /// Returns the value that a command sets, or `None` for other commands.
    value: fn(&Command) -> Option<&dyn Field>,
    /// Creates the command that sets the setting to its value in the given setup.
    command: fn(&Setup, Option<usize>) -> Command,
}

impl Setting {
    /// Creates a setting from its declaration. `about` is the doc comment of its field, `home` says whether that field
    /// is in the run, a topic or a group, and `field` and `field_mut` access it.
    const fn new(
        (sort_key, name, area, kind, about): (u16, &'static str, Area, SettingKind, &'static str),
        home: Scope,
        field: FieldOf,
        field_mut: FieldOfMut,
    ) -> Self {
        Self {
            name,
            area,
            kind,
            // A doc comment begins with a space, which is removed.
            about: about.split_at(1).1,
            sort_key,
            field,
            field_mut,
            home,
            is_inherited: true,
            per_topic: None,
            via: None,
            then: None,
            live: None,
            preset: None,
            label: None,
            sections: &[],
            applies_to_share_groups: true,
        }
    }

    const fn live(
        self,
        value: fn(&Command) -> Option<&dyn Field>,
        command: fn(&Setup, Option<usize>) -> Command,
    ) -> Self {
        Self {
            live: Some(Live { value, command }),
            ..self
        }
    }

    const fn then(self, then: fn(&mut Setup)) -> Self {
        Self {
            then: Some(then),
            ..self
        }
    }

    const fn via(self, read: fn(&Setup) -> u64, write: fn(&mut Setup, u64)) -> Self {
        Self {
            via: Some(Via { read, write }),
            ..self
        }
    }

    const fn preset(self, preset: Preset) -> Self {
        Self {
            preset: Some(preset),
            ..self
        }
    }

    const fn labelled(self, label: &'static str) -> Self {
        Self {
            label: Some(label),
            ..self
        }
    }

    const fn sections(self, sections: &'static [(PanelSection, u8)]) -> Self {
        Self { sections, ..self }
    }

    const fn share_groups(self, applies_to_share_groups: bool) -> Self {
        Self {
            applies_to_share_groups,
            ..self
        }
    }

    const fn inherited(self, is_inherited: bool) -> Self {
        Self { is_inherited, ..self }
    }

    const fn per_topic(self, field: FieldOf, field_mut: FieldOfMut) -> Self {
        Self {
            per_topic: Some((field, field_mut)),
            ..self
        }
    }

    /// Returns whether the setting has one value for the whole run, for each topic, or for each group.
    #[must_use]
    pub fn scope(&self) -> Scope {
        if self.per_topic.is_some() {
            Scope::Topic
        } else {
            self.home
        }
    }

    /// Whether a value without a name prefix applies to all topics or groups that do not override it.
    #[must_use]
    pub fn is_inherited(&self) -> bool {
        self.is_inherited
    }

    /// All settings, in the order in which they must be applied: each comes after those that it depends on.
    pub fn all() -> impl Iterator<Item = &'static Setting> {
        catalogue::all().iter().copied()
    }

    /// Looks up a setting by its name, for parsing text. Code refers to a setting by its constant, such as
    /// [`Setting::ACKS`].
    #[must_use]
    pub fn find(name: &str) -> Option<&'static Setting> {
        Self::all().find(|setting| setting.name == name)
    }

    /// Returns the setting with that name, like [`Setting::find`].
    ///
    /// # Errors
    ///
    /// Returns [`SettingError::Unknown`], with the most similar name, if there is no such setting.
    pub fn named(name: &str) -> Result<&'static Setting, SettingError> {
        Self::find(name).ok_or_else(|| SettingError::Unknown {
            suggestion: Self::suggest(name).map(|setting| setting.name),
        })
    }

    /// The setting that a misspelled name most likely stands for.
    pub fn suggest(name: &str) -> Option<&'static Setting> {
        nearest(name, Self::all().map(|setting| setting.name)).and_then(Self::find)
    }

    /// Sets the value for all topics or groups that inherit it, or for the first if it is not inherited.
    /// [`validate`](super::validate()) checks whether the settings are consistent.
    ///
    /// # Errors
    ///
    /// Returns [`SettingError::InvalidValue`] if `value` is not allowed. The message lists the allowed values.
    pub fn apply(&self, value: &str, setup: &mut Setup) -> Result<(), SettingError> {
        self.apply_to(None, value, setup)
    }

    /// Sets the value for the topic or group at index `only`. With `None`, acts like [`Setting::apply`].
    pub(crate) fn apply_to(&self, only: Option<usize>, value: &str, setup: &mut Setup) -> Result<(), SettingError> {
        let implied = self.implied_by(only, value, setup)?;
        // Only a default of the cluster has `per_topic`: the getters of the field in which a topic overrides it.
        let topic_override = only.zip(self.per_topic);
        match (self.via, self.parse(value)?, topic_override) {
            // The number has no field of its own, and is converted into other fields.
            (Some(via), SettingValue::Number(n), _) => (via.write)(setup, n),
            // One topic overrides a default of the cluster.
            (_, value, Some((topic, (_, topic_field)))) => topic_field(setup, Some(topic)).set(&value),
            (_, value, None) => {
                for index in self.targets(only, setup) {
                    (self.field_mut)(setup, Some(index)).set(&value);
                }
                // Also set the shared value, which topics or groups that are added later inherit.
                if only.is_none() && self.is_inherited && self.scope() != Scope::Run {
                    (self.field_mut)(setup, None).set(&value);
                }
            }
        }
        // Mark the value as overridden, so that a later value for all topics or groups leaves it alone.
        if self.is_inherited
            && let Some(index) = only
        {
            let overrides = match self.scope() {
                Scope::Group => &mut setup.groups[index].overrides,
                _ => &mut setup.topics[index].overrides,
            };
            lists::set_override(overrides, self.name, true);
        }
        if let Some(update_dependents) = self.then {
            update_dependents(setup);
        }
        implied
            .into_iter()
            .try_for_each(|(setting, value)| setting.apply_to(only, value, setup))
    }

    /// Returns the other settings that a preset sets, with their values. It leaves alone each one that someone has
    /// changed from its default, or from the value of the previous preset.
    fn implied_by(
        &self,
        only: Option<usize>,
        value: &str,
        setup: &Setup,
    ) -> Result<Vec<(&'static Setting, &'static str)>, SettingError> {
        let mut implied = Vec::new();
        for (name, value) in self.stands_for(value) {
            let setting = Self::named(name)?;
            let current = setting.read_of(only, setup);
            let previous = self.stands_for(&self.read_of(only, setup));
            if current == setting.default() || previous.contains(&(name, &current)) {
                implied.push((setting, value));
            }
        }
        Ok(implied)
    }

    /// The names and values of the other settings that this value sets, too.
    fn stands_for(&self, value: &str) -> Vec<(&'static str, &'static str)> {
        let of_value = |preset: Preset| Some(preset(&self.canonical(value).ok()?));
        self.preset.and_then(of_value).unwrap_or_default()
    }

    /// Returns whether this value also sets `other`, as `producer.client=sarama` sets `acks`. Along with such a value,
    /// `other` must be written out even if it has its default.
    #[must_use]
    pub fn also_sets(&self, value: &str, other: &Setting) -> bool {
        self.stands_for(value).iter().any(|(name, _)| *name == other.name)
    }

    /// Returns the indexes of the topics or groups that a value applies to. `only` is the one that its name prefix
    /// selects, if any.
    fn targets(&self, only: Option<usize>, setup: &Setup) -> Vec<usize> {
        if only.is_some() || !self.is_inherited {
            return vec![only.unwrap_or(0)];
        }
        (0..setup.names(self.scope()).len())
            .filter(|index| !self.is_overridden(setup, *index))
            .collect()
    }

    /// Returns the value in `setup`, in a form that [`Setting::apply`] reads again.
    #[must_use]
    pub fn read(&self, setup: &Setup) -> String {
        self.read_of(None, setup)
    }

    /// Returns the value for the topic or group at `index`. With `None`, returns the value that applies without a name
    /// prefix.
    pub fn read_of(&self, index: Option<usize>, setup: &Setup) -> String {
        let own = index
            .zip(self.per_topic)
            .map(|(topic, (own, _))| own(setup, Some(topic)).get());
        self.kind.write(match (self.via, own) {
            (Some(via), _) => SettingValue::Number((via.read)(setup)),
            (_, Some(own @ SettingValue::Number(_))) => own,
            _ => (self.field)(setup, self.targets(index, setup).first().copied()).get(),
        })
    }

    /// Returns the value that a topic or group has if it does not set its own.
    pub(crate) fn inherited_value(&self, setup: &Setup) -> String {
        self.kind.write((self.field)(setup, None).get())
    }

    /// Whether the setting was set by name for the topic or group at `index`.
    #[must_use]
    pub fn is_overridden(&self, setup: &Setup, index: usize) -> bool {
        match self.scope() {
            Scope::Run => false,
            Scope::Topic => setup.topics[index].overrides.contains(&self.name),
            Scope::Group => setup.groups[index].overrides.contains(&self.name),
        }
    }

    /// Whether the topic or group at `index` has its own value, which it would not get from the setting without a name
    /// prefix.
    pub fn is_own(&self, setup: &Setup, index: usize) -> bool {
        let usual = if self.is_inherited || index == 0 {
            self.read(setup)
        } else {
            self.default()
        };
        !self.is_name() && (self.is_overridden(setup, index) || self.read_of(Some(index), setup) != usual)
    }

    /// Returns whether the setting is the name of the first topic or group.
    #[must_use]
    pub fn is_name(&self) -> bool {
        matches!(self.name, "topic" | "group.id")
    }

    /// The value in a new [`Setup`]: Kafka's default, if Kafka has the setting.
    #[must_use]
    pub fn default(&self) -> String {
        self.read(&Setup::new(0, "topic"))
    }

    /// Converts `value` to the form that [`Setting::read`] returns: `5.0` becomes `5`.
    ///
    /// # Errors
    ///
    /// Fails like [`Setting::apply`].
    pub fn canonical(&self, value: &str) -> Result<String, SettingError> {
        self.parse(value).map(|value| self.kind.write(value))
    }

    /// Returns whether the setting can be changed during a run, through [`Setting::command`].
    #[must_use]
    pub fn is_live(&self) -> bool {
        self.live.is_some()
    }

    /// Returns the command that changes the setting during a run.
    ///
    /// # Errors
    ///
    /// Fails like [`Setting::apply`], and with [`SettingError::NotLive`] if the setting cannot change during a run.
    pub fn command(&self, value: &str) -> Result<Command, SettingError> {
        let mut setup = Setup::new(0, "topic");
        self.apply(value, &mut setup)?;
        match &self.live {
            Some(live) => Ok((live.command)(&setup, Some(0))),
            None => Err(SettingError::NotLive { setting: self.name }),
        }
    }

    /// The setting that a command changes, with its new value. `None` if the command changes no setting.
    #[must_use]
    pub fn of_command(command: &Command) -> Option<(&'static Setting, String)> {
        Self::all().find_map(|setting| Some((setting, setting.value_of(command)?)))
    }

    /// The value that a command gives to this setting. `None` if the command does not change it.
    #[must_use]
    pub fn value_of(&self, command: &Command) -> Option<String> {
        let value = (self.live.as_ref()?.value)(command)?;
        Some(self.kind.write(value.get()))
    }

    /// Returns whether a consumer with that `group.protocol` refuses to start if the setting is set.
    #[must_use]
    pub fn is_refused_with(&self, protocol: Protocol) -> bool {
        match protocol {
            Protocol::Classic => self.name == "group.remote.assignor",
            Protocol::Consumer | Protocol::Streams => OF_CLASSIC_GROUPS.iter().any(|(name, _)| *name == self.name),
        }
    }

    fn parse(&self, value: &str) -> Result<SettingValue, SettingError> {
        self.kind
            .parse(&spelling::normalize(self, value))
            .map_err(|reason| SettingError::InvalidValue {
                setting: self.name,
                reason,
            })
    }
}

/// Gives the setting's name, so that a list of properties can mix settings with names that only real Kafka knows.
impl AsRef<str> for Setting {
    fn as_ref(&self) -> &str {
        self.name
    }
}

/// Writes the name.
impl fmt::Display for Setting {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name)
    }
}

impl fmt::Debug for Setting {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Setting({})", self.name)
    }
}

impl PartialEq for Setting {
    fn eq(&self, other: &Self) -> bool {
        self.name == other.name
    }
}

impl Eq for Setting {}

/// Settings of classic groups that a consumer with `group.protocol=consumer` refuses, and the settings that replace
/// them (`ConsumerConfig.CONSUMER_PROTOCOL_UNSUPPORTED_CONFIGS`).
pub const OF_CLASSIC_GROUPS: [(&str, &str); 3] = [
    ("session.timeout.ms", "group.consumer.session.timeout.ms"),
    ("heartbeat.interval.ms", "group.consumer.heartbeat.interval.ms"),
    ("partition.assignment.strategy", "group.remote.assignor"),
];

#[cfg(test)]
mod tests;
