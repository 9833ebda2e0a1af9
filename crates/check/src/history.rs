//! The history of all partitions, with full knowledge of the cluster: the committed records, and what Kafka
//! allows to be lost.

use crate::promise::Promise;
use crate::snapshot::{Change, Snapshot};
use crate::transactions::Transactions;
use partitura_engine::base::{BrokerId, BrokerSet, EventId, LeaderEpoch, NodeId, NodeSet, Offset, PartitionId};
use partitura_engine::log::{Batch, LogEntry, Record};
use partitura_engine::server::broker::{Broker, Replica};
use partitura_engine::setup::Setup;
use partitura_engine::sim::World;
use partitura_engine::trace::Fact;
use partitura_engine::wire::PartitionState;
use std::collections::{BTreeMap, BTreeSet};

/// The history of all partitions.
#[derive(Debug, Clone)]
pub(super) struct History {
    partitions: BTreeMap<PartitionId, PartitionHistory>,
    replicas: BTreeMap<(BrokerId, PartitionId), Snapshot>,
    /// Replicas whose log was lost, until they are complete again.
    emptied: BTreeSet<(BrokerId, PartitionId)>,
    changes: Vec<Change>,
    transactions: Transactions,
    image_version: (u8, Offset),
    image_changed: bool,
    eligible_leaders: bool,
    min_isr: u8,
}

/// The history of one partition.
#[derive(Debug, Clone)]
pub(super) struct PartitionHistory {
    /// Everything below the highest high watermark of any leader.
    committed: Vec<LogEntry>,
    /// Number of committed batches before the last step.
    known: usize,
    /// Whether committed records were lost in the last step, which Kafka allowed.
    cut: bool,
    /// Whether committed records were ever lost.
    has_lost: bool,
    /// Whether committed batches are missing here, because their leader had deleted them already.
    has_unseen: bool,
    /// The highest log start offset that retention has given a leader. A follower may keep other records before it,
    /// because its leader has forgotten those epochs.
    deleted_before: Offset,
    /// The highest epoch with a leader.
    epoch: LeaderEpoch,
    promise: Promise,
}

impl PartitionHistory {
    /// All committed batches, ascending.
    pub(super) fn committed(&self) -> &[LogEntry] {
        &self.committed
    }

    /// The batches that were committed in the last step.
    pub(super) fn newly_committed(&self) -> &[LogEntry] {
        &self.committed[self.known.min(self.committed.len())..]
    }

    /// Whether committed records were lost in the last step, which Kafka allowed.
    pub(super) fn was_cut(&self) -> bool {
        self.cut
    }

    /// Whether committed records of this partition were ever lost.
    pub(super) fn has_lost(&self) -> bool {
        self.has_lost
    }

    /// Whether committed batches are missing here, because their leader had deleted them already.
    pub(super) fn has_unseen(&self) -> bool {
        self.has_unseen
    }

    /// The offset after the last committed record.
    pub(super) fn committed_end(&self) -> Offset {
        self.committed.last().map_or(0, LogEntry::end_offset)
    }

    /// The committed record at an offset.
    pub(super) fn record_at(&self, offset: Offset) -> Option<&Record> {
        Some(self.committed_at(offset)?.record_at(offset)?.1)
    }

    /// Whether committed records were lost, or may be lost from now on.
    pub(super) fn may_lack_records(&self) -> bool {
        self.has_lost || self.promise.is_void()
    }

    /// The committed batch with this offset.
    pub(super) fn committed_at(&self, offset: Offset) -> Option<&LogEntry> {
        let place = self.committed.partition_point(|entry| entry.end_offset() <= offset);
        self.committed.get(place).filter(|entry| entry.base_offset <= offset)
    }

    /// The highest epoch with a leader.
    pub(super) fn epoch(&self) -> LeaderEpoch {
        self.epoch
    }

    /// Kafka's guarantee for the partition.
    pub(super) fn promise(&self) -> &Promise {
        &self.promise
    }

    /// Number of committed batches at the start of the replica's log.
    pub(super) fn agreed_with(&self, replica: &Replica) -> usize {
        let mut theirs = replica.log.entries_from(0).peekable();
        let agrees = |ours: &&LogEntry| {
            while theirs.next_if(|entry| entry.end_offset() <= ours.base_offset).is_some() {}
            self.is_deleted(ours, replica) || stands_for(theirs.peek().copied(), ours, replica)
        };
        self.committed.iter().take_while(agrees).count()
    }

    /// Whether the replica has all committed batches, judged by the last one.
    pub(super) fn is_complete(&self, replica: &Replica) -> bool {
        self.committed
            .last()
            .is_none_or(|last| self.is_deleted(last, replica) || has(replica, last))
    }

