//! The process of a consumer's application. It uses [Kafka's consumer](Consumer), as a real application would.
//!
//! The usual application polls, processes record after record, commits the processed offsets and polls again. With
//! other settings it has workers, retries records, redrives dead letters, writes results, keeps the state of a stream, or prints like
//! `kafka-console-consumer`. `run_thread` takes the place of its thread. It runs after every input, and continues as
//! far as it can.

mod batch;
mod blocked_partitions;
mod commit;
mod config;
mod deserializer;
mod downstream_call;
mod emit;
mod failed_retry_write;
mod failing;
mod forwarding;
mod interval_commit;
mod manual;
mod pace;
mod partial_counts;
mod pausing;
mod poll;
mod printer;
mod processing;
mod redrive;
mod refusal;
mod restore;
mod results;
mod revoked;
mod seek_back;
mod shutdown;
mod store;
mod stream;
mod stream_failure;
mod transform;
mod workers;

pub(crate) use config::ConsumerAppConfig;
pub(crate) use failed_retry_write::FailedRetryWrite;
pub use manual::{CallResults, PolledRecord};
pub use printer::PrintedRecords;
pub(crate) use printer::{ConsoleConsumerOptions, Printer};
pub(crate) use results::OutputTopic;
pub use store::{StateStore, Windows};
pub use workers::WorkerTask;

use crate::apps::application::ConsumerRole;
use crate::apps::command::AppCommand;
use crate::apps::ctx::AppCtx;
use crate::base::{BrokerId, NodeId};
use crate::client::common::TopicReader;
use crate::client::consumer::{Consumer, ConsumerEvent};
use crate::local_call::{LocalCall, ProducerCall};
use crate::node::{AppTimer, Input, NodeCommand, Timer};
use crate::wire::{Message, WorkMessage};
use poll::{AppState, Phase};
use std::sync::Arc;

/// An application with its consumer.
#[derive(Debug, Clone)]
pub struct ConsumerApp {
    config: Arc<ConsumerAppConfig>,
    consumer: Consumer,
    state: AppState,
    /// Set if the application is driven from outside, call by call, instead of running its own poll loop.
    by_hand: Option<Box<manual::ManualMode>>,
    printer: Printer,
}

impl ConsumerApp {
    /// An application that is not started yet.
    #[must_use]
    pub fn new(config: Arc<ConsumerAppConfig>, consumer: Consumer) -> Self {
        let is_assigned = config
            .printing
            .as_ref()
            .is_some_and(|printing| printing.assigned.is_some());
        Self {
            config,
            consumer: if is_assigned { consumer.unsubscribed() } else { consumer },
            state: AppState::default(),
            by_hand: None,
            printer: Printer::default(),
        }
    }

    /// Replaces the dead process with a new one that is not started yet. Only the console output is kept.
    pub(crate) fn killed(&mut self, number: u8, bootstrap: Arc<[BrokerId]>) {
        let consumer = Consumer::new(number, self.consumer.config().clone(), bootstrap);
        *self = Self {
            printer: std::mem::take(&mut self.printer),
            ..Self::new(self.config.clone(), consumer)
        };
    }

    #[must_use]
    #[allow(missing_docs)] // A plain getter.
    pub fn consumer(&self) -> &Consumer {
        &self.consumer
    }

    /// Sets the consumer's `client.rack`, also for later restarts.
    pub(crate) fn set_rack(&mut self, rack: Arc<str>) {
        self.consumer.set_rack(rack);
    }

    #[must_use]
    #[allow(missing_docs)] // A plain getter.
    pub fn config(&self) -> &ConsumerAppConfig {
        &self.config
    }

    /// Whether this process reads the main topic, a retry topic or the dead-letter topic.
    #[must_use]
    pub fn role(&self) -> ConsumerRole {
        self.config.role
    }

