//! The Rust files of the project.

use crate::Outcome;
use crate::run::read;
use std::fs;
use std::path::Path;
use std::process::Command;

/// A Rust file.
#[derive(Debug)]
pub(crate) struct Source {
    /// The path from the project's folder, with slashes.
    pub(crate) path: String,
    pub(crate) text: String,
}

/// Lists the files that match one of the git `patterns`. Includes untracked files, but not ignored or deleted ones.
pub(crate) fn list(patterns: &[&str]) -> Outcome<Vec<String>> {
    let mut git = Command::new("git");
    git.args(["ls-files", "--cached", "--others", "--exclude-standard"]);
    let list = read(git.args(patterns)).ok_or("The files are listed by git, which is missing, or this is no clone.")?;
    let existing = list.lines().filter(|path| Path::new(path).is_file());
    Ok(existing.map(str::to_owned).collect())
}

/// Reads all Rust files of the project, without those in `vendor/`.
pub(crate) fn all() -> Outcome<Vec<Source>> {
    let list = list(&["*.rs"])?;
    let own = list.iter().filter(|path| !path.starts_with("vendor/"));
    own.map(|path| {
        let text = fs::read_to_string(path).map_err(|e| format!("{path} cannot be read: {e}."))?;
        Ok(Source::new(path, &text))
    })
    .collect()
}

impl Source {
    pub(crate) fn new(path: &str, text: &str) -> Self {
        Self {
            path: path.to_owned(),
            text: text.to_owned(),
        }
    }

    /// Returns whether the whole file is for tests or benchmarks.
    pub(crate) fn is_test(&self) -> bool {
        let mut folders: Vec<&str> = self.path.split('/').collect();
        let file = folders.pop().unwrap_or_default();
        file.trim_end_matches(".rs").ends_with("tests")
            || folders.iter().any(|folder| ["tests", "benches"].contains(folder))
    }

    /// The text without the test module at its end.
    pub(crate) fn before_tests(&self) -> &str {
        self.text.split("#[cfg(test)]\nmod tests {").next().unwrap_or_default()
    }

    /// The text without comments, and without the test module at its end.
    pub(crate) fn code(&self) -> String {
        let mut lines: Vec<&str> = self.before_tests().lines().collect();
        lines.retain(|line| !line.trim_start().starts_with("//"));
        lines.join("\n")
    }
}
