//! `kcat -C`. This consumer has no group and commits nothing, so it reads the leaders' logs directly.

use super::unescaped;
use crate::call::Call;
use crate::clock::{START_MS, timestamp};
use crate::hash_order::TopicPartition;
use crate::job::Job;
use crate::shell::Flags;
use crate::thrown::{Outcome, Stop};
use crate::tools::consumer::{FormattedRecord, MADE_UP};
use partitura_engine::base::Offset;
use partitura_engine::log::{Log, LogEntry};
use partitura_engine::wire::{IsolationLevel, OffsetSpec};
use partitura_format::joined;
use serde_json::Value;

/// The number of records after which one poll stops reading a partition, so that the page stays responsive.
const RECORDS_PER_POLL: usize = 1_000;

struct Position {
    partition: TopicPartition,
    next: Offset,
    is_at_end: bool,
}

struct KcatReader {
    positions: Vec<Position>,
    /// The format string of `-f`; `None` for JSON.
    format: Option<String>,
    null_text: &'static str,
    /// The number of records still to print, with `-c`.
    records_left: Option<u64>,
    /// Whether to exit at the end of all partitions (`-e`).
    exits_at_end: bool,
    is_quiet: bool,
    has_explained: bool,
}

/// Starts to read the topic, as a job that the terminal polls.
pub(super) fn start(call: &Call, topic: &str, flags: &Flags) -> Outcome {
    let mut partitions = call.partitions(topic);
    if partitions.is_empty() {
        call.err(&format!(
            "% ERROR: Topic {topic} error: Broker: Unknown topic or partition"
        ));
        return Err(Stop::Exit(1));
    }
    // `-p` chooses one partition. A negative number stands for all.
    if let Some(index @ 0..) = flags.number::<i64>('p')? {
        partitions.retain(|partition| partition.index == index);
        if partitions.is_empty() {
            return Err(Stop::Unsupported(format!("{topic} has no partition {index}.")));
        }
    }
    let position = |partition: TopicPartition| {
        let next = first_offset(call, &partition, flags.value('o').unwrap_or("beginning"))?;
        Ok(Position {
            partition,
            next,
            is_at_end: false,
        })
    };
    // `-K` prints the key (`%k`) and its delimiter before the value (`%s`), unless `-f` gives a whole format.
    let with_key = flags
        .value('K')
        .map(|between| format!("%k{}%s\n", between.replace('%', "%%")));
    let format = flags.value('f').or(with_key.as_deref()).unwrap_or("%s\n");
    Err(Stop::Runs(Box::new(KcatReader {
        positions: partitions.into_iter().map(position).collect::<Outcome<_>>()?,
        // `-J` prints JSON, which has no format.
        format: (!flags.has('J')).then(|| unescaped(format)),
        null_text: if flags.has('Z') { "NULL" } else { "" },
        records_left: flags.number('c')?.filter(|count| *count > 0),
        exits_at_end: flags.has('e'),
        is_quiet: flags.has('q'),
        has_explained: false,
    })))
}

/// Returns the offset at which reading starts. `from` is the value of `-o`: `beginning`, `end`, an offset, `-N` for N
/// offsets before the end, or `s@TIME` for a timestamp in milliseconds.
fn first_offset(call: &Call, partition: &TopicPartition, from: &str) -> Outcome<Offset> {
    let leader = call.leader(partition)?;
    let start = leader.log().start();
    // librdkafka defaults to `read_committed`.
    let end = leader.readable_end(IsolationLevel::ReadCommitted);
    Ok(match (from, from.trim_start_matches("s@").parse::<i64>()) {
        ("beginning", _) => start,
        ("end", _) => end,
        (_, Ok(time)) if from.starts_with("s@") => call
            .list_offset(partition, OffsetSpec::Since(timestamp(time)))?
            .unwrap_or(end),
        (_, Ok(back @ ..0)) => end.saturating_sub(back.unsigned_abs()).max(start),
        // For an offset out of range, `auto.offset.reset` moves to the end.
        (_, Ok(offset)) if !(start..end).contains(&Offset(offset.cast_unsigned())) => end,
        (_, Ok(offset)) => Offset(offset.cast_unsigned()),
        _ => {
            return Err(Stop::Unsupported(
                "This -o takes beginning, end, an offset, -N, or s@TIME.".to_owned(),
            ));
        }
    })
}

/// Whether the batch belongs to an aborted transaction. Such batches are skipped, because librdkafka defaults to
/// `read_committed`.
fn is_aborted(log: &Log, entry: &LogEntry) -> bool {
    entry.batch.transaction().is_some_and(|producer| {
        let mut markers = log
            .entries_from(entry.base_offset)
            .filter_map(|later| later.batch.marker());
        markers
            .find(|marker| marker.producer_id == producer)
            .is_some_and(|marker| !marker.commit)
    })
}

