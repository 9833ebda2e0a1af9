//! The settings that a client gets by a redeployment, in the middle of a run.

use super::{ScopedSetting, Setting, SettingError, apply_all, catalogue};
use crate::apps::application::StreamOperation;
use crate::base::{GroupIndex, Micros, System, TopicIndex, into_message};
use crate::command::{Command, Fields};
use crate::setup::{Scope, Setup, SetupProblem, problems};
use RedeploymentError::Malformed;
use std::borrow::Cow;
use tiny_sort::stable::sort_by_key;

/// The client settings that say who a client is, or how it is wired. A run keeps them from its start to its end.
const FIXED: [&Setting; 10] = [
    // Members of the old protocol can outlive their processes, and the online migration of a group is not simulated.
    Setting::GROUP_PROTOCOL,
    Setting::GROUP_ID,
    Setting::GROUP_TOPICS,
    Setting::OUTPUT_TOPIC,
    Setting::PROCESSING_GUARANTEE,
    Setting::RETRY_TOPICS_SHARED,
    Setting::TRANSACTIONAL_ID,
    Setting::CREDENTIALS,
    Setting::SASL_USERNAME,
    Setting::GROUP_SASL_USERNAME,
];
/// The settings of an application that are really configs of its retry topics and its DLQ.
const OF_TOPICS: [&Setting; 2] = [Setting::RETRY_MAX_MESSAGE_BYTES, Setting::DEAD_LETTER_MAX_MESSAGE_BYTES];

impl Setting {
    /// Whether a [`Redeployment`] can change the setting. A [live](Setting::is_live) setting needs none.
    #[must_use]
    pub fn is_redeployable(&self) -> bool {
        let is_of_client = catalogue::OF_CLIENTS.iter().any(|part| part.contains(&self));
        is_of_client && !self.is_live() && !FIXED.contains(&self) && !OF_TOPICS.contains(&self)
    }
}

