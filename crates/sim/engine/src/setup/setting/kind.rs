//! Kinds of setting values, and their text form.

use super::forms::{TextForm, canonical};
use crate::apps::application::{
    CommitStrategy, Emit, FailurePolicy, Guarantee, MigrationStep, Restore, StreamOperation, WorkerOrder,
};
use crate::apps::systems::{
    MirrorDirection, PulsarSubscription, RabbitMqQueueType, RestartOrder, ServiceWrites, SqsQueueType,
};
use crate::apps::workload::{KeyDistribution, SourceKind, SubjectRouting};
use crate::base::{Micros, ServerAssignor};
use crate::client::consumer::{AutoCommitWhen, Protocol, TruncationDetection};
use crate::client::defaults::ClientLibrary;
use crate::log::{Codec, Content};
use crate::server::share::AcknowledgementMode;
use crate::setup::decimal;
use crate::wire::{Acks, AcquireMode, Compatibility, Credentials, IsolationLevel, KafkaVersion, Schema};
use partitura_format::grouped_ascii;
use std::sync::Arc;

/// The part of the system that a setting affects. The page groups settings by it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Area {
    /// Brokers and controllers.
    Cluster,
    /// The topic.
    Topic,
    /// Segments, retention and compaction.
    Log,
    /// The records that are sent.
    Workload,
    /// The producers.
    Producers,
    /// The consumers.
    Consumers,
    /// The group and its coordinator.
    Group,
    /// Transactions, and applications that write results.
    Transactions,
    /// Stateful stream applications.
    Streams,
    /// The systems around Kafka, and the operation of the cluster.
    Systems,
    /// The models of other message brokers.
    OtherBrokers,
    /// The network links.
    Network,
    /// The run itself.
    Run,
}

/// The kind of a setting's values.
#[derive(Debug, Clone, Copy)]
#[allow(missing_docs)] // Plain data.
pub enum SettingKind {
    /// A whole number.
    Number { min: u64, max: u64 },
    /// Milliseconds, written with up to three decimals. An optional one is empty while it is not set.
    Millis {
        min_us: Micros,
        max_us: Micros,
        is_optional: bool,
    },
    /// `true` or `false`.
    Switch,
    /// One of these words.
    Choice(&'static [&'static str]),
    /// Distribution of keys: `uniform`, `zipf:1` or `hot:60`.
    Distribution,
    /// A text with its own syntax, such as `salt:8`.
    Form(SettingForm),
    /// A list of keys, separated by line ends or commas.
    Keys,
    /// A valid name of a topic or a group.
    Name,
}

/// The syntax of a structured setting value, such as `salt:8` or `workers:3`.
#[derive(Debug, Clone, Copy)]
pub struct SettingForm {
    /// Description of the allowed values, worded to follow *must be*.
    pub(super) allowed: &'static str,
    /// Reads a text and returns its canonical form. The error message continues a sentence that begins with the
    /// setting's name.
    pub(super) canonical: fn(&str) -> Result<String, String>,
}

pub(super) const fn number(min: u64, max: u64) -> SettingKind {
    SettingKind::Number { min, max }
}

pub(super) const fn millis(min: u64, max: u64) -> SettingKind {
    SettingKind::Millis {
        min_us: min * 1000,
        max_us: max * 1000,
        is_optional: false,
    }
}

/// The kind of a time whose default depends on other settings.
pub(super) const fn optional_millis(min: u64, max: u64) -> SettingKind {
    SettingKind::Millis {
        min_us: min * 1000,
        max_us: max * 1000,
        is_optional: true,
    }
}

/// A value that is valid for its kind.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum SettingValue {
    /// A number, microseconds, a switch (0 or 1), or the index of a choice.
    Number(u64),
    /// A text in its canonical form.
    Text(String),
}

impl SettingKind {
    /// Describes the allowed values, worded to follow *must be*.
    #[must_use]
    pub fn allowed(&self) -> String {
        match self {
            SettingKind::Number { min, max } => format!("{} to {}", grouped_ascii(*min), grouped_ascii(*max)),
            SettingKind::Millis { min_us, max_us, .. } => {
                format!("{} to {} ms", grouped_millis(*min_us), grouped_millis(*max_us))
            }
            SettingKind::Switch => "true or false".to_owned(),
            SettingKind::Choice(options) => match options {
                [head @ .., last] if !head.is_empty() => format!("{} or {last}", head.join(", ")),
                _ => options.concat(),
            },
            SettingKind::Distribution => KeyDistribution::ALLOWED.to_owned(),
            SettingKind::Form(form) => form.allowed.to_owned(),
            SettingKind::Keys => Vec::<String>::ALLOWED.to_owned(),
            SettingKind::Name => "1 to 249 letters, digits, dots, underscores or hyphens".to_owned(),
        }
    }

