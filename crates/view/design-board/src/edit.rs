//! The edits that a user can make to a design on the board.

use super::settings::Changes;
use super::{Board, Connection, PartId, PartKind};
use partitura_engine::setup::{Scope, Setting, Setup};
use partitura_engine::sim::{Command, Selection};
use partitura_format::capitalised;
use partitura_lesson::Scenario;
use partitura_run::controls::intent::Intent;
use partitura_run::plan::live_change::live_commands;
use partitura_run::{Plan, Run};
use std::rc::Rc;

/// The maximum length of a part's name, in characters. Longer names do not fit in the map view.
const LONGEST_NAME: usize = 40;

/// A list of settings with the values that the user has chosen.
pub type ChosenValues = Vec<(&'static Setting, String)>;

/// A change of the design.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Edit {
    /// Adds a part that is connected to nothing.
    Add(PartId),
    /// Gives a part another name.
    Rename(PartId, String),
    /// Removes a part with its connections.
    Remove(PartId),
    /// Connects two parts, in place of the connections in the list.
    Connect(Connection, Vec<Connection>),
    /// Removes a connection. A part that has no input afterwards leaves the run and loses its settings.
    Disconnect(Connection),
    /// Sets values of a part, or of the cluster if the part is `None`, for the whole run.
    Choose(Option<PartId>, ChosenValues),
}

impl Edit {
    /// Describes the edit as a noun phrase, for the message that begins with *Undone:*.
    fn description(&self) -> String {
        match self {
            Self::Add(id) => format!("the new {} {}", id.kind_label(), id.name),
            Self::Rename(_, name) => format!("the name {name}"),
            Self::Remove(id) => format!("the removal of {}", id.name),
            Self::Connect(Connection { from, to }, _) => format!("the connection from {} to {}", from.name, to.name),
            Self::Disconnect(Connection { from, to }) => format!("the cut between {} and {}", from.name, to.name),
            Self::Choose(_, values) => format!(
                "the change of {}",
                values.first().map_or("nothing", |(setting, _)| setting.name)
            ),
        }
    }

    /// The plan after this edit. It keeps the actions that still have their topic, group or node. A plan of a challenge
    /// keeps none, because they are not part of its design.
    ///
    /// # Errors
    /// A sentence that says why the edit is impossible, or why its result cannot be played.
    pub fn applied_to(&self, plan: &Plan) -> Result<Plan, String> {
        let setup = plan.setup()?;
        let mut board = Board::new(&setup, plan.scenario.challenge.as_deref());
        let changes = board.apply(self, &setup)?;
        let mut plan = plan.clone();
        // A choice holds for the whole run, so it replaces earlier changes of the partition count.
        if let Self::Choose(Some(part), values) = self
            && values.iter().any(|(setting, _)| *setting == Setting::PARTITIONS)
            && let Some(topic) = setup.find_topic(&part.name)
        {
            plan.forget_changes_of(Setting::PARTITIONS, &setup, topic.0);
        }
        let plan = board.plan(&plan, &setup, &changes);
        plan.map_err(|problem| format!("{}.", capitalised(&problem)))
    }

    /// Returns the commands that apply this edit to the running system, where `selection` has the part's topic and
    /// group. `None` if the edit needs a new run, as each does in a challenge. In a lesson, only the number of
    /// consumers or partitions can change without a new run.
    ///
    /// # Errors
    /// A sentence that says why the running system refuses the values.
    pub fn to_commands(&self, run: &Run, selection: &Selection) -> Result<Option<Vec<Command>>, String> {
        // Only the settings of a part can change in a running system.
        let Self::Choose(Some(_), values) = self else {
            return Ok(None);
        };
        if run.scenario().challenge.is_some() {
            return Ok(None);
        }

        let values: Vec<_> = values
            .iter()
            .map(|(setting, value)| (*setting, value.as_str()))
            .collect();
        let is_resize =
            matches!(values[..], [(setting, _)] if [Setting::CONSUMERS, Setting::PARTITIONS].contains(&setting));
        // The free mode applies a change from now on. A lesson replays its script, to show what the change would have
        // done.
        if !is_resize && !run.is_continuous() {
            return Ok(None);
        }
        live_commands(run.world().focus(selection), &values).map_err(|problem| format!("{}.", capitalised(&problem)))
    }

    /// Returns the `Intent` that applies this edit to the run of `plan`.
    ///
    /// # Errors
    /// Fails if [`Edit::applied_to`] fails.
    pub fn to_intent(&self, plan: &Plan) -> Result<Intent, String> {
        Ok(Intent::Edit(Box::new(self.applied_to(plan)?), self.description()))
    }
}

/// Returns a plan for `scenario` with the design of another setup. Only the settings that the scenario lets a design
/// choose are taken over.
///
/// # Errors
/// A message if that design cannot be played in this scenario.
pub fn plan_with_design(scenario: Rc<Scenario>, design: &Setup) -> Result<Plan, String> {
    let board = Board::new(design, scenario.challenge.as_deref());
    board.plan(&Plan::new(scenario), design, &Changes::default())
}

