//! A fault scenario of a challenge. It is written before the design is known, so it names roles instead of nodes.

use super::requirement::index_of;
use crate::file::error::FieldResult;
use crate::file::error_collector::{ErrorCollector, ErrorReported};
use crate::file::reader::{Table, Value};
use crate::file::settings::{named, text_of};
use partitura_engine::base::{Micros, NodeId};
use partitura_engine::setup::{Scope, Setting, Setup, parse_action};
use partitura_engine::sim::Command;
use tiny_sort::stable::sort_by_key;

/// A key that no record has. A poison pill rule for this key marks a run that contains a malformed record.
pub const BROKEN_KEY: &str = "broken";
/// The maximum duration of a fault scenario. A longer one would keep the candidate waiting.
const LONGEST_US: Micros = 600_000_000;
const MAX_STEPS: usize = 50;
/// The settings that a fault scenario can change. The others belong to the design.
const SETTINGS: [&Setting; 5] = [
    Setting::RATE,
    Setting::KEYS,
    Setting::SERVICE_RATE,
    Setting::FAILURE_PERCENT,
    Setting::DOWNSTREAM,
];

/// A timed sequence of faults and workload changes that a challenge tests a design with.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FaultScenario {
    /// The name by which requirements refer to the fault scenario.
    pub id: String,
    /// A short description of what happens: `A broker dies`.
    pub title: String,
    /// The duration of the fault scenario. Only the records sent before it ends are judged.
    pub lasts_us: Micros,
    /// The steps in chronological order.
    pub steps: Vec<FaultStep>,
}

impl FaultScenario {
    /// Whether the fault scenario includes an outage of the database with index `database`.
    #[must_use]
    pub fn takes_down(&self, database: usize) -> bool {
        let down = FaultAction::Set(Setting::DOWNSTREAM, "down".to_owned());
        (self.steps.iter()).any(|step| step.action == down && step.database.is_none_or(|own| own == database))
    }

    /// Whether the fault scenario acts on a node, for example by crashing a broker.
    #[must_use]
    pub fn has_faults(&self) -> bool {
        (self.steps.iter()).any(|step| matches!(step.action, FaultAction::Do(_)))
    }

    /// Whether the fault scenario sends a poison pill.
    #[must_use]
    pub fn has_broken_record(&self) -> bool {
        self.steps.iter().any(|step| step.action == FaultAction::BrokenRecord)
    }
}

/// One timed action of a fault scenario.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub struct FaultStep {
    /// The time after the fault scenario's beginning.
    pub at_us: Micros,
    /// The index of the database whose group the step applies to, or `None` for all applicable groups.
    pub database: Option<usize>,
    pub action: FaultAction,
}

/// The action of one step of a fault scenario.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum FaultAction {
    /// An action as in a script, in which a [`FaultRole`] stands for nodes.
    Do(String),
    /// A change to a live setting of the workload, or of the groups that write to a database.
    Set(&'static Setting, String),
    /// One of the next records of the workload is a poison pill. It has the key of a real subject.
    BrokenRecord,
}

/// A placeholder in an action that stands for nodes of the design.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum FaultRole {
    /// The broker that leads the busiest partition of the least safe topic, when the fault scenario begins.
    Leader,
    /// The other brokers with a replica of the partition that `Leader` leads.
    Followers,
    /// The first of the `Followers`.
    Follower,
    /// The busiest consumer of a group. The action is done for each group.
    Consumer,
}

impl FaultRole {
    fn named(word: &str) -> Option<Self> {
        match word {
            "leader" => Some(Self::Leader),
            "followers" => Some(Self::Followers),
            "follower" => Some(Self::Follower),
            "consumer" => Some(Self::Consumer),
            _ => None,
        }
    }

    /// Whether the text of `action` contains this role.
    #[must_use]
    pub fn is_in(self, action: &str) -> bool {
        action.split(':').any(|word| Self::named(word) == Some(self))
    }

    /// Parses an action after replacing each role with its nodes. Returns `None` if a role has no nodes.
    ///
    /// # Errors
    ///
    /// Returns the errors of [`parse_action`].
    pub fn fill(action: &str, nodes: impl Fn(Self) -> Vec<NodeId>) -> Result<Option<Command>, String> {
        let filled = |word: &str| match Self::named(word).map(&nodes) {
            None => Some(word.to_owned()),
            Some(nodes) if nodes.is_empty() => None,
            Some(nodes) => Some(nodes.iter().map(ToString::to_string).collect::<Vec<_>>().join(",")),
        };
        let words: Option<Vec<String>> = action.split(':').map(filled).collect();
        Ok(words.map(|words| parse_action(&words.join(":"))).transpose()?)
    }
}

