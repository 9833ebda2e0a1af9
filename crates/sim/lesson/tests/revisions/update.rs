//! Makes a new revision of each lesson that has changed. The text of the earlier one comes from Git.

use super::lock::{self, Lock, LockedRevision};
use super::{LOCK, PROJECT, current_files, earlier_path, read, second_meanings};
use partitura_lesson::{MovedLesson, Revision};
use std::fs;
use std::process::Command;

/// Updates the lock file, `scenarios/earlier`, and the `revision` in the lessons' files.
pub(super) fn update() {
    let old_text = read(LOCK);
    let mut lock = lock::parse(&old_text);
    let committed = lock::parse(&git(&["show", &format!("HEAD:{LOCK}")]).unwrap_or_default());
    // Nothing is written until all lessons have passed, so that a refusal leaves no half-made revision.
    let mut writes = Vec::new();

    for (id, path) in current_files() {
        let file = read(&path);
        let revisions = lock.entry(id.to_owned()).or_default();
        let is_unchanged = |latest: &LockedRevision| latest.changes_in(&file).is_empty();
        if !revisions.last().is_some_and(is_unchanged) {
            // Nobody has a link to a revision that is not committed, so it can still be replaced.
            revisions.truncate(committed.get(id).map_or(0, Vec::len));
            if !revisions.last().is_some_and(is_unchanged) {
                writes.extend(keep_latest(id, &path, revisions));
                revisions.push(LockedRevision::from_played_file(&file));
            }
        }
        let problems = second_meanings(revisions);
        assert!(problems.is_empty(), "{id}: {}", problems.join("\n"));
        writes.push((path, with_revision(&file, revisions.len() as u32)));
    }
    writes.extend(keep_merged(&mut lock));

    let comment = old_text.lines().take_while(|line| line.starts_with('#'));
    let comment: String = comment.flat_map(|line| [line, "\n"]).collect();
    writes.push((LOCK.to_owned(), comment + &lock::write(&lock).unwrap()));
    for (path, text) in writes {
        let path = std::path::Path::new(PROJECT).join(path);
        // Writing an unchanged file would make Cargo compile it again.
        if fs::read_to_string(&path).ok().as_ref() != Some(&text) {
            fs::create_dir_all(path.parent().unwrap()).unwrap();
            fs::write(path, text).unwrap();
        }
    }
}

/// Marks the lessons that were merged since the last update, and returns the files that keep their last revisions.
fn keep_merged(lock: &mut Lock) -> Vec<(String, String)> {
    let mut writes = Vec::new();
    for (id, revisions) in lock.iter_mut().filter(|(id, _)| MovedLesson::find(id).is_some()) {
        writes.extend(keep_latest(id, &format!("scenarios/{id}.toml"), revisions));
        revisions.last_mut().unwrap().is_merged = true;
    }
    writes
}

/// Returns the path and the text that keep the last of `revisions`. `None` if there is none, or it is kept already.
fn keep_latest(id: &str, path: &str, revisions: &[LockedRevision]) -> Option<(String, String)> {
    let latest = revisions.last()?;
    let target = earlier_path(id, revisions.len());
    if fs::exists(format!("{PROJECT}/{target}")).unwrap() {
        return None;
    }
    // The newest commit with that revision has its best wording.
    let commits = git(&["log", "--format=%H", "--", path]).unwrap_or_default();
    let mut texts = commits
        .lines()
        .filter_map(|commit| git(&["show", &format!("{commit}:{path}")]));
    let text = texts.find(|text| latest.changes_in(text).is_empty());
    let text =
        text.unwrap_or_else(|| panic!("Git does not have the earlier {path}. Copy it to {target}, and try again."));
    Some((target, text))
}

/// Returns `file` with that number in the line `revision`, below its `id`. The first revision has no such line.
pub(super) fn with_revision(file: &str, number: u32) -> String {
    // The top-level fields end where the first table begins.
    let (top, tables) = file.split_at(file.find("\n[").unwrap_or(file.len()));
    let mut text = String::new();
    for line in top.split_inclusive('\n').filter(|line| !line.starts_with("revision =")) {
        text += line;
        if line.starts_with("id =") && number != Revision::FIRST {
            text += &format!("revision = {number}\n");
        }
    }
    text + tables
}

/// Returns what a Git command prints, or `None` if it fails.
fn git(arguments: &[&str]) -> Option<String> {
    let output = Command::new("git").current_dir(PROJECT).args(arguments).output().ok()?;
    if !output.status.success() {
        return None;
    }
    String::from_utf8(output.stdout).ok()
}
