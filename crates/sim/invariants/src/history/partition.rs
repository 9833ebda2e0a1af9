//! The history of one partition: its committed records, and what Kafka allows to be lost or removed.

use super::promise::DurabilityGuarantee;
use super::removal::Removal;
use crate::Waiver;
use crate::script::TopicScript;
use partitura_engine::base::{BrokerId, BrokerSet, KeyId, LeaderEpoch, Micros, Offset};
use partitura_engine::log::{Batch, LogEntry, Record};
use partitura_engine::server::broker::Replica;
use std::sync::Arc;

/// The history of one partition.
#[derive(Debug, Clone)]
pub(crate) struct PartitionHistory {
    pub(super) topic: Arc<str>,
    pub(super) script: TopicScript,
    /// All batches below the highest high watermark that any leader has reached.
    committed: Vec<LogEntry>,
    /// Number of committed batches that [`PartitionHistory::take_unread`] has returned.
    taken_batches: usize,
    /// Whether committed records were lost in the last step, which Kafka allowed.
    pub(super) cut: bool,
    /// Whether committed records were ever lost.
    has_lost: bool,
    /// The first committed offset that the history lacks, because the leader had removed the record before the checker
    /// saw it.
    unseen: Option<Offset>,
    /// The highest log start offset of any replica, as far as retention and `delete-records` justify it. A follower may
    /// keep divergent records before this offset, because its leader has forgotten those epochs.
    deleted_before: Offset,
    /// The highest offset that `delete-records` was called with, among the calls that were not beyond the high
    /// watermark.
    delete_requested_before: Offset,
    has_missed_marker: bool,
    /// Whether an action has asked to delete the partition's topic, and a controller has done so.
    pub(super) is_deleted: bool,
    /// The highest leader epoch in which a broker has led the partition.
    pub(super) epoch: LeaderEpoch,
    /// The latest withdrawn ISR expansion: the leader, its partition epoch, and the replicas that it proposed and then
    /// dropped.
    pub(super) withdrawn: Option<(BrokerId, u32, BrokerSet)>,
    pub(super) promise: DurabilityGuarantee,
    pub(super) removal: Removal,
}

impl PartitionHistory {
    /// Creates the history of a partition without committed records. `script` has the settings and actions that weaken
    /// the guarantees of its topic, and `promise` tracks whether a new leader must have all committed records.
    pub(super) fn new(topic: Arc<str>, script: TopicScript, promise: DurabilityGuarantee) -> Self {
        Self {
            topic,
            script,
            committed: Vec::new(),
            taken_batches: 0,
            cut: false,
            has_lost: false,
            unseen: None,
            deleted_before: Offset::ZERO,
            delete_requested_before: Offset::ZERO,
            has_missed_marker: false,
            is_deleted: false,
            epoch: 0,
            withdrawn: None,
            promise,
            removal: Removal::default(),
        }
    }

    pub(crate) fn topic(&self) -> &str {
        &self.topic
    }

    /// The storm's settings and actions for this partition's topic.
    pub(crate) fn script(&self) -> &TopicScript {
        &self.script
    }

    /// All committed batches, ascending.
    pub(crate) fn committed(&self) -> &[LogEntry] {
        &self.committed
    }

    /// Returns the committed batches that overlap the offsets `from..to`.
    pub(crate) fn committed_between(&self, from: Offset, to: Offset) -> impl Iterator<Item = &LogEntry> {
        let index = self.committed.partition_point(|entry| entry.end_offset() <= from);
        let entries = self.committed[index..].iter();
        entries.take_while(move |entry| entry.base_offset.max(from) < to)
    }

    /// The committed batch with this offset.
    pub(crate) fn committed_at(&self, offset: Offset) -> Option<&LogEntry> {
        self.committed_between(offset, offset + 1).next()
    }

    /// The committed record at an offset.
    pub(crate) fn record_at(&self, offset: Offset) -> Option<&Record> {
        Some(self.committed_at(offset)?.record_at(offset)?.1)
    }

    /// The offset after the last committed record.
    pub(crate) fn committed_end(&self) -> Offset {
        self.committed.last().map_or(Offset::ZERO, LogEntry::end_offset)
    }

    /// Whether committed records were lost in the last step, which Kafka allowed.
    pub(crate) fn has_just_lost_records(&self) -> bool {
        self.cut
    }

    /// Whether committed records of this partition were ever lost.
    pub(crate) fn has_lost(&self) -> bool {
        self.has_lost
    }

    /// The first committed offset that the history lacks, because the leader had removed the record before the checker
    /// saw it. `None` if the history is complete.
    pub(crate) fn unseen(&self) -> Option<Offset> {
        self.unseen
    }

