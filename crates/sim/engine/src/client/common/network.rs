//! Connections and requests in flight (`NetworkClient`, `ClusterConnectionStates`, `InFlightRequests`).
//!
//! There is no handshake: the first request opens a connection, and the first response shows that it is open.

use super::{ClientConfig, ClientKind};
use crate::base::{BrokerId, BrokerSet, EventId, Micros, ShortMap};
use crate::node::{Alarm, ClientTimer, Ctx};
use crate::trace::Fact;
use crate::wire::{Acks, Api, CONNECTION_SETUP_TIMEOUT_US, Channel, Login, Message, Request, RequestBody};
use std::sync::Arc;
use tiny_sort::stable::sort_by_key;

/// Extra time, after the rebalance timeout, that a client waits for the JoinGroup response
/// (`AbstractCoordinator.JOIN_GROUP_TIMEOUT_LAPSE`).
const JOIN_GROUP_LAPSE_US: Micros = 5_000_000;

/// The connections of one client, and its requests in flight. Bounded: at most two connections to each broker, one
/// request of each kind to a broker, and `max.in.flight.requests.per.connection` batches.
#[derive(Debug, Clone)]
pub(crate) struct NetworkClient {
    config: ClientConfig,
    client_id: Option<Arc<str>>,
    connections: ShortMap<(BrokerId, Channel), Connection>,
    in_flight: Vec<InFlightRequest>,
    last_correlation: u32,
    timeout_alarm: Alarm,
    reconnect_alarm: Alarm,
    /// Whether this is a producer that has sent no batch yet. Its connections stand for those to `bootstrap.servers`.
    is_bootstrapping: bool,
}

#[derive(Debug, Clone, Copy, Default)]
struct Connection {
    state: ConnectionState,
    /// The number of times that the connection was lost since the last response.
    failures: u32,
    /// When the connection was last opened.
    tried_at: Micros,
    /// End of the reconnect backoff.
    not_before: Micros,
    /// The end of the throttle time that the broker has imposed (KIP-219).
    throttled_until: Micros,
    /// Whether a request that expects no response (`acks=0`) was sent on the connection.
    was_written: bool,
}

impl Connection {
    /// Whether a consumer can send a request now: the connection exists or may be opened, and is not throttled.
    fn can_send(&self, now: Micros) -> bool {
        let exists = self.state != ConnectionState::Closed || self.not_before <= now;
        exists && self.throttled_until <= now
    }
}

/// State of a connection, in order of preference for a request that any broker can answer.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Default)]
enum ConnectionState {
    /// A response has arrived on the connection.
    Open,
    /// A request was sent, but no response has arrived yet.
    Opening,
    #[default]
    Closed,
}

/// The sort key for choosing the least loaded broker, compared field by field.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct BrokerRank {
    state: ConnectionState,
    load: usize,
    tried_at: Micros,
}

/// A request in flight.
#[derive(Debug, Clone, Copy)]
pub(crate) struct InFlightRequest {
    pub(crate) correlation: u32,
    pub(crate) to: BrokerId,
    pub(crate) api: Api,
    /// The sender's round counter when the request was sent, to recognise stale responses. A consumer uses it to ignore
    /// responses about partitions that were revoked since.
    pub(crate) round: u32,
    /// The event that recorded the request.
    pub(crate) cause: EventId,
    pub(crate) channel: Channel,
    sent_us: Micros,
    timeout_us: Micros,
    /// Whether the request opens the connection, and so is subject to the shorter connection setup timeout.
    opens: bool,
}

impl NetworkClient {
    pub(crate) fn new(config: ClientConfig) -> Self {
        Self {
            is_bootstrapping: config.kind == ClientKind::Producer,
            config,
            client_id: None,
            connections: ShortMap::new(),
            in_flight: Vec::new(),
            last_correlation: 0,
            timeout_alarm: Alarm::default(),
            reconnect_alarm: Alarm::default(),
        }
    }

    pub(crate) fn login(&self) -> Option<&Arc<Login>> {
        self.config.login.as_ref()
    }

