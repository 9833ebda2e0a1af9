//! Applies metadata changes to a broker's replicas.

use super::Broker;
use super::remote_log::delete_remote;
use super::replica::{Replica, ReplicaChange};
use crate::base::{BrokerSet, EventId, PartitionId, ShortMap};
use crate::node::Ctx;
use crate::server::coordinator::CoordinatorEvent;
use crate::trace::Fact;
use crate::wire::{MetadataEntry, MetadataRecord, PartitionState};

impl Broker {
    /// Applies new metadata records, which make replicas leaders or followers (`ReplicaManager.applyDelta`). Only the
    /// last state of each partition counts, because Kafka's brokers get the delta between two images.
    ///
    /// A restarted process waits until it has applied its own registration, since older records may be stale
    /// (`BrokerServer.startup`).
    pub(super) fn apply_metadata(&mut self, entries: &[MetadataEntry], ctx: &mut Ctx) {
        // The changed partitions, each with the event that caused its last change.
        let mut changed: ShortMap<PartitionId, EventId> = ShortMap::new();
        let mut has_new_configs = false;
        if !entries.is_empty() {
            // A replica or its throttle may have changed, so the next fetch to each leader must be a full one.
            self.reset_fetch_sessions();
        }

        for entry in entries {
            match &entry.record {
                MetadataRecord::Partition { partition, because, .. } => {
                    changed.insert(*partition, *because);
                }
                MetadataRecord::RemoveTopic(topic) => {
                    for (partition, _) in self.replicas.iter().filter(|(partition, _)| partition.topic == *topic) {
                        changed.insert(partition, ctx.cause());
                    }
                }
                MetadataRecord::LogConfig { .. } | MetadataRecord::Config(_) => has_new_configs = true,
                MetadataRecord::ShareGroupConfig { group, config } => self.configure_share_group(group, config),
                _ => {}
            }
        }
        if has_new_configs {
            self.reconfigure_logs();
        }

        // A restarted broker has skipped all changes so far. Once it has caught up, every partition counts as changed.
        if !self.has_caught_up {
            if !self.is_own_registration_applied() {
                return;
            }
            self.has_caught_up = true;
            // The log of a topic that was deleted meanwhile is a stray log, and no longer a replica
            // (`LogManager.loadLog`).
            let on_disk = self.replicas.iter().map(|(partition, _)| partition);
            let strays = on_disk.filter(|partition| self.image.is_deleted(partition.topic));
            for partition in self.image.partitions.keys().copied().chain(strays) {
                changed.or_insert_with(partition, || ctx.cause());
            }
            self.refresh_min_isr(); // Logs are opened with the current settings.
        }

        self.apply_partitions(&changed, ctx);
        if self.config.has_remote_store && (has_new_configs || !changed.is_empty()) {
            self.wake_remote_log_task(ctx);
        }
        // As in Kafka, a new `min.insync.replicas` takes effect only after the replicas are updated.
        self.refresh_min_isr();
    }

    /// Refreshes the `min.insync.replicas` of each topic. This runs after the replicas are updated
    /// (`BrokerMetadataPublisher.onMetadataUpdate`), so a lower value affects the high watermark only at the next
    /// append or fetch.
    fn refresh_min_isr(&mut self) {
        let cluster_default = self.image.configs.min_insync_replicas();
        self.topic_min_isr.clear();
        for (topic, state) in self.image.topics.iter() {
            if let Some(minimum) = state.min_insync_replicas.or(cluster_default) {
                self.topic_min_isr.insert(*topic, minimum);
            }
        }
    }

    /// Applies the metadata if the broker had already fetched its own registration record before the controller
    /// answered.
    pub(super) fn apply_after_registration(&mut self, ctx: &mut Ctx) {
        if !self.has_caught_up {
            self.apply_metadata(&[], ctx);
        }
    }

    fn is_own_registration_applied(&self) -> bool {
        self.controller
            .broker_epoch()
            .is_some_and(|epoch| self.image.offset > epoch)
    }

