//! `partitura run`: plays a scenario and prints a summary.

mod answers;
mod fatal_errors;
mod ordering;
pub(crate) mod outcome;
mod played;
mod questions;
pub(crate) mod summary;
mod text;
mod waits;

use crate::end::Failure;
use partitura_engine::base::Micros;
use partitura_engine::setup::decimal::{format_seconds, parse_duration};
use partitura_engine::setup::{
    ScopedSetting, apply_all, check_command, check_nodes, parse_action_for, problems, validate,
};
use partitura_engine::sim::Command;
use partitura_lesson::Scenario;
use partitura_run::headless::export::event_json;
use partitura_run::plan::link::Link;
use played::{Playing, Run};
use std::fs::File;
use std::io::{self, BufWriter, Write as _};
use std::path::{Path, PathBuf};
use summary::Summary;

/// Run a scenario and report the outcome
///
/// The report lists lost, duplicated, rejected, unread and reprocessed records, partition downtime, dead letters and
/// rejected admin requests.
#[derive(Debug, clap::Args)]
#[command(
    after_help = "Example: partitura run scenarios/world-cup.toml --seed 7 --until 60s --set acks=1 --json\n\n\
                        docs/reference/run.md explains each line, and each field of --json."
)]
pub(crate) struct Args {
    /// Scenario file, built-in lesson name, quoted share link, or journal from `partitura serve`
    #[arg(value_name = "LESSON|LINK")]
    file: PathBuf,
    /// Random seed [default: the scenario's]
    #[arg(long, value_name = "N", value_parser = seed, allow_negative_numbers = true)]
    seed: Option<u64>,
    /// Virtual time to run for, such as 60s, 1500ms or 2m [default: the linked time or the scenario's length]
    #[arg(long, value_name = "TIME", value_parser = parse_until)]
    until: Option<Micros>,
    /// Override a setting, such as acks=1, or payments/acks=1 for one topic or group (repeatable)
    #[arg(long, value_name = "NAME=VALUE")]
    set: Vec<String>,
    /// Schedule an action at a time in seconds, such as 12.5=crash:b3, 20=heal or 3=payments/rate:500 (repeatable)
    #[arg(long = "do", value_name = "TIME=ACTION")]
    actions: Vec<String>,
    /// Write every event to this file as JSON Lines
    #[arg(long, value_name = "OUT")]
    trace: Option<PathBuf>,
    /// Include the answers to the lesson's questions (always on for links)
    #[arg(long)]
    answers: bool,
    /// Print JSON
    #[arg(long)]
    json: bool,
}

/// The maximum length of a run in virtual time: one day. A larger value is probably a typo.
const LONGEST_US: Micros = 86_400_000_000;

fn parse_until(text: &str) -> Result<Micros, String> {
    match parse_duration(text)? {
        0 => Err("the duration must be greater than zero".to_owned()),
        until if until > LONGEST_US => Err("the run must end within 24h".to_owned()),
        until => Ok(until),
    }
}

/// Runs `partitura run`: plays a scenario file or a link, and prints its summary. A journal that `partitura serve` has
/// recorded is replayed instead.
pub(crate) fn run(args: &Args) -> Result<(), Failure> {
    if crate::serve::is_journal(&args.file) {
        let has_changes = args.seed.is_some() || !args.set.is_empty() || !args.actions.is_empty();
        if has_changes || args.until.is_some() || args.trace.is_some() || args.answers {
            let message = "a journal has only what its clients have sent, so it replays as it is: only --json applies";
            return Err(Failure::BadInput(message.to_owned()));
        }
        return crate::serve::replay(&args.file, args.json);
    }

    // There are two runs if the file compares them. Only the left one writes a trace.
    if let Some(trace) = &args.trace {
        crate::input::check_not_overwritten(&args.file, trace)?;
    }
    let (mut runs, link) = played::read(&args.file)?;
    let mut summary = play(&mut runs[0], link.as_ref(), args, args.trace.as_deref())?;
    if let Some(right) = runs.get_mut(1) {
        summary.right = Some(Box::new(play(right, link.as_ref(), args, None)?));
    }
    // A link can carry a task for its reader, which is printed above the results.
    if let Some(task) = link.and_then(|link| link.origin?.task.clone()) {
        summary.title = Some(task.title);
        summary.task = Some(task.text);
    }
    let text = if args.json {
        serde_json::to_string_pretty(&summary).map_err(|error| Failure::stdout(error.into()))? + "\n"
    } else {
        text::of(&summary)
    };
    // Removes the colours if the output is not a terminal.
    anstream::stdout().write_all(text.as_bytes()).map_err(Failure::stdout)
}

/// Applies `--seed`, `--set` and `--do` to the run, plays it, and returns its summary. Writes the events to the file
/// `trace`, if given.
fn play(run: &mut Run, link: Option<&Link>, args: &Args, trace: Option<&Path>) -> Result<Summary, Failure> {
    let scenario = &mut run.scenario;
    if let Some(seed) = args.seed {
        scenario.setup.seed = seed;
    }
    change_settings(scenario, &args.set)?;
    add_actions(scenario, &args.actions)?;
    // The actions of a link must still name existing nodes after the changes.
    let possible = run
        .actions
        .iter()
        .map(|(_, command)| check_nodes(command, &scenario.setup));
    all(possible.map(|checked| checked.map_err(|problem| problem.message)))?;

    // Play until `--until`, else until the moment that the link shows, else until the scenario and all actions are
    // over.
    let end = scenario.until_us.max(run.actions.last().map_or(0, |(at, _)| *at));
    let until = args.until.or(link.and_then(|link| link.at_us)).unwrap_or(end);
    let mut playing = Playing::new(run);
    match trace {
        Some(path) => play_into(&mut playing, until, path)?,
        None => playing.run_until(until),
    }

    let mut summary = Summary::of(run, &playing.world);
    if args.until.is_none() && until < end {
        let end = format_seconds(end);
        summary.notes.push(format!(
            "this is the moment of the link; --until {end}s plays the whole run"
        ));
    }
    if args.answers || link.is_some() {
        summary.questions = Some(questions::of(run));
    }
    Ok(summary)
}

