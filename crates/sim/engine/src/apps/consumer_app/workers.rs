//! Worker threads behind one consumer. The consumer's thread only polls, dispatches the records and commits, so no
//! record holds up `poll()`.
//!
//! Records finish in any order, but a partition has only one committed offset. So the application commits the *finished
//! prefix*: all records before the first one that is not finished. `enable.auto.commit` knows nothing of the workers,
//! and commits all that was polled.

use super::ConsumerApp;
use super::downstream_call::{CallOutcome, DownstreamCall};
use super::processing::CurrentRecord;
use crate::apps::application::{CallName, FailurePolicy, WorkerOrder};
use crate::apps::ctx::AppCtx;
use crate::base::{EventId, KeyId, Micros, Offset, PartitionId, ShortMap};
use crate::client::consumer::RecordRange;
use crate::log::{FailureWhy, LogEntry, Record};
use crate::node::{Alarm, AppTimer};
use std::collections::VecDeque;
use std::iter::once;
use std::mem::take;
use std::ops::Range;

/// The minimum wait between two attempts, which keeps a run from spinning.
const MIN_WAIT_US: Micros = 1_000;

/// The records that were handed to the worker threads, in the order in which they were polled.
#[derive(Debug, Clone, Default)]
pub(super) struct Workers {
    tasks: VecDeque<Task>,
    alarm: Alarm,
}

#[derive(Debug, Clone)]
struct Task {
    /// The task's record, as a range of length one. A finished task also stands for the finished ones right before it,
    /// which begin at `follows`.
    run: RecordRange,
    /// The partition or key within which the record must stay in order.
    scope: OrderingScope,
    state: TaskState,
    /// The index of the worker that processes the record.
    worker: u8,
    failed_attempts: u32,
    /// The event of the poll that returned the record.
    cause: EventId,
}

/// The scope within which records stay in order: a partition, or one key in it. `None` for a record that needs no
/// order.
type OrderingScope = Option<(PartitionId, Option<KeyId>)>;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum TaskState {
    Waiting,
    Working(DownstreamCall),
    /// The worker waits until its retry record or dead letter is acknowledged.
    Forwarding,
    /// The record stays until all records before it are finished, too.
    Finished,
}

/// A record that a worker thread is processing.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub struct WorkerTask {
    pub partition: PartitionId,
    /// The record's subject.
    pub subject: KeyId,
    /// The record's sequence number within its subject.
    pub sequence: u32,
    /// The time at which `send()` was called for the record.
    pub sent_us: Micros,
    /// Whether an earlier attempt at the record has failed.
    pub has_failed: bool,
}

impl Task {
    fn has_worker(&self) -> bool {
        matches!(self.state, TaskState::Working(_) | TaskState::Forwarding)
    }

    fn is_failing(&self) -> bool {
        self.has_worker() && self.failed_attempts > 0
    }

    fn offset(&self) -> Offset {
        self.run.entry.offset_at(self.run.from as usize)
    }
}

impl Workers {
    /// The maximum number of unfinished records. At this limit the consumer polls no more.
    const MAX_RECORDS: u32 = 500;

    /// Returns how many more records the workers can accept.
    pub(super) fn free_capacity(&self) -> u32 {
        Self::MAX_RECORDS.saturating_sub(self.unfinished().count() as u32)
    }

    pub(super) fn unfinished(&self) -> impl Iterator<Item = &RecordRange> {
        let unfinished = self.tasks.iter().filter(|task| task.state != TaskState::Finished);
        unfinished.map(|task| &task.run)
    }

    /// Whether a worker is at a first attempt, or waits for its retry record or dead letter to be stored.
    pub(super) fn are_making_progress(&self) -> bool {
        self.tasks.iter().any(|task| {
            let is_first_attempt = task.has_worker() && !task.is_failing();
            is_first_attempt || task.state == TaskState::Forwarding
        })
    }

    /// Forgets all records, because the application stops.
    pub(super) fn clear(&mut self) {
        self.tasks.clear();
    }

    /// Drops the records of revoked partitions, unless a worker is already processing them.
    pub(super) fn keep_only(&mut self, is_kept: impl Fn(PartitionId) -> bool) {
        self.tasks
            .retain(|task| task.has_worker() || is_kept(task.run.partition));
    }

