//! Collects the settings that a lesson is about, for the top of the panel *Settings*: those that its controls, variants
//! and script change.

use super::result::{Trial, variants};
use partitura_engine::setup::{Scope, ScopedSetting, Setting, Setup};
use partitura_engine::sim::{Command, Selection};
use partitura_lesson::{ControlChange, ControlKind, Scenario, Target};
use partitura_run::Run;

/// The settings and variants that a lesson is about. All fields are empty for a run without steps and variants.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct LessonSettings {
    /// The settings of the cluster, and of the topic and the group that are shown. The most important one is first.
    pub shown: Vec<&'static Setting>,
    /// The settings of other topics and groups: the selection that shows each, and a label such as `acks of payments`.
    pub elsewhere: Vec<(Selection, String)>,
    /// The variants, each with whether the run has all of its changes.
    pub variants: Vec<(Trial, bool)>,
}

impl LessonSettings {
    /// Collects the settings that the run's lesson is about, and its variants. Empty if it has neither steps nor
    /// variants.
    pub fn from_run(run: &Run) -> Self {
        let scenario = run.scenario();
        let plan = run.plan();
        let focus = run.focus();
        if scenario.steps.is_empty() && scenario.variants.is_empty() {
            return Self::default();
        }

        // Separate the settings of what is shown from those of other topics and groups. `of` names the topic or group.
        let mut lesson = Self::default();
        let mut of_others = Vec::new();
        for ScopedSetting { setting, of } in changed(run) {
            let scope = setting.scope();
            let setup = &scenario.setup;
            // Without a name, a setting that is not inherited is that of the default topic or group.
            let of = of.or_else(|| (!setting.is_inherited()).then(|| setup.default_name(scope).to_owned()));
            match (scope, of) {
                (Scope::Topic, Some(name)) if name != focus.topic().name => of_others.push((setting, name)),
                (Scope::Group, Some(name)) if name != focus.group().name() => of_others.push((setting, name)),
                _ if lesson.shown.contains(&setting) => {}
                _ => lesson.shown.push(setting),
            }
        }

        // Each of the others gets a label, and the selection that shows its topic or group, if that exists by now.
        for (setting, name) in of_others {
            let label = format!("{} of {name}", setting.name);
            let is_of_topic = setting.scope() == Scope::Topic;
            let exists = run.world().setup().names(setting.scope()).contains(&&*name);
            let (topic, group) = if is_of_topic {
                (Some(name), None)
            } else {
                (None, Some(name))
            };
            if exists && lesson.elsewhere.iter().all(|(_, other)| *other != label) {
                lesson.elsewhere.push((Selection { topic, group }, label));
            }
        }

        // A variant is being played if the plan has all its settings and actions.
        let is_played = scenario.variants.iter().map(|variant| {
            let has_action = |(at_us, command): &(_, Command)| {
                plan.actions
                    .iter()
                    .any(|action| action.at_us == *at_us && action.command == *command)
            };
            // The plan has a value if setting it changes nothing. Comparing the current value is not enough, because
            // the script may change it later.
            let has_value = |(scoped, value): &(ScopedSetting, String)| {
                let mut with_it = plan.clone();
                with_it.set(scoped.clone(), value).is_ok() && with_it.settings == plan.settings
            };
            plan.changes() > 0 && variant.settings.iter().all(has_value) && variant.actions.iter().all(has_action)
        });
        lesson.variants = variants(plan).into_iter().zip(is_played).collect();
        lesson
    }

    /// Whether there is nothing to show.
    pub fn is_empty(&self) -> bool {
        self.shown.is_empty() && self.elsewhere.is_empty() && self.variants.is_empty()
    }
}

