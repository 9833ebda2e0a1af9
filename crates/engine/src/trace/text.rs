//! Texts about facts: templates with the names of fields in braces, and the format of each type of field.

use super::readable::{Names, readable_time};
use super::reason::Reason;
use super::{CommandFact, FenceProducerWhy, Region, Sent, ShareFact, WorkFact};
use crate::apps::application::{CallName, Destination, MigrationStep};
use crate::base::{BrokerId, BrokerList, BrokerSet, ErrorCode, KeyId, NodeId, NodeSet, PartitionId, TopicId};
use crate::log::{Breach, CleanupPolicy, FailureWhy, MaxMillis, TransactionState};
use crate::wire::{Acks, Api, QuorumRole, QuotaType, Schema};

/// The value of a field, for texts.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs)] // Names and types are self-explanatory.
pub enum Value {
    Node(NodeId),
    Broker(BrokerId),
    Place(PartitionId),
    Topic(TopicId),
    Key(Option<KeyId>),
    Number(u64),
    /// A number of records, written with its noun.
    Records(u32),
    Set(BrokerSet),
    List(BrokerList),
    Nodes(NodeSet),
    Text(&'static str),
    Reason(Reason),
}

/// A style of texts: a trace has `b1` and `orders-0`, the page has `broker 1` and `P0`.
#[allow(missing_docs)] // Each method formats its argument.
pub trait Style {
    /// The names of keys and topics.
    fn names(&self) -> Names<'_>;
    fn node(&self, node: NodeId) -> String;
    fn nodes(&self, nodes: NodeSet) -> String;
    fn partition(&self, partition: PartitionId) -> String;
    fn reason(&self, reason: Reason) -> &'static str;
}

/// Replaces each name in braces by its value: `{partition}`. A form may follow the name: `{until_us:s}` and
/// `{until_us:ms}` write microseconds as seconds and as milliseconds, `{records:n}` leaves out the noun.
#[must_use]
pub fn fill(template: &str, style: &dyn Style, value_of: &mut dyn FnMut(&str) -> Option<Value>) -> String {
    let mut text = String::with_capacity(2 * template.len());
    let mut parts = template.split(['{', '}']);
    text.push_str(parts.next().unwrap_or_default());
    while let (Some(name), Some(after)) = (parts.next(), parts.next()) {
        let (name, form) = name.split_once(':').unwrap_or((name, ""));
        match (value_of(name), form) {
            (Some(Value::Number(us)), "s") => text.push_str(&readable_time(us)),
            (Some(Value::Number(us)), "ms") => write(&mut text, style, Value::Number(us / 1000)),
            (Some(Value::Records(n)), "n") => write(&mut text, style, Value::Number(n.into())),
            (Some(value), _) => write(&mut text, style, value),
            (None, _) => text.push('?'),
        }
        text.push_str(after);
    }
    text
}

fn write(text: &mut String, style: &dyn Style, value: Value) {
    let word = match value {
        Value::Node(node) => style.node(node),
        Value::Broker(broker) => style.node(broker.into()),
        Value::Place(partition) => style.partition(partition),
        Value::Topic(topic) => return text.push_str(style.names().topic(topic)),
        Value::Key(key) => return text.push_str(style.names().key(key)),
        Value::Number(n) => n.to_string(),
        Value::Records(1) => return text.push_str("1 record"),
        Value::Records(n) => n.to_string() + " records",
        Value::Set(set) => style.names().brokers.list(&mut set.iter()),
        Value::List(list) => style.names().brokers.list(&mut list.iter()),
        Value::Nodes(set) => style.nodes(set),
        Value::Text(words) => return text.push_str(words),
        Value::Reason(reason) => return text.push_str(style.reason(reason)),
    };
    text.push_str(&word);
}

/// The type of a field of a fact.
pub(super) trait Field: Copy {
    /// Calls `tell` with the name and the value of the field, or of each of its parts. Implementations must not be
    /// inlined: there are hundreds of fields, and each would add a copy of the code to the download.
    fn tell(self, name: &'static str, tell: &mut dyn FnMut(&'static str, Value));

    /// The partition, if the field is or contains one.
    #[inline(always)]
    fn partition(self) -> Option<PartitionId> {
        None
    }
}

