//! The producer state of a log (KIP-98), which detects duplicate batches and sequence gaps, and tracks transactions.

use super::{Batch, BatchSequence, CoordinatorEpoch, Marker};
use crate::base::{ErrorCode, Micros, Offset, ProducerEpoch, ProducerId, Sequence, ShortMap};
use smart_default::SmartDefault;

/// Number of recent batches per producer that a log recognizes as duplicates
/// (`ProducerStateEntry.NUM_BATCHES_TO_RETAIN`). An idempotent producer may have as many in flight.
pub const BATCHES_KEPT: usize = 5;

/// Adds `by` to a sequence number, wrapping from 2147483647 to 0 (`DefaultRecordBatch.incrementSequence`).
pub fn sequence_after(sequence: Sequence, by: u32) -> Sequence {
    sequence.wrapping_add(by) & MAX_SEQUENCE
}

const MAX_SEQUENCE: Sequence = 0x7fff_ffff;

/// The producers of one log (`ProducerStateManager`). Bounded by the producer ids that were used within
/// `producer.id.expiration.ms`; each process of a producer gets one.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct ProducerStates {
    producers: ShortMap<ProducerId, ProducerState>,
    /// The first offset of each transaction that is not stable yet, ascending, with the offset of its marker if it has
    /// one (`ongoingTxns`, `unreplicatedTxns`).
    unstable: Vec<(Offset, Option<Offset>)>,
    /// The first offset of the oldest unstable transaction, as of the last append or the last move of the high
    /// watermark. A truncation does not update it (`UnifiedLog.firstUnstableOffsetMetadata`).
    pub(super) first_unstable: Option<Offset>,
    /// The transaction index: the aborted transactions, ascending by marker offset. Bounded by the log.
    aborted: Vec<AbortedTransaction>,
    verifications: ShortMap<ProducerId, Verification>,
}

/// An entry of the transaction index (`AbortedTxn`).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct AbortedTransaction {
    /// The transaction's producer.
    pub producer_id: ProducerId,
    /// The offset of the transaction's first record.
    pub first_offset: Offset,
    /// The offset of the transaction's abort marker.
    pub marker_offset: Offset,
}

impl AbortedTransaction {
    /// Whether the batch belongs to this transaction.
    #[inline]
    pub fn contains(&self, entry: &super::LogEntry) -> bool {
        entry.batch.transaction() == Some(self.producer_id)
            && self.first_offset < entry.end_offset()
            && entry.base_offset < self.marker_offset
    }
}

/// A pending verification with the coordinator that a transaction may write to this partition (KIP-890,
/// `VerificationStateEntry`). A marker cancels it, so that a late response cannot open a transaction that has ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct Verification {
    guard: u64,
    epoch: ProducerEpoch,
    /// The lowest sequence number among the batches that wait for verification, so that they cannot overtake each
    /// other.
    lowest_sequence: Sequence,
    supports_epoch_bump: bool,
}

/// A log's state of one producer (`ProducerStateEntry`).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub struct ProducerState {
    pub epoch: ProducerEpoch,
    /// Timestamp of the last record. The producer expires `producer.id.expiration.ms` later.
    pub last_timestamp_us: Micros,
    /// The first offset of the producer's open transaction, if there is one.
    pub open_from: Option<Offset>,
    /// The epoch of the coordinator that wrote the producer's last marker. `None` before the first marker.
    pub coordinator_epoch: Option<CoordinatorEpoch>,
    kept: [BatchMetadata; BATCHES_KEPT],
    len: u8,
}

/// The sequence numbers and offsets of a producer's recent batch, kept to detect duplicates (`BatchMetadata`).
#[derive(Debug, Clone, Copy, PartialEq, Eq, SmartDefault)]
pub struct BatchMetadata {
    /// Sequence number of the first record.
    pub first_sequence: Sequence,
    /// Sequence number of the last record.
    pub last_sequence: Sequence,
    /// Offset of the first record.
    #[default(Offset::ZERO)]
    pub base_offset: Offset,
    /// Offset of the last record.
    #[default(Offset::ZERO)]
    pub last_offset: Offset,
}

impl ProducerState {
    /// The recent batches kept to detect duplicates, oldest first. Empty after a marker has begun a new epoch.
    pub fn kept(&self) -> &[BatchMetadata] {
        &self.kept[..usize::from(self.len)]
    }

