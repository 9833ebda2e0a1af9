//! `lint`: checks the format, the sizes of files and the links in doc comments, and runs the lints for both targets and for the scripts.

use crate::part::Parts;
use crate::run::{cargo, run};
use crate::rust::{self, WASM};
use crate::tally::Tally;
use crate::tools::{self, CARGO_DENY};
use crate::{Outcome, format, large_files, scripts};
use std::process::Command;

/// Checks the format and the lints. Returns whether all of them passed.
pub(crate) fn lint() -> bool {
    let mut parts = Parts::default();
    parts.run("format, Rust", format::check_rust);
    parts.run("format and lints, JavaScript", format::check_scripts);
    parts.run("lints and types of new scripts", scripts::check);
    parts.run("file sizes", large_files::check);
    parts.run("clippy, native", clippy_native);
    parts.run("clippy, wasm", clippy_wasm);
    parts.run("links in doc comments", doc_links);
    parts.run("dependency licences", licences);
    parts.close()
}

/// Advisories need a database from the network, so only a workflow checks them.
fn licences() -> Outcome<Tally> {
    let mut deny = Command::new(tools::ensure(&CARGO_DENY)?);
    run(
        deny.args(["--workspace", "check", "licenses", "sources"]),
        "cargo-deny has rejected a dependency: see above.",
    )?;
    Ok(Tally::one(true))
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

fn doc_links() -> Outcome<Tally> {
    let mut command = cargo(["doc", "--workspace", "--lib", "--no-deps", "--document-private-items"]);
    // Private items are documented, too, so a link to one works.
    command.env("RUSTDOCFLAGS", "-D warnings -A rustdoc::private_intra_doc_links");
    run(
        &mut command,
        "rustdoc has found something: its messages above say where.",
    )?;
    Ok(Tally::one(true))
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
