//! The rules for which parts of a design can be connected, with the reason when two cannot.

use super::{Board, Edit, PartId, PartKind};
use partitura_run::Plan;
use tiny_sort::stable::sort_by_key;

/// A directed edge of the board, along which records flow from one part to another.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Connection {
    /// The start of the arrow on the design board: the component that writes, or the topic that is read.
    pub from: PartId,
    /// The end of the arrow on the design board: the component that reads, or the topic or database that is written.
    pub to: PartId,
}

/// The input or output side of a part.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Direction {
    /// The side on which records enter the part.
    In,
    /// The side on which records leave the part.
    Out,
}

impl Direction {
    /// Returns the label for this side of a part, such as `Reads`, which precedes the name of the connected part.
    /// `None` if that kind of part has no such side.
    #[must_use]
    pub fn verb(self, kind: PartKind) -> Option<&'static str> {
        match (kind, self) {
            (PartKind::Producers | PartKind::Service, Self::In) | (PartKind::Database, Self::Out) => None,
            (PartKind::Topic | PartKind::Database, Self::In) => Some("Written by"),
            (PartKind::Topic, Self::Out) => Some("Read by"),
            (_, Self::In) => Some("Reads"),
            (_, Self::Out) => Some("Writes"),
        }
    }

    /// Returns the connection between `own` and `other` on this side of `own`.
    #[must_use]
    pub fn connection(self, own: &PartId, other: &PartId) -> Connection {
        let (from, to) = if self == Self::In { (other, own) } else { (own, other) };
        Connection {
            from: from.clone(),
            to: to.clone(),
        }
    }
}

/// A candidate for a connection to a part, with the edit that connects it or the reason why that is impossible.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ConnectionCandidate {
    /// The part at the other end of the connection.
    pub part: PartId,
    /// The edit that connects the two parts. `None` if they cannot be connected.
    pub edit: Option<Edit>,
    /// The reason why the connection is impossible, or the connections that it replaces. Otherwise empty.
    pub note: String,
}

impl ConnectionCandidate {
    /// Returns every other part as a candidate for the `direction` side of part `id`, the possible ones first. Each
    /// connection is tested with the engine's validation.
    #[must_use]
    pub fn all(plan: &Plan, id: &PartId, direction: Direction) -> Vec<Self> {
        let board = Board::from_plan(plan).unwrap_or_default();
        let others = board.parts.iter().map(|part| &part.id).filter(|other| *other != id);
        let offer = |other: &PartId| {
            let (edit, note) = match Self::way_to_connect(plan, &board, &direction.connection(id, other)) {
                Ok((edit, note)) => (Some(edit), note),
                Err(why) => (None, why),
            };
            Self {
                part: other.clone(),
                edit,
                note,
            }
        };
        let mut offers: Vec<Self> = others.map(offer).collect();
        sort_by_key(&mut offers, |offer| offer.edit.is_none());
        offers
    }

    /// Returns the edit that adds `wanted` and a note on what it replaces, or the reason why it is impossible. If a
    /// group can have only one input, the new input replaces the old one.
    fn way_to_connect(plan: &Plan, board: &Board, wanted: &Connection) -> Result<(Edit, String), String> {
        if board.connections.contains(wanted) {
            return Err("They are connected already.".to_owned());
        }

        let connect_replacing = |replaced: Vec<Connection>| {
            let arrow = |Connection { from, to }: &Connection| format!("{} → {}", from.name, to.name);
            let note = if replaced.is_empty() {
                String::new()
            } else {
                let arrows: Vec<String> = replaced.iter().map(arrow).collect();
                format!("In place of {}.", arrows.join(" and "))
            };
            let edit = Edit::Connect(wanted.clone(), replaced);
            // The new plan is not needed, only whether it is valid.
            edit.applied_to(plan).map(|_| (edit, note))
        };

        // First replace only the connections that cannot coexist with the new one. If that fails, try replacing the
        // only input of a group. If both fail, report the first error.
        let existing = || board.connections.iter().cloned();
        let conflicts = existing().filter(|other| wanted.excludes(other)).collect();
        connect_replacing(conflicts).or_else(|error| {
            let inputs: Vec<Connection> = existing().filter(|other| other.to == wanted.to).collect();
            if wanted.to.is_group() && inputs.len() == 1 {
                connect_replacing(inputs).map_err(|_| error)
            } else {
                Err(error)
            }
        })
    }
}

impl Connection {
    /// Whether the two connections conflict. A source writes only one topic, a database has only one group, and a group
    /// has only one database.
    fn excludes(&self, other: &Self) -> bool {
        let are_of_databases = self.to.kind == PartKind::Database && other.to.kind == PartKind::Database;
        self.from == other.from && (self.from.is_source() || are_of_databases)
            || are_of_databases && self.to == other.to
    }
}

impl Board {
    /// Checks that `connection` can be added. The error is a sentence for the user.
    pub(super) fn check_connection(&self, connection: &Connection) -> Result<(), String> {
        use PartKind::{Consumers, Database, Producers, Service, StreamStep, Topic};
        let Connection { from, to } = connection;
        if let Some(missing) = [from, to].into_iter().find(|id| self.part(id).is_none()) {
            return Err(format!("There is no part “{}”.", missing.name));
        }
        let why = match (from.kind, to.kind) {
            (Database, _) => "Nothing reads a database here.",
            (_, Producers | Service) => "Records begin there. It reads nothing.",
            (Producers | Service, Consumers | StreamStep | Database) => "Producers write only to topics.",
            (Topic, Topic) => "A topic passes nothing on. Put a stream step between them.",
            (Topic, Database) => "A database does not read Kafka. Put consumers between them.",
            (Consumers | StreamStep, Consumers | StreamStep) => {
                "Applications talk through a topic. Put one between them."
            }
            (StreamStep, Database) => "A stream step writes topics. Let consumers carry its results to the database.",
            (Producers | Service, Topic) if self.inputs(to).any(PartId::is_source) => {
                "This topic has its producers. Raise their rate, or let an application write it."
            }
            _ if self.reaches(to, from) => "The records would go round in a circle.",
            _ if self.connections.contains(connection) => "They are connected already.",
            _ if self.connections.iter().any(|other| connection.excludes(other)) => "One of them has its connection.",
            _ => return Ok(()),
        };
        Err(why.to_owned())
    }
}
