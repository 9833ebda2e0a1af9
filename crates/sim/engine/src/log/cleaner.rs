//! Compaction: the cleaner keeps the last record of each key (`Cleaner`, `LogCleanerManager`).

use super::coordinator_record::CoordinatorKey;
use super::{AbortedTransaction, Batch, Log, LogEntry, Segment, Timestamp};
use crate::base::{Dictionary, KeyId, Micros, Offset, ProducerId};
use std::collections::{BTreeMap, BTreeSet};

/// The part of a log that the cleaner may work on (`LogToClean`).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Cleanable {
    /// Below this offset each key has at most one record.
    pub first_dirty: Offset,
    /// The base offset of the first segment that must not be compacted: the active one, one with an open transaction,
    /// or one that is younger than `min.compaction.lag.ms`.
    pub first_uncleanable: Offset,
    /// Size of the segments before the first dirty offset.
    pub clean_bytes: u64,
    /// The size of the segments from the first dirty offset up to the first uncleanable segment.
    pub dirty_bytes: u64,
    /// Whether compaction is due, by `min.cleanable.dirty.ratio` or by `max.compaction.lag.ms`.
    pub is_due: bool,
}

impl Cleanable {
    /// The dirty ratio (dirty bytes over clean and dirty bytes), in thousandths.
    pub fn dirty_permille(&self) -> u64 {
        (self.dirty_bytes * 1_000)
            .checked_div(self.clean_bytes + self.dirty_bytes)
            .unwrap_or(0)
    }
}

/// A record that the cleaner has removed: its batch before compaction, and its index in that batch.
pub(crate) type RemovedRecord<'a> = (&'a Batch, usize);

impl Log {
    /// Returns the range that the cleaner may compact, and whether compaction is due
    /// (`LogCleanerManager.cleanableOffsets`, `grabFilthiestCompactedLog`).
    pub fn cleanable(&self, high_watermark: Offset, now: Timestamp) -> Cleanable {
        let config = &self.config;
        let first_dirty = self.first_dirty();
        let active = self.segments.len() - 1;
        let dirty_from = self.segment_of(first_dirty);
        let dirty = &self.segments[dirty_from..active];

        // The range ends at the first segment that is too young, has the last stable offset, or is active.
        let min_lag_us = config.min_compaction_lag_us.cast_signed();
        let too_young = dirty
            .iter()
            .find(|segment| min_lag_us > 0 && segment.largest_timestamp() > now - min_lag_us);
        let first_too_young = too_young.map_or(Offset::MAX, |segment| segment.base);
        let dirty_until = self.segment_of(first_too_young.min(self.last_stable(high_watermark)).max(first_dirty));

        let bytes = |segments: &[Segment]| segments.iter().map(|segment| u64::from(segment.bytes)).sum::<u64>();
        let clean_segments = self.segments.partition_point(|segment| segment.base < first_dirty);
        let clean_bytes = bytes(&self.segments[..clean_segments]);
        let dirty_bytes = bytes(&self.segments[dirty_from..dirty_until]);

        // Compaction is due after `max.compaction.lag.ms`, or above `min.cleanable.dirty.ratio`.
        let oldest = dirty.iter().filter_map(|segment| segment.first_timestamp).min();
        let exceeds_max_lag = oldest
            .zip(config.max_compaction_lag.0)
            .is_some_and(|(oldest, max_us)| now - oldest > max_us.cast_signed());
        // `min_dirty_ratio` is in thousandths.
        let exceeds_dirty_ratio =
            dirty_bytes * 1_000 > (clean_bytes + dirty_bytes) * u64::from(config.min_dirty_ratio.0);
        debug_assert!(
            dirty_from == dirty_until || self.segments[dirty_until].base <= self.last_stable(high_watermark),
            "the cleaner stops at the last stable offset"
        );
        Cleanable {
            first_dirty,
            first_uncleanable: self.segments[dirty_until].base,
            clean_bytes,
            dirty_bytes,
            is_due: config.cleanup.compact && dirty_bytes > 0 && (exceeds_max_lag || exceeds_dirty_ratio),
        }
    }

    /// The first offset that has not been compacted, at least the log start offset.
    pub fn first_dirty(&self) -> Offset {
        self.cleaned_to.max(self.start)
    }