    pub(crate) fn user(&self) -> &str {
        self.login().map_or(Login::ANONYMOUS, |login| &login.user)
    }

    pub(crate) fn set_login(&mut self, login: Arc<Login>) {
        self.config.login = Some(login);
    }

    /// Takes the place of a closed client. Late responses to that client match no request of this one.
    pub(crate) fn continue_from(&mut self, closed: &Self) {
        self.last_correlation = closed.last_correlation;
        self.config.login.clone_from(&closed.config.login);
    }

    /// Sets the `client.id` that requests carry. An empty id is left out.
    pub(crate) fn with_client_id(mut self, id: &Arc<str>) -> Self {
        self.client_id = if id.is_empty() { None } else { Some(id.clone()) };
        self
    }

    /// Returns the backoff before the next attempt, after `failures` earlier failures (`retry.backoff.ms`).
    pub(crate) fn retry_backoff(&self, failures: u32, ctx: &mut Ctx) -> Micros {
        self.config.retry.after(failures, ctx.random())
    }

    fn connection(&self, to: BrokerId, channel: Channel) -> Connection {
        self.connections.get(&(to, channel)).copied().unwrap_or_default()
    }

    /// Sends a request. Returns its correlation id.
    pub(crate) fn send(&mut self, to: BrokerId, round: u32, body: RequestBody, ctx: &mut Ctx) -> u32 {
        self.send_on(channel_of(body.api()), to, round, body, ctx)
    }

    /// Sends a request to a broker on the connection for `channel`, and tracks it until its response or timeout.
    /// Returns its correlation id. `round` is the caller's counter, by which it later recognises a stale response.
    #[inline(always)]
    pub(crate) fn send_on(
        &mut self,
        channel: Channel,
        to: BrokerId,
        round: u32,
        body: RequestBody,
        ctx: &mut Ctx,
    ) -> u32 {
        let api = body.api();
        // A producer's first write ends its bootstrap. Java's client does not reuse its connections to
        // `bootstrap.servers` as connections to brokers, so the idle ones are forgotten.
        if self.is_bootstrapping && api == Api::Produce {
            self.forget_bootstrap_connections(Some(to));
        }
        let now = ctx.now();
        let timeout_us = timeout_of(&body, self.config.request_timeout_us);
        let has_response = !matches!(&body, RequestBody::Produce(request) if request.acks == Acks::None);
        let is_answered_at_once = is_answered_at_once(&body);

        self.last_correlation = self.last_correlation.wrapping_add(1);
        let correlation = self.last_correlation;
        let request = Request {
            correlation,
            channel,
            login: self.config.login.clone(),
            client_id: self.client_id.clone(),
            body,
        };
        let cause = ctx.send(to.into(), Message::from(request));

        let connection = self.connections.or_default((to, channel));
        // A request that opens the connection gets the shorter setup timeout, unless the broker may take long to answer
        // it.
        let opens = connection.state != ConnectionState::Open && is_answered_at_once;
        if connection.state == ConnectionState::Closed {
            connection.state = ConnectionState::Opening;
            // `tried_at` makes `least_loaded` prefer the broker that was tried least recently. Unlike in Kafka, a
            // producer sets it only when it reopens a lost connection.
            if self.config.kind == ClientKind::Consumer || connection.failures > 0 {
                connection.tried_at = now;
            }
        }

        // With `acks=0` no response will show that the connection works, so remember the write.
        connection.was_written |= !has_response;
        if has_response {
            let request = InFlightRequest {
                correlation,
                to,
                api,
                round,
                cause,
                channel,
                sent_us: now,
                timeout_us,
                opens,
            };
            self.in_flight.push(request);
            let deadline = self.deadline(&request);
            self.timeout_alarm.arm(deadline, ClientTimer::RequestTimeout, ctx);
        }
        correlation
    }