/// Applies the `--set` arguments to the scenario. The error lists every invalid one.
fn change_settings(scenario: &mut Scenario, changes: &[String]) -> Result<(), Failure> {
    let parse = |change: &String| {
        let (name, value) = change.split_once('=').ok_or("expected NAME=VALUE")?;
        let setting = ScopedSetting::named(name.trim())?;
        // This only checks the value.
        setting.setting.canonical(value)?;
        Ok((setting, value.to_owned()))
    };
    let read = |change| parse(change).map_err(|message: String| format!("--set {change}: {message}"));
    let settings = all(changes.iter().map(read))?;
    apply_all(&settings, &mut scenario.setup).map_err(|error| Failure::BadInput(error.to_string()))?;
    // Refuse a setting that has no effect, because another one switches it off.
    all(settings
        .iter()
        .map(|(setting, _)| Ok(setting.check_effect(&scenario.setup)?)))?;
    // The actions of the file must be possible with the new settings, too.
    let setup = &scenario.setup;
    let nodes = setup
        .commands
        .iter()
        .filter_map(|(_, command)| check_nodes(command, setup).err());
    let wrong = problems(setup).into_iter().chain(nodes);
    // This fails with all problems, or succeeds if there are none.
    all(wrong.map(|problem| Err(problem.message))).map(|_: Vec<()>| ())
}

/// Adds the `--do` actions to the scenario. The error lists every invalid one. If two actions have the same time, the
/// file's action runs first.
fn add_actions(scenario: &mut Scenario, actions: &[String]) -> Result<(), Failure> {
    let read = |action: &String| {
        let bad = |message: String| format!("--do {action}: {message}");
        let parts = action.split_once('=');
        let (at, text) = parts.ok_or_else(|| bad("expected TIME=ACTION, such as 12.5=crash:b3".to_owned()))?;
        let at = parse_duration(at).map_err(|error| bad(error.to_string()))?;
        if at > LONGEST_US {
            return Err(bad("the time is later than a day".to_owned()));
        }
        let command = parse_action_for(text, &scenario.setup.broker_ids, scenario.setup.brokers)
            .map_err(|error| bad(error.to_string()))?;
        let checked = check_command(&command).and_then(|()| check_nodes(&command, &scenario.setup));
        checked.map_err(|problem| bad(problem.message))?;
        // A later action may name a broker that this one adds.
        scenario.setup.commands.push((at, command));
        Ok(at)
    };
    let times = all(actions.iter().map(read))?;

    // `hold-script` cancels all later actions of the script.
    let is_held = |at| {
        let mut commands = scenario.setup.commands.iter();
        commands.any(|(held_at, command)| *command == Command::HoldScript && *held_at < at)
    };
    if let Some((action, _)) = actions.iter().zip(times).find(|(_, at)| is_held(*at)) {
        let message = format!("--do {action}: an earlier hold-script would leave it out");
        return Err(Failure::BadInput(message));
    }
    validate(&scenario.setup).map_err(|problem| Failure::BadInput(problem.message))
}

/// Returns all results, or all errors, one per line.
fn all<T>(results: impl Iterator<Item = Result<T, String>>) -> Result<Vec<T>, Failure> {
    let mut values = Vec::new();
    let mut errors = Vec::new();
    for result in results {
        match result {
            Ok(value) => values.push(value),
            Err(message) => errors.push(message),
        }
    }
    if errors.is_empty() {
        Ok(values)
    } else {
        Err(Failure::BadInput(errors.join("\n")))
    }
}

/// Plays the scenario, and writes each event to the file before the trace drops the event.
fn play_into(playing: &mut Playing, until: Micros, path: &Path) -> Result<(), Failure> {
    // The number of inputs to handle between two writes. So few inputs never cause more events than the trace retains.
    const AT_A_TIME: u32 = 100;
    let name = path.display().to_string();
    let cannot = |error: io::Error| Failure::writing(&name, error);
    let file = File::create(path).map_err(|error| Failure::BadInput(format!("cannot write to {name}: {error}")))?;
    let mut out = BufWriter::new(file);
    let mut last_written_id = 0;
    loop {
        let done = playing.run_some(until, AT_A_TIME);
        let world = &playing.world;
        for event in world.trace().since(last_written_id) {
            assert_eq!(
                event.id,
                last_written_id + 1,
                "invariant trace-is-complete: events were forgotten before they were written"
            );
            writeln!(out, "{}", event_json(event, &world.names())).map_err(cannot)?;
            last_written_id = event.id;
        }
        if done {
            return out.flush().map_err(cannot);
        }
    }
}

fn seed(text: &str) -> Result<u64, String> {
    text.parse()
        .map_err(|_| format!("a seed is a whole number from 0 to {}", u64::MAX))
}
