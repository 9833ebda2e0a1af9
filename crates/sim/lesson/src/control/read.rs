//! Reads `[step.control]`.

use super::{Control, ControlChange, ControlEffect, ControlKind, ControlOutcome, ControlValue};
use crate::ask::read_conditions;
use crate::file::error::FieldResult;
use crate::file::error_collector::{ErrorCollector, ErrorReported};
use crate::file::reader::{Table, Value};
use crate::glossary::Glossary;
use crate::target::ReferenceScope;
use crate::{Speed, StepMetric};
use partitura_engine::base::Micros;
use partitura_engine::setup::check_key;
use partitura_engine::sim::Command;
use std::ops::Range;

/// The fields of which a control has exactly one.
const KINDS: [&str; 4] = ["slider", "choice", "button", "key"];
const FIELDS: [&str; 14] = [
    "name", "hint", "slider", "choice", "button", "key", "do", "words", "speed", "run", "from", "figure", "outcomes",
    "after",
];
/// The placeholder for the control's value in the fields `do` and `words`.
const VALUE: &str = "{}";
const MAX_STOPS: usize = 128;
/// The maximum number of options of a choice. More do not fit in one row.
const MAX_OPTIONS: usize = 5;
/// The default wall-clock time for which the run plays after a control is used.
const WATCHED_MS: u64 = 30_000;
/// The default wall-clock time for which the run plays after sending a record with a typed key. Playback pauses while
/// that record is still visible.
const KEY_WATCHED_MS: u64 = 2_500;
/// How long the run plays until an outcome is shown, in milliseconds on the wall clock.
const AWAITED_MS: u64 = 2_000;

impl Control {
    /// Reads the control of a step. `step` is the step's number from 1, and `clip` is the time range that it plays.
    pub(crate) fn read(
        table: &mut Table,
        (step, clip): (usize, &Range<Micros>),
        known: &ReferenceScope,
        glossary: &Glossary,
        errors: &mut ErrorCollector,
    ) -> Result<Self, ErrorReported> {
        table.only(&FIELDS, errors);
        let kind = read_kind(table, known, errors);
        let is_button = table.get("button").is_some();
        let name_field = if is_button { "button" } else { "name" };
        if is_button && let Some(name) = table.get("name") {
            errors.add(name.name_error("a button has its name on it, and needs no other".to_owned()));
        }
        let name = table.read(name_field, errors, |name| name.line().map(str::to_owned));
        let hint = table.get("hint").map(|hint| glossary.paragraph(&hint, errors));
        // After a use, the run plays for `run`, and the outcome is shown once `after` has passed.
        let permille = table.read_if_there("speed", errors, read_permille);
        let run_us = table.read_if_there("run", errors, Value::seconds);
        let after_us = table.read_if_there("after", errors, Value::seconds);
        let from_us = table.read_if_there("from", errors, |from| match from.seconds()? {
            at_us if (clip.start..=clip.end).contains(&at_us) => Ok(at_us),
            _ => Err(from.error("from must be a moment of the step's clip".to_owned())),
        });
        let metric = table.get("figure").map(|value| {
            let mut metric = errors.take(value.table("a figure"))?;
            StepMetric::read(&mut metric, step, known, errors)
        });
        let outcomes = table.get("outcomes").map(|value| {
            let tables = errors.take(value.tables("an outcome"))?;
            errors.each(tables, |mut table, errors| {
                table.only(&["text", "when"], errors);
                let text = table
                    .need("text", errors)
                    .and_then(|text| glossary.paragraph(&text, errors));
                let when = read_conditions(&table, ("when", "what makes this outcome true"), step, known, errors)?;
                Ok(ControlOutcome { text: text?, when })
            })
        });

        // Milliseconds on the wall clock, times the speed in thousandths, are microseconds of virtual time.
        let permille = permille?.unwrap_or(1_000);
        let after_us = after_us?.unwrap_or(AWAITED_MS * u64::from(permille));
        let is_key = matches!(kind, Ok(ControlKind::Key(_)));
        let watched_ms = if is_key { KEY_WATCHED_MS } else { WATCHED_MS };
        let run_us = run_us?.unwrap_or((watched_ms * u64::from(permille)).max(after_us));
        let outcomes: Vec<ControlOutcome> = outcomes.transpose()?.unwrap_or_default();
        if run_us < after_us && !outcomes.is_empty() {
            let message = "run is shorter than after, so the run would pause before it has an outcome";
            return Err(errors.add(table.position().error(message.to_owned())));
        }
        Ok(Self {
            name: name?,
            hint: hint.transpose()?,
            kind: kind?,
            speed: Speed::Permille(permille),
            run_us,
            from_us: from_us?,
            metric: metric.transpose()?,
            outcomes,
            after_us,
        })
    }
}

fn read_permille(speed: &Value) -> FieldResult<u32> {
    match speed.scalar()?.parse().map_err(|message| speed.error(message))? {
        Speed::Permille(permille) => Ok(permille),
        Speed::Max => Err(speed.error("a control is there to be watched, so its speed cannot be max".to_owned())),
    }
}

