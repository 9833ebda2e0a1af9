//! Runs the tests and the benchmark of the whole page with Playwright, in Chromium.

use crate::Outcome;
use crate::build::PageBuild;
use crate::chromium::{self, Chromium};
use crate::node::{self, FOLDER};
use crate::run::{find, read, run, watch};
use crate::tally::Tally;
use serde_json::Value;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs};

/// The file in which Playwright's configuration writes its report.
const REPORT: &str = "target/browser/report.json";

/// The environment variable that names the build for the browser tests.
pub(crate) const BUILD_VARIABLE: &str = "PARTITURA_BUILD";

/// The tag of the tests that the README's command runs. `tests/browser/tags.mjs` has all tags.
pub(crate) const SMOKE_TAG: &str = "@smoke";
/// The tag of the tests in a long sweep, except those in the sweep's sample.
pub(crate) const SWEEP_TAG: &str = "@sweep";

/// A selection of the tests in `tests/browser`, and the build that they run against.
#[derive(Debug)]
pub(crate) struct BrowserTests {
    pub(crate) build: PageBuild,
    /// A regular expression for the file, the title and the tags of a test; `None` for all tests.
    pub(crate) pattern: Option<String>,
}

impl BrowserTests {
    /// Chooses the tests that match `pattern`, on the development build unless one of them needs the production build.
    /// Returns `None` if no test matches.
    pub(crate) fn matching(pattern: &str) -> Outcome<Option<Self>> {
        let on = |build| Self {
            build,
            pattern: Some(pattern.to_owned()),
        };
        let development = on(PageBuild::Development);
        let production = on(PageBuild::Production);
        // The development build lists fewer tests if some of them need the production build.
        Ok(match production.count()? {
            0 => None,
            count if count == development.count()? => Some(development),
            _ => Some(production),
        })
    }

    /// Runs the tests. The page must be built.
    pub(crate) fn run(&self) -> Outcome<Tally> {
        let _ = fs::remove_file(REPORT);
        let status = watch(&mut self.playwright()?, |_| {})?;
        let report =
            fs::read_to_string(REPORT).map_err(|_| "Playwright ended before any test: see above.".to_owned())?;
        let report = serde_json::from_str(&report).map_err(|e| format!("{REPORT} is damaged: {e}."))?;
        Ok(tally(&report).closed(status.success()))
    }

    /// Returns the shell command that runs the failed tests of the last run again, and records each of their steps.
    pub(crate) fn replay_command(&self) -> String {
        let build = self.build.name();
        format!("cd {FOLDER} && {BUILD_VARIABLE}={build} npx playwright test --last-failed --trace on")
    }

    fn count(&self) -> Outcome<usize> {
        let list = read(
            self.playwright()?
                .args(["--list", "--reporter=list", "--pass-with-no-tests"]),
        );
        let list =
            list.ok_or_else(|| format!("The specs cannot be listed: cd {FOLDER} && npx playwright test --list"))?;
        Ok(list.lines().filter(|line| line.contains(".spec.mjs:")).count())
    }

    fn playwright(&self) -> Outcome<Command> {
        node::ensure()?;
        let mut playwright = in_node(&chromium::ensure()?, &["node_modules/@playwright/test/cli.js", "test"]);
        playwright.env(BUILD_VARIABLE, self.build.name());
        playwright.args(self.pattern.iter().map(|pattern| format!("--grep={pattern}")));
        Ok(playwright)
    }
}

/// A file of browser tests.
#[derive(Debug)]
pub(crate) struct Spec {
    /// The file's name, such as `flow.spec.mjs`.
    pub(crate) file: String,
    pub(crate) source: String,
}

impl Spec {
    /// Reads all specs.
    pub(crate) fn all() -> Outcome<Vec<Self>> {
        let unreadable = |error| format!("{FOLDER} cannot be read: {error}.");
        let mut specs = Vec::new();
        for entry in fs::read_dir(FOLDER).map_err(unreadable)? {
            let entry = entry.map_err(unreadable)?;
            let file = entry.file_name().to_string_lossy().into_owned();
            if file.ends_with(".spec.mjs") {
                let source = fs::read_to_string(entry.path()).map_err(unreadable)?;
                specs.push(Self { file, source });
            }
        }
        Ok(specs)
    }

