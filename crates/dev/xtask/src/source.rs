//! The Rust files of the project.

use crate::{Outcome, files};
use std::fs;

/// A Rust file.
#[derive(Debug)]
pub(crate) struct Source {
    /// The path from the project's folder, with slashes.
    pub(crate) path: String,
    pub(crate) text: String,
}

/// Reads all Rust files of the project, without those in `vendor/`.
pub(crate) fn all() -> Outcome<Vec<Source>> {
    let list = files::list(&["*.rs"])?;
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
