//! The section of the view *Queue* for the topic: the last records of each partition and the progress of each group.

use super::worker::WorkerSummary;
use crate::palette::{Palette, RecordMark};
use crate::process::ProcessStatus;
use crate::symptom_marks::TopicMarks;
use partitura_engine::base::{NodeId, Offset};
use partitura_engine::log::Log;
use partitura_engine::observe::{ClusterView, ConsumerView, GroupPartitionView, GroupView, PartitionView};
use partitura_engine::server::broker::Replica;
use partitura_engine::setup::Setup;
use partitura_format::{counted, grouped};
use partitura_run::Run;
use partitura_run::symptom::Symptoms;

/// The topic at one moment.
#[derive(Debug, Clone, PartialEq)]
#[allow(missing_docs)] // Plain data.
pub struct TopicBand {
    pub topic: String,
    /// Number of records in the log.
    pub kept: u64,
    /// The first partitions, at most [`ROWS`].
    pub rows: Vec<PartitionRow>,
    /// Number of partitions of the topic.
    pub partitions: usize,
    /// The groups and their numbers of processed records. The shown group comes first.
    pub groups: Vec<(String, u64)>,
    /// The consumers of the shown group.
    pub consumers: Vec<WorkerSummary>,
    /// The marks for the current symptoms, beside the title and in the rows.
    pub marks: TopicMarks,
    /// Lag of the shown group in partitions without a running owner.
    pub held: u64,
    /// Number of consumers in the shown group that own a partition.
    pub owners: usize,
}

/// A partition with its last records and the progress of each group.
#[derive(Debug, Clone, PartialEq)]
pub struct PartitionRow {
    /// The index of the partition.
    pub index: u16,
    /// The offset of the first cell.
    pub from: Offset,
    /// Number of records in the log.
    pub kept: u64,
    /// The log end offset.
    pub end: Offset,
    /// The last records, at most [`CELLS`].
    pub cells: Vec<Option<RecordMark>>,
    /// The progress of each group, in the order of [`TopicBand::groups`].
    pub reaches: Vec<QueueGroupProgress>,
}

/// The progress of a group in one partition.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct QueueGroupProgress {
    /// The committed offset, from which a restarted consumer continues.
    pub committed: Offset,
    /// The offset that the owner processes next, if the partition has an owner.
    pub position: Option<Offset>,
    /// The number of the consumer that owns the partition.
    pub owner: Option<u8>,
    /// The high watermark minus the committed offset.
    pub lag: u64,
    /// Number of cells before the committed offset, and before the position.
    pub cells: (usize, usize),
}

/// Maximum number of records shown per partition.
pub const CELLS: usize = 24;
/// Maximum number of partitions shown.
pub const ROWS: usize = 6;
/// Maximum number of groups shown.
pub const GROUPS: usize = 4;

impl TopicBand {
    /// The current state of the topic. `view` must be the view of the shown group.
    #[must_use]
    pub fn from_run(run: &Run, view: &ClusterView, palette: &Palette, symptoms: &Symptoms) -> Self {
        let world = run.focus();
        let shown = &*world.group().consumer.group;
        let groups: Vec<&GroupView> = groups(view, world.setup());
        let consumers = || view.consumers.iter().filter(|consumer| *consumer.group == *shown);
        // A log stays on its disk while its broker is down.
        let logs: Vec<&Log> = world.longest_logs().map(Replica::log).collect();
        let row = |(partition, log): (&PartitionView, &&Log)| row(view, palette, partition, &groups, log);
        let of_shown = groups.first().into_iter().flat_map(|group| &group.partitions);
        let unread = of_shown.filter(|part| !is_read(part, view));

        Self {
            topic: world.topic().name.clone(),
            kept: logs.iter().map(|log| records_in(log)).sum(),
            rows: view.partitions.iter().zip(&logs).take(ROWS).map(row).collect(),
            marks: TopicMarks::new(
                symptoms,
                view.partitions.iter().take(ROWS).map(|partition| partition.index),
            ),
            partitions: view.partitions.len(),
            groups: groups.iter().map(|group| (group.id.clone(), group.processed)).collect(),
            consumers: consumers().map(consumer_summary).collect(),
            held: if world.is_unused_group() {
                0
            } else {
                unread.map(|part| part.lag).sum()
            },
            owners: consumers().filter(|consumer| !consumer.owned.is_empty()).count(),
        }
    }
}

