//! Client quotas: how many bytes per second a client may produce or fetch at one broker (KIP-13, KIP-219).
//!
//! A quota belongs to a user, a `client.id` or both, and the most specific one applies. Clients share a quota if they
//! have the same values for those parts. Each broker measures a rate over `quota.window.num` samples of
//! `quota.window.size.seconds` (`ClientQuotaManager`, `Rate`, `SampledStat`). A client over its quota is throttled, not
//! rejected: it gets its response at once with `throttle_time_ms`, and the broker mutes its connection for that time.
//! Followers have no quota.

mod rate;

use super::Broker;
use crate::base::{Micros, NodeId, ShortMap};
use crate::node::{BrokerTimer, Ctx, ReplyTo};
use crate::trace::Fact;
use crate::wire::{Channel, FetchRequest, FetchResponse, Login, ProduceResponse, QuotaEntity, QuotaType, ResponseBody};
use rate::{Rate, Window};
use std::sync::Arc;

/// The byte rates that a broker measures for client quotas. The size is bounded by the number of clients in a run.
#[derive(Debug, Clone, Default)]
pub(super) struct Quotas {
    /// The `client.id` in the last request of each connection that has one.
    client_ids: ShortMap<(NodeId, Channel), Arc<str>>,
    rates: ShortMap<(QuotaType, QuotaMetricTags), Rate>,
}

/// Identifies the clients that share a quota, and whose bytes are counted together
/// (`ClientQuotaManager.quotaMetricTags`).
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
struct QuotaMetricTags {
    user: Option<Arc<str>>,
    /// The `client.id`, if the quota is per id. A simulated client without one is identified by its node (`Err`), as if
    /// it had a unique id.
    client_id: Option<Result<Arc<str>, NodeId>>,
}

impl Quotas {
    /// Forgets the `client.id` of a closed connection from a real client.
    pub(super) fn forget_socket(&mut self, client: NodeId, channel: Channel) {
        self.client_ids.remove(&(client, channel));
    }

    fn client_id(&self, client: ReplyTo) -> Option<&Arc<str>> {
        self.client_ids.get(&(client.node, client.channel))
    }
}

impl Broker {
    /// Remembers the `client.id` of a request, because its response may come later.
    #[inline]
    pub(super) fn note_client_id(&mut self, client: ReplyTo, id: Option<Arc<str>>) {
        if let Some(id) = id {
            self.quotas.client_ids.insert((client.node, client.channel), id);
        }
    }

    /// The quota of a `client.id` at this broker for a client that does not authenticate, in bytes per second
    /// (`DefaultQuotaCallback.quotaLimit`). 0 means unlimited. `None` means that no quota of that type was ever set, so
    /// nothing is measured (`ClientQuotaManager.quotasEnabled`).
    pub fn quota_of(&self, quota_type: QuotaType, client_id: &str) -> Option<u64> {
        let client_quota = self.best_quota(quota_type, Login::ANONYMOUS, client_id);
        client_quota
            .map(|(_, quota)| *quota)
            .or_else(|| self.default_quota(quota_type))
    }

    /// The default quota for all client ids, in bytes per second. Applies only if no more specific quota matches.
    /// `Some(0)` means that the rate is measured but not limited, and `None` that it is not even measured.
    fn default_quota(&self, quota_type: QuotaType) -> Option<u64> {
        let configured = match quota_type {
            QuotaType::Produce => self.config.producer_byte_rate,
            QuotaType::Fetch => self.config.consumer_byte_rate,
        };
        // A default that an administrator has set overrides the broker's config, in which 0 means no quota.
        if let Some(altered) = self.image.client_quotas.get(&quota_type) {
            Some(*altered)
        } else if configured > 0 {
            Some(configured)
        } else if self.image.entity_quotas.contains_key(&quota_type) {
            // Once any client has had a quota of this type, the others are measured too, without a limit.
            Some(0)
        } else {
            None
        }
    }

    /// Returns the most specific quota that matches a user and a `client.id`, with its entity.
    fn best_quota(&self, quota_type: QuotaType, user: &str, client_id: &str) -> Option<(&QuotaEntity, &u64)> {
        let all = self.image.entity_quotas.get(&quota_type)?.iter();
        let fitting = all.filter_map(|(entity, quota)| Some((entity.rank_for(user, client_id)?, (entity, quota))));
        fitting.min_by_key(|(rank, _)| *rank).map(|(_, best)| best)
    }

    fn own_quota(&self, quota_type: QuotaType, client: ReplyTo) -> Option<(&QuotaEntity, &u64)> {
        // Most runs have no quotas for specific users or client ids, and can skip the lookup.
        if self.image.entity_quotas.is_empty() {
            return None;
        }
        let id = self.quotas.client_id(client).map_or("", |id| id);
        self.best_quota(quota_type, self.user_of(client), id)
    }

    fn quota(&self, quota_type: QuotaType, client: ReplyTo) -> Option<u64> {
        let client_quota = self.own_quota(quota_type, client);
        client_quota
            .map(|(_, quota)| *quota)
            .or_else(|| self.default_quota(quota_type))
    }

    /// Returns the rate that the client's bytes count towards. It is shared with the clients that share its quota.
    fn rate(&mut self, quota_type: QuotaType, client: ReplyTo) -> &mut Rate {
        let parts = |(entity, _): (&QuotaEntity, _)| (entity.user.is_some(), entity.client_id.is_some());
        // The default quota applies to each `client.id` separately.
        let (by_user, by_id) = self.own_quota(quota_type, client).map_or((false, true), parts);
        let tags = QuotaMetricTags {
            user: by_user.then(|| self.user_of(client).into()),
            client_id: by_id.then(|| self.quotas.client_id(client).cloned().ok_or(client.node)),
        };
        self.quotas.rates.or_default((quota_type, tags))
    }

