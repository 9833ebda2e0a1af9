//! What can be connected, and why the rest cannot.

use super::{Board, Edit, PartId, PartKind};
use partitura_run::Plan;
use tiny_sort::stable::sort_by_key;

/// Records pass from one part to another.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Connection {
    /// The part that writes, or the topic that is read.
    pub from: PartId,
    /// The part that reads, or that is written.
    pub to: PartId,
}

/// A side of a part.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Direction {
    /// Where its records come from.
    In,
    /// Where they go.
    Out,
}

impl Direction {
    /// What a part does on that side, before the name of another part: `Reads`. `None` if it has no such side.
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

    /// The connection between a part and another one on that side of it.
    #[must_use]
    pub fn connection(self, own: &PartId, other: &PartId) -> Connection {
        let (from, to) = if self == Self::In { (other, own) } else { (own, other) };
        Connection {
            from: from.clone(),
            to: to.clone(),
        }
    }
}

/// Whether a part can be connected to another one.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Offer {
    /// The other part.
    pub part: PartId,
    /// The edit that connects them; `None` if that is impossible.
    pub edit: Option<Edit>,
    /// Why it is impossible, or what the connection replaces. Otherwise it is empty.
    pub note: String,
}

impl Offer {
    /// An offer for each other part on the board, the possible ones first. Each is tried with the engine's checks.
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

    /// A group that can have only one input gives up the one that it has.
    fn way_to_connect(plan: &Plan, board: &Board, wanted: &Connection) -> Result<(Edit, String), String> {
        if board.connections.contains(wanted) {
            return Err("They are connected already.".to_owned());
        }
        let tried = |replaced: Vec<Connection>| {
            let names = |Connection { from, to }: &Connection| format!("{} → {}", from.name, to.name);
            let note = match replaced.iter().map(names).collect::<Vec<_>>().join(" and ") {
                names if names.is_empty() => names,
                names => format!("In place of {names}."),
            };
            let edit = Edit::Connect(wanted.clone(), replaced);
            edit.applied_to(plan).map(|_| (edit, note))
        };
        let all = || board.connections.iter().cloned();
        tried(all().filter(|other| wanted.excludes(other)).collect()).or_else(|why| {
            let inputs: Vec<Connection> = all().filter(|other| other.to == wanted.to).collect();
            if wanted.to.is_group() && inputs.len() == 1 {
                tried(inputs).map_err(|_| why)
            } else {
                Err(why)
            }
        })
    }
}

impl Connection {
    /// A source writes one topic. A database has one group, and a group has one database.
    fn excludes(&self, other: &Self) -> bool {
        let are_of_databases = self.to.kind == PartKind::Database && other.to.kind == PartKind::Database;
        self.from == other.from && (self.from.is_source() || are_of_databases)
            || are_of_databases && self.to == other.to
    }
}

impl Board {
    pub(super) fn check_connection(&self, connection: &Connection) -> Result<(), String> {
        use PartKind::{Consumers, Database, Producers, Service, StreamStep, Topic};
        let Connection { from, to } = connection;
        if let Some(missing) = [from, to].into_iter().find(|id| self.part(id).is_none()) {
            return Err(format!("There is no part {}.", missing.name));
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
            _ if self.leads(to, from) => "The records would go round in a circle.",
            _ if self.connections.contains(connection) => "They are connected already.",
            _ if self.connections.iter().any(|other| connection.excludes(other)) => "One of them has its connection.",
            _ => return Ok(()),
        };
        Err(why.to_owned())
    }
}
