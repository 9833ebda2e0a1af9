//! The time that the benchmark of a million records takes: now, at an earlier commit, and in Chromium.

use crate::cargo_build::Build;
use crate::run::{read, run, say};
use crate::{Outcome, bench, browser, chromium};
use std::path::{Path, PathBuf};
use std::process::Command;

/// The three take turns, so that a busy moment of the computer does not favour one of them.
pub(crate) const ROUNDS: usize = 5;

/// The best times, in milliseconds.
pub(crate) struct Times {
    pub(crate) earlier: f64,
    pub(crate) native: f64,
    pub(crate) chromium: f64,
}

/// Builds the three benchmarks and runs them in turns.
pub(crate) fn against(commit: &str) -> Outcome<Times> {
    let earlier = build(&check_out(commit)?, &format!("the benchmark of {commit}"))?;
    let native = build(".", "the benchmark")?;
    let (page, chromium) = (bench::build_page()?, chromium::ensure()?);
    say("Running the benchmarks in turns (a minute)");
    let mut best = Times {
        earlier: f64::MAX,
        native: f64::MAX,
        chromium: f64::MAX,
    };
    for _ in 0..ROUNDS {
        best.earlier = best.earlier.min(time(&earlier)?);
        best.native = best.native.min(time(&native)?);
        best.chromium = best.chromium.min(browser::engine_ms(&chromium, page)?);
    }
    Ok(best)
}

/// Returns a folder with the files of a commit. The folder stays, so that the next build is fast.
fn check_out(commit: &str) -> Outcome<String> {
    let hash = read(Command::new("git").args(["rev-parse", "--verify", &format!("{commit}^{{commit}}")]));
    let hash = hash.ok_or_else(|| format!("This clone has no commit {commit}: name another one with --against."))?;
    let folder = "target/earlier";
    let failed = format!("The commit cannot be checked out: delete {folder}, and run this again.");
    if !Path::new(folder).join(".git").exists() {
        run(
            Command::new("git").args(["clone", "--quiet", "--shared", ".", folder]),
            &failed,
        )?;
    }
    run(
        Command::new("git").args(["-C", folder, "checkout", "--quiet", "--detach", &hash]),
        &failed,
    )?;
    Ok(folder.to_owned())
}

fn build(folder: &str, what: &str) -> Outcome<PathBuf> {
    // Two builds in one target folder would overwrite each other's program.
    let target = format!("--target-dir={folder}/target");
    let manifest = format!("--manifest-path={folder}/Cargo.toml");
    let build = Build {
        what,
        arguments: &[&manifest, &target, "--profile=bench", "--bench=end_to_end"],
        program: "end_to_end",
        slow: &[("partitura_engine", 40.0), ("end_to_end", 30.0)],
    };
    build.run()
}

/// The best of five runs, as in the browser.
fn time(program: &Path) -> Outcome<f64> {
    let table = read(Command::new(program).args(["--bench", "a_million_records", "--sample-count=5"]));
    let fastest = table.as_deref().and_then(fastest_ms);
    fastest.ok_or_else(|| {
        format!(
            "{} has printed no time: start it with --bench to see why.",
            program.display()
        )
    })
}

/// Reads the first column of divan's table.
fn fastest_ms(table: &str) -> Option<f64> {
    let mut words = table.split_once("a_million_records")?.1.split_whitespace();
    let number: f64 = words.next()?.parse().ok()?;
    match words.next()? {
        "ms" => Some(number),
        "s" => Some(number * 1e3),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_fastest_time_is_read_in_milliseconds() {
        assert_eq!(fastest_ms("╰─ a_million_records  364.5 ms │ 1.2 s"), Some(364.5));
        assert_eq!(fastest_ms("╰─ a_million_records  1.5 s │ 2 s"), Some(1500.0));
        assert_eq!(fastest_ms("╰─ a_million_records"), None);
    }
}
