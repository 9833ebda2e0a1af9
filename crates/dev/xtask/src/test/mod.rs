//! `test`: runs a tier of the tests, or those that a change or a name selects. The next part runs even if one fails.

mod affected;
mod changed;
mod clients;
mod native;
mod other_browsers;
mod selection;
pub(crate) mod timing;

use crate::browser::{self, BrowserTests};
use crate::build::{self, PageBuild};
use crate::part::Parts;
use crate::workspace::Workspace;
use crate::{Outcome, chromium};
use selection::Selection;
use std::thread;

/// Runs the tests that the arguments of `cargo xtask test` select. Returns whether all of them passed.
pub(crate) fn test(arguments: &[&str]) -> Outcome<bool> {
    let workspace = Workspace::read()?;
    let selection = match arguments {
        [] => Selection::smoke(&workspace),
        ["rest"] => Selection::rest(&workspace),
        ["all"] => Selection::all(&workspace),
        ["native"] => Selection::native(&workspace),
        ["page"] => Selection::page(),
        ["browsers"] => Selection::other_browsers(),
        ["clients", names @ ..] => Selection::clients(names),
        ["suites", arguments @ ..] => return clients::run_suites(arguments).map(|()| true),
        ["kafka", arguments @ ..] => return clients::run_on_kafka(arguments).map(|()| true),
        ["changed"] => changed::select(&workspace, None)?,
        ["changed", commit] => changed::select(&workspace, Some(commit))?,
        [filter] if !filter.starts_with('-') => Selection::by_name(&workspace, filter)?,
        _ => return Err("`cargo xtask test` takes a tier, or one part of a name: see `cargo xtask --help`.".into()),
    };
    Ok(run(&selection))
}

/// Builds the page, and lets a monkey use it. Its timers are real, so it is no part of `test`.
pub(crate) fn monkey(arguments: &[&str]) -> Outcome<bool> {
    let built = build::build(build::Modules::One);
    if built {
        browser::run_monkey(&chromium::ensure()?, arguments)?;
    }
    Ok(built)
}

fn run(selection: &Selection) -> bool {
    let mut parts = Parts::default();
    let mut page = Parts::default();
    // Each of the two sequences often leaves a core idle: a build is a chain of crates, and a real client waits.
    thread::scope(|scope| {
        if let Some(tests) = &selection.browser {
            scope.spawn(|| run_in_browser(tests, selection.is_page_built, &mut page));
        }
        // The clients come first, so that they wait while the browser has work to do.
        if let Some(names) = &selection.clients {
            clients::run(names, &mut parts);
        }
        if let Some(tests) = &selection.native {
            native::run(tests, &mut parts);
        }
    });
    parts.append(page);
    if selection.other_browsers && (selection.browser.is_some() || PageBuild::Production.run_parts(&mut parts)) {
        parts.run("smoke test in Firefox and WebKit", other_browsers::run);
    }
    if let Some(left_out) = &selection.left_out {
        parts.note(left_out);
    }
    parts.close()
}

/// Builds the page unless it `is_built`, and runs the browser tests on it.
fn run_in_browser(tests: &BrowserTests, is_built: bool, parts: &mut Parts) {
    let built = is_built || tests.build.run_parts(parts);
    let name = match tests.build {
        PageBuild::Development => "browser tests, development build",
        PageBuild::Production => "browser tests, production build",
    };
    let passed = parts.run(name, || {
        if !built {
            return Err("Not run: the build of the page has a problem, named above.".into());
        }
        // Some specs compare the page with the command line, or start its server.
        build::build_cli()?;
        tests.run()
    });
    if built && !passed {
        parts.note(&format!(
            "To replay the failed browser tests: {}",
            tests.replay_command()
        ));
    }
}
