//! `partitura storm`: random clusters, settings and faults, with all invariants checked.

mod bug;
mod coverage;
mod many;
mod one;
mod screen;

use crate::end::Failure;
use partitura_engine::node::Bug;
use partitura_invariants::Storm;
use partitura_invariants::storm::{StormOutcome, play};
use std::ops::Range;
use std::path::PathBuf;

/// Play random storms of faults in brokers, clients, groups and applications, and check that Kafka's promises hold
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  partitura storm --seeds 0..500
  partitura storm --seeds 0..1000000 --minutes 10
  partitura storm --seed 42 --shrink
  partitura storm --screen --seeds 0..500

Exit status: 0 when all is well, 1 when an invariant was broken, 2 when the input is wrong.")]
pub(crate) struct Args {
    /// Play the storms of the seeds from A to B-1, on all cores
    #[arg(long, value_name = "A..B", value_parser = seeds, default_value = "0..100", conflicts_with = "seed")]
    seeds: Range<u64>,
    /// Start no new storm after M minutes
    #[arg(long, value_name = "M", conflicts_with = "seed")]
    minutes: Option<u64>,
    /// Play only the storm of this seed, and print its faults
    #[arg(long, value_name = "N")]
    seed: Option<u64>,
    /// Reduce the storm to what makes it fail, and write it as a scenario
    #[arg(long, requires = "seed")]
    shrink: bool,
    /// The file to write the scenario to; storm-N.toml, if not given
    #[arg(long, value_name = "FILE", requires = "seed")]
    out: Option<PathBuf>,
    /// Make records fail, and compare the numbers of the report and the page with the logs
    #[arg(long)]
    screen: bool,
    /// Build a mistake in, to see whether it is noticed
    #[arg(long, value_name = "NAME", value_parser = bug::parse, hide = true)]
    bug: Option<Bug>,
}

impl Args {
    fn storm(&self, seed: u64) -> Storm {
        let mut storm = if self.screen {
            Storm::with_failures(seed)
        } else {
            Storm::from_seed(seed)
        };
        storm.calm_setup.bug = self.bug;
        storm
    }

    /// Returns the function that plays and checks a storm.
    fn check(&self) -> fn(&Storm) -> StormOutcome {
        if self.screen { screen::play } else { play }
    }
}

pub(crate) fn storm(args: &Args) -> Result<(), Failure> {
    if !args.screen {
        // A panic is reported as a broken invariant, so the usual message is not needed.
        std::panic::set_hook(Box::new(|_| {}));
    }
    match args.seed {
        Some(seed) => one::play_one(seed, args),
        None => many::play_many(args),
    }
}

fn seeds(text: &str) -> Result<Range<u64>, String> {
    let wrong = || "write it as A..B, two whole numbers, the second one larger".to_owned();
    let (from, to) = text.split_once("..").ok_or_else(wrong)?;
    let number = |text: &str| text.trim().parse::<u64>().map_err(|_| wrong());
    let range = number(from)?..number(to)?;
    if range.is_empty() { Err(wrong()) } else { Ok(range) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn seeds_are_a_range() {
        assert_eq!(seeds("0..500"), Ok(0..500));
        for wrong in ["", "5", "5..5", "7..3", "a..b", "0..=3"] {
            assert!(seeds(wrong).is_err(), "{wrong}");
        }
    }
}
