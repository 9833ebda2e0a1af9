//! The schedule of Metadata requests, and a consumer's metadata cache (`Metadata`, `ConsumerMetadata`).

use super::NetworkClient;
use crate::base::{BrokerId, Micros, TopicId};
use crate::node::{Alarm, ClientTimer, Ctx};
use crate::wire::{Api, Channel, MetadataImage, RequestBody};
use std::sync::Arc;

/// The schedule of a client's Metadata requests. A requested update is sent as soon as the backoff is over.
#[derive(Debug, Clone)]
pub(crate) struct RefreshSchedule {
    pub(crate) is_requested: bool,
    not_before: Micros,
    updated_at: Micros,
    /// `metadata.max.age.ms` of a producer. `None` for a consumer, which has a timer for it in [`Metadata`].
    max_age_us: Option<Micros>,
    pub(crate) alarm: Alarm,
}

impl RefreshSchedule {
    pub(crate) fn new(is_requested: bool, max_age_us: Option<Micros>) -> Self {
        Self {
            is_requested,
            not_before: 0,
            updated_at: 0,
            max_age_us,
            alarm: Alarm::default(),
        }
    }

    /// Earliest time of the next request; `None` if no request is needed.
    pub(crate) fn due(&self) -> Option<Micros> {
        if self.is_requested {
            return Some(self.not_before);
        }
        let max_age_us = self.max_age_us?;
        Some(self.not_before.max(self.updated_at + max_age_us))
    }

    /// Returns whether to send a request now. If it is too early, sets a timer.
    pub(crate) fn is_due(&mut self, requests: &NetworkClient, ctx: &mut Ctx) -> bool {
        let Some(due) = self.due() else { return false };
        if requests.has_in_flight(Api::Metadata) {
            return false;
        }
        if due > ctx.now() {
            self.alarm.arm(due, ClientTimer::Metadata, ctx);
        }
        due <= ctx.now()
    }

    /// Starts the backoff. It is longer after each request without new metadata or without a response (KIP-580).
    pub(crate) fn back_off(&mut self, failures: u32, requests: &NetworkClient, ctx: &mut Ctx) {
        self.not_before = ctx.now() + requests.retry_backoff(failures, ctx);
    }

    /// Shortens the backoff so that it ends no later than `until`.
    pub(crate) fn limit_backoff(&mut self, until: Micros) {
        self.not_before = self.not_before.min(until);
    }

    /// Restarts the schedule when a response arrives.
    pub(crate) fn updated(&mut self, now: Micros) {
        self.updated_at = now;
        self.not_before = now;
        self.is_requested = false;
    }
}

/// A consumer's cache of the newest cluster metadata that it has received.
#[derive(Debug, Clone)]
pub(crate) struct Metadata {
    /// `bootstrap.servers`.
    bootstrap: Arc<[BrokerId]>,
    image: Option<Arc<MetadataImage>>,
    refresh: RefreshSchedule,
    /// Consecutive refreshes without new metadata or without a response. Each makes the next backoff longer (KIP-580,
    /// `Metadata.equivalentResponseCount`).
    stale_refreshes: u32,
    expires_at: Micros,
    expiry_alarm: Alarm,
}

impl Metadata {
    pub(crate) fn bootstrap(&self) -> &Arc<[BrokerId]> {
        &self.bootstrap
    }

    pub(crate) fn new(bootstrap: Arc<[BrokerId]>) -> Self {
        Self {
            bootstrap,
            image: None,
            refresh: RefreshSchedule::new(false, None),
            stale_refreshes: 0,
            expires_at: 0,
            expiry_alarm: Alarm::default(),
        }
    }

    /// Requests an update, which is sent as soon as the backoff is over.
    pub(crate) fn request_update(&mut self) {
        self.refresh.is_requested = true;
    }

    pub(crate) fn is_update_requested(&self) -> bool {
        self.refresh.is_requested
    }

    /// Handles the loss of a Metadata request (`Metadata.failedUpdate`).
    pub(crate) fn update_failed(&mut self) {
        self.stale_refreshes = self.stale_refreshes.saturating_add(1);
        self.request_update();
    }

    /// Handles the timers for the end of the backoff and for `metadata.max.age.ms`.
    pub(crate) fn on_timer(&mut self, ctx: &mut Ctx) {
        let now = ctx.now();
        self.refresh.alarm.rang(now);
        if self.expiry_alarm.rang(now) {
            // A response may have postponed the expiry since the alarm was armed.
            if self.expires_at > now {
                self.expiry_alarm.arm(self.expires_at, ClientTimer::Metadata, ctx);
            } else {
                self.stale_refreshes = 0;
                self.request_update();
            }
        }
    }

    /// Sets the timer for a refresh after `metadata.max.age.ms`.
    pub(crate) fn expire_after(&mut self, max_age_us: Micros, ctx: &mut Ctx) {
        self.expires_at = ctx.now() + max_age_us;
        self.expiry_alarm.arm(self.expires_at, ClientTimer::Metadata, ctx);
    }

