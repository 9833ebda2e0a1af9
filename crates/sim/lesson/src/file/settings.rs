//! Reads the settings of a scenario's file, of its variants and of its script.

use super::doubts::UncertainSettings;
use super::error::{FieldResult, FilePosition, ScenarioError};
use super::error_collector::{ErrorCollector, ErrorReported};
use super::parse::{FIELDS, SCRIPT};
use super::reader::{Table, Value};
use partitura_engine::setup::decimal::shorten;
use partitura_engine::setup::{
    ApplyError, ScopedSetting, Setting, SettingKind, Setup, SetupProblem, apply_all, check_key, problems,
};

/// Settings, with their values as text.
pub(crate) type Settings = Vec<(ScopedSetting, String)>;

/// Applies the readable settings to `setup`, and returns them. The others are reported, and added to `doubts` so that
/// their unknown values cause no further errors.
pub(crate) fn apply(
    values: &[Value],
    setup: &mut Setup,
    doubts: &mut UncertainSettings,
    errors: &mut ErrorCollector,
) -> Settings {
    let mut settings = Settings::new();
    for value in values {
        if errors.is_full() {
            break;
        }
        let Ok(setting) = errors.take(named(value)) else {
            // The name is misspelled, so the value of the intended setting is unknown.
            if let Some(meant) = Setting::suggest(bare(value.name())) {
                doubts.add(meant.name);
            }
            continue;
        };
        match errors.take(text_of(setting.setting, value)) {
            Ok(text) => settings.push((setting, text)),
            Err(_) => doubts.add(setting.setting.name),
        }
    }
    if let Err(ApplyError { index, reason }) = apply_all(&settings, setup) {
        // Report the error at the field of the setting that was refused.
        let (refused, _) = &settings[index];
        let name = refused.to_string();
        let value = values.iter().find(|value| value.name() == name);
        errors.add(
            value
                .map_or_else(FilePosition::default, Value::position)
                .error(reason.to_string()),
        );
    }
    settings
}

/// Finds the setting that a field names.
pub(crate) fn named(value: &Value) -> FieldResult<ScopedSetting> {
    let name = value.name();
    ScopedSetting::named(name).map_err(|message| value.name_error(format!("{}: {message}", shorten(name))))
}

/// Removes the fields under `[settings]` that belong elsewhere, and reports one mistake for each section where they
/// belong. In TOML a field belongs to the table above it, even after an empty line. Returns the removed names, so that
/// they are not also reported as missing.
pub(crate) fn take_misplaced(
    values: &mut Vec<Value>,
    errors: &mut ErrorCollector,
) -> Vec<(&'static str, ErrorReported)> {
    let mut misplaced: Vec<(&'static str, ErrorReported)> = Vec::new();
    // `SCRIPT` has the fields of `[script]`, and `FIELDS` those at the top level of the file.
    for (home, fields) in [
        ("below a line [script]", &SCRIPT[..]),
        ("above the first line in [brackets]", &FIELDS[..]),
    ] {
        let mut reported = None;
        values.retain(|value| {
            let names = fields.iter().copied();
            let mut misplaced_names = names.filter(|name| *name == value.name() && Setting::find(name).is_none());
            let Some(name) = misplaced_names.next() else {
                return true;
            };
            let mistake = || value.name_error(format!("{name} is not a setting: write it {home}"));
            let reported = *reported.get_or_insert_with(|| errors.add(mistake()));
            misplaced.push((name, reported));
            false
        });
    }
    misplaced
}

/// Returns a setting's value as text if it is valid. Keys, topics and broker ids may be a list.
pub(crate) fn text_of(setting: &Setting, value: &Value) -> FieldResult<String> {
    let text = if (matches!(setting.kind, SettingKind::Keys) || setting.name.ends_with(".topics")) && value.is_list() {
        keys_of(setting, value)?
    } else if setting == Setting::BROKER_IDS && value.is_list() {
        value
            .list()?
            .iter()
            .map(Value::scalar)
            .collect::<FieldResult<Vec<_>>>()?
            .join(",")
    } else {
        value.scalar()?
    };
    match setting.canonical(&text) {
        Ok(_) => Ok(text),
        Err(message) => Err(value.error(message)),
    }
}

fn keys_of(setting: &Setting, value: &Value) -> FieldResult<String> {
    let mut lines = String::new();
    for item in value.list()? {
        let key = item.line()?;
        check_key(key).map_err(|message| item.error(format!("{} {message}", setting.name)))?;
        lines.push_str(key);
        lines.push('\n');
    }
    Ok(lines)
}

/// Reports settings that contradict each other, unless one of them is already in `doubts`. The first setting of a
/// problem is most likely the wrong one, so it is added to `doubts`. `locate` turns a problem into an error with a
/// location in the file.
pub(crate) fn report_problems(
    setup: &Setup,
    doubts: &mut UncertainSettings,
    errors: &mut ErrorCollector,
    locate: impl Fn(&SetupProblem) -> Box<ScenarioError>,
) {
    for problem in problems(setup) {
        if !problem.settings.iter().any(|name| doubts.contains(name)) {
            errors.add(locate(&problem));
            if let Some(name) = problem.settings.first() {
                doubts.add(name);
            }
        }
    }
}

/// Turns a problem of the whole setup into an error, located at the first of the problem's settings that is among the
/// file's `values`, or else at `[settings]`. `problem.of` names the topic or group with the problem, if any.
pub(crate) fn locate_problem(root: &Table, values: &[Value], problem: &SetupProblem) -> Box<ScenarioError> {
    let find = |name: &str| values.iter().find(|value| value.name() == name);
    // A problem of one topic or group is first looked for under a qualified name, such as `payments/acks`.
    let find_qualified = |name: &&str| find(&format!("{}/{name}", problem.of.as_ref()?));
    // A limit for all topics or groups together is reported where the last of them adds to it. `bare` drops the
    // qualifier.
    let find_last = |name: &&str| {
        values
            .iter()
            .rfind(|value| problem.of.is_none() && bare(value.name()) == *name)
    };
    let names = || problem.settings.iter();
    let found = names()
        .find_map(find_qualified)
        .or_else(|| names().find_map(|name| find_last(name).or(find(name))));
    match found {
        Some(value) => value.error(problem.message.clone()),
        None => {
            let settings = root.get("settings");
            let position = settings.map_or_else(|| root.position(), |settings| settings.position());
            position.error(problem.message.clone())
        }
    }
}

/// Strips the topic or group from a setting's name: `payments/acks` gives `acks`.
fn bare(name: &str) -> &str {
    name.rsplit('/').next().unwrap_or(name)
}
