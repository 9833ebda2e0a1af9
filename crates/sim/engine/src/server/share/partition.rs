//! A share group's state of one partition (`SharePartition`).

use super::{RecordState, ShareState, SharedRecord, Transition};
use crate::base::{ErrorCode, LeaderEpoch, Micros, Offset};
use crate::log::LogEntry;
use crate::trace::ShareStep;
use crate::wire::{AcknowledgeType, AcknowledgementBatch, AcquireMode, AcquiredRecords, ShareConfig, ShareMember};
use std::collections::VecDeque;

/// A share group's state of one partition. All records before `start` are finished, and none from `end` on was ever
/// acquired. Bounded: at most [`ShareConfig::max_record_locks`] records lie between.
#[derive(Debug, Clone)]
pub struct SharePartition {
    config: ShareConfig,
    leader_epoch: LeaderEpoch,
    start: Offset,
    /// The start offset at the time the state was last written.
    described_start: Option<Offset>,
    records: VecDeque<SharedRecord>,
}

/// Limits of an acquisition.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct AcquireLimits {
    /// Only records below this offset may be acquired.
    pub up_to: Offset,
    /// `max.poll.records`.
    pub max_records: u32,
    /// Whether `max_records` may split a batch.
    pub mode: AcquireMode,
}

impl SharePartition {
    /// The state of a partition that the group starts to read at `start`.
    pub fn new(config: ShareConfig, leader_epoch: LeaderEpoch, start: Offset) -> Self {
        Self {
            config,
            leader_epoch,
            start,
            described_start: None,
            records: VecDeque::new(),
        }
    }

    /// Restores the state written by an earlier leader. No record is acquired.
    pub fn restored(config: ShareConfig, leader_epoch: LeaderEpoch, written: &ShareState) -> Self {
        let records = written.records.iter().map(|record| SharedRecord {
            batch: written.start,
            is_in_transition: false,
            ..*record
        });
        Self {
            config,
            leader_epoch,
            start: written.start,
            described_start: None,
            records: records.collect(),
        }
    }

    /// Applies changed settings of the group.
    pub fn configure(&mut self, config: ShareConfig) {
        self.config = config;
    }

    /// The start offset that Kafka's tools show. It is the start offset in the last written state, before it advanced
    /// past the records finished by that write. `None` until a state is written.
    pub(crate) fn described_start(&self) -> Option<Offset> {
        self.described_start
    }

    /// Epoch of the leader that holds this state.
    pub fn leader_epoch(&self) -> LeaderEpoch {
        self.leader_epoch
    }

    /// Keeps the state for a new epoch of the same leader.
    pub(crate) fn set_leader_epoch(&mut self, epoch: LeaderEpoch) {
        self.leader_epoch = epoch;
    }

    /// The share-partition start offset: all earlier records are acknowledged or archived.
    pub fn start(&self) -> Offset {
        self.start
    }

    /// The offset after the last record that was ever acquired.
    pub fn end(&self) -> Offset {
        self.start + self.records.len() as u64
    }

    /// The records between the start offset and the end offset, with their offsets.
    pub fn records(&self) -> impl Iterator<Item = (Offset, &SharedRecord)> {
        self.start.until(Offset::MAX).zip(&self.records)
    }

    /// The next offset to read: the first available record, or the end (`nextFetchOffset`).
    pub(crate) fn next_fetch_offset(&self) -> Offset {
        let available = self.records.iter().position(SharedRecord::is_acquirable);
        self.start + available.unwrap_or(self.records.len()) as u64
    }

    /// Whether records can be acquired: some are available again, or the limit on record locks is not reached
    /// (`canAcquireRecords`).
    pub(crate) fn can_acquire(&self) -> bool {
        self.free_capacity() > 0 || self.next_fetch_offset() < self.end()
    }

    fn free_capacity(&self) -> u64 {
        u64::from(self.config.max_record_locks).saturating_sub(self.records.len() as u64)
    }

