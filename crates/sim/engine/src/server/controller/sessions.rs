//! Sessions of the brokers (`BrokerHeartbeatManager`, `BrokerHeartbeatTracker`).
//!
//! Only the active controller has them, in memory. After a failover every broker gets a new session.

use crate::base::{BrokerEpoch, BrokerId, EventId, MetadataOffset, Micros, ShortMap};

/// A broker's heartbeat session at the active controller.
#[derive(Debug, Clone, Copy)]
pub(super) struct Session {
    /// The broker epoch that the session belongs to.
    epoch: BrokerEpoch,
    pub(super) heard_us: Micros,
    /// The event of the last heartbeat.
    pub(super) heard_by: EventId,
    /// Next metadata offset that the broker will apply; 0 before its first heartbeat.
    pub(super) metadata_offset: MetadataOffset,
    /// Set during a controlled shutdown: the broker may stop once all others have applied the log up to this offset.
    pub(super) shut_down_at: Option<MetadataOffset>,
}

#[derive(Debug, Clone, Default)]
pub(super) struct Sessions {
    by_broker: ShortMap<BrokerId, Session>,
}

impl Sessions {
    /// Extends a session. A new broker epoch starts a new one.
    pub(super) fn touch(&mut self, broker: BrokerId, epoch: BrokerEpoch, now: Micros, heard_by: EventId) {
        let fresh = Session {
            epoch,
            heard_us: now,
            heard_by,
            metadata_offset: 0,
            shut_down_at: None,
        };
        let session = self.by_broker.or_insert_with(broker, || fresh);
        if session.epoch != epoch {
            *session = fresh;
        }
        session.heard_us = now;
        session.heard_by = heard_by;
    }

    pub(super) fn get(&self, broker: BrokerId) -> Option<&Session> {
        self.by_broker.get(&broker)
    }

    pub(super) fn get_mut(&mut self, broker: BrokerId) -> Option<&mut Session> {
        self.by_broker.get_mut(&broker)
    }

    /// Whether the session of this broker epoch is open (`hasValidSession`).
    pub(super) fn is_valid(&self, broker: BrokerId, epoch: BrokerEpoch, now: Micros, timeout_us: Micros) -> bool {
        let session = self.by_broker.get(&broker).filter(|session| session.epoch == epoch);
        session.is_some_and(|session| now < session.heard_us + timeout_us)
    }

    /// Removes and returns the session with the oldest heartbeat, if that session has expired.
    pub(super) fn take_expired(&mut self, now: Micros, timeout_us: Micros) -> Option<(BrokerId, Session)> {
        let (broker, session) = self.by_broker.iter().min_by_key(|(_, session)| session.heard_us)?;
        let broker = *broker;
        let session = *session;
        if now < session.heard_us + timeout_us {
            return None;
        }
        self.by_broker.remove(&broker);
        Some((broker, session))
    }

    /// Returns when the next session expires, or `None` if there are no sessions.
    pub(super) fn next_expiry(&self, timeout_us: Micros) -> Option<Micros> {
        self.by_broker
            .values()
            .map(|session| session.heard_us + timeout_us)
            .min()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const TIMEOUT: Micros = 9_000_000;

    #[test]
    fn the_session_with_the_oldest_heartbeat_expires_first() {
        let mut sessions = Sessions::default();
        sessions.touch(BrokerId(1), 0, 5, 0);
        sessions.touch(BrokerId(2), 1, 3, 0);
        sessions.touch(BrokerId(1), 0, 10, 7);
        assert_eq!(sessions.next_expiry(TIMEOUT), Some(3 + TIMEOUT));
        assert!(sessions.take_expired(2 + TIMEOUT, TIMEOUT).is_none());
        let order = [20 + TIMEOUT; 2].map(|now| sessions.take_expired(now, TIMEOUT).map(|(b, s)| (b.0, s.heard_by)));
        assert_eq!(order, [Some((2, 0)), Some((1, 7))]);
    }

    #[test]
    fn a_new_registration_starts_a_new_session() {
        let mut sessions = Sessions::default();
        sessions.touch(BrokerId(1), 0, 0, 0);
        assert!(sessions.is_valid(BrokerId(1), 0, TIMEOUT - 1, TIMEOUT));
        assert!(!sessions.is_valid(BrokerId(1), 0, TIMEOUT, TIMEOUT));
        assert!(!sessions.is_valid(BrokerId(1), 4, 1, TIMEOUT));
    }
}
