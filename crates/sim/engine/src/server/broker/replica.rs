//! A replica: a log, and the broker's role for it.
//!
//! A replica's rules send no messages. Those for leadership, reads and truncation are here, and others are in
//! neighbouring files such as `isr` and `high_watermark`.

use super::isr::{Follower, PartitionLeaderState};
use crate::base::{BrokerId, BrokerSet, ErrorCode, LeaderEpoch, Micros, Offset, ShortMap};
use crate::log::{Batch, EpochEnd, Log, LogEntry, TruncatedRecords};
use crate::node::Bug;
use crate::wire::{BrokerState, FetchPartition, IsolationLevel, PartitionState};
use smart_default::SmartDefault;
use std::rc::Rc;

/// One broker's replica of a partition (Kafka's `Partition`).
#[derive(Debug, Clone, SmartDefault)]
#[allow(missing_docs)] // Plain data.
pub struct Replica {
    pub log: Log,
    /// The offset below which this replica knows the records to be committed.
    #[default(Offset::ZERO)]
    pub high_watermark: Offset,
    /// The latest leader epoch that this replica knows.
    pub leader_epoch: LeaderEpoch,
    pub(super) partition_epoch: u32,
    pub(super) role: ReplicaRole,
    pub(super) truncation: Option<Truncation>,
    /// The high watermark of the last checkpoint on disk.
    #[default(Offset::ZERO)]
    checkpoint: Offset,
}

/// The broker's role for a partition.
#[derive(Debug, Clone, Default)]
pub(super) enum ReplicaRole {
    /// None yet: the replica is new or was found on disk, and waits for metadata.
    #[default]
    Waiting,
    /// Takes writes and answers fetches.
    Leader(PartitionLeaderState),
    /// Fetches from the leader.
    Follower {
        /// The broker to fetch from; `None` while the partition has no leader.
        leader: Option<BrokerId>,
    },
}

/// The last truncation of a replica.
#[derive(Debug, Clone)]
pub struct Truncation {
    /// Time of the truncation.
    pub at_us: Micros,
    /// The log end offset after the truncation.
    pub to: Offset,
    /// Number of records removed.
    pub records: u64,
    /// The first removed batches: enough for at least eight records, or all of them if there are fewer.
    pub first: Vec<LogEntry>,
}

/// The broker state and settings that a replica needs for its ISR and high watermark decisions.
#[derive(Debug, Clone, Copy)]
#[allow(missing_docs)] // Plain data.
pub struct ReplicaContext<'a> {
    /// The replica's broker.
    pub me: BrokerId,
    pub now: Micros,
    /// How long a follower may lag before it leaves the ISR (`replica.lag.time.max.ms`).
    pub lag_time_max_us: Micros,
    /// `min.insync.replicas`: the topic's own, or the cluster's.
    pub min_insync_replicas: u8,
    /// The registered brokers, as this broker knows them.
    pub brokers: &'a ShortMap<BrokerId, BrokerState>,
    /// The bug that is deliberately injected into the run, if any.
    pub bug: Option<Bug>,
}

impl Replica {
    /// The replica after a restart: its log, and the high watermark of the last checkpoint (`LogManager.loadLog`,
    /// `LogLoader`).
    pub(super) fn restarted(&self) -> Self {
        Self {
            // Since the checkpoint, the log can have lost records at either end.
            high_watermark: self.checkpoint.clamp(self.log.local_start(), self.log.end()),
            log: self.log.clone(),
            truncation: self.truncation.clone(),
            checkpoint: self.checkpoint,
            ..Self::default()
        }
    }

    /// Writes the high watermark to disk (`ReplicaManager.checkpointHighWatermarks`).
    pub(super) fn checkpoint(&mut self) {
        self.checkpoint = self.high_watermark;
    }

    /// Appends as leader. Returns the offset of the first record.
    pub fn append(&mut self, batch: Rc<Batch>) -> Offset {
        self.log.append(batch, self.leader_epoch)
    }

