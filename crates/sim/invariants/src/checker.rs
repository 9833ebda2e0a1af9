//! Runs all invariants after every step.

use crate::history::History;
use crate::history::snapshot::ChangedReplica;
use crate::violation::{InvariantError, Violation};
use crate::{CheckCount, Coverage, Waiver, invariant};
use partitura_engine::apps::application::ConsumerRole;
use partitura_engine::apps::consumer_app::ConsumerApp;
use partitura_engine::base::{BrokerId, EventId, GroupIndex, NodeId, NodeSet, Offset, PartitionId, TopicIndex};
use partitura_engine::client::producer::ProducerConfig;
use partitura_engine::server::broker::{Broker, Replica};
use partitura_engine::setup::GroupSetup;
use partitura_engine::sim::{Focus, World};
use partitura_engine::trace::Event;
use std::cell::RefCell;

/// A condition that must always hold.
pub(super) trait Invariant {
    /// Checks the changes of the last step.
    ///
    /// # Errors
    /// A description of the violation.
    fn check(&mut self, context: &CheckContext) -> Result<(), InvariantError>;
}

/// A plain function can serve as an invariant that needs no state.
impl<F: FnMut(&CheckContext) -> Result<(), InvariantError>> Invariant for F {
    fn check(&mut self, context: &CheckContext) -> Result<(), InvariantError> {
        self(context)
    }
}

/// A condition that must hold for one group's work on one topic.
pub(super) trait GroupInvariant {
    /// Like [`Invariant::check`], but for the topic and group of `focus`.
    fn check(&mut self, context: &CheckContext, focus: Focus) -> Result<(), InvariantError>;
}

/// Runs one instance of a `GroupInvariant`, with its own state, for each topic and group whose settings guarantee the
/// invariant.
pub(super) struct EachGroup<T>(Vec<((TopicIndex, GroupIndex), T)>);

impl<T: GroupInvariant + Default> EachGroup<T> {
    pub(super) fn new(world: &World, holds: fn(Focus) -> bool) -> Box<Self> {
        let holding = world.topics().flat_map(Focus::groups).filter(|focus| holds(*focus));
        Box::new(Self(
            holding
                .map(|focus| ((focus.topic, focus.group), T::default()))
                .collect(),
        ))
    }
}

impl<T: GroupInvariant> Invariant for EachGroup<T> {
    fn check(&mut self, context: &CheckContext) -> Result<(), InvariantError> {
        let mut rules = self.0.iter_mut();
        rules.try_for_each(|((topic, group), rule)| rule.check(context, context.world.on(*topic, *group)))
    }
}

/// The world after a step, with everything that invariants may read.
pub(super) struct CheckContext<'a> {
    pub(super) world: &'a World,
    /// The committed records, and what Kafka allows to be lost.
    pub(super) history: &'a History,
    /// The id of the last event before the step.
    pub(super) seen: EventId,
    /// The nodes that handled an input in this step.
    pub(super) touched: NodeSet,
    /// The check counters of the invariant that is running.
    pub(super) checks: &'a RefCell<CheckCount>,
}

impl<'a> CheckContext<'a> {
    /// Counts a check as applied or as waived. Returns whether the check must be made, which is when `waiver` is
    /// `None`.
    pub(super) fn count_unless_waived(&self, waiver: Option<Waiver>) -> bool {
        self.checks.borrow_mut().count(waiver)
    }

    /// Counts a check that always applies.
    pub(super) fn count_check(&self) {
        self.count_unless_waived(None);
    }

    /// Whether retention, compaction or `delete-records` may have removed the committed record at this offset.
    pub(super) fn may_have_removed(&self, partition: PartitionId, offset: Offset) -> bool {
        let history = self.history.partition(partition);
        history.is_some_and(|history| history.may_have_removed(offset, self.world.now()))
    }

    pub(super) fn name_of(&self, partition: PartitionId) -> String {
        self.world.names().partition(partition)
    }

    /// Whether all configs that a producer node has had pass the test. A relay (the producer inside a consumer
    /// application) has the producer config of its group's first topic.
    pub(super) fn has_always(&self, node: NodeId, test: impl FnMut(&ProducerConfig) -> bool) -> bool {
        let world = self.world;
        let setup = self.world.setup();
        // Find the topic whose producer config the node uses: its own, the service's topic for a system beside Kafka,
        // or the first topic of its group for a relay.
        let topic = world
            .topic_of(node)
            .or_else(|| match node {
                NodeId::System(_) => setup.find_topic(&setup.systems.service_topic),
                _ => None,
            })
            .or_else(|| Some(setup.topics_of(world.application_of(node)?)[0]));
        world
            .on_topic(topic.unwrap_or(TopicIndex::FIRST))
            .producer_so_far()
            .all(test)
    }