/// Counts the records in a log. Its offsets would also count transaction markers and compacted records.
fn records_in(log: &Log) -> u64 {
    let entries = log.entries_from(log.start());
    let records = entries.map(|entry| u64::from(entry.batch.len()) - entry.index_of(log.start()) as u64);
    records.sum()
}

/// The groups that read the topic. Groups of retry topics and of the dead-letter topic are left out.
fn groups<'v>(view: &'v ClusterView, setup: &Setup) -> Vec<&'v GroupView> {
    let others = view
        .groups
        .iter()
        .filter(|group| group.id != view.group.id && setup.find_group(&group.id).is_some());
    [&view.group].into_iter().chain(others).take(GROUPS).collect()
}

/// Returns whether the partition's owner runs and is not stalled.
fn is_read(part: &GroupPartitionView, view: &ClusterView) -> bool {
    part.owner.is_some_and(|owner| {
        let mut consumers = view.consumers.iter();
        let owner = consumers.find(|consumer| consumer.node == NodeId::Consumer(owner));
        owner.is_some_and(|owner| !owner.stalled && ProcessStatus::from(owner.process).runs())
    })
}

fn row(
    view: &ClusterView,
    palette: &Palette,
    partition: &PartitionView,
    groups: &[&GroupView],
    log: &Log,
) -> PartitionRow {
    let index = partition.index;
    let start = log.start();
    let end = log.end();
    let from = end.saturating_sub(CELLS as u64).max(start);
    let cell = |offset| {
        let (_, record) = log.entries_from(offset).next()?.record_at(offset)?;
        Some(RecordMark::new(palette, record.subject, record.sequence))
    };
    let reach = |group: &&GroupView| reach(group, view, index, (from, end));
    PartitionRow {
        index,
        from,
        kept: records_in(log),
        end,
        cells: (from..end).map(cell).collect(),
        reaches: groups.iter().map(reach).collect(),
    }
}

fn reach(group: &GroupView, view: &ClusterView, index: u16, (from, end): (Offset, Offset)) -> QueueGroupProgress {
    let part = group.partitions.iter().find(|part| part.partition == index);
    let committed = part.and_then(|part| part.committed).unwrap_or(0);
    let owner = part.and_then(|part| part.owner);
    let mut owners = view
        .consumers
        .iter()
        .filter(|one| Some(one.node) == owner.map(NodeId::Consumer));
    let mut owned = owners.next().into_iter().flat_map(|owner| &owner.owned);
    let position = owned
        .find(|owned| owned.partition == index)
        .map(|owned| owned.processed);
    let cells = |offset: Offset| usize::try_from(offset.clamp(from, end) - from).unwrap_or(0);
    let upto = position.unwrap_or(committed).max(committed);
    QueueGroupProgress {
        committed,
        position,
        owner,
        // Without a leader, Kafka's tools report no lag, but the records are still there.
        lag: part
            .filter(|part| part.end.is_some())
            .map_or(end.saturating_sub(committed), |part| part.lag),
        cells: (cells(committed), cells(upto)),
    }
}

fn consumer_summary(consumer: &ConsumerView) -> WorkerSummary {
    let mut note = String::new();
    for owned in consumer.owned.iter().take(3) {
        note.push_str(if note.is_empty() { "P" } else { " P" });
        note.push_str(&owned.partition.to_string());
    }
    if consumer.owned.len() > 3 {
        note.push('…');
    }
    let status = match ProcessStatus::from_consumer(consumer) {
        ProcessStatus::Stalled => ProcessStatus::Stalled,
        _ => ProcessStatus::from_work(consumer.process, consumer.busy),
    };
    if consumer.owned.is_empty() && !status.is_gone() {
        note.push_str(if consumer.state == "stable" {
            "owns nothing"
        } else {
            consumer.state
        });
    }
    WorkerSummary {
        node: consumer.node,
        status,
        note,
        current: None,
    }
}

impl PartitionRow {
    /// The text for screen readers.
    #[must_use]
    pub fn description(&self, groups: &[(String, u64)]) -> String {
        let kept = counted(self.kept, "record");
        let mut text = format!("Partition {}: {kept} kept", self.index);
        for (reach, (group, _)) in self.reaches.iter().zip(groups) {
            let committed = grouped(reach.committed);
            let lag = grouped(reach.lag);
            text += &format!(", {group} has committed {committed}, lag {lag}");
        }
        text
    }
}
