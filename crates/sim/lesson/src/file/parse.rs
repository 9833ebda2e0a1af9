//! Converts a scenario's file to a [`Scenario`].

use super::doubts::UncertainSettings;
use super::error::{FieldResult, ScenarioError, ScenarioErrors};
use super::error_collector::{ErrorCollector, ErrorReported};
use super::reader::{Table, Value};
use super::upgrade::read_upgraded;
use super::{lists, script, settings, step};
use crate::glossary::Glossary;
use crate::name::read_id;
use crate::target::ReferenceScope;
use crate::text::Text;
use crate::{IntendedSymptoms, Revision, Scenario, basis, challenge, variant, view};
use partitura_engine::base::Micros;
use partitura_engine::setup::{Scope, Setup, SetupProblem, apply_default_keys, check_group_count};
use std::sync::Arc;

/// The supported version of the file format.
const FORMAT: u64 = 1;
/// Top-level fields of the file.
pub(crate) const FIELDS: [&str; 22] = [
    "format",
    "id",
    "revision",
    "title",
    "question",
    "summary",
    "rests_on",
    "remember",
    "seed",
    "until",
    "view",
    "producer_name",
    "lag_axis",
    "intended",
    "settings",
    "topic",
    "group",
    "script",
    "step",
    "variant",
    "terms",
    "challenge",
];
/// Fields of `[script]`.
pub(crate) const SCRIPT: [&str; 3] = ["events", "actions", "bursts"];
const MAX_STEPS: usize = 100;
const MAX_VARIANTS: usize = 12;

impl Scenario {
    /// Reads a scenario's file.
    ///
    /// # Errors
    ///
    /// Returns all mistakes, each with its line and column, except those that only follow from another mistake.
    pub fn parse(text: &str) -> Result<Self, ScenarioErrors> {
        read_upgraded(text, "a scenario", read)
    }
}

/// Reads all parts of the file, also after a mistake, so that all mistakes are reported. `doubts` collects the settings
/// that a mistake has left unknown, so that they cause no further errors.
fn read(mut root: Table, left_out: Vec<ScenarioError>, errors: &mut ErrorCollector) -> Result<Scenario, ErrorReported> {
    if let Some(format) = root.get("format") {
        check_format(&format, errors)?;
    }
    root.only(&FIELDS, errors);

    // Build the setup from the settings, the seed and the script.
    let mut doubts = UncertainSettings::default();
    let mut setup = Setup::new(0, "events");
    let settings = read_setup(&mut root, &mut setup, &mut doubts, errors);
    let seed = root.read_if_there("seed", errors, |seed| seed.integer(0..=u64::MAX));
    setup.seed = seed.ok().flatten().unwrap_or(42);
    let script = script::open(&root, &mut doubts, errors);
    if let Some(script) = &script {
        script::read_bursts(script, &mut setup, &doubts, errors);
        script::read_events(script, &mut setup, &mut doubts, errors);
    }
    // A topic that gets records only from the script needs keys, too. If this fails, `report_problems` says so.
    _ = apply_default_keys(&mut setup);
    let locate = |problem: &SetupProblem| settings::locate_problem(&root, &settings, problem);
    settings::report_problems(&setup, &mut doubts, errors, locate);
    if let Some(script) = &script {
        setup.commands = script::read_actions(script, &setup, &mut doubts, errors);
        // An action can give a rate to another topic without keys.
        _ = apply_default_keys(&mut setup);
        if let Err(problem) = check_group_count(&setup) {
            errors.add(locate(&problem));
        }
    }

    // Read the rest of the lesson, whose references are checked against that setup.
    let glossary = read_glossary(&root, errors);
    let until_us = root.read("until", errors, read_until);
    let view = root.read_if_there("view", errors, view::read);
    let intended = root.read_if_there("intended", errors, IntendedSymptoms::read);
    let context = Context {
        intended: intended.ok().flatten().unwrap_or_default(),
        view: view.ok().flatten(),
        known: ReferenceScope::new(&setup, &doubts),
        glossary: &glossary,
        // If the end is unknown, no time is reported as too late.
        until_us: until_us.unwrap_or(Micros::MAX),
    };
    let steps = step::read(&root, MAX_STEPS, &context, errors);
    let variants = variant::read(&root, MAX_VARIANTS, &context, errors);
    let format = root.need("format", errors);
    let id = root.read("id", errors, read_id);
    let revision = root.read_if_there("revision", errors, read_revision);
    let title = root.read("title", errors, |title| title.line().map(str::to_owned));
    let summary = root.need("summary", errors);
    let summary = summary.and_then(|summary| glossary.paragraph(&summary, errors));
    let question = root.read_if_there("question", errors, |question| question.line().map(str::to_owned));
    let producer_name = root.read_if_there("producer_name", errors, |name| name.line().map(str::to_owned));
    let lag_axis = root.read_if_there("lag_axis", errors, |records| records.integer(1..=1_000_000_000));
    let remember = read_remember(&root, &glossary, errors);
    let rests_on = basis::read(&root, &glossary, errors);
    let challenge = challenge::read(&root, &setup, &glossary, errors);

    // Only now may a mistake end the reading, because all parts have reported theirs.
    format?;
    let challenge = challenge?.map(Arc::new);
    if let Some(challenge) = &challenge {
        // A challenge dictates the workload and the processing times, whatever the file's settings say.
        challenge.impose(&mut setup);
    }
    Ok(Scenario {
        id: id?,
        revision: revision?.unwrap_or(Revision::FIRST),
        title: title?,
        summary: summary?,
        question: question?,
        remember: remember?,
        rests_on: rests_on?,
        until_us: until_us?,
        view: view?,
        producer_name: producer_name?,
        lag_axis: lag_axis?,
        intended: intended?.unwrap_or_default(),
        steps: steps?,
        variants: variants?,
        challenge,
        glossary,
        setup,
        left_out,
    })
}

