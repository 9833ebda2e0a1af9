//! What a run is made from. It fits in a link, and always gives the same run.

use crate::Action;
use partitura_engine::base::Micros;
use partitura_engine::setup::{ScopedSetting, Setting, Setup, apply_all, check_nodes, unknown_targets, validate};
use partitura_engine::sim::Command;
use partitura_lesson::Scenario;
use partitura_lesson::challenge::Challenge;
use std::rc::Rc;
use tiny_sort::stable::sort_by_key;

/// The name of the seed as a setting. The settings catalogue does not contain the seed, because scenarios and
/// links store it separately.
pub const SEED: &str = "seed";

/// The definition of a run: a scenario, plus the user's seed, settings and actions.
#[derive(Debug, Clone)]
pub struct Plan {
    /// The lesson or file that the run starts from. Plans compare it by value.
    pub scenario: Rc<Scenario>,
    /// The seed of all randomness in the run: the scenario's own, unless the user has changed it.
    pub seed: u64,
    /// Settings with another value than in the scenario, in the order of the catalogue.
    pub settings: Vec<(ScopedSetting, String)>,
    /// The actions of the person, by time.
    pub actions: Vec<Action>,
}

impl PartialEq for Plan {
    fn eq(&self, other: &Self) -> bool {
        self.diverges_at(other).is_none()
    }
}

impl Plan {
    /// The maximum number of actions in a plan. With more, the link would not fit in an address bar.
    pub const MAX_ACTIONS: usize = 500;

    /// The unchanged scenario.
    pub fn new(scenario: Rc<Scenario>) -> Self {
        Self {
            seed: scenario.setup.seed,
            scenario,
            settings: Vec::new(),
            actions: Vec::new(),
        }
    }

    /// The scenario's setup with the plan's settings, which may contradict each other.
    pub fn configured(&self) -> Result<Setup, String> {
        configured(&self.scenario, &self.settings, self.seed)
    }

    /// Returns a plan with this plan's settings, without its actions, and with the scenario's seed and random streams.
    #[must_use]
    pub fn only_settings(&self) -> Self {
        let mut settings = self.settings.clone();
        settings.retain(|(scoped, _)| scoped.setting != Setting::TRAFFIC_RANDOM);
        Self {
            settings,
            ..Self::new(self.scenario.clone())
        }
    }

    /// Gives the traffic its own random streams, so that another such run gets the same records at the same times.
    #[must_use]
    pub fn with_own_traffic_streams(mut self) -> Self {
        self.set(Setting::TRAFFIC_RANDOM, "own")
            .expect("invariant setting-has-the-value");
        self
    }

    /// Returns this plan with its own random streams for the traffic, if `setup` has them.
    pub(crate) fn with_streams_of(self, setup: &Setup) -> Self {
        if setup.has_own_traffic_streams {
            self.with_own_traffic_streams()
        } else {
            self
        }
    }

    /// The initial state of the world, or why the plan cannot be played.
    pub fn setup(&self) -> Result<Setup, String> {
        let setup = self.configured()?;
        validate(&setup).map_err(|problem| problem.message)?;
        let known = with_script(&setup, &self.actions);
        for action in &self.actions {
            check_nodes(&action.command, &known).map_err(|problem| problem.message)?;
        }
        Ok(setup)
    }

    /// Returns a sentence for each change that names a key or a partition which the run does not have.
    pub fn unknown_targets(&self) -> Vec<String> {
        let Ok(mut setup) = self.configured() else {
            return Vec::new();
        };
        setup
            .commands
            .extend(self.actions.iter().map(|action| (action.at_us, action.command.clone())));
        unknown_targets(&setup)
    }

    /// Sets a value. The scenario's own value counts as no change, unless the script or a preset would
    /// change it.
    pub fn set(&mut self, setting: impl Into<ScopedSetting>, value: &str) -> Result<(), String> {
        self.set_scoped(&setting.into(), value)
    }