    /// Whether a leader has deleted the batch, and the replica's log reaches beyond it.
    fn is_deleted(&self, entry: &LogEntry, replica: &Replica) -> bool {
        entry.end_offset() <= self.deleted_before.min(replica.log.end())
    }
}

/// Whether the replica has the batch, or has removed it by retention or compaction.
pub(super) fn has(replica: &Replica, entry: &LogEntry) -> bool {
    stands_for(replica.log.entries_from(entry.base_offset).next(), entry, replica)
}

/// `next` is the replica's first batch that ends after the start of `entry`.
fn stands_for(next: Option<&LogEntry>, entry: &LogEntry, replica: &Replica) -> bool {
    // A follower keeps what differs before the log start offset, because its leader has forgotten those epochs.
    let is_readable = entry.end_offset() > replica.log.start();
    match next.filter(|next| is_readable && next.base_offset < entry.end_offset()) {
        Some(next) => is_same(next, entry),
        None => replica.log.may_have_removed(entry.end_offset() - 1),
    }
}

/// Whether both entries are the same batch with the same offset and epoch. Compaction may have removed records of one.
pub(super) fn is_same(a: &LogEntry, b: &LogEntry) -> bool {
    let origin = |batch: &Batch| {
        (
            batch.producer,
            batch.ordinal,
            batch.sequence,
            batch.base_timestamp_us,
            batch.offsets(),
        )
    };
    (a.base_offset, a.leader_epoch) == (b.base_offset, b.leader_epoch) && origin(&a.batch) == origin(&b.batch)
}

impl History {
    pub(super) fn new(setup: &Setup) -> Self {
        Self {
            partitions: BTreeMap::new(),
            replicas: BTreeMap::new(),
            emptied: BTreeSet::new(),
            changes: Vec::new(),
            transactions: Transactions::default(),
            image_version: (0, 0),
            image_changed: false,
            eligible_leaders: setup.controller.eligible_leader_replicas,
            min_isr: setup.controller.min_insync_replicas.max(1),
        }
    }

    /// The replicas that the last step has changed.
    pub(super) fn changes(&self) -> &[Change] {
        &self.changes
    }

    /// The transactions in the committed records.
    pub(super) fn transactions(&self) -> &Transactions {
        &self.transactions
    }

    /// Whether the last step has changed the authoritative metadata.
    pub(super) fn image_changed(&self) -> bool {
        self.image_changed
    }

    /// The history of one partition.
    pub(super) fn partition(&self, id: PartitionId) -> Option<&PartitionHistory> {
        self.partitions.get(&id)
    }

    /// The histories of all partitions.
    pub(super) fn partitions(&self) -> impl Iterator<Item = (PartitionId, &PartitionHistory)> {
        self.partitions.iter().map(|(id, partition)| (*id, partition))
    }

    /// Whether the replica's log was lost and is not complete yet.
    pub(super) fn is_emptied(&self, broker: BrokerId, partition: PartitionId) -> bool {
        self.emptied.contains(&(broker, partition))
    }

    /// Takes over the changes of the last step.
    pub(super) fn update(&mut self, world: &World, touched: NodeSet, seen: EventId) {
        for change in self.changes.drain(..) {
            if let Some(partition) = self.partitions.get_mut(&change.partition) {
                partition.known = partition.committed.len();
                partition.cut = false;
            }
        }
        let version = world.image_version();
        self.image_changed = version != self.image_version;
        self.image_version = version;
        self.note_events(world, seen);
        self.note_changes(world, touched);
        for change in std::mem::take(&mut self.changes) {
            self.note_change(world, &change);
            self.changes.push(change);
        }
        self.renew_promises(world);
        self.transactions.update(&self.partitions);
    }

