//! Formats the Rust code, and formats and lints the JavaScript. `biome.json` lists the scripts.

use crate::run::{cargo, run};
use crate::tally::Tally;
use crate::{Outcome, node, rust};
use std::path::Path;
use std::process::Command;

/// `format`: rewrites all files whose format differs.
pub(crate) fn write() -> Outcome {
    rust::ensure_components()?;
    run(&mut cargo(["fmt", "--all"]), "rustfmt failed: see its message above.")?;
    biome(
        &["check", "--write"],
        "Biome has found something that it cannot put right: see above.",
    )
}

pub(crate) fn check_rust() -> Outcome<Tally> {
    rust::ensure_components()?;
    run(
        &mut cargo(["fmt", "--all", "--check"]),
        "The format differs: `cargo xtask format` puts it right.",
    )?;
    Ok(Tally::one(true))
}

pub(crate) fn check_scripts() -> Outcome<Tally> {
    biome(
        &["ci"],
        "Biome has found something: see above. `cargo xtask format` puts the format right.",
    )?;
    Ok(Tally::one(true))
}

fn biome(arguments: &[&str], sentence: &str) -> Outcome {
    node::ensure()?;
    let mut biome = Command::new("node");
    biome.arg(Path::new(node::FOLDER).join("node_modules/@biomejs/biome/bin/biome"));
    run(biome.args(arguments).arg("--error-on-warnings"), sentence)
}
