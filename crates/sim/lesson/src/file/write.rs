//! Writes a [`Scenario`] as a file that [`Scenario::parse`] reads again: the initial setup and the events of the run.
//! Steps, variants and comments are not included, because people write them.

use crate::{IntendedSymptom, IntendedSymptoms, Revision, Scenario, Span, Text};
use partitura_engine::base::{BrokerIds, Micros};
use partitura_engine::setup::decimal::format_seconds;
use partitura_engine::setup::{Scope, Setting, SettingKind, Setup, write_action_for};
use partitura_engine::sim::Command;
use std::fmt::Write as _;
use toml_edit::{Array, ArrayOfTables, DocumentMut, InlineTable, Item, Table, TableLike, Value, value};

impl Scenario {
    /// Returns the scenario file. Settings with default values are left out.
    #[must_use]
    pub fn to_toml(&self) -> String {
        let mut file = DocumentMut::new();
        file["format"] = value(1);
        file["id"] = value(&self.id);
        if self.revision != Revision::FIRST {
            file["revision"] = value(i64::from(self.revision));
        }
        file["title"] = value(&self.title);
        file["summary"] = value(marked(&self.summary));
        file["seed"] = value(bare(&self.setup.seed.to_string()));
        file["until"] = value(seconds(self.until_us));
        if let Some(view) = self.view {
            file["view"] = value(view);
        }
        if let Some(name) = &self.producer_name {
            file["producer_name"] = value(name);
        }
        if let Some(records) = self.lag_axis {
            file["lag_axis"] = value(bare(&records.to_string()));
        }
        if self.intended != IntendedSymptoms::default() {
            file["intended"] = value(self.intended.iter().map(IntendedSymptom::name).collect::<Array>());
        }
        file["settings"] = Item::Table(settings(&self.setup));
        for scope in [Scope::Topic, Scope::Group] {
            file[scope.name()] = Item::ArrayOfTables(own_settings(&self.setup, scope));
        }
        file["script"] = Item::Table(script(&self.setup));
        file.to_string()
    }
}

/// The table `[settings]`.
fn settings(setup: &Setup) -> Table {
    let mut table = Table::new();
    let mut written: Vec<(&Setting, String)> = Vec::new();
    // `more.topics` and `more.groups` are written as `[[topic]]` and `[[group]]` tables instead.
    for setting in Setting::all().filter(|setting| !setting.name.starts_with("more.")) {
        let text = setting.read(setup);
        // A preset such as `producer.client` sets other settings, too. To override it, even a default is written.
        let is_preset = written.iter().any(|(other, value)| other.also_sets(value, setting));
        // Always write the name of the first topic and group. Otherwise the first `[[topic]]` or `[[group]]` table
        // would be read as theirs.
        if text != setting.default() || is_preset || setting.is_name() {
            insert(&mut table, setting, &text);
            written.push((setting, text));
        }
    }
    table
}

/// Returns a `[[topic]]` or `[[group]]` table for each topic or group. The first gets one only if it has settings of
/// its own.
fn own_settings(setup: &Setup, scope: Scope) -> ArrayOfTables {
    let mut tables = ArrayOfTables::new();
    for (index, name) in setup.names(scope).into_iter().enumerate() {
        let mut table = Table::from_iter([("name", name)]);
        for setting in Setting::all().filter(|setting| setting.scope() == scope && setting.is_own(setup, index)) {
            insert(&mut table, setting, &setting.read_of(Some(index), setup));
        }
        if index > 0 || table.len() > 1 {
            tables.push(table);
        }
    }
    tables
}

/// Adds a setting under its name, as a dotted key if possible.
pub(crate) fn insert(table: &mut dyn TableLike, setting: &Setting, text: &str) {
    // Numbers and booleans are written without quotes.
    let is_bare = matches!(
        setting.kind,
        SettingKind::Number { .. } | SettingKind::Millis { .. } | SettingKind::Switch
    );
    let item = value(if is_bare { bare(text) } else { text.into() });
    // In TOML, `a = 1` and `a.b = 2` cannot both exist, but `"a"` and `"a.b"` can.
    let is_prefix = |other: &Setting| {
        let rest = setting.name.strip_prefix(other.name);
        rest.is_some_and(|rest| rest.starts_with('.'))
    };
    if Setting::all().any(is_prefix) {
        table.insert(setting.name, item);
    } else {
        insert_dotted(table, setting.name, item);
    }
}

fn insert_dotted(table: &mut dyn TableLike, key: &str, item: Item) {
    if let Some((first, rest)) = key.split_once('.')
        && let Some(inner) = table
            .entry(first)
            .or_insert(value(InlineTable::new()))
            .as_table_like_mut()
    {
        inner.set_dotted(true);
        insert_dotted(inner, rest, item);
    } else {
        table.insert(key, item);
    }
}