impl Board {
    /// Checks that a part of the given `kind` can be added.
    ///
    /// # Errors
    /// A sentence for the user that says why it cannot.
    pub fn check_new(&self, kind: PartKind) -> Result<(), &'static str> {
        match kind {
            PartKind::Producers if self.is_challenge => Err("The challenge gives the producers and their traffic."),
            PartKind::Database if self.is_challenge => Err("The challenge gives the databases."),
            PartKind::Service => Err("A run has one service at most: set service.topic."),
            _ => Ok(()),
        }
    }

    /// Checks that the part can be renamed or removed. `setup` is the setup that the board was built from.
    ///
    /// # Errors
    /// A sentence for the user if the part does not exist, the challenge provides it, or the run's script needs it.
    pub fn check_editable(&self, id: &PartId, setup: &Setup) -> Result<(), String> {
        let part = self
            .part(id)
            .ok_or_else(|| format!("There is no part “{}”.", id.name))?;
        if part.is_given {
            return Err(format!("The challenge gives “{}”.", id.name));
        }
        if part.home.is_some_and(|home| is_scripted(id, home, setup)) {
            return Err(format!("The script of this run needs “{}”.", id.name));
        }
        Ok(())
    }

    /// Applies `edit` to the parts and connections, and returns its other effects. `setup` is the setup that the board
    /// was built from.
    fn apply(&mut self, edit: &Edit, setup: &Setup) -> Result<Changes, String> {
        let mut changes = Changes::default();
        match edit {
            Edit::Add(id) => {
                self.check_new(id.kind)?;
                self.check_name(&id.name)?;
                // A new part has no index in the setup yet.
                self.add(id.clone(), None);
            }
            Edit::Rename(id, name) => {
                self.check_editable(id, setup)?;
                self.check_name(name)?;
                let new = PartId::new(id.kind, name);
                let parts = self.parts.iter_mut().map(|part| &mut part.id);
                let ends = self.connections.iter_mut().flat_map(|one| [&mut one.from, &mut one.to]);
                for mention in parts.chain(ends) {
                    if *mention == *id {
                        mention.clone_from(&new);
                    }
                }
                changes.renamed = Some((id.clone(), new));
            }
            Edit::Remove(id) => {
                self.check_editable(id, setup)?;
                self.check_removal(id)?;
                self.parts.retain(|part| part.id != *id);
                self.connections.retain(|one| one.from != *id && one.to != *id);
            }
            Edit::Connect(connection, replaced) => {
                self.connections.retain(|one| !replaced.contains(one));
                self.check_connection(connection)?;
                self.connections.push(connection.clone());
            }
            Edit::Disconnect(connection) => {
                self.check_cut(connection)?;
                self.connections.retain(|one| one != connection);
            }
            Edit::Choose(id, values) => {
                if let Some(id) = id
                    && (self.part(id).is_none() || !self.is_in_run(id))
                {
                    return Err(format!("Connect “{}” first.", id.name));
                }
                for (setting, value) in values {
                    changes.chosen.push((setting, setting.canonical(value)?));
                    // Choosing a DLQ that does not exist yet creates its topic.
                    let names_topic = *setting == Setting::ERRORS_DEAD_LETTER_QUEUE_TOPIC_NAME && !value.is_empty();
                    if names_topic && setup.find_topic(value).is_none() {
                        self.apply(&Edit::Add(PartId::new(PartKind::Topic, value)), setup)?;
                    }
                }
                changes.chosen_for.clone_from(id);
            }
        }
        Ok(changes)
    }

    fn check_name(&self, name: &str) -> Result<(), String> {
        let is_legal = Setting::TOPIC.canonical(name).is_ok_and(|legal| legal == name);
        if !is_legal || name.len() > LONGEST_NAME {
            return Err(format!(
                "A name has 1 to {LONGEST_NAME} letters, digits, dots, underscores or hyphens."
            ));
        }
        if self.parts.iter().any(|part| part.id.name == name) {
            return Err(format!("Another part is called “{name}”."));
        }
        Ok(())
    }

    /// Checks that the design can do without one of the user's own parts.
    ///
    /// # Errors
    /// A sentence for the user if the part is the last topic, or one of its inputs cannot be disconnected.
    pub fn check_removal(&self, id: &PartId) -> Result<(), String> {
        let topics = self.parts.iter().filter(|part| part.id.kind == PartKind::Topic);
        if id.kind == PartKind::Topic && topics.count() == 1 {
            return Err("A run needs a topic. Add another one first.".to_owned());
        }
        let mut own = self.connections.iter().filter(|connection| connection.to == *id);
        own.try_for_each(|connection| self.check_cut(connection))
    }

    /// Checks that a connection can be removed.
    ///
    /// # Errors
    /// A sentence for the user if the connection starts at a service or at the challenge's producers, which must write
    /// a topic.
    pub fn check_cut(&self, Connection { from, .. }: &Connection) -> Result<(), String> {
        let is_given = from.is_source() && self.part(from).is_some_and(|part| part.is_given);
        if is_given || from.kind == PartKind::Service {
            return Err(format!("{} must write a topic. Connect it to another one.", from.name));
        }
        Ok(())
    }
}

/// Whether the scenario has events or commands for the topic or the group of a part.
fn is_scripted(id: &PartId, home: usize, setup: &Setup) -> bool {
    let has_commands = |scope: Scope| {
        let mut commands = setup.commands.iter().map(|(_, command)| command.split());
        commands.any(|(name, command)| command.fact().scope() == scope && setup.addressee(scope, name) == Some(home))
    };
    match id.kind {
        PartKind::Topic | PartKind::Producers | PartKind::Service => {
            let workload = &setup.topics[home].workload;
            has_commands(Scope::Topic) || !workload.listed.is_empty() || !workload.rate.bursts.is_empty()
        }
        PartKind::Consumers | PartKind::StreamStep => has_commands(Scope::Group),
        PartKind::Database => false,
    }
}
