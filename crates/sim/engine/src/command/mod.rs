//! Commands: actions of the user or the scenario on a running simulation.
//!
//! `table.rs` declares each command once. An entry defines:
//!
//! - the variants of [`Command`] and of [`CommandFact`], the compact form that a trace stores, in which the type after
//!   `=>` replaces a string or a list;
//! - the number of the command in digests, which never changes;
//! - its scope: `for Topic` or `for Group`, or else the whole run;
//! - its text forms. Each begins with a pattern that matches the command, and the values that the pattern binds. Then
//!   come:
//! - `file`: its syntax in scenario files, links and the command line, with an example and a description for the
//!   reference;
//! - `limit`: a value, its valid range, and the error message, in which the first `{}` is the range and the second the
//!   value;
//! - `button`: its label and its hint in a menu;
//! - `trace`, `page`, and `mark` or `fault`: its line in a trace, its sentence in the UI, and its label on the
//!   timeline.
//!
//! Changes of live settings are commands, too. Each setting defines its own syntax in files.

mod acl;
mod admin_call;
mod effects;
mod table;

pub use acl::ParseAclError;
pub use admin_call::{AdminCall, Fields, Resource};
pub use table::{Command, CommandFact};

use crate::apps::application::{CallName, MigrationStep};
use crate::apps::workload::KeyRule;
use crate::base::{BrokerId, BrokerList, KeyId, NodeId};
use crate::text::{Field, FieldValue, Style, fields, fill};
use partitura_format::table;
use std::ops::RangeInclusive;

table! {
    /// One of the two simulated regions. The UI shows the cluster of `East`.
    #[derive(Hash)]
    pub enum Region {
        /// The first region.
        East = "east",
        /// The second region.
        West = "west",
    }
}

impl Region {
    /// The other region.
    pub fn other(self) -> Self {
        if self == Self::East { Self::West } else { Self::East }
    }
}

/// One syntax of a command in scenario files, links and the command line.
pub struct ActionForm {
    /// The syntax, with the names of the values in braces: `slow-disk:{broker}:{bytes_per_s}`.
    pub(crate) pattern: &'static str,
    /// An example of the syntax; empty if another form of the same action has the example.
    pub example: &'static str,
    /// A description of the action for the reference documentation.
    pub about: &'static str,
    pub(crate) limits: &'static [Limit],
    /// The label and the hint of the action's button in a menu.
    button: (&'static str, &'static str),
    pub(crate) read: fn(&ActionParts) -> Result<Command, String>,
}

/// The valid range of a command's argument, with the error message for a value outside it.
pub(crate) struct Limit {
    pub(crate) value: &'static str,
    pub(crate) range: RangeInclusive<u64>,
    pub(crate) message: &'static str,
}

/// The text templates of a command, for [`fill`]. `{s}` is the plural suffix *s*.
pub struct CommandTexts {
    /// The command's line in a trace.
    pub trace: &'static str,
    /// The command's sentence on the page, without the subject.
    pub page: &'static str,
    /// The command's label on the timeline.
    pub mark: &'static str,
    /// Whether the command injects a fault.
    pub is_fault: bool,
}

/// An argument of a command, with its syntax in scenario files. `name` is its name in the pattern. The name of a time
/// ends in `_us`, although files give it in milliseconds.
pub(crate) trait Argument {
    /// Parses the value from its part of an action's text.
    fn read(text: &str, name: &str, action: &str) -> Result<Self, String>
    where
        Self: Sized;

    /// Writes the value in the format that [`Argument::read`] parses.
    fn write(&self, name: &str) -> String;

    /// Returns the value as a number for range checks, or `None` if it cannot have a limit.
    fn amount(&self) -> Option<u64> {
        None
    }

    /// Returns the first node in the argument that does not exist. `have` returns the number of nodes of a kind.
    fn missing(&self, _have: &dyn Fn(NodeId) -> u8) -> Option<NodeId> {
        None
    }
}

/// The arguments of a command, with their names.
pub(crate) type Arguments<'a> = Vec<(&'static str, &'a dyn Argument)>;

/// The text of an action, split into arguments that are named after the placeholders of its pattern.
pub(crate) struct ActionParts<'a> {
    pub(crate) action: &'static str,
    pub(crate) values: Vec<(&'static str, &'a str)>,
}

impl ActionParts<'_> {
    fn read<T: Argument>(&self, name: &str) -> Result<T, String> {
        let value = self.values.iter().find(|(known, _)| *known == name);
        T::read(value.map_or("", |(_, text)| text), name, self.action)
    }
}