/// The table `[script]`. It is not written if it is empty.
fn script(setup: &Setup) -> Table {
    let mut events = Array::new();
    let mut bursts = Array::new();
    for (index, topic) in setup.topics.iter().enumerate() {
        let entry = |fields: [(&str, Value); 3]| {
            // The first topic is the default, and needs no name.
            let topic = (index > 0).then(|| ("topic", Value::from(&topic.name)));
            InlineTable::from_iter(fields.into_iter().chain(topic))
        };
        for event in &topic.workload.listed {
            let key = Value::from(&event.key);
            let value = Value::from(&event.value);
            let mut fields = entry([("at", seconds(event.at_us)), ("key", key), ("value", value)]);
            fields.extend(event.timestamp_ms.map(|millis| ("timestamp", millis)));
            events.push(fields);
        }
        for burst in &topic.workload.rate.bursts {
            let from = seconds(burst.from_us);
            let until = seconds(burst.until_us);
            bursts.push(entry([
                ("from", from),
                ("until", until),
                ("rate", i64::from(burst.per_second).into()),
            ]));
        }
    }
    let actions = setup.commands.iter();
    let actions = actions.filter_map(|(at, command)| action(*at, command, &setup.broker_ids));
    let mut table = Table::new();
    table.set_implicit(true);
    for (name, list) in [("events", events), ("bursts", bursts), ("actions", actions.collect())] {
        if !list.is_empty() {
            table[name] = value(one_per_line(list));
        }
    }
    table
}

/// Converts a command to an entry of `actions`. Returns `None` for a record sent by hand, which a file lists as an
/// event instead.
fn action(at: Micros, command: &Command, ids: &BrokerIds) -> Option<InlineTable> {
    let (name, action) = match Setting::of_command(command) {
        Some((setting, text)) => {
            let mut set = InlineTable::new();
            insert_dotted(&mut set, setting.name, value(text));
            ("set", Value::from(set))
        }
        None => ("do", Value::from(write_action_for(command, ids)?)),
    };
    Some(InlineTable::from_iter([("at", seconds(at)), (name, action)]))
}

pub(crate) fn one_per_line(mut list: Array) -> Array {
    list.iter_mut().for_each(|entry| entry.decor_mut().set_prefix("\n  "));
    list.set_trailing_comma(true);
    list.set_trailing("\n");
    list
}

/// Parses `text` as an unquoted TOML value, such as a number or a boolean, keeping its exact digits. Any other text
/// becomes a string.
pub(crate) fn bare(text: &str) -> Value {
    text.parse().unwrap_or_else(|_| text.into())
}

fn seconds(micros: Micros) -> Value {
    bare(&format_seconds(micros))
}

/// Returns `text` in the markup of lesson files.
fn marked(text: &Text) -> String {
    let mut marked = String::new();
    for span in &text.0 {
        let _ = match span {
            Span::Text(content) => marked.write_str(&escape_markup(content)),
            Span::Code(content) => write!(marked, "`{content}`"),
            Span::Emphasis(content) => write!(marked, "*{content}*"),
            Span::Term { term, shown } => write!(marked, "[{shown}]({term})"),
        };
    }
    marked
}

/// Escapes the characters that are markup in a lesson's text.
pub(crate) fn escape_markup(text: &str) -> String {
    let mut escaped = String::new();
    for letter in text.chars() {
        if matches!(letter, '`' | '*' | '[' | '\\') {
            escaped.push('\\');
        }
        escaped.push(letter);
    }
    escaped
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_file_is_written_as_a_person_would() {
        let text = r#"format = 1
id = "a"
title = "A"
summary = "A."
seed = 7
until = 1.5

[settings]
topic = "orders"
group.id = "billing"
linger.ms = 0.5

[script]
actions = [
  { at = 0.25, do = "crash:b1" },
]
"#;
        assert_eq!(Scenario::parse(text).unwrap().to_toml(), text);
    }

    #[test]
    fn the_largest_seed_is_read_again() {
        let mut scenario = Scenario::built_in(crate::EMPTY).unwrap();
        scenario.setup.seed = u64::MAX;
        assert_eq!(Scenario::parse(&scenario.to_toml()).unwrap().setup.seed, u64::MAX);
    }

    #[test]
    fn a_name_and_its_continuation_fit_into_one_file() {
        let text = "format = 1\nid = 'a'\ntitle = 'A'\nsummary = 'A.'\nuntil = 1\n[settings]\n\
            transactional.id = 'orders'\n'transactional.id.expiration.ms' = 5000";
        let scenario = Scenario::parse(text).unwrap();
        assert_eq!(scenario.setup.broker.groups.transactions.id_expiration_us, 5_000_000);
        let again = Scenario::parse(&scenario.to_toml()).unwrap();
        assert_eq!(again.setup, scenario.setup);
    }
}