    /// Chooses a value for a setting of the whole run, or of the topic or group that `scoped.of` names. The plan lists
    /// only choices that make a difference. Fails if the value is invalid.
    fn set_scoped(&mut self, scoped: &ScopedSetting, value: &str) -> Result<(), String> {
        let value = scoped.setting.canonical(value)?;
        let before = unscoped(&self.settings, &self.scenario);
        let had_effect = self.settings_with_effect();
        self.settings.retain(|(changed, _)| changed != scoped);
        // Without a choice of its own, a named topic or group inherits from the unscoped choices. Any other setting has
        // the scenario's value.
        let usual = if scoped.of.is_some() {
            &before
        } else {
            &self.scenario.setup
        };
        // The usual value is kept, too, if it has to override a preset such as `producer.client`, or the script.
        let is_preset = is_set_by_preset(&self.settings, scoped);
        if value != scoped.read(usual) || is_preset || scoped.is_scripted(&self.scenario.setup) {
            self.settings.push((scoped.clone(), value));
            sort_by_key(&mut self.settings, |(changed, _)| changed.sort_key());
        }

        if scoped.setting == Setting::GROUP_PROTOCOL {
            // Drop the settings that the new protocol does not accept.
            self.leave_other_protocol(scoped);
        } else if [Setting::MORE_TOPICS, Setting::MORE_GROUPS].contains(&scoped.setting) {
            // Drop the settings and actions of the topics and groups that no longer exist.
            self.forget_removed(&before);
        }

        // Switching a feature off also drops the settings that depend on it.
        let has_effect = self.settings_with_effect();
        let is_off =
            |other: &ScopedSetting| other != scoped && had_effect.contains(other) && !has_effect.contains(other);
        self.settings.retain(|(other, _)| !is_off(other));
        Ok(())
    }

    /// The chosen settings, except those that are known to have no effect.
    fn settings_with_effect(&self) -> Vec<ScopedSetting> {
        let setup = self.configured().ok();
        let chosen = self.settings.iter().map(|(setting, _)| setting.clone());
        chosen
            .filter(|setting| setup.as_ref().is_none_or(|setup| setting.check_effect(setup).is_ok()))
            .collect()
    }

    /// Drops the chosen settings that have no effect, which a link could not hold.
    pub(crate) fn drop_settings_without_effect(&mut self) {
        let has_effect = self.settings_with_effect();
        self.settings.retain(|(setting, _)| has_effect.contains(setting));
    }

    /// Checks whether the chosen values of a setting have an effect. The error names the switch that is off.
    pub(crate) fn check_effect(&self, setting: &Setting) -> Result<(), String> {
        let setup = self.configured()?;
        let mut chosen = self.settings.iter().filter(|(chosen, _)| chosen.setting == setting);
        Ok(chosen.try_for_each(|(chosen, _)| chosen.check_effect(&setup))?)
    }

    /// Drops the settings and actions of the topics and groups that `before` has, and the plan does not.
    fn forget_removed(&mut self, before: &Setup) {
        let now = unscoped(&self.settings, &self.scenario);
        self.settings.retain(|(changed, _)| changed.index(&now).is_ok());
        self.actions.retain(|action| {
            let (Some(name), command) = action.command.split() else {
                return true;
            };
            let has = |setup: &Setup| setup.names(command.fact().scope()).contains(&name);
            has(&now) || !has(before)
        });
    }

    /// Drops the added partitions or the redeployed values of `setting`, for the topic or group at `index` of `setup`.
    /// In a new run they would override the value that was chosen for it.
    pub fn forget_changes_of(&mut self, setting: &Setting, setup: &Setup, index: usize) {
        self.actions.retain_mut(|action| {
            let (addressed_to, _) = action.command.split();
            if setup.addressee(setting.scope(), addressed_to) != Some(index) {
                return true;
            }
            let command = match &mut action.command {
                Command::For { command, .. } => &mut **command,
                command => command,
            };
            match command {
                Command::AddPartitions(_) => setting != Setting::PARTITIONS,
                Command::RedeployProducers(fields) | Command::RedeployConsumers(fields) => {
                    // A redeployment lists settings with their values. It stays if it changes any others.
                    fields.0.retain(|(name, _)| name != setting.name);
                    !fields.0.is_empty()
                }
                _ => true,
            }
        });
    }

    /// Drops the group's settings that its newly chosen protocol does not accept.
    fn leave_other_protocol(&mut self, chosen: &ScopedSetting) {
        if let Ok(setup) = self.configured()
            && let Ok(group) = chosen.index(&setup)
        {
            let protocol = setup.groups.entry(group).consumer.protocol;
            self.settings
                .retain(|(other, _)| other.of != chosen.of || !other.setting.is_refused_with(protocol));
        }
    }

    /// Inserts an action at index `done`, after the actions already executed. Fails if the plan has too many.
    pub fn insert(&mut self, done: usize, action: Action) -> Result<(), String> {
        if self.actions.len() >= Self::MAX_ACTIONS {
            return Err(format!(
                "A run can hold at most {} actions. Undo some, or open a new run.",
                Self::MAX_ACTIONS
            ));
        }
        self.actions.insert(done, action);
        Ok(())
    }

