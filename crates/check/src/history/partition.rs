//! The history of one partition: its committed records, and what Kafka allows to be lost or removed.

use super::promise::Promise;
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
    /// The name of its topic.
    pub(super) topic: Arc<str>,
    pub(super) script: TopicScript,
    /// Everything below the highest high watermark of any leader.
    committed: Vec<LogEntry>,
    /// Number of committed batches that [`PartitionHistory::take_unread`] has returned.
    read: usize,
    /// Whether committed records were lost in the last step, which Kafka allowed.
    pub(super) cut: bool,
    /// Whether committed records were ever lost.
    has_lost: bool,
    /// The first committed offset that is missing here, because its leader had removed it already.
    unseen: Option<Offset>,
    /// The highest log start offset of any replica, as far as the script allows it. A follower may keep other records
    /// before it, because its leader has forgotten those epochs.
    deleted_before: Offset,
    /// The highest offset of a `delete-records` that was not beyond the high watermark.
    asked_before: Offset,
    has_missed_marker: bool,
    /// Whether a controller has deleted its topic, as the script asks.
    pub(super) is_deleted: bool,
    /// The highest epoch with a leader.
    pub(super) epoch: LeaderEpoch,
    /// A leader, its partition epoch, and the replicas whose entry into the ISR it has proposed and then dropped.
    pub(super) withdrawn: Option<(BrokerId, u32, BrokerSet)>,
    pub(super) promise: Promise,
    pub(super) removal: Removal,
}

impl PartitionHistory {
    pub(super) fn new(topic: Arc<str>, script: TopicScript, promise: Promise) -> Self {
        Self {
            topic,
            script,
            committed: Vec::new(),
            read: 0,
            cut: false,
            has_lost: false,
            unseen: None,
            deleted_before: 0,
            asked_before: 0,
            has_missed_marker: false,
            is_deleted: false,
            epoch: 0,
            withdrawn: None,
            promise,
            removal: Removal::default(),
        }
    }

    /// The name of its topic.
    pub(crate) fn topic(&self) -> &str {
        &self.topic
    }

    /// What the storm allows for its topic.
    pub(crate) fn script(&self) -> &TopicScript {
        &self.script
    }

    /// All committed batches, ascending.
    pub(crate) fn committed(&self) -> &[LogEntry] {
        &self.committed
    }