    fn note_events(&mut self, world: &World, seen: EventId) {
        let image = || world.authoritative_image();
        // A process that was paused handles many inputs in one step, so it may have started or stopped
        // leading within the step.
        let mut led_in: BTreeMap<(BrokerId, PartitionId), Option<LeaderEpoch>> = BTreeMap::new();
        for event in world.trace().since(seen) {
            match event.fact {
                Fact::BecameLeader { partition, epoch } => {
                    let NodeId::Broker(number) = event.node else { continue };
                    led_in.insert((BrokerId(number), partition), Some(epoch));
                    // It may have deleted segments while it was a follower.
                    let replica = world
                        .broker_of(BrokerId(number))
                        .and_then(|broker| broker.replica(partition));
                    if let Some((history, replica)) = self.partitions.get_mut(&partition).zip(replica) {
                        history.deleted_before = history.deleted_before.max(replica.log.start());
                    }
                }
                Fact::BecameFollower { partition, .. } | Fact::BecameLeaderless { partition, .. } => {
                    let NodeId::Broker(number) = event.node else { continue };
                    led_in.insert((BrokerId(number), partition), None);
                }
                Fact::TopicConfigured { topic } => {
                    let of_topic = self.partitions.iter_mut().filter(|(id, _)| id.topic == topic);
                    of_topic.for_each(|(_, partition)| partition.promise.reconfigure(image().offset));
                }
                Fact::HighWatermarkMoved { partition, to } => {
                    let NodeId::Broker(number) = event.node else { continue };
                    let key = (BrokerId(number), partition);
                    let before = self.replicas.get(&key).filter(|before| before.leads);
                    let led_in = led_in.get(&key).copied().unwrap_or(before.map(|before| before.epoch));
                    // A reassignment may have deleted this replica meanwhile. Then another one
                    // has the committed records.
                    let own = world.broker_of(BrokerId(number));
                    let own = own.and_then(|broker| broker.replica(partition));
                    let mut others = world.brokers().filter_map(|broker| broker.replica(partition));
                    let replica = own.or_else(|| others.find(|other| other.log.end() >= to));
                    if let (Some(epoch), Some(replica), Some(history)) =
                        (led_in, replica, self.partitions.get_mut(&partition))
                    {
                        if epoch >= history.epoch {
                            history.commit(replica, to);
                        } else {
                            history.commit_late(replica, to, successor(world, partition, history.epoch));
                        }
                    }
                }
                Fact::ProcessCrashed | Fact::ProcessStopped | Fact::DiskLost | Fact::BrokerStarted => {
                    let NodeId::Broker(number) = event.node else { continue };
                    let broker = BrokerId(number);
                    // Snapshots of the previous process do not apply to the next one.
                    self.replicas.retain(|(of, _), _| *of != broker);
                    led_in.retain(|(of, _), _| *of != broker);
                    let image = image();
                    let knew_its_epoch = world
                        .broker_of(broker)
                        .is_some_and(|broker| broker.registered_epoch().is_some());
                    for (id, partition) in &mut self.partitions {
                        let state = image.partitions.get(id);
                        let replicas = state.map(replicas).unwrap_or_default();
                        partition.promise.note(event, replicas, knew_its_epoch);
                        if event.fact == Fact::DiskLost {
                            self.emptied.insert((broker, *id));
                        }
                    }
                }
                Fact::SegmentsDeleted {
                    partition,
                    start,
                    as_leader: true,
                    ..
                } => {
                    if let Some(history) = self.partitions.get_mut(&partition) {
                        history.deleted_before = history.deleted_before.max(start);
                    }
                }
                Fact::LeaderElected { partition, .. } => {
                    if let Some(history) = self.partitions.get_mut(&partition) {
                        history.promise.note(event, BrokerSet::default(), true);
                    }
                }
                _ => {}
            }
        }
    }

    fn note_changes(&mut self, world: &World, touched: NodeSet) {
        let lives = |node: NodeId| touched.contains(node) && world.is_there(node);
        for broker in world.brokers().filter(|b| lives(b.id().into())) {
            for (partition, replica) in broker.replicas() {
                let now = Snapshot::from_replica(replica);
                let key = (broker.id(), partition);
                let before = self.replicas.get(&key).copied();
                if before != Some(now) {
                    self.replicas.insert(key, now);
                    self.changes.push(Change {
                        broker: broker.id(),
                        partition,
                        before,
                        now,
                    });
                }
            }
        }
    }

    fn note_change(&mut self, world: &World, change: &Change) {
        let Some(replica) = world.broker_of(change.broker).and_then(|b| b.replica(change.partition)) else {
            return;
        };
        let (eligible_leaders, min_isr) = (self.eligible_leaders, self.min_isr);
        let partition = self
            .partitions
            .entry(change.partition)
            .or_insert_with(|| PartitionHistory {
                committed: Vec::new(),
                known: 0,
                cut: false,
                has_lost: false,
                has_unseen: false,
                deleted_before: 0,
                epoch: 0,
                promise: Promise::new(eligible_leaders, min_isr),
            });
        if change.now.leads && !replica.taken_back().is_empty() || change.missed_a_leader() {
            // A replica missing in the leader's count may still be elected. A broker that leads again without having
            // seen the leader in between still relies on its followers' old progress (`Partition.makeLeader` does not
            // treat it as a new leader).
            partition.promise.reconfigure(world.authoritative_image().offset);
        }
        if change.now.leads && change.now.epoch >= partition.epoch {
            partition.epoch = change.now.epoch;
            if change.became_leader() && !partition.promise.holds() {
                partition.forget_lost(replica);
            }
            partition.commit(replica, change.now.high_watermark);
        } else if change.now.leads {
            let successor = successor(world, change.partition, partition.epoch);
            partition.commit_late(replica, change.now.high_watermark, successor);
        }
        if partition.is_complete(replica) {
            self.emptied.remove(&(change.broker, change.partition));
        }
    }

