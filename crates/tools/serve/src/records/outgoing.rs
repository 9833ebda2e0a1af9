//! Serializes log entries as record batches for a fetch response.

use super::Payloads;
use super::codec::unpack;
use super::header::BatchHeader;
use super::record::{Header, RecordBytes, write_record};
use crate::ServeLimits;
use partitura_engine::base::Dictionary;
use partitura_engine::log::{Batch, DeadLetterHeaders, LogEntry, PayloadId, Record, Timestamp};
use partitura_engine::sim::World;

/// Appends the log entry to `out` as a record batch.
///
/// # Errors
/// If the stored batch cannot be read back intact from the temporary file.
pub(crate) fn write_entry(
    entry: &LogEntry,
    world: &World,
    payloads: &mut Payloads,
    out: &mut Vec<u8>,
) -> Result<(), String> {
    let millis = |timestamp: Timestamp| world.setup().start_ms + timestamp.div_euclid(1_000);
    let batch = &*entry.batch;
    let (mut header, records) = match batch.payload() {
        // Only the batch of a real client has stored bytes.
        Some(payload) => real(batch, payload.id, payloads)?,
        None => simulated(batch, world.dictionary(), payloads, millis)?,
    };
    header.base_offset = entry.base_offset.signed();
    header.leader_epoch = entry.leader_epoch.cast_signed();
    if let Some(appended) = batch.log_append_time() {
        header.attributes |= BatchHeader::LOG_APPEND_TIME;
        header.max_timestamp_ms = millis(appended);
    }
    header.write(&records, out);
    Ok(())
}

fn damaged() -> String {
    "the temporary file with the batches is damaged".to_owned()
}

/// Returns the header and record bytes of a real client's batch, as received. If compaction has removed records,
/// returns the remaining ones, uncompressed.
fn real(batch: &Batch, id: PayloadId, payloads: &mut Payloads) -> Result<(BatchHeader, Vec<u8>), String> {
    let mut stored = payloads.load(id).map_err(|error| format!("{}: {error}", damaged()))?;
    let (mut header, packed) = BatchHeader::read(&stored).map_err(|_| damaged())?;
    // The batch still has a record for each of its offsets, so compaction has removed none.
    if batch.len() == batch.offsets() {
        stored.drain(..BatchHeader::BYTES);
        return Ok((header, stored));
    }
    let codec = header.codec().ok_or_else(damaged)?;
    let plain = unpack(codec, packed, ServeLimits::UNPACKED_BYTES).map_err(|_| damaged())?;
    // The log knows the offsets that are left. Both lists ascend, so one pass picks their stored records.
    let mut remaining_deltas = (0..batch.records().len())
        .map(|index| i64::from(batch.offset_delta(index)))
        .peekable();
    let kept = RecordBytes::all(&plain).filter(|record| remaining_deltas.next_if_eq(&record.offset_delta).is_some());
    let kept: Vec<&[u8]> = kept.map(|record| record.whole).collect();
    header.attributes &= !BatchHeader::CODEC;
    header.records = kept.len() as i32;
    Ok((header, kept.concat()))
}