    /// Reads a value. The error message continues a sentence that begins with the setting's name.
    pub(super) fn parse(&self, text: &str) -> Result<SettingValue, String> {
        let canonical: fn(&str) -> Result<String, String> = match self {
            SettingKind::Distribution => canonical::<KeyDistribution>,
            SettingKind::Form(form) => form.canonical,
            SettingKind::Keys => canonical::<Vec<String>>,
            _ => {
                let text = text.trim();
                return self.parse_one(text).ok_or_else(|| wrong(&self.allowed(), text));
            }
        };
        canonical(text).map(SettingValue::Text)
    }

    fn parse_one(&self, text: &str) -> Option<SettingValue> {
        let (number, min, max) = match *self {
            SettingKind::Number { min, max } => (decimal::parse(text, 0).ok()?, min, max),
            SettingKind::Millis { is_optional: true, .. } if text.is_empty() => {
                return Some(SettingValue::Text(String::new()));
            }
            SettingKind::Millis { min_us, max_us, .. } => (decimal::parse(text, 3).ok()?, min_us, max_us),
            SettingKind::Switch => (option_index(&["false", "true"], text)?, 0, 1),
            SettingKind::Choice(options) => (option_index(options, text)?, 0, u64::MAX),
            _ => return is_legal_name(text).then(|| SettingValue::Text(text.to_owned())),
        };
        (min..=max).contains(&number).then_some(SettingValue::Number(number))
    }

    /// Writes a value, so that [`SettingKind::parse`] reads it again.
    pub(super) fn write(&self, value: SettingValue) -> String {
        match (self, value) {
            (_, SettingValue::Text(text)) => text,
            (SettingKind::Millis { .. }, SettingValue::Number(us)) => decimal::format(us, 3),
            (SettingKind::Switch, SettingValue::Number(n)) => (n != 0).to_string(),
            (SettingKind::Choice(options), SettingValue::Number(n)) => {
                options.get(n as usize).copied().unwrap_or_default().to_owned()
            }
            (_, SettingValue::Number(n)) => n.to_string(),
        }
    }
}

fn option_index(options: &[&str], text: &str) -> Option<u64> {
    options.iter().position(|word| *word == text).map(|index| index as u64)
}

/// Returns the message for an invalid text.
pub(super) fn wrong(allowed: &str, text: &str) -> String {
    let shown = if text.is_empty() {
        "empty".to_owned()
    } else {
        decimal::shorten(text)
    };
    format!("must be {allowed}, not {shown}")
}

/// Formats a duration in milliseconds. Only whole numbers can be long enough to need digit grouping.
fn grouped_millis(us: Micros) -> String {
    if us.is_multiple_of(1000) {
        grouped_ascii(us / 1000)
    } else {
        decimal::format(us, 3)
    }
}

/// Whether the text is a legal topic name (`Topic.validate`). The rule is used for group names, too.
pub(crate) fn is_legal_name(text: &str) -> bool {
    is_group_name(text) && text != "." && text != ".."
}

/// Returns whether the text is a valid group name.
pub(crate) fn is_group_name(name: &str) -> bool {
    let is_legal = |b: u8| b.is_ascii_alphanumeric() || b"._-".contains(&b);
    (1..=249).contains(&name.len()) && name.bytes().all(is_legal)
}

/// A field of the setup that can be a setting.
pub(super) trait Field {
    /// Returns the field's value.
    fn get(&self) -> SettingValue;
    /// Sets the field. The value must be valid for the setting's kind.
    fn set(&mut self, value: &SettingValue);
}

/// Implements [`Field`] for numbers. The casts lose nothing, because the range of each kind fits its type; a test sets
/// both ends of every setting.
macro_rules! numbers {
    ($($type:ty: $number:ident => $from:expr),+) => {$(
        impl Field for $type {
            fn get(&self) -> SettingValue {
                SettingValue::Number(u64::from(*self))
            }

            fn set(&mut self, value: &SettingValue) {
                if let SettingValue::Number($number) = *value {
                    *self = $from;
                }
            }
        }
    )+};
}
numbers!(u8: n => n as u8, u16: n => n as u16, u32: n => n as u32, u64: n => n, bool: n => n != 0);

/// Implements [`Field`] for texts. The kind has already checked them.
macro_rules! texts {
    ($($type:ty),+) => {$(
        impl Field for $type {
            fn get(&self) -> SettingValue {
                SettingValue::Text(String::from(&**self))
            }

            fn set(&mut self, value: &SettingValue) {
                if let SettingValue::Text(text) = value {
                    *self = text.as_str().into();
                }
            }
        }
    )+};
}
texts!(String, Arc<str>);