    /// Returns the in-flight request with this correlation id, if there is one.
    pub(crate) fn find(&self, correlation: u32) -> Option<InFlightRequest> {
        let mut in_flight = self.in_flight.iter();
        in_flight.find(|request| request.correlation == correlation).copied()
    }

    /// Removes and returns the request whose response has arrived, and marks its connection as open. Returns `None` if
    /// the request is no longer in flight.
    pub(crate) fn take(&mut self, correlation: u32) -> Option<InFlightRequest> {
        let index = self
            .in_flight
            .iter()
            .position(|request| request.correlation == correlation)?;
        let asked = self.in_flight.swap_remove(index);
        let connection = self.connections.or_default((asked.to, asked.channel));
        connection.state = ConnectionState::Open;
        connection.failures = 0;
        Some(asked)
    }

    /// Ends the setup timeout of a connection that the broker's machine has accepted. From now on, only
    /// `request.timeout.ms` limits the wait.
    pub(crate) fn accepted(&mut self, to: BrokerId, channel: Channel) {
        for request in &mut self.in_flight {
            if request.to == to && request.channel == channel {
                request.opens = false;
            }
        }
    }

    /// Returns the deadline for the response. A request that opens a connection gets the shorter setup timeout
    /// (`ClusterConnectionStates.isConnectionSetupTimeout`). A producer applies that only until the connection is open,
    /// as in Kafka; a consumer always applies it.
    fn deadline(&self, request: &InFlightRequest) -> Micros {
        let is_open = self.connection(request.to, request.channel).state == ConnectionState::Open;
        let is_setup = request.opens && (self.config.kind == ClientKind::Consumer || !is_open);
        let max_timeout_us = if is_setup {
            CONNECTION_SETUP_TIMEOUT_US
        } else {
            Micros::MAX
        };
        request.sent_us + request.timeout_us.min(max_timeout_us)
    }

    /// Whether the timer for overdue responses has expired. If so, [`NetworkClient::overdue`] finds the requests.
    pub(crate) fn has_timed_out(&mut self, now: Micros) -> bool {
        self.timeout_alarm.rang(now)
    }

    /// A request whose response is overdue. The caller must close its connection
    /// (`NetworkClient.handleTimedOutRequests`). For a producer the oldest batch comes first.
    pub(crate) fn overdue(&self, now: Micros) -> Option<InFlightRequest> {
        let mut overdue = self.in_flight.iter().filter(|request| self.deadline(request) <= now);
        let found = match self.config.kind {
            ClientKind::Producer => overdue.min_by_key(|request| (request.api != Api::Produce, request.correlation)),
            ClientKind::Consumer => overdue.next(),
        };
        found.copied()
    }

    /// Sets the request timeout timer to the earliest deadline of the requests in flight.
    pub(crate) fn watch_deadlines(&mut self, ctx: &mut Ctx) {
        let deadlines = self.in_flight.iter().map(|request| self.deadline(request));
        if let Some(next) = deadlines.min() {
            self.timeout_alarm.arm(next, ClientTimer::RequestTimeout, ctx);
        }
    }

    /// Sets the request timeout timer to `at`, for a client that does not notice an overdue response at once.
    pub(crate) fn check_deadlines_at(&mut self, at: Micros, ctx: &mut Ctx) {
        self.timeout_alarm.arm(at, ClientTimer::RequestTimeout, ctx);
    }

    /// Closes all connections with overdue responses. Returns the requests that are lost with them.
    pub(crate) fn close_overdue(&mut self, ctx: &mut Ctx) -> Vec<InFlightRequest> {
        let mut lost = Vec::new();
        if self.has_timed_out(ctx.now()) {
            while let Some(late) = self.overdue(ctx.now()) {
                lost.append(&mut self.close(late.to, late.channel, ctx));
            }
            self.watch_deadlines(ctx);
        }
        lost
    }

    /// Closes a connection from this side. Returns the requests that are lost with it, the oldest first.
    pub(crate) fn close(&mut self, to: BrokerId, channel: Channel, ctx: &mut Ctx) -> Vec<InFlightRequest> {
        if self.connection(to, channel).state == ConnectionState::Closed {
            return Vec::new();
        }
        ctx.disconnect(to.into(), channel);
        self.closed(to, channel, ctx)
    }

