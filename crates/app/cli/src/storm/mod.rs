//! `partitura storm`: random clusters, settings and faults, with all invariants checked.

mod both_ways;
mod bug;
mod coverage;
mod differences;
mod idle_redeployment;
mod many;
mod one;
mod screen;

use crate::end::Failure;
use partitura_engine::node::Bug;
use partitura_invariants::storm::{StormOutcome, catch_panic, play};
use partitura_invariants::{Storm, Violation};
use std::ops::Range;
use std::path::PathBuf;

/// Inject random faults and check that Kafka's guarantees hold
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  partitura storm --seeds 0..500
  partitura storm --seeds 0..1000000 --minutes 10
  partitura storm --seed 42 --shrink
  partitura storm --screen --seeds 0..500

Exit status: 0 on success, 1 if an invariant is violated, 2 on invalid input.")]
pub(crate) struct Args {
    /// Run seeds A to B-1 on all cores
    #[arg(long, value_name = "A..B", value_parser = seeds, default_value = "0..100", conflicts_with = "seed")]
    seeds: Range<u64>,
    /// Stop starting new storms after M minutes
    #[arg(long, value_name = "M", conflicts_with = "seed")]
    minutes: Option<u64>,
    /// Run a single seed and print its faults
    #[arg(long, value_name = "N")]
    seed: Option<u64>,
    /// Shrink a failing storm to a minimal scenario file
    #[arg(long, requires = "seed")]
    shrink: bool,
    /// Output file for --shrink [default: storm-N.toml]
    #[arg(long, value_name = "FILE", requires = "seed")]
    out: Option<PathBuf>,
    /// Inject processing failures, and check the numbers in the report and the UI against the logs
    #[arg(long, group = "check")]
    screen: bool,
    /// Play each storm with and without the engine's shortcuts, and compare the traces, logs and reports
    #[arg(long, group = "check")]
    both_ways: bool,
    /// Redeploy the idle clients after each storm, and check that the report stays the same
    #[arg(long, group = "check")]
    redeploy: bool,
    /// Inject a bug to test that the invariants catch it
    #[arg(long, value_name = "NAME", value_parser = bug::parse, hide = true)]
    bug: Option<Bug>,
}

impl Args {
    /// Generates the storm with that seed. A panic is a violation of `no-panic`.
    fn storm(&self, seed: u64) -> Result<Storm, Box<Violation>> {
        let generate = if self.screen {
            Storm::with_failures
        } else if self.both_ways {
            Storm::of_any_length
        } else {
            Storm::from_seed
        };
        let mut storm = catch_panic(seed, || generate(seed))?;
        storm.calm_setup.bug = self.bug;
        Ok(storm)
    }

    /// Plays and checks a storm. A panic is a violation of `no-panic`.
    fn play(&self, storm: &Storm) -> StormOutcome {
        let check = if self.screen {
            screen::play
        } else if self.both_ways {
            both_ways::play
        } else if self.redeploy {
            idle_redeployment::play
        } else {
            play
        };
        catch_panic(storm.calm_setup.seed, || check(storm)).unwrap_or_else(|panic| StormOutcome {
            violation: Some(panic),
            ..StormOutcome::new(storm)
        })
    }
}

pub(crate) fn storm(args: &Args) -> Result<(), Failure> {
    match args.seed {
        Some(seed) => one::play_one(seed, args),
        None => many::play_many(args),
    }
}

fn seeds(text: &str) -> Result<Range<u64>, String> {
    let wrong = || "expected A..B, two integers with A < B".to_owned();
    let (from, to) = text.split_once("..").ok_or_else(wrong)?;
    let number = |text: &str| text.trim().parse::<u64>().map_err(|_| wrong());
    let range = number(from)?..number(to)?;
    if range.is_empty() { Err(wrong()) } else { Ok(range) }
}

#[cfg(test)]
mod tests {
    use super::*;
    use clap::Parser;

    #[derive(Parser)]
    struct Cli {
        #[command(flatten)]
        args: Args,
    }

    #[test]
    fn each_mode_reports_a_panic_as_a_failure_of_its_seed() {
        for command in ["storm", "storm --screen", "storm --both-ways", "storm --redeploy"] {
            let args = Cli::parse_from(command.split(' ')).args;
            let mut storm = args.storm(7).unwrap();
            // Adding the recovery phase to this time overflows.
            storm.calm_us = u64::MAX;

            let violation = args.play(&storm).violation.unwrap();
            assert_eq!((violation.invariant, violation.seed), ("no-panic", 7), "{command}");
            assert!(violation.message.contains("overflow"), "{violation}");
            assert!(violation.message.contains(".rs:"), "{violation}");
        }
    }

    #[test]
    fn seeds_are_a_range() {
        assert_eq!(seeds("0..500"), Ok(0..500));
        for wrong in ["", "5", "5..5", "7..3", "a..b", "0..=3"] {
            assert!(seeds(wrong).is_err(), "{wrong}");
        }
    }
}
