//! The monitoring: it reads Kafka's metrics every second, and fires an alert for each that is out of bounds.

use super::operations::ScheduledTask;
use crate::apps::application::ConsumerRole;
use crate::base::{BrokerId, EventId, Micros, NodeId, OffsetSpan, System};
use crate::sim::event_loop::queue::QueuedEvent;
use crate::sim::{Focus, World};
use crate::trace::Fact;
use partitura_format::table;

const SCRAPE_INTERVAL_US: Micros = 1_000_000;

table! {
    /// A metric with an alert, by its name in Kafka if Kafka has it.
    pub enum AlertMetric {
        /// Partitions with a replica that is not in sync.
        UnderReplicated = "UnderReplicatedPartitions",
        /// Partitions with exactly `min.insync.replicas` in sync (KIP-427).
        AtMinIsr = "AtMinIsrPartitionCount",
        /// Partitions with fewer than `min.insync.replicas` in sync. They reject `acks=all`.
        UnderMinIsr = "UnderMinIsrPartitionCount",
        /// Partitions without a leader.
        Offline = "OfflinePartitionsCount",
        /// The largest lag of a group in one partition, from its committed offsets. Kafka has no such metric: the
        /// consumer's `records-lag-max` counts from its position.
        Lag = "committed-lag-max",
        /// The percentage of the fullest disk that is used. It comes from the operating system, because Kafka's
        /// `Size` of a log leaves out deleted files that are still there.
        Disk = "disk-used-percent",
    }
}

impl AlertMetric {
    /// The disk usage at which the disk alert fires.
    pub const DISK_LIMIT_PERCENT: u64 = 80;
}

/// An alert that fires.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub struct Alert {
    pub metric: AlertMetric,
    /// The value at the last scrape.
    pub value: u64,
    /// When the alert fired.
    pub since_us: Micros,
    /// The trace event of the firing. Its chain of causes leads to the reason for the alert.
    pub event: EventId,
}

/// The state of the monitoring.
#[derive(Debug, Clone, Default)]
pub(super) struct Monitor {
    /// The alerts that fire, the oldest first.
    alerts: Vec<Alert>,
}

impl World {
    /// The alerts that fire, the oldest first.
    #[must_use]
    pub fn alerts(&self) -> &[Alert] {
        &self.operations.monitor.alerts
    }

    /// The present value of a metric, over all topics of the setup.
    #[must_use]
    pub fn metric(&self, metric: AlertMetric) -> u64 {
        match metric {
            AlertMetric::Lag => self.topics().map(Focus::highest_lag).max().unwrap_or(0),
            AlertMetric::Disk => (1..=self.setup.brokers)
                .filter_map(|n| self.disk_percent(BrokerId(n)))
                .max()
                .unwrap_or(0),
            _ => self.topics().map(|topic| topic.partitions_with(metric)).sum(),
        }
    }

    /// How much of a broker's disk is used; `None` without `disk.bytes`.
    #[must_use]
    pub fn disk_percent(&self, broker: BrokerId) -> Option<u64> {
        let (broker, _) = self.nodes.brokers.get(usize::from(broker.0).checked_sub(1)?)?;
        let percent = (broker.stored_bytes(self.now) * 100).checked_div(self.setup.broker.disk_bytes)?;
        Some(percent.min(100))
    }

    /// Reads each metric, fires or resolves its alert, and schedules the next scrape.
    pub(crate) fn scrape(&mut self) {
        self.queue
            .push(self.now + SCRAPE_INTERVAL_US, QueuedEvent::Task(ScheduledTask::Scrape));
        let node = NodeId::System(System::Monitor);
        let causes = self.trace.counters().causes;
        for metric in AlertMetric::ALL {
            // An alert fires at `limit` or above. Its cause is the latest event of the kind that raises the metric.
            let (limit, cause) = match metric {
                AlertMetric::Offline => (1, causes.leader_lost),
                AlertMetric::Lag => (self.setup.systems.alert_lag, causes.slowdown),
                AlertMetric::Disk => (AlertMetric::DISK_LIMIT_PERCENT, causes.rate),
                _ => (1, causes.isr_changed),
            };
            let value = self.metric(metric);
            let name = metric.name();
            let firing = self.alerts().iter().position(|alert| alert.metric == metric);
            match firing {
                Some(index) if value >= limit => self.operations.monitor.alerts[index].value = value,
                Some(index) => {
                    let fired = self.operations.monitor.alerts.remove(index).event;
                    self.trace.record(self.now, node, fired, Fact::AlertResolved { name });
                }
                None if value >= limit => {
                    let event = self
                        .trace
                        .record(self.now, node, cause, Fact::AlertFired { name, value });
                    let since_us = self.now;
                    self.operations.monitor.alerts.push(Alert {
                        metric,
                        value,
                        since_us,
                        event,
                    });
                }
                None => {}
            }
        }
    }
}

impl Focus<'_> {
    /// The highest committed lag of any group in any partition of the topic or of its retry topics. Dead letters wait for
    /// a person, so they are no lag.
    fn highest_lag(self) -> u64 {
        let readers = self.readers().filter(|(_, role)| *role != ConsumerRole::DeadLetter);
        let lags = readers.flat_map(|(focus, role)| focus.committed_lags(role));
        lags.max().map_or(0, OffsetSpan::offsets)
    }

    /// Counts the topic's partitions that a metric includes. Leaders report the three ISR metrics, so a partition
    /// without a leader counts only as offline.
    fn partitions_with(self, metric: AlertMetric) -> u64 {
        let image = self.authoritative_image();
        let default = self.setup.controller.min_insync_replicas;
        let configured = self
            .topic_id()
            .and_then(|id| image.topics.get(&id)?.min_insync_replicas)
            .or_else(|| image.configs.min_insync_replicas());
        let counted = self.topic_partitions().filter(|(_, state)| {
            let in_sync = state.isr.len();
            let min_isr = state.replicas.len().min(configured.unwrap_or(default).into());
            match metric {
                AlertMetric::Offline => state.leader.is_none(),
                _ if state.leader.is_none() => false,
                // Replicas that a reassignment is still adding do not make a partition under-replicated.
                AlertMetric::UnderReplicated => in_sync + state.adding.len() < state.replicas.len(),
                AlertMetric::AtMinIsr => in_sync == min_isr,
                _ => in_sync < min_isr,
            }
        });
        counted.count() as u64
    }
}