    /// The producer's latest batch, or `None` if it has none in the current epoch.
    pub fn last(&self) -> Option<BatchMetadata> {
        self.kept().last().copied()
    }

    fn new(epoch: ProducerEpoch) -> Self {
        Self {
            epoch,
            last_timestamp_us: 0,
            open_from: None,
            coordinator_epoch: None,
            kept: [BatchMetadata::default(); BATCHES_KEPT],
            len: 0,
        }
    }

    fn keep(&mut self, batch: BatchMetadata) {
        if usize::from(self.len) == BATCHES_KEPT {
            self.kept.copy_within(1.., 0);
        } else {
            self.len += 1;
        }
        self.kept[usize::from(self.len) - 1] = batch;
    }

    fn is_expired(&self, now: Micros, expiration_us: Micros) -> bool {
        self.open_from.is_none() && now.saturating_sub(self.last_timestamp_us) >= expiration_us
    }
}

impl ProducerStates {
    /// Checks the epoch and sequence numbers of a producer's batch. Returns `None` if it may be appended, or the stored
    /// original if it is a duplicate.
    ///
    /// A batch is a duplicate if its sequence numbers equal those of one of the last [`BATCHES_KEPT`] batches.
    /// Otherwise its first number must follow the last one, or be 0 in a new epoch. An unknown producer may start with
    /// any number, because its state may have expired (`ProducerAppendInfo.checkSequence`).
    ///
    /// # Errors
    /// `INVALID_PRODUCER_EPOCH` for an older epoch. `OUT_OF_ORDER_SEQUENCE_NUMBER` for a gap, for a batch that is no
    /// longer kept, and for one that overlaps another. `INVALID_TXN_STATE` for a non-transactional batch in an open
    /// transaction.
    pub fn check(
        &self,
        sequence: BatchSequence,
        records: u32,
        is_transactional: bool,
    ) -> Result<Option<BatchMetadata>, ErrorCode> {
        let known = self.producers.get(&sequence.producer_id);
        if let Some(duplicate) = self.duplicate(sequence, records) {
            return Ok(Some(duplicate));
        }
        self.check_epoch(sequence)?;

        let last = known.and_then(ProducerState::last);
        // A batch must not overtake an earlier one that waits for the verification of its transaction.
        let is_ahead = self.verifications.get(&sequence.producer_id).is_some_and(|pending| {
            let overtakes = sequence.base > pending.lowest_sequence;
            // With `transaction.version` 2 each transaction has its own epoch, whose sequence numbers start at 0.
            let must_start_at_zero = pending.supports_epoch_bump && last.is_none();
            overtakes || (must_start_at_zero && sequence.base != 0)
        });
        let expected = known.map_or(sequence.base, |known| match last {
            Some(last) if known.epoch == sequence.epoch => sequence_after(last.last_sequence, 1),
            _ => 0,
        });
        if is_ahead || sequence.base != expected {
            Err(ErrorCode::OutOfOrderSequenceNumber)
        } else if !is_transactional && known.is_some_and(|known| known.open_from.is_some()) {
            Err(ErrorCode::InvalidTxnState)
        } else {
            Ok(None)
        }
    }

    /// Returns the stored original if the batch is a duplicate of one of its producer's recent batches.
    pub fn duplicate(&self, sequence: BatchSequence, records: u32) -> Option<BatchMetadata> {
        let known = self
            .get(sequence.producer_id)
            .filter(|known| known.epoch == sequence.epoch)?;
        let numbers = (sequence.base, last_sequence(sequence.base, records));
        known
            .kept()
            .iter()
            .copied()
            .find(|kept| (kept.first_sequence, kept.last_sequence) == numbers)
    }

    fn check_epoch(&self, sequence: BatchSequence) -> Result<(), ErrorCode> {
        match self.get(sequence.producer_id) {
            Some(known) if sequence.epoch < known.epoch => Err(ErrorCode::InvalidProducerEpoch),
            _ => Ok(()),
        }
    }

    fn is_open(&self, sequence: BatchSequence) -> bool {
        let known = self.get(sequence.producer_id);
        known.is_some_and(|known| known.open_from.is_some() && known.epoch == sequence.epoch)
    }

