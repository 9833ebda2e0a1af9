//! The flow of records: a column for each topic, and arrows between them.

use crate::palette::{Palette, RecordMark};
use crate::symptom_marks::SymptomMark;
use partitura_engine::apps::application::ConsumerRole;
use partitura_engine::base::Micros;
use partitura_engine::observe::{ClusterView, FailedView, RetriesView, TierView};
use partitura_format::{counted, grouped, seconds_down, time_exact};
use partitura_run::Run;
use partitura_run::projections::failed_records::{FailedRecords, FailureCounts};
use tiny_sort::stable::{sort, sort_by_key};

/// The kind of topic that a column shows.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum ColumnKind {
    /// The topic that the producers write to.
    #[default]
    Main,
    /// A retry topic, numbered from 1.
    Tier(u8),
    /// The dead-letter topic.
    DeadLetters,
}

/// The column of one topic in the *Retries* view.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct TopicColumn {
    /// The kind of topic, which decides the column's style and position.
    pub of: ColumnKind,
    /// The name of the topic: `orders-retry-1`.
    pub topic: String,
    /// A caption that says what the topic is for: `the first attempt`.
    pub about: String,
    /// The arrow from the previous column; `None` for the main topic.
    pub arrow: Option<Arrow>,
    /// The number of records that wait in the topic. For the main topic, this is the group's lag.
    pub waiting: u64,
    /// The run's worst symptom. Only the first column of the view has it.
    pub mark: Option<SymptomMark>,
    /// The first waiting records, at most `CELLS`. Those of a retry topic are sorted by due time.
    pub cells: Vec<WaitingRecord>,
    /// Label and value pairs, such as the next due time, the age of the oldest failure and the paused partitions.
    pub facts: Vec<(String, String)>,
    /// The counts of records that were processed, skipped or redriven from this topic.
    pub ends: Vec<ColumnExit>,
}

/// The records that have gone from one column to the next, since the start of the run.
#[derive(Debug, Clone, PartialEq)]
pub struct Arrow {
    /// The number of records forwarded after a failure.
    pub failed: u64,
    /// The label of the `failed` count: `failed again`, `given up`.
    pub label: &'static str,
    /// The number of records forwarded without a failure, to keep the order of their key.
    pub followed: u64,
}

/// A record in a retry topic or among the dead letters.
#[derive(Debug, Clone, PartialEq)]
pub struct WaitingRecord {
    /// The record's letter, colour and name.
    pub tile: RecordMark,
    /// The record's name, partition and offset, and its state, such as when it is due.
    pub description: String,
    /// Whether the record's delay is over, or the record is being redriven to the main topic.
    pub is_due: bool,
}

/// One outcome of the records in a column, with its count.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ColumnExit {
    /// An identifier for tests.
    pub id: &'static str,
    /// The label of the outcome: `processed`, `sent back`.
    pub label: &'static str,
    /// Number of records since the start of the run.
    pub count: u64,
    /// `false` if the records are lost.
    pub is_good: bool,
}

impl ColumnExit {
    /// Returns the outcomes of a topic that consumers read. Skipped records are listed only if there are any.
    pub(super) fn processed_and_skipped(processed: u64, skipped: u64) -> Vec<Self> {
        let exit = |label, count, is_good| Self {
            id: label,
            label,
            count,
            is_good,
        };
        let mut exits = vec![exit("processed", processed, true)];
        if skipped > 0 {
            exits.push(exit("skipped", skipped, false));
        }
        exits
    }
}

/// The maximum number of records that a column shows.
pub const CELLS: usize = 20;

struct FlowFacts<'a> {
    run: &'a Run,
    view: &'a ClusterView,
    palette: &'a Palette,
    retries: &'a RetriesView,
    tally: &'a FailedRecords,
}

