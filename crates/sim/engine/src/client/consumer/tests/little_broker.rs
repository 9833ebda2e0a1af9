//! The brokers of the little world.

use super::little_world::{Due, LATENCY, LittleWorld};
use crate::base::{BrokerId, ErrorCode, LeaderEpoch, NodeId, Offset, PartitionId};
use crate::log::{EpochEnd, Log};
use crate::node::{Ctx, Outbox, ReplyTo, Timer};
use crate::server::coordinator::tests::harness::{coordinator, image_with};
use crate::server::coordinator::{CoordinatorEffect, CoordinatorEvent, GroupCoordinatorConfig};
use crate::wire::{
    Channel, FetchPartition, FetchResponse, FetchedPartition, FindCoordinatorResponse, ListOffsetsPartition,
    ListOffsetsResponse, ListedOffset, Message, OffsetSpec, PartitionState, Request, RequestBody, Response,
    ResponseBody,
};
use std::sync::Arc;

impl LittleWorld {
    /// Answers a request for a broker. With `park`, a fetch that finds no records waits.
    pub(super) fn answer(&mut self, broker: BrokerId, from: NodeId, request: Request, park: bool) {
        if self.dead.contains(&broker.into()) {
            return;
        }
        let channel = request.channel;
        let correlation = request.correlation;
        if self.crashed.contains(&broker) {
            return self.hang_up(broker, from, channel);
        }
        let body = match &request.body {
            RequestBody::Metadata => {
                let image = self.lagging.get(&broker).unwrap_or(&self.image);
                ResponseBody::Metadata(Arc::new(image.clone()))
            }
            RequestBody::FindCoordinator(_) => ResponseBody::FindCoordinator(FindCoordinatorResponse {
                error: ErrorCode::None,
                coordinator: Some(self.coordinating),
            }),
            RequestBody::ListOffsets(list) => {
                let listed = |&ListOffsetsPartition { partition, spec, .. }: &_| ListedOffset {
                    offset: match spec {
                        OffsetSpec::Earliest => self.logs[&partition].start(),
                        _ => self.logs[&partition].end(),
                    },
                    ..ListedOffset::refused(partition, self.check_leader(broker, partition))
                };
                ResponseBody::ListOffsets(ListOffsetsResponse {
                    partitions: list.partitions.iter().map(listed).collect(),
                })
            }
            RequestBody::Fetch(fetch) => {
                assert!(fetch.replica.is_none());
                let partitions: Vec<FetchedPartition> =
                    fetch.partitions.iter().map(|ask| self.fetched(broker, ask)).collect();
                let nothing = partitions
                    .iter()
                    .all(|p| p.entries.is_empty() && p.error == ErrorCode::None && p.diverging.is_none());
                if park && nothing {
                    self.later(fetch.max_wait_us, Due::FetchOver(from, correlation));
                    self.parked.push((broker, from, request));
                    return;
                }
                ResponseBody::Fetch(FetchResponse {
                    partitions,
                    unchanged: 0,
                    throttle_ms: 0,
                })
            }
            _ => {
                assert_eq!(channel, Channel::Coordinator);
                let asker = ReplyTo {
                    node: from,
                    channel,
                    connection: 0,
                    correlation,
                };
                let event = CoordinatorEvent::Request(asker, request.body);
                if broker == self.coordinating {
                    return self.coordinate(event);
                }
                let own = std::mem::replace(&mut self.coordinator, coordinator(GroupCoordinatorConfig::default()));
                self.coordinate(event);
                self.coordinator = own;
                return;
            }
        };
        self.respond(
            broker,
            from,
            Response {
                correlation,
                channel,
                body,
            },
        );
    }

    /// Closes or refuses a connection.
    pub(super) fn hang_up(&mut self, broker: BrokerId, client: NodeId, channel: Channel) {
        let NodeId::Consumer(id) = client else { return };
        self.later(
            LATENCY,
            Due::ToConsumer(id, broker.into(), Message::Disconnect(channel)),
        );
    }

    fn check_leader(&self, broker: BrokerId, id: PartitionId) -> ErrorCode {
        if self.image.leader(id) == Some(broker) {
            ErrorCode::None
        } else {
            ErrorCode::NotLeaderOrFollower
        }
    }

