//! Turns a board into the settings of a plan. Each part keeps its values, even if its index among the topics or groups
//! changes.

use super::{Board, BoardPart, PartId, PartKind};
use partitura_engine::setup::{Area, Scope, ScopedSetting, Setting, Setup, check_nodes};
use partitura_engine::sim::Command;
use partitura_lesson::challenge::Challenge;
use partitura_run::plan::definition::{configured, with_script};
use partitura_run::{Action, Plan};
use tiny_sort::stable::sort_by_key;

/// The settings that name a topic without being a connection on the board. They are updated when that topic is renamed.
const OF_TOPICS: [&Setting; 4] = [
    Setting::JOIN_TABLE,
    Setting::ERRORS_DEAD_LETTER_QUEUE_TOPIC_NAME,
    Setting::MIRROR_TOPIC,
    Setting::QUEUE_TOPIC,
];

/// The effects of an edit other than on the graph of parts: a rename, or chosen values.
#[derive(Default)]
pub(super) struct Changes {
    pub(super) renamed: Option<(PartId, PartId)>,
    pub(super) chosen: Vec<(&'static Setting, String)>,
    /// The part to which the `chosen` values apply. `None` for the cluster.
    pub(super) chosen_for: Option<PartId>,
}

/// A topic or a group of the new setup.
struct Slot<'b> {
    name: String,
    /// The topic or group on the board. `None` for the placeholder group of a setup that has no other group.
    part: Option<&'b BoardPart>,
    /// The source of a topic, or the database of a group.
    attached: Option<&'b BoardPart>,
    /// The setting values that the board's parts and connections imply.
    drawn: Vec<(&'static Setting, String)>,
}

impl Slot<'_> {
    /// Whether `id` is this topic or group, or the part that is attached to it.
    fn has(&self, id: Option<&PartId>) -> bool {
        [self.part, self.attached]
            .into_iter()
            .flatten()
            .any(|part| Some(&part.id) == id)
    }

    /// Returns the value of `setting` for this topic or group in the new setup. `old` is the setup that the board was
    /// read from.
    fn value(&self, setting: &'static Setting, old: &Setup, changes: &Changes) -> String {
        // A value that the user has just chosen for this topic or group comes first.
        if let Some(chosen) = changes.value_of(setting)
            && self.has(changes.chosen_for.as_ref())
        {
            return chosen.clone();
        }
        // Next is a value that the parts and arrows on the board imply, such as a group's output topic.
        if let Some((_, drawn)) = self.drawn.iter().find(|(own, _)| *own == setting) {
            return drawn.clone();
        }

        // Any other value follows the part that it describes: producers take their settings along to another topic, and
        // so does a database to another group.
        let is_of_attached = match setting.scope() {
            Scope::Topic => matches!(setting.area, Area::Producers | Area::Workload | Area::Transactions),
            _ => setting == Setting::SINK_DEDUP,
        };
        let owner = if is_of_attached {
            self.attached.or(self.part)
        } else {
            self.part
        };
        // `home` is the index of the part's topic or group in `old`. A new part has none.
        let value = match owner.and_then(|owner| owner.home) {
            Some(home) => setting.read_of(Some(home), old),
            None if setting.is_inherited() => setting.read(old),
            None => setting.default(),
        };
        changes.with_new_name(setting, value)
    }
}

impl Changes {
    fn value_of(&self, setting: &Setting) -> Option<&String> {
        let chosen = self.chosen.iter().find(|(chosen, _)| *chosen == setting);
        chosen.map(|(_, value)| value)
    }

    /// Returns `value`, or the new name of the renamed topic if `value` refers to that topic.
    fn with_new_name(&self, setting: &Setting, value: String) -> String {
        match &self.renamed {
            Some((old, new)) if old.kind == PartKind::Topic && old.name == value && OF_TOPICS.contains(&setting) => {
                new.name.clone()
            }
            _ => value,
        }
    }
}

