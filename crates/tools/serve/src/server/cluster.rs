//! The event loop that keeps the simulation in step with the wall clock, and connects the gateway to the sockets.

use super::ports::Ports;
use super::socket::SocketHandle;
use crate::{Endpoint, Gateway, Outgoing, ServeLimits, ServeVerdict};
use bytes::Bytes;
use partitura_engine::base::Micros;
use partitura_engine::wire::SocketId;
use std::collections::BTreeMap;
use std::time::{Duration, SystemTime};
use tokio::sync::mpsc::Receiver;

/// How far ahead of the wall clock the cluster handles events. A runtime timer takes at least a millisecond, and a
/// write crosses several simulated links that are faster than that.
const LOOKAHEAD_US: Micros = 2_000;
/// The maximum virtual time simulated in one step, so that the server stays responsive while it catches up after a
/// sleep.
const MAX_STEP_US: Micros = 10_000_000;
/// The interval between memory checks. At most ten notices are printed per interval.
const ROUND_US: Micros = 100_000;
/// How long the server keeps reading after it is told to stop, to receive the command's last requests.
const DRAIN_US: Micros = 200_000;

/// Returns the wall-clock time since the Unix epoch. Clients take their timestamps from that clock, so the cluster
/// follows it, too.
pub(super) fn now_us() -> Micros {
    SystemTime::UNIX_EPOCH.elapsed().unwrap_or_default().as_micros() as Micros
}

type ApiCall = Box<dyn FnOnce(&mut Gateway, &Ports) + Send>;

/// A message from a task of the server to the cluster's event loop.
pub(super) enum ClusterMessage {
    Connected(SocketId, Endpoint, SocketHandle),
    Frame(SocketId, Bytes),
    /// The connection has ended. Has a reason if an error caused that.
    Ended(SocketId, Option<String>),
    Call(ApiCall),
    Stop,
}

pub(super) struct Cluster {
    gateway: Gateway,
    ports: Ports,
    sockets: BTreeMap<SocketId, SocketHandle>,
    next_round_us: Micros,
    notices: u32,
    told_refusal: Option<String>,
}

impl Cluster {
    pub(super) fn new(gateway: Gateway, ports: Ports) -> Self {
        Self {
            gateway,
            ports,
            sockets: BTreeMap::new(),
            next_round_us: 0,
            notices: 0,
            told_refusal: None,
        }
    }

    /// Returns the virtual time that corresponds to the current wall-clock time.
    fn wall_us(&self) -> Micros {
        now_us().saturating_sub(self.gateway.world().setup().start_ms.cast_unsigned() * 1_000)
    }

    /// Runs the event loop, and returns the final verdict. After `Stop`, it continues for at most [`DRAIN_US`], while
    /// sockets are open or messages wait.
    pub(super) async fn run(mut self, mut inbox: Receiver<ClusterMessage>) -> ServeVerdict {
        let mut end_us = None;
        while end_us.is_none_or(|end_us| now_us() < end_us && !(self.sockets.is_empty() && inbox.is_empty())) {
            // Sleep until a message comes, or until the next event is well within the lookahead: events are handled up
            // to `LOOKAHEAD_US` ahead of the wall clock, because the runtime's timers are too coarse for them.
            let next_us = self
                .gateway
                .world()
                .next_event_at()
                .unwrap_or(Micros::MAX)
                .saturating_sub(LOOKAHEAD_US / 2);
            let wait = Duration::from_micros(next_us.saturating_sub(self.wall_us()).min(ROUND_US));
            let message = tokio::time::timeout(wait, inbox.recv()).await.ok().flatten();

            // Catch up with the wall clock first, in limited steps, so that the message takes effect at the present
            // time.
            let target_us = self.wall_us().min(self.gateway.world().now() + MAX_STEP_US);
            self.gateway.advance_to(target_us);
            match message {
                Some(ClusterMessage::Connected(id, endpoint, handle))
                    if self.sockets.len() < ServeLimits::CONNECTIONS =>
                {
                    self.sockets.insert(id, handle);
                    self.gateway.connect(id, endpoint);
                }
                Some(ClusterMessage::Connected(..)) => self.print_notice(&format!(
                    "a connection is refused, because {} are open",
                    self.sockets.len()
                )),
                Some(ClusterMessage::Frame(id, frame)) => self.gateway.receive(id, frame),
                Some(ClusterMessage::Ended(id, why)) => self.gateway.close(id, why),
                Some(ClusterMessage::Call(call)) => call(&mut self.gateway, &self.ports),
                Some(ClusterMessage::Stop) => end_us = Some(now_us() + DRAIN_US),
                None => {}
            }

            // Handle the events within the lookahead. If the message has reset the cluster, virtual time has restarted,
            // and `target_us` is too late.
            self.gateway
                .play_events_until(target_us.min(self.wall_us()) + LOOKAHEAD_US);
            for notice in self.ports.follow(&mut self.gateway).await {
                self.print_notice(&notice);
            }
            self.send();
            self.check_limits();
        }
        self.gateway.finish()
    }

    /// Passes the responses of the gateway to their sockets, and closes the connections that it has ended.
    fn send(&mut self) {
        for (id, outgoing) in self.gateway.take_outgoing() {
            let Some(handle) = self.sockets.get(&id) else { continue };
            match outgoing {
                // A request without a response still frees its place among the requests in flight.
                Outgoing::Nothing => handle.release_permit(),
                Outgoing::Response(frame) => {
                    if let Err(why) = handle.send(frame) {
                        self.gateway.close(id, Some(why));
                    }
                }
                Outgoing::Close(why) => {
                    let peer = handle.peer;
                    self.sockets.remove(&id);
                    if let Some(why) = why {
                        self.print_notice(&format!("closed the connection of {peer}: {why}"));
                    }
                }
            }
        }
    }

    /// Tells the user when writes begin or cease to be refused at a resource limit. Once in each `ROUND_US`, also
    /// measures the memory and renews the allowance of notices.
    fn check_limits(&mut self) {
        if self.gateway.refusal() != self.told_refusal.as_deref() {
            self.told_refusal = self.gateway.refusal().map(str::to_owned);
            self.print_notice(self.told_refusal.clone().as_deref().unwrap_or("writes are taken again"));
        }
        if now_us() >= self.next_round_us {
            self.next_round_us = now_us() + ROUND_US;
            self.notices = 0;
            // If the system does not report its memory, the limit never applies.
            let used = memory_stats::memory_stats().map_or(0, |stats| stats.physical_mem as u64);
            self.gateway.set_memory(used);
            // Flush regularly, so that a killed server leaves a journal that can be replayed.
            self.gateway.storage.journal.flush();
            self.ports
                .set_short_of_memory(used >= self.gateway.storage.limits.memory_bytes);
        }
    }

    fn print_notice(&mut self, notice: &str) {
        use std::io::Write as _;
        self.notices += 1;
        if self.notices <= 10 {
            // A closed standard error must not end the server.
            _ = writeln!(std::io::stderr(), "partitura: {notice}");
        }
    }
}
