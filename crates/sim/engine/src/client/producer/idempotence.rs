//! Sequence numbers of an idempotent producer (KIP-98, KIP-360): which batch has which number, which batches may or may
//! not be written, and when a new epoch is needed.
//!
//! Covers `TransactionManager`, `TxnPartitionMap` and `TxnPartitionEntry`. The
//! module only keeps state and sends nothing. Batches are identified by their ordinal in their partition.

use crate::base::{ErrorCode, ProducerEpoch, ProducerId, Sequence};
use crate::log::{BatchSequence, sequence_after};

/// The largest epoch (`Short.MAX_VALUE`). After it, the producer needs a new id.
const LARGEST_EPOCH: ProducerEpoch = 0x7fff;

/// A producer id and its epoch (`ProducerIdAndEpoch`).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct ProducerIdAndEpoch {
    pub(super) producer_id: ProducerId,
    pub(super) epoch: ProducerEpoch,
}

/// Sequence number state of a producer. Bounded: one entry per partition, each with at most as many batches as may be
/// in flight.
#[derive(Debug, Clone, Default)]
pub(super) struct Idempotence {
    identity: Option<ProducerIdAndEpoch>,
    partitions: Vec<TxnPartitionEntry>,
    /// The partitions that may have an unresolved sequence number (`partitionsWithUnresolvedSequences`).
    in_doubt: Vec<u32>,
    /// Whether the next call of `maybe_bump_epoch` bumps the producer epoch.
    bump_required: bool,
    /// Whether the producer is transactional, so that only its coordinator bumps the epoch.
    is_transactional: bool,
}

/// Sequence numbers of one partition (`TxnPartitionEntry`).
#[derive(Debug, Clone, Default)]
struct TxnPartitionEntry {
    /// Producer id and epoch of this partition's batches. They can be older than the producer's own while batches are
    /// in flight.
    identity: Option<ProducerIdAndEpoch>,
    next: Sequence,
    last_acked: Option<Sequence>,
    /// Batches that have a sequence number but no outcome yet, in sequence order. Each is in flight or waiting for a
    /// retry.
    open: Vec<Open>,
    /// The sequence number that follows an expired batch which may have been written. `None` if no batch is in doubt.
    unresolved: Option<Sequence>,
    /// Whether the batches without an outcome are renumbered from 0 at the next epoch bump.
    rewrite: bool,
}

#[derive(Debug, Clone, Copy)]
struct Open {
    ordinal: u32,
    records: u32,
    base: Sequence,
    /// Whether the batch was renumbered (`ProducerBatch.sequenceHasBeenReset`).
    rewritten: bool,
}

impl TxnPartitionEntry {
    fn index_of(&self, ordinal: u32) -> Option<usize> {
        self.open.iter().position(|open| open.ordinal == ordinal)
    }

    /// Returns the sequence number of the batch's last record, or `None` if the batch is not open.
    fn last_of(&self, ordinal: u32) -> Option<Sequence> {
        let open = self.open.iter().find(|open| open.ordinal == ordinal)?;
        Some(sequence_after(open.base, open.records - 1))
    }

    fn close(&mut self, ordinal: u32) {
        self.open.retain(|open| open.ordinal != ordinal);
    }

    /// Sequence number after the last acknowledged one. Each epoch begins at 0.
    fn expected(&self) -> Sequence {
        self.last_acked.map_or(0, |last| sequence_after(last, 1))
    }

    fn note_acked(&mut self, last: Sequence) {
        // Sequence numbers wrap around: the later of two is less than half the range ahead.
        let is_later = |than: Sequence| (1..1 << 30).contains(&(last.wrapping_sub(than) & 0x7fff_ffff));
        if self.last_acked.is_none_or(is_later) {
            self.last_acked = Some(last);
        }
    }

    /// Renumbers the open batches from 0 (`TxnPartitionEntry.startSequencesAtBeginning`).
    fn start_at_beginning(&mut self, identity: Option<ProducerIdAndEpoch>) {
        let mut next = 0;
        for open in &mut self.open {
            open.base = next;
            open.rewritten = true;
            next = sequence_after(next, open.records);
        }
        self.identity = identity;
        self.next = next;
        self.last_acked = None;
        self.rewrite = false;
        self.unresolved = None;
    }
}

