//! Finds the start position of each partition: the committed offset, or else `auto.offset.reset`
//! (`updateFetchPositions`).

use super::owned::{PositionState, TopicPartitionState};
use super::{Consumer, ConsumerEvent};
use crate::base::{BrokerId, ErrorCode, PartitionId};
use crate::client::common::InFlightRequest;
use crate::node::Ctx;
use crate::trace::{Fact, PositionWhy};
use crate::wire::{
    AclOperation, Api, ListOffsetsRequest, ListOffsetsResponse, OffsetFetchResponse, OffsetSpec, RequestBody,
    UNKNOWN_OFFSET,
};

impl Consumer {
    /// Requests the positions that are missing: the committed offset from the coordinator, or, for a partition that
    /// needs a reset, the start or end of its log. Fails with such a partition if `auto.offset.reset=none`.
    pub(super) fn look_up_positions(&mut self, ctx: &mut Ctx) -> Result<(), PartitionId> {
        let states = || self.fetcher.owned.iter().map(|owned| owned.position_state);
        if states().all(|state| state == PositionState::Known) {
            return Ok(());
        }

        let needs_committed = states().any(|state| state == PositionState::Unknown);
        if needs_committed
            && self.ready_coordinator(ctx.now()).is_some()
            && !self.requests.has_in_flight(Api::OffsetFetch)
        {
            let fetch = RequestBody::OffsetFetch(self.config.group.clone());
            self.ask_coordinator(fetch, ctx);
        }
        if self.config.auto_offset_reset.is_none() {
            self.refuse_to_reset(ctx)?;
        }
        self.list_offsets(ctx);
        Ok(())
    }

    /// Handles an OffsetFetch response. A partition without a position starts at its committed offset, or is marked for
    /// a reset if it has none.
    pub(super) fn on_committed_offsets(&mut self, asked: InFlightRequest, answer: &OffsetFetchResponse, ctx: &mut Ctx) {
        if answer.error != ErrorCode::None {
            // An error is stale if the assignment has changed since the request.
            if asked.round == self.membership.round {
                self.on_group_error(Api::OffsetFetch, answer.error, ctx);
            }
            return;
        }

        // An unauthorized partition may have a committed offset, so it must not be reset.
        let is_hidden = |owned: &&TopicPartitionState| {
            owned.position_state == PositionState::Unknown && answer.unauthorized.contains(&owned.id)
        };
        if let Some(hidden) = self.fetcher.owned.iter().find(is_hidden) {
            self.raise_topic_refusal(AclOperation::Read, hidden.id.topic, ctx);
            return self.back_off_coordinator(ctx);
        }
        self.coordinator.succeeded();
        self.events.push_back(ConsumerEvent::CommittedOffsets(answer.clone()));

        // An open transaction is about to commit an offset, so ask again until it has ended (KIP-447).
        let is_unstable = |owned: &&TopicPartitionState| {
            owned.position_state == PositionState::Unknown && answer.unstable.contains(&owned.id)
        };
        if let Some(partition) = self.fetcher.owned.iter().find(is_unstable).map(|owned| owned.id) {
            ctx.record_as_cause(Fact::OffsetUnstable { partition });
            return self.back_off_coordinator(ctx);
        }

        for owned in &mut self.fetcher.owned {
            // The response may be stale for a partition that was assigned after the request was sent.
            if owned.position_state != PositionState::Unknown || owned.since > asked.round {
                continue;
            }
            let found = answer.offsets.iter().find(|(id, _)| *id == owned.id);
            owned.committed = found.map(|(_, committed)| committed.offset);
            match found {
                Some((_, committed)) => {
                    // Depending on the client, the committed leader epoch is kept to detect a truncation, or dropped.
                    owned.seek_with_epoch(self.config.truncation_detection.committed(committed.clone()));
                    ctx.record(Fact::PositionSet {
                        partition: owned.id,
                        offset: committed.offset,
                        why: PositionWhy::Committed,
                    });
                }
                None => owned.position_state = PositionState::Reset,
            }
        }
    }

