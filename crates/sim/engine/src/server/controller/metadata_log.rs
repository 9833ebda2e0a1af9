//! The controller's metadata log: writing records, holding responses until they are committed, and following the
//! log as a standby.
//!
//! The active controller applies a record when it writes it, so that the next request sees it. Responses wait
//! until the record is committed (deferred events and in-memory snapshots of `QuorumController`). A standby
//! applies only committed records.

use super::Controller;
use crate::base::{ErrorCode, EventId, MetadataOffset, NodeId};
use crate::node::{Ctx, ReplyTo};
use crate::wire::{
    AllocateProducerIdsResponse, AlterPartitionResponse, Api, BrokerHeartbeatResponse, BrokerRegistrationResponse,
    MetadataEntry, MetadataImage, MetadataRecord, ResponseBody,
};

/// A response that waits for earlier records to be committed.
#[derive(Debug, Clone)]
pub(super) struct DeferredEvent {
    to: ReplyTo,
    body: ResponseBody,
    /// The response is sent once the high watermark reaches this offset.
    after: MetadataOffset,
    cause: EventId,
}

impl DeferredEvent {
    pub(super) fn is_for(&self, node: NodeId) -> bool {
        self.to.node == node
    }
}

impl Controller {
    /// Appends a record to the metadata log and applies it. Does nothing unless this controller leads the quorum.
    pub(super) fn write(&mut self, record: MetadataRecord, cause: EventId) {
        debug_assert!(
            self.quorum.leads().is_some(),
            "only the active controller writes metadata"
        );
        debug_assert_eq!(
            self.image.offset,
            self.quorum.log_end(),
            "the active controller has applied its whole log"
        );
        if self.quorum.leads().is_some() {
            self.image.apply(&record);
            self.quorum.append(record, cause);
        }
    }

    /// Responds once everything written so far is committed, or with `NOT_CONTROLLER` if the leadership is lost before.
    pub(super) fn answer_when_committed(&mut self, to: ReplyTo, body: ResponseBody, ctx: &mut Ctx) {
        let after = self.quorum.log_end();
        if after <= self.quorum.high_watermark() {
            ctx.respond(to, body);
            return;
        }
        self.deferred_responses.push(DeferredEvent {
            to,
            body,
            after,
            cause: ctx.cause(),
        });
    }

    /// Becomes active or resigns as the quorum's leader changes, applies committed records, and sends the responses
    /// that waited for them. Called after each input.
    pub(super) fn follow_quorum(&mut self, ctx: &mut Ctx) {
        let leads = self.quorum.leads();
        if self.active.is_some() && self.active != leads {
            self.step_down(ctx);
        }
        if self.active.is_none() {
            self.apply_committed();
            if leads.is_some() && self.quorum.has_committed_its_epoch() {
                self.step_up(ctx);
            }
        }
        self.release_held(ctx);
    }

    /// Becomes the active controller. The whole log is committed and applied (`QuorumController.claim`).
    fn step_up(&mut self, ctx: &mut Ctx) {
        debug_assert_eq!(
            self.image.offset,
            self.quorum.log_end(),
            "a controller becomes active after it has applied its whole log"
        );
        self.active = self.quorum.leads();
        let cause = ctx.cause();
        ctx.set_cause(self.quorum.since());
        self.on_active(ctx);
        ctx.set_cause(cause);
    }

    /// Resigns as active controller: drops uncommitted changes and answers waiting
    /// requests with `NOT_CONTROLLER` (`QuorumController.renounce`).
    fn step_down(&mut self, ctx: &mut Ctx) {
        self.active = None;
        // An image cannot undo records, so it is built again from the committed ones.
        self.image = MetadataImage::default();
        self.apply_committed();
        let cause = ctx.cause();
        // In the trace, the cause of these responses is the event that ended the leadership.
        ctx.set_cause(self.quorum.since());
        for held in std::mem::take(&mut self.deferred_responses) {
            if let Some(body) = not_controller(held.body.api()) {
                ctx.respond(held.to, body);
            }
        }
        self.on_resigned(ctx);
        ctx.set_cause(cause);
    }

    fn apply_committed(&mut self) {
        let committed = self.quorum.high_watermark();
        if self.image.offset > committed {
            self.image = MetadataImage::default();
        }
        replay(&mut self.image, self.quorum.entries(), committed);
    }

    /// Sends the deferred responses whose metadata records are now committed. A response waits until the high watermark
    /// reaches its offset `after`.
    fn release_held(&mut self, ctx: &mut Ctx) {
        debug_assert!(
            self.deferred_responses.is_sorted_by_key(|held| held.after),
            "responses wait in the order of the log"
        );
        let committed = self.quorum.high_watermark();
        if self
            .deferred_responses
            .first()
            .is_none_or(|held| held.after > committed)
        {
            return;
        }
        let cause = ctx.cause();
        for held in self.deferred_responses.extract_if(.., |held| held.after <= committed) {
            ctx.set_cause(held.cause);
            ctx.respond(held.to, held.body);
        }
        ctx.set_cause(cause);
    }

    /// The cluster metadata that is committed.
    #[cfg(test)]
    pub(super) fn committed_image(&self) -> MetadataImage {
        let committed = self.quorum.high_watermark();
        if self.image.offset == committed {
            return MetadataImage::clone(&self.image);
        }
        let mut image = MetadataImage::default();
        replay(&mut image, self.quorum.entries(), committed);
        image
    }
}

/// Applies the entries from the image's own offset up to `to`.
fn replay(image: &mut MetadataImage, entries: &[MetadataEntry], to: MetadataOffset) {
    let from = usize::try_from(image.offset).unwrap_or(usize::MAX);
    let to = usize::try_from(to).unwrap_or(usize::MAX).min(entries.len());
    for entry in entries.get(from..to).unwrap_or_default() {
        image.apply(&entry.record);
    }
}

/// Builds the `NOT_CONTROLLER` response for an API, or `None` if controllers do not serve that API.
pub(super) fn not_controller(api: Api) -> Option<ResponseBody> {
    let error = ErrorCode::NotController;
    let body = match api {
        Api::BrokerRegistration => {
            ResponseBody::BrokerRegistration(BrokerRegistrationResponse { error, broker_epoch: 0 })
        }
        Api::BrokerHeartbeat => ResponseBody::BrokerHeartbeat(BrokerHeartbeatResponse {
            error,
            fenced: true,
            should_shut_down: false,
        }),
        Api::AlterPartition => ResponseBody::AlterPartition(AlterPartitionResponse {
            error,
            partitions: Vec::new(),
        }),
        Api::AllocateProducerIds => ResponseBody::AllocateProducerIds(AllocateProducerIdsResponse {
            error,
            start: 0,
            len: 0,
        }),
        Api::CreateTopics => ResponseBody::CreateTopics(error),
        Api::Envelope => ResponseBody::Envelope(Err(error.into())),
        _ => return None,
    };
    Some(body)
}
