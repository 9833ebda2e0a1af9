//! `test changed`: asks git for the changed files, and selects the tests that they can affect.

use super::affected::Affected;
use super::selection::Selection;
use crate::Outcome;
use crate::run::{read, say};
use crate::workspace::Workspace;
use std::process::Command;

/// Selects the tests for all changes since `commit`, committed or not. Without a commit, those are the changes that
/// are not pushed yet.
pub(super) fn select(workspace: &Workspace, commit: Option<&str>) -> Outcome<Selection> {
    let base = match commit {
        Some(commit) => {
            git(&["merge-base", "HEAD", commit]).ok_or_else(|| format!("git knows no commit `{commit}`."))?
        }
        None => ["@{upstream}", "origin/HEAD", "HEAD"]
            .into_iter()
            .find_map(|pushed| git(&["merge-base", "HEAD", pushed]))
            .ok_or("The changed files are listed by git, which is missing, or this is no clone.")?,
    };
    // A moved file counts at both of its places.
    let edited = git(&["diff", "--name-only", "--no-renames", "-z", &base]).ok_or("git cannot list the changes.")?;
    let added = git(&["ls-files", "--others", "--exclude-standard", "-z"]).ok_or("git cannot list the new files.")?;
    let paths = edited.split_terminator('\0').chain(added.split_terminator('\0'));
    let paths: Vec<&str> = paths.collect();
    let base = &base[..8];
    if paths.is_empty() {
        return Ok(Selection {
            left_out: Some(format!(
                "No file has changed since {base}. `cargo xtask test changed COMMIT` compares with an earlier commit."
            )),
            ..Selection::default()
        });
    }
    say(&format!("Files that have changed since {base}: {}", paths.len()));
    let mut affected = Affected::new(workspace)?;
    for path in paths {
        affected.add(path);
    }
    Ok(affected.into_selection())
}

fn git(arguments: &[&str]) -> Option<String> {
    read(Command::new("git").args(arguments))
}
