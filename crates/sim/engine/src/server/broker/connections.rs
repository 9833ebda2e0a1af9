//! Connections: at most one request at a time is handled on each.

use super::security::Session;
use crate::base::{EventId, Micros, NodeId, ShortMap};
use crate::node::{Ctx, ReplyTo};
use crate::trace::Fact;
use crate::wire::{Channel, Request};
use std::collections::VecDeque;

/// A request that is queued until the previous one on its connection has its response.
#[derive(Debug, Clone)]
pub(super) struct QueuedRequest {
    pub(super) request: Box<Request>,
    pub(super) cause: EventId,
}

/// The broker's connections. A channel is muted from the moment a request is read until its response is sent, so a
/// parked acks=all produce holds back later requests (`SocketServer.Processor`, `KafkaChannel.mute`).
#[derive(Debug, Clone, Default)]
pub(super) struct Connections {
    channels: ShortMap<(NodeId, Channel), State>,
    /// Unmuted connections that have another request waiting.
    released: VecDeque<(NodeId, Channel)>,
    /// Connections of throttled clients, each with the end of its throttle time.
    throttled: Vec<(Micros, ReplyTo)>,
    held: usize,
}

#[derive(Debug, Clone, Default)]
struct State {
    connection: u32,
    muted: bool,
    /// The queued requests. Bounded by the client's in-flight limit, because a client that abandons its requests closes
    /// the connection. For a real client, the gateway sets the limit.
    waiting: VecDeque<QueuedRequest>,
    session: Option<Box<Session>>,
}

impl State {
    /// Returns the return address of a request on this connection.
    fn reply_to(&self, node: NodeId, request: &Request) -> ReplyTo {
        ReplyTo {
            node,
            channel: request.channel,
            connection: self.connection,
            correlation: request.correlation,
        }
    }
}

impl Connections {
    /// Returns the request with its return address if it may be handled now, and mutes the connection until the
    /// response is sent. Queues the request if the connection is already muted: each has one request handled at a time.
    pub(super) fn receive(
        &mut self,
        from: NodeId,
        request: Box<Request>,
        ctx: &mut Ctx,
    ) -> Option<(ReplyTo, Box<Request>)> {
        let state = self.channels.or_default((from, request.channel));
        if !state.muted {
            state.muted = true;
            return Some((state.reply_to(from, &request), request));
        }
        let cause = ctx.record(Fact::RequestHeld {
            from,
            api: request.body.api(),
        });
        state.waiting.push_back(QueuedRequest { request, cause });
        self.held += 1;
        None
    }

    /// Returns the slot for a connection's authenticated session; `None` if the connection is closed.
    pub(super) fn session(&mut self, of: ReplyTo) -> Option<&mut Option<Box<Session>>> {
        let state = self.channels.get_mut(&(of.node, of.channel))?;
        (state.connection == of.connection).then_some(&mut state.session)
    }

    /// The session of the client's current connection on this channel; `None` if it has none. That may be a later
    /// connection than `of`, so that a request that outlives its connection still counts towards its user's quota.
    pub(super) fn session_of(&self, of: ReplyTo) -> Option<&Session> {
        self.channels.get(&(of.node, of.channel))?.session.as_deref()
    }

    /// Unmutes the connection after a response. Returns `false` if the connection is closed, so that no response can be
    /// sent.
    pub(super) fn release(&mut self, to: ReplyTo) -> bool {
        let Some(state) = self.channels.get_mut(&(to.node, to.channel)) else {
            return false;
        };
        if state.connection != to.connection {
            return false;
        }
        state.muted = false;
        if !state.waiting.is_empty() {
            self.released.push_back((to.node, to.channel));
        }
        true
    }

    /// Keeps the connection muted until `until`, although its request is answered. Returns `false` if the connection is
    /// closed.
    pub(super) fn throttle(&mut self, to: ReplyTo, until: Micros) -> bool {
        let state = self.channels.get(&(to.node, to.channel));
        let is_open = state.is_some_and(|state| state.connection == to.connection);
        if is_open {
            self.throttled.push((until, to));
        }
        is_open
    }

    /// Unmutes connections whose throttle time is over. Returns when the next throttle ends, if any is left.
    pub(super) fn end_throttles(&mut self, now: Micros) -> Option<Micros> {
        let over: Vec<(Micros, ReplyTo)> = self.throttled.extract_if(.., |(until, _)| *until <= now).collect();
        for (_, to) in over {
            self.release(to);
        }
        self.throttled.iter().map(|(until, _)| *until).min()
    }

    /// Closes a connection and drops its queued requests. The client's next request opens a new connection.
    pub(super) fn close(&mut self, with: NodeId, channel: Channel) {
        let state = self.channels.or_default((with, channel));
        self.held -= state.waiting.len();
        self.throttled
            .retain(|(_, to)| (to.node, to.channel) != (with, channel));
        let connection = state.connection.wrapping_add(1);
        *state = State {
            connection,
            ..State::default()
        };
        if let Channel::Socket(_) = channel {
            self.channels.remove(&(with, channel));
        }
    }

    /// Takes the next queued request of an unmuted connection, and mutes the connection again.
    pub(super) fn next_released(&mut self) -> Option<(ReplyTo, QueuedRequest)> {
        while let Some(key @ (from, _)) = self.released.pop_front() {
            let Some(state) = self.channels.get_mut(&key) else {
                continue;
            };
            if state.muted {
                continue;
            }
            if let Some(held) = state.waiting.pop_front() {
                state.muted = true;
                self.held -= 1;
                return Some((state.reply_to(from, &held.request), held));
            }
        }
        None
    }

    /// Finds a connection that should be muted because of a quota but is not. Returns its client and the end of the
    /// throttle time, to check the invariants.
    pub(super) fn throttled_but_read(&self, now: Micros) -> Option<(NodeId, Micros)> {
        let read = |to: &ReplyTo| {
            let state = self.channels.get(&(to.node, to.channel));
            state.is_none_or(|state| !state.muted || state.connection != to.connection)
        };
        let mut throttled = self.throttled.iter();
        let found = throttled.find(|(until, to)| *until > now && read(to));
        found.map(|(until, to)| (to.node, *until))
    }

    pub(super) fn corrupt_throttled(&mut self) {
        for (_, to) in &self.throttled {
            if let Some(state) = self.channels.get_mut(&(to.node, to.channel)) {
                state.muted = false;
            }
        }
    }

    /// The queued requests of one client.
    pub(super) fn waiting(&self, client: NodeId) -> impl Iterator<Item = &Request> {
        let own = self.channels.iter().filter(move |((node, _), _)| *node == client);
        own.flat_map(|(_, state)| &state.waiting).map(|queued| &*queued.request)
    }

    /// The number of queued requests, over all connections.
    pub(super) fn held(&self) -> usize {
        self.held
    }
}
