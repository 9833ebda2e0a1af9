//! The tests that a changed file can affect.
//!
//! A change in one view or one lesson selects the browser tests that name it. Any other change in the page selects all
//! of them, with a sample of the sweeps. A file that no rule knows selects everything.

use super::native::NativeTests;
use super::selection::Selection;
use crate::Outcome;
use crate::browser::{BrowserTests, SMOKE_TAG, SWEEP_TAG, Spec, escape};
use crate::build::PageBuild;
use crate::workspace::{APP, Workspace};
use std::collections::BTreeSet;
use std::path::Path;

/// The folder with a module for each view.
const VIEWS: &str = "crates/view/scene/src/views/";

/// The package that reads and plays the lessons.
const LESSON: &str = "partitura-lesson";

/// The packages whose tests read the docs or the examples.
const READERS_OF_DOCS: [&str; 7] = [
    "partitura-sizing",
    "partitura-cli",
    "partitura-engine-tests",
    LESSON,
    "partitura-handbook",
    "partitura-scene",
    "partitura-serve",
];

/// Files whose effect only the production build has: the articles, the offline copy and the single file.
const OF_PRODUCTION: [&str; 11] = [
    "Trunk.toml",
    "crates/dev/xtask/src/site/",
    "src/articles/",
    "static/css/article.css",
    "static/export/",
    "static/service-worker.js",
    "static/split/",
    "tests/browser/articles.spec.mjs",
    "tests/browser/first-steps.mjs",
    "tests/browser/offline.spec.mjs",
    "tests/browser/split.spec.mjs",
];

/// Files that only xtask's own tests read.
const WITHOUT_TESTS: [&str; 4] = [".ci/", ".github/", "benches/", "docs/findings/"];

/// A spec that has one of these texts starts the command line.
const USES_OF_CLI: [&str; 3] = ["target/debug/partitura", "partitura(", "./brokers.mjs"];

/// The tests that the changed files so far can affect.
pub(super) struct Affected<'w> {
    workspace: &'w Workspace,
    specs: Vec<Spec>,
    packages: BTreeSet<String>,
    /// Regular expressions for Playwright. A browser test runs if it matches one of them.
    patterns: BTreeSet<String>,
    build: PageBuild,
    has_clients: bool,
    /// Whether a lesson has changed. Only the sweeps check the promises of every lesson.
    has_lesson: bool,
}

impl<'w> Affected<'w> {
    /// Begins with the tests of xtask, which read all sources and all docs. Fails if the specs cannot be read.
    pub(super) fn new(workspace: &'w Workspace) -> Outcome<Self> {
        Ok(Self {
            workspace,
            specs: Spec::all()?,
            packages: BTreeSet::from(["xtask".to_owned()]),
            patterns: BTreeSet::new(),
            build: PageBuild::Development,
            has_clients: false,
            has_lesson: false,
        })
    }

    /// Adds the tests for a changed file. `path` begins at the project's folder.
    pub(super) fn add(&mut self, path: &str) {
        let is_in = |folders: &[&str]| folders.iter().any(|folder| path.starts_with(folder));
        if is_in(&OF_PRODUCTION) {
            self.build = PageBuild::Production;
            self.add_whole_page();
        }
        if path.ends_with(".md") || is_in(&["docs/"]) {
            self.packages.extend(READERS_OF_DOCS.map(str::to_owned));
            if is_in(&["docs/handbook/"]) {
                self.add_specs_with(&["handbook", "search"]);
            }
        } else if is_in(&["examples/", "tests/clients/"]) {
            self.packages.extend(READERS_OF_DOCS.map(str::to_owned));
            self.has_clients = true;
        } else if let Some(spec) = self
            .specs
            .iter()
            .find(|spec| path.ends_with(&format!("/{}", spec.file)))
        {
            self.patterns.insert(spec.pattern());
        } else if let Some(view) = view_of(path) {
            if is_in(&[VIEWS]) {
                self.add_with_dependents("partitura-scene");
            }
            self.add_view(&view);
        } else if let Some(lesson) = lesson_of(path) {
            self.add_with_dependents(LESSON);
            self.has_lesson = true;
            self.patterns.insert(tag_pattern(&format!("@lesson-{lesson}")));
            self.add_specs_with(&[lesson]);
        } else if is_in(&["scenarios/", "challenges/"]) {
            self.add_crate(LESSON);
        } else if path == "static/css/theme.css" {
            self.add_crate("partitura-draw");
        } else if path == "index.html" {
            self.add_crate("partitura-scene");
        } else if is_in(&["src/", "static/", "tests/browser/"]) {
            self.add_whole_page();
        } else if let Some(package) = self.workspace.owner(path) {
            self.add_file_of_crate(path, &package.name);
        } else if !is_in(&WITHOUT_TESTS) {
            // The tests of each other crate depend on one of these.
            self.add_crate("workspace-hack");
            self.add_crate("partitura-component");
        }
    }

