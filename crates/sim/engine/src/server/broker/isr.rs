//! A leader's view of its followers: their progress, the ISR, and pending ISR changes proposed to the controller
//! (KIP-497).

use super::fetch_session::LastFetch;
use super::replica::{Replica, ReplicaContext, ReplicaRole};
use crate::base::{BrokerEpoch, BrokerId, BrokerSet, ErrorCode, EventId, LeaderEpoch, Micros, Offset, PartitionId};
use crate::node::Bug;
use crate::wire::{AlterPartition, AlteredPartition, FetchingReplica, LeaderRecovery};
use std::sync::Arc;
use tiny_sort::stable::sort;

/// The state that only a leader has.
#[derive(Debug, Clone)]
pub(super) struct PartitionLeaderState {
    /// The other replicas.
    pub(super) followers: Vec<Follower>,
    /// The ISR committed by the controller, in Kafka's order.
    isr: Arc<[BrokerId]>,
    /// `isr`, as a set.
    committed: BrokerSet,
    /// The ISR change that awaits the controller's response. At most one is pending at a time.
    pending: Option<IsrProposal>,
    /// End of the log when this leader epoch began.
    pub(super) epoch_start: Offset,
}

/// A follower as its leader knows it (`Replica.ReplicaState`).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Follower {
    pub(super) broker: BrokerId,
    /// The offset of the follower's last fetch. The follower has everything before it. `None` before its first fetch.
    pub(super) log_end: Option<Offset>,
    /// The follower's log start offset at its last fetch. Only tracked if `replica.selector.class` is set.
    pub(super) log_start: Offset,
    /// When the follower last had the whole log; `None` for never.
    last_caught_up_us: Option<Micros>,
    /// End of the leader's log at the follower's last fetch.
    leader_end_at_fetch: Option<Offset>,
    last_fetch_us: Option<Micros>,
    /// The follower's broker epoch, from its fetches (KIP-903).
    epoch: Option<BrokerEpoch>,
    /// The event of the follower's last fetch.
    pub(super) last_fetch_event: EventId,
    /// The partition's index in the follower's fetch session, set only while the partition is idle there. The follower
    /// then has the whole log, and its fetch times are recorded only when the partition becomes active again.
    pub(super) idle_index: Option<usize>,
}

/// An ISR change that a leader proposes to the controller.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct IsrProposal {
    /// The committed ISR at the time of the proposal.
    pub from: BrokerSet,
    /// The proposed ISR in Kafka's order, each member with the broker epoch that the leader knows (KIP-903).
    pub new_isr: Vec<(BrokerId, Option<BrokerEpoch>)>,
    /// The proposer's leader epoch.
    pub leader_epoch: LeaderEpoch,
    /// The partition epoch that the proposal is based on.
    pub partition_epoch: u32,
}

/// The effect of the controller's response to an ISR proposal.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ProposalOutcome {
    /// The new ISR is committed.
    Committed,
    /// The proposal was rejected, or the response is stale.
    Unchanged,
    /// The proposal has to be sent again.
    Retry,
}

impl IsrProposal {
    /// The proposed members.
    pub fn to(&self) -> BrokerSet {
        self.new_isr.iter().map(|(broker, _)| *broker).collect()
    }

    /// Converts the proposal to its entry in an AlterPartition request. The simulation has nothing to recover after an
    /// unclean election, so the leader always reports `RECOVERED` (`Partition.makeLeader`).
    pub fn request(&self, partition: PartitionId) -> AlterPartition {
        AlterPartition {
            partition,
            leader_epoch: self.leader_epoch,
            partition_epoch: self.partition_epoch,
            new_isr: self.new_isr.clone(),
            recovery: LeaderRecovery::Recovered,
        }
    }
}

impl Follower {
    pub(super) fn new(broker: BrokerId) -> Self {
        Self {
            broker,
            log_end: None,
            log_start: Offset::ZERO,
            last_caught_up_us: None,
            leader_end_at_fetch: None,
            last_fetch_us: None,
            epoch: None,
            last_fetch_event: 0,
            idle_index: None,
        }
    }

    /// Resets the follower's state for a new leader epoch. An in-sync follower gets `replica.lag.time.max.ms` to catch
    /// up. Any other does not count as caught up, so it cannot hold the high watermark back
    /// (`Replica.resetReplicaState`).
    pub(super) fn reset(&mut self, now: Micros, leader_end: Offset, was_leader: bool, in_sync: bool) {
        let since = if in_sync { Some(now) } else { None };
        let known = *self;
        *self = Self::new(self.broker);
        self.last_caught_up_us = since;
        self.last_fetch_event = known.last_fetch_event;
        if was_leader {
            self.log_end = known.log_end;
            self.log_start = known.log_start;
            self.epoch = known.epoch;
            self.leader_end_at_fetch = Some(leader_end);
            self.last_fetch_us = since;
        }
    }

