//! The checker's own history of all partitions, built with full knowledge of the cluster: the committed records, and
//! which of them Kafka may lose.

mod dropped_polls;
pub(crate) mod numbering;
pub(crate) mod offsets;
pub(crate) mod partition;
mod promise;
mod races;
mod removal;
mod restores;
mod shares;
pub(crate) mod snapshot;
pub(crate) mod transactions;

use crate::Waiver;
use crate::script::{Script, levels_of};
use numbering::SequenceTracker;
use offsets::GroupOffsets;
pub(crate) use partition::PartitionHistory;
use partitura_engine::base::{
    BrokerId, ErrorCode, EventId, GroupId, LeaderEpoch, MetadataOffset, NodeId, NodeSet, Offset, PartitionId,
};
use partitura_engine::server::broker::{Broker, Replica};
use partitura_engine::server::coordinator::{OFFSETS_TOPIC, TRANSACTIONS_TOPIC, partition_of};
use partitura_engine::setup::Setup;
use partitura_engine::sim::World;
use partitura_engine::trace::{Election, Event, Fact, PositionWhy};
use partitura_engine::wire::{Api, Feature, MetadataImage};
use promise::DurabilityGuarantee;
use shares::ShareHistory;
use snapshot::{ChangedReplica, ReplicaSnapshot};
use std::collections::{BTreeMap, BTreeSet};
use transactions::{TransactionPart, Transactions};

/// The history of all partitions.
#[derive(Debug, Clone)]
pub(super) struct History {
    script: Script,
    partitions: BTreeMap<PartitionId, PartitionHistory>,
    replicas: BTreeMap<(BrokerId, PartitionId), ReplicaSnapshot>,
    /// Replicas whose log was lost, until they are complete again.
    emptied: BTreeSet<(BrokerId, PartitionId)>,
    /// The partitions in which a seek or `auto.offset.reset` has set a consumer's position past offset 0.
    reset_past_start: BTreeSet<PartitionId>,
    /// The groups that have restored state from a stale leader, which lacked committed records.
    short_restores: BTreeSet<GroupId>,
    /// For each group, the most committed records that its members may have dropped at a heartbeat.
    dropped_at_heartbeats: BTreeMap<GroupId, u64>,
    changes: Vec<ChangedReplica>,
    transactions: Transactions,
    numbering: SequenceTracker,
    offsets: GroupOffsets,
    shares: ShareHistory,
    image_version: (u8, MetadataOffset),
    image_changed: bool,
    /// Whether a paused process has resumed in the last step. Such a process handles many inputs in one step.
    has_resumed: bool,
    eligible_leaders: bool,
    min_isr: u8,
}

impl History {
    /// Creates the empty history of a storm with this setup.
    pub(super) fn new(setup: &Setup) -> Self {
        Self {
            script: Script::new(setup),
            partitions: BTreeMap::new(),
            replicas: BTreeMap::new(),
            emptied: BTreeSet::new(),
            reset_past_start: BTreeSet::new(),
            short_restores: BTreeSet::new(),
            dropped_at_heartbeats: BTreeMap::new(),
            changes: Vec::new(),
            transactions: Transactions::new(&levels_of(Feature::Transaction, setup)),
            numbering: SequenceTracker::default(),
            offsets: GroupOffsets::default(),
            shares: ShareHistory::default(),
            image_version: (0, 0),
            image_changed: false,
            has_resumed: false,
            // ELR counts only if the feature is never off (level 0) during the storm.
            eligible_leaders: !levels_of(Feature::EligibleLeaders, setup).contains(&0),
            min_isr: setup.controller.min_insync_replicas.max(1),
        }
    }

    /// The storm's settings and actions so far, from which all waivers follow.
    pub(super) fn script(&self) -> &Script {
        &self.script
    }

    /// Whether the cluster has eligible leader replicas for the whole run.
    pub(super) fn has_eligible_leaders(&self) -> bool {
        self.eligible_leaders
    }

    /// The replicas that the last step has changed.
    pub(super) fn changes(&self) -> &[ChangedReplica] {
        &self.changes
    }

    /// The transactions in the committed records.
    pub(super) fn transactions(&self) -> &Transactions {
        &self.transactions
    }

    /// The state of idempotent producers' sequence numbers, read from the committed records.
    pub(super) fn numbering(&self) -> &SequenceTracker {
        &self.numbering
    }