impl KcatReader {
    /// Formats one record. Also returns whether its value is made up.
    fn text(&self, call: &Call, partition: &TopicPartition, entry: &LogEntry, record_index: usize) -> (String, bool) {
        let state = call.state(partition);
        let shown = FormattedRecord::from_entry(call, state.map(|(id, _)| id), entry, record_index);
        let time = START_MS + entry.batch.timestamp_at(record_index) / 1_000;
        let index = partition.index;
        let offset = shown.offset;
        // Without a format (`-J`), the record is one line of JSON. It lists the names and values of headers in turn.
        let Some(format) = &self.format else {
            let parts = shown
                .headers
                .iter()
                .flat_map(|header| header.splitn(2, ':'))
                .map(Value::from);
            let list = joined(parts, ",");
            let headers = if list.is_empty() {
                String::new()
            } else {
                format!(r#""headers":[{list}],"#)
            };
            let kind = if shown.timestamp.starts_with("Create") {
                "create"
            } else {
                "logappend"
            };
            let broker = state
                .and_then(|(_, state)| state.leader)
                .map_or(0, |leader| call.id(leader));
            let topic = &partition.topic;
            let key = Value::from(shown.key);
            let value = Value::from(shown.value);
            let line = format!(
                r#"{{"topic":"{topic}","partition":{index},"offset":{offset},"tstype":"{kind}","ts":{time},"broker":{broker},{headers}"key":{key},"payload":{value}}}"#
            );
            return (line + "\n", shown.is_made_up);
        };
        // Expand kcat's format: `%t` topic, `%p` partition, `%o` offset, `%T` timestamp, `%k` key, `%s` value, `%K` and
        // `%S` their sizes, and `%h` headers.
        let mut text = String::new();
        let mut characters = format.chars();
        while let Some(next) = characters.next() {
            let specifier = if next == '%' { characters.next() } else { None };
            text += &match specifier {
                None => next.to_string(),
                Some('t') => partition.topic.clone(),
                Some('p') => index.to_string(),
                Some('o') => offset.to_string(),
                Some('T') => time.to_string(),
                Some('k') => shown.key.as_deref().unwrap_or(self.null_text).to_owned(),
                Some('s') => shown.value.as_deref().unwrap_or(self.null_text).to_owned(),
                Some('K') => shown.key.as_ref().map_or(-1, |key| key.len() as i64).to_string(),
                Some('S') => shown.value_bytes(&entry.batch.records()[record_index]).to_string(),
                Some('h') => joined(shown.headers.iter().map(|header| header.replacen(':', "=", 1)), ","),
                Some(other) => other.to_string(),
            };
        }
        (text, shown.is_made_up)
    }

    /// Prints the new records of the partition at `index` in `positions`. Returns whether the end of the partition was
    /// reached, or `Stop::Exit` once the count of `-c` is printed.
    fn read(&mut self, call: &Call, index: usize) -> Outcome<bool> {
        let partition = self.positions[index].partition.clone();
        let mut printed = 0;
        // Without a leader, the next poll tries again.
        let Ok(leader) = call.leader(&partition) else {
            return Ok(false);
        };
        // librdkafka defaults to `read_committed`, so it reads up to the last stable offset and skips aborted batches.
        let log = leader.log();
        let end = leader.readable_end(IsolationLevel::ReadCommitted);
        let from = self.positions[index].next.max(log.start());
        if from >= end {
            self.positions[index].next = self.positions[index].next.max(end);
            return Ok(true);
        }

        for entry in log.entries_between(from, end) {
            if printed >= RECORDS_PER_POLL {
                return Ok(false);
            }
            let record_count = if is_aborted(log, entry) {
                0
            } else {
                entry.batch.records().len()
            };
            // The first batch can begin before `from`.
            for record in entry.index_of(from)..record_count {
                let (text, is_made_up) = self.text(call, &partition, entry, record);
                call.print(&text);
                if is_made_up && !std::mem::replace(&mut self.has_explained, true) {
                    call.note(MADE_UP);
                }
                self.records_left = self.records_left.map(|left| left - 1);
                if self.records_left == Some(0) {
                    return Err(Stop::Exit(0));
                }
            }
            printed += record_count;
            self.positions[index].next = entry.end_offset();
            self.positions[index].is_at_end = false;
        }
        self.positions[index].next = self.positions[index].next.max(end);
        Ok(true)
    }
}

impl Job for KcatReader {
    /// Prints the new records of each partition. With `-e`, exits once all partitions are at their end.
    fn poll(&mut self, call: &mut Call) -> Outcome {
        for position_index in 0..self.positions.len() {
            // The end of a partition is reported once, and again only after new records have come.
            if self.read(call, position_index)?
                && !std::mem::replace(&mut self.positions[position_index].is_at_end, true)
            {
                let exits = self.exits_at_end && self.positions.iter().all(|position| position.is_at_end);
                let Position { partition, next, .. } = &self.positions[position_index];
                let topic = &partition.topic;
                let index = partition.index;
                let end = if exits { ": exiting" } else { "" };
                if !self.is_quiet {
                    call.err(&format!(
                        "% Reached end of topic {topic} [{index}] at offset {next}{end}"
                    ));
                }
                if exits {
                    return Err(Stop::Exit(0));
                }
            }
        }
        Ok(())
    }

    /// True even with `-e`, because the end of a partition without a leader is never reached.
    fn is_endless(&self) -> bool {
        true
    }
}
