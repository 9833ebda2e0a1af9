//! `bench`: the benchmarks, natively, as wasm in Chromium, and of the built page.

use crate::run::{cargo, run, say};
use crate::trunk::trunk;
use crate::{Outcome, browser, build, chromium};

/// The folder for the page of the wasm benchmark, as `benches/Trunk.toml` names it.
const DIST: &str = "target/bench";

/// Runs all benchmarks, natively first.
pub(crate) fn bench() -> Outcome {
    say("Native benchmarks");
    run(
        &mut cargo(["bench", "--workspace", "--bench", "*"]),
        "A native benchmark failed: see its message above.",
    )?;
    say("The engine's benchmark as wasm");
    run(
        &mut trunk(&["build", "--config", "benches"])?,
        "There is no page of the benchmark: see above.",
    )?;
    if !build::build()? {
        return Err("The page is not measured: its production build has a problem, named above.".into());
    }
    say("Benchmarks in Chromium (two minutes)");
    browser::run_benches(&chromium::ensure()?, DIST)
}
