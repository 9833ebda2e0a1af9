//! The mapping between the engine's broker numbers and the `node.id` that users see.

use super::{BrokerId, NodeId, into_message};

/// No broker has the requested `node.id`.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("there is no broker {id}, only {known}")]
pub struct UnknownBroker {
    id: u32,
    known: String,
}

into_message!(UnknownBroker);

/// The `node.id` of each broker, ascending. Brokers beyond the list continue from its last id, or from 1.
///
/// The engine identifies a broker by its index from 1 ([`BrokerId`]), so that a set of brokers fits into two bytes of
/// an event. Indexes have the same order as the ids, so the ids do not affect a run. Everything that a user reads or
/// writes has the `node.id`.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct BrokerIds(pub Vec<u32>);

impl BrokerIds {
    /// The default broker ids: 1, 2, 3 and so on.
    pub const PLAIN: &Self = &Self(Vec::new());

    /// The `node.id` of a broker.
    pub fn of(&self, broker: BrokerId) -> u32 {
        let listed = usize::from(broker.0).min(self.0.len());
        // Without a list, the ids continue from 0, so the first broker gets 1.
        let last = self.0[..listed].last().copied().unwrap_or(0);
        last + u32::from(broker.0) - listed as u32
    }

    /// Finds the broker with this `node.id` among the first `brokers`.
    ///
    /// # Errors
    ///
    /// Fails if none matches. The message lists the valid ids.
    pub fn find(&self, id: u32, brokers: u8) -> Result<BrokerId, UnknownBroker> {
        let mut all = (1..=brokers).map(BrokerId);
        let found = all.clone().find(|broker| self.of(*broker) == id);
        found.ok_or_else(|| UnknownBroker {
            id,
            known: self.list(&mut all),
        })
    }

    /// Brokers as Kafka's tools list them: `[3,1]`.
    pub fn list(&self, brokers: &mut dyn Iterator<Item = BrokerId>) -> String {
        let ids: Vec<String> = brokers.map(|broker| self.of(broker).to_string()).collect();
        format!("[{}]", ids.join(","))
    }

    /// A node as traces and actions name it: `b101`, `c2`.
    pub fn node(&self, node: NodeId) -> String {
        match node {
            NodeId::Broker(index) => format!("b{}", self.of(BrokerId(index))),
            _ => node.to_string(),
        }
    }
}
