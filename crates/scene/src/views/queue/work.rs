//! The section of the view *Queue* for the plain work queue.

use super::worker::WorkerSummary;
use crate::palette::{Palette, RecordMark};
use partitura_engine::apps::work_queue::WorkerState;
use partitura_engine::base::Micros;
use partitura_engine::sim::{Focus, QueueView, QueuedView};
use partitura_engine::wire::WorkItem;
use partitura_format::{counted, seconds_down};

/// The queue at one moment. Messages are listed up to [`CELLS`] of each kind.
#[derive(Debug, Clone, PartialEq)]
pub struct WorkBand {
    /// The next messages, in queue order.
    pub next: Vec<Queued>,
    /// Number of available messages.
    pub ready: u64,
    /// The messages that workers have received, ordered by the end of their visibility timeout.
    pub held: Vec<ReceivedQueueMessage>,
    /// Number of received messages that are not acknowledged yet.
    pub in_flight: u64,
    /// The last dead letters, newest first.
    pub dead: Vec<Queued>,
    /// Total number of dead letters.
    pub dead_all: u64,
    /// The limit `queue.max.receives`. A message becomes a dead letter after this many deliveries.
    pub max_receives: u32,
    /// Number of acknowledged messages, which the queue has deleted.
    pub deleted: u64,
    /// Number of messages that became visible again because their acknowledgement did not arrive in time.
    pub reappeared: u64,
    /// The setting `queue.visibility.timeout.ms`.
    pub timeout_us: Micros,
    /// The age of the oldest message in the queue. 0 if the queue is empty.
    pub oldest_us: Micros,
    /// The workers of the queue.
    pub workers: Vec<WorkerSummary>,
}

/// A message that no worker has at the moment.
#[derive(Debug, Clone, PartialEq)]
pub struct Queued {
    /// The name, letter and colour of the record.
    pub tile: RecordMark,
    /// The delivery count.
    pub receives: u32,
}

/// A message that a worker has received.
#[derive(Debug, Clone, PartialEq)]
pub struct ReceivedQueueMessage {
    /// The message. Its delivery count includes this delivery.
    pub message: Queued,
    /// The number of the worker.
    pub worker: u8,
    /// The time until the message becomes visible again.
    pub left_us: Micros,
    /// The remaining time in percent of the visibility timeout.
    pub left_percent: u64,
    /// Whether only the visibility timeout can return the message, because its worker is dead or has restarted since.
    pub stuck: bool,
}

/// Maximum number of messages shown of each kind.
pub const CELLS: usize = 24;

impl WorkBand {
    /// The current state of the queue. `None` if the run has no work queue.
    #[must_use]
    pub fn from_world(world: Focus, palette: &Palette) -> Option<Self> {
        let queue = world.work_queue()?;
        let config = &world.setup().work_queue;
        let queued = |message: &QueuedView| Queued {
            tile: tile(palette, &message.item),
            receives: message.receives,
        };
        let timeout_us = config.visibility_timeout_us;
        let held = queue.held.iter().enumerate().filter_map(|(index, message)| {
            let (worker, visible_us) = message.held?;
            let left_us = visible_us.saturating_sub(world.now());
            Some(ReceivedQueueMessage {
                message: queued(message),
                worker,
                left_us,
                left_percent: left_us * 100 / timeout_us.max(1),
                stuck: is_stuck(&queue, worker, index),
            })
        });
        let open = queue.next.iter().chain(&queue.held);
        let oldest = open.map(|message| message.item.sent_us).min();
        Some(Self {
            next: queue.next.iter().take(CELLS).map(queued).collect(),
            ready: queue.ready,
            held: held.take(CELLS).collect(),
            in_flight: queue.in_flight,
            dead: queue.dead.iter().take(CELLS).map(queued).collect(),
            dead_all: queue.counts.dead,
            max_receives: config.max_receives,
            deleted: queue.counts.deleted,
            reappeared: queue.counts.reappeared,
            timeout_us,
            oldest_us: oldest.map_or(0, |sent_us| world.now().saturating_sub(sent_us)),
            workers: worker_summaries(&queue, palette),
        })
    }

    /// Number of messages that only the visibility timeout can return, and the time until the last of them returns.
    #[must_use]
    pub fn stuck(&self) -> (usize, Micros) {
        let stuck = || self.held.iter().filter(|held| held.stuck);
        (stuck().count(), stuck().map(|held| held.left_us).max().unwrap_or(0))
    }
}

fn tile(palette: &Palette, item: &WorkItem) -> RecordMark {
    RecordMark::new(palette, item.subject, item.sequence)
}

/// Returns whether the worker no longer has the message. A worker processes only the message that it received last.
fn is_stuck(queue: &QueueView, worker: u8, index: usize) -> bool {
    let state = queue.workers.iter().find(|view| view.node.number() == worker);
    let is_down = state.is_none_or(|view| view.state == WorkerState::Down);
    let mut later = queue.held.iter().skip(index + 1);
    is_down || later.any(|other| other.held.is_some_and(|(other, _)| other == worker))
}

fn worker_summaries(queue: &QueueView, palette: &Palette) -> Vec<WorkerSummary> {
    let summary = |worker: &partitura_engine::sim::WorkerView| {
        let works_on = worker.works_on;
        let receives = |item: &WorkItem| {
            let held = queue.held.iter().rev().find(|held| held.item == *item);
            held.map_or(1, |held| held.receives)
        };
        WorkerSummary {
            node: worker.node,
            status: worker.state.into(),
            note: String::new(),
            current: works_on.map(|item| (tile(palette, &item), receives(&item))),
        }
    };
    queue.workers.iter().map(summary).collect()
}

impl ReceivedQueueMessage {
    /// The text for screen readers and for the tooltip.
    #[must_use]
    pub fn description(&self) -> String {
        let state = if self.stuck { "is down: back" } else { "has it, timeout" };
        let message = self.message.description();
        let left = seconds_down(self.left_us);
        format!("{message}, worker {} {state} in {left}", self.worker)
    }
}

impl Queued {
    /// The record's name and its delivery count.
    #[must_use]
    pub fn description(&self) -> String {
        self.tile.name.label() + &delivered(self.receives.into())
    }
}

/// The end of a sentence about a record: `, delivered 2 times`.
pub(super) fn delivered(times: u64) -> String {
    match times {
        0 => String::new(),
        _ => format!(", delivered {}", counted(times, "time")),
    }
}
