//! Installs Debian's packages.

use crate::Outcome;
use crate::run::{find, read, run, say};
use std::fs;
use std::io::IsTerminal;
use std::process::Command;

/// Whether this is Debian. Other systems with `apt-get` have other packages.
pub(crate) fn is_available() -> bool {
    let release = fs::read_to_string("/etc/os-release").unwrap_or_default();
    release.lines().any(|line| line == "ID=debian") && find("apt-get").is_some()
}

/// Installs the packages, with `sudo` if the user is not root.
pub(crate) fn install(packages: &[&str]) -> Outcome {
    let names = packages.join(" ");
    let apt_get = || apt_get().ok_or_else(|| format!("Run `apt-get install {names}` as root, and try again."));
    say(&format!("Installing {names} with apt-get (about a minute, once)"));
    // The update may fail for a single package source. If that matters, the installation fails and reports it.
    let _ = run(apt_get()?.arg("update"), "apt-get update failed.");
    let mut install = apt_get()?;
    install
        .args(["install", "--yes", "--no-install-recommends"])
        .args(packages);
    run(&mut install, "apt-get install failed: its message above says why.")
}

/// Returns a command that runs `apt-get` as root, or `None` if that is not possible.
fn apt_get() -> Option<Command> {
    let is_root = read(Command::new("id").arg("-u")).as_deref() == Some("0");
    let mut command = Command::new(find(if is_root { "apt-get" } else { "sudo" })?);
    if !is_root {
        // Without a terminal, no password can be typed, so sudo must not ask for one.
        if !std::io::stdin().is_terminal() {
            command.arg("--non-interactive");
        }
        command.arg("apt-get");
    }
    command.env("DEBIAN_FRONTEND", "noninteractive");
    Some(command)
}