    /// Sends a request if an update was requested and the backoff is over.
    pub(crate) fn refresh(&mut self, requests: &mut NetworkClient, ctx: &mut Ctx) {
        if self.refresh.is_due(requests, ctx)
            && let Some(broker) = self.any_broker(requests, ctx)
        {
            // The backoff starts when the request is sent, and recorded runs depend on this. Kafka, and the simulated
            // producer, start it at the response.
            self.refresh.back_off(self.stale_refreshes, requests, ctx);
            requests.send(broker, 0, RequestBody::Metadata, ctx);
        }
    }

    /// Stores the metadata of a response, unless it is older than the cached metadata, so that no leader epoch goes
    /// back (KIP-320, `Metadata.updateLatestMetadata`). In KRaft, it is enough to compare the images' offsets in the
    /// metadata log.
    ///
    /// A response resets the backoff if a leader epoch of `topics` has changed or, without `topics`, if the image is
    /// newer.
    pub(crate) fn update(&mut self, image: Arc<MetadataImage>, topics: Option<&[Arc<str>]>) {
        self.refresh.is_requested = false;
        let known = self.image();
        let is_news = match topics {
            None => known.is_none_or(|known| image.offset > known.offset),
            Some(names) => names.iter().filter_map(|name| image.topic(name)).any(|(topic, _)| {
                let known_epoch = |id| Some(known?.partitions.get(&id)?.leader_epoch);
                let mut partitions = image.partitions_of(topic);
                partitions.any(|(id, state)| known_epoch(id) != Some(state.leader_epoch))
            }),
        };
        let is_older = known.is_some_and(|known| image.offset < known.offset);

        // Each response without news makes the next backoff longer.
        self.stale_refreshes = if is_news && !is_older {
            0
        } else {
            self.stale_refreshes.saturating_add(1)
        };
        if !is_older {
            self.image = Some(image);
        }
    }

    pub(crate) fn image(&self) -> Option<&MetadataImage> {
        self.image.as_deref()
    }

    /// Returns the topic's id and partition count, or `None` if it is unknown or still being created. A topic that the
    /// user is not authorized to describe has 0 partitions, so that a member still subscribes to it.
    fn topic(&self, name: &str) -> Option<(TopicId, u16)> {
        let Some((id, state)) = self.image()?.topic(name) else {
            return Some((self.hidden(name)?, 0));
        };
        (state.partitions > 0).then_some((id, state.partitions))
    }

    /// Returns the id of the topic with this name if the user is not authorized to describe it, and otherwise `None`.
    pub(crate) fn hidden(&self, name: &str) -> Option<TopicId> {
        self.image()?.unauthorized_topic_id(name)
    }

    /// Returns whether all these topics exist.
    pub(crate) fn knows(&self, names: &[Arc<str>]) -> bool {
        names.iter().all(|name| self.topic(name).is_some())
    }

    /// Returns whether one of these topics exists.
    pub(crate) fn knows_any(&self, names: &[Arc<str>]) -> bool {
        names.iter().any(|name| self.topic(name).is_some())
    }

    /// Returns the ids of the named topics that exist, ascending, and their total partition count. `None` if none
    /// exists. A missing topic does not block the others (`AbstractPartitionAssignor.assign` skips it).
    pub(crate) fn subscribed(&self, names: &[Arc<str>]) -> Option<(Arc<[TopicId]>, u16)> {
        let mut topics = Vec::new();
        let mut total = 0;
        for (topic, partitions) in names.iter().filter_map(|name| self.topic(name)) {
            topics.insert(topics.partition_point(|before| *before < topic), topic);
            total += partitions;
        }
        if topics.is_empty() {
            return None;
        }
        Some((topics.into(), total))
    }

    /// Returns the index of a subscribed topic in `names`, or 0 if it is not found.
    pub(crate) fn index_of(&self, topic: TopicId, names: &[Arc<str>]) -> usize {
        let is_topic = |index: &usize| self.topic(&names[*index]).is_some_and(|(id, _)| id == topic);
        // The first name needs no lookup, because 0 is the fallback anyway.
        (1..names.len()).find(is_topic).unwrap_or(0)
    }

    /// Chooses a broker for a request that any broker can answer. If no live broker can be reached, the result is one
    /// of `bootstrap.servers` (`metadata.recovery.strategy=rebootstrap`, KIP-1102).
    pub(crate) fn any_broker(&self, requests: &NetworkClient, ctx: &mut Ctx) -> Option<BrokerId> {
        let all = self.image().into_iter().flat_map(|image| image.brokers.iter());
        let live: Vec<BrokerId> = all.filter(|(_, state)| !state.fenced).map(|(id, _)| *id).collect();
        let now = ctx.now();
        let is_any_reachable = live.iter().any(|broker| requests.can_send(*broker, Channel::Data, now));
        requests.least_loaded(if is_any_reachable { &live } else { &self.bootstrap }, ctx)
    }
}