impl Board {
    /// Builds the plan of this board, starting from the plan `before`. `old` is the setup that the board was read from.
    pub(super) fn plan(&self, before: &Plan, old: &Setup, changes: &Changes) -> Result<Plan, String> {
        // A design for a challenge has no actions, and may change only the settings that the challenge leaves open.
        let mut plan = if self.is_challenge {
            before.only_settings()
        } else {
            before.clone()
        };
        let may_choose = |setting: &&Setting| !self.is_challenge || Challenge::lets_choose(setting);
        if self.is_challenge {
            (changes.chosen.iter()).try_for_each(|(setting, _)| Challenge::check_choice(setting))?;
        }

        // A slot is a topic or a group of the new setup. There is always at least one of each.
        let topics = self.topic_slots(changes);
        let groups = self.group_slots(&topics[0].name);
        let is_for_all = |ScopedSetting { setting, of }: &ScopedSetting| of.is_none() && setting.is_inherited();
        // Keep only the values that all topics or groups inherit. The others are derived from the board again below.
        plan.settings.retain(|(scoped, _)| is_for_all(scoped));

        // The settings of the whole run come first, because they name the topics and groups that the others refer to.
        let lists = self.lists(&topics, &groups, old, changes);
        let inherited_setup = configured(&plan.scenario, &plan.settings, plan.seed)?;
        for setting in Setting::all().filter(|setting| setting.scope() == Scope::Run || setting.is_name()) {
            // The value comes from the board, else from the edit, else from the old setup.
            let listed = lists.iter().find(|(own, _)| *own == setting);
            let value = listed.map(|(_, value)| value).or(changes.value_of(setting)).cloned();
            let value = value.unwrap_or_else(|| changes.with_new_name(setting, setting.read(old)));
            // Replace a value that the board determines or that has changed. A plan stores only what differs from its
            // scenario.
            if may_choose(&setting) && (listed.is_some() || value != setting.read(&inherited_setup)) {
                plan.settings.retain(|(other, _)| other.setting != setting);
                if value != setting.read(&plan.scenario.setup) {
                    plan.settings.push((setting.into(), value));
                }
            }
        }

        // Then store each value of a topic or group that differs from what it would get anyway. Compare with the setup
        // before the challenge imposes its own values, because those could hide a difference.
        let mut setup = plan.scenario.setup.clone();
        partitura_engine::setup::apply_all(&plan.settings, &mut setup)?;
        for (scope, slots) in [(Scope::Topic, &topics), (Scope::Group, &groups)] {
            let own = || Setting::all().filter(|setting| setting.scope() == scope && !setting.is_name());
            for (index, slot) in slots.iter().enumerate() {
                for setting in own().filter(may_choose) {
                    let value = slot.value(setting, old, changes);
                    let of = Some(slot.name.clone());
                    if value != setting.read_of(Some(index), &setup) {
                        let scoped = ScopedSetting { setting, of };
                        scoped.apply(&value, &mut setup)?;
                        plan.settings.push((scoped, value));
                    }
                }
            }
        }

        sort_by_key(&mut plan.settings, |(scoped, _)| scoped.sort_key());
        let setup = plan.configured()?;
        // Drop the settings that have no effect in the new setup.
        plan.settings.retain(|(scoped, _)| scoped.check_effect(&setup).is_ok());
        plan.actions = carry_over_actions(&plan.actions, &topics, &groups, old, &setup, changes);
        // This only checks that the plan can be played.
        plan.setup()?;
        Ok(plan)
    }