    /// The highest leader epoch in which a broker has led the partition.
    pub(crate) fn epoch(&self) -> LeaderEpoch {
        self.epoch
    }

    /// The durability guarantee, which says whether the next leader must have all committed records.
    pub(crate) fn promise(&self) -> &DurabilityGuarantee {
        &self.promise
    }

    /// Returns the waiver under which committed records were lost, or may be lost from now on. `None` if the partition
    /// must have them all.
    pub(crate) fn loss(&self) -> Option<Waiver> {
        self.promise.void()
    }

    /// Returns the waiver, if any, under which the replicas may disagree on which transactions are open, committed or
    /// aborted.
    pub(crate) fn transaction_waiver(&self) -> Option<Waiver> {
        self.loss().or(self.has_missed_marker.then_some(Waiver::MissedMarker))
    }

    /// Returns the replicas that `leader` has proposed for the ISR in its current partition epoch, and has since
    /// dropped from the proposal.
    pub(crate) fn withdrawn_by(&self, leader: BrokerId, replica: &Replica) -> BrokerSet {
        let is_now = |(by, epoch, _): &(BrokerId, u32, BrokerSet)| (*by, *epoch) == (leader, replica.partition_epoch());
        self.withdrawn.filter(is_now).map_or_default(|(.., set)| set)
    }

    /// The tracker of which records retention and compaction may remove.
    pub(crate) fn removal(&self) -> &Removal {
        &self.removal
    }

    /// The offset before which some replica has legitimately deleted the records, by retention or `delete-records`.
    pub(crate) fn deleted_before(&self) -> Offset {
        self.deleted_before
    }

    /// Whether retention, compaction or `delete-records` may have removed the committed record at this offset.
    pub(crate) fn may_have_removed(&self, offset: Offset, now: Micros) -> bool {
        let may_compact = |entry: &LogEntry| {
            let record = entry.record_at(offset);
            record.is_some_and(|(index, _)| self.removal.may_compact(entry, index, &self.script.log, now))
        };
        offset < self.deleted_before || self.committed_at(offset).is_some_and(may_compact)
    }

    /// Returns every offset at which a record is committed, including duplicates. `record` is its subject and sequence
    /// number.
    pub(crate) fn offsets_of(&self, record: (KeyId, u32)) -> impl Iterator<Item = Offset> {
        let records = self.committed.iter().flat_map(LogEntry::records);
        records.filter_map(move |(offset, own)| ((own.subject, own.sequence) == record).then_some(offset))
    }

    /// Returns how many committed batches, counted from the first, the replica's log agrees with.
    pub(crate) fn agreed_with(&self, replica: &Replica) -> usize {
        let mut theirs = replica.log.entries_from(Offset::ZERO).peekable();
        let agrees = |ours: &&LogEntry| {
            while theirs.next_if(|entry| entry.end_offset() <= ours.base_offset).is_some() {}
            self.has_or_removed(theirs.peek().copied(), ours, replica)
        };
        self.committed.iter().take_while(agrees).count()
    }

    /// Whether the replica has all committed batches, judged by the last one.
    pub(crate) fn is_complete(&self, replica: &Replica) -> bool {
        self.committed.last().is_none_or(|last| self.has(replica, last))
    }

    /// Whether the replica has the batch, or had it before retention or compaction.
    pub(crate) fn has(&self, replica: &Replica, entry: &LogEntry) -> bool {
        self.has_or_removed(replica.log.entries_from(entry.base_offset).next(), entry, replica)
    }

    /// Whether the replica has `entry`, or may have removed it by retention or compaction. `next` is the replica's
    /// first batch that ends after the start of `entry`. The invariant `compaction-keeps-latest` checks the gaps in a
    /// compacted log.
    fn has_or_removed(&self, next: Option<&LogEntry>, entry: &LogEntry, replica: &Replica) -> bool {
        let is_reached = entry.end_offset() <= replica.log.end();
        if is_reached && entry.end_offset() <= self.deleted_before {
            return true;
        }
        match next.filter(|next| next.base_offset < entry.end_offset()) {
            Some(next) => is_same(next, entry),
            None => is_reached && self.script.log.cleanup.compact,
        }
    }

    /// The batches that were committed since the last call.
    pub(super) fn take_unread(&mut self) -> Vec<LogEntry> {
        let from = std::mem::replace(&mut self.taken_batches, self.committed.len());
        self.committed[from..].to_vec()
    }

