//! Runs a series of named checks, called parts. A part that fails does not stop the next one.

use crate::Outcome;
use crate::run::say;
use crate::tally::Tally;
use std::time::{Duration, Instant};

/// The results of the checks that an xtask command has run so far.
#[derive(Default)]
pub(crate) struct Parts {
    done: Vec<Part>,
    notes: Vec<String>,
}

struct Part {
    name: &'static str,
    tally: Tally,
    took: Duration,
}

impl Parts {
    /// Runs a part and adds its result. Returns whether all checks passed. A part that could not run counts as one
    /// failure.
    pub(crate) fn run(&mut self, name: &'static str, part: impl FnOnce() -> Outcome<Tally>) -> bool {
        say(name);
        let start = Instant::now();
        let tally = part().unwrap_or_else(|sentence| {
            println!("✗ {sentence}");
            Tally::one(false)
        });
        self.done.push(Part {
            name,
            tally,
            took: start.elapsed(),
        });
        tally.failed == 0
    }

    /// Adds the results and notes of parts that ran in parallel.
    pub(crate) fn append(&mut self, other: Self) {
        self.done.extend(other.done);
        self.notes.extend(other.notes);
    }

    /// Adds a text to the summary.
    pub(crate) fn note(&mut self, text: &str) {
        self.notes.push(text.to_owned());
    }

    /// Prints a line for each part, then the notes, and the total as the last line. Returns whether all checks passed.
    pub(crate) fn close(self) -> bool {
        say("Summary");
        let mut sum = Tally::default();
        for Part { name, tally, took } in self.done {
            let mark = if tally.failed == 0 { "✓" } else { "✗" };
            println!(
                "{mark} {name:<42} {:>5} passed {:>5} failed {:>6.1} s",
                tally.passed,
                tally.failed,
                took.as_secs_f32()
            );
            sum.add(tally);
        }
        for note in self.notes {
            println!("{note}");
        }
        println!("{sum}");
        sum.failed == 0
    }
}
