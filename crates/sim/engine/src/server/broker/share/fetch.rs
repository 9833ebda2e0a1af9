//! ShareFetch and ShareAcknowledge (`SharePartitionManager`, `DelayedShareFetch`).

use super::{ParkedShareFetch, ShareSession};
use crate::base::{ErrorCode, GroupId, Micros, NodeId, Offset, PartitionId};
use crate::log::LogEntry;
use crate::node::{BrokerTimer, Bug, Ctx, ReplyTo};
use crate::server::broker::Broker;
use crate::server::share::{AcquireLimits, SharePartition, Transition};
use crate::trace::{Fact, ShareFact, ShareStep};
use crate::wire::{
    AcknowledgementBatch, AcquiredRecords, Channel, IsolationLevel, ResponseBody, ShareFetchRequest,
    ShareFetchResponse, ShareMember, SharePartitionRequest, SharePartitionResponse,
};

/// What still fits into a response.
struct ResponseBudget {
    max_bytes: u32,
    max_records: u32,
    /// Whether the first batch may exceed `max_bytes`, because the response has no records yet.
    at_least_one: bool,
}

impl Broker {
    /// Applies the request's acknowledgements, then acquires records for the member, or parks the fetch until there are
    /// some.
    #[inline(never)]
    pub(in crate::server::broker) fn share_fetch(
        &mut self,
        to: ReplyTo,
        mut request: ShareFetchRequest,
        ctx: &mut Ctx,
    ) {
        let acknowledged = self.apply_acknowledgements(&mut request, ctx);
        // A member's last request closes its share session, which releases its records. Any other keeps it open.
        if request.is_final {
            self.end_share_session(request.member, ctx);
        } else {
            let session = ShareSession {
                group: request.group.clone(),
                channel: to.channel,
            };
            self.sharing.sessions.insert(request.member, session);
        }

        let group = request.group.clone();
        self.acquire_or_park(to, request, acknowledged.clone(), ctx);

        // Only now may the records that were just released be acquired again, because Kafka fetches while the
        // acknowledgements are still being written. `complete_transitions` returns whether the start offset has moved,
        // and only that wakes the parked fetches (`SharePartition.rollbackOrProcessStateUpdates`). So on a quiet
        // partition, a released record waits for `fetch.max.wait.ms`.
        for (partition, _) in acknowledged {
            let shared = self.sharing.partitions.get_mut(&(partition, group.clone()));
            if shared.is_some_and(SharePartition::complete_transitions) {
                self.complete_share_fetches(partition, ctx);
            }
        }
    }

    /// Responds with the records that the member can acquire. If there are none, parks the fetch for up to its maximum
    /// wait. `acknowledged` has the results of its acknowledgements, which go into the same response.
    fn acquire_or_park(
        &mut self,
        to: ReplyTo,
        request: ShareFetchRequest,
        acknowledged: Vec<(PartitionId, ErrorCode)>,
        ctx: &mut Ctx,
    ) {
        let found = self.acquire(&request, ctx);
        let only_acknowledges = !request.partitions.iter().any(|partition| partition.fetch);
        if !found.is_empty() || request.max_wait_us == 0 || only_acknowledges {
            return self.answer_share_fetch(to, found, acknowledged, ctx);
        }
        let deadline_us = ctx.now() + request.max_wait_us;
        let cause = ctx.cause();
        self.sharing
            .parked_alarm
            .arm(deadline_us, BrokerTimer::ParkedShareFetch, ctx);
        self.sharing.parked.push(ParkedShareFetch {
            to,
            request,
            acknowledged,
            deadline_us,
            cause,
        });
    }

    /// Sends the response: the fetched `partitions`, merged with the result of the acknowledgements for each partition.
    fn answer_share_fetch(
        &mut self,
        to: ReplyTo,
        mut partitions: Vec<SharePartitionResponse>,
        acknowledged: Vec<(PartitionId, ErrorCode)>,
        ctx: &mut Ctx,
    ) {
        for (partition, error) in acknowledged {
            match partitions.iter_mut().find(|found| found.partition == partition) {
                Some(found) => found.acknowledge_error = error,
                None => partitions.push(SharePartitionResponse {
                    acknowledge_error: error,
                    ..empty_response(partition, ErrorCode::None)
                }),
            }
        }
        self.answer(to, ResponseBody::ShareFetch(ShareFetchResponse { partitions }), ctx);
    }