    /// Begins to verify a transaction's first write to this partition (`UnifiedLog.maybeStartTransactionVerification`).
    /// Returns the guard for [`ProducerStates::check_verified`], or `None` if the transaction is already open in this
    /// partition. `fresh_guard` must be a number that was never used.
    ///
    /// # Errors
    /// `INVALID_PRODUCER_EPOCH` for an older epoch.
    pub fn start_verification(
        &mut self,
        sequence: BatchSequence,
        supports_epoch_bump: bool,
        fresh_guard: u64,
    ) -> Result<Option<u64>, ErrorCode> {
        self.check_epoch(sequence)?;
        if self.is_open(sequence) {
            return Ok(None);
        }
        let pending = self
            .verifications
            .or_insert_with(sequence.producer_id, || Verification {
                guard: fresh_guard,
                epoch: sequence.epoch,
                lowest_sequence: sequence.base,
                supports_epoch_bump,
            });
        // Track the earliest batch that waits for the verification, so that no later one is appended before it.
        let is_new_lowest = sequence.epoch == pending.epoch && sequence.base < pending.lowest_sequence;
        if sequence.epoch > pending.epoch || is_new_lowest {
            pending.epoch = sequence.epoch;
            pending.lowest_sequence = sequence.base;
        }
        Ok(Some(pending.guard))
    }

    /// Checks that a transaction is open in this partition, or that no marker has arrived since its verification began.
    ///
    /// # Errors
    /// `INVALID_PRODUCER_EPOCH` for an older epoch, and else `INVALID_TXN_STATE`.
    pub fn check_verified(&self, sequence: BatchSequence, guard: Option<u64>) -> Result<(), ErrorCode> {
        self.check_epoch(sequence)?;
        let pending = self.verifications.get(&sequence.producer_id);
        let is_verified = self.is_open(sequence) || pending.is_some_and(|pending| Some(pending.guard) == guard);
        if is_verified {
            Ok(())
        } else {
            Err(ErrorCode::InvalidTxnState)
        }
    }

    /// Validates a transaction marker (`ProducerAppendInfo.appendEndTxnMarker`). With `bumps_epoch`
    /// (`transaction.version` 2), the marker must have a newer epoch than the open transaction; otherwise it is a late
    /// duplicate of an earlier marker.
    ///
    /// # Errors
    /// `INVALID_PRODUCER_EPOCH` for a stale producer epoch, and `TRANSACTION_COORDINATOR_FENCED` for a stale
    /// coordinator epoch.
    pub fn check_marker(&self, marker: Marker, bumps_epoch: bool) -> Result<(), ErrorCode> {
        let Some(known) = self.get(marker.producer_id) else {
            return Ok(());
        };
        let is_late_duplicate = bumps_epoch && marker.epoch == known.epoch && known.open_from.is_some();
        if marker.epoch < known.epoch || is_late_duplicate {
            Err(ErrorCode::InvalidProducerEpoch)
        } else if known.coordinator_epoch > Some(marker.coordinator_epoch) {
            Err(ErrorCode::TransactionCoordinatorFenced)
        } else {
            Ok(())
        }
    }

    /// Records an appended batch without checks: a follower accepts what its leader has
    /// accepted (`AppendOrigin.REPLICATION`).
    #[inline]
    pub fn note(&mut self, batch: &Batch, base_offset: Offset) {
        self.update_first_unstable();
        let Some(sequence) = batch.sequence() else { return };
        // A producer can set a timestamp from before the start of the run.
        let timestamp_us = batch.max_timestamp().max(0).cast_unsigned();
        // A group coordinator writes the offsets of a transaction without sequence numbers.
        if !batch.is_control() && batch.coordinator_records().is_empty() {
            self.note_appended(sequence, batch.offsets(), base_offset, timestamp_us);
        }
        if batch.transaction().is_some() {
            self.note_transactional(batch, sequence, base_offset, timestamp_us);
            self.update_first_unstable();
        }
    }

    /// Returns the producer's state for a write at `timestamp_us`. Another epoch drops its recent batches.
    fn in_epoch(&mut self, sequence: BatchSequence, timestamp_us: Micros) -> &mut ProducerState {
        let new = || ProducerState::new(sequence.epoch);
        let state = self.producers.or_insert_with(sequence.producer_id, new);
        if state.epoch != sequence.epoch {
            state.epoch = sequence.epoch;
            state.len = 0;
        }
        state.last_timestamp_us = timestamp_us;
        state
    }

