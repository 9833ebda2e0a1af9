//! Blocked partitions and skipped records, which are the result of policies without retry topics.

use crate::palette::{Palette, RecordMark};
use partitura_engine::base::{Micros, Offset};
use partitura_engine::log::FailureWhy;
use partitura_engine::observe::{ClusterView, ReplicaView, RetriesView};
use partitura_format::{clock_ms, counted, seconds_down};
use partitura_run::Run;
use partitura_run::projections::failed_records::{BlockingRecord, SkippedRecord};
use partitura_run::why::node;

/// A record that blocks the ones behind it.
#[derive(Debug, Clone, PartialEq)]
pub struct BlockingRow {
    /// The record's letter, colour and name.
    pub tile: RecordMark,
    /// The partition and offset as text: `P1 @ 50`.
    pub location: String,
    /// A sentence that says what is blocked: one partition, or all partitions of the consumer.
    pub what: String,
    /// The virtual time of the record's first failure.
    pub since_us: Micros,
    /// The time since the first failure, as text.
    pub blocked_for: String,
    /// Failed attempts so far, from 1.
    pub attempts: u32,
    /// The error name of the last failure.
    pub error: &'static str,
    /// The time until the next attempt, as text: `soon`, `now`, or a countdown.
    pub next: String,
    /// The number of records that wait behind the blocking record.
    pub behind: u64,
}

/// A failed record that was never processed.
#[derive(Debug, Clone, PartialEq)]
pub struct SkippedRow {
    /// The record's letter, colour and name.
    pub tile: RecordMark,
    /// The partition and offset as text: `P1 @ 50`.
    pub location: String,
    /// The virtual time at which the record was skipped.
    pub at_us: Micros,
}

/// Returns the group's lag on partition `index`: the high watermark minus its position, or else its committed offset.
pub(super) fn unread(view: &ClusterView, index: u16) -> u64 {
    let Some(row) = view.partitions.iter().find(|partition| partition.index == index) else {
        return 0;
    };
    let leads = |replica: &&ReplicaView| replica.partition == index && Some(replica.broker) == row.leader;
    let leader = view.replicas.iter().find(leads);
    let high_watermark = leader.map_or(0, |leader| leader.high_watermark);
    high_watermark.saturating_sub(row.position.or(row.committed).unwrap_or(0))
}

/// Returns the records that block a partition now, except those whose consumer no longer owns the partition.
pub fn blocking_rows(run: &Run, view: &ClusterView, palette: &Palette) -> Vec<BlockingRow> {
    let application = &run.focus().group().application;
    let now = run.now();
    let row = |stands: &BlockingRecord| {
        // After the partition has another owner, the record blocks nothing any more.
        let owner = view.consumers.iter().find(|consumer| {
            consumer.node == stands.node
                && *consumer.group == *run.focus().group().consumer.group
                && consumer
                    .owned
                    .iter()
                    .any(|owned| owned.partition == stands.partition.index)
        })?;
        let index = stands.partition.index;
        let offset = stands.offset;
        let (what, behind) = if application.policy.blocks_consumer() {
            let owned = owner.owned.iter().map(|owned| unread(view, owned.partition));
            let partitions = counted(owner.owned.len() as u64, "partition");
            let who = node(stands.node);
            (
                format!("{who} is blocked at P{index} @ {offset}, with {partitions}"),
                owned.sum::<u64>(),
            )
        } else {
            (format!("P{index} is blocked at offset {offset}"), unread(view, index))
        };
        let wait_us = application
            .delay_after(stands.attempts)
            .filter(|_| application.jitter_percent == 0);
        let in_place = wait_us.map(|wait_us| stands.tried_us + wait_us);
        let next_us = stands.paused_until_us.or(in_place);
        Some(BlockingRow {
            tile: RecordMark::new(palette, stands.subject, stands.sequence),
            location: format!("P{} @ {}", stands.partition.index, stands.offset),
            what,
            since_us: stands.since_us,
            blocked_for: seconds_down(now.saturating_sub(stands.since_us)),
            attempts: stands.attempts,
            error: stands.why.name(),
            next: match next_us.map(|next_us| next_us.saturating_sub(now)) {
                None => "soon".to_owned(),
                Some(0) => "now".to_owned(),
                Some(left) => format!("in {}", seconds_down(left)),
            },
            // The lag includes the blocking record itself.
            behind: behind.saturating_sub(1),
        })
    };
    run.projections().retries.blocking().iter().filter_map(row).collect()
}

/// Returns the most recently skipped records, the newest first.
pub fn skipped(run: &Run, palette: &Palette) -> Vec<SkippedRow> {
    let names = run.world().names();
    let row = |passed: &SkippedRecord| SkippedRow {
        tile: RecordMark::new(palette, passed.subject, passed.sequence),
        location: format!("{} @ {}", names.partition(passed.partition), passed.offset),
        at_us: passed.at_us,
    };
    run.projections().retries.skipped().rev().map(row).collect()
}

/// Returns a clause that says what this kind of failure means for the record.
pub fn failure_text(why: FailureWhy) -> &'static str {
    match why {
        FailureWhy::Poison => "it fails at every attempt",
        FailureWhy::Transient => "another attempt may succeed",
        FailureWhy::Outage => "the service that it calls is down",
        FailureWhy::Unreadable => "the application's schema cannot read it",
        FailureWhy::Follows => "an earlier record of its key is in retry",
    }
}

impl BlockingRow {
    /// Describes the blocking record in a sentence, for screen readers.
    pub fn description(&self) -> String {
        format!(
            "{}: {} since {}",
            self.tile.name.label(),
            self.what,
            clock_ms(self.since_us)
        )
    }
}

/// A record in the dead-letter topic.
#[derive(Debug, Clone, PartialEq)]
pub struct DeadLetterRow {
    /// The record's letter, colour and name.
    pub tile: RecordMark,
    /// The record's partition and offset in the dead-letter topic, which a redrive needs.
    pub at: (u16, Offset),
    /// The name of the record's last error.
    pub error: &'static str,
    /// Failed attempts, as its header `retry-attempt` counts them.
    pub attempts: u32,
    /// The virtual time of the record's first failure.
    pub first_failed_us: Micros,
    /// The time since the first failure, as text.
    pub age: String,
    /// The number of times that the record was redriven to the main topic.
    pub redrives: u32,
    /// Whether the record is being redriven to the main topic.
    pub is_leaving: bool,
}

/// Returns a row for each dead letter in `retries`. The topic may hold more than `retries` lists.
pub fn letters(retries: &RetriesView, palette: &Palette, now: Micros) -> Vec<DeadLetterRow> {
    let row = |letter: &partitura_engine::observe::FailedView| DeadLetterRow {
        tile: RecordMark::new(palette, letter.subject, letter.sequence),
        at: (letter.partition, letter.offset),
        // The application never writes a dead letter without an attempt, but another producer can.
        error: if letter.headers.attempt == 0 {
            "no headers"
        } else {
            letter.headers.error.name()
        },
        attempts: letter.headers.attempt,
        first_failed_us: letter.headers.first_failed_us,
        age: seconds_down(now.saturating_sub(letter.headers.first_failed_us)),
        redrives: letter.headers.redrives,
        is_leaving: letter.is_leaving,
    };
    retries.dead_letters.iter().map(row).collect()
}
