//! Chooses the partitions that are drawn. If not all fit, the worst ones get a row.

use crate::drawing::Sheet;
use crate::marks::resolve_highlights;
use crate::target::Target;
use crate::worst_first::{rank, sort_by_cached_key};
use partitura_engine::base::{BrokerId, Micros, Offset, PartitionId};
use partitura_engine::observe::PartitionView;
use partitura_engine::sim::Focus;
use partitura_run::derived::symptom::{Symptom, SymptomKind};
use std::cell::LazyCell;
use std::cmp::Reverse;
use std::collections::BTreeSet;
use tiny_sort::stable::sort_by_key;

/// The minimum time for which the former leader is marked, in virtual time.
const FORMER_LEADER_US: Micros = 3_000_000;

/// A partition that has a row in the view *Brokers*.
pub(super) struct PartitionRow<'v> {
    /// The row's index from the top, counted from 0.
    pub(super) index: usize,
    pub(super) partition: &'v PartitionView,
    pub(super) id: PartitionId,
    /// The number of records that have been sent, and are neither acknowledged nor failed.
    pub(super) waiting: u64,
    /// The number of acknowledged records that the leader does not have.
    pub(super) lost: u64,
    /// The offsets of duplicates near the end of the leader's log.
    pub(super) duplicates: Vec<Offset>,
}

impl PartitionRow<'_> {
    /// Returns the symptom that blocks the records for the partition; `None` if they are merely in flight.
    pub(super) fn blocking_symptom<'s>(&self, sheet: &Sheet<'s>) -> Option<&'s Symptom> {
        let mut symptoms = sheet.shown.symptoms.all_of_partition(self.partition.index);
        symptoms.find(|symptom| symptom.kind == SymptomKind::RecordsWait)
    }

    /// Returns the previous leader, for a while after the change, and for as long as it is out of sync.
    pub(super) fn former_leader(&self, sheet: &Sheet) -> Option<BrokerId> {
        let change = sheet.run.projections().leader_change(self.partition.index)?;
        let is_recent = sheet.now < change.at_us + FORMER_LEADER_US;
        (is_recent || !self.partition.isr.contains(&change.from)).then_some(change.from)
    }
}

/// The partitions that are candidates for a row.
pub(super) struct RowCandidates<'v> {
    partitions: Vec<&'v PartitionView>,
    /// The targets that the step highlights or the user has selected. Their partitions get a row first.
    pinned: Vec<Target>,
    /// Whether the user has opened the only candidate from the overview.
    pub(super) is_opened: bool,
}

impl<'v> RowCandidates<'v> {
    /// Collects the partitions that may get a row. Usually these are all. In a close-up they are those that the lesson
    /// step highlights, if any.
    pub(super) fn wanted(sheet: &Sheet<'v>) -> Self {
        let shown = sheet.shown;
        // Pinned partitions get a row before all others. These include all that a step highlights, so that its rows are
        // the same before and after its question.
        let mut pinned = resolve_highlights(
            sheet.style.highlights,
            &shown.view,
            &sheet.focus.topic().producer,
            (sheet.focus.dictionary(), &shown.palette),
        )
        .targets;
        pinned.extend(sheet.style.pinned_partition.map(Target::Partition));

        let mut partitions: Vec<&PartitionView> = shown.view.partitions.iter().collect();
        let is_pinned = |partition: &&PartitionView| pinned.contains(&Target::Partition(partition.index));
        // The user can open one partition to see its replicas, and it is then the only candidate. A beginner's picture
        // does not offer that.
        let opened = if sheet.style.is_simplified {
            None
        } else {
            sheet.request.choices.replicas
        };
        let opened = opened.and_then(|index| shown.view.partitions.get(usize::from(index)));
        if let Some(partition) = opened {
            partitions = vec![partition];
        } else if sheet.style.details.is_close_up() && partitions.iter().any(is_pinned) {
            partitions.retain(is_pinned);
        }
        // The user's selection is pinned only now, so that it does not change the candidates of a close-up.
        pinned.extend(sheet.request.choices.selected);
        Self {
            partitions,
            pinned,
            is_opened: opened.is_some(),
        }
    }

