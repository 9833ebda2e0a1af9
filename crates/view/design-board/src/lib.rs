//! The board: a system design as a graph of parts (producers, topics, groups, databases) and connections, which the
//! user edits in the map view.
//!
//! A [`Board`] is read from a setup. An [`Edit`] changes it, and the result is converted back to settings
//! ([`Edit::applied_to`]). Links, undo and files therefore need no knowledge of the board.
//!
//! **Invariant:** the engine's own validation decides what can be played. The board only adds rules about the role of
//! each kind of part.

mod choice;
mod choices;
mod connection;
mod edit;
mod notes;
mod settings;
#[cfg(test)]
mod tests;

pub use choice::{Choice, ChoiceControl, ChoiceOption};
pub use connection::{Connection, ConnectionCandidate, Direction};
pub use edit::{ChosenValues, Edit, plan_with_design};
pub use partitura_engine::setup::PartKind;

use partitura_engine::apps::application::StreamOperation;
use partitura_engine::base::GroupIndex;
use partitura_engine::setup::{GroupSetup, Setup};
use partitura_lesson::challenge::Challenge;
use partitura_run::{Plan, Run};

/// Identifies a part of a design by its kind and name, because a topic and a group may have the same name.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
#[allow(missing_docs)] // Plain data.
pub struct PartId {
    pub kind: PartKind,
    /// The part's name: its topic name, group id, `client.id` or `sink.name`.
    pub name: String,
}

impl PartId {
    /// Creates the id of the part with the given kind and name.
    #[must_use]
    pub fn new(kind: PartKind, name: impl Into<String>) -> Self {
        Self {
            kind,
            name: name.into(),
        }
    }

    /// Whether the part is a consumer group, which includes a stream step.
    #[must_use]
    pub fn is_group(&self) -> bool {
        matches!(self.kind, PartKind::Consumers | PartKind::StreamStep)
    }

    /// Whether records originate at the part, as they do at producers and at a service.
    #[must_use]
    pub fn is_source(&self) -> bool {
        matches!(self.kind, PartKind::Producers | PartKind::Service)
    }

    /// The part's kind, as the page names it.
    #[must_use]
    pub fn kind_label(&self) -> &'static str {
        match self.kind {
            PartKind::StreamStep => "stream step",
            kind => kind.name(),
        }
    }
}

/// A component of a design, such as a topic, a consumer group or a database.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub struct BoardPart {
    pub id: PartId,
    /// Whether the challenge provides the part, so that it cannot be renamed or removed.
    pub is_given: bool,
    /// The index in the setup of the topic or group that holds the part's settings. `None` for a part that is not in
    /// the run.
    pub home: Option<usize>,
}

/// The parts of a design, and their connections.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Board {
    /// The parts of the design. Those in the run come first, in the order of the setup.
    pub parts: Vec<BoardPart>,
    /// The connections between the parts, each in the direction in which records flow.
    pub connections: Vec<Connection>,
    is_challenge: bool,
}

impl Board {
    /// Builds the board of a setup. The databases of a challenge are included, even if nothing writes to them.
    #[must_use]
    pub fn new(setup: &Setup, challenge: Option<&Challenge>) -> Self {
        let mut board = Self {
            is_challenge: challenge.is_some(),
            ..Self::default()
        };
        let topic_id = |index: usize| PartId::new(PartKind::Topic, &setup.topics[index].name);
        // Add each topic with its source. A part gets the index of the topic or group that holds its settings.
        for index in 0..setup.topics.len() {
            board.add(topic_id(index), Some(index));
            if let Some(source) = board.source_of(setup, index) {
                // A challenge provides the sources, so the user cannot rename or remove them.
                board.add(source.clone(), Some(index)).is_given = challenge.is_some();
                board.connect(source, topic_id(index));
            }
        }
        // Add each group with its inputs and outputs. A spare group is only a placeholder, because a setup needs a
        // group.
        for (index, group) in setup.groups.iter().enumerate().filter(|(_, group)| !is_spare(group)) {
            let is_step = group.application.stream.operation != StreamOperation::None;
            let kind = if is_step {
                PartKind::StreamStep
            } else {
                PartKind::Consumers
            };
            let id = PartId::new(kind, group.name());
            board.add(id.clone(), Some(index));
            for topic in setup.topics_of(GroupIndex(index)) {
                board.connect(topic_id(topic.0), id.clone());
            }
            for output in group.application.output_topics() {
                board.connect(id.clone(), PartId::new(PartKind::Topic, output));
            }
            if let Some(database) = sink_of(group) {
                board.add(database.clone(), Some(index));
                board.connect(id, database);
            }
        }
        // Add the parts that are on the board, but not in the run.
        board.add_loose(setup, challenge);
        board
    }