    /// Records a fetch from `offset`. A follower that has reached `leader_end` is caught up now. One that has reached
    /// the leader's log end as of its previous fetch was caught up at that time (`Replica.updateFetchState`).
    fn fetched(&mut self, offset: Offset, leader_end: Offset, now: Micros, epoch: BrokerEpoch) {
        debug_assert!(
            offset <= leader_end,
            "a follower that is ahead of the leader has to truncate first"
        );
        if offset >= leader_end {
            self.last_caught_up_us = self.last_caught_up_us.max(Some(now));
        } else if self.leader_end_at_fetch.is_none_or(|end| offset >= end) {
            self.last_caught_up_us = self.last_caught_up_us.max(self.last_fetch_us);
        }
        self.leader_end_at_fetch = self.leader_end_at_fetch.max(Some(leader_end));
        self.log_end = Some(offset);
        self.last_fetch_us = Some(now);
        self.epoch = Some(epoch);
    }

    /// Marks the follower as caught up as of its session's last fetch, which skipped this partition because it was
    /// idle.
    pub(super) fn fetched_while_idle(&mut self, leader_end: Offset, fetch: LastFetch) {
        debug_assert_eq!(
            self.log_end,
            Some(leader_end),
            "the log of an idle partition does not change"
        );
        self.last_caught_up_us = Some(fetch.at_us);
        self.last_fetch_us = Some(fetch.at_us);
        self.last_fetch_event = fetch.event;
    }

    /// Whether the follower has the whole log, or had it within `replica.lag.time.max.ms` (`Replica.isCaughtUp`).
    pub(super) fn is_caught_up(&self, leader_end: Offset, context: &ReplicaContext) -> bool {
        let recently = |at: Micros| context.now.saturating_sub(at) <= context.lag_time_max_us;
        self.log_end == Some(leader_end) || self.last_caught_up_us.is_some_and(recently)
    }

    /// Whether the follower may join an ISR: not fenced, not shutting down, and fetching with its registered broker
    /// epoch (`Partition.isReplicaIsrEligible`, KIP-903).
    pub(super) fn is_eligible(&self, context: &ReplicaContext) -> bool {
        let registered = context.brokers.get(&self.broker);
        registered.is_some_and(|state| state.is_active() && self.epoch == Some(state.epoch))
    }
}

impl PartitionLeaderState {
    pub(super) fn new(isr: Arc<[BrokerId]>, epoch_start: Offset) -> Self {
        Self {
            followers: Vec::new(),
            committed: isr.iter().copied().collect(),
            isr,
            pending: None,
            epoch_start,
        }
    }

    pub(super) fn isr(&self) -> &[BrokerId] {
        &self.isr
    }

    pub(super) fn is_in_sync(&self, broker: BrokerId) -> bool {
        self.committed.contains(broker)
    }

    /// Returns the committed ISR plus any proposed additions. An addition counts at once and a removal only once
    /// committed, so the set includes every replica that the controller could elect.
    pub(super) fn maximal_isr(&self) -> BrokerSet {
        let joining = self.pending.as_ref().map_or_default(IsrProposal::to);
        self.committed.iter().chain(joining.iter()).collect()
    }

    /// Whether the broker is in the maximal ISR, and so counts for the high watermark.
    pub(super) fn is_in_maximal_isr(&self, broker: BrokerId) -> bool {
        let joins = |proposal: &IsrProposal| proposal.new_isr.iter().any(|(member, _)| *member == broker);
        self.committed.contains(broker) || self.pending.as_ref().is_some_and(joins)
    }

    /// Sets the committed ISR and drops any pending proposal. Kafka does this even for metadata that repeats the known
    /// state (`Partition.makeLeader`, `updateAssignmentAndIsr`), although the controller may already have accepted the
    /// proposal. Until the next update, the controller's ISR may then include a replica that the leader's does not.
    pub(super) fn commit(&mut self, isr: Arc<[BrokerId]>) {
        self.committed = isr.iter().copied().collect();
        self.isr = isr;
        self.pending = None;
    }

    fn epoch_of(&self, broker: BrokerId, context: &ReplicaContext) -> Option<BrokerEpoch> {
        if broker == context.me {
            return context.brokers.get(&broker).map(|state| state.epoch);
        }
        let follower = self.followers.iter().find(|follower| follower.broker == broker);
        follower.and_then(|follower| follower.epoch)
    }
}

