//! One topic of Apache Pulsar 5.0, with one partition and one subscription. Its producer makes no batches.

mod client;
mod dispatch;
mod hash_ring;
mod ledgers;

use super::rules::{
    BrokerNotice, CONSUMER_IS_GONE, CONSUMER_REJECTS, ConsumerBusy, Delivery, DeliveryRules, DeliveryTag, KeepAlive,
    Publication, Subscriber,
};
use super::{OtherBrokersConfig, PulsarSubscription};
use crate::base::Micros;
use client::{PulsarConsumer, SEND_TIMEOUT_US, reconnect_us};
use hash_ring::{HashRing, StickyHash, sticky_hash};
use ledgers::{LedgerEntry, Ledgers, MessageId};
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

/// After this time another broker takes the topic of a dead one (`metadataStoreSessionTimeoutMillis`).
const SESSION_US: Micros = 30_000_000;
/// The broker sends a ping every 30 s, and closes a connection whose last ping has no answer.
const KEEP_ALIVE: KeepAlive = KeepAlive {
    interval_us: 30_000_000,
    checks: 2,
};

/// An outage of a Pulsar topic, from the death of its broker until the clients have reconnected to the next one.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct PulsarOutage {
    /// The time at which the next broker takes over the topic; `None` once it has.
    pub takeover_us: Option<Micros>,
    /// The time at which the clients reconnect to the next broker.
    pub reconnect_us: Micros,
}

/// A topic of Pulsar with its subscription.
#[derive(Debug, Clone)]
pub struct PulsarTopic<T> {
    subscription: PulsarSubscription,
    nack_delay_us: Micros,
    ledgers: Ledgers<T>,
    /// The messages to deliver. Like `skipped` and `delayed`, this may still contain one that was acknowledged
    /// meanwhile.
    ready: BTreeSet<MessageId>,
    /// With `key_shared`, the messages that were skipped because the owner of their key could not take them.
    skipped: Vec<MessageId>,
    /// The messages whose delivery delay is not over, ordered by the end of the delay.
    delayed: BTreeSet<(Micros, MessageId)>,
    /// Delivered messages, each with its consumer.
    pending: BTreeMap<MessageId, usize>,
    /// With `key_shared`, the consumer that holds unacknowledged messages of each key hash, and how many it holds.
    holders: BTreeMap<StickyHash, (usize, u32)>,
    /// The redelivery count of each message that was negatively acknowledged. The broker keeps it only in memory, and
    /// only while there is a consumer.
    redeliveries: BTreeMap<MessageId, u32>,
    /// The connected consumers, in the order in which they subscribed.
    consumers: Vec<PulsarConsumer<T>>,
    /// With `shared`, the index of the next consumer in the round robin.
    turn: usize,
    ring: HashRing,
    /// `exclusive` and `failover`: the consumer that gets all messages.
    active: Option<usize>,
    /// Nothing is delivered until this time. Then the delivery begins again at the oldest unacknowledged message.
    rewinds_us: Option<Micros>,
    outage: Option<PulsarOutage>,
    /// Messages that wait in the producer during an outage, each with the time of its send.
    unsent: Vec<(Micros, LedgerEntry<T>)>,
    notices: Vec<BrokerNotice<T>>,
}

impl<T: Copy> PulsarTopic<T> {
    /// An empty topic with the settings `pulsar.*`. Without a type, the subscription is exclusive.
    #[must_use]
    pub fn new(config: &OtherBrokersConfig) -> Self {
        Self {
            subscription: config.pulsar.unwrap_or(PulsarSubscription::Exclusive),
            nack_delay_us: config.negative_ack_delay_us,
            ledgers: Ledgers::new(config.has_retention),
            ready: BTreeSet::new(),
            skipped: Vec::new(),
            delayed: BTreeSet::new(),
            pending: BTreeMap::new(),
            holders: BTreeMap::new(),
            redeliveries: BTreeMap::new(),
            consumers: Vec::new(),
            turn: 0,
            ring: HashRing::default(),
            active: None,
            rewinds_us: None,
            outage: None,
            unsent: Vec::new(),
            notices: Vec::new(),
        }
    }

    /// Moves the topic gracefully to another broker, which closes its ledger and the clients' connections.
    pub fn unload(&mut self, now: Micros) {
        self.ledgers.close_ledger(now);
        self.close_connections("its topic has moved", now);
    }

    /// Kills the topic's broker, which begins an outage. Messages and acknowledgements are in BookKeeper, so the next
    /// broker copies nothing.
    pub(crate) fn lose_broker(&mut self, now: Micros) {
        self.close_connections("its broker is gone", now);
        self.outage = Some(PulsarOutage {
            takeover_us: Some(now + SESSION_US),
            reconnect_us: now + reconnect_us(SESSION_US),
        });
    }

