//! Log entries in a compact form. A batch with one record takes about 15 bytes instead of 130.

use super::batch::Extras;
use super::delta::DeltaCodec;
use super::records::Records;
use super::{Batch, CoordinatorRecord, LogEntry, Record};
use crate::base::{GroupId, Offset, OffsetAndMetadata, TopicId};
use std::rc::Rc;

/// Larger batches have little overhead per record, so packing them is not worth the time.
const MAX_RECORDS: u32 = 64;

/// Delta-encoded log entries.
///
/// Each entry refers to one of the `batches`. It either is that batch, or uses it as a template and stores only its
/// own numbers and records.
#[derive(Debug)]
pub(super) struct PackedEntries {
    bytes: Box<[u8]>,
    /// The templates, and the batches that cannot be packed.
    batches: Box<[Rc<Batch>]>,
    entry_count: usize,
    pub(super) record_count: u64,
}

impl PackedEntries {
    /// Delta-encodes log entries to save memory. Each starts with its position: its offset, its leader epoch, an index
    /// into `batches`, and its number of packed records.
    pub(super) fn pack(entries: &[LogEntry]) -> Self {
        let mut codec = EntryCodec::new();
        let mut bytes = Vec::new();
        let mut batches: Vec<Rc<Batch>> = Vec::new();
        // Similar batches share a template with their common fields. These are the indexes of the templates in
        // `batches`.
        let mut templates: Vec<usize> = Vec::new();

        for entry in entries {
            let batch = &entry.batch;
            if !is_packable(batch) {
                // A record count of 0 means that the batch is kept unchanged.
                codec.write_position(entry, batches.len(), 0, &mut bytes);
                batches.push(Rc::clone(batch));
                continue;
            }
            let known = templates
                .iter()
                .copied()
                .find(|index| is_alike(&batches[*index], batch));
            let template = known.unwrap_or_else(|| {
                templates.push(batches.len());
                batches.push(template_of(batch));
                batches.len() - 1
            });
            codec.write_position(entry, template, batch.len(), &mut bytes);
            codec.write_batch(batch, &mut bytes);
        }

        Self {
            // Copies both lists, because shrinking them in place would fragment the heap.
            bytes: bytes.as_slice().into(),
            batches: batches.as_slice().into(),
            entry_count: entries.len(),
            record_count: entries.iter().map(|entry| u64::from(entry.batch.len())).sum(),
        }
    }

    #[cold]
    pub(super) fn unpack(&self) -> Vec<LogEntry> {
        let mut codec = EntryCodec::new();
        let mut unread = &*self.bytes;
        (0..self.entry_count)
            .map(|_| codec.read_entry(&self.batches, &mut unread))
            .collect()
    }
}

fn is_packable(batch: &Batch) -> bool {
    let has_packable_extras = |extras: &Extras| {
        let is_commit = |record: &CoordinatorRecord| match record {
            CoordinatorRecord::Offset { group, offset, .. } => {
                Some(group) == committing_group(batch) && offset.metadata.is_none()
            }
            _ => false,
        };
        let contents = &extras.coordinator_records;
        let are_all_commits = || contents.len() == batch.records.len() && contents.iter().all(is_commit);
        extras.has_only_packable_fields() && (contents.is_empty() || are_all_commits())
    };
    (1..=MAX_RECORDS).contains(&batch.len()) && batch.extras.as_deref().is_none_or(has_packable_extras)
}

/// The group whose offset commit a batch of `__consumer_offsets` is. Nearly all of that log consists of such batches.
fn committing_group(batch: &Batch) -> Option<&GroupId> {
    match batch.coordinator_records().first()? {
        CoordinatorRecord::Offset { group, .. } => Some(group),
        _ => None,
    }
}

fn template_of(batch: &Batch) -> Rc<Batch> {
    // The first commit stays in the template, for the name of its group.
    let extras = batch.coordinator_records().first().map(|commit| {
        let mut extras = Box::<Extras>::default();
        extras.coordinator_records.push(commit.clone());
        extras
    });
    Rc::new(Batch {
        records: Records::Plain(Box::default()),
        extras,
        ..*batch
    })
}