    /// Appends fetched batches, and returns the number of their offsets.
    pub fn append_as_follower(&mut self, entries: Vec<LogEntry>) -> u32 {
        self.log.append_as_follower(entries)
    }

    /// Returns the offset up to which a consumer may read: the high watermark, or the last stable offset for
    /// `read_committed`.
    #[inline]
    pub fn readable_end(&self, isolation: IsolationLevel) -> Offset {
        match isolation {
            IsolationLevel::ReadUncommitted => self.high_watermark,
            IsolationLevel::ReadCommitted => self.log.last_stable(self.high_watermark),
        }
    }

    #[must_use]
    #[allow(missing_docs)] // A plain getter.
    pub fn log(&self) -> &Log {
        &self.log
    }

    /// The offset up to which the partition is committed, as far as this replica knows.
    pub fn high_watermark(&self) -> Offset {
        self.high_watermark
    }

    /// The latest known leader epoch.
    pub fn leader_epoch(&self) -> LeaderEpoch {
        self.leader_epoch
    }

    /// The latest known partition epoch.
    pub fn partition_epoch(&self) -> u32 {
        self.partition_epoch
    }

    /// Whether the replica leads, as far as it knows.
    pub fn is_leader(&self) -> bool {
        self.leading().is_some()
    }

    /// The leader that this replica follows.
    pub fn leader(&self) -> Option<BrokerId> {
        match self.role {
            ReplicaRole::Follower { leader } => leader,
            ReplicaRole::Leader(_) | ReplicaRole::Waiting => None,
        }
    }

    /// The committed ISR in Kafka's order, if the replica leads.
    pub fn isr(&self) -> Option<&[BrokerId]> {
        self.leading().map(PartitionLeaderState::isr)
    }

    /// The ISR and the replica about to join it, if this replica leads: those that count for the high watermark
    /// (`PartitionState.maximalIsr`, KIP-497).
    pub fn maximal_isr(&self) -> Option<BrokerSet> {
        self.leading().map(PartitionLeaderState::maximal_isr)
    }

    /// The last truncation.
    pub fn truncation(&self) -> Option<&Truncation> {
        self.truncation.as_ref()
    }

    pub(super) fn leading(&self) -> Option<&PartitionLeaderState> {
        match &self.role {
            ReplicaRole::Leader(leading) => Some(leading),
            ReplicaRole::Follower { .. } | ReplicaRole::Waiting => None,
        }
    }
}

impl ReplicaContext<'_> {
    pub(super) fn has_bug(&self, bug: Bug) -> bool {
        self.bug == Some(bug)
    }
}

/// Effect of a new partition state on a replica.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ReplicaChange {
    /// Nothing changed, because the state is older than the one that the replica has.
    None,
    /// The replica leads in a new epoch.
    BecameLeader,
    /// The replica follows in a new epoch, or there is no leader.
    BecameFollower,
    /// The replica is still the leader in the same epoch; the ISR or the followers may have changed.
    Updated,
    /// The replica still follows the same leader.
    SameLeader,
}

impl Replica {
    /// Applies a new partition state. A larger leader epoch changes the leadership; a larger partition epoch alone
    /// changes only the ISR (`Partition.makeLeader`, `Partition.makeFollower`).
    pub fn apply(&mut self, state: &PartitionState, context: &ReplicaContext) -> ReplicaChange {
        // A replica that waits for its first metadata accepts any state. Otherwise an older state is ignored.
        let is_known = !matches!(self.role, ReplicaRole::Waiting);
        if is_known && state.partition_epoch < self.partition_epoch {
            return ReplicaChange::None;
        }
        debug_assert!(
            !is_known || state.leader_epoch >= self.leader_epoch,
            "the leader epoch never falls"
        );
        let is_new_epoch = !is_known || state.leader_epoch > self.leader_epoch;
        self.partition_epoch = state.partition_epoch;
        self.leader_epoch = state.leader_epoch;
        if state.leader == Some(context.me) {
            self.lead(state, is_new_epoch, context)
        } else {
            self.role = ReplicaRole::Follower { leader: state.leader };
            if is_new_epoch {
                ReplicaChange::BecameFollower
            } else {
                ReplicaChange::SameLeader
            }
        }
    }

