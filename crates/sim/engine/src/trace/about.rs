//! Reads from the fields of a fact which record, broker and client it concerns.

use super::Fact;
use crate::base::{BrokerId, KeyId, NodeId};
use crate::text::FieldValue;

impl Fact {
    /// Returns the value of the field `name`, or `None` if the fact lacks it. A name such as `from-to` gives the
    /// brokers of the field `from` that are not in `to`.
    #[must_use]
    pub fn field(&self, name: &str) -> Option<FieldValue> {
        if let Some((all, others)) = name.split_once('-') {
            return match (self.field(all), self.field(others)) {
                (Some(FieldValue::Set(all)), Some(FieldValue::Set(others))) => Some(FieldValue::Set(
                    all.iter().filter(|broker| !others.contains(*broker)).collect(),
                )),
                _ => None,
            };
        }
        let mut found = None;
        self.fields(&mut |field, value| {
            if field == name {
                found = Some(value);
            }
        });
        found
    }

    /// The record that the fact concerns, as its subject (the entity that it is about) and its sequence number within
    /// the subject. `None` if the fact is not about one record.
    #[must_use]
    pub fn record(&self) -> Option<(KeyId, u32)> {
        match (self.field("subject"), self.field("sequence")) {
            (Some(FieldValue::Key(Some(subject))), Some(FieldValue::Number(sequence))) => {
                Some((subject, u32::try_from(sequence).ok()?))
            }
            _ => None,
        }
    }

    /// The broker that the fact concerns, if it is not the event's node.
    #[must_use]
    pub fn broker(&self) -> Option<BrokerId> {
        match *self {
            Self::LeaderElected { leader, .. } => Some(leader),
            Self::Commanded(command) => command.changed_broker(),
            _ => match self.field("broker") {
                Some(FieldValue::Broker(broker)) => Some(broker),
                _ => None,
            },
        }
    }

    /// The client that the fact concerns, if it is not the event's node.
    #[must_use]
    pub fn client(&self) -> Option<NodeId> {
        let field = ["consumer", "client", "member"]
            .into_iter()
            .find_map(|name| self.field(name));
        match field {
            Some(FieldValue::Node(client)) => Some(client),
            _ => None,
        }
    }
}
