//! Runs the tests that need no browser, with `cargo test`.

use super::timing::{self, Timings};
use crate::part::Parts;
use crate::run::{cargo, watch};
use crate::tally::Tally;
use crate::workspace::{Package, Workspace};
use std::process::Command;

/// The name of each module that has long sweeps, as it appears in the paths of its tests.
pub(super) const SWEEP: &str = "sweep::";

/// The large crates that `Cargo.toml` optimises, and whose unit tests are short. Those are a second copy of the crate,
/// which takes longer to optimise than to run without. So each gets a call of Cargo in which it alone has `opt-level = 0`.
const UNOPTIMISED_UNIT_TESTS: [&str; 4] = [
    "partitura-engine",
    "partitura-invariants",
    "partitura-keys",
    "partitura-lesson",
];

/// A choice of native tests.
#[derive(Debug)]
pub(super) struct NativeTests {
    pub(super) packages: Vec<Package>,
    /// The arguments for each test program.
    filters: Vec<String>,
    /// The packages whose integration tests run their sweeps, although the filters leave those out.
    pub(super) with_sweeps: Vec<Package>,
    /// Whether it is fine that the filters match no test.
    pub(super) may_be_none: bool,
}

impl NativeTests {
    /// Chooses the tests of all packages.
    pub(super) fn all(workspace: &Workspace) -> Self {
        Self {
            packages: workspace.tested().cloned().collect(),
            filters: Vec::new(),
            with_sweeps: Vec::new(),
            may_be_none: false,
        }
    }

    /// Keeps only the tests whose paths contain `filter`.
    pub(super) fn named(mut self, filter: &str) -> Self {
        self.filters.push(filter.to_owned());
        self
    }

    /// Leaves out the tests in the modules named `sweep`.
    pub(super) fn without_sweeps(mut self) -> Self {
        self.filters.push(format!("--skip={SWEEP}"));
        self
    }

    /// Returns the calls of Cargo that run each test once. `runner` is an option that each call gets.
    fn commands(&self, runner: &str) -> Vec<Command> {
        let is_special = |package: &&Package| UNOPTIMISED_UNIT_TESTS.contains(&package.name.as_str());
        let (special, others): (Vec<&Package>, Vec<&Package>) = self.packages.iter().partition(is_special);
        let with_integration_tests = special.iter().copied().filter(|package| package.has_integration_tests);
        let with_doc_tests = special.iter().copied().filter(|package| package.has_doc_tests);
        let mut commands = vec![
            cargo_test(others, &[runner], &self.filters),
            cargo_test(with_integration_tests, &[runner, "--test=*"], &self.filters),
            cargo_test(with_doc_tests, &[runner, "--doc"], &self.filters),
        ];
        for package in special {
            let unoptimised = format!("--config=profile.test.package.{}.opt-level=0", package.name);
            commands.push(cargo_test([package], &[runner, "--lib", &unoptimised], &self.filters));
        }
        let sweeps = cargo_test(&self.with_sweeps, &[runner, "--test=*"], &[SWEEP.to_owned()]);
        commands.into_iter().chain([sweeps]).flatten().collect()
    }
}

/// Returns `cargo test` for these packages; `None` if there are none.
fn cargo_test<'p>(
    packages: impl IntoIterator<Item = &'p Package>,
    options: &[&str],
    filters: &[String],
) -> Option<Command> {
    let to_option = |package: &Package| format!("--package={}", package.name);
    let packages: Vec<String> = packages.into_iter().map(to_option).collect();
    if packages.is_empty() {
        return None;
    }
    let mut command = cargo(["test", "--no-fail-fast"]);
    command.args(packages).args(options).arg("--").args(filters);
    Some(command)
}

/// Runs the tests as one part, and notes the command that replays each failed test.
pub(super) fn run(tests: &NativeTests, parts: &mut Parts) {
    let mut failed = Vec::new();
    let mut timings = Timings::default();
    parts.run("native tests", || {
        let mut tally = Tally::default();
        let mut success = true;
        for mut command in tests.commands(&timing::runner_option()?) {
            let mut has_started = false;
            let status = watch(&mut command, |line| {
                has_started = true;
                tally.add_line(line);
                timings.add_line(line);
                failed.extend(failed_test(line).map(str::to_owned));
            })?;
            success &= status.success();
            // Cargo writes only to its error output while it compiles. The next calls would show the same errors.
            if !status.success() && !has_started {
                return Err("The tests cannot be compiled: see above.".into());
            }
        }
        match tally {
            Tally { passed: 0, failed: 0 } if success && tests.may_be_none => Ok(tally),
            Tally { passed: 0, failed: 0 } if success => Err("No test has such a name.".into()),
            _ => Ok(tally.closed(success)),
        }
    });
    parts.note(&timings.table());
    for name in failed {
        parts.note(&format!("To replay a failed test: cargo xtask test {name}"));
    }
}

/// Returns the path of the test in a line such as `test isr::it_shrinks ... FAILED`.
fn failed_test(line: &str) -> Option<&str> {
    line.strip_prefix("test ")?
        .strip_suffix(" ... FAILED")?
        .split(' ')
        .next()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_failed_test_is_found_by_its_line() {
        assert_eq!(failed_test("test isr::it_shrinks ... FAILED"), Some("isr::it_shrinks"));
        assert_eq!(
            failed_test("test it_panics - should panic ... FAILED"),
            Some("it_panics")
        );
        assert_eq!(failed_test("test isr::it_shrinks ... ok"), None);
    }

    #[test]
    fn an_optimised_crate_has_its_unit_tests_in_a_call_of_their_own() {
        let mut tests = NativeTests::all(&Workspace::read().unwrap()).without_sweeps();
        let chosen = ["partitura-cli", "partitura-lesson"];
        tests.packages.retain(|package| chosen.contains(&package.name.as_str()));
        let options = |command: &Command| {
            let words: Vec<_> = command.get_args().skip(2).map(|word| word.to_string_lossy()).collect();
            words.join(" ")
        };
        assert_eq!(
            tests.commands("R").iter().map(options).collect::<Vec<_>>(),
            [
                "--package=partitura-cli R -- --skip=sweep::",
                "--package=partitura-lesson R --test=* -- --skip=sweep::",
                "--package=partitura-lesson R --lib --config=profile.test.package.partitura-lesson.opt-level=0 -- \
                 --skip=sweep::",
            ]
        );
    }
}
