//! Runs Trunk, with the wasm-bindgen that it needs.

use crate::tools::{self, TRUNK, WASM_BINDGEN};
use crate::{Outcome, rust};
use std::env;
use std::process::Command;

/// Returns the command `trunk`. Installs what is missing first.
pub(crate) fn trunk(arguments: &[&str]) -> Outcome<Command> {
    rust::ensure_wasm_target()?;
    let trunk = tools::ensure(&TRUNK)?;
    let wasm_bindgen = tools::ensure(&WASM_BINDGEN)?;
    // Trunk takes wasm-bindgen from the PATH if the version fits, and downloads it otherwise.
    let path = env::var_os("PATH").unwrap_or_default();
    let folders = wasm_bindgen.parent().map(ToOwned::to_owned).into_iter();
    let path = env::join_paths(folders.chain(env::split_paths(&path)));
    let mut command = Command::new(trunk);
    command.args(arguments).arg("--skip-version-check");
    command.env("PATH", path.map_err(|e| format!("The PATH cannot be extended: {e}."))?);
    // Trunk accepts only `true` and `false` here, but the convention is any text.
    if env::var_os("NO_COLOR").is_some_and(|value| !value.is_empty()) {
        command.env("NO_COLOR", "true");
    }
    Ok(command)
}
