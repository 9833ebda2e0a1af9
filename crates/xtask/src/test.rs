//! `test`: runs all tests in parts. The next part runs even if one part fails.

use crate::beside::Beside;
use crate::cargo_build::Build;
use crate::part::Parts;
use crate::run::{cargo, run, watch};
use crate::tally::Tally;
use crate::{Outcome, browser, build, chromium, rust};
use std::process::Command;

const ENGINE: &str = "partitura-engine";
const SITE: &str = "partitura-site";
const OTHERS: [&str; 5] = ["--workspace", "--exclude", ENGINE, "--exclude", SITE];
/// The least work for a first build. Increments cost time, and each codegen unit optimises its own copy of what is
/// inlined.
const FIRST_BUILD: [&str; 4] = [
    "--config=build.incremental=false",
    "--config=profile.dev.package.partitura-engine.codegen-units=2",
    "--config=profile.dev.package.partitura-keys.codegen-units=2",
    "--config=profile.test.package.partitura.codegen-units=2",
];
/// To optimise the code of these tests would take much longer than it saves.
const PLAIN_APP: &str = "--config=profile.test.package.partitura.opt-level=0";
const PLAIN_ENGINE: &str = "--config=profile.dev.package.partitura-engine.opt-level=0";

/// Runs all tests. Returns whether all of them passed.
pub(crate) fn all() -> Outcome<bool> {
    let mut parts = Parts::default();
    run_parts(&mut parts);
    Ok(parts.close())
}

/// Runs only the engine's tests.
pub(crate) fn only_engine() -> Outcome<bool> {
    let mut parts = Parts::default();
    parts.run("tests of the engine", engine);
    Ok(parts.close())
}

/// Builds the page, and runs only its tests.
pub(crate) fn only_page() -> Outcome<bool> {
    let mut parts = Parts::default();
    let built = build::run_parts(&mut parts);
    in_browser(&mut parts, built);
    Ok(parts.close())
}

/// Runs the parts of `test`.
pub(crate) fn run_parts(parts: &mut Parts) {
    // Each of these three uses one core for long stretches. The browser tests use all cores, so they come afterwards.
    let build = rust::ensure_wasm_target().and_then(|()| Beside::start(&["build"]));
    let engine = Beside::start(&["test", "engine"]);
    parts.run("native tests of all but the engine", others);
    parts.run("tests of the engine, started beside them", || engine?.finish());
    let built = parts.run("production build, started beside them", || build?.finish());
    in_browser(parts, built);
}

fn in_browser(parts: &mut Parts, built: bool) {
    parts.run("browser tests of the whole page", || {
        if !built {
            return Err("Not run: the production build has a problem, named above.".into());
        }
        // Some specs compare the page with the command line. This builds it as the native tests do.
        let mut cli = cargo(["test", "--quiet", "--no-run", "--test=cli", PLAIN_APP]);
        cli.args(OTHERS).args(FIRST_BUILD);
        run(&mut cli, "The command line cannot be built: see above.")?;
        browser::run_specs(&chromium::ensure()?)
    });
}

fn others() -> Outcome<Tally> {
    // Alone, so that the production build finds the tool's dependencies compiled.
    let mut tally = cargo_test(&["--package", SITE])?;
    tally.add(cargo_test(&[&OTHERS[..], &["--lib"]].concat())?);
    tally.add(cargo_test(&[&OTHERS[..], &["--bins", "--test=*", PLAIN_APP]].concat())?);
    Ok(tally)
}

fn engine() -> Outcome<Tally> {
    // These use the optimised engine. Only `cargo rustc` can give one target of a package another level.
    let target = ["--package", ENGINE, "--test=all", "--profile=test"];
    let integration = Build {
        what: "the engine's integration tests",
        arguments: &[&target[..], &FIRST_BUILD, &["--", "-Copt-level=0"]].concat(),
        program: "all",
        slow: &[("all", 10.0)],
    };
    let mut tally = count(Command::new(integration.run_with("rustc")?).current_dir("crates/engine"))?;
    tally.add(cargo_test(&["--package", ENGINE, "--lib", PLAIN_ENGINE])?);
    Ok(tally)
}

fn cargo_test(arguments: &[&str]) -> Outcome<Tally> {
    count(cargo(["test", "--no-fail-fast"]).args(FIRST_BUILD).args(arguments))
}

fn count(command: &mut Command) -> Outcome<Tally> {
    let mut tally = Tally::default();
    let status = watch(command, |line| tally.add_line(line))?;
    Ok(tally.closed(status.success()))
}
