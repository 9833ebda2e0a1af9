//! `bench`: runs the native benchmarks, and those of the `partitura` binary, the wasm engine in Chromium, and the built
//! page.

mod memory;
pub(crate) mod program;

use crate::run::{cargo, run, say};
use crate::trunk::trunk;
use crate::{Outcome, browser, build, chromium};
use std::path::Path;

/// The folder for the page of the wasm benchmark, as `benches/Trunk.toml` names it.
const DIST: &str = "target/bench";

/// Runs all benchmarks, the native ones first. `other` is the `dist/` of another build, whose page is measured
/// alternately with this one. If that checkout has built its binary, the two binaries are compared, too.
pub(crate) fn bench(other: Option<&str>) -> Outcome {
    check_site(other)?;
    say("Native benchmarks");
    run(
        &mut cargo(["bench", "--workspace", "--bench", "*"]),
        "A native benchmark failed: see its message above.",
    )?;
    let other_program = other.map(|dist| Path::new(dist).join("..").join(program::PROGRAM));
    program::bench(other_program.as_deref().filter(|program| program.is_file()))?;
    say("The engine's benchmark as wasm");
    run(
        &mut trunk(&["build", "--config", "benches"])?,
        "There is no page of the benchmark: see above.",
    )?;
    waits(other)?;
    say("Benchmarks in Chromium (about ten minutes)");
    browser::run_benches(&chromium::ensure()?, DIST, other)
}

/// Builds the page and the program, and times each of their features. `other` is as for [`bench()`].
pub(crate) fn waits(other: Option<&str>) -> Outcome {
    check_site(other)?;
    program::build()?;
    if !build::build(build::Modules::Two) {
        return Err("The page is not measured: its production build has a problem, named above.".into());
    }
    say("The wait for each feature (about a quarter of an hour)");
    browser::run_waits(&chromium::ensure()?, other)
}

fn check_site(dist: Option<&str>) -> Outcome {
    match dist.filter(|dist| !Path::new(dist).join("index.html").is_file()) {
        Some(dist) => Err(format!("{dist} is not a built site: it has no index.html.")),
        None => Ok(()),
    }
}