    fn add_file_of_crate(&mut self, path: &str, package: &str) {
        if path.ends_with("/tests.rs") || (path.contains("/tests/") && path.ends_with(".rs")) {
            self.packages.insert(package.to_owned());
        } else if path.contains("/tests/") {
            // The tests of other crates, and those in the browser, read some of this data, too.
            self.packages.insert(package.to_owned());
            self.add_crate(package.trim_end_matches("-tests"));
        } else {
            self.add_crate(package);
        }
    }

    /// Adds the tests of a package, and of all that is built from it.
    fn add_crate(&mut self, package: &str) {
        self.add_with_dependents(package);
        let dependents = self.workspace.with_dependents(package);
        if dependents.contains(APP) {
            self.add_whole_page();
        } else if dependents.contains("partitura-cli") {
            self.add_specs_with(&USES_OF_CLI);
        }
        self.has_clients |= package == "partitura-serve";
    }

    fn add_with_dependents(&mut self, package: &str) {
        self.packages.extend(self.workspace.with_dependents(package));
    }

    fn add_whole_page(&mut self) {
        self.patterns.insert(format!("^(?!.*{SWEEP_TAG})"));
    }

    /// Adds the specs that open a view by its name, and the lessons that show it.
    fn add_view(&mut self, view: &str) {
        self.patterns.insert(tag_pattern(&format!("@view-{view}")));
        self.add_specs_with(&[&format!("room={view}"), &format!("view-{view}"), &format!("\"{view}\"")]);
    }

    /// Adds the smoke tests, and the specs that have one of these texts, without their sweeps.
    fn add_specs_with(&mut self, texts: &[&str]) {
        self.patterns.insert(SMOKE_TAG.to_owned());
        for spec in &self.specs {
            if texts.iter().any(|text| spec.source.contains(text)) {
                self.patterns.insert(format!("{}(?!.*{SWEEP_TAG})", spec.pattern()));
            }
        }
    }

    /// Returns the selected tests.
    pub(super) fn into_selection(self) -> Selection {
        let mut native = NativeTests::all(self.workspace).without_sweeps();
        native.packages.retain(|package| self.packages.contains(&package.name));
        if self.has_lesson {
            let lesson = native.packages.iter().filter(|package| package.name == LESSON);
            native.with_sweeps = lesson.cloned().collect();
        }
        let browser = BrowserTests {
            build: self.build,
            pattern: Some(Vec::from_iter(self.patterns.iter().map(String::as_str)).join("|")),
        };
        let left_out = "Left out: the tests of what has not changed, most of the long sweeps, and the tests that need the \
                        production build.\n`cargo xtask test all` runs everything.";
        Selection {
            native: Some(native),
            browser: (!self.patterns.is_empty()).then_some(browser),
            clients: self.has_clients.then(Vec::new),
            left_out: Some(left_out.to_owned()),
            ..Selection::default()
        }
    }
}

/// Returns the view that a file draws, by its name in links: its scene, its component, or its style sheet.
fn view_of(path: &str) -> Option<String> {
    let folders = [VIEWS, "src/views/", "static/css/"];
    let inside = folders.iter().find_map(|folder| path.strip_prefix(folder))?;
    let module = inside.split(['/', '.']).next()?;
    Path::new(VIEWS).join(module).is_dir().then(|| module.replace('_', "-"))
}

/// Returns the id of the lesson that a file has.
fn lesson_of(path: &str) -> Option<&str> {
    let id = path.strip_prefix("scenarios/")?.strip_suffix(".toml")?;
    let source = std::fs::read_to_string(path).ok()?;
    source.contains("\n[[step]]").then_some(id)
}

