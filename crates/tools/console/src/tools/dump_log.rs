//! `kafka-dump-log` (`DumpLogSegments`): prints the batches of a segment, and its indexes.

use super::consumer::FormattedRecord;
use super::{Tool, uncaught};
use crate::call::Call;
use crate::clock::START_MS;
use crate::options::not_a_number;
use crate::thrown::{JavaException, Outcome, Stop};
use partitura_engine::base::Offset;
use partitura_engine::log::{Log, LogEntry, Timestamp};
use partitura_engine::server::broker::log_dir;
use partitura_format::joined;

pub(super) static TOOL: Tool = Tool {
    name: "kafka-dump-log",
    about: "prints the batches and records in a segment of a log",
    options: "A file is /var/lib/kafka/data-1/orders-0/00000000000000000000.log, or .index, or .timeindex.
--files PATHS  the files, with commas between them
--deep-iteration  also prints a line for each record
--print-data-log  the same with keys and values
--skip-record-metadata  prints only key and value of a record
--max-bytes N  reads only this much of a segment
--offsets-decoder  reads the committed offsets in __consumer_offsets
--index-sanity-check  only checks an index
--verify-index-only
--max-message-size N
--key-decoder-class [CLASS]
--value-decoder-class [CLASS]
--cluster-metadata-decoder
--transaction-log-decoder
--share-group-state-decoder
--remote-log-metadata-decoder",
    syntax: None,
    report_option_error: uncaught,
    report: |call, thrown| {
        uncaught(call, thrown);
        1
    },
    run,
};

/// The maximum number of lines printed for one file.
const MAX_LINES: usize = 10_000;

/// Runs `kafka-dump-log` on each of the comma-separated `--files`.
fn run(call: &mut Call) -> Outcome {
    // The parser accepts these two options for every tool, but this real one does not have them.
    if let Some(name) = call.options.among("bootstrap-server command-config").first() {
        call.note("This tool reads files, and asks no broker.");
        let message = format!("{name} is not a recognized option");
        return Err(JavaException::new("joptsimple.UnrecognizedOptionException", &message).into());
    }
    call.options.require("files")?;
    let unsupported_decoders =
        "cluster-metadata-decoder transaction-log-decoder share-group-state-decoder remote-log-metadata-decoder";
    if let Some(decoder) = call.options.among(unsupported_decoders).first() {
        let instead = "kafka-metadata-quorum, kafka-transactions and kafka-share-groups show that state.";
        return Err(Stop::Unsupported(format!("--{decoder} is not simulated. {instead}")));
    }
    call.options
        .text("files")?
        .split(',')
        .try_for_each(|path| dump(call, path))
}

/// Prints one file. Its folder names the partition, and its name the base offset of the segment.
fn dump(call: &Call, path: &str) -> Outcome {
    call.out(&format!("Dumping {path}"));
    let absolute = call.location.absolute(path);
    let (folder, file) = absolute.rsplit_once('/').unwrap_or_default();
    let (name, extension) = file.rsplit_once('.').unwrap_or((file, ""));
    if matches!(extension, "snapshot" | "txnindex" | "checkpoint") {
        let line = "Only .log, .index and .timeindex are simulated. kafka-transactions describe-producers shows the \
        producers.";
        return Err(Stop::Unsupported(line.to_owned()));
    } else if !matches!(extension, "log" | "index" | "timeindex") {
        call.err(&format!("Ignoring unknown file {path}"));
        return Ok(());
    }

    // The broker that has this folder, and its log of the partition.
    let replica = call.location.log(folder, call.world());
    let base_offset = match name {
        // A `*` in place of the base offset stands for the first segment.
        "*" => replica
            .and_then(|(_, log)| log.segments().first())
            .map_or(Offset::ZERO, |first| first.base),
        _ => name.parse().map(Offset).map_err(|_| not_a_number(name))?,
    };
    if extension == "log" {
        call.out(&format!("Log starting offset: {base_offset}"));
    }
    let find_segment = |log: &Log| log.segments().iter().position(|segment| segment.base == base_offset);
    let Some((broker, log, segment_index)) = replica.and_then(|(broker, log)| Some((broker, log, find_segment(log)?)))
    else {
        call.note(&match replica {
            Some(_) => format!("ls {folder} lists the segments."),
            None => {
                "The file's folder must be a partition of that broker. ls /var/lib/kafka/data lists them.".to_owned()
            }
        });
        // The real tool opens the `.log` file even to dump an index, so the exception names that file.
        let path = format!("{}.log", path.trim_end_matches(extension).trim_end_matches('.'));
        return Err(JavaException::new("java.nio.file.NoSuchFileException", &path).into());
    };

    let id = call.id(broker);
    // A path outside the log directory does not show whose replica it is.
    if !folder.starts_with(&format!("{}/", log_dir(id))) {
        call.screen
            .note_once(&format!("This is the replica on broker {id}, in {}.", log_dir(id)));
    }
    if extension == "log" {
        batches(call, log, segment_index)
    } else {
        index(call, path, log, segment_index);
        Ok(())
    }
}