/// Why clients cannot be redeployed with the requested settings.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum RedeploymentError {
    /// No setting was given.
    #[error("a redeployment needs at least one setting")]
    Empty,
    /// The setting is fixed for the whole run, or belongs to other clients.
    #[error("a redeployment of the {clients} cannot change {setting}")]
    NotRedeployable {
        /// `producers` or `consumers`.
        clients: &'static str,
        /// The rejected setting.
        setting: &'static Setting,
    },
    /// The simulation cannot redeploy this kind of client.
    #[error("{0}")]
    NotSimulated(&'static str),
    /// A field of the command names no setting, or has no value.
    #[error("{0}")]
    Malformed(String),
    /// A value is invalid, or would have no effect.
    #[error(transparent)]
    Setting(#[from] SettingError),
    /// A value contradicts another setting.
    #[error(transparent)]
    Conflict(SetupProblem),
}

into_message!(RedeploymentError);

/// New settings for the producers of a topic, or for the consumers of a group.
#[derive(Debug, Clone)]
pub struct Redeployment {
    scope: Scope,
    values: Vec<(&'static Setting, String)>,
}

impl Redeployment {
    /// Creates a redeployment of producers (`Scope::Topic`) or of consumers (`Scope::Group`).
    ///
    /// # Errors
    ///
    /// Fails if there is no setting, if one is not for these clients, or if a value is invalid.
    pub fn new(scope: Scope, values: &[(&'static Setting, &str)]) -> Result<Self, RedeploymentError> {
        if values.is_empty() {
            return Err(RedeploymentError::Empty);
        }
        let clients = if scope == Scope::Topic {
            "producers"
        } else {
            "consumers"
        };
        let checked = |&(setting, value): &(&'static Setting, &str)| {
            if !setting.is_redeployable() || setting.scope() != scope {
                return Err(RedeploymentError::NotRedeployable { clients, setting });
            }
            Ok((setting, setting.canonical(value)?))
        };
        let values = values.iter().map(checked).collect::<Result<_, _>>()?;
        Ok(Self { scope, values })
    }

    /// Reads the fields of a command. Fails like [`Redeployment::new`], and for an unknown setting.
    pub(crate) fn from_fields(scope: Scope, fields: &Fields) -> Result<Self, RedeploymentError> {
        let mut values = Vec::new();
        for (name, value) in fields.iter() {
            let setting = Setting::named(name).map_err(|error| Malformed(format!("{name}: {error}")))?;
            values.push((
                setting,
                value.ok_or_else(|| Malformed(format!("{name} needs a value")))?,
            ));
        }
        Self::new(scope, &values)
    }

    /// Returns the command that carries out the redeployment.
    #[must_use]
    pub fn command(&self) -> Command {
        let mut fields = Fields::default();
        for (setting, value) in &self.values {
            fields.set(setting, value);
        }
        match self.scope {
            Scope::Topic => Command::RedeployProducers(fields),
            Scope::Group | Scope::Run => Command::RedeployConsumers(fields),
        }
    }

    /// Lists the new values as the page names them, such as `acks=1, linger.ms=20`.
    #[must_use]
    pub fn label(&self) -> String {
        let labels = self.values.iter().map(|(setting, value)| setting.label_with(value));
        labels.collect::<Vec<_>>().join(", ")
    }

    /// Returns `setup` with the new values for its topic or group at `index`.
    ///
    /// # Errors
    ///
    /// Fails if these clients cannot be redeployed, or if a value contradicts another setting or would have no effect.
    pub fn applied_to(&self, setup: &Setup, index: usize) -> Result<Setup, RedeploymentError> {
        if let Some(reason) = setup.why_not_redeployable(self.scope, index) {
            return Err(RedeploymentError::NotSimulated(reason));
        }
        let name = setup.names(self.scope)[index];
        let scoped = self
            .values
            .iter()
            .map(|(setting, value)| (setting.of(name), value.clone()));
        let scoped: Vec<(ScopedSetting, String)> = scoped.collect();
        let mut next = setup.clone();
        apply_all(&scoped, &mut next).map_err(|error| error.reason)?;
        scoped
            .iter()
            .try_for_each(|(setting, _)| setting.check_effect_now(&next))?;

        // Only new problems count, because topics and groups that were created during the run need not pass the checks
        // for a scenario.
        let known = problems(setup);
        match problems(&next).into_iter().find(|problem| !known.contains(problem)) {
            Some(problem) => Err(RedeploymentError::Conflict(problem)),
            None => Ok(next),
        }
    }
}

/// The setups that a script leads through, if none of its redeployments is refused at run time.
#[derive(Debug, Clone)]
pub struct Deployments<'s> {
    /// The setup at the start, and after each redeployment that fits.
    pub setups: Vec<Cow<'s, Setup>>,
    /// The redeployments that do not fit, each with its time and the reason.
    pub refused: Vec<(Micros, &'s Command, RedeploymentError)>,
}

impl Setup {
    /// Applies the script's redeployments in order of time. Returns this setup and the one after each of them, and
    /// those that are refused.
    #[must_use]
    pub fn deployments(&self) -> Deployments<'_> {
        let mut script: Vec<&(Micros, Command)> = self.commands.iter().collect();
        sort_by_key(&mut script, |(at_us, _)| *at_us);
        let mut setups = vec![Cow::Borrowed(self)];
        let mut refused = Vec::new();
        for (at_us, command) in script {
            let (name, action) = command.split();
            let (Command::RedeployProducers(fields) | Command::RedeployConsumers(fields)) = action else {
                continue;
            };
            let scope = action.fact().scope();
            // Skip a topic or group that the setup does not have: an action may create it during the run.
            let Some(index) = self.addressee(scope, name) else {
                continue;
            };
            let current = &setups[setups.len() - 1];
            match Redeployment::from_fields(scope, fields).and_then(|next| next.applied_to(current, index)) {
                Ok(next) => setups.push(Cow::Owned(next)),
                Err(error) => refused.push((*at_us, command, error)),
            }
        }
        Deployments { setups, refused }
    }

    /// Says why the clients of the topic or group at `index` cannot be redeployed, if they cannot.
    #[must_use]
    pub fn why_not_redeployable(&self, scope: Scope, index: usize) -> Option<&'static str> {
        let has_systems = System::ALL.into_iter().any(|system| self.systems.has(system));
        if has_systems || self.serves_clients {
            return Some("a redeployment is only simulated in a run without other systems");
        }
        if scope == Scope::Topic {
            let has_transactions = !self.topics[index].producer.transactional_id.is_empty();
            return has_transactions.then_some("a redeployment of transactional producers is not simulated");
        }

        let has_share_groups = |topic: &TopicIndex| !self.topics[*topic].share_groups.is_empty();
        if self.topics_of(GroupIndex(index)).iter().any(has_share_groups) {
            return Some("a redeployment of share groups is not simulated");
        }
        let is_stream = self.groups[index].application.stream.operation != StreamOperation::None;
        is_stream.then_some("a redeployment of a stream application is not simulated")
    }
}