    /// Returns a regular expression for the tests of this file.
    pub(crate) fn pattern(&self) -> String {
        format!("(^| ){}", escape(&self.file))
    }
}

/// Returns a regular expression of JavaScript that matches `text` literally.
pub(crate) fn escape(text: &str) -> String {
    let mut pattern = String::new();
    for letter in text.chars() {
        if r"\^$.|?*+()[]{}/".contains(letter) {
            pattern.push('\\');
        }
        pattern.push(letter);
    }
    pattern
}

/// Runs the browser benchmarks: the engine's benchmark page in the folder `engine`, and the built page. Prints the
/// results next to their limits.
pub(crate) fn run_benches(chromium: &Chromium, engine: &str, other: Option<&str>) -> Outcome {
    node::ensure()?;
    let project = env::current_dir().map_err(|e| format!("The project's folder cannot be read: {e}."))?;
    run(
        in_node(chromium, &["bench.mjs"])
            .arg(project.join(engine))
            .args(other.map(|dist| project.join(dist))),
        "The page could not be measured: see the message above.",
    )
}

/// Times each feature of the built page and program, and prints one table. `other` is the site of another build.
pub(crate) fn run_waits(chromium: &Chromium, other: Option<&str>) -> Outcome {
    node::ensure()?;
    let mut node = in_node(chromium, &["waits.mjs"]);
    if let Some(dist) = other {
        let dist = std::path::absolute(dist).map_err(|e| format!("{dist} has no path: {e}."))?;
        node.arg("--other").arg(dist);
    }
    run(&mut node, "The waits could not be measured: see the message above.")
}

/// Records which functions of the app in `site` a first visit runs. `folder` has the instrumented app, and gets the profiles.
pub(crate) fn record_profiles(chromium: &Chromium, site: &Path, folder: &Path) -> Outcome {
    node::ensure()?;
    run(
        in_node(chromium, &["first-steps.mjs"]).args([site, folder]),
        "The app could not be profiled: see above.",
    )
}

/// Runs the monkey test, which clicks randomly through the built page. `arguments` are passed to
/// `tests/browser/monkey.mjs`.
pub(crate) fn run_monkey(chromium: &Chromium, arguments: &[&str]) -> Outcome {
    node::ensure()?;
    run(
        in_node(chromium, &["monkey.mjs"]).args(arguments),
        "The monkey has found a fault, or did not start: see above.",
    )
}

/// Writes the animated picture of the README, from frames of the built page.
pub(crate) fn make_picture(chromium: &Chromium) -> Outcome {
    node::ensure()?;
    run(
        &mut in_node(chromium, &["picture.mjs"]),
        "There is no new picture: see the message above.",
    )
}

fn in_node(chromium: &Chromium, arguments: &[&str]) -> Command {
    let mut node = Command::new("node");
    node.args(arguments)
        .current_dir(FOLDER)
        .env("CHROMIUM", headless_browser(chromium));
    node
}

/// Returns the headless Chromium shell if it is installed, because it opens a page in a third of the time. A browser
/// named in `CHROMIUM` takes priority.
fn headless_browser(chromium: &Chromium) -> PathBuf {
    let is_named = env::var_os("CHROMIUM").is_some_and(|value| !value.is_empty());
    let shell = if is_named {
        None
    } else {
        find("chromium-headless-shell")
    };
    shell.unwrap_or_else(|| chromium.browser.clone())
}

/// Counts the results in Playwright's report. A flaky test counts as failed, and a malformed report as no result.
fn tally(report: &Value) -> Tally {
    let count = |name: &str| report["stats"][name].as_u64().unwrap_or(0);
    Tally {
        passed: count("expected"),
        failed: count("unexpected") + count("flaky"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_results_in_the_report_are_counted() {
        let report =
            serde_json::json!({ "errors": [], "stats": { "expected": 7, "skipped": 1, "unexpected": 1, "flaky": 1 } });
        assert_eq!(tally(&report), Tally { passed: 7, failed: 2 });
        assert_eq!(tally(&serde_json::json!({})).closed(false), Tally::one(false));
    }
}