    /// Becomes leader, or updates the ISR. A new leader keeps its log and its high watermark, starts its epoch at the
    /// log's end, and does not know the followers' progress.
    fn lead(&mut self, state: &PartitionState, is_new_epoch: bool, context: &ReplicaContext) -> ReplicaChange {
        debug_assert!(state.isr.contains(&context.me), "the leader is in its own ISR");
        let (was_leader, mut leading) = match std::mem::take(&mut self.role) {
            ReplicaRole::Leader(leading) => (true, leading),
            ReplicaRole::Follower { .. } | ReplicaRole::Waiting => {
                (false, PartitionLeaderState::new(state.isr.clone(), self.log.end()))
            }
        };
        // The controller's ISR becomes the committed one, and any pending proposal is dropped.
        leading.commit(state.isr.clone());

        // A leader that stays keeps what it knows about each follower.
        let others = state.replicas.iter().filter(|broker| **broker != context.me);
        let known = |broker: &BrokerId| {
            let follower = leading.followers.iter().find(|f| f.broker == *broker);
            follower.copied().unwrap_or_else(|| Follower::new(*broker))
        };
        leading.followers = others.map(known).collect();

        // A new epoch starts at the log end. Followers in the ISR get `replica.lag.time.max.ms` to catch up.
        if is_new_epoch {
            let epoch_start = self.log.end();
            self.log.assign_epoch(state.leader_epoch);
            for follower in &mut leading.followers {
                let in_sync = state.isr.contains(&follower.broker);
                follower.reset(context.now, epoch_start, was_leader, in_sync);
            }
            leading.epoch_start = epoch_start;
        }

        self.role = ReplicaRole::Leader(leading);
        // Transactions that have ended below the high watermark must not hold back the last stable offset.
        self.log.producers_mut().on_high_watermark(self.high_watermark);
        if is_new_epoch || !was_leader {
            ReplicaChange::BecameLeader
        } else {
            ReplicaChange::Updated
        }
    }
}

/// The part of a log that a fetch may read.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Readable {
    /// The fetch may read all records below this offset.
    UpTo(Offset),
    /// The fetch may read nothing, because the reader's log has diverged. Holds the last epoch end that both logs can
    /// share.
    Diverging(EpochEnd),
}

impl Replica {
    /// Returns the part of the log that a fetch may read: committed records for consumers, the whole log for followers
    /// (`Partition.fetchRecords`, `Partition.readRecords`). `follower` is the broker that fetches, or `None` for a
    /// consumer. `bug` is the injected bug, if any.
    ///
    /// # Errors
    /// `FENCED_LEADER_EPOCH`, `UNKNOWN_LEADER_EPOCH` (KIP-320), `NOT_LEADER_OR_FOLLOWER`, `OFFSET_OUT_OF_RANGE`.
    #[inline(always)]
    pub fn readable(
        &self,
        wanted: &FetchPartition,
        follower: Option<BrokerId>,
        bug: Option<Bug>,
    ) -> Result<Readable, ErrorCode> {
        if bug != Some(Bug::NoFetchFencing) {
            self.check_leader_epoch(wanted.current_leader_epoch)?;
        }

        let Some(leading) = self.leading() else {
            return match self.role {
                // A follower serves only consumers (KIP-392). The injected bug emulates Kafka before KIP-320, which had
                // no reads from followers yet.
                ReplicaRole::Follower { .. } if follower.is_none() && bug != Some(Bug::NoFetchFencing) => {
                    self.readable_at_follower(wanted)
                }
                _ => Err(ErrorCode::NotLeaderOrFollower),
            };
        };
        if let Some(broker) = follower
            && !leading.followers.iter().any(|known| known.broker == broker)
        {
            // A reassignment adds this follower, but its metadata has not arrived yet
            // (`Partition.followerReplicaOrThrow`).
            return Err(ErrorCode::UnknownLeaderEpoch);
        }

        if let Some(diverging) = self.divergence(wanted)? {
            return Ok(Readable::Diverging(diverging));
        }
        if wanted.fetch_offset < self.log.start() || wanted.fetch_offset > self.log.end() {
            return Err(ErrorCode::OffsetOutOfRange);
        }

        let sees_all = follower.is_some() || bug == Some(Bug::ReadsBeyondHighWatermark);
        Ok(Readable::UpTo(if sees_all {
            self.log.end()
        } else {
            self.high_watermark
        }))
    }

