//! Forwards records with the producer in the consumer's process: to a retry topic, to the dead-letter topic, or back to
//! their original topic.
//!
//! The offset of such a record is committed only after the record is stored at its destination. After a crash between
//! the two steps the record is sent again. This is at-least-once delivery, as always in Kafka when two topics are
//! written without a transaction. With `exactly_once_v2`, the forwarded record and the offset are in the transaction of
//! the poll.

use super::poll::Phase;
use super::processing::CurrentRecord;
use super::{ConsumerApp, FailedRetryWrite};
use crate::apps::application::{ConsumerRole, KeyQueue};
use crate::apps::ctx::AppCtx;
use crate::base::{ErrorCode, LeaderEpoch, Micros, NodeId, Offset, PartitionId};
use crate::client::consumer::RecordRange;
use crate::local_call::{Destination, Exception, LocalCall, Partitioning, RelayedRecord};
use crate::log::size::estimate_upper_bound;
use crate::log::{FailureWhy, Record, RetryHeaders};
use crate::node::Bug;
use crate::trace::Fact;

/// The forwarded records that the producer has not acknowledged yet. These are at most the records of one poll.
#[derive(Debug, Clone, Default)]
pub(super) struct ForwardedRecords {
    in_flight: Vec<InFlightForward>,
    /// Whether commits skip the wait for the producer, with `retry.commit=before-ack` or as an injected bug
    /// ([`Bug::CommittedBeforeStored`]).
    is_not_awaited: bool,
}

#[derive(Debug, Clone)]
struct InFlightForward {
    from: PartitionId,
    offset: Offset,
    leader_epoch: LeaderEpoch,
    /// The time of the last `send()` of the record.
    sent_us: Micros,
    headers: RetryHeaders,
    relayed: RelayedRecord,
}

impl ForwardedRecords {
    /// Whether a commit has no forwarded record to wait for. Some may still be in flight, if they are not awaited.
    pub(super) fn is_empty(&self) -> bool {
        self.in_flight.is_empty() || self.is_not_awaited
    }

    /// Whether `ticket` identifies the `send()` of a forwarded record that is still in flight.
    pub(super) fn awaits(&self, ticket: u32) -> bool {
        self.in_flight.iter().any(|sent| sent.relayed.ticket == ticket)
    }

    /// Forgets the forwarded records in flight, because their originals will be read again.
    pub(super) fn clear(&mut self) {
        self.in_flight.clear();
    }

    /// Whether the record at `offset` was forwarded and is not acknowledged yet.
    pub(super) fn has(&self, partition: PartitionId, offset: Offset) -> bool {
        let mut sent = self.in_flight.iter();
        sent.any(|sent| (sent.from, sent.offset) == (partition, offset))
    }
}

impl ConsumerApp {
    /// Forwards the current record to `to` with retry headers, after `attempt` failed attempts, and continues with the
    /// next record.
    pub(super) fn forward(
        &mut self,
        current: &CurrentRecord,
        to: Destination,
        attempt: u32,
        why: FailureWhy,
        due_us: Micros,
        ctx: &mut AppCtx,
    ) {
        let (original_partition, original_offset) = current.original_position();
        let old_headers = current.headers;
        let headers = RetryHeaders {
            attempt,
            original_partition,
            original_offset,
            sent_us: current.first_sent_us(),
            error: why,
            // Headers without an attempt belong to a record that was redriven, or only followed another of its key.
            first_failed_us: old_headers
                .filter(|headers| headers.attempt > 0)
                .map_or(ctx.now(), |headers| headers.first_failed_us),
            due_us,
            redrives: old_headers.map_or(0, |headers| headers.redrives),
            // The size of the headers is computed when they are sent.
            bytes: 0,
        };

        // With ordered retries, `keys` tracks the records that are in a retry topic, so that later ones with the same
        // key can follow them.
        match (to, self.key_queue(&current.record, original_partition)) {
            (Destination::Tier(tier), Some(queue)) => ctx
                .downstream
                .keys
                .enter(KeyQueue { tier, ..queue }, current.record.id()),
            _ => ctx.downstream.keys.leave(current.record.id()),
        }

        self.hand_to_relay(current, to, headers, ctx);
        self.pass(current);
        // No later record may overtake one that is rejected, so the application waits for a write that may be too
        // large. In a transaction, a rejected retry record aborts the later records with it.
        let may_be_overtaken = self.phase() == Phase::Processing && !self.config.application.has_transactions();
        if may_be_overtaken && self.may_be_too_large(current, headers, ctx) {
            self.flush_and_commit();
        }
    }

