//! The usage of a disk of limited size, drawn as a fill level in its cylinder.

use super::machine::{MachineLayout, replica_of};
use partitura_draw::Rect;
use partitura_engine::base::BrokerId;
use partitura_engine::observe::PartitionView;
use partitura_engine::sim::{AlertMetric, Command, Focus};

/// A kind of data that takes up disk space, drawn as one layer of the fill level.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum DiskContent {
    /// The files of deleted segments that have not been removed yet.
    Deleted,
    /// The log of a partition that is drawn; `None` for all other logs.
    Log(Option<u16>),
}

/// The used part of a disk.
#[derive(Debug, Clone, PartialEq)]
pub(super) struct DiskLevel {
    /// The disk usage, from 0 to 100.
    pub(super) percent: u64,
    /// The percentage of the whole disk that the files of deleted segments take up.
    pub(super) deleted_percent: u64,
    /// The layers of the fill level, from the bottom up. Their heights are proportional to their bytes.
    pub(super) layers: Vec<(DiskContent, Rect)>,
    /// The y of the top of the fill level.
    pub(super) surface: f64,
    /// The y at which the alert fires; `None` in a run without alerts.
    pub(super) limit: Option<f64>,
    /// Whether records are being written to the disk.
    pub(super) is_filling: bool,
}

impl DiskLevel {
    /// Computes the fill level of a broker's disk. Returns `None` if the disks have no size limit.
    pub(super) fn new(focus: Focus, id: BrokerId, partitions: &[PartitionView], disk: Rect) -> Option<Self> {
        let percent = focus.disk_percent(id)?;
        let broker = focus.broker_of(id)?;
        let disk_bytes = focus.setup().broker.disk_bytes;
        let used_bytes = broker.stored_bytes(focus.now());
        let log_bytes: u64 = broker.replicas().map(|(_, replica)| replica.log().bytes()).sum();
        let partition_layer = |row: &PartitionView| {
            let bytes = replica_of(&focus, id, row.index)?.log().bytes();
            Some((DiskContent::Log(Some(row.index)), bytes))
        };
        let partition_layers: Vec<(DiskContent, u64)> = partitions.iter().filter_map(partition_layer).collect();
        // What the logs do not account for is deleted segments whose files are still there. `other_bytes` are the logs
        // that are not among `partitions`.
        let deleted_bytes = used_bytes.saturating_sub(log_bytes);
        let other_bytes = log_bytes.saturating_sub(partition_layers.iter().map(|(_, bytes)| bytes).sum());

        // The layers are stacked from the bottom. A disk that holds more than its size is drawn as exactly full.
        let inner = Rect::new(disk.x + 2.0, disk.y + 2.0, disk.w - 4.0, disk.h - 5.0);
        let mut surface = inner.bottom();
        let mut add_layer = |(kind, bytes): (DiskContent, u64)| {
            let height = inner.h * bytes as f64 / disk_bytes.max(used_bytes) as f64;
            surface -= height;
            (kind, Rect::new(inner.x, surface, inner.w, height))
        };
        let parts = [
            (DiskContent::Deleted, deleted_bytes),
            (DiskContent::Log(None), other_bytes),
        ];
        let layers = parts.into_iter().chain(partition_layers).map(&mut add_layer).collect();

        // The y of the fill level at which the disk alert fires.
        let limit = inner.bottom() - inner.h * AlertMetric::DISK_LIMIT_PERCENT as f64 / 100.0;
        Some(Self {
            percent,
            deleted_percent: (deleted_bytes * 100 / disk_bytes).min(percent),
            layers,
            surface,
            limit: focus.setup().systems.has_alerts.then_some(limit),
            is_filling: focus.rate() > 0 && focus.is_running(id.into()),
        })
    }
}

impl MachineLayout {
    /// Returns the layout with a shorter disk if the scenario enlarges the disks later, so that the cylinder has space
    /// to grow. It keeps at least 40 % of its height.
    pub(super) fn with_disk_of(&self, focus: Focus) -> Self {
        let size = focus.setup().broker.disk_bytes;
        let scripted_sizes = focus.setup().commands.iter().filter_map(|(_, command)| match command {
            Command::DiskSize(bytes) => Some(*bytes),
            _ => None,
        });
        let largest = scripted_sizes.fold(size, u64::max);
        // Only a disk that is drawn as a fill level shrinks. That takes a size limit (0 is none), and no drawn memory.
        if size == 0 || self.memory.is_some() {
            return *self;
        }
        let height = self.disk.h * (size as f64 / largest as f64).max(0.4);
        let disk = Rect::new(self.disk.x, self.disk.bottom() - height, self.disk.w, height);
        Self { disk, ..*self }
    }
}