    /// Handles a connection that the broker has closed, or that could not be opened. Returns the requests that are lost
    /// with it, the oldest first; `None` if there was no connection.
    pub(crate) fn disconnected(
        &mut self,
        to: BrokerId,
        channel: Channel,
        ctx: &mut Ctx,
    ) -> Option<Vec<InFlightRequest>> {
        if self.connection(to, channel).state == ConnectionState::Closed {
            return None;
        }
        ctx.record_as_cause(Fact::ConnectionLost { with: to.into() });
        Some(self.closed(to, channel, ctx))
    }

    /// Marks the connection as closed and starts its reconnect backoff. Returns its requests, the oldest first.
    fn closed(&mut self, to: BrokerId, channel: Channel, ctx: &mut Ctx) -> Vec<InFlightRequest> {
        let connection = self.connections.or_default((to, channel));
        debug_assert!(connection.state != ConnectionState::Closed, "a connection closes once");
        connection.state = ConnectionState::Closed;
        connection.not_before = ctx.now() + self.config.reconnect.after(connection.failures, ctx.random());
        connection.failures = connection.failures.saturating_add(1);
        self.reconnect_alarm
            .arm(connection.not_before, ClientTimer::Reconnect, ctx);

        let is_lost = |request: &mut InFlightRequest| request.to == to && request.channel == channel;
        let mut lost: Vec<InFlightRequest> = self.in_flight.extract_if(.., is_lost).collect();
        sort_by_key(&mut lost, |request| request.correlation);
        lost
    }

    /// Stops counting the idle connections to `bootstrap.servers` as connections to brokers. Java's client gives those
    /// addresses node ids of their own, so it never prefers a broker only because it bootstrapped from it. `kept` is a
    /// broker that the client is about to use anyway.
    pub(crate) fn forget_bootstrap_connections(&mut self, kept: Option<BrokerId>) {
        self.is_bootstrapping = false;
        for ((broker, channel), connection) in self.connections.iter_mut() {
            let is_idle = kept != Some(*broker) && self.in_flight.iter().all(|request| request.to != *broker);
            if is_idle && *channel == Channel::Data && connection.state == ConnectionState::Open {
                *connection = Connection::default();
            }
        }
    }

    /// Holds back requests to a broker for `throttle_ms`, because the client is over its quota. An existing throttle is
    /// never shortened (`NetworkClient.maybeThrottle`).
    pub(crate) fn throttle(&mut self, to: BrokerId, throttle_ms: u64, ctx: &mut Ctx) {
        let until = ctx.now().saturating_add(throttle_ms.saturating_mul(1_000));
        let connection = self.connections.or_default((to, Channel::Data));
        connection.throttled_until = connection.throttled_until.max(until);
        if self.wakes_after_throttling() {
            self.reconnect_alarm.arm(until, ClientTimer::Reconnect, ctx);
        }
    }

    /// Whether the network client sets a timer for the end of throttling. A producer's sender has its own timer.
    fn wakes_after_throttling(&self) -> bool {
        self.config.kind == ClientKind::Consumer
    }

    /// Handles the timer for the end of reconnect backoffs and throttling, and sets the next one. Returns whether the
    /// timer was due.
    pub(crate) fn on_reconnect_timer(&mut self, ctx: &mut Ctx) -> bool {
        let now = ctx.now();
        if !self.reconnect_alarm.rang(now) {
            return false;
        }

        let connections = self.connections.values();
        let closed = connections.filter(|connection| connection.state == ConnectionState::Closed);
        let backoff_end = closed.map(|c| c.not_before).filter(|at| *at > now).min();
        let throttle_end = if self.wakes_after_throttling() {
            self.connections
                .values()
                .map(|c| c.throttled_until)
                .filter(|at| *at > now)
                .min()
        } else {
            None
        };
        if let Some(next) = backoff_end.into_iter().chain(throttle_end).min() {
            self.reconnect_alarm.arm(next, ClientTimer::Reconnect, ctx);
        }
        true
    }

