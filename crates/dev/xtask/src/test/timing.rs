//! Measures the processor time of each test program, so that growth is seen. The clock would also count what else the
//! machine is doing.
//!
//! Cargo starts each program through `xtask timed`, which appends one line to the program's output.

use crate::Outcome;
use std::collections::BTreeMap;
use std::env;
use std::fmt::Write;
use std::path::Path;
use std::process::Command;
use wait4::Wait4;

const LINE_START: &str = "processor time: ";
/// Programs that take less than this many seconds are only added up.
const MIN_LISTED_SECONDS: f64 = 1.0;

/// Returns the option with which Cargo starts test programs through [`run_timed`].
pub(super) fn runner_option() -> Outcome<String> {
    let xtask = env::current_exe().map_err(|e| format!("xtask cannot find itself: {e}."))?;
    // A JSON array of strings is also a TOML array.
    let runner = serde_json::json!([xtask, "timed"]);
    Ok(format!("--config=target.'cfg(all())'.runner={runner}"))
}

/// Runs a test program, and prints the processor time of it and its children. Returns whether it has succeeded.
pub(crate) fn run_timed(program: &str, arguments: &[&str]) -> Outcome<bool> {
    let used = Command::new(program).args(arguments).spawn().and_then(Wait4::wait4);
    let used = used.map_err(|e| format!("{program} does not start: {e}."))?;
    let seconds = (used.rusage.utime + used.rusage.stime).as_secs_f64();
    let package = env::var("CARGO_PKG_NAME").unwrap_or_default();
    println!("{LINE_START}{seconds:.1} s for {}", label(&package, program));
    if !used.status.success() {
        eprintln!("{program} has ended with {}", used.status);
    }
    Ok(used.status.success())
}

/// Names a test program, given the path of an executable such as `deps/storm-1a2b3c`.
fn label(package: &str, program: &str) -> String {
    let file = Path::new(program).file_name().unwrap_or_default().to_string_lossy();
    match file.rsplit_once('-') {
        Some((target, _)) if package.replace('-', "_").starts_with(target) => format!("{package}, unit tests"),
        Some((target, _)) => format!("{package}, {target}"),
        None => format!("{package}, doc tests"),
    }
}

/// The processor seconds of each test program, by its label.
#[derive(Default)]
pub(super) struct Timings(BTreeMap<String, f64>);

impl Timings {
    /// Adds the time in a line of [`run_timed`]. Other lines are ignored.
    pub(super) fn add_line(&mut self, line: &str) {
        if let Some((seconds, label)) = line
            .strip_prefix(LINE_START)
            .and_then(|rest| rest.split_once(" s for "))
        {
            *self.0.entry(label.to_owned()).or_default() += seconds.parse().unwrap_or(0.0);
        }
    }

    /// Lists the programs, the slowest first.
    pub(super) fn table(&self) -> String {
        let mut programs: Vec<(&String, &f64)> = self.0.iter().collect();
        programs.sort_by(|(_, one), (_, other)| other.total_cmp(one));
        let total: f64 = self.0.values().sum();
        let mut table = format!("Processor time of the native test programs, {total:.0} s in all:");
        for (label, seconds) in programs.iter().filter(|(_, seconds)| **seconds >= MIN_LISTED_SECONDS) {
            let _ = write!(table, "\n{seconds:>8.1} s  {label}");
        }
        table
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn programs_are_listed_by_package_and_the_slowest_first() {
        let mut timings = Timings::default();
        for (seconds, program) in [
            (2.5, "deps/partitura_run-1a"),
            (30.0, "deps/all-2b"),
            (0.5, "deps/tiny-3c"),
        ] {
            timings.add_line(&format!(
                "{LINE_START}{seconds} s for {}",
                label("partitura-run", program)
            ));
        }
        timings.add_line("test result: ok.");
        let lines = [
            "Processor time of the native test programs, 33 s in all:",
            "    30.0 s  partitura-run, all",
            "     2.5 s  partitura-run, unit tests",
        ];
        assert_eq!(timings.table(), lines.join("\n"));
    }
}
