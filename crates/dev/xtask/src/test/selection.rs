//! The tiers of the tests. `docs/reference/xtask.md` describes them.

use super::native::{NativeTests, SWEEP};
use crate::Outcome;
use crate::browser::{self, BUILD_VARIABLE, BrowserTests, SMOKE_TAG};
use crate::build::{PRODUCTION_SITE, PageBuild};
use crate::workspace::Workspace;
use std::env;
use std::path::Path;

/// The tests that one command runs.
#[derive(Debug, Default)]
pub(super) struct Selection {
    pub(super) native: Option<NativeTests>,
    pub(super) browser: Option<BrowserTests>,
    /// Whether the command before this one has built the page for the browser tests.
    pub(super) is_page_built: bool,
    /// Whether the smoke test runs in Firefox and WebKit.
    pub(super) other_browsers: bool,
    /// The tests of the server with real clients: parts of their names, or an empty list for all.
    pub(super) clients: Option<Vec<String>>,
    /// Sentences for the end of the run: what was left out, and which command runs it.
    pub(super) left_out: Option<String>,
}

impl Selection {
    /// The README's command: the native tests without their sweeps, and the smoke tests in the browser.
    pub(super) fn smoke(workspace: &Workspace) -> Self {
        let left_out = "Left out: most of the sweeps (hundreds of storms, all lessons at all sizes, all challenges),\n\
                        the browser tests beyond the smoke tests, and the server with Java, Python and Go clients.\n\
                        `cargo xtask test rest` runs these, and `cargo xtask test all` adds Firefox and WebKit.";
        Self {
            native: Some(NativeTests::all(workspace).without_sweeps()),
            browser: Some(BrowserTests {
                build: build_for_smoke_tests(),
                pattern: Some(SMOKE_TAG.to_owned()),
            }),
            left_out: Some(left_out.to_owned()),
            ..Self::default()
        }
    }

    /// All that [`Selection::smoke`] leaves out, except Firefox and WebKit. That includes the smoke tests on the
    /// production build, unless it has run them there. In that case, its build is used again.
    pub(super) fn rest(workspace: &Workspace) -> Self {
        let has_run_there = build_for_smoke_tests() == PageBuild::Production;
        Self {
            native: Some(NativeTests::all(workspace).named(SWEEP)),
            browser: Some(BrowserTests {
                build: PageBuild::Production,
                pattern: has_run_there.then(|| format!("^(?!.*{SMOKE_TAG})")),
            }),
            is_page_built: has_run_there && Path::new(PRODUCTION_SITE).exists(),
            other_browsers: false,
            ..Self::all(workspace)
        }
    }

    /// Every test, with the browser tests on the production build.
    pub(super) fn all(workspace: &Workspace) -> Self {
        Self {
            native: Some(NativeTests::all(workspace)),
            clients: Some(Vec::new()),
            other_browsers: true,
            ..Self::page()
        }
    }

    /// The smoke test in Firefox and WebKit.
    pub(super) fn other_browsers() -> Self {
        Self {
            other_browsers: true,
            ..Self::default()
        }
    }

    /// All tests that need neither a browser nor a real client.
    pub(super) fn native(workspace: &Workspace) -> Self {
        Self {
            native: Some(NativeTests::all(workspace)),
            ..Self::default()
        }
    }

    /// All browser tests, on the production build.
    pub(super) fn page() -> Self {
        Self {
            browser: Some(BrowserTests {
                build: PageBuild::Production,
                pattern: None,
            }),
            ..Self::default()
        }
    }

    /// The tests with real clients whose names contain one of `names`, or all of them.
    pub(super) fn clients(names: &[&str]) -> Self {
        Self {
            clients: Some(names.iter().map(|name| (*name).to_owned()).collect()),
            ..Self::default()
        }
    }

    /// The native tests and the browser tests whose names contain `filter`.
    pub(super) fn by_name(workspace: &Workspace, filter: &str) -> Outcome<Self> {
        // The path of a Rust test has neither spaces, hyphens nor dots, and no title in the browser has `::` or `_`.
        let may_be_native = !filter.contains([' ', '-', '.', '@']);
        let may_be_in_browser = !filter.contains([':', '_']);
        let browser = if may_be_in_browser {
            BrowserTests::matching(&browser::escape(filter))?
        } else {
            None
        };
        if !may_be_native && browser.is_none() {
            return Err(format!("No test has `{filter}` in its name."));
        }
        let mut native = NativeTests::all(workspace).named(filter);
        native.may_be_none = browser.is_some();
        Ok(Self {
            native: may_be_native.then_some(native),
            browser,
            ..Self::default()
        })
    }
}

/// Returns the development build, unless the environment asks for the production build. `.ci/run` does that, because it
/// needs the production build anyway.
fn build_for_smoke_tests() -> PageBuild {
    if env::var_os(BUILD_VARIABLE).is_some_and(|build| build == PageBuild::Production.name()) {
        PageBuild::Production
    } else {
        PageBuild::Development
    }
}