    pub(super) fn count(&self) -> usize {
        self.partitions.len()
    }

    /// Returns `rows` rows, and the partitions that get none. If not all fit, they are sorted with the pinned and the
    /// worst first, and the page that the user has turned to gets the rows.
    pub(super) fn split(self, sheet: &Sheet, rows: usize) -> (Vec<PartitionRow<'v>>, Vec<&'v PartitionView>) {
        let mut others = self.partitions;
        let symptoms = sheet.shown.marked_symptoms();
        let mut page_start = 0;
        if others.len() > rows {
            let is_pinned = |index| self.pinned.iter().any(|target| target.partition() == Some(index));
            sort_by_cached_key(&mut others, |partition| {
                (Reverse(is_pinned(partition.index)), rank(partition, &symptoms))
            });
            // The pages wrap around. The last one overlaps the one before, so that it is full.
            let page = sheet.request.choices.page % others.len().div_ceil(rows);
            page_start = (page * rows).min(others.len() - rows);
        }

        // The ledger reads the logs, which is slow with many partitions. So its counts are used only after a loss, or
        // in a beginner's picture.
        let has_losses = sheet.shown.symptoms.of_kind(SymptomKind::RecordsLost).is_some();
        let needs_counts = has_losses || sheet.style.is_simplified;
        let ledgers = LazyCell::new(|| sheet.focus.ledger_by_partition());
        let ledger_of = |index: u16| ledgers.get(usize::from(index)).copied().unwrap_or_default();

        // The counts could reveal the answer to an open question.
        let may_reveal_outcome = !(sheet.style.is_simplified && sheet.style.hides_results);
        let row = |(row_index, partition): (usize, &'v PartitionView)| {
            let ledger = if needs_counts {
                ledger_of(partition.index)
            } else {
                Default::default()
            };
            let in_flight = ledger
                .sent
                .saturating_sub(ledger.acknowledged + ledger.outcomes.refused);
            // The records that are stuck in the producers. This is 0 while writes succeed in time.
            let stuck = sheet.shown.symptoms.waiting_for(partition.index);
            // Search the end of the log first, which is cheap. The ledger then confirms that a write was duplicated.
            let repeats = duplicates(sheet.focus, partition.index);
            let has_duplicates =
                may_reveal_outcome && !repeats.is_empty() && ledger_of(partition.index).outcomes.stored_twice > 0;
            Some(PartitionRow {
                id: sheet.focus.topic_id()?.partition_at(partition.index),
                index: row_index,
                partition,
                waiting: if stuck > 0 { stuck } else { in_flight },
                duplicates: if has_duplicates { repeats } else { Vec::new() },
                lost: if may_reveal_outcome { ledger.outcomes.lost } else { 0 },
            })
        };

        // The rows keep their order when one gets worse than another.
        let mut shown: Vec<&PartitionView> = others.drain(page_start..page_start + rows).collect();
        sort_by_key(&mut shown, |partition| partition.index);
        (shown.into_iter().enumerate().filter_map(row).collect(), others)
    }
}

/// Returns the offsets near the end of the leader's log that repeat an earlier record. Empty without a leader.
fn duplicates(focus: Focus, partition: u16) -> Vec<Offset> {
    /// How many offsets at the end of the log are searched for duplicates. A producer has at most five requests in
    /// flight, so the duplicate of a small batch follows soon.
    const SEARCHED: u64 = 32;
    let end = focus
        .leader_of(partition)
        .map_or(Offset::ZERO, |leader| leader.log().end());
    let mut seen = BTreeSet::new();
    let is_repeat = |offset: &Offset| {
        focus
            .record_at(partition, *offset)
            .is_some_and(|record| !seen.insert((record.subject, record.sequence)))
    };
    end.saturating_sub(SEARCHED).until(end).filter(is_repeat).collect()
}