    /// Whether the retry record or dead letter may exceed a size limit. Spring waits for each such send before it takes
    /// the next record. Here the application waits only for the large ones, because no later record may overtake one
    /// that is rejected.
    fn may_be_too_large(&self, current: &CurrentRecord, headers: RetryHeaders, ctx: &AppCtx) -> bool {
        let key_bytes = current.record.key.map(|key| ctx.dictionary().key_bytes(key));
        let header_bytes = headers.sized(&self.config.original_topic).bytes;
        let bytes = estimate_upper_bound(key_bytes, Some(current.record.value_bytes), header_bytes);
        u64::from(bytes) > self.config.lowest_retry_record_limit
    }

    /// Sends the record to `to` with the relay, the producer in this process, and tracks it until it is acknowledged.
    /// The record goes to the partition with the same index as its original one.
    pub(super) fn hand_to_relay(
        &mut self,
        current: &CurrentRecord,
        to: Destination,
        headers: RetryHeaders,
        ctx: &mut AppCtx,
    ) {
        let ticket = self.next_ticket();
        let commits_before_ack = self.commits_before_ack();
        // The record counts as handled at once if the application does not wait for the acknowledgement.
        if commits_before_ack {
            ctx.downstream.handled.send_on(
                current.partition,
                (current.leader_epoch, current.offset),
                &current.record,
            );
        }

        let sending = &mut self.state.sending;
        // An injected bug also makes commits skip the wait for the acknowledgement.
        sending.is_not_awaited = commits_before_ack || ctx.has_bug(Bug::CommittedBeforeStored);
        let relayed = RelayedRecord {
            ticket,
            to,
            partition: Partitioning::Index(headers.original_partition.index),
            record: current.record,
            headers: Some(headers.sized(&self.config.original_topic)),
            timestamp: None,
            source: None,
        };
        sending.in_flight.push(InFlightForward {
            from: current.partition,
            offset: current.offset,
            leader_epoch: current.leader_epoch,
            sent_us: ctx.now(),
            headers,
            relayed: relayed.clone(),
        });

        // In the trace, this event is the cause of the send only, so the earlier cause is restored afterwards.
        let cause = ctx.cause();
        ctx.record_as_cause(Fact::RecordSentOn {
            partition: current.partition,
            offset: current.offset,
            subject: current.record.subject,
            sequence: current.record.sequence,
            to,
            due_us: headers.due_us,
            why: headers.error,
        });
        self.call_relay(relayed, ctx);
        ctx.set_cause(cause);
    }

    /// Whether the application ignores the result of the `send()` of a failed record. A redrive always waits for it.
    fn commits_before_ack(&self) -> bool {
        self.config.application.commits_before_ack && self.config.role != ConsumerRole::DeadLetter
    }

    /// The forwarded records that are not acknowledged yet, each with the time of its `send()`.
    pub(crate) fn forwards_in_flight(&self) -> impl Iterator<Item = (&RelayedRecord, Micros)> {
        self.state
            .sending
            .in_flight
            .iter()
            .map(|sent| (&sent.relayed, sent.sent_us))
    }

    /// The unfinished records in this process's memory. It will handle them even if the log no longer has them.
    pub(crate) fn held_records(&self) -> impl Iterator<Item = &Record> {
        let polled = self.state.work.iter().chain(self.state.workers.unfinished());
        let forwarded = self.forwards_in_flight().map(|(relayed, _)| &relayed.record);
        polled
            .flat_map(RecordRange::records)
            .chain(self.consumer.buffered_records())
            .chain(forwarded)
    }

    fn call_relay(&self, relayed: RelayedRecord, ctx: &mut AppCtx) {
        if let NodeId::Consumer(number) = ctx.me() {
            ctx.hand_over(NodeId::Relay(number), LocalCall::Send(Box::new(relayed)));
        }
    }

    /// Handles the producer's callback for a forwarded record.
    pub(super) fn on_forwarded(
        &mut self,
        ticket: u32,
        stored: Result<(PartitionId, Offset), Exception>,
        ctx: &mut AppCtx,
    ) {
        let in_flight = &self.state.sending.in_flight;
        let Some(index) = in_flight.iter().position(|sent| sent.relayed.ticket == ticket) else {
            return;
        };
        match stored {
            Ok(stored_at) => self.on_retry_write_stored(index, stored_at, ctx),
            Err(exception) => self.on_retry_write_failed(index, exception, ctx),
        }
        // A worker may have waited for this write, and so may the commit of the poll.
        if self.has_workers() {
            self.run_workers(ctx);
        }
        if self.phase() == Phase::Flushing && self.state.sending.is_empty() {
            self.flush_and_commit();
            self.work(ctx);
        }
    }

