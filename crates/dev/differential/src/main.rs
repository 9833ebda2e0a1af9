//! Differential testing: `cargo xtask test kafka` plays scenarios on real Apache Kafka and in the engine, and compares
//! the results. This crate's `README.md` describes the method.
//!
//! An [`Experiment`] becomes a [`Plan`] for the Java driver, which returns a [`History`](history::History). Its metrics
//! are saved as a [`Recording`], and compared with the simulated ones.

mod compare;
mod driver;
mod experiment;
mod history;
mod metric;
mod placement;
mod plan;
mod real;
mod recording;
mod simulated;
mod source;
#[cfg(test)]
mod tests;
mod tolerance;
mod variation;

use clap::Parser;
use compare::{Row, Verdict};
use driver::Driver;
use experiment::Experiment;
use plan::Plan;
use recording::Recording;
use std::path::Path;
use std::process::ExitCode;

/// The folder for each run's plan, history and recording.
const OUTPUT: &str = "target/kafka";

type Result<T> = std::result::Result<T, Box<dyn std::error::Error>>;

/// Play scenarios on real Apache Kafka and in the engine, and compare the results
#[derive(Debug, Parser)]
#[command(bin_name = "cargo xtask test kafka")]
struct Args {
    /// What to play; `variation-N` is a random variation of a core lesson. The default is every lesson that can be played
    #[arg(value_name = "LESSON|FILE|LINK")]
    sources: Vec<String>,
    /// Save the recordings where the ordinary tests read them, and not in target/kafka
    #[arg(long)]
    record: bool,
    /// Start no brokers, and evaluate each scenario's last real run again
    #[arg(long)]
    reuse: bool,
}

fn main() -> ExitCode {
    match run(&Args::parse()) {
        Ok(true) => ExitCode::SUCCESS,
        Ok(false) => ExitCode::FAILURE,
        Err(error) => {
            eprintln!("{error}");
            ExitCode::from(2)
        }
    }
}

/// Returns whether the simulation agrees with Kafka in all scenarios.
fn run(args: &Args) -> Result<bool> {
    let experiments = source::read_all(&args.sources)?;
    let driver = if args.reuse { None } else { Some(Driver::install()?) };

    let mut results = Vec::new();
    for (number, experiment) in (1..).zip(&experiments) {
        eprint!("[{number}/{}] {}: ", experiments.len(), experiment.id());
        results.push(play(experiment, driver.as_ref(), args.record));
        eprintln!();
    }

    print_line(["metric", "simulated", "real", "verdict"]);
    let mut failed = 0;
    for (experiment, result) in experiments.iter().zip(results) {
        println!("\n{}", experiment.id());
        match &result {
            Ok(rows) => rows.iter().for_each(print_row),
            Err(error) => println!("  not played: {error}"),
        }
        let agrees = result.is_ok_and(|rows| rows.iter().all(|row| row.verdict != Verdict::Differs));
        if !agrees {
            failed += 1;
        }
    }
    println!("\n{} passed, {failed} failed", experiments.len() - failed);
    Ok(failed == 0)
}

/// Plays an experiment on real Kafka, saves the recording, and compares it with the simulation. Without a `driver`, it
/// reuses the last real run. With `is_for_tests`, the recording goes where the ordinary tests read it.
fn play(experiment: &Experiment, driver: Option<&Driver>, is_for_tests: bool) -> Result<Vec<Row>> {
    let folder = Path::new(OUTPUT).join(experiment.id());
    if let Some(driver) = driver {
        driver.play(experiment, &Plan::new(experiment)?, &folder)?;
    }
    let (plan, history) = driver::last_run(experiment, &folder)?;
    for refusal in &history.refused_requests {
        eprint!("\n  Kafka refused {refusal}");
    }

    let recording = Recording::new(experiment, &plan, &history);
    let destination = if is_for_tests { recording::folder() } else { folder };
    recording.save(experiment, &destination)?;
    Ok(compare::compare(experiment, &recording))
}

fn print_row(row: &Row) {
    print_line([
        &format!("  {}", row.metric),
        &row.simulated,
        &row.real,
        row.verdict.name(),
    ]);
}

fn print_line([metric, simulated, real, verdict]: [&str; 4]) {
    println!("{metric:<56} {simulated:>30} {real:>12}  {verdict}");
}