impl Idempotence {
    pub(super) fn new(is_transactional: bool) -> Self {
        Self {
            is_transactional,
            ..Self::default()
        }
    }

    /// The producer's id and epoch, or `None` until a broker has assigned them.
    pub(super) fn identity(&self) -> Option<ProducerIdAndEpoch> {
        self.identity
    }

    pub(super) fn set_identity(&mut self, identity: ProducerIdAndEpoch) {
        self.identity = Some(identity);
    }

    fn numbers(&mut self, partition: u32) -> &mut TxnPartitionEntry {
        let partition = partition as usize;
        if partition >= self.partitions.len() {
            self.partitions.resize_with(partition + 1, TxnPartitionEntry::default);
        }
        &mut self.partitions[partition]
    }

    /// Returns whether the first batch in the partition's queue may be sent
    /// (`RecordAccumulator.shouldStopDrainBatchesForPartition`).
    ///
    /// A new batch waits while batches of an older epoch have no outcome, or while it is unknown whether an expired
    /// batch was written. A retried batch waits until all earlier batches have an outcome. So a partition has only one
    /// batch in flight during a retry, and the order is kept.
    pub(super) fn may_drain(&self, partition: u32, ordinal: u32) -> bool {
        if self.identity.is_none() {
            return false;
        }
        // A partition without an entry has never sent a batch.
        let Some(numbers) = self.partitions.get(partition as usize) else {
            return true;
        };
        match numbers.index_of(ordinal) {
            // The batch is open: it has a sequence number but no outcome. So it is a retry, and must be the oldest.
            Some(index) => index == 0,
            None => {
                let awaits_older_epoch = numbers.identity != self.identity && !numbers.open.is_empty();
                !awaits_older_epoch && numbers.unresolved.is_none()
            }
        }
    }

    /// Returns the batch's sequence number, and assigns the next one if it has none. `None` while the producer has no
    /// id. A batch is identified by its `ordinal`: the number of records appended to the partition before it.
    pub(super) fn number(&mut self, partition: u32, ordinal: u32, records: u32) -> Option<BatchSequence> {
        debug_assert!(records > 0, "an empty batch has no sequence numbers");
        let identity = self.identity?;
        let numbers = self.numbers(partition);
        let base = match numbers.index_of(ordinal) {
            Some(index) => numbers.open[index].base,
            None => {
                // A partition moves to a new id or epoch only once all its earlier batches have an outcome. Its numbers
                // then restart at 0 (`TransactionManager.maybeUpdateProducerIdAndEpoch`).
                if numbers.identity != Some(identity) && numbers.open.is_empty() {
                    numbers.start_at_beginning(Some(identity));
                }
                let base = numbers.next;
                numbers.next = sequence_after(base, records);
                numbers.open.push(Open {
                    ordinal,
                    records,
                    base,
                    rewritten: false,
                });
                base
            }
        };

        // A retried batch keeps the epoch of its partition, which can be older than the producer's.
        let identity = numbers.identity.unwrap_or(identity);
        Some(BatchSequence {
            producer_id: identity.producer_id,
            epoch: identity.epoch,
            base,
        })
    }

    /// Handles a batch that the broker has stored (`TransactionManager.handleCompletedBatch`). `sent_as` has the
    /// sequence number with which the batch was sent, which is still needed if the batch has expired meanwhile.
    pub(super) fn acknowledged(&mut self, partition: u32, ordinal: u32, records: u32, sent_as: Option<BatchSequence>) {
        let Some(sent_as) = sent_as else { return };
        let numbers = self.numbers(partition);
        // An expired batch is no longer tracked. Its numbers count only if they have not restarted in a new epoch.
        let last_of_expired = || {
            let is_same_epoch = numbers
                .identity
                .is_some_and(|id| (id.producer_id, id.epoch) == (sent_as.producer_id, sent_as.epoch));
            if is_same_epoch {
                Some(sequence_after(sent_as.base, records - 1))
            } else {
                None
            }
        };
        // `last_of` knows only the open batches: those that have a sequence number, but no outcome yet.
        if let Some(last) = numbers.last_of(ordinal).or_else(last_of_expired) {
            numbers.note_acked(last);
        }
        numbers.close(ordinal);
    }