    /// Handles the acknowledgement of the forwarded record at `index` among those in flight.
    fn on_retry_write_stored(&mut self, index: usize, (partition, offset): (PartitionId, Offset), ctx: &mut AppCtx) {
        let done = self.state.sending.in_flight.remove(index);
        ctx.record(Fact::RecordStoredOn {
            partition,
            offset,
            subject: done.relayed.record.subject,
            sequence: done.relayed.record.sequence,
            to: done.relayed.to,
            why: done.headers.error,
        });
        match done.relayed.to {
            // A write to the main topic is the redrive of a dead letter.
            Destination::Main => self.state.redrive.acknowledge(done.from, done.offset),
            // The statistics note how long the record has waited until it was given up.
            Destination::DeadLetters => ctx.given_up(done.from, done.headers.sent_us),
            Destination::Tier(_) | Destination::Output(_) => {}
        }
        // The worker that waited for the write is finished. `None` means that it needs no further attempt.
        self.state.workers.end_retry_write((done.from, done.offset), None);
        let failed = &mut self.state.failed_retry_writes;
        failed.retain(|write| (write.partition, write.offset) != (done.from, done.offset));
        // Only now does the original record count as handled.
        ctx.downstream
            .handled
            .send_on(done.from, (done.leader_epoch, done.offset), &done.relayed.record);
    }

    /// Handles the failed write of the forwarded record at `index` among those in flight. Resends it if that may help.
    /// Otherwise the record blocks its partition. In a transaction, the error is handled like a failed write of a
    /// result.
    fn on_retry_write_failed(&mut self, index: usize, exception: Exception, ctx: &mut AppCtx) {
        let error = exception.code();
        let has_transactions = self.config.application.has_transactions();
        let sent = self.state.sending.in_flight[index].clone();
        let to = sent.relayed.to;
        let record = sent.relayed.record;
        let is_resent = self.resends(&sent, error, ctx.now());
        ctx.record_as_cause(Fact::ForwardFailed {
            partition: sent.from,
            offset: sent.offset,
            subject: record.subject,
            sequence: record.sequence,
            to,
            error,
            is_resent,
        });

        if has_transactions {
            self.state.sending.in_flight.remove(index);
            return self.on_result_failed(exception, ctx);
        }
        if self.commits_before_ack() {
            // The application has not waited, so the record is lost. Later records of its key need not follow it.
            self.state.sending.in_flight.remove(index);
            return ctx.downstream.keys.leave(record.id());
        }

        let write = FailedRetryWrite {
            partition: sent.from,
            offset: sent.offset,
            to,
            error,
        };
        // A redrive writes a dead letter back to the main topic. Its failure blocks no partition.
        let is_redrive = to == Destination::Main;
        if !is_redrive {
            self.note_failed_retry_write(write);
        }
        if is_resent {
            self.state.sending.in_flight[index].sent_us = ctx.now();
            return self.call_relay(sent.relayed, ctx);
        }

        self.state.sending.in_flight.remove(index);
        if is_redrive {
            // The dead letter stays in the DLQ.
            self.state.redrive.keep(sent.from, sent.offset);
        } else {
            // The record is read again from where it is, so with ordered retries it goes back to the front of the queue
            // of its key.
            if let Some(queue) = self.key_queue(&record, sent.headers.original_partition) {
                ctx.downstream.keys.put_back(queue, record.id());
            }
            self.stop_at(write, ctx);
        }
    }

    /// Whether the application sends a retry record or a dead letter again after this error.
    fn resends(&self, sent: &InFlightForward, error: ErrorCode, now: Micros) -> bool {
        let application = &self.config.application;
        // A transaction is aborted instead, and an application that commits before the ack ignores the result.
        if application.has_transactions() || self.commits_before_ack() {
            return false;
        }

        // A send that fails at once would fail at once again.
        let has_failed_at_once = sent.sent_us >= now;
        let is_invalid = matches!(
            error,
            ErrorCode::MessageTooLarge | ErrorCode::RecordListTooLarge | ErrorCode::InvalidRecord
        );
        if has_failed_at_once || is_invalid || error.is_auth_error() {
            return false;
        }

        // The policies that seek back model Spring's handler, which never resends a dead letter. A redrive to the main
        // topic is resent with any policy.
        sent.relayed.to == Destination::Main || !application.policy.seeks_back()
    }
}
