//! A worker of the work queue: it requests a message, processes it, acknowledges it and requests the next one.

use crate::apps::application::AttemptOutcome;
use crate::apps::command::AppCommand;
use crate::apps::ctx::AppCtx;
use crate::base::{Micros, NodeId, Offset, PartitionId, TopicId};
use crate::log::Record;
use crate::node::{AppTimer, Ctx, Input, Timer};
use crate::trace::{Fact, WorkFact, WorkStep};
use crate::wire::{Channel, Message, Receipt, WorkItem, WorkMessage};

/// A placeholder partition and offset for the queue's messages. They are not in the topic, so poison pill rules by
/// offset must not match them.
const NOT_IN_THE_TOPIC: (PartitionId, Offset) = (TopicId(u16::MAX).partition_at(u16::MAX), Offset::MAX);

/// Tries to process a message as the application of the topic's group would.
pub(crate) fn attempt(item: &WorkItem, ctx: &mut AppCtx) -> AttemptOutcome {
    let record = Record {
        key: None,
        subject: item.subject,
        sequence: item.sequence,
        value: None,
        value_bytes: item.value_bytes,
        timestamp_delta_us: 0,
    };
    ctx.attempt(&record, NOT_IN_THE_TOPIC)
}

/// A worker. It has at most one message at a time.
#[derive(Debug, Clone)]
pub(crate) struct Worker {
    number: u8,
    /// The processing time per message, which is the consumers' `processing.ms`.
    processing_us: Micros,
    is_up: bool,
    /// The number of times that the worker's process has been started.
    incarnation: u32,
    task: Option<Task>,
    /// Counts tasks, so that timers of a killed process are ignored.
    round: u32,
}

/// The current message.
#[derive(Debug, Clone, Copy)]
struct Task {
    receipt: Receipt,
    receives: u32,
    item: WorkItem,
}

/// The state of a worker.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum WorkerState {
    /// Killed or not started.
    Down,
    /// Waiting for a message.
    Idle,
    /// Processing a message.
    Working,
}

impl Worker {
    /// Creates a worker that is not started yet. `number` starts at 1.
    pub(crate) fn new(number: u8, processing_us: Micros) -> Self {
        Self {
            number,
            processing_us,
            is_up: false,
            incarnation: 0,
            task: None,
            round: 0,
        }
    }

    /// Handles a command for the application.
    pub(crate) fn on_command(&mut self, command: &AppCommand, ctx: &mut AppCtx) {
        if matches!(command, AppCommand::Crash) && self.is_up {
            self.crash(ctx);
        }
    }

    /// Handles one input.
    #[allow(clippy::needless_pass_by_value)] // All nodes have the same signature.
    #[inline(never)]
    pub(crate) fn on(&mut self, input: Input, ctx: &mut AppCtx) {
        match input {
            Input::Start if !self.is_up => self.start(ctx),
            Input::Message {
                message:
                    Message::Work(WorkMessage::Delivered {
                        incarnation,
                        receipt,
                        receives,
                        item,
                    }),
                ..
            } if self.is_up && incarnation == self.incarnation && self.task.is_none() => self.begin(
                Task {
                    receipt,
                    receives,
                    item,
                },
                ctx,
            ),
            Input::Timer(Timer::App(AppTimer::Processed(round))) if round == self.round => self.finish(ctx),
            _ => {}
        }
    }

    fn start(&mut self, ctx: &mut Ctx) {
        self.is_up = true;
        self.incarnation += 1;
        ctx.record_as_cause(Fact::WorkerStarted);
        self.ask(ctx);
    }

    fn ask(&self, ctx: &mut Ctx) {
        ctx.work(
            NodeId::Queue,
            WorkMessage::Receive {
                incarnation: self.incarnation,
            },
        );
    }

    /// Kills the process. The connection closes, so no more messages arrive. The current one stays hidden
    /// until its visibility timeout.
    fn crash(&mut self, ctx: &mut Ctx) {
        self.is_up = false;
        self.task = None;
        self.round += 1;
        ctx.record_as_cause(Fact::ProcessCrashed);
        ctx.disconnect(NodeId::Queue, Channel::Data);
    }

    fn begin(&mut self, task: Task, ctx: &mut AppCtx) {
        self.task = Some(task);
        self.round += 1;
        if self.processing_us == 0 {
            self.finish(ctx);
        } else {
            ctx.timer_in(self.processing_us, AppTimer::Processed(self.round));
        }
    }

    fn finish(&mut self, ctx: &mut AppCtx) {
        let Some(Task {
            receipt,
            receives,
            item,
        }) = self.task.take()
        else {
            return;
        };
        let outcome = attempt(&item, ctx);
        if outcome == AttemptOutcome::Crash {
            return self.crash(ctx);
        }
        let is_done = outcome == AttemptOutcome::Done;
        ctx.record_as_cause(Fact::Work(WorkFact {
            step: if is_done { WorkStep::Processed } else { WorkStep::Failed },
            worker: self.number,
            subject: item.subject,
            sequence: item.sequence,
            receives,
        }));
        if is_done {
            ctx.work(
                NodeId::Queue,
                WorkMessage::Acknowledge {
                    receipt,
                    receives,
                    item,
                },
            );
        }
        self.ask(ctx);
    }

    /// The worker's state.
    pub(crate) fn state(&self) -> WorkerState {
        match (self.is_up, self.task) {
            (false, _) => WorkerState::Down,
            (true, None) => WorkerState::Idle,
            (true, Some(_)) => WorkerState::Working,
        }
    }

    /// The record that the worker processes.
    pub(crate) fn works_on(&self) -> Option<WorkItem> {
        self.task.map(|task| task.item)
    }
}
