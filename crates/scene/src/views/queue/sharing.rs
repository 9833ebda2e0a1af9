//! The section of the view *Queue* for a share group (KIP-932), with the state of each record.

use super::work::delivered;
use super::worker::WorkerSummary;
use crate::palette::{Palette, RecordMark};
use crate::process::ProcessStatus;
use partitura_engine::base::{Micros, NodeId, Offset};
use partitura_engine::observe::{ShareGroupView, ShareMemberView, SharePartitionView, SharedRecordView};
use partitura_engine::server::share::RecordState;
use partitura_engine::sim::Focus;
use partitura_format::seconds_down;

/// A share group at one moment.
#[derive(Debug, Clone, PartialEq)]
pub struct ShareBand {
    /// The group's `group.id`.
    pub id: String,
    /// The first partitions, at most [`ROWS`].
    pub rows: Vec<ShareRow>,
    /// Number of partitions that the group has read from.
    pub partitions: usize,
    /// The members of the group.
    pub members: Vec<WorkerSummary>,
    /// Number of unfinished records.
    pub lag: u64,
    /// The age of the oldest unfinished record.
    pub oldest_us: Micros,
    /// Number of records acquired by members that do not run, and the time until the last of their locks expires.
    pub stuck: (usize, Micros),
    /// Number of records in partitions whose assigned members do not run.
    pub unread: u64,
}

/// A partition with the group's progress.
#[derive(Debug, Clone, PartialEq)]
pub struct ShareRow {
    /// The index of the partition.
    pub index: u16,
    /// The share-partition start offset. All records before it are finished.
    pub start: Offset,
    /// Number of records that are available, acquired, and finished out of order.
    pub counts: (u64, u32, u32),
    /// Some finished records before the start offset, the records in flight, and the next available ones.
    pub cells: Vec<ShareCell>,
}

/// A record with its state in the group.
#[derive(Debug, Clone, PartialEq)]
pub struct ShareCell {
    /// The letter and colour of the record's key.
    pub tile: RecordMark,
    /// The record's offset.
    pub offset: Offset,
    /// The state of the record in the group.
    pub state: ShareCellState,
    /// The delivery count.
    pub delivered: u16,
}

/// The state of a record in a share group.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ShareCellState {
    /// Acknowledged, and before the start offset.
    Passed,
    /// Available to any member.
    Available,
    /// Acquired by this member, with the remaining time of the lock.
    Acquired(u8, Micros),
    /// Acknowledged, but an earlier record is not finished yet.
    Acknowledged,
    /// Archived: the record is not delivered any more.
    Archived,
}

/// Maximum number of records shown per partition.
pub const CELLS: usize = 24;
/// The number of finished records shown before the share-partition start offset.
pub const PASSED: u64 = 4;
/// Maximum number of partitions shown per group.
pub const ROWS: usize = 6;
/// Maximum number of groups shown.
pub const GROUPS: usize = 3;

/// Returns a section for each of the run's share groups, at most [`GROUPS`].
#[must_use]
pub fn bands(world: Focus, palette: &Palette) -> Vec<ShareBand> {
    let groups = world.share_groups();
    groups
        .iter()
        .take(GROUPS)
        .enumerate()
        .map(|(index, group)| band(world, palette, index, group))
        .collect()
}

