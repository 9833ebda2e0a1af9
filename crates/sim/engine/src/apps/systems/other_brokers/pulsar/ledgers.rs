//! The messages of a topic in BookKeeper. Pulsar deletes only whole ledgers, and never the open one.

use super::super::MAX_MESSAGES;
use super::hash_ring::StickyHash;
use crate::base::Micros;
use std::collections::{BTreeMap, VecDeque};
use std::ops::Range;

/// The number of messages at which a ledger is closed, once it is ten minutes old. A ledger that is four hours old is
/// closed at any size.
const FULL: u64 = 50_000;
const MIN_AGE_US: Micros = 600_000_000;
const MAX_AGE_US: Micros = 14_400_000_000;

/// The index of a message in the topic, starting at 0.
pub(super) type MessageId = u64;

#[derive(Debug, Clone, Copy)]
pub(super) struct LedgerEntry<T> {
    pub(super) body: T,
    pub(super) hash: StickyHash,
    /// The earliest time at which the message may be delivered.
    pub(super) due_us: Micros,
}

#[derive(Debug, Clone)]
pub(super) struct Ledgers<T> {
    has_retention: bool,
    pub(super) unacked: BTreeMap<MessageId, LedgerEntry<T>>,
    /// Acknowledged messages that are still stored.
    acked: BTreeMap<MessageId, LedgerEntry<T>>,
    /// The exclusive end id of each closed ledger that waits for deletion.
    closed: VecDeque<MessageId>,
    /// The id of the first message in the open ledger.
    open_from: MessageId,
    /// The time at which the open ledger was opened.
    opened_us: Micros,
    end: MessageId,
}

impl<T> Ledgers<T> {
    pub(super) fn new(has_retention: bool) -> Self {
        Self {
            has_retention,
            unacked: BTreeMap::new(),
            acked: BTreeMap::new(),
            closed: VecDeque::new(),
            open_from: 0,
            opened_us: 0,
            end: 0,
        }
    }

    pub(super) fn append(&mut self, entry: LedgerEntry<T>, now: Micros) -> MessageId {
        let entries = self.end - self.open_from;
        let age_us = now - self.opened_us;
        let is_full = entries >= FULL && age_us >= MIN_AGE_US;
        if is_full || age_us >= MAX_AGE_US {
            self.close_ledger(now);
        }
        self.unacked.insert(self.end, entry);
        self.end += 1;
        self.end - 1
    }

    pub(super) fn close_ledger(&mut self, now: Micros) {
        if !self.has_retention && self.end > self.open_from {
            self.closed.push_back(self.end);
        }
        self.open_from = self.end;
        self.opened_us = now;
        self.trim();
    }

    pub(super) fn ack(&mut self, id: MessageId) {
        self.acked.extend(self.unacked.remove_entry(&id));
        if self.acked.len() > MAX_MESSAGES {
            self.acked.pop_first();
        }
        self.trim();
    }

    pub(super) fn first_unacked(&self) -> MessageId {
        self.unacked.keys().next().copied().unwrap_or(self.end)
    }

    pub(super) fn ids(&self) -> Range<MessageId> {
        let first_acked = self.acked.keys().next().copied().unwrap_or(self.end);
        first_acked.min(self.first_unacked())..self.end
    }

    /// A stored message, and whether it is acknowledged.
    pub(super) fn get(&self, id: MessageId) -> Option<(&T, bool)> {
        let unacked = self.unacked.get(&id).map(|entry| (&entry.body, false));
        unacked.or_else(|| Some((&self.acked.get(&id)?.body, true)))
    }

    /// Deletes the closed ledgers before the oldest unacknowledged message.
    fn trim(&mut self) {
        let oldest = self.first_unacked();
        while let Some(end) = self.closed.pop_front_if(|end| *end <= oldest) {
            self.acked = self.acked.split_off(&end);
        }
    }

    /// Makes all stored messages unacknowledged again.
    pub(super) fn forget_acks(&mut self) {
        self.unacked.append(&mut self.acked);
    }
}
