//! A connection of a real client, as the gateway knows it.

use crate::api::{ConnectionState, ResponseBuilder};
use partitura_engine::base::BrokerId;
use partitura_engine::wire::ResponseBody;
use std::collections::VecDeque;

/// The broker that a client has connected to, and the addresses that are advertised to that client.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub struct Endpoint {
    pub broker: BrokerId,
    /// The host that is advertised to this client for all brokers.
    pub host: String,
    /// The port of the first broker. The other brokers use the following ports.
    pub first_port: u16,
}

#[derive(Debug)]
pub(super) struct Connection {
    pub(super) state: ConnectionState,
    /// Whether the simulation knows the connection. It learns of it with the first request, which carries the
    /// `client.id`.
    pub(super) is_in_world: bool,
    /// The in-flight requests, oldest first.
    pub(super) calls: VecDeque<InFlightCall>,
}

/// An in-flight client request, which waits for one or more responses of the simulated broker.
pub(super) struct InFlightCall {
    awaited: usize,
    responses: Vec<ResponseBody>,
    answer: ResponseBuilder,
}

impl InFlightCall {
    pub(super) fn new(awaited: usize, answer: ResponseBuilder) -> Self {
        Self {
            awaited,
            responses: Vec::with_capacity(awaited),
            answer,
        }
    }
}

impl std::fmt::Debug for InFlightCall {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "a call with {} of {} responses", self.responses.len(), self.awaited)
    }
}

impl Connection {
    pub(super) fn new(endpoint: Endpoint) -> Self {
        Self {
            state: ConnectionState::new(endpoint),
            is_in_world: false,
            calls: VecDeque::new(),
        }
    }

    /// Adds a broker response to the oldest in-flight call. Once the call has all its responses, removes it and returns
    /// them with its callback.
    pub(super) fn take_response(&mut self, body: ResponseBody) -> Option<(ResponseBuilder, Vec<ResponseBody>)> {
        self.calls.front_mut()?.responses.push(body);
        let call = self.calls.pop_front_if(|call| call.responses.len() == call.awaited)?;
        Some((call.answer, call.responses))
    }
}
