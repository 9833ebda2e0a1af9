//! `build`: makes the production build in `dist/` and checks it.

use crate::app::{self, For};
use crate::part::Parts;
use crate::run::run;
use crate::tally::Tally;
use crate::{Outcome, dist, size};
use std::path::Path;
use std::process::Command;

/// The folder of the production build.
pub(crate) const DIST: &str = "dist";

/// Builds the app, and checks the build and its size. Returns whether all parts passed.
pub(crate) fn build() -> Outcome<bool> {
    let mut parts = Parts::default();
    run_parts(&mut parts);
    Ok(parts.close())
}

/// Does the same as [`build`], and packs the site into one HTML file.
pub(crate) fn with_single_file() -> Outcome<bool> {
    let mut parts = Parts::default();
    if run_parts(&mut parts) {
        parts.run("single file", || {
            let mut pack = Command::new("node");
            pack.args(["site/single-file.mjs", DIST, "dist/partitura.html"]);
            run(
                &mut pack,
                "There is no single file: see above. It needs Node.js 20 or later.",
            )?;
            Ok(Tally::one(true))
        });
    }
    Ok(parts.close())
}

/// Runs the build and its checks. Returns whether there is a build to test.
pub(crate) fn run_parts(parts: &mut Parts) -> bool {
    let built = parts.run("production build", production_build);
    if built {
        parts.run("hashed names, relative paths, strict policy", || {
            dist::check(Path::new(DIST))
        });
        parts.run("download size", || size::check(Path::new(DIST)));
    }
    built
}

/// Builds the app for visitors, in [`DIST`].
pub(crate) fn production_build() -> Outcome<Tally> {
    // The app first: beside the native tests, cargo makes the tool wait for their build.
    let wasm = app::build(For::Visitors)?;
    let site = app::site_tool()?;
    run(
        Command::new(site).args(["bundle", "index.html"]).arg(wasm).arg(DIST),
        "There is no site of the app: see above.",
    )?;
    Ok(Tally::one(true))
}
