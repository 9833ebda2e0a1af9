//! Builds the app as wasm, and the tool that makes a site of it.

use crate::Outcome;
use crate::cargo_build::Build;
use crate::rust::{self, WASM};
use std::path::PathBuf;

/// The users for whom the app is built.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub(crate) enum For {
    /// Developers: the build is fast.
    Development,
    /// Visitors: the app is small and fast.
    Visitors,
}

impl For {
    /// The slowest packages, with their estimated times. For visitors, the whole app is optimised again at the end.
    fn slow(self) -> &'static [(&'static str, f64)] {
        const COMMON: [(&str, f64); 5] = [
            ("partitura_engine", 40.0),
            ("web_sys", 14.0),
            ("partitura", 13.0),
            ("js_sys", 10.0),
            ("syn", 5.0),
        ];
        const RELEASE: [(&str, f64); 6] = [
            COMMON[0],
            COMMON[1],
            COMMON[2],
            COMMON[3],
            COMMON[4],
            ("partitura-app", 90.0),
        ];
        match self {
            Self::Development => &COMMON,
            Self::Visitors => &RELEASE,
        }
    }

    /// The arguments of `cargo build` for the app.
    pub(crate) fn arguments(self) -> &'static [&'static str] {
        match self {
            Self::Development => &["--bin", "partitura-app", "--target", WASM, "--profile", "page"],
            Self::Visitors => &["--bin", "partitura-app", "--target", WASM, "--release"],
        }
    }
}

/// Compiles the app, and returns its wasm file.
pub(crate) fn build(audience: For) -> Outcome<PathBuf> {
    rust::ensure_wasm_target()?;
    let build = Build {
        what: "the app",
        arguments: audience.arguments(),
        program: "partitura-app",
        slow: audience.slow(),
    };
    build.run()
}

/// Builds the tool `site`, and returns its executable.
pub(crate) fn site_tool() -> Outcome<PathBuf> {
    let build = Build {
        what: "the tool that makes a site of it",
        arguments: &["--package", "partitura-site"],
        program: "partitura-site",
        slow: &[
            ("wasmparser", 10.0),
            ("walrus", 6.0),
            ("wasm_bindgen_cli_support", 6.0),
            ("gimli", 4.0),
            ("syn", 4.0),
        ],
    };
    build.run()
}