    /// Updates the topic's settings and actions from `script`, and records the `delete-records` calls made at `now`.
    /// `index` is the number of this partition.
    pub(super) fn follow(&mut self, script: &TopicScript, index: u16, now: Micros) {
        self.script = script.clone();
        for (at, partition, offset) in &script.deletions {
            // Kafka refuses an offset beyond the high watermark (`Partition.deleteRecordsOnLeader`).
            if (*at, *partition) == (now, index) && *offset <= self.committed_end() && script.log.cleanup.delete {
                self.delete_requested_before = self.delete_requested_before.max(*offset);
            }
        }
    }

    /// Adds the leader's records below `high_watermark` to the committed records. `was_paused` means that the leader
    /// has handled many inputs in this step, so it may have committed and removed records that the history never sees.
    pub(super) fn commit(&mut self, leader: &Replica, high_watermark: Offset, was_paused: bool) {
        let mut end = self.committed_end();
        if high_watermark <= end {
            return;
        }

        // `unseen` is the first committed offset whose record the leader removed before the history could copy it.
        let has_deleted_unseen = leader.log.start() > end && self.loss().is_some();
        let mut unseen = has_deleted_unseen.then_some(end);
        let new = leader.log.entries_from(end);
        for entry in new.take_while(|entry| entry.end_offset() <= high_watermark) {
            let batch = &entry.batch;
            // Compaction may have removed whole batches, which leaves a gap, or some records of a batch.
            let is_whole = batch.marker().is_some() || batch.len() == batch.offsets();
            if entry.base_offset > end || !is_whole {
                unseen.get_or_insert(end);
            }
            end = entry.end_offset();
            self.committed.push(entry.clone());
        }
        // The leader's batches end before its high watermark, so the history lacks the rest.
        if end < high_watermark {
            unseen.get_or_insert(end);
        }

        if let Some(offset) = unseen {
            self.unseen.get_or_insert(offset);
            let log = &self.script.log;
            let removes_records = log.cleanup.compact || log.retention.0.is_some() || log.retention_bytes.0.is_some();
            if was_paused && removes_records {
                // The history can no longer tell a removed record from a lost one, so losses are waived from now on.
                self.promise.break_off(Waiver::Paused);
            }
        }
    }

    /// Handles a high watermark advance to `to` by a stale leader that does not know of its successor yet. The
    /// successor must have the records, unless a waiver such as a lost disk applies. In that case, records that it
    /// lacks count as lost, although no log of the new epoch ever had them. `was_paused` is as in [`Self::commit`].
    pub(super) fn commit_late(&mut self, former: &Replica, to: Offset, successor: Option<&Replica>, was_paused: bool) {
        let is_lost = |successor| {
            // Look at the batches that are new to the history, but at least at the last one below `to`: the successor
            // may already have committed other records at these offsets.
            let new = former.log.entries_from(self.committed_end().min(to.saturating_sub(1)));
            new.take_while(|entry| entry.end_offset() <= to)
                .any(|entry| !self.has(successor, entry))
        };
        if let Some(why) = self.promise.waiver()
            && successor.is_some_and(is_lost)
        {
            self.lose(why);
        } else if self.loss().is_none() {
            self.commit(former, to, was_paused);
        }
    }

    /// Drops the committed records that a new leader lacks from the history, and marks them as lost. Does nothing
    /// unless a waiver allows the loss.
    pub(super) fn forget_lost(&mut self, leader: &Replica) {
        let Some(why) = self.promise.waiver() else { return };
        // The number of committed batches, from the first, that the leader has or may have removed.
        let agreed = self.agreed_with(leader);
        // `agreed_with` accepts anything at offsets that the previous leader had deleted, but the new one may have
        // divergent records there. If its cleaner has removed them, its leader epochs still show this: in its log, the
        // epoch of the committed batch (`ours`) ends before that batch.
        let is_replaced = |ours: &LogEntry| match stored_at(leader, ours.base_offset) {
            Some(theirs) => !is_same(theirs, ours),
            None => {
                (leader.log.end_offset_for(ours.leader_epoch)).is_some_and(|end| end.end_offset <= ours.base_offset)
            }
        };
        let agreed = self.committed[..agreed].iter().position(is_replaced).unwrap_or(agreed);
        if agreed < self.committed.len() {
            self.committed.truncate(agreed);
            self.taken_batches = self.taken_batches.min(agreed);
            self.deleted_before = self.deleted_before.min(self.committed_end());
            self.lose(why);
        }
    }

    fn lose(&mut self, why: Waiver) {
        self.cut = true;
        self.has_lost = true;
        self.promise.break_off(why);
    }

