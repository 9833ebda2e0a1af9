//! A partition with its strip, its cursors and its symptoms.

use crate::drawing::{RowBounds, Sheet};
use crate::views::flow::scale::Scale;
use crate::views::flow::{Flow, names};
use partitura_draw::{Pitch, Rect, Strip};
use partitura_engine::base::{NodeId, Offset, PartitionId};
use partitura_engine::log::Log;
use partitura_engine::observe::{PartitionView, SharePartitionView};
use partitura_lesson::Detail;
use partitura_run::derived::symptom::{Symptom, SymptomArea, SymptomKind};
use std::ops::Range;

/// A partition that has a row.
pub(in crate::views::flow) struct Row<'f> {
    pub(in crate::views::flow) partition: &'f PartitionView,
    pub(in crate::views::flow) id: PartitionId,
    /// The partition's log; `None` until a broker has created it.
    pub(in crate::views::flow) log: Option<&'f Log>,
    pub(in crate::views::flow) bounds: RowBounds,
    pub(in crate::views::flow) strip: Strip,
    skips_aborted: bool,
    /// The offsets of the named records.
    pub(super) named: Vec<Offset>,
    pub(super) high_watermark: Offset,
    /// The next offset of each of the picture's groups; `None` for one that has no consumer and no committed offset.
    pub(in crate::views::flow) cursors: Vec<Option<Offset>>,
    /// The committed offset of the shown group, if it is drawn.
    pub(in crate::views::flow) committed: Option<Offset>,
    /// The state of the partition in the share group that is drawn.
    pub(super) shared: Option<&'f SharePartitionView>,
    /// The number of records that the shown group has not processed.
    pub(in crate::views::flow) waiting: u64,
    /// The number of records that the shown group has passed without processing them.
    pub(super) skipped: u64,
    /// The number of offsets that retention has deleted ahead of the shown group. They still count as its lag.
    pub(in crate::views::flow) expired: u64,
    /// The number of records for the partition that are stuck in the producers.
    pub(super) stuck: u64,
    /// The symptom that blocks or limits writes.
    pub(in crate::views::flow) write_symptom: Option<&'f Symptom>,
    /// The symptom that holds up the group.
    pub(in crate::views::flow) read_symptom: Option<&'f Symptom>,
    /// The symptom of the partition's replicas.
    pub(in crate::views::flow) replica_symptom: Option<&'f Symptom>,
}

impl<'f> Row<'f> {
    /// The instance of the tiles in the topic's own logs.
    pub(in crate::views::flow) const INSTANCE: u16 = 0;

    /// Counts the records at these offsets that the shown group gets.
    pub(in crate::views::flow) fn records_in(&self, offsets: Range<Offset>) -> u64 {
        self.log.map_or(0, |log| log.records_in(offsets, self.skips_aborted))
    }

    /// Collects what the row of partition `index` shows. Its strip has squares in `scale`, or else tiles
    /// with the spacing `cells`.
    pub(super) fn new<'r: 'f>(
        sheet: &Sheet<'r>,
        flow: &'f Flow,
        index: u16,
        bounds: RowBounds,
        cells: Pitch,
        scale: Option<Scale>,
    ) -> Self {
        let partition = &flow.view.partitions[usize::from(index)];
        let id = flow.topic.partition_at(index);
        let log = sheet.focus.world().log_of(id);
        // A log that no broker has created yet is drawn as empty.
        let start = log.map_or(Offset::ZERO, Log::start);
        let end = log.map_or(Offset::ZERO, Log::end);

        // A share group's cursor is its start offset. It has none in a partition for which it has no state yet.
        let mut shares = flow.share_group.iter().flat_map(|group| &group.partitions);
        let shared = shares.find(|state| state.partition == index);
        let has_commits = sheet.style.details.has(Detail::Commits) && flow.share_group.is_none();
        let mut cursors = match shared {
            Some(state) => vec![Some(state.start)],
            None if flow.share_group.is_some() => vec![None],
            None => cursors(sheet, flow, index, has_commits),
        };
        // What retention has deleted ahead of the shown group. Without a commit, that is no part of the lag.
        let progress = &partition.progress;
        let reached = progress
            .committed
            .map(|committed| progress.position.unwrap_or(committed));
        let expired = reached.map_or(0, |reached| start.since(reached).offsets());
        cursors
            .iter_mut()
            .flatten()
            .for_each(|cursor| *cursor = (*cursor).clamp(start, end.max(start)));
        // Like the cursors, the committed offset is drawn no lower than the log start.
        let committed = if has_commits {
            partition.progress.committed
        } else {
            None
        };
        let committed = committed.map(|offset| offset.max(start));

        let waiting = match shared {
            Some(state) => state.lag,
            None if flow.share_group.is_some() => 0,
            None => partition.progress.waiting,
        };
        let skipped = flow.never_read(index);
        // The records that the picture labels with a name.
        let named = names::named(sheet, flow)
            .into_iter()
            .filter(|record| record.partition == index);
        // The axis begins at the slowest cursor. A group that has none yet will begin where its lag does.
        let slowest = cursors.iter().flatten().copied().min();
        let strip = match scale {
            Some(scale) => scale.strip(bounds.strip, start..end, slowest.unwrap_or(end.saturating_sub(waiting))),
            None => Strip::new(bounds.strip, cells, start.0..end.0),
        };

        // The symptoms fall into three kinds: of writing, of reading, and of the replicas.
        let (stuck, write_symptom) = stuck_writes(sheet, flow, index);
        let is_of_replicas =
            |symptom: &&Symptom| symptom.kind.area() == SymptomArea::Cluster && Some(*symptom) != write_symptom;
        // The symptoms of reading are those of the consumer group, which a share group replaces in the picture.
        let read_symptom = if flow.share_group.is_none() {
            flow.symptoms.of_partition_in(index, SymptomArea::Reading)
        } else {
            None
        };
        Self {
            partition,
            id,
            log,
            bounds,
            strip,
            skips_aborted: sheet.focus.group().reads_committed(),
            named: named.filter_map(|record| record.offset).collect(),
            high_watermark: partition.progress.end.unwrap_or(end),
            cursors,
            committed,
            shared,
            waiting,
            skipped,
            expired,
            stuck,
            write_symptom,
            read_symptom,
            replica_symptom: flow.symptoms.all_of_partition(index).find(is_of_replicas),
        }
    }