    /// Returns the topics of the new setup, each with its source.
    fn topic_slots(&self, changes: &Changes) -> Vec<Slot<'_>> {
        let settings_and_source = |topic: &'_ BoardPart| {
            let source = self
                .inputs(&topic.id)
                .find(|id| id.is_source())
                .and_then(|id| self.part(id));
            // `drawn` has the settings that follow from what is drawn on the board.
            let mut drawn = Vec::new();
            match source {
                Some(source) if source.id.kind == PartKind::Producers => {
                    // The name of the producers is their `client.id`. It must be set if they have moved to another
                    // topic, are new, or were renamed. `home` is the index of their topic in the old setup.
                    let is_renamed = changes.renamed.as_ref().is_some_and(|(_, new)| *new == source.id);
                    if source.home != topic.home || source.home.is_none() || is_renamed {
                        drawn.push((Setting::CLIENT_ID, source.id.name.clone()));
                    }
                    // New producers start with some traffic.
                    if source.home.is_none() {
                        drawn.extend([(Setting::PRODUCERS, "1".to_owned()), (Setting::RATE, "20".to_owned())]);
                    }
                }
                // Nothing writes to the topic, or something other than producers does.
                _ => drawn.extend([(Setting::PRODUCERS, "0".to_owned()), (Setting::RATE, "0".to_owned())]),
            }
            (drawn, source)
        };
        let topics = self.parts.iter().filter(|part| part.id.kind == PartKind::Topic);
        let slots = topics.map(|topic| {
            let (drawn, attached) = settings_and_source(topic);
            Slot {
                name: topic.id.name.clone(),
                part: Some(topic),
                attached,
                drawn,
            }
        });
        slots.collect()
    }

    /// Returns the groups of the new setup, each with its database. A setup needs a group, so a board without one gets
    /// a placeholder.
    fn group_slots(&self, first_topic: &str) -> Vec<Slot<'_>> {
        let groups = self
            .parts
            .iter()
            .filter(|part| part.id.is_group() && self.is_in_run(&part.id));
        let slots = groups.map(|group| {
            let written = |kind| self.outputs(&group.id).filter(move |id| id.kind == kind);
            let database = written(PartKind::Database).next().and_then(|id| self.part(id));
            // A group that names no topics reads the first one.
            let mut inputs = joined(self.inputs(&group.id));
            if inputs == first_topic {
                inputs.clear();
            }
            // `drawn` has the settings that follow from what is drawn on the board.
            let mut drawn = vec![
                (Setting::GROUP_TOPICS, inputs),
                (Setting::OUTPUT_TOPIC, joined(written(PartKind::Topic))),
                (Setting::SINK_NAME, joined(written(PartKind::Database))),
            ];
            if database.is_none() {
                drawn.push((Setting::SINK_DEDUP, "off".to_owned()));
            }
            if group.home.is_none() {
                // The group is new to the run.
                drawn.push((Setting::CONSUMERS, "1".to_owned()));
                if group.id.kind == PartKind::StreamStep {
                    drawn.push((Setting::STREAM_OPERATION, "count".to_owned()));
                }
            }
            Slot {
                name: group.id.name.clone(),
                part: Some(group),
                attached: database,
                drawn,
            }
        });
        let mut slots: Vec<Slot> = slots.collect();
        if slots.is_empty() {
            slots.push(Slot {
                name: format!("{first_topic}-readers"),
                part: None,
                attached: None,
                drawn: vec![
                    (Setting::CONSUMERS, "0".to_owned()),
                    (Setting::SINK_DEDUP, "off".to_owned()),
                ],
            });
        }
        slots
    }

    /// Returns the values of the settings that list the topics, groups and unconnected parts, and name the service's
    /// topic.
    fn lists(
        &self,
        topics: &[Slot],
        groups: &[Slot],
        old: &Setup,
        changes: &Changes,
    ) -> Vec<(&'static Setting, String)> {
        // The first topic and the first group have settings of their own, and the others are in lists separated by
        // commas. A group is `name:consumers`, and an unconnected part is `kind:name`, followed by `:output` for each
        // part that it writes to.
        let more_groups = groups[1..].iter().map(|slot| {
            let consumers = slot.value(Setting::CONSUMERS, old, changes);
            format!("{}:{consumers}", slot.name)
        });
        let unconnected = self
            .parts
            .iter()
            .filter(|part| !part.is_given && !self.is_in_run(&part.id));
        let unconnected = unconnected.map(|BoardPart { id, .. }| {
            let writes: String = self.outputs(id).flat_map(|output| [":", &output.name]).collect();
            format!("{}:{}{writes}", id.kind.name(), id.name)
        });
        let service = self.connections.iter().filter(|one| one.from.kind == PartKind::Service);
        let list = |entries: Vec<String>| entries.join(",");
        vec![
            (Setting::TOPIC, topics[0].name.clone()),
            (
                Setting::MORE_TOPICS,
                list(topics[1..].iter().map(|slot| slot.name.clone()).collect()),
            ),
            (Setting::GROUP_ID, groups[0].name.clone()),
            (Setting::MORE_GROUPS, list(more_groups.collect())),
            (Setting::UNCONNECTED_PARTS, list(unconnected.collect())),
            (Setting::SERVICE_TOPIC, joined(service.map(|connection| &connection.to))),
        ]
    }
}

fn joined<'b>(ids: impl Iterator<Item = &'b PartId>) -> String {
    ids.map(|id| id.name.as_str()).collect::<Vec<_>>().join(",")
}

/// Returns the actions that are still possible after an edit, readdressed to the new index of their topic or group. A
/// choice holds for the whole run, so actions that change a chosen setting are dropped.
fn carry_over_actions(
    actions: &[Action],
    topics: &[Slot],
    groups: &[Slot],
    old: &Setup,
    new: &Setup,
    changes: &Changes,
) -> Vec<Action> {
    // An action may refer to a topic or a broker that another action creates.
    let setup_after_actions = with_script(new, actions);
    let readdressed = |action: &Action| {
        let (name, command) = action.command.split();
        let scope = command.fact().scope();
        let sets = |setting: &Setting| match command {
            Command::AddPartitions(_) => setting == Setting::PARTITIONS,
            _ => setting.value_of(command).is_some(),
        };
        let is_chosen = changes.chosen.iter().any(|(setting, _)| sets(setting));
        if scope == Scope::Run {
            return (!is_chosen).then(|| action.clone());
        }
        // `home` is the old index of the addressed topic or group. One that the run has created has none and is not on
        // the board, so its action stays as it is.
        let Some(home) = old.addressee(scope, name) else {
            return Some(action.clone());
        };

        let slots = if scope == Scope::Group { groups } else { topics };
        // A command that changes the workload follows the producers, which may now be attached to another topic.
        let is_of_source = Setting::of_command(command).is_some_and(|(setting, _)| setting.area == Area::Workload);
        // Find the slot that now holds the addressed part. The action is dropped if that part was removed.
        let (index, slot) = slots.iter().enumerate().find(|(_, slot)| {
            let owner = if is_of_source { slot.attached } else { slot.part };
            owner.is_some_and(|owner| owner.home == Some(home))
        })?;
        if is_chosen && slot.has(changes.chosen_for.as_ref()) {
            return None;
        }
        Some(Action {
            command: new.addressed(command.clone(), index),
            ..*action
        })
    };
    let moved = actions.iter().filter_map(readdressed);
    moved
        .filter(|action| check_nodes(&action.command, &setup_after_actions).is_ok())
        .collect()
}
