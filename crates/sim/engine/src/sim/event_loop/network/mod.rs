//! The network: routes messages over links, and tracks open connections.

mod faults;
pub(crate) mod link;
#[cfg(test)]
mod tests;

use crate::base::{Micros, NodeId, Random, ShortMap};
use crate::setup::{LinkConfig, NetworkConfig, Setup};
use crate::wire::{Channel, Message};
pub use faults::CutView;
use faults::Faults;
pub(in crate::sim) use faults::Impairment;
use link::{Channels, Direction, Link, Parcel};
use tiny_sort::stable::sort;

/// The links between nodes. Each direction of each pair is its own link, with its own random stream.
#[derive(Debug, Clone)]
pub(crate) struct Network {
    parameters: LinkParameters,
    /// The link of each direction. The links are boxed, so that a lookup reads little memory.
    links: ShortMap<Direction, Box<Link>>,
}

/// The parameters of new links.
#[derive(Debug, Clone)]
struct LinkParameters {
    config: NetworkConfig,
    seed: u64,
    /// Number of controllers that share a process with the broker of the same number.
    combined: u8,
    faults: Faults,
}

/// The outcome of a message.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::sim) enum SendOutcome {
    /// The message arrives at this time.
    Arrives(Micros),
    /// The link is cut, so the message must be [held](Network::hold).
    Cut,
    /// The message is dropped: the other side has closed the connection.
    Dropped,
}

/// The latency and bandwidth of a link between two nodes of one process.
const WITHIN_A_PROCESS: LinkConfig = LinkConfig {
    latency_us: 10,
    jitter_us: 0,
    bytes_per_s: u64::MAX,
};

impl Network {
    pub(in crate::sim) fn new(setup: &Setup) -> Self {
        Self {
            parameters: LinkParameters {
                config: setup.network.clone(),
                seed: setup.seed,
                combined: if setup.combined { setup.controllers } else { 0 },
                faults: Faults::default(),
            },
            links: ShortMap::new(),
        }
    }

    /// Sends a message, and tracks open connections: a request opens one, and a disconnect closes it.
    pub(in crate::sim) fn send(
        &mut self,
        now: Micros,
        from: NodeId,
        to: NodeId,
        bytes: u32,
        message: &Message,
    ) -> SendOutcome {
        // The peer may still respond on the closed connection. Its link must drop those responses.
        if let Message::Disconnect(channel) = message {
            self.link(to, from).closed(*channel);
        }
        let link = self.link(from, to);
        match message {
            Message::Request(request) => {
                // The receiver has closed this connection, and the sender does not know yet.
                if link.stale.contains(request.channel) {
                    return SendOutcome::Dropped;
                }
                link.open.add(request.channel);
            }
            Message::Response(response) => {
                if link.is_closed(response.channel) {
                    return SendOutcome::Dropped;
                }
            }
            Message::Disconnect(channel) => {
                link.open.remove(*channel);
                link.stale.remove(*channel);
            }
            Message::Accepted(_) | Message::Work(_) => {}
        }
        if link.is_cut() {
            SendOutcome::Cut
        } else {
            link.carried_bytes += u64::from(bytes);
            SendOutcome::Arrives(link.arrival(now, bytes))
        }
    }

    /// Holds a message that was sent into a cut, or was already in flight there.
    pub(in crate::sim) fn hold(&mut self, parcel: Parcel) {
        self.link(parcel.from, parcel.to).faults().hold(parcel);
    }

    /// Holds a message that a live node sends into a cut. A disconnect on a connection that the other side has never
    /// seen is dropped instead. (If a process dies, [`Network::hold`] is used, because its peers' connections close as
    /// well.)
    #[cold]
    pub(in crate::sim) fn hold_or_give_up(&mut self, parcel: Parcel) {
        let from = parcel.from;
        let to = parcel.to;
        if let Message::Disconnect(channel) = parcel.message
            && !self.link(from, to).faults().give_up(channel)
        {
            self.link(to, from).know_closed(channel);
        } else {
            self.hold(parcel);
        }
    }