/// Whether two batches agree in all fields that are not encoded.
fn is_alike(template: &Batch, batch: &Batch) -> bool {
    template.producer == batch.producer
        && template.has_sequence == batch.has_sequence
        && template.producer_id == batch.producer_id
        && template.format() == batch.format()
        && committing_group(template) == committing_group(batch)
}

struct EntryCodec {
    positions: DeltaCodec<4>,
    batches: DeltaCodec<7>,
    records: DeltaCodec<6>,
    timestamps: DeltaCodec<1>,
    commits: DeltaCodec<5>,
}

impl EntryCodec {
    fn new() -> Self {
        Self {
            positions: DeltaCodec::new(),
            batches: DeltaCodec::new(),
            records: DeltaCodec::new(),
            timestamps: DeltaCodec::new(),
            commits: DeltaCodec::new(),
        }
    }

    /// Starts an entry. With `packed_records` 0, its batch is the one at `index`, unchanged.
    fn write_position(&mut self, entry: &LogEntry, index: usize, packed_records: u32, bytes: &mut Vec<u8>) {
        let row = [
            entry.base_offset.0,
            entry.leader_epoch.into(),
            index as u64,
            packed_records.into(),
        ];
        self.positions.write(row, bytes);
    }

    /// Encodes what a batch does not share with its template: its header fields, records, timestamps and offset
    /// commits. Each kind of row has its own codec, which writes only the changes from the previous row.
    fn write_batch(&mut self, batch: &Batch, bytes: &mut Vec<u8>) {
        // Fields that usually change together are stored as their difference, which then takes no space.
        let row = [
            batch.base_timestamp_us,
            batch.producer_epoch.into(),
            batch.ordinal.into(),
            batch.ordinal.wrapping_sub(batch.base_sequence).into(),
            batch.plain_bytes.into(),
            batch.plain_bytes.wrapping_sub(batch.size_bytes).into(),
            batch.has_own_timestamps().into(),
        ];
        self.batches.write(row, bytes);

        for record in batch.records() {
            self.records.write(record.to_row(), bytes);
        }
        for timestamp in batch.extras.iter().flat_map(|extras| &extras.timestamps) {
            self.timestamps.write([timestamp.cast_unsigned()], bytes);
        }
        for record in batch.coordinator_records() {
            if let CoordinatorRecord::Offset {
                partition,
                offset,
                at_us,
                ..
            } = record
            {
                let row = [
                    offset.offset.0,
                    at_us.wrapping_sub(batch.base_timestamp_us),
                    partition.index.into(),
                    partition.topic.0.into(),
                    // 0 stands for no epoch.
                    offset.leader_epoch.map_or(0, |epoch| u64::from(epoch) + 1),
                ];
                self.commits.write(row, bytes);
            }
        }
    }

    fn read_commit(&mut self, group: &GroupId, sent_us: u64, bytes: &mut &[u8]) -> CoordinatorRecord {
        let [offset, after_us, index, topic, epoch] = self.commits.read(bytes);
        CoordinatorRecord::Offset {
            group: group.clone(),
            partition: TopicId(topic as _).partition_at(index as _),
            offset: OffsetAndMetadata::new(Offset(offset), epoch.checked_sub(1).map(|epoch| epoch as _)),
            at_us: sent_us.wrapping_add(after_us),
        }
    }

    fn read_entry(&mut self, batches: &[Rc<Batch>], bytes: &mut &[u8]) -> LogEntry {
        let [base_offset, leader_epoch, index, packed_records] = self.positions.read(bytes);
        let stored = &batches[index as usize];
        LogEntry {
            base_offset: Offset(base_offset),
            leader_epoch: leader_epoch as _,
            batch: match packed_records {
                0 => Rc::clone(stored),
                count => Rc::new(self.read_batch(stored, count as usize, bytes)),
            },
        }
    }