fn millis(timestamp: Timestamp) -> i64 {
    START_MS + timestamp / 1_000
}

/// Prints the offset index or the time index of a segment, depending on `path`.
fn index(call: &Call, path: &str, log: &Log, segment_index: usize) {
    let indexes = log.indexes(segment_index);
    let base = log.segments()[segment_index].base;
    let is_time_index = path.ends_with("timeindex");
    if call.options.has("index-sanity-check") {
        return call.out(&format!("{path} passed sanity check."));
    }
    let mut lines: Vec<String> = if is_time_index {
        let line = |(time, offset): &(Timestamp, Offset)| format!("timestamp: {} offset: {offset}", millis(*time));
        indexes.times.iter().map(line).collect()
    } else {
        let line = |(offset, position): &(Offset, u32)| format!("offset: {offset} position: {position}");
        indexes.offsets.iter().map(line).collect()
    };
    // The index of the active segment is a file full of zeros, and the real tool reads the first of them as an entry.
    let is_active_segment = segment_index + 1 == log.segments().len();
    if lines.is_empty() && is_active_segment {
        lines.push(if is_time_index {
            format!("timestamp: 0 offset: {base}")
        } else {
            format!("offset: {base} position: 0")
        });
        // The real tool compares that entry with the last offset of the first batch, and reports a mismatch.
        if let Some(last) = log
            .entries_from(base)
            .next()
            .map(|first| first.end_offset() - 1)
            .filter(|last| *last != base)
        {
            call.err(&if is_time_index {
                format!(
                    "The following indexed offsets are not found in :{path}\nIndexed offset: {base}, found log \
                offset: {last}"
                )
            } else {
                format!("Mismatches in :{path}\n  Index offset: {base}, log offset: {last}")
            });
        }
        call.screen
            .note_once("The index is sound. It has no entry yet, and the tool reads its empty space as one.");
    }
    if !call.options.has("verify-index-only") {
        lines.iter().take(MAX_LINES).for_each(|line| call.out(line));
    }
}

/// Prints the batches of the segment at `index`, and their records if the options ask for them.
fn batches(call: &Call, log: &Log, index: usize) -> Outcome {
    let max_bytes = call.options.number("max-bytes")?.unwrap_or(i64::MAX);
    let prints_data = !call
        .options
        .among("print-data-log offsets-decoder key-decoder-class value-decoder-class")
        .is_empty();
    let is_deep = prints_data || call.options.has("deep-iteration");
    let timestamp_type = if log.config().log_append_time {
        "LogAppendTime"
    } else {
        "CreateTime"
    };
    let mut position = 0;
    let mut lines = 0;
    for entry in log.entries_between(log.segments()[index].base, log.segment_end(index)) {
        if position + i64::from(entry.batch.size_bytes()) > max_bytes {
            break;
        } else if lines >= MAX_LINES {
            call.note(&format!(
                "The batches from offset {} on are left out: the console prints 10,000 lines.",
                entry.base_offset
            ));
            break;
        }
        call.out(&batch_line(entry, position, timestamp_type));
        if !entry.batch.coordinator_records().is_empty() {
            call.screen
                .note_once("The records of a coordinator are a model. Their number, keys and sizes are not Kafka's.");
        }
        position += i64::from(entry.batch.size_bytes());
        lines += 1;
        if is_deep {
            records(call, entry, timestamp_type, prints_data);
            lines += entry.batch.records().len();
        }
    }
    if lines > 0 {
        call.screen
            .note_once("Each crc is made up, because the simulated batches have a size but no bytes.");
    }
    Ok(())
}