    /// Advances `deleted_before` towards the replica's log start offset, as far as retention or `delete-records`
    /// justify it.
    pub(super) fn note_log_start(&mut self, replica: &Replica, now: Micros) {
        let start = replica.log.start();
        if start <= self.deleted_before {
            return;
        }
        if self.transaction_waiver().is_some() {
            // The replicas may have different records, so the history cannot tell what each may delete. It accepts the
            // offset unchecked, but after a loss of records only from a leader.
            if replica.is_leader() || self.loss().is_none() {
                self.deleted_before = start;
            }
            return;
        }

        // `delete-records` needs no other reason. After that offset, retention must allow each batch in turn.
        let mut allowed = self.deleted_before.max(self.delete_requested_before.min(start));
        // `retention.bytes` allows a deletion if enough bytes remain after the batch, so first compute the log's size.
        let size = |entry: &LogEntry| u64::from(entry.batch.size_bytes());
        let uncommitted = replica.log.entries_from(self.committed_end());
        let bytes_in_history: u64 = self
            .committed_between(allowed, Offset::MAX)
            .chain(uncommitted)
            .map(size)
            .sum();
        // A former leader can have larger records than its successor has committed at their offsets.
        let in_replica = self
            .committed_between(allowed, start)
            .chain(replica.log.entries_from(start));
        let mut bytes_after = bytes_in_history.max(in_replica.map(size).sum());

        for entry in self.committed_between(allowed, start) {
            bytes_after -= size(entry);
            if !self.removal.may_delete(entry, bytes_after, &self.script.log, now) {
                break;
            }
            allowed = entry.end_offset().min(start);
        }
        self.deleted_before = allowed;
    }

    /// Marks the partition as lossy if the follower has kept a divergent batch, at `from` or later, that its leader's
    /// epochs cannot reveal. A replica that fetches a compacted log begins each epoch at the first batch that is left.
    /// As leader, it then reports too high an end offset for the previous epoch
    /// (`docs/findings/copy-of-a-compacted-log-moves-an-epoch.sh`).
    pub(super) fn note_divergence(&mut self, follower: &Replica, from: Offset, leader: &Replica, now: Micros) {
        // `theirs` is the follower's batch, and `ours` the committed one at its offset. The divergence stays hidden if
        // the leader says that the older epoch of `theirs` covers the batch, and compaction may have removed `ours`.
        let is_kept = |theirs: &LogEntry| {
            let epoch_end = leader.log.end_offset_for(theirs.leader_epoch);
            self.committed_at(theirs.base_offset).is_some_and(|ours| {
                ours.leader_epoch > theirs.leader_epoch
                    && epoch_end.is_some_and(|end| end.end_offset >= theirs.end_offset())
                    // After a loss, the history no longer tracks what the cleaner may remove.
                    && (self.loss().is_some() || ours.records().all(|(offset, _)| self.may_have_removed(offset, now)))
            })
        };
        let to = follower.high_watermark.max(from);
        if follower.log.entries_between(from, to).any(is_kept) {
            self.lose(Waiver::CompactedEpoch);
        }
    }

    /// Checks whether a follower has missed a transaction marker in what it has replicated from `from` on. That happens
    /// if it has batches of a transaction, and was away until the leader's cleaner had removed the marker. The
    /// transaction then stays open in its log, and the producer's next marker decides it. Each broker cleans by itself,
    /// and `ProducerAppendInfo.append` ignores an empty control batch.
    pub(super) fn note_replicated(&mut self, follower: &Replica, from: Offset, now: Micros) {
        let is_missed = |marker: &LogEntry| {
            self.removal.is_past_horizon(marker, &self.script.log, now)
                && stored_at(follower, marker.base_offset).is_none_or(|entry| entry.batch.marker().is_none())
                && (self.removal.ended_by(marker).iter()).any(|offset| stored_at(follower, *offset).is_some())
        };
        if self.script.log.cleanup.compact {
            let has_missed = self
                .committed_between(from, follower.log.end())
                .any(|entry| entry.batch.is_control() && is_missed(entry));
            self.has_missed_marker |= has_missed;
        }
    }
}

/// The replica's batch with this offset.
pub(crate) fn stored_at(replica: &Replica, offset: Offset) -> Option<&LogEntry> {
    replica.log.entries_between(offset, offset + 1).next()
}

/// Whether both entries are the same batch with the same offset and epoch. Compaction may have removed records of one.
pub(crate) fn is_same(a: &LogEntry, b: &LogEntry) -> bool {
    let origin = |batch: &Batch| {
        (
            batch.producer,
            batch.ordinal,
            batch.sequence(),
            batch.base_timestamp_us,
            batch.offsets(),
        )
    };
    (a.base_offset, a.leader_epoch) == (b.base_offset, b.leader_epoch) && origin(&a.batch) == origin(&b.batch)
}
