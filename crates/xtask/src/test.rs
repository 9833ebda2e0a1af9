//! `test`: runs all tests in parts. The next part runs even if one part fails.

use crate::part::Parts;
use crate::run::{cargo, run, watch};
use crate::tally::Tally;
use crate::{Outcome, browser, build, chromium};
use std::process::Command;
use std::thread;

/// Runs all tests. Returns whether all of them passed.
pub(crate) fn all() -> Outcome<bool> {
    let mut parts = Parts::default();
    run_parts(&mut parts);
    Ok(parts.close())
}

/// Runs only the tests that need no browser.
pub(crate) fn only_native() -> Outcome<bool> {
    let mut parts = Parts::default();
    parts.run("native tests", native);
    Ok(parts.close())
}

/// Builds the page, and runs only its tests.
pub(crate) fn only_page() -> Outcome<bool> {
    let mut parts = Parts::default();
    let built = build::run_parts(&mut parts);
    page(&mut parts, built);
    Ok(parts.close())
}

/// Runs only the tests of the server with real clients. They need Java, Python and Go, so they are no part of `test`.
pub(crate) fn only_clients(names: &[&str]) -> Outcome<bool> {
    let mut parts = Parts::default();
    clients(&mut parts, names);
    Ok(parts.close())
}

/// Runs the test suites of three client libraries. They take minutes and start a real Kafka, so they are no part of `ci`.
pub(crate) fn suites(arguments: &[&str]) -> Outcome {
    build_cli()?;
    let mut script = Command::new("python3");
    script.arg("tests/clients/suites.py").args(arguments);
    run(&mut script, "The suites have failed: see above.")
}

/// Builds the page, and lets a monkey use it. Its timers are real, so it is no part of `test`.
pub(crate) fn monkey(arguments: &[&str]) -> Outcome<bool> {
    let built = build::build()?;
    if built {
        browser::run_monkey(&chromium::ensure()?, arguments)?;
    }
    Ok(built)
}

/// Runs the parts of `test`.
pub(crate) fn run_parts(parts: &mut Parts) {
    // The production build is a chain of crates, which leaves all cores but one idle.
    let mut building = Parts::default();
    let built = thread::scope(|scope| {
        let build = scope.spawn(|| build::run_parts(&mut building));
        parts.run("native tests", native);
        build.join().unwrap_or(false)
    });
    parts.append(building);
    page(parts, built);
}

fn native() -> Outcome<Tally> {
    let mut tally = Tally::default();
    let status = watch(&mut cargo(["test", "--no-fail-fast"]), |line| {
        tally.add_line(line);
    })?;
    Ok(tally.closed(status.success()))
}

fn page(parts: &mut Parts, built: bool) {
    parts.run("browser tests of the whole page", || {
        if !built {
            return Err("Not run: the production build has a problem, named above.".into());
        }
        // Some specs compare the page with the command line, or start its server.
        build_cli()?;
        browser::run_specs(&chromium::ensure()?)
    });
}

/// Runs the tests with real clients whose names contain one of `names`, or all of them.
pub(crate) fn clients(parts: &mut Parts, names: &[&str]) {
    parts.run("the server with real clients", || {
        build_cli()?;
        let mut tally = Tally::default();
        let mut script = Command::new("python3");
        let status = watch(script.arg("tests/clients/run.py").args(names), |line| {
            tally.add_line(line);
        })?;
        Ok(tally.closed(status.success()))
    });
}

/// Builds the command line as the native tests do, so that nothing is compiled twice.
fn build_cli() -> Outcome {
    // With an example, Cargo chooses the features of the tests.
    let mut cli = cargo([
        "build",
        "--quiet",
        "--profile=test",
        "--bin=partitura",
        "--example=gallery",
    ]);
    run(&mut cli, "The command line cannot be built: see above.")
}
