//! The files of the project, as git knows them, and the checksum of a file.

use crate::Outcome;
use crate::run::{enter_project, read};
use sha2::{Digest, Sha256};
use std::path::Path;
use std::process::Command;

/// Lists the files that match one of the git `patterns`. Includes untracked files, but not ignored or deleted ones.
pub(crate) fn list(patterns: &[&str]) -> Outcome<Vec<String>> {
    // A test starts in its crate's folder, where git would list only that crate's files.
    enter_project()?;
    let mut git = Command::new("git");
    git.args(["ls-files", "--cached", "--others", "--exclude-standard"]);
    let list = read(git.args(patterns)).ok_or("The files are listed by git, which is missing, or this is no clone.")?;
    let existing = list.lines().filter(|path| Path::new(path).is_file());
    Ok(existing.map(str::to_owned).collect())
}

/// Returns the SHA-256 of a file's content, in lowercase hex.
pub(crate) fn sha256(content: &[u8]) -> String {
    Sha256::digest(content)
        .iter()
        .map(|byte| format!("{byte:02x}"))
        .collect()
}