impl ActionForm {
    /// Returns the forms that the reference documentation lists, one for each action name.
    pub fn all() -> impl Iterator<Item = &'static ActionForm> {
        table::FORMS.iter().filter(|form| !form.example.is_empty())
    }

    /// Returns all forms of the action called `name`. The first one has the example.
    pub(crate) fn named(name: &str) -> impl Iterator<Item = &'static ActionForm> {
        table::FORMS.iter().filter(move |form| form.name() == name)
    }

    /// The name of the action.
    pub(crate) fn name(&self) -> &'static str {
        self.pattern.split(':').next().unwrap_or_default()
    }
}

impl std::fmt::Debug for ActionForm {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "ActionForm({})", self.pattern)
    }
}

impl Command {
    /// Addresses this command to the topic or the group with that name.
    #[must_use]
    pub fn given_to(self, name: &str) -> Self {
        Self::For {
            name: name.to_owned(),
            command: Box::new(self),
        }
    }

    /// Returns the name of the topic or group that the command is addressed to, if any, and the inner command.
    #[must_use]
    pub fn split(&self) -> (Option<&str>, &Self) {
        match self {
            Self::For { name, command } => (Some(name), command),
            _ => (None, self),
        }
    }

    /// Returns the name of the topic that the command creates, if it creates one.
    #[must_use]
    pub fn created_topic(&self) -> Option<&str> {
        match self {
            Self::Admin {
                call: AdminCall::CreateTopic,
                resource,
                ..
            } => Some(&resource.0),
            _ => None,
        }
    }

    /// Returns the command's syntax in scenario files, and its arguments. `None` for a live setting, and for a `Send`
    /// without a partition.
    pub(crate) fn form(&self) -> Option<(&'static ActionForm, Arguments<'_>)> {
        let mut arguments = Vec::new();
        let pattern = self.pattern(&mut arguments)?;
        let form = table::FORMS.iter().find(|form| form.pattern == pattern)?;
        Some((form, arguments))
    }

    /// Formats the command in the syntax of scenario files. Returns `None` if it has no `ActionForm`.
    pub(crate) fn written(&self) -> Option<String> {
        let (form, arguments) = self.form()?;
        let mut text = written(form.pattern, &arguments);
        // An admin call without fields would end in the colon before them.
        if matches!(self, Self::Admin { value, .. } if value.0.is_empty()) {
            text.pop();
        }
        Some(text)
    }

    /// Returns the label and the hint of the command's menu button. Both are empty if they depend on more than the
    /// command.
    #[must_use]
    pub fn button(&self) -> (String, &'static str) {
        let Some((form, arguments)) = self.form() else {
            return (String::new(), "");
        };
        let (label, hint) = form.button;
        (written(label, &arguments), hint)
    }
}

/// Replaces each name in braces by that argument, in the syntax of scenario files.
fn written(template: &str, arguments: &Arguments) -> String {
    let mut text = String::new();
    // The parts alternate between literal text and the names in braces.
    for (index, part) in template.split(['{', '}']).enumerate() {
        match arguments.iter().find(|(name, _)| *name == part) {
            Some((name, value)) if index % 2 == 1 => text.push_str(&value.write(name)),
            _ => text.push_str(part),
        }
    }
    text
}

fields! {
    Region: |region| FieldValue::Text(region.name());
    MigrationStep: |step| FieldValue::Text(step.name());
    CallName: |call| FieldValue::Text(call.name());
}

/// Reports no value, because commands have their own text templates.
impl Field for CommandFact {
    fn tell(self, _: &'static str, _: &mut dyn FnMut(&'static str, FieldValue)) {}
}

impl CommandFact {
    /// Renders the command with the text template that `which` selects.
    pub fn text(&self, which: fn(&CommandTexts) -> &'static str, style: &dyn Style) -> String {
        let mut values: Vec<(&str, FieldValue)> = Vec::new();
        let texts = self.texts(&mut |name, value| values.push((name, value)));
        // The plural suffix agrees with the last argument.
        fill(which(texts), style, &mut |name| match (name, values.last()) {
            ("s", Some((_, FieldValue::Number(1)))) => Some(FieldValue::Text("")),
            ("s", _) => Some(FieldValue::Text("s")),
            _ => values.iter().find(|(known, _)| *known == name).map(|(_, value)| *value),
        })
    }

    /// Returns whether the command injects a fault.
    #[must_use]
    pub fn is_fault(&self) -> bool {
        self.texts(&mut |_, _| ()).is_fault
    }