    /// Decodes a batch of `count` records that `write_batch` has encoded. `template` supplies the other fields.
    fn read_batch(&mut self, template: &Batch, count: usize, bytes: &mut &[u8]) -> Batch {
        // Two fields are stored as differences: `sequence_lag` from the ordinal, and `saved_bytes` from the plain size.
        let [
            sent_us,
            epoch,
            ordinal,
            sequence_lag,
            plain_bytes,
            saved_bytes,
            has_timestamps,
        ] = self.batches.read(bytes);
        let records = (0..count).map(|_| Record::from_row(self.records.read(bytes))).collect();
        let mut extras: Option<Box<Extras>> = None;
        if has_timestamps != 0 {
            let timestamps = (0..count).map(|_| self.timestamps.read(bytes)[0].cast_signed());
            extras.get_or_insert_default().timestamps = timestamps.collect();
        }
        if let Some(group) = committing_group(template) {
            let commits = (0..count).map(|_| self.read_commit(group, sent_us, bytes));
            extras.get_or_insert_default().coordinator_records = commits.collect();
        }

        Batch {
            base_timestamp_us: sent_us,
            producer_epoch: epoch as _,
            ordinal: ordinal as u32,
            base_sequence: ordinal.wrapping_sub(sequence_lag) as u32,
            plain_bytes: plain_bytes as u32,
            size_bytes: plain_bytes.wrapping_sub(saved_bytes) as u32,
            records: Records::Plain(records),
            extras,
            ..*template
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::NodeId;
    use crate::log::{Codec, Log};
    use proptest::prelude::*;

    prop_compose! {
        fn any_entry()(
            records in 0..4_u32,
            flags in prop::array::uniform10(prop::bool::weighted(0.2)),
            numbers in any::<[u32; 5]>(),
            (base_offset, sent_us, epoch) in any::<(u64, u64, u16)>(),
            timestamps in any::<[i64; 3]>(),
        ) -> LogEntry {
            let mut batch = Batch {
                producer: NodeId::Producer(flags[0].into()),
                producer_id: flags[1].into(),
                has_sequence: flags[2],
                is_transactional: flags[3],
                codec: if flags[4] { Codec::Gzip } else { Codec::None },
                base_sequence: numbers[0],
                plain_bytes: numbers[1],
                size_bytes: numbers[2],
                base_timestamp_us: sent_us,
                producer_epoch: epoch,
                ..Rc::unwrap_or_clone(Batch::sample(numbers[3], records))
            };
            if flags[5] && records > 0 {
                batch.extras.get_or_insert_default().timestamps = timestamps[..records as usize].to_vec();
            }
            if flags[7] {
                let commit = |index| CoordinatorRecord::Offset {
                    group: if flags[8] && index == 1 { "audit" } else { "billing" }.into(),
                    partition: TopicId(epoch).partition_at(index),
                    offset: OffsetAndMetadata {
                        metadata: flags[9].then(|| "3-5".into()),
                        ..OffsetAndMetadata::new(Offset(base_offset), flags[0].then_some(numbers[0]))
                    },
                    at_us: timestamps[1].cast_unsigned(),
                };
                batch.extras.get_or_insert_default().coordinator_records = (0..records as u16).map(commit).collect();
            }
            let batch = if flags[6] { batch.appended_at(timestamps[0]) } else { Rc::new(batch) };
            LogEntry { base_offset: Offset(base_offset), leader_epoch: numbers[4], batch }
        }
    }

    proptest! {
        #[test]
        fn entries_round_trip(entries in prop::collection::vec(any_entry(), 0..30)) {
            prop_assert_eq!(PackedEntries::pack(&entries).unpack(), entries);
        }
    }

    #[test]
    fn similar_batches_take_a_few_bytes_each() {
        let entries: Vec<_> = Log::sample(&[1; 100]).entries_from(Offset::ZERO).cloned().collect();
        let packed = PackedEntries::pack(&entries);
        assert_eq!(packed.batches.len(), 1);
        assert!(packed.bytes.len() < 1_000, "{}", packed.bytes.len());
    }
}