    /// Compacts everything before the first uncleanable segment (`Cleaner.doClean`), and calls `removed` for each
    /// record that it removes. Offsets stay the same, so gaps remain.
    pub fn clean(
        &mut self,
        cleanable: &Cleanable,
        now: Micros,
        dictionary: &Dictionary,
        removed: &mut dyn FnMut(RemovedRecord),
    ) {
        // With nothing dirty, Kafka's offset map is empty, so the pass ends at offset 0, and so does the checkpoint.
        let has_dirty = cleanable.first_dirty < cleanable.first_uncleanable;
        let end = if has_dirty {
            cleanable.first_uncleanable
        } else {
            Offset::ZERO
        };
        let mut pass = Pass {
            log: self,
            dictionary,
            end,
            now: now.cast_signed(),
            latest: self.latest_offsets(cleanable),
            transactions: CleanedTransactionMetadata::from_log(self),
        };

        let mut kept = Vec::new();
        let mut segments = Vec::new();
        let segments_to_clean = self.segment_of(end);
        // Neighbouring segments, from `first` to `last`, are merged into one new segment.
        let mut first = 0;
        while first < segments_to_clean {
            let last = self.last_of_group(first, segments_to_clean);
            let base = self.segments[first].base;
            let first_kept = kept.len();
            let entries = self.scan_between(base, self.segment_end(last));
            kept.extend(entries.filter_map(|entry| pass.filter(&entry, removed)));
            let batches = &mut kept[first_kept..].iter().cloned();
            let is_closed = true;
            let (mut segment, _) = Segment::from_entries(base, batches, is_closed, &self.config);
            // Retention goes by this time if the segment has no batch left.
            segment.modified = self.segments[last].largest_timestamp();
            segments.push(segment);
            first = last + 1;
        }

        // Readers need an aborted transaction in the index only while the log has one of its batches.
        let still_needed = pass.transactions.still_needed;
        let keep = |aborted: &AbortedTransaction| aborted.marker_offset >= end || still_needed.contains(aborted);
        self.producers.retain_aborted(&keep);
        debug_assert!(
            kept.is_sorted_by(|earlier, later| earlier.end_offset() <= later.base_offset),
            "compaction keeps the order of batches"
        );

        // Put the cleaned segments in place of the old ones, and move the cleaner's checkpoint.
        self.entries.replace_before(end, kept);
        self.remove_segments(segments_to_clean, now);
        segments.append(&mut self.segments);
        self.segments = segments;
        self.cleaned_to = end;
        self.gaps_before = self.gaps_before.max(end);
        debug_assert!(
            self.segments.is_sorted_by(|earlier, later| earlier.base < later.base),
            "segments do not overlap"
        );
    }

    /// The last offset of each key in the dirty part, without aborted records (`Cleaner.buildOffsetMap`).
    fn latest_offsets(&self, cleanable: &Cleanable) -> BTreeMap<Key, Offset> {
        let mut latest = BTreeMap::new();
        let mut transactions = CleanedTransactionMetadata::from_log(self);
        for entry in self.scan_between(cleanable.first_dirty, cleanable.first_uncleanable) {
            if transactions.can_discard(&entry) {
                continue;
            }
            for (index, (offset, _)) in entry.records().enumerate() {
                if let Some(key) = Key::from_record(&entry.batch, index)
                    && offset >= cleanable.first_dirty
                {
                    latest.insert(key, offset);
                }
            }
        }
        latest
    }

    /// Returns the index of the last segment to merge with `first`. A group has as many segments as fit into one, by
    /// their sizes before compaction (`Cleaner.groupSegmentsBySize`).
    fn last_of_group(&self, first: usize, end: usize) -> usize {
        // The limits of the log file, the offset index and the time index.
        let limits = [
            self.config.segment_size(),
            self.config.index_bytes,
            self.config.index_bytes,
        ];
        let mut sums = [0u32; 3];
        let fits = |segment: &&Segment| {
            let [offsets, times] = segment.index_bytes();
            for (sum, size) in sums.iter_mut().zip([segment.bytes, offsets, times]) {
                *sum = sum.saturating_add(size);
            }
            sums.iter().zip(limits).all(|(sum, limit)| *sum <= limit)
        };
        // A segment that exceeds a limit by itself is a group of one.
        let group_len = self.segments[first..end].iter().take_while(fits).count().max(1);
        first + group_len - 1
    }
}

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
enum Key {
    Text(KeyId),
    /// The hash of a real client's key that the dictionary does not have.
    Hash(u64),
    Coordinator(CoordinatorKey),
}

impl Key {
    fn from_record(batch: &Batch, index: usize) -> Option<Self> {
        if let Some(hash) = batch
            .payload()
            .and_then(|payload| payload.other_key(batch.offset_delta(index)))
        {
            return Some(Self::Hash(hash));
        }
        match batch.coordinator_records().get(index) {
            Some(record) => Some(Self::Coordinator(record.key())),
            None => batch.records()[index].key.map(Self::Text),
        }
    }
}

/// One pass of the cleaner.
struct Pass<'a> {
    log: &'a Log,
    dictionary: &'a Dictionary,
    end: Offset,
    now: Timestamp,
    latest: BTreeMap<Key, Offset>,
    transactions: CleanedTransactionMetadata<'a>,
}