/// Reads the one field that says whether the control is a slider, a choice, a button, or a field for a key.
fn read_kind(table: &Table, known: &ReferenceScope, errors: &mut ErrorCollector) -> Result<ControlKind, ErrorReported> {
    let given: Vec<Value> = KINDS.iter().filter_map(|kind| table.get(kind)).collect();
    let [value] = &given[..] else {
        // A misspelt kind was reported already, and needs no second error.
        let misnamed = KINDS.iter().find_map(|kind| table.misnamed(kind));
        let message = "a control has exactly one of slider, choice, button and key";
        return Err(misnamed.unwrap_or_else(|| errors.add(table.position().error(message.to_owned()))));
    };
    match value.name() {
        "slider" => read_values(table, value, MAX_STOPS, known, errors).map(ControlKind::Slider),
        "choice" => read_values(table, value, MAX_OPTIONS, known, errors).map(ControlKind::Choice),
        // A button has no value, so the placeholder `VALUE` is replaced with itself.
        "button" => table
            .read("do", errors, |effects| read_effects(effects, VALUE, known))
            .map(ControlKind::Button),
        // The remaining kind is `key`.
        _ => {
            if let Some(effects) = table.get("do") {
                errors.add(effects.name_error("a field for a key sends a record, and has no do".to_owned()));
            }
            let key = errors.take(value.line())?;
            errors.take(check_key(key).map_err(|message| value.error(format!("the field {message}"))))?;
            Ok(ControlKind::Key(key.to_owned()))
        }
    }
}

/// Reads the values of a slider or a choice from `list`: `{ from = 10, to = 90, by = 5 }`, or a list such as `[{ words
/// = "none", do = "key:subject" }, 2, 4]`. `words` is a value's label, and `do` has its effects.
fn read_values(
    control: &Table,
    list: &Value,
    max_values: usize,
    known: &ReferenceScope,
    errors: &mut ErrorCollector,
) -> Result<Vec<ControlValue>, ErrorReported> {
    // Each entry is the text of a value, and its own table if it was written as one.
    let entries: Vec<(String, Option<Table>)> = if list.is_table() {
        // One more than the limit is enough to refuse a range that is too long.
        let numbers = read_range(list, errors)?.take(max_values + 1);
        numbers.map(|number| (number.to_string(), None)).collect()
    } else {
        let items = errors.take(list.list())?;
        errors.each(&items, |item, errors| {
            if !item.is_table() {
                return Ok((errors.take(item.scalar())?, None));
            }
            let mut own = errors.take(item.table("a value of a control"))?;
            own.only(&["value", "words", "do"], errors);
            // The value fills the placeholder in the control's `words` and `do`, unless the entry has both itself.
            if own.get("words").is_none() || own.get("do").is_none() {
                own.need("value", errors)?;
            }
            let value = own.read_if_there("value", errors, Value::scalar)?;
            Ok((value.unwrap_or_default(), Some(own)))
        })?
    };
    if !(2..=max_values).contains(&entries.len()) {
        return Err(errors.add(list.error(format!("a {} has 2 to {max_values} values", list.name()))));
    }
    // A wrong `do` is wrong for most values, so only the first mistake is reported.
    let read = |(value, own): &(String, Option<Table>)| {
        // A value's own `words` and `do` take precedence over those of the control.
        let source = |name| own.as_ref().filter(|own| own.get(name).is_some()).unwrap_or(control);
        let label = source("words").read_if_there("words", errors, Value::line)?;
        let effects = source("do").read("do", errors, |effects| read_effects(effects, value, known))?;
        let label = label.unwrap_or(VALUE).replace(VALUE, value);
        Ok(ControlValue { label, effects })
    };
    let values: Vec<ControlValue> = entries.iter().map(read).collect::<Result<_, ErrorReported>>()?;
    // If two neighbours have the same effects, the placeholder is probably missing from `do`.
    if let Some([one, other]) = values.windows(2).find(|pair| pair[0].effects == pair[1].effects) {
        let one = &one.label;
        let other = &other.label;
        let message = format!("\"{one}\" and \"{other}\" do the same: write {VALUE} in do, where the value belongs");
        return Err(errors.add(list.error(message)));
    }
    Ok(values)
}

fn read_range(value: &Value, errors: &mut ErrorCollector) -> Result<impl Iterator<Item = u64> + use<>, ErrorReported> {
    let mut range = errors.take(value.table("a range of values"))?;
    range.only(&["from", "to", "by"], errors);
    let [from, to] = ["from", "to"].map(|name| range.read(name, errors, |end| end.integer(0..=u64::MAX)));
    let by = range.read_if_there("by", errors, |by| by.integer(1..=u32::MAX.into()))?;
    Ok((from?..=to?).step_by(by.unwrap_or(1) as usize))
}

/// Reads the `do` of an answer. It acts on the running system, so it has only actions and live settings.
pub(crate) fn read_commands(list: &Value, known: &ReferenceScope) -> FieldResult<Vec<Command>> {
    let command = |effect: ControlEffect| match effect {
        ControlEffect::Fixed(ControlChange::Action(command)) => Ok(command),
        ControlEffect::Fixed(ControlChange::Setting(scoped, value)) => scoped.command(&value).map_err(|_| {
            let name = scoped.setting.name;
            list.error(format!(
                "{name} cannot change during a run: write an action, such as redeploy-producers"
            ))
        }),
        ControlEffect::Measured(_) => Err(list.error("the do of an answer cannot have a number in braces".to_owned())),
    };
    read_effects(list, VALUE, known)?.into_iter().map(command).collect()
}

/// Reads `do`, which is one effect or a list of them, with `value` substituted for `{}`.
fn read_effects(effects: &Value, value: &str, known: &ReferenceScope) -> FieldResult<Vec<ControlEffect>> {
    let items = if effects.is_list() {
        effects.list()?
    } else {
        vec![effects.clone()]
    };
    if items.is_empty() {
        return Err(effects.error("do is empty".to_owned()));
    }
    let read = |item: &Value| {
        ControlEffect::read(&item.line()?.replace(VALUE, value), known).map_err(|message| item.error(message))
    };
    items.iter().map(read).collect()
}
