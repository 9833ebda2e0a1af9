//! Plays many storms, on all cores.

use super::Args;
use super::coverage::CoverageSum;
use crate::end::Failure;
use crate::table;
use partitura_invariants::Violation;
use partitura_invariants::storm::{StormOutcome, Theme};
use std::collections::BTreeMap;
use std::io::{self, IsTerminal, Write};
use std::sync::Mutex;
use std::sync::atomic::{AtomicU64, Ordering};
use std::thread;
use std::time::{Duration, Instant};

/// The interval between two progress messages.
const PROGRESS_INTERVAL: Duration = Duration::from_secs(5);
/// The largest number of failures that are printed in full.
const MAX_PRINTED_FAILURES: usize = 5;

/// The sum of the results of all storms.
#[derive(Debug, Default)]
struct Sum {
    storms: u64,
    events: u64,
    records: u64,
    faults: u64,
    by_theme: BTreeMap<&'static str, u64>,
    coverage: CoverageSum,
    /// A storm that could not be generated has no theme.
    failures: Vec<(Violation, Option<Theme>)>,
}

impl Sum {
    fn add(&mut self, outcome: StormOutcome) {
        self.events += outcome.events;
        self.records += outcome.records;
        self.faults += outcome.faults as u64;
        *self.by_theme.entry(outcome.theme.name()).or_default() += 1;
        self.coverage.add(&outcome.coverage);
        if let Some(violation) = outcome.violation {
            self.add_failure(*violation, Some(outcome.theme));
        }
    }

    /// Adds a failure, and prints it if it is one of the first.
    fn add_failure(&mut self, violation: Violation, theme: Option<Theme>) {
        if self.failures.len() < MAX_PRINTED_FAILURES {
            eprintln!("{violation}\n");
        }
        self.failures.push((violation, theme));
    }
}

/// Plays all storms, prints the progress, and prints a summary.
pub(super) fn play_many(args: &Args) -> Result<(), Failure> {
    let Args { seeds, minutes, .. } = args;
    let began = Instant::now();
    let deadline = minutes.map(|minutes| began + Duration::from_secs(60 * minutes));
    let next_seed = AtomicU64::new(seeds.start);
    let sum = Mutex::new(Sum::default());
    let count = seeds.end - seeds.start;
    let threads = thread::available_parallelism().map_or(1, usize::from);

    let play = || {
        while deadline.is_none_or(|deadline| Instant::now() < deadline) {
            let seed = next_seed.fetch_add(1, Ordering::Relaxed);
            if seed >= seeds.end {
                break;
            }
            let played = args.storm(seed).map(|storm| args.play(&storm));
            let mut sum = lock(&sum);
            sum.storms += 1;
            match played {
                Ok(outcome) => sum.add(outcome),
                // Generating the storm has panicked, so it has no theme.
                Err(panic) => sum.add_failure(*panic, None),
            }
        }
    };

    thread::scope(|scope| {
        let players: Vec<_> = (0..threads).map(|_| scope.spawn(play)).collect();
        let mut last_progress = began;
        while !players.iter().all(thread::ScopedJoinHandle::is_finished) {
            thread::sleep(Duration::from_millis(50));
            if last_progress.elapsed() >= PROGRESS_INTERVAL {
                last_progress = Instant::now();
                print_progress(&lock(&sum), count);
            }
        }
    });

    let mut sum = sum.into_inner().unwrap_or_else(std::sync::PoisonError::into_inner);
    sum.failures.sort_by_key(|(violation, _)| violation.seed);
    io::stdout()
        .write_all(summary(&sum, began.elapsed()).as_bytes())
        .map_err(Failure::stdout)?;
    if sum.failures.is_empty() {
        Ok(())
    } else {
        Err(Failure::CheckFailed)
    }
}

fn lock(sum: &Mutex<Sum>) -> std::sync::MutexGuard<'_, Sum> {
    sum.lock().unwrap_or_else(std::sync::PoisonError::into_inner)
}

fn print_progress(sum: &Sum, count: u64) {
    if io::stderr().is_terminal() || !sum.failures.is_empty() {
        eprintln!(
            "{} of {count} storms, {} events, {} failures",
            sum.storms,
            sum.events,
            sum.failures.len()
        );
    }
}

/// Formats the result of all storms: the totals, the storms of each theme, how often each invariant applied, and the
/// failed seeds.
fn summary(sum: &Sum, took: Duration) -> String {
    let rows = [
        ("storms", sum.storms),
        ("events", sum.events),
        ("records", sum.records),
        ("faults", sum.faults),
        ("failures", sum.failures.len() as u64),
        ("seconds", took.as_secs()),
    ];
    let mut text: String = rows.iter().map(|(name, n)| format!("{name:<10}{n:>14}\n")).collect();
    let themes = sum.by_theme.iter().map(|(theme, n)| format!("{n} {theme}"));
    text.push_str(&format!("themes    {}\n", themes.collect::<Vec<_>>().join(", ")));
    text.push('\n');
    text.push_str(&sum.coverage.render());
    if !sum.failures.is_empty() {
        let rows = sum.failures.iter().map(|(violation, theme)| {
            let message = violation.message.lines().next().unwrap_or_default().to_owned();
            vec![
                format!("{}  {}  {message}", violation.seed, violation.invariant),
                theme.map_or("", |theme| theme.name()).to_owned(),
            ]
        });
        text.push('\n');
        text.push_str(&table::render(&["seed", "theme"], &rows.collect::<Vec<_>>()));
        text.push_str("\nTo see one, replace --seeds with --seed SEED; make it smaller with --shrink\n");
    }
    text
}
