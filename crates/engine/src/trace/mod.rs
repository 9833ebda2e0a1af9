//! The trace of a run: events with their causes, counters, and a digest of everything.

mod about;
mod accounts;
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
mod readable;
mod reads;
mod reason;
mod recent;
mod sent;
mod share;
mod text;
mod work;
mod writes;

pub use causes::Causes;
pub use command::Region;
pub use command::{
    ActionForm, AdminCall, Command, CommandFact, CommandTexts, Fields, KeyFact, LeaderFault, ProcessFault, RackFault,
    Resource,
};
pub(crate) use command::{Argument, Parts};
pub use counters::Counters;
pub use event::{Event, Trace};
pub use fact::{EventKind, Fact, MarkKind};
pub use fatal_errors::{FatalError, FatalErrors};
pub use group_history::{GroupHistory, MemberDoes, OwnershipSpan, Rebalance, SpanEnd, Spell, Stops};
pub use groups::Groups;
pub use journeys::{JourneyStep, JourneyWhat};
pub use latency::LatencyHistogram;
pub use ledger::{FateCounts, Ledger, LedgerColumn, LedgerFigures, LedgerLine, RecordFate, SlowestAck};
pub use merge::MergeFigures;
pub use partials::PartialCount;
pub use readable::{Names, readable, readable_time};
pub use reads::{PartitionReads, Reads, RetryCounters, SubjectReads};
pub use reason::{
    BatchWhy, Election, EpochWhy, FenceProducerWhy, FenceWhy, GroupStateName, PauseWhy, Reason, ReconcileStep,
    ShareStep, WorkStep,
};
pub use sent::Sent;
pub use share::{ShareCounters, ShareFact, ShareGroupCounters};
pub use text::{FieldValue, Style, fill};
pub use work::{WorkCounters, WorkFact};
pub use writes::{PartitionWrites, SubjectWrites, Writes};
