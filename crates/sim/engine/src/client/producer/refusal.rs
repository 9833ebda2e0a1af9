//! How a producer handles authentication and authorization failures. The recordings of real clusters are in
//! `tests/conformance/recorded/security.json`.

use super::{Caller, PendingSend, Producer};
use crate::base::{BrokerId, ErrorCode, Micros, TopicId};
use crate::client::defaults::Quirk;
use crate::local_call::Exception;
use crate::node::Ctx;
use crate::trace::{Fact, Permission};
use crate::wire::{AclOperation, AuthenticationFailure, Channel, Login, MetadataImage};
use std::sync::Arc;

/// The maximum metadata backoff after an authentication or authorization failure. A library with a longer
/// `retry.backoff.max.ms` starts over with each `send()`.
const LONGEST_BACKOFF_US: Micros = 1_000_000;

/// The state that authentication and authorization failures leave in a producer.
#[derive(Debug, Clone, Default)]
pub(super) struct Refusals {
    /// Whether authentication has failed since the last metadata response. Java's producer then drops its metadata
    /// (KIP-899).
    has_authentication_failed: bool,
    /// The topics that the last metadata response reported as unauthorized, each with its index among the producer's
    /// topics.
    hidden: Vec<(usize, TopicId)>,
    /// Whether authentication failed before the producer got its first producer id. Java's producer never requests one
    /// again.
    pub(super) has_given_up_id: bool,
    /// The topic whose authorization failure has stopped a producer with [`Quirk::ProducerEnds`] for good.
    ended_by: Option<TopicId>,
}

impl Refusals {
    /// Whether an authentication or authorization failure makes `send()` wait for the next metadata. `topic` is an
    /// index among the producer's topics.
    #[inline]
    pub(super) fn blocks(&self, topic: usize) -> bool {
        self.has_authentication_failed || self.refused(topic).is_some()
    }

    fn refused(&self, topic: usize) -> Option<TopicId> {
        let hidden = self.hidden.iter().find(|(index, _)| *index == topic);
        self.ended_by.or(hidden.map(|(_, id)| *id))
    }
}

impl Producer {
    /// Whether authentication failed before the producer got its producer id, so that it never writes. Only a new
    /// producer recovers.
    pub fn has_given_up_id(&self) -> bool {
        self.refusals.has_given_up_id
    }

    /// Continues with another login, as a new process would.
    pub(super) fn set_login(&mut self, login: Arc<Login>) {
        self.requests.set_login(login);
        self.refusals.has_given_up_id = false;
        self.refusals.ended_by = None;
    }

    fn permission_to_write(&self, topic: TopicId, ctx: &Ctx) -> Permission {
        Permission::on_topic(self.requests.user(), AclOperation::Write, topic, ctx.dictionary())
    }

    /// Records the missing permission of a batch that failed authorization. The request for a producer id also needs
    /// Write on a topic.
    #[cold]
    pub(super) fn on_batch_refused(&mut self, partition: u32, error: ErrorCode, ctx: &mut Ctx) {
        let Some(id) = self.metadata.partition_id(partition) else {
            return;
        };
        let permission = match error {
            ErrorCode::TransactionalIdAuthorizationFailed => self.permission_of_transaction(error, ctx),
            _ => Some(self.permission_to_write(id.topic, ctx)),
        };
        if let Some(permission) = permission {
            ctx.record(Fact::not_authorized(error, permission));
        }
        self.end_by_quirk(id.topic);
    }

    fn end_by_quirk(&mut self, topic: TopicId) {
        if self.config.library.has(Quirk::ProducerEnds) && self.config.is_idempotent() && self.transactions.is_none() {
            self.refusals.ended_by = Some(topic);
        }
    }

    /// Fails the blocked `send()` calls for topics that the metadata reports as unauthorized
    /// (`Metadata.maybeThrowExceptionForTopic`).
    #[cold]
    pub(super) fn notice_hidden_topics(&mut self, image: &MetadataImage, caller: &mut dyn Caller, ctx: &mut Ctx) {
        let names = std::iter::once(&self.config.topic).chain(self.metadata.other_topics());
        let hidden = names
            .enumerate()
            .filter_map(|(index, name)| Some((index, image.unauthorized_topic_id(name)?)));
        self.refusals.hidden = hidden.collect();
        // A metadata response proves that authentication works.
        self.refusals.has_authentication_failed = false;
        if !self.refusals.hidden.is_empty() {
            // `send()` blocks until the next metadata response, so that must not be put off for long.
            self.metadata.refresh.limit_backoff(ctx.now() + LONGEST_BACKOFF_US);
        }

        let error = ErrorCode::TopicAuthorizationFailed;
        let refusal = |producer: &mut Self, pending: &PendingSend, ctx: &Ctx| {
            let topic = producer.refusals.refused(producer.topic_of(pending))?;
            // In some libraries, an idempotent producer fails every record after its first authorization error.
            producer.end_by_quirk(topic);
            Some(Fact::NotAuthorized {
                error,
                permission: producer.permission_to_write(topic, ctx),
                fails_send: true,
            })
        };
        self.fail_blocked(error, &refusal, caller, ctx);
    }

    /// Handles a failed authentication, which closes the connection. Batches wait for the next attempt, and `send()`
    /// fails (`Metadata.fatalError`).
    #[cold]
    pub(super) fn on_authentication_failed(
        &mut self,
        (broker, channel): (BrokerId, Channel),
        failure: AuthenticationFailure,
        caller: &mut dyn Caller,
        ctx: &mut Ctx,
    ) {
        let error = ErrorCode::SaslAuthenticationFailed;
        // Back off as after very many failures, but not for long: `send()` blocks until the next attempt.
        self.metadata.refresh.back_off(u32::MAX, &self.requests, ctx);
        self.metadata.refresh.limit_backoff(ctx.now() + LONGEST_BACKOFF_US);

        // Some libraries only log the failure, and let the records wait.
        if !self.config.library.has(Quirk::WaitsForAuthentication) {
            self.refusals.has_authentication_failed = true;
            // If Java's producer has no producer id yet, it never requests one again.
            self.refusals.has_given_up_id |= self.idempotence.identity().is_none();
            let exception = failure.exception();
            let refusal = |_: &mut Self, _: &PendingSend, _: &Ctx| Some(Fact::AuthenticationFailed { exception });
            self.fail_blocked(error, &refusal, caller, ctx);
            // A call in progress fails with a fatal error (`TransactionManager.authenticationFailed`).
            if self.calling.is_some() {
                let is_fatal = true;
                self.enter_error(Exception::Of(error), is_fatal, ctx);
            }
        }

        let lost = self.requests.close(broker, channel, ctx);
        let was_connected = false;
        self.on_lost(&lost, was_connected, ErrorCode::NetworkException, ctx);
    }
}