impl Replica {
    /// Returns the leader's state for a follower; `None` if this replica is not the leader, or has no such follower.
    pub(super) fn follower_mut(&mut self, broker: BrokerId) -> Option<&mut Follower> {
        let ReplicaRole::Leader(leading) = &mut self.role else {
            return None;
        };
        leading.followers.iter_mut().find(|known| known.broker == broker)
    }

    /// Records a follower's valid fetch from `offset`. Returns whether the follower's log end has changed
    /// (`Partition.updateFollowerFetchState`). `last_fetch_event` is the event of the fetch.
    ///
    /// # Errors
    /// `NOT_LEADER_OR_FOLLOWER` if the follower has registered again since the fetch was sent (KIP-903).
    pub fn note_fetch(
        &mut self,
        by: FetchingReplica,
        offset: Offset,
        last_fetch_event: EventId,
        context: &ReplicaContext,
    ) -> Result<bool, ErrorCode> {
        let leader_end = self.log.end();
        let ReplicaRole::Leader(leading) = &mut self.role else {
            return Err(ErrorCode::NotLeaderOrFollower);
        };
        let follower = leading.followers.iter_mut().find(|f| f.broker == by.broker);
        // An unknown follower was added by a reassignment whose metadata has not arrived here yet.
        let follower = follower.ok_or(ErrorCode::UnknownLeaderEpoch)?;
        // A broker gets a higher epoch when it registers again. Its registration is looked up only when the epoch has
        // changed, because followers fetch very often.
        let is_same_incarnation = follower.epoch == Some(by.epoch);
        if !is_same_incarnation && context.brokers.get(&by.broker).is_some_and(|b| b.epoch > by.epoch) {
            return Err(ErrorCode::NotLeaderOrFollower);
        }
        let before = follower.log_end;
        follower.fetched(offset, leader_end, context.now, by.epoch);
        follower.last_fetch_event = last_fetch_event;
        Ok(follower.log_end != before)
    }

    /// Returns a proposal to add the follower to the ISR, if it is eligible and has reached the high watermark and the
    /// start of this leader epoch (`Partition.maybeExpandIsr`). The follower then counts for the high watermark. `None`
    /// while another proposal is pending.
    #[inline]
    pub fn expand_isr(&mut self, follower: BrokerId, context: &ReplicaContext) -> Option<IsrProposal> {
        let leading = self.leading()?;
        if leading.is_in_sync(follower) || leading.pending.is_some() {
            return None;
        }
        let known = leading.followers.iter().find(|known| known.broker == follower)?;
        let reaches = |offset: Offset| known.log_end.is_some_and(|end| end >= offset);
        // A new leader's high watermark can be behind that of the previous leader, so records up to the start of the
        // epoch may be committed already.
        let in_sync = reaches(self.high_watermark) && reaches(leading.epoch_start);
        if !known.is_eligible(context) || !(in_sync || context.has_bug(Bug::IsrExpandsEarly)) {
            return None;
        }
        let members = leading.isr.iter().copied().chain([follower]).collect();
        Some(self.propose(members, context))
    }

    /// Returns a proposal to remove from the ISR any followers that have not caught up for `replica.lag.time.max.ms`
    /// (`Partition.maybeShrinkIsr`). `None` while another proposal is pending. The check runs every half of that time,
    /// so a removal takes up to 1.5 times as long.
    pub fn shrink_isr(&mut self, context: &ReplicaContext) -> Option<IsrProposal> {
        let leading = self.leading()?;
        if leading.pending.is_some() || context.has_bug(Bug::IsrNeverShrinks) {
            return None;
        }
        let end = self.log.end();
        let stays = |member: &&BrokerId| {
            let follower = leading.followers.iter().find(|known| known.broker == **member);
            **member == context.me || follower.is_some_and(|follower| follower.is_caught_up(end, context))
        };
        let members: Vec<BrokerId> = leading.isr.iter().filter(stays).copied().collect();
        if members.len() < leading.isr.len() {
            Some(self.propose(members, context))
        } else {
            None
        }
    }

    /// Finds an ISR member that has not caught up for `replica.lag.time.max.ms` although no ISR change is pending. Used
    /// to check the invariants.
    pub fn lagging_member(&self, me: BrokerId, now: Micros, lag_time_max_us: Micros) -> Option<BrokerId> {
        let leading = self.leading().filter(|leading| leading.pending.is_none())?;
        let end = self.log.end();
        let caught_up = |follower: &Follower| {
            let recently = |at: Micros| now.saturating_sub(at) <= lag_time_max_us;
            follower.log_end == Some(end) || follower.last_caught_up_us.is_some_and(recently)
        };
        leading.isr.iter().copied().find(|member| {
            let follower = leading.followers.iter().find(|known| known.broker == *member);
            *member != me && !follower.is_some_and(caught_up)
        })
    }