    /// Releases the sequence number of a failed batch (`TransactionManager.handleFailedBatch`). That leaves a gap
    /// before the later batches, so an epoch bump is requested if the batch is `known` to be unwritten, or if the error
    /// reports such a gap.
    pub(super) fn failed(&mut self, partition: u32, ordinal: u32, error: ErrorCode, known: bool) {
        let numbers = self.numbers(partition);
        if numbers.index_of(ordinal).is_none() {
            return;
        }
        numbers.close(ordinal);
        let is_gap = matches!(
            error,
            ErrorCode::OutOfOrderSequenceNumber | ErrorCode::UnknownProducerId
        );
        if known || is_gap {
            self.require_bump(partition);
        }
    }

    /// Marks a batch that was given up after several tries, so that it is unknown whether it was written
    /// (`TransactionManager.markSequenceUnresolved`). Must be called before [`Idempotence::failed`].
    pub(super) fn unresolved(&mut self, partition: u32, ordinal: u32) {
        let numbers = self.numbers(partition);
        if let Some(last) = numbers.last_of(ordinal) {
            let after = sequence_after(last, 1);
            numbers.unresolved = Some(numbers.unresolved.map_or(after, |known| known.max(after)));
            if !self.in_doubt.contains(&partition) {
                self.in_doubt.push(partition);
            }
        }
    }

    /// Replaces a batch by smaller ones; `parts` has the number of records of each
    /// (`RecordAccumulator.splitAndReenqueue`).
    pub(super) fn split(&mut self, partition: u32, ordinal: u32, parts: impl Iterator<Item = u32>) {
        let numbers = self.numbers(partition);
        let Some(index) = numbers.index_of(ordinal) else { return };
        let whole = numbers.open.remove(index);
        let mut base = whole.base;
        let mut ordinal = whole.ordinal;
        for (at, records) in (index..).zip(parts) {
            numbers.open.insert(
                at,
                Open {
                    ordinal,
                    records,
                    base,
                    ..whole
                },
            );
            base = sequence_after(base, records);
            // A batch's ordinal is the number of its first record in the partition.
            ordinal += records;
        }
    }

    /// Returns whether a batch can be retried after an error about sequence numbers, or `None` for other errors
    /// (`TransactionManager.canRetry`).
    ///
    /// If an earlier batch is not acknowledged yet, out-of-order is expected, and the batch only waits for the earlier
    /// one. Otherwise there is a real gap, which a new epoch closes.
    pub(super) fn may_retry(&mut self, partition: u32, ordinal: u32, error: ErrorCode) -> Option<bool> {
        let numbers = self.numbers(partition);
        // A batch is open while it has a sequence number but no outcome. Only such a batch can be retried.
        let open = numbers.open.iter().find(|open| open.ordinal == ordinal).copied();
        let base = open.map(|open| open.base);
        let is_renumbered = open.is_some_and(|open| open.rewritten);
        // A batch that was renumbered since it was sent has its new epoch already.
        let needs_new_epoch = match error {
            ErrorCode::UnknownProducerId => !is_renumbered,
            ErrorCode::OutOfOrderSequenceNumber => match numbers.unresolved {
                // An expired batch was in doubt. If the one right after it is out of order, it was not written.
                Some(next) => base == Some(next),
                // The batch directly follows the last acknowledged one, so no earlier batch explains the error.
                None => !is_renumbered && base == Some(numbers.expected()),
            },
            _ => return None,
        };

        if needs_new_epoch {
            // Only the coordinator bumps the epoch of a transactional producer, so the batch fails.
            if self.is_transactional {
                return Some(false);
            }
            self.require_bump(partition);
        }
        Some(open.is_some())
    }

    /// Requests an epoch bump for a partition (`TransactionManager.requestIdempotentEpochBumpForPartition`). The bump
    /// renumbers all batches without an outcome, including those before the failed one. If one of them was written and
    /// its response was lost, it is duplicated. Kafka does the same.
    fn require_bump(&mut self, partition: u32) {
        self.bump_required = true;
        self.numbers(partition).rewrite = true;
    }