    /// The free slot for the next record, in which the ribbons end.
    pub(in crate::views::flow) fn next_slot(&self) -> Rect {
        self.strip.slot(self.strip.end())
    }

    /// The worse of the symptoms of writing and of reading.
    pub(super) fn worst_symptom(&self) -> Option<&'f Symptom> {
        let symptoms = self.read_symptom.into_iter().chain(self.write_symptom);
        symptoms.min_by_key(|symptom| symptom.severity)
    }
}

/// Returns the next offset of each group in the partition, starting with the shown group. `has_commits` says whether
/// the picture draws committed offsets.
fn cursors(sheet: &Sheet, flow: &Flow, index: u16, has_commits: bool) -> Vec<Option<Offset>> {
    let cursors = flow.groups.iter().map(|group| {
        let partition = group.view.partitions.get(usize::from(index))?;
        let name = group.focus.group().name();
        let has_consumers = group.view.consumers.iter().any(|consumer| *consumer.group == *name);
        partition
            .progress
            .next
            .filter(|_| has_consumers || partition.progress.has_started())
    });
    let mut cursors: Vec<Option<Offset>> = cursors.collect();

    // A crashed consumer's last position stays visible until the next consumer takes over, to show what it had not
    // committed. Not so in an empty group, whose offsets may be reset, or with workers, which finish out of order.
    let has_crashed =
        flow.view.partitions[usize::from(index)].progress.position.is_none() && flow.view.group.members > 0;
    if has_commits && has_crashed && sheet.focus.group().application.workers <= 1 {
        cursors[0] = flow.traffic.work.position(index).or(cursors[0]);
    }
    cursors
}

/// Returns the number of records that are stuck in the producers, and the symptom that holds them up.
fn stuck_writes<'f>(sheet: &Sheet, flow: &'f Flow, index: u16) -> (u64, Option<&'f Symptom>) {
    let blocks_writes = |symptom: &&Symptom| {
        symptom.kind.area() == SymptomArea::Writing
            || matches!(symptom.kind, SymptomKind::NoLeader | SymptomKind::ClusterDown)
    };
    let symptom = flow.symptoms.all_of_partition(index).find(blocks_writes);

    // `flow.symptoms` is empty while a lesson question is open. The stuck records are still drawn, so count them from
    // all symptoms.
    let all_symptoms = &sheet.shown.symptoms;
    let is_producer = |node: &NodeId| matches!(node, NodeId::Producer(_));
    let throttled = all_symptoms.of_kind(SymptomKind::Throttled);
    let is_producer_throttled = throttled.is_some_and(|symptom| symptom.nodes.iter().any(is_producer));
    let is_held_back = is_producer_throttled || all_symptoms.of_kind(SymptomKind::SendBlocked).is_some();
    if !is_held_back {
        return (all_symptoms.waiting_for(index), symptom);
    }

    // A quota or a full buffer is not about one partition, so every unacknowledged record counts as stuck.
    let stuck = flow.traffic.unacknowledged(index);
    let of_producers = if stuck > 0 { flow.symptoms.of_producers() } else { None };
    (stuck, symptom.or(of_producers))
}