    /// Updates the producer's transaction after a batch is appended at `offset`: its first records open it, and a
    /// marker ends it.
    #[inline(never)]
    fn note_transactional(&mut self, batch: &Batch, sequence: BatchSequence, offset: Offset, timestamp_us: Micros) {
        // Any pending verification is over: the transaction is now open in this partition, or has ended.
        self.verifications.remove(&sequence.producer_id);
        let state = self.in_epoch(sequence, timestamp_us);
        let Some(marker) = batch.marker() else {
            // A control batch whose marker compaction has removed opens no transaction.
            if state.open_from.is_none() && !batch.is_control() {
                state.open_from = Some(offset);
                let marker_offset = None;
                self.unstable.push((offset, marker_offset));
            }
            return;
        };

        state.coordinator_epoch = Some(marker.coordinator_epoch);
        let Some(first_offset) = state.open_from.take() else {
            return;
        };
        debug_assert!(first_offset < offset, "a marker follows the records of its transaction");
        debug_assert!(
            self.aborted.last().is_none_or(|last| last.marker_offset < offset),
            "aborted transactions are in the order of their markers"
        );
        // The transaction stays unstable until the high watermark has passed its marker.
        if let Some((_, marker_offset)) = self.unstable.iter_mut().rfind(|(first, _)| *first == first_offset) {
            *marker_offset = Some(offset);
        }
        if !marker.commit {
            self.aborted.push(AbortedTransaction {
                producer_id: marker.producer_id,
                first_offset,
                marker_offset: offset,
            });
        }
    }

    /// Records the sequence numbers and offsets of an appended batch. Unlike [`ProducerStates::note`], ignores
    /// transactions.
    pub(crate) fn note_appended(
        &mut self,
        sequence: BatchSequence,
        records: u32,
        base_offset: Offset,
        timestamp_us: Micros,
    ) {
        self.in_epoch(sequence, timestamp_us).keep(BatchMetadata {
            first_sequence: sequence.base,
            last_sequence: last_sequence(sequence.base, records),
            base_offset,
            last_offset: base_offset + u64::from(records.max(1)) - 1,
        });
    }

    #[inline]
    fn update_first_unstable(&mut self) {
        self.first_unstable = self.unstable.first().map(|(first, _)| *first);
    }

    /// Drops the transactions that have become stable (`onHighWatermarkUpdated`).
    #[inline]
    pub fn on_high_watermark(&mut self, high_watermark: Offset) {
        if !self.unstable.is_empty() {
            self.unstable
                .retain(|(_, marker)| marker.is_none_or(|marker| marker >= high_watermark));
        }
        self.update_first_unstable();
    }

    /// The aborted transactions, ascending by their markers.
    pub fn aborted(&self) -> &[AbortedTransaction] {
        &self.aborted
    }

    /// Returns the aborted transactions that overlap the offsets `from..to`.
    pub fn aborted_between(&self, from: Offset, to: Offset) -> Vec<AbortedTransaction> {
        let later = &self.aborted[self.aborted.partition_point(|aborted| aborted.marker_offset < from)..];
        later
            .iter()
            .copied()
            .filter(|aborted| aborted.first_offset < to)
            .collect()
    }

    pub(super) fn retain_aborted(&mut self, keep: &dyn Fn(&AbortedTransaction) -> bool) {
        self.aborted.retain(keep);
    }

    /// Drops the transactions that have ended in deleted segments. An open one stays open without its records.
    pub(super) fn forget_transactions_before(&mut self, offset: Offset) {
        self.on_high_watermark(offset);
        self.retain_aborted(&|aborted| aborted.marker_offset >= offset);
    }

    /// The state of a producer. `None` if the log does not know its id.
    pub fn get(&self, producer: ProducerId) -> Option<&ProducerState> {
        self.producers.get(&producer)
    }

    /// Whether the producer is known, but has not written for `producer.id.expiration.ms`.
    pub(crate) fn is_expired(&self, producer: ProducerId, now: Micros, expiration_us: Micros) -> bool {
        let known = self.producers.get(&producer);
        known.is_some_and(|state| state.is_expired(now, expiration_us))
    }

    /// Removes producers that have not written for `producer.id.expiration.ms`.
    pub fn expire(&mut self, now: Micros, expiration_us: Micros) {
        self.producers.retain(|_, state| !state.is_expired(now, expiration_us));
    }

    /// Restores the state after a clean shutdown. The snapshot holds only the last batch of each producer
    /// (`ProducerStateManager.writeSnapshot`), and expired producers are skipped.
    pub(crate) fn reload_from_snapshot(&mut self, now: Micros, expiration_us: Micros) {
        self.expire(now, expiration_us);
        self.keep_last_batches();
    }