    /// Sets a wrong ISR, for tests of the invariants.
    #[doc(hidden)]
    pub fn corrupt_isr(&mut self, isr: &[BrokerId]) {
        if let ReplicaRole::Leader(leading) = &mut self.role {
            leading.commit(isr.into());
        }
    }

    /// Builds the proposal to make `members` the ISR, and notes it as pending until the controller answers. Each member
    /// is listed with its broker epoch, so that the controller can refuse one that has restarted since (KIP-903).
    fn propose(&mut self, mut members: Vec<BrokerId>, context: &ReplicaContext) -> IsrProposal {
        debug_assert!(
            self.leading().is_some_and(|leading| leading.pending.is_none()),
            "only a leader proposes an ISR, and only one at a time"
        );
        debug_assert!(members.contains(&context.me), "the leader is in its own ISR");
        // Kafka's leader keeps the members in a hash set, which returns small ids in ascending order.
        sort(&mut members);
        let leader_epoch = self.leader_epoch;
        let partition_epoch = self.partition_epoch;
        let mut proposal = IsrProposal {
            from: BrokerSet::default(),
            new_isr: Vec::new(),
            leader_epoch,
            partition_epoch,
        };
        if let ReplicaRole::Leader(leading) = &mut self.role {
            proposal.from = leading.committed;
            proposal.new_isr = members
                .into_iter()
                .map(|member| (member, leading.epoch_of(member, context)))
                .collect();
            leading.pending = Some(proposal.clone());
        }
        proposal
    }

    /// Handles the controller's answer to a proposal (`Partition.handleAlterPartitionUpdate`,
    /// `handleAlterPartitionError`). If the ISR has changed, the caller must advance the high watermark.
    pub fn on_altered(&mut self, proposal: &IsrProposal, answer: &AlteredPartition) -> ProposalOutcome {
        let leader_epoch = self.leader_epoch;
        let partition_epoch = self.partition_epoch;
        let ReplicaRole::Leader(leading) = &mut self.role else {
            return ProposalOutcome::Unchanged;
        };
        if leading.pending.as_ref() != Some(proposal) {
            return ProposalOutcome::Unchanged; // An election or another change came first.
        }

        match answer.error {
            // The answer is stale: newer metadata has arrived meanwhile.
            ErrorCode::None if answer.leader_epoch != leader_epoch || answer.partition_epoch < partition_epoch => {
                ProposalOutcome::Unchanged
            }
            ErrorCode::None => {
                debug_assert!(
                    answer.partition_epoch >= proposal.partition_epoch,
                    "the partition epoch never falls"
                );
                leading.commit(answer.isr.as_slice().into());
                self.partition_epoch = answer.partition_epoch;
                ProposalOutcome::Committed
            }
            // Refused for certain: the ISR is unchanged, and the next fetch or check may propose again.
            ErrorCode::IneligibleReplica => {
                leading.pending = None;
                ProposalOutcome::Unchanged
            }
            // The leader's metadata is stale. The proposed members stay in the maximal ISR until newer metadata
            // arrives.
            ErrorCode::FencedLeaderEpoch
            | ErrorCode::InvalidUpdateVersion
            | ErrorCode::InvalidRequest
            | ErrorCode::NewLeaderElected
            | ErrorCode::UnknownTopicOrPartition => ProposalOutcome::Unchanged,
            _ => ProposalOutcome::Retry,
        }
    }

    /// Drops a proposal that was never sent, because an earlier one for this partition is in flight
    /// (`OPERATION_NOT_ATTEMPTED`).
    pub(super) fn withdraw(&mut self, proposal: &IsrProposal) {
        if let ReplicaRole::Leader(leading) = &mut self.role
            && leading.pending.as_ref() == Some(proposal)
        {
            leading.pending = None;
        }
    }

    /// Returns the event of the last fetch by a follower that the proposal removes, to serve as the cause of the
    /// removal in the trace.
    pub(super) fn last_heard_of_lagging(&self, proposal: &IsrProposal) -> Option<EventId> {
        let stays = proposal.to();
        let leading = self.leading()?;
        let left_out = leading.followers.iter().filter(|follower| {
            let member = leading.is_in_sync(follower.broker);
            member && !stays.contains(follower.broker)
        });
        left_out
            .map(|follower| follower.last_fetch_event)
            // A follower that has never fetched has the event 0.
            .find(|event| *event > 0)
    }
}
