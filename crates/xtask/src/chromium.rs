//! Finds or installs the browser for the tests.

use crate::Outcome;
use crate::run::{find, read, run, say};
use std::io::IsTerminal;
use std::path::PathBuf;
use std::process::Command;
use std::{env, fs};

/// The executable names of the browser, in order of preference. The headless shell opens a page in a third of the time.
const BROWSERS: &[&str] = &[
    "chromium-headless-shell",
    "chromium",
    "chromium-browser",
    "google-chrome-stable",
    "google-chrome",
];
const PACKAGE: &str = "chromium-headless-shell";

/// The installed Chromium.
pub(crate) struct Chromium {
    pub(crate) browser: PathBuf,
}

/// Finds Chromium. On Debian, a missing Chromium is installed.
pub(crate) fn ensure() -> Outcome<Chromium> {
    if let Some(chromium) = look()? {
        return Ok(chromium);
    }
    if !is_debian() {
        return Err(
            "Chromium is missing: install it (its package is called chromium nearly everywhere), or name it in CHROMIUM.".into(),
        );
    }
    say("Installing Chromium with apt-get (about a minute, once)");
    // The update may fail for a single package source. If that matters, the installation fails and reports it.
    let _ = apt_get(&["update"]);
    apt_get(&["install", "--yes", "--no-install-recommends", PACKAGE])?;
    look()?.ok_or_else(|| "apt-get has installed Chromium, but it is not on the PATH: name it in CHROMIUM.".into())
}

fn look() -> Outcome<Option<Chromium>> {
    let browser = named("CHROMIUM")?.or_else(|| BROWSERS.iter().find_map(|program| find(program)));
    Ok(browser.map(|browser| Chromium { browser }))
}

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

fn is_debian() -> bool {
    let release = fs::read_to_string("/etc/os-release").unwrap_or_default();
    release.lines().any(|line| line == "ID=debian") && find("apt-get").is_some()
}

fn apt_get(arguments: &[&str]) -> Outcome {
    let is_root = read(Command::new("id").arg("-u")).as_deref() == Some("0");
    let mut command = Command::new(if is_root { "apt-get" } else { "sudo" });
    if !is_root {
        if find("sudo").is_none() {
            return Err(format!(
                "Only root may install Chromium: run `apt-get install {PACKAGE}` as root."
            ));
        }
        // Without a terminal, no password can be typed, so sudo must not ask for one.
        command.args(if std::io::stdin().is_terminal() {
            &[][..]
        } else {
            &["--non-interactive"]
        });
        command.arg("apt-get");
    }
    command.args(arguments).env("DEBIAN_FRONTEND", "noninteractive");
    let sentence = format!("apt-get {} failed: its message above says why.", arguments[0]);
    run(&mut command, &sentence)
}