    /// Whether a request of this kind is in flight. A producer's probe of a lost connection does not count.
    pub(crate) fn has_in_flight(&self, api: Api) -> bool {
        let is_probe = |to| self.config.kind == ClientKind::Producer && !self.is_ready(to);
        let mut in_flight = self.in_flight.iter();
        in_flight.any(|request| request.api == api && !is_probe(request.to))
    }

    /// Number of requests of this kind in flight to a broker.
    pub(crate) fn in_flight_to(&self, to: BrokerId, api: Api) -> usize {
        let is_match = |request: &&InFlightRequest| request.to == to && request.api == api;
        self.in_flight.iter().filter(is_match).count()
    }

    /// Whether one more batch may be sent to that broker (`InFlightRequests.canSendMore`).
    pub(crate) fn can_send_more(&self, to: BrokerId) -> bool {
        self.in_flight_to(to, Api::Produce) < self.config.max_in_flight
    }

    /// Whether a producer can send batches to the broker (`ClusterConnectionStates.isReady`): the connection was not
    /// lost since the last response.
    pub(crate) fn is_ready(&self, to: BrokerId) -> bool {
        self.connection(to, Channel::Data).failures == 0
    }

    /// Whether a lost connection may be opened again now (`ClusterConnectionStates.canConnect`).
    pub(crate) fn can_connect(&self, to: BrokerId, now: Micros) -> bool {
        let connection = self.connection(to, Channel::Data);
        connection.state == ConnectionState::Closed && connection.not_before <= now
    }

    /// Whether the current connection has received a response.
    pub(crate) fn is_connected(&self, to: BrokerId) -> bool {
        self.connection(to, Channel::Data).state == ConnectionState::Open
    }

    /// Whether the client was ever connected to the broker, as far as it can tell.
    pub(crate) fn was_connected(&self, to: BrokerId) -> bool {
        self.is_connected(to) || !self.is_ready(to) || self.connection(to, Channel::Data).was_written
    }

    /// Returns when the broker stops throttling this client, or `None` if it is not throttling it now.
    pub(crate) fn throttled_until(&self, to: BrokerId, now: Micros) -> Option<Micros> {
        let until = self.connection(to, Channel::Data).throttled_until;
        (until > now).then_some(until)
    }

    /// Returns when the last broker stops throttling this client, or `None` if none is throttling it now.
    pub(crate) fn last_throttled_until(&self, now: Micros) -> Option<Micros> {
        let until = self.connections.values().map(|c| c.throttled_until).max();
        until.filter(|until| *until > now)
    }

    /// Whether a consumer can send a request of this kind to the broker now, and has none in flight there.
    pub(crate) fn can_send_request(&self, to: BrokerId, api: Api, now: Micros) -> bool {
        self.can_send(to, channel_of(api), now) && self.in_flight_to(to, api) == 0
    }

    /// Returns the brokers to which a consumer [cannot send](Self::can_send_request) a request of this kind now.
    pub(crate) fn busy_brokers(&self, api: Api, now: Micros) -> BrokerSet {
        let channel = channel_of(api);
        let connections = self.connections.iter();
        let blocked = connections.filter(|((_, of), connection)| *of == channel && !connection.can_send(now));
        let asked = self.in_flight.iter().filter(|request| request.api == api);
        let brokers = blocked.map(|((broker, _), _)| *broker);
        brokers.chain(asked.map(|request| request.to)).collect()
    }

    /// Whether a consumer can send a request on that channel now.
    pub(crate) fn can_send(&self, to: BrokerId, channel: Channel, now: Micros) -> bool {
        self.connection(to, channel).can_send(now)
    }