    /// Ends a worker's wait for its retry record or dead letter. `again_at` is `None` if that was acknowledged; if it
    /// has failed for good, it is the time of the worker's next attempt.
    pub(super) fn end_retry_write(&mut self, at: (PartitionId, Offset), again_at: Option<Micros>) {
        let is_writer =
            |task: &&mut Task| task.state == TaskState::Forwarding && (task.run.partition, task.offset()) == at;
        if let Some(task) = self.tasks.iter_mut().find(is_writer) {
            task.state = match again_at {
                Some(at_us) => TaskState::Working(DownstreamCall::until(at_us)),
                None => TaskState::Finished,
            };
        }
    }

    /// Gives each free worker the oldest waiting record that can start without breaking `worker.order`.
    /// `until` returns the time at which the call for a record would end.
    fn hand_out(&mut self, workers: u8, until: impl Fn(&Record) -> Micros) {
        let busy = self.tasks.iter().filter(|task| task.has_worker());
        let mut busy: Vec<(u8, OrderingScope)> = busy.map(|task| (task.worker, task.scope)).collect();
        for task in self.tasks.iter_mut().filter(|task| task.state == TaskState::Waiting) {
            if busy.len() >= workers.into() {
                return;
            }
            // A scope is the key or partition whose records must stay in order, so only one of them runs at a time.
            if task.scope.is_none() || busy.iter().all(|(_, scope)| *scope != task.scope) {
                let is_free = |worker: &u8| busy.iter().all(|(other, _)| other != worker);
                // Fewer than `workers` are busy, so one is always free.
                task.worker = (0..workers).find(is_free).unwrap_or(0);
                task.state = TaskState::Working(DownstreamCall::until(until(&task.run.records()[0])));
                busy.push((task.worker, task.scope));
            }
        }
    }
}

impl ConsumerApp {
    /// Whether worker threads process the records, instead of the consumer's own thread.
    #[inline]
    #[must_use]
    pub fn has_workers(&self) -> bool {
        self.config.application.workers > 1
    }

    /// Returns the record that each worker is processing, or `None` for an idle worker. Empty if the application has no
    /// workers.
    #[must_use]
    pub fn worker_tasks(&self) -> Vec<Option<WorkerTask>> {
        if !self.has_workers() {
            return Vec::new();
        }
        let mut all = vec![None; self.config.application.workers.into()];
        for task in self.state.workers.tasks.iter().filter(|task| task.has_worker()) {
            all[usize::from(task.worker)] = CurrentRecord::first_of(&task.run).map(|current| WorkerTask {
                partition: current.partition,
                subject: current.record.subject,
                sequence: current.record.sequence,
                sent_us: current.sent_us,
                has_failed: task.failed_attempts > 0,
            });
        }
        all
    }

    /// Returns how many records wait for the failed record at this offset, because they must stay in order with it.
    /// `None` if no worker has that record.
    #[must_use]
    pub fn waiting_behind_worker(&self, partition: PartitionId, offset: Offset) -> Option<u64> {
        let tasks = &self.state.workers.tasks;
        let failing = tasks
            .iter()
            .find(|task| task.is_failing() && task.run.partition == partition && task.offset() == offset)?;
        let waits =
            |task: &&Task| task.state == TaskState::Waiting && task.scope.is_some() && task.scope == failing.scope;
        Some(tasks.iter().filter(waits).count() as u64)
    }

    /// Whether failing records hold up all other records: they occupy each worker, or the records behind them have
    /// filled the queue.
    #[must_use]
    pub fn are_workers_blocked(&self) -> bool {
        let workers = &self.state.workers;
        let busy = workers.tasks.iter().filter(|task| task.has_worker()).count();
        let failing = workers.tasks.iter().filter(|task| task.is_failing()).count();
        failing == busy && (busy == usize::from(self.config.application.workers) || workers.free_capacity() == 0)
    }

    /// Returns the offset ranges of a partition that workers have started on, beyond its stored offset. Each flag tells
    /// whether the range is finished.
    pub(crate) fn begun_by_workers(&self, partition: PartitionId) -> Vec<(Range<Offset>, bool)> {
        if !self.has_workers() {
            return Vec::new();
        }
        let Some(slot) = self.consumer.slot(partition) else {
            return Vec::new();
        };
        let mut next = self.consumer.stored_offset(slot);
        let mut begun = Vec::new();
        for task in self
            .state
            .workers
            .tasks
            .iter()
            .filter(|task| task.run.partition == partition)
        {
            // A task covers its record and the gap before it, which begins at `follows`. A task that does not continue
            // at `next` is left over from before a seek or a rebalance.
            if (task.run.follows..=task.offset()).contains(&next) {
                let offsets = next..task.offset() + 1;
                next = offsets.end;
                if task.state != TaskState::Waiting {
                    begun.push((offsets, task.state == TaskState::Finished));
                }
            }
        }
        begun
    }

