//! Reads the events of a scenario: bursts, listed records and actions.

use super::doubts::UncertainSettings;
use super::error::FieldResult;
use super::error_collector::{ErrorCollector, ErrorReported};
use super::lists::read_name;
use super::parse::SCRIPT;
use super::reader::{Table, Value};
use super::settings::{named, text_of};
use partitura_engine::apps::workload::{Burst, ListedEvent, Workload};
use partitura_engine::base::Micros;
use partitura_engine::setup::{
    Limits, Scope, Setup, check_command, check_group, check_key, check_nodes, parse_action_for,
};
use partitura_engine::sim::Command;
use tiny_sort::stable::sort_by_key;

const MAX_EVENTS: usize = 10_000;
const MAX_ACTIONS: usize = 1_000;
const MAX_BURSTS: usize = 1_000;

/// Returns the table `[script]`, or `None` if it is missing or is not a table. A script can add keys and partitions, so
/// if it has an unreadable or misspelled part, `doubts` notes that these are unknown. They then cause no further
/// errors.
pub(crate) fn open<'a>(
    root: &Table<'a>,
    doubts: &mut UncertainSettings,
    errors: &mut ErrorCollector,
) -> Option<Table<'a>> {
    let Ok(mut script) = errors.take(root.get("script")?.table("the script")) else {
        doubts.add_script();
        return None;
    };
    script.only(&SCRIPT, errors);
    if SCRIPT.iter().any(|name| script.misnamed(name).is_some()) {
        doubts.add_script();
    }
    Some(script)
}

/// Returns the tables of the script's list `name`, or none if it is absent. `what` names one entry in error messages.
fn tables<'a>(
    script: &Table<'a>,
    name: &str,
    (what, max_entries): (&'static str, usize),
    errors: &mut ErrorCollector,
) -> Result<Vec<Table<'a>>, ErrorReported> {
    let Some(value) = script.get(name) else {
        return Ok(Vec::new());
    };
    let tables = errors.take(value.tables(what))?;
    if tables.len() > max_entries {
        let message = format!(
            "{name} has {} entries, and at most {max_entries} are allowed",
            tables.len()
        );
        return Err(errors.add(value.error(message)));
    }
    Ok(tables)
}

/// Adds the `bursts` of the script to the workloads of their topics.
pub(crate) fn read_bursts(script: &Table, setup: &mut Setup, doubts: &UncertainSettings, errors: &mut ErrorCollector) {
    for mut table in tables(script, "bursts", ("a burst", MAX_BURSTS), errors).unwrap_or_default() {
        table.only(&["from", "until", "rate", "topic"], errors);
        let Some(workload) = workload_of(&table, setup, doubts, errors) else {
            continue;
        };
        let bursts = &mut workload.rate.bursts;
        let from_us = table.read("from", errors, Value::seconds);
        let until_us = table.read("until", errors, Value::seconds);
        let rate = table.read("rate", errors, |rate| rate.integer(0..=u64::from(Limits::MAX_RATE)));
        let (Ok(from_us), Ok(until_us), Ok(rate)) = (from_us, until_us, rate) else {
            continue;
        };
        let wrong = if until_us <= from_us {
            Some(("until", "a burst must end after it has begun"))
        } else if bursts.last().is_some_and(|last| last.until_us > from_us) {
            Some(("from", "a burst must begin after the one before it has ended"))
        } else {
            None
        };
        match wrong.and_then(|(field, message)| Some((table.get(field)?, message))) {
            Some((field, message)) => {
                errors.add(field.error(message.to_owned()));
            }
            None => bursts.push(Burst {
                from_us,
                until_us,
                per_second: rate as u32,
            }),
        }
    }
}

/// Adds the `events` of the script, which are single records, to the workloads of their topics. An unreadable event may
/// have added keys, which is noted in `doubts`, so that it causes no further errors.
pub(crate) fn read_events(
    script: &Table,
    setup: &mut Setup,
    doubts: &mut UncertainSettings,
    errors: &mut ErrorCollector,
) {
    let Ok(tables) = tables(script, "events", ("an event", MAX_EVENTS), errors) else {
        doubts.add_script();
        return;
    };
    for mut table in tables {
        if errors.is_full() {
            break;
        }
        table.only(&["at", "key", "value", "timestamp", "topic"], errors);
        let Some(workload) = workload_of(&table, setup, doubts, errors) else {
            doubts.add_script();
            continue;
        };
        let at_us = table.read("at", errors, Value::seconds);
        let key = table.read("key", errors, read_key);
        let text = table.read("value", errors, read_text);
        let timestamp_ms = table.read_if_there("timestamp", errors, read_timestamp);
        match key {
            // The event is kept despite other mistakes, so that steps can refer to its key.
            Ok(key) => workload.listed.push(ListedEvent {
                at_us: at_us.unwrap_or_default(),
                key,
                value: text.unwrap_or_default(),
                timestamp_ms: timestamp_ms.unwrap_or_default(),
            }),
            Err(_) => doubts.add_script(),
        }
    }
    for topic in setup.topics.iter_mut() {
        sort_by_key(&mut topic.workload.listed, |event| event.at_us);
    }
}

