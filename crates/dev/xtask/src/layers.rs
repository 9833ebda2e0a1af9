//! Tests that each crate depends only on its own layer and on those below it. A layer is a folder in `crates`.

use crate::run::{cargo, enter_project, read};
use crate::workspace::{Package, Workspace};
use std::collections::BTreeSet;

/// From the bottom up. The crates in `dev` may use all others, and only tests may use them.
const LAYERS: [&str; 6] = ["sim", "tools", "view", "learn", "app", "dev"];

fn layer_of(package: &Package) -> usize {
    let is_its_layer = |layer: &&str| package.folder.starts_with(&format!("crates/{layer}/"));
    let layer = LAYERS.iter().position(is_its_layer);
    layer.unwrap_or_else(|| panic!("{} is in no layer", package.folder))
}

/// Returns the names of the crates that someone gets who depends on this package.
fn used_by(package: &str) -> BTreeSet<String> {
    enter_project().unwrap();
    let mut tree = cargo("tree --locked --prefix=none --edges=no-dev --package".split(' '));
    let lines = read(tree.arg(package)).expect("Cargo lists the dependencies");
    let names = lines.lines().filter_map(|line| line.split(' ').next());
    names.map(str::to_owned).collect()
}

#[test]
fn no_crate_depends_on_a_higher_layer() {
    let workspace = Workspace::read().unwrap();
    let mut upwards = Vec::new();
    for package in workspace.tested() {
        let used = used_by(&package.name);
        let is_above = |other: &&Package| used.contains(&other.name) && layer_of(other) > layer_of(package);
        let above = workspace.tested().filter(is_above);
        upwards.extend(above.map(|other| format!("{} → {}", package.name, other.name)));
    }
    // The program is not a library, and its development build must share the crates of the tests.
    assert_eq!(upwards, ["partitura-cli → workspace-hack"]);
}

#[test]
fn a_crate_does_not_pull_in_another_for_one_item() {
    for (package, other) in [("serve", "run"), ("judge", "export"), ("import", "keys")] {
        let used = used_by(&format!("partitura-{package}"));
        assert!(used.contains("partitura-engine"), "{package}");
        assert!(!used.contains(&format!("partitura-{other}")), "{package} → {other}");
    }
}
