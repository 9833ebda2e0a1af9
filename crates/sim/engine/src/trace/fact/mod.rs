//! The table of facts: the fields and the texts of each kind of event.
//!
//! Each area has a file with a macro. The macro appends its entries to those collected so far, and passes them all to
//! the macro of the next area. The last one passes them to `facts!`, which declares the single enum [`Fact`].

mod parts;

#[macro_use]
mod applications;
#[macro_use]
mod controllers;
#[macro_use]
mod groups;
#[macro_use]
mod leaders;
#[macro_use]
mod logs;
#[macro_use]
mod processes;
#[macro_use]
mod queues;
#[macro_use]
mod run;
#[macro_use]
mod security;
#[macro_use]
mod streams;
#[macro_use]
mod systems;
#[macro_use]
mod transactions;
#[macro_use]
mod writes;

use super::{Permission, Sent, ShareFact};
use crate::base::{
    BrokerId, BrokerList, BrokerSet, ErrorCode, KeyId, LeaderEpoch, MetadataOffset, Micros, NodeId, Offset,
    PartitionId, ProducerEpoch, ProducerId, QuorumEpoch, TopicId,
};
use crate::command::CommandFact;
use crate::local_call::Destination;
use crate::log::{Breach, FailureWhy, StoreCall, TransactionState};
use crate::text::reason::{
    BatchWhy, Election, EpochWhy, FenceProducerWhy, FenceWhy, GroupStateName, PauseWhy, PositionWhy, ReconcileStep,
    ShareStep,
};
use crate::text::{Field, FieldValue};
use crate::wire::{Api, QuorumRole, QuotaType};
use std::hash::{Hash, Hasher};

/// The names of settings.
type Settings = &'static [&'static str];

