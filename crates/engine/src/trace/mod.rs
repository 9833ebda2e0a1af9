//! The trace of a run: events with their causes, counters, and a digest of everything.

mod about;
mod causes;
mod command;
mod counters;
mod digest;
mod event;
mod fact;
mod fatal_errors;
mod group_history;
mod groups;
mod journeys;
mod latency;
mod latest;
mod ledger;
mod merge;
mod partials;
mod permission;
mod readable;
mod reads;
mod reason;
mod recent;
mod sent;
mod share;
mod statistics;
mod text;
mod work;
mod writes;

pub(crate) use causes::Causes;
#[cfg(test)]
pub(crate) use command::CommandTexts;
pub use command::{
    ActionForm, AdminCall, Command, CommandFact, Fields, ParseAclError, ProcessFault, RackFault, Region, Resource,
};
pub(crate) use command::{ActionParts, Argument, LeaderFault};
pub(crate) use counters::Counters;
pub use event::{Event, Trace};
pub use fact::{EventKind, Fact, MarkKind};
pub use fatal_errors::{FatalError, FatalErrors};
pub use group_history::{ActivitySpan, GroupHistory, MemberActivity, OwnershipSpan, Rebalance, SpanEnd};
pub(crate) use groups::Groups;
pub use journeys::{JourneyStep, JourneyStepKind};
pub(crate) use latency::LatencyHistogram;
pub use ledger::{DeliveryOutcome, DuplicateKind, LedgerColumn, LedgerLine, LedgerMetrics, OutcomeCounts};
pub(crate) use ledger::{Ledger, OrdinalOutcomes, SlowestAck};
pub(crate) use merge::MergeMetrics;
pub use partials::PartialCount;
pub use permission::{Permission, ResourceName};
pub use readable::{Names, readable};
pub(crate) use reads::{Reads, RetryCounters};
pub(crate) use reason::{BatchWhy, ReconcileStep};
pub use reason::{
    Election, EpochWhy, FenceProducerWhy, FenceWhy, GroupStateName, PauseWhy, PositionWhy, Reason, ShareStep, WorkStep,
};
pub use sent::Sent;
pub(crate) use share::ShareCounters;
pub use share::ShareFact;
pub use text::{FieldValue, Style, fill};
pub(crate) use work::WorkCounters;
pub use work::WorkFact;
pub use writes::PartitionWrites;
pub(crate) use writes::TopicWrites;
