//! Client quotas: how many bytes per second a client may produce or fetch at one broker (KIP-13, KIP-219).
//!
//! Each broker measures each client as a rate over `quota.window.num` samples of `quota.window.size.seconds`
//! (`ClientQuotaManager`, `Rate`, `SampledStat`). A client over its quota is throttled, not rejected: it gets its
//! response at once with `throttle_time_ms`, and the broker mutes its connection for that time. Followers have no
//! quota.

mod rate;

use super::Broker;
use crate::base::{Micros, NodeId, ShortMap};
use crate::node::{BrokerTimer, Ctx, ReplyTo};
use crate::trace::Fact;
use crate::wire::{FetchRequest, FetchResponse, ProduceResponse, QuotaType, ResponseBody};
use rate::{Rate, Window};

/// The measured rates of clients. Empty without quotas.
#[derive(Debug, Clone, Default)]
pub(super) struct Quotas {
    rates: ShortMap<(QuotaType, NodeId), Rate>,
}

impl Broker {
    /// The current quota: set by an administrator, or initial. 0 means unlimited. `None` means that no quota was ever
    /// set, so nothing is measured (`ClientQuotaManager.quotasEnabled`).
    fn quota(&self, of: QuotaType) -> Option<u64> {
        let from_start = match of {
            QuotaType::Produce => self.config.producer_byte_rate,
            QuotaType::Fetch => self.config.consumer_byte_rate,
        };
        let altered = self.image.client_quotas.get(&of).copied();
        altered.or(Some(from_start).filter(|quota| *quota > 0))
    }

    /// Counts transferred bytes and returns the throttle time.
    fn record_and_throttle_ms(&mut self, of: QuotaType, client: NodeId, bytes: u64, ctx: &Ctx) -> u64 {
        let Some(quota) = self.quota(of) else { return 0 };
        let window = Window::from_config(&self.config);
        let quota = if quota == 0 { u64::MAX } else { quota };
        let rate = self.quotas.rates.or_default((of, client));
        rate.record_and_throttle_ms(bytes, quota, window, ctx.now() / 1_000)
    }

    /// Answers a produce request of `bytes` bytes, and throttles its client if it is over the quota
    /// (`KafkaApis.handleProduceRequest`).
    pub(super) fn answer_produce(&mut self, to: ReplyTo, mut response: ProduceResponse, bytes: u32, ctx: &mut Ctx) {
        let throttle_ms = self.record_and_throttle_ms(QuotaType::Produce, to.node, u64::from(bytes), ctx);
        response.throttle_ms = throttle_ms;
        self.answer_throttled(to, ResponseBody::Produce(response), throttle_ms, ctx);
    }

    /// Completes an acks=0 produce request. Its client can be throttled, but gets no response that says so.
    pub(super) fn release_unanswered(&mut self, to: ReplyTo, bytes: u32, ctx: &mut Ctx) {
        let throttle_ms = self.record_and_throttle_ms(QuotaType::Produce, to.node, u64::from(bytes), ctx);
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
        if is_follower || self.quota(of).is_none() {
            return self.answer(to, ResponseBody::Fetch(response), ctx);
        }
        let bytes = response.wire_bytes();
        let throttle_ms = self.record_and_throttle_ms(of, to.node, bytes, ctx);
        if throttle_ms > 0 {
            let window = Window::from_config(&self.config);
            let rate = self.quotas.rates.or_default((of, to.node));
            let bytes = i64::try_from(bytes).unwrap_or(i64::MAX / 2);
            rate.record(-bytes, window, ctx.now() / 1_000);
            response.partitions.clear();
            response.throttle_ms = throttle_ms;
        }
        self.answer_throttled(to, ResponseBody::Fetch(response), throttle_ms, ctx);
    }

    /// Limits a consumer's fetch to the quota of a whole window. A larger response would be throttled forever.
    pub(super) fn fetch_max_bytes(&self, request: &FetchRequest) -> u32 {
        let quota = self.quota(QuotaType::Fetch).filter(|quota| *quota > 0);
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
            ctx.respond(to, body);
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