    /// Acquires released and new records of the batches in `entries` for `member`. No further batch is started once
    /// `max_records` is reached, and by default no batch is split ([`AcquireMode`]).
    ///
    /// From half the delivery count limit on, a batch shrinks with each delivery: to a half, a quarter, and finally
    /// single records. This isolates a poison record (`acquire`, `throttleRecordsDelivery`).
    pub fn acquire(
        &mut self,
        member: ShareMember,
        entries: &[LogEntry],
        limits: AcquireLimits,
        now: Micros,
    ) -> Vec<AcquiredRecords> {
        let max_records = limits.max_records as usize;
        let max_acquired = match limits.mode {
            AcquireMode::BatchOptimized => usize::MAX,
            AcquireMode::RecordLimit => max_records,
        };
        let mut acquired = Vec::new();
        // The offsets between `scanned_to` and the next record in the log have no record, and are archived.
        let mut scanned_to = self.next_fetch_offset();
        for entry in entries {
            if acquired.len() >= max_records {
                break;
            }
            for offsets in entry.offset_ranges() {
                self.archive_missing(scanned_to..offsets.start);
                scanned_to = offsets.end;
                let first = offsets.start.max(self.start);
                let end = offsets.end.min(limits.up_to);
                let before = acquired.len();

                // Released records come first, and then those beyond `self.end()`, which were never acquired.
                let mut has_capacity = self.acquire_again(member, (first, end), now, max_acquired, &mut acquired);
                if has_capacity && end > self.end() {
                    let new = (first.max(self.end()), end);
                    has_capacity = self.acquire_new(member, new, now, max_acquired, &mut acquired);
                }
                // Keep the ids of the records, because the log may lose them before they are finished.
                self.identify(&acquired[before..], entry);
                if !has_capacity {
                    return self.ranges(&acquired);
                }
            }
            // A batch can also end with offsets that have no record.
            self.archive_missing(scanned_to..entry.end_offset().min(limits.up_to));
            scanned_to = entry.end_offset();
        }
        self.ranges(&acquired)
    }

    /// Stores the identities of acquired records, because the log may lose them before they are finished.
    fn identify(&mut self, offsets: &[Offset], entry: &LogEntry) {
        for &offset in offsets {
            self.record_mut(offset).id = entry.record_at(offset).map(|(_, record)| record.id());
        }
    }

    /// Archives offsets that have no record: transaction markers, compaction gaps, and records deleted by retention
    /// (`SharePartition.updateCacheAndOffsets`). Acquired records stay as they are.
    pub(crate) fn archive_missing(&mut self, offsets: std::ops::Range<Offset>) {
        if offsets.end <= offsets.start.max(self.start) {
            return;
        }
        for offset in offsets.start.max(self.start).until(offsets.end.min(self.end())) {
            let record = self.record_mut(offset);
            if record.state == RecordState::Available {
                record.state = RecordState::Archived;
            }
        }
        self.move_start();
        // The start offset can jump over the missing offsets beyond `self.end()` only if no record is in flight before
        // them. Otherwise they are appended as archived.
        match self.records.back().copied() {
            None => self.start = self.start.max(offsets.end),
            Some(last) => {
                let archived = SharedRecord {
                    state: RecordState::Archived,
                    id: None,
                    ..last
                };
                let length = (offsets.end.max(self.end()) - self.start).offsets() as usize;
                self.records.resize(length, archived);
            }
        }
    }

    /// Acquires released records, up to `max_acquired` in total. Returns `false` if a limit was reached.
    fn acquire_again(
        &mut self,
        member: ShareMember,
        (first, end): (Offset, Offset),
        now: Micros,
        max_acquired: usize,
        acquired: &mut Vec<Offset>,
    ) -> bool {
        let mut offset = first;
        let end = end.min(self.end());
        while offset < end {
            // Take the records that were first acquired together. If they have been delivered often, `allowed` permits
            // only some of them, which isolates a poison record.
            let batch = self.record(offset).batch;
            let batch_end = offset
                .until(end)
                .find(|next| self.record(*next).batch != batch)
                .unwrap_or(end);
            let available: Vec<Offset> = offset
                .until(batch_end)
                .filter(|offset| self.record(*offset).is_acquirable())
                .collect();
            offset = batch_end;

            let max_delivery_count = available.iter().map(|offset| self.record(*offset).delivery_count).max();
            let allowed = self.allowed(available.len(), max_delivery_count.unwrap_or(0));
            let allowed = allowed.min(max_acquired - acquired.len());
            for offset in &available[..allowed] {
                self.lock(*offset, member, now);
                acquired.push(*offset);
            }
            if allowed < available.len() {
                return false;
            }
        }
        true
    }

    /// How many of these records may be delivered together, given the highest delivery count among them.
    fn allowed(&self, records: usize, delivery_count: u16) -> usize {
        let limit = self.config.delivery_count_limit;
        let threshold = limit.div_ceil(2).max(2);
        if delivery_count < threshold || limit <= 2 {
            records
        } else if delivery_count + 1 >= limit {
            records.min(1)
        } else {
            (records >> (delivery_count - threshold + 1)).max(1).min(records)
        }
    }