    /// Applies the acknowledgements of a share fetch, atomically per partition, and returns each partition's result.
    fn apply_acknowledgements(
        &mut self,
        request: &mut ShareFetchRequest,
        ctx: &mut Ctx,
    ) -> Vec<(PartitionId, ErrorCode)> {
        let mut results = Vec::new();
        for SharePartitionRequest {
            partition,
            acknowledgements,
            ..
        } in &mut request.partitions
        {
            let batches = std::mem::take(acknowledgements);
            if !batches.is_empty() {
                let result = self.acknowledge(&request.group, request.member, *partition, &batches, ctx);
                results.push((*partition, result.err().unwrap_or(ErrorCode::None)));
            }
        }
        results
    }

    /// Applies a member's acknowledgements for one partition, and persists the new state. The trace records the
    /// changes, or else the refusal.
    fn acknowledge(
        &mut self,
        group: &GroupId,
        member: ShareMember,
        partition: PartitionId,
        batches: &[AcknowledgementBatch],
        ctx: &mut Ctx,
    ) -> Result<(), ErrorCode> {
        let now = ctx.now();
        // `shared` would load a state that is not cached, but only a fetch may do that. So a former leader, which has
        // dropped the state, refuses (`SharePartitionManager.acknowledge`).
        let result = match self.share_partition(group, partition) {
            Some(_) => self.shared(group, partition, ctx),
            None => Err(ErrorCode::UnknownTopicOrPartition),
        };
        let result = result.and_then(|shared| shared.acknowledge(member, batches, now));

        match result.and_then(|transitions| self.write_shared(group, partition, ctx).map(|()| transitions)) {
            Ok(transitions) => {
                record_transitions(partition, &transitions, ctx);
                self.on_given_up(group, partition, &transitions, ctx);
                Ok(())
            }
            Err(error) => {
                let refused = batches.iter().map(|batch| Transition {
                    step: ShareStep::AcknowledgeRefused,
                    first: batch.first,
                    records: batch.last.since(batch.first).to_u32().saturating_add(1),
                    delivery_count: 0,
                    member,
                    given_up: Vec::new(),
                });
                record_transitions(partition, &refused.collect::<Vec<_>>(), ctx);
                Err(error)
            }
        }
    }

    /// Persists a partition's share state. If another leader has fenced this one, the cached state is dropped with its
    /// unwritten changes (`SharePartition.rollbackOrProcessStateUpdates`,
    /// `SharePartitionManager.fencedSharePartitionHandler`).
    pub(super) fn write_shared(
        &mut self,
        group: &GroupId,
        partition: PartitionId,
        ctx: &mut Ctx,
    ) -> Result<(), ErrorCode> {
        let key = (partition, group.clone());
        let shared = self.sharing.partitions.get(&key);
        if shared.is_some_and(|shared| ctx.share_states().write(partition, group, shared)) {
            return Ok(());
        }
        self.sharing.partitions.remove(&key);
        Err(ErrorCode::NotLeaderOrFollower)
    }