    /// The committed offsets of all groups, read from the committed records of `__consumer_offsets`.
    pub(super) fn offsets(&self) -> &GroupOffsets {
        &self.offsets
    }

    /// The records that share consumers have handled.
    pub(super) fn shares(&self) -> &ShareHistory {
        &self.shares
    }

    /// Whether the last step has changed the authoritative metadata.
    pub(super) fn image_changed(&self) -> bool {
        self.image_changed
    }

    /// The history of one partition.
    pub(super) fn partition(&self, id: PartitionId) -> Option<&PartitionHistory> {
        self.partitions.get(&id)
    }

    /// The histories of a topic's partitions.
    pub(super) fn topic(&self, name: &str) -> impl Iterator<Item = (PartitionId, &PartitionHistory)> {
        let of_topic = self
            .partitions
            .iter()
            .filter(move |(_, history)| *history.topic == *name);
        of_topic.map(|(id, history)| (*id, history))
    }

    /// Returns the waiver under which the partition may lack committed records, or `None` if it must have them all.
    pub(super) fn loss(&self, id: PartitionId) -> Option<Waiver> {
        self.partition(id)?.loss()
    }

    /// Whether an administrator has asked to delete the partition's topic, and a controller has done it.
    pub(super) fn is_deleted(&self, id: PartitionId) -> bool {
        self.partition(id).is_some_and(|history| history.is_deleted)
    }

    /// Returns a waiver under which some partition of the topic may lack committed records, if there is one.
    pub(super) fn topic_loss(&self, name: &str) -> Option<Waiver> {
        self.topic(name).find_map(|(_, history)| history.loss())
    }

    /// Returns the waiver, if any, under which the group's partition of `__consumer_offsets` may lack committed
    /// records.
    pub(crate) fn group_loss(&self, group: &str, world: &World) -> Option<Waiver> {
        self.loss(partition_of(group, OFFSETS_TOPIC, world.authoritative_image())?)
    }

    /// Returns the waiver, if any, under which the replicas of a partition may disagree on its transactions.
    pub(super) fn transaction_waiver(&self, id: PartitionId) -> Option<Waiver> {
        self.partition(id)?.transaction_waiver()
    }

    /// Returns the waiver, if any, under which a transaction may not get, in the partition of `part`, the marker that
    /// its coordinator has decided on.
    pub(super) fn marker_waiver(&self, part: &TransactionPart) -> Option<Waiver> {
        self.loss(part.partition)
            .or(self.transactions.coordinator_loss(part.producer_id))
            .or_else(|| self.is_deleted(part.partition).then_some(Waiver::DeletedTopic))
    }

    /// Returns the waiver, if any, under which the transactions in the logs may differ from those that the group's
    /// members began and ended.
    pub(super) fn member_waiver(&self, group: &str, world: &World) -> Option<Waiver> {
        self.transactions.waiver_of(|node| match node {
            NodeId::Relay(number) => world
                .group_of(NodeId::Consumer(number))
                .is_some_and(|own| **own == *group),
            _ => false,
        })
    }

    /// Returns the waiver, if any, under which a group's stored offsets may differ from those that its members
    /// committed, directly or in transactions.
    pub(super) fn commit_waiver(&self, group: &str, world: &World) -> Option<Waiver> {
        self.group_loss(group, world)
            .or_else(|| self.member_waiver(group, world))
    }

    /// Whether the replica has lost records, with its disk or in a power cut, and has not caught up again yet.
    pub(super) fn is_emptied(&self, broker: BrokerId, partition: PartitionId) -> bool {
        self.emptied.contains(&(broker, partition))
    }

    /// Whether `auto.offset.reset` has set a consumer's position past offset 0 in some partition of the topic.
    pub(super) fn was_reset_past_start(&self, topic: &str) -> bool {
        self.topic(topic).any(|(id, _)| self.reset_past_start.contains(&id))
    }

