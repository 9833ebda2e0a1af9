//! Read-only access to a world: snapshots as plain data, and the catalogue of metrics.
//!
//! **Invariant:** observing changes nothing. A run is the same whether or not it is watched.

mod balance;
mod configs;
mod dead_letters;
mod decisions;
mod features;
mod flights;
mod group_reads;
mod group_waits;
mod health;
mod heat;
mod key_routing;
mod merge;
mod metric;
mod never_read;
mod quorum;
mod retries;
mod retry_logs;
mod share_balance;
mod share_groups;
mod snapshot;
mod system_metrics;
mod transactions;
mod view;

pub use crate::sim::progress::{DrainTime, LagTrend, NoDrainReason, PartitionProgress, Rates};
pub use balance::Balance;
pub use configs::{ConfigSources, DescribedConfig};
pub use group_reads::GroupReads;
pub use group_waits::{GroupWaits, WaitingPlace};
pub use key_routing::KeyRouting;
pub use merge::MergedSubject;
pub use metric::{Better, Condition, Metric, MetricScope, ParseConditionError, Readings, Unit, UnknownMetric};
pub use never_read::Missed;
pub use quorum::QuorumReplica;
pub use retries::{EffectMetrics, FailedView, RetriesView, TierPartitionView, TierView};
pub use retry_logs::{OverdueRetries, RetryLogs, SideLog};
pub use share_balance::ShareOutcome;
pub use share_groups::{ShareGroupView, ShareMemberView, SharePartitionView, SharedRecordView};
pub use system_metrics::DatabaseAgreement;
pub use view::{
    BrokerView, ClusterView, ConsumerView, ControllerView, Flight, FlightKind, GroupView, LastSentView, MemberView,
    OwnedView, PartitionView, ProducerView, RecordView, ReplicaView, TruncationView,
};
