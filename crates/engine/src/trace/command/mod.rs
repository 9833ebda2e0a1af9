//! Commands: actions of the user or the scenario on a running simulation.
//!
//! `table.rs` declares each command once. From an entry follow
//!
//! - [`Command`], and [`CommandFact`], the copy that a trace keeps: the type behind `=>` replaces texts and lists;
//! - the number of the command in digests, which never changes;
//! - its scope: `for Topic` or `for Group`, or else the whole run;
//! - the ways to write it. Each begins with a pattern of the command, and the values in it:
//!   - `file`: as scenario files, links and the command line write it, with an example and a description for the
//!     reference;
//!   - `limit`: a value, its range, and the message of a command beyond it: `{}` is the range, and then the value;
//!   - `button`: its label and its hint in a menu;
//!   - `trace`, `page`, and `mark` or `fault`: its line in a trace, its sentence on the page, and its label on the
//!     timeline.
//!
//! Live settings are commands, too. How files write them is up to the setting.

mod acl;
mod admin_call;
mod table;

pub use admin_call::{AdminCall, Fields, Resource};
pub use table::{Command, CommandFact};

use super::text::{FieldValue, Style, fill};
use crate::apps::workload::KeyRule;
use crate::base::{BrokerId, BrokerList, KeyId, NodeId};
use partitura_format::table;
use std::ops::RangeInclusive;

table! {
    /// One of two regions. The page shows the cluster of east.
    #[derive(Hash)]
    pub enum Region {
        /// The first region.
        East = "east",
        /// The second one.
        West = "west",
    }
}

impl Region {
    /// The other region.
    pub fn other(self) -> Self {
        if self == Self::East { Self::West } else { Self::East }
    }
}

/// One way to write a command.
pub struct ActionForm {
    /// `slow-disk:{broker}:{bytes_per_s}`.
    pub(crate) pattern: &'static str,
    /// An example; empty where another form of the same name has one.
    pub example: &'static str,
    /// A description for the reference.
    pub about: &'static str,
    pub(crate) limits: &'static [Limit],
    /// Label and hint.
    button: (&'static str, &'static str),
    pub(crate) read: fn(&Parts) -> Result<Command, String>,
}

/// The range of a value.
pub(crate) struct Limit {
    pub(crate) value: &'static str,
    pub(crate) range: RangeInclusive<u64>,
    pub(crate) message: &'static str,
}

/// The texts of a command: templates for [`fill`]. `{s}` is the *s* of a plural.
pub struct CommandTexts {
    /// The command's line in a trace.
    pub trace: &'static str,
    /// The command's sentence on the page, without the subject.
    pub page: &'static str,
    /// The command's label on the timeline.
    pub mark: &'static str,
    /// Whether the command breaks something.
    pub is_fault: bool,
}

/// A value of a command, as files write it. `name` is its name in the pattern: a time's name ends in `_us`, but files
/// have milliseconds.
pub(crate) trait Argument {
    /// Parses the value from its part of an action's text.
    fn read(text: &str, name: &str, action: &str) -> Result<Self, String>
    where
        Self: Sized;

    /// Writes the value in the format that [`Argument::read`] parses.
    fn write(&self, name: &str) -> String;

    /// The value as a number, if it can have a limit.
    fn amount(&self) -> Option<u64> {
        None
    }

    /// The first of its nodes that does not exist. `have` returns the number of nodes of a kind.
    fn missing(&self, _have: &dyn Fn(NodeId) -> u8) -> Option<NodeId> {
        None
    }
}

/// The values of a command by their names.
pub(crate) type Arguments<'a> = Vec<(&'static str, &'a dyn Argument)>;

/// The text of an action, cut into values with the names that its pattern gives them.
pub(crate) struct Parts<'a> {
    pub(crate) action: &'static str,
    pub(crate) values: Vec<(&'static str, &'a str)>,
}

impl Parts<'_> {
    fn read<T: Argument>(&self, name: &str) -> Result<T, String> {
        let value = self.values.iter().find(|(known, _)| *known == name);
        T::read(value.map_or("", |(_, text)| text), name, self.action)
    }
}

impl ActionForm {
    /// The forms that the reference lists, one for each name.
    pub fn all() -> impl Iterator<Item = &'static ActionForm> {
        table::FORMS.iter().filter(|form| !form.example.is_empty())
    }

    /// The forms of the action of that name. The first has the example.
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

    /// The name of its topic or group, if it has one, and the command without that name.
    #[must_use]
    pub fn split(&self) -> (Option<&str>, &Self) {
        match self {
            Self::For { name, command } => (Some(name), command),
            _ => (None, self),
        }
    }

    /// The name of the topic that it creates.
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

    /// The command's form in files, and its values. `None` for a live setting, and for a record without a chosen
    /// partition.
    pub(crate) fn form(&self) -> Option<(&'static ActionForm, Arguments<'_>)> {
        let mut arguments = Vec::new();
        let pattern = self.pattern(&mut arguments)?;
        let form = table::FORMS.iter().find(|form| form.pattern == pattern)?;
        Some((form, arguments))
    }

    /// The command as files write it.
    pub(crate) fn written(&self) -> Option<String> {
        let text = self.form().map(|(form, arguments)| written(form.pattern, &arguments))?;
        let has_no_fields = matches!(self, Self::Admin { value, .. } if value.0.is_empty());
        Some(text[..text.len() - usize::from(has_no_fields)].to_owned())
    }

    /// Label and hint of its button in a menu; empty where they depend on more than the command.
    #[must_use]
    pub fn button(&self) -> (String, &'static str) {
        self.form().map_or((String::new(), ""), |(form, arguments)| {
            (written(form.button.0, &arguments), form.button.1)
        })
    }
}