    /// Updates the history after a step. `touched` has the nodes that handled an input, and `seen` is the last event
    /// before the step.
    pub(super) fn update(&mut self, world: &World, touched: NodeSet, seen: EventId) {
        // Forget what holds for one step only, such as that committed records were cut off.
        for change in self.changes.drain(..) {
            if let Some(partition) = self.partitions.get_mut(&change.partition) {
                partition.cut = false;
            }
        }
        self.transactions.ended.clear();
        self.transactions.states.clear();
        self.numbering.committed.clear();
        self.offsets.committed.clear();

        let version = world.image_version();
        self.image_changed = version != self.image_version;
        self.image_version = version;
        self.has_resumed = false;

        self.note_deletions(world);
        self.note_events(world, seen);
        self.note_changes(world, touched);
        // `note_change` borrows all of `self`. The changes are put back, because the invariants read them.
        for change in std::mem::take(&mut self.changes) {
            self.note_change(world, &change, seen);
            self.changes.push(change);
        }
        // Restore the durability guarantee of the partitions that are fully replicated again.
        self.renew_promises(world);
    }

    /// Marks the partitions of deleted topics. The history remembers this itself, because a restarted controller has an
    /// older metadata image for a while.
    fn note_deletions(&mut self, world: &World) {
        if !self.script.deletes_topics() {
            return;
        }
        for (id, history) in &mut self.partitions {
            let is_done = || {
                world
                    .controllers()
                    .any(|controller| controller.image().is_deleted(id.topic))
            };
            history.is_deleted = history.is_deleted || history.script.is_deleted && is_done();
        }
    }

    /// Passes the events after `seen` to the trackers, and commits the records that a high watermark has passed.
    fn note_events(&mut self, world: &World, seen: EventId) {
        // The roles that brokers have taken in this step: a leader's epoch, or `None` for any other role. A process
        // that was paused may have started or stopped leading within the step.
        let mut new_roles: BTreeMap<(BrokerId, PartitionId), Option<LeaderEpoch>> = BTreeMap::new();
        for event in world.trace().since(seen) {
            self.numbering.note_event(event, world, &self.partitions);
            self.transactions.note_event(event);
            self.shares.note_event(event);
            self.note_exemption(event, world);
            let NodeId::Broker(number) = event.node else { continue };
            let broker = BrokerId(number);
            match event.fact {
                Fact::ProcessResumed => self.has_resumed = true,
                Fact::Sent(sent) if sent.response && sent.api == Api::Fetch => {
                    if let NodeId::Consumer(consumer) = sent.to {
                        // A consumer that restores its state from a stale leader may miss committed records.
                        let has_new_role = |id: PartitionId| new_roles.contains_key(&(broker, id));
                        self.note_fetch(world, (broker, consumer), has_new_role);
                    }
                }
                Fact::BecameLeader { partition, epoch } => _ = new_roles.insert((broker, partition), Some(epoch)),
                Fact::BecameFollower { partition, .. } | Fact::BecameLeaderless { partition, .. } => {
                    new_roles.insert((broker, partition), None);
                }
                Fact::HighWatermarkMoved { partition, to } => {
                    let leader_epoch = match new_roles.get(&(broker, partition)) {
                        Some(epoch) => *epoch,
                        // The broker still has the role that it had before this step.
                        None => {
                            let before = self.replicas.get(&(broker, partition));
                            before.filter(|before| before.leads).map(|before| before.epoch)
                        }
                    };
                    if let Some(epoch) = leader_epoch {
                        self.commit(world, (broker, partition), epoch, to);
                    }
                }
                Fact::ProcessCrashed | Fact::ProcessStopped | Fact::DiskLost | Fact::BrokerStarted => {
                    // Note the log start offsets now: a process that was paused can delete records and end in one step.
                    for (id, replica) in world.broker_of(broker).into_iter().flat_map(Broker::replicas) {
                        if let Some(history) = self.partitions.get_mut(&id) {
                            history.note_log_start(replica, world.now());
                        }
                    }
                    // Snapshots of the previous process do not apply to the next one.
                    self.replicas.retain(|(host, _), _| *host != broker);
                    new_roles.retain(|(host, _), _| *host != broker);
                }
                _ => {}
            }
        }
    }

