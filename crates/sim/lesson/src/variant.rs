//! Variants: the same run with other settings, for comparison with the original.

use crate::checkpoint::Checkpoint;
use crate::file::error_collector::{ErrorCollector, ErrorReported};
use crate::file::parse::Context;
use crate::file::reader::Table;
use crate::file::script::read_actions;
use crate::file::settings;
use crate::file::step::read_checkpoints;
use crate::target::ReferenceScope;
use crate::text::Text;
use partitura_engine::base::Micros;
use partitura_engine::setup::{ScopedSetting, Setup};
use partitura_engine::sim::Command;

/// A run with the same seed, workload and actions but other settings (*the same crash under acks=1*) or further actions
/// (*and then the leader dies as well*).
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Variant {
    /// Title as shown to users.
    pub title: String,
    /// Description of one or two sentences.
    pub text: Text,
    /// The settings that differ, with their values as text.
    pub settings: Vec<(ScopedSetting, String)>,
    /// Additional actions, in order of time.
    pub actions: Vec<(Micros, Command)>,
    /// Initial setup of the variant's run.
    pub setup: Setup,
    /// Time at which the checkpoints are checked.
    pub at_us: Micros,
    /// The conditions that must hold at `at_us`.
    pub checkpoints: Vec<Checkpoint>,
}

const FIELDS: [&str; 6] = ["title", "text", "set", "actions", "at", "expect"];

/// Reads all `[[variant]]` tables, of which there may be at most `max_variants`.
pub(crate) fn read(
    root: &Table,
    max_variants: usize,
    context: &Context,
    errors: &mut ErrorCollector,
) -> Result<Vec<Variant>, ErrorReported> {
    let Some(value) = root.get("variant") else {
        return Ok(Vec::new());
    };
    let tables = errors.take(value.tables("a variant"))?;
    if tables.len() > max_variants {
        let message = format!(
            "there are {} variants, and at most {max_variants} are allowed",
            tables.len()
        );
        return Err(errors.add(value.error(message)));
    }
    errors.each(tables, |mut table, errors| read_variant(&mut table, context, errors))
}

/// Reads a variant: the scenario's run with other settings (`set`) or more `actions`, and the checkpoints that must
/// hold for it at the time `at`, or else at the end.
fn read_variant(table: &mut Table, context: &Context, errors: &mut ErrorCollector) -> Result<Variant, ErrorReported> {
    table.only(&FIELDS, errors);
    let mut setup = context.known.setup().clone();
    // The settings whose value is uncertain after an earlier mistake, which must not cause further errors.
    let mut doubts = context.known.doubts().clone();
    // A variant needs `set` only if it has no actions.
    let set = match (table.get("set"), table.get("actions")) {
        (None, Some(_)) => Ok(None),
        _ => table.need("set", errors).map(Some),
    };
    let settings = set.and_then(|set| {
        let Some(set) = set else { return Ok(Vec::new()) };
        let values = errors.take(set.table("a set of settings"))?.dotted_fields();
        let settings = settings::apply(&values, &mut setup, &mut doubts, errors);
        settings::report_problems(&setup, &mut doubts, errors, |problem| {
            set.error(problem.message.clone())
        });
        Ok(settings)
    });
    let actions = read_actions(table, &setup, &mut doubts, errors);
    setup.commands.extend(actions.iter().cloned());
    let at_us = table.read_if_there("at", errors, |at| match at.seconds()? {
        at_us if at_us <= context.until_us => Ok(at_us),
        _ => Err(at.error("a variant is looked at before the end of the run".to_owned())),
    });
    let at_us = at_us.map(|at_us| at_us.unwrap_or(context.until_us));
    let title = table.read("title", errors, |title| title.line().map(str::to_owned));
    let text = table.need("text", errors);
    let text = text.and_then(|text| context.glossary.paragraph(&text, errors));
    // Checkpoints may name what exists at `at_us`. If that time is invalid, they may name what exists at any time.
    let known = ReferenceScope::new(&setup, &doubts).at(at_us.unwrap_or(Micros::MAX));
    // A variant counts as step 1, so its checkpoints have no earlier step that `since` could name.
    let checkpoints = read_checkpoints(table, 1, &known, errors);
    Ok(Variant {
        title: title?,
        text: text?,
        settings: settings?,
        actions,
        at_us: at_us?,
        checkpoints: checkpoints?,
        setup,
    })
}

#[cfg(test)]
mod tests {
    use crate::Scenario;

    const FILE: &str = r#"
format = 1
id = "v"
title = "V"
summary = "A run."
until = 2
[settings]
acks = "all"
own.keys = ["a"]
rate = 100
[[variant]]
title = "acks=1"
text = "The leader alone."
set = { acks = "1" }
expect = [{ observe = "partitions", equals = 4 }, { observe = "sent", at_least = 9999 }]
"#;

    #[test]
    fn a_variant_changes_only_its_settings_and_its_checkpoints_are_verified() {
        let scenario = Scenario::parse(FILE).unwrap();
        let variant = &scenario.variants[0];
        assert_eq!(variant.setup.topics[0].producer.acks.as_str(), "1");
        assert_eq!(variant.setup.seed, scenario.setup.seed);
        let failures = scenario.verify().unwrap_err();
        assert_eq!(failures.len(), 1);
        assert!(failures[0].to_string().starts_with("15:"), "{}", failures[0]);
        assert!(
            failures[0]
                .to_string()
                .contains("variant \"acks=1\": sent must be at least 9999")
        );
    }

    #[test]
    fn contradicting_settings_are_reported_with_their_position() {
        let broken = FILE.replace("acks = \"1\"", "brokers = 1");
        let error = Scenario::parse(&broken).unwrap_err().to_string();
        assert!(
            error.starts_with("14:") && error.contains("replication.factor"),
            "{error}"
        );
    }
}