    /// Returns the batches of a partition that the process has fetched, each with offsets that it has yet to finish.
    pub fn held_batches(&self, partition: PartitionId) -> impl Iterator<Item = (&LogEntry, Range<Offset>)> {
        let polled = self.state.work.iter().chain(self.state.workers.unfinished());
        let polled = polled.filter(move |run| run.partition == partition && run.from < run.to);
        let buffered = self.consumer.slot(partition).into_iter();
        polled
            .map(|run| (&run.entry, run.offsets()))
            .chain(buffered.flat_map(|slot| self.consumer.buffered_batches(slot)))
    }

    /// Returns how many records the application can process at a time. With a large backlog this is the number of busy
    /// workers, because `worker.order` keeps the others idle.
    #[must_use]
    pub fn parallelism(&self) -> u8 {
        let tasks = &self.state.workers.tasks;
        let workers = self.config.application.workers;
        let waiting = tasks.iter().filter(|task| task.state == TaskState::Waiting).count();
        let has_large_backlog = waiting > 4 * usize::from(workers) || self.state.workers.free_capacity() == 0;
        if has_large_backlog {
            (tasks.iter().filter(|task| task.has_worker()).count() as u8).max(1)
        } else {
            workers
        }
    }

    /// Queues each polled record as a task for the worker threads, and starts those that can begin.
    pub(super) fn give_to_workers(&mut self, ctx: &mut AppCtx) {
        while let Some(mut run) = self.take_one() {
            // Without a slot, processing the record stores no offset. Workers finish out of order, so only
            // `store_finished_prefix` may do that.
            run.slot = RecordRange::NO_SLOT;
            let key = CurrentRecord::first_of(&run).and_then(|current| current.record.key);
            // Records with the same scope are processed in order. One without a scope can start at any time.
            let scope = match self.config.application.worker_order {
                WorkerOrder::Key => key.map(|key| (run.partition, Some(key))),
                WorkerOrder::Partition => Some((run.partition, None)),
                WorkerOrder::None => None,
            };
            self.state.workers.tasks.push_back(Task {
                run,
                scope,
                state: TaskState::Waiting,
                // The worker is chosen when the task starts.
                worker: 0,
                failed_attempts: 0,
                cause: ctx.cause(),
            });
        }
        self.run_workers(ctx);
    }

    pub(super) fn on_workers_timer(&mut self, ctx: &mut AppCtx) {
        if self.state.workers.alarm.rang(ctx.now()) {
            self.run_workers(ctx);
        }
    }

    /// Ends the attempts that are due, and begins the next ones.
    #[inline(never)]
    pub(super) fn run_workers(&mut self, ctx: &mut AppCtx) {
        // An attempt can kill the process, which clears the tasks. So each one is looked up again.
        let mut index = 0;
        while let Some(task) = self.state.workers.tasks.get(index) {
            if let TaskState::Working(mut call) = task.state {
                // A worker's call has one record. `advance` returns whether the call is over.
                if self.advance(&mut call, 1, ctx) {
                    self.end_attempt(index, ctx);
                } else {
                    self.state.workers.tasks[index].state = TaskState::Working(call);
                }
            }
            index += 1;
        }
        self.store_finished_prefix();

        // Start the waiting tasks, and set the timer for the first call to end. The workers are moved out meanwhile,
        // because `until` borrows `self`.
        let mut workers = take(&mut self.state.workers);
        let until = |record: &Record| ctx.now() + self.call_us(once(*record), ctx);
        workers.hand_out(self.config.application.workers, until);
        let ends = workers.tasks.iter().filter_map(|task| match task.state {
            TaskState::Working(call) => Some(call.until_us),
            _ => None,
        });
        if let Some(next) = ends.min()
            && !self.is_stalled()
        {
            workers.alarm.arm(next, AppTimer::Workers, ctx);
        }
        self.state.workers = workers;
    }

