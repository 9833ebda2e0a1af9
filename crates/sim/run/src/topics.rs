//! The topic and the group that a run shows.

use crate::{Plan, Run, RunChange};
use partitura_engine::setup::{Scope, ScopedSetting, Setting};
use partitura_engine::sim::{Focus, Selection};

impl Run {
    /// The world, seen from the topic and the group that are shown.
    pub fn focus(&self) -> Focus<'_> {
        self.world.focus(&self.selection)
    }

    /// The topic and the group that were chosen.
    pub fn selection(&self) -> &Selection {
        &self.selection
    }

    /// The chosen topic and group, for a link. It is empty if the plan no longer has that topic, or that group of the
    /// first topic.
    pub(crate) fn known_selection(&self) -> Selection {
        let Selection { topic, group } = &self.selection;
        let actions = &self.plan.actions;
        let creates = |name: &str| {
            actions
                .iter()
                .any(|action| action.command.created_topic() == Some(name))
        };
        let has_topic = |name: &String| self.setup.find_topic(name).is_some() || creates(name);
        // A future action may create the group, so with any action in the plan the group cannot be ruled out.
        let may_have_group = |name: &String| self.world.setup().has_group_called(name) || !actions.is_empty();
        match (topic, group) {
            (Some(topic), _) if !has_topic(topic) => Selection::default(),
            (None, Some(group)) if !may_have_group(group) => Selection::default(),
            _ => self.selection.clone(),
        }
    }

    /// Shows another topic or group. This restarts the run, because its projections cover only one topic and one group.
    pub fn select(&mut self, selection: &Selection) -> RunChange {
        let setup = self.world.setup();
        let is_same = selection.find(setup) == self.selection.find(setup);
        // A group that is created later is not found yet, but later keyframes have it.
        if !is_same || selection.group != self.selection.group {
            self.travel.forget_from(0);
        }
        self.selection.clone_from(selection);
        if is_same {
            return RunChange::None;
        }
        self.restart();
        RunChange::Restarted
    }

    /// The selection of a group of the shown topic.
    pub fn with_group(&self, name: String) -> Selection {
        let is_first = self
            .focus()
            .groups()
            .next()
            .is_some_and(|first| first.group().name() == name);
        Selection {
            topic: self.scope_prefix(Scope::Topic).map(str::to_owned),
            group: (!is_first).then_some(name),
        }
    }

    /// Returns the topic or group name that must prefix a setting or action to limit it to what is shown, or `None` if
    /// none is needed. With several topics, the first needs its name, too, because a setting without a name applies to
    /// all of them.
    pub fn scope_prefix(&self, scope: Scope) -> Option<&str> {
        let focus = self.focus();
        match scope {
            Scope::Topic if self.setup.topics.len() > 1 => Some(&focus.topic().name),
            Scope::Group if self.setup.topics.len() > 1 => Some(focus.group().name()),
            _ => focus.address(scope),
        }
    }

    /// Returns `setting`, scoped to the topic or the group that is shown.
    pub fn scoped(&self, setting: &'static Setting) -> ScopedSetting {
        let scope = setting.scope();
        // If the first topic or group has its own value, that would override a value set without a name.
        let name_of_first = || {
            let first_index = 0;
            setting
                .is_overridden(&self.setup, first_index)
                .then(|| self.setup.default_name(scope))
        };
        // The setting that names the first topic or group takes no prefix.
        let of = if setting.is_name() {
            None
        } else {
            self.scope_prefix(scope).or_else(name_of_first)
        };
        ScopedSetting {
            setting,
            of: of.map(str::to_owned),
        }
    }

    /// Changes a setting of the shown topic or group in a plan.
    pub(crate) fn set_in(&self, plan: &mut Plan, setting: &'static Setting, value: &str) -> Result<(), String> {
        let focus = self.focus();
        let scoped = self.scoped(setting);
        // A group that was created during the run has to be there from the start to have settings.
        if setting.scope() == Scope::Group && scoped.index(&plan.configured()?).is_err() {
            add_group(plan, focus.group().name(), 0, &focus.topic().name)?;
        }
        plan.set(scoped, value)
    }
}

fn add_group(plan: &mut Plan, name: &str, consumers: u8, topic: &str) -> Result<(), String> {
    edit_list(plan, Setting::MORE_GROUPS, &|groups| {
        groups.push(format!("{name}:{consumers}"));
    })?;
    subscribe(plan, name, topic)
}

fn subscribe(plan: &mut Plan, group: &str, topics: &str) -> Result<(), String> {
    plan.set(Setting::GROUP_TOPICS.of(group), topics)
}

/// Changes the entries of a setting that is a list.
fn edit_list(plan: &mut Plan, setting: &'static Setting, edit: &dyn Fn(&mut Vec<String>)) -> Result<(), String> {
    let mut entries = setting
        .read(&plan.configured()?)
        .split_terminator(',')
        .map(str::to_owned)
        .collect();
    edit(&mut entries);
    plan.set(setting, &entries.join(","))
}
