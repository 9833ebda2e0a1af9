//! Starts other programs and announces the steps.

use crate::Outcome;
use std::env;
use std::ffi::{OsStr, OsString};
use std::io::{BufRead, BufReader, ErrorKind, IsTerminal};
use std::path::{Path, PathBuf};
use std::process::{Command, ExitStatus, Stdio};

/// Changes to the project's folder, so that the command works from any folder.
pub(crate) fn enter_project() -> Outcome {
    let package = env::var_os("CARGO_MANIFEST_DIR").map(PathBuf::from);
    let Some(root) = package.as_deref().and_then(|package| package.ancestors().nth(3)) else {
        return Err("Start this as `cargo xtask`, which tells it where the project is.".into());
    };
    env::set_current_dir(root).map_err(|e| format!("Cannot enter the project's folder: {e}."))
}

/// Prints the name of a step.
pub(crate) fn say(what: &str) {
    if std::io::stdout().is_terminal() {
        println!("\n\x1b[1m▸ {what}\x1b[0m");
    } else {
        println!("\n▸ {what}");
    }
}

/// Returns the cargo of the current toolchain.
fn cargo_program() -> OsString {
    env::var_os("CARGO").unwrap_or_else(|| "cargo".into())
}

/// Creates a cargo command.
pub(crate) fn cargo<I: IntoIterator<Item = A>, A: AsRef<OsStr>>(arguments: I) -> Command {
    let mut command = Command::new(cargo_program());
    command.args(arguments);
    command
}

/// Runs a command and shows its output. `sentence` is the error message if the command fails.
pub(crate) fn run(command: &mut Command, sentence: &str) -> Outcome {
    let status = command
        .stdin(Stdio::null())
        .status()
        .map_err(|e| cannot_start(command, &e))?;
    if status.success() { Ok(()) } else { Err(sentence.into()) }
}

/// Runs a command, prints each line of its output, and passes the line to `look`.
pub(crate) fn watch(command: &mut Command, mut look: impl FnMut(&str)) -> Outcome<ExitStatus> {
    let child = command.stdin(Stdio::null()).stdout(Stdio::piped()).spawn();
    let mut child = child.map_err(|e| cannot_start(command, &e))?;
    if let Some(output) = child.stdout.take() {
        for line in BufReader::new(output).split(b'\n').map_while(Result::ok) {
            let line = String::from_utf8_lossy(&line);
            println!("{line}");
            look(line.trim_end());
        }
    }
    child.wait().map_err(|e| format!("{} was lost: {e}.", name(command)))
}

/// Returns the output of a command, if the command succeeds.
pub(crate) fn read(command: &mut Command) -> Option<String> {
    let output = command.stdin(Stdio::null()).stderr(Stdio::null()).output().ok()?;
    output
        .status
        .success()
        .then(|| String::from_utf8_lossy(&output.stdout).trim().to_owned())
}

/// Finds a program on the PATH. On Windows it may have any extension of `PATHEXT`.
pub(crate) fn find(program: &str) -> Option<PathBuf> {
    which::which(program).ok()
}

fn name(command: &Command) -> String {
    Path::new(command.get_program())
        .file_name()
        .unwrap_or_default()
        .to_string_lossy()
        .into_owned()
}

fn cannot_start(command: &Command, error: &std::io::Error) -> String {
    let name = name(command);
    match error.kind() {
        ErrorKind::NotFound => format!("`{name}` is missing: install it, then run this again."),
        _ => format!("`{name}` does not start: {error}."),
    }
}