    /// Weakens the guarantees that an event affects, as far as the storm's settings and actions allow. The event only
    /// tells when and where an action or a setting has taken effect.
    fn note_exemption(&mut self, event: &Event, world: &World) {
        match (event.fact, event.node) {
            (Fact::Commanded(_), _) => {
                // The script tracks what the storm's actions have done so far, and each partition copies its topic's
                // part.
                self.script.advance(event.at, world);
                for (id, partition) in &mut self.partitions {
                    partition.follow(self.script.topic(&partition.topic), id.index, event.at);
                }
            }
            (
                Fact::PositionSet {
                    partition,
                    offset: Offset(1..),
                    why: PositionWhy::Reset | PositionWhy::Seek,
                },
                _,
            ) => {
                // The consumer may never read the records before its new position.
                self.reset_past_start.insert(partition);
            }
            (
                Fact::CoordinatorRefused {
                    api: Api::Heartbeat,
                    error: ErrorCode::RebalanceInProgress,
                },
                NodeId::Consumer(number),
            ) => self.note_rebalance_at_heartbeat(world, number),
            (Fact::TopicConfigured { topic }, _) => {
                // An action has changed `min.insync.replicas`. The durability guarantee is suspended until all replicas
                // are caught up, and know the metadata up to this offset.
                let known_at = world.authoritative_image().offset;
                for (id, partition) in &mut self.partitions {
                    if id.topic == topic && partition.script.sets_minimum {
                        partition.promise.suspend(Waiver::ChangedMinimum, known_at);
                    }
                }
            }
            (
                Fact::LeaderElected {
                    partition,
                    how: Election::Unclean,
                    ..
                },
                _,
            ) => {
                if let Some(history) = self.partitions.get_mut(&partition)
                    && (history.script.enables_unclean || history.script.asks_unclean)
                {
                    // The storm has allowed this election, so the durability guarantee ends for good.
                    history.promise.break_off(Waiver::UncleanElection);
                    // The trackers must learn that the partition may have lost records.
                    self.read_committed(partition, world);
                }
            }
            (Fact::ProcessCrashed | Fact::ProcessStopped | Fact::DiskLost, NodeId::Broker(number)) => {
                self.note_end_of(BrokerId(number), event.fact, world);
            }
            (Fact::UnflushedLost { partition, .. }, NodeId::Broker(number)) => {
                let broker = BrokerId(number);
                if let Some(history) = self.partitions.get_mut(&partition)
                    && self.script.may_lose_unflushed(broker, &history.topic, world.setup())
                {
                    // The replica counts as `emptied` until it has all committed records again.
                    self.emptied.insert((broker, partition));
                    history.promise.note_lost_records(broker, Waiver::PowerCut);
                }
            }
            _ => {}
        }
    }

    /// Records a broker's unclean shutdown or lost disk in the durability guarantee of each of its partitions.
    fn note_end_of(&mut self, broker: BrokerId, fact: Fact, world: &World) {
        // A clean shutdown weakens nothing. But a broker that stops before it knows its registration epoch cannot write
        // the clean shutdown file.
        let knew_its_epoch = world.broker_of(broker).and_then(Broker::registered_epoch).is_some();
        if fact == Fact::ProcessStopped && knew_its_epoch {
            return;
        }
        let has_lost_disk = fact == Fact::DiskLost && self.script.has_lost_disk(broker);
        let image = world.authoritative_image();
        for (id, partition) in &mut self.partitions {
            if has_lost_disk {
                self.emptied.insert((broker, *id));
            }
            // The active controller applies a record before it is committed. So a replica that it has just deleted or
            // moved away may be back under the next controller. `holds` is `None` for a deleted partition.
            let holds = |image: &MetadataImage| Some(image.partitions.get(id)?.replicas.contains(&broker));
            let has_replica = holds(image).unwrap_or(true)
                || (world.controllers()).any(|controller| holds(controller.image()) == Some(true));
            if has_replica && has_lost_disk {
                partition.promise.note_lost_records(broker, Waiver::LostDisk);
            } else if has_replica {
                partition.promise.note_killed(broker);
            }
        }
    }

    /// Adds the leader's records below the high watermark `to` to the partition's committed records. `epoch` is the
    /// leader's epoch.
    fn commit(&mut self, world: &World, (leader, id): (BrokerId, PartitionId), epoch: LeaderEpoch, to: Offset) {
        // A reassignment may have deleted this replica meanwhile. Then another one has the committed records.
        let own = world.broker_of(leader).and_then(|broker| broker.replica(id));
        let mut others = world.brokers().filter_map(|broker| broker.replica(id));
        let replica = own.or_else(|| others.find(|other| other.log.end() >= to));
        let Some(history) = self.partitions.get_mut(&id) else {
            return;
        };
        let Some(replica) = replica else {
            // A paused leader commits records and learns that their topic is deleted in one step.
            if history.is_deleted {
                history.promise.break_off(Waiver::DeletedTopic);
            }
            return;
        };
        // A leader that was paused may have committed and removed records within this one step.
        let was_paused = self.has_resumed;
        if epoch >= history.epoch {
            history.commit(replica, to, was_paused);
        } else {
            // A stale leader does not know of its successor yet, which must have these records too.
            history.commit_late(replica, to, successor(world, id, history.epoch), was_paused);
        }
        self.read_committed(id, world);
    }