    /// Whether the scenario has scripted commands or bursts after `now` that a change should suppress. Always `false`
    /// if they are already suppressed, or if the scenario has no lesson steps: then the script is the run that the user
    /// works on.
    pub(crate) fn has_more_script(&self, now: Micros) -> bool {
        let setup = &self.scenario.setup;
        let is_held = self.actions.iter().any(|action| action.command == Command::HoldScript);
        let bursts = setup
            .topics
            .iter()
            .flat_map(|topic| &topic.workload.rate.bursts)
            .map(|burst| burst.from_us);
        let mut script = setup.commands.iter().map(|(at, _)| *at).chain(bursts);
        !is_held && !self.scenario.steps.is_empty() && script.any(|at| at > now)
    }

    /// Suppresses the scenario's scripted commands after `now`, if the plan has any changes. Fails if the plan has too
    /// many actions.
    pub(crate) fn hold_script(&mut self, done: usize, now: Micros) -> Result<(), String> {
        if self.changes() == 0 {
            // Only an earlier `HoldScript` can be left, and no change needs it any more.
            self.actions.clear();
            return Ok(());
        }
        if !self.has_more_script(now) {
            return Ok(());
        }
        self.insert(done, Action::new(now, Command::HoldScript))
    }

    /// Whether both plans have the same scenario, seed and settings. Their actions may differ.
    pub(crate) fn starts_like(&self, other: &Self) -> bool {
        self.seed == other.seed && self.settings == other.settings && self.scenario == other.scenario
    }

    /// The first moment at which the runs of two plans differ. `None` if they are the same.
    pub fn diverges_at(&self, other: &Self) -> Option<Micros> {
        if !self.starts_like(other) {
            return Some(0);
        }
        let same = self
            .actions
            .iter()
            .zip(&other.actions)
            .take_while(|(a, b)| a == b)
            .count();
        let next = [self, other].into_iter().filter_map(|plan| plan.actions.get(same));
        next.map(|action| action.at_us).min()
    }

    /// Number of differences from the scenario.
    pub fn changes(&self) -> usize {
        let actions = self
            .actions
            .iter()
            .filter(|action| action.command != Command::HoldScript);
        usize::from(self.seed != self.scenario.setup.seed) + self.settings.len() + actions.count()
    }
}

/// Returns the scenario's setup with `settings` and `seed` applied. A challenge imposes its fixed settings, and
/// choosing one of them is an error.
pub fn configured(scenario: &Scenario, settings: &[(ScopedSetting, String)], seed: u64) -> Result<Setup, String> {
    let mut setup = scenario.setup.clone();
    setup.seed = seed;
    apply_all(settings, &mut setup)?;
    if let Some(challenge) = &scenario.challenge {
        // Like the seed, the random streams are no part of a design.
        let mut chosen = settings
            .iter()
            .filter(|(scoped, _)| scoped.setting != Setting::TRAFFIC_RANDOM);
        chosen.try_for_each(|(scoped, _)| Challenge::check_choice(scoped.setting))?;
        challenge.impose(&mut setup);
    }
    Ok(setup)
}

/// Returns the setup with those `actions` added to its script that create a topic or a broker, so that other actions
/// may refer to it.
pub fn with_script<'a>(setup: &Setup, actions: impl IntoIterator<Item = &'a Action>) -> Setup {
    let creations = actions
        .into_iter()
        .filter(|action| action.command.created_topic().is_some() || matches!(action.command, Command::AddBroker(_)));
    let mut setup = setup.clone();
    setup
        .commands
        .extend(creations.map(|action| (action.at_us, action.command.clone())));
    setup
}

/// Returns whether one of `settings` sets `scoped`, too, as `producer.client` sets `acks`. The scenario's own value is
/// then a choice like any other.
pub(crate) fn is_set_by_preset(settings: &[(ScopedSetting, String)], scoped: &ScopedSetting) -> bool {
    let sets_it = |(other, value): &(ScopedSetting, String)| other.setting.also_sets(value, scoped.setting);
    settings.iter().any(sets_it)
}

/// Returns the scenario's setup with only the settings that are not scoped to a named topic or group. These settings
/// determine which topics and groups exist, and what those inherit.
pub(crate) fn unscoped(settings: &[(ScopedSetting, String)], scenario: &Scenario) -> Setup {
    let mut setup = scenario.setup.clone();
    for (setting, value) in settings.iter().filter(|(setting, _)| setting.of.is_none()) {
        // The value was checked when it was chosen.
        let _ = setting.apply(value, &mut setup);
    }
    setup
}