    /// Ends the attempt of the worker's task at `index`. The task is finished, unless the attempt fails and the failure
    /// policy retries or forwards its record.
    fn end_attempt(&mut self, index: usize, ctx: &mut AppCtx) {
        let task = &mut self.state.workers.tasks[index];
        task.state = TaskState::Finished;
        let run = task.run.clone();
        // With retry topics, this is always the first attempt. A worker repeats it only if the write to the retry topic
        // has failed, and that must not use up a retry.
        let attempt = match self.config.application.policy {
            FailurePolicy::RetryTopics => 1,
            _ => task.failed_attempts + 1,
        };
        let Some(current) = CurrentRecord::first_of(&run) else {
            return;
        };
        ctx.set_cause(task.cause);
        match self.outcome_of(&[current], ctx) {
            CallOutcome::Succeeded => {
                self.process(&run, ctx);
                self.maybe_crash_after(CallName::Process, ctx);
            }
            CallOutcome::Failed(why) => {
                let state = self.after_failure(&current, attempt, why, ctx);
                let task = &mut self.state.workers.tasks[index];
                task.state = state;
                task.failed_attempts = attempt;
            }
            // The process has died. Workers never wait for the schema registry.
            CallOutcome::Interrupted => {}
        }
    }

    /// Applies `failure.policy` to a worker's failed attempt, and returns the task's next state. A backoff holds up
    /// only the records that must stay in order with this one.
    fn after_failure(&mut self, current: &CurrentRecord, attempt: u32, why: FailureWhy, ctx: &mut AppCtx) -> TaskState {
        current.record_failure(attempt, why, ctx);
        let application = &self.config.application;
        let policy = application.policy;
        let is_fatal = application.is_fatal(why);
        // The backoff before the worker retries the record itself, or `None` if it does not.
        let delay_us = match policy {
            _ if is_fatal => None,
            FailurePolicy::Stop => Some(application.delays.delay_repeating_last(attempt)),
            FailurePolicy::InPlace => application.delays.after(attempt),
            _ => None,
        };
        if let Some(delay_us) = delay_us {
            // The worker stays busy for the backoff and for the next attempt.
            let wait_us = self.jittered(delay_us, ctx) + self.call_us(once(current.record), ctx);
            return TaskState::Working(DownstreamCall::until(ctx.now() + wait_us.max(MIN_WAIT_US)));
        }

        if policy == FailurePolicy::RetryTopics && !is_fatal {
            self.retry_later(current, attempt, why, ctx);
        } else {
            self.give_up_on(current, attempt, why, ctx);
        }
        // A record on its way to a retry topic or the DLQ is not finished until that write is acknowledged.
        if self.state.sending.has(current.partition, current.offset) {
            TaskState::Forwarding
        } else {
            TaskState::Finished
        }
    }

    /// Advances each partition's stored offset over its leading finished tasks, and drops them. Adjacent finished tasks
    /// behind an unfinished one are merged, so that a record that never finishes does not fill the memory.
    fn store_finished_prefix(&mut self) {
        let tasks = &mut self.state.workers.tasks;
        // The index of the last task that is kept, for each partition.
        let mut last: ShortMap<PartitionId, Option<usize>> = ShortMap::default();
        // The tasks are compacted in place. The first `kept` of them stay.
        let mut kept = 0;
        for index in 0..tasks.len() {
            let is_finished = tasks[index].state == TaskState::Finished;
            let follows = tasks[index].run.follows;
            let last = last.or_default(tasks[index].run.partition);
            match *last {
                // No unfinished task is ahead in this partition, so the offset is stored and the task is dropped.
                None if is_finished => self.consumer.store_next(&tasks[index].run),
                // The previous task is finished too, and ends where this one begins (`follows`). This one takes its
                // place, and covers the offsets of both.
                Some(before)
                    if is_finished
                        && tasks[before].state == TaskState::Finished
                        && tasks[before].offset() + 1 == follows =>
                {
                    tasks[index].run.follows = tasks[before].run.follows;
                    tasks.swap(before, index);
                }
                // The task is unfinished, or waits behind an unfinished one, so it stays.
                _ => {
                    tasks.swap(kept, index);
                    *last = Some(kept);
                    kept += 1;
                }
            }
        }
        tasks.truncate(kept);
    }
}
