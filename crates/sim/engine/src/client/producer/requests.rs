//! Requests that any broker can answer, for metadata and the producer id, and the handling of lost connections.

use super::idempotence::ProducerIdAndEpoch;
use super::{Caller, Producer};
use crate::base::{BrokerId, ErrorCode, Micros, Offset};
use crate::client::common::InFlightRequest;
use crate::client::defaults::ClientLibrary;
use crate::node::{ClientTimer, Ctx};
use crate::trace::Fact;
use crate::wire::{Api, Channel, InitProducerIdResponse, MetadataImage, RequestBody};

impl Producer {
    /// Sends a request to the least loaded broker, and returns its correlation id. Returns `None` if no broker is
    /// ready. A disconnected candidate is probed first, and a later iteration of the sender sends the request.
    pub(super) fn ask_any(&mut self, body: RequestBody, ctx: &mut Ctx) -> Option<u32> {
        let known = self.metadata.brokers();
        let mut found = self.requests.least_loaded(known, ctx);
        if found.is_none() && !known.iter().any(|broker| self.requests.is_ready(*broker)) {
            // No known broker can be reached: falls back to `bootstrap.servers` (KIP-899).
            found = self.requests.least_loaded(self.metadata.bootstrap(), ctx);
        }
        match found {
            Some(broker) if self.requests.is_ready(broker) => return Some(self.requests.send(broker, 0, body, ctx)),
            Some(broker) => self.probe_connection(broker, ctx),
            None => {}
        }
        None
    }

    /// Probes a disconnected broker with a Metadata request, once the reconnect backoff is over.
    pub(super) fn probe_connection(&mut self, broker: BrokerId, ctx: &mut Ctx) {
        if self.requests.can_connect(broker, ctx.now()) {
            self.requests.send(broker, 0, RequestBody::Metadata, ctx);
        }
    }

    /// Requests metadata if an update is due: after the backoff if one was requested, and after `metadata.max.age.ms`
    /// in any case (`NetworkClient.DefaultMetadataUpdater.maybeUpdate`).
    pub(super) fn maybe_ask_metadata(&mut self, ctx: &mut Ctx) {
        if self.metadata.refresh.is_due(&self.requests, ctx) {
            self.ask_any(RequestBody::Metadata, ctx);
        }
    }

    pub(super) fn on_metadata_timer(&mut self, ctx: &mut Ctx) {
        if self.metadata.refresh.alarm.rang(ctx.now()) {
            self.run_sender(ctx);
        }
    }

    /// Applies a metadata response, and continues the `send()` calls and batches that have waited for it.
    pub(super) fn on_metadata(&mut self, image: &MetadataImage, caller: &mut dyn Caller, ctx: &mut Ctx) {
        // The number of responses in a row that had nothing new. The backoff grows with each one after the first.
        let equivalent_responses = self.metadata.update(image, &self.config.topic, ctx.now());
        if equivalent_responses > 0 {
            self.metadata
                .refresh
                .back_off(equivalent_responses - 1, &self.requests, ctx);
        }

        if self.metadata.partitions() > 0 {
            self.accumulator.resize(self.metadata.partitions());
        }
        // A user may lack the permission for a topic. Blocked `send()` calls for such a topic fail.
        if self.requests.login().is_some() {
            self.notice_hidden_topics(image, caller, ctx);
        }
        if self.metadata.partitions() > 0 {
            self.send_blocked(caller, ctx);
        }
        self.run_sender(ctx);
    }

    /// Returns whether the producer has an id, or needs none. Otherwise requests an id from any broker: without
    /// transactions no coordinator is needed (`Sender.runOnce`,
    /// `TransactionManager.bumpIdempotentEpochAndResetIdIfNeeded`).
    pub(super) fn has_producer_id(&mut self, ctx: &mut Ctx) -> bool {
        // A transactional producer gets its id from its coordinator. Until then its batches wait, and their delivery
        // timeout runs.
        if !self.config.is_idempotent() || self.transactions.is_some() || self.idempotence.identity().is_some() {
            return true;
        }
        if self.refusals.has_given_up_id {
            return true; // No batch is sent, and all expire.
        }
        if !self.requests.has_in_flight(Api::InitProducerId) && self.sender.id_not_before_us <= ctx.now() {
            self.ask_any(RequestBody::InitProducerId, ctx);
        }
        false
    }

    /// Whether an idempotent producer has records, and cannot send them because no broker has given it an id.
    pub(crate) fn waits_for_producer_id(&self) -> bool {
        let needs_id = self.config.is_idempotent() && self.transactions.is_none();
        needs_id && self.idempotence.identity().is_none() && self.waiting() > 0
    }

    pub(super) fn on_producer_id_timer(&mut self, ctx: &mut Ctx) {
        if self.sender.id_alarm.rang(ctx.now()) {
            self.run_sender(ctx);
        }
    }

