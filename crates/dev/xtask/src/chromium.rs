//! Finds or installs the browser for the tests.

use crate::run::find;
use crate::{Outcome, apt};
use std::env;
use std::path::PathBuf;

/// The executable names of the browser, in order of preference. The headless shell opens a page in a third of the time.
const BROWSERS: &[&str] = &[
    "chromium-headless-shell",
    "chromium",
    "chromium-browser",
    "google-chrome-stable",
    "google-chrome",
    "chrome",
];
const PACKAGE: &str = "chromium-headless-shell";

/// The installed Chromium.
pub(crate) struct Chromium {
    pub(crate) browser: PathBuf,
}

/// Finds Chromium. On Debian, a missing Chromium is installed. In CI, the headless shell is also installed beside a
/// full browser, with which the tests take half as long again.
pub(crate) fn ensure() -> Outcome<Chromium> {
    let wants_shell = env::var_os("CI").is_some() && named("CHROMIUM")?.is_none() && find(PACKAGE).is_none();
    if (wants_shell || look()?.is_none()) && apt::is_available() {
        apt::install(&[PACKAGE])?;
    }
    look()?.ok_or_else(|| {
        "Chromium is missing: install it (its package is called chromium nearly everywhere), or name it in CHROMIUM.".into()
    })
}

fn look() -> Outcome<Option<Chromium>> {
    let browser = named("CHROMIUM")?.or_else(|| BROWSERS.iter().find_map(|program| find(program)));
    Ok(browser.or_else(installed_chrome).map(|browser| Chromium { browser }))
}

/// Finds Chrome on Windows and macOS, whose installers do not put it on the PATH.
fn installed_chrome() -> Option<PathBuf> {
    let folder = |variable: &str| env::var_os(variable).map(PathBuf::from);
    let on_windows = ["ProgramFiles", "ProgramFiles(x86)", "LOCALAPPDATA"]
        .map(|variable| Some(folder(variable)?.join("Google/Chrome/Application/chrome.exe")));
    let on_macos = [Some(PathBuf::from("/")), folder("HOME")]
        .map(|root| Some(root?.join("Applications/Google Chrome.app/Contents/MacOS/Google Chrome")));
    on_windows
        .into_iter()
        .chain(on_macos)
        .flatten()
        .find(|file| file.is_file())
}

/// Returns the file that an environment variable names; `None` if the variable is unset or empty.
fn named(variable: &str) -> Outcome<Option<PathBuf>> {
    let Some(path) = env::var_os(variable)
        .filter(|value| !value.is_empty())
        .map(PathBuf::from)
    else {
        return Ok(None);
    };
    if path.is_file() {
        Ok(Some(path))
    } else {
        Err(format!(
            "{variable} names {}, which is not there: correct it or leave it out.",
            path.display()
        ))
    }
}
