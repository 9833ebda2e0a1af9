//! Runs the tests and the benchmark of the whole page with Playwright, on the production build, in Chromium.

use crate::Outcome;
use crate::chromium::Chromium;
use crate::node::{self, FOLDER};
use crate::run::{find, run, watch};
use crate::tally::Tally;
use serde_json::Value;
use std::path::PathBuf;
use std::process::Command;
use std::{env, fs};

/// The file in which Playwright's configuration writes its report.
const REPORT: &str = "target/browser/report.json";

/// Runs all specs of `tests/browser`.
pub(crate) fn run_specs(chromium: &Chromium) -> Outcome<Tally> {
    node::ensure()?;
    let _ = fs::remove_file(REPORT);
    let mut playwright = in_node(chromium, &["node_modules/@playwright/test/cli.js", "test"]);
    let status = watch(&mut playwright, |_| {})?;
    if !status.success() {
        println!("  To see each step of what failed: cd {FOLDER} && npx playwright test --last-failed --trace on");
    }
    let report = fs::read_to_string(REPORT).map_err(|_| "Playwright ended before any test: see above.".to_owned())?;
    let report = serde_json::from_str(&report).map_err(|e| format!("{REPORT} is damaged: {e}."))?;
    Ok(tally(&report).closed(status.success()))
}

/// Measures the page of the engine's benchmark, which is in the folder `engine`, and the built page. Prints the results
/// next to their limits.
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

/// Lets the monkey click through the built page. `arguments` are those of `tests/browser/monkey.mjs`.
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
        .env("CHROMIUM", without_window(chromium));
    node
}

/// Returns the Chromium without a window if it is installed, because it opens a page in a third of the time. A browser
/// named in the environment has priority.
fn without_window(chromium: &Chromium) -> PathBuf {
    let is_named = env::var_os("CHROMIUM").is_some_and(|value| !value.is_empty());
    let shell = if is_named {
        None
    } else {
        find("chromium-headless-shell")
    };
    shell.unwrap_or_else(|| chromium.browser.clone())
}

/// Counts the results. A test that passed only on its second attempt has failed. A damaged report counts as no result.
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
