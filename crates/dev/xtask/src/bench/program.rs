//! The benchmarks of the `partitura` binary: the instruction counts of two runs, and the CPU time to check all lessons.

use crate::Outcome;
use crate::run::{cargo, find, read, run, say};
use std::fs;
use std::path::Path;
use std::process::Command;

/// The path of the binary, built with the same profile as for installation.
pub(super) const PROGRAM: &str = "target/program/partitura";
const CALLGRIND_OUTPUT: &str = "target/callgrind.out";
/// The link of a benchmark run with 120 partitions. Six keys get 200 records a second, so 114 partitions are idle.
const IDLE_PARTITIONS: &str = "#v1;scenario=empty-cluster;rate=200;consumers=3;partitions=120";
/// The number of times that each program checks all lessons. The shortest time counts.
const ROUNDS: usize = 3;

/// Builds the program, measures it, and prints a row for each benchmark. `other` is the program of another commit.
pub(crate) fn bench(other: Option<&Path>) -> Outcome {
    if let Some(missing) = other.filter(|program| !program.is_file()) {
        let command = "cargo build --profile program --package partitura-cli";
        return Err(format!(
            "There is no program {}: `{command}` makes one.",
            missing.display()
        ));
    }
    say("Benchmarks of the program");
    build()?;
    let programs: Vec<&Path> = [Path::new(PROGRAM)].into_iter().chain(other).collect();

    let runs: [(&str, &[&str]); 2] = [
        (
            "120 partitions, of which 114 are idle",
            &[IDLE_PARTITIONS, "--until=30"],
        ),
        ("a hot key, 1,000 records a second", &["benches/hot-key.toml"]),
    ];
    if find("valgrind").is_some() {
        for (name, arguments) in runs {
            let counts = programs.iter().map(|program| million_instructions(program, arguments));
            print_row(name, "million instructions", &counts.collect::<Outcome<Vec<_>>>()?);
        }
    } else {
        println!("  The instructions are not counted: install valgrind for that.");
    }

    let lessons = lessons()?;
    let mut best = vec![f64::INFINITY; programs.len()];
    for _ in 0..ROUNDS {
        for (program, best) in programs.iter().zip(&mut best) {
            *best = best.min(seconds_to_check(program, &lessons)?);
        }
    }
    print_row("`partitura check` on all lessons", "s of processor time", &best);
    super::memory::bench(&programs)
}

pub(super) fn build() -> Outcome {
    let mut build = cargo(["build", "--profile=program", "--package=partitura-cli"]);
    run(&mut build, "The program cannot be built: see above.")
}

/// Prints the metric of this commit, and the metric of the other one with the ratio.
pub(super) fn print_row(name: &str, unit: &str, metrics: &[f64]) {
    match metrics {
        [own, other] => println!(
            "  {name}: {own:.1} {unit}; the other: {other:.1}; ratio {:.2}",
            own / other
        ),
        _ => println!("  {name}: {:.1} {unit}", metrics[0]),
    }
}

/// Counts the instructions of `partitura run` with callgrind. The count does not depend on the machine's load.
fn million_instructions(program: &Path, arguments: &[&str]) -> Outcome<f64> {
    let mut valgrind = Command::new("valgrind");
    valgrind.args(["--tool=callgrind", &format!("--callgrind-out-file={CALLGRIND_OUTPUT}")]);
    let profile =
        read(valgrind.arg(program).arg("run").args(arguments)).and_then(|_| fs::read_to_string(CALLGRIND_OUTPUT).ok());
    let total = profile.and_then(|text| {
        text.lines()
            .find_map(|line| line.strip_prefix("summary: ")?.parse().ok())
    });
    let total: f64 = total.ok_or_else(|| format!("callgrind cannot run {}.", program.display()))?;
    Ok(total / 1e6)
}

/// Returns the ids of the built-in lessons.
fn lessons() -> Outcome<Vec<String>> {
    let index = fs::read_to_string("scenarios/index.toml").map_err(|e| format!("The lessons are not listed: {e}."))?;
    let tables = index.split("[[subject.lesson]]\n").skip(1);
    let ids = tables.filter_map(|table| table.strip_prefix("id = \"")?.split('"').next());
    Ok(ids.map(str::to_owned).collect())
}

/// Returns the user time and the system time of `partitura check`, as the shell's `times` reports them.
fn seconds_to_check(program: &Path, lessons: &[String]) -> Outcome<f64> {
    let mut shell = Command::new("sh");
    shell.args(["-c", r#""$0" check "$@" >/dev/null && times"#]);
    let printed = read(shell.arg(program).args(lessons));
    let seconds = printed.as_deref().and_then(seconds_of_children);
    seconds.ok_or_else(|| format!("`{} check` fails, or there is no `sh` to time it.", program.display()))
}

/// Adds the two times in the last line of `times`, such as `0m8.21s 0m0.40s`.
fn seconds_of_children(times: &str) -> Option<f64> {
    let seconds = |time: &str| {
        let (minutes, seconds) = time.strip_suffix('s')?.split_once('m')?;
        Some(minutes.parse::<f64>().ok()? * 60.0 + seconds.parse::<f64>().ok()?)
    };
    times.lines().last()?.split_whitespace().map(seconds).sum()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::run::enter_project;

    #[test]
    fn the_time_of_the_children_is_read() {
        assert_eq!(seconds_of_children("0m0.00s 0m0.00s\n1m8.25s 0m0.50s"), Some(68.75));
        assert_eq!(seconds_of_children("sh: no such file"), None);
    }

    #[test]
    fn each_lesson_of_the_index_is_found() {
        enter_project().unwrap();
        let index = fs::read_to_string("scenarios/index.toml").unwrap();
        let tables = index.lines().filter(|line| *line == "[[subject.lesson]]");
        assert_eq!(lessons().unwrap().len(), tables.count());
    }
}