/// The workload of the topic that a burst or an event names, or else that of the first topic.
fn workload_of<'s>(
    table: &Table,
    setup: &'s mut Setup,
    doubts: &UncertainSettings,
    errors: &mut ErrorCollector,
) -> Option<&'s mut Workload> {
    let name = read_name(table, Scope::Topic, &setup.names(Scope::Topic), doubts, errors).ok()?;
    let topic = setup.addressed_topic(name.as_deref())?;
    Some(&mut setup.topics[topic].workload)
}

fn read_key(key: &Value) -> FieldResult<String> {
    let text = key.line()?;
    check_key(text).map_err(|message| key.error(format!("an event {message}")))?;
    Ok(text.to_owned())
}

/// Reads a record timestamp in milliseconds since 1970. Kafka's producer rejects a negative one (`ProducerRecord`).
fn read_timestamp(value: &Value) -> FieldResult<i64> {
    value.integer(0..=i64::MAX.cast_unsigned()).map(u64::cast_signed)
}

fn read_text(value: &Value) -> FieldResult<String> {
    let text = value.text()?;
    if text.len() > Limits::MAX_VALUE_BYTES as usize {
        return Err(value.error(format!("a value must be at most {} bytes", Limits::MAX_VALUE_BYTES)));
    }
    Ok(text.to_owned())
}

/// Reads the `actions` of a script or a variant, and returns their commands in order of time. What an unreadable action
/// may have changed is noted in `doubts`, so that it causes no further errors.
pub(crate) fn read_actions(
    script: &Table,
    setup: &Setup,
    doubts: &mut UncertainSettings,
    errors: &mut ErrorCollector,
) -> Vec<(Micros, Command)> {
    let mut commands = Vec::new();
    // For each command, its value in the file, at which errors are reported.
    let mut values = Vec::new();
    let Ok(tables) = tables(script, "actions", ("an action", MAX_ACTIONS), errors) else {
        doubts.add_script();
        return commands;
    };
    for mut table in tables {
        table.only(&["at", "set", "do", "topic", "group"], errors);
        if let Some(name) = table.get("topic").or(table.get("group")) {
            let message = "write the name in front of the action, as do = \"payments/rate:50\"";
            errors.add(name.name_error(message.to_owned()));
        }
        // The action is checked even if its time cannot be read.
        let at_us = table.read("at", errors, Value::seconds).unwrap_or_default();
        let action = table.get("do");
        let set = table.get("set");
        if action.is_none() && set.is_none() {
            // A misspelled field has been reported already.
            if table.misnamed("do").or(table.misnamed("set")).is_none() {
                errors.add(table.position().error("an action needs \"do\" or \"set\"".to_owned()));
            }
            doubts.add_script();
        }
        let from_do = action.map(|action| read_action(action, setup));
        let from_set = read_set(set, doubts, errors);
        for (value, command) in from_do.into_iter().chain(from_set) {
            match errors.take(command) {
                Ok(command) => {
                    values.push(value);
                    commands.push((at_us, command));
                }
                // The action's name is in the text of `do`, or is the setting in `set`.
                Err(_) => doubts.add_action(match value.name() {
                    "do" => value.text().unwrap_or_default(),
                    setting => setting,
                }),
            }
        }
    }

    // The commands are checked once all are known, because one may be for a group that another one creates.
    let mut scripted = setup.clone();
    scripted.commands.extend(commands.iter().cloned());
    for ((_, command), value) in commands.iter().zip(&values) {
        check(command, value, (&scripted, &*doubts), errors);
    }
    sort_by_key(&mut commands, |(at, _)| *at);
    commands
}

/// An action of the file, and the value that defines it.
type ReadAction<'a> = (Value<'a>, FieldResult<Command>);

/// Reads `do = "crash:b3"`.
fn read_action<'a>(value: Value<'a>, setup: &Setup) -> ReadAction<'a> {
    let command = value.line().and_then(|text| {
        parse_action_for(text, &setup.broker_ids, setup.brokers).map_err(|message| value.error(message))
    });
    (value, command)
}

/// Reads `set = { rate = 500 }`. Returns each of its fields, with the command that changes that setting or with its
/// mistake. If `set` is not a table, `doubts` notes that the script's effects are unknown.
fn read_set<'a>(
    set: Option<Value<'a>>,
    doubts: &mut UncertainSettings,
    errors: &mut ErrorCollector,
) -> Vec<ReadAction<'a>> {
    let Some(set) = set else { return Vec::new() };
    let Ok(set) = errors.take(set.table("a set of settings")) else {
        doubts.add_script();
        return Vec::new();
    };
    let read = |value: Value<'a>| {
        let command = named(&value).and_then(|setting| {
            let text = text_of(setting.setting, &value)?;
            setting.command(&text).map_err(|message| value.error(message))
        });
        (value, command)
    };
    // There are fewer settings than this, so any further entries must be mistakes.
    set.dotted_fields()
        .into_iter()
        .take(ErrorCollector::MAX)
        .map(read)
        .collect()
}

/// Reports a command that is impossible in that setup.
fn check(command: &Command, value: &Value, (setup, doubts): (&Setup, &UncertainSettings), errors: &mut ErrorCollector) {
    let checked = check_command(command).and_then(|()| check_nodes(command, setup));
    if let Err(problem) = checked.and_then(|()| check_group(command, setup))
        && !problem.settings.iter().any(|name| doubts.contains(name))
    {
        errors.add(value.error(problem.message));
    }
}
