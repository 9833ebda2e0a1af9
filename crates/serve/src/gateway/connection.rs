//! A connection of a real client, as the gateway knows it.

use crate::api::{Answer, ConnectionState};
use partitura_engine::base::BrokerId;
use partitura_engine::wire::ResponseBody;
use std::collections::VecDeque;

/// Where a client has connected to.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Endpoint {
    /// The broker.
    pub broker: BrokerId,
    /// The host under which this client finds all brokers.
    pub host: String,
    /// The port of the first broker. The others have the next ones.
    pub first_port: u16,
}

#[derive(Debug)]
pub(super) struct Connection {
    pub(super) state: ConnectionState,
    /// The world learns of a connection with its first request, which has the `client.id`.
    pub(super) is_in_world: bool,
    /// The requests without a response, the oldest first.
    pub(super) calls: VecDeque<OpenCall>,
}

/// A request of the client, which has become one request for the broker or several.
pub(super) struct OpenCall {
    awaited: usize,
    responses: Vec<ResponseBody>,
    answer: Answer,
}

impl OpenCall {
    pub(super) fn new(awaited: usize, answer: Answer) -> Self {
        Self {
            awaited,
            responses: Vec::with_capacity(awaited),
            answer,
        }
    }
}

impl std::fmt::Debug for OpenCall {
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

    /// Gives a response to the oldest call. Returns that call if it has all of its responses now.
    pub(super) fn take_response(&mut self, body: ResponseBody) -> Option<(Answer, Vec<ResponseBody>)> {
        self.calls.front_mut()?.responses.push(body);
        let call = self.calls.pop_front_if(|call| call.responses.len() == call.awaited)?;
        Some((call.answer, call.responses))
    }
}
