//! One alert: whether it fires, and for which part of the cluster.

use partitura_engine::base::BrokerId;
use partitura_engine::observe::{ClusterView, PartitionView};
use partitura_engine::sim::{Alert, AlertMetric, Focus};
use partitura_format::grouped;
use partitura_run::derived::symptom::Severity;

/// An alert, whether it fires or not.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Lamp {
    /// The metric that the alert watches.
    pub(crate) metric: AlertMetric,
    /// The alert while it fires, and otherwise `None`.
    pub(crate) alert: Option<Alert>,
    /// The partitions of the shown topic that the metric currently counts. Empty unless the alert fires.
    pub(crate) partitions: Vec<u16>,
    /// The brokers whose disk is too full, or whose replica of an affected partition is offline or out of the ISR.
    /// Empty unless the alert fires.
    pub(crate) brokers: Vec<BrokerId>,
}

impl Lamp {
    /// The alerts of a run; none if it has no monitoring.
    pub(crate) fn all(focus: Focus, view: &ClusterView) -> Vec<Self> {
        let setup = focus.setup();
        let is_watched = |metric: &AlertMetric| {
            setup.systems.has_alerts && (*metric != AlertMetric::Disk || setup.broker.disk_bytes > 0)
        };
        let watched = AlertMetric::ALL.into_iter().filter(is_watched);
        watched.map(|metric| Self::new(metric, focus, view)).collect()
    }

    /// Creates the lamp of `metric`. If its alert fires, finds the partitions and the brokers that it is about.
    fn new(metric: AlertMetric, focus: Focus, view: &ClusterView) -> Self {
        let alert = focus.alerts().iter().find(|alert| alert.metric == metric).copied();
        if alert.is_none() {
            return Self {
                metric,
                alert,
                partitions: Vec::new(),
                brokers: Vec::new(),
            };
        }

        // An offline partition counts only as offline.
        let is_counted = |row: &&PartitionView| match metric {
            AlertMetric::UnderReplicated => row.under_replicated && !row.offline,
            AlertMetric::AtMinIsr => row.at_min_isr && !row.offline,
            AlertMetric::UnderMinIsr => row.under_min_isr && !row.offline,
            AlertMetric::Offline => row.offline,
            AlertMetric::Lag => row
                .progress
                .committed_lag
                .is_some_and(|lag| lag >= focus.setup().systems.alert_lag),
            AlertMetric::Disk => false,
        };
        let rows = view.partitions.iter().filter(is_counted);
        // For an alert about replicas, a broker is affected if its replica of a counted partition is not in sync.
        let is_affected = |id: &BrokerId| match metric {
            AlertMetric::Disk => focus.disk_percent(*id) >= Some(AlertMetric::DISK_LIMIT_PERCENT),
            AlertMetric::Lag => false,
            _ => rows
                .clone()
                .any(|row| row.replicas.contains(id) && (row.offline || !row.isr.contains(id))),
        };
        Self {
            metric,
            alert,
            brokers: view
                .brokers
                .iter()
                .map(|broker| broker.id)
                .filter(is_affected)
                .collect(),
            partitions: rows.map(|row| row.index).collect(),
        }
    }

    /// Returns the alert's severity: a fault if clients fail while it fires, and otherwise a warning.
    pub(crate) fn severity(&self) -> Severity {
        match self.metric {
            AlertMetric::UnderMinIsr | AlertMetric::Offline => Severity::Fault,
            _ => Severity::Warning,
        }
    }

    /// Returns three names of the alert's metric, from long to short.
    pub(super) fn names(&self) -> [&'static str; 3] {
        let [medium, short] = match self.metric {
            AlertMetric::UnderReplicated => ["UnderReplicated", "URP"],
            AlertMetric::AtMinIsr => ["AtMinIsr", "=min"],
            AlertMetric::UnderMinIsr => ["UnderMinIsr", "<min"],
            AlertMetric::Offline => ["Offline", "Off"],
            AlertMetric::Lag => ["Lag", "Lag"],
            AlertMetric::Disk => ["Disk", "Disk"],
        };
        [self.metric.name(), medium, short]
    }

    /// Describes the alert's state, such as `3 without a leader` or `quiet`.
    pub(super) fn state(&self) -> String {
        let meaning = match self.metric {
            AlertMetric::UnderReplicated => "lack a replica",
            AlertMetric::AtMinIsr => "at the minimum",
            AlertMetric::UnderMinIsr => "without writes",
            AlertMetric::Offline => "without a leader",
            AlertMetric::Lag => "records behind",
            AlertMetric::Disk => "% is used",
        };
        let describe = |alert: Alert| format!("{} {meaning}", grouped(alert.value));
        self.alert.map_or_else(|| "quiet".to_owned(), describe)
    }

    /// Returns a sentence about the alert for the picture's description; `None` unless the alert fires.
    pub(crate) fn sentence(&self) -> Option<String> {
        self.alert
            .map(|_| format!("The alert {} fires: {}.", self.metric.name(), self.state()))
    }
}
