//! `partitura check`: plays scenarios and verifies the checkpoints of their steps.

use crate::end::Failure;
use crate::input::read_scenario;
use partitura_engine::setup::decimal::format_seconds;
use partitura_engine::setup::{notes, write_action_for};
use partitura_format::counted;
use std::io::{self, Write};
use std::path::{Path, PathBuf};

/// Run scenarios and verify their checkpoints
#[derive(Debug, clap::Args)]
#[command(after_help = "Exit status: 0 on success, 1 if a checkpoint fails, 2 if a file is invalid.")]
pub(crate) struct Args {
    /// Scenario files, or names of built-in lessons
    #[arg(value_name = "LESSON", required = true)]
    files: Vec<PathBuf>,
}

/// Checks all files, and returns the worst failure. A file that is not a scenario is worse than a failed check.
pub(crate) fn check(args: &Args) -> Result<(), Failure> {
    let mut worst = Ok(());
    for path in &args.files {
        match check_file(path) {
            Ok(()) => {}
            // With several files, report the bad one now and go on with the others.
            Err(Failure::BadInput(message)) if args.files.len() > 1 => {
                eprintln!("partitura: {message}");
                worst = Err(Failure::BadInput("not every file is a scenario".to_owned()));
            }
            Err(Failure::CheckFailed) if worst.is_ok() => worst = Err(Failure::CheckFailed),
            Err(Failure::CheckFailed) => {}
            Err(other) => return Err(other),
        }
    }
    worst
}

/// Plays a scenario file and verifies its checkpoints. Prints a summary, or each failure.
fn check_file(path: &Path) -> Result<(), Failure> {
    let name = path.display();
    let scenario = read_scenario(path)?;
    // A redeployment of clients in the script whose settings would be refused is a mistake in the file.
    let refused = scenario.setup.deployments().refused;
    for (at_us, command, error) in &refused {
        let action = write_action_for(command, &scenario.setup.broker_ids).unwrap_or_default();
        eprintln!(
            "{name}: at {} s: {action} would have no effect: {error}",
            format_seconds(*at_us)
        );
    }
    if !refused.is_empty() {
        return Err(Failure::CheckFailed);
    }

    match scenario.verify() {
        Ok(report) => {
            let steps = counted(report.steps.len() as u64, "step");
            let checkpoints: usize = report.steps.iter().chain(&report.variants).map(Vec::len).sum();
            let checkpoints = counted(checkpoints as u64, "checkpoint");
            let events = report.events;
            let digest = report.digest;
            let mut out = io::stdout().lock();
            writeln!(
                out,
                "{name}: {}: OK ({steps}, {checkpoints}, {events} events, digest {digest:016x})",
                scenario.id
            )
            .map_err(Failure::stdout)?;
            let mut notes = notes(&scenario.setup).into_iter();
            notes.try_for_each(|note| writeln!(out, "{name}: note: {note}").map_err(Failure::stdout))
        }
        Err(failures) => {
            for failure in failures {
                eprintln!("{name}:{failure}");
            }
            Err(Failure::CheckFailed)
        }
    }
}