    /// The board of a run.
    #[must_use]
    pub fn from_run(run: &Run) -> Self {
        Self::new(run.setup(), run.scenario().challenge.as_deref())
    }

    /// Builds the board of a plan. Fails if [`Plan::setup`] fails.
    fn from_plan(plan: &Plan) -> Result<Self, String> {
        Ok(Self::new(&plan.setup()?, plan.scenario.challenge.as_deref()))
    }

    /// Returns the producers or the service that feed the topic at `index`, if any. Producers with neither traffic nor
    /// a `client.id` do not count if an application or MirrorMaker writes the topic.
    fn source_of(&self, setup: &Setup, index: usize) -> Option<PartId> {
        let topic = &setup.topics[index];
        // The part is named after its `client.id`, unless that is empty or taken.
        let name = |usual: &str| match &*topic.producer.client_id {
            own if !own.is_empty() && self.parts.iter().all(|part| part.id.name != own) => own.to_owned(),
            _ => self.free_name(usual),
        };
        if setup.systems.service_topic == topic.name {
            return Some(PartId::new(PartKind::Service, name("service")));
        }
        let mut written = setup.groups.iter().flat_map(|group| group.application.written_topics());
        let is_derived = written.any(|name| name == topic.name) || setup.systems.regions.is_remote_topic(&topic.name);
        let has_traffic = topic.workload.rate.per_second > 0;
        let is_named = !topic.producer.client_id.is_empty();
        if topic.producers > 0 && (has_traffic || is_named || !is_derived) {
            Some(PartId::new(PartKind::Producers, name("producers")))
        } else {
            None
        }
    }

    /// Adds the parts that are not in the run, with their outputs: the databases of the challenge, and the unconnected
    /// parts of the setup. No topic or group holds their settings, so their `home` is `None`.
    fn add_loose(&mut self, setup: &Setup, challenge: Option<&Challenge>) {
        let given = challenge.iter().flat_map(|challenge| &challenge.databases);
        for id in given.map(|database| PartId::new(PartKind::Database, &database.name)) {
            self.add(id, None).is_given = true;
        }
        // A link may name a part twice. The part that is in the run takes precedence.
        let is_new = |part: &&_| {
            let partitura_engine::setup::LoosePart { name, .. } = part;
            self.parts.iter().all(|known| known.id.name != *name)
        };
        let loose: Vec<_> = setup.loose_parts.iter().filter(is_new).collect();
        for part in &loose {
            self.add(PartId::new(part.kind, &part.name), None);
        }
        // Connect them only now, because one may write to another. An output is stored by name only, so it can be a
        // database or a topic.
        for part in loose {
            for name in &part.writes {
                // A database has only one writer, but a topic can have several.
                let is_free = |id: &PartId| id.kind == PartKind::Topic || self.inputs(id).next().is_none();
                let targets = [PartKind::Database, PartKind::Topic].map(|kind| PartId::new(kind, name));
                if let Some(target) = targets.into_iter().find(|id| self.part(id).is_some() && is_free(id)) {
                    self.connect(PartId::new(part.kind, &part.name), target);
                }
            }
        }
    }

    /// Returns the part with `id`, after adding it if it is new.
    fn add(&mut self, id: PartId, home: Option<usize>) -> &mut BoardPart {
        let index = self.parts.iter().position(|part| part.id == id).unwrap_or_else(|| {
            self.parts.push(BoardPart {
                id,
                is_given: false,
                home,
            });
            self.parts.len() - 1
        });
        &mut self.parts[index]
    }

    fn connect(&mut self, from: PartId, to: PartId) {
        let connection = Connection { from, to };
        if !self.connections.contains(&connection) {
            self.connections.push(connection);
        }
    }

