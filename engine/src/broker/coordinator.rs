//! The broker as coordinator: passes inputs to its [`Coordinator`](crate::coordinator::Coordinator), stores its
//! records, and sends its responses.

use super::Broker;
use super::purgatory::Completion;
use crate::base::{BrokerId, ErrorCode, GroupId, Offset, PartitionId};
use crate::coordinator::{CoordinatorEvent, Effect, OFFSETS_TOPIC, partition_of};
use crate::node::{Ctx, ReplyTo};
use crate::wire::{Acks, FindCoordinatorResponse, RequestBody, ResponseBody};

/// `offsets.commit.timeout.ms`.
const OFFSETS_COMMIT_TIMEOUT_US: u64 = 5_000_000;

impl Broker {
    /// The coordinator of a group: the leader of the group's partition of `__consumer_offsets`.
    pub(super) fn coordinator_for(&self, group: &str) -> Result<BrokerId, ErrorCode> {
        let partition = partition_of(group, OFFSETS_TOPIC, &self.image).ok_or(ErrorCode::UnknownTopicOrPartition)?;
        self.image.leader(partition).ok_or(ErrorCode::CoordinatorNotAvailable)
    }

    /// Creates `__consumer_offsets` on the first request (`AutoTopicCreationManager`).
    pub(super) fn find_coordinator(&mut self, to: ReplyTo, group: &GroupId, ctx: &mut Ctx) {
        let (error, coordinator) = match self.coordinator_for(group) {
            Ok(broker) => (ErrorCode::None, Some(broker)),
            Err(ErrorCode::UnknownTopicOrPartition) => {
                self.create_offsets_topic(ctx);
                (ErrorCode::CoordinatorNotAvailable, None)
            }
            Err(error) => (error, None),
        };
        self.answer(
            to,
            ResponseBody::FindCoordinator(FindCoordinatorResponse { error, coordinator }),
            ctx,
        );
    }

    fn create_offsets_topic(&mut self, ctx: &mut Ctx) {
        if self.controller.creating_offsets_topic {
            return;
        }
        self.controller.creating_offsets_topic = true;
        let body = RequestBody::CreateTopics {
            name: OFFSETS_TOPIC.into(),
            partitions: self.config.groups.offsets_topic_partitions,
            replication_factor: self.config.groups.offsets_topic_replication_factor,
        };
        self.ask_controller(body, ctx);
    }

    pub(super) fn coordinate(&mut self, event: CoordinatorEvent, ctx: &mut Ctx) {
        let effects = self.coordinator.on(event, &self.image, ctx);
        self.carry_out(effects, ctx);
    }

    /// Lets the coordinator load a partition that this broker now leads (`BrokerMetadataPublisher.updateCoordinator`).
    /// The log must already be in its final state.
    pub(super) fn load_coordinator(&mut self, partition: PartitionId, ctx: &mut Ctx) {
        let Some(replica) = self.replicas.get(partition) else {
            return;
        };
        let effects = {
            let entries = replica.log.entries_from(replica.log.start());
            let event = CoordinatorEvent::Elected {
                partition,
                log: &mut entries.flat_map(|entry| entry.batch.coordinator_records()),
                uncommitted_end: Some(replica.log.end()).filter(|end| *end > replica.high_watermark),
            };
            self.coordinator.on(event, &self.image, ctx)
        };
        self.carry_out(effects, ctx);
    }

    fn carry_out(&mut self, effects: Vec<Effect>, ctx: &mut Ctx) {
        for effect in effects {
            match effect {
                Effect::Reply(to, body) => self.answer(to, body, ctx),
                Effect::Await(token, partition, until) => self.await_commit(token, partition, until, ctx),
                Effect::Store(token, partition, batch) => {
                    let records = u64::from(batch.len());
                    match self.append(partition, batch, Acks::All, ctx) {
                        Ok(base_offset) => {
                            self.coordinator.appended(token, base_offset + records);
                            self.await_commit(token, partition, base_offset + records, ctx);
                            self.complete_delayed(ctx);
                        }
                        Err(error) => self.coordinate(CoordinatorEvent::Stored(token, Err(error)), ctx),
                    }
                }
            }
        }
    }

    fn await_commit(&mut self, token: u64, partition: PartitionId, until: Offset, ctx: &mut Ctx) {
        let waits = vec![(partition, until)];
        self.park_produce(waits, OFFSETS_COMMIT_TIMEOUT_US, Completion::Stored(token), ctx);
    }
}