    /// Returns whether both are the same action. Ignores keys and groups, because they have no ids before the action is
    /// done.
    #[must_use]
    pub fn is_same_action(&self, other: &Self) -> bool {
        let values = |command: &Self| {
            let mut values = Vec::new();
            let texts = command.texts(&mut |_, value| {
                if !matches!(value, FieldValue::Key(_)) {
                    values.push(value);
                }
            });
            (texts.trace, values)
        };
        values(self) == values(other)
    }
}

/// Converts a field of a command that is not `Copy` into the compact form that a trace stores.
trait FromCommandField<T> {
    fn kept(value: &T) -> Self;
}

impl<T> FromCommandField<T> for () {
    fn kept(_: &T) -> Self {}
}

/// A trace stores only the length of a list.
impl<T> FromCommandField<Vec<T>> for u32 {
    fn kept(list: &Vec<T>) -> Self {
        u32::try_from(list.len()).unwrap_or(u32::MAX)
    }
}

impl FromCommandField<Vec<BrokerId>> for BrokerList {
    fn kept(brokers: &Vec<BrokerId>) -> Self {
        brokers.iter().copied().collect()
    }
}

/// Always converts to `None`: a key or a group gets its id later, when its text is added to the dictionary.
impl<T> FromCommandField<T> for Option<KeyId> {
    fn kept(_: &T) -> Self {
        None
    }
}

/// A `KeyRule` in the compact form that a trace stores.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum KeyFact {
    /// Records have no key.
    None,
    /// The key is the record's subject.
    Subject,
    /// The key is the subject, salted with a random number.
    Salt {
        /// Keys per subject.
        shards: u32,
        /// Number of subjects that are salted; 0 for all.
        only: u32,
    },
    /// The key consists of the subject and a second part.
    Compound {
        /// Number of distinct values of the second part.
        count: u32,
    },
    /// The key is the subject, salted with the number of a time bucket.
    TimeSalt {
        /// The length of a bucket, in milliseconds.
        bucket_ms: u32,
    },
    /// Some subjects have a rule of their own.
    PerSubject {
        /// Number of those subjects.
        subjects: u32,
    },
}

impl FromCommandField<KeyRule> for KeyFact {
    fn kept(rule: &KeyRule) -> Self {
        match rule {
            KeyRule::None => KeyFact::None,
            KeyRule::Subject => KeyFact::Subject,
            KeyRule::Salt { shards, only } => KeyFact::Salt {
                shards: *shards,
                only: FromCommandField::kept(only),
            },
            KeyRule::TimeSalt { bucket_ms } => KeyFact::TimeSalt { bucket_ms: *bucket_ms },
            KeyRule::Compound { count, .. } => KeyFact::Compound { count: *count },
            KeyRule::PerSubject(rules) => KeyFact::PerSubject {
                subjects: FromCommandField::kept(rules),
            },
        }
    }
}

/// A fault to inject into a process, or the recovery from one.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ProcessFault {
    /// Kills the process (`kill -9`).
    Crash,
    /// Shuts the process down cleanly (SIGTERM).
    Stop,
    /// Freezes the process (SIGSTOP, or a long garbage collection).
    Pause,
    /// Resumes a paused process (SIGCONT).
    Resume,
    /// Starts a process that has exited.
    Start,
    /// Kills the process and deletes its log directories.
    LoseDisk,
    /// Cuts the power of the machine: the process dies, and the page cache is lost.
    PowerCut,
}

/// A fault to inject into the partition leader that a real client writes to.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum LeaderFault {
    /// The leader is killed.
    Crash,
    /// The leader shuts down cleanly.
    Stop,
    /// The leader is paused, and its connections stay open.
    Pause,
    /// The leader is killed, and its logs are deleted.
    LoseDisk,
    /// Clients can still reach the leader, but other brokers and the controllers cannot.
    Isolate,
}

/// A fault to inject into all brokers of a rack, or the recovery from one.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum RackFault {
    /// The brokers' machines lose power.
    PowerCut,
    /// The brokers are killed.
    Crash,
    /// The brokers shut down cleanly.
    Stop,
    /// The brokers start again.
    Start,
}

impl From<RackFault> for ProcessFault {
    fn from(fault: RackFault) -> Self {
        match fault {
            RackFault::PowerCut => Self::PowerCut,
            RackFault::Crash => Self::Crash,
            RackFault::Stop => Self::Stop,
            RackFault::Start => Self::Start,
        }
    }
}