/// Reads one fault scenario, which the file calls a trouble. `databases` has the names that its actions can refer to.
pub(super) fn read(
    mut table: Table,
    databases: &[&str],
    setup: &Setup,
    errors: &mut ErrorCollector,
) -> Result<FaultScenario, ErrorReported> {
    table.only(&["id", "title", "lasts", "actions"], errors);
    let [id, title] = ["id", "title"].map(|name| table.read(name, errors, |text| text.line().map(str::to_owned)));
    let lasts_us = table.read("lasts", errors, |lasts| match lasts.seconds()? {
        lasts_us @ 1..=LONGEST_US => Ok(lasts_us),
        _ => Err(lasts.error("lasts must be more than 0 seconds, and at most 600".to_owned())),
    });
    let actions = table.read_if_there("actions", errors, |value| match value.tables("an action")? {
        tables if tables.len() > MAX_STEPS => Err(value.error(format!("a trouble has at most {MAX_STEPS} actions"))),
        tables => Ok(tables),
    });
    // If `lasts` is wrong, the actions are still read for their own mistakes, without a limit on their time.
    let until_us = lasts_us.unwrap_or(Micros::MAX);
    let steps = errors.each(actions?.unwrap_or_default(), |action, errors| {
        read_steps(action, databases, setup, until_us, errors)
    });
    let mut steps = steps?.concat();
    sort_by_key(&mut steps, |step| step.at_us);
    Ok(FaultScenario {
        id: id?,
        title: title?,
        lasts_us: lasts_us?,
        steps,
    })
}

/// Reads one entry of `actions`. It gives a step for each setting in `set`, and one for `do`.
fn read_steps(
    mut table: Table,
    databases: &[&str],
    setup: &Setup,
    until_us: Micros,
    errors: &mut ErrorCollector,
) -> Result<Vec<FaultStep>, ErrorReported> {
    table.only(&["at", "do", "set", "database"], errors);
    let at_us = table.read("at", errors, |at| match at.seconds()? {
        at_us if at_us > until_us => Err(at.error("at must not be later than lasts".to_owned())),
        at_us => Ok(at_us),
    });
    let database = table.read_if_there("database", errors, |name| index_of(name, "database", databases));
    let action = table.read_if_there("do", errors, read_action);
    let set = table.read_if_there("set", errors, |set| set.table("a set of settings"));
    let set = set?.map_or_default(|set| set.dotted_fields());
    let mut actions = errors.each(&set, |value, errors| errors.take(read_setting(value, setup)))?;
    actions.extend(action?);
    if actions.is_empty() {
        return Err(errors.add(table.position().error("an action needs \"do\" or \"set\"".to_owned())));
    }
    let at_us = at_us?;
    let database = database?;
    let step = |action| FaultStep {
        at_us,
        database,
        action,
    };
    Ok(actions.into_iter().map(step).collect())
}

/// Reads the `do` of a fault scenario: a poison pill, or an action that names its nodes by role, such as the leader.
fn read_action(value: &Value) -> FieldResult<FaultAction> {
    let text = value.line()?;
    if text == "broken-record" {
        return Ok(FaultAction::BrokenRecord);
    }
    // The design is not known yet, so the action is checked with any nodes in its roles.
    let examples = |role| match role {
        FaultRole::Leader => vec![NodeId::Broker(1)],
        FaultRole::Follower => vec![NodeId::Broker(2)],
        FaultRole::Followers => vec![NodeId::Broker(2), NodeId::Broker(3)],
        FaultRole::Consumer => vec![NodeId::Consumer(1)],
    };
    let command = FaultRole::fill(text, examples).map_err(|message| value.error(message))?;
    // The command names a topic or a group, or applies to one.
    let depends_on_design = |command: &Command| {
        let (topic_or_group, _) = command.split();
        topic_or_group.is_some() || command.fact().scope() != Scope::Run
    };
    if command.as_ref().is_some_and(depends_on_design) {
        let message = "a trouble cannot know the topics and groups of a design: use set, or an action on a role";
        return Err(value.error(message.to_owned()));
    }
    Ok(FaultAction::Do(text.to_owned()))
}

/// Reads one entry of a fault scenario's `set`. Only [`SETTINGS`] are allowed, because the others belong to the design.
fn read_setting(value: &Value, setup: &Setup) -> FieldResult<FaultAction> {
    let setting = named(value)?.setting;
    if !SETTINGS.iter().any(|own| own.name == value.name()) {
        return Err(value.name_error(format!(
            "a trouble can only set {}",
            SETTINGS.map(|own| own.name).join(", ")
        )));
    }
    // The records come either from producers or from a service, and each has its own settings for the load.
    let has_service = !setup.systems.service_topic.is_empty();
    if has_service && [Setting::RATE, Setting::KEYS].contains(&setting) {
        return Err(value.name_error("the source is a service: set service.rate".to_owned()));
    }
    if !has_service && setting == Setting::SERVICE_RATE {
        return Err(value.name_error("the source is no service: set rate".to_owned()));
    }
    Ok(FaultAction::Set(setting, text_of(setting, value)?))
}
