//! Renders facts and commands as text: fills templates that have field names in braces, and formats each type of field.

mod names;
pub(crate) mod reason;

pub use names::Names;
pub(crate) use names::readable_time;

use crate::base::{
    BrokerId, BrokerList, BrokerSet, ErrorCode, KeyId, NodeId, NodeSet, Offset, PartitionId, RestartOrder,
    ServiceWrites, TopicId,
};
use crate::local_call::Destination;
use crate::log::{Breach, CleanupPolicy, FailureWhy, MaxMillis, StoreCall, TransactionState};
use crate::wire::{Acks, Api, KafkaVersion, QuorumRole, QuotaType, Schema};
use reason::{FenceProducerWhy, Reason};

/// The value of a field of a fact, ready to be inserted into a text template.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs)] // Names and types are self-explanatory.
pub enum FieldValue {
    Node(NodeId),
    Broker(BrokerId),
    Partition(PartitionId),
    Topic(TopicId),
    Key(Option<KeyId>),
    Number(u64),
    /// A number of records, formatted as `1 record` or `2 records`.
    Records(u32),
    Set(BrokerSet),
    List(BrokerList),
    Nodes(NodeSet),
    Text(&'static str),
    Reason(Reason),
}

/// A way to name nodes and partitions in texts: a trace has `b1` and `orders-0`, the UI has `broker 1` and `P0`.
#[allow(missing_docs)] // Each method formats its argument.
pub trait Style {
    /// The names of keys and topics.
    fn names(&self) -> Names<'_>;
    fn node(&self, node: NodeId) -> String;
    fn nodes(&self, nodes: NodeSet) -> String;
    fn partition(&self, partition: PartitionId) -> String;
    fn reason(&self, reason: Reason) -> &'static str;
}

/// Fills a template: replaces each name in braces, such as `{partition}`, by its value. A format may follow the name:
/// `{until_us:s}` and `{until_us:ms}` write microseconds as seconds and as milliseconds, and `{records:n}` writes only
/// the number. Any other format is a noun to put after a number: `{members:member}` writes `1 member` or `2 members`.
#[must_use]
pub fn fill(template: &str, style: &dyn Style, value_of: &mut dyn FnMut(&str) -> Option<FieldValue>) -> String {
    let mut text = String::with_capacity(2 * template.len());
    // The parts alternate between literal text and placeholders, starting with text.
    let mut parts = template.split(['{', '}']);
    text.push_str(parts.next().unwrap_or_default());
    while let (Some(name), Some(after)) = (parts.next(), parts.next()) {
        let (name, form) = name.split_once(':').unwrap_or((name, ""));
        match (value_of(name), form) {
            (Some(FieldValue::Number(us)), "s") => text.push_str(&readable_time(us)),
            (Some(FieldValue::Number(us)), "ms") => write(&mut text, style, FieldValue::Number(us / 1000)),
            (Some(FieldValue::Records(n)), "n") => write(&mut text, style, FieldValue::Number(n.into())),
            (Some(FieldValue::Number(n)), noun) if !noun.is_empty() => {
                text.push_str(&format!("{n} {noun}{}", if n == 1 { "" } else { "s" }));
            }
            (Some(value), _) => write(&mut text, style, value),
            (None, _) => text.push('?'),
        }
        text.push_str(after);
    }
    text
}

/// Appends `value` to `text`, with the names that `style` gives to nodes, partitions and the like.
fn write(text: &mut String, style: &dyn Style, value: FieldValue) {
    let formatted = match value {
        FieldValue::Node(node) => style.node(node),
        FieldValue::Broker(broker) => style.node(broker.into()),
        FieldValue::Partition(partition) => style.partition(partition),
        FieldValue::Topic(topic) => return text.push_str(style.names().topic(topic)),
        FieldValue::Key(key) => return text.push_str(style.names().key(key)),
        FieldValue::Number(n) => n.to_string(),
        FieldValue::Records(1) => return text.push_str("1 record"),
        FieldValue::Records(n) => n.to_string() + " records",
        FieldValue::Set(set) => style.names().brokers.list(&mut set.iter()),
        FieldValue::List(list) => style.names().brokers.list(&mut list.iter()),
        FieldValue::Nodes(set) => style.nodes(set),
        FieldValue::Text(literal) => return text.push_str(literal),
        FieldValue::Reason(reason) => return text.push_str(style.reason(reason)),
    };
    text.push_str(&formatted);
}

/// A type that a field of a fact can have.
pub(crate) trait Field: Copy {
    /// Calls `tell` with the name and the value of the field, or of each of its parts. Implementations must not be
    /// inlined: there are hundreds of fields, and each would add a copy of the code to the download.
    fn tell(self, name: &'static str, tell: &mut dyn FnMut(&'static str, FieldValue));

