//! Which controller's metadata is authoritative.

use super::World;
use crate::base::{MetadataOffset, NodeId, QuorumEpoch};
use crate::server::controller::Controller;
use crate::wire::MetadataImage;
use std::sync::Arc;

/// The epoch of a controller, and the high watermark of its metadata log.
fn epoch_and_high_watermark(controller: &Controller) -> (QuorumEpoch, MetadataOffset) {
    (controller.epoch(), controller.high_watermark())
}

/// The metadata image that a controller has applied, and the epoch of its last record. Of two logs, the one with the
/// later last epoch is newer; with equal epochs, the longer one (Raft's rule for a vote).
fn applied(controller: &Controller) -> (QuorumEpoch, &MetadataImage) {
    let image = controller.image();
    let last = usize::try_from(image.offset)
        .ok()
        .and_then(|offset| offset.checked_sub(1));
    let last = last.and_then(|last| controller.metadata_log().get(last));
    (last.map_or(0, |entry| entry.epoch), image)
}

impl World {
    /// Returns the running controller that leads the quorum, if any. If two claim to lead, returns the one with the
    /// higher epoch.
    #[must_use]
    pub fn active_controller(&self) -> Option<u8> {
        let running = self.controllers().filter(|controller| {
            controller.is_active() && self.processes.is_running(NodeId::Controller(controller.number()))
        });
        running
            .max_by_key(|controller| controller.epoch())
            .map(Controller::number)
    }

    /// Whether more than half of the controllers run. Without them the metadata cannot change, even while the active
    /// controller has not noticed that yet (KIP-595).
    #[must_use]
    pub fn controllers_have_majority(&self) -> bool {
        let all = self.setup.controllers;
        let running = (1..=all).filter(|number| self.is_running(NodeId::Controller(*number)));
        2 * running.count() > usize::from(all)
    }

    /// The authoritative controller: the active one, or else the one with the most committed metadata.
    pub(super) fn authority(&self) -> &Controller {
        let active = self.active_controller();
        let chosen = self.controllers().max_by_key(|controller| {
            let number = controller.number();
            let first_of_equals = u8::MAX - number;
            // Prefer the active controller, then one that is alive. Compare the high watermark before the epoch: a
            // candidate is in a later epoch, but has no newer metadata.
            let (epoch, high_watermark) = epoch_and_high_watermark(controller);
            (
                active == Some(number),
                self.processes.is_there(NodeId::Controller(number)),
                high_watermark,
                epoch,
                first_of_equals,
            )
        });
        // A run has at least one controller, so the fallback is never used.
        chosen.unwrap_or(&self.nodes.controllers[0].0)
    }

    /// The newest metadata image that a controller has committed. It is usually the active controller's. If that one is
    /// cut off, it can be the image of a controller that was elected later, and has since died or been paused.
    pub(crate) fn image(&self) -> &MetadataImage {
        self.latest().1
    }

    /// The authoritative image, and the epoch of its last record.
    fn latest(&self) -> (QuorumEpoch, &MetadataImage) {
        let authority = self.authority();
        let (epoch, image) = applied(authority);
        let leads = authority.is_active() && self.processes.is_running(NodeId::Controller(authority.number()));
        if let Some((saved_epoch, saved)) = &self.last_image {
            // An image from the epoch of the running leader, or from an earlier one, never wins over that leader's.
            let is_superseded = leads && authority.epoch() >= *saved_epoch;
            if !is_superseded && (*saved_epoch, saved.offset) > (epoch, image.offset) {
                return (*saved_epoch, saved);
            }
        }
        (epoch, image)
    }

    /// Saves the metadata image of a controller that is about to die or to be paused. An image from a later epoch wins,
    /// even if an earlier leader has written a longer log: the extra records were never committed.
    pub(super) fn remember_image(&mut self, number: u8) {
        let dying = self.controllers().find(|controller| controller.number() == number);
        let (epoch, image) = match dying.filter(|controller| controller.is_active()) {
            Some(active) => applied(active),
            None => self.latest(),
        };
        let is_newer =
            |(known_in, last): &(QuorumEpoch, Arc<MetadataImage>)| (*known_in, last.offset) < (epoch, image.offset);
        if self.last_image.as_ref().is_none_or(is_newer) {
            self.last_image = Some((epoch, Arc::new(image.clone())));
        }
    }

    /// The controllers, ascending.
    pub fn controllers(&self) -> impl Iterator<Item = &Controller> {
        self.nodes.controllers.iter().map(|(controller, _)| controller)
    }
}
