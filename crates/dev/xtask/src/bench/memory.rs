//! The memory and the processor time of long runs with small batches, as GNU time reports them.

use super::program::print_row;
use crate::Outcome;
use crate::run::read;
use std::fs;
use std::path::Path;
use std::process::Command;

const SMALL_BATCHES: &str = "#v1;scenario=empty-cluster;rate=1000";
const SHORT_RETENTION: &str = "retention.ms=10000;segment.ms=5000;log.retention.check.interval.ms=5000";
const TIME_OUTPUT: &str = "target/time.out";

struct Usage {
    peak_mb: f64,
    seconds: f64,
}

/// Measures each program, and prints a row for each metric.
pub(super) fn bench(programs: &[&Path]) -> Outcome {
    if read(Command::new("time").arg("--version")).is_none() {
        println!("  The memory is not measured: install GNU time for that.");
        return Ok(());
    }
    let with_retention = format!("{SMALL_BATCHES};{SHORT_RETENTION}");
    let mut peaks = Vec::new();
    let mut times = Vec::new();
    let mut growths = Vec::new();
    for program in programs {
        // The last argument is the simulated time, in minutes.
        let usage = measure(program, SMALL_BATCHES, 15)?;
        peaks.push(usage.peak_mb);
        times.push(usage.seconds);
        growths.push(measure(program, &with_retention, 45)?.peak_mb - measure(program, &with_retention, 5)?.peak_mb);
    }
    print_row("15 minutes at 1,000 records a second", "MB at the peak", &peaks);
    print_row("the same run", "s of processor time", &times);
    print_row("with 10 s of retention, from minute 5 to 45", "MB of growth", &growths);
    Ok(())
}

/// Runs `link` for `minutes` of simulated time, under GNU time.
fn measure(program: &Path, link: &str, minutes: u32) -> Outcome<Usage> {
    let mut time = Command::new("time");
    time.args(["--format=%M %U %S", "--output", TIME_OUTPUT]).arg(program);
    time.args(["run", link, &format!("--until={}", minutes * 60)]);
    let report = read(&mut time).and_then(|_| fs::read_to_string(TIME_OUTPUT).ok());
    let words = report.iter().flat_map(|report| report.split_whitespace());
    match words.filter_map(|word| word.parse().ok()).collect::<Vec<f64>>()[..] {
        [peak_kib, user, system] => Ok(Usage {
            peak_mb: peak_kib * 1024.0 / 1e6,
            seconds: user + system,
        }),
        _ => Err(format!("`{} run '{link}'` fails.", program.display())),
    }
}