    /// Returns a group's share state of a partition: cached, read from `ShareStates`, or new if no start offset is
    /// stored. Fails if this broker is not the leader.
    fn shared(
        &mut self,
        group: &GroupId,
        partition: PartitionId,
        ctx: &mut Ctx,
    ) -> Result<&mut SharePartition, ErrorCode> {
        let replica = self
            .replicas
            .get(partition)
            .ok_or_else(|| self.missing_replica_error(partition))?;
        if !replica.is_leader() {
            return Err(ErrorCode::NotLeaderOrFollower);
        }
        let epoch = replica.leader_epoch;
        let key = (partition, group.clone());

        // A reassignment bumps the epoch even if the leader stays. The cached state and its locks survive that, unless
        // another leader has taken over in between. Then a read with the old epoch is fenced.
        if let Some(shared) = self.sharing.partitions.get_mut(&key)
            && shared.leader_epoch() != epoch
        {
            if ctx.share_states().read(partition, group, shared.leader_epoch()).is_ok() {
                shared.set_leader_epoch(epoch);
                ctx.share_states().write(partition, group, shared);
            } else {
                self.sharing.partitions.remove(&key);
            }
        }

        let group_config = self.image.share_groups.get(group);
        let config = group_config.map_or(&self.config.sharing, |group_config| group_config);
        // Load the stored state. A group that has none starts where `share.auto.offset.reset` says.
        if !self.sharing.partitions.contains_key(&key) {
            let written = ctx.share_states().read(partition, group, epoch);
            let written = written.map_err(|_| ErrorCode::NotLeaderOrFollower)?;
            let fresh = match (written, config.auto_offset_reset) {
                (Some(written), _) => SharePartition::restored(config.clone(), epoch, written),
                (None, spec) => {
                    let start = replica.list_offset(spec, IsolationLevel::ReadUncommitted, ctx.now())?;
                    // If no record matches, `start` is `UNKNOWN_OFFSET`, the largest offset.
                    SharePartition::new(config.clone(), epoch, start.min(replica.high_watermark))
                }
            };
            // The write stores this leader epoch, which fences earlier leaders.
            ctx.share_states().write(partition, group, &fresh);
            self.sharing.partitions.insert(key.clone(), fresh);
            self.resume_dead_letters(group, partition, ctx);
        }
        let found = self.sharing.partitions.get_mut(&key);
        found.ok_or(ErrorCode::UnknownTopicOrPartition)
    }

    /// Acquires records for the member. Returns only partitions with records or errors.
    fn acquire(&mut self, request: &ShareFetchRequest, ctx: &mut Ctx) -> Vec<SharePartitionResponse> {
        let mut found: Vec<SharePartitionResponse> = Vec::new();
        let mut left_bytes = request.max_bytes;
        let mut left_records = request.max_records;
        for wanted in request.partitions.iter().filter(|wanted| wanted.fetch) {
            if left_records == 0 {
                break;
            }
            let limits = ResponseBudget {
                max_bytes: left_bytes,
                max_records: left_records,
                // The first partition with records may exceed `max_bytes`, so that a large batch cannot block the
                // member (`minOneMessage` in `ReplicaManager`). A partition with an error has no records.
                at_least_one: found.iter().all(|part| part.entries.is_empty()),
            };
            match self.acquire_from(request, wanted.partition, limits, ctx) {
                Ok(None) => {}
                Ok(Some(part)) => {
                    let bytes: u32 = part.entries.iter().map(|entry| entry.batch.size_bytes()).sum();
                    left_bytes = left_bytes.saturating_sub(bytes);
                    left_records = left_records.saturating_sub(record_count(&part.acquired));
                    found.push(part);
                }
                Err(error) => found.push(empty_response(wanted.partition, error)),
            }
        }
        found
    }