    /// Handles the InitProducerId response of an idempotent producer: takes the id, or asks again later.
    pub(super) fn on_producer_id(&mut self, answer: InitProducerIdResponse, ctx: &mut Ctx) {
        if answer.error == ErrorCode::None {
            let producer_id = answer.producer_id;
            let epoch = answer.epoch;
            self.idempotence.set_identity(ProducerIdAndEpoch { producer_id, epoch });
            ctx.record_as_cause(Fact::ProducerIdAssigned { producer_id, epoch });
        } else {
            self.ask_for_id_later(ctx);
        }
        // Without an id no batch can be sent, and a missing permission does not go away (`Sender.maybeAbortBatches`).
        if answer.error == ErrorCode::ClusterAuthorizationFailed {
            for partition in 0..self.accumulator.partitions() {
                while let Some(batch) = self.accumulator.pop(partition) {
                    self.fail(partition, &batch, answer.error, ctx);
                }
            }
        }
        self.run_sender(ctx);
    }

    fn ask_for_id_later(&mut self, ctx: &mut Ctx) {
        let at = ctx.now() + self.config.retry_backoff_us;
        self.sender.id_not_before_us = at;
        self.sender.id_alarm.arm(at, ClientTimer::ProducerId, ctx);
    }

    /// Handles a connection that the broker has closed: its process has ended or never ran, or an `acks=0` request has
    /// failed.
    pub(super) fn on_disconnect(&mut self, broker: BrokerId, channel: Channel, ctx: &mut Ctx) {
        let was_connected = self.requests.is_connected(broker);
        self.sender.refused_by = self.sender.refused_by.iter().chain([broker]).collect();
        if let Some(lost) = self.requests.disconnected(broker, channel, ctx) {
            self.on_lost(&lost, was_connected, ErrorCode::NetworkException, ctx);
        }
    }

    /// Closes the connections with overdue responses.
    pub(super) fn on_request_timeout(&mut self, ctx: &mut Ctx) {
        if !self.requests.has_timed_out(ctx.now()) {
            return;
        }
        // Java's sender notices a timeout only when it wakes up, so the check is put off until then.
        if let Some(wake_up_us) = self.sleeps_through_timeout(ctx.now()) {
            self.sender.has_missed_timeout = true;
            return self.requests.check_deadlines_at(wake_up_us, ctx);
        }

        let trigger = ctx.cause();
        while let Some(late) = self.requests.overdue(ctx.now()) {
            ctx.set_cause(late.cause);
            let was_connected = self.requests.is_connected(late.to);
            // This connection has timed out, so its broker no longer counts as one that refuses connections.
            let refused_by = self.sender.refused_by.iter();
            self.sender.refused_by = refused_by.filter(|other| *other != late.to).collect();
            let lost = self.requests.close(late.to, late.channel, ctx);
            self.on_lost(&lost, was_connected, ErrorCode::RequestTimedOut, ctx);
            ctx.set_cause(trigger);
        }
        self.requests.watch_deadlines(ctx);
    }

    /// Returns when the sender wakes up by itself, if it is asleep while a Produce request is overdue. Java's sender
    /// looks for timeouts only when it wakes up, and without work it sleeps for a whole `request.timeout.ms`
    /// (`NetworkClient.poll`).
    fn sleeps_through_timeout(&self, now: Micros) -> Option<Micros> {
        let is_java = matches!(self.config.library, ClientLibrary::None | ClientLibrary::Java);
        let wake_up_us = self.sender.last_run_us + self.config.request_timeout_us;
        let is_asleep = self.sender.last_run_us < now && now < wake_up_us;
        if !is_java || !is_asleep {
            return None;
        }
        let late = self.requests.overdue(now)?;
        (late.api == Api::Produce).then_some(wake_up_us)
    }

    /// Handles the requests that are lost with a connection. Batches are retried, the oldest first, so without
    /// idempotence the newest ends up at the front (`InFlightRequests.clearAll`). Metadata is refreshed, because the
    /// broker may no longer lead any partition. That happens after a backoff if a metadata request was lost on an
    /// established connection (`Metadata.failedUpdate`), and at once otherwise.
    pub(super) fn on_lost(&mut self, lost: &[InFlightRequest], was_connected: bool, error: ErrorCode, ctx: &mut Ctx) {
        for request in lost {
            // If this was the transaction's request, it ends without a response body.
            self.on_transaction_response(request.correlation, None, ctx);
            for (partition, batch) in self.sender.take_batches(request.correlation) {
                let no_base_offset = Offset::ZERO;
                self.complete(partition, batch, error, no_base_offset, ctx);
            }
        }

        let is_lost = |api| lost.iter().any(|request| request.api == api);
        if was_connected && is_lost(Api::Metadata) {
            let earlier_failures = self.metadata.note_failure() - 1;
            self.metadata.refresh.back_off(earlier_failures, &self.requests, ctx);
        }
        if is_lost(Api::InitProducerId) {
            self.ask_for_id_later(ctx);
        }
        if self.config.refreshes_after(error) {
            self.metadata.request_update();
        }
        self.run_sender(ctx);
    }

    pub(super) fn on_reconnect_timer(&mut self, ctx: &mut Ctx) {
        if self.requests.on_reconnect_timer(ctx) {
            self.run_sender(ctx);
        }
    }
}