    /// Passes the newly committed batches of a partition to the trackers of sequence numbers, transactions, removal and
    /// group offsets. Once the partition may have lost records, only sequence numbers are tracked.
    fn read_committed(&mut self, id: PartitionId, world: &World) {
        let Some(history) = self.partitions.get_mut(&id) else {
            return;
        };
        if let Some(why) = history.loss()
            && *history.topic == *TRANSACTIONS_TOPIC
        {
            self.transactions.note_loss(id, why);
        }
        for entry in history.take_unread() {
            self.numbering.note(id, &entry);
            if history.loss().is_none() {
                // If the batch is a marker, this is the part of the transaction that it ends.
                let ended = self.transactions.note(id, &entry);
                history.removal.note(&entry, ended, world.now());
                self.offsets.note(&entry, ended);
            }
        }
    }

    /// Takes a new snapshot of each replica on the `touched` brokers, and lists those that have changed.
    fn note_changes(&mut self, world: &World, touched: NodeSet) {
        let lives = |node: NodeId| touched.contains(node) && world.is_alive(node);
        for broker in world.brokers().filter(|b| lives(b.id().into())) {
            for (partition, replica) in broker.replicas() {
                let now = ReplicaSnapshot::from_replica(replica);
                let key = (broker.id(), partition);
                let before = self.replicas.get(&key).copied();
                // A leader that was paused can propose an ISR change and drop it in one step, which leaves its snapshot
                // unchanged.
                if before != Some(now) || (self.has_resumed && now.leads) {
                    self.replicas.insert(key, now);
                    self.changes.push(ChangedReplica {
                        broker: broker.id(),
                        partition,
                        before,
                        now,
                    });
                }
            }
        }
    }

    /// Updates the history of a partition after one of its replicas has changed.
    fn note_change(&mut self, world: &World, change: &ChangedReplica, seen: EventId) {
        let id = change.partition;
        let now = change.now;
        let Some(broker) = world.broker_of(change.broker) else {
            return;
        };
        let Some(replica) = broker.replica(id) else { return };
        let partition = self.partitions.entry(id).or_insert_with(|| {
            // A broker that gets a new replica and stops in one step has no metadata any more.
            let images = [broker.image(), world.authoritative_image()];
            let topic = images.into_iter().find_map(|image| image.topics.get(&id.topic));
            let name = topic.map_or_default(|topic| topic.name.clone());
            let script = self.script.topic(&name).clone();
            PartitionHistory::new(
                name,
                script,
                DurabilityGuarantee::new(self.eligible_leaders, self.min_isr),
            )
        });
        // Account for the records that the replica has deleted from the start of its log.
        partition.note_log_start(replica, world.now());

        if now.leads {
            // Two races in Kafka suspend the durability guarantee: a leader drops replicas from an ISR proposal that
            // the controller may have accepted, or it leads again without knowing that another broker led in between.
            let withdrawn = races::withdrawn(change, world.trace().since(seen));
            let known_at = || world.authoritative_image().offset;
            if !withdrawn.is_empty() {
                // Add them to those that this leader has withdrawn earlier in the same partition epoch.
                let all = withdrawn
                    .iter()
                    .chain(partition.withdrawn_by(change.broker, replica).iter());
                partition.withdrawn = Some((change.broker, now.partition_epoch, all.collect()));
                partition.promise.suspend(Waiver::WithdrawnProposal, known_at());
            } else if races::missed_a_leader(change, partition.epoch) {
                partition.promise.suspend(Waiver::MissedLeader, known_at());
            }
            // The history follows the newest leader. A stale one does not change its epoch.
            if now.epoch >= partition.epoch {
                partition.epoch = now.epoch;
                if change.became_leader() {
                    // If a waiver allows a loss, the history drops the committed records that the new leader lacks.
                    partition.forget_lost(replica);
                }
            }
            self.commit(world, (change.broker, id), now.epoch, now.high_watermark);
        }

        let Some(partition) = self.partitions.get_mut(&id) else {
            return;
        };
        // Once more, because the deleted records may include those that were just committed.
        partition.note_log_start(replica, world.now());
        // Compaction can hide from a follower that one of its batches diverges from the leader's log. That is a waiver.
        if !now.leads
            && partition.script.log.cleanup.compact
            && let Some(leader) = successor(world, id, now.epoch)
        {
            // A replica that is new or was restarted is checked from its start.
            let checked_to = change.before.map_or(Offset::ZERO, |before| before.high_watermark);
            partition.note_divergence(replica, checked_to, leader, world.now());
        }
        // So is a transaction marker that the cleaner removed before this replica could fetch it.
        if let Some(before) = change.before.filter(|before| before.end != now.end) {
            partition.note_replicated(replica, before.high_watermark, world.now());
        }
        // A replica that lost its log counts as `emptied` until it is complete, and its broker has registered again.
        // Until then, its leader assumes that it still has its earlier records, including uncommitted ones.
        if partition.is_complete(replica) && broker.registered_epoch().is_some() {
            self.emptied.remove(&(change.broker, id));
        }
    }

