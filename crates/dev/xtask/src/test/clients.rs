//! Tests `partitura serve` with real clients. They need Java, Python and Go, so the README's command leaves them out.

use crate::Outcome;
use crate::build::build_cli;
use crate::part::Parts;
use crate::run::{self, watch};
use crate::tally::Tally;
use std::process::Command;

/// Runs the tests whose names contain one of `names`, or all of them.
pub(super) fn run(names: &[String], parts: &mut Parts) {
    let passed = parts.run("the server with real clients", || {
        build_cli()?;
        let mut tally = Tally::default();
        let mut script = Command::new("python3");
        let status = watch(script.arg("tests/clients/run.py").args(names), |line| {
            tally.add_line(line);
        })?;
        Ok(tally.closed(status.success()))
    });
    if !passed {
        parts.note("To replay a failed test with a real client: cargo xtask test clients NAME");
    }
}

/// Runs the test suites of three client libraries. They take minutes and start a real Kafka, so no tier has them.
pub(super) fn run_suites(arguments: &[&str]) -> Outcome {
    build_cli()?;
    let mut script = Command::new("python3");
    script.arg("tests/clients/suites.py").args(arguments);
    run::run(&mut script, "The suites have failed: see above.")
}

/// Plays scenarios on real Kafka, and compares the engine with it. This takes real time, so no tier has it.
pub(super) fn run_on_kafka(arguments: &[&str]) -> Outcome {
    let mut command = run::cargo(["run", "--package=partitura-differential", "--"]);
    run::run(
        command.args(arguments),
        "The comparison with Kafka has failed: see above.",
    )
}