/// Returns the columns from left to right: the main topic, each retry topic, and the dead-letter topic if the
/// application has one.
pub fn columns(run: &Run, view: &ClusterView, palette: &Palette, retries: &RetriesView) -> Vec<TopicColumn> {
    let tally = &run.projections().retries;
    let facts = FlowFacts {
        run,
        view,
        palette,
        retries,
        tally,
    };
    let mut columns = vec![facts.main()];
    for index in 0..retries.tiers.len() {
        columns.push(facts.tier(index));
    }
    if run.focus().group().application.has_dead_letters() {
        columns.push(facts.dead_letters());
    }
    columns.extend(facts.stream_dead_letters());
    columns
}

impl FlowFacts<'_> {
    fn now(&self) -> Micros {
        self.run.now()
    }

    fn original_topic(&self) -> &str {
        &self.run.focus().topic().name
    }

    fn main(&self) -> TopicColumn {
        let counts = self.tally.counts(ConsumerRole::Main);
        let partitions = self.view.partitions.iter();
        let lag = partitions.map(|partition| partition.unprocessed).sum();
        TopicColumn {
            topic: self.original_topic().to_owned(),
            about: "the first attempt".to_owned(),
            waiting: lag,
            facts: self.main_facts(&counts, lag),
            ends: ColumnExit::processed_and_skipped(counts.processed, counts.skipped),
            ..TopicColumn::default()
        }
    }

    fn main_facts(&self, counts: &FailureCounts, waiting: u64) -> Vec<(String, String)> {
        let group = &self.run.focus().group().consumer.group;
        let parts = self.view.groups.iter().find(|view| *view.id == **group);
        let parts = parts.iter().flat_map(|view| &view.partitions);
        let oldest = match parts.map(|part| part.lag_us).max() {
            Some(lag_us) if lag_us > 0 && waiting > 0 => seconds_down(lag_us),
            _ => "–".to_owned(),
        };
        vec![
            ("oldest".to_owned(), oldest),
            ("failed".to_owned(), grouped(counts.failed)),
        ]
    }

    /// Returns a label and the time since the earliest failure among `failed`, or `None` if `failed` is empty.
    fn oldest(&self, failed: &[&FailedView]) -> Option<(String, String)> {
        let first_us = failed.iter().map(|failed| failed.headers.first_failed_us).min()?;
        Some(("oldest".to_owned(), seconds_down(self.now().saturating_sub(first_us))))
    }

    fn tier(&self, index: usize) -> TopicColumn {
        let tier = &self.retries.tiers[index];
        let counts = self.tally.counts(ConsumerRole::Retry(tier.tier));
        let arrow = Arrow {
            failed: counts.failed_in,
            label: if index == 0 { "failed" } else { "failed again" },
            followed: counts.followed_in,
        };
        let mut waiting: Vec<&FailedView> = tier.first.iter().collect();
        sort_by_key(&mut waiting, |failed| (self.due_us(tier, failed), failed.partition));
        let mut facts = Vec::new();
        if let Some(due_us) = tier
            .partitions
            .iter()
            .map(|partition| self.due_us(tier, &partition.head))
            .min()
        {
            facts.push(("next".to_owned(), self.due(due_us)));
        }
        facts.extend(self.oldest(&waiting));
        facts.extend(self.pauses(tier));

        let delay = time_exact(tier.delay_us);
        // A record that has followed its key may have its first attempt in any topic.
        let about = if self.run.focus().group().application.keep_order {
            format!("in order, after {delay}")
        } else {
            format!("attempt {}, after {delay}", tier.tier + 1)
        };
        TopicColumn {
            of: ColumnKind::Tier(tier.tier),
            topic: tier.topic.clone(),
            about,
            arrow: Some(arrow),
            mark: None,
            waiting: tier.waiting,
            cells: waiting
                .iter()
                .take(CELLS)
                .map(|failed| self.retry_cell(tier, failed))
                .collect(),
            facts,
            ends: ColumnExit::processed_and_skipped(counts.processed, counts.skipped),
        }
    }

    fn dead_letters(&self) -> TopicColumn {
        let topic = self.run.focus().topic_for(ConsumerRole::DeadLetter);
        let letters: Vec<&FailedView> = self.retries.dead_letters.iter().collect();
        TopicColumn {
            of: ColumnKind::DeadLetters,
            topic,
            about: "to check by hand".to_owned(),
            arrow: Some(Arrow {
                failed: self.tally.counts(ConsumerRole::DeadLetter).failed_in,
                label: "given up",
                followed: 0,
            }),
            waiting: self.retries.dead,
            mark: None,
            cells: letters
                .iter()
                .take(CELLS)
                .map(|failed| self.dead_cell(failed))
                .collect(),
            facts: self.oldest(&letters).into_iter().collect(),
            ends: vec![ColumnExit {
                id: "redriven",
                label: "sent back",
                count: self.retries.counters.redriven,
                is_good: true,
            }],
        }
    }

    /// Returns the column of the DLQ of Kafka Streams, if the group has one. Its records have no headers to show.
    fn stream_dead_letters(&self) -> Option<TopicColumn> {
        let group = self.run.focus();
        Some(TopicColumn {
            of: ColumnKind::DeadLetters,
            topic: group.group().application.stream_dlq()?.to_owned(),
            about: "written by Kafka Streams".to_owned(),
            arrow: Some(Arrow {
                failed: self.tally.counts(ConsumerRole::Main).failed,
                label: "failed",
                followed: 0,
            }),
            waiting: group.dead_letters(),
            ..TopicColumn::default()
        })
    }

    /// Lists up to three paused partitions of a retry topic, the first to resume first, and counts the rest.
    fn pauses(&self, tier: &TierView) -> Vec<(String, String)> {
        let paused = tier.partitions.iter().filter_map(|partition| {
            let until = self.tally.paused_until(partition.id, self.now())?;
            Some((until, partition.id.index))
        });
        let mut paused: Vec<(Micros, u16)> = paused.collect();
        sort(&mut paused);
        let shown = paused.iter().take(3).map(|(until, index)| {
            let left = seconds_down(until.saturating_sub(self.now()));
            (format!("P{index}"), format!("paused {left}"))
        });
        let mut shown: Vec<(String, String)> = shown.collect();
        if paused.len() > 3 {
            shown.push((String::new(), counted(paused.len() as u64 - 3, "more partition")));
        }
        shown
    }

    fn due(&self, due_us: Micros) -> String {
        match due_us.checked_sub(self.now()) {
            None | Some(0) => "due now".to_owned(),
            Some(left) => format!("due in {}", seconds_down(left)),
        }
    }

    /// Returns the earliest time at which a record is tried. It must also wait for the head of its partition.
    fn due_us(&self, tier: &TierView, failed: &FailedView) -> Micros {
        let partition = tier
            .partitions
            .iter()
            .find(|partition| partition.id.index == failed.partition);
        let head_us = partition.map_or(0, |partition| {
            let paused_until = self.tally.paused_until(partition.id, self.now());
            partition.head.headers.due_us.max(paused_until.unwrap_or(0))
        });
        failed.headers.due_us.max(head_us)
    }

    fn retry_cell(&self, tier: &TierView, failed: &FailedView) -> WaitingRecord {
        let due_us = self.due_us(tier, failed);
        self.cell(failed, &self.due(due_us), due_us <= self.now())
    }

    fn dead_cell(&self, letter: &FailedView) -> WaitingRecord {
        let attempts = counted(letter.headers.attempt.into(), "attempt");
        let state = if letter.is_leaving {
            "on its way back"
        } else {
            &attempts
        };
        self.cell(letter, state, letter.is_leaving)
    }

    fn cell(&self, failed: &FailedView, state: &str, is_due: bool) -> WaitingRecord {
        let tile = RecordMark::new(self.palette, failed.subject, failed.sequence);
        WaitingRecord {
            description: format!(
                "{}, P{} @ {}, {state}",
                tile.name.label(),
                failed.partition,
                failed.offset
            ),
            is_due,
            tile,
        }
    }
}