/// Declares the facts. An entry begins with its id, which must never change, because digests depend on it. Then come
/// the fields, and
///
/// - `is`: `MILESTONE` if it belongs in the list of important events, `OF_GROUP` if it concerns a consumer group.
/// - `trace`: its line in a trace. A name in braces stands for the field (see [`super::fill`]); fields are variables,
///   too.
/// - `page`: its sentence on the page, which follows the name of the node.
/// - `settings`: the settings that would have changed the outcome.
/// - `mark`: its mark on the timeline. There, `{node}` is the event's node.
/// - `event`: its name in scenario files and, where the name first occurs, its description.
macro_rules! facts {
    ([] $(
        $(#[$doc:meta])+
        $id:literal $name:ident
        $({ $($field:ident: $type:ty),* $(,)? })?
        $(($part:ident: $part_type:ty))?
        $(is $flags:expr)? =>
        trace $trace:expr,
        page $page:expr,
        $(settings $settings:expr,)?
        $(mark $kind:ident $label:literal $(if $marked:expr)?,)*
        $(event $event:literal $($when:literal)? $(if $if:expr)?,)*
    )*) => {
        /// The content of a trace event: what happened at the event's node. Small and `Copy`, because a run creates
        /// millions.
        #[derive(Debug, Clone, Copy, PartialEq, Eq)]
        #[allow(missing_docs)] // Field names are self-explanatory.
        pub enum Fact {
            $($(#[$doc])+ $name $({ $($field: $type),* })? $(($part_type))?,)*
        }

        /// Hashes the id and the fields, in their order.
        impl Hash for Fact {
            #[inline(always)]
            fn hash<H: Hasher>(&self, state: &mut H) {
                // The id is hashed outside the second `match`, or each arm would duplicate this code.
                state.write_u8(match self { $(Self::$name { .. } => $id,)* });
                match self {
                    $(Self::$name { $($($field,)*)? $(0: $part)? } => {
                        $($($field.hash(state);)*)?
                        $($part.hash(state);)?
                    })*
                }
            }
        }

        #[allow(unused_variables)] // Not every entry uses all fields.
        impl Fact {
            /// The name of the variant.
            #[must_use]
            pub fn name(&self) -> &'static str {
                match self { $(Self::$name { .. } => stringify!($name),)* }
            }

            /// Calls `tell` with the name and the value of each field.
            pub fn fields(&self, tell: &mut dyn FnMut(&'static str, FieldValue)) {
                match *self {
                    $(Self::$name { $($($field,)*)? $(0: $part)? } => {
                        $($($field.tell(stringify!($field), tell);)*)?
                        $($part.tell(stringify!($part), tell);)?
                    })*
                }
            }

            /// The partition that the fact concerns. For a record that moves between topics, the partition that it
            /// comes from.
            #[must_use]
            pub fn partition(&self) -> Option<PartitionId> {
                match *self {
                    $(Self::$name { $($($field,)*)? $(0: $part)? } => {
                        let partition: Option<PartitionId> = None $($(.or($field.partition()))*)? $(.or($part.partition()))?;
                        if partition.is_some() {
                            return partition;
                        }
                    })*
                }
                None
            }

            /// Returns the text template for the fact's line in a trace. Empty for commands and messages, which have
            /// their own templates.
            pub(super) fn trace(&self) -> &'static str {
                match *self { $(Self::$name { $($($field,)*)? $(0: $part)? } => $trace,)* }
            }

            /// Returns the template of the sentence that describes the fact in the UI, for [`super::fill`]. The
            /// sentence omits its subject, which is the event's node. Empty for commands, which have their own
            /// templates.
            #[must_use]
            pub fn sentence(&self) -> &'static str {
                match *self { $(Self::$name { $($($field,)*)? $(0: $part)? } => $page,)* }
            }

            /// Names of the settings that would have changed the outcome.
            #[must_use]
            #[inline(never)]
            pub fn settings(&self) -> &'static [&'static str] {
                match *self {
                    $(Self::$name { $($($field,)*)? $(0: $part)? } => { $(return $settings;)? })*
                }
                &[]
            }

            fn flags(&self) -> u8 {
                match self { $(Self::$name { .. } => 0 $(| $flags)?,)* }
            }

            /// Returns the kind and the label template of the fact's mark on the timeline, if it has one.
            #[must_use]
            #[inline(never)]
            pub fn mark(&self) -> Option<(MarkKind, &'static str)> {
                match *self {
                    $(Self::$name { $($($field,)*)? $(0: $part)? } => {
                        $(if true $(&& $marked)? {
                            return Some((MarkKind::$kind, $label));
                        })*
                    })*
                }
                None
            }

            /// Returns the event name that scenario files use for this fact, if it has one.
            #[must_use]
            #[inline(never)]
            pub fn event_name(&self) -> Option<&'static str> {
                match *self {
                    $(Self::$name { $($($field,)*)? $(0: $part)? } => {
                        $(if true $(&& $if)? {
                            return Some($event);
                        })*
                    })*
                }
                None
            }
        }

        const EVENT_KINDS: &[EventKind] = &[$($($(EventKind { name: $event, about: $when },)?)*)*];

        /// The entries of the table: id, name, fields, texts and settings.
        #[cfg(test)]
        const ENTRIES: &[(u8, &str, &[&str], &str, &str)] = &[$((
            $id,
            stringify!($name),
            &[$($(stringify!($field)),*)? $(stringify!($part))?],
            concat!(stringify!($trace), stringify!($page)),
            concat!($(stringify!($settings))?),
        )),*];
    };
}

/// The kind of a mark on the timeline, which selects its symbol.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum MarkKind {
    /// A command of the user.
    You,
    /// A command of the scenario, or a result of it.
    Scenario,
    /// A command that injects a fault.
    Fault,
    /// The controller fenced a broker.
    Fenced,
    /// A partition or the controller quorum has a new leader.
    Leader,
    /// A producer sends records again.
    Retry,
    /// A replica truncated its log.
    Truncated,
    /// A group rebalances.
    Rebalance,
    /// Something works as it should, such as a group after a rebalance.
    Stable,
    /// Something got lost, was refused or reached a limit.
    Symptom,
}