    /// The committed batches that have offsets from `from` to before `to`.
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
        self.committed.last().map_or(0, LogEntry::end_offset)
    }

    /// Whether committed records were lost in the last step, which Kafka allowed.
    pub(crate) fn was_cut(&self) -> bool {
        self.cut
    }

    /// Whether committed records of this partition were ever lost.
    pub(crate) fn has_lost(&self) -> bool {
        self.has_lost
    }

    /// The first committed offset that is missing here, because its leader had removed it already.
    pub(crate) fn unseen(&self) -> Option<Offset> {
        self.unseen
    }

    /// The highest epoch with a leader.
    pub(crate) fn epoch(&self) -> LeaderEpoch {
        self.epoch
    }

    /// Kafka's guarantee for the next election.
    pub(crate) fn promise(&self) -> &Promise {
        &self.promise
    }

    /// Why committed records were lost, or may be lost from now on.
    pub(crate) fn loss(&self) -> Option<Waiver> {
        self.promise.void()
    }

    /// Why the replicas need not agree on which transactions are open, committed or aborted.
    pub(crate) fn transaction_waiver(&self) -> Option<Waiver> {
        self.loss().or(self.has_missed_marker.then_some(Waiver::MissedMarker))
    }

    /// The replicas that this leader has proposed for the ISR in its present state, and does not count any more.
    pub(crate) fn withdrawn_by(&self, leader: BrokerId, replica: &Replica) -> BrokerSet {
        let is_now = |(by, epoch, _): &(BrokerId, u32, BrokerSet)| (*by, *epoch) == (leader, replica.partition_epoch());
        self.withdrawn.filter(is_now).map(|(.., set)| set).unwrap_or_default()
    }

    /// The rules for removing its records.
    pub(crate) fn removal(&self) -> &Removal {
        &self.removal
    }

    /// The offset before which a replica has deleted the records, and was allowed to.
    pub(crate) fn deleted_before(&self) -> Offset {
        self.deleted_before
    }

    /// Whether retention, compaction or `delete-records` may have removed the committed record at this offset.
    pub(crate) fn may_have_removed(&self, offset: Offset, now: Micros) -> bool {
        let may_compact = |entry: &LogEntry| {
            let record = entry.record_at(offset);
            record.is_some_and(|(place, _)| self.removal.may_compact(entry, place, &self.script.log, now))
        };
        offset < self.deleted_before || self.committed_at(offset).is_some_and(may_compact)
    }

    /// The offsets of all committed copies of a record.
    pub(crate) fn offsets_of(&self, record: (KeyId, u32)) -> impl Iterator<Item = Offset> {
        let records = self.committed.iter().flat_map(LogEntry::records);
        records.filter_map(move |(offset, own)| ((own.subject, own.sequence) == record).then_some(offset))
    }

    /// Number of committed batches at the start of the replica's log.
    pub(crate) fn agreed_with(&self, replica: &Replica) -> usize {
        let mut theirs = replica.log.entries_from(0).peekable();
        let agrees = |ours: &&LogEntry| {
            while theirs.next_if(|entry| entry.end_offset() <= ours.base_offset).is_some() {}
            self.stands_for(theirs.peek().copied(), ours, replica)
        };
        self.committed.iter().take_while(agrees).count()
    }

    /// Whether the replica has all committed batches, judged by the last one.
    pub(crate) fn is_complete(&self, replica: &Replica) -> bool {
        self.committed.last().is_none_or(|last| self.has(replica, last))
    }

    /// Whether the replica has the batch, or had it before retention or compaction.
    pub(crate) fn has(&self, replica: &Replica, entry: &LogEntry) -> bool {
        self.stands_for(replica.log.entries_from(entry.base_offset).next(), entry, replica)
    }

    /// `next` is the replica's first batch that ends after the start of `entry`. Whether a gap in a compacted log is
    /// right is the matter of the invariant `compaction-keeps-latest`.
    fn stands_for(&self, next: Option<&LogEntry>, entry: &LogEntry, replica: &Replica) -> bool {
        let is_reached = entry.end_offset() <= replica.log.end();
        match next.filter(|next| next.base_offset < entry.end_offset()) {
            _ if is_reached && entry.end_offset() <= self.deleted_before => true,
            Some(next) => is_same(next, entry),
            None => is_reached && self.script.log.cleanup.compact,
        }
    }

    /// The batches that were committed since the last call.
    pub(super) fn take_unread(&mut self) -> Vec<LogEntry> {
        let from = std::mem::replace(&mut self.read, self.committed.len());
        self.committed[from..].to_vec()
    }

    /// Takes over what the actions up to `now` allow. `index` is the number of this partition.
    pub(super) fn follow(&mut self, script: &TopicScript, index: u16, now: Micros) {
        self.script = script.clone();
        for (at, partition, offset) in &script.deletions {
            // Kafka refuses an offset beyond the high watermark (`Partition.deleteRecordsOnLeader`).
            if (*at, *partition) == (now, index) && *offset <= self.committed_end() && script.log.cleanup.delete {
                self.asked_before = self.asked_before.max(*offset);
            }
        }
    }

    /// Adds records up to the leader's high watermark. `was_paused` tells that the leader has handled many inputs in
    /// this step. It can then have committed records and removed them, so that they are never seen here.
    pub(super) fn commit(&mut self, leader: &Replica, high_watermark: Offset, was_paused: bool) {
        let mut end = self.committed_end();
        if high_watermark <= end {
            return;
        }
        let mut unseen = (leader.log.start() > end && self.loss().is_some()).then_some(end);
        let new = leader.log.entries_from(end);
        for entry in new.take_while(|entry| entry.end_offset() <= high_watermark) {
            let batch = &entry.batch;
            let is_whole = batch.marker().is_some() || batch.len() == batch.offsets();
            unseen = unseen.or((entry.base_offset > end || !is_whole).then_some(end));
            end = entry.end_offset();
            self.committed.push(entry.clone());
        }
        if let Some(offset) = unseen.or((end < high_watermark).then_some(end)) {
            self.unseen.get_or_insert(offset);
            let log = &self.script.log;
            if was_paused && (log.cleanup.compact || log.retention.0.is_some() || log.retention_bytes.0.is_some()) {
                self.promise.break_off(Waiver::Paused);
            }
        }
    }

    /// Handles a commit by a deposed leader that does not know it yet. Its successor has the records, unless that one
    /// may have lost its disk. Then they are lost, although no log of the new epoch ever had them.
    pub(super) fn commit_late(&mut self, former: &Replica, to: Offset, successor: Option<&Replica>, was_paused: bool) {
        let is_lost = |successor| {
            // The successor may have committed other records at these offsets. The last batch shows that.
            let new = former.log.entries_from(self.committed_end().min(to.saturating_sub(1)));
            new.take_while(|entry| entry.end_offset() <= to)
                .any(|entry| !self.has(successor, entry))
        };
        if let Some(why) = self.promise.waiver().filter(|_| successor.is_some_and(is_lost)) {
            self.lose(why);
        } else if self.loss().is_none() {
            self.commit(former, to, was_paused);
        }
    }

    /// Removes committed records that a new leader does not have, if Kafka allows it to lack them. They are lost.
    pub(super) fn forget_lost(&mut self, leader: &Replica) {
        let Some(why) = self.promise.waiver() else { return };
        let agreed = self.agreed_with(leader);
        // The leader may also have other records where its predecessor had deleted its own. If its cleaner has removed
        // them, its epochs still tell: ours ended before that offset in its log.
        let is_replaced = |ours: &LogEntry| match stored_at(leader, ours.base_offset) {
            Some(theirs) => !is_same(theirs, ours),
            None => {
                (leader.log.end_offset_for(ours.leader_epoch)).is_some_and(|end| end.end_offset <= ours.base_offset)
            }
        };
        let agreed = self.committed[..agreed].iter().position(is_replaced).unwrap_or(agreed);
        if agreed < self.committed.len() {
            self.committed.truncate(agreed);
            self.read = self.read.min(agreed);
            self.deleted_before = self.deleted_before.min(self.committed_end());
            self.lose(why);
        }
    }

    fn lose(&mut self, why: Waiver) {
        (self.cut, self.has_lost) = (true, true);
        self.promise.break_off(why);
    }

    /// Accepts a replica's log start offset, as far as retention or `delete-records` allow it.
    pub(super) fn note_start(&mut self, replica: &Replica, now: Micros) {
        let start = replica.log.start();
        if start <= self.deleted_before {
            return;
        }
        if self.transaction_waiver().is_some() {
            // The replicas may have different records, so the history cannot tell what each may delete.
            if replica.is_leader() || self.loss().is_none() {
                self.deleted_before = start;
            }
            return;
        }
        let mut allowed = self.deleted_before.max(self.asked_before.min(start));
        let size = |entry: &LogEntry| u64::from(entry.batch.size_bytes());
        let uncommitted = replica.log.entries_from(self.committed_end());
        let committed: u64 = self
            .committed_between(allowed, Offset::MAX)
            .chain(uncommitted)
            .map(size)
            .sum();
        // A former leader can have larger records than its successor has committed at their offsets.
        let own = self
            .committed_between(allowed, start)
            .chain(replica.log.entries_from(start));
        let mut bytes_after = committed.max(own.map(size).sum());
        for entry in self.committed_between(allowed, start) {
            bytes_after -= size(entry);
            if !self.removal.may_delete(entry, bytes_after, &self.script.log, now) {
                break;
            }
            allowed = entry.end_offset().min(start);
        }
        self.deleted_before = allowed;
    }

    /// Looks for a batch from `from` on that a follower should have truncated, and that its leader cannot tell apart.
    /// A replica that copies a compacted log begins each epoch at the first batch that is left. As leader it then says
    /// that the epoch before ends too late (`findings/copy-of-a-compacted-log-moves-an-epoch.sh`).
    pub(super) fn note_kept(&mut self, follower: &Replica, from: Offset, leader: &Replica, now: Micros) {
        let is_kept = |theirs: &LogEntry| {
            let ends = leader.log.end_offset_for(theirs.leader_epoch);
            self.committed_at(theirs.base_offset).is_some_and(|ours| {
                ours.leader_epoch > theirs.leader_epoch
                    && ends.is_some_and(|end| end.end_offset >= theirs.end_offset())
                    // After a loss the history does not follow what the cleaner may remove.
                    && (self.loss().is_some() || ours.records().all(|(offset, _)| self.may_have_removed(offset, now)))
            })
        };
        let to = follower.high_watermark.max(from);
        if follower.log.entries_between(from, to).any(is_kept) {
            self.lose(Waiver::CompactedEpoch);
        }
    }

    /// Looks at what a follower has copied from `from` on. If it has batches of a transaction, and was away until the
    /// leader's cleaner had removed the marker, that transaction stays open in its log, and the producer's next marker
    /// decides it. Each broker cleans by itself, and `ProducerAppendInfo.append` ignores an empty control batch.
    pub(super) fn note_copied(&mut self, follower: &Replica, from: Offset, now: Micros) {
        let is_missed = |marker: &LogEntry| {
            self.removal.is_past_horizon(marker, &self.script.log, now)
                && stored_at(follower, marker.base_offset).is_none_or(|entry| entry.batch.marker().is_none())
                && (self.removal.ended_by(marker).iter()).any(|offset| stored_at(follower, *offset).is_some())
        };
        let has_missed = self.script.log.cleanup.compact && {
            let mut copied = self.committed_between(from, follower.log.end());
            copied.any(|entry| entry.batch.is_control() && is_missed(entry))
        };
        self.has_missed_marker |= has_missed;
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
            batch.sequence,
            batch.base_timestamp_us,
            batch.offsets(),
        )
    };
    (a.base_offset, a.leader_epoch) == (b.base_offset, b.leader_epoch) && origin(&a.batch) == origin(&b.batch)
}