    /// Rejects a request whose leader epoch differs from the replica's. A request without an epoch passes
    /// (`Partition.checkCurrentLeaderEpoch`).
    pub(super) fn check_leader_epoch(&self, epoch: Option<LeaderEpoch>) -> Result<(), ErrorCode> {
        match epoch {
            Some(epoch) if epoch < self.leader_epoch => Err(ErrorCode::FencedLeaderEpoch),
            Some(epoch) if epoch > self.leader_epoch => Err(ErrorCode::UnknownLeaderEpoch),
            _ => Ok(()),
        }
    }

    /// Whether the high watermark may be reported as the latest offset. A new leader's may be behind that of the
    /// previous leader until it reaches the start of the epoch (KIP-207, `Partition.fetchOffsetForTimestamp`).
    pub(super) fn knows_latest_offset(&self) -> bool {
        self.leading()
            .is_some_and(|leading| self.high_watermark >= leading.epoch_start)
    }

    /// Checks the reader's last fetched epoch against this log (KIP-595). Returns the diverging epoch and its end
    /// offset, or `None` if the logs agree or no epoch was sent. Fails with `OFFSET_OUT_OF_RANGE` if the epoch has no
    /// end offset here, or the fetch offset is before the log start.
    pub(super) fn divergence(&self, wanted: &FetchPartition) -> Result<Option<EpochEnd>, ErrorCode> {
        let Some(epoch) = wanted.last_fetched_epoch else {
            return Ok(None);
        };
        let found = self.log.end_offset_for(epoch).ok_or(ErrorCode::OffsetOutOfRange)?;
        if wanted.fetch_offset < self.log.start() {
            return Err(ErrorCode::OffsetOutOfRange);
        }
        let diverges = found.epoch < epoch || found.end_offset < wanted.fetch_offset;
        if diverges { Ok(Some(found)) } else { Ok(None) }
    }
}

impl Replica {
    /// Where to truncate this log, given the last epoch end that the leader may share with it (KIP-101, KIP-279,
    /// `AbstractFetcherThread.getOffsetTruncationState`).
    ///
    /// If this log does not know that epoch, it is cut to the end of its next smaller epoch, and the following fetch
    /// may diverge again.
    pub fn truncation_offset(&self, leader: EpochEnd) -> Offset {
        let end = self.log.end();
        match self.log.end_offset_for(leader.epoch) {
            Some(mine) if mine.epoch != leader.epoch => mine.end_offset.min(end),
            Some(mine) => mine.end_offset.min(leader.end_offset).min(end),
            None => leader.end_offset.min(end),
        }
    }

    /// Removes everything from `offset` on and limits the high watermark to the new end (`UnifiedLog.truncateTo`).
    /// Returns the number of removed records, or `None` if there was nothing to cut.
    pub fn truncate_to(&mut self, offset: Offset, now: Micros) -> Option<u64> {
        debug_assert!(!self.is_leader(), "a leader never truncates its log");
        let removed = self.log.truncate_to(offset);
        self.note_truncation(removed, now)
    }

    /// Limits the high watermark to the log end offset after a truncation, and remembers what was removed. Returns the
    /// number of removed records, or `None` if nothing was removed.
    pub(super) fn note_truncation(&mut self, removed: Option<TruncatedRecords>, now: Micros) -> Option<u64> {
        self.high_watermark = self.high_watermark.min(self.log.end());
        let removed = removed?;
        self.truncation = Some(Truncation {
            at_us: now,
            to: self.log.end(),
            records: removed.records,
            first: removed.first,
        });
        Some(removed.records)
    }
}
