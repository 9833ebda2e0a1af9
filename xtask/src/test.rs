//! `test`: runs all tests in parts. The next part runs even if one part fails.

use crate::cargo_build::Build;
use crate::part::Parts;
use crate::run::{cargo, watch};
use crate::tally::Tally;
use crate::{Outcome, app, browser, build, chromium};
use std::process::Command;

const ENGINE: &str = "partitura-engine";
const SITE: &str = "partitura-site";
/// Incremental compilation would make the first build slower.
const NOT_INCREMENTAL: &str = "--config=build.incremental=false";

/// Runs all tests. Returns whether all of them passed.
pub(crate) fn test() -> Outcome<bool> {
    let mut parts = Parts::default();
    run_parts(&mut parts);
    Ok(parts.close())
}

/// Runs the parts of `test`.
pub(crate) fn run_parts(parts: &mut Parts) {
    // Most of the app's build uses one core, and so do long parts of the native one.
    let app = app::start_build();
    parts.run("native tests", native);
    let built = build::run_parts(parts);
    if let Some(mut app) = app {
        let _ = app.wait();
    }
    parts.run("browser tests of the whole page", || {
        if !built {
            return Err("Not run: there is no production build to open.".into());
        }
        browser::run_specs(&chromium::ensure()?)
    });
}

fn native() -> Outcome<Tally> {
    // Alone, so that the production build finds the tool's dependencies compiled.
    let mut tally = cargo_test(&["--package", SITE])?;
    tally.add(cargo_test(&["--workspace", "--exclude", ENGINE, "--exclude", SITE])?);
    // To optimise the code of the engine's tests would take much longer than it saves.
    tally.add(cargo_test(&[
        "--package",
        ENGINE,
        "--lib",
        "--config=profile.dev.package.partitura-engine.opt-level=0",
    ])?);
    // These use the optimised engine. Only `cargo rustc` can give one target of a package another level.
    let integration = Build {
        what: "the engine's integration tests",
        arguments: &[
            "--package",
            ENGINE,
            "--test=all",
            "--profile=test",
            NOT_INCREMENTAL,
            "--",
            "-Copt-level=0",
        ],
        program: "all",
        slow: &[("all", 10.0)],
    };
    tally.add(count(
        Command::new(integration.run_with("rustc")?).current_dir("engine"),
    )?);
    Ok(tally)
}

fn cargo_test(arguments: &[&str]) -> Outcome<Tally> {
    count(cargo(["test", "--no-fail-fast", NOT_INCREMENTAL]).args(arguments))
}

fn count(command: &mut Command) -> Outcome<Tally> {
    let mut tally = Tally::default();
    let status = watch(command, |line| tally.add_line(line))?;
    Ok(tally.closed(status.success()))
}
