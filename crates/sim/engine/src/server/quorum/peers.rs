//! Tracks the requests in flight to the other voters (`RequestManager`).

use crate::base::Micros;

/// The initial backoff after a failed request, which doubles with each failure: `reconnect.backoff.ms` of the quorum's
/// connections.
const BACKOFF_US: Micros = 50_000;
const BACKOFF_MAX_US: Micros = 500_000;

/// The request and backoff state of each other voter. At most one request is in flight to each.
#[derive(Debug, Clone)]
pub(super) struct RequestManager {
    others: Vec<(u8, Peer)>,
    correlation: u32,
}

#[derive(Debug, Clone, Copy, Default)]
struct Peer {
    in_flight: Option<InFlight>,
    retry_at: Micros,
    failures: u32,
}

#[derive(Debug, Clone, Copy)]
struct InFlight {
    correlation: u32,
    deadline_us: Micros,
}

impl RequestManager {
    pub(super) fn new(me: u8, voters: u8) -> Self {
        let others = (1..=voters).filter(|voter| *voter != me);
        Self {
            others: others.map(|voter| (voter, Peer::default())).collect(),
            correlation: 0,
        }
    }

    /// The other voters, ascending.
    pub(super) fn voters(&self) -> impl Iterator<Item = u8> {
        self.others.iter().map(|(voter, _)| *voter)
    }

    pub(super) fn contains(&self, voter: u8) -> bool {
        self.voters().any(|other| other == voter)
    }

    fn get(&mut self, voter: u8) -> Option<&mut Peer> {
        self.others
            .iter_mut()
            .find(|(other, _)| *other == voter)
            .map(|(_, peer)| peer)
    }

    /// Whether a request may be sent to the voter now.
    pub(super) fn is_ready(&self, voter: u8, now: Micros) -> bool {
        let mut others = self.others.iter();
        others.any(|(other, peer)| *other == voter && peer.in_flight.is_none() && peer.retry_at <= now)
    }

    /// Registers a request. Returns its correlation id.
    pub(super) fn sent(&mut self, voter: u8, deadline_us: Micros) -> u32 {
        self.correlation = self.correlation.wrapping_add(1);
        let correlation = self.correlation;
        if let Some(peer) = self.get(voter) {
            peer.in_flight = Some(InFlight {
                correlation,
                deadline_us,
            });
        }
        correlation
    }

    /// Handles a response. Returns `false` if it is not expected any more.
    pub(super) fn answered(&mut self, voter: u8, correlation: u32) -> bool {
        let Some(peer) = self.get(voter) else { return false };
        let awaited = peer.in_flight.is_some_and(|request| request.correlation == correlation);
        if awaited {
            *peer = Peer::default();
        }
        awaited
    }

    /// Backs off from the voter after a closed connection or an error response.
    pub(super) fn failed(&mut self, voter: u8, now: Micros) {
        if let Some(peer) = self.get(voter) {
            peer.in_flight = None;
            peer.retry_at = now + (BACKOFF_US << peer.failures.min(8)).min(BACKOFF_MAX_US);
            peer.failures += 1;
        }
    }

    /// Drops the requests in flight that have timed out.
    pub(super) fn expire(&mut self, now: Micros) {
        for (_, peer) in &mut self.others {
            if peer.in_flight.is_some_and(|request| request.deadline_us <= now) {
                peer.in_flight = None;
            }
        }
    }

    /// Drops all requests in flight and all backoffs, because a voter in a new state sends new requests.
    pub(super) fn forget(&mut self) {
        for (_, peer) in &mut self.others {
            *peer = Peer::default();
        }
    }

    /// Returns the next time at which a request times out or a backoff ends.
    pub(super) fn next_deadline(&self, now: Micros) -> Option<Micros> {
        let deadlines = self.others.iter().filter_map(|(_, peer)| match peer.in_flight {
            Some(request) => Some(request.deadline_us),
            None => (peer.retry_at > now).then_some(peer.retry_at),
        });
        deadlines.min()
    }
}
