//! The kinds of symptoms, and how bad they are.

use partitura_lesson::IntendedSymptom;

/// How bad a symptom is. A fault comes first in the order.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Severity {
    /// Something has failed, or records are stuck: red.
    Fault,
    /// The cluster works, but slowly or without a reserve: amber.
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

    /// A character for it, because colour is never the only sign.
    pub fn symbol(self) -> &'static str {
        match self {
            Self::Fault => "✕",
            Self::Warning => "!",
        }
    }
}

/// The part of a record's way that a symptom is in.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SymptomArea {
    /// From `send()` to the acknowledgement.
    Writing,
    /// The brokers, the controllers and the network.
    Cluster,
    /// From the log to the application.
    Reading,
    /// The systems around Kafka.
    Systems,
}

/// What is wrong. Among symptoms of the same [`Severity`], an earlier kind is the worse one: what happens to records
/// comes before its cause.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum SymptomKind {
    /// No broker runs. The size is the records that wait in the producers.
    ClusterDown,
    /// Acknowledged records are in no leader's log. A fault at first, and later a warning.
    RecordsLost,
    /// Partitions have no leader.
    NoLeader,
    /// A client cannot authenticate, or its user lacks a right. It comes before its effects, because they mislead.
    Refused,
    /// `send()` blocks. The size is the records in front of it.
    SendBlocked,
    /// The application gets errors for its records, or drops them. The size is the records of this spell.
    SendsFail,
    /// Records wait in producers for much longer than `linger.ms`. There is one for each thing that they wait for.
    RecordsWait,
    /// Partitions have a leader, but no write succeeds.
    Unwritable,
    /// The service that the application calls is down.
    SinkDown,
    /// A record fails again and again, or its copy cannot be written. The size is the unprocessed records of its
    /// partition.
    PartitionBlocked,
    /// A consumer is dead, frozen or hangs, and is still a member. The size is the records that wait for it.
    ConsumerDown,
    /// A rebalance does not end.
    GroupStuck,
    /// Partitions have no owner. A warning for as long as a rebalance takes, and then a fault.
    NoOwner,
    /// The unprocessed records of one partition become more. They are the size.
    LagGrows,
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
}

impl SymptomKind {
    /// Where on a record's way it is, and its name in two or three words.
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
            Self::NoCoordinator => (Reading, "no coordinator"),
            Self::Throttled => (Writing, "throttled"),
            Self::SlowWrites => (Writing, "slow writes"),
            Self::NetworkSlow => (Cluster, "slow network"),
            Self::BrokerFenced => (Cluster, "broker fenced"),
            Self::ControllerDown => (Cluster, "controller down"),
            Self::UnderReplicated => (Cluster, "under-replicated"),
        }
    }

    /// Where on a record's way it is.
    pub fn area(self) -> SymptomArea {
        self.entry().0
    }

    /// The name under which a lesson can intend it; `None` if it is a fault in every lesson.
    pub fn as_intended(self) -> Option<IntendedSymptom> {
        match self {
            Self::LagGrows | Self::NoOwner => Some(IntendedSymptom::Lag),
            Self::SendBlocked | Self::RecordsWait => Some(IntendedSymptom::Backpressure),
            Self::SendsFail | Self::Refused => Some(IntendedSymptom::Refused),
            _ => None,
        }
    }

    /// Two or three words, for a mark on the thing that it is about: `no leader`.
    pub fn label(self) -> &'static str {
        self.entry().1
    }
}
