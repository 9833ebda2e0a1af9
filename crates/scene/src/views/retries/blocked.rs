//! Blocked partitions and skipped records, which are the result of policies without retry topics.

use crate::palette::{Palette, RecordMark};
use partitura_engine::base::{Micros, Offset};
use partitura_engine::log::FailureWhy;
use partitura_engine::observe::{ClusterView, RetriesView};
use partitura_format::{clock_ms, counted, seconds_down};
use partitura_run::Run;
use partitura_run::projections::failed_records::{BlockedScope, BlockingRecord, SkippedRecord};
use partitura_run::symptom::Blockage;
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

/// Returns the records that hold up others now.
pub fn blocking_rows(run: &Run, view: &ClusterView, palette: &Palette) -> Vec<BlockingRow> {
    let row = |blockage: &Blockage| {
        let record = &blockage.record;
        BlockingRow {
            tile: RecordMark::new(palette, record.subject, record.sequence),
            location: format!("{} @ {}", blockage.partition_name, record.offset),
            what: what_is_blocked(run, palette, blockage),
            since_us: record.since_us,
            blocked_for: seconds_down(run.now().saturating_sub(record.since_us)),
            attempts: record.attempts,
            error: record.why.name(),
            next: next_attempt(run, record),
            behind: blockage.behind,
        }
    };
    run.blockages(view).iter().map(row).collect()
}

fn what_is_blocked(run: &Run, palette: &Palette, blockage: &Blockage) -> String {
    let Blockage {
        record,
        partition_name: partition,
        ..
    } = blockage;
    let offset = record.offset;
    match blockage.scope {
        BlockedScope::Consumer => {
            let owned = run
                .world()
                .consumer(record.node.number())
                .map_or(0, |consumer| consumer.owned().len());
            let partitions = counted(owned as u64, "partition");
            format!(
                "{} is blocked at {partition} @ {offset}, with {partitions}",
                node(record.node)
            )
        }
        BlockedScope::Partition(_) => format!("{partition} is blocked at offset {offset}"),
        BlockedScope::Key(_, subject) => format!(
            "{} is blocked at {partition} @ {offset}. Other keys pass",
            palette.text(subject)
        ),
        BlockedScope::Commit => format!("{partition} cannot commit past offset {offset}"),
    }
}

fn next_attempt(run: &Run, record: &BlockingRecord) -> String {
    let application = &run.focus().group().application;
    let next_us = match (record.paused_until_us, application.delay_after(record.attempts)) {
        (Some(until_us), _) => until_us,
        (None, Some(delay_us)) if application.jitter_percent == 0 => record.tried_us + delay_us,
        _ => return "soon".to_owned(),
    };
    match next_us.saturating_sub(run.now()) {
        0 => "now".to_owned(),
        left_us => format!("in {}", seconds_down(left_us)),
    }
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
