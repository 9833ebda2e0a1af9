//! Tests that the choice of packages in a command does not change the features of their dependencies. Otherwise Cargo
//! compiles the engine once for each choice. `crates/dev/workspace-hack` prevents that.

use crate::run::{cargo, enter_project, read};
use crate::workspace::{APP, Workspace};
use std::collections::BTreeSet;

/// Returns each crate that `cargo tree` lists with these arguments, as its name, its version and its features.
fn crates(arguments: &[&str]) -> BTreeSet<String> {
    let mut tree = cargo(["tree", "--locked", "--prefix=none", "--format={p} {f}"]);
    let lines = read(tree.args(arguments)).expect("Cargo lists the dependencies");
    let without_repeat_mark = |line: &str| line.trim_end_matches("(*)").trim_end().to_owned();
    let crates = lines.lines().filter(|line| !line.is_empty());
    crates.map(without_repeat_mark).collect()
}

/// Fails if `part` has a crate that `whole` lacks, or has with other features.
fn assert_is_part_of(part: &BTreeSet<String>, whole: &BTreeSet<String>, name: &str) {
    let Some(other) = part.difference(whole).next() else {
        return;
    };
    let same_crate = |line: &&String| line.split(' ').take(2).eq(other.split(' ').take(2));
    let wanted = whole.iter().find(same_crate);
    panic!("{name} gets {other:?}, and not {wanted:?}: add the features to crates/dev/workspace-hack/Cargo.toml");
}

#[test]
fn each_crate_alone_gets_the_features_of_all_crates_together() {
    enter_project().unwrap();
    let all = crates(&["--workspace", "--exclude", APP]);
    let workspace = Workspace::read().unwrap();
    // The page's build needs these two, and would have to compile all the shared crates natively.
    let is_exempt = |name: &str| ["xtask", "partitura-component"].contains(&name);
    for package in workspace.tested().filter(|package| !is_exempt(&package.name)) {
        assert_is_part_of(&crates(&["--package", &package.name]), &all, &package.name);
    }
}

#[test]
fn the_articles_are_written_with_the_crates_of_the_tests() {
    enter_project().unwrap();
    let below_the_app = [
        "-ppartitura-scene",
        "-ppartitura-handbook",
        "-ppartitura-worker-jobs",
        "-pworkspace-hack",
        "--edges=no-dev",
    ];
    assert_is_part_of(&crates(&below_the_app), &crates(&["--package", APP]), "The scene");
}