/// Implements [`Field`] for choices. The values are listed in the same order as the setting's options.
macro_rules! choices {
    ($($type:ty: $($value:expr),+;)+) => {$(
        impl Field for $type {
            fn get(&self) -> SettingValue {
                let index = [$($value),+].iter().position(|value| value == self);
                SettingValue::Number(index.unwrap_or(0) as u64)
            }

            fn set(&mut self, value: &SettingValue) {
                if let SettingValue::Number(index) = *value
                    && let Some(value) = [$($value),+].get(index as usize)
                {
                    *self = *value;
                }
            }
        }
    )+};
}
choices! {
    Acks: Acks::None, Acks::Leader, Acks::All;
    Protocol: Protocol::Classic, Protocol::Consumer, Protocol::Streams;
    TruncationDetection: TruncationDetection::Never, TruncationDetection::Always, TruncationDetection::WhileRunning;
    // The broker's default assignor is uniform already, so no value is needed for it.
    Option<ServerAssignor>: None, Some(ServerAssignor::Range);
    IsolationLevel: IsolationLevel::ReadUncommitted, IsolationLevel::ReadCommitted;
    Guarantee: Guarantee::AtLeastOnce, Guarantee::ExactlyOnce, Guarantee::Outbox;
    Codec: Codec::None, Codec::Gzip, Codec::Snappy, Codec::Lz4, Codec::Zstd;
    Option<Codec>: None, Some(Codec::None), Some(Codec::Gzip), Some(Codec::Snappy), Some(Codec::Lz4), Some(Codec::Zstd);
    Content: Content::Event, Content::Order, Content::Log, Content::Random, Content::Repeated;
    CommitStrategy: CommitStrategy::EachPoll, CommitStrategy::EachRecord, CommitStrategy::BeforeProcessing;
    FailurePolicy: FailurePolicy::Stop, FailurePolicy::Skip, FailurePolicy::InPlace, FailurePolicy::RetryTopics,
        FailurePolicy::SeekBack, FailurePolicy::SpringDefault;
    AutoCommitWhen: AutoCommitWhen::InPoll, AutoCommitWhen::OnTimer, AutoCommitWhen::OnTimerAfterPoll;
    WorkerOrder: WorkerOrder::Key, WorkerOrder::Partition, WorkerOrder::None;
    SubjectRouting: SubjectRouting::Dealt, SubjectRouting::All;
    SourceKind: SourceKind::Waits, SourceKind::Queues;
    AcknowledgementMode: AcknowledgementMode::Implicit, AcknowledgementMode::Explicit;
    AcquireMode: AcquireMode::BatchOptimized, AcquireMode::RecordLimit;
    Option<SqsQueueType>: None, Some(SqsQueueType::Standard), Some(SqsQueueType::Fifo);
    Option<PulsarSubscription>: None, Some(PulsarSubscription::Exclusive), Some(PulsarSubscription::Failover), Some(PulsarSubscription::Shared),
        Some(PulsarSubscription::KeyShared);
}

/// Implements [`Field`] for choices whose options are the names of all variants of an enum, in order.
macro_rules! variants {
    ($($type:ty),+) => {$(
        impl Field for $type {
            fn get(&self) -> SettingValue {
                SettingValue::Number(*self as u64)
            }

            fn set(&mut self, value: &SettingValue) {
                if let SettingValue::Number(index) = *value {
                    *self = Self::ALL.get(index as usize).copied().unwrap_or(*self);
                }
            }
        }
    )+};
}
variants!(
    KafkaVersion,
    ClientLibrary,
    Compatibility,
    Credentials,
    Emit,
    MigrationStep,
    MirrorDirection,
    StreamOperation,
    RabbitMqQueueType,
    RestartOrder,
    Restore,
    Schema,
    ServiceWrites
);

/// Implements [`Field`] for a value that need not be set, such as a topic's override of a cluster default. It then
/// reads as an empty text.
macro_rules! optional {
    ($($type:ty),+) => {$(
        impl Field for Option<$type> {
            fn get(&self) -> SettingValue {
                self.map_or(SettingValue::Text(String::new()), |own| own.get())
            }

            fn set(&mut self, value: &SettingValue) {
                match value {
                    SettingValue::Number(_) => self.get_or_insert_default().set(value),
                    SettingValue::Text(_) => *self = None,
                }
            }
        }
    )+};
}

optional!(u8, u64, bool);
