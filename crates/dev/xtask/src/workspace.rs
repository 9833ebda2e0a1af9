//! The packages of the workspace, and which of them depends on which.

use crate::Outcome;
use crate::run::{cargo, read};
use serde_json::Value;
use std::collections::BTreeSet;
use std::path::Path;

/// The root package: the Yew app. It has no native tests.
pub(crate) const APP: &str = "partitura";

/// The packages, as `cargo metadata` lists them.
#[derive(Debug)]
pub(crate) struct Workspace {
    packages: Vec<Package>,
}

/// A package of the workspace.
#[derive(Debug, Clone)]
pub(crate) struct Package {
    pub(crate) name: String,
    /// The path from the project's folder, with a slash at its end. The app's is empty.
    pub(crate) folder: String,
    /// The names of the package's dependencies, including dev and build dependencies.
    dependencies: Vec<String>,
    pub(crate) has_integration_tests: bool,
    pub(crate) has_doc_tests: bool,
}

impl Workspace {
    /// Asks Cargo for the packages. Fails if a manifest is damaged.
    pub(crate) fn read() -> Outcome<Self> {
        let unreadable = "Cargo cannot read the manifests: `cargo metadata` says why.";
        let text = read(&mut cargo(["metadata", "--no-deps", "--format-version=1"])).ok_or(unreadable)?;
        let metadata: Value = serde_json::from_str(&text).map_err(|_| unreadable)?;
        let root = Path::new(text_of(&metadata["workspace_root"]));
        let packages = items(&metadata["packages"]).map(|package| Package::from_metadata(package, root));
        Ok(Self {
            packages: packages.collect(),
        })
    }

    /// Returns the packages that can have native tests: all but the app.
    pub(crate) fn tested(&self) -> impl Iterator<Item = &Package> {
        self.packages.iter().filter(|package| package.name != APP)
    }

    /// Returns the package in `crates` that has this file. Of two nested packages, that is the inner one.
    pub(crate) fn owner(&self, path: &str) -> Option<&Package> {
        let around = self.tested().filter(|package| path.starts_with(&package.folder));
        around.max_by_key(|package| package.folder.len())
    }

    /// Returns the name of a package, and the names of all packages that depend on it, directly or not.
    pub(crate) fn with_dependents(&self, name: &str) -> BTreeSet<String> {
        let mut names = BTreeSet::new();
        let mut waiting = vec![name];
        while let Some(name) = waiting.pop() {
            if names.insert(name.to_owned()) {
                let uses_it = |package: &&Package| package.dependencies.iter().any(|dependency| dependency == name);
                waiting.extend(self.packages.iter().filter(uses_it).map(|package| &*package.name));
            }
        }
        names
    }
}

impl Package {
    fn from_metadata(package: &Value, root: &Path) -> Self {
        let manifest = Path::new(text_of(&package["manifest_path"]));
        let folder = manifest.parent().and_then(|folder| folder.strip_prefix(root).ok());
        let names = folder.into_iter().flatten();
        let dependencies = items(&package["dependencies"]).map(|dependency| text_of(&dependency["name"]));
        Self {
            name: text_of(&package["name"]).to_owned(),
            folder: names.map(|name| format!("{}/", name.display())).collect(),
            dependencies: dependencies.map(str::to_owned).collect(),
            has_integration_tests: items(&package["targets"]).any(|target| target["kind"][0] == "test"),
            has_doc_tests: items(&package["targets"]).any(|target| target["doctest"] == true),
        }
    }
}

fn items(array: &Value) -> impl Iterator<Item = &Value> {
    array.as_array().into_iter().flatten()
}

fn text_of(string: &Value) -> &str {
    string.as_str().unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_file_belongs_to_the_innermost_package() {
        let workspace = Workspace::read().unwrap();
        let owner = |path| workspace.owner(path).map(|package| &*package.name);
        assert_eq!(owner("crates/sim/engine/src/lib.rs"), Some("partitura-engine"));
        assert_eq!(owner("crates/sim/engine/tests/all.rs"), Some("partitura-engine-tests"));
        assert_eq!(owner("src/lib.rs"), None);
    }

    #[test]
    fn the_scene_does_not_depend_on_the_judge() {
        let dependents = Workspace::read().unwrap().with_dependents("partitura-judge");
        assert!(dependents.contains("partitura-exam") && dependents.contains(APP));
        assert!(!dependents.contains("partitura-scene"));
    }
}
