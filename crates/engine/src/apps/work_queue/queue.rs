//! The work queue.

use super::WorkQueueConfig;
use crate::base::{Micros, NodeId};
use crate::node::{Alarm, AppTimer, Ctx, Input, Timer};
use crate::trace::{Fact, WorkFact, WorkStep};
use crate::wire::{Message, Receipt, WorkItem, WorkMessage};
use std::collections::VecDeque;

/// A message of the work queue, with its delivery count.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct WaitingMessage {
    pub item: WorkItem,
    /// Number of deliveries so far.
    pub receives: u32,
}

/// A delivered message that is not acknowledged.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct InFlightMessage {
    /// The receipt that identifies this delivery in an acknowledgement.
    pub receipt: Receipt,
    /// The worker's number, from 1.
    pub worker: u8,
    /// End of the visibility timeout.
    pub visible_us: Micros,
    /// The message, with this delivery counted.
    pub message: WaitingMessage,
}

/// The queue: waiting messages, delivered messages, and waiting workers.
#[derive(Debug, Clone)]
pub(crate) struct WorkQueue {
    config: WorkQueueConfig,
    /// The messages that wait for a worker, in delivery order.
    ready: VecDeque<WaitingMessage>,
    /// The delivered, unacknowledged messages, ordered by receipt and so by the end of their visibility timeout.
    in_flight: VecDeque<InFlightMessage>,
    /// The workers that wait for a message, each once and with its incarnation. The longest waiting one is first.
    asking: VecDeque<(u8, u32)>,
    /// The latest dead letters.
    dead: VecDeque<WaitingMessage>,
    next_receipt: Receipt,
    alarm: Alarm,
}

impl WorkQueue {
    /// The maximum number of waiting and delivered messages. Further ones are rejected, and the trace reports them.
    pub(crate) const MAX: usize = 100_000;
    /// The maximum number of dead letters that are kept. The others are still counted.
    pub(crate) const MAX_DEAD: usize = 1_000;

    /// An empty queue.
    pub(crate) fn new(config: WorkQueueConfig) -> Self {
        Self {
            config,
            ready: VecDeque::new(),
            in_flight: VecDeque::new(),
            asking: VecDeque::new(),
            dead: VecDeque::new(),
            next_receipt: 1,
            alarm: Alarm::default(),
        }
    }

    /// Handles one input.
    #[allow(clippy::needless_pass_by_value)] // All nodes have the same signature.
    #[inline(never)]
    pub(crate) fn on(&mut self, input: Input, ctx: &mut Ctx) {
        match input {
            Input::Message {
                from,
                message: Message::Work(message),
            } => match (message, from) {
                (WorkMessage::Put(item), _) => self.put(item, ctx),
                (WorkMessage::Receive { incarnation }, NodeId::Worker(worker)) => {
                    self.receive(worker, incarnation, ctx);
                }
                (
                    WorkMessage::Acknowledge {
                        receipt,
                        receives,
                        item,
                    },
                    NodeId::Worker(worker),
                ) => self.acknowledge(receipt, worker, WaitingMessage { item, receives }, ctx),
                _ => {}
            },
            Input::Message {
                from: NodeId::Worker(worker),
                message: Message::Disconnect(_),
            } => self.asking.retain(|(asking, _)| *asking != worker),
            Input::Timer(Timer::App(AppTimer::Visibility)) if self.alarm.rang(ctx.now()) => self.reappear(ctx),
            _ => {}
        }
    }

    fn put(&mut self, item: WorkItem, ctx: &mut Ctx) {
        let message = WaitingMessage { item, receives: 0 };
        if self.ready.len() + self.in_flight.len() >= Self::MAX {
            note(WorkStep::Refused, 0, &message, ctx);
            return;
        }
        note(WorkStep::Queued, 0, &message, ctx);
        self.ready.push_back(message);
        self.deliver(ctx);
    }

    /// Handles a worker's request. A repeated request replaces the earlier one.
    fn receive(&mut self, worker: u8, incarnation: u32, ctx: &mut Ctx) {
        self.asking.retain(|(asking, _)| *asking != worker);
        self.asking.push_back((worker, incarnation));
        self.deliver(ctx);
    }

    /// Delivers waiting messages to waiting workers, both in order.
    fn deliver(&mut self, ctx: &mut Ctx) {
        while let (Some((worker, incarnation)), Some(message)) = (self.asking.front().copied(), self.ready.front_mut())
        {
            message.receives += 1;
            let message = *message;
            self.ready.pop_front();
            self.asking.pop_front();
            let receipt = self.next_receipt;
            let visible_us = ctx.now() + self.config.visibility_timeout_us;
            self.next_receipt += 1;
            self.in_flight.push_back(InFlightMessage {
                receipt,
                worker,
                visible_us,
                message,
            });
            note(WorkStep::Delivered, worker, &message, ctx);
            let delivered = WorkMessage::Delivered {
                incarnation,
                receipt,
                receives: message.receives,
                item: message.item,
            };
            ctx.work(NodeId::Worker(worker), delivered);
            self.alarm.arm(visible_us, AppTimer::Visibility, ctx);
        }
    }

    /// Deletes the message if this delivery is still valid.
    fn acknowledge(&mut self, receipt: Receipt, worker: u8, message: WaitingMessage, ctx: &mut Ctx) {
        let index = self.in_flight.binary_search_by_key(&receipt, |held| held.receipt);
        let held = index.ok().and_then(|index| self.in_flight.remove(index));
        let step = if held.is_some() {
            WorkStep::Deleted
        } else {
            WorkStep::AcknowledgedLate
        };
        note(step, worker, &message, ctx);
    }

    /// Returns messages after their visibility timeout to the end of the queue, or makes them dead letters.
    fn reappear(&mut self, ctx: &mut Ctx) {
        while let Some(held) = self
            .in_flight
            .front()
            .filter(|held| held.visible_us <= ctx.now())
            .copied()
        {
            self.in_flight.pop_front();
            let max_receives = self.config.max_receives;
            if max_receives > 0 && held.message.receives >= max_receives {
                note(WorkStep::DeadLettered, held.worker, &held.message, ctx);
                self.add_dead_letter(held.message);
            } else {
                note(WorkStep::Reappeared, held.worker, &held.message, ctx);
                self.ready.push_back(held.message);
            }
        }
        if let Some(next) = self.in_flight.front() {
            self.alarm.arm(next.visible_us, AppTimer::Visibility, ctx);
        }
        self.deliver(ctx);
    }

    fn add_dead_letter(&mut self, message: WaitingMessage) {
        if self.dead.len() == Self::MAX_DEAD {
            self.dead.pop_front();
        }
        self.dead.push_back(message);
    }

    /// Waiting messages, in order of delivery.
    pub(crate) fn ready(&self) -> impl ExactSizeIterator<Item = &WaitingMessage> {
        self.ready.iter()
    }

    /// Delivered messages, by the end of their visibility timeout.
    pub(crate) fn in_flight(&self) -> impl ExactSizeIterator<Item = &InFlightMessage> {
        self.in_flight.iter()
    }

    /// The latest dead letters, oldest first.
    pub(crate) fn dead(&self) -> impl DoubleEndedIterator<Item = &WaitingMessage> {
        self.dead.iter()
    }
}

fn note(step: WorkStep, worker: u8, message: &WaitingMessage, ctx: &mut Ctx) {
    ctx.record(Fact::Work(WorkFact {
        step,
        worker,
        subject: message.item.subject,
        sequence: message.item.sequence,
        receives: message.receives,
    }));
}