    /// Counts transferred bytes and returns the throttle time.
    fn record_and_throttle_ms(&mut self, quota_type: QuotaType, client: ReplyTo, bytes: u64, ctx: &Ctx) -> u64 {
        let Some(quota) = self.quota(quota_type, client) else {
            return 0;
        };
        let window = Window::from_config(&self.config);
        let quota = if quota == 0 { u64::MAX } else { quota };
        let rate = self.rate(quota_type, client);
        rate.record_and_throttle_ms(bytes, quota, window, ctx.now() / 1_000)
    }

    /// Answers a produce request of `bytes` bytes, and throttles its client if it is over the quota
    /// (`KafkaApis.handleProduceRequest`).
    pub(super) fn answer_produce(&mut self, to: ReplyTo, mut response: ProduceResponse, bytes: u32, ctx: &mut Ctx) {
        let throttle_ms = self.record_and_throttle_ms(QuotaType::Produce, to, u64::from(bytes), ctx);
        response.throttle_ms = throttle_ms;
        self.answer_throttled(to, ResponseBody::Produce(response), throttle_ms, ctx);
    }

    /// Completes an acks=0 produce request. Its client can be throttled, but gets no response that says so.
    pub(super) fn release_unanswered(&mut self, to: ReplyTo, bytes: u32, ctx: &mut Ctx) {
        let throttle_ms = self.record_and_throttle_ms(QuotaType::Produce, to, u64::from(bytes), ctx);
        if throttle_ms == 0 {
            self.connections.release(to);
        } else {
            let cause = ctx.cause();
            self.throttle(to, throttle_ms, ctx);
            ctx.set_cause(cause);
        }
    }

    /// Answers a fetch. A consumer that would exceed its quota gets an empty response, which is not counted, and its
    /// connection is muted (`KafkaApis.handleFetchRequest`, `unrecordQuotaSensor`).
    pub(super) fn answer_fetch(&mut self, to: ReplyTo, is_follower: bool, mut response: FetchResponse, ctx: &mut Ctx) {
        let quota_type = QuotaType::Fetch;
        // Client quotas do not apply to replication.
        if is_follower || self.quota(quota_type, to).is_none() {
            return self.answer(to, ResponseBody::Fetch(response), ctx);
        }
        let bytes = response.wire_bytes();
        let throttle_ms = self.record_and_throttle_ms(quota_type, to, bytes, ctx);
        if throttle_ms > 0 {
            // The records are not sent, so their bytes are taken out of the measured rate again.
            let window = Window::from_config(&self.config);
            let rate = self.rate(quota_type, to);
            let bytes = i64::try_from(bytes).unwrap_or(i64::MAX / 2);
            let now_ms = ctx.now() / 1_000;
            rate.record(-bytes, window, now_ms);
            response = FetchResponse {
                throttle_ms,
                ..FetchResponse::default()
            };
        }
        self.answer_throttled(to, ResponseBody::Fetch(response), throttle_ms, ctx);
    }

    /// Returns the maximum bytes of a fetch. For a consumer they are capped at its quota for a whole window, because a
    /// larger response would be throttled forever.
    pub(super) fn fetch_max_bytes(&self, client: ReplyTo, request: &FetchRequest) -> u32 {
        let quota = self.quota(QuotaType::Fetch, client).filter(|quota| *quota > 0);
        match (request.replica, quota) {
            (None, Some(quota)) => {
                let max_bytes = Window::from_config(&self.config).max_bytes(quota);
                request.max_bytes.min(u32::try_from(max_bytes).unwrap_or(u32::MAX))
            }
            _ => request.max_bytes,
        }
    }

    /// Sends the response at once and keeps the connection muted for the throttle time.
    fn answer_throttled(&mut self, to: ReplyTo, body: ResponseBody, throttle_ms: u64, ctx: &mut Ctx) {
        if throttle_ms == 0 {
            return self.answer(to, body, ctx);
        }
        let cause = ctx.cause();
        if self.throttle(to, throttle_ms, ctx) {
            self.respond(to, body, ctx);
        }
        ctx.set_cause(cause);
    }

    /// Mutes a connection (`ClientQuotaManager.throttle`, `ThrottledChannel`). Returns `false` if it is closed.
    fn throttle(&mut self, to: ReplyTo, throttle_ms: u64, ctx: &mut Ctx) -> bool {
        let until = ctx.now().saturating_add(throttle_ms.saturating_mul(1_000));
        let is_open = self.connections.throttle(to, until);
        if is_open {
            ctx.record_as_cause(Fact::Throttled {
                client: to.node,
                throttle_ms: u32::try_from(throttle_ms).unwrap_or(u32::MAX),
            });
            self.throttle_alarm.arm(until, BrokerTimer::Throttle, ctx);
        }
        is_open
    }

    /// Unmutes connections whose throttle time is over (`ThrottledChannelReaper`).
    pub(super) fn on_throttle_timer(&mut self, ctx: &mut Ctx) {
        let now: Micros = ctx.now();
        if !self.throttle_alarm.rang(now) {
            return;
        }
        if let Some(next) = self.connections.end_throttles(now) {
            self.throttle_alarm.arm(next, BrokerTimer::Throttle, ctx);
        }
        self.drain_held(ctx);
    }
}