    /// Acquires records of one partition for the member. Returns `None` if it gets none.
    fn acquire_from(
        &mut self,
        request: &ShareFetchRequest,
        partition: PartitionId,
        ResponseBudget {
            max_bytes,
            max_records,
            at_least_one,
        }: ResponseBudget,
        ctx: &mut Ctx,
    ) -> Result<Option<SharePartitionResponse>, ErrorCode> {
        let group = &request.group;
        let member = request.member;
        let shared = self.shared(group, partition, ctx)?;
        // A deliberate bug, for testing the invariants: every lock counts as expired.
        if ctx.has_bug(Bug::LockIgnored) {
            shared.expire_locks(Micros::MAX);
        }
        // The limit on record locks is reached, and no record is available again.
        if !shared.can_acquire() {
            return Ok(None);
        }

        let start = self
            .replicas
            .get(partition)
            .map_or(Offset::ZERO, |replica| replica.log.start());
        let shared = self.shared(group, partition, ctx)?;
        // The records before the log start offset are deleted, and can never be delivered.
        shared.archive_missing(Offset::ZERO..start);
        let from = shared.next_fetch_offset();

        let replica = self
            .replicas
            .get(partition)
            .ok_or_else(|| self.missing_replica_error(partition))?;
        let isolation = self.share_config(group).isolation;
        let from = from.max(start);
        let up_to = replica.readable_end(isolation);
        if from >= up_to {
            return Ok(None);
        }

        // Read the batches from the first offset that may be available.
        let mut entries = replica.log.read(from, up_to, max_bytes, at_least_one);
        // The broker drops aborted batches, because a share consumer does not do that itself
        // (`SharePartition.filterAbortedTransactionalAcquiredRecords`).
        if let Some(end) = entries.last().map(LogEntry::end_offset)
            && isolation == IsolationLevel::ReadCommitted
        {
            let aborted = replica.log.producers().aborted_between(from, end);
            entries.retain(|entry| !aborted.iter().any(|aborted| aborted.contains(entry)));
            // Move past a range that is all aborted, or every fetch would read it again.
            if entries.is_empty() {
                self.shared(group, partition, ctx)?.archive_missing(from..end);
            }
        }

        // Lock records for the member. The response needs no batch after the last of them.
        let limits = AcquireLimits {
            up_to,
            max_records,
            mode: request.acquire_mode,
        };
        let acquired = self
            .shared(group, partition, ctx)?
            .acquire(member, &entries, limits, ctx.now());
        let Some(last) = acquired.last().map(|range| range.last) else {
            return Ok(None);
        };
        entries.retain(|entry| entry.base_offset <= last);

        for range in &acquired {
            let transition = Transition {
                step: ShareStep::Acquired,
                first: range.first,
                records: range.span().to_u32(),
                delivery_count: range.delivery_count,
                member,
                given_up: Vec::new(),
            };
            record_transitions(partition, &[transition], ctx);
        }

        let until = ctx.now() + self.share_config(group).record_lock_duration_us;
        self.sharing.lock_alarm.arm(until, BrokerTimer::ShareLocks, ctx);
        Ok(Some(SharePartitionResponse {
            entries,
            acquired,
            ..empty_response(partition, ErrorCode::None)
        }))
    }

    /// Retries the parked share fetches of a partition, after it has got new records, released records or another
    /// leader.
    pub(in crate::server::broker) fn complete_share_fetches(&mut self, partition: PartitionId, ctx: &mut Ctx) {
        let mut index = 0;
        while let Some(parked) = self.sharing.parked.get(index) {
            let wants = |wanted: &SharePartitionRequest| wanted.fetch && wanted.partition == partition;
            let request = parked.request.clone();
            let found = if request.partitions.iter().any(wants) {
                self.acquire(&request, ctx)
            } else {
                Vec::new()
            };
            if found.is_empty() {
                index += 1;
            } else {
                let parked = self.sharing.parked.remove(index);
                self.answer_share_fetch(parked.to, found, parked.acknowledged, ctx);
            }
        }
    }

    pub(in crate::server::broker) fn on_share_fetch_timeout(&mut self, ctx: &mut Ctx) {
        let sharing = &mut self.sharing;
        let deadline = |parked: &ParkedShareFetch| parked.deadline_us;
        let due = sharing
            .parked_alarm
            .take_due(&mut sharing.parked, deadline, BrokerTimer::ParkedShareFetch, ctx);
        for parked in due {
            ctx.set_cause(parked.cause);
            let found = self.acquire(&parked.request, ctx);
            self.answer_share_fetch(parked.to, found, parked.acknowledged, ctx);
        }
        self.drain_held(ctx);
    }