    /// Acquires records from `first` to `end` that were never delivered, and adds their offsets to `acquired`. Returns
    /// `false` if `max_acquired` or the limit on record locks has left some out.
    fn acquire_new(
        &mut self,
        member: ShareMember,
        (first, end): (Offset, Offset),
        now: Micros,
        max_acquired: usize,
        acquired: &mut Vec<Offset>,
    ) -> bool {
        // Offsets before `first` that are no longer in the log are skipped, or filled with this archived record. The
        // new records start as copies of it, and `lock` then marks them as acquired.
        let record = SharedRecord {
            state: RecordState::Archived,
            delivery_count: 0,
            member,
            locked_until_us: 0,
            id: None,
            batch: first,
            is_in_transition: false,
        };
        if self.records.is_empty() {
            self.start = first;
        }
        while self.end() < first {
            self.records.push_back(record);
        }
        debug_assert_eq!(self.end(), first, "new records follow those in flight");
        let taken = (end - first)
            .offsets()
            .min(self.free_capacity())
            .min((max_acquired - acquired.len()) as u64);
        for offset in first.until(first + taken) {
            self.records.push_back(record);
            self.lock(offset, member, now);
            acquired.push(offset);
        }
        taken == (end - first).offsets()
    }

    fn lock(&mut self, offset: Offset, member: ShareMember, now: Micros) {
        let locked_until_us = now + self.config.record_lock_duration_us;
        let record = self.record_mut(offset);
        debug_assert!(
            record.state != RecordState::Acquired,
            "one member at a time holds a record"
        );
        record.state = RecordState::Acquired;
        record.delivery_count = record.delivery_count.saturating_add(1);
        record.member = member;
        record.locked_until_us = locked_until_us;
    }

    /// Applies a member's acknowledgements, all or none. Call [`Self::complete_transitions`] once they are written.
    ///
    /// # Errors
    /// `INVALID_RECORD_STATE` for a record that the member does not hold, `INVALID_REQUEST` for one
    /// that was never acquired.
    pub fn acknowledge(
        &mut self,
        member: ShareMember,
        batches: &[AcknowledgementBatch],
        now: Micros,
    ) -> Result<Vec<Transition>, ErrorCode> {
        for batch in batches {
            self.check(member, batch)?;
        }
        let before = self.start;
        let mut transitions = Vec::new();
        for batch in batches {
            for offset in batch.first.max(self.start).until(batch.last + 1) {
                self.settle(offset, batch.kind, now, &mut transitions);
            }
        }
        if !transitions.is_empty() {
            // Kafka's tools show the start offset as it was before this write advanced it.
            self.described_start = Some(before);
        }
        self.move_start();
        Ok(transitions)
    }

    /// Lets fetches acquire the records that were just released. Returns whether the last write moved the start offset.
    pub(crate) fn complete_transitions(&mut self) -> bool {
        for record in &mut self.records {
            record.is_in_transition = false;
        }
        self.described_start.is_some_and(|before| before < self.start)
    }

    /// Checks that `member` holds every record of `batch`. Offsets before the start offset are finished, and are
    /// ignored.
    fn check(&self, member: ShareMember, batch: &AcknowledgementBatch) -> Result<(), ErrorCode> {
        if batch.first > batch.last || batch.last >= self.end() {
            return Err(ErrorCode::InvalidRequest);
        }
        let mut offsets = batch.first.max(self.start).until(batch.last + 1);
        let has_all = offsets.all(|offset| {
            let record = self.record(offset);
            record.state == RecordState::Acquired && record.member == member
        });
        if has_all {
            Ok(())
        } else {
            Err(ErrorCode::InvalidRecordState)
        }
    }

    /// Applies one acknowledgement to the record at `offset`, and adds the change to `transitions`.
    fn settle(&mut self, offset: Offset, kind: AcknowledgeType, now: Micros, transitions: &mut Vec<Transition>) {
        let lock_duration_us = self.config.record_lock_duration_us;
        let record = self.record_mut(offset);
        match kind {
            AcknowledgeType::Accept => {
                record.state = RecordState::Acknowledged;
                self.note(ShareStep::Accepted, offset, transitions);
            }
            AcknowledgeType::Reject => {
                self.give_up(offset);
                self.note(ShareStep::Rejected, offset, transitions);
            }
            AcknowledgeType::Renew => {
                record.locked_until_us = now + lock_duration_us;
                self.note(ShareStep::Renewed, offset, transitions);
            }
            AcknowledgeType::Release => {
                // The record cannot be acquired again until its release has been written.
                record.is_in_transition = true;
                self.give_back(offset, ShareStep::Released, transitions);
            }
        }
    }

    /// Makes the record available again, or archives it at the delivery count limit. `step` says why it is released.
    /// The release is added to `transitions` even if the record is then archived.
    fn give_back(&mut self, offset: Offset, step: ShareStep, transitions: &mut Vec<Transition>) {
        let limit = self.config.delivery_count_limit;
        let record = self.record_mut(offset);
        debug_assert_eq!(
            record.state,
            RecordState::Acquired,
            "only an acquired record is released"
        );
        let was_last_delivery = record.delivery_count >= limit;
        record.state = RecordState::Available;
        self.note(step, offset, transitions);
        if was_last_delivery {
            self.give_up(offset);
            self.note(ShareStep::Archived, offset, transitions);
        }
    }