    /// All settings that a consumer's application has had, the oldest first.
    pub(super) fn settings_so_far(&self, consumer: NodeId) -> impl Iterator<Item = &'a GroupSetup> + use<'a> {
        let world = self.world;
        let group = world.application_of(consumer).unwrap_or(GroupIndex::FIRST);
        world.on(world.setup().topics_of(group)[0], group).group_so_far()
    }

    /// Whether a node is a consumer with `isolation.level=read_committed`. Consumers of retry and dead-letter topics
    /// use that level if their application has transactions.
    pub(super) fn reads_committed(&self, node: NodeId) -> bool {
        if !matches!(node, NodeId::Consumer(_)) {
            return false;
        }
        let Some(index) = self.world.application_of(node) else {
            return false;
        };
        let group = &self.world.setup().groups[index];
        let role = self.world.consumer_app(node.number()).map(ConsumerApp::role);
        group.skips_aborted(role.unwrap_or(ConsumerRole::Main))
    }

    /// The events of the step.
    pub(super) fn events(&self) -> impl Iterator<Item = &Event> {
        self.world.trace().since(self.seen)
    }

    /// The replicas that the step has changed.
    pub(super) fn changes(&self) -> impl Iterator<Item = &ChangedReplica> {
        self.history.changes().iter()
    }

    /// A broker's replica of a partition.
    pub(super) fn replica(&self, broker: BrokerId, partition: PartitionId) -> Option<&Replica> {
        self.world.broker_of(broker)?.replica(partition)
    }

    /// The brokers that handled an input in this step.
    pub(super) fn touched_brokers(&self) -> impl Iterator<Item = &Broker> {
        let touched = |broker: &&Broker| self.touched.contains(NodeId::from(broker.id()));
        self.world.brokers().filter(touched)
    }
}

/// Runs all invariants after every step of a world, and holds their state and the history.
pub(super) struct Checker {
    history: History,
    invariants: Vec<(&'static str, Box<dyn Invariant>, RefCell<CheckCount>)>,
    /// The check counts of the latest attempt to verify that the cluster has recovered from the storm.
    recovery: RefCell<Coverage>,
    seen: EventId,
}

impl Checker {
    /// A checker for a world that has not started.
    pub(super) fn new(world: &World) -> Self {
        Self {
            history: History::new(world.setup()),
            invariants: invariant::all(world)
                .into_iter()
                .map(|(name, invariant)| (name, invariant, RefCell::default()))
                .collect(),
            recovery: RefCell::default(),
            seen: 0,
        }
    }

    /// The history of committed records.
    pub(super) fn history(&self) -> &History {
        &self.history
    }

    /// Resets the check counts before an attempt to verify that the cluster has recovered. Only the last attempt counts
    /// towards coverage.
    pub(super) fn begin_recovery(&self) {
        self.recovery.take();
    }

    /// Like [`CheckContext::count_unless_waived`], but for the recovery check called `name`.
    pub(super) fn count_unless_waived(&self, name: &'static str, waiver: Option<Waiver>) -> bool {
        self.recovery.borrow_mut().entry(name).or_default().count(waiver)
    }

    /// Returns how often each invariant and each recovery check was applied or waived so far.
    pub(super) fn coverage(&self) -> Coverage {
        let steps = self
            .invariants
            .iter()
            .map(|(name, _, checks)| (*name, checks.borrow().clone()));
        steps.chain(self.recovery.borrow().clone()).collect()
    }

    /// Runs the world's next step and checks it. Returns `false` if there is none.
    ///
    /// # Errors
    /// The first violated invariant.
    pub(super) fn step(&mut self, world: &mut World) -> Result<bool, Box<Violation>> {
        if !world.step() {
            return Ok(false);
        }
        self.check_changes(world).map(|()| true)
    }

    /// Checks each invariant against what has changed since the last call: the events after `seen`, and the nodes that
    /// the last step has `touched`.
    ///
    /// # Errors
    /// The first violated invariant.
    pub(super) fn check_changes(&mut self, world: &World) -> Result<(), Box<Violation>> {
        let touched = world.touched();
        self.history.update(world, touched, self.seen);
        for (name, invariant, checks) in &mut self.invariants {
            let context = CheckContext {
                world,
                history: &self.history,
                seen: self.seen,
                touched,
                checks,
            };
            if let Err(broken) = invariant.check(&context) {
                return Err(Box::new(Violation::from_broken(name, broken, world)));
            }
        }
        self.seen = world.trace().count();
        Ok(())
    }
}