impl Pass<'_> {
    /// Compacts one batch and returns what is left of it, if anything (`Cleaner.cleanInto`, `MemoryRecords.filterTo`).
    /// Removing a tombstone, or a marker without records, takes two passes: the first sets the batch's delete horizon,
    /// and a later one removes it (KIP-534).
    fn filter(&mut self, entry: &LogEntry, removed: &mut dyn FnMut(RemovedRecord)) -> Option<LogEntry> {
        let batch = &*entry.batch;
        // True for an aborted batch, and for a marker whose transaction has no batch left.
        let can_discard = self.transactions.can_discard(entry);
        let is_past_horizon = batch.delete_horizon().is_some_and(|horizon| self.now >= horizon);

        let mut kept_indexes = Vec::new();
        for (index, (offset, record)) in entry.records().enumerate() {
            let is_expired_tombstone = record.is_tombstone() && is_past_horizon;
            if !can_discard && self.is_latest(batch, index, offset) && !is_expired_tombstone {
                kept_indexes.push(index);
            } else {
                removed((batch, index));
            }
        }

        let keeps_marker = batch.marker().is_some() && !(can_discard && is_past_horizon);
        let is_empty = kept_indexes.is_empty() && !keeps_marker;
        // An emptied batch stays as a bare header if it is the last of its producer or of this pass.
        if is_empty && !self.keeps_header(entry) {
            return None;
        }

        // The delete horizon starts for a tombstone, and for a marker whose transaction is gone. It is set only once.
        let needs_horizon =
            (keeps_marker && can_discard) || kept_indexes.iter().any(|index| batch.records()[*index].is_tombstone());
        let new_horizon = self.now.saturating_add_unsigned(self.log.config.delete_retention_us);
        let horizon = if is_empty {
            None
        } else if needs_horizon {
            batch.delete_horizon().or(Some(new_horizon))
        } else {
            batch.delete_horizon()
        };

        let is_same = kept_indexes.len() == batch.records().len() && horizon == batch.delete_horizon();
        let mut entry = entry.clone();
        if !is_same {
            entry.batch = batch.cleaned(&kept_indexes, keeps_marker, horizon, self.dictionary);
        }
        Some(entry)
    }

    fn is_latest(&self, batch: &Batch, index: usize, offset: Offset) -> bool {
        let is_replaced = |key: &Key| self.latest.get(key).is_some_and(|latest| *latest > offset);
        // A record without a key is removed. It can date from before the topic became compacted.
        let Some(key) = Key::from_record(batch, index) else {
            return false;
        };
        let wider = match &key {
            Key::Coordinator(key) => key.wider(),
            Key::Text(_) | Key::Hash(_) => Vec::new(),
        };
        !is_replaced(&key) && !wider.into_iter().any(|key| is_replaced(&Key::Coordinator(key)))
    }

    /// Whether an emptied batch is kept as a header. A producer's last batch preserves its sequence number or epoch,
    /// and the last batch of the pass shows readers where the log continues.
    fn keeps_header(&self, entry: &LogEntry) -> bool {
        let is_last_of_producer = entry.batch.sequence().is_some_and(|sequence| {
            let state = self.log.producers.get(sequence.producer_id);
            state.is_some_and(|state| match state.last() {
                Some(last) => last.last_offset + 1 == entry.end_offset(),
                None => entry.batch.is_control() && state.epoch == sequence.epoch,
            })
        });
        is_last_of_producer || entry.end_offset() == self.end
    }
}

/// Tracks the transactions during a pass of the cleaner (`CleanedTransactionMetadata`).
struct CleanedTransactionMetadata<'a> {
    aborted: &'a [AbortedTransaction],
    /// The producers that have had a batch since their last marker.
    with_batches: BTreeSet<ProducerId>,
    /// Aborted transactions of which the pass has seen a batch. Readers still need them.
    still_needed: Vec<AbortedTransaction>,
}

impl<'a> CleanedTransactionMetadata<'a> {
    fn from_log(log: &'a Log) -> Self {
        Self {
            aborted: log.producers.aborted(),
            with_batches: BTreeSet::new(),
            still_needed: Vec::new(),
        }
    }

    /// Whether the batch is aborted, or is a marker whose transaction has no batch left. Batches must be passed in
    /// offset order, because this tracks which producers have had one since their last marker.
    fn can_discard(&mut self, entry: &LogEntry) -> bool {
        let batch = &entry.batch;
        let Some(id) = batch.transaction() else {
            return false;
        };
        // Find the aborted transaction that contains the batch: the producer's next one to end, if it has begun.
        let ended_before = self
            .aborted
            .partition_point(|aborted| aborted.marker_offset < entry.base_offset);
        let aborted = self.aborted[ended_before..]
            .iter()
            .find(|aborted| aborted.producer_id == id);
        let aborted = aborted.filter(|aborted| aborted.first_offset < entry.end_offset());
        if !batch.is_control() {
            self.with_batches.insert(id);
            return aborted.is_some();
        }
        // A control batch whose marker an earlier pass has removed ends no transaction.
        let has_batches = batch.marker().is_some() && self.with_batches.remove(&id);
        // Readers still need the aborted transaction in the index, to skip the batches that it has in the log.
        if has_batches {
            self.still_needed.extend(aborted);
        }
        !has_batches
    }
}