/// Returns the settings that a lesson's controls, variants and script change, or that its steps highlight. May contain
/// duplicates.
fn changed(run: &Run) -> Vec<ScopedSetting> {
    let Scenario {
        steps, variants, setup, ..
    } = &**run.scenario();
    let mut all = Vec::new();
    for (step, control) in steps.iter().filter_map(|step| Some((step, step.control.as_ref()?))) {
        let of_button = match &control.kind {
            ControlKind::Button(effects) => &effects[..],
            _ => &[],
        };
        let effects = control
            .values()
            .iter()
            .flat_map(|value| &value.effects)
            .chain(of_button);
        let changes = effects.filter_map(|effect| effect.change(run.world().focus(&step.selection)).ok());
        all.extend(changes.filter_map(|change| match change {
            ControlChange::Setting(scoped, _) => Some(scoped),
            ControlChange::Action(command) => setting_of(&command, setup),
        }));
    }

    for variant in variants {
        all.extend(variant.settings.iter().map(|(scoped, _)| scoped.clone()));
        all.extend(
            variant
                .actions
                .iter()
                .filter_map(|(_, command)| setting_of(command, setup)),
        );
    }

    let pointers = steps.iter().flat_map(|step| &step.highlight);
    all.extend(pointers.filter_map(|pointer| match pointer.target {
        Target::Setting(setting) => Some(ScopedSetting::from(setting)),
        _ => None,
    }));
    all.extend(
        setup
            .commands
            .iter()
            .filter_map(|(_, command)| setting_of(command, setup)),
    );
    let bursting = setup
        .topics
        .iter()
        .filter(|topic| !topic.workload.rate.bursts.is_empty());
    all.extend(bursting.map(|topic| Setting::RATE.of(&topic.name)));
    all
}

/// The setting that an action changes, or that gives the same result from the start.
fn setting_of(command: &Command, setup: &Setup) -> Option<ScopedSetting> {
    let (name, setting) = match command.split() {
        (name, Command::AddPartitions(_)) => (name, Setting::PARTITIONS),
        (_, Command::Group { group, .. }) => (Some(&**group), Setting::CONSUMERS),
        (name, action) => (name, Setting::of_command(action)?.0),
    };
    // An action that names no topic or group applies only to the first one.
    let of = (setting.scope() != Scope::Run).then(|| name.unwrap_or(setup.default_name(setting.scope())).to_owned());
    Some(ScopedSetting { setting, of })
}

#[cfg(test)]
mod tests {
    use super::*;
    use partitura_lesson::{BUILT_IN, ControlEffect, is_free_mode};
    use partitura_run::Plan;
    use std::rc::Rc;

    fn open(id: &str) -> Run {
        Run::open(Plan::new(Rc::new(Scenario::built_in(id).unwrap()))).unwrap()
    }

    #[test]
    fn each_lesson_offers_what_its_controls_and_variants_change() {
        for (id, _) in BUILT_IN {
            let run = open(id);
            let own = LessonSettings::from_run(&run);
            let lesson = run.scenario();
            assert_eq!(own.is_empty(), is_free_mode(id), "{id}");
            assert_eq!(own.variants.len(), lesson.variants.len(), "{id}");
            assert!(own.variants.iter().all(|(_, is_played)| !is_played), "{id}");
            let values = lesson
                .steps
                .iter()
                .flat_map(|step| &step.control)
                .flat_map(partitura_lesson::Control::values);
            let of_controls = values
                .flat_map(|value| &value.effects)
                .filter_map(|effect| match effect {
                    ControlEffect::Fixed(ControlChange::Setting(scoped, _)) => Some(scoped),
                    _ => None,
                });
            let of_variants = lesson
                .variants
                .iter()
                .flat_map(|variant| &variant.settings)
                .map(|(scoped, _)| scoped);
            for ScopedSetting { setting, of } in of_controls.chain(of_variants) {
                let is_named = |(_, label): &(Selection, String)| label.starts_with(&format!("{} of ", setting.name));
                let is_offered = own.shown.contains(setting) || own.elsewhere.iter().any(is_named);
                // A group that only a variant has cannot be chosen yet.
                let is_there = |name: &str| lesson.setup.names(setting.scope()).contains(&name);
                assert!(
                    is_offered || !of.as_deref().is_none_or(is_there),
                    "{id}: {} of {of:?}",
                    setting.name
                );
            }
        }
    }

    #[test]
    fn the_ticket_queue_begins_with_its_keys_and_marks_the_variant_that_is_played() {
        let mut run = open("ticket-queue");
        let own = LessonSettings::from_run(&run);
        let names: Vec<&str> = own.shown.iter().map(|setting| setting.name).collect();
        assert_eq!(names, ["own.keys", "rate"]);
        run.play(own.variants[0].0.plan(run.plan()).unwrap()).unwrap();
        assert!(LessonSettings::from_run(&run).variants[0].1);
    }

    #[test]
    fn a_variant_that_only_holds_the_script_back_is_not_marked_with_another_one() {
        let mut run = open("hot-partition");
        run.play(variants(run.plan())[0].plan(run.plan()).unwrap()).unwrap();
        let played = LessonSettings::from_run(&run)
            .variants
            .into_iter()
            .filter(|(_, is_played)| *is_played);
        assert_eq!(
            played.map(|(trial, _)| trial.title).collect::<Vec<_>>(),
            ["12 partitions"]
        );
    }
}
