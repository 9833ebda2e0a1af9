//! A broker's requests to other brokers about transactions and dead letters. Requests to the broker itself also go
//! over the network.

use super::markers::SentMarkers;
use super::verification::PendingVerification;
use super::{Broker, BrokerConfig};
use crate::base::{BrokerId, ErrorCode, Micros};
use crate::client::common::{Backoff, ClientConfig, ClientKind, InFlightRequest, NetworkClient};
use crate::node::{Alarm, BrokerTimer, ClientTimer, Ctx, Timer};
use crate::wire::{Channel, ResponseBody};

/// A broker's transaction requests to other brokers (verifications and markers), in flight or waiting for a retry.
#[derive(Debug, Clone)]
pub(super) struct Peers {
    pub(super) client: NetworkClient,
    pub(super) verifying: Vec<PendingVerification>,
    pub(super) markers: Vec<SentMarkers>,
    /// The last number that was used as a verification guard.
    pub(super) last_guard: u64,
    alarm: Alarm,
}

impl Peers {
    /// Creates the network client with which a broker sends requests to other brokers.
    pub(super) fn new(config: &BrokerConfig) -> Self {
        let constant_backoff_us = 50_000;
        let client = ClientConfig {
            // A broker reconnects as a consumer does: by sending its next request.
            kind: ClientKind::Consumer,
            login: None,
            max_in_flight: usize::MAX,
            // Used instead of the broker's `request.timeout.ms`, which has the same default.
            request_timeout_us: config.replica_socket_timeout_us,
            retry: Backoff::new(constant_backoff_us, constant_backoff_us),
            reconnect: Backoff::new(constant_backoff_us, constant_backoff_us),
        };
        Self {
            client: NetworkClient::new(client),
            verifying: Vec::new(),
            markers: Vec::new(),
            last_guard: 0,
            alarm: Alarm::default(),
        }
    }

    pub(super) fn wake_at(&mut self, at: Micros, ctx: &mut Ctx) {
        self.alarm.arm(at, BrokerTimer::Peers, ctx);
    }
}

impl Broker {
    /// Handles the response to a request sent to another broker. `body` is `None` if the request was lost.
    pub(super) fn on_peer_response(&mut self, correlation: u32, body: Option<ResponseBody>, ctx: &mut Ctx) {
        let peers = &mut self.peers;
        // The network client only has to stop tracking the request. The correlation id then tells what it was for: the
        // verification of a transactional write, transaction markers, or else dead letters.
        peers.client.take(correlation);
        let correlation = Some(correlation);
        if let Some(index) = peers.verifying.iter().position(|open| open.correlation == correlation) {
            let verifying = peers.verifying.remove(index);
            self.on_verified(
                verifying,
                body.map_or(ErrorCode::NetworkException, |body| body.error()),
                ctx,
            );
        } else if let Some(index) = peers.markers.iter().position(|open| open.correlation == correlation) {
            let sent = peers.markers.remove(index);
            match body {
                Some(ResponseBody::WriteTxnMarkers(results)) => self.on_markers_written(sent, &results, ctx),
                _ => self.on_markers_written(sent, &[], ctx),
            }
        } else {
            self.on_dead_letters_produced(correlation, body.as_ref(), ctx);
        }
    }

    pub(super) fn on_peer_disconnect(&mut self, peer: BrokerId, channel: Channel, ctx: &mut Ctx) {
        let lost = self.peers.client.disconnected(peer, channel, ctx);
        self.on_requests_lost(&lost.unwrap_or_default(), ctx);
    }

    /// Handles a timer: closes connections with overdue requests, reconnects, or retries requests after their backoff.
    pub(super) fn on_peer_timer(&mut self, timer: Timer, ctx: &mut Ctx) {
        let peers = &mut self.peers;
        let now = ctx.now();
        let mut lost = Vec::new();
        match timer {
            Timer::Client(ClientTimer::RequestTimeout) => lost = peers.client.close_overdue(ctx),
            Timer::Client(ClientTimer::Reconnect) => _ = peers.client.on_reconnect_timer(ctx),
            _ if peers.alarm.rang(now) => {
                // An entry without a correlation id is not in flight, but waits for its retry. Once the backoff of a
                // marker is over, its entry is dropped, so that `send_markers` sends it again.
                peers
                    .markers
                    .retain(|sent| sent.correlation.is_some() || sent.retry_at_us > now);
                let is_due = |open: &mut PendingVerification| open.correlation.is_none() && open.retry_at_us <= now;
                let due: Vec<PendingVerification> = peers.verifying.extract_if(.., is_due).collect();

                // Set the alarm for the next retry that is not due yet.
                let markers = peers.markers.iter().map(|sent| sent.retry_at_us);
                let later = markers.chain(peers.verifying.iter().map(|open| open.retry_at_us));
                if let Some(next) = later.filter(|at| *at > now).min() {
                    peers.wake_at(next, ctx);
                }

                for verifying in due {
                    self.ask_transaction_coordinator(verifying, ctx);
                }
                self.send_markers(ctx);
                self.send_dead_letters(ctx);
            }
            _ => {}
        }
        self.on_requests_lost(&lost, ctx);
    }

    fn on_requests_lost(&mut self, lost: &[InFlightRequest], ctx: &mut Ctx) {
        for request in lost {
            self.on_peer_response(request.correlation, None, ctx);
        }
        self.drain_held(ctx);
    }
}