    /// Ends the deliveries of a record. With a dead-letter topic, it holds the start offset until [`Self::archive`].
    fn give_up(&mut self, offset: Offset) {
        self.record_mut(offset).state = if self.config.dead_letter_topic.is_empty() {
            RecordState::Archived
        } else {
            RecordState::Archiving
        };
    }

    /// Archives records whose dead letters were written, or have failed for good (`initiateDLQAndArchive`). Returns
    /// whether the start offset has moved.
    pub(crate) fn archive(&mut self, offsets: impl Iterator<Item = Offset>) -> bool {
        let before = self.start;
        for offset in offsets {
            if (before..self.end()).contains(&offset) && self.record(offset).state == RecordState::Archiving {
                self.record_mut(offset).state = RecordState::Archived;
                self.described_start = Some(before);
            }
        }
        self.move_start();
        self.start > before
    }

    /// Releases records whose lock has expired.
    pub(crate) fn expire_locks(&mut self, now: Micros) -> Vec<Transition> {
        self.give_back_where(ShareStep::LockExpired, |record| record.locked_until_us <= now)
    }

    /// Releases all records of a member whose share session or connection has ended (`releaseAcquiredRecords`).
    pub(crate) fn release_member(&mut self, member: ShareMember) -> Vec<Transition> {
        self.give_back_where(ShareStep::SessionEnded, |record| record.member == member)
    }

    fn give_back_where(&mut self, step: ShareStep, is_selected: impl Fn(&SharedRecord) -> bool) -> Vec<Transition> {
        let mut transitions = Vec::new();
        for offset in self.start.until(self.end()) {
            let record = self.record(offset);
            if record.state == RecordState::Acquired && is_selected(record) {
                self.give_back(offset, step, &mut transitions);
            }
        }
        if !transitions.is_empty() {
            self.described_start = Some(self.start);
        }
        self.move_start();
        transitions
    }

    /// When the next lock expires.
    pub(crate) fn next_expiry(&self) -> Option<Micros> {
        let acquired = self
            .records
            .iter()
            .filter(|record| record.state == RecordState::Acquired);
        acquired.map(|record| record.locked_until_us).min()
    }

    /// Advances the start offset past acknowledged and archived records (`maybeUpdateCachedStateAndOffsets`).
    fn move_start(&mut self) {
        while self.records.front().is_some_and(SharedRecord::is_finished) {
            self.records.pop_front();
            self.start += 1;
        }
    }

    /// Reports that `step` has happened to the record at `offset`. A transition covers consecutive records of one
    /// member, so this extends the last one with the same step if it can, or else starts a new one.
    fn note(&self, step: ShareStep, offset: Offset, transitions: &mut Vec<Transition>) {
        let record = self.record(offset);
        // A transition lists the ids of the records that will not be delivered again.
        let is_given_up = matches!(step, ShareStep::Rejected | ShareStep::Archived);
        let given_up = if is_given_up { record.id } else { None };

        let same = transitions.iter_mut().rev().find(|known| known.step == step);
        if let Some(known) = same
            && known.first + u64::from(known.records) == offset
            && known.member == record.member
        {
            known.records += 1;
            known.delivery_count = known.delivery_count.max(record.delivery_count);
            known.given_up.extend(given_up);
            return;
        }
        transitions.push(Transition {
            step,
            first: offset,
            records: 1,
            delivery_count: record.delivery_count,
            member: record.member,
            given_up: Vec::from_iter(given_up),
        });
    }

    /// Groups consecutive offsets with the same delivery count, for the response.
    fn ranges(&self, offsets: &[Offset]) -> Vec<AcquiredRecords> {
        let mut ranges: Vec<AcquiredRecords> = Vec::new();
        for offset in offsets {
            let delivery_count = self.record(*offset).delivery_count;
            match ranges.last_mut() {
                Some(range) if range.last + 1 == *offset && range.delivery_count == delivery_count => {
                    range.last = *offset;
                }
                _ => ranges.push(AcquiredRecords {
                    first: *offset,
                    last: *offset,
                    delivery_count,
                }),
            }
        }
        ranges
    }

    /// Returns the record at `offset`, which must be between the start offset and the end offset.
    fn record(&self, offset: Offset) -> &SharedRecord {
        &self.records[(offset - self.start).offsets() as usize]
    }

    fn record_mut(&mut self, offset: Offset) -> &mut SharedRecord {
        let index = (offset - self.start).offsets() as usize;
        &mut self.records[index]
    }
}
