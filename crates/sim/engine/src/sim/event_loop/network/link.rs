//! One direction between two nodes: message delay, open connections, and messages held by a cut.

use crate::base::{EventId, Micros, NodeId, Random};
use crate::setup::LinkConfig;
use crate::sim::event_loop::processes::Incarnation;
use crate::wire::{Channel, Message};
use std::cmp::Ordering;
use std::collections::VecDeque;

/// Initial retransmission timeout of TCP, which doubles with each further loss (RFC 6298; Linux starts at 200 ms within
/// a data centre).
const RETRANSMISSION_US: Micros = 200_000;
/// The maximum number of times that one message can be lost and retransmitted.
const MAX_LOSSES: u32 = 5;

/// One direction between two nodes, with its own random stream. Messages stay in order, as with TCP.
#[derive(Debug, Clone)]
pub(crate) struct Link {
    config: LinkConfig,
    random: Random,
    last_arrival: Micros,
    /// The time at which the sender will have transmitted all earlier messages.
    free_at: Micros,
    /// Connections that the sender has opened, and that neither side has closed.
    pub(crate) open: Channels,
    /// Connections that the other side has closed, but the sender still considers open.
    pub(crate) stale: Channels,
    /// For each channel, the number of connections that the other side has closed without the sender having noticed
    /// yet. Responses on them are dropped.
    closed: [u16; 5],
    /// The total size of all messages that the link has carried.
    pub(crate) carried_bytes: u64,
    /// Current faults of the link; `None` for a healthy link.
    pub(crate) faults: Option<Box<LinkFaults>>,
}

/// The faults of a link.
#[derive(Debug, Clone, Default)]
pub(crate) struct LinkFaults {
    /// Whether the link is cut, so that no message gets through.
    pub(crate) is_cut: bool,
    /// Delay added to each message.
    pub(crate) delay_us: Micros,
    /// Messages lost, out of 1000.
    pub(crate) loss_permille: u16,
    /// The messages sent while the link is cut, in order. The queue is bounded, because a sender gives up after its
    /// timeout, and then removes the requests of a connection that the other side has never seen.
    held: VecDeque<Parcel>,
}

/// A message in flight.
#[derive(Debug, Clone)]
pub(crate) struct Parcel {
    pub(crate) from: NodeId,
    pub(crate) to: NodeId,
    pub(crate) message: Message,
    pub(crate) cause: EventId,
    pub(crate) sent: Micros,
    /// The receiver's incarnation at the time of sending.
    pub(crate) incarnation: Incarnation,
}

/// The sender and the receiver of a link. They are compared as one number, because the network looks up a link for each
/// message.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Direction {
    sort_key: u32,
    pub(crate) from: NodeId,
    pub(crate) to: NodeId,
}

impl Ord for Direction {
    fn cmp(&self, other: &Self) -> Ordering {
        self.sort_key.cmp(&other.sort_key)
    }
}

impl PartialOrd for Direction {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl Direction {
    pub(crate) fn new(from: NodeId, to: NodeId) -> Self {
        let sort_key = u32::from(from.sort_key()) << 16 | u32::from(to.sort_key());
        Self { sort_key, from, to }
    }
}

/// A set of connections from one node to another.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub(crate) struct Channels(u8);

impl Channels {
    const ALL: [Channel; 5] = [
        Channel::Data,
        Channel::Coordinator,
        Channel::Markers,
        Channel::Reader,
        Channel::DeadLetters,
    ];

    /// The index of a channel's bit; `None` for the connection of a real client, which the world tracks itself.
    fn index(channel: Channel) -> Option<usize> {
        match channel {
            Channel::Data => Some(0),
            Channel::Coordinator => Some(1),
            Channel::Markers => Some(2),
            Channel::Reader => Some(3),
            Channel::DeadLetters => Some(4),
            Channel::Socket(_) => None,
        }
    }

    fn bit(channel: Channel) -> u8 {
        Self::index(channel).map_or(0, |index| 1 << index)
    }

    pub(crate) fn contains(self, channel: Channel) -> bool {
        self.0 & Self::bit(channel) != 0
    }

    pub(crate) fn add(&mut self, channel: Channel) {
        self.0 |= Self::bit(channel);
    }

    pub(crate) fn add_all(&mut self, others: Self) {
        self.0 |= others.0;
    }

    pub(crate) fn remove(&mut self, channel: Channel) {
        self.0 &= !Self::bit(channel);
    }

    pub(crate) fn iter(self) -> impl Iterator<Item = Channel> {
        Self::ALL.into_iter().filter(move |channel| self.contains(*channel))
    }
}

impl Link {
    pub(crate) fn new(config: LinkConfig, random: Random) -> Self {
        Self {
            config,
            random,
            last_arrival: 0,
            free_at: 0,
            open: Channels::default(),
            stale: Channels::default(),
            closed: [0; 5],
            carried_bytes: 0,
            faults: None,
        }
    }