    /// Renews the guarantee of partitions that are fully replicated.
    fn renew_promises(&mut self, world: &World) {
        if !self.image_changed && self.changes.is_empty() {
            return;
        }
        let image = world.authoritative_image();
        for (id, partition) in &mut self.partitions {
            let Some(state) = image.partitions.get(id) else {
                continue;
            };
            let topic = image.topics.get(&id.topic).and_then(|topic| topic.min_insync_replicas);
            let wanted = topic.unwrap_or(self.min_isr).max(1);
            let first = PartitionId { index: 0, ..*id };
            let of_first = image
                .partitions
                .get(&first)
                .map_or(usize::MAX, |first| first.replicas.len());
            let replicas = of_first.min(state.replicas.len());
            let effective = wanted.min(u8::try_from(replicas).unwrap_or(u8::MAX));
            partition.promise.lower(effective);
            if partition.promise.is_as_new(effective) {
                continue;
            }
            // The controller must know the broker's current process. Losses of earlier processes are in the past.
            let is_known = |broker: &Broker| {
                let registered = image.brokers.get(&broker.id()).filter(|state| !state.fenced);
                let heard = broker.image().offset >= partition.promise.known_at();
                heard && registered.is_some_and(|state| broker.registered_epoch() == Some(state.epoch))
            };
            let has_all = |id_of: &BrokerId| {
                let broker = world.broker_of(*id_of).filter(|broker| is_known(broker));
                let replica = broker.and_then(|broker| broker.replica(*id));
                !self.emptied.contains(&(*id_of, *id))
                    && world.is_running((*id_of).into())
                    && replica.is_some_and(|replica| partition.is_complete(replica))
            };
            // Records unknown to the leader may be written but never committed.
            let leader = state
                .leader
                .and_then(|leader| world.broker_of(leader)?.replica(*id)?.isr());
            let is_known_in_full = leader.is_some_and(|isr| isr.len() == state.replicas.len());
            if is_known_in_full && state.isr.len() == state.replicas.len() && state.replicas.iter().all(has_all) {
                partition.promise.renew(effective);
            }
        }
    }
}

impl PartitionHistory {
    /// Adds records up to the leader's high watermark.
    fn commit(&mut self, leader: &Replica, high_watermark: Offset) {
        let end = self.committed_end();
        if high_watermark <= end {
            return;
        }
        if leader.log.may_have_removed(end) {
            // A broker that was paused can commit records and delete them in one step, so that they are never seen
            // here.
            self.has_unseen = true;
            self.promise.break_off();
        }
        let new = leader.log.entries_from(end);
        self.committed
            .extend(new.take_while(|e| e.end_offset() <= high_watermark).cloned());
    }

    /// Handles a commit by a deposed leader that does not know it yet. Its successor has the records, unless that one
    /// may have lost its disk. Then they are lost, although no log of the new epoch ever had them.
    fn commit_late(&mut self, former: &Replica, high_watermark: Offset, successor: Option<&Replica>) {
        let new = former.log.entries_from(self.committed_end());
        let mut new = new.take_while(|entry| entry.end_offset() <= high_watermark);
        let is_lost =
            !self.promise.holds() && successor.is_some_and(|successor| new.any(|entry| !has(successor, entry)));
        if is_lost {
            (self.cut, self.has_lost) = (true, true);
            self.promise.break_off();
        } else if !self.promise.is_void() {
            self.commit(former, high_watermark);
        }
    }

    /// Removes committed records that a new leader does not have. They are lost.
    fn forget_lost(&mut self, leader: &Replica) {
        let agreed = self.agreed_with(leader);
        if agreed < self.committed.len() {
            self.committed.truncate(agreed);
            self.known = self.known.min(agreed);
            self.deleted_before = self.deleted_before.min(self.committed_end());
            (self.cut, self.has_lost) = (true, true);
            self.promise.break_off();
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

fn replicas(state: &PartitionState) -> BrokerSet {
    state.replicas.iter().copied().collect()
}
