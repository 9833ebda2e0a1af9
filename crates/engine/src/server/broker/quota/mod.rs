//! Client quotas: how many bytes per second a client may produce or fetch at one broker (KIP-13, KIP-219).
//!
//! A quota belongs to a `client.id`: its own, or else the default. Clients with the same id share it. Each broker
//! measures each id as a rate over `quota.window.num` samples of `quota.window.size.seconds`
//! (`ClientQuotaManager`, `Rate`, `SampledStat`). A client over its quota is throttled, not rejected: it gets its
//! response at once with `throttle_time_ms`, and the broker mutes its connection for that time. Followers have no
//! quota.

mod rate;

use super::Broker;
use crate::base::{Micros, NodeId, ShortMap};
use crate::node::{BrokerTimer, Ctx, ReplyTo};
use crate::trace::Fact;
use crate::wire::{Channel, FetchRequest, FetchResponse, ProduceResponse, QuotaType, ResponseBody};
use rate::{Rate, Window};
use std::sync::Arc;

/// The measured rates of clients. Bounded by the clients of a run.
#[derive(Debug, Clone, Default)]
pub(super) struct Quotas {
    /// The `client.id` in the last request of each connection that has one.
    client_ids: ShortMap<(NodeId, Channel), Arc<str>>,
    rates: ShortMap<(QuotaType, QuotaEntity), Rate>,
}

/// Whose bytes are counted together (`ClientQuotaManager.quotaMetricTags`).
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
enum QuotaEntity {
    ClientId(Arc<str>),
    /// A simulated client without an id. It stands for a real one whose id no other client has.
    Node(NodeId),
}

impl Quotas {
    /// Forgets the `client.id` of a real client's connection that is closed.
    pub(super) fn forget_socket(&mut self, client: NodeId, channel: Channel) {
        self.client_ids.remove(&(client, channel));
    }

    fn client_id(&self, client: ReplyTo) -> Option<&Arc<str>> {
        self.client_ids.get(&(client.node, client.channel))
    }

    fn rate(&mut self, of: QuotaType, client: ReplyTo) -> &mut Rate {
        let id = self.client_id(client).cloned();
        let entity = id.map_or(QuotaEntity::Node(client.node), QuotaEntity::ClientId);
        self.rates.or_default((of, entity))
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

    /// The quota of a `client.id` at this broker, in bytes per second: its own, or else the default
    /// (`DefaultQuotaCallback.quotaLimit`). 0 means unlimited. `None` means that no quota of that type was ever set, so
    /// nothing is measured (`ClientQuotaManager.quotasEnabled`).
    pub fn quota_of(&self, of: QuotaType, client_id: &str) -> Option<u64> {
        let from_start = match of {
            QuotaType::Produce => self.config.producer_byte_rate,
            QuotaType::Fetch => self.config.consumer_byte_rate,
        };
        let altered = self.image.client_quotas.get(&of).copied();
        let default = altered.or(Some(from_start).filter(|quota| *quota > 0));
        match self.image.quotas_by_client_id.get(&of) {
            Some(by_id) => Some(by_id.get(client_id).copied().or(default).unwrap_or(0)),
            None => default,
        }
    }

    fn quota(&self, of: QuotaType, client: ReplyTo) -> Option<u64> {
        // Most runs have no quota for an id, and need not look the id up.
        let has_ids = !self.image.quotas_by_client_id.is_empty();
        let id = has_ids.then(|| self.quotas.client_id(client)).flatten();
        self.quota_of(of, id.map_or("", |id| id))
    }

    /// Counts transferred bytes and returns the throttle time.
    fn record_and_throttle_ms(&mut self, of: QuotaType, client: ReplyTo, bytes: u64, ctx: &Ctx) -> u64 {
        let Some(quota) = self.quota(of, client) else { return 0 };
        let window = Window::from_config(&self.config);
        let quota = if quota == 0 { u64::MAX } else { quota };
        let rate = self.quotas.rate(of, client);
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
        let of = QuotaType::Fetch;
        if is_follower || self.quota(of, to).is_none() {
            return self.answer(to, ResponseBody::Fetch(response), ctx);
        }
        let bytes = response.wire_bytes();
        let throttle_ms = self.record_and_throttle_ms(of, to, bytes, ctx);
        if throttle_ms > 0 {
            let window = Window::from_config(&self.config);
            let rate = self.quotas.rate(of, to);
            let bytes = i64::try_from(bytes).unwrap_or(i64::MAX / 2);
            rate.record(-bytes, window, ctx.now() / 1_000);
            response.partitions.clear();
            response.throttle_ms = throttle_ms;
        }
        self.answer_throttled(to, ResponseBody::Fetch(response), throttle_ms, ctx);
    }

    /// Limits a consumer's fetch to the quota of a whole window. A larger response would be throttled forever.
    pub(super) fn fetch_max_bytes(&self, client: ReplyTo, request: &FetchRequest) -> u32 {
        let quota = self.quota(QuotaType::Fetch, client).filter(|quota| *quota > 0);
        match (request.replica, quota) {
            (None, Some(quota)) => {
                let most = Window::from_config(&self.config).most_bytes(quota);
                request.max_bytes.min(u32::try_from(most).unwrap_or(u32::MAX))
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
