//! Runs the smoke test in Firefox and WebKit. Playwright drives only its own builds of them, so this uses WebDriver.

use crate::node::{self, FOLDER};
use crate::run::{find, watch};
use crate::tally::Tally;
use crate::tools::{self, GECKODRIVER};
use crate::{Outcome, apt};
use std::process::Command;

const PACKAGES: [&str; 4] = ["firefox-esr", "webkit2gtk-driver", "xvfb", "xauth"];

/// Runs the test on the production build, which must exist. On Debian, installs the browsers first.
pub(super) fn run() -> Outcome<Tally> {
    let firefox = || {
        let has_webkit = ["WebKitWebDriver", "xvfb-run"]
            .into_iter()
            .all(|name| find(name).is_some());
        find("firefox-esr").or_else(|| find("firefox")).filter(|_| has_webkit)
    };
    if firefox().is_none() && apt::is_available() {
        apt::install(&PACKAGES)?;
    }
    let firefox = firefox().ok_or("Install Firefox, WebKitGTK's WebKitWebDriver and xvfb-run, and try again.")?;
    node::ensure()?;

    // WebKitGTK has no headless mode.
    let mut command = Command::new("xvfb-run");
    command.args(["--auto-servernum", "--server-args=-screen 0 1400x1000x24"]);
    command.args(["node", "--test", "--test-reporter=tap", "other-browsers.mjs"]);
    command
        .env("FIREFOX", firefox)
        .env("GECKODRIVER", tools::ensure(&GECKODRIVER)?);
    let mut tally = Tally::default();
    let status = watch(command.current_dir(FOLDER), |line| {
        let count = |prefix| line.strip_prefix(prefix).and_then(|count| count.parse().ok());
        tally.passed = count("# pass ").unwrap_or(tally.passed);
        tally.failed = count("# fail ").unwrap_or(tally.failed);
    })?;
    Ok(tally.closed(status.success()))
}
