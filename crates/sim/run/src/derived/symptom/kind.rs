//! The kinds of symptoms, and how bad they are.

use partitura_lesson::IntendedSymptom;

/// How bad a symptom is. A fault comes first in the order.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Severity {
    /// Something has failed, or records are stuck: red.
    Fault,
    /// The cluster works, but slowly or without redundancy: amber.
    Warning,
}

impl Severity {
    /// The severity's CSS class: `bad` or `warn`.
    pub fn class(self) -> &'static str {
        match self {
            Self::Fault => "bad",
            Self::Warning => "warn",
        }
    }

    /// A symbol for the severity, so that colour is never the only indicator.
    pub fn symbol(self) -> &'static str {
        match self {
            Self::Fault => "✕",
            Self::Warning => "!",
        }
    }
}

/// The stage of a record's path in which a symptom occurs.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SymptomArea {
    /// The write path, from `send()` to the acknowledgement.
    Writing,
    /// The brokers, the controllers and the network.
    Cluster,
    /// The read path, from the log to the application.
    Reading,
    /// The systems around Kafka.
    Systems,
}

/// The kind of a symptom. Within one [`Severity`], an earlier kind ranks as worse, and effects on records come before
/// their causes.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum SymptomKind {
    /// No broker is running. The symptom's size is the number of records waiting in the producers.
    ClusterDown,
    /// Acknowledged records are in no leader's log. A fault at first, and later a warning.
    RecordsLost,
    /// Partitions have no leader.
    NoLeader,
    /// A client cannot authenticate, or its user lacks a permission. This ranks above its effects, because they are
    /// misleading.
    Refused,
    /// `send()` blocks. The symptom's size is the number of records waiting to be passed to `send()`.
    SendBlocked,
    /// The application gets errors for its records, or drops them. The symptom's size is the number of records in the
    /// current streak of failures.
    SendsFail,
    /// Records wait in producers for much longer than `linger.ms`. There is one symptom per cause: a broker, a missing
    /// leader, or too few in-sync replicas.
    RecordsWait,
    /// Partitions have a leader, but no write succeeds.
    Unwritable,
    /// The service that the application calls is down.
    SinkDown,
    /// A record keeps failing, or its retry record or dead letter cannot be written. The symptom's size is the number
    /// of records that are stuck, including that one.
    PartitionBlocked,
    /// A consumer is down, paused or hung, but is still a group member. The symptom's size is the number of records
    /// waiting for it.
    ConsumerDown,
    /// A rebalance does not end.
    GroupStuck,
    /// Partitions have no owner. A warning for as long as a rebalance takes, and then a fault.
    NoOwner,
    /// The lag of one partition grows. The symptom's size is the number of unprocessed records.
    LagGrows,
    /// Records wait in a retry topic long after their delay. A fault if no consumer reads them.
    RetriesOverdue,
    /// No controller leads the quorum. A warning while a majority can still elect one.
    NoController,
    /// A region is down.
    RegionDown,
    /// A broker does not run. A warning if it was stopped cleanly.
    BrokerDown,
    /// A cut of the network separates a broker from most others.
    BrokerCutOff,
    /// The disk of a broker is full (a fault) or slow (a warning).
    DiskLimited,
    /// The remote store of tiered storage refuses calls.
    StoreFails,
    /// Any other cut of the network.
    NetworkCut,
    /// A producer, a member of a share group, a worker or a system around Kafka does not run.
    ProcessDown,
    /// One partition has a large lag, which neither grows nor shrinks.
    LagStays,
    /// One partition has a large lag, which shrinks.
    LagDrains,
    /// Records have waited long for a share group.
    ShareGroupBehind,
    /// No broker coordinates the group, so it cannot commit.
    NoCoordinator,
    /// A quota slows clients down.
    Throttled,
    /// Acknowledgements come, but late.
    SlowWrites,
    /// Messages are delayed or lost.
    NetworkSlow,
    /// A broker runs, but the controller has fenced it.
    BrokerFenced,
    /// A controller with a process of its own does not run.
    ControllerDown,
    /// Partitions have replicas that are not in sync.
    UnderReplicated,
    /// Failed records are in no retry topic or DLQ any more. This never ends, so it ranks below what can be fixed.
    LostAfterFailure,
    /// A group with failures has skipped records, by its policy or through a reset of its offsets.
    RecordsSkipped,
}

impl SymptomKind {
    /// Returns the area that this kind of symptom belongs to, and its short label.
    fn entry(self) -> (SymptomArea, &'static str) {
        use SymptomArea::{Cluster, Reading, Systems, Writing};
        match self {
            Self::ClusterDown => (Cluster, "cluster down"),
            Self::RecordsLost => (Cluster, "records lost"),
            Self::NoLeader => (Cluster, "no leader"),
            Self::Refused => (Cluster, "refused"),
            Self::SendsFail => (Writing, "sends fail"),
            Self::SendBlocked => (Writing, "send() blocks"),
            Self::RecordsWait => (Writing, "writes wait"),
            Self::Unwritable => (Writing, "not writable"),
            Self::SinkDown => (Reading, "service down"),
            Self::PartitionBlocked => (Reading, "blocked"),
            Self::ConsumerDown => (Reading, "consumer down"),
            Self::GroupStuck => (Reading, "group stuck"),
            Self::NoOwner => (Reading, "no owner"),
            Self::LagGrows => (Reading, "lag grows"),
            Self::RetriesOverdue => (Reading, "retries overdue"),
            Self::LostAfterFailure => (Reading, "records lost"),
            Self::RecordsSkipped => (Reading, "records skipped"),
            Self::NoController => (Cluster, "no controller"),
            Self::RegionDown => (Systems, "region down"),
            Self::BrokerDown => (Cluster, "broker down"),
            Self::BrokerCutOff => (Cluster, "broker cut off"),
            Self::DiskLimited => (Cluster, "disk limited"),
            Self::StoreFails => (Cluster, "store fails"),
            Self::NetworkCut => (Cluster, "network cut"),
            Self::ProcessDown => (Systems, "process down"),
            Self::LagStays => (Reading, "lag stays"),
            Self::LagDrains => (Reading, "lag drains"),
            Self::ShareGroupBehind => (Reading, "share group behind"),
            Self::NoCoordinator => (Reading, "no coordinator"),
            Self::Throttled => (Writing, "throttled"),
            Self::SlowWrites => (Writing, "slow writes"),
            Self::NetworkSlow => (Cluster, "slow network"),
            Self::BrokerFenced => (Cluster, "broker fenced"),
            Self::ControllerDown => (Cluster, "controller down"),
            Self::UnderReplicated => (Cluster, "under-replicated"),
        }
    }

    /// The stage of a record's path in which this kind of symptom occurs.
    pub fn area(self) -> SymptomArea {
        self.entry().0
    }

    /// Returns the category under which a lesson can declare this symptom as intended, or `None` if no lesson can.
    pub fn as_intended(self) -> Option<IntendedSymptom> {
        match self {
            Self::LagGrows | Self::NoOwner => Some(IntendedSymptom::Lag),
            Self::SendBlocked | Self::RecordsWait => Some(IntendedSymptom::Backpressure),
            Self::SendsFail | Self::Refused => Some(IntendedSymptom::Refused),
            _ => None,
        }
    }

    /// A short label to show on the affected element, such as `no leader`.
    pub fn label(self) -> &'static str {
        self.entry().1
    }
}
