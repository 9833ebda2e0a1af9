//! Finds the start position of each partition: the committed offset, or else `auto.offset.reset`
//! (`updateFetchPositions`).

use super::Consumer;
use super::owned::{Owned, Place};
use crate::base::{BrokerId, ErrorCode, PartitionId};
use crate::client::common::InFlight;
use crate::node::Ctx;
use crate::trace::Fact;
use crate::wire::{
    Api, ListOffsetsRequest, ListOffsetsResponse, OffsetFetchResponse, OffsetSpec, RequestBody, UNKNOWN_OFFSET,
};

impl Consumer {
    /// Requests the positions that are missing.
    pub(super) fn look_up_positions(&mut self, ctx: &mut Ctx) {
        if self.fetcher.owned.iter().all(|owned| owned.place == Place::Known) {
            return;
        }
        let unknown = self.fetcher.owned.iter().any(|owned| owned.place == Place::Unknown);
        if unknown && self.ready_coordinator(ctx.now()).is_some() && !self.requests.is_waiting(Api::OffsetFetch) {
            let fetch = RequestBody::OffsetFetch(self.config.group.clone());
            self.ask_coordinator(fetch, ctx);
        }
        self.list_offsets(ctx);
    }

    pub(super) fn on_committed_offsets(&mut self, asked: InFlight, answer: &OffsetFetchResponse, ctx: &mut Ctx) {
        if answer.error != ErrorCode::None {
            if asked.round == self.membership.round {
                self.on_group_error(Api::OffsetFetch, answer.error, ctx);
            }
            return;
        }
        self.coordinator.succeeded();
        self.results()
            .into_iter()
            .for_each(|results| results.committed = Some(answer.clone()));
        // An open transaction has offsets: the position is known only when it has ended (KIP-447).
        let waits = |owned: &&Owned| owned.place == Place::Unknown && answer.unstable.contains(&owned.id);
        if let Some(partition) = self.fetcher.owned.iter().find(waits).map(|owned| owned.id) {
            ctx.record_as_cause(Fact::OffsetUnstable { partition });
            return self.back_off_coordinator(ctx);
        }
        for owned in self
            .fetcher
            .owned
            .iter_mut()
            .filter(|owned| owned.place == Place::Unknown && owned.since <= asked.round)
        {
            owned.committed = answer
                .offsets
                .iter()
                .find(|(id, _)| *id == owned.id)
                .map(|(_, offset)| *offset);
            match owned.committed {
                Some(offset) => {
                    owned.seek(offset);
                    ctx.record(Fact::PositionSet {
                        partition: owned.id,
                        offset,
                        committed: true,
                    });
                }
                None => owned.place = Place::Reset,
            }
        }
    }

    /// Asks the leaders for the start or end of the logs whose position has to be reset.
    fn list_offsets(&mut self, ctx: &mut Ctx) {
        let spec = self.config.auto_offset_reset;
        if spec.is_none() && self.refuses_to_reset(ctx) {
            return;
        }
        let now = ctx.now();
        let due = |place, retry_at| place == Place::Reset && retry_at <= now;
        while let Some((leader, reset)) =
            self.fetcher
                .owned
                .iter()
                .filter(|o| due(o.place, o.retry_at))
                .find_map(|owned| {
                    let can_ask = |leader: &BrokerId| self.requests.can_ask(*leader, Api::ListOffsets, now);
                    Some((owned.leader.filter(can_ask)?, owned.reset))
                })
        {
            let partitions: Vec<PartitionId> = self
                .fetcher
                .owned
                .iter()
                .filter(|o| due(o.place, o.retry_at) && (o.leader, o.reset) == (Some(leader), reset))
                .map(|owned| owned.id)
                .collect();
            let list = ListOffsetsRequest {
                spec: reset.or(spec).unwrap_or(OffsetSpec::Earliest),
                isolation: self.config.isolation,
                partitions,
            };
            let round = self.membership.round;
            self.requests.send(leader, round, RequestBody::ListOffsets(list), ctx);
        }
    }

    /// With `auto.offset.reset=none`, `poll()` throws a `NoOffsetForPartitionException` if a partition needs a reset.
    /// Returns whether it does. A well-written application then closes its consumer. Otherwise the member stays, sends
    /// heartbeats and reads nothing until `max.poll.interval.ms` has passed.
    fn refuses_to_reset(&mut self, ctx: &mut Ctx) -> bool {
        // A reset that the application has requested (`seekToEnd`) is allowed.
        let mut owned = self.fetcher.owned.iter();
        let lost = owned.find(|owned| owned.place == Place::Reset && owned.reset.is_none());
        let Some(partition) = lost.map(|owned| owned.id) else {
            return false;
        };
        ctx.record_as_cause(Fact::NoOffsetForPartition { partition });
        if let Some(slot) = self.fetcher.slot(partition).filter(|_| self.by_hand.is_some()) {
            self.throw_for_reset(slot, ctx);
        } else if self.config.application.closes_on_exception {
            self.close();
        } else {
            self.application.hang(ctx.now());
            self.expect_poll(ctx);
        }
        true
    }

    pub(super) fn on_listed_offsets(&mut self, asked: InFlight, answer: &ListOffsetsResponse, ctx: &mut Ctx) {
        for listed in &answer.partitions {
            let Some(slot) = self.fetcher.slot_since(listed.partition, asked.round) else {
                continue;
            };
            let owned = &mut self.fetcher.owned[slot];
            if owned.place != Place::Reset {
                continue;
            }
            if listed.base_offset == UNKNOWN_OFFSET {
                // No record is young enough. The client takes that for a lost response (`OffsetFetcher`,
                // `SubscriptionState.setNextAllowedRetry`), and may miss records until it asks again.
                self.fetcher.back_off(slot, self.config.request_timeout_us, ctx);
            } else if listed.error == ErrorCode::None {
                let offset = listed.base_offset;
                // Otherwise the application has requested the reset (`seekToEnd`).
                if owned.reset.is_none() {
                    ctx.downstream.handled.reset(listed.partition, offset);
                }
                owned.seek(offset);
                ctx.record(Fact::PositionSet {
                    partition: listed.partition,
                    offset,
                    committed: false,
                });
            } else {
                self.fetcher.back_off(slot, self.config.retry_backoff_us, ctx);
                self.metadata.request_update();
            }
        }
    }
}