    /// Computes the arrival time of a message that leaves now: after earlier messages on this link, plus transmission
    /// time by size, latency, jitter, and the delay of faults.
    pub(crate) fn arrival(&mut self, now: Micros, bytes: u32) -> Micros {
        let config = &self.config;
        let transmission_us = u64::from(bytes) * 1_000_000 / config.bytes_per_s.max(1);
        self.free_at = self.free_at.max(now) + transmission_us;
        let jitter = self.random.below_u64(config.jitter_us + 1);
        let mut arrival = self.free_at + config.latency_us + jitter;
        if let Some(faults) = &self.faults {
            arrival += faults.detour(&mut self.random);
        }
        self.last_arrival = arrival.max(self.last_arrival);
        self.last_arrival
    }

    /// Records that the other side closed a connection: the sender's responses on it are dropped.
    pub(crate) fn closed(&mut self, channel: Channel) {
        if let Some(index) = Channels::index(channel) {
            self.closed[index] = self.closed[index].saturating_add(1);
        }
    }

    /// Records that the sender has noticed a closed connection, or never will.
    pub(crate) fn know_closed(&mut self, channel: Channel) {
        if let Some(index) = Channels::index(channel) {
            self.closed[index] = self.closed[index].saturating_sub(1);
        }
    }

    /// Clears the state of a dead sender: its next incarnation knows none of the connections.
    pub(crate) fn forget_all(&mut self) {
        self.open = Channels::default();
        self.stale = Channels::default();
        self.closed = [0; 5];
    }

    /// Returns whether the other side has closed the connection on which the sender responds.
    pub(crate) fn is_closed(&self, channel: Channel) -> bool {
        Channels::index(channel).is_some_and(|index| self.closed[index] > 0)
    }

    pub(crate) fn is_cut(&self) -> bool {
        self.faults.as_ref().is_some_and(|faults| faults.is_cut)
    }

    pub(crate) fn faults(&mut self) -> &mut LinkFaults {
        self.faults.get_or_insert_default()
    }

    /// Ends the faults. Returns the held messages in order, with their arrival times: TCP retransmits some time after
    /// the link works again.
    pub(crate) fn heal(&mut self, now: Micros) -> Vec<(Micros, Parcel)> {
        let held = self.faults.take().map_or_else(VecDeque::new, |faults| faults.held);
        if !held.is_empty() {
            self.free_at = self.free_at.max(now) + self.random.below_u64(RETRANSMISSION_US + 1);
        }
        let arrive = held.into_iter().map(|parcel| {
            let bytes = parcel.message.wire_bytes();
            (self.arrival(now, bytes), parcel)
        });
        arrive.collect()
    }
}

impl LinkFaults {
    /// The extra delay that the link's faults add to a message, in microseconds.
    fn detour(&self, random: &mut Random) -> Micros {
        let mut detour = self.delay_us;
        if self.loss_permille > 0 {
            let losses = (0..MAX_LOSSES).take_while(|_| random.below(1_000) < u32::from(self.loss_permille));
            detour += losses.map(|loss| RETRANSMISSION_US << loss).sum::<Micros>();
        }
        detour
    }

    /// The messages that wait for the cut to heal.
    pub(crate) fn held_messages(&self) -> impl Iterator<Item = &Message> {
        self.held.iter().map(|parcel| &parcel.message)
    }

    /// Holds a message until the cut is healed.
    pub(crate) fn hold(&mut self, parcel: Parcel) {
        self.held.push_back(parcel);
    }

    /// Closes a connection on the sender's side during a cut, and returns whether the other side needs a disconnect. If
    /// the sender opened the connection during the cut, the other side has never seen it: its requests are removed, and
    /// the result is `false`.
    pub(crate) fn give_up(&mut self, channel: Channel) -> bool {
        // A held disconnect has ended the connection that the other side knows. Any later one began during the cut.
        let closes = |parcel: &Parcel| matches!(parcel.message, Message::Disconnect(closed) if closed == channel);
        let Some(last_disconnect) = self.held.iter().rposition(closes) else {
            return true;
        };
        let mut index = 0;
        self.held.retain(|parcel| {
            let is_of_old_connection = index <= last_disconnect;
            index += 1;
            let is_request = matches!(&parcel.message, Message::Request(request) if request.channel == channel);
            is_of_old_connection || !is_request
        });
        false
    }

    /// Drops held responses on a connection that the client has closed.
    pub(crate) fn drop_responses(&mut self, channel: Channel) {
        self.held
            .retain(|parcel| !matches!(&parcel.message, Message::Response(response) if response.channel == channel));
    }

    /// Drops the held messages of a sender without power. The receiver must still learn which connections are gone.
    pub(crate) fn keep_only_disconnects(&mut self) {
        self.held
            .retain(|parcel| matches!(parcel.message, Message::Disconnect(_)));
    }

    /// Drops all held messages, because the receiver is dead.
    pub(crate) fn drop_held(&mut self) {
        self.held.clear();
    }

    #[cfg(test)]
    pub(crate) fn held(&self) -> usize {
        self.held.len()
    }
}
