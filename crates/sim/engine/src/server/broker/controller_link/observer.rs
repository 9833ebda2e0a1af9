//! Follows the metadata log as an observer of the quorum, and learns the active controller from it.

use super::{BACKOFF_US, InFlight};
use crate::base::{ErrorCode, MetadataOffset, Micros, NodeId, QuorumEpoch};
use crate::node::Ctx;
use crate::server::broker::{Broker, Replica};
use crate::trace::Fact;
use crate::wire::{FetchMetadataRequest, FetchMetadataResponse, MetadataEntry, MetadataRecord, RequestBody};
use std::sync::Arc;

/// `controller.quorum.request.timeout.ms` and `controller.quorum.fetch.timeout.ms`.
const FETCH_TIMEOUT_US: Micros = 2_000_000;
/// The maximum backoff between metadata fetches. The backoff starts at [`BACKOFF_US`] and doubles.
const MAX_BACKOFF_US: Micros = 250_000;

#[derive(Debug, Clone, Default)]
pub(super) struct Observer {
    epoch: QuorumEpoch,
    leader: Option<NodeId>,
    /// Whether the last fetch from the leader failed, so that the next one goes to another voter.
    suspects_leader: bool,
    /// The voter that the last fetch went to.
    asked: Option<NodeId>,
    fetch: Option<InFlight>,
    retry_us: Micros,
    failures: u32,
    /// End offset and last epoch of the applied records.
    applied: (MetadataOffset, QuorumEpoch),
    /// Whether `broker.resign.delay.ms` has already been served for the next metadata records.
    has_waited: bool,
}

impl Observer {
    /// Returns the observer after a restart. The applied offset is kept, because the broker may still have those
    /// records on disk.
    pub(super) fn restarted(&self) -> Self {
        Self {
            applied: self.applied,
            ..Self::default()
        }
    }

    /// The leader of the quorum, which is the active controller.
    pub(super) fn active_controller(&self) -> Option<NodeId> {
        self.leader
    }

    pub(super) fn answered(&mut self, from: NodeId, correlation: u32) -> bool {
        self.fetch.take_if(|fetch| fetch.is(from, correlation)).is_some()
    }

    pub(super) fn next_deadline(&self) -> Option<Micros> {
        Some(self.fetch.map_or(self.retry_us, |fetch| fetch.deadline_us))
    }

    /// Stores the epoch and leader that a voter reports. Returns whether they are new.
    fn learn(&mut self, epoch: QuorumEpoch, leader: Option<u8>) -> bool {
        let leader = leader.map(NodeId::Controller);
        let is_news = epoch > self.epoch || (epoch == self.epoch && self.leader.is_none() && leader.is_some());
        if is_news {
            self.epoch = epoch;
            self.leader = leader;
        }
        is_news
    }

    /// Counts a failed fetch, and returns the time of the retry.
    fn back_off(&mut self, now: Micros) -> Micros {
        self.retry_us = now + (BACKOFF_US << self.failures.min(8)).min(MAX_BACKOFF_US);
        self.failures += 1;
        self.retry_us
    }

    /// Chooses the voter to fetch from: the leader, or a random voter if the leader is unknown or does not respond
    /// (`KafkaRaftClient.pollFollowerAsObserver`).
    fn choose_voter(&self, voters: &[NodeId], ctx: &mut Ctx) -> NodeId {
        if let Some(leader) = self.leader
            && !self.suspects_leader
        {
            return leader;
        }
        // Avoid the voter that the last fetch went to, unless it is the only one.
        let others: Vec<NodeId> = voters
            .iter()
            .copied()
            .filter(|voter| Some(*voter) != self.asked)
            .collect();
        let candidates = if others.is_empty() { voters } else { &others };
        match u32::try_from(candidates.len()) {
            // A single candidate needs no random draw.
            Ok(1) | Err(_) => candidates[0],
            Ok(count) => candidates[ctx.random().below(count) as usize],
        }
    }
}

impl Broker {
    /// Fetches the next part of the metadata log (long poll), unless a fetch is in flight or the backoff is not over.
    pub(super) fn fetch_metadata_log(&mut self, ctx: &mut Ctx) {
        let link = &mut self.controller;
        if link.observer.fetch.is_some() || link.observer.retry_us > ctx.now() {
            return;
        }
        let from = self.image.offset;
        let (applied_end, applied_epoch) = link.observer.applied;
        let request = FetchMetadataRequest {
            replica: self.id.into(),
            epoch: link.observer.epoch,
            from,
            // The remembered epoch is valid only for the offset at which it was noted.
            last_fetched_epoch: if applied_end == from { applied_epoch } else { 0 },
            // The image has only committed records, so its end is the broker's high watermark.
            high_watermark: from,
        };

        let voter = link.observer.choose_voter(&link.voters, ctx);
        link.observer.asked = Some(voter);
        let cause = ctx.cause();
        // In the trace, the cause of every fetch is the start of the process.
        ctx.set_cause(link.since);
        let fetch = link.request(voter, RequestBody::FetchMetadataLog(request), FETCH_TIMEOUT_US, ctx);
        ctx.set_cause(cause);
        link.observer.fetch = Some(fetch);
    }