/// Builds the header and record bytes of a transaction marker, dead letters, or a simulated client's batch. A
/// coordinator's records have no serialized form, so its batches are empty.
fn simulated(
    batch: &Batch,
    dictionary: &Dictionary,
    payloads: &mut Payloads,
    millis: impl Fn(Timestamp) -> i64,
) -> Result<(BatchHeader, Vec<u8>), String> {
    let record_count = if batch.coordinator_records().is_empty() {
        batch.records().len()
    } else {
        0
    };
    let base_timestamp_ms = millis(if record_count > 0 {
        batch.create_time_at(0)
    } else {
        batch.max_timestamp()
    });
    let mut records = Vec::new();
    for (index, record) in batch.records().iter().enumerate().take(record_count) {
        // The offset and the timestamp of the record, relative to those of the batch.
        let deltas = (
            batch.offset_delta(index),
            millis(batch.create_time_at(index)) - base_timestamp_ms,
        );
        let dead_letter = batch.dead_letter_headers().get(index);
        let dead_letter_entries = dead_letter.map(DeadLetterHeaders::entries);
        let headers = match &dead_letter_entries {
            Some(entries) => Vec::from_iter(
                entries
                    .iter()
                    .map(|(name, value)| (name.as_bytes(), Some(value.as_bytes()))),
            ),
            None => headers_of(record, dictionary),
        };

        // A dead letter of a real client's record takes its key and value from the stored bytes of the original.
        if let Some(source) = dead_letter.and_then(|dead_letter| dead_letter.copied_from) {
            let copy = |_: &BatchHeader, original: RecordBytes| {
                write_record(deltas, (original.key, original.value), &headers, &mut records);
            };
            payloads
                .with_record(source.payload, source.offset_delta, copy)
                .ok_or_else(damaged)?;
        } else {
            let key = record.key.map(|key| dictionary.key_text(key).as_bytes());
            let value = value_of(record, dictionary);
            write_record(
                deltas,
                (key, value.as_deref().map(str::as_bytes)),
                &headers,
                &mut records,
            );
        }
    }
    if let Some(marker) = batch.marker() {
        // Key and value each begin with a 2-byte version of 0. The key (`ControlRecordType`) then has a 2-byte type, 0
        // for abort or 1 for commit. The value (`EndTransactionMarker`) has the coordinator epoch.
        let key = [0, 0, 0, u8::from(marker.commit)];
        let value = [&[0, 0][..], &marker.coordinator_epoch.to_be_bytes()].concat();
        let deltas = (0, 0);
        write_record(deltas, (Some(&key), Some(&value)), &[], &mut records);
    }

    let flag = |is_set: bool, attribute: u16| if is_set { attribute } else { 0 };
    // A marker has a producer id and an epoch, but no sequence number.
    let numbered = if batch.is_control() { None } else { batch.sequence() };
    let header = BatchHeader {
        // The caller sets these two from the log entry.
        base_offset: 0,
        leader_epoch: 0,
        attributes: flag(batch.transaction().is_some(), BatchHeader::TRANSACTIONAL)
            | flag(batch.is_control(), BatchHeader::CONTROL),
        last_offset_delta: batch.offsets().cast_signed() - 1,
        base_timestamp_ms,
        max_timestamp_ms: millis(batch.max_timestamp()),
        producer_id: batch
            .sequence()
            .map_or(-1, |sequence| sequence.producer_id.cast_signed()),
        producer_epoch: batch.sequence().map_or(-1, |sequence| sequence.epoch.cast_signed()),
        base_sequence: numbered.map_or(-1, |sequence| sequence.base.cast_signed()),
        records: record_count as i32 + i32::from(batch.marker().is_some()),
    };
    Ok((header, records))
}

/// Returns the value of a simulated record, or `None` for a tombstone. A workload record has only a size, so it gets
/// JSON with its subject and sequence, padded with spaces to that size.
fn value_of(record: &Record, dictionary: &Dictionary) -> Option<String> {
    match record.value {
        _ if record.is_tombstone() => None,
        Some(text) => Some(dictionary.value_text(text).to_owned()),
        None => {
            let subject = &**dictionary.key_text(record.subject);
            let json = serde_json::json!({ "subject": subject, "sequence": record.sequence }).to_string();
            let padding = " ".repeat((record.value_bytes as usize).saturating_sub(json.len()));
            Some(json + &padding)
        }
    }
}

fn headers_of<'a>(record: &Record, dictionary: &'a Dictionary) -> Vec<Header<'a>> {
    let lines = record
        .value
        .and_then(|value| dictionary.headers(value))
        .unwrap_or_default();
    let headers = lines.lines().filter_map(|line| line.split_once(':'));
    headers
        .map(|(name, value)| (name.as_bytes(), Some(value.as_bytes())))
        .collect()
}
