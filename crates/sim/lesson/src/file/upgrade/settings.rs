//! Upgrades the names of settings.

use super::node::Node;
use super::{EditFinder, quoted};
use crate::file::doubts::UncertainSettings;
use crate::file::error_collector::ErrorCollector;
use crate::file::parse::read_setup;
use crate::file::reader::Table;
use crate::file::settings;
use crate::{FieldPath, former};
use partitura_engine::setup::{ScopedSetting, Setting, Setup};

/// A `late.percent` or `late.ms` for one topic or group. Older files name a group.
pub(super) struct Lateness<'a> {
    node: Node<'a>,
    setting: ScopedSetting,
    place: LatenessPlace<'a>,
}

enum LatenessPlace<'a> {
    /// A field that is applied together with those of this table: `[settings]`, or a `set`.
    Field { table: FieldPath, is_of_group_table: bool },
    /// A `do` that sets this value.
    Effect(&'a str),
}

impl<'a> EditFinder<'a> {
    /// Upgrades `[settings]`, a `[[topic]]`, a `[[group]]` or a `set`.
    pub(super) fn settings_table(&mut self, table: &Node<'a>) {
        for field in table.children() {
            self.setting(&field, field.name.trim(), table);
        }
    }

    /// Upgrades a field of `table`. `name` is its dotted name: TOML reads `linger.ms` as a field in a table `linger`.
    fn setting(&mut self, field: &Node<'a>, name: &str, table: &Node<'a>) {
        if self.is_full() {
            return;
        }
        if field.is_table() {
            for inner in field.children() {
                self.setting(&inner, &format!("{name}.{}", inner.name.trim()), table);
            }
        } else if let Some(why) = former::why_removed(name) {
            self.leave_out(field, "the setting", name, why);
        } else if let Some(new_name) = former::renamed_setting(name) {
            self.move_field(field, table.path.key(&new_name));
        } else if name.contains("late.") {
            let (name, applied_with) = match table.get("name") {
                Some(owner) => (format!("{}/{name}", owner.text()), FieldPath::new("settings")),
                None => (name.to_owned(), table.path.clone()),
            };
            let place = LatenessPlace::Field {
                table: applied_with,
                is_of_group_table: table.name == "group",
            };
            self.note_lateness(field, &name, place);
        }
    }

    fn move_field(&mut self, field: &Node, to: FieldPath) {
        self.push(to, Some(self.source[field.span()].to_owned()), field);
        self.remove(field);
    }

    /// Upgrades a `do` that changes a setting: `NAME:VALUE`.
    pub(super) fn effect(&mut self, effect: &Node<'a>) {
        let Some((name, value)) = effect.text().split_once(':') else {
            return;
        };
        match former::renamed_setting(name) {
            Some(name) => self.replace_text(effect, Some(&format!("{name}:{value}"))),
            None => self.note_lateness(effect, name, LatenessPlace::Effect(value)),
        }
    }

    fn note_lateness(&mut self, node: &Node<'a>, name: &str, place: LatenessPlace<'a>) {
        if name.contains("/late.")
            && let Ok(setting) = ScopedSetting::named(name)
            && former::may_name_group(&setting)
        {
            let node = node.clone();
            self.lateness.push(Lateness { node, setting, place });
        }
    }

    /// Gives the `late.percent` and `late.ms` of each group to the first topic that it reads.
    pub(super) fn move_lateness_to_topics(&mut self, root: &Node<'a>) {
        let all = std::mem::take(&mut self.lateness);
        if all.is_empty() {
            return;
        }
        let setup = self.setup_with_groups(root);
        let edits_before = self.upgrade.edits.len();
        let mut overridden = Vec::new();
        for Lateness { node, setting, place } in &all {
            let mut rivals = Vec::new();
            for other in &all {
                if let (Some(table), Some(other_table)) = (place.table(), other.place.table())
                    && table == other_table
                {
                    rivals.push((other.setting.clone(), String::new()));
                }
            }
            let Some(moved) = former::moved_to_topic(setting, &rivals, &setup) else {
                overridden.push(node);
                continue;
            };
            match place {
                // A group may have the name of a topic, so the name alone does not show that the field must move.
                LatenessPlace::Field {
                    table,
                    is_of_group_table,
                } if *is_of_group_table || moved != *setting => self.move_field(node, table.key(&moved.to_string())),
                LatenessPlace::Effect(value) if moved != *setting => {
                    self.push(node.path.clone(), Some(quoted(&format!("{moved}:{value}"))), node);
                }
                _ => {}
            }
        }

        // The edit that is found last is applied first. These two make room for the fields that move.
        for node in overridden {
            self.remove(node);
        }
        if self.upgrade.edits.len() > edits_before && root.get("settings").is_none() {
            self.push(FieldPath::new("settings"), Some("{}".to_owned()), root);
        }
    }

    /// Returns a setup with only the file's topics and groups, and the topics that each group reads.
    fn setup_with_groups(&self, root: &Node<'a>) -> Setup {
        let mut setup = Setup::new(0, "events");
        let Some(fields) = root.value.get_ref().as_table() else {
            return setup;
        };
        // The file is read again after the upgrade, and its mistakes are reported then.
        let mut ignored_doubts = UncertainSettings::default();
        let mut ignored_errors = ErrorCollector::default();
        let mut root = Table::root(self.source, "a scenario", fields);
        let all_values = read_setup(&mut root, &mut setup, &mut ignored_doubts, &mut ignored_errors);

        // The other settings are not upgraded yet, and a single wrong one would keep the rest from being applied.
        let names_topics = |name: &str| name.ends_with(Setting::GROUP_TOPICS.name);
        let group_topics = Vec::from_iter(all_values.into_iter().filter(|value| names_topics(value.name())));
        settings::apply(&group_topics, &mut setup, &mut ignored_doubts, &mut ignored_errors);
        setup
    }
}

impl LatenessPlace<'_> {
    fn table(&self) -> Option<&FieldPath> {
        match self {
            Self::Field { table, .. } => Some(table),
            Self::Effect(_) => None,
        }
    }
}