    fn fetched(&self, broker: BrokerId, ask: &FetchPartition) -> FetchedPartition {
        let id = ask.partition;
        let from = ask.fetch_offset;
        let log = &self.logs[&id];
        let mut error = self.check_leader(broker, id);
        let epoch = self.image.partitions[&id].leader_epoch;
        if error == ErrorCode::None && ask.current_leader_epoch < Some(epoch) {
            error = ErrorCode::FencedLeaderEpoch;
        }
        let diverging = ask
            .last_fetched_epoch
            .map(|epoch| end_of(log, epoch))
            .filter(|end| Some(end.epoch) != ask.last_fetched_epoch || end.end_offset < from);
        if error == ErrorCode::None && diverging.is_none() && from > log.end() {
            error = ErrorCode::OffsetOutOfRange;
        }
        let entries = if error == ErrorCode::None && diverging.is_none() {
            log.read(from, log.end(), 1_048_576, true)
        } else {
            Vec::new()
        };
        FetchedPartition {
            fetch_offset: from,
            last_stable: Offset::ZERO,
            aborted: Vec::new(),
            partition: id,
            error,
            high_watermark: log.end(),
            log_start: log.start(),
            log_end: Offset::ZERO,
            diverging,
            served_by: crate::wire::ServedBy::Leader,
            entries,
        }
    }

    fn respond(&mut self, from: BrokerId, to: NodeId, response: Response) {
        let NodeId::Consumer(id) = to else { return };
        if self.lose_next == Some(response.body.api()) {
            self.lose_next = None;
            return;
        }
        self.later(LATENCY, Due::ToConsumer(id, from.into(), Message::from(response)));
    }

    pub(super) fn coordinate(&mut self, event: CoordinatorEvent) {
        let mut outbox = Outbox::default();
        let mut ctx = Ctx {
            now: self.now,
            me: self.coordinating.into(),
            cause: 0,
            random: &mut self.random,
            outbox: &mut outbox,
            trace: &mut self.trace,
            dictionary: &self.dictionary,
            share_states: &mut crate::server::share::ShareStates::default(),
            remote_store: &mut crate::log::RemoteStore::default(),
            shortcuts: &mut crate::node::Shortcuts::new(true),
            record_limit: u64::MAX,
            bug: None,
        };
        let effects = self.coordinator.on(event, &image_with([]), &mut ctx);
        for (at, timer, _) in outbox.timers {
            let Timer::Coordinator(timer) = timer else {
                panic!("a coordinator has set {timer:?}")
            };
            self.later(at - self.now, Due::CoordinatorTimer(timer));
        }
        for effect in effects {
            match effect {
                CoordinatorEffect::Reply(to, body) => {
                    let response = Response {
                        correlation: to.correlation,
                        channel: to.channel,
                        body,
                    };
                    self.respond(self.coordinating, to.node, response);
                }
                CoordinatorEffect::Store(token, _, batch) => {
                    self.offsets_log.extend_from_slice(batch.coordinator_records());
                    self.coordinator.appended(token, Offset(self.offsets_log.len() as u64));
                    if !self.hold_stores {
                        self.coordinate(CoordinatorEvent::Stored(token, Ok(())));
                    }
                }
                CoordinatorEffect::Await(token, ..) => {
                    self.coordinate(CoordinatorEvent::Stored(token, Ok(())));
                }
            }
        }
    }
}

/// The end of the largest epoch that is not above `epoch`.
fn end_of(log: &Log, epoch: LeaderEpoch) -> EpochEnd {
    let last = log.entries_backwards().find(|entry| entry.leader_epoch <= epoch);
    last.map_or(
        EpochEnd {
            epoch: 0,
            end_offset: Offset::ZERO,
        },
        |entry| EpochEnd {
            epoch: entry.leader_epoch,
            end_offset: entry.end_offset(),
        },
    )
}

pub(super) fn led_by(leader: BrokerId, leader_epoch: u32) -> PartitionState {
    let both: Arc<[BrokerId]> = [BrokerId(1), BrokerId(2)].into();
    PartitionState {
        leader_epoch,
        ..PartitionState::new(both.clone(), both, Some(leader))
    }
}
