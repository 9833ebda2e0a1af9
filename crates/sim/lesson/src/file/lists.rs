//! Reads the tables `[[topic]]` and `[[group]]` of a scenario's file.

use super::doubts::UncertainSettings;
use super::error_collector::{ErrorCollector, ErrorReported};
use super::reader::{Table, Value};
use partitura_engine::setup::{GroupSetup, Limits, Scope, Setting, Setup, find_named};

/// Adds the file's `[[topic]]` or `[[group]]` tables to `setup`, and returns their settings with qualified names such
/// as `payments/acks`.
///
/// `settings` are the fields of `[settings]`. If they do not name the first topic or group, the first table names it.
/// `doubts` collects the settings that a mistake has left unknown, so that they cause no further errors.
pub(crate) fn read<'a>(
    root: &Table<'a>,
    scope: Scope,
    settings: &[Value],
    setup: &mut Setup,
    (doubts, errors): (&mut UncertainSettings, &mut ErrorCollector),
) -> Vec<Value<'a>> {
    let (what, name_setting, list_setting, max_count) = match scope {
        Scope::Topic => ("a topic", Setting::TOPIC, Setting::MORE_TOPICS, Limits::MAX_TOPICS),
        _ => ("a group", Setting::GROUP_ID, Setting::MORE_GROUPS, Limits::MAX_GROUPS),
    };
    let kind = scope.name();
    let mut qualified = Vec::new();
    let Some(value) = root.get(kind) else {
        return qualified;
    };
    let Ok(tables) = value.tables(what) else {
        errors.add(value.name_error(format!("write each {kind} as a table below a line [[{kind}]]")));
        // The list of names is now incomplete, so later uses of a name must not count as mistakes.
        doubts.add(list_setting.name);
        return qualified;
    };

    let mut names_the_first = settings.iter().all(|value| value.name() != name_setting.name);
    let mut seen: Vec<String> = Vec::new();
    for table in tables.iter().take(ErrorCollector::MAX) {
        // Read the table's name, and add its topic or group to the setup if it is new.
        let name = table.read("name", errors, |value| {
            let name = name_setting
                .canonical(value.line()?)
                .map_err(|message| value.error(message))?;
            let names = setup.names(scope);
            if seen.contains(&name) {
                return Err(value.error(format!("the {kind} {name} has a table already")));
            }
            if names.contains(&name.as_str()) {
                return Ok(name);
            }
            if names_the_first {
                name_setting
                    .apply(&name, setup)
                    .map_err(|message| value.error(message))?;
            } else if names.len() == max_count {
                return Err(value.error(format!("a run can have {max_count} {kind}s")));
            } else if scope == Scope::Topic {
                _ = setup.topics.add(&name);
            } else {
                _ = setup.groups.add(&name, GroupSetup::default().consumers);
            }
            Ok(name)
        });
        names_the_first = false;
        let Ok(name) = name else {
            doubts.add(list_setting.name);
            continue;
        };
        // Qualify each of the table's settings with that name, unless it belongs elsewhere.
        for value in table.dotted_fields().into_iter().filter(|value| value.name() != "name") {
            // Producers and consumers both have a `client.id`. In a group's table it means `group.client.id`.
            let is_of_consumer = scope == Scope::Group && value.name() == Setting::CLIENT_ID.name;
            let value = if is_of_consumer { value.below("group") } else { value };
            match Setting::find(value.name()).and_then(|setting| misplaced(setting, scope)) {
                Some(message) => _ = errors.add(value.name_error(message)),
                None => qualified.push(value.of(&name)),
            }
        }
        seen.push(name);
    }
    qualified
}

/// Returns a message that says where `setting` belongs, or `None` if it is allowed in a table of this scope.
fn misplaced(setting: &Setting, table: Scope) -> Option<String> {
    let remedy = match setting.scope() {
        Scope::Topic if setting.is_name() && table == Scope::Group => "write group.topics",
        _ if setting.is_name() => "a table has its name in \"name\"",
        scope if scope == table => return None,
        Scope::Run => "write it below [settings]",
        Scope::Topic => "write it below [[topic]] or [settings]",
        Scope::Group => "write it below [[group]] or [settings]",
    };
    Some(format!(
        "{} is not a setting of a single {}: {remedy}",
        setting.name,
        table.name()
    ))
}

/// Reads the field `topic` or `group` of a table, which must be one of `names`.
pub(crate) fn read_name(
    table: &Table,
    scope: Scope,
    names: &[&str],
    doubts: &UncertainSettings,
    errors: &mut ErrorCollector,
) -> Result<Option<String>, ErrorReported> {
    // After an earlier mistake in one of these settings, `names` may be incomplete. An unknown name is then not
    // reported as a second mistake.
    let is_in_doubt = [
        Setting::TOPIC,
        Setting::MORE_TOPICS,
        Setting::GROUP_ID,
        Setting::MORE_GROUPS,
    ]
    .iter()
    .any(|setting| doubts.contains(setting));
    table.read_if_there(scope.name(), errors, |value| {
        match find_named(scope, value.line()?, names) {
            Err(message) if !is_in_doubt => Err(value.error(message)),
            _ => value.line().map(str::to_owned),
        }
    })
}
