//! The trace of a run: events with their causes, counters, and a digest of everything.

mod about;
mod causes;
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
mod recent;
mod sent;
mod share;
mod statistics;
mod writes;

pub(crate) use crate::text::reason::{BatchWhy, ReconcileStep};
pub use crate::text::reason::{
    Election, EpochWhy, FenceProducerWhy, FenceWhy, GroupStateName, PauseWhy, PositionWhy, Reason, ShareStep,
};
pub use crate::text::{FieldValue, Names, Style, fill};
pub(crate) use causes::Causes;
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
pub use readable::readable;
pub(crate) use reads::{Reads, RetryCounters};
pub use sent::Sent;
pub(crate) use share::ShareCounters;
pub use share::ShareFact;
pub(crate) use writes::Decision;
pub use writes::PartitionWrites;
pub(crate) use writes::TopicWrites;