/// Formats the line of a batch. `position` is the byte at which it starts in the segment.
fn batch_line(entry: &LogEntry, position: i64, timestamp_type: &str) -> String {
    let batch = &entry.batch;
    let first = entry.base_offset;
    let last = entry.end_offset() - 1;
    let (producer, epoch) = batch.sequence().map_or(("-1".to_owned(), "-1".to_owned()), |sequence| {
        (sequence.producer_id.to_string(), sequence.epoch.to_string())
    });
    // The end of Java's `OptionalLong.empty` or `OptionalLong[5]`.
    let horizon = batch
        .delete_horizon()
        .map_or(".empty".to_owned(), |at| format!("[{}]", millis(at)));
    let time = millis(batch.max_timestamp());
    let size = batch.size_bytes();
    // A batch has no bytes, so the CRC is made up from four bytes of a hash. `ordinal` is the batch's position among
    // its producer's records. Like a real CRC, the result is the same on all replicas.
    let [a, b, c, d, ..] = md5::compute(format!("{producer} {} {time} {size}", batch.ordinal)).0;
    // Kafka counts a transaction marker as a record.
    let count = batch.len() + u32::from(batch.marker().is_some());
    format!(
        "baseOffset: {first} lastOffset: {last} count: {count} baseSequence: {} lastSequence: {} \
        producerId: {producer} producerEpoch: {epoch} partitionLeaderEpoch: {} isTransactional: {} isControl: {} \
        deleteHorizonMs: OptionalLong{horizon} position: {position} {timestamp_type}: {time} size: {size} \
        magic: 2 compresscodec: {} crc: {} isvalid: true",
        sequence(entry, 0),
        sequence(entry, batch.offsets() - 1),
        entry.leader_epoch,
        batch.transaction().is_some(),
        batch.is_control(),
        batch.codec().name(),
        u32::from_be_bytes([a, b, c, d]),
    )
}

/// Returns the sequence number of the record at `offset_delta`, or -1 if the batch has none.
fn sequence(entry: &LogEntry, offset_delta: u32) -> i64 {
    if entry.batch.is_control() {
        return -1;
    }
    entry
        .batch
        .sequence()
        .map_or(-1, |sequence| i64::from(sequence.base) + i64::from(offset_delta))
}

/// Prints a line for each record of a batch, or for its transaction marker. `prints_data` adds keys and values.
fn records(call: &Call, entry: &LogEntry, timestamp_type: &str, prints_data: bool) {
    let batch = &entry.batch;
    let prints_metadata = !call.options.has("skip-record-metadata");
    // The key and the value of a marker have fixed sizes.
    if prints_metadata && let Some(marker) = batch.marker() {
        call.out(&format!(
            "| offset: {} {timestamp_type}: {} keySize: 4 valueSize: 6 sequence: -1 headerKeys: [] \
            endTxnMarker: {} coordinatorEpoch: {}",
            entry.base_offset,
            millis(batch.max_timestamp()),
            if marker.commit { "COMMIT" } else { "ABORT" },
            marker.coordinator_epoch
        ));
    }
    for (index, record) in batch.records().iter().enumerate() {
        let shown = FormattedRecord::from_entry(call, None, entry, index);
        let mut line = "|".to_owned();
        if prints_metadata {
            let names = shown.headers.iter().filter_map(|header| header.split(':').next());
            line += &format!(
                " offset: {} {timestamp_type}: {} keySize: {} valueSize: {} sequence: {} headerKeys: [{}]",
                shown.offset,
                millis(batch.timestamp_at(index)),
                shown.key.as_ref().map_or(-1, |key| key.len() as i64),
                shown.value_bytes(record),
                sequence(entry, batch.offset_delta(index)),
                joined(names, ",")
            );
        }
        // For a committed offset, `json` is `{"key":…,"value":…}`. For any other record it is empty.
        let decoded = shown
            .json
            .strip_prefix(r#"{"key":"#)
            .and_then(|rest| rest.strip_suffix('}'));
        match decoded.and_then(|both| both.split_once(r#","value":"#)) {
            Some((key, value)) if call.options.has("offsets-decoder") => {
                line += &format!(" key: {key} payload: {value}");
                call.screen
                    .note_once("Committed offsets are shown as OffsetsMessageFormatter prints them.");
            }
            _ if prints_data => {
                line.extend(shown.key.iter().map(|key| format!(" key: {key}")));
                line.extend(shown.value.iter().map(|value| format!(" payload: {value}")));
                if shown.is_made_up {
                    call.screen.note_once(super::consumer::MADE_UP);
                }
            }
            _ => {}
        }
        call.out(&line);
    }
}