    /// Asks the leaders for the start or end of the logs whose position has to be reset.
    fn list_offsets(&mut self, ctx: &mut Ctx) {
        let configured = self.config.auto_offset_reset;
        let now = ctx.now();
        let is_due =
            |owned: &&TopicPartitionState| owned.position_state == PositionState::Reset && owned.retry_at <= now;
        // Find a due partition whose leader can be asked, and ask for all of that leader's partitions with the same
        // kind of reset. The leader then has a request in flight and is not found again, so the loop ends.
        while let Some((leader, reset)) = self.fetcher.owned.iter().filter(is_due).find_map(|owned| {
            let can_ask = |leader: &BrokerId| self.requests.can_send_request(*leader, Api::ListOffsets, now);
            Some((owned.leader.filter(can_ask)?, owned.reset))
        }) {
            let due = self.fetcher.owned.iter().filter(is_due);
            let partitions: Vec<PartitionId> = due
                .filter(|owned| owned.leader == Some(leader) && owned.reset == reset)
                .map(|owned| owned.id)
                .collect();
            // A reset that the application has requested (`seekToEnd`) overrides `auto.offset.reset`.
            let spec = reset.or(configured).unwrap_or(OffsetSpec::Earliest);
            let list = ListOffsetsRequest::new(spec, self.config.isolation, &partitions);
            // The round counts assignment changes, and shows later whether the response is stale.
            let round = self.membership.round;
            self.requests.send(leader, round, RequestBody::ListOffsets(list), ctx);
        }
    }

    /// With `auto.offset.reset=none`, `poll()` throws a `NoOffsetForPartitionException` if a partition needs a reset.
    fn refuse_to_reset(&self, ctx: &mut Ctx) -> Result<(), PartitionId> {
        // A reset that the application has requested (`seekToEnd`) is allowed.
        let mut owned = self.fetcher.owned.iter();
        let lost = owned.find(|owned| owned.position_state == PositionState::Reset && owned.reset.is_none());
        let Some(partition) = lost.map(|owned| owned.id) else {
            return Ok(());
        };
        ctx.record_as_cause(Fact::NoOffsetForPartition { partition });
        Err(partition)
    }

    /// Makes a partition's out-of-range position valid again, after `poll()` has thrown. Returns whether the partition
    /// had a position.
    pub(crate) fn keep_position(&mut self, partition: PartitionId) -> bool {
        let mut owned = self.fetcher.owned.iter_mut();
        let Some(owned) = owned.find(|owned| owned.id == partition && owned.had_position) else {
            return false;
        };
        owned.position_state = PositionState::Known;
        true
    }

    /// Handles a ListOffsets response: sets the position of each partition that still needs a reset, or retries later.
    pub(super) fn on_listed_offsets(&mut self, asked: InFlightRequest, answer: &ListOffsetsResponse, ctx: &mut Ctx) {
        for listed in &answer.partitions {
            // Skip a partition that the consumer has not owned ever since it sent the request.
            let Some(slot) = self.fetcher.slot_since(listed.partition, asked.round) else {
                continue;
            };
            let owned = &mut self.fetcher.owned[slot];
            if owned.position_state != PositionState::Reset {
                continue;
            }

            if listed.error.is_auth_error() {
                self.raise_topic_refusal(AclOperation::Read, listed.partition.topic, ctx);
                self.fetcher.back_off(slot, self.config.retry_backoff_us, ctx);
            } else if listed.offset == UNKNOWN_OFFSET {
                // No record has a recent enough timestamp. The client treats that like a lost response
                // (`OffsetFetcher`, `SubscriptionState.setNextAllowedRetry`), and may miss records until it retries.
                self.fetcher.back_off(slot, self.config.request_timeout_us, ctx);
            } else if listed.error == ErrorCode::None {
                let offset = listed.offset;
                // Report only a reset by `auto.offset.reset`, not one that the application has requested (`seekToEnd`).
                let why = if owned.reset.is_none() {
                    self.events
                        .push_back(ConsumerEvent::PositionReset(listed.partition, offset));
                    PositionWhy::Reset
                } else {
                    PositionWhy::Seek
                };
                owned.seek(offset);
                ctx.record(Fact::PositionSet {
                    partition: listed.partition,
                    offset,
                    why,
                });
            } else {
                self.fetcher.back_off(slot, self.config.retry_backoff_us, ctx);
                self.metadata.request_update();
            }
        }
    }
}
