//! `ci`: checks the format, runs the lints for both targets and for the scripts, and then runs all tests.

use crate::part::Parts;
use crate::run::{cargo, run};
use crate::rust::{self, WASM};
use crate::tally::Tally;
use crate::{Outcome, format, test};

/// Runs all checks. Returns whether all of them passed.
pub(crate) fn ci() -> Outcome<bool> {
    let mut parts = Parts::default();
    lints(&mut parts);
    test::run_parts(&mut parts);
    test::clients(&mut parts, &[]);
    Ok(parts.close())
}

/// Checks only the format and the lints.
pub(crate) fn lint() -> Outcome<bool> {
    let mut parts = Parts::default();
    lints(&mut parts);
    Ok(parts.close())
}

fn lints(parts: &mut Parts) {
    parts.run("format, Rust", format::check_rust);
    parts.run("format and lints, JavaScript", format::check_scripts);
    parts.run("clippy, native", clippy_native);
    parts.run("clippy, wasm", clippy_wasm);
}

fn clippy_native() -> Outcome<Tally> {
    rust::ensure_components()?;
    clippy(&["--all-targets"], &[])
}

fn clippy_wasm() -> Outcome<Tally> {
    rust::ensure_components()?;
    rust::ensure_wasm_target()?;
    clippy(
        &["--target", WASM, "--package", "partitura", "--bins"],
        &["-D", "clippy::disallowed_methods"],
    )
}

fn clippy(targets: &[&str], lints: &[&str]) -> Outcome<Tally> {
    let mut command = cargo(["clippy"]);
    command.args(targets).args(["--", "-D", "warnings"]).args(lints);
    run(
        &mut command,
        "Clippy has found something: its messages above say where.",
    )?;
    Ok(Tally::one(true))
}