    /// A consumer seeks to the earliest message, which moves the whole subscription. Returns the number of messages
    /// that are still stored.
    pub fn rewind(&mut self, now: Micros) -> usize {
        self.close_connections("its subscription goes back", now);
        self.ledgers.forget_acks();
        self.skipped.clear();
        self.delayed.clear();
        self.ready.clear();
        self.ready.extend(self.ledgers.unacked.keys().copied());
        self.ready.len()
    }

    /// The current outage of the topic, if there is one.
    pub fn outage(&self) -> Option<PulsarOutage> {
        self.outage
    }

    /// The ids of the messages in BookKeeper.
    pub fn stored(&self) -> Range<u64> {
        self.ledgers.ids()
    }

    /// The id of the oldest unacknowledged message, or of the next message to be written if all are acknowledged.
    pub fn first_unacked(&self) -> u64 {
        self.ledgers.first_unacked()
    }

    /// Returns a message in BookKeeper and whether it is acknowledged, or `None` if it is not stored.
    pub fn message(&self, id: u64) -> Option<(&T, bool)> {
        self.ledgers.get(id)
    }

    /// The messages that wait in the producer during an outage, the oldest first.
    pub fn unsent(&self) -> impl ExactSizeIterator<Item = &T> {
        self.unsent.iter().map(|(_, entry)| &entry.body)
    }

    /// Closes all connections, and requeues the delivered messages. The clients reconnect by themselves, with empty
    /// receiver queues.
    fn close_connections(&mut self, why: &'static str, now: Micros) {
        self.take_back_all(None, why);
        self.retry_skipped();
        self.redeliveries.clear();
        self.consumers.iter_mut().for_each(PulsarConsumer::clear_queue);
        self.turn = 0;
        self.rewinds_us = self.rewinds_us.max(Some(now + reconnect_us(0)));
    }

    fn index_of(&self, consumer: usize) -> Option<usize> {
        self.consumers.iter().position(|one| one.id == consumer)
    }

    fn store(&mut self, entry: LedgerEntry<T>, now: Micros) {
        let id = self.ledgers.append(entry, now);
        self.ready.insert(id);
    }

    /// Redelivers a message when the delay of its negative acknowledgement is over. Only a shared subscription can
    /// redeliver a single message. With the others, the client requests all unacknowledged ones again
    /// (`ConsumerImpl.redeliverUnacknowledgedMessages`).
    fn redeliver(&mut self, index: usize, id: MessageId) {
        let consumer = self.consumers[index].id;
        if !self.is_shared() {
            self.consumers[index].clear_queue();
            if self.active == Some(consumer) {
                self.take_back(id, CONSUMER_REJECTS);
                self.take_back_all(None, "its consumer rejects another message");
            }
        } else if self.pending.get(&id) == Some(&consumer) {
            *self.redeliveries.entry(id).or_default() += 1;
            self.take_back(id, CONSUMER_REJECTS);
        }
    }

    fn send_deadline(&self) -> Option<Micros> {
        self.unsent.first().map(|(sent_us, _)| sent_us + SEND_TIMEOUT_US)
    }

    /// Applies what is due while the topic's broker is down: the producer's sends time out, the next broker takes over,
    /// and the clients reconnect and send what has waited.
    fn advance_outage(&mut self, now: Micros) {
        // When the oldest waiting message times out, all that wait fail with it.
        if self.send_deadline().is_some_and(|deadline| deadline <= now) {
            let failed = self.unsent.drain(..).map(|(_, entry)| entry.body);
            let why = "its send has timed out";
            self.notices.extend(failed.map(|body| BrokerNotice::Dropped(body, why)));
        }
        if let Some(outage) = &mut self.outage
            && outage.takeover_us.take_if(|at| *at <= now).is_some()
        {
            // Pulsar stores a topic as a series of ledgers. The next broker closes the open one.
            self.ledgers.close_ledger(now);
            self.notices.push(BrokerNotice::TakenOver);
        }
        if self.outage.take_if(|outage| outage.reconnect_us <= now).is_some() {
            self.notices.push(BrokerNotice::Reconnected);
            for (_, entry) in std::mem::take(&mut self.unsent) {
                self.store(entry, now);
            }
        }
    }
}

impl<T: Copy> DeliveryRules<T> for PulsarTopic<T> {
    fn publish(&mut self, message: Publication<T>, now: Micros) {
        let entry = LedgerEntry {
            body: message.body,
            hash: sticky_hash(message.key),
            due_us: if self.is_shared() { now + message.delay_us } else { now },
        };
        if self.outage.is_some() {
            self.unsent.push((now, entry));
        } else {
            self.store(entry, now);
            self.dispatch(now);
        }
    }

