//! Which consumer gets which message, for each type of subscription.

use super::hash_ring::{HashRing, StickyHash};
use super::ledgers::MessageId;
use super::{BrokerNotice, Delivery, PulsarSubscription, PulsarTopic};
use crate::base::Micros;

/// A shared subscription gives a consumer at most this many messages in one turn.
const ROUND_ROBIN_BATCH: usize = 20;
/// The maximum number of messages that `key_shared` skips because their consumer cannot take them.
const LOOK_AHEAD: usize = 2_000;
/// A new active consumer of a failover subscription waits this long (`activeConsumerFailoverDelayTimeMillis`).
const FAILOVER_DELAY_US: Micros = 1_000_000;

impl<T: Copy> PulsarTopic<T> {
    /// Whether the subscription is `shared` or `key_shared`. Only these support delayed delivery and the redelivery of
    /// a single message.
    pub(super) fn is_shared(&self) -> bool {
        matches!(
            self.subscription,
            PulsarSubscription::Shared | PulsarSubscription::KeyShared
        )
    }

    /// Recomputes the active consumer or the owners of the keys, after a consumer has joined or left.
    pub(super) fn reassign(&mut self, now: Micros) {
        if self.consumers.is_empty() {
            // The broker keeps the redelivery counts only while there is a consumer.
            self.redeliveries.clear();
        }
        // With one active consumer, the topic's only partition goes to the first consumer by name
        // (`AbstractDispatcherSingleActiveConsumer`).
        let first = self.consumers.iter().min_by_key(|one| &one.name).map(|one| one.id);
        match self.subscription {
            PulsarSubscription::Shared => {}
            PulsarSubscription::KeyShared => {
                // Keys may have new owners, so the messages that their old owners could not take are tried again.
                self.ring = HashRing::new(self.consumers.iter().map(|one| (one.id, one.name.as_str())));
                self.retry_skipped();
            }
            PulsarSubscription::Failover if first != self.active => {
                self.active = first;
                // Nothing is delivered for a while. Then the new consumer starts at the oldest unacknowledged message.
                self.rewinds_us.get_or_insert(now + FAILOVER_DELAY_US);
            }
            PulsarSubscription::Failover | PulsarSubscription::Exclusive => self.active = first,
        }
    }

    /// Sends all messages that the rules allow.
    pub(super) fn dispatch(&mut self, now: Micros) {
        if self.rewinds_us.is_some() || self.outage.is_some() {
            return;
        }
        match self.subscription {
            PulsarSubscription::Shared => self.dispatch_in_turn(now),
            PulsarSubscription::KeyShared => self.dispatch_by_key(now),
            PulsarSubscription::Exclusive | PulsarSubscription::Failover => {
                if let Some(index) = self.active.and_then(|active| self.index_of(active)) {
                    self.send_up_to(usize::MAX, index, now);
                }
            }
        }
    }

    fn dispatch_in_turn(&mut self, now: Micros) {
        let count = self.consumers.len();
        loop {
            let first = if self.turn < count { self.turn } else { 0 };
            let mut indexes = (first..count).chain(0..first);
            match indexes.find(|index| self.consumers[*index].permits() > 0) {
                Some(index) if self.send_up_to(ROUND_ROBIN_BATCH, index, now) > 0 => self.turn = index + 1,
                _ => return,
            }
        }
    }

    /// Sends each message to the owner of its key, but only once no other consumer holds a message with that key
    /// (PIP-379).
    fn dispatch_by_key(&mut self, now: Micros) {
        while self.skipped.len() < LOOK_AHEAD
            && let Some((id, hash)) = self.next_due(now)
        {
            let is_drained = |owner: &usize| self.holders.get(&hash).is_none_or(|(holder, _)| holder == owner);
            let owner = self.ring.owner(hash).filter(is_drained);
            match owner.and_then(|owner| self.index_of(owner)) {
                Some(index) if self.consumers[index].permits() > 0 => self.send(id, index),
                _ => self.skipped.push(id),
            }
        }
    }

    /// Makes the skipped messages of `key_shared` ready again. Until then their keys stay blocked, so no later message
    /// overtakes them.
    pub(super) fn retry_skipped(&mut self) {
        self.ready.extend(self.skipped.drain(..));
    }

    /// Takes the oldest message that may be delivered now.
    fn next_due(&mut self, now: Micros) -> Option<(MessageId, StickyHash)> {
        loop {
            let id = self.ready.pop_first()?;
            match self.ledgers.unacked.get(&id) {
                Some(entry) if entry.due_us > now => _ = self.delayed.insert((entry.due_us, id)),
                Some(entry) => return Some((id, entry.hash)),
                None => {}
            }
        }
    }

    /// Sends at most `max_messages` messages to the consumer at `index`, as far as its permits allow. Returns how many
    /// were sent.
    fn send_up_to(&mut self, max_messages: usize, index: usize, now: Micros) -> usize {
        let max_messages = max_messages.min(self.consumers[index].permits());
        let mut sent = 0;
        while sent < max_messages
            && let Some((id, _)) = self.next_due(now)
        {
            self.send(id, index);
            sent += 1;
        }
        sent
    }

    /// Delivers a message to the consumer at `index`, unless it was acknowledged meanwhile.
    fn send(&mut self, id: MessageId, index: usize) {
        let Some(entry) = self.ledgers.unacked.get(&id) else {
            return;
        };
        let consumer = &mut self.consumers[index];
        self.pending.insert(id, consumer.id);
        if self.subscription == PulsarSubscription::KeyShared {
            // No other consumer gets this key while this one holds unacknowledged messages of it.
            let (_, held) = self.holders.entry(entry.hash).or_insert((consumer.id, 0));
            *held += 1;
        }
        consumer.receiver_queue.push_back(Delivery {
            body: entry.body,
            tag: id,
            // Only RabbitMQ has this flag. Pulsar reports a redelivery count instead.
            is_redelivered: false,
            count: self.redeliveries.get(&id).copied().unwrap_or(0),
        });
    }

    /// Ends the delivery of a message. Returns its content, if a consumer had it.
    pub(super) fn release(&mut self, id: MessageId) -> Option<T> {
        self.pending.remove(&id)?;
        let entry = *self.ledgers.unacked.get(&id)?;
        // With `key_shared`, a consumer holds a key while it has unacknowledged messages of it, even if the ring has
        // given the key to another consumer.
        if let Some((holder, count)) = self.holders.get_mut(&entry.hash) {
            *count -= 1;
            if *count == 0 {
                let holder = *holder;
                self.holders.remove(&entry.hash);
                // The previous owner has drained this key, so the new owner may now get its skipped messages.
                if self.ring.owner(entry.hash) != Some(holder) {
                    self.retry_skipped();
                }
            }
        }
        Some(entry.body)
    }

    pub(super) fn take_back(&mut self, id: MessageId, why: &'static str) {
        if let Some(body) = self.release(id) {
            self.notices.push(BrokerNotice::Returned(body, why));
            self.ready.insert(id);
        }
    }

    /// Requeues the unacknowledged messages of one consumer, or of all for `None`.
    pub(super) fn take_back_all(&mut self, consumer: Option<usize>, why: &'static str) {
        let held = self
            .pending
            .iter()
            .filter(|(_, holder)| consumer.is_none_or(|one| one == **holder));
        let ids: Vec<MessageId> = held.map(|(id, _)| *id).collect();
        for id in ids {
            self.take_back(id, why);
        }
    }
}