    /// Chooses a broker for a request that any broker can answer (`NetworkClient.leastLoadedNode`): the connected one
    /// with the fewest requests in flight, else one whose connection is being opened, else the one that was tried least
    /// recently. The search starts at a random broker. Returns `None` if all are busy or were lost recently.
    pub(crate) fn least_loaded(&self, brokers: &[BrokerId], ctx: &mut Ctx) -> Option<BrokerId> {
        let now = ctx.now();
        let count = brokers.len();
        let start = ctx.random().below(u32::try_from(count).unwrap_or(u32::MAX)) as usize;
        let in_turn = brokers.iter().cycle().skip(start).take(count);
        let ranked = in_turn.filter_map(|broker| Some((self.rank(*broker, now)?, *broker)));
        ranked.min_by_key(|(rank, _)| *rank).map(|(_, broker)| broker)
    }

    /// Returns the broker's sort key for [`NetworkClient::least_loaded`], or `None` if it cannot take a request now.
    /// Lower is better: an open connection, then few requests in flight, then, if closed, the oldest attempt to
    /// connect.
    fn rank(&self, broker: BrokerId, now: Micros) -> Option<BrokerRank> {
        let connection = self.connection(broker, Channel::Data);
        let (state, can_send) = match self.config.kind {
            ClientKind::Producer if self.is_ready(broker) => {
                let is_throttled = connection.throttled_until > now;
                // During the bootstrap all servers count as open, so that none is preferred. So does a connection that
                // was written to with `acks=0`, because no response ever shows that it is open.
                let state = if self.is_bootstrapping || connection.was_written {
                    ConnectionState::Open
                } else {
                    connection.state
                };
                (state, !is_throttled && self.can_send_more(broker))
            }
            // The connection was lost, and can be opened again after its backoff.
            ClientKind::Producer => {
                let is_closed = connection.state == ConnectionState::Closed;
                (connection.state, !is_closed || connection.not_before <= now)
            }
            ClientKind::Consumer => (connection.state, self.can_send(broker, Channel::Data, now)),
        };
        if !can_send {
            return None;
        }

        let load = self.in_flight.iter().filter(|request| request.to == broker).count();
        let is_closed = state == ConnectionState::Closed;
        Some(BrokerRank {
            state,
            load,
            tried_at: if is_closed { connection.tried_at } else { 0 },
        })
    }
}

/// Returns the connection that a request of this kind uses. The coordinator has its own, so that heartbeats do not wait
/// behind a parked fetch.
fn channel_of(api: Api) -> Channel {
    match api {
        Api::JoinGroup
        | Api::SyncGroup
        | Api::Heartbeat
        | Api::LeaveGroup
        | Api::OffsetCommit
        | Api::OffsetFetch
        | Api::ConsumerGroupHeartbeat
        | Api::InitTransactions
        | Api::AddPartitionsToTxn
        | Api::AddOffsetsToTxn
        | Api::TxnOffsetCommit
        | Api::EndTxn
        | Api::ShareGroupHeartbeat => Channel::Coordinator,
        Api::WriteTxnMarkers => Channel::Markers,
        _ => Channel::Data,
    }
}

/// `request.timeout.ms`, or longer if the broker may hold the request back for longer.
fn timeout_of(body: &RequestBody, request_timeout_us: Micros) -> Micros {
    let held_us = match body {
        RequestBody::Fetch(fetch) => fetch.max_wait_us,
        RequestBody::JoinGroup(join) => join.rebalance_timeout_us + JOIN_GROUP_LAPSE_US,
        _ => 0,
    };
    request_timeout_us.max(held_us)
}

/// Whether a broker answers without waiting for followers or other members. No response then means that the broker
/// cannot be reached.
fn is_answered_at_once(body: &RequestBody) -> bool {
    match body {
        // A new dynamic member gets `MEMBER_ID_REQUIRED` without waiting for the rebalance.
        RequestBody::JoinGroup(join) => join.member.is_empty() && join.instance.is_none(),
        RequestBody::Fetch(fetch) => fetch.max_wait_us < CONNECTION_SETUP_TIMEOUT_US,
        RequestBody::SyncGroup(_) | RequestBody::Produce(_) => false,
        _ => true,
    }
}