/// Replaces each name in braces by its value, as files write it.
fn written(template: &str, arguments: &Arguments) -> String {
    let mut text = String::new();
    for (index, part) in template.split(['{', '}']).enumerate() {
        match arguments.iter().find(|(name, _)| *name == part) {
            Some((name, value)) if index % 2 == 1 => text.push_str(&value.write(name)),
            _ => text.push_str(part),
        }
    }
    text
}

impl CommandFact {
    /// Fills in one of the texts.
    pub fn text(&self, which: fn(&CommandTexts) -> &'static str, style: &dyn Style) -> String {
        let mut values: Vec<(&str, FieldValue)> = Vec::new();
        let texts = self.texts(&mut |name, value| values.push((name, value)));
        fill(which(texts), style, &mut |name| match (name, values.last()) {
            ("s", Some((_, FieldValue::Number(1)))) => Some(FieldValue::Text("")),
            ("s", _) => Some(FieldValue::Text("s")),
            _ => values.iter().find(|(known, _)| *known == name).map(|(_, value)| *value),
        })
    }

    /// Returns whether the command breaks something.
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

/// Converts a value that cannot be copied into the form that a trace keeps.
trait Kept<T> {
    fn kept(value: &T) -> Self;
}

impl<T> Kept<T> for () {
    fn kept(_: &T) -> Self {}
}

/// The length of a list.
impl<T> Kept<Vec<T>> for u32 {
    fn kept(list: &Vec<T>) -> Self {
        u32::try_from(list.len()).unwrap_or(u32::MAX)
    }
}

impl Kept<Vec<BrokerId>> for BrokerList {
    fn kept(brokers: &Vec<BrokerId>) -> Self {
        brokers.iter().copied().collect()
    }
}

/// Always `None` here: a key or a group gets its id when its text enters the dictionary.
impl<T> Kept<T> for Option<KeyId> {
    fn kept(_: &T) -> Self {
        None
    }
}

/// A rule for keys, as a trace keeps it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum KeyFact {
    /// No key.
    None,
    /// The subject.
    Subject,
    /// The subject and a number.
    Salt {
        /// Keys per subject.
        shards: u32,
        /// Number of subjects that the rule is for; 0 for all.
        only: u32,
    },
    /// The subject and a second part.
    Compound {
        /// Number of second parts.
        count: u32,
    },
    /// The subject and the number of a time bucket.
    TimeSalt {
        /// The length of a bucket, in milliseconds.
        bucket_ms: u32,
    },
}

impl Kept<KeyRule> for KeyFact {
    fn kept(rule: &KeyRule) -> Self {
        match rule {
            KeyRule::None => KeyFact::None,
            KeyRule::Subject => KeyFact::Subject,
            KeyRule::Salt { shards, only } => KeyFact::Salt {
                shards: *shards,
                only: Kept::kept(only),
            },
            KeyRule::TimeSalt { bucket_ms } => KeyFact::TimeSalt { bucket_ms: *bucket_ms },
            KeyRule::Compound { count, .. } => KeyFact::Compound { count: *count },
        }
    }
}

/// A fault of a process, or its end.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ProcessFault {
    /// Kills it (`kill -9`).
    Crash,
    /// Ends it in order (SIGTERM).
    Stop,
    /// Freezes it (SIGSTOP, or a long garbage collection).
    Pause,
    /// Lets it continue (SIGCONT).
    Resume,
    /// Starts it again.
    Start,
    /// Kills it and deletes its log directories.
    LoseDisk,
    /// Cuts the power of its machine: the process dies, and the page cache is lost.
    PowerCut,
}

/// What happens to the leader that a real client writes to.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum LeaderFault {
    /// The leader is killed.
    Crash,
    /// The leader ends in order.
    Stop,
    /// The leader stands still, with open connections.
    Pause,
    /// The leader is killed, and its logs are deleted.
    LoseDisk,
    /// Clients still reach it, but other brokers and the controllers do not.
    Isolate,
}

/// What happens to all brokers of a rack.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum RackFault {
    /// The brokers' machines lose power.
    PowerCut,
    /// The brokers are killed.
    Crash,
    /// The brokers end in order.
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
