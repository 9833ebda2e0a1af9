//! `bench`: the benchmarks, natively, as wasm in Chromium, and of the built page.

use crate::cargo_build::Build;
use crate::run::{cargo, run, say};
use crate::rust::{self, WASM};
use crate::{Outcome, app, browser, build, chromium};
use std::process::Command;

/// The folder for the page of the wasm benchmark.
const DIST: &str = "target/bench";

/// Runs all benchmarks, natively first.
pub(crate) fn bench() -> Outcome {
    say("Native benchmarks");
    run(
        &mut cargo(["bench", "--workspace", "--bench", "*"]),
        "A native benchmark failed: see its message above.",
    )?;

    build_page()?;
    if !build::build()? {
        return Err("The page is not measured: its production build has a problem, named above.".into());
    }
    say("Benchmarks in Chromium (two minutes)");
    browser::run_benches(&chromium::ensure()?, DIST)
}

/// Builds the page of the wasm benchmark, and returns its folder.
pub(crate) fn build_page() -> Outcome<&'static str> {
    rust::ensure_wasm_target()?;
    let site = app::site_tool()?;
    let build = Build {
        what: "the benchmark as wasm",
        arguments: &[
            "--package",
            "partitura",
            "--bench",
            "in_browser",
            "--target",
            WASM,
            "--release",
        ],
        program: "in_browser",
        slow: &[],
    };
    let wasm = build.run()?;
    let mut bundle = Command::new(site);
    bundle.args(["bundle", "benches/in_browser.html"]).arg(wasm).arg(DIST);
    run(&mut bundle, "There is no page of the benchmark: see above.")?;
    Ok(DIST)
}
