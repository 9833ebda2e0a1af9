//! The broker as coordinator: passes inputs to its [`Coordinator`](crate::server::coordinator::Coordinator), stores its
//! records, and sends its responses.

use super::Broker;
use super::purgatory::Completion;
use super::replica::Replica;
use crate::base::{BrokerId, ErrorCode, GroupId, Offset, PartitionId};
use crate::node::{Ctx, ReplyTo};
use crate::server::coordinator::{
    CoordinatorEffect, CoordinatorEvent, OFFSETS_TOPIC, TRANSACTIONS_TOPIC, partition_of,
};
use crate::wire::{Acks, FindCoordinatorResponse, RequestBody, ResponseBody};

/// How long the coordinator waits for a write to be committed (`offsets.commit.timeout.ms`).
const OFFSETS_COMMIT_TIMEOUT_US: u64 = 5_000_000;

/// The settings with which a coordinator's topic is created on first use.
struct InternalTopicSize {
    partitions: u16,
    replication_factor: u8,
    min_insync_replicas: Option<u8>,
}

impl Broker {
    /// The coordinator of a group: the leader of the group's partition of `__consumer_offsets`.
    pub(super) fn coordinator_for(&self, group: &str) -> Result<BrokerId, ErrorCode> {
        let partition = partition_of(group, OFFSETS_TOPIC, &self.image).ok_or(ErrorCode::UnknownTopicOrPartition)?;
        self.image.leader(partition).ok_or(ErrorCode::CoordinatorNotAvailable)
    }

    pub(super) fn find_coordinator(&mut self, to: ReplyTo, group: &GroupId, ctx: &mut Ctx) {
        let config = &self.config.groups;
        let size = InternalTopicSize {
            partitions: config.offsets_topic_partitions,
            replication_factor: config.offsets_topic_replication_factor,
            min_insync_replicas: None,
        };
        let found = self.find_leader(group, OFFSETS_TOPIC, size, ctx);
        self.answer(to, ResponseBody::FindCoordinator(found), ctx);
    }

    pub(super) fn find_transaction_coordinator(&mut self, to: ReplyTo, id: &str, ctx: &mut Ctx) {
        let config = &self.config.groups.transactions;
        let size = InternalTopicSize {
            partitions: config.partitions,
            replication_factor: config.replication_factor,
            min_insync_replicas: Some(config.min_insync_replicas),
        };
        let found = self.find_leader(id, TRANSACTIONS_TOPIC, size, ctx);
        self.answer(to, ResponseBody::FindTransactionCoordinator(found), ctx);
    }

    /// Finds the coordinator of a group or transactional id: the leader of its partition of the internal `topic`. The
    /// first request creates the topic (`AutoTopicCreationManager`).
    fn find_leader(
        &mut self,
        id: &str,
        topic: &str,
        InternalTopicSize {
            partitions,
            replication_factor,
            min_insync_replicas,
        }: InternalTopicSize,
        ctx: &mut Ctx,
    ) -> FindCoordinatorResponse {
        // `None` until the topic exists. The client then gets `COORDINATOR_NOT_AVAILABLE`, and asks again.
        let partition = partition_of(id, topic, &self.image);
        if partition.is_none() && !self.controller.is_creating_topic {
            self.controller.is_creating_topic = true;
            let name = topic.into();
            self.ask_controller(
                RequestBody::CreateTopics {
                    name,
                    partitions,
                    replication_factor,
                    min_insync_replicas,
                },
                ctx,
            );
        }
        let coordinator = partition.and_then(|partition| self.image.leader(partition));
        let error = match coordinator {
            Some(_) => ErrorCode::None,
            None => ErrorCode::CoordinatorNotAvailable,
        };
        FindCoordinatorResponse { error, coordinator }
    }

    /// Passes an event to the coordinator, carries out its effects, and sends the markers that are then due.
    pub(super) fn coordinate(&mut self, event: CoordinatorEvent, ctx: &mut Ctx) {
        let effects = self.coordinator.on(event, &self.image, ctx);
        self.carry_out(effects, ctx);
        self.send_markers(ctx);
    }

    /// Lets the coordinator load a partition that this broker now leads (`BrokerMetadataPublisher.updateCoordinator`).
    /// The log must already be in its final state.
    pub(super) fn load_coordinator(&mut self, partition: PartitionId, ctx: &mut Ctx) {
        debug_assert!(
            self.replicas.get(partition).is_some_and(Replica::is_leader),
            "only the leader of a partition is its coordinator"
        );
        let Some(replica) = self.replicas.get(partition) else {
            return;
        };
        let effects = {
            let mut entries = replica.log.scan_from(replica.log.start());
            let log_end = replica.log.end();
            let event = CoordinatorEvent::Elected {
                partition,
                log: &mut entries,
                // The coordinator loads the whole log. Its responses wait until all of that is committed.
                uncommitted_end: (log_end > replica.high_watermark).then_some(log_end),
            };
            self.coordinator.on(event, &self.image, ctx)
        };
        self.carry_out(effects, ctx);
    }

    /// Performs what the coordinator has asked for. A token identifies a write when its result is reported back.
    fn carry_out(&mut self, effects: Vec<CoordinatorEffect>, ctx: &mut Ctx) {
        for effect in effects {
            match effect {
                CoordinatorEffect::Reply(to, body) => self.answer(to, body, ctx),
                CoordinatorEffect::Await(token, partition, until) => self.await_commit(token, partition, until, ctx),
                CoordinatorEffect::Store(token, partition, batch) => {
                    let records = u64::from(batch.len());
                    match self.append(partition, batch, Acks::All, ctx) {
                        Ok(base_offset) => {
                            self.coordinator.appended(token, base_offset + records);
                            self.await_commit(token, partition, base_offset + records, ctx);
                            // The append may complete waiting requests, such as the fetches of followers.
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