    /// Returns the part with `id`, if it is on the board.
    #[must_use]
    pub fn part(&self, id: &PartId) -> Option<&BoardPart> {
        self.parts.iter().find(|part| part.id == *id)
    }

    /// Returns the part of the given `kind` whose settings are held by the topic or group at `index` in the setup.
    #[must_use]
    pub fn part_at(&self, kind: PartKind, index: usize) -> Option<&PartId> {
        let mut ids = self.parts.iter().filter(|part| part.home == Some(index));
        ids.find(|part| part.id.kind == kind).map(|part| &part.id)
    }

    /// Returns the parts from which records flow directly into the part `id`.
    pub fn inputs<'b>(&'b self, id: &'b PartId) -> impl Iterator<Item = &'b PartId> {
        let own = self.connections.iter().filter(move |connection| connection.to == *id);
        own.map(|connection| &connection.from)
    }

    /// Returns the parts to which records flow directly from the part `id`.
    pub fn outputs<'b>(&'b self, id: &'b PartId) -> impl Iterator<Item = &'b PartId> {
        let own = self.connections.iter().filter(move |connection| connection.from == *id);
        own.map(|connection| &connection.to)
    }

    /// Whether records can flow from `from` to `to`, directly or through other parts. True if both are the same part.
    #[must_use]
    pub fn reaches(&self, from: &PartId, to: &PartId) -> bool {
        let mut reached = vec![from];
        let mut next = 0;
        while let Some(id) = reached.get(next).copied() {
            let new: Vec<&PartId> = self.outputs(id).filter(|id| !reached.contains(id)).collect();
            reached.extend(new);
            next += 1;
        }
        reached.contains(&to)
    }

    /// Whether a part has the connection that it needs to be in the run.
    #[must_use]
    pub fn is_in_run(&self, id: &PartId) -> bool {
        match id.kind {
            PartKind::Topic => true,
            PartKind::Producers | PartKind::Service => self.outputs(id).next().is_some(),
            PartKind::Consumers | PartKind::StreamStep => self.inputs(id).next().is_some(),
            PartKind::Database => self.inputs(id).any(|group| self.is_in_run(group)),
        }
    }

    /// Returns a hint, without a full stop, on how to connect a part that is not yet in the run. `None` if all parts
    /// are in the run.
    #[must_use]
    pub fn next_step(&self) -> Option<String> {
        let loose = self.parts.iter().map(|part| &part.id).filter(|id| !self.is_in_run(id));
        let PartId { kind, name } = loose.min_by_key(|id| id.kind)?;
        let has_consumers = self.parts.iter().any(|part| part.id.kind == PartKind::Consumers);
        Some(match kind {
            PartKind::Database if has_consumers => {
                format!("Nothing writes “{name}” yet: click it, and connect consumers")
            }
            PartKind::Database => format!("Nothing writes “{name}” yet: add consumers below"),
            _ => format!("“{name}” has no topic yet: click it, and connect one"),
        })
    }

    /// Returns an id with an unused default name for a new part of the given `kind`.
    #[must_use]
    pub fn spare_id(&self, kind: PartKind) -> PartId {
        let usual = match kind {
            PartKind::Topic => "results",
            PartKind::Consumers => "workers",
            PartKind::StreamStep => "step",
            kind => kind.name(),
        };
        PartId::new(kind, self.free_name(usual))
    }

    /// Returns the name `usual` if no part has it, and otherwise `usual` with the first free numeric suffix.
    fn free_name(&self, usual: &str) -> String {
        let mut name = usual.to_owned();
        let mut number = 1;
        while self.parts.iter().any(|part| part.id.name == name) {
            number += 1;
            name = format!("{usual}-{number}");
        }
        name
    }
}

/// Whether the group is only a placeholder, added because a setup needs a group. Such a group is not shown on the
/// board.
fn is_spare(group: &GroupSetup) -> bool {
    let does_nothing = group.application.output_topics().next().is_none() && sink_of(group).is_none();
    group.consumers == 0 && group.name().ends_with("-readers") && does_nothing
}

fn sink_of(group: &GroupSetup) -> Option<PartId> {
    let name = match &group.downstream {
        sink if !sink.name.is_empty() => sink.name.clone(),
        sink if sink.dedup => format!("{}-sink", group.name()),
        _ => return None,
    };
    Some(PartId::new(PartKind::Database, name))
}