    fn subscribe(&mut self, subscriber: Subscriber, now: Micros) -> Result<(), ConsumerBusy> {
        self.disconnect(subscriber.id, now);
        if self.subscription == PulsarSubscription::Exclusive && !self.consumers.is_empty() {
            return Err(ConsumerBusy);
        }
        self.consumers.push(PulsarConsumer::new(subscriber));
        self.reassign(now);
        self.dispatch(now);
        Ok(())
    }

    fn disconnect(&mut self, consumer: usize, now: Micros) {
        if let Some(index) = self.index_of(consumer) {
            self.consumers.remove(index);
            self.take_back_all(Some(consumer), CONSUMER_IS_GONE);
            self.reassign(now);
            self.dispatch(now);
        }
    }

    fn receive(&mut self, consumer: usize, now: Micros) -> Option<Delivery<T>> {
        let consumer = self.consumers.iter_mut().find(|one| one.id == consumer)?;
        let was_full = consumer.permits() == 0;
        let delivery = consumer.receive()?;
        if was_full && consumer.permits() > 0 {
            self.retry_skipped();
            self.dispatch(now);
        }
        Some(delivery)
    }

    /// The acknowledgement counts also if another consumer has the message by now.
    fn ack(&mut self, consumer: usize, id: DeliveryTag, now: Micros) {
        if self.outage.is_none() && self.index_of(consumer).is_some() {
            self.release(id);
            self.redeliveries.remove(&id);
            self.ledgers.ack(id);
            self.dispatch(now);
        }
    }

    fn nack(&mut self, consumer: usize, id: DeliveryTag, now: Micros) {
        if let Some(index) = self.index_of(consumer) {
            self.consumers[index].nack(id, now + self.nack_delay_us);
        }
    }

    /// Applies the outage, failover, redeliveries and delays that are due, and then delivers the ready messages.
    fn advance(&mut self, now: Micros) {
        self.advance_outage(now);
        // After a failover or a reconnect, delivery pauses until `rewinds_us`. Then the unacknowledged messages of all
        // consumers (`None`) are requeued.
        if self.rewinds_us.take_if(|at| *at <= now).is_some() {
            // The consumer that was active keeps its receiver queue. So both may process a message.
            self.take_back_all(None, "another consumer is active now");
        }
        for index in 0..self.consumers.len() {
            // A negatively acknowledged message is redelivered after its delay.
            while let Some((_, id)) = self.consumers[index].nacks.pop_front_if(|(due, _)| *due <= now) {
                self.redeliver(index, id);
            }
        }
        while let Some(&(_, id)) = self.delayed.first().filter(|(due, _)| *due <= now) {
            self.delayed.pop_first();
            self.ready.insert(id);
        }
        self.dispatch(now);
    }

    fn deadline(&self) -> Option<Micros> {
        let nacks = self.consumers.iter().filter_map(|one| one.nacks.front());
        let messages = nacks.chain(self.delayed.first()).map(|(due, _)| *due);
        let outage = self.outage.map(|one| one.takeover_us.unwrap_or(one.reconnect_us));
        let others = [self.rewinds_us, self.send_deadline(), outage];
        messages.chain(others.into_iter().flatten()).min()
    }

    fn take_notices(&mut self) -> Vec<BrokerNotice<T>> {
        std::mem::take(&mut self.notices)
    }

    fn keep_alive(&self) -> Option<KeepAlive> {
        Some(KEEP_ALIVE)
    }

    fn waiting(&self) -> usize {
        self.ledgers.unacked.len() + self.unsent.len()
    }

    fn in_flight(&self) -> usize {
        self.pending.len()
    }

    fn buffered(&self, consumer: usize) -> usize {
        let index = self.index_of(consumer);
        index.map_or(0, |index| self.consumers[index].receiver_queue.len())
    }

    fn buffer(&self, consumer: usize) -> Box<dyn Iterator<Item = &T> + '_> {
        let indexes = self.index_of(consumer).into_iter();
        let deliveries = indexes.flat_map(|index| &self.consumers[index].receiver_queue);
        Box::new(deliveries.map(|delivery| &delivery.body))
    }

    fn hidden(&self) -> Box<dyn Iterator<Item = (DeliveryTag, &T, Micros)> + '_> {
        let nacks = self.consumers.iter().flat_map(|consumer| &consumer.nacks);
        Box::new(nacks.filter_map(|(due_us, id)| Some((*id, &self.ledgers.unacked.get(id)?.body, *due_us))))
    }

    fn queued(&self) -> Box<dyn Iterator<Item = &T> + '_> {
        let stored = self.ledgers.unacked.iter();
        let stored = stored
            .filter(|(id, _)| !self.pending.contains_key(*id))
            .map(|(_, entry)| entry);
        let entries = stored.chain(self.unsent.iter().map(|(_, entry)| entry));
        Box::new(entries.map(|entry| &entry.body))
    }
}
