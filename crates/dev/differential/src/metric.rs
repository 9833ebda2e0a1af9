//! The metrics that are compared. `simulated` and `real` each say how they read them.

use crate::tolerance::Kind;
use partitura_engine::assignor::Strategy;
use partitura_engine::base::{GroupIndex, TopicIndex};
use partitura_engine::client::consumer::Protocol;
use partitura_engine::observe::Metric;
use partitura_engine::setup::{Setting, Setup};
use partitura_engine::sim::{Focus, World};

/// What a metric counts.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Quantity {
    Acknowledged,
    FailedSends,
    Lost,
    Duplicated,
    SlowestAck,
    /// The busiest partition's share of the records, in thousandths.
    MaxShare,
    /// The records that `send()` has not taken yet.
    SourceBacklog,
    /// The records with a value in the log.
    Stored,
    InSyncReplicas,
    Leader(u16),
    /// The records that were processed at least once.
    Processed,
    Redelivered,
    OutOfOrder,
    LongestLatency,
    /// The records that were sent, and neither processed nor skipped.
    Backlog,
    FailedAttempts,
    Skipped,
    DeadLetters,
    Redriven,
    OwnedPartitions,
    Owner(u16),
    RefusedRequests,
}

impl Quantity {
    /// Returns the quantity's name in the report, and its kind, which decides the tolerance of the comparison.
    fn label_and_kind(self) -> (&'static str, Kind) {
        match self {
            Self::Acknowledged => ("acknowledged", Kind::Total),
            Self::FailedSends => ("failed sends", Kind::Count),
            Self::Lost => ("lost", Kind::Count),
            Self::Duplicated => ("duplicated", Kind::Count),
            Self::SlowestAck => ("slowest ack", Kind::Time),
            Self::MaxShare => ("share of the busiest partition", Kind::Share),
            Self::SourceBacklog => ("waiting for send()", Kind::Backlog),
            Self::Stored => ("records left in the log", Kind::Backlog),
            Self::InSyncReplicas => ("in-sync replicas", Kind::State),
            Self::Leader(_) => ("leader", Kind::State),
            Self::Processed => ("processed", Kind::Total),
            Self::Redelivered => ("processed again", Kind::Count),
            Self::OutOfOrder => ("out of order", Kind::Count),
            Self::LongestLatency => ("longest wait", Kind::Time),
            Self::Backlog => ("backlog", Kind::Backlog),
            Self::FailedAttempts => ("failed attempts", Kind::Count),
            Self::Skipped => ("skipped", Kind::Count),
            Self::DeadLetters => ("dead letters", Kind::Count),
            Self::Redriven => ("redriven", Kind::Count),
            Self::OwnedPartitions => ("partitions with an owner", Kind::State),
            Self::Owner(_) => ("owner", Kind::State),
            Self::RefusedRequests => ("refused admin calls", Kind::Count),
        }
    }

    pub(crate) fn label(self) -> String {
        let (label, _) = self.label_and_kind();
        match self {
            Self::Leader(partition) | Self::Owner(partition) => format!("{label} of P{partition}"),
            _ => label.to_owned(),
        }
    }

    pub(crate) fn kind(self) -> Kind {
        self.label_and_kind().1
    }

    /// Whether the quantity is sampled throughout the run, and not only at its end.
    pub(crate) fn is_series(self) -> bool {
        self.kind().window_us() > 0 && self != Self::Stored
    }
}

/// A quantity of one topic, or of one group on that topic.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct ComparedMetric {
    pub(crate) quantity: Quantity,
    pub(crate) topic: TopicIndex,
    pub(crate) group: Option<GroupIndex>,
}

impl ComparedMetric {
    /// The name in tables and recordings, such as `orders, billing: backlog`.
    pub(crate) fn name(self, setup: &Setup) -> String {
        let topic = &setup.topics[self.topic].name;
        let label = self.quantity.label();
        if self.quantity == Quantity::RefusedRequests {
            return label;
        }
        match self.group {
            Some(group) => format!("{topic}, {}: {label}", setup.groups[group].name()),
            None => format!("{topic}: {label}"),
        }
    }
}

/// Returns the metrics to compare for a run that has been played to its end: those of each topic with producers, and of
/// each group that reads it.
pub(crate) fn metrics_of(world: &World) -> Vec<ComparedMetric> {
    let mut metrics = Vec::new();
    let mut add = |quantities: Vec<Quantity>, topic, group| {
        metrics.extend(
            quantities
                .into_iter()
                .map(|quantity| ComparedMetric { quantity, topic, group }),
        );
    };
    for topic in world.topics().filter(|focus| focus.topic().producers > 0) {
        add(of_topic(topic), topic.topic, None);
        // Only groups with consumers are compared.
        for group in topic.groups().filter(|focus| focus.own_apps().next().is_some()) {
            add(of_group(group), topic.topic, Some(group.group));
        }
    }
    // This quantity is about the whole run, but each metric needs a topic.
    add(vec![Quantity::RefusedRequests], TopicIndex::FIRST, None);
    metrics
}

/// Returns the quantities that are compared for the topic of `focus`.
fn of_topic(focus: Focus) -> Vec<Quantity> {
    use Quantity::{
        Acknowledged, Duplicated, FailedSends, InSyncReplicas, Leader, Lost, MaxShare, SlowestAck, SourceBacklog,
        Stored,
    };
    let mut quantities = vec![
        Acknowledged,
        FailedSends,
        Duplicated,
        SlowestAck,
        MaxShare,
        SourceBacklog,
        InSyncReplicas,
    ];
    let policy = Setting::CLEANUP_POLICY.read_of(Some(focus.topic.0), focus.setup());
    // A client cannot tell a lost record from a compacted one.
    if !policy.contains("compact") {
        // The report lists it right after `Acknowledged`.
        quantities.insert(1, Lost);
    }
    // What is left in the log is compared only if records were removed from it.
    if Metric::REMOVED.read(focus, None, None) > 0 {
        quantities.push(Stored);
    }
    quantities.extend((0..focus.topic().partitions).map(Leader));
    quantities
}

/// Returns the quantities that are compared for the group of `focus`, on its topic.
fn of_group(focus: Focus) -> Vec<Quantity> {
    use Quantity::{
        Backlog, DeadLetters, FailedAttempts, LongestLatency, OutOfOrder, OwnedPartitions, Owner, Processed,
        Redelivered, Redriven, Skipped,
    };
    let mut quantities = vec![
        Processed,
        Redelivered,
        OutOfOrder,
        LongestLatency,
        Backlog,
        FailedAttempts,
        Skipped,
    ];
    if focus.group().application.has_dead_letters() {
        quantities.extend([DeadLetters, Redriven]);
    }
    quantities.push(OwnedPartitions);
    // The owner of each partition is compared only with the range assignor. Others depend on the order in which the
    // members joined, or on their random ids.
    let consumer = &focus.group().consumer;
    if consumer.protocol == Protocol::Classic && consumer.strategies[0] == Strategy::Range {
        quantities.extend((0..focus.topic().partitions).map(Owner));
    }
    quantities
}
