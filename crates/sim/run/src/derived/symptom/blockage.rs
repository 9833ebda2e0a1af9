//! Finds the failing records that hold up others right now, for the headline and the list of a record's attempts.
//!
//! The trace says which records have failed. Whether they still block, and how much waits for them, comes from the
//! consumers and the logs.

use crate::Run;
use crate::derived::projections::failed_records::{BlockedScope, BlockingRecord};
use partitura_engine::apps::application::ConsumerRole;
use partitura_engine::apps::consumer_app::ConsumerApp;
use partitura_engine::base::{Offset, PartitionId};
use partitura_engine::observe::ClusterView;
use partitura_engine::sim::Focus;
use tiny_sort::stable::sort_by_key;

/// A failing record, and what waits for it.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub struct Blockage {
    pub record: BlockingRecord,
    /// The name of the record's partition: `P1` in the main topic, and else `orders-retry-3-1`.
    pub partition_name: String,
    pub scope: BlockedScope,
    /// The number of records that wait. A record that waits for several failing ones counts only once.
    pub behind: u64,
}

impl Run {
    /// Returns the records that block the shown group, by partition and offset. `view` is that group's snapshot.
    pub fn blockages(&self, view: &ClusterView) -> Vec<Blockage> {
        let focus = self.focus();
        let failed = self.projections().retries.blocking().iter();
        let mut blockages: Vec<Blockage> = failed.filter_map(|record| Blockage::new(record, focus, view)).collect();
        sort_by_key(&mut blockages, |blockage| {
            (blockage.record.partition, blockage.record.offset)
        });

        // The first record of a blocked consumer also accounts for the rest of that consumer's backlog.
        for (number, app) in focus.own_apps().filter(|(_, app)| blocks_all_partitions(app)) {
            let is_of_app = |blockage: &Blockage| blockage.record.node.number() == number;
            // Each blockage counts its failing record, and the records behind it.
            let counted: u64 = blockages
                .iter()
                .filter(|blockage| is_of_app(blockage))
                .map(|blockage| blockage.behind + 1)
                .sum();
            if let Some(first) = blockages.iter_mut().find(|blockage| is_of_app(blockage)) {
                let backlog: u64 = app
                    .consumer()
                    .owned()
                    .map(|owned| backlog(focus, view, app.role(), owned.partition))
                    .sum();
                first.behind += backlog.saturating_sub(counted);
                first.scope = BlockedScope::Consumer;
            }
        }
        blockages
    }

    /// Returns the record at that offset if it has failed, and the consumer in which it failed still has it.
    pub fn record_that_blocks(&self, partition: PartitionId, offset: Offset) -> Option<&BlockingRecord> {
        let mut failed = self.projections().retries.blocking().iter();
        failed.rfind(|record| record.partition == partition && record.offset == offset && is_held(record, self.focus()))
    }
}

/// Whether the consumer in which the record has failed still has it.
fn is_held(record: &BlockingRecord, focus: Focus) -> bool {
    let Some(app) = focus.consumer_app(record.node.number()) else {
        return false;
    };
    if app.has_workers() {
        return app.waiting_behind_worker(record.partition, record.offset).is_some();
    }
    let mut owned = app.consumer().owned();
    owned.any(|owned| owned.partition == record.partition && owned.processed <= record.offset)
}

impl Blockage {
    /// Returns `None` if the record's consumer no longer has it.
    fn new(record: &BlockingRecord, focus: Focus, view: &ClusterView) -> Option<Self> {
        if !is_held(record, focus) {
            return None;
        }
        let partition = record.partition;
        let app = focus.consumer_app(record.node.number())?;
        let (scope, behind) = if app.has_workers() {
            let scope = BlockedScope::behind_worker(record, app.config().application.worker_order);
            (scope, app.waiting_behind_worker(partition, record.offset)?)
        } else {
            // The backlog includes the failing record itself.
            (
                BlockedScope::Partition(partition),
                backlog(focus, view, app.role(), partition).saturating_sub(1),
            )
        };
        Some(Self {
            record: *record,
            partition_name: partition_name(focus, partition),
            scope,
            behind,
        })
    }
}

/// Whether a failing record of this application holds up all of its partitions.
fn blocks_all_partitions(app: &ConsumerApp) -> bool {
    if app.has_workers() {
        app.are_workers_blocked()
    } else {
        app.config().application.policy.blocks_consumer()
    }
}

/// Returns the number of unprocessed records in a partition of the shown topic, or of one of its retry topics.
pub(super) fn backlog(focus: Focus, view: &ClusterView, role: ConsumerRole, id: PartitionId) -> u64 {
    if role != ConsumerRole::Main {
        let partitions = focus.retry_logs().partitions(role);
        return partitions
            .iter()
            .find(|partition| partition.id == id)
            .map_or(0, |partition| partition.waiting);
    }
    match view.partitions.get(usize::from(id.index)) {
        Some(partition) if Some(id.topic) == focus.topic_id() => partition.progress.waiting,
        _ => 0,
    }
}

pub(super) fn partition_name(focus: Focus, id: PartitionId) -> String {
    if Some(id.topic) == focus.topic_id() {
        format!("P{}", id.index)
    } else {
        focus.names().partition(id)
    }
}