/// Returns a regular expression for a whole tag.
fn tag_pattern(tag: &str) -> String {
    format!("{}( |$)", escape(tag))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::run::enter_project;

    fn selection(path: &str) -> Selection {
        enter_project().unwrap();
        let workspace = Workspace::read().unwrap();
        let mut affected = Affected::new(&workspace).unwrap();
        affected.add(path);
        affected.into_selection()
    }

    /// Returns the packages, and the pattern for the browser, that a changed file selects.
    fn selected(path: &str) -> (Vec<String>, Option<BrowserTests>) {
        let selection = selection(path);
        let packages = selection.native.unwrap().packages.into_iter();
        let mut names: Vec<String> = packages.map(|package| package.name.replace("partitura-", "")).collect();
        names.sort();
        (names, selection.browser)
    }

    fn pattern(path: &str) -> String {
        selected(path).1.and_then(|tests| tests.pattern).unwrap_or_default()
    }

    #[test]
    fn a_view_selects_the_crates_above_it_and_the_specs_that_name_it() {
        let path = "crates/view/scene/src/views/disks/mod.rs";
        assert_eq!(selected(path).0, ["cli", "scene", "screen-checks", "xtask"]);
        let pattern = pattern(path);
        assert!(pattern.contains("@smoke") && pattern.contains("@view-disks") && pattern.contains(r"disks\.spec"));
        assert!(!pattern.contains(r"practice\.spec") && !pattern.contains("^(?!"));
    }

    #[test]
    fn the_engine_selects_the_crates_above_it_and_the_whole_page() {
        let path = "crates/sim/engine/src/server/broker/isr.rs";
        let (packages, _) = selected(path);
        let has = |name: &str| packages.iter().any(|package| package == name);
        assert!(has("engine") && has("engine-tests") && has("invariants") && has("cli") && !has("draw"));
        assert_eq!(pattern(path), "^(?!.*@sweep)");
    }

    #[test]
    fn a_style_sheet_selects_no_crate_unless_one_includes_it() {
        assert_eq!(selected("static/css/shell.css").0, ["xtask"]);
        assert_eq!(pattern("static/css/shell.css"), "^(?!.*@sweep)");
        assert!(pattern("static/css/log.css").contains(r"log\.spec"));
        assert_eq!(
            selected("static/css/theme.css").0,
            ["cli", "draw", "scene", "screen-checks", "xtask"]
        );
    }

    #[test]
    fn a_lesson_selects_its_own_part_of_the_sweeps() {
        assert!(pattern("scenarios/retention.toml").contains("@lesson-retention( |$)"));
        assert_eq!(pattern("scenarios/index.toml"), "^(?!.*@sweep)");
    }

    #[test]
    fn only_a_lesson_selects_native_sweeps() {
        let with_sweeps = |path| -> Vec<String> {
            let packages = selection(path).native.unwrap().with_sweeps;
            packages.into_iter().map(|package| package.name).collect()
        };
        assert_eq!(with_sweeps("scenarios/retention.toml"), [LESSON]);
        assert!(with_sweeps("crates/sim/lesson/src/lib.rs").is_empty());
    }

    #[test]
    fn a_test_selects_only_its_own_crate_or_spec() {
        let (packages, browser) = selected("crates/sim/engine/tests/quotas.rs");
        assert!(packages == ["engine-tests", "xtask"] && browser.is_none());
        assert_eq!(pattern("tests/browser/group.spec.mjs"), r"(^| )group\.spec\.mjs");
    }

    #[test]
    fn the_offline_copy_needs_the_production_build() {
        let build = |path| selected(path).1.unwrap().build;
        assert_eq!(build("static/service-worker.js"), PageBuild::Production);
        assert_eq!(build("static/boot.js"), PageBuild::Development);
    }

    #[test]
    fn an_unknown_file_selects_every_crate() {
        let all = Workspace::read().unwrap().tested().count();
        assert_eq!(selected("Cargo.lock").0.len(), all);
    }

    #[test]
    fn the_tables_name_what_exists() {
        enter_project().unwrap();
        let workspace = Workspace::read().unwrap();
        for reader in READERS_OF_DOCS {
            assert!(workspace.tested().any(|package| package.name == reader), "{reader}");
        }
        for path in OF_PRODUCTION.iter().chain(&WITHOUT_TESTS) {
            assert!(Path::new(path).exists(), "{path}");
        }
    }
}