    /// Restores the durability guarantee of partitions that are fully replicated again.
    fn renew_promises(&mut self, world: &World) {
        if !self.image_changed && self.changes.is_empty() {
            return;
        }
        let image = world.authoritative_image();
        for (id, partition) in &mut self.partitions {
            let Some(state) = image.partitions.get(id) else {
                continue;
            };

            // The controller limits `min.insync.replicas` to the replica count of the topic's first partition.
            let topic_min_isr = image.topics.get(&id.topic).and_then(|topic| topic.min_insync_replicas);
            let min_isr = topic_min_isr.unwrap_or(self.min_isr).max(1);
            let first = PartitionId { index: 0, ..*id };
            let replicas_of_first = image
                .partitions
                .get(&first)
                .map_or(usize::MAX, |first| first.replicas.len());
            let replicas = replicas_of_first.min(state.replicas.len());
            let effective_min_isr = min_isr.min(u8::try_from(replicas).unwrap_or(u8::MAX));
            // The guarantee rests on the smallest minimum since all replicas were last caught up.
            partition.promise.lower(effective_min_isr);
            // There is nothing to restore.
            if partition.promise.is_as_new(effective_min_isr) {
                continue;
            }

            // The broker's current incarnation must be registered and unfenced, so that losses of earlier ones no
            // longer matter. It must also know the metadata up to the offset at which the guarantee was suspended.
            let is_known = |broker: &Broker| {
                let registered = image.brokers.get(&broker.id()).filter(|state| !state.fenced);
                let has_metadata = broker.image().offset >= partition.promise.known_at();
                has_metadata && registered.is_some_and(|state| broker.registered_epoch() == Some(state.epoch))
            };
            let is_caught_up = |broker_id: &BrokerId| {
                let broker = world.broker_of(*broker_id).filter(|broker| is_known(broker));
                let replica = broker.and_then(|broker| broker.replica(*id));
                // A replica is `emptied` from the loss of its log until it is complete again.
                !self.emptied.contains(&(*broker_id, *id))
                    && world.is_running((*broker_id).into())
                    && replica.is_some_and(|replica| partition.is_complete(replica))
            };
            // The leader must know the full ISR, too: a metadata record that it has not seen may be written but never
            // committed.
            let leader_isr = state
                .leader
                .and_then(|leader| world.broker_of(leader)?.replica(*id)?.isr());
            let leader_has_full_isr = leader_isr.is_some_and(|isr| isr.len() == state.replicas.len());
            if leader_has_full_isr && state.isr.len() == state.replicas.len() && state.replicas.iter().all(is_caught_up)
            {
                partition.promise.renew(effective_min_isr);
            }
        }
    }
}

/// The replica that leads in this epoch, if it is alive.
fn successor(world: &World, partition: PartitionId, epoch: LeaderEpoch) -> Option<&Replica> {
    let replicas = world.brokers().filter_map(|broker| broker.replica(partition));
    replicas
        .filter(|replica| replica.is_leader())
        .find(|replica| replica.leader_epoch == epoch)
}