    /// Releases the records whose acquisition locks have expired.
    pub(in crate::server::broker) fn on_share_locks(&mut self, ctx: &mut Ctx) {
        let now = ctx.now();
        if !self.sharing.lock_alarm.rang(now) {
            return;
        }
        let applies_if_write_fails = true;
        self.release_records(|shared| shared.expire_locks(now), applies_if_write_fails, ctx);
        let next = self
            .sharing
            .partitions
            .values()
            .filter_map(SharePartition::next_expiry)
            .min();
        if let Some(next) = next {
            self.sharing.lock_alarm.arm(next, BrokerTimer::ShareLocks, ctx);
        }
        // A response to a parked fetch unmutes its connection, whose queued requests can now be handled.
        self.drain_held(ctx);
    }

    /// Ends the share sessions on a closed connection. The client's other connections keep theirs.
    pub(in crate::server::broker) fn end_share_sessions(&mut self, from: NodeId, channel: Channel, ctx: &mut Ctx) {
        // For a real (external) client the channel is its socket, which identifies the connection whatever the node is.
        let is_closed =
            |node: NodeId, session_channel: Channel| session_channel == channel && (node == from || from.is_external());
        self.sharing
            .parked
            .retain(|parked| !is_closed(parked.to.node, parked.to.channel));

        let ended: Vec<ShareMember> = self
            .sharing
            .sessions
            .iter()
            .filter(|(member, session)| is_closed(member.node, session.channel))
            .map(|(member, _)| *member)
            .collect();
        for member in ended {
            self.end_share_session(member, ctx);
            // A response to a parked fetch unmutes its connection, whose queued requests can now be handled.
            self.drain_held(ctx);
        }
    }

    /// Releases a member's records. When a group's last session ends, the broker drops its cached state, including any
    /// start offset that was never stored (`onGroupEmpty` in `SharePartitionManager`).
    fn end_share_session(&mut self, member: ShareMember, ctx: &mut Ctx) {
        self.release_records(|shared| shared.release_member(member), false, ctx);

        let sharing = &mut self.sharing;
        if let Some(ended) = sharing.sessions.remove(&member)
            && sharing.sessions.values().all(|open| open.group != ended.group)
        {
            sharing.partitions.retain(|(_, group), _| *group != ended.group);
        }
    }

    /// Releases records by applying `release` to each share partition, then completes the fetches that wait for them.
    ///
    /// If the new state cannot be persisted, the share partition is dropped from the cache with the change. With
    /// `applies_if_write_fails` the change stands anyway, as for an expired lock
    /// (`SharePartition.releaseAcquisitionLockOnTimeout`).
    fn release_records(
        &mut self,
        release: impl Fn(&mut SharePartition) -> Vec<Transition>,
        applies_if_write_fails: bool,
        ctx: &mut Ctx,
    ) {
        let mut changed = Vec::new();
        self.sharing.partitions.retain(|(partition, group), shared| {
            let transitions = release(shared);
            if transitions.is_empty() {
                return true;
            }
            let takes_effect = ctx.share_states().write(*partition, group, shared) || applies_if_write_fails;
            if takes_effect {
                record_transitions(*partition, &transitions, ctx);
                changed.push((*partition, group.clone(), transitions));
            }
            takes_effect
        });
        for (partition, group, transitions) in changed {
            self.on_given_up(&group, partition, &transitions, ctx);
            self.complete_share_fetches(partition, ctx);
        }
    }
}

fn empty_response(partition: PartitionId, error: ErrorCode) -> SharePartitionResponse {
    SharePartitionResponse {
        partition,
        error,
        acknowledge_error: ErrorCode::None,
        entries: Vec::new(),
        acquired: Vec::new(),
    }
}

fn record_count(acquired: &[AcquiredRecords]) -> u32 {
    let records: u64 = acquired.iter().map(|range| range.span().offsets()).sum();
    u32::try_from(records).unwrap_or(u32::MAX)
}

pub(super) fn record_transitions(partition: PartitionId, transitions: &[Transition], ctx: &mut Ctx) {
    for transition in transitions {
        ctx.record(Fact::Share(ShareFact {
            step: transition.step,
            member: transition.member.node,
            partition,
            first: transition.first,
            records: transition.records,
            delivery_count: transition.delivery_count,
        }));
    }
}