    /// Closes all connections of a node. Returns each peer that must get a disconnect, with the channel. Messages that
    /// the peers send before the disconnect arrives are dropped.
    pub(in crate::sim) fn close(&mut self, node: NodeId) -> Vec<(NodeId, Channel)> {
        let mut peers = Vec::new();
        for (Direction { from, to, .. }, link) in self.links.iter_mut() {
            if *from == node {
                peers.extend(link.open.iter().map(|channel| (*to, channel)));
                link.forget_all();
            } else if *to == node {
                peers.extend(link.open.iter().map(|channel| (*from, channel)));
                // The peer still takes these connections for open, until it gets the disconnect.
                link.stale.add_all(link.open);
                link.open = Channels::default();
                if let Some(faults) = &mut link.faults {
                    faults.drop_held();
                }
            }
        }
        sort(&mut peers);
        peers.dedup();
        peers
    }

    /// Refuses a request to a node that is not running. Returns whether the sender needs a disconnect: only the first
    /// refused request of a connection does.
    pub(in crate::sim) fn refuse(&mut self, from: NodeId, to: NodeId, channel: Channel) -> bool {
        let link = self.link(from, to);
        let is_open = link.open.contains(channel);
        if is_open {
            link.open.remove(channel);
            link.stale.add(channel);
        }
        is_open
    }

    /// Records that a disconnect reached a node that is no longer running.
    pub(in crate::sim) fn never_heard(&mut self, from: NodeId, to: NodeId, channel: Channel) {
        self.link(to, from).know_closed(channel);
    }

    /// Records that a node has received a disconnect.
    pub(in crate::sim) fn heard(&mut self, from: NodeId, to: NodeId, channel: Channel) {
        let back = self.link(to, from);
        back.know_closed(channel);
        back.stale.remove(channel);
        if let Some(faults) = &mut back.faults {
            faults.drop_responses(channel);
        }
    }

    /// Returns the sender and the receiver of each link, with the total bytes of the messages that it has carried.
    pub(crate) fn carried_bytes(&self) -> impl Iterator<Item = (NodeId, NodeId, u64)> {
        let links = self.links.iter();
        links.map(|(direction, link)| (direction.from, direction.to, link.carried_bytes))
    }

    /// Returns the messages from one node to another that wait for a cut to heal.
    pub(in crate::sim) fn held_messages(&self, from: NodeId, to: NodeId) -> impl Iterator<Item = &Message> {
        let link = self.links.get(&Direction::new(from, to));
        let faults = link.and_then(|link| link.faults.as_deref());
        faults.into_iter().flat_map(link::LinkFaults::held_messages)
    }

    fn link(&mut self, from: NodeId, to: NodeId) -> &mut Link {
        let parameters = &self.parameters;
        self.links
            .or_insert_with(Direction::new(from, to), || Box::new(parameters.link(from, to)))
    }
}

impl LinkParameters {
    #[cold]
    fn link(&self, from: NodeId, to: NodeId) -> Link {
        let random = Random::named(self.seed, &format!("link {from} {to}"));
        if self.is_within(from, to) {
            return Link::new(WITHIN_A_PROCESS, random);
        }
        let mut link = Link::new(self.config.between(from, to), random);
        self.faults.apply_to(from, to, &mut link);
        link
    }

    /// Returns whether both nodes run in one process.
    fn is_within(&self, from: NodeId, to: NodeId) -> bool {
        match (from, to) {
            (NodeId::Broker(b), NodeId::Controller(c)) | (NodeId::Controller(c), NodeId::Broker(b)) => {
                b == c && c <= self.combined
            }
            _ => false,
        }
    }
}

impl NetworkConfig {
    fn between(&self, from: NodeId, to: NodeId) -> LinkConfig {
        match (from, to) {
            (NodeId::Controller(_), _) | (_, NodeId::Controller(_)) => self.controller,
            (NodeId::Broker(_), NodeId::Broker(_)) => self.broker,
            _ => self.client,
        }
    }
}
