//! `test`: runs all tests in parts. The next part runs even if one part fails.

use crate::beside::Beside;
use crate::cargo_build::Build;
use crate::part::Parts;
use crate::run::{cargo, watch};
use crate::tally::Tally;
use crate::{Outcome, browser, build, chromium, rust};
use std::process::Command;

const APP: &str = "partitura";
const ENGINE: &str = "partitura-engine";
const SITE: &str = "partitura-site";
/// Incremental compilation would make the first build slower.
const NOT_INCREMENTAL: &str = "--config=build.incremental=false";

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
    parts.run("browser tests of the whole page", || {
        if !built {
            return Err("Not run: there is no production build to open.".into());
        }
        browser::run_specs(&chromium::ensure()?)
    });
    Ok(parts.close())
}

/// Runs the parts of `test`. Both use one core for long stretches, so they run at the same time.
pub(crate) fn run_parts(parts: &mut Parts) {
    // These may ask for a password, or install what both parts need. The page's part reports what is still missing.
    let _ = (chromium::ensure(), rust::ensure_wasm_target());
    let page = Beside::start(&["test", "page"]);
    parts.run("native tests", native);
    parts.run("the page: build, size, browser tests", || page?.finish());
}

fn native() -> Outcome<Tally> {
    // Alone, so that the production build finds the tool's dependencies compiled.
    let mut tally = cargo_test(&["--package", SITE])?;
    // To optimise the code of most tests would take much longer than it saves.
    let others = ["--workspace", "--exclude", ENGINE, "--exclude", SITE];
    tally.add(cargo_test(&[&others[..], &["--lib"]].concat())?);
    let plain = format!("--config=profile.test.package.{APP}.opt-level=0");
    tally.add(cargo_test(&[&others[..], &["--bins", "--test=*", &plain]].concat())?);
    let plain = format!("--config=profile.dev.package.{ENGINE}.opt-level=0");
    tally.add(cargo_test(&["--package", ENGINE, "--lib", &plain])?);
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
