//! The work queue that is compared with a Kafka topic: its nodes, their faults, and snapshots of its state.

use crate::apps::command::AppCommand;
use crate::apps::work_queue::{WaitingMessage, WorkQueue, Worker, WorkerState};
use crate::base::{EventId, GroupIndex, Micros, NodeId, Random};
use crate::command::ProcessFault;
use crate::node::Input;
use crate::setup::Setup;
use crate::sim::{Focus, World};
use crate::trace::WorkCounters;
use crate::wire::WorkItem;

/// The queue and its workers, each with its random stream.
#[derive(Debug, Clone)]
pub(crate) struct WorkNodes {
    pub(crate) queue: (WorkQueue, Random),
    pub(crate) workers: Vec<(Worker, Random)>,
}

/// The state of the work queue.
#[derive(Debug, Clone)]
pub struct QueueView<'w> {
    /// Number of messages that wait for delivery.
    pub ready: u64,
    /// The next messages to deliver, at most [`QueueView::SHOWN`].
    pub next: Vec<QueuedView>,
    /// Number of messages that workers hold.
    pub in_flight: u64,
    /// The in-flight messages whose visibility timeout ends first, at most [`QueueView::SHOWN`].
    pub held: Vec<QueuedView>,
    /// The last dead letters, the newest first, at most [`QueueView::SHOWN`].
    pub dead: Vec<QueuedView>,
    /// The workers, in the order of their numbers.
    pub workers: Vec<WorkerView>,
    /// The queue's counters, summed over the whole run.
    pub counts: &'w WorkCounters,
}

/// A message of the work queue.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct QueuedView {
    /// The record that the message carries.
    pub item: WorkItem,
    /// Number of deliveries.
    pub receives: u32,
    /// The worker that holds the message, and when its visibility timeout ends; `None` if no worker holds it.
    pub held: Option<(u8, Micros)>,
}

/// A worker of the work queue.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub struct WorkerView {
    pub node: NodeId,
    pub state: WorkerState,
    /// The record that the worker is processing.
    pub works_on: Option<WorkItem>,
}

impl QueueView<'_> {
    /// The maximum number of messages in each of the lists `next`, `held` and `dead`.
    pub const SHOWN: usize = 32;
}

impl WorkNodes {
    pub(crate) fn from_setup(setup: &Setup) -> Option<Box<Self>> {
        let config = &setup.work_queue;
        let random = |node: NodeId| Random::named(setup.seed, &node.to_string());
        let group = setup
            .groups_of(setup.topic_of_work_queue())
            .next()
            .unwrap_or(GroupIndex::FIRST);
        let processing_us = setup.groups[group].application.processing_us;
        let worker = |n| (Worker::new(n, processing_us), random(NodeId::Worker(n)));
        (config.workers > 0).then(|| {
            Box::new(Self {
                queue: (WorkQueue::new(config.clone()), random(NodeId::Queue)),
                workers: (1..=config.workers).map(worker).collect(),
            })
        })
    }
}

impl World {
    /// The state of the work queue that is compared with a Kafka topic; `None` without `queue.workers`.
    #[must_use]
    pub fn work_queue(&self) -> Option<QueueView<'_>> {
        let work = self.nodes.work.as_ref()?;
        let queue = &work.queue.0;
        let nobodys = |message: &WaitingMessage| QueuedView {
            item: message.item,
            receives: message.receives,
            held: None,
        };
        let held = queue.in_flight().map(|held| QueuedView {
            held: Some((held.worker, held.visible_us)),
            ..nobodys(&held.message)
        });
        let workers = (1..).zip(&work.workers).map(|(n, (worker, _))| WorkerView {
            node: NodeId::Worker(n),
            state: worker.state(),
            works_on: worker.works_on(),
        });
        Some(QueueView {
            ready: queue.ready().len() as u64,
            next: queue.ready().take(QueueView::SHOWN).map(nobodys).collect(),
            in_flight: queue.in_flight().len() as u64,
            held: held.take(QueueView::SHOWN).collect(),
            dead: queue.dead().rev().take(QueueView::SHOWN).map(nobodys).collect(),
            workers: workers.collect(),
            counts: &self.trace.counters().work,
        })
    }

    /// Kills or restarts a worker. Workers have no other faults.
    pub(crate) fn fault_worker(&mut self, node: NodeId, fault: ProcessFault, cause: EventId) {
        match fault {
            ProcessFault::Crash => self.tell_app(node, AppCommand::Crash, cause),
            ProcessFault::Start => self.tell(node, Input::Start, cause),
            _ => {}
        }
    }
}

impl<'w> Focus<'w> {
    /// The work queue, if it gets the records of this topic.
    #[must_use]
    pub fn work_queue(self) -> Option<QueueView<'w>> {
        self.world().work_queue().filter(|_| self.shows(NodeId::Queue))
    }
}