fn band(world: Focus, palette: &Palette, index: usize, group: &ShareGroupView) -> ShareBand {
    let row = |partition: &SharePartitionView| row(world, palette, index, partition);
    let records = || group.partitions.iter().flat_map(|partition| &partition.records);
    let is_gone = |node: NodeId| {
        let mut members = group.members.iter();
        let member = members.find(|member| member.node == node);
        member.is_some_and(|member| !status(member).runs())
    };
    let has_reader = |index: u16| {
        let mut running = group.members.iter().filter(|member| !is_gone(member.node));
        running.any(|member| member.partitions.contains(&index))
    };
    let unread = group
        .partitions
        .iter()
        .filter(|partition| !has_reader(partition.partition));
    let stuck = || records().filter(|record| record.state == RecordState::Acquired && is_gone(record.member));
    let left = |record: &SharedRecordView| record.locked_until_us.unwrap_or(0).saturating_sub(world.now());
    let oldest = group.partitions.iter().filter(|partition| partition.lag > 0);
    let oldest = oldest.filter_map(|partition| world.record_at(partition.partition, partition.start));
    ShareBand {
        id: group.id.clone(),
        rows: group.partitions.iter().take(ROWS).map(row).collect(),
        partitions: group.partitions.len(),
        members: group.members.iter().map(member_summary).collect(),
        lag: group.partitions.iter().map(|partition| partition.lag).sum(),
        oldest_us: oldest
            .map(|record| world.now().saturating_sub(record.sent_us))
            .max()
            .unwrap_or(0),
        stuck: (stuck().count(), stuck().map(left).max().unwrap_or(0)),
        unread: unread
            .map(|partition| partition.lag.saturating_sub(partition.acquired.into()))
            .sum(),
    }
}

fn row(world: Focus, palette: &Palette, group: usize, shared: &SharePartitionView) -> ShareRow {
    let first = shared.start.saturating_sub(PASSED);
    let cell = |offset: Offset| {
        let record = world.record_at(shared.partition, offset)?;
        let known = shared.records.iter().find(|record| record.offset == offset);
        let left = |record: &SharedRecordView| record.locked_until_us.unwrap_or(0).saturating_sub(world.now());
        let state = match known {
            Some(known) => match known.state {
                RecordState::Available => ShareCellState::Available,
                RecordState::Acquired => ShareCellState::Acquired(known.member.number(), left(known)),
                RecordState::Acknowledged => ShareCellState::Acknowledged,
                RecordState::Archiving | RecordState::Archived => ShareCellState::Archived,
            },
            None if offset >= shared.start => ShareCellState::Available,
            None if world.has_accepted(group, (record.subject, record.sequence)) => ShareCellState::Passed,
            None => ShareCellState::Archived,
        };
        Some(ShareCell {
            tile: RecordMark::new(palette, record.subject, record.sequence),
            offset,
            state,
            delivered: known.map_or(0, |known| known.delivery_count),
        })
    };
    let out = u64::from(shared.acquired);
    ShareRow {
        index: shared.partition,
        start: shared.start,
        counts: (shared.lag.saturating_sub(out), shared.acquired, shared.finished),
        cells: (first..first + CELLS as u64).filter_map(cell).collect(),
    }
}

fn status(member: &ShareMemberView) -> ProcessStatus {
    ProcessStatus::from_work(member.process, member.busy || member.holds > 0)
}

fn member_summary(member: &ShareMemberView) -> WorkerSummary {
    let status = status(member);
    let note = match (member.is_member, member.holds) {
        _ if status.is_gone() => String::new(),
        (false, _) => "joins".to_owned(),
        (true, holds) => {
            let partitions = member.partitions.iter().take(3).map(|index| format!("P{index} "));
            partitions.chain((holds > 0).then(|| format!("has {holds}"))).collect()
        }
    };
    WorkerSummary {
        node: member.node,
        status,
        note,
        current: None,
    }
}

impl ShareCell {
    /// The text of the tooltip.
    #[must_use]
    pub fn description(&self) -> String {
        let state = match self.state {
            ShareCellState::Passed => "finished, before the start",
            ShareCellState::Available => "available",
            ShareCellState::Acquired(member, left_us) => {
                &format!("acquired by s{member}, for {}", seconds_down(left_us))
            }
            ShareCellState::Acknowledged => "acknowledged",
            ShareCellState::Archived => "archived",
        };
        let name = self.tile.name.label();
        let times = delivered(self.delivered.into());
        format!("offset {}, {name}: {state}{times}", self.offset)
    }
}

impl ShareRow {
    /// The text for screen readers.
    #[must_use]
    pub fn description(&self) -> String {
        let (waits, out, finished) = self.counts;
        format!(
            "Partition {}: start offset {}, available: {waits}, acquired: {out}, finished after the start: {finished}",
            self.index, self.start
        )
    }
}