macro_rules! fields {
    ($($type:ty: $value:expr;)*) => {$(
        impl Field for $type {
            #[inline(never)]
            fn tell(self, name: &'static str, tell: &mut dyn FnMut(&'static str, Value)) {
                let value: fn($type) -> Value = $value;
                tell(name, value(self));
            }
        }
    )*};
}

fields! {
    u8: |n| Value::Number(n.into());
    u16: |n| Value::Number(n.into());
    u64: Value::Number;
    bool: |yes| Value::Number(yes.into());
    NodeId: Value::Node;
    BrokerId: Value::Broker;
    TopicId: Value::Topic;
    KeyId: |key| Value::Key(Some(key));
    Option<KeyId>: Value::Key;
    BrokerSet: Value::Set;
    BrokerList: Value::List;
    NodeSet: Value::Nodes;
    &'static str: Value::Text;
    ErrorCode: |error| Value::Text(error.name());
    Api: |api| Value::Text(api.name());
    TransactionState: |state| Value::Text(state.name());
    FenceProducerWhy: |why| Value::Text(why.name());
    Region: |region| Value::Text(region.name());
    Schema: |schema| Value::Text(schema.name());
    MigrationStep: |step| Value::Text(step.name());
    CallName: |call| Value::Text(call.name());
    Breach: |breach| Value::Text(breach.name());
    CleanupPolicy: |policy| Value::Text(policy.as_str());
    MaxMillis: |limit| limit.0.map_or(Value::Text("-1"), |us| Value::Number(us / 1000));
    QuorumRole: |role| Value::Text(role.name());
    QuotaType: |quota| Value::Text(quota.name());
    Option<Acks>: |acks| Value::Text(acks.map_or("", Acks::as_str));
    // The number of the retry topic.
    Destination: |to| Value::Number(if let Destination::Tier(tier) = to { tier.into() } else { 0 });
}

/// Also passes the name of the exception.
impl Field for FailureWhy {
    #[inline(never)]
    fn tell(self, name: &'static str, tell: &mut dyn FnMut(&'static str, Value)) {
        let words = match self {
            FailureWhy::Poison => "it fails at every attempt",
            FailureWhy::Transient => "a random failure, another attempt may succeed",
            FailureWhy::Outage => "the service that it calls is down",
            FailureWhy::Unreadable => "its schema cannot read the record",
            FailureWhy::Follows => "an earlier record with its key is being retried",
        };
        tell(name, Value::Text(words));
        tell("exception", Value::Text(self.name()));
    }
}

/// A field with the name `records` is written with its noun.
impl Field for u32 {
    #[inline(never)]
    fn tell(self, name: &'static str, tell: &mut dyn FnMut(&'static str, Value)) {
        let value = if name == "records" {
            Value::Records(self)
        } else {
            Value::Number(self.into())
        };
        tell(name, value);
    }
}

impl Field for PartitionId {
    #[inline(never)]
    fn tell(self, name: &'static str, tell: &mut dyn FnMut(&'static str, Value)) {
        tell(name, Value::Place(self));
    }

    #[inline(always)]
    fn partition(self) -> Option<PartitionId> {
        Some(self)
    }
}

impl Field for Option<PartitionId> {
    #[inline(never)]
    fn tell(self, name: &'static str, tell: &mut dyn FnMut(&'static str, Value)) {
        tell(name, self.map_or(Value::Text(""), Value::Place));
    }

    #[inline(always)]
    fn partition(self) -> Option<PartitionId> {
        self
    }
}

/// Passes no value, because commands have their own texts.
impl Field for CommandFact {
    fn tell(self, _: &'static str, _: &mut dyn FnMut(&'static str, Value)) {}
}

/// Implements [`Field`] for types whose parts are fields themselves.
macro_rules! parts {
    ($($type:ident { $($part:ident),* })*) => {$(
        impl Field for $type {
            fn tell(self, _: &'static str, tell: &mut dyn FnMut(&'static str, Value)) {
                $(self.$part.tell(stringify!($part), tell);)*
            }

            #[inline(always)]
            fn partition(self) -> Option<PartitionId> {
                None$(.or(self.$part.partition()))*
            }
        }
    )*};
}

parts! {
    Sent { to, api, partition, more, acks, offset, records, error }
    WorkFact { step, worker, subject, sequence, receives }
    ShareFact { step, member, partition, first, records, delivery_count }
}
