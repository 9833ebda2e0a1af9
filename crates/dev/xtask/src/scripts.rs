//! Lints the shell and Python scripts, and checks the types of the Python scripts and of the JavaScript that ships.

use crate::run::{find, run, say};
use crate::tally::Tally;
use crate::{Outcome, apt, files, node};
use std::env::consts::EXE_SUFFIX;
use std::path::{Path, PathBuf};
use std::process::Command;

/// The scripts that are older than these checks, one on each line.
const EXEMPT: &str = include_str!("../../../../.config/exempt-scripts.txt");
const PYTHON_TOOLS: [&str; 2] = ["ruff==0.17.9", "mypy==2.5.0"];

/// Checks each script that is not exempt. A tool is installed only if it has a script to check.
pub(crate) fn check() -> Outcome<Tally> {
    let shell = checked(&["*.sh"])?;
    if !shell.is_empty() {
        if find("shellcheck").is_none() && apt::is_available() {
            apt::install(&["shellcheck"])?;
        }
        lint(Command::new("shellcheck").args(&shell))?;
    }

    let python = checked(&["*.py"])?;
    if !python.is_empty() {
        let interpreter = ensure_python_tools()?;
        lint(
            Command::new(&interpreter)
                .args(["-m", "ruff", "check", "--no-cache"])
                .args(&python),
        )?;
        // Tests need no annotations.
        for file in python.iter().filter(|file| !file.contains("tests/")) {
            lint(Command::new(&interpreter).args(["-m", "mypy", "--strict", "--cache-dir=target/mypy", file]))?;
        }
    }

    let shipped = checked(&["static/*.js", "static/*.mjs"])?;
    if !shipped.is_empty() {
        node::ensure()?;
        let mut tsc = Command::new("node");
        tsc.arg(Path::new(node::FOLDER).join("node_modules/typescript/bin/tsc"));
        lint(
            tsc.args(["--allowJs", "--checkJs", "--noEmit", "--strict"])
                .args(&shipped),
        )?;
    }
    Ok(Tally::one(true))
}

fn checked(patterns: &[&str]) -> Outcome<Vec<String>> {
    let mut scripts = files::list(patterns)?;
    scripts.retain(|script| !EXEMPT.lines().any(|exempt| exempt == script));
    Ok(scripts)
}

fn lint(command: &mut Command) -> Outcome {
    run(command, "A script has a problem: see above.")
}

/// Returns the interpreter of a virtual environment that has the tools.
fn ensure_python_tools() -> Outcome<PathBuf> {
    let folder = Path::new(".tools/python");
    let programs = if cfg!(windows) { "Scripts" } else { "bin" };
    let interpreter = folder.join(programs).join(format!("python{EXE_SUFFIX}"));
    let failed = "Ruff and mypy cannot be installed: see above.";
    if !interpreter.is_file() {
        say("Installing Ruff and mypy (a few seconds, once)");
        run(Command::new("python3").args(["-m", "venv"]).arg(folder), failed)?;
    }
    let mut pip = Command::new(&interpreter);
    pip.args(["-m", "pip", "install", "--quiet", "--disable-pip-version-check"]);
    run(pip.args(PYTHON_TOOLS), failed)?;
    Ok(interpreter)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_exempt_script_exists() {
        let all = files::list(&["*.sh", "*.py", "*.js"]).unwrap();
        for exempt in EXEMPT.lines() {
            assert!(all.iter().any(|script| script == exempt), "{exempt} is gone");
        }
    }
}