/// Applies `[settings]`, `[[topic]]` and `[[group]]` to a setup, and returns their settings. `doubts` collects the
/// settings that a mistake has left unknown, so that they cause no further errors.
pub(crate) fn read_setup<'a>(
    root: &mut Table<'a>,
    setup: &mut Setup,
    doubts: &mut UncertainSettings,
    errors: &mut ErrorCollector,
) -> Vec<Value<'a>> {
    let all = read_settings(root, doubts, errors).into_iter();
    // A qualified setting, such as `payments/acks`, must wait until the tables have added its topic or group.
    let (mut qualified, mut settings): (Vec<Value>, Vec<Value>) = all.partition(|value| value.name().contains('/'));
    settings::apply(&settings, setup, doubts, errors);
    for scope in [Scope::Topic, Scope::Group] {
        qualified.extend(lists::read(root, scope, &settings, setup, (doubts, errors)));
    }
    // Consumers take their timeouts and backoffs from the producers of their group's first topic.
    setup.copy_common_client_settings();
    settings::apply(&qualified, setup, doubts, errors);
    settings.extend(qualified);
    settings
}

/// Reads `remember`: exactly three sentences, few enough to learn by heart.
fn read_remember(root: &Table, glossary: &Glossary, errors: &mut ErrorCollector) -> Result<Vec<Text>, ErrorReported> {
    const SENTENCES: usize = 3;
    let Some(value) = root.get("remember") else {
        return Ok(Vec::new());
    };
    let sentences = errors.take(value.list())?;
    if sentences.len() != SENTENCES {
        let message = format!("remember has {SENTENCES} sentences, not {}", sentences.len());
        return Err(errors.add(value.error(message)));
    }
    errors.each(&sentences, |sentence, errors| glossary.paragraph(sentence, errors))
}

/// The parts of a scenario that are needed to read its steps and variants.
pub(crate) struct Context<'a> {
    pub(crate) known: ReferenceScope<'a>,
    pub(crate) glossary: &'a Glossary,
    /// The view of the lesson.
    pub(crate) view: Option<&'static str>,
    /// The symptoms that the whole lesson shows on purpose.
    pub(crate) intended: IntendedSymptoms,
    /// End of the run.
    pub(crate) until_us: Micros,
}

/// Rejects a file of another format before the rest is read, because its rules may differ.
fn check_format(format: &Value, errors: &mut ErrorCollector) -> Result<(), ErrorReported> {
    match errors.take(format.integer(0..=u64::MAX)) {
        Ok(FORMAT) | Err(_) => Ok(()),
        Ok(_) => {
            let message = format!("this Partitura reads format {FORMAT}; the file may be made for another one");
            Err(errors.add(format.error(message)))
        }
    }
}

/// Returns the fields of `[settings]`. What cannot be read is added to `doubts`, so that it causes no further errors.
fn read_settings<'a>(
    root: &mut Table<'a>,
    doubts: &mut UncertainSettings,
    errors: &mut ErrorCollector,
) -> Vec<Value<'a>> {
    let Some(value) = root.get("settings") else {
        return Vec::new();
    };
    let Ok(table) = errors.take(value.table("the settings")) else {
        doubts.add_all();
        return Vec::new();
    };
    let mut settings = table.dotted_fields();
    // In TOML, a field that was meant for the root or for `[script]` easily ends up in this table. It is reported as
    // misplaced, and must not also be reported as missing.
    for (name, reported) in settings::take_misplaced(&mut settings, errors) {
        root.mark_misplaced(name, reported);
        if SCRIPT.contains(&name) {
            doubts.add_script();
        }
    }
    settings
}

fn read_glossary(root: &Table, errors: &mut ErrorCollector) -> Glossary {
    let own = root.get("terms").map(|terms| errors.take(terms.table("a glossary")));
    match own {
        Some(Ok(terms)) => Glossary::built_in().with(&terms, errors),
        Some(Err(_)) | None => Glossary::built_in(),
    }
}

fn read_revision(revision: &Value) -> FieldResult<u32> {
    let number = revision.integer(Revision::FIRST.into()..=u32::MAX.into())?;
    Ok(number as u32)
}

fn read_until(until: &Value) -> FieldResult<Micros> {
    match until.seconds()? {
        0 => Err(until.error("until must be more than 0 seconds".to_owned())),
        until_us => Ok(until_us),
    }
}