    /// Handles one input, such as a message, a timer or a command, and then continues the application's thread.
    #[inline(never)]
    pub fn on(&mut self, input: Input, ctx: &mut AppCtx) {
        if self.consumer.is_closed() {
            return;
        }

        match input {
            Input::Start => {
                self.consumer.start(ctx);
                self.start_transform(ctx);
                self.start_printing();
            }
            // The message is for the restore consumer, which fills the state stores.
            Input::Message {
                from: NodeId::Broker(broker),
                message,
            } if TopicReader::owns(&message) => self.on_restored(BrokerId(broker), message, ctx),
            // The schema registry has answered the deserializer.
            Input::Message {
                message: Message::Work(WorkMessage::Registered { schema, id: Some(id) }),
                ..
            } => self.on_schema(id, schema, ctx),
            Input::Message {
                message: Message::Response(response),
                ..
            } => self.consumer.on_response(*response, ctx),
            Input::Message {
                from: NodeId::Broker(broker),
                message: Message::Disconnect(channel),
            } => self.consumer.on_disconnect(BrokerId(broker), channel, ctx),
            Input::Message {
                from: NodeId::Broker(broker),
                message: Message::Accepted(channel),
            } => self.consumer.on_accepted(BrokerId(broker), channel),
            Input::Timer(Timer::App(AppTimer::Processed(number))) => self.on_processed(number, ctx),
            Input::Timer(Timer::App(AppTimer::Workers)) => self.on_workers_timer(ctx),
            Input::Timer(Timer::App(AppTimer::Reopen)) => self.call_next(ProducerCall::Reopen),
            // The timer only wakes the thread, which commits in `poll()` if that is due.
            Input::Timer(Timer::App(AppTimer::Commit)) => _ = self.state.interval.alarm.rang(ctx.now()),
            Input::Timer(Timer::Client(timer)) => self.consumer.on_timer(timer, ctx),
            Input::Command(NodeCommand::Close) => self.on_stop_signal(),
            // A local call is a result from the application's own producer. If the application is driven from outside,
            // the result is only kept for that caller.
            Input::LocalCall(local_call) if self.by_hand.is_some() => self.keep_result(local_call),
            Input::LocalCall(LocalCall::Returned(call, result)) => self.on_returned(call, result, ctx),
            // The result is for a forwarded record, such as a retry record or a dead letter. An application without an
            // output topic has no `guarantee`, and sends nothing else.
            Input::LocalCall(LocalCall::Sent { ticket, stored })
                if self.guarantee().is_none() || self.state.sending.awaits(ticket) =>
            {
                self.on_forwarded(ticket, stored, ctx);
            }
            Input::LocalCall(LocalCall::Refused { ticket, thrown }) if self.state.sending.awaits(ticket) => {
                self.on_forwarded(ticket, Err(thrown.class), ctx);
            }
            // Any other failed send is a write to the output topic.
            Input::LocalCall(LocalCall::Sent {
                stored: Err(exception), ..
            }) => self.on_result_failed(exception, ctx),
            Input::LocalCall(LocalCall::Refused { thrown, .. }) => self.on_result_failed(thrown.class, ctx),
            Input::Message { .. } | Input::Timer(_) | Input::Command(_) | Input::LocalCall(_) => return,
        }

        self.make_progress(ctx);
    }

    /// Handles a command for the application, and then continues its thread.
    pub(crate) fn on_command(&mut self, command: AppCommand, ctx: &mut AppCtx) {
        if self.consumer.is_closed() {
            return;
        }
        match command {
            AppCommand::Redrive(requests) => self.state.redrive.request(requests),
            AppCommand::Stall(stalled) => self.stall(stalled, ctx),
            AppCommand::Slow(processing_us) => self.state.pace.processing_us = processing_us,
            // Another consumer has died, so the calls that wait for the sink's lock get it earlier than planned.
            AppCommand::LockMovedUp if self.has_workers() => self.run_workers(ctx),
            AppCommand::LockMovedUp if self.state.call.waits_for_lock() => self.on_processed(self.state.timer, ctx),
            AppCommand::Seek(to, topic) => self.consumer.seek(to, topic),
            AppCommand::Call(call) => self.on_call(call, ctx),
            AppCommand::CrashAfter(call) => self.state.transform.maybe_crash_after = Some(call),
            _ => return,
        }
        self.make_progress(ctx);
    }