    /// Updates or drops the replica of each changed partition. `changed` has the event that caused each change, which
    /// the trace records as the cause of its effects.
    fn apply_partitions(&mut self, changed: &ShortMap<PartitionId, EventId>, ctx: &mut Ctx) {
        let cause = ctx.cause();
        let image = self.image.clone();
        let mut applied = Vec::new();
        for (partition, because) in changed.iter() {
            ctx.set_cause(*because);
            match image.partitions.get(partition) {
                Some(state) if state.replicas.contains(&self.id) => {
                    self.apply_partition(*partition, state, ctx);
                    applied.push((*partition, ctx.cause()));
                }
                _ => self.drop_replica(*partition, ctx),
            }
        }
        ctx.set_cause(cause);
        self.send_fetches(ctx);
        for (partition, because) in applied {
            // The ISR may have shrunk, which can move a leader's high watermark.
            ctx.set_cause(because);
            self.advance_high_watermark(partition, ctx);
        }
        ctx.set_cause(cause);
    }

    /// Applies a partition's new state to the local replica, which may become leader or follower. The trace event of
    /// that change stays the current cause, so that the caller can attribute further effects to it.
    fn apply_partition(&mut self, partition: PartitionId, state: &PartitionState, ctx: &mut Ctx) {
        let config = self.log_config(partition.topic);
        // Writes check for flushes only once some log has had `flush.messages`.
        self.may_flush |= config.flush_messages.0.is_some();
        let context = replica_context!(self, partition, ctx);
        let replica = self.replicas.or_default(partition);
        replica.log.configure(&config);

        let was_leader = replica.is_leader();
        let isr_before: BrokerSet = replica.isr().into_iter().flatten().copied().collect();
        let epoch = state.leader_epoch;
        match replica.apply(state, &context) {
            ReplicaChange::None => return,
            ReplicaChange::BecameLeader => {
                ctx.record_as_cause(Fact::BecameLeader { partition, epoch });
                // A command to fall behind applies only to a follower.
                self.behind.remove(&partition);
                self.unfollow(partition);
                // The leader of a partition of an internal topic is the coordinator of its groups or transactions.
                if !was_leader {
                    self.load_coordinator(partition, ctx);
                }
            }
            ReplicaChange::BecameFollower => {
                ctx.record_as_cause(match state.leader {
                    Some(leader) => Fact::BecameFollower {
                        partition,
                        leader,
                        epoch,
                    },
                    None => Fact::BecameLeaderless { partition, epoch },
                });
                // Switch from the previous leader to the new one.
                self.unfollow(partition);
                self.start_following(partition, ctx);
            }
            ReplicaChange::Updated => {
                let isr: BrokerSet = state.isr.iter().copied().collect();
                if isr != isr_before {
                    ctx.record_as_cause(Fact::IsrUpdated { partition, isr });
                }
            }
            ReplicaChange::SameLeader => {}
        }

        // A broker that shuts down stops fetching partitions where it is not in the ISR.
        if self.controller.is_shutting_down() && (state.leader.is_none() || !state.isr.contains(&self.id)) {
            self.unfollow(partition);
        }
        let lost_leadership = was_leader && !self.replicas.get(partition).is_some_and(Replica::is_leader);
        self.release_waiting(partition, lost_leadership, ctx);
    }

    /// Completes parked requests that can no longer succeed here, because the leader or the epoch has changed.
    fn release_waiting(&mut self, partition: PartitionId, lost_leadership: bool, ctx: &mut Ctx) {
        if lost_leadership {
            self.sharing.resign(partition);
            self.complete_produces(partition, ctx);
            self.coordinate(CoordinatorEvent::Resigned(partition), ctx);
        }
        self.complete_fetches(partition, ctx);
    }

    /// Deletes a replica that was reassigned to another broker, or whose topic was deleted
    /// (`ReplicaManager.stopPartitions`).
    fn drop_replica(&mut self, partition: PartitionId, ctx: &mut Ctx) {
        if let Some(replica) = self.replicas.remove(partition) {
            // The leader of a deleted topic tries once to delete its remote segments
            // (`RemoteLogManager.stopPartitions`).
            if replica.is_leader() && self.image.is_deleted(partition.topic) {
                delete_remote(partition, &|_| true, ctx);
            }
            self.disk.delete_log(replica.log.disk_bytes(ctx.now()), ctx.now());
            self.behind.remove(&partition);
            self.unfollow(partition);
            self.release_waiting(partition, replica.is_leader(), ctx);
        }
    }
}