    /// Abandons the in-flight metadata fetch if it matches `which`, and retries after a backoff, perhaps with another
    /// voter.
    pub(super) fn lose_metadata_fetch(&mut self, which: impl Fn(&InFlight) -> bool, ctx: &mut Ctx) {
        let observer = &mut self.controller.observer;
        let Some(lost) = observer.fetch.take_if(|fetch| which(fetch)) else {
            return;
        };
        observer.suspects_leader |= observer.leader == Some(lost.to);
        let retry_us = observer.back_off(ctx.now());
        self.controller.arm(retry_us, ctx);
    }

    /// Handles the response of the voter `from` to a fetch of the metadata log, and sends the next fetch.
    #[inline(never)]
    pub(in crate::server::broker) fn on_metadata_log(
        &mut self,
        from: NodeId,
        fetched: &FetchMetadataResponse,
        ctx: &mut Ctx,
    ) {
        let observer = &mut self.controller.observer;
        let has_new_epoch_or_leader = observer.learn(fetched.epoch, fetched.leader);
        let served = fetched.error == ErrorCode::None && fetched.diverging.is_none();
        // Fetch again at once after any progress, and otherwise after a backoff.
        if served || has_new_epoch_or_leader {
            observer.failures = 0;
            observer.retry_us = ctx.now();
        } else {
            let retry_us = observer.back_off(ctx.now());
            self.controller.arm(retry_us, ctx);
        }

        let observer = &mut self.controller.observer;
        // After an error from the leader, another voter may know of a newer one. If it does not, the leader is tried
        // again.
        observer.suspects_leader = !served && !has_new_epoch_or_leader && observer.leader == Some(from);

        if has_new_epoch_or_leader && observer.leader.is_some() {
            self.on_active_controller_known(ctx);
        }
        if served && !self.delays_resignation(&fetched.records, ctx) {
            self.apply_committed(fetched.from, &fetched.records, ctx);
        }
        self.fetch_metadata_log(ctx);
    }

    /// Starts `broker.resign.delay.ms` if these records take a leadership away from the broker, and returns whether it
    /// did. The broker then fetches them again after the delay. This models a busy broker: Kafka applies metadata in a
    /// separate thread (`MetadataLoader`), and accepts writes meanwhile.
    fn delays_resignation(&mut self, entries: &[MetadataEntry], ctx: &mut Ctx) -> bool {
        // `has_waited` means that these records come again after the delay, which must not start a second time.
        if self.config.resign_delay_us == 0 || std::mem::take(&mut self.controller.observer.has_waited) {
            return false;
        }
        let deposes = |entry: &MetadataEntry| match &entry.record {
            MetadataRecord::Partition { partition, state, .. } => {
                state.leader != Some(self.id) && self.replicas.get(*partition).is_some_and(Replica::is_leader)
            }
            _ => false,
        };
        if !entries.iter().any(deposes) {
            return false;
        }
        let until = ctx.now() + self.config.resign_delay_us;
        let observer = &mut self.controller.observer;
        observer.has_waited = true;
        observer.retry_us = until;
        self.controller.arm(until, ctx);
        true
    }

    /// Applies new metadata records. All of them are committed.
    /// They are ignored unless they begin at the end of the broker's image.
    fn apply_committed(&mut self, from: MetadataOffset, entries: &[MetadataEntry], ctx: &mut Ctx) {
        if from == self.image.offset
            && let Some(last) = entries.last()
        {
            let cause = ctx.cause();
            let image = Arc::make_mut(&mut self.image);
            for entry in entries {
                image.apply(&entry.record);
            }
            let offset = image.offset;
            self.controller.observer.applied = (offset, last.epoch);
            ctx.record_as_cause(Fact::MetadataApplied { offset });
            // The broker remembers the last feature levels across restarts, and crashes if its version is too old for
            // them.
            self.features = self.image.features.or(self.features);
            if ctx.crash_if_too_old(self.version(), self.features()) {
                return;
            }
            self.apply_metadata(entries, ctx);
            ctx.set_cause(cause);
        }
        // A broker that has now seen its own registration sends a heartbeat at once, so that it is unfenced sooner.
        self.say_when_caught_up(ctx);
    }
}