    /// The partition, if the field is or contains one.
    #[inline(always)]
    fn partition(self) -> Option<PartitionId> {
        None
    }
}

/// Implements [`Field`] for types that have one value.
macro_rules! fields {
    ($($type:ty: $value:expr;)*) => {$(
        impl Field for $type {
            #[inline(never)]
            fn tell(self, name: &'static str, tell: &mut dyn FnMut(&'static str, FieldValue)) {
                let value: fn($type) -> FieldValue = $value;
                tell(name, value(self));
            }
        }
    )*};
}
pub(crate) use fields;

fields! {
    u8: |n| FieldValue::Number(n.into());
    u16: |n| FieldValue::Number(n.into());
    u64: FieldValue::Number;
    Offset: |offset| FieldValue::Number(offset.0);
    bool: |yes| FieldValue::Number(yes.into());
    NodeId: FieldValue::Node;
    BrokerId: FieldValue::Broker;
    TopicId: FieldValue::Topic;
    KeyId: |key| FieldValue::Key(Some(key));
    Option<KeyId>: FieldValue::Key;
    BrokerSet: FieldValue::Set;
    BrokerList: FieldValue::List;
    NodeSet: FieldValue::Nodes;
    &'static str: FieldValue::Text;
    ErrorCode: |error| FieldValue::Text(error.name());
    Api: |api| FieldValue::Text(api.name());
    TransactionState: |state| FieldValue::Text(state.name());
    FenceProducerWhy: |why| FieldValue::Text(why.name());
    KafkaVersion: |version| FieldValue::Text(version.name());
    Schema: |schema| FieldValue::Text(schema.name());
    ServiceWrites: |writes| FieldValue::Text(writes.name());
    RestartOrder: |order| FieldValue::Text(order.name());
    Breach: |breach| FieldValue::Text(breach.name());
    StoreCall: |call| FieldValue::Text(call.name());
    CleanupPolicy: |policy| FieldValue::Text(policy.as_str());
    MaxMillis: |limit| limit.0.map_or(FieldValue::Text("-1"), |us| FieldValue::Number(us / 1000));
    QuorumRole: |role| FieldValue::Text(role.name());
    QuotaType: |quota| FieldValue::Text(quota.name());
    Option<Acks>: |acks| FieldValue::Text(acks.map_or("", Acks::as_str));
    // The number of the retry topic; 0 for other destinations.
    Destination: |to| FieldValue::Number(if let Destination::Tier(tier) = to { tier.into() } else { 0 });
}

/// Reports the description of the failure, and the name of its exception as the extra field `exception`.
impl Field for FailureWhy {
    #[inline(never)]
    fn tell(self, name: &'static str, tell: &mut dyn FnMut(&'static str, FieldValue)) {
        let description = match self {
            FailureWhy::Poison => "it fails at every attempt",
            FailureWhy::Transient => "a random failure, another attempt may succeed",
            FailureWhy::Outage => "the service that it calls is down",
            FailureWhy::Unreadable => "its schema cannot read the record",
            FailureWhy::Follows => "an earlier record with its key is being retried",
        };
        tell(name, FieldValue::Text(description));
        tell("exception", FieldValue::Text(self.name()));
    }
}

/// A field named `records` is formatted as `2 records`, any other as a bare number.
impl Field for u32 {
    #[inline(never)]
    fn tell(self, name: &'static str, tell: &mut dyn FnMut(&'static str, FieldValue)) {
        let value = if name == "records" {
            FieldValue::Records(self)
        } else {
            FieldValue::Number(self.into())
        };
        tell(name, value);
    }
}

impl Field for PartitionId {
    #[inline(never)]
    fn tell(self, name: &'static str, tell: &mut dyn FnMut(&'static str, FieldValue)) {
        tell(name, FieldValue::Partition(self));
    }

    #[inline(always)]
    fn partition(self) -> Option<PartitionId> {
        Some(self)
    }
}

impl Field for Option<PartitionId> {
    #[inline(never)]
    fn tell(self, name: &'static str, tell: &mut dyn FnMut(&'static str, FieldValue)) {
        tell(name, self.map_or(FieldValue::Text(""), FieldValue::Partition));
    }

    #[inline(always)]
    fn partition(self) -> Option<PartitionId> {
        self
    }
}
