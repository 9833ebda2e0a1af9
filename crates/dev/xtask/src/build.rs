//! `build` makes the production build in `dist/` and checks it. `install` embeds that build in the `partitura` binary,
//! and installs it.

use crate::part::Parts;
use crate::run::{cargo, run};
use crate::tally::Tally;
use crate::trunk::trunk;
use crate::{Outcome, site, tools};
use std::process::Command;

/// The folder of the production build, which is Trunk's default.
pub(crate) const PRODUCTION_SITE: &str = "dist";
/// The folder of the development build for the browser tests. `tests/browser/server.mjs` names it, too.
const DEVELOPMENT_SITE: &str = "target/browser/site";

/// A build of the page.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum PageBuild {
    /// The build that `cargo xtask serve` shows. It has no articles, no offline cache and no single-file version.
    Development,
    /// The site in `dist/`, as it is published.
    Production,
}

impl PageBuild {
    /// Returns the name by which the browser tests know the build.
    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::Development => "development",
            Self::Production => "production",
        }
    }

    /// Makes the build, and checks it if it is the production build. Returns whether there is a site to test.
    pub(crate) fn run_parts(self, parts: &mut Parts) -> bool {
        match self {
            Self::Development => parts.run("development build", || {
                build_with(&mut trunk(&["build", "--dist", DEVELOPMENT_SITE])?)
            }),
            Self::Production => build_production(parts, Modules::Two),
        }
    }
}

/// The number of wasm modules that the app of a production build has.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Modules {
    One,
    /// The first has what a first visit runs. Finding that needs Binaryen, Node.js and Chromium.
    Two,
}

fn build_with(trunk: &mut Command) -> Outcome<Tally> {
    run(trunk, "There is no site: see above.")?;
    Ok(Tally::one(true))
}

fn build_production(parts: &mut Parts, modules: Modules) -> bool {
    let built = parts.run("production build", || {
        let mut trunk = trunk(&["build", "--release"])?;
        if modules == Modules::Two {
            trunk.env(site::SPLITTER_VARIABLE, tools::ensure(&tools::WASM_SPLIT)?);
        }
        build_with(&mut trunk)
    });
    if built {
        parts.run("hashed names, relative paths, strict policy", || {
            site::check(PRODUCTION_SITE)
        });
    }
    built
}

/// Builds the site, and checks it. Returns whether all parts passed.
pub(crate) fn build(modules: Modules) -> bool {
    let mut parts = Parts::default();
    build_production(&mut parts, modules);
    parts.close()
}

/// Builds the site, and then installs the `partitura` binary. Only this command enables the feature `compressed-page`,
/// so Cargo never reuses a build of it from before the site existed.
pub(crate) fn install(options: &[&str]) -> Outcome<bool> {
    if !build(Modules::One) {
        return Ok(false);
    }
    let mut install = cargo("install --locked --path crates/app/cli --profile program".split(' '));
    install.arg("--features=compressed-page");
    run(install.args(options), "The program is not installed: see above.").map(|()| true)
}

/// Builds `target/debug/partitura` as the native tests do, so that nothing is compiled twice.
pub(crate) fn build_cli() -> Outcome {
    let mut cli = cargo(["build", "--quiet", "--profile=test", "--package=partitura-cli"]);
    run(&mut cli, "The command line cannot be built: see above.")
}
