//! Tests that the docs and the comments name only files that exist, and that every test file is run.

use crate::files;
use std::fs;
use std::path::Path;

/// The prefixes by which a text between backticks is recognised as a path.
const FOLDERS: [&str; 7] = [
    "crates/",
    "src/",
    "static/",
    "docs/",
    "scenarios/",
    "benches/",
    "tests/browser/",
];

/// Returns the path and text of each project file that matches one of the git `patterns`.
fn files(patterns: &[&str]) -> Vec<(String, String)> {
    let with_text = |path: String| {
        let text = fs::read_to_string(&path).unwrap();
        (path, text)
    };
    files::list(patterns).unwrap().into_iter().map(with_text).collect()
}

/// Returns the paths between backticks in `text`, except globs and paths with placeholders.
fn quoted_paths(text: &str) -> impl Iterator<Item = &str> {
    let is_plain = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || "/._-".contains(c);
    let quoted = text.lines().flat_map(|line| line.split('`').skip(1).step_by(2));
    quoted.filter(move |path| FOLDERS.iter().any(|folder| path.starts_with(folder)) && path.chars().all(is_plain))
}

/// The targets of Markdown links that are files, without their fragments.
fn linked_paths(text: &str) -> impl Iterator<Item = &str> {
    let targets = text
        .split("](")
        .skip(1)
        .filter_map(|rest| rest.split([')', '#']).next());
    targets.filter(|target| !target.is_empty() && !target.contains([':', ' ']))
}

#[test]
fn paths_are_found_in_a_text() {
    let text = "`src/a.rs` and src/b.rs, `src/NAME.rs`, [c](../c.md#part), [d](https://example.org), [e](#e)";
    assert_eq!(quoted_paths(text).collect::<Vec<_>>(), ["src/a.rs"]);
    assert_eq!(linked_paths(text).collect::<Vec<_>>(), ["../c.md"]);
}

#[test]
fn each_link_of_the_docs_leads_to_a_file() {
    let mut missing = Vec::new();
    for (file, text) in files(&["*.md"]) {
        let folder = Path::new(&file).parent().unwrap();
        let wrong = linked_paths(&text).filter(|target| !folder.join(target).exists());
        missing.extend(wrong.map(|target| format!("{file}: {target}")));
    }
    assert_eq!(missing, Vec::<String>::new());
}

#[test]
fn each_quoted_path_exists() {
    /// The made-up paths that CONTRIBUTING.md and this test use as examples.
    const EXAMPLES: [&str; 3] = ["scenarios/my-lesson.toml", "src/views/clock/mod.rs", "src/a.rs"];
    let mut missing = Vec::new();
    for (file, text) in files(&["*.md", "*.rs", "*.js", "*.mjs", "*.css", "*.html", "*.toml"]) {
        // These files cite the source paths of other Kafka clients, or are frozen.
        if file.contains("/key_hash") || file.starts_with("tests/compat/older/") {
            continue;
        }
        // Inside a crate, a path may start at its folder.
        let exists = |path: &str| Path::new(&file).ancestors().any(|folder| folder.join(path).exists());
        let wrong = quoted_paths(&text).filter(|path| !exists(path) && !EXAMPLES.contains(path));
        missing.extend(wrong.map(|path| format!("{file}: {path}")));
    }
    assert_eq!(missing, Vec::<String>::new());
}

/// A crate with `tests/all.rs` links all its tests into one binary, so Cargo skips a test file that `all.rs` does not
/// list.
#[test]
fn each_file_of_tests_is_run() {
    let mut forgotten = Vec::new();
    for (file, _) in files(&[":(glob)crates/*/*/tests/*.rs"]) {
        let (path, read) = (Path::new(&file), |path| fs::read_to_string(path).unwrap_or_default());
        let name = path.file_stem().unwrap().to_string_lossy();
        let all = read(path.with_file_name("all.rs"));
        let manifest = read(path.with_file_name("../Cargo.toml"));
        let is_named = name == "all" || all.contains(&format!("mod {name};"));
        if manifest.contains("autotests = false") && !is_named {
            forgotten.push(file);
        }
    }
    assert_eq!(forgotten, Vec::<String>::new(), "name these in tests/all.rs");
}
