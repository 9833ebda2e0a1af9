//! Converts a storm to a scenario file and back. The file opens in the app, and fails there, too.

use super::{Storm, Theme};
use partitura_engine::sim::Command;
use partitura_lesson::{Glossary, IntendedSymptoms, Revision, Scenario, Span, Text};

impl Storm {
    /// Converts the storm to a scenario, whose summary names the `broken` invariant.
    pub fn scenario(&self, broken: Option<&str>) -> Scenario {
        let seed = self.calm_setup.seed;
        let what = broken.unwrap_or("nothing");
        let summary = format!("Found by partitura storm. It breaks the invariant {what}.");
        Scenario {
            id: format!("storm-{seed}"),
            revision: Revision::FIRST,
            title: format!("Storm {seed}"),
            question: None,
            remember: Vec::new(),
            rests_on: Vec::new(),
            summary: Text(vec![Span::Text(summary)]),
            setup: self.setup(),
            until_us: self.until_us,
            view: None,
            producer_name: None,
            lag_axis: None,
            intended: IntendedSymptoms::default(),
            steps: Vec::new(),
            variants: Vec::new(),
            challenge: None,
            glossary: Glossary::built_in(),
            left_out: Vec::new(),
        }
    }

    /// Converts a scenario from [`Storm::scenario`] back to a storm. The recovery phase begins when the producers stop
    /// sending.
    pub fn from_scenario(scenario: &Scenario) -> Self {
        let mut calm_setup = scenario.setup.clone();
        let mut faults = std::mem::take(&mut calm_setup.commands);
        let mut ends = faults.iter().filter(|(_, command)| *command == Command::Rate(0));
        let calm_us = ends.next_back().or(faults.last()).map_or(0, |(at, _)| *at);
        faults.retain(|(at, _)| *at < calm_us);
        Self {
            theme: Theme::Mixed,
            calm_setup,
            faults,
            calm_us,
            until_us: scenario.until_us,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_written_scenario_is_read_unchanged() {
        assert_read_unchanged(0..10);
    }

    fn assert_read_unchanged(seeds: std::ops::Range<u64>) {
        for seed in seeds {
            let scenario = Storm::from_seed(seed).scenario(Some("all-is-well"));
            let text = scenario.to_toml();
            let read = Scenario::parse(&text).unwrap_or_else(|error| panic!("seed {seed}: {error}\n{text}"));
            let wanted = format!("{scenario:#?}");
            let found = format!("{read:#?}");
            let difference = wanted
                .lines()
                .zip(found.lines())
                .find(|(wanted, found)| wanted != found);
            assert_eq!(difference, None, "seed {seed}");
            assert!(read == scenario, "seed {seed}\n{text}\n{}", read.to_toml());
            assert_eq!(Storm::from_scenario(&read).setup(), read.setup);
        }
    }

    mod sweep {
        #[test]
        fn each_written_scenario_is_read_unchanged() {
            super::assert_read_unchanged(10..100);
        }
    }
}
