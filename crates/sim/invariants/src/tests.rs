//! Worlds with deliberate errors, to test that the invariants notice them.

use crate::{CheckContext, Checker, GroupInvariant, Invariant};
use partitura_engine::apps::workload::Rate;
use partitura_engine::base::{BrokerId, EventId, KeyId, NodeId, NodeSet, Offset, PartitionId};
use partitura_engine::log::{Batch, LogEntry, Marker, Record};
use partitura_engine::server::broker::Replica;
use partitura_engine::setup::Setup;
use partitura_engine::sim::World;
use partitura_engine::trace::{Fact, PositionWhy};
use std::cell::RefCell;
use std::rc::Rc;

/// A healthy cluster after five seconds: three brokers, one partition with three replicas, `min.insync.replicas=2`.
pub(crate) struct TestCluster {
    pub(crate) world: World,
    checker: Checker,
}

impl TestCluster {
    pub(crate) fn healthy() -> Self {
        Self::with(|_| {})
    }

    /// The invariant that a changed cluster violates within ten seconds.
    pub(crate) fn violation_with(change: impl FnOnce(&mut Setup)) -> Option<&'static str> {
        let mut setup = Self::setup();
        change(&mut setup);
        let mut world = World::new(&setup);
        let mut checker = Checker::new(&world);
        while world.next_event_at().is_some_and(|at| at < 10_000_000) {
            if let Err(violation) = checker.step(&mut world) {
                return Some(violation.invariant);
            }
        }
        None
    }

    fn setup() -> Setup {
        let mut setup = Setup::new(7, "patient");
        setup.topics[0].partitions = 1;
        setup.broker.min_insync_replicas = 2;
        setup.controller.min_insync_replicas = 2;
        setup.broker.groups.offsets_topic_partitions = 1;
        setup.broker.groups.initial_rebalance_delay_us = 0;
        setup.topics[0].workload.keys = vec!["a".to_owned(), "b".to_owned()];
        setup.topics[0].workload.rate = Rate {
            per_second: 50,
            bursts: Vec::new(),
        };
        setup
    }

    pub(crate) fn with(change: impl FnOnce(&mut Setup)) -> Self {
        let mut setup = Self::setup();
        change(&mut setup);
        let mut world = World::new(&setup);
        let mut checker = Checker::new(&world);
        while world.next_event_at().is_some_and(|at| at < 5_000_000) {
            if let Err(violation) = checker.step(&mut world) {
                panic!("a healthy cluster: {violation}");
            }
        }
        assert!(world.first().writes().acknowledged > 20, "it does something");
        Self { world, checker }
    }

    /// A cluster whose only producer has an open transaction with all records.
    pub(crate) fn in_transaction() -> Self {
        Self::with(|setup| {
            let topic = &mut setup.topics[0];
            (topic.producers, topic.producer.transactional_id) = (1, "patient".into());
            topic.producer.transaction_interval_us = 30_000_000;
        })
    }

    /// Commits a marker for that transaction, whose epoch is higher by `bump`.
    pub(crate) fn end_transaction(&mut self, bump: u16, commit: bool) {
        let open = self.batches(self.leader())[0].batch.sequence().unwrap();
        let marker = Marker {
            producer_id: open.producer_id,
            epoch: open.epoch + bump,
            commit,
            coordinator_epoch: 0,
        };
        self.commit(Batch::of_marker(marker, self.leader().into(), self.world.now()));
    }

    pub(crate) fn partition(&self) -> PartitionId {
        self.world.first().topic_id().unwrap().partition_at(0)
    }

    pub(crate) fn leader(&self) -> BrokerId {
        self.world.authoritative_image().leader(self.partition()).unwrap()
    }

    pub(crate) fn follower(&self) -> BrokerId {
        let leader = self.leader();
        (1..=3).map(BrokerId).find(|broker| *broker != leader).unwrap()
    }

    pub(crate) fn replica(&mut self, broker: BrokerId) -> &mut Replica {
        let partition = self.partition();
        self.world.corrupt_broker(broker).corrupt_replica(partition)
    }

    /// A replica's batches.
    pub(crate) fn batches(&mut self, broker: BrokerId) -> Vec<LogEntry> {
        self.replica(broker).log.entries_from(Offset::ZERO).cloned().collect()
    }

    /// The first record of the partition.
    pub(crate) fn record(&mut self) -> Record {
        self.batches(self.leader())[0].batch.records()[0]
    }

    /// Adds an event that says that a consumer has processed a record.
    pub(crate) fn process(&mut self, node: NodeId, offset: Offset, subject: KeyId, sequence: u32) {
        let partition = self.partition();
        let processed = Fact::RecordProcessed {
            partition,
            offset,
            subject,
            sequence,
            latency_us: 0,
        };
        self.claim(node, processed);
    }

    /// Appends a batch at the leader and commits it.
    pub(crate) fn commit(&mut self, batch: Rc<Batch>) {
        let leader = self.leader();
        let replica = self.replica(leader);
        let epoch = replica.leader_epoch;
        replica.log.append(batch, epoch);
        replica.high_watermark = replica.log.end();
    }

    /// The violated invariant, found by a checker without earlier state.
    pub(crate) fn check_afresh(&mut self) -> Option<&'static str> {
        self.checker = Checker::new(&self.world);
        self.violation()
    }

    /// A consumer that owns the partition, and the next offset that it will process.
    pub(crate) fn reader(&self) -> (NodeId, Offset) {
        let partition = self.partition();
        let group = self.world.setup().groups[0].consumer.group.clone();
        let mut readers = self.world.consumers_of(&group).filter_map(|(number, consumer)| {
            let owned = consumer.owned().find(|owned| owned.partition == partition)?;
            Some((NodeId::Consumer(number), owned.processed))
        });
        readers.next().expect("the topic has a consumer")
    }

    /// Records a `seek()` of the reader.
    pub(crate) fn set_to(&mut self, offset: Offset) {
        let reader = self.reader().0;
        let partition = self.partition();
        let set = Fact::PositionSet {
            partition,
            offset,
            why: PositionWhy::Reset,
        };
        self.claim(reader, set);
    }

    /// Records a committed offset of the group.
    pub(crate) fn committed(&mut self, offset: Offset) {
        let partition = self.partition();
        let group = self.world.setup().groups[0].consumer.group.clone();
        for broker in (1..=3).map(BrokerId) {
            if self
                .world
                .corrupt_broker(broker)
                .corrupt_offset(&group, partition, offset)
            {
                let group = self.world.group_key(&group);
                self.claim(
                    broker.into(),
                    Fact::OffsetCommitted {
                        group,
                        partition,
                        offset,
                    },
                );
            }
        }
    }

    /// The violation that an invariant finds when it sees all events at once.
    pub(super) fn finding(&self, invariant: &mut dyn Invariant) -> Option<String> {
        let context = CheckContext {
            world: &self.world,
            history: self.checker.history(),
            seen: 0,
            touched: NodeSet::ALL,
            checks: &RefCell::default(),
        };
        invariant.check(&context).err().map(|broken| broken.message)
    }

    /// The violation that an invariant about the group finds when it sees all events at once.
    pub(super) fn finding_of_group(&self, rule: &mut dyn GroupInvariant) -> Option<String> {
        self.finding(&mut |context: &CheckContext| rule.check(context, context.world.first()))
    }

    /// Records an event that has not happened.
    pub(crate) fn claim(&mut self, node: NodeId, fact: Fact) -> EventId {
        self.world.corrupt_trace(node, fact)
    }

    /// The invariant that is violated now.
    pub(crate) fn violation(&mut self) -> Option<&'static str> {
        self.world.corrupt_touched(NodeSet::ALL);
        self.checker
            .check_changes(&self.world)
            .err()
            .map(|violation| violation.invariant)
    }
}

#[test]
fn a_healthy_cluster_breaks_no_invariant() {
    assert_eq!(TestCluster::healthy().violation(), None);
}