    /// Runs before each iteration of the sender. Resolves sequence numbers in doubt
    /// (`TransactionManager.maybeResolveSequences`), then bumps the epoch if needed and returns the new one
    /// (`bumpIdempotentEpochAndResetIdIfNeeded`). If the epochs are exhausted, drops the producer id, and the producer
    /// must request a new one.
    pub(super) fn maybe_bump_epoch(&mut self) -> Option<ProducerEpoch> {
        // A partition is in doubt after a batch has expired that may have been written. That is resolved once all its
        // other batches have an outcome.
        self.in_doubt.retain(|partition| {
            let numbers = &mut self.partitions[*partition as usize];
            if numbers.unresolved.is_some() && numbers.open.is_empty() {
                numbers.unresolved = None;
                // If everything up to `next` is acknowledged, the batch in doubt was written. Otherwise it may have
                // left a gap, so the partition starts again at 0 in a new epoch.
                if numbers.next != numbers.expected() {
                    numbers.rewrite = true;
                    self.bump_required = true;
                }
            }
            numbers.unresolved.is_some()
        });

        // Only the coordinator bumps the epoch of a transactional producer.
        if !std::mem::take(&mut self.bump_required) || self.is_transactional {
            return None;
        }
        self.identity = match self.identity {
            Some(identity) if identity.epoch < LARGEST_EPOCH => Some(ProducerIdAndEpoch {
                epoch: identity.epoch + 1,
                ..identity
            }),
            _ => None,
        };
        let identity = self.identity;
        for numbers in self.partitions.iter_mut().filter(|numbers| numbers.rewrite) {
            numbers.start_at_beginning(identity);
        }
        identity.map(|identity| identity.epoch)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn producer() -> Idempotence {
        let mut idempotence = Idempotence::default();
        idempotence.set_identity(ProducerIdAndEpoch {
            producer_id: 4,
            epoch: 0,
        });
        idempotence
    }

    /// Three batches of two records, all in flight.
    fn three_open() -> Idempotence {
        let mut idempotence = producer();
        for ordinal in [0, 2, 4] {
            assert!(idempotence.may_drain(0, ordinal));
            assert_eq!(number(&mut idempotence, ordinal), (0, ordinal));
        }
        idempotence
    }

    fn number(idempotence: &mut Idempotence, ordinal: u32) -> (ProducerEpoch, Sequence) {
        let number = idempotence.number(0, ordinal, 2).unwrap();
        (number.epoch, number.base)
    }

    #[test]
    fn no_batch_is_sent_before_the_producer_has_an_id() {
        let mut idempotence = Idempotence::default();
        assert!(!idempotence.may_drain(0, 0));
        assert_eq!(idempotence.number(0, 0, 1), None);
    }

    #[test]
    fn a_retried_batch_keeps_its_sequence_number() {
        let mut idempotence = three_open();
        assert_eq!(number(&mut idempotence, 2), (0, 2));
        assert_eq!(number(&mut idempotence, 6), (0, 6));
    }

    #[test]
    fn only_the_first_open_batch_is_retried() {
        let mut idempotence = three_open();
        assert!(idempotence.may_drain(0, 0) && !idempotence.may_drain(0, 2));
        idempotence.acknowledged(0, 0, 2, sent(0, 0));
        assert!(idempotence.may_drain(0, 2) && !idempotence.may_drain(0, 4));
    }

    fn sent(epoch: ProducerEpoch, base: Sequence) -> Option<BatchSequence> {
        Some(BatchSequence {
            producer_id: 4,
            epoch,
            base,
        })
    }

    #[test]
    fn an_out_of_order_batch_behind_an_open_one_is_retried_in_the_same_epoch() {
        let mut idempotence = three_open();
        let error = ErrorCode::OutOfOrderSequenceNumber;
        assert_eq!(idempotence.may_retry(0, 2, error), Some(true));
        assert_eq!(idempotence.maybe_bump_epoch(), None);
    }

    #[test]
    fn a_real_gap_begins_a_new_epoch_and_renumbers_open_batches() {
        let mut idempotence = three_open();
        idempotence.acknowledged(0, 0, 2, sent(0, 0));
        let error = ErrorCode::OutOfOrderSequenceNumber;
        assert_eq!(idempotence.may_retry(0, 2, error), Some(true));
        assert_eq!(idempotence.maybe_bump_epoch(), Some(1));
        assert_eq!(
            (number(&mut idempotence, 2), number(&mut idempotence, 4)),
            ((1, 0), (1, 2))
        );
        assert_eq!(
            idempotence.may_retry(0, 4, error),
            Some(true),
            "an answer to its old number"
        );
        assert_eq!(idempotence.maybe_bump_epoch(), None);
        assert_eq!(number(&mut idempotence, 6), (1, 4));
    }

    #[test]
    fn open_batches_of_another_partition_keep_their_old_epoch() {
        let mut idempotence = three_open();
        assert!(idempotence.number(1, 0, 1).is_some());
        idempotence.failed(1, 0, ErrorCode::InvalidRequest, true);
        assert_eq!(idempotence.maybe_bump_epoch(), Some(1));
        assert_eq!(number(&mut idempotence, 2), (0, 2), "sent again as it was");
        assert!(!idempotence.may_drain(0, 6), "a new one would overtake");
        for ordinal in [0, 2, 4] {
            idempotence.acknowledged(0, ordinal, 2, sent(0, ordinal));
        }
        assert!(idempotence.may_drain(0, 6));
        assert_eq!(number(&mut idempotence, 6), (1, 0));
    }

    #[test]
    fn a_batch_in_doubt_is_resolved_once_no_batch_is_open() {
        let given_up_first = || {
            let mut idempotence = three_open();
            idempotence.unresolved(0, 0);
            idempotence.failed(0, 0, ErrorCode::RequestTimedOut, false);
            assert!(!idempotence.may_drain(0, 6), "nothing new meanwhile");
            assert!(idempotence.may_drain(0, 2));
            assert_eq!(idempotence.maybe_bump_epoch(), None);
            idempotence
        };
        let mut written = given_up_first();
        written.acknowledged(0, 2, 2, sent(0, 2));
        written.acknowledged(0, 4, 2, sent(0, 4));
        assert_eq!(written.maybe_bump_epoch(), None, "later ones were written, so it was");
        assert_eq!(number(&mut written, 6), (0, 6));

        let mut lost = given_up_first();
        let error = ErrorCode::OutOfOrderSequenceNumber;
        assert_eq!(lost.may_retry(0, 4, error), Some(true));
        assert_eq!(lost.maybe_bump_epoch(), None, "the one behind the doubtful one tells");
        assert_eq!(lost.may_retry(0, 2, error), Some(true));
        assert_eq!(lost.maybe_bump_epoch(), Some(1));
        assert_eq!(number(&mut lost, 2), (1, 0));

        let mut all_given_up = given_up_first();
        for ordinal in [2, 4] {
            all_given_up.unresolved(0, ordinal);
            all_given_up.failed(0, ordinal, ErrorCode::RequestTimedOut, false);
        }
        assert_eq!(all_given_up.maybe_bump_epoch(), Some(1));
        assert_eq!(number(&mut all_given_up, 6), (1, 0));
    }

    #[test]
    fn an_acknowledgement_after_the_batch_was_given_up_still_counts() {
        let mut idempotence = producer();
        assert_eq!(number(&mut idempotence, 0), (0, 0));
        idempotence.unresolved(0, 0);
        idempotence.failed(0, 0, ErrorCode::RequestTimedOut, false);
        idempotence.acknowledged(0, 0, 2, sent(0, 0));
        assert_eq!(idempotence.maybe_bump_epoch(), None);
        assert_eq!(number(&mut idempotence, 2), (0, 2));
    }

    #[test]
    fn a_split_keeps_the_sequence_numbers() {
        let mut idempotence = three_open();
        idempotence.split(0, 2, [1, 1].into_iter());
        assert!(!idempotence.may_drain(0, 3));
        idempotence.acknowledged(0, 0, 2, sent(0, 0));
        idempotence.acknowledged(0, 2, 1, sent(0, 2));
        assert_eq!(idempotence.number(0, 3, 1).map(|number| number.base), Some(3));
    }

    #[test]
    fn the_largest_epoch_is_followed_by_a_new_producer_id() {
        let mut idempotence = producer();
        idempotence.set_identity(ProducerIdAndEpoch {
            producer_id: 4,
            epoch: LARGEST_EPOCH,
        });
        assert!(idempotence.number(0, 0, 1).is_some());
        idempotence.failed(0, 0, ErrorCode::InvalidRequest, true);
        assert_eq!(idempotence.maybe_bump_epoch(), None);
        assert_eq!(idempotence.identity(), None);
    }
}