/// An event name of scenario files, which stands for one or more kinds of facts.
#[derive(Debug, PartialEq, Eq)]
pub struct EventKind {
    /// The name of the event in scenario files.
    pub name: &'static str,
    /// Description of the event.
    pub about: &'static str,
}

impl EventKind {
    /// All event names.
    #[must_use]
    pub fn all() -> &'static [EventKind] {
        EVENT_KINDS
    }
}

const MILESTONE: u8 = 1;
const OF_GROUP: u8 = 2;

impl Fact {
    /// Returns whether the fact belongs in the list of important events.
    #[must_use]
    pub fn is_milestone(&self) -> bool {
        self.flags() & MILESTONE != 0
    }

    /// Returns whether the fact concerns a consumer group.
    #[must_use]
    pub fn is_of_group(&self) -> bool {
        self.flags() & OF_GROUP != 0
    }
}

/// Returns the names of the settings that influence `error`, or `otherwise` if none is specific to it.
fn settings_of(error: ErrorCode, otherwise: Settings) -> Settings {
    match error {
        ErrorCode::NotEnoughReplicas | ErrorCode::NotEnoughReplicasAfterAppend => &["min.insync.replicas", "acks"],
        ErrorCode::RequestTimedOut | ErrorCode::NetworkException => &["request.timeout.ms", "delivery.timeout.ms"],
        _ => otherwise,
    }
}

run! { [writes processes leaders logs transactions controllers
groups applications queues security streams systems facts] }

#[cfg(test)]
mod tests {
    use super::*;
    use crate::setup::Setting;
    use crate::text::reason::SETTINGS;
    use std::collections::BTreeSet;

    #[test]
    fn ids_are_unique() {
        let numbers: BTreeSet<u8> = ENTRIES.iter().map(|(number, ..)| *number).collect();
        assert_eq!(numbers.len(), ENTRIES.len());
    }

    #[test]
    fn texts_only_use_fields_of_their_fact() {
        for (_, name, fields, texts, _) in ENTRIES {
            let named = texts.split('{').skip(1).filter_map(|part| part.split_once('}'));
            let named = named.map(|(field, _)| field.split(':').next().unwrap_or_default());
            let is_name = |text: &&str| !text.is_empty() && text.chars().all(|c| c.is_ascii_lowercase() || c == '_');
            for field in named.filter(is_name) {
                let is_part = matches!(*name, "Share" | "Work");
                let is_exception = field == "exception" && fields.contains(&"why");
                let is_of_permission = ["user", "operation", "resource_type", "resource"].contains(&field)
                    && fields.contains(&"permission");
                assert!(
                    is_part || is_exception || is_of_permission || fields.contains(&field),
                    "{name} has no field {field}"
                );
            }
        }
    }

    #[test]
    fn settings_are_in_the_catalogue() {
        let of_facts = ENTRIES
            .iter()
            .flat_map(|(.., settings)| settings.split('"').skip(1).step_by(2));
        let of_errors = ErrorCode::ALL
            .iter()
            .flat_map(|error| settings_of(*error, &[]).iter().copied());
        let names: Vec<&str> = of_facts.chain(of_errors).chain(SETTINGS.iter().copied()).collect();
        assert!(names.len() > 60, "{names:?}");
        for name in names {
            assert!(Setting::find(name).is_some(), "{name}");
        }
    }

    #[test]
    fn an_acknowledgement_names_no_offset_that_may_be_unknown() {
        let acknowledged = |base_offset| Fact::BatchAcknowledged {
            partition: crate::base::TopicId(0).partition_at(0),
            base_offset,
            records: 1,
            ordinal: 7,
        };
        assert!(!acknowledged(Offset::ZERO).sentence().contains("offset"));
        assert!(acknowledged(Offset(7)).sentence().contains("offset"));
    }
}