    /// Drops what a producer snapshot does not hold: pending verifications, and all but the last batch of each
    /// producer.
    pub(super) fn keep_last_batches(&mut self) {
        self.verifications.clear();
        for state in self.producers.values_mut() {
            if let Some(last) = state.last() {
                state.kept[0] = last;
                state.len = 1;
            }
        }
    }

    /// The known producers, ascending by id.
    pub fn iter(&self) -> impl Iterator<Item = (ProducerId, &ProducerState)> {
        self.producers.iter().map(|(id, state)| (*id, state))
    }
}

fn last_sequence(base: Sequence, records: u32) -> Sequence {
    sequence_after(base, records.max(1) - 1)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn numbers(epoch: ProducerEpoch, base: Sequence) -> BatchSequence {
        BatchSequence {
            producer_id: 7,
            epoch,
            base,
        }
    }

    /// The state after batches of two records each, starting with this sequence number.
    fn log_of(batches: u32, first: Sequence) -> ProducerStates {
        let mut states = ProducerStates::default();
        for batch in 0..batches {
            let base = sequence_after(first, batch * 2);
            assert_eq!(states.check(numbers(0, base), 2, false), Ok(None));
            states.note_appended(numbers(0, base), 2, Offset(u64::from(batch) * 2), 0);
        }
        states
    }

    #[test]
    fn a_repeated_batch_is_found() {
        let states = log_of(7, 0);
        let offset = |base| {
            states
                .check(numbers(0, base), 2, false)
                .map(|found| found.map(|kept| kept.base_offset))
        };
        assert_eq!((offset(12), offset(4)), (Ok(Some(Offset(12))), Ok(Some(Offset(4)))));
        assert_eq!(offset(2), Err(ErrorCode::OutOfOrderSequenceNumber)); // the sixth from the end is forgotten
    }

    #[test]
    fn a_gap_and_a_part_of_another_batch_are_refused() {
        let states = log_of(2, 0);
        assert_eq!(states.check(numbers(0, 4), 1, false), Ok(None));
        for (base, records) in [(5, 1), (2, 3), (3, 1)] {
            assert_eq!(
                states.check(numbers(0, base), records, false),
                Err(ErrorCode::OutOfOrderSequenceNumber)
            );
        }
    }

    #[test]
    fn a_new_epoch_starts_at_0_and_ends_the_old_one() {
        let mut states = log_of(2, 0);
        assert_eq!(
            states.check(numbers(1, 4), 1, false),
            Err(ErrorCode::OutOfOrderSequenceNumber)
        );
        assert_eq!(states.check(numbers(1, 0), 1, false), Ok(None));
        states.note_appended(numbers(1, 0), 1, Offset(4), 0);
        assert_eq!(
            states.check(numbers(0, 4), 1, false),
            Err(ErrorCode::InvalidProducerEpoch)
        );
        assert_eq!(states.check(numbers(1, 1), 1, false), Ok(None));
    }

    #[test]
    fn an_unknown_producer_may_start_anywhere_and_so_may_one_that_has_expired() {
        let mut states = log_of(1, 100);
        assert_eq!(
            states.check(numbers(0, 0), 1, false),
            Err(ErrorCode::OutOfOrderSequenceNumber)
        );
        states.expire(10, 10);
        assert_eq!(states.check(numbers(0, 0), 1, false), Ok(None));
    }

    #[test]
    fn sequence_numbers_wrap_around() {
        let states = log_of(3, 2_147_483_644);
        assert_eq!(
            states
                .iter()
                .next()
                .map(|(_, state)| state.last().unwrap().last_sequence),
            Some(1)
        );
        assert_eq!(states.check(numbers(0, 2), 1, false), Ok(None));
        assert!(matches!(states.check(numbers(0, 2_147_483_646), 2, false), Ok(Some(_))));
        assert_eq!(sequence_after(2_147_483_647, 1), 0);
    }

    #[test]
    fn a_snapshot_has_only_the_last_batch() {
        let mut states = log_of(3, 0);
        states.reload_from_snapshot(5, 10);
        assert!(matches!(states.check(numbers(0, 4), 2, false), Ok(Some(_))));
        assert_eq!(
            states.check(numbers(0, 2), 2, false),
            Err(ErrorCode::OutOfOrderSequenceNumber)
        );
        states.reload_from_snapshot(10, 10);
        assert_eq!(states.iter().count(), 0);
    }
}
