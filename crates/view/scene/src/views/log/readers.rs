//! How far a consumer group has read a partition, and which records it has processed.

use super::brackets::BracketOutcome;
use super::strip::{ColumnContent, LogStrip};
use crate::process::ProcessStatus;
use partitura_draw::symbols::ConsumerStatus;
use partitura_engine::apps::application::Guarantee;
use partitura_engine::base::PartitionId;
use partitura_engine::log::Log;
use partitura_engine::observe::ClusterView;
use partitura_engine::sim::Focus;
use partitura_format::grouped;
use partitura_lesson::IntendedSymptom;

/// A consumer group's progress in one partition, as drawn below the log.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct GroupReadProgress {
    /// The group's `group.id`.
    pub(crate) group: String,
    /// The group's `isolation.level`. Empty if the run has no transactions, or for real clients, whose level is not in
    /// the setup.
    pub(crate) level: &'static str,
    /// The consumer that owns the partition.
    pub(crate) owner: Option<u8>,
    /// The state of the consumer that owns the partition.
    pub(crate) status: ConsumerStatus,
    /// The column [border](LogStrip::border) up to which the group has read.
    pub(crate) reach: usize,
    /// The columns whose records the group's application has processed.
    pub(crate) got: Vec<usize>,
    /// The columns of the records that the failure policy has skipped.
    pub(crate) skipped: Vec<usize>,
    /// The group's committed offset, as text. `LogScene::with_details` adds its lag.
    pub(crate) metrics: String,
    /// The high watermark less the committed offset.
    pub(crate) lag: u64,
    /// The counts of records that the group has missed, processed twice or ignored. Counts of 0 are left out.
    pub(crate) counts: Vec<ReaderCount>,
}

/// A count of records that a group has not processed exactly once.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct ReaderCount {
    /// The count as text, such as `58 never read`.
    pub(crate) label: String,
    /// The symptom for which the count is drawn in red, or `None` if it is harmless.
    pub(crate) fault: Option<IntendedSymptom>,
}

impl GroupReadProgress {
    /// Returns the text after the group's name: its metrics, and whether the partition lacks a consumer.
    pub(crate) fn status(&self) -> String {
        match (self.owner, self.metrics.as_str()) {
            (Some(_), metrics) => metrics.to_owned(),
            (None, "") => "no consumer".to_owned(),
            (None, metrics) => format!("{metrics} · no consumer"),
        }
    }

    /// Returns the progress of the focused group in partition `id`, or `None` if the group has no consumers and no
    /// committed offset there.
    pub(crate) fn from_group(
        focus: Focus,
        view: &ClusterView,
        id: PartitionId,
        (strip, log): (&LogStrip, &Log),
    ) -> Option<Self> {
        let group = view.groups.iter().find(|group| group.id == focus.group().name())?;
        let partition = group.partitions.iter().find(|row| row.partition == id.index)?;
        let mut members = view
            .consumers
            .iter()
            .filter(|consumer| *consumer.group == *group.id)
            .peekable();
        if members.peek().is_none() && partition.committed.is_none() {
            return None;
        }

        let owner = members.find(|member| Some(member.node.number()) == partition.owner);
        let position = partition.next?;

        let is_read_committed = focus.group().reads_committed();
        // Both predicates take the index of a column. A skipped record is one that the failure policy has given up.
        let is_skipped = |index: &usize| match strip.columns[*index].content {
            ColumnContent::Record { id: record, .. } => focus.has_skipped(record),
            _ => false,
        };
        let is_processed = |index: &usize| {
            let column = &strip.columns[*index];
            let offset = column.offsets.start;
            let is_aborted = |producer| BracketOutcome::at(log, producer, offset) == BracketOutcome::Aborted;
            matches!(column.content, ColumnContent::Record { .. })
                && !is_skipped(index)
                && focus.has_handled(id, offset)
                && !(is_read_committed && column.transaction.is_some_and(is_aborted))
        };

        let committed = partition.committed.map_or("no commit".to_owned(), |offset| {
            format!("committed offset {}", grouped(offset.0))
        });
        Some(Self {
            group: group.id.clone(),
            // The isolation level matters only with transactions, and is unknown for a group of real clients.
            level: match focus.transactions().next() {
                None => "",
                Some(_) if focus.is_group_of_real_clients() => "",
                Some(_) if is_read_committed => "read_committed",
                Some(_) => "read_uncommitted",
            },
            owner: partition.owner,
            // `true` says that the owner has a partition, namely this one.
            status: owner.map_or(ConsumerStatus::Spare, |owner| {
                ProcessStatus::from_consumer(owner).consumer_status(true)
            }),
            // The number of columns before the position.
            reach: strip.border(position),
            got: (0..strip.columns.len()).filter(is_processed).collect(),
            skipped: (0..strip.columns.len()).filter(is_skipped).collect(),
            metrics: committed,
            lag: partition.committed_lag?.offsets(),
            // The counts cover the whole topic, so only partition 0 shows them.
            counts: if id.index == 0 { counts(focus) } else { Vec::new() },
        })
    }
}

/// Returns how many records the group has never read, processed twice, or ignored. Counts of 0 are left out.
fn counts(focus: Focus) -> Vec<ReaderCount> {
    let effects = focus.effects();
    let repeats = match focus.group().application.guarantee {
        // Harmless, because the results of the first attempt were aborted.
        Guarantee::ExactlyOnce => (effects.repeated, "processed again after an abort", None),
        _ => (effects.repeated, "processed twice", Some(IntendedSymptom::Repeated)),
    };
    let kinds = [
        (effects.lost, "never read", Some(IntendedSymptom::Skipped)),
        repeats,
        (effects.ignored, "ignored as duplicates", None),
    ];
    let count = |(count, verdict, fault): (u64, &str, _)| ReaderCount {
        label: format!("{} {verdict}", grouped(count)),
        fault,
    };
    kinds.into_iter().filter(|(count, ..)| *count > 0).map(count).collect()
}