    /// Runs the consumer's background work, and then the application's thread, as far as each can go.
    fn make_progress(&mut self, ctx: &mut AppCtx) {
        self.handle_events(ctx);
        if self.state.is_stopping {
            self.maybe_close_without_topics(ctx);
        }
        // This refreshes the metadata and sends heartbeats. It returns whether the application's call can continue.
        if self.consumer.run_background(ctx) {
            // Some client libraries rebalance and commit outside `poll()`. That waits until the forwarded records in
            // `sending` are acknowledged, because the commit would cover their offsets.
            if self.state.sending.is_empty() {
                self.consumer.run_beside_work(ctx);
            }
            self.follow_assignment();
            self.run_thread(ctx);
            // A stopping application does not wait for a record that fails or hangs. Its thread then runs on to close.
            if self.state.is_stopping && self.maybe_interrupt(ctx) {
                self.run_thread(ctx);
            }
        }
    }

    /// Handles the events that the consumer has queued for the application: answers about commits, skipped offsets and
    /// offset resets.
    fn handle_events(&mut self, ctx: &mut AppCtx) {
        while let Some(event) = self.consumer.next_event() {
            match event {
                ConsumerEvent::CommitAnswered(result) => self.after_commit(result, ctx),
                ConsumerEvent::CommittedOffsets(answer) => {
                    // A redrive of the DLQ lists in its commit metadata which dead letters beyond the committed offset
                    // it has already sent back.
                    self.state.redrive.load(&answer.offsets);
                    // Only a consumer that is driven manually keeps the results of its calls.
                    if let Some(results) = self.results() {
                        results.committed = Some(answer);
                    }
                }
                // These offsets hold no record for the application, so they count as handled.
                ConsumerEvent::Skipped(partition, epoch, offsets) => {
                    ctx.downstream.handled.processed(partition, epoch, offsets);
                }
                ConsumerEvent::PositionReset(partition, offset) => ctx.downstream.handled.reset(partition, offset),
            }
        }
    }

    /// Continues the application's thread as far as the last input allows.
    #[inline(never)]
    fn run_thread(&mut self, ctx: &mut AppCtx) {
        loop {
            let was_waiting = matches!(self.phase(), Phase::Committing | Phase::Heartbeating);
            match self.phase() {
                // The thread waits for a timer or for an acknowledgement, whose handler continues it.
                Phase::Processing | Phase::Flushing => return,
                Phase::Producing => return self.call_producer(ctx),
                // Both guards continue their call, and return whether the thread still waits for it.
                Phase::Committing if self.commit(ctx) => return,
                Phase::Heartbeating if self.awaits_heartbeat(ctx) => return,
                Phase::Committing | Phase::Heartbeating => {}
                Phase::Polling => self.poll(ctx),
            }

            // A `poll()` that follows a commit or a heartbeat has not run yet, so it gets another round.
            let waits_in_poll = self.phase() == Phase::Polling && !was_waiting;
            if waits_in_poll || self.consumer.is_closed() {
                return;
            }
        }
    }

    /// Ends the loop at once. The application commits the processed offsets, and then calls `close()`.
    fn close(&mut self) {
        if self.consumer.is_open() {
            self.consumer.prepare_close();
            self.stop_processing();
        }
    }

    /// Kills the process. It sends no requests and finishes nothing.
    fn die(&mut self, ctx: &mut AppCtx) {
        self.consumer.kill();
        self.state = AppState::default();
        ctx.crash();
    }
}
